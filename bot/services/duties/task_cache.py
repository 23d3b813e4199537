"""Keep a reader's tasks between visits to Home, so that only the committees that have changed are worked out again."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of, ends
from bot.services.alternates.applied_mandates import beginnings
from bot.services.common.batch_reads import read_bodies
from bot.services.duties.lists import AT_HOME
from bot.services.duties.owed import to_do
from bot.services.duties.reading_ahead import read_ahead
from bot.services.people.meeting_hours import TOGETHER
from bot.services.people.parents import parent_here
from bot.services.record.signatories import naming_body

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator
    from datetime import datetime

    from bot.services.duties.duty import Duty
    from storage.facts import Body
    from storage.transaction import Transaction

MAX_AGE = timedelta(hours=1)
"""The limit for what no audit log records, such as a person's new name in Slack."""
_NAME = "tasks"


@dataclass(frozen=True, slots=True, kw_only=True)
class _Entry:
    starts: datetime
    expires: datetime
    heads_above: tuple[tuple[int, str], ...]
    duties: tuple[Duty, ...]


def load_tasks(tx: Transaction, bodies: Collection[Body], chased: Collection[str]) -> dict[str, tuple[Duty, ...]]:
    """Return the reader's tasks by body ID. For the IDs in `chased`, everyone's overdue tasks are included.

    An entry is used until time could have changed a task, or something is logged in the body or in one above it.
    """
    person, now = tx.act.person, tx.now()
    read_bodies(tx, bodies)
    above = {body.id: _list_bodies_above(tx, body) for body in bodies}
    tx.together("heads", [tx.origin(logged) for body, others in above.items() for logged in (body, *others)])
    heads = {body: tuple(map(tx.audit_head, others)) for body, others in above.items()}
    caches: dict[str, dict[str, _Entry]] = {body.id: tx.cached_for(body.id, _NAME) or {} for body in bodies}
    if stale := [body for body in bodies if not _is_valid(caches[body.id].get(person), now, heads[body.id])]:
        read_ahead(tx, stale, person)
        for body in stale:
            duties = to_do(tx, body, now, now + AT_HOME + MAX_AGE, only=person, with_overdue=body.id in chased)
            expires = min(moment for moment in _list_changes(tx, body, duties) if moment is not None and moment > now)
            entry = _Entry(starts=now, expires=expires, heads_above=heads[body.id], duties=duties)
            caches[body.id] = {**caches[body.id], person: entry}  # Other threads may be reading the old dictionary.
            tx.cache_for(body.id, caches[body.id], _NAME)
        read_bodies(tx, bodies)
    return {body.id: caches[body.id][person].duties for body in bodies}


def _list_bodies_above(tx: Transaction, body: Body) -> list[str]:
    """Return the IDs of the other bodies whose officers can have tasks in this one."""
    others = (parent_here(tx, body), naming_body(tx, body, tx.terms(body.terms)))
    return [other.id for other in others if other is not None and other.id != body.id]


def _is_valid(entry: _Entry | None, now: datetime, heads_above: tuple[tuple[int, str], ...]) -> bool:
    return entry is not None and entry.starts <= now < entry.expires and entry.heads_above == heads_above


def _list_changes(tx: Transaction, body: Body, duties: Collection[Duty]) -> Iterator[datetime | None]:
    """Yield the moments at which a task can appear, change or end without anyone acting. Some may be past."""
    now, zone = tx.now(), ZoneInfo(tx.terms(body.terms).time_zone)
    yield from (now + MAX_AGE, ends(day_of(now, zone), zone))
    for duty in duties:
        yield from (duty.due, duty.since)
    for meeting in tx.meetings(body.id, after=now - TOGETHER - MAX_AGE):
        for limit in (meeting.held_at, meeting.held_at + TOGETHER):
            yield from (limit, limit + timedelta.resolution)
    for decision in tx.unsettled(body.id):
        yield from (decision.votes_from, decision.closes_at, decision.casting_until, decision.veto_until)
    yield from beginnings(tx, body.id)
    yield from (version.holds_from for version in tx.versions(body.id))
