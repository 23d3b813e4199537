"""Deciding in full, as people live it: agreement first, urgency, votes by phone, typed words, a casting vote."""

from datetime import datetime, timedelta

from tests.stories.deciding.talks import GENERAL, SEATS, answered, general_card, opens, page, talks, workspace
from tests.support.simulated import list_dms
from tests.support.stories.forms import read_page, wait_for_confirmation
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.workspace import shown as as_shown
from tests.support.stories.years import YEAR

__all__ = ["workspace"]


async def test_a_vote_received_by_phone_is_posted_receipted_and_voided_by_its_member(workspace):
    await workspace.slack.command("U0SECRETARY", CHANNEL, "/quorate record")
    facts = {"seat": "dental", "choice": "for", "received": "phone"}
    assert (await workspace.fill_in("U0SECRETARY", **facts)).errors == {
        "evidence": "Please complete this required field."
    }
    await workspace.fill_in("U0SECRETARY", **facts, evidence="Phoned at ten, took the call myself")
    await workspace.shown_privately("U0SECRETARY", "The member has a receipt")
    posted = await workspace.said("recorded a vote from")
    assert "For" not in posted["text"].split()
    receipt = await workspace.told("U0DENTAL", "recorded your vote as")
    assert "Phoned at ten" in as_shown(receipt)
    await workspace.card_says("6 of 12 have voted")
    await workspace.answer("U0DENTAL", "recorded your vote as", "vote.object")
    await workspace.fill_in("U0DENTAL", claim="none", words="I did not call.")
    assert "I did not call." in as_shown(await workspace.said("recorded for them is incorrect"))
    await workspace.card_says("5 of 12 have voted")
    await workspace.answer("U0DENTAL", "recorded for you is incorrect", "vote.against")
    await workspace.card_says("6 of 12 have voted")
    await workspace.slack.command("U0DENTAL", CHANNEL, "/quorate votes")
    shown = answered(workspace, "U0DENTAL", CHANNEL, "Your votes")
    assert "Does not count: you said it is incorrect." in as_shown(shown)


async def test_the_lead_decides_urgently_and_every_member_is_told_why_at_once(workspace):
    await workspace.slack.command("U0GP", CHANNEL, "/quorate urgent")
    assert "3.2.8" in page(workspace, "U0GP")
    await workspace.slack.command("U0LEAD", CHANNEL, "/quorate urgent")
    facts = {"title": "A new freezer", "text": "That we buy a freezer.", "amount": "900"}
    await workspace.fill_in("U0LEAD", **facts, reason="The vaccines are thawing.")
    outcome = await workspace.fill_in("U0LEAD")
    assert outcome.result == "clear", outcome
    await wait_for_confirmation(workspace, "U0LEAD", "Members have been told")
    for member in set(SEATS.values()) - {"U0LEAD"}:
        told = await workspace.told(member, "Chair’s action taken")
        assert "The vaccines are thawing." in told["text"]
    await workspace.told("U0SIGNATORY", "Signature needed urgently")


async def test_a_withdrawn_proposal_opens_again_with_everything_filled_in(workspace):
    await workspace.slack.command("U0LEAD", CHANNEL, "/quorate withdraw")
    await workspace.fill_in("U0LEAD", reason="We need another week.")
    await workspace.said("has withdrawn")
    await workspace.told("U0GP", "We need another week.")
    await workspace.slack.command("U0LEAD", CHANNEL, f"/quorate again cluster-{YEAR}-1")
    assert "wound" in page(workspace, "U0LEAD").lower()
    now = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
    day = (now + timedelta(days=5)).date().isoformat()
    assert (await workspace.fill_in("U0LEAD", date=day, time="17:00")).result == "clear"
    await workspace.until(lambda: len(workspace.cards()) == 2, "the new card")


