"""A saved note is replaced only by someone who saw it and changed it."""

import pytest

from tests.support.stories.meetings.running import GP, SECRETARY, begun, console, workspace

__all__ = ["workspace"]

JOINED = "Both versions were kept"
INTEREST = "Huw Bevan declared an interest in dental outreach."


async def note_interest_and_put_motion(workspace, note):
    await begun(workspace)
    screen = console(workspace, SECRETARY)
    await screen.open()
    await screen.go_to("Declarations of interest")
    for start in range(0, len(note), 3000):
        box = [block["block_id"] for block in screen.view["blocks"] if block["block_id"].startswith("notes.")][-1]
        await screen.choose(box, note[start : start + 3000])
    await screen.submit(interests="yes")
    interest = {"item": "Winter pressures", "kind": "personal", "nature": "His wife is a nurse."}
    await screen.submit(member="Huw Bevan", ruling="Took part", **interest)
    await screen.open()
    await screen.go_to("Winter pressures")
    await screen.submit(text="That each practice holds one flu clinic.")
    return screen


async def test_declarations_that_were_skipped_are_taken_before_a_motion_and_keep_their_note(workspace):
    screen = await note_interest_and_put_motion(workspace, INTEREST)
    assert screen.field("how") is None
    await screen.submit(interests="none")
    assert screen.title.endswith("Winter pressures")
    assert "That each practice holds one flu clinic." in screen.text
    assert "Carried" in await screen.submit(how="agreed")
    assert INTEREST in await console(workspace).close_meeting(confirmed="yes")


async def test_the_way_of_deciding_is_kept_through_the_declarations_for_that_motion_only(workspace):
    await begun(workspace)
    screen = console(workspace, SECRETARY)
    await screen.open()
    await screen.go_to("Winter pressures")
    await screen.submit(next="agreed", text="That more beds be opened.")
    await screen.submit(interests="yes")
    await screen.submit(member="Huw Bevan", ruling="Took part", item="Flu clinics", kind="personal", nature="A nurse.")
    await screen.submit(interests="none")
    assert "Carried" in await screen.submit()
    await screen.discuss()
    await screen.submit(text="That the rota be kept.")
    assert "initial_option" not in screen.field("how")["element"]


async def test_deferring_an_item_keeps_a_note_that_was_saved_while_the_form_was_open(workspace):
    await begun(workspace)
    chair, secretary = console(workspace), console(workspace, SECRETARY)
    await chair.go_to("Winter pressures")
    await chair.choose("notes", "Wait for May.")
    await chair.press("console.defer")
    await secretary.open()
    await secretary.choose("notes", "Wait for May.\nBeds are short.")
    await workspace.slack.close(SECRETARY)
    assert JOINED in await chair.submit(note="Wait for June.")
    minutes = await chair.close_meeting(confirmed="yes")
    assert minutes.index("Beds are short.") < minutes.index("Wait for June.")
    assert "Wait for May." not in minutes


async def test_two_people_who_edit_the_minutes_at_once_both_keep_their_notes(workspace):
    await begun(workspace)
    chair, secretary = console(workspace), console(workspace, SECRETARY)
    await chair.open_business()
    await chair.close_meeting(confirmed="yes")
    await chair.press("correct.open")
    await chair.press("minutes.notes")
    inputs = (block for block in chair.view["blocks"] if block["type"] == "input")
    first, second, *_ = (block["block_id"] for block in inputs if block["element"].get("multiline"))
    await workspace.slack.command(SECRETARY, secretary.channel, "/quorate minutes")
    await secretary.press("correct.open")
    await secretary.fill_in("minutes.notes", **{second: INTEREST})
    assert JOINED not in await chair.submit(**{first: "The Lead welcomed everyone."})
    await workspace.slack.command(chair.user, chair.channel, "/quorate minutes")
    assert chair.text.index("The Lead welcomed everyone.") < chair.text.index(INTEREST)


@pytest.mark.parametrize("way", ["submit", "redraw", "hide"])
async def test_the_second_person_to_edit_a_note_is_told_that_both_versions_were_kept(workspace, way):
    await begun(workspace)
    chair, secretary = console(workspace), console(workspace, SECRETARY)
    await chair.go_to("Winter pressures")
    await chair.choose("notes", "Wait for May.")
    assert JOINED not in await chair.choose("next", "note")
    await secretary.open()
    await secretary.choose("notes", "Wait for June.")
    await workspace.slack.close(SECRETARY)
    await chair.choose("notes", "Wait for July.")
    if way == "hide":
        await workspace.slack.close(chair.user)
        assert "Winter pressures" in str(await workspace.told(chair.user, JOINED))
        await chair.open()
    else:
        assert JOINED in await (chair.submit() if way == "submit" else chair.choose("next", "put"))
    assert chair.field("notes")["element"]["initial_value"] == "Wait for June.\nWait for July."
    assert JOINED not in await chair.next_item("Wait for July.")
    assert chair.title.endswith("Flu clinics")


async def test_accepting_a_correction_keeps_a_note_that_was_saved_while_the_form_was_open(workspace):
    await begun(workspace)
    chair, secretary = console(workspace), console(workspace, SECRETARY)
    await chair.open_business()
    await chair.close_meeting(confirmed="yes")
    await chair.press("minutes.send")
    await workspace.answer(GP, "Check the draft minutes", "minutes.correct")
    await workspace.fill_in(GP, words="I came late.")
    await workspace.answer(SECRETARY, "I came late.", "correction.answer")
    note = next(block["block_id"] for block in secretary.view["blocks"] if block["block_id"].startswith("note."))
    await workspace.slack.command(chair.user, chair.channel, "/quorate minutes")
    await chair.press("correct.open")
    await chair.fill_in("minutes.notes", summary="Added an interest.", **{note: INTEREST})
    await secretary.submit(became="right", **{note: "The GP came late."})
    await workspace.whispered(SECRETARY, JOINED, workspace.slack.dm_channel(SECRETARY))
    await workspace.slack.command(chair.user, chair.channel, "/quorate minutes")
    assert chair.text.index(INTEREST) < chair.text.index("The GP came late.")


async def test_notes_joined_after_the_meeting_moved_on_are_not_called_unrecorded(workspace):
    await begun(workspace)
    chair, secretary = console(workspace), console(workspace, SECRETARY)
    await chair.go_to("Winter pressures")
    await chair.choose("next", "note")
    await secretary.open()
    await secretary.next_item("Wait for June.")
    await chair.choose("notes", "Wait for July.")
    screen = await chair.submit()
    assert JOINED in screen
    assert "The meeting moved on" in screen
    assert "Nothing was recorded" not in screen
