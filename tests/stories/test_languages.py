"""Each person reads their own language, and the channel what its body has set, from the first tap to the result."""

import pytest

from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, shown

LEAD, GP, OPTOMETRY, GUEST = "U0LEAD", "U0GP", "U0OPTOMETRY", "U0GUEST"


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as open_one:
        yield open_one


def page(workspace, user):
    return str(workspace.slack.view(user))


async def test_whoever_chooses_welsh_reads_welsh_and_nobody_else_does(workspace):
    await workspace.slack.command(OPTOMETRY, CHANNEL, "/quorate language")
    assert "Your language" in page(workspace, OPTOMETRY)
    await workspace.slack.press_view(OPTOMETRY, "language.cy")
    await workspace.until(lambda: "Bydd eich negeseuon yn Gymraeg o hyn ymlaen." in page(workspace, OPTOMETRY), "Welsh")
    await workspace.slack.close(OPTOMETRY)
    await workspace.tap(OPTOMETRY, "vote.for")
    receipt = await workspace.told(OPTOMETRY, "Pleidlais wedi’i chofnodi")
    assert "Gallwch ei newid cyn dydd " in shown(receipt)
    await workspace.tap(GP, "vote.for")
    await workspace.told(GP, "Vote recorded")


async def test_a_refusal_is_in_the_language_of_whoever_tapped(workspace):
    await workspace.slack.command(GUEST, CHANNEL, "/quorate iaith cymraeg")
    await workspace.tap(GUEST, "vote.for")
    told = await workspace.told(GUEST, "Dim ond aelodau all bleidleisio")
    assert "Nid yw eich pleidlais wedi’i chofnodi." in told["text"]
    assert "o gymal 2.2)" in told["text"]


async def test_a_language_is_named_by_typing_it_and_one_that_is_not_there_is_said_so(workspace):
    answer = await workspace.slack.command(GP, CHANNEL, "/quorate language Cymraeg")
    assert "Bydd eich negeseuon yn Gymraeg o hyn ymlaen." in str(answer)
    await workspace.slack.command(GP, CHANNEL, "/quorate language Breton")
    assert "Nid yw “Breton” ar gael." in page(workspace, GP)
    await workspace.slack.press_view(GP, "language.en")
    await workspace.until(lambda: "Your messages will now be in English." in page(workspace, GP), "English")


async def test_ones_own_page_changes_its_language_from_settings(workspace):
    home = str((await workspace.slack.home(GP))["blocks"])
    assert "To do" in home
    await workspace.slack.press_view(GP, "home.go", home=True)
    await workspace.slack.press_view(GP, "language.cy")
    home = str((await workspace.slack.home(GP))["blocks"])
    assert "I’w wneud" in home
    assert "Gosodiadau / Settings" in home


async def test_the_chair_has_the_channel_written_in_both_up_to_the_result(workspace):
    await workspace.slack.command(GP, CHANNEL, "/quorate language")
    assert "channel.language" not in page(workspace, GP)
    await workspace.slack.command(LEAD, CHANNEL, "/quorate language")
    await workspace.slack.press_view(LEAD, "channel.language.both")
    await workspace.until(lambda: "The channel is now in Welsh and English." in page(workspace, LEAD), "what was set")
    card = await workspace.card_says("Pleidleisiwch erbyn dydd ")
    assert "Vote by " in card["text"]
    assert "O blaid / For" in str(card["blocks"])
    await workspace.tap(OPTOMETRY, "vote.for")
    await workspace.card_says("Mae 6 o 12 wedi pleidleisio.")
    assert "6 of 12 have voted." in workspace.card()["text"]
    moments = await workspace.moments()
    await workspace.move(moment=next(one for one in moments if one.endswith(":close")))
    result = await workspace.said("5 for, 1 against")
    assert "Ni dderbyniwyd: " in result["text"]
    assert "Not carried: " in result["text"]
    assert "Sut y penderfynwyd / How this was decided" in str(result["blocks"])


async def test_a_channel_can_be_welsh_alone(workspace):
    await workspace.slack.command(LEAD, CHANNEL, "/quorate language")
    await workspace.slack.press_view(LEAD, "channel.language.cy")
    card = await workspace.card_says("Pleidleisiwch erbyn dydd ")
    assert "Vote by " not in card["text"]
    assert "Dirprwy neu brocsi" in str(card["blocks"])
