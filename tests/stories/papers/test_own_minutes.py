"""The secretary sends her own file as the minutes, a member downloads it, and the next meeting approves it."""

from bot.documents.writers.uploads import MAX_BYTES
from bot.handlers.meetings import minutes
from tests.support.simulated import list_dms
from tests.support.stories.meetings.running import SECRETARY, console, workspace
from tests.support.stories.papers.own_minutes import WORD, hold_meeting, start_next_meeting, submit
from tests.support.writers.uploaded import make_pdf

__all__ = ["workspace"]
MEMBER = "U0PHARMACY"


async def test_a_bad_file_is_explained_and_a_good_one_reaches_members_with_a_button_for_the_note(
    workspace, monkeypatch
):
    monkeypatch.setattr(minutes, "WAIT_SECONDS", 30)
    slack = workspace.slack
    await hold_meeting(workspace)
    await workspace.answer(SECRETARY, "Check and send the draft minutes", "minutes.own")
    assert [block["block_id"] for block in slack.view(SECRETARY)["blocks"] if block["type"] == "input"] == ["file"]
    for name, data, error in (
        ("minutes.docx", b"", "This file is empty"),
        ("minutes.docx", make_pdf("Renamed"), "not the type that its name says"),
        ("minutes.docx", WORD[: len(WORD) // 2], "can’t read this file"),
        ("minutes.docx", WORD.ljust(MAX_BYTES + 1), "up to 10 MB"),
        ("cluster-2026-12-03-minutes-parts-1-and-2-confidential (1).docx", WORD, "copy with Part II"),
        ("cluster-2026-12-03-cofnodion-rhannau-1-a-2-cyfrinachol.docx", WORD, "copy with Part II"),
    ):
        assert error in (await submit(workspace, name, data)).errors["file"]
    assert not any("Check the draft minutes" in message["text"] for message in list_dms(slack, MEMBER))
    assert not (await submit(workspace, "Minutes (Nov).DOCX", WORD)).errors
    await workspace.told(SECRETARY, "Draft minutes sent")

    await workspace.answer(MEMBER, "Check the draft minutes", "minutes.download")
    message = await workspace.until(
        lambda: next((m for m in list_dms(slack, MEMBER) if m.get("files")), None), "the files"
    )
    (original,) = message["files"]
    assert (original["name"].endswith("-minutes-draft-1.docx"), slack.stage.files[original["id"]].data) == (True, WORD)
    await workspace.answer(MEMBER, "Check the draft minutes", "minutes.note")
    await workspace.until(lambda: len([m for m in list_dms(slack, MEMBER) if m.get("files")]) == 2, "the note")
    (note,) = (file for m in list_dms(slack, MEMBER) for file in m.get("files", ()) if file != original)
    assert note["name"].endswith("-minutes-draft-1-note-of-decisions.pdf")


async def test_minutes_that_were_circulated_outside_quorate_are_uploaded_at_the_next_meeting(workspace, monkeypatch):
    monkeypatch.setattr(minutes, "WAIT_SECONDS", 30)
    await hold_meeting(workspace)
    screen = await start_next_meeting(workspace)
    assert "Approved, but not Quorate’s draft" in screen.options("minutes")
    await screen.press("minutes.own")
    await submit(workspace, "minutes.docx", WORD)
    assert "Your minutes have been sent" in screen.text
    assert screen.options("minutes") == ["Approved as an accurate record", "Deferred"]
    await screen.submit(minutes="approved")
    await workspace.told(MEMBER, "Check the draft minutes")


async def test_an_action_that_is_added_from_the_upload_form_is_in_the_first_draft(workspace, monkeypatch):
    monkeypatch.setattr(minutes, "WAIT_SECONDS", 30)
    await hold_meeting(workspace)
    await workspace.answer(SECRETARY, "Check and send the draft minutes", "minutes.own")
    screen = console(workspace, SECRETARY)
    assert "Order the beds" in await screen.fill_in("meeting.action", words="Order the beds")
    assert not (await submit(workspace, "minutes.docx", WORD)).errors
    await workspace.answer(MEMBER, "Check the draft minutes", "minutes.show")
    assert all(text in console(workspace, MEMBER).text for text in ("Draft 1", "Order the beds"))