async def test_what_hides_its_money_is_carried_by_seven_no_more_once_a_member_says_so(workspace):
    await opens(workspace, CHANNEL)
    card = await workspace.until(lambda: next(iter(workspace.cards()[1:]), None), "the new card")
    for voter in ("U0LEAD", "U0GP", "U0PHARMACY", "U0NURSING", "U0AHP", "U0MEDICINES", "U0THIRDSECTOR"):
        await workspace.slack.press(voter, CHANNEL, card["ts"], "vote.for")
    await workspace.slack.press("U0DENTAL", CHANNEL, card["ts"], "decision.needed")
    await workspace.slack.press_view("U0DENTAL", "money.say")
    assert "three quarters of the members" in page(workspace, "U0DENTAL")
    await workspace.fill_in("U0DENTAL", reason="The clinic pays rent.")
    said = await workspace.said("says this involves spending.")
    assert "The clinic pays rent." in said["text"]
    assert "At least 9 of 12" in said["text"]
    told = await workspace.told("U0GP", "says this involves spending.")
    assert "You voted For" in as_shown(told)
    assert "You voted" not in told["text"]
    assert workspace.slack.actions(told)[:3] == ["vote.for", "vote.against", "vote.abstain"]
    moments = await workspace.moments()
    await workspace.move(to=max(at for name, at in moments.items() if name.endswith(":close")))
    result = await workspace.said("7 for, 0 against (9 needed)")
    assert "Not carried" in result["text"]
    assert not any("signature.sign" in workspace.slack.actions(m) for m in list_dms(workspace.slack, "U0SIGNATORY"))


async def test_whoever_said_that_it_commits_money_takes_that_back_where_it_was_said(workspace):
    await opens(workspace, CHANNEL)
    card = await workspace.until(lambda: next(iter(workspace.cards()[1:]), None), "the new card")
    await workspace.slack.press("U0DENTAL", CHANNEL, card["ts"], "decision.needed")
    await workspace.slack.press_view("U0DENTAL", "money.say")
    await workspace.fill_in("U0DENTAL", reason="The clinic pays rent.", amount="40,000")
    assert "Up to £40,000." in (await workspace.said("says this involves spending."))["text"]
    await workspace.slack.press("U0DENTAL", CHANNEL, card["ts"], "decision.needed")
    await workspace.slack.press_view("U0DENTAL", "money.back")
    await workspace.fill_in("U0DENTAL", reason="The landlord waives it.")
    said = await workspace.said("now says this involves no spending.")
    assert "The landlord waives it." in said["text"]
    assert "At least 7 of 12" in said["text"]


async def test_views_are_shared_and_are_no_vote(workspace):
    await workspace.slack.command("U0DENTAL", CHANNEL, f"/quorate views cluster-{YEAR}-1")
    await workspace.fill_in("U0DENTAL", words="Think of the parking.")
    await workspace.told("U0LEAD", "Think of the parking.")
    await workspace.tap("U0GP", "decision.needed")
    assert "Think of the parking." in page(workspace, "U0GP")
    assert "5 of 12" in workspace.card()["text"]


async def test_a_member_calls_a_vote_on_what_the_plan_agreed(demo, visit):
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await demo.slack.command("U0LEAD", CHANNEL, "/quorate open")
    facts = {"title": "Falls classes", "text": "That they continue.", "class": "planned", "amount": "900"}
    facts |= {"date": (now + timedelta(days=3)).date().isoformat(), "time": "17:00"}
    await demo.slack.press_view("U0LEAD", "open.class", "planned")
    await demo.until(lambda: "plan_line" in page(demo, "U0LEAD"), "the field for the plan's line")
    assert (await demo.fill_in("U0LEAD", **facts, plan_line="IMTP 4.2")).result == "clear"
    card = await demo.said("goes to the next meeting for ratification, without a vote")
    assert "Any member can call a vote until" in card["text"]
    assert "vote.for" not in str(card["blocks"])
    assert "quorate" not in card["text"]
    window = await visit("U0GP", CHANNEL)
    await window.tap(await window.sees("Falls classes", "Any member can call a vote"), "plan.call-vote")
    await window.confirm("Call a vote")
    await demo.said("has called a vote on this proposal")
    await demo.answer("U0DENTAL", "A vote has been called", "vote.for")
    card = await demo.said("1 of 12 has voted. Needs 9 in favour")
    assert "without a vote" not in card["text"]


