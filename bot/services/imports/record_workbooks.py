"""Parse a workbook of a committee's earlier records, and pair its rows with those that were already imported.

Each problem is reported by sheet and row. A stored record is paired with one row at most.
"""

import hashlib
import re
from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from functools import lru_cache
from itertools import combinations, islice, pairwise
from zoneinfo import ZoneInfo

from bot.imports.earlier import Line, Lines
from bot.imports.earlier_layout import DAYS, MAX_LINES, NEEDED, SUMS, Part
from bot.imports.people import is_nobody
from bot.imports.tables import folded, read_day
from bot.rules.facts.findings import Fact, Finding
from bot.rules.parsing.days import DateOrder
from bot.rules.parsing.money import STERLING
from bot.rules.parsing.text import PLACE_LIMIT
from bot.rules.terms.interests import KINDS, NOTHING
from bot.services.checks.fields import REASON_LIMIT, TEXT_LIMIT, TITLE_LIMIT, check_words, clean_text, parse_amount
from bot.services.imports.name_matching import KnownPeople
from storage.canonical import canonical
from storage.facts import EVERYONE, Body, Interest, InterestEnd, MinutesState
from storage.transaction import Transaction

KIND_WORDS = {
    "financial": ("financial", "money", "ariannol"),
    "professional": ("professional", "non financial professional", "proffesiynol"),
    "personal": ("personal", "non financial personal", "personol"),
    "indirect": ("indirect", "anuniongyrchol"),
    NOTHING: ("nothing", "none", "nil", "nothing to declare", "none declared", "dim", "dim iw ddatgan"),
}
"""The words that people use for each type of interest."""
_KINDS = {word: kind for kind, words in KIND_WORDS.items() for word in words}
_INTEREST_WORD = re.compile(r"^(?:buddiant|buddiannau) | interests?$")
_MAX_LENGTHS = {
    (Part.DECISIONS, "title"): TEXT_LIMIT,
    (Part.ACTIONS, "title"): REASON_LIMIT,
    (Part.INTERESTS, "title"): REASON_LIMIT,
    (Part.MINUTES, "link"): PLACE_LIMIT,
}
_MAX_SUGGESTED = 50
"""Similar names are slow to find, so only the first problems suggest them."""
_ALL_MEMBERS = frozenset({"all", "all members", "everyone", "everybody", "pawb", "pob aelod"})
_KEPT = re.compile(r" \([^()]*\)$")
_DECLARED = ("title", "organisation")
_FUTURE_FIELDS = frozenset({"due", "ends"})
"""Date fields that may be in the future. A budget's start date may be too."""

ERASURE_NOTE = re.compile(r"\[[^\[\]]* \d{4}: [^\]]*\]")
"""What replaces erased text, in any language: a date and a reason in square brackets."""

