"""Starting with `new,old` in QUORATE_KEY leaves no token that needs the old key."""

from dataclasses import replace
from datetime import timedelta

import pytest
from pydantic import SecretStr

from bot.app import Quorate
from bot.oauth.accounts import Tokens, Vault
from tests.oauth.installing import KEY, install, store_installation, team

pytestmark = pytest.mark.e2e
NEW = "n" * 32


async def test_a_start_with_both_keys_finishes_the_rotation(bot, slacks):
    slacks.lives = 12 * 3600
    await install(bot, slacks, **team("T1"))
    installations = bot.store.installations
    before = await installations.find("T1")
    lost = replace(before, team="E0", sealed=Vault("x" * 32).seal(Tokens("xoxb-lost")))
    await installations.save(lost)

    restarted = Quorate(bot.settings.model_copy(update={"quorate_key": SecretStr(f"{NEW},{KEY}")}))
    await restarted.start()
    await restarted.stop()

    after = await installations.find("T1")
    assert Vault(NEW).open(after.sealed) == Vault(KEY).open(before.sealed)
    assert replace(after, sealed=before.sealed) == before
    assert await installations.find("E0") == lost


async def test_tokens_that_were_renewed_meanwhile_are_not_overwritten(bot):
    await store_installation(bot, "E1", "xoxb-old")
    installations = bot.store.installations
    stale = await installations.find("E1")
    await installations.save_tokens("E1", "renewed", bot.clock.now() + timedelta(hours=12))
    assert not await installations.replace_encryption(stale, "encrypted again")
    assert (await installations.find("E1")).sealed == "renewed"
