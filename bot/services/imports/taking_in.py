"""A body brings what it had before Quorate: taken in as it is written, marked as that, and never counted again."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.imports.earlier import Part, lines_in
from bot.rules.terms.interests import NOTHING
from bot.services.common.fields import FieldErrors
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.imports.earlier import EarlierReader
from bot.services.imports.known import KnownPeople
from bot.services.imports.rosters import may_sit
from bot.services.people.places import roles_in
from storage.canonical import canonical
from storage.facts import Act, ActionPoint, Budget, Interest, InterestEnd, Meeting, MinutesState, Sitting, SittingState
from storage.facts.earlier import EarlierDecision
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from bot.rules.terms.parts import Terms
    from bot.services.imports.earlier import Entry
    from storage.facts import Body
    from storage.transaction import Transaction

NOON = time(12)
"""Nobody wrote down at what time those meetings were held."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeEarlier:
    """`sheets`: the rows of each sheet of the workbook, by its name."""

    act: Act
    body: str
    sheets: Mapping[str, Sequence[Sequence[str]]]


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class EarlierTaken:
    """`taken`: how many rows of each sheet; `before`: how many were here already; `unknown`: sheets not used."""

    body: str
    taken: Mapping[str, int] = field(default_factory=dict)
    before: int = 0
    unknown: tuple[str, ...] = ()


def take_earlier(tx: Transaction, command: TakeEarlier) -> EarlierTaken | FieldErrors | Refusal:
    """Take in every row that is not here yet; with any doubt none. Nobody acts on a terminal."""
    body, person = tx.lock_body(command.body), command.act.person
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    finding = check_role("earlier", roles_in(tx, body.id, terms, person), terms) if person else None
    if finding is not None:
        return refuse_in(tx, "earlier", finding, body=body.id)

    today = tx.now().astimezone(ZoneInfo(terms.time_zone)).date()
    reader = EarlierReader(KnownPeople(one for one in tx.everybody() if may_sit(one)), today)
    lines = lines_in(command.sheets)
    entries = reader.read(lines)
    if reader.doubts:
        return FieldErrors(errors=reader.doubts)

    taking = _Taking(tx, body, terms, today)
    for entry in entries:
        taking.take(entry)
    return EarlierTaken(body=body.id, taken=taking.taken, before=taking.before, unknown=lines.unknown)