Key = tuple[str, ...]
_SAME: dict[Part, tuple[Key, ...]] = {
    Part.DECISIONS: (("ref", "title"), ("ref", "day"), ("title", "day")),
    Part.MINUTES: (("day",),),
    Part.ACTIONS: (("title", "who", "day"), ("title", "who", "-day"), ("title", "day")),
    Part.INTERESTS: (("who", "title", "organisation?"), ("who", "kind", "title?", "organisation?")),
    Part.BUDGETS: (("title", "begins"), ("title", "ends")),
}
"""Fields that identify a record. A field with "?" may be empty, and one with "-" must be empty in the workbook."""
_ALIKE: dict[Part, tuple[Key, ...]] = {
    Part.DECISIONS: (("title", "day"), ("ref",), ("title", "amount?")),
    Part.ACTIONS: (("title",), ("task",)),
    Part.INTERESTS: (("who", "title"), ("who", "organisation"), ("title", "organisation", "begins?")),
    Part.BUDGETS: (("title",), ("begins", "ends", "amount")),
}
"""Fields that a corrected row is likely to share with its record, but so might a new row."""
_RETITLED: dict[Part, Key] = {
    Part.DECISIONS: ("day",),
    Part.ACTIONS: ("who",),
    Part.INTERESTS: ("who",),
    Part.BUDGETS: ("begins", "ends"),
}
"""Where to look for a record whose title is spelt differently or was erased."""
_MAX_CANDIDATES = 20
"""How many records one row is compared with for each key, which keeps the cost linear."""
_MAX_ERASED = 100
"""How many unpaired records with erased titles are compared with every row."""
_MIN_SIMILARITY = 0.7
_MIN_RECURRENCE = timedelta(days=7)
"""A date that is closer than this to a record's is more likely to correct it than to be another meeting's."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """A parsed row. Missing text is an empty string, and missing dates and amounts are left out."""

    part: Part
    words: dict[str, str] = field(default_factory=dict)
    days: dict[str, date] = field(default_factory=dict)
    pence: dict[str, int] = field(default_factory=dict)
    columns: tuple[str, ...] = ()
    """The fields that its sheet has columns for."""

    def get(self, name: str) -> str | date | int | None:
        """Return a field's value, or None if it is empty. No spending is the same as none stated."""
        if name == "task":  # An action's words, without an owner or date that was kept in them.
            return _KEPT.sub("", self.words.get("title", "")) or None
        pence = self.pence.get(name)
        return self.words.get(name) or self.days.get(name) or (None if name == "decided" and not pence else pence)

    def take_from(self, other: Entry, names: Collection[str]) -> Entry:
        """Return a copy with another entry's values for these fields."""

        def merge[V](old: dict[str, V], new: dict[str, V]) -> dict[str, V]:
            return {name: old[name] for name in old if name not in names} | {n: new[n] for n in new if n in names}

        words, days = merge(self.words, other.words), merge(self.days, other.days)
        return Entry(part=self.part, words=words, days=days, pence=merge(self.pence, other.pence))

    @property
    def said(self) -> list[object]:
        """Return the entry's values in a canonical order for hashing, however the row was laid out."""
        days = {name: day.isoformat() for name, day in self.days.items()}
        return [self.part.value, *(sorted(values.items()) for values in (self.words, days, self.pence))]


