"""What people type under a card is no vote: they are shown its buttons."""

from tests.stories.deciding.talks import answered, opens, page, workspace
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.years import YEAR

__all__ = ["workspace"]


async def test_agree_typed_in_the_thread_brings_the_real_buttons_and_is_no_vote(workspace):
    await workspace.slack.say("U0DENTAL", CHANNEL, "Cytuno!", thread_ts=workspace.card("U0DENTAL")["ts"])
    await workspace.slack.say("U0FINANCE", CHANNEL, "+1", thread_ts=workspace.card("U0FINANCE")["ts"])
    await workspace.answer("U0DENTAL", "Your message is not a vote", "vote.for")
    await workspace.told("U0DENTAL", "Vote recorded")
    await workspace.card_says("6 of 12 have voted")
    assert list_dms(workspace.slack, "U0FINANCE") == []
    await workspace.slack.say("U0MENTALHEALTH", CHANNEL, "I vote against")
    await workspace.answer("U0MENTALHEALTH", "Your message is not a vote", "vote.against")


async def test_a_signed_agreement_brings_the_buttons_and_an_ordinary_sentence_does_not(workspace):
    await workspace.slack.say("U0MENTALHEALTH", CHANNEL, "Agreed, see you there")
    await workspace.slack.say("U0DENTAL", CHANNEL, "Agreed - Huw")
    await workspace.slack.say("U0AHP", CHANNEL, "Yes, Tomos")
    for user in ("U0DENTAL", "U0AHP"):
        assert "vote.for" in workspace.slack.actions(await workspace.told(user, "Your message is not a vote"))
    assert "not a vote" not in str(list_dms(workspace.slack, "U0MENTALHEALTH"))


async def test_who_types_is_shown_the_card_with_its_buttons_or_that_nothing_is_asked(workspace):
    await workspace.slack.command("U0DENTAL", CHANNEL, "/quorate vote")
    shown = answered(workspace, "U0DENTAL", CHANNEL, "5 of 12 have voted")
    await workspace.slack.press("U0DENTAL", CHANNEL, shown["ts"], "vote.abstain")
    await workspace.told("U0DENTAL", "You abstained.")
    await workspace.slack.command("U0LEAD", CHANNEL, f"/quorate casting cluster-{YEAR}-1")
    assert answered(workspace, "U0LEAD", CHANNEL, "is still open")
    await workspace.slack.command("U0LEAD", CHANNEL, f"/quorate agree cluster-{YEAR}-1")
    await workspace.told("U0LEAD", "This proposal isn’t at the consensus stage")
    await workspace.slack.command("U0LEAD", CHANNEL, f"/quorate withdraw cluster-{YEAR}-77")
    assert answered(workspace, "U0LEAD", CHANNEL, f"No decision here has the reference “cluster-{YEAR}-77”")


async def test_where_several_decisions_could_be_meant_one_is_chosen_by_a_tap(workspace):
    await opens(workspace, CHANNEL)
    await workspace.until(lambda: len(workspace.cards()) == 2, "the second card")
    await workspace.slack.command("U0GP", CHANNEL, "/quorate vote")
    shown = answered(workspace, "U0GP", CHANNEL, "Choose a proposal.")
    labels = [one["text"]["text"] for block in shown["blocks"] for one in block.get("elements", ()) if "value" in one]
    assert [label.partition(":")[0] for label in labels] == [f"cluster-{YEAR}-2", f"cluster-{YEAR}-1"]
    second = shown["blocks"][-1]["block_id"]
    await workspace.slack.press("U0GP", CHANNEL, shown["ts"], "decision.chosen", block_id=second)
    assert "5 of 12 have voted" in workspace.slack.messages(CHANNEL, "U0GP")[-1]["text"]
    await workspace.slack.command("U0LEAD", CHANNEL, "/quorate withdraw")
    shown = answered(workspace, "U0LEAD", CHANNEL, "Choose a proposal.")
    await workspace.slack.press("U0LEAD", CHANNEL, shown["ts"], "decision.chosen")
    assert f"cluster-{YEAR}-2" in page(workspace, "U0LEAD")


async def test_where_none_has_closed_what_is_open_is_one_tap_away(workspace):
    await workspace.slack.command("U0GP", CHANNEL, "/quorate explain")
    shown = answered(workspace, "U0GP", CHANNEL, "No vote has closed here yet")
    await workspace.slack.press("U0GP", CHANNEL, shown["ts"], "decision.needed")
    assert f"cluster-{YEAR}-1" in page(workspace, "U0GP")


async def test_who_has_voted_is_offered_no_cover_for_that_vote(workspace):
    await workspace.tap("U0DENTAL", "away.open")
    assert "Who will cover for you?" in page(workspace, "U0DENTAL")
    await workspace.slack.close("U0DENTAL")
    await workspace.tap("U0DENTAL", "vote.for")
    await workspace.tap("U0DENTAL", "away.open")
    assert "Who will cover for you?" not in page(workspace, "U0DENTAL")
