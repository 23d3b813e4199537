"""Work out what importing a workbook of earlier records would do, without storing anything."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.imports.earlier import Line, Lines, Part
from bot.imports.review import IMPORT, LEAVE_OUT, Option, Question, Review
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.currencies import STERLING
from bot.rules.terms.interests import KINDS, NOTHING, list_search_names
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_unknown
from bot.services.imports.earlier import EarlierReader, Entry
from bot.services.imports.known import KnownPeople
from bot.services.imports.matching import Matches, match_certainly, match_rows
from bot.services.imports.stored_records import Record, has_erased_text, load_records, make_mark, make_undated_mark
from bot.services.people import in_body, places
from bot.services.people.in_body import may_sit
from storage.facts import Act, PersonKind

if TYPE_CHECKING:
    from datetime import date

    from storage.facts import Body
    from storage.transaction import Transaction

CORRECT, ADD = "correct", "new"
_MAX_SINGLE_QUESTIONS = 12
"""With more possible corrections than this in a sheet, one question covers them all."""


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
    return check_role("earlier", places.roles_in(tx, body.id, terms, person), terms) if person else None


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
    outside = {person for person in declaring if not in_body.roles_in(tx, preview.body, person)}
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
