"""Enterprise Grid: new organisation-wide installations are refused, and existing ones keep working."""

import aiohttp
import pytest

from bot.demo.simulator.deliveries import Payloads
from bot.demo.simulator.workspace.world import Person
from bot.oauth.accounts import AbsentError
from tests.oauth.installing import GRID, WHOLE_ORGANISATION, cards, install, list_installed, store_installation, team
from tests.support.cluster import open_cluster
from tests.support.storage.raw import execute
from tests.support.waiting import until

UNINSTALLED = {"type": "event_callback", "enterprise_id": "E1", "event": {"type": "app_uninstalled"}, "event_id": "Ev1"}
"""An organisation's event has no `team_id`."""


@pytest.fixture
async def organisation(bot, slacks, monkeypatch):
    """An organisation that installed an earlier release. Everyone is in T1 and in TSISTER, which has no committee."""
    as_user, grid = Person.as_user, {"enterprise_user": {"enterprise_id": "E1", "teams": ["T1", "TSISTER"]}}
    monkeypatch.setattr(Person, "as_user", lambda person, **options: as_user(person, **options) | grid)
    await store_installation(bot, "E1", slacks.workspaces["T1"].world.app.bot_token)
    for workspace in ("T1", "TSISTER"):
        await bot.delivery.gate.accounts.belongs(workspace, "E1")
    return slacks.workspaces["T1"]


def send_as_grid(monkeypatch, named):
    """Send payloads as Slack does for an organisation: no `team`, and any workspace or the organisation as the user's."""
    build = Payloads._interaction

    def build_for_grid(payloads, kind, person):
        payload = build(payloads, kind, person)
        user = payload["user"] | {"team_id": named}
        return payload | {"team": None, "user": user, "enterprise": GRID, "is_enterprise_install": True}

    monkeypatch.setattr(Payloads, "_interaction", build_for_grid)


def list_ballots(bot):
    return execute(bot.settings.database_url, "SELECT team, cast_by FROM ballots")


async def test_a_new_organisation_wide_installation_is_refused(bot, slacks):
    status, page, *_ = await install(bot, slacks, **WHOLE_ORGANISATION)
    assert status == 403
    assert "whole Enterprise Grid organisation" in page
    assert "choose the one workspace" in page
    assert await bot.store.installations.find("E1") is None
    assert (await install(bot, slacks, **team("T1", GRID)))[0] == 200


async def test_an_installation_from_slacks_admin_pages_is_told_where_to_start(bot):
    async with aiohttp.ClientSession() as browser, browser.get(f"{bot.url}/slack/oauth_redirect?code=c&state=") as page:
        assert "Enterprise Grid" in await page.text()


async def test_an_organisation_that_leaves_takes_only_its_own_tokens(bot, slacks, organisation):
    await install(bot, slacks, **team("T2"))
    await store_installation(bot, "TOWN", "xoxb-own", organisation="E1")
    assert (await organisation.deliver("events_api", UNINSTALLED)).good
    assert await list_installed(bot) == ["E1", "T1", "T2", "TOWN", "TSISTER"], "its token still works"
    slacks.remove_app("T1")
    assert (await organisation.deliver("events_api", UNINSTALLED)).good
    assert await list_installed(bot) == ["T2", "TOWN"]
    assert (await bot.delivery.gate.accounts.of("T2")).tokens.access == slacks.workspaces["T2"].world.app.bot_token


async def test_an_event_that_names_no_one_ends_nothing(bot, slacks):
    await install(bot, slacks, **team("T2"))
    assert (await slacks.workspaces["T1"].deliver("events_api", UNINSTALLED | {"enterprise_id": None})).good
    with pytest.raises(ValueError, match="ID is required"):
        await bot.store.installations.end("", bot.clock.now())
    assert await list_installed(bot) == ["T2"]


async def test_an_existing_organisation_can_install_again(bot, slacks, organisation):
    accounts = bot.delivery.gate.accounts
    assert (await accounts.of("T1")).installed.team == "E1"
    await until(lambda: "T1" in slacks.listings, "the list of people")
    await accounts.end("E1")
    with pytest.raises(AbsentError):
        await accounts.of("T1")
    await open_cluster(bot.store, "T1")
    waiting = "SELECT 1 FROM outbox WHERE kind = 'card' AND why = 'not installed'"
    await until(lambda: execute(bot.settings.database_url, waiting), "the postponed card")
    status, page, *_ = await install(bot, slacks, **WHOLE_ORGANISATION)
    assert (status, "Health Wales" in page) == (200, True)
    await until(lambda: cards(organisation), "the card")
    await until(lambda: slacks.listings.count("T1") > 1, "the list of people")
    assert "" not in slacks.listings


@pytest.mark.parametrize("named", ["TSISTER", "TUNSEEN", "E1", None])
async def test_a_vote_is_recorded_whichever_workspace_the_payload_names(bot, organisation, monkeypatch, named):
    await open_cluster(bot.store, "T1")
    (card,) = await until(lambda: cards(organisation), "the card")
    send_as_grid(monkeypatch, named)
    await organisation.press("U0GP", "C0CLUSTER", card["ts"], "vote.for")
    assert list_ballots(bot) == [("T1", "U0GP")]


async def test_a_vote_on_home_goes_to_its_decision_though_the_voter_sits_in_both(bot, organisation, monkeypatch):
    await open_cluster(bot.store, "T1")
    await until(lambda: cards(organisation), "the card")
    await organisation.home("U0GP")
    await open_cluster(bot.store, "TSISTER")
    send_as_grid(monkeypatch, "TSISTER")
    await organisation.press_view("U0GP", "vote.for", home=True)
    assert list_ballots(bot) == [("T1", "U0GP")]


async def test_a_request_is_placed_by_record_then_channel_then_person_within_its_organisation(
    bot, slacks, organisation
):
    await install(bot, slacks, **team("T2"))
    ours, theirs = await open_cluster(bot.store, "T1"), await open_cluster(bot.store, "T2")
    find = bot.store.installations.find_workspaces
    assert await find("E1", [ours], "", "") == ["T1"]
    assert await find("E1", [theirs], "", "") == []
    assert await find("E1", [], "C0CLUSTER", "") == ["T1"]
    assert await find("E1", [], "C0OTHER", "U0GP") == ["T1"]
    assert await find("E1", [], "C0OTHER", "U0NOBODY") == []


async def test_a_voter_is_told_if_the_decision_is_nowhere_to_be_found(bot, organisation, monkeypatch):
    await open_cluster(bot.store, "T1")
    await until(lambda: cards(organisation), "the card")
    await organisation.home("U0GP")
    build = Payloads.action
    monkeypatch.setattr(Payloads, "action", lambda *given: build(*given) | {"value": "ZZZZZZZZZZ"})
    await organisation.press_view("U0GP", "vote.for", home=True)
    told = organisation.world.channels.values
    await until(lambda: any("Your vote was not recorded" in str(c.messages) for c in told() if c.is_im), "the refusal")
    assert list_ballots(bot) == []
