"""A vote on a ratification in Run meeting. Spending needs 9 of the cluster's 12 members (clause 3.2.4)."""

import pytest

from bot.services.participants.decision_roles import is_agreed
from tests.support.storage.looking import list_open_decisions
from tests.support.stories.forms import read_store
from tests.support.stories.meetings.console import at_start
from tests.support.stories.meetings.running import GP, console, workspace

__all__ = ["workspace"]


@pytest.fixture
async def chair(workspace):
    return await open_ratification(workspace)


async def open_ratification(workspace, *present):
    (workspace.decision,) = await list_open_decisions(workspace.demo.bot.store)
    for user in ("U0PHARMACY", "U0OPTOMETRY", "U0NURSING", "U0AHP", "U0MENTALHEALTH", "U0MEDICINES", "U0THIRDSECTOR"):
        await workspace.tap(user, "vote.for")
    await at_start(workspace)
    screen = console(workspace)
    await screen.start(*present)
    await screen.open_business()
    assert "£12,500" in await screen.go_to("For ratification")
    assert "initial_option" not in screen.field("ratification")["element"]
    screen.taps = 0
    return screen


async def read_answer(workspace):
    return await read_store(workspace, lambda tx: tx.ratification(workspace.decision.id))


def was_motion_agreed(tx, meeting):
    (tabled,) = tx.tabled_at(meeting)
    return is_agreed(tx, tx.decision(tabled.decision), tabled)


async def test_a_contested_ratification_names_each_side_and_sends_receipts(workspace, chair):
    await chair.choose("ratification", "Take a vote")
    assert "initial_option" not in chair.field("most")["element"]
    await chair.choose("most", "For")
    assert "11 for, 1 against" in await chair.choose("against", ["gp"])
    assert "Recorded as ratified" in await chair.submit()
    assert chair.taps == 5
    answer = await read_answer(workspace)
    assert (answer.ratified, answer.vote.against, answer.vote.not_voting) == (True, ("gp",), ())
    await workspace.move(seconds=2 * 3600)  # The meeting is still open, so its messages come after two hours.
    await workspace.told(GP, "voting against. The decision was ratified")


async def test_a_vote_that_falls_short_is_recorded_as_a_refusal_with_its_votes(workspace, chair):
    await chair.choose("ratification", "Take a vote")
    await chair.choose("most", "For")
    await chair.choose("against", ["gp", "dental", "pharmacy"])
    await chair.choose("none", ["nursing"])
    error = await chair.try_submit()
    assert "not enough to ratify" in error
    assert "If it was deferred, choose “Defer this item” from the menu." in error
    assert await read_answer(workspace) is None
    assert "8 for, 3 against" in await chair.choose("ratification", "Not ratified")
    await chair.choose("none", [])
    assert "enough to ratify" in await chair.try_submit()
    await chair.choose("none", ["nursing"])
    assert "Recorded as not ratified" in await chair.submit()
    await chair.close_meeting(confirmed="yes")
    assert "NOT RATIFIED (8 for, 3 against)" in chair.text
    await workspace.told(GP, "voting against. The decision was not ratified")
    await workspace.told("U0AHP", "voting to ratify. The decision was not ratified")
    await workspace.told("U0NURSING", "present but not voting")


@pytest.mark.parametrize(("outcome", "ratified"), [("Ratified without a count", True), ("Not ratified", False)])
async def test_an_outcome_without_a_vote_takes_two_taps_and_records_no_votes(workspace, chair, outcome, ratified):
    await chair.submit(ratification=outcome)
    answer = await read_answer(workspace)
    assert (chair.taps, answer.ratified, answer.vote.voted, answer.vote.against) == (2, ratified, False, ())


@pytest.mark.parametrize(
    ("reply", "ratification", "motion"),
    [
        ("Yes", "RESOLVED: to ratify", "RESOLVED: That each"),
        ("No", "NOT RATIFIED (6 for, 0 against)", "NOT CARRIED (6 for, 0 against; 7 required)"),
    ],
)
async def test_the_same_hands_give_a_ratification_and_a_motion_the_same_result(workspace, reply, ratification, motion):
    question = "Everyone present is in favour, but a vote needs {}. Was this agreed by consensus?"
    chair = await open_ratification(workspace, "lead", "gp", "pharmacy", "dental", "optometry", "nursing")
    await chair.choose("ratification", "Take a vote")
    assert question.format(9) in await chair.submit(most="For")
    assert "initial_option" not in chair.field("was_consensus")["element"]
    assert await read_answer(workspace) is None
    await chair.submit(was_consensus=reply)
    await chair.go_to("Winter pressures")
    await chair.put("That each practice holds one flu clinic.", "hands")
    assert question.format(7) in await chair.submit(most="For")
    await chair.submit(was_consensus=reply)
    minutes = await chair.close_meeting(confirmed="yes")
    assert ratification in minutes
    assert motion in minutes
    answer, is_consensus = await read_answer(workspace), reply == "Yes"
    assert (answer.vote.voted, answer.vote.against) == (not is_consensus, ())
    assert await read_store(workspace, lambda tx: was_motion_agreed(tx, answer.meeting)) is is_consensus


@pytest.mark.parametrize("is_written_up", [False, True])
async def test_a_mistaken_answer_is_changed_where_it_was_entered(workspace, chair, is_written_up):
    if is_written_up:
        await workspace.move(seconds=2 * 24 * 3600)
    await chair.submit(ratification="Ratified without a count")
    if is_written_up:
        chair.uses_agenda = True
        await chair.press("console.rows")
    chair.taps = 0
    await chair.press("correct.entry")
    await chair.choose("how", "A vote was taken")
    assert "Entry changed." in await chair.submit(against=["gp"])
    assert chair.taps <= 6
    chair.uses_agenda = False
    await chair.go_item_by_item()
    minutes = await chair.close_meeting(confirmed="yes")
    assert "RESOLVED (11 for, 1 against): to ratify" in minutes
    assert "There had been a vote on this between meetings (9 for, 1 against)." in minutes
    assert "corrected" not in minutes.lower()


@pytest.mark.parametrize(
    ("how", "result"), [("Ratified without a count", "Ratified"), ("Not reached", "Carried, subject")]
)
async def test_the_preview_of_a_changed_answer_says_whether_it_is_ratified(workspace, chair, how, result):
    await chair.submit(ratification="Not ratified")
    await workspace.move(seconds=1, settle=True)
    await chair.press("correct.entry")
    preview = await chair.submit(how=how)
    assert f"If corrected: {result}" in preview
    assert how in preview


@pytest.mark.parametrize("is_written_up", [False, True])
async def test_a_waiting_correction_can_be_withdrawn_before_the_meeting_closes(workspace, chair, is_written_up):
    await workspace.move(seconds=2 * 24 * 3600 if is_written_up else 0)
    await chair.submit(ratification="Not ratified")
    await workspace.move(seconds=1, settle=True)
    if is_written_up:
        chair.uses_agenda = True
        await chair.press("console.rows")
    await chair.press("correct.entry")
    await chair.submit(how="Ratified without a count")
    assert "once they are confirmed" in await chair.submit(reason="I misheard.")
    assert "Corrections to be confirmed" in await chair.press("correct.open")
    assert "That correction will not be made." in await chair.press("correct.drop")
