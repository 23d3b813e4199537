"""Change each column that a document reads, and each file of the auditor's bundle, one at a time.

Each change must be detected, or be listed in `docs/administration/proof.md` as not covered.
"""

import io
import json
import re
import sqlite3
from contextlib import closing, contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cache
from pathlib import Path
from unittest.mock import patch

import pytest
import pytest_asyncio
from sqlalchemy import Boolean
from sqlalchemy.dialects import sqlite

from bot.evidence.bundle import BundleQuery, bundled
from bot.evidence.verifier.main import verify as verify_bundle
from bot.rules.facts.findings import Refusal
from bot.services.briefs.documents import OF_A_MEETING, Document, DocumentQuery, document
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.checks.visibility import Readers
from bot.services.documents.letterheads import LetterheadQuery, letterhead_file
from bot.services.meetings.absences import ReportAbsence, report_absence
from bot.services.registers.public_site import SiteQuery, site
from storage.database import sqlite_file
from storage.database.batch_reads import BatchReadConnection
from storage.facts import Act
from storage.facts.base import METADATA
from storage.proof import comparing
from storage.queries.coverage import FINGERPRINTED
from storage.transaction import Transaction
from tests.storage.released.hall import PAPER, add_paper
from tests.storage.released.story import Told, play
from tests.support.databases import sqlite_url
from tests.support.evidence import tampering
from tests.support.services.world import PEOPLE, TEAM

pytestmark = pytest.mark.e2e

MANUAL = Path(__file__).parents[2] / "docs/administration/proof.md"
ACT = Act(team=TEAM, person="", via="terminal")
DIALECT = sqlite.dialect()


@dataclass
class History:
    """A database that a test may edit. Its triggers and constraints are off, as they would be for a forger."""

    connection: sqlite3.Connection
    now: datetime
    known: dict

    def read(self):
        self.known.pop("installation", None)  # A test may have changed it.
        link = BatchReadConnection(self.connection, DIALECT, self.known)
        return Transaction(link, ACT, lambda _: self.now, writing=False)

    @contextmanager
    def undone(self):
        self.connection.execute("BEGIN")
        try:
            yield
        finally:
            self.connection.execute("ROLLBACK")

    def edit(self, table, column, where="1"):
        """Give a column of one row a different value, preferring a row in which it has one."""
        model = METADATA.tables[table].c
        mine = f"team = '{TEAM}' AND {where}" if "team" in model else where
        query = f"SELECT rowid, \"{column}\" FROM {table} WHERE {mine} ORDER BY coalesce(\"{column}\", '') = '', rowid"  # noqa: S608 - names from the models
        row = self.connection.execute(query).fetchone()
        assert row, f"the story leaves {table} empty"
        update = f'UPDATE {table} SET "{column}" = ? WHERE rowid = ?'  # noqa: S608 - names from the models
        self.connection.execute(update, (other_value(model[column], row[1]), row[0]))


def other_value(column, value):
    if isinstance(column.type, Boolean):
        return not value
    if type(column.type).__name__ == "Instant":
        earlier = datetime.fromisoformat(value or "2026-11-25T09:00:00+00:00") - timedelta(days=1)
        return earlier.isoformat(timespec="microseconds")
    if isinstance(value, int):
        return value + 100_000
    if isinstance(value, bytes):
        return value + b" "
    return "7" if value is None else value[:-1] + ("e" if value.endswith("f") else "f")


async def add_cluster_paper(world):
    """Upload a paper for the cluster, whose bundle is the one that these tests alter."""
    await add_paper(world, await world.look(lambda tx: tx.meetings(world.body, after=tx.now())[0].id))


@pytest_asyncio.fixture(scope="module")
async def history(tmp_path_factory):
    url = sqlite_url(tmp_path_factory.mktemp("history"))
    with patch.object(sqlite_file, "_PRAGMAS", (*sqlite_file._PRAGMAS, "synchronous = OFF")):
        world = await Told.start(url)
        await play(world)
        await add_cluster_paper(world)
        await world.do(report_absence, ReportAbsence, PEOPLE["lead"], body=world.body, target="period")
        await world.store.stop()
    with closing(sqlite3.connect(url.removeprefix("sqlite:///"), isolation_level=None)) as connection:
        for (name,) in connection.execute("SELECT name FROM sqlite_master WHERE type = 'trigger'").fetchall():
            connection.execute(f'DROP TRIGGER "{name}"')
        connection.execute("PRAGMA ignore_check_constraints = ON")
        yield History(connection, world.now, {})


