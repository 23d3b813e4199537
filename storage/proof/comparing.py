"""Compares a workspace's tables with its audit logs, and gives rows from before an upgrade their first fingerprints."""

import hashlib
import json
import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

from sqlalchemy import bindparam, select

from storage import tables as t
from storage.database.connection import Sql, compile_sql
from storage.facts import Checkpoint
from storage.proof.checkpoints import grown, root_of
from storage.proof.phrases import phrase
from storage.proof.showing import LogExportQueries
from storage.queries.bodies import BodyQueries
from storage.queries.coverage import FINGERPRINTED
from storage.queries.fingerprints import BACKLOG, DELETE, Row, find_salts, has_backlog, layout_of

BACKLOG_DONE = "clock:rows:covered"
"""The event after which every row must have a fingerprint, in a workspace that is older than fingerprints."""
RECENT_CODES = 100
"""How many of a body's verification codes are worked out again. Each is deliberately slow."""
_FILES = t.table_of(t.UploadFiles)
_SELECT_FILE_IDS = select(_FILES.c.id).where(_FILES.c.team == bindparam("team"))
_SELECT_FILE = select(_FILES).where(_FILES.c.team == bindparam("team"), _FILES.c.id == bindparam("id"))
PAGE_SIZE = 1_000
_HASH = re.compile("[0-9a-f]{64}")
_PLAIN_HASH_FIELD = re.compile("terms|root|(.*_)?(sha|sha256|hash)")
"""The fields of an event that hold an ordinary hash. Any other hash is a commitment to a stored text."""
_terms = t.table_of(t.Terms)
_SELECT_TERMS = select(_terms.c.sha, _terms.c.words).where(_terms.c.team == bindparam("team"))


@dataclass(frozen=True, slots=True, kw_only=True)
class Comparison:
    """What differs between the tables and the logs, and how many rows are older than fingerprints."""

    problems: tuple[str, ...]
    adopted: int
    """Earlier rows that were fingerprinted as they stood after the upgrade."""
    waiting: int
    """Earlier rows that have no fingerprint yet."""


class _LoggedFacts:
    """What a workspace's logs say about its rows and texts. The order in which events are added does not matter."""

    def __init__(self) -> None:
        self.balance: defaultdict[str, Counter[str]] = defaultdict(Counter)
        """By table: how often each fingerprint was added, less how often it was removed."""
        self.adopted = self.backlogs_done = 0
        self.is_upgraded = self.has_unlisted_erasure = False
        self.erased: set[str] = set()
        self.missing_texts: set[str] = set()

    def add(self, event: Mapping[str, Any]) -> None:
        self.is_upgraded |= event["seq"] == 0 and "rows" not in event
        self.backlogs_done += event["type"] == BACKLOG_DONE
        self.erased.update(event.get("erased", ()))
        self.has_unlisted_erasure |= (
            event["type"].endswith(":record:erased") and "places" in event["data"] and "erased" not in event
        )
        for table, change in event.get("rows", {}).items():
            self.adopted += change.get("earlier", 0)
            balance = self.balance[table]
            for step, name in ((1, "added"), (-1, "removed")):
                for digest in change.get(name, ()):
                    balance[digest] += step
                    if not balance[digest]:
                        del balance[digest]