@dataclass(slots=True)
class EarlierReader:
    """Parses workbook rows. Problems collect in `doubts` by `<row>.<column>.<sheet>`, and any blocks the import."""

    people: KnownPeople
    today: date
    doubts: dict[str, Finding] = field(default_factory=dict)
    former: KnownPeople = field(default_factory=lambda: KnownPeople(()))
    """People whose Slack accounts are deactivated."""
    kept: list[tuple[str, str, int]] = field(default_factory=list)
    """The sheet, reason and row of each cell that was kept in an action's words."""
    date_order: DateOrder = DateOrder.DAY_FIRST
    currency: str = STERLING

    def read(self, lines: Lines) -> list[Entry]:
        """Parse all the rows of a workbook, and record its problems in `doubts`."""
        self.date_order = lines.date_order
        for sheet, columns in lines.lacking.items():
            for column in columns:
                self._report(0, column, sheet, code="earlier-column-missing", column=column)
        for sheet in lines.long:
            self._report(0, "", sheet, code="earlier-sheet-long", most=MAX_LINES)
        for sheet, row, name, code in lines.faults:
            self._report(row, name, sheet, code=code, **({"column": name} if name else {}))
        if not lines.known:
            self._report(0, "", "", code="earlier-no-sheet")
        return [self._parse_entry(line) for line in lines.lines]

    def _parse_entry(self, line: Line) -> Entry:
        if line.part is Part.ACTIONS:
            line = self._move_unreadable(line)
        entry = Entry(part=line.part, columns=tuple(line.cells))
        for name, cell in line.cells.items():
            if name in DAYS:
                if (day := self._day(line, name, cell)) is not None:
                    entry.days[name] = day
            elif name in SUMS:
                if (pence := self._parse_sum(line, name, cell)) is not None:
                    entry.pence[name] = pence
            else:
                entry.words[name] = {"who": self._parse_person, "kind": self._parse_kind}.get(name, self._words)(
                    line, name, cell
                )
        for name in NEEDED[line.part]:
            if line.part is Part.ACTIONS and name == "who":
                continue
            if not line.cells.get(name) or (name in DAYS | SUMS and _is_left_out(line.cells[name])):
                self._report(line.row, name, line.sheet, code="earlier-cell-missing", column=name)
        self._cross_check(line, entry)
        return entry

    def _move_unreadable(self, line: Line) -> Line:
        """Move an action's owner or dates to the end of its words if they can't be read, as in "Ring (AD, ASAP)"."""
        cells, kept = dict(line.cells), []
        for name in ("who", "due", "day"):
            cell = cells.get(name, "")
            if self._match_owner(cell) if name == "who" else read_day(cell, self.date_order):
                continue
            if not _is_left_out(cell):
                kept.append(cell)
                self.kept.append((line.sheet, "kept-owner" if name == "who" else "kept-date", line.row))
            if name in cells:
                cells[name] = ""
        if kept and cells["title"]:
            cells["title"] = f"{cells['title']} ({', '.join(kept)})"
        return replace(line, cells=cells)

    def _match_owner(self, cell: str) -> str:
        """Return the one person whom a cell names, `EVERYONE`, or "" if it is neither."""
        if folded(cell) in _ALL_MEMBERS:
            return EVERYONE
        matches = (self.people.called(cell) or self.former.called(cell)) if cell else ()
        return matches[0] if len(matches) == 1 else ""

    def _cross_check(self, line: Line, entry: Entry) -> None:
        """Check the rules that involve two columns, such as an end date that is before the start."""
        first, last = entry.days.get("begins"), entry.days.get("ends")
        if first and last and last < first:
            self._report(line.row, "ends", line.sheet, code="day-order")
        amount, decided = entry.pence.get("amount"), entry.pence.get("decided", 0)
        if line.part is Part.BUDGETS and amount == 0:
            self._report(line.row, "amount", line.sheet, code="earlier-cell-missing", column="amount")
        if line.part is Part.BUDGETS and amount and decided > amount:
            self._report(line.row, "decided", line.sheet, code="earlier-overspent")
        if entry.get("kind") == NOTHING and not all(map(_declares_nothing, map(entry.words.get, _DECLARED))):
            self._report(line.row, "kind", line.sheet, code="earlier-kind-unknown", name=line.cells["kind"])
        if line.part is Part.INTERESTS and entry.words["kind"] in KINDS and not entry.words.get("title"):
            self._report(line.row, "title", line.sheet, code="earlier-cell-missing", column="title")

    def _words(self, line: Line, name: str, cell: str) -> str:
        text = clean_text(cell)
        limit = _MAX_LENGTHS.get((line.part, name), TITLE_LIMIT)
        error = check_words(text, name="title", limit=limit, required=False)
        if error is not None:
            self._keep(line, name, error)
        return text

    def _day(self, line: Line, name: str, cell: str) -> date | None:
        if _is_left_out(cell):
            return None
        day = read_day(cell, self.date_order)
        if day is None:
            self._report(line.row, name, line.sheet, code="earlier-day-unreadable", name=cell)
        elif day > self.today and name not in _FUTURE_FIELDS and line.part is not Part.BUDGETS:
            self._report(line.row, name, line.sheet, code="earlier-day-ahead", day=day.isoformat())
        return day

    def _parse_sum(self, line: Line, name: str, cell: str) -> int | None:
        pence = None if _is_left_out(cell) else parse_amount(cell, self.currency)
        if isinstance(pence, Finding):
            self._keep(line, name, pence)
            return None
        return pence

    def _parse_person(self, line: Line, name: str, cell: str) -> str:
        if line.part is Part.ACTIONS:
            return self._match_owner(cell)
        matches = (self.people.called(cell) or self.former.called(cell)) if cell else ()
        if len(matches) == 1:
            return matches[0]
        if cell:
            similar = self.people.near(cell) if not matches and len(self.doubts) < _MAX_SUGGESTED else ()
            near = ", ".join(self.people.names.get(ident, cell) for ident in matches or similar) or "none"
            code = "earlier-person-several" if matches else "earlier-person-unknown"
            self._report(line.row, name, line.sheet, code=code, name=cell, near=near)
        return ""

    def _parse_kind(self, line: Line, name: str, cell: str) -> str:
        kind = _KINDS.get(_INTEREST_WORD.sub("", folded(cell)), "")
        if cell and not kind:
            self._report(line.row, name, line.sheet, code="earlier-kind-unknown", name=cell)
        return kind

    def _report(self, row: int, at: str, sheet: str, *, code: str, **facts: Fact) -> None:
        self.doubts[f"{row}.{at}.{sheet}"] = Finding(code=code, met=False, facts=facts, reading="entry")

    def _keep(self, line: Line, column: str, finding: Finding) -> None:
        self.doubts[f"{line.row}.{column}.{line.sheet}"] = finding


