"""The secretary corrects a meeting that she wrote up. Spending needs 9 of the cluster's 12 members."""

import re
from datetime import timedelta

from tests.stories.meetings.helpers.correcting import confirm, write_up
from tests.stories.meetings.helpers.late_show_of_hands import start_late
from tests.support.stories.meetings.running import GP, LEAD, console, workspace
from tests.support.stories.workspace import shown

__all__ = ["workspace"]

NURSE = "U0NURSING"


async def test_someone_ticked_by_mistake_is_taken_out_of_the_count(workspace):
    secretary = await write_up(workspace)
    await workspace.told(NURSE, "Your vote: For")
    await secretary.press_row("Attendance")
    await secretary.choose("subject", "Nursing")
    assert await secretary.try_submit() == "Change an answer, or go back. The record already says this."
    preview = await secretary.submit(state="apologies")
    assert "If corrected: Not carried · 8 for, 3 against · £6,000\nCarys Llewellyn must confirm this." in preview

    minutes = await confirm(workspace, secretary)

    assert f"Apologies: @{NURSE}" in minutes
    assert "NOT CARRIED (8 for, 3 against; 9 required)" in minutes
    assert "Not carried.\nDo not spend." in shown(await workspace.said("Decision corrected"))
    await workspace.told(NURSE, "Margaret Osei sent apologies, and was never there.")
    await workspace.told(NURSE, "no longer count you in any vote")


async def test_the_chair_confirms_from_her_list_of_tasks(workspace):
    secretary, chair = await write_up(workspace), console(workspace)
    await secretary.press_row("How something was decided")
    await secretary.submit(against=["gp", "dental", "pharmacy", "nursing"])
    await secretary.submit(reason="A slip.")
    await workspace.slack.command(LEAD, chair.channel, "/quorate duties")
    tasks = await workspace.shown_privately(LEAD, "Your tasks")
    row = next(block for block in tasks["blocks"] if "That we spend £6,000 on flu clinics" in str(block))
    await workspace.slack.press(LEAD, chair.channel, tasks["ts"], "task.open", block_id=row["block_id"])
    assert "If corrected: Not carried" in await chair.press("correct.open")
    assert "Your answer is recorded." in await chair.press("correct.confirm")
    await workspace.said("Decision corrected")


async def test_an_objection_is_accepted_with_one_tap(workspace):
    secretary = await write_up(workspace)
    await workspace.answer(NURSE, "Check how", "vote.object")
    assert (await workspace.fill_in(NURSE, claim="abstain")).errors == {}
    await secretary.press_row("Who was in the chair")
    await secretary.press("correct.back")
    assert "On record: Disputed" in await secretary.press_row("Margaret Osei says that they abstained.")
    minutes = await confirm(workspace, secretary, is_disputed=True)
    assert "NOT CARRIED (8 for, 3 against, 1 abstention; 9 required)" in minutes


async def test_the_minutes_leave_out_a_motion_that_was_never_put(workspace):
    secretary = await write_up(workspace)
    await secretary.press_row("How something was decided")
    await secretary.submit(how="not-put")
    assert "£6,000" not in await confirm(workspace, secretary)
    assert "That we spend £6,000" in shown(await workspace.told(LEAD, "This was not put to the meeting."))


async def test_the_minutes_gain_an_interest_and_lose_it_again(workspace):
    secretary = await write_up(workspace)
    interest = {"member": GP, "item": "Winter", "ruling": "Took part"}
    await secretary.press_row("An interest")
    await secretary.submit(**interest, kind="Personal", nature="His stepson is a nurse")
    minutes = await secretary.submit(reason="It was missed.")
    assert re.search(rf"@{GP} declared [^.]+“His stepson is a nurse”\), and took part in the item\.", minutes)
    await secretary.press("correct.open")
    await secretary.press_row("An interest")
    await secretary.submit(**interest | {"ruling": "No interest"})
    minutes = await secretary.submit(reason="That was another meeting.")
    assert ("No interests were declared." in minutes, "stepson" in minutes) == (True, False)


async def test_a_cost_and_a_count_are_corrected_together(workspace):
    secretary = await write_up(workspace)
    await secretary.press_row("wording or cost")
    await secretary.submit(text="That we spend £600 on flu clinics.", amount="600")
    await workspace.slack.press_view(secretary.user, "menu", find_more(secretary, "How something was decided"))
    await secretary.choose("how", "numbers")
    assert "only 12" in await secretary.try_submit(**{"for": "11", "against": "2"})
    await secretary.submit(**{"for": "10"})
    assert "RESOLVED (10 for, 2 against): That we spend £600 on flu clinics." in await confirm(workspace, secretary)


async def test_a_proposer_and_seconder_are_added_afterwards(workspace):
    secretary = await write_up(workspace)
    await secretary.press_row("A proposer or seconder")
    await secretary.submit(proposer="Huw Bevan", seconders=["Anita Desai"])
    assert re.search("Proposed by Huw Bevan.*Anita Desai", await secretary.submit(reason="They were missed."))


async def test_a_cost_that_was_not_stated_and_the_venue_are_added_afterwards(workspace):
    secretary = await start_late(workspace, timedelta(days=2))
    await secretary.go_to("Winter pressures")
    result = await secretary.submit(next="agreed", text="That scales be bought.", amount="Not stated")
    assert "Carried, but no spending is authorised" in result
    await secretary.press("meeting.close")
    await secretary.submit(confirmed="yes")
    await workspace.told(NURSE, "no spending is authorised")
    await secretary.press("correct.open")
    await secretary.press("minutes.notes")
    await secretary.submit(place="Village hall")
    await workspace.slack.command(secretary.user, secretary.channel, "/quorate minutes")
    assert "Village hall" in secretary.text
    await secretary.press("correct.open")
    await secretary.press_row("wording or cost")
    assert secretary.field("amount")["element"]["initial_value"] == "Cost not stated"
    preview = await secretary.submit(amount="900")
    assert "· Cost not stated\nIf corrected:" in preview
    assert "It was:" not in preview
    minutes = await confirm(workspace, secretary)
    assert "Total cost: £900." in minutes
    assert "not stated" not in minutes


def find_more(screen, label):
    (menu,) = next(block for block in screen.view["blocks"] if block["block_id"].startswith("more"))["elements"]
    return next(option["value"] for option in menu["options"] if option["text"]["text"] == label)


async def test_a_recorded_vote_is_ticked_with_its_names_and_unticked_by_a_correction(workspace):
    secretary = await start_late(workspace, timedelta(days=2))
    await secretary.go_to("Winter pressures")
    await secretary.put("That we run flu clinics.", "hands")
    await secretary.choose("most", "For")
    await secretary.choose("recorded", ["This was a recorded vote"])
    await secretary.submit(against=["gp"])
    await secretary.press("meeting.close")
    assert "This was a recorded vote. For: " in await secretary.submit(confirmed="yes")
    await secretary.press("correct.open")
    await secretary.press_row("Whether it was a recorded vote")
    assert await secretary.try_submit() == "Change an answer, or go back. The record already says this."
    assert "Only the committee will see how each member voted." in await secretary.submit(recorded="no")
    await secretary.submit(reason="No one asked for one.")
    while secretary.view:
        await workspace.slack.close(secretary.user)
    await workspace.slack.command(secretary.user, secretary.channel, "/quorate minutes")
    assert (f"Against: @{GP}" in secretary.text, "recorded vote" in secretary.text) == (True, False)
