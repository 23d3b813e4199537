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
from bot.services.people.in_body import bodies_for, bodies_of
from bot.services.people.parents import parent_here
from bot.services.people.places import roles_in
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Iterable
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

    @property
    def by_duty(self) -> tuple[DutyLine, ...]:
        """Each duty once, the late first: a vote that twelve members owe stands there with all twelve."""
        together: dict[tuple[object, ...], DutyLine] = {}
        for line in sorted(self.lines, key=lambda line: not line.late):
            one = line.owed
            ruling = None if one.to_rule is None else one.to_rule.conflict.id
            alike = (one.name, one.decision, one.meeting, one.title, one.due, ruling)
            before = together.get(alike)
            owners = one.owners if before is None else (*before.owed.owners, *one.owners)
            together[alike] = replace(line, owed=replace(one, owners=tuple(dict.fromkeys(owners))))
        return tuple(together.values())


@dataclass(frozen=True, slots=True, kw_only=True)
class DutiesBrief:
    """`mine`: what the reader owes, the late first. `bodies`: those that the reader runs.

    `said`: what the reader lately said to be done in the other bodies.
    """

    mine: tuple[DutyLine, ...]
    bodies: tuple[BodyDuties, ...]
    said: tuple[SaidLine, ...] = ()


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
            run.append(BodyDuties(body=body, lines=lines, done=_done(tx, body, now)))
        else:
            said += [one for one in _done(tx, body, now) if one.done.person == person]
    mine += () if here else _of_drafts(tx, person)
    return DutiesBrief(mine=_each_once(mine), bodies=tuple(run), said=tuple(said))


def duties_at_home(tx: Transaction, person: str, now: datetime) -> tuple[DutyLine, ...]:
    """What somebody can do now, and what they owe late or soon."""
    found = [line for body in _bodies(tx, person) for line in _lines(tx, body, person, now, AT_HOME, own=True)]
    return _each_once(line for line in (*found, *_of_drafts(tx, person)) if _is_near(line.owed, now))


def _is_near(owed: Duty, now: datetime) -> bool:
    return owed.can_be_done(now) if owed.since is not None else owed.due <= now + AT_HOME


def _each_once(lines: Iterable[DutyLine]) -> tuple[DutyLine, ...]:
    """By their days; what settles two duties of a person at once, as a vote for two seats, is asked for once."""
    found: dict[tuple[str, str, str], DutyLine] = {}
    for line in sorted(lines, key=lambda line: (line.owed.due, line.owed.key)):
        one = line.owed
        found.setdefault((one.body, one.act, one.subject) if one.since is not None else (one.body, one.key, ""), line)
    return tuple(found.values())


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
    """The bodies to which somebody belongs, those below them, whose reviews may be theirs, and any that asks them."""
    everywhere = tx.bodies()
    read_places(tx, everywhere, person)
    own = {body.id: body for body in (*bodies_for(tx, person), *bodies_of(tx, person))}
    asking = tx.bodies_asking(person)
    parents = ((one, parent_here(tx, one)) for one in everywhere)
    others = (one for one, its in parents if one.id in asking or (its is not None and its.id in own))
    found = tuple((own | {body.id: body for body in others}).values())
    read_ahead(tx, found)
    return found


def _lines(
    tx: Transaction, body: Body, person: str, now: datetime, within: timedelta, *, own: bool = False
) -> tuple[DutyLine, ...]:
    """What is owed in a body; of what was missed time and again the last, with the others in its line.

    `own`: only what concerns that person.
    """
    found = to_do(tx, body, now, now + within, only=person if own else "")
    together = all_missed(found, now)
    alike = ((one, together[one.sort] if is_missed(one, now) else (one,)) for one in found)
    return tuple(
        DutyLine(owed=one, body=body, late=one.due <= now, mine=one.concerns(person), earlier=missed[:-1])
        for one, missed in alike
        if one is missed[-1] and (not own or one.concerns(person))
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
