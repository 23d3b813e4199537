"""`quorate verify` compares rows with the log: an edit cannot be hidden, and an honest database never fails."""

import json

import pytest

from bot.services.bodies.erasure import Erase, erase
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.upgrades.runner import upgrade_data
from storage.facts.base import METADATA
from storage.queries.coverage import CHECKED_SEPARATELY, WORKING_COLUMNS, WORKING_TABLES
from storage.queries.fingerprints import Layout
from tests.services.decisions.helpers.explaining import problems, tamper
from tests.storage.released import kept
from tests.support.services.world import PEOPLE, SECRETARY, TEAM, World
from tests.support.storage.raw import count, execute
from tests.support.upgrades import finish_upgrade, mark_pending

pytestmark = pytest.mark.real_codes

MARK_BACKLOG = f"INSERT INTO fingerprints VALUES ('{TEAM}', '', '', '', '')"  # noqa: S608 - a constant
ADD_OFFICER = "INSERT INTO offices SELECT team, id, 'secretariat', 'U99' FROM bodies"


async def appoint(world, seat, person):
    await world.do(lambda tx, _: tx.appoint(world.body, seat, person), VerifyQuery, "")


@pytest.mark.parametrize(
    ("edit", "before", "after"),
    [
        ("UPDATE seats SET person = 'U03' WHERE seat = 'lead'", "is not what the log says", "had been altered"),
        ("DELETE FROM seats WHERE seat = 'lead'", "missing from the table", "missing from the table"),
    ],
)
async def test_a_later_write_by_quorate_does_not_hide_an_edit(world, edit, before, after):
    tamper(world, edit)
    (problem,) = await problems(world)
    assert before in problem
    await appoint(world, "lead", PEOPLE["gp"])
    (problem,) = await problems(world)
    assert after in problem


async def test_putting_back_an_earlier_row_with_its_salt_is_detected(world):
    url = str(world.store._engine.database.url)
    ((salt, digest),) = execute(
        url, "SELECT salt, digest FROM fingerprints WHERE source = 'seats' AND key LIKE '%/lead'"
    )
    await appoint(world, "lead", None)
    assert await problems(world) == ()
    tamper(
        world,
        f"UPDATE seats SET person = '{PEOPLE['lead']}' WHERE seat = 'lead'",  # noqa: S608 - a constant
        f"UPDATE fingerprints SET salt = '{salt}', digest = '{digest}' WHERE key LIKE '%/lead'",  # noqa: S608 - hex
    )
    assert await problems(world) != ()


async def test_an_added_row_cannot_be_passed_off_as_older_than_an_upgrade(world):
    tamper(world, ADD_OFFICER, MARK_BACKLOG)
    (problem,) = await problems(world)
    assert "secretariat/U99 is not in the log" in problem
    await mark_pending(world.store, TEAM, "fingerprints", "")
    await finish_upgrade(world.store)
    (problem,) = await problems(world)
    assert "accepted as older than an upgrade" in problem


async def test_a_vote_writes_no_fingerprint_and_its_voter_is_still_checked(world):
    decision = await world.opened()
    await world.votes(decision, ["gp"])
    *_, last = await world.look(lambda tx: tuple(tx.audit(world.body)))
    assert (last.type, "rows" in json.loads(last.bytes)) == ("slack:ballot:cast", False)
    tamper(world, "UPDATE ballots SET cast_by = 'U03'")
    (problem,) = await problems(world)
    assert "the voter or the reason" in problem


@pytest.mark.e2e
@pytest.mark.parametrize(("release", "kind"), kept.before("0085"))
async def test_rows_from_an_earlier_release_are_covered_from_the_upgrade(release, kind, tmp_path):
    url = kept.upgraded(release, kind, tmp_path)
    world = await World.start(url)
    try:
        before = await world.ask(verify, VerifyQuery, "")
        assert (before.problems, before.adopted_rows) == ((), 0)
        world.body = await world.look(lambda tx: tx.body_by_key("cluster").id)
        await appoint(world, "lead", None)  # Quorate may write to an earlier row before the step reaches it.
        for _ in range(2):
            await upgrade_data(world.store, is_server=True)
        after = await world.ask(verify, VerifyQuery, "")
        assert (after.problems, after.unchecked_rows) == ((), 0)
        assert after.adopted_rows == before.unchecked_rows > count(url, "agendaitems")
        execute(url, "UPDATE agendaitems SET note = 'Members objected strongly.'")
        execute(url, ADD_OFFICER.replace("'U99'", "'U03'"))
        assert {problem.split(": ")[1] for problem in await problems(world)} == {"agendaitems", "offices"}
    finally:
        await world.store.stop()


@pytest.mark.e2e
@pytest.mark.parametrize(("release", "kind"), kept.since("0085"))
async def test_fingerprints_that_a_release_wrote_still_match_and_still_reveal_an_edit(release, kind, tmp_path):
    url = kept.upgraded(release, kind, tmp_path)
    world = await World.start(url)
    try:
        assert await problems(world) == ()
        execute(url, "UPDATE agendaitems SET note = 'Members objected strongly.'")
        execute(url, ADD_OFFICER.replace("'U99'", "'U03'"))
        assert {problem.split(": ")[1] for problem in await problems(world)} == {"agendaitems", "offices"}
    finally:
        await world.store.stop()


def test_a_column_that_a_migration_adds_leaves_fingerprints_as_they_were():
    layout, older = Layout("bodies"), Layout("bodies")
    assert older.names.pop() == "attaches_files"
    older._defaults.pop()
    row = ("x",) * len(older.names)
    assert layout.fingerprint((*row, False), "salt") == older.fingerprint(row, "salt")
    assert layout.fingerprint((*row, True), "salt") != older.fingerprint(row, "salt")


def test_the_exceptions_name_tables_and_columns_that_exist():
    assert set(METADATA.tables) >= CHECKED_SEPARATELY | WORKING_TABLES
    assert all(names <= set(METADATA.tables[table].c.keys()) for table, names in WORKING_COLUMNS.items())


async def test_an_erasure_does_not_excuse_another_text_that_is_missing(world):
    await world.opened(title="Care of Mrs Jones")
    facts = {"body": world.body, "words": "Mrs Jones", "person": "", "reason": "A patient", "instead": "[Erased]"}
    assert (await world.do(erase, Erase, SECRETARY, **facts)).places > 0
    assert await problems(world) == ()
    tamper(world, "DELETE FROM texts WHERE words = 'A patient'")
    (problem,) = await problems(world)
    assert "free texts that are missing without an erasure: 1" in problem


async def test_deleted_terms_are_detected(world):
    tamper(world, "DELETE FROM terms")
    (problem,) = (await world.look(lambda tx: tx.compare_with_log())).problems
    assert problem.startswith("terms: ")
    assert any(problem in reported for reported in await problems(world))


async def test_checking_one_committee_reports_its_changed_rows_and_not_another_committees(world):
    other = (await world.adopt(key="south", name="South Cluster", channel="C0SOUTH")).body
    tamper(world, f"UPDATE seats SET person = 'U03' WHERE seat = 'lead' AND body = '{other}'")  # noqa: S608 - an ID
    assert await problems(world, "cluster") == ()
    (problem,) = await problems(world, "south")
    assert f"seats: row {other}/lead is not what the log says" in problem
