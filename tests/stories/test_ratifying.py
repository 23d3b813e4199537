"""After a meeting that no one ran in Quorate, the Chair says what became of a decision that awaits ratification."""

from datetime import timedelta

import pytest

from bot.views.components.blocks import button
from tests.support.simulated import list_dms
from tests.support.storage.looking import list_open_decisions
from tests.support.stories.forms import list_fields, read_page, read_store, submit, wait_for_confirmation
from tests.support.stories.meetings.running import console
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, shown

LEAD = "U0LEAD"
QUESTION = "Did the meeting on 17 Dec go ahead?"
PRESENT = ["lead", "gp", "pharmacy", "dental", "optometry", "nursing", "ahp", "medicines", "third-sector"]


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as opened:
        (opened.decision,) = await list_open_decisions(opened.demo.bot.store)
        for voter in ("U0DENTAL", "U0OPTOMETRY", "U0AHP", "U0THIRDSECTOR", "U0MENTALHEALTH"):
            await opened.tap(voter, "vote.for")
        await opened.move(moment=next(moment for moment in await opened.moments() if moment.endswith(":close")))
        await opened.answer("U0SIGNATORY", "Signature needed", "signature.sign")
        await opened.said("subject to ratification on Thu 17 Dec")
        await opened.move(to=(await opened.moments("label"))["To the next meeting (cluster)"], settle=True)
        await opened.advance(timedelta(days=1))
        await opened.told(LEAD, QUESTION)
        yield opened


async def read_ratification(workspace):
    return await read_store(workspace, lambda tx: tx.ratification(workspace.decision.id))


async def test_a_meeting_that_did_not_go_ahead_is_cancelled_and_the_decision_still_awaits_ratification(workspace):
    prompt = await workspace.told(LEAD, QUESTION)
    await workspace.answer(LEAD, QUESTION, "meeting.stand-down")
    assert (await submit(workspace, LEAD, reason="The hall was flooded.")).result == "clear"
    await wait_for_confirmation(workspace, LEAD, "Meeting cancelled.")
    await workspace.said("The hall was flooded.")
    settled = await workspace.told(LEAD, "Ratification has moved to a later meeting.")
    await workspace.until(
        lambda: any(
            sent["ts"] == prompt["ts"] and QUESTION not in shown(sent) for sent in list_dms(workspace.slack, LEAD)
        ),
        "the prompt to be edited",
    )
    assert workspace.slack.actions(settled) == []
    assert await read_ratification(workspace) is None
    result = await workspace.said("subject to ratification on Thu 11 Feb")
    assert "Carried, not yet final" in shown(result)
    assert "17 Dec" not in shown(result)


async def test_the_secretarys_home_leads_to_the_same_form(workspace):
    slack, secretary = workspace.slack, "U0SECRETARY"
    rows = (block for block in (await slack.home(secretary))["blocks"] if QUESTION in str(block))
    row = next(block for block in rows if "Rhydfelin Cluster" in str(block))  # The planning group met that day too.
    assert f"1 decision to ratify: {workspace.decision.title}" in str(row)
    await slack.press_view(secretary, "task.open", block_id=row["block_id"], home=True)
    assert "Record outcome" in str(slack.view(secretary)["blocks"])
    await slack.press_view(secretary, "ratification.record")
    assert not list_fields(workspace, secretary)["present"].get("optional")
    (outcome,) = (name for name in list_fields(workspace, secretary) if name.startswith("outcome."))
    await submit(workspace, secretary, present=PRESENT, **{outcome: "votes"})
    assert "Not saved yet." in read_page(workspace, secretary)
    await submit(workspace, secretary)
    assert (await read_ratification(workspace)).recorded_by == secretary


@pytest.mark.parametrize("route", ["prompt", "home", "command"])
async def test_every_entry_point_stores_the_same_outcome(workspace, route):
    slack = workspace.slack
    if route == "prompt":
        await workspace.answer(LEAD, QUESTION, "ratification.record")
    elif route == "home":
        blocks = (await slack.home(LEAD))["blocks"]
        assert "ratification.record" not in str(blocks)  # The meeting has one row, whatever it was to ratify.
        row = next(block for block in blocks if QUESTION in str(block) and "Rhydfelin Cluster" in str(block))
        await slack.press_view(LEAD, "task.open", block_id=row["block_id"], home=True)
        await slack.press_view(LEAD, "ratification.record")
    else:
        await slack.command(LEAD, CHANNEL, "/quorate ratify")
    (outcome,) = (name for name in list_fields(workspace, LEAD) if name.startswith("outcome."))
    assert (await submit(workspace, LEAD, present=PRESENT, **{outcome: "consensus"})).result == "clear"
    ratification = await read_ratification(workspace)
    assert (ratification.ratified, ratification.recorded_by) == (True, LEAD)
    await workspace.said("Carried and final")
    await slack.command(LEAD, CHANNEL, "/quorate ratify")
    await workspace.shown_privately(LEAD, "No ratification is waiting for you to record.")


async def test_the_secretarys_full_list_asks_for_the_outcome_once(workspace):
    await workspace.slack.command("U0SECRETARY", CHANNEL, "/quorate todo")
    tasks = str((await workspace.shown_privately("U0SECRETARY", "Your tasks"))["blocks"])
    assert (tasks.count(QUESTION), tasks.count("For ratification on 17 Dec")) == (1, 0)


@pytest.mark.parametrize(("form", "reply"), [("current", "No"), ("earlier", "Yes")])
async def test_eight_in_favour_are_not_recorded_until_the_chair_says_whether_they_voted(workspace, form, reply):
    screen, suffix = console(workspace), f".{workspace.decision.id}" if form == "current" else ""
    await workspace.answer(LEAD, QUESTION, "ratification.record")
    if form == "current":
        await screen.submit(present=PRESENT[:8], **{f"outcome{suffix}": "votes"})
    else:
        screen.show_earlier_page(button("ratification.ratified", "Ratified", workspace.decision.id))
        await screen.press("ratification.ratified")
        await screen.choose("present", PRESENT[:8])
    assert "Everyone present is in favour, but a vote needs 9. Was this agreed by consensus?" in await screen.submit()
    assert await read_ratification(workspace) is None
    await screen.submit(**{f"was_consensus{suffix}": reply})
    answer = await read_ratification(workspace)
    assert (answer.ratified, answer.vote.voted, len(answer.vote.present)) == (reply == "Yes", reply == "No", 8)
