"""One program for several workspaces: each is installed by its own people, and spoken to with its own token."""

import asyncio
from dataclasses import replace
from datetime import timedelta

import aiohttp
import pytest
from sqlalchemy import select

from bot.app import Quorate
from bot.oauth.accounts import AbsentError, Tokens, Vault, WrongKeyError
from storage import tables as t
from tests.oauth.installing import cards, install, team
from tests.support.cluster import open_cluster
from tests.support.waiting import until

_EVERYTHING = select(*t.table_of(t.Installations).c)


async def test_each_workspace_has_its_own_messages_and_its_own_votes(bot, slacks):
    for ident, slack in slacks.workspaces.items():
        status, page, *_ = await install(bot, slacks, **team(ident))
        assert (status, f"Board of {ident}" in page) == (200, True)
        await open_cluster(bot.store, ident)
        await until(lambda slack=slack: cards(slack), "the card")
    first, second = slacks.workspaces.values()
    await first.press("U0GP", "C0CLUSTER", cards(first)[0]["ts"], "vote.for")
    await until(lambda: "1 of 12 has voted" in str(cards(first)), "the vote")
    assert "1 of 12 has voted" not in str(cards(second))
    kept = str(await bot.store._read(lambda link: link.rows(_EVERYTHING)))
    assert "Board of T1" in kept
    assert "xoxb" not in kept


async def test_what_is_owed_waits_while_the_app_is_out_and_comes_when_it_is_back(bot, slacks):
    slack = slacks.workspaces["T1"]
    await install(bot, slacks, **team("T1"))
    slack.world.announce({"type": "app_uninstalled"})
    await asyncio.sleep(0.5)
    accounts = bot.delivery.gate.accounts
    assert (await accounts.of("T1")).installed.ended_at is None, "the token still opens: the news was late"
    slack.world.app = replace(slack.world.app, bot_token="xoxb-other")
    slack.world.announce({"type": "app_uninstalled"})

    async def gone():
        try:
            await accounts.of("T1")
        except AbsentError:
            return True

    await until(gone, "the end of the installation")
    await open_cluster(bot.store, "T1")
    await asyncio.sleep(1)
    assert not cards(slack)
    await install(bot, slacks, **team("T1"))
    await until(lambda: cards(slack), "the card")


async def test_nobody_is_installed_but_by_whoever_began_it(bot, slacks):
    *_, back, cookie = await install(bot, slacks, **team("T1"))
    async with aiohttp.ClientSession() as other:
        for headers, says in (({}, "another browser"), ({"Cookie": cookie}, "has expired or has already been used")):
            slacks.codes["c0de"] = team("T2")
            async with other.get(back, headers=headers) as page:
                assert page.status in (400, 401)
                assert says in await page.text()
        async with other.get(f"{bot.url}/slack/oauth_redirect?error=access_denied") as page:
            assert "nothing was installed" in await page.text()
    assert await bot.store.installations.find("T2") is None


async def test_tokens_that_expire_are_renewed_in_time_and_by_one_program(bot, slacks):
    slacks.lives = 3 * 3600
    await install(bot, slacks, **team("T1"))
    other = Quorate(bot.settings)
    await other.start()
    try:
        for one in (bot, other):
            assert (await one.delivery.gate.accounts.of("T1")).tokens.access
        assert slacks.refreshes == []
        for one in (bot, other):
            one.clock.offset = timedelta(hours=1, seconds=1)
        both = [one.delivery.gate.accounts for one in (bot, other, bot)]
        await asyncio.gather(*(one.of("T1") for one in both))
        # A background task may have begun the renewal, and nothing waits for it while the old token is valid.
        await until(lambda: slacks.refreshes, "the renewal")
        await open_cluster(bot.store, "T1")
        await until(lambda: cards(slacks.workspaces["T1"]), "the card")
        assert len(slacks.refreshes) == 1
        stored = await bot.store.installations.find("T1")
        assert (
            bot.delivery.gate.accounts.vault.open(stored.sealed).access == slacks.workspaces["T1"].world.app.bot_token
        )
    finally:
        await other.stop()


def test_a_key_can_be_exchanged_and_another_opens_nothing():
    old, new = "o" * 32, "n" * 32
    sealed = Vault(old).seal(Tokens("xoxb-1", "xoxe-1"))
    assert "xox" not in sealed
    assert Vault(f"{new}, {old}").open(sealed) == Tokens("xoxb-1", "xoxe-1")
    with pytest.raises(WrongKeyError):
        Vault(new).open(sealed)
