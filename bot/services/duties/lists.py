"""What somebody owes, and what a body's people owe: lists for the person, and for whoever runs the body."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import TYPE_CHECKING

from bot.rules.terms.titles import titled
from bot.services.common.visibility import Shown, can_see
from bot.services.duties.body_that_day import DUTY_DONE
from bot.services.duties.drafts import on_drafts
from bot.services.duties.owed import all_missed, is_missed, to_do
from bot.services.duties.reading_ahead import read_ahead, read_places
from bot.services.duties.settled import PERSONAL
from bot.services.duties.telling import held_on
from bot.services.people.in_body import bodies_of
from bot.services.people.parents import parent_here
from bot.services.people.places import roles_in
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable
    from datetime import datetime

    from bot.services.duties.duty import Duty
    from storage.facts import Body
    from storage.facts.duties import DutyDone
    from storage.transaction import Transaction

SOON = timedelta(days=31)
AT_HOME = timedelta(days=14)
LATELY = timedelta(days=31)
SAYABLE = timedelta(days=92)
"""A duty that comes due so soon is offered to be said done."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DutiesQuery:
    """Asks about the body that meets in `channel`, or else about all the bodies of whoever asks."""

    act: Act
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DutyLine:
    owed: Duty
    body: Body
    late: bool
    mine: bool
    """The reader owes it, or may do it as well."""
    earlier: tuple[Duty, ...] = ()
    """What was missed of the same kind before, and stands in the same line."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SaidLine:
    """What somebody said of a duty, and of how many of its kind at once."""

    done: DutyDone
    count: int = 1
    held_on: str = ""
    """The local day (ISO) of the meeting that it is about; "": it is about none."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BodyDuties:
    """All that is owed in a body, and what was said to be done lately; for whoever runs it."""

    body: Body
    lines: tuple[DutyLine, ...]
    done: tuple[SaidLine, ...]
    reader: str = ""

    @property
    def by_duty(self) -> tuple[DutyLine, ...]:
        """Each duty once, the late first: a vote that twelve members owe stands there with all twelve."""
        return merge_owners(_fold_ratifications(self.lines))


@dataclass(frozen=True, slots=True, kw_only=True)
class DutiesBrief:
    """`mine`: what the reader owes, the late first. `bodies`: those that the reader runs.

    `said`: what the reader lately said to be done in the other bodies.
    """

    mine: tuple[DutyLine, ...]
    bodies: tuple[BodyDuties, ...]
    said: tuple[SaidLine, ...] = ()
    later: frozenset[tuple[str, str]] = frozenset()
    """The body ID and key of each task in `mine` that is too far ahead to be on Home."""


def duties_of(tx: Transaction, query: DutiesQuery) -> DutiesBrief:
    """What the reader can do now, and owes within a month; in the bodies that the reader runs, what everybody owes."""
    here = tx.body_in_channel(query.channel) if query.channel else None
    person, now = query.act.person, tx.now()
    mine: list[DutyLine] = []
    run: list[BodyDuties] = []
    said: list[SaidLine] = []
    for body in (here,) if here else _bodies(tx, person):
        found = _lines(tx, body, person, now, SOON)
        mine += [line for line in found if line.mine]
        lines = tuple(line for line in found if line.owed.due <= now + SOON)
        if _runs(tx, body, person):
            run.append(BodyDuties(body=body, lines=lines, done=_done(tx, body, now), reader=person))
        else:
            said += [one for one in _done(tx, body, now) if one.done.person == person]
    mine += () if here else _of_drafts(tx, person)
    later = frozenset((line.body.id, line.owed.key) for line in mine if not _is_near(line.owed, now))
    return DutiesBrief(mine=_each_once(mine), bodies=tuple(run), said=tuple(said), later=later)


def duties_at_home(tx: Transaction, person: str, now: datetime) -> tuple[DutyLine, ...]:
    """What somebody can do now, and what they owe late or soon."""
    found = [line for body in _bodies(tx, person) for line in _lines(tx, body, person, now, AT_HOME, own=True)]
    return select_for_home(tx, found, person, now)


def select_for_home(tx: Transaction, lines: Iterable[DutyLine], person: str, now: datetime) -> tuple[DutyLine, ...]:
    """Return the person's own tasks that belong on Home, with those on their drafts, by deadline."""
    return _each_once(line for line in (*lines, *_of_drafts(tx, person)) if line.mine and _is_near(line.owed, now))


def merge_owners(lines: Iterable[DutyLine]) -> tuple[DutyLine, ...]:
    """Merge the lines of people who have the same task, such as twelve members' votes. Overdue tasks come first."""
    merged: dict[tuple[object, ...], DutyLine] = {}
    for line in sorted(lines, key=lambda line: (not line.late, line.owed.due)):
        first = merged.setdefault(line.owed.group, line)
        if first is not line:
            owners = tuple(dict.fromkeys((*first.owed.owners, *line.owed.owners)))
            merged[line.owed.group] = replace(
                first, owed=replace(first.owed, owners=owners, title=first.owed.shared_title)
            )
    return tuple(merged.values())