def _declares_nothing(text: str | None) -> bool:
    return not text or is_nobody(text) or folded(text).partition(" ")[0] in {"no", "none", "nothing", "nil", "dim"}


def _is_left_out(cell: str) -> bool:
    """Return whether a date or amount cell means "none": n/a, a dash or nothing at all."""
    return not cell or (not re.search(r"[?#(\[\d]", cell) and is_nobody(cell))


def doubts_in_order(names: Iterable[str]) -> list[tuple[str, int, str]]:
    """Return (sheet, row, key) for each problem key, sorted by sheet and then row."""
    parts = ((name, *name.split(".", 2)) for name in names)
    return sorted((sheet, int(row), name) for name, row, _, sheet in parts)


@dataclass(frozen=True, slots=True, eq=False)
class Record:
    """A stored record that a workbook row can match. `mark` is the hash of the row that it was imported from."""

    id: str
    entry: Entry
    mark: str = ""
    is_locked: bool = False
    """It was entered or changed in Quorate, so a workbook cannot correct it."""
    is_done: bool = False
    is_withdrawn: bool = False
    """It is an action that was removed, or minutes without a link, so no one can read its words."""
    is_undated: bool = False
    """It is an action whose row had no date, so its `day` is only the day of the import."""


def make_mark(body: str, values: list[object]) -> str:
    """Hash a row. The same row has the same mark however it is spelt, and a different one in another committee."""
    return hashlib.sha256(canonical([body, *values])).hexdigest()[:32]


def make_undated_mark(body: str, entry: Entry) -> str:
    """Hash an action as if its row had no date."""
    return make_mark(body, replace(entry, days={name: day for name, day in entry.days.items() if name != "day"}).said)


def has_erased_text(body: str, record: Record) -> bool:
    """Return whether text was erased from a record, judged by whether it still matches its mark.

    Every combination of the optional columns that its workbook may have had is tried.
    """
    entry = record.entry
    if not record.mark or (record.is_locked and entry.part is Part.ACTIONS):  # It has no mark that should match.
        return any(map(ERASURE_NOTE.search, entry.words.values()))
    optional = [name for name, value in (*entry.words.items(), *entry.pence.items()) if not value]
    optional += ["day"] if entry.part is Part.ACTIONS else []
    for absent in (names for count in range(len(optional) + 1) for names in combinations(optional, count)):
        sent = replace(
            entry,
            words={name: text for name, text in entry.words.items() if name not in absent},
            days={name: day for name, day in entry.days.items() if name not in absent},
            pence={name: pence for name, pence in entry.pence.items() if name not in absent},
        )
        if make_mark(body, sent.said) == record.mark:
            return False
    return True


def load_records(tx: Transaction, body: Body, zone: ZoneInfo) -> list[Record]:
    held = {meeting.id: meeting.held_at.astimezone(zone).date() for meeting in tx.earlier_meetings(body.id)}
    return [
        *_load_decisions(tx, body),
        *_load_minutes(tx, held),
        *_load_actions(tx, body, held),
        *_load_interests(tx, body, zone),
        *_load_budgets(tx, body),
    ]


def _list_days(**days: date | None) -> dict[str, date]:
    return {name: day for name, day in days.items() if day is not None}


def _load_decisions(tx: Transaction, body: Body) -> Iterator[Record]:
    for decision in tx.earlier_decisions(body.id):
        words = {"title": decision.title, "ref": decision.ref, "result": decision.result}
        pence = {} if decision.amount_pence is None else {"amount": decision.amount_pence}
        entry = Entry(part=Part.DECISIONS, words=words, days={"day": decision.decided_on}, pence=pence)
        yield Record(decision.id, entry, decision.earlier)


