"""Import a committee's earlier records. They are stored as written, marked as imported, and never recounted."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time, timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.imports.earlier import Lines, Part, Workbook, lines_in
from bot.rules.facts.findings import Finding
from bot.rules.terms.interests import NOTHING
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.common.sent_files import recall_files_with
from bot.services.imports.preview import build_preview, check_importer
from bot.services.imports.stored_records import make_mark
from bot.services.interests.publication import keep_withheld
from bot.terms.date_order import find_date_order
from storage.facts import Act, ActionPoint, Budget, Interest, InterestEnd, Meeting, MinutesState, Sitting, SittingState
from storage.facts.earlier import EarlierDecision
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from bot.services.imports.earlier import Entry
    from bot.services.imports.preview import Change, Preview
    from bot.services.imports.stored_records import Record
    from storage.facts import Body
    from storage.transaction import Transaction

NOON = time(12)
"""The time given to imported meetings and declarations, which have only a date."""
RECORDED, CORRECTED, WITHDRAWN = "setup:earlier:recorded", "setup:earlier:corrected", "setup:earlier:withdrawn"


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeEarlier:
    """`sheets` is the workbook, or its lines if it has been read already."""

    act: Act
    body: str
    sheets: Workbook | Lines
    digest: str = ""
    """The digest of the preview that was confirmed. If the changes are now different, none is made."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class EarlierTaken:
    """The result of an import.

    `taken` counts the rows added from each sheet, `before` counts those already stored, and `unknown` lists the sheets
    that were not used.
    """

    body: str
    taken: Mapping[str, int] = field(default_factory=dict)
    before: int = 0
    unknown: tuple[str, ...] = ()
    corrected: int = 0
    withdrawn: int = 0


