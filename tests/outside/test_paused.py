"""The web page shows nothing of a committee that is on hold after a restore, except to its officers."""

from tests.support.operating.restoring import accept, hold
from tests.support.outside.pages import demo, sign_in_as
from tests.support.stories.forms import read_store

__all__ = ["demo"]
PAUSED = "This committee is paused."


async def test_home_a_link_and_a_button_are_paused_until_the_loss_is_accepted(demo):
    store, decision = demo.demo.bot.store, await read_store(demo, lambda tx: tx.decisions()[0])
    path = f"decision/{decision.id}"
    member, secretary = await sign_in_as(demo, "U0PHARMACY", path), await sign_in_as(demo, "U0SECRETARY", path)
    await hold(store, missing=3)

    pages = [await member.press("For"), await member.open(path), await member.open("")]
    assert [(PAUSED in page.text, decision.title in page.text) for page in pages] == [(True, False)] * 3
    assert PAUSED not in (await member.press("Withhold details")).text
    assert decision.title in (await secretary.open(path)).text

    await accept(store, decision.team)
    assert decision.title in (await member.open(path)).text
