"""Pair the rows of a workbook with the records of earlier imports. A record is paired with one row at most."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Hashable, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from functools import lru_cache
from itertools import islice, pairwise

from bot.imports.earlier import Part
from bot.imports.headings import folded
from bot.services.imports.earlier import Entry
from bot.services.imports.stored_records import ERASURE_NOTE, Record, has_erased_text, make_mark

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
