"""Workspaces whose token is missing, revoked or not renewed. None of them may affect another."""

import asyncio
from datetime import timedelta

import pytest
from structlog.testing import capture_logs

from bot.demo.simulator.errors import SimulatedUserError
from bot.handlers.core import people
from bot.handlers.core.context import HandlerContext
from bot.handlers.core.uploaded_files import NotHandedOverError, read_file
from bot.oauth.accounts import AbsentError
from bot.runtime.tenant import TEAM
from bot.web import slack_connection
from tests.oauth.installing import cards, install, list_installed, store_installation, team
from tests.support.cluster import open_cluster
from tests.support.storage.raw import count
from tests.support.waiting import until

ADDRESS = "http://127.0.0.1:1/slack/install"
GONE = [f"TGONE{number}" for number in range(slack_connection.MAX_CONCURRENT_SYNCS)]


async def wait_for_people(bot, workspace):
    await until(lambda: count(bot.settings.database_url, f"people WHERE team = '{workspace}'"), "the people")


async def install_with_rotation(bot, slacks, hours_later):
    """Install in T1 with a token that lasts three hours, and let some of them pass."""
    slacks.lives = 3 * 3600
    await install(bot, slacks, **team("T1"))
    await wait_for_people(bot, "T1")
    bot.clock.offset = timedelta(hours=hours_later)
    return bot.delivery.gate.accounts


@pytest.mark.parametrize(("code", "remaining"), [("account_inactive", []), ("invalid_auth", GONE)])
async def test_workspaces_with_dead_tokens_do_not_hold_up_a_new_one(bot, slacks, code, remaining):
    """`invalid_auth` ends nothing, because Slack also gives it for a good token from a disallowed IP address."""
    slacks.dead_token_error = code
    for workspace in GONE:
        await store_installation(bot, workspace, "xoxb-dead")
    await install(bot, slacks, **team("T1"))
    await wait_for_people(bot, "T1")

    async def is_settled():
        return await list_installed(bot) == ["T1", *remaining]

    await until(is_settled, "the end of the dead installations")
    await until(lambda: bot.client.count_refused_tokens() == len(remaining), "only installed workspaces to count")


async def test_a_workspace_that_was_refused_is_listed_later(bot, slacks, monkeypatch):
    monkeypatch.setattr(slack_connection, "RELIST_SECONDS", 0.05)
    await store_installation(bot, "T1", "xoxb-dead")
    await until(lambda: len(slacks.listings) > 1, "a second attempt")


async def test_workspaces_that_leave_while_they_are_listed_do_not_stop_the_listing(bot, slacks, monkeypatch):
    monkeypatch.setattr(people, "RETRY_SECONDS", 0.05)
    slacks.dead_token_error = "service_unavailable"
    for workspace in GONE:
        await store_installation(bot, workspace, "xoxb-dead")
    await until(lambda: len(slacks.listings) >= len(GONE), "the first attempts")
    for workspace in GONE:
        await bot.delivery.gate.accounts.end(workspace)
    await install(bot, slacks, **team("T1"))
    await wait_for_people(bot, "T1")


async def test_a_file_is_read_after_another_workspace_installs_and_a_sign_in_page_never_is(bot, slacks):
    await install(bot, slacks, **team("T1"))
    await wait_for_people(bot, "T1")
    await install(bot, slacks, **team("T2"))
    context = HandlerContext(bot.store, bot.client, accounts=bot.delivery.gate.accounts)
    file = slacks.hand_in("T1", "people.csv", b"lead,Huw Bevan")

    async def download():
        TEAM.set("T1")
        assert context.reads_files
        context.accounts._known.clear()  # as in a process that has not yet served this workspace
        return await read_file(context, file, 100)

    assert await asyncio.create_task(download()) == b"lead,Huw Bevan"
    slacks.remove_app("T1")
    with pytest.raises(NotHandedOverError):
        await asyncio.create_task(download())


async def test_a_refused_renewal_is_logged_and_the_old_token_is_used(bot, slacks):
    slacks.renewal_error = "bad_client_secret"
    accounts = await install_with_rotation(bot, slacks, 1.5)
    with capture_logs() as logged:
        await accounts.of("T1")
    assert [line["error"] for line in logged if line["event"] == "token not renewed"] == ["bad_client_secret"]
    await open_cluster(bot.store, "T1")
    await until(lambda: cards(slacks.workspaces["T1"]), "the card")
    assert len(slacks.refreshes) <= 2, "it is not tried again for each message"

    slacks.renewal_error = ""
    bot.clock.offset = timedelta(hours=4)
    assert not (await accounts.of("T1")).expires_within(bot.clock.now())


@pytest.mark.parametrize(
    ("code", "hours_later", "remaining"),
    [("invalid_refresh_token", 4, []), ("invalid_refresh_token", 2, ["T1"]), ("bad_client_secret", 4, ["T1"])],
)
async def test_an_installation_ends_once_neither_of_its_tokens_works(bot, slacks, code, hours_later, remaining):
    await install(bot, slacks, **team("T2"))
    slacks.renewal_error = code
    accounts = await install_with_rotation(bot, slacks, hours_later)
    (outcome,) = await asyncio.gather(accounts.of("T1"), return_exceptions=True)
    assert isinstance(outcome, AbsentError) is not bool(remaining)
    assert await list_installed(bot) == [*remaining, "T2"]


async def test_a_renewal_changes_no_other_workspace(bot, slacks):
    await install(bot, slacks, **team("T2"))
    before = await bot.store.installations.find("T2")
    accounts = await install_with_rotation(bot, slacks, 2)
    await accounts.of("T1")
    assert len(slacks.refreshes) == 1
    assert await bot.store.installations.find("T2") == before


async def test_a_rejected_token_does_not_end_the_installation_that_replaced_it(bot, slacks):
    await install(bot, slacks, **team("T1"))
    accounts = bot.delivery.gate.accounts
    old = await accounts.of("T1")
    await install(bot, slacks, **team("T1"))
    await accounts.end_revoked(old)
    assert await list_installed(bot) == ["T1"]


async def test_a_workspace_that_never_gave_a_token_is_told_where_to_install(bot, slacks):
    slack = slacks.workspaces["T1"]
    answer = await slack.command("U0LEAD", "C0CLUSTER", "/quorate setup")
    assert "Nothing was recorded" in answer.body
    assert ADDRESS in answer.body
    assert count(bot.settings.database_url, "drafts") == 0
    await slack.home("U0LEAD")
    assert {slip.status for slip in slack.deliveries.slips} == {200}


async def test_a_voter_is_told_what_became_of_a_vote_though_there_is_no_token(bot, slacks):
    slack = slacks.workspaces["T1"]
    await install(bot, slacks, **team("T1"))
    await open_cluster(bot.store, "T1")
    (card,) = await until(lambda: cards(slack), "the card")
    await bot.delivery.gate.accounts.end("T1")
    await slack.press("U0GP", "C0CLUSTER", card["ts"], "vote.for")
    assert "Your change was recorded" in str(slack.messages("C0CLUSTER", "U0GP"))
    with pytest.raises(SimulatedUserError):
        await slack.press("U0SECRETARY", "C0CLUSTER", card["ts"], "vote.for")
    told = str(slack.messages("C0CLUSTER", "U0SECRETARY"))
    assert "Nothing was recorded" in told
    assert ADDRESS in told
    assert count(bot.settings.database_url, "ballots") == 1
