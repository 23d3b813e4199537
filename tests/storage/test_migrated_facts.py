"""What people had decided and said before a revision means the same after it."""

from datetime import UTC, datetime

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations
from sqlalchemy import create_engine, text

from bot.app import start_store
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.consequences import open_store
from bot.services.reminders.preferences import ChooseNotices, choose_notices
from storage.facts import Act, Notices, Person
from storage.migrations import migrate
from storage.migrations.versions import r0119_chosen_notices as chosen_notices
from tests.storage.helpers.migrations import empty, load_first, revisions
from tests.support.databases import sqlite_url
from tests.support.storage.raw import REFUSED, execute

pytestmark = pytest.mark.e2e

__all__ = ["empty"]

TWICE = (
    "INSERT INTO ballots (team, id, decision, seat, cast_by, capacity, choice, cast_at, action_ts, live, ended)"
    " SELECT team, 'AAAA-AA', decision, 'm9', cast_by, capacity, choice, cast_at, action_ts, live, ended"
    " FROM ballots WHERE seat = 'm0'"
)
CLOSED = (
    "UPDATE decisions SET state = 'closed', outcome = '{}', closed_at = '2026-12-01T17:00:00.000000+00:00',"
    " processed_at = '2026-12-01T17:00:00.000000+00:00'"
)
RULED_OUT = (
    "INSERT INTO conflicts (team, id, decision, seat, declared_by, kind, nature, declared_at, ruling, ruled_by, ruled_at)"
    " SELECT team, 'C' || seat, decision, seat, CASE seat WHEN 'm1' THEN 'U1' ELSE 'U99' END, 'financial', 'x', cast_at,"
    " 'withdraw', 'U0', cast_at FROM ballots WHERE seat IN ('m1', 'm2')"
)
UNRULED = (
    "INSERT INTO conflicts (team, id, decision, seat, declared_by, kind, nature, declared_at)"
    " SELECT team, 'Cm3', decision, seat, 'U3', 'financial', 'x', cast_at FROM ballots WHERE seat = 'm3'"
)
SENT = (
    "INSERT INTO nominations (team, id, body, decision, seat, person, nominated_by, nominated_at, state)"
    " SELECT team, 'N1', 'B000000001', decision, seat, 'U99', 'U2', cast_at, 'ended' FROM ballots WHERE seat = 'm2'"
)
RESTORED = (
    "INSERT INTO events (team, origin, seq, prev, leaf, type, at, bytes) SELECT team, origin, 900, 'p900', 'l900',"
    " 'terminal:restore:done', '2900-01-01T00:00:00.000000+00:00', bytes FROM events LIMIT 1"
)


@pytest.mark.parametrize("was_checked_later", [True, False])
def test_an_upgrade_records_when_each_committee_was_last_seen(empty, was_checked_later):
    store = open_store(empty)
    database = store._engine.database
    migrate(database, revisions()[0])
    load_first(database)
    migrate(database, "0093")
    if was_checked_later:
        execute(empty, "UPDATE heads SET seen_at = '2099-01-01T00:00:00.000000+00:00'")
    store.migrate()
    ((upgraded_at, seen_at, at),) = execute(empty, "SELECT upgraded_at, seen_at, at FROM heads WHERE body IS NOT NULL")
    assert upgraded_at == (seen_at if was_checked_later else at)
    store.dispose()


@pytest.mark.parametrize("was_restored", [True, False])
def test_an_upgrade_records_when_an_earlier_release_last_restored_the_database(empty, was_restored):
    store = open_store(empty)
    database = store._engine.database
    migrate(database, revisions()[0])
    load_first(database)
    migrate(database, "0167")
    for seq in (901, 902) if was_restored else ():
        execute(empty, RESTORED.replace("900", str(seq)))
    store.migrate()
    ((restored_at,),) = execute(empty, "SELECT restored_at FROM instance")
    assert str(restored_at).startswith("2902-01-01") if was_restored else restored_at is None
    store.dispose()


