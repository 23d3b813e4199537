"""Load a body's registers, each limited to what its reader may see."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.rules.conduct.meetings import in_time_to_ratify
from bot.rules.facts.findings import Waiting
from bot.services.common.visibility import Readers, Shown
from bot.services.record.ratification_meetings import days
from bot.services.registers.acting import ActingLine, acting_lines
from bot.services.registers.decisions import DecisionLine, decision_lines, reveals_confidential
from bot.services.registers.earlier import earlier_lines
from bot.services.registers.interests import InterestLine, interest_lines
from bot.services.registers.people import names_told
from bot.services.registers.taking_part import PartLine, part_lines
from storage.facts import SittingState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator
    from datetime import date

    from bot.services.registers.asked import Asked
    from storage.facts import Meeting
    from storage.facts.bodies import Version
    from storage.facts.earlier import EarlierDecision
    from storage.transaction import Transaction


class Register(StrEnum):
    """The registers, in the order in which they appear in a workbook."""

    DECISIONS = "decisions"
    INTERESTS = "interests"
    ATTENDANCE = "attendance"
    ACTING = "acting"
    TO_RATIFY = "to-ratify"
    TERMS = "terms"


@dataclass(frozen=True, slots=True, kw_only=True)
class ToRatify:
    """A decision that awaits ratification.

    `due` is the day of the first meeting that may ratify it, or None if none is called. `late` means that this meeting
    is over.
    """

    line: DecisionLine
    due: date | None = None
    late: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Registers:
    """A body's registers. Each is None if it was not requested, or the readers may not see it."""

    asked: Asked
    decisions: tuple[DecisionLine, ...] | None = None
    earlier: tuple[EarlierDecision, ...] = ()
    """The decisions imported from before the body used Quorate, for the register of decisions."""
    interests: tuple[InterestLine, ...] | None = None
    attendance: tuple[PartLine, ...] | None = None
    acting: tuple[ActingLine, ...] | None = None
    to_ratify: tuple[ToRatify, ...] | None = None
    terms: tuple[Version, ...] | None = None
    names: Mapping[str, str] = field(default_factory=dict)

    @property
    def is_confidential(self) -> bool:
        if any(line.on_matter is not None and line.on_matter.is_confidential for line in self.interests or ()):
            return True
        return reveals_confidential((*(self.decisions or ()), *(waiting.line for waiting in self.to_ratify or ())))

    @property
    def nothing(self) -> bool:
        """Whether it contains no register that the reader may see."""
        parts = (self.decisions, self.interests, self.attendance, self.acting, self.to_ratify, self.terms)
        return all(part is None for part in parts)


def registers(tx: Transaction, asked: Asked, which: Collection[Register] = frozenset(Register)) -> Registers:
    """Load the requested registers that the reader may see. The decisions are read once for all of them."""
    seen = {register for register in which if _can_see_register(asked, register, alone=len(which) == 1)}
    needs = {Register.DECISIONS, Register.TO_RATIFY, Register.ATTENDANCE}
    known = decision_lines(tx, asked) if needs & seen else ()
    loaded = Registers(
        asked=asked,
        decisions=known if Register.DECISIONS in seen else None,
        earlier=earlier_lines(tx, asked) if Register.DECISIONS in seen else (),
        interests=interest_lines(tx, asked) if Register.INTERESTS in seen else None,
        attendance=part_lines(tx, asked, known) if Register.ATTENDANCE in seen else None,
        acting=acting_lines(tx, asked) if Register.ACTING in seen else None,
        to_ratify=_list_to_ratify(tx, asked, known) if Register.TO_RATIFY in seen else None,
        terms=tx.versions(asked.body.id) if Register.TERMS in seen else None,
    )
    return replace(loaded, names=names_told(tx, asked, _list_named_people(loaded)))


SHOWN = {
    Register.DECISIONS: Shown.DECISION,
    Register.INTERESTS: Shown.INTERESTS,
    Register.ACTING: Shown.PEOPLE,
    Register.TO_RATIFY: Shown.DECISION,
    Register.TERMS: Shown.PEOPLE,
}


def _can_see_register(asked: Asked, register: Register, *, alone: bool) -> bool:
    """Return whether the readers may see a register. `alone` means that it is the only one requested.

    The attendance register has a line for each person and few may read it all. Without a named reader, it is included
    only when requested on its own.
    """
    if register is Register.ATTENDANCE:
        return asked.within and (bool(asked.reader) or alone)
    if register is Register.ACTING and asked.readers is Readers.PUBLIC:
        return False
    return not asked.reader or asked.sees(SHOWN[register])


def _list_named_people(loaded: Registers) -> Iterator[str]:
    yield from (entry.person for entry in loaded.interests or ())
    yield from (entry.person for entry in loaded.attendance or ())
    for line in loaded.acting or ():
        yield from (line.member, line.person)
    for version in loaded.terms or ():
        yield from (version.entered_by, version.confirmed_by)


def _list_to_ratify(tx: Transaction, asked: Asked, known: tuple[DecisionLine, ...]) -> tuple[ToRatify, ...]:
    """List the decisions that await ratification, earliest due first, and those with no meeting last."""
    waiting, meetings = [row for row in known if Waiting.RATIFICATION in row.waits], tx.meetings(asked.body.id)
    over = {row.meeting for row in tx.sittings(asked.body.id) if row.state is SittingState.CLOSED} if waiting else set()
    pending = [_find_due(asked, row, meetings, over) for row in waiting]
    return tuple(sorted(pending, key=lambda row: (row.due is None, row.due or asked.today, row.line.at)))


def _find_due(asked: Asked, line: DecisionLine, meetings: tuple[Meeting, ...], over: Collection[str]) -> ToRatify:
    rule, terms, decision = line.terms.ratification, line.terms, line.decision
    for meeting in meetings:
        if meeting.held_at <= line.at:
            continue
        if rule is None or in_time_to_ratify(rule, *days(terms, decision, meeting)).met:
            due = asked.day(meeting.held_at)
            return ToRatify(line=line, due=due, late=due < asked.today or meeting.id in over)
    return ToRatify(line=line)