@pytest.fixture(scope="module")
def columns_read(history):
    """Ask SQLite which columns are read while the facts for every document are gathered."""
    columns, built = set(), set()

    def note(action, table, column, *_):
        if action == sqlite3.SQLITE_READ and table in METADATA.tables and column in METADATA.tables[table].c:
            columns.add((table, column))
        return sqlite3.SQLITE_OK

    queries = list(list_documents(history.read()))
    history.connection.set_authorizer(note)
    for query in queries:
        if not isinstance(document(history.read(), query), Refusal):
            built.add(query.document)
    for body in history.read().bodies():
        site(history.read(), SiteQuery(act=ACT, body=body.key))
        letterhead_file(history.read(), LetterheadQuery(act=ACT, body=body.id))
    history.connection.set_authorizer(None)
    assert built == set(Document) - {Document.PAPER}  # test_uploads.py alters an uploaded paper.
    assert {("agendaitems", "note"), ("budgets", "amount_pence"), ("people", "name"), ("ballots", "cast_by")} <= columns
    # Stored minutes and issued files are kept as texts, which this story does not read back.
    return columns | {("texts", column.name) for column in METADATA.tables["texts"].c}


def list_documents(tx):
    for body in tx.bodies():
        for kind in Document:
            subjects = [""]
            if kind in OF_A_MEETING:
                subjects = [meeting.id for meeting in tx.meetings(body.id)]
            elif kind is Document.NOTICE:
                subjects = tx.decision_ids(body.id)
            for about in subjects:
                for readers in (Readers.MEMBERS, Readers.PUBLIC):
                    yield DocumentQuery(act=ACT, document=kind, body=body.key, about=about, readers=readers, owed=True)


def listed_under(heading):
    """Return the names in the first column of the table under a heading of the manual."""
    section = MANUAL.read_text().split(f"### {heading}\n")[1].split("\n#")[0]
    cells = [line.split("|")[1] for line in section.splitlines() if line.startswith("|")]
    return {name for cell in cells[2:] for name in cell.replace("`", "").replace(",", "").split()}


def test_the_untouched_history_agrees(history):
    report = verify(history.read(), VerifyQuery(act=ACT))
    assert (report.problems, report.adopted_rows, report.unchecked_rows) == ((), 0, 0)


def test_a_change_to_any_column_that_a_document_reads_is_detected_or_listed(history, columns_read, monkeypatch):
    listed = listed_under("Not covered in the database")
    assert listed <= {f"{table}.{column}" for table, column in columns_read} | {
        f"{table}.*" for table, _ in columns_read
    }
    to_try = sorted(pair for pair in columns_read if not {".".join(pair), f"{pair[0]}.*"} & listed)
    # The logs are found through the bodies, so a change to a body's identity is not reported as a changed row.
    unfingerprinted = [
        pair for pair in to_try if pair[0] not in FINGERPRINTED or pair in (("bodies", "id"), ("bodies", "team"))
    ]
    missed = set()
    logged = history.read()._read_logs()
    # These changes leave the logs as they are, so the logs are read once, and only the changed table is compared.
    with patch.object(Transaction, "_read_logs", return_value=logged):
        for table, column in (pair for pair in to_try if pair not in unfingerprinted):
            with history.undone(), patch.object(comparing, "FINGERPRINTED", [table]):
                assert history.read().compare_with_log().problems == ()
                history.edit(table, column)
                if not any(problem.startswith(f"{table}:") for problem in history.read().compare_with_log().problems):
                    missed.add((table, column))
    # A full verification is slow, so these are changed in one small committee, and only that one is verified.
    monkeypatch.setattr(comparing, "phrase", cache(comparing.phrase))
    tx = history.read()
    with_votes = [body for body in tx.bodies() if any(map(tx.ballots, tx.decision_ids(body.id)))]
    body = min(with_votes, key=lambda body: tx.audit_head(body.id)[0])
    of_decision = f"decision IN (SELECT id FROM decisions WHERE body = '{body.id}')"  # noqa: S608 - an ID
    of_log = f"origin = '{tx.origin(body.id)}'"
    rows = {"ballots": of_decision, "electors": of_decision, "events": of_log, "heads": of_log}
    rows |= {"checkpoints": f"body = '{body.id}'"}
    assert verify(tx, VerifyQuery(act=ACT, body=body.key)).problems == ()
    for table, column in unfingerprinted:
        with history.undone():
            history.edit(table, column, rows.get(table, "1"))
            if not verify(history.read(), VerifyQuery(act=ACT, body=body.key if table in rows else None)).problems:
                missed.add((table, column))
    assert sorted(missed) == []