def _load_minutes(tx: Transaction, held: dict[str, date]) -> Iterator[Record]:
    for meeting, day in held.items():
        sitting = tx.sitting(meeting)
        if sitting is not None and sitting.minutes is not MinutesState.NONE:
            entry = Entry(part=Part.MINUTES, words={"link": sitting.place}, days={"day": day})
            yield Record(
                meeting, entry, is_locked=sitting.minutes is not MinutesState.DRAFT, is_withdrawn=not sitting.place
            )


def _load_actions(tx: Transaction, body: Body, held: dict[str, date]) -> Iterator[Record]:
    for action in tx.all_actions(body.id):
        if action.earlier:
            days = _list_days(day=held.get(action.meeting), due=date.fromisoformat(action.due) if action.due else None)
            entry = Entry(part=Part.ACTIONS, words={"title": action.words, "who": action.owner}, days=days)
            is_undated = action.earlier == make_undated_mark(body.id, entry)
            is_locked, is_done = bool(action.changed_at or action.removed_at), action.done_at is not None
            yield Record(
                action.id,
                entry,
                action.earlier,
                is_locked=is_locked,
                is_done=is_done,
                is_undated=is_undated,
                is_withdrawn=action.removed_at is not None,
            )


def _load_interests(tx: Transaction, body: Body, zone: ZoneInfo) -> Iterator[Record]:
    interests = tx.all(Interest, body=body.id)
    replaced = {interest.replaces for interest in interests}
    corrected = {interest.replaces for interest in interests if interest.earlier}
    # An import withdraws an interest by ending it as changed, with nothing in its place.
    corrected |= {row.id for row in interests if row.ended is InterestEnd.CHANGED and row.id not in replaced}
    for interest in interests:
        if interest.earlier and interest.id not in corrected:
            declared = interest.declared_at.astimezone(zone).date() if interest.has_declaration_date else None
            words = {"who": interest.person, "kind": interest.kind}
            words |= {"title": interest.nature, "organisation": interest.organisation}
            days = _list_days(begins=interest.starts_on, ends=interest.ends_on, declared=declared)
            entry = Entry(part=Part.INTERESTS, words=words, days=days)
            yield Record(interest.id, entry, interest.earlier, is_locked=interest.ended is not InterestEnd.STANDS)


def _load_budgets(tx: Transaction, body: Body) -> Iterator[Record]:
    """Yield the body's budgets, including those entered in Quorate, so that a workbook cannot duplicate them."""
    budgets = tx.budgets(body.id)
    spent = {change.adds_to: -change.amount_pence for change in budgets if change.adds_to and change.earlier}
    for budget in budgets:
        if budget.adds_to is None:
            entry = Entry(
                part=Part.BUDGETS,
                words={"title": budget.name, "source": budget.source},
                days={"begins": budget.begins, "ends": budget.ends},
                pence={"amount": budget.amount_pence, "decided": spent.get(budget.id, 0)},
            )
            yield Record(budget.id, entry, budget.earlier or "", is_locked=not budget.earlier)


@dataclass(slots=True)
class Matches:
    """Records by the position of their row. `possible` ones need to be confirmed."""

    unchanged: dict[int, Record] = field(default_factory=dict)
    certain: dict[int, Record] = field(default_factory=dict)
    possible: dict[int, Record] = field(default_factory=dict)
    likely_new: set[int] = field(default_factory=set)
    """The possible corrections that are more likely to be new, such as the next quarter's accounts."""


def match_rows(body: str, entries: Sequence[Entry], records: Sequence[Record]) -> Matches:
    """Pair a workbook's rows with stored records, as unchanged rows, certain corrections or possible ones."""
    matches = Matches()
    for part in Part:
        rows = {at: entry for at, entry in enumerate(entries) if entry.part is part}
        stored = [record for record in records if record.entry.part is part]
        pool = _Pool(body, rows, dict.fromkeys(stored))
        if not (pool.rows and pool.records):
            continue
        _pair_certainly(pool, part, matches)
        if part in _ALIKE:
            is_resent = len(pool.records) < len(stored)
            latest = max(record.entry.days.get("day", date.min) for record in stored) if is_resent else None
            alike = pool.pair_alike(part)
            matches.possible |= alike
            matches.likely_new |= {
                at
                for at, record in alike.items()
                if _is_likely_new(entries[at], record, latest) and not has_erased_text(body, record)
            }
    return matches


