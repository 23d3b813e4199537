from tests.support.stories.workspace import CHANNEL


async def opens_another(workspace):
    """The Lead opens a second decision; what is owed about it is on its way."""
    await workspace.slack.command("U0LEAD", CHANNEL, "/quorate open")
    values = {"title": "A second clinic", "text": "Why", "amount": "", "date": workspace.day}
    outcome = await workspace.fill_in("U0LEAD", **values, time="17:00")
    assert outcome.errors == {}, outcome


async def card_of(workspace, words):
    return await workspace.until(
        lambda: next((m for m in reversed(workspace.cards()) if words in m["text"]), None), f"a card about {words!r}"
    )
