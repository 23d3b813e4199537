"""Preview and import the records that a committee had before it used Quorate.

They are stored as written, marked as imported, and never recounted.
"""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.imports.earlier import Line, Lines, Workbook, lines_in
from bot.imports.earlier_layout import IMPORT, LEAVE_OUT, Option, Part, Question, Review
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.money import STERLING
from bot.rules.terms.interests import KINDS, NOTHING, list_search_names
from bot.services.checks.fields import FieldErrors
from bot.services.checks.permissions import check_role
from bot.services.imports.name_matching import KnownPeople
from bot.services.imports.record_workbooks import (
    EarlierReader,
    Entry,
    Matches,
    Record,
    has_erased_text,
    load_records,
    make_mark,
    make_undated_mark,
    match_certainly,
    match_rows,
)
from bot.services.interests.publication import keep_withheld
from bot.services.participants import body_roles
from bot.services.participants.body_roles import may_sit
from bot.services.shared_writes.files import recall_files_with
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from bot.terms.countries import find_date_order
from storage.facts import (
    Act,
    ActionPoint,
    Body,
    Budget,
    Interest,
    InterestEnd,
    Meeting,
    MinutesState,
    PersonKind,
    Sitting,
    SittingState,
)
from storage.facts.earlier import EarlierDecision
from storage.queries.inbox import service_result
from storage.transaction import Transaction

CORRECT, ADD = "correct", "new"
_MAX_SINGLE_QUESTIONS = 12
"""With more possible corrections than this in a sheet, one question covers them all."""

NOON = time(12)
"""The time given to imported meetings and declarations, which have only a date."""
RECORDED, CORRECTED, WITHDRAWN = "setup:earlier:recorded", "setup:earlier:corrected", "setup:earlier:withdrawn"


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """A row to add or, if it has a `record`, to correct that record with. `entry` has the values to store."""

    line: Line
    entry: Entry
    mark: str
    record: Record | None = None
    keeps_wording: bool = False
    """Text was erased from the record, so the row's wording is not used."""
    is_withdrawal: bool = False
    """The row is now confidential, so its record is withdrawn."""

    @property
    def fields(self) -> list[str]:
        """The fields that a correction changes."""
        before = self.record.entry if self.record else self.entry
        return [name for name in self.line.cells if self.entry.get(name) != before.get(name)]


