"""The second workspace that every test here runs beside, and the writes most likely to reach into it."""

import pytest

from storage.facts.installed import Installed
from tests.support.beside_neighbour import find_changes
from tests.support.neighbour import NEIGHBOUR, TITLE, read_neighbour
from tests.support.storage.acting import AT, BODY, DECISION, FAR, TEAM, Do, act, do, found_body, open_decision
from tests.support.storage.raw import execute

COLLIDING = ("bodies", "decisions", "ballots", "people", "seats", "inbox", "outbox", "translations", "installations")


async def test_the_neighbour_has_the_same_names_and_rows_in_nearly_every_table(store, url):
    def look(tx, _):
        return tx.body_by_key("cluster").id, tx.decision(DECISION).ref, tx.holders(BODY)["lead"]

    assert await store.read(look, Do(act=act(team=NEIGHBOUR))) == (BODY, "cluster-2026-1", "U01")
    filled = {table for table, rows in read_neighbour(url).items() if rows}
    assert filled >= set(COLLIDING)
    assert len(filled) >= 78


async def test_a_change_to_the_neighbour_is_found(store, url):
    original = await store.installations.find(NEIGHBOUR)
    await store.installations.save_tokens(NEIGHBOUR, "other", FAR)
    assert find_changes(url) == ["installations"]
    await store.installations.save(original)


async def test_an_installation_is_saved_renewed_and_ended_alone(store):
    facts = {"organisation": "", "name": "Sample", "bot": "UBOT", "scopes": "chat:write", "installed_by": "U32"}
    sealed = (await store.installations.find(NEIGHBOUR)).sealed
    installed = Installed(team=TEAM, sealed=sealed, installed_at=AT, **facts)
    await store.installations.save(installed)
    assert await store.installations.replace_encryption(installed, "other key")
    await store.installations.save(installed)
    assert await store.installations.begin_renewal(installed, AT, FAR)
    await store.installations.save_tokens(TEAM, "renewed", FAR)
    assert (await store.installations.find(TEAM)).sealed == "renewed"
    assert not await store.installations.end(TEAM, AT, sealed)
    assert await store.installations.end(TEAM, AT, "renewed")
    await store.installations.save_tokens(TEAM, "late", FAR)
    assert (await store.installations.find(TEAM)).sealed == "", "a late renewal does not bring a token back"


async def test_words_that_the_neighbour_also_has_are_erased_in_one_workspace(store, url):
    await store.run(found_body, Do(act=act()))
    await store.run(open_decision, Do(act=act(), what={"title": TITLE}))
    await do(store, lambda tx: tx.erase(BODY, TITLE, "[Erased]"))
    assert execute(url, "SELECT title FROM decisions") == [("[Erased]",)]


@pytest.mark.one_workspace
def test_a_marked_test_has_no_neighbour(url):
    assert not any(read_neighbour(url).values())
