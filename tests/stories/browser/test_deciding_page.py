"""A vote by phone, views and an urgent decision, as people see them on the page."""

from tests.stories.deciding.talks import GENERAL, opens, talks
from tests.support.stories.text_window import expect
from tests.support.stories.window import PICTURES
from tests.support.stories.years import YEAR

MESSAGES = "Quorate – Messages"
REF = f"cluster-{YEAR}-1"


async def test_the_secretary_takes_a_vote_down_its_member_objects_and_the_lead_decides_urgently(demo, visit):
    PICTURES.mkdir(exist_ok=True)
    window = await visit("U0SECRETARY")
    await window.tap(window.card(REF), "decision.needed")
    await expect(window.dialog).to_contain_text("Vote details")
    await window.picture("deciding-needed")
    await window.tap(window.dialog, "vote.record")
    await expect(window.field("evidence")).to_be_visible()
    await window.fill(seat="Dental", choice="For", received="By phone", evidence="Phoned at ten, I took the call.")
    await window.picture("deciding-record-form")
    await window.send()
    await window.sees("The member has a receipt")
    await window.picture("deciding-recorded")
    await window.sees("received by phone", "recorded a vote from")
    await window.picture("deciding-posted")
    await window.become("Huw Bevan")
    await window.go(MESSAGES)
    receipt = await window.sees(REF, "recorded your vote as")
    await window.picture("deciding-receipt")
    await window.tap(receipt, "vote.object")
    await window.fill(claim="I did not vote", words="I did not call.")
    await window.picture("deciding-object-form")
    await window.send()
    await window.sees("recorded for you is incorrect")
    await window.picture("deciding-objected")
    await window.become("Carys Llewellyn")
    await window.go("cluster")
    await window.type("/quorate urgent")
    await expect(window.field("reason")).to_be_visible()
    await window.fill(title="A new freezer", text="That we buy a freezer.", amount="900")
    await window.fill(reason="The vaccines are thawing.")
    await window.picture("deciding-urgent-form")
    await window.send()
    await expect(window.dialog).to_contain_text("Decide this without a vote?")
    await window.send()
    await window.sees("Members have been told")
    await window.become("Huw Bevan")
    await window.go(MESSAGES)
    await window.sees("Chair’s action taken", "The vaccines are thawing.")
    await window.picture("deciding-urgent-told")
    await window.type("/quorate votes")
    await window.picture("deciding-votes")


async def test_the_secretary_records_an_emailed_interest(demo, visit):
    window = await visit("U0SECRETARY")
    await window.tap(window.card(REF), "decision.needed")
    await window.tap(window.dialog, "conflict.record")
    await expect(window.field("nature")).to_be_visible()
    await window.fill(member="Dental", nature="His brother runs the clinic.")
    await window.send()
    await window.sees("Interest recorded")
    await window.become("Huw Bevan")
    await window.go(MESSAGES)
    await window.sees("recorded that you declared an interest", "His brother runs the clinic.")


async def test_agreement_is_sought_on_the_card_and_the_lead_moves_on_to_the_vote(demo, visit):
    await talks(demo)
    await opens(demo, GENERAL)
    window = await visit("U0GP", GENERAL)
    window.number = 10
    await window.sees(f"talks-{YEAR}-1", "0 of 12 have responded")
    card = window.card(f"talks-{YEAR}-1")
    await window.picture("deciding-agreement")
    await window.tap(card, "consensus.agree")
    await expect(card).to_contain_text("1 of 12 has responded")
    await window.become("Huw Bevan")
    await window.tap(card, "consensus.concern")
    await window.fill(words="Who will staff it?")
    await window.picture("deciding-concern-form")
    await window.send()
    await window.sees("Response recorded")
    await expect(card).to_contain_text("1 concern raised")
    await window.picture("deciding-concern-on-card")
    await window.become("Carys Llewellyn")
    await window.go(MESSAGES)
    raised = await window.sees("has raised a concern")
    await window.picture("deciding-concern-raised")
    await window.tap(raised, "consensus.vote")
    await window.confirm()
    await window.sees("This has moved to a vote")
    await window.sees("no longer needs a response")
    await window.picture("deciding-vote-asked")