@dataclass(slots=True, kw_only=True)
class Preview:
    """Nothing can be imported while there are `problems`, or the `review` has open questions."""

    body: Body
    review: Review
    problems: Mapping[str, Finding]
    names: Mapping[str, str]
    changes: list[Change] = field(default_factory=list)
    possible: dict[str, list[Change]] = field(default_factory=dict)
    """The corrections that each question is about, by its key."""
    unchanged: int = 0
    kept: int = 0
    """How many earlier records the workbook lacks."""
    currency: str = STERLING

    @property
    def digest(self) -> str:
        """A hash of the changes, which shows whether they are still the ones that someone was shown."""
        return make_mark(
            self.body.id,
            [
                [
                    change.entry.said,
                    change.line.is_finished,
                    change.is_withdrawal,
                    change.record.entry.said if change.record else None,
                ]
                for change in self.changes
            ],
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class PreviewQuery:
    act: Act
    body: str
    lines: Lines


def preview_earlier(tx: Transaction, query: PreviewQuery) -> Preview | Refusal:
    body = tx.body(query.body)
    if body is None:
        return refuse_unknown("no-such-body")
    finding = check_importer(tx, body, query.act.person)
    return build_preview(tx, body, query.lines) if finding is None else Refusal(finding=finding)


def check_importer(tx: Transaction, body: Body, person: str) -> Finding | None:
    """Return why someone may not import. The command line acts as no one, and always may."""
    terms = tx.terms(body.terms)
    return check_role("earlier", body_roles.get_officer_roles(tx, body.id, terms, person), terms) if person else None


def build_preview(tx: Transaction, body: Body, lines: Lines) -> Preview:
    zone, review = ZoneInfo(tx.terms(body.terms).time_zone), lines.review.copy()
    everyone, today = tx.everybody(), tx.now().astimezone(zone).date()
    reader = EarlierReader(KnownPeople(filter(may_sit, everyone)), today, currency=tx.terms(body.terms).currency)
    reader.former = KnownPeople(person for person in everyone if person.kind is PersonKind.DEACTIVATED)
    current = tuple(line for line in lines.lines if not line.is_finished)
    rows = list(zip(current, reader.read(replace(lines, lines=current)), strict=True))
    names = {person.id: person.name for person in everyone}
    preview = Preview(body=body, review=review, problems=reader.doubts, names=names, currency=reader.currency)
    if preview.problems:
        return preview
    for sheet, reason, row in reader.kept:
        review.explain(sheet, reason, [row])
    rows += _read_finished(lines, reader.people, today)
    records = load_records(tx, body, zone)
    if lines.confidential:
        hidden = EarlierReader(reader.people, today, former=reader.former).read(
            replace(lines, lines=lines.confidential)
        )
        records = _withdraw(preview, list(zip(lines.confidential, hidden, strict=True)), rows, records)
    matches = match_rows(body.id, [entry for _, entry in rows], records)
    new = _Planner(preview, rows).plan(matches)
    new = _drop_redundant(tx, preview, _ask_about_former(tx, preview, new, reader.former), records)
    preview.changes += new
    paired = {*matches.unchanged.values(), *matches.certain.values(), *(change.record for change in preview.changes)}
    preview.kept += sum(not record.is_locked and record not in paired for record in records)
    _point_out_twins(review, new)
    _point_out_unmatchable(preview, tx.terms(body.terms).organisations)
    return preview


def _withdraw(
    preview: Preview, hidden: Sequence[tuple[Line, Entry]], rows: Sequence[tuple[Line, Entry]], records: list[Record]
) -> list[Record]:
    """Plan to withdraw the records of the rows that are now confidential, and return the other records.

    A record that an open row describes too is that row's.
    """
    body = preview.body.id
    claimed = set(match_certainly(body, [entry for _, entry in rows], records).values())
    unclaimed = [record for record in records if record not in claimed]
    matched = match_certainly(body, [entry for _, entry in hidden], unclaimed)
    for at, record in sorted(matched.items()):
        line = hidden[at][0]
        if record.is_withdrawn:
            continue
        # Spending may be charged to a budget, and a member answers for an interest that they have changed.
        if line.part is Part.BUDGETS or (line.part is Part.INTERESTS and record.is_locked):
            preview.review.skip(line.sheet, "confidential-kept", [line.row])
        else:
            change = Change(line=line, entry=record.entry, mark=record.mark, record=record, is_withdrawal=True)
            preview.changes.append(change)
    gone = set(matched.values())
    return [record for record in records if record not in gone]


def _read_finished(lines: Lines, people: KnownPeople, today: date) -> list[tuple[Line, Entry]]:
    """Read finished actions only to recognise them. They are not imported, so mistakes in them do not matter."""
    finished = tuple(line for line in lines.lines if line.is_finished)
    return list(zip(finished, EarlierReader(people, today).read(replace(lines, lines=finished)), strict=True))


@dataclass(slots=True)
class _Planner:
    preview: Preview
    rows: Sequence[tuple[Line, Entry]]

    def plan(self, matches: Matches) -> list[Change]:
        """Add the corrections to the preview, and return the rows that are new."""
        preview, new = self.preview, []
        certain = {at: self._correct(at, record) for at, record in matches.certain.items()}
        possible = {at: self._correct(at, record) for at, record in matches.possible.items()}
        answers = self._ask_about_certain(certain) | self._ask_about_possible(possible, matches.likely_new)
        for at, (line, entry) in enumerate(self.rows):
            correction = certain.get(at) or possible.get(at)
            if correction is not None and correction.keeps_wording and answers.get(at) != ADD:
                preview.review.skip(line.sheet, "erased", [line.row])
            if record := matches.unchanged.get(at):
                self._keep(Change(line=line, entry=record.entry, mark=record.mark, record=record))
            elif correction is not None and answers.get(at, CORRECT) == CORRECT:
                self._keep(correction)
            elif correction is not None and not answers[at]:
                continue
            elif line.is_finished:
                preview.review.skip(line.sheet, "finished", [line.row])
            else:
                preview.kept += at in certain
                new.append(Change(line=line, entry=entry, mark=make_mark(preview.body.id, entry.said)))
        return new

    def _correct(self, at: int, record: Record) -> Change:
        """Build a correction from the columns that the row's sheet has, without bringing back erased text."""
        (line, entry), body = self.rows[at], self.preview.body.id
        if line.is_finished:
            return Change(line=line, entry=record.entry, mark=record.mark, record=record)
        names = [name for name in entry.columns if name != "day" or "day" in entry.days]
        if has_erased_text(body, record):
            names = [name for name in names if name not in entry.words or name in {"who", "kind"}]
            corrected = record.entry.take_from(entry, names)
            return Change(
                line=line, entry=corrected, mark=make_mark(body, entry.said), record=record, keeps_wording=True
            )
        corrected = record.entry.take_from(entry, names)
        is_undated = record.is_undated and "day" not in entry.days
        mark = make_undated_mark(body, corrected) if is_undated else make_mark(body, corrected.said)
        return Change(line=line, entry=corrected, mark=mark, record=record)

    def _keep(self, change: Change) -> None:
        line, record = change.line, change.record
        if record is None or not (change.fields or (line.is_finished and not record.is_done)):
            self.preview.unchanged += 1
        elif record.is_locked:
            self.preview.review.skip(line.sheet, "locked", [line.row])
        else:
            self.preview.changes.append(change)

    def _ask_about_certain(self, changes: Mapping[int, Change]) -> dict[int, str]:
        """Ask whether the certain matches are corrections (the default) or new rows, and return each row's answer.

        Minutes are not asked about, because a meeting has only one set.
        """
        rows = [
            at
            for at, change in changes.items()
            if change.fields and change.entry.part is not Part.MINUTES and change.record and not change.record.is_locked
        ]
        question = Question(kind="corrections", options=(Option(CORRECT), Option(ADD)), default=CORRECT)
        return dict.fromkeys(rows, self.preview.review.ask(question)) if rows else {}

    def _ask_about_possible(self, changes: Mapping[int, Change], likely_new: set[int]) -> dict[int, str]:
        sheets: defaultdict[str, list[int]] = defaultdict(list)
        for at, change in changes.items():
            sheets[change.line.sheet].append(at)
        answers: dict[int, str] = {}
        for sheet, rows in sheets.items():
            for group in [rows] if len(rows) > _MAX_SINGLE_QUESTIONS else [[at] for at in rows]:
                question = Question(
                    kind="alike",
                    sheet=sheet,
                    rows=tuple(changes[at].line.row for at in group),
                    detail=" ".join(record.id for at in group if (record := changes[at].record)),
                    options=(Option(CORRECT), Option(ADD)),
                    presumed=ADD if likely_new.issuperset(group) else "",
                )
                self.preview.possible[question.key] = [changes[at] for at in group]
                answers |= dict.fromkeys(group, self.preview.review.ask(question))
        return answers


def _ask_about_former(tx: Transaction, preview: Preview, new: list[Change], former: KnownPeople) -> list[Change]:
    """Ask about people who have left Slack, and about the interests of people with no role on the committee."""
    declaring = {change.entry.words["who"] for change in new if change.entry.part is Part.INTERESTS}
    outside = {person for person in declaring if not body_roles.roles_in(tx, preview.body, person)}
    sheets: defaultdict[str, list[Change]] = defaultdict(list)
    for change in new:
        person = change.entry.words.get("who")
        is_outside = change.entry.part is Part.INTERESTS and person in outside
        if (person in former.names or is_outside) and not change.line.is_confirmed:
            sheets[change.line.sheet].append(change)
    dropped: set[tuple[str, int]] = set()
    for sheet, changes in sheets.items():
        rows = tuple(change.line.row for change in changes)
        people = ", ".join(dict.fromkeys(preview.names[change.entry.words["who"]] for change in changes))
        options = (Option(LEAVE_OUT), Option(IMPORT))
        answer = preview.review.ask(Question(kind="outside", sheet=sheet, rows=rows, detail=people, options=options))
        if answer == LEAVE_OUT:
            preview.review.skip(sheet, "chosen", rows)
        dropped.update((sheet, row) for row in rows if answer != IMPORT)
    return [change for change in new if (change.line.sheet, change.line.row) not in dropped]


def _drop_redundant(tx: Transaction, preview: Preview, new: list[Change], records: list[Record]) -> list[Change]:
    """Drop a second set of minutes for one day, and "nothing to declare" for someone who has made a declaration."""
    declared = {interest.person for interest in tx.interests(preview.body.id)}
    declared |= {change.entry.words["who"] for change in new if change.entry.get("kind") not in {None, NOTHING}}
    minuted = {record.entry.days["day"] for record in records if record.entry.part is Part.MINUTES}
    remaining = []
    for change in new:
        line, entry = change.line, change.entry
        if entry.part is Part.MINUTES and entry.days["day"] in minuted:
            preview.review.skip(line.sheet, "same-meeting", [line.row])
        elif entry.get("kind") == NOTHING and entry.words["who"] in declared:
            preview.review.skip(line.sheet, "declared", [line.row])
        else:
            remaining.append(change)
            minuted.update(entry.days.values() if entry.part is Part.MINUTES else ())
            declared.update([entry.words["who"]] if entry.part is Part.INTERESTS else ())
    return remaining


def _point_out_twins(review: Review, new: list[Change]) -> None:
    rows: defaultdict[tuple[str, str], list[int]] = defaultdict(list)
    for change in new:
        rows[change.line.sheet, change.mark].append(change.line.row)
    for (sheet, _), twins in rows.items():
        if len(twins) > 1:
            review.explain(sheet, "twins", twins)


def _point_out_unmatchable(preview: Preview, organisations: Mapping[str, str]) -> None:
    for change in preview.changes:
        words = {} if change.is_withdrawal else change.entry.words
        if words.get("kind") in KINDS and not list_search_names(words.get("organisation", ""), organisations):
            preview.review.explain(change.line.sheet, "no-organisation", [change.line.row])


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
