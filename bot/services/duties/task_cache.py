"""Keep each committee's tasks for Home, the task list and digests, so that only those that change are worked out again.

An entry has everyone's tasks, or one reader's. Home uses either, and works out the second because that is quicker.

An entry lasts until the committee's or its parent's audit log grows, or a deadline, meeting or midnight passes, and for
an hour at most.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of, ends
from bot.services.alternates.applied_mandates import beginnings
from bot.services.duties.decision_duties import Awaited, count_awaited
from bot.services.duties.duty import Duty
from bot.services.duties.snapshot import read_ahead
from bot.services.duties.tasks import AT_HOME, SOON, derive_tasks, horizon, select_tasks
from bot.services.participants.batch_reads import read_bodies
from bot.services.participants.meeting_facts import TOGETHER
from bot.services.participants.parents import parent_here
from bot.services.results.signatories import naming_body
from storage.facts import Body
from storage.transaction import Transaction

MAX_AGE = timedelta(hours=1)
"""The limit for what no audit log records, such as a person's new name in Slack."""
RENEWED_AT = MAX_AGE - timedelta(minutes=5)
"""An entry that is prepared in advance is replaced at this age, so that no reader finds it expired."""
_NAME = "tasks"
_EVERYONE = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class BodyTasks:
    duties: tuple[Duty, ...]
    awaited: Awaited
    """Counted only for those who are shown everyone's overdue tasks, because it costs a count of each decision."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Entry:
    starts: datetime
    expires: datetime
    heads_above: tuple[tuple[int, str], ...]
    tasks: BodyTasks


def load_tasks(tx: Transaction, bodies: Collection[Body], chased: Collection[str]) -> dict[str, tuple[Duty, ...]]:
    """Return the reader's tasks by body ID. For the IDs in `chased`, everyone's overdue tasks are included.

    Other people's tasks may or may not be among them, so a caller must not rely on either.
    """
    return {body: tasks.duties for body, tasks in load_home_tasks(tx, bodies, chased).items()}


def load_home_tasks(tx: Transaction, bodies: Collection[Body], chased: Collection[str]) -> dict[str, BodyTasks]:
    """Return what `load_tasks` does and, for the IDs in `chased`, the decisions that are not yet final."""
    person, now = tx.act.person, tx.now()
    return {
        body: BodyTasks(
            duties=select_tasks(tx, tasks.duties, now, now + AT_HOME, person),
            awaited=tasks.awaited if body in chased else Awaited(),
        )
        for body, tasks in _load(tx, bodies, person, chased).items()
    }


def load_all_tasks(tx: Transaction, bodies: Collection[Body]) -> dict[str, tuple[Duty, ...]]:
    """Return everyone's tasks by body ID, at least as far ahead as the task list and reminders look.

    They include tasks that the reader may not know of.
    """
    return {body: tasks.duties for body, tasks in _load(tx, bodies, _EVERYONE, ()).items()}


def prepare_tasks(tx: Transaction, bodies: Collection[Body]) -> None:
    _load(tx, bodies, _EVERYONE, (), since=tx.now() - RENEWED_AT)


def _load(
    tx: Transaction, bodies: Collection[Body], reader: str, chased: Collection[str], *, since: datetime | None = None
) -> dict[str, BodyTasks]:
    """An entry is used until time could have changed a task, or something is logged in the body or in one above it.

    With `since`, it must also have been made after that time.
    """
    now = tx.now()
    read_bodies(tx, bodies)
    above = {body.id: _list_bodies_above(tx, body) for body in bodies}
    tx.together("heads", [tx.origin(logged) for body, others in above.items() for logged in (body, *others)])
    heads = {body: tuple(map(tx.audit_head, others)) for body, others in above.items()}
    caches: dict[str, dict[str, _Entry]] = {body.id: tx.cached_for(body.id, _NAME) or {} for body in bodies}
    loaded = {
        body: cache[key].tasks
        for body, cache in caches.items()
        for key in (_EVERYONE, reader)
        if _is_valid(cache.get(key), now, heads[body]) and (since is None or cache[key].starts > since)
    }
    if stale := [body for body in bodies if body.id not in loaded]:
        read_ahead(tx, stale, reader)
        for body in stale:
            until = now + AT_HOME if reader else max(now + SOON, horizon(tx.terms(body.terms), now))
            duties = derive_tasks(tx, body, now, until + MAX_AGE, only=reader, with_overdue=body.id in chased)
            expires = min(moment for moment in _list_changes(tx, body, duties) if moment is not None and moment > now)
            awaited = count_awaited(tx, body.id) if not reader or body.id in chased else Awaited()
            loaded[body.id] = BodyTasks(duties=duties, awaited=awaited)
            entry = _Entry(starts=now, expires=expires, heads_above=heads[body.id], tasks=loaded[body.id])
            # Other threads may be reading the old dictionary.
            tx.cache_for(body.id, {**caches[body.id], reader: entry}, _NAME)
        read_bodies(tx, bodies)
    return loaded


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
