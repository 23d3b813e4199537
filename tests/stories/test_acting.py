"""A deputy for some days, a free proxy for a period, and who acts for whom: through Slack's protocol, by its API."""

import pytest

from tests.support.simulated import list_dms
from tests.support.stories.acting import card_of, opens_another
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace
from tests.support.stories.workspace import shown as as_shown
from tests.support.views.reading import read


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as open_one:
        moments = await open_one.moments()
        open_one.day = next(at for one, at in moments.items() if one.endswith(":close"))[:10]
        yield open_one


async def shown_in_channel(workspace, words):
    await workspace.until(
        lambda: words in str(workspace.slack.messages(CHANNEL, "U0LEAD")), f"{words!r} in the channel"
    )


async def test_a_deputy_for_some_days_is_named_accepts_and_votes_on_what_is_open_and_what_is_opened_then(workspace):
    slack = workspace.slack
    await slack.command("U0OPTOMETRY", CHANNEL, "/quorate away on leave")
    wrong = await workspace.fill_in("U0OPTOMETRY", person="U0ALTERNATE1", last="2020-01-01")
    assert set(wrong.errors) == {"last"}
    await workspace.fill_in("U0OPTOMETRY", person="U0ALTERNATE1", last=workspace.day)
    await workspace.told("U0OPTOMETRY", "Request sent to Dr Ffion Morris.")
    await workspace.answer("U0ALTERNATE1", "Can you deputise for Siân Maddocks?", "mandate.accept")
    await workspace.told("U0OPTOMETRY", "will deputise for you")
    await opens_another(workspace)
    await workspace.answer("U0ALTERNATE1", "A second clinic", "vote.for")
    assert "on behalf of Siân Maddocks" in as_shown(await workspace.told("U0ALTERNATE1", "Vote recorded"))
    await slack.command("U0OPTOMETRY", CHANNEL, "/quorate acting")
    shown = slack.messages(CHANNEL, "U0OPTOMETRY")[-1]
    assert "Cover for members" in shown["text"]
    assert "Your deputy: Dr Ffion Morris\nAll votes and meetings, " in shown["text"]
    await slack.press("U0OPTOMETRY", CHANNEL, shown["ts"], "mandate.end")
    await workspace.told("U0ALTERNATE1", "You’re no longer deputising for")


async def test_a_free_proxy_for_a_period_asks_its_holder_each_time_with_buttons_of_its_own(workspace):
    slack = workspace.slack
    await slack.command("U0PHARMACY", CHANNEL, "/quorate proxy next week")
    values = {"holder": "U0DEVELOPMENTMANAGER", "last": workspace.day}
    await workspace.fill_in("U0PHARMACY", **values)
    await workspace.answer("U0DEVELOPMENTMANAGER", "Will you be Anita Desai’s proxy?", "mandate.accept")
    await workspace.told("U0PHARMACY", "will hold your proxy")
    await opens_another(workspace)
    await workspace.answer("U0DEVELOPMENTMANAGER", "Proxy vote for Anita Desai\nA second clinic", "proxyvote.against")
    await workspace.told("U0DEVELOPMENTMANAGER", "You voted Against as Anita Desai’s proxy.")
    assert "gainst" not in (await workspace.told("U0DEVELOPMENTMANAGER", "Proxy vote recorded"))["text"]
    card = await card_of(workspace, "A second clinic")
    assert "gainst" not in card["text"]
    await slack.press("U0PHARMACY", CHANNEL, card["ts"], "vote.for")
    await workspace.told("U0PHARMACY", "Vote recorded")
    await workspace.move(moment=[one for one in await workspace.moments() if one.endswith(":close")][-1])
    closed = await workspace.until(
        lambda: next(
            (m for m in workspace.cards() if "decision.explain" in slack.actions(m) and "second" in m["text"]), None
        ),
        "the closed card",
    )
    await slack.press("U0PHARMACY", CHANNEL, closed["ts"], "decision.explain")
    assert "For (1)\nAnita Desai" in "\n".join(read(slack.view("U0PHARMACY")["blocks"]))


async def test_an_outsider_names_nobody_and_learns_why(workspace):
    """Clause 2.2 lists the members, but says nothing of cover, so it is not given as the reason."""
    await workspace.slack.command("U0FINANCE", CHANNEL, "/quorate alternate")
    view = str(workspace.slack.view("U0FINANCE"))
    assert "Nothing was recorded. Only members can ask someone to cover for them. If you should be a member" in view
    assert "clause" not in view


async def test_after_the_close_old_receipts_and_offers_have_no_buttons(workspace):
    slack = workspace.slack
    await workspace.tap("U0DENTAL", "vote.for")
    await workspace.told("U0DENTAL", "Vote recorded")
    await workspace.tap("U0OPTOMETRY", "away.open")
    await workspace.fill_in("U0OPTOMETRY", person="U0ALTERNATE1")
    offer = await workspace.told("U0ALTERNATE1", "Can you deputise for")
    assert "alternate.accept" in slack.actions(offer)
    await workspace.move(moment=next(one for one in await workspace.moments() if one.endswith(":close")))
    await shown_in_channel(workspace, "Not carried: ")

    def bare():
        sent = [*list_dms(slack, "U0DENTAL"), *list_dms(slack, "U0ALTERNATE1")]
        return not any(action.startswith(("vote.", "alternate.")) for m in sent for action in slack.actions(m))

    await workspace.until(bare, "messages without their buttons")


async def test_a_deputy_is_named_by_the_word_that_the_body_has_for_one(workspace):
    slack = workspace.slack
    await slack.command("U0OPTOMETRY", CHANNEL, "/quorate Deputy")
    assert slack.view("U0OPTOMETRY")["callback_id"] == "deputy.name"
    await slack.close("U0OPTOMETRY")
    await slack.command("U0OPTOMETRY", CHANNEL, "/quorate dirprwy")
    assert "There’s no command called “dirprwy”" in slack.messages(CHANNEL, "U0OPTOMETRY")[-1]["text"]
    await slack.command("U0OPTOMETRY", CHANNEL, "/quorate language Cymraeg")
    await slack.command("U0OPTOMETRY", CHANNEL, "/quorate dirprwy")
    assert slack.view("U0OPTOMETRY")["callback_id"] == "deputy.name"