async def test_the_command_asks_before_it_moves_to_a_vote(workspace):
    await talks(workspace)
    await opens(workspace, GENERAL)
    await general_card(workspace, "0 of 12 have responded")
    await workspace.slack.command("U0LEAD", GENERAL, "/quorate move-on")
    prompt = await workspace.shown_privately("U0LEAD", "Move to a vote?", GENERAL)
    await workspace.slack.command("U0GP", GENERAL, "/quorate agree")
    await general_card(workspace, "1 of 12 has responded")
    await workspace.slack.press("U0LEAD", GENERAL, prompt["ts"], "consensus.vote")
    await general_card(workspace, "has moved to a vote")


async def test_someone_who_responded_and_then_left_is_not_offered_another_response(workspace):
    slack = workspace.slack
    await talks(workspace)
    await opens(workspace, GENERAL)
    card = await general_card(workspace, "0 of 12 have responded")

    async def check_vote():
        await workspace.check_vote("U0GP", GENERAL, card["ts"])
        return str(slack.messages(GENERAL, "U0GP")[-1]["blocks"])

    await slack.press("U0GP", GENERAL, card["ts"], "consensus.agree")
    await workspace.told("U0GP", "You agreed.")
    assert "vote.change" in await check_vote()
    await slack.command("U0SECRETARY", GENERAL, "/quorate appoint")
    await workspace.fill_in("U0SECRETARY", what="leaves", place="seat:gp", person="U0GP", agreed="Her letter")
    await workspace.answer("U0LEAD", "U0GP", "handover.agree")
    assert "vote.change" not in await check_vote()


async def tie_after_seeking_agreement(workspace):
    await talks(workspace)
    await opens(workspace, GENERAL)
    card = await general_card(workspace, "0 of 12 have responded")
    await workspace.slack.press("U0GP", GENERAL, card["ts"], "consensus.agree")
    await workspace.told("U0GP", "You agreed.")
    await workspace.slack.command("U0DENTAL", GENERAL, "/quorate concern")
    await workspace.fill_in("U0DENTAL", words="Who will staff it?")
    await general_card(workspace, "2 of 12 have responded. Goes to a vote unless everyone agrees. 1 concern raised")
    await workspace.answer("U0LEAD", "has raised a concern", "consensus.vote")
    await general_card(workspace, "has moved to a vote")
    await general_card(workspace, "of 12 have voted")  # The card itself is edited after that notice.
    await workspace.answer("U0GP", "This has moved to a vote", "vote.for")
    for voter, choice in (
        ("U0LEAD", "for"),
        ("U0AHP", "for"),
        ("U0DENTAL", "against"),
        ("U0NURSING", "against"),
        ("U0MEDICINES", "against"),
    ):
        await workspace.slack.press(voter, GENERAL, card["ts"], f"vote.{choice}")
    await general_card(workspace, "6 of 12 have voted")
    moment = max((await workspace.moments()).items(), key=lambda one: one[1] if one[0].endswith(":close") else "")
    await workspace.move(moment=moment[0])


async def test_the_chair_declines_the_casting_vote_and_the_card_says_so(workspace):
    await tie_after_seeking_agreement(workspace)
    await workspace.answer("U0LEAD", "Casting vote needed", "casting.decline")
    await general_card(workspace, "Tied, so not carried")
    await general_card(workspace, "The Lead did not use the casting vote.")
    await workspace.told("U0LEAD", "The Lead did not use the casting vote.")


async def test_agreement_is_sought_first_and_after_a_tied_vote_the_chair_gives_the_casting_vote(workspace):
    await tie_after_seeking_agreement(workspace)
    await workspace.answer("U0LEAD", "Casting vote needed", "casting.for")
    result = await general_card(workspace, "Decided on the Lead’s casting vote")
    await workspace.answer("U0LEAD", "Confirm the result", "result.confirm")
    await workspace.fill_in("U0LEAD", note="All in order.")
    await workspace.slack.press("U0GP", GENERAL, result["ts"], "decision.explain")
    assert "Confirmed by Carys Llewellyn on 29 Nov: “All in order.”" in read_page(workspace, "U0GP")


