"""A typing mistake is put right in one form, filled in; whoever sends it too late is shown the way on."""

from tests.stories.deciding.talks import opens, page, workspace
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.stories.years import YEAR

__all__ = ["workspace"]


async def newest(workspace):
    await opens(workspace, CHANNEL)
    return await card_of(workspace, 2)


async def card_of(workspace, number):
    ref = f"cluster-{YEAR}-{number}"
    return await workspace.until(
        lambda: next((one for one in workspace.cards() if ref in shown(one)), None), "the card"
    )


async def starts_correcting(workspace, card):
    await workspace.slack.press("U0LEAD", CHANNEL, card["ts"], "decision.needed")
    await workspace.slack.press_view("U0LEAD", "decision.change")
    await workspace.slack.press_view("U0LEAD", "decision.correct")
    assert "That we open a second clinic." in page(workspace, "U0LEAD")


async def test_the_form_keeps_the_deadline_and_only_one_message_is_new_in_the_channel(workspace):
    card = await newest(workspace)
    before = len(workspace.slack.messages(CHANNEL, "U0GP"))
    await starts_correcting(workspace, card)
    outcome = await workspace.fill_in("U0LEAD", text="That we open a second clinic, in May.")
    assert outcome.result == "clear", outcome
    assert f"cluster-{YEAR}-3" in shown(await workspace.said("in May"))
    await workspace.said(f"Withdrawn, and corrected as cluster-{YEAR}-3: ")
    assert len(workspace.slack.messages(CHANNEL, "U0GP")) == before + 1


async def test_where_somebody_has_voted_meanwhile_it_can_be_withdrawn_by_the_next_tap(workspace):
    card = await newest(workspace)
    await starts_correcting(workspace, card)
    await workspace.slack.press("U0GP", CHANNEL, card["ts"], "vote.for")
    await workspace.fill_in("U0LEAD", text="That we open a second clinic, in May.")
    shown = page(workspace, "U0LEAD")
    assert "someone has already voted" in shown
    assert "Nothing was recorded" in shown
    await workspace.slack.press_view("U0LEAD", "decision.withdraw")
    assert (await workspace.fill_in("U0LEAD", reason="A typing mistake.")).result == "clear"
    await workspace.said("A typing mistake.")


async def test_papers_stand_on_the_card_and_stay_when_a_mistake_is_put_right_or_it_is_opened_again(workspace):
    rota = "Rota: https://files.example/rota"
    await opens(workspace, CHANNEL, papers=rota)
    card = await card_of(workspace, 2)
    assert f"Papers: {rota}" in shown(card)
    await starts_correcting(workspace, card)
    assert (await workspace.fill_in("U0LEAD", text="That we open a clinic in May.")).result == "clear"
    card = await card_of(workspace, 3)
    assert f"Papers: {rota}" in shown(card)
    await workspace.slack.command("U0LEAD", CHANNEL, f"/quorate withdraw cluster-{YEAR}-3")
    await workspace.fill_in("U0LEAD", reason="Later.")
    await workspace.slack.command("U0LEAD", CHANNEL, f"/quorate again cluster-{YEAR}-3")
    assert rota in page(workspace, "U0LEAD")


async def test_a_corrected_question_is_one_new_message_so_that_members_notice_it(workspace):
    card = await newest(workspace)
    asked = await workspace.told("U0GP", "That we open a second clinic.")
    before = len(list_dms(workspace.slack, "U0GP"))
    await starts_correcting(workspace, card)
    await workspace.fill_in("U0LEAD", text="That we open a clinic in May.")
    corrected = await workspace.told("U0GP", "That we open a clinic in May.")
    assert corrected["ts"] != asked["ts"]
    await workspace.said(f"Withdrawn, and corrected as cluster-{YEAR}-3: ")
    assert len(list_dms(workspace.slack, "U0GP")) == before + 1
    await workspace.slack.press("U0GP", workspace.slack.dm_channel("U0GP"), corrected["ts"], "vote.for")
    await workspace.told("U0GP", "Vote recorded: A second clinic")


async def test_each_member_gets_one_new_card_for_a_corrected_confidential_decision(workspace):
    await opens(workspace, CHANNEL, confidential="It names staff.")
    asked = await workspace.told("U0GP", f"Confidential: It names staff · cluster-{YEAR}-2")
    before = len(list_dms(workspace.slack, "U0GP"))
    await workspace.slack.press("U0LEAD", CHANNEL, (await card_of(workspace, 2))["ts"], "decision.needed")
    await workspace.slack.press_view("U0LEAD", "decision.change")
    await workspace.slack.press_view("U0LEAD", "decision.correct")
    await workspace.fill_in("U0LEAD", text="That we open a clinic in May.")
    corrected = await workspace.told("U0GP", f"Confidential: It names staff · cluster-{YEAR}-3")
    assert corrected["ts"] != asked["ts"]
    assert "That we open a clinic in May." in await workspace.open_message("U0GP", corrected)
    await card_of(workspace, 3)
    assert len(list_dms(workspace.slack, "U0GP")) == before + 1