def match_certainly(body: str, entries: Sequence[Entry], records: Sequence[Record]) -> dict[int, Record]:
    """Pair rows with the records that they surely describe, by the position of the row. A row may be incomplete."""
    matches = Matches()
    for part in Part:
        rows = {at: entry for at, entry in enumerate(entries) if entry.part is part}
        stored = (record for record in records if record.entry.part is part)
        _pair_certainly(_Pool(body, rows, dict.fromkeys(stored)), part, matches)
    return matches.unchanged | matches.certain


def _pair_certainly(pool: _Pool, part: Part, matches: Matches) -> None:
    matches.unchanged |= pool.pair(lambda entry: make_mark(pool.body, entry.said), lambda record: record.mark)
    for columns in dict.fromkeys(entry.columns for entry in pool.rows.values()):
        matches.unchanged |= pool.pair_equal(columns)
    for key in _SAME[part]:
        matches.certain |= pool.pair_by(key)
    if part is Part.ACTIONS:
        matches.certain |= pool.pair_undated()


def _is_likely_new(entry: Entry, record: Record, latest: date | None) -> bool:
    """Return whether a row that resembles a record describes something else.

    `latest` is None if the sheet repeats no earlier record. Otherwise the sheet was sent again, so the row has probably
    replaced the record, unless it is dated after `latest`, the last date of those records.
    """
    stored = record.entry
    if entry.part is Part.INTERESTS:
        organisations = {_make_key(each, ("organisation",)) for each in (entry, stored)} - {None}
        return latest is None and (entry.get("who") != stored.get("who") or len(organisations) > 1)
    if entry.part is Part.BUDGETS or "day" not in entry.days:  # A budget that is added twice can be spent twice.
        return False
    day, before = entry.days["day"], stored.days["day"]
    if abs(day - before) < _MIN_RECURRENCE or (record.is_undated and day < before):
        return False
    # The last meeting's actions leave a list once they are done, but its decisions stay in a log.
    return latest is None or (day > latest and (before < latest or entry.part is Part.ACTIONS))


@lru_cache(maxsize=8_192)
def _fold(text: str) -> str:
    return folded(text) or text


def _make_key(entry: Entry, key: Key, *, is_stored: bool = False) -> Hashable | None:
    values = []
    for name in key:
        value = entry.get(name.strip("?-"))
        if name.startswith("-"):
            if value is not None and not is_stored:
                return None
        elif value is None and not name.endswith("?"):
            return None
        else:
            values.append(_fold(value) if isinstance(value, str) else value)
    return tuple(values)