@pytest.mark.parametrize("closed", [True, False])
def test_what_was_decided_stays_so_and_on_what_is_open_the_latest_vote_of_a_person_stands_alone(empty, closed):
    store = open_store(empty)
    database = store._engine.database
    migrate(database, revisions()[0])
    load_first(database)
    migrate(database, "0014")
    for sql in (TWICE, RULED_OUT, UNRULED, SENT, *([CLOSED] if closed else [])):
        execute(empty, sql)
    store.migrate()
    live = execute(empty, "SELECT seat FROM ballots WHERE live AND cast_by = 'U0' ORDER BY seat")
    assert live == ([("m0",), ("m9",)] if closed else [("m9",)])
    bars = execute(empty, "SELECT seat, bars_seat, bars_person FROM conflicts ORDER BY seat")
    assert bars == [("m1", True, not closed), ("m2", False, not closed), ("m3", not closed, not closed)]
    with pytest.raises(REFUSED):
        execute(
            empty, TWICE.replace("AAAA-AA", "BBBB-BB").replace("'m9'", "'m8'").replace("seat = 'm0'", "seat = 'm1'")
        )
    store.dispose()


MONEY = (
    "INSERT INTO steps (team, decision, kind, seat, person, at, words)"
    " SELECT team, decision, 'money', seat, cast_by, cast_at, 'It charges rent' FROM ballots WHERE seat = 'm0'"
)


def test_what_members_had_said_of_money_is_kept_and_can_be_taken_back_while_the_decision_is_open(empty):
    store = open_store(empty)
    database = store._engine.database
    migrate(database, revisions()[0])
    load_first(database)
    migrate(database, "0022")
    for sql in (MONEY, "UPDATE decisions SET money_class = 'financial'"):
        execute(empty, sql)
    store.migrate()
    kept = execute(empty, "SELECT seat, person, commits, amount_pence, words FROM money_words")
    assert kept == [("m0", "U0", True, None, "It charges rent")]
    execute(empty, "UPDATE decisions SET money_class = decision_class")
    execute(empty, CLOSED)
    with pytest.raises(REFUSED):
        execute(empty, "UPDATE decisions SET money_class = 'another'")
    with pytest.raises(REFUSED):
        execute(empty, "DELETE FROM money_words")
    store.dispose()


ENDED = "INSERT INTO decisions ({names}) SELECT {chosen} FROM decisions WHERE ref NOT LIKE '%-of-old'"
UNRULED_ON = (
    "INSERT INTO conflicts (team, id, decision, seat, declared_by, kind, nature, declared_at)"
    " SELECT team, 'C1', id, 'm1', 'U1', 'financial', 'x', opened_at"
)
SIGNED = (
    "INSERT INTO signatures (team, decision, person, signed, reason, at) SELECT team, id, 'U1', {said}, '', opened_at"
)
OF_OLD = {
    "nothing-waited": ("[]", "", False),
    "unsigned": ('["signature"]', "", True),
    "signed": ('["signature"]', SIGNED.format(said="true"), False),
    "declined": ('["signature"]', SIGNED.format(said="false"), True),
    "unratified": ('["signature", "ratification"]', SIGNED.format(said="true"), True),
    "tied": ('["casting-vote"]', "", True),
    "unruled": ("[]", UNRULED_ON, True),
}
"""What a closed decision was announced to wait for, what came of it, and whether it is to be looked at again."""