def take_earlier(tx: Transaction, command: TakeEarlier) -> EarlierTaken | FieldErrors | Refusal:
    """Add the new rows and apply the corrections. With any problem or unanswered question, store nothing."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    if (finding := check_importer(tx, body, command.act.person)) is not None:
        return refuse_in(tx, "earlier", finding, body=body.id)
    terms, lines = tx.terms(body.terms), command.sheets
    if not isinstance(lines, Lines):
        lines = lines_in(lines, usual_order=find_date_order(terms), currency=terms.currency)
    preview = build_preview(tx, body, lines)
    if errors := preview.problems or _list_unconfirmed(preview, command.digest):
        return FieldErrors(errors=errors)

    writer = _Writer(tx, body)
    withdrawn = [change.record for change in preview.changes if change.is_withdrawal and change.record]
    for record in withdrawn:
        writer.withdraw(record)
    for change in preview.changes:
        if not change.is_withdrawal:
            writer.write(change)
    if withdrawn:
        recall_files_with(
            tx, body.id, [row.entry.words.get("title") or row.entry.words.get("link", "") for row in withdrawn]
        )
    added = Counter(change.entry.part.value for change in preview.changes if change.record is None)
    return EarlierTaken(
        body=body.id,
        taken=dict(added),
        before=preview.unchanged,
        unknown=lines.unknown,
        corrected=len(preview.changes) - added.total() - len(withdrawn),
        withdrawn=len(withdrawn),
    )


def _list_unconfirmed(preview: Preview, digest: str) -> dict[str, Finding]:
    finding = Finding(code="earlier-unconfirmed", met=False, reading="entry")
    errors = {
        f"{min(question.rows, default=0)}.{question.key}.{question.sheet}": finding
        for question in preview.review.open_questions
    }
    return errors or ({"0..": finding} if digest and digest != preview.digest else {})


class _Writer:
    """Stores and logs one change after another."""

    def __init__(self, tx: Transaction, body: Body) -> None:
        self.tx, self.body, self.terms = tx, body, tx.terms(body.terms)
        self.zone = ZoneInfo(self.terms.time_zone)
        self.meetings = {meeting.earlier: meeting for meeting in tx.earlier_meetings(body.id)}
        self.nil_returns: defaultdict[str, list[Interest]] = defaultdict(list)
        for interest in tx.interests(body.id):
            if interest.kind == NOTHING:
                self.nil_returns[interest.person].append(interest)

    def write(self, change: Change) -> None:
        store = {
            Part.DECISIONS: self._store_decision,
            Part.MINUTES: self._store_minutes,
            Part.ACTIONS: self._store_action,
            Part.INTERESTS: self._store_interest,
            Part.BUDGETS: self._store_budget,
        }[change.entry.part]
        data = {"what": change.entry.part.value, "id": store(change), **self._describe(change.entry)}
        if change.record is not None:
            data["before"] = {"id": change.record.id, **self._describe(change.record.entry)}
            data["changed"] = ["done"] if change.line.is_finished else change.fields
        self.tx.log(self.body.id, RECORDED if change.record is None else CORRECTED, data)

    def withdraw(self, record: Record) -> None:
        """Take a record out of everything that people read. The log keeps what it said."""
        tx, part = self.tx, record.entry.part
        if part is Part.DECISIONS:
            tx.delete_earlier_decision(record.id)
        elif part is Part.MINUTES:
            tx.update(Sitting, record.id, place="")
        elif part is Part.ACTIONS:
            tx.update(ActionPoint, record.id, removed_at=tx.now())
        else:
            tx.end_interest(record.id, InterestEnd.CHANGED, tx.now(), record.entry.days.get("ends"))
            person = record.entry.words["who"]
            self.nil_returns[person] = [other for other in self.nil_returns[person] if other.id != record.id]
        tx.log(self.body.id, WITHDRAWN, {"what": part.value, "id": record.id})

    def _describe(self, entry: Entry) -> dict[str, object]:
        days = {name: day.isoformat() for name, day in entry.days.items()}
        words = {name: self.tx.text(text) for name, text in entry.words.items() if text}
        return {"days": days, "pence": entry.pence, "words": words}

    def _store_decision(self, change: Change) -> str:
        entry = change.entry
        decision = EarlierDecision(
            team=self.tx.team,
            id=change.record.id if change.record else self.tx.new_id(),
            body=self.body.id,
            ref=entry.words.get("ref", ""),
            title=entry.words["title"],
            decided_on=entry.days["day"],
            result=entry.words.get("result", ""),
            amount_pence=entry.pence.get("amount"),
            earlier=change.mark,
            entered_by=self.tx.act.person,
            entered_at=self.tx.now(),
        )
        (self.tx.correct_earlier_decision if change.record else self.tx.add)(decision)
        return decision.id

    def _store_minutes(self, change: Change) -> str:
        """Store the link to a past meeting's minutes. New minutes become a draft for the next meeting to approve."""
        meeting, link = self._ensure_meeting(change.entry.days["day"]), change.entry.words.get("link", "")
        draft = {} if change.record else {"minutes": MinutesState.DRAFT, "minutes_sent_at": self.tx.now()}
        self.tx.update(Sitting, meeting.id, place=link, **draft)
        return meeting.id

    def _ensure_meeting(self, day: date) -> Meeting:
        """Return the imported meeting for a date, creating it if needed. Attendance registers do not count it."""
        mark = make_mark(self.body.id, ["held", day.isoformat()])
        if (existing := self.meetings.get(mark)) is not None:
            return existing
        zone = self.terms.time_zone
        held = min(datetime.combine(day, NOON, ZoneInfo(zone)).astimezone(UTC), self.tx.now())
        kind = next(iter(self.terms.meetings.kinds), "ordinary")
        meeting = Meeting(
            team=self.tx.team, id=self.tx.new_id(), body=self.body.id, kind=kind, held_at=held, zone=zone, earlier=mark
        )
        self.tx.add(meeting)
        sitting = Sitting(
            team=self.tx.team, meeting=meeting.id, body=self.body.id, called_by="", called_at=held,
            state=SittingState.CLOSED, closed_at=held,
        )  # fmt: skip
        self.tx.add(sitting)
        self.meetings[mark] = meeting
        return meeting

    def _store_action(self, change: Change) -> str:
        entry, now = change.entry, self.tx.now()
        if change.record is not None and change.line.is_finished:
            self.tx.finish_action(change.record.id, now)
            return change.record.id
        due = entry.days.get("due")
        action = ActionPoint(
            team=self.tx.team,
            id=change.record.id if change.record else self.tx.new_id(),
            body=self.body.id,
            meeting=self._ensure_meeting(entry.days.get("day") or now.astimezone(self.zone).date()).id,
            item="",
            words=entry.words["title"],
            owner=entry.words["who"],
            due=due.isoformat() if due else "",
            entered_by=self.tx.act.person,
            entered_at=now,
            earlier=change.mark,
        )
        (self.tx.correct_action if change.record else self.tx.add)(action)
        return action.id

    def _store_interest(self, change: Change) -> str:
        """Store an imported interest. A correction replaces the old declaration, which is never edited."""
        entry, record, now = change.entry, change.record, self.tx.now()
        is_nil = entry.words["kind"] == NOTHING
        interest = Interest(
            team=self.tx.team,
            id=self.tx.new_id(),
            body=self.body.id,
            person=entry.words["who"],
            kind=entry.words["kind"],
            nature="" if is_nil else entry.words["title"],
            organisation="" if is_nil else entry.words.get("organisation", ""),
            starts_on=None if is_nil else entry.days.get("begins"),
            ends_on=None if is_nil else entry.days.get("ends"),
            declared_at=self._stamp_declaration(entry.days.get("declared")),
            replaces=record.id if record else None,
            earlier=change.mark,
        )
        if record is not None:
            self.tx.end_interest(record.id, InterestEnd.CHANGED, now, record.entry.days.get("ends"))
        for nil_return in self.nil_returns.pop(interest.person, ()):
            if nil_return.id != interest.replaces:
                self.tx.end_interest(nil_return.id, InterestEnd.OVERTAKEN, now, nil_return.ends_on)
        self.tx.add(interest)
        keep_withheld(self.tx, interest)
        self.nil_returns[interest.person] += [interest] if is_nil else []
        return interest.id

    def _stamp_declaration(self, day: date | None) -> datetime:
        """Return a whole hour for a known date, and otherwise now. See `Interest.has_declaration_date`."""
        now = self.tx.now()
        if day is None:
            return now if now.microsecond else now - timedelta(microseconds=1)
        noon, midnight = (datetime.combine(day, hour, self.zone).astimezone(UTC) for hour in (NOON, time.min))
        return noon if noon <= now else midnight

    def _store_budget(self, change: Change) -> str:
        """Store an imported budget. Earlier spending is a separate row, so a correction adds the difference."""
        pence, record = change.entry.pence, change.record
        added = self._add_budget_row(change, pence["amount"], corrects=record.id if record else None)
        budget = record.id if record else added
        if spent := pence.get("decided", 0) - (record.entry.pence["decided"] if record else 0):
            self._add_budget_row(change, -spent, adds_to=budget)
        return budget

    def _add_budget_row(
        self, change: Change, pence: int, *, adds_to: str | None = None, corrects: str | None = None
    ) -> str:
        entry = change.entry
        row = Budget(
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
            earlier=change.mark,
            corrects=corrects,
        )
        self.tx.add_budget(row)
        return row.id
