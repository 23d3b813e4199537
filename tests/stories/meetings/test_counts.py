"""The secretary enters a show of hands as three numbers."""

from datetime import timedelta

from tests.stories.meetings.helpers.late_show_of_hands import MOTION, record_without_closing, start_late
from tests.support.stories.meetings.running import GP, workspace
from tests.support.stories.workspace import shown

__all__ = ["workspace"]


async def test_a_late_count_gives_its_result_and_is_objected_to(workspace):
    secretary = await start_late(workspace, timedelta(days=2))
    await secretary.go_to("Winter pressures")
    assert "12 present can vote." in await secretary.put(MOTION, "hands")
    assert await secretary.count(11, 2) == "Check the numbers. They add up to 13, but only 12 can vote."
    assert not await secretary.count(9, 2, 1)
    assert "Carried and final\n9 for, 2 against, 1 abstention" in secretary.text

    await workspace.move(seconds=2 * 3600)  # An unfinished write-up's receipts come after two hours.
    receipt = shown(await workspace.told(GP, "Check how"))
    assert "You’re recorded as present for a show of hands. No names were taken." in receipt
    await workspace.answer(GP, "Check how", "vote.object")
    assert (await workspace.fill_in(GP, said="count")).errors == {}
    assert "That could change the result, so it is disputed." in shown(await workspace.said("says the count is wrong"))
    await workspace.answer(GP, "You said the count is wrong", "vote.object")
    assert (await workspace.fill_in(GP, said="nothing")).errors == {}
    await workspace.said("now says the record is correct")
    await workspace.answer(GP, "Check how", "vote.object")
    assert (await workspace.fill_in(GP, said="absent")).errors == {}
    await secretary.press("meeting.close")
    minutes = await secretary.submit(confirmed="yes")
    assert f"The attendance is disputed: @{GP} may have been absent." in minutes


async def test_the_form_that_was_chosen_stays_until_the_other_is_asked_for(workspace):
    secretary = await start_late(workspace, timedelta(days=2))
    await secretary.go_to("Winter pressures")
    await secretary.put(MOTION, "hands")
    await secretary.press("console.names")
    assert "12 for, 0 against" in await secretary.choose("most", "For")
    await secretary.press("console.numbers")
    assert secretary.field("most") is None
    assert await secretary.count(0) == "Enter how many voted."


async def test_counting_only_the_minority_is_caught_before_it_becomes_a_defeat(workspace):
    secretary = await start_late(workspace, timedelta(days=2))
    await secretary.go_to("Winter pressures")
    await secretary.put(MOTION, "hands")
    assert await secretary.count("", 1)
    assert not await secretary.count(0, 1)
    assert "11 people are not in this count" in secretary.text
    assert await secretary.count(0, 1) == "Correct the numbers, or confirm that the others did not vote."
    await secretary.choose("missing.0-1-0", ["They did not vote"])
    assert not await secretary.count(5, 1)
    assert ("6 people are not" in secretary.text, "11 people" in secretary.text) == (True, False)
    assert "Not carried\n5 for, 1 against (7 needed)" in await secretary.submit(
        **{"missing.5-1-0": ["They did not vote"]}
    )


async def test_numbers_and_names_survive_closing_the_screen_and_are_not_recorded_by_that(workspace):
    secretary = await start_late(workspace, timedelta(days=2))
    await secretary.go_to("Winter pressures")
    await secretary.put(MOTION, "hands")
    await secretary.choose("count.for", "8")
    await secretary.choose("count.against", "1")
    await secretary.open()
    assert [secretary.field(f"count.{side}")["element"]["initial_value"] for side in ("for", "against")] == ["8", "1"]

    await secretary.choose("most", "For")
    await secretary.choose("against", ["gp"])
    await workspace.slack.dismiss(secretary.user)
    assert "11 for, 1 against" in await secretary.open()
    assert secretary.submit_label == "Record votes"
    assert "Recorded: 11 for, 1 against" in await record_without_closing(secretary)
    assert "11 for" not in await secretary.press("console.recount")
