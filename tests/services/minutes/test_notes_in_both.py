"""Notes of minutes in two languages: each reader has their own, and a note that changes loses its old translation."""

import pytest

from bot.services.agenda.items import note_outcome
from bot.services.bodies.languages import ChannelLanguage, SetChannelLanguage, set_channel_language
from bot.services.console.notes import SaveNotes, save_notes
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.corrections import AmendNotes, amend_notes
from bot.services.minutes.minutes import SendMinutes, send_minutes
from bot.services.participants.meeting_roles import load_meeting
from bot.text import words
from bot.views.minutes.corrections import note_fields, untranslated
from bot.views.minutes.minutes import minutes
from storage.facts import ItemState
from tests.support.services.meeting_world import LEAD, gathered, look
from tests.support.services.meetings.proxy_world import write
from tests.support.services.world import SECRETARY

ENGLISH, WELSH = (
    "The members discussed the budget for the year.",
    "Bu’r aelodau’n trafod y gyllideb ar gyfer y flwyddyn.",
)


async def over(world, language=ChannelLanguage.BOTH):
    """A closed meeting, and the first item of its agenda."""
    meeting = await gathered(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    await world.do(set_channel_language, SetChannelLanguage, SECRETARY, body=world.body, language=language)
    return meeting, (await world.look(lambda tx: tx.items(meeting)))[0].id


async def amend(world, meeting, item, note=ENGLISH, there=WELSH):
    facts = {"notes": {item: note}, "elsewhere": {item: {"cy": there}}}
    return await world.do(amend_notes, AmendNotes, SECRETARY, meeting=meeting, **facts)


async def page(world, meeting, language):
    return str(minutes(await look(world, meeting, SECRETARY), words(language)))


async def test_each_reader_has_the_note_in_their_own_language(either):
    meeting, item = await over(either)
    assert (await amend(either, meeting, item)).changed == 1
    assert (await amend(either, meeting, item)).changed == 0
    english, welsh = await page(either, meeting, "en"), await page(either, meeting, "cy")
    assert ENGLISH in english
    assert WELSH not in english
    assert WELSH in welsh
    assert ENGLISH not in welsh


async def test_a_note_that_is_changed_keeps_the_translation_in_the_form(either):
    meeting, item = await over(either)
    await amend(either, meeting, item)
    await amend(either, meeting, item, note=f"{ENGLISH} Nobody objected.")
    assert WELSH in await page(either, meeting, "cy")
    await amend(either, meeting, item, note=f"{ENGLISH} Nobody objected.", there=f"{WELSH} Ni wrthwynebodd neb.")
    assert "Ni wrthwynebodd neb" in await page(either, meeting, "cy")


async def test_a_form_without_the_translation_keeps_it(world):
    meeting, item = await over(world)
    await amend(world, meeting, item)
    await world.do(save_notes, SaveNotes, SECRETARY, item=item, shown=ENGLISH, typed=f"{ENGLISH} Nobody objected.")
    assert "Nobody objected" in await page(world, meeting, "en")
    assert WELSH in await page(world, meeting, "cy")


async def test_settling_an_item_with_a_new_note_keeps_its_translation(world):
    meeting, item = await over(world)
    await amend(world, meeting, item)
    await write(world, lambda tx: note_outcome(tx, load_meeting(tx, meeting), tx.item(item), ItemState.DONE, "Agreed."))
    note = (await world.look(lambda tx: tx.item(item))).note
    assert (note, note.within("cy")) == ("Agreed.", WELSH)


async def test_a_translation_that_is_typed_alone_becomes_the_note(world):
    meeting, item = await over(world)
    await amend(world, meeting, item, note="")
    assert WELSH in await page(world, meeting, "cy")


async def test_a_translation_can_still_be_edited_after_the_channel_becomes_english(world):
    meeting, item = await over(world, ChannelLanguage.ENGLISH)
    await amend(world, meeting, item)
    fields = note_fields(await look(world, meeting, SECRETARY), words("en"))
    assert f"note-cy.{item}" in [field["block_id"] for field in fields]


async def test_a_translation_can_be_put_right_alone_and_taken_away(world):
    meeting, item = await over(world)
    await amend(world, meeting, item)
    assert (await amend(world, meeting, item, there="Trafodwyd y gyllideb.")).changed == 1
    assert "Trafodwyd y gyllideb." in await page(world, meeting, "cy")
    assert (await amend(world, meeting, item, there="")).changed == 1
    assert ENGLISH in await page(world, meeting, "cy")


async def test_one_that_is_too_long_is_answered_at_its_own_field(world):
    meeting, item = await over(world)
    assert list((await amend(world, meeting, item, there="a" * 20_001)).errors) == [f"note-cy.{item}"]


async def test_before_the_draft_goes_out_it_says_what_is_not_in_welsh_and_lets_it_go(world):
    meeting, item = await over(world)
    await amend(world, meeting, item, there="")
    brief = await look(world, meeting, SECRETARY)
    assert untranslated(brief, words("en")) == ["1 note isn’t in Welsh yet. You can still send the draft."]
    assert "1 note isn’t in Welsh yet" in await page(world, meeting, "en")
    await amend(world, meeting, item)
    assert untranslated(await look(world, meeting, SECRETARY), words("en")) == []
    assert (await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)).people == 12


@pytest.mark.parametrize(("language", "fields"), [(ChannelLanguage.BOTH, 2), (ChannelLanguage.ENGLISH, 1)])
async def test_the_form_asks_for_both_where_the_body_reads_both(world, language, fields):
    meeting, item = await over(world, language)
    asked = [one["block_id"] for one in note_fields(await look(world, meeting, SECRETARY), words("en"))]
    assert [one for one in asked if one.endswith(item)] == [f"note.{item}", f"note-cy.{item}"][:fields]
