"""Keeps each body's tasks between visits to Home, so that only the bodies in which something changed are worked out."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of, ends
from bot.services.common.batch_reads import read_bodies
from bot.services.duties.lists import AT_HOME
from bot.services.duties.owed import is_bystander, to_do
from bot.services.duties.reading_ahead import read_ahead
from bot.services.people.meeting_hours import TAKEN_DOWN, TOGETHER

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator
    from datetime import datetime

    from bot.services.duties.duty import Duty
    from storage.facts import Body
    from storage.transaction import Transaction

MAX_AGE = timedelta(hours=1)
"""A few tasks depend on who runs the parent committee, which this body's audit log does not show."""
_NAME = "tasks"


@dataclass(frozen=True, slots=True, kw_only=True)
class _Entry:
    starts: datetime
    expires: datetime
    duties: tuple[Duty, ...]


def load_tasks(
    tx: Transaction, bodies: Collection[Body], person: str, *, use_cache: bool = True
) -> dict[str, tuple[Duty, ...]]:
    """Return each body's tasks for a person's Home, by body ID. Other people's tasks are included.

    An entry is used until the body's audit log grows or time could have changed a task. Members share one entry.
    """
    now = tx.now()
    read_bodies(tx, bodies)
    readers = {body.id: person if is_bystander(tx, body, person) else "" for body in bodies}
    caches: dict[str, dict[str, _Entry]] = {body.id: tx.cached_for(body.id, _NAME) or {} for body in bodies}
    stale = [body for body in bodies if not (use_cache and _is_valid(caches[body.id].get(readers[body.id]), now))]
    if stale:
        read_ahead(tx, stale)
    for body in stale:
        duties = to_do(tx, body, now, now + AT_HOME + MAX_AGE, only=person)
        expires = min(moment for moment in _list_changes(tx, body, duties) if moment is not None and moment > now)
        caches[body.id] = {**caches[body.id], readers[body.id]: _Entry(starts=now, expires=expires, duties=duties)}
        tx.cache_for(body.id, caches[body.id], _NAME)
    return {body.id: caches[body.id][readers[body.id]].duties for body in bodies}


def _is_valid(entry: _Entry | None, now: datetime) -> bool:
    return entry is not None and entry.starts <= now < entry.expires


def _list_changes(tx: Transaction, body: Body, duties: Collection[Duty]) -> Iterator[datetime | None]:
    """Yield the moments at which a task can appear, change or end without anyone acting. Some may be past."""
    now, zone = tx.now(), ZoneInfo(tx.terms(body.terms).time_zone)
    yield from (now + MAX_AGE, ends(day_of(now, zone), zone))
    for duty in duties:
        yield from (duty.due, duty.since)
    for meeting in tx.meetings(body.id, after=now - TAKEN_DOWN):
        yield from (meeting.held_at, meeting.held_at + TOGETHER, meeting.held_at + TAKEN_DOWN)
    for decision in tx.unsettled(body.id):
        yield from (decision.votes_from, decision.closes_at, decision.casting_until, decision.veto_until)
    for mandate in tx.mandates(body.id):
        yield from (mandate.begins_at, mandate.ends_at)