async def test_a_conflict_that_nobody_ruled_on_holds_the_result_back_until_the_lead_rules(workspace):
    await workspace.tap("U0DENTAL", "conflict.declare")
    await workspace.fill_in("U0DENTAL", kind="financial", nature="My practice would rent the room out.")
    for voter in ("U0DENTAL", "U0OPTOMETRY", "U0AHP", "U0THIRDSECTOR", "U0MENTALHEALTH"):
        await workspace.tap(voter, "vote.for")
    await workspace.card_says("10 of 12 have voted")
    await workspace.told("U0LEAD", "Ruling needed")
    close = next(one for one in await workspace.moments() if one.endswith(":close"))
    await workspace.move(moment=close)
    result = await workspace.said("Carys Llewellyn to rule on Huw Bevan’s interest")
    assert result["text"].startswith("Result awaiting a ruling: ")

    def questions():
        return [m for m in list_dms(workspace.slack, "U0LEAD") if "My practice would rent" in as_shown(m)]

    await workspace.until(lambda: len(questions()) >= 2, "a question of its own")
    await workspace.until(
        lambda: all("the result depends on your ruling" in m["text"] for m in questions()), "the old one"
    )
    assert not any("signature.sign" in workspace.slack.actions(m) for m in list_dms(workspace.slack, "U0SIGNATORY"))
    first = questions()[0]
    await workspace.slack.press("U0LEAD", workspace.slack.dm_channel("U0LEAD"), first["ts"], "conflict.rule.take-part")
    await workspace.said("Outcome: Carried")
    await workspace.card_says("Carried, not yet final")
    await workspace.told("U0DENTAL", "You count in")
    await workspace.told("U0SIGNATORY", "Signature needed")
    await workspace.until(lambda: not any(map(workspace.slack.actions, questions())), "no button that is dead")


async def test_a_conflict_that_changes_nothing_asks_for_no_ruling_once_voting_has_closed(workspace):
    await workspace.tap("U0DENTAL", "conflict.declare")
    await workspace.fill_in("U0DENTAL", kind="financial", nature="My practice would rent the room out.")
    await workspace.answer("U0LEAD", "My practice would rent", "conflict.rule.speak")
    ruled = await workspace.told("U0LEAD", "You ruled that Huw can speak but not vote.")
    assert "conflict.rule.take-part" in workspace.slack.actions(ruled), "the ruling can be changed while voting is open"
    close = next(one for one in await workspace.moments() if one.endswith(":close"))
    await workspace.move(moment=close)
    await workspace.card_says("not quorate")
    await workspace.until(
        lambda: not any("conflict.rule." in str(m["blocks"]) for m in list_dms(workspace.slack, "U0LEAD")),
        "no button that is dead",
    )


async def test_nobody_is_told_of_a_tie_or_offered_to_confirm_where_nothing_is_asked_of_them(workspace):
    await workspace.move(moment=next(one for one in await workspace.moments() if one.endswith(":close")))
    await workspace.said("5 members voted (6 needed)")
    for user in ("U0GP", "U0LEAD"):
        await workspace.slack.command(user, CHANNEL, "/quorate casting")
        assert answered(workspace, user, CHANNEL, "Your rules don’t give anyone a casting vote")
        await workspace.slack.command(user, CHANNEL, "/quorate attest")
        assert answered(workspace, user, CHANNEL, "This result doesn’t need confirming")


async def test_a_vote_without_a_quorum_goes_on_the_next_agenda_by_one_tap_of_a_member(workspace):
    await workspace.move(moment=next(one for one in await workspace.moments() if one.endswith(":close")))
    result = await workspace.said("The proposal can go to the meeting on")
    assert workspace.slack.actions(result) == ["decision.explain", "agenda.bring"]
    await workspace.slack.press("U0GP", CHANNEL, result["ts"], "agenda.bring")
    assert answered(workspace, "U0GP", CHANNEL, "Added to the agenda for")
    await workspace.slack.press("U0DENTAL", CHANNEL, result["ts"], "decision.explain")
    await workspace.slack.press_view("U0DENTAL", "agenda.bring")
    assert "This is already on the agenda for" in page(workspace, "U0DENTAL")