class ComparisonQueries(BodyQueries, LogExportQueries):
    def compare_with_log(self, body: str | None = None) -> Comparison:
        """Compare every covered row of the workspace with the logs.

        With `body`, changed rows that name another body are left out. A missing row cannot be attributed to a body,
        and is always reported.
        """
        logged = self._read_logs()
        may_wait = logged.is_upgraded and not logged.backlogs_done
        problems: list[str] = []
        waiting = 0
        for table in FINGERPRINTED:
            try:
                differences, unknown = self._compare_table(table, logged.balance[table], body)
            except ValueError, TypeError:
                differences, unknown = [f"{table}: a row cannot be read"], []
            waiting += len(unknown) if may_wait else 0
            problems += differences + [f"{table}: row {key} is not in the log" for key in unknown if not may_wait]
        if logged.backlogs_done > logged.is_upgraded or (logged.adopted and not logged.is_upgraded):
            problems.append("rows that were not in the log have been accepted as older than an upgrade")
        problems += self._terms_problems()
        if (missing := logged.missing_texts - logged.erased) and not logged.has_unlisted_erasure:
            problems.append(f"free texts that are missing without an erasure: {len(missing)}")
        return Comparison(problems=tuple(problems), adopted=logged.adopted, waiting=waiting)

    def checkpoint_problems(self, body: str) -> list[str]:
        """Check that each stored checkpoint, and the verification codes of the recent ones, follow from the log."""
        checkpoints = {checkpoint.size: checkpoint for checkpoint in self.all(Checkpoint, body=body)}
        recent, problems = set(sorted(checkpoints)[-RECENT_CODES:]), []
        peaks: list[bytes] = []
        for size, (_, _, entry) in enumerate(self.written(body), 1):
            peaks = grown(peaks, size - 1, [hashlib.sha256(b"\x00" + entry).digest()])
            if (checkpoint := checkpoints.pop(size, None)) is None:
                continue
            root = root_of(peaks)
            if (checkpoint.root, checkpoint.peaks.split()) != (root.hex(), [peak.hex() for peak in peaks]) or (
                size in recent and checkpoint.words != phrase(self.origin(body), size, root)
            ):
                problems.append(f"the checkpoint after {size} events does not follow from the log")
        return problems + [f"a checkpoint counts {size} events, and the log is shorter" for size in checkpoints]

    def rows_without_fingerprint(self, table: str) -> list[dict[str, Any]]:
        """Return the primary key of each row that has no fingerprint."""
        layout = layout_of(table)
        return [layout.key_values(row) for row, _, stored in self._rows_with_salts(table) if stored is None]

    def adopt_rows(self, table: str, keys: Sequence[dict[str, Any]]) -> None:
        """Fingerprint rows as they stand, if the workspace still has rows from before the upgrade."""
        if has_backlog(self._link, self.team):
            self._tracker.adopt(table, keys)

    def end_backlog(self) -> None:
        """Log, once, that all rows from before the upgrade have fingerprints."""
        if self._link.change(DELETE, by_team=self.team, by_source=BACKLOG, by_key=BACKLOG):
            self.log("", BACKLOG_DONE, {})

    def _terms_problems(self) -> list[str]:
        stored = dict(self._link.rows(_SELECT_TERMS, team=self.team))
        adopted = {version.terms for body in self.bodies() for version in self.versions(body.id)}
        return [
            f"terms: {sha[:12]} is missing or is not what the log says"
            for sha in sorted(adopted | stored.keys())
            if hashlib.sha256(stored.get(sha, "").encode()).hexdigest() != sha
        ]

    def _read_logs(self) -> _LoggedFacts:
        logged, commitments = _LoggedFacts(), set[str]()
        for body in ("", *(body.id for body in self.bodies())):
            for _, _, entry in self.written(body):
                try:
                    event = json.loads(entry)
                    logged.add(event)
                    commitments.update(_find_commitments(event["data"]))
                except ValueError, KeyError, TypeError, AttributeError:
                    continue  # The check of the hash chain reports this event.
                if len(commitments) >= PAGE_SIZE:
                    logged.missing_texts |= self._missing_texts(commitments)
                    commitments.clear()
        logged.missing_texts |= self._missing_texts(commitments)
        return logged

    def _missing_texts(self, commitments: set[str]) -> set[str]:
        return commitments - {commitment for commitment, _, _ in self.texts_behind(commitments)}

    def _compare_table(self, table: str, balance: Counter[str], body: str | None) -> tuple[list[str], list[str]]:
        """Return the problems with logged rows, and the keys of the rows that have no fingerprint."""
        layout, problems, unknown, changed = layout_of(table), [], [], 0
        expected = {digest for digest, count in balance.items() if count > 0}
        for row, key, stored in self._rows_with_salts(table):
            is_wanted = body is None or dict(zip(layout.names, row, strict=True)).get("body", body) == body
            if stored is None:
                unknown += [key] if is_wanted else []
            elif (digest := layout.fingerprint(row, stored[0])) in expected:
                expected.remove(digest)
            else:
                changed += 1
                problems += [f"{table}: row {key} is not what the log says"] if is_wanted else []
        if overwritten := sum(count < 0 for count in balance.values()):
            problems.append(f"{table}: rows that had been altered when Quorate next wrote to them: {overwritten}")
        if (missing := len(expected) - changed - overwritten) > 0:
            problems.append(f"{table}: rows that are in the log and missing from the table: {missing}")
        return problems, unknown

    def _rows_with_salts(self, table: str) -> Iterator[tuple[Row, str, tuple[str, str] | None]]:
        """Yield each row with its key, and with its stored salt and fingerprint if it has them."""
        layout = layout_of(table)
        for page in self._read_pages(table):
            keys = [layout.key(row) for row in page]
            stored = find_salts(self._link, self.team, table, keys)
            yield from ((row, key, stored.get(key)) for row, key in zip(page, keys, strict=True))

    def _read_pages(self, table: str) -> Iterator[Sequence[Row]]:
        """Yield a table's rows in batches. Uploaded files are large, so each gets a query of its own."""
        if table == _FILES.name:
            for (ident,) in self._link.rows(_SELECT_FILE_IDS, team=self.team):
                yield self._link.rows(_SELECT_FILE, team=self.team, id=ident)
            return
        statement = _select_all(table)
        cursor: Any = self._link.run(statement, {"team": self.team})
        while page := compile_sql(statement, self._link.dialect).read_all(cursor.fetchmany(PAGE_SIZE)):
            yield page


@cache
def _select_all(table: str) -> Sql:
    layout = layout_of(table)
    return select(*layout.columns).where(layout.table.c.team == bindparam("team"))


def _find_commitments(value: object, field: str = "") -> Iterator[str]:
    if isinstance(value, dict):
        for name, item in value.items():
            yield from _find_commitments(item, name)
    elif isinstance(value, list):
        for item in value:
            yield from _find_commitments(item, field)
    elif isinstance(value, str) and _HASH.fullmatch(value) and not _PLAIN_HASH_FIELD.fullmatch(field):
        yield value
