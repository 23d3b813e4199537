"""Notes that are edited after the draft was sent make a new draft, and that is the one that is approved."""

from bot.handlers.core.meeting_answers import amend_and_store
from bot.services.minutes.corrections import AmendNotes, NotesAmended, amended
from bot.services.minutes.stored import find_stored
from bot.services.participants.meeting_roles import load_meeting
from tests.services.minutes.stored_world import GP, OPEN_NOTE, approve, hold_meeting, send, text
from tests.support.services.meeting_world import matters
from tests.support.services.world import ATTENDING, PEOPLE, SECRETARY, refused


async def test_an_edit_is_listed_sent_to_members_and_approved(world):
    held = await hold_meeting(world, confidential=False)
    await send(world, held)
    item = (await matters(world, held.meeting))[0].id

    async def edit(note, summary, by=SECRETARY):
        return await world.do(
            amend_and_store, AmendNotes, by, meeting=held.meeting, notes={item: note}, summary=summary
        )

    refused(await edit("No.", "Mine.", PEOPLE["gp"]), "not-running-it")
    refused(await edit("No.", None), "minutes-sent-already")
    assert list((await edit("No.", " ")).errors) == ["summary"]
    assert (await edit(OPEN_NOTE, "Nothing at all.")).changed == 0
    assert await world.parcels("minutes-redrafted") == []

    first_draft = await world.look(lambda tx: find_stored(tx, world.body, held.meeting))
    assert (await edit("The hall is free on Fridays.", "The day was wrong.")).changed == 1
    assert await world.look(lambda tx: find_stored(tx, world.body, held.meeting)) != first_draft
    assert {message["to"] for message in await world.parcels("minutes-redrafted")} == {
        *PEOPLE.values(),
        *ATTENDING.values(),
    } - {SECRETARY}
    assert "The day was wrong. Corrected." in await text(world, held, SECRETARY)
    await approve(world, held)
    approved = await text(world, held, SECRETARY)
    assert "The hall is free on Fridays." in approved
    assert "The day was wrong." not in approved
    assert "Nothing at all." not in approved
    refused(await edit("Too late.", "After approval."), "minutes-not-due")


async def test_no_one_can_erase_a_note_that_they_may_not_read(world):
    held = await hold_meeting(world)
    items = await world.look(lambda tx: tx.items(held.meeting))
    blanks = {item.id: "" for item in items if item.confidential}

    def save(tx, command):
        changed = amended(tx, load_meeting(tx, command.meeting), command.notes, {})
        return NotesAmended(meeting=command.meeting, changed=len(changed))

    assert len(blanks) == 2
    assert (await world.do(save, AmendNotes, GP, meeting=held.meeting, notes=blanks)).changed == 1