def test_a_row_deleted_from_any_covered_table_is_detected_even_with_its_fingerprint(history):
    tables = [table for table in FINGERPRINTED if table != "bodies"]
    with history.undone():
        for table in tables:
            history.connection.execute(f"DELETE FROM {table}")  # noqa: S608 - names from the models
        history.connection.execute("DELETE FROM fingerprints WHERE source != 'bodies'")
        problems = history.read().compare_with_log().problems
    assert [problem.partition(":")[0] for problem in problems if "missing from the table" in problem] == tables


@pytest.fixture(scope="module")
def bundles(history):
    return {
        body.key: tampering.read(io.BytesIO(bundled(history.read(), BundleQuery(act=ACT, body=body.id))))
        for body in history.read().bodies()
    }


def judge(log, files):
    output = io.StringIO()
    return verify_bundle(tampering.packed(log, files), (), None, (), output), output.getvalue()


def test_every_untouched_bundle_agrees_with_no_text_in_doubt(bundles):
    for key, bundle in bundles.items():
        status, output = judge(*bundle)
        assert (status, "missing text" in output) == (0, False), (key, output)


def test_a_change_to_any_file_of_the_bundle_is_detected_or_listed(bundles):
    log, files = bundles["cluster"]
    (upload,) = (entry["data"]["upload"] for entry in log if entry["type"].endswith(":paper-uploaded"))
    missed = {"uploads/"} if judge(log, files)[0] == 0 else set()  # This bundle, as Slack gets it, has no papers.
    files = {**files, f"uploads/{upload}.pdf": PAPER}
    assert judge(log, files)[0] == 0
    for name, content in files.items():
        # Change the first date, or the first name, or else add a line.
        changed = re.sub(
            rb'20(\d\d-\d\d-\d\dT)|"name":"', lambda m: b"19" + m[1] if m[1] else m[0] + b"X", content, count=1
        )
        changed = content + b'{"decision":"X"}\n' if changed == content else changed
        if name == "electorates.jsonl":
            changed = content.replace(b'"U0', b'"U9', 1)
        for edited in (changed, b""):
            status, output = judge(log, {**files, name: edited})
            if status == 0 and edited != content:
                missed.add(name)
                assert name not in ("people.jsonl", "checkpoints.txt") or re.search(f"Not checked: .*{name}", output)
    assert judge([{**log[0], "at": "2020"}, *log[1:]], files)[0] == 2
    assert missed == listed_under("Not covered in the auditor's file")


def test_deleting_any_kind_of_text_from_the_bundle_is_detected_or_reported(bundles):
    log, files = bundles["cluster"]
    texts, tried = tampering.lines(files, "texts.jsonl"), set()
    for text in texts:
        entry = next(entry for entry in log if text["commitment"] in json.dumps(entry["data"]))
        if entry["type"] in tried:
            continue
        tried.add(entry["type"])
        rest = tampering.joined(other for other in texts if other is not text)
        status, output = judge(log, {**files, "texts.jsonl": rest})
        if ":paper:" in entry["type"]:
            assert (status, "Not checked: 1 missing text" in output) == (0, True)
        else:
            assert (status, f"A text of entry {entry['seq'] + 1} is missing" in output) == (2, True), entry["type"]
    assert {"slack:decision:opened", "slack:ballot:cast", "clock:decision:closed"} <= tried