def load_names(tx: Transaction, people: Iterable[str]) -> dict[str, str]:
    """Return the known names of these people, by ID."""
    ids = tuple(dict.fromkeys(people))
    tx.together("people", ids)
    return {person: known.name for person in ids if (known := tx.person(person)) and known.name != person}


def _is_near(owed: Duty, now: datetime) -> bool:
    return owed.can_be_done(now) if owed.since is not None else owed.due <= now + AT_HOME


def _each_once(lines: Iterable[DutyLine]) -> tuple[DutyLine, ...]:
    """By their days; what settles two duties of a person at once, as a vote for two seats, is asked for once."""
    found: dict[tuple[str, str, str], DutyLine] = {}
    for line in sorted(lines, key=lambda line: (line.owed.due, line.owed.key)):
        one = line.owed
        found.setdefault((one.body, one.act, one.subject) if one.since is not None else (one.body, one.key, ""), line)
    return _fold_ratifications(found.values())


def _fold_ratifications(lines: Collection[DutyLine]) -> tuple[DutyLine, ...]:
    """Leave out the ratifications of a meeting that has a Record outcome task, which covers them all."""
    unrecorded = {line.owed.meeting for line in lines if line.owed.act == "meeting-outcome"}
    return tuple(line for line in lines if line.owed.act != "ratify" or line.owed.meeting not in unrecorded)


def duties_to_say(tx: Transaction, query: DutiesQuery) -> tuple[DutyLine, ...]:
    """The duties that the reader may say are done: those they owe, and in a body that they run all."""
    here = tx.body_in_channel(query.channel) if query.channel else None
    person, now = query.act.person, tx.now()
    found: list[DutyLine] = []
    for body in (here,) if here else _bodies(tx, person):
        runs = _runs(tx, body, person)
        lines = _lines(tx, body, person, now, SAYABLE)
        found += [line for line in lines if line.owed.act == DUTY_DONE and (runs or line.mine)]
    return tuple(sorted(found, key=lambda line: line.owed.due))


def _runs(tx: Transaction, body: Body, person: str) -> bool:
    return can_see(Shown.DUTIES, roles_in(tx, body.id, tx.terms(body.terms), person))


def _bodies(tx: Transaction, person: str) -> tuple[Body, ...]:
    bodies = list_task_bodies(tx, person)
    read_ahead(tx, bodies)
    return bodies


def list_task_bodies(tx: Transaction, person: str) -> tuple[Body, ...]:
    """Return the bodies in which a person can have tasks, without reading the business of any other.

    These are their own, any that awaits their answer, and the sub-committees of those that they help to run.
    """
    tx.together("people", [person])  # This turns batching on, so that the bodies are read only once.
    everywhere = tx.bodies()
    read_places(tx, everywhere, person)
    own = bodies_of(tx, person)
    wanted = {body.id for body in own} | tx.bodies_asking(person)
    wanted |= {nomination.body for nomination in tx.open_nominations_of(person)}
    offices, seats = {body for body, _ in tx.offices_of(person)}, set(tx.seats_of(person))
    led = offices | {
        body.id for body in own if any((body.id, seat) in seats for seat in tx.terms(body.terms).may_preside)
    }
    if led:
        wanted |= {body.id for body in everywhere if (parent := parent_here(tx, body)) and parent.id in led}
    return tuple(body for body in everywhere if body.id in wanted)


def _lines(
    tx: Transaction, body: Body, person: str, now: datetime, within: timedelta, *, own: bool = False
) -> tuple[DutyLine, ...]:
    """What is owed in a body; of what was missed time and again the last, with the others in its line.

    `own`: only what concerns that person.
    """
    lines = build_lines(to_do(tx, body, now, now + within, only=person if own else ""), body, person, now)
    return tuple(line for line in lines if line.mine or not own)


def build_lines(duties: Collection[Duty], body: Body, person: str, now: datetime) -> tuple[DutyLine, ...]:
    """Return a line for each task. A series of missed tasks shares the line of its latest."""
    series = all_missed(duties, now)
    pairs = ((duty, series[duty.sort] if is_missed(duty, now) else (duty,)) for duty in duties)
    return tuple(
        DutyLine(owed=duty, body=body, late=duty.due <= now, mine=duty.concerns(person), earlier=missed[:-1])
        for duty, missed in pairs
        if duty is missed[-1]
    )


def _of_drafts(tx: Transaction, person: str) -> tuple[DutyLine, ...]:
    return tuple(DutyLine(owed=owed, body=body, late=False, mine=True) for body, owed in on_drafts(tx, person))


def _done(tx: Transaction, body: Body, now: datetime) -> tuple[SaidLine, ...]:
    """What was lately said of duties, without those of which each member says so for themselves."""
    since, terms = now - LATELY, tx.terms(body.terms)
    together: dict[tuple[object, ...], SaidLine] = {}
    for one in tx.duties_done(body.id, date.min):
        if one.at >= since and one.name not in PERSONAL:
            act = (one.person, one.at)
            count = together[act].count + 1 if act in together else 1
            named = replace(one, title=titled(terms, one.title))
            together[act] = SaidLine(done=named, count=count, held_on=held_on(tx, one))
    return tuple(together.values())