class _Taking:
    """Enters row after row; one that was taken in before is passed over."""

    def __init__(self, tx: Transaction, body: Body, terms: Terms, today: date) -> None:
        self.tx, self.body, self.terms, self.today = tx, body, terms, today
        self.marks = set(tx.earlier_marks(body.id))
        self.meetings = {one.earlier: one for one in tx.earlier_meetings(body.id)}
        self.taken: dict[str, int] = {}
        self.before = 0

    def take(self, entry: Entry) -> None:
        mark = self._mark(entry.said)
        enter = {
            Part.DECISIONS: self._decision,
            Part.MINUTES: self._minutes,
            Part.ACTIONS: self._action,
            Part.INTERESTS: self._interest,
            Part.BUDGETS: self._budget,
        }[entry.part]
        if mark in self.marks or not (ident := enter(entry, mark)):
            self.before += 1
            return
        self.marks.add(mark)
        self.taken[entry.part.value] = self.taken.get(entry.part.value, 0) + 1
        days = {name: day.isoformat() for name, day in entry.days.items()}
        words = {name: self.tx.text(said) for name, said in entry.words.items() if said}
        data = {"what": entry.part.value, "id": ident, "days": days, "pence": entry.pence, "words": words}
        self.tx.log(self.body.id, "setup:earlier:recorded", data)

    def _mark(self, said: list[object]) -> str:
        """The same row has the same mark, however it is spelt, and another one in another body."""
        return hashlib.sha256(canonical([self.body.id, *said])).hexdigest()[:32]

    def _decision(self, entry: Entry, mark: str) -> str:
        made = EarlierDecision(
            team=self.tx.team,
            id=self.tx.new_id(),
            body=self.body.id,
            ref=entry.words.get("ref", ""),
            title=entry.words["title"],
            decided_on=entry.days["day"],
            result=entry.words.get("result", ""),
            amount_pence=entry.pence.get("amount"),
            earlier=mark,
            entered_by=self.tx.act.person,
            entered_at=self.tx.now(),
        )
        self.tx.add_earlier_decision(made)
        return made.id

    def _minutes(self, entry: Entry, _mark: str) -> str:
        """The minutes of that day wait for the next meeting; "" where they did already, or were approved since."""
        meeting = self._held_on(entry.days["day"])
        sitting = self.tx.sitting(meeting.id)
        if sitting is None or sitting.minutes is not MinutesState.NONE:
            return ""
        now, link = self.tx.now(), entry.words.get("link", "")
        self.tx.update_sitting(meeting.id, minutes=MinutesState.DRAFT, minutes_sent_at=now, place=link)
        return meeting.id

    def _held_on(self, day: date) -> Meeting:
        """The meeting of a day from before Quorate: one a day, which no register counts."""
        mark = self._mark(["held", day.isoformat()])
        if (there := self.meetings.get(mark)) is not None:
            return there
        zone = self.terms.time_zone
        held = min(datetime.combine(day, NOON, ZoneInfo(zone)).astimezone(UTC), self.tx.now())
        kind = next(iter(self.terms.meetings.kinds), "ordinary")
        made = Meeting(
            team=self.tx.team, id=self.tx.new_id(), body=self.body.id, kind=kind, held_at=held, zone=zone, earlier=mark
        )
        self.tx.add_meeting(made)
        over = Sitting(
            team=self.tx.team, meeting=made.id, body=self.body.id, called_by="", called_at=held,
            state=SittingState.CLOSED, closed_at=held,
        )  # fmt: skip
        self.tx.add_sitting(over)
        self.meetings[mark] = made
        return made

    def _action(self, entry: Entry, mark: str) -> str:
        due = entry.days.get("due")
        made = ActionPoint(
            team=self.tx.team,
            id=self.tx.new_id(),
            body=self.body.id,
            meeting=self._held_on(entry.days.get("day", self.today)).id,
            item="",
            words=entry.words["title"],
            owner=entry.words["who"],
            due=due.isoformat() if due else "",
            entered_by=self.tx.act.person,
            entered_at=self.tx.now(),
            earlier=mark,
        )
        self.tx.add_action(made)
        return made.id

    def _interest(self, entry: Entry, mark: str) -> str:
        """That there is nothing to declare says nothing new of somebody who has declared, one or the other."""
        person, kind = entry.words["who"], entry.words["kind"]
        if kind == NOTHING and self.tx.interests(self.body.id, person):
            return ""
        nothing, declared = kind == NOTHING, entry.days.get("declared")
        zone, now = ZoneInfo(self.terms.time_zone), self.tx.now()
        at = min(datetime.combine(declared, NOON, zone).astimezone(UTC), now) if declared else now
        made = Interest(
            team=self.tx.team,
            id=self.tx.new_id(),
            body=self.body.id,
            person=person,
            kind=kind,
            nature="" if nothing else entry.words["title"],
            organisation="" if nothing else entry.words.get("organisation", ""),
            starts_on=None if nothing else entry.days.get("begins"),
            ends_on=None if nothing else entry.days.get("ends"),
            declared_at=at,
            earlier=mark,
        )
        for earlier in self.tx.interests(self.body.id, person):
            if earlier.kind == NOTHING:
                self.tx.end_interest(earlier.id, InterestEnd.OVERTAKEN, now, earlier.ends_on)
        self.tx.add_interest(made)
        return made.id

    def _budget(self, entry: Entry, mark: str) -> str:
        """What was decided of it before stands as a change of its own, and is not free any more."""
        made = self._part_of_budget(entry, mark, entry.pence["amount"], None)
        if decided := entry.pence.get("decided", 0):
            self._part_of_budget(entry, mark, -decided, made.id)
        return made.id

    def _part_of_budget(self, entry: Entry, mark: str, pence: int, adds_to: str | None) -> Budget:
        made = Budget(
            team=self.tx.team,
            id=self.tx.new_id(),
            body=self.body.id,
            name=entry.words["title"],
            source=entry.words.get("source", ""),
            begins=entry.days["begins"],
            ends=entry.days["ends"],
            amount_pence=pence,
            adds_to=adds_to,
            entered_by=self.tx.act.person,
            entered_at=self.tx.now(),
            earlier=mark,
        )
        self.tx.add_budget(made)
        return made