def test_of_what_was_decided_before_the_program_looks_again_only_at_what_may_be_open(empty):
    store = open_store(empty)
    database = store._engine.database
    migrate(database, revisions()[0])
    load_first(database)
    migrate(database, "0025")
    with database.connect() as connection:
        names = list(connection.execute(text("SELECT * FROM decisions")).keys())
    closed = {"state": "'closed'", "closed_at": "opened_at"}
    for ident, (waits, made, _) in OF_OLD.items():
        outcome = f"""'{{"waiting_for": {waits}}}'"""
        given = {"id": f"'{ident}'", "ref": f"'{ident}-of-old'", "outcome": outcome, **closed}
        execute(empty, ENDED.format(names=", ".join(names), chosen=", ".join(given.get(name, name) for name in names)))
        if made:
            execute(empty, f"{made} FROM decisions WHERE id = '{ident}'")
    store.migrate()
    found = execute(empty, "SELECT id FROM decisions WHERE unsettled AND state = 'closed' ORDER BY id")
    assert found == [(ident,) for ident, (_, _, unsettled) in sorted(OF_OLD.items()) if unsettled]
    assert execute(empty, "SELECT count(*) FROM decisions WHERE unsettled AND state = 'open'") == [(1,)]
    store.dispose()


def test_a_body_that_was_here_before_is_asked_about_what_it_missed_from_the_upgrade_on(empty):
    store = open_store(empty)
    database = store._engine.database
    migrate(database, revisions()[0])
    load_first(database)
    before = datetime.now(UTC)
    store.migrate()
    ((since,),) = execute(empty, "SELECT missed_since FROM bodies")
    found = datetime.fromisoformat(since) if isinstance(since, str) else since
    assert before <= found <= datetime.now(UTC)
    store.dispose()


ANSWERED = (
    "INSERT INTO ratifications (team, decision, meeting, ratified, recorded_by, note, at, waits)"
    " SELECT team, id, 'M-old', {said}, 'U0', '', opened_at, false"
)
OLD_MEETING = (
    "INSERT INTO meetings (team, id, body, kind, held_at, zone)"
    " SELECT team, 'M-old', body, 'ordinary', opened_at, zone FROM decisions"
)


def test_earlier_refusals_keep_their_money_free(empty):
    store = open_store(empty)
    database = store._engine.database
    migrate(database, revisions()[0])
    load_first(database)
    migrate(database, "0063")
    with database.connect() as connection:
        names = list(connection.execute(text("SELECT * FROM decisions")).keys())
    execute(empty, OLD_MEETING)
    signed, refused = SIGNED.format(said="true"), ANSWERED.format(said="false")
    histories = {"a": (signed, refused), "b": (refused,), "c": (signed, ANSWERED.format(said="true")), "d": ()}
    for name, statements in histories.items():
        values = {"id": f"'{name}'", "ref": f"'{name}-of-old'", "state": "'closed'", "closed_at": "opened_at"}
        values |= {"outcome": "'{}'"}
        execute(empty, ENDED.format(names=", ".join(names), chosen=", ".join(values.get(key, key) for key in names)))
        for statement in statements:
            execute(empty, f"{statement} FROM decisions WHERE id = '{name}'")
    store.migrate()
    rows = execute(empty, "SELECT committed_pence FROM decisions WHERE state = 'closed' ORDER BY id")
    assert rows == [(0,), (0,), (None,), (None,)]
    store.dispose()


async def test_someone_who_chose_to_get_everything_keeps_that_choice(tmp_path):
    url = sqlite_url(tmp_path)
    store = open_store(url)
    await start_store(store, url)
    for person, notices in (("U1", Notices.OWED), ("U1", Notices.ALL), ("U2", Notices.DIGEST)):
        act = Act(team="T1", person=person, request="", via="test")
        await store.run(choose_notices, ChooseNotices(act=act, notices=notices))
    await store.run(remember_person, RememberPerson(act=act, person=Person(team="T1", id="U3", name="Huw")))
    await store.stop()
    execute(url, "ALTER TABLE people DROP COLUMN has_chosen_notices")
    engine = create_engine(url)
    with engine.begin() as connection, Operations.context(MigrationContext.configure(connection)):
        chosen_notices.upgrade()
    engine.dispose()
    chosen = execute(url, "SELECT id, notices FROM people WHERE has_chosen_notices ORDER BY id")
    assert list(map(tuple, chosen)) == [("U1", "all"), ("U2", "digest")]