@dataclass(slots=True)
class _Pool:
    """The rows and records of one part that have not been paired yet."""

    body: str
    rows: dict[int, Entry]
    records: dict[Record, None]

    def pair(
        self,
        of_row: Callable[[Entry], Hashable | None],
        of_record: Callable[[Record], Hashable | None],
        accept: Callable[[list[Entry], list[Record]], bool] = lambda _rows, _records: True,
    ) -> dict[int, Record]:
        """Pair rows and records that have the same key, in order."""
        groups: defaultdict[Hashable, list[int]] = defaultdict(list)
        for at, entry in self.rows.items():
            groups[of_row(entry)].append(at)
        pairs: dict[int, Record] = {}
        for key, records in self._index(of_record).items():
            if key in groups and accept([self.rows[at] for at in groups[key]], records):
                pairs |= zip(groups[key], records, strict=False)
        for at, record in pairs.items():
            del self.rows[at], self.records[record]
        return pairs

    def pair_equal(self, columns: tuple[str, ...]) -> dict[int, Record]:
        return self.pair(
            lambda entry: tuple(map(entry.get, columns)) if entry.columns == columns else None,
            lambda record: tuple(map(record.entry.get, columns)),
        )

    def pair_by(self, key: Key) -> dict[int, Record]:
        """Pair only where there is no choice between records, and the references do not disagree."""

        def is_certain(entries: list[Entry], records: list[Record]) -> bool:
            refs = {entries[0].get("ref"), records[0].entry.get("ref")} - {None}
            return len(entries) == len(records) == 1 and len(refs) <= 1

        return self.pair(
            lambda entry: _make_key(entry, key), lambda record: _make_key(record.entry, key, is_stored=True), is_certain
        )

    def pair_undated(self) -> dict[int, Record]:
        """Pair an action that was imported without a date with the only row that could supply it.

        A row that was agreed after the import may be the same task given again.
        """

        def is_certain(entries: list[Entry], records: list[Record]) -> bool:
            if len(entries) != 1 or len(records) != 1 or not records[0].is_undated:
                return False
            return "day" in entries[0].days and entries[0].days["day"] <= records[0].entry.days["day"]

        key = ("title", "who")
        return self.pair(lambda entry: _make_key(entry, key), lambda record: _make_key(record.entry, key), is_certain)

    def pair_alike(self, part: Part) -> dict[int, Record]:
        """Pair the rows and records that have most in common first."""
        scored = [candidate for key in (*_ALIKE[part], _RETITLED[part]) for candidate in self._score(part, key)]
        scored += self._score_erased()
        pairs: dict[int, Record] = {}
        for _, at, record in sorted(scored, key=lambda candidate: -candidate[0]):
            if at not in pairs and record in self.records:
                pairs[at] = record
                del self.records[record]
        return dict(sorted(pairs.items()))

    def _score(self, part: Part, key: Key) -> list[tuple[int, int, Record]]:
        index = self._index(lambda record: _make_key(record.entry, key))
        needs_title = key not in _ALIKE[part]
        erased = {record for record in self.records if needs_title and self.rows and has_erased_text(self.body, record)}
        seen: defaultdict[Hashable, int] = defaultdict(int)
        scored = []
        for at, entry in self.rows.items():
            value = _make_key(entry, key)
            records = index.get(value, [])
            start = max(0, min(seen[value] - _MAX_CANDIDATES // 2, len(records) - _MAX_CANDIDATES))
            seen[value] += 1
            scored += [
                (_count_shared(entry, record), at, record)
                for record in records[start : start + _MAX_CANDIDATES]
                if _overlaps(entry, record.entry)
                and (not needs_title or record in erased or _is_respelt(entry, record))
            ]
        return scored

    def _score_erased(self) -> list[tuple[int, int, Record]]:
        """Find rows that fit what is left of an erased title, even if their date or person has changed too."""
        titles = ((record, ERASURE_NOTE.split(record.entry.words.get("title", ""))) for record in self.records)
        erased = ((record, pieces) for record, pieces in titles if len(pieces) > 1 and "".join(pieces).strip())
        return [
            (_count_shared(entry, record), at, record)
            for record, pieces in islice(erased, _MAX_ERASED)
            for at, entry in self.rows.items()
            if all(piece in entry.words.get("title", "") for piece in pieces) and _overlaps(entry, record.entry)
        ]

    def _index(self, of_record: Callable[[Record], Hashable | None]) -> dict[Hashable, list[Record]]:
        index: dict[Hashable, list[Record]] = {}
        for record in self.records:
            if (key := of_record(record)) is not None:
                index.setdefault(key, []).append(record)
        return index


def _count_shared(entry: Entry, record: Record) -> int:
    return sum(entry.get(name) == record.entry.get(name) for name in entry.columns)


def _overlaps(entry: Entry, stored: Entry) -> bool:
    """Return False for budgets whose periods do not overlap: next year's budget of the same name is a new one."""
    if entry.part is not Part.BUDGETS:
        return True
    return entry.days["begins"] <= stored.days["ends"] and stored.days["begins"] <= entry.days["ends"]


@lru_cache(maxsize=8_192)
def _describe_title(title: str) -> tuple[frozenset[tuple[str, str]], list[str]]:
    return frozenset(pairwise(_fold(title))), re.findall(r"\d+", title)


def _is_respelt(entry: Entry, record: Record) -> bool:
    """Return whether two titles are spelling variants, judged by their shared pairs of letters.

    Titles with different numbers, as in "Phase 2", or with different references, never match.
    """
    if len({entry.get("ref"), record.entry.get("ref")} - {None}) > 1:
        return False
    (new, new_numbers), (old, old_numbers) = (_describe_title(e.words.get("title", "")) for e in (entry, record.entry))
    return new_numbers == old_numbers and 2 * len(new & old) > _MIN_SIMILARITY * (len(new) + len(old))
