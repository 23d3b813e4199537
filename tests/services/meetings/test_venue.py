"""The venue or joining link changes by itself: everyone invited is told, and the notice stands."""

from datetime import timedelta

import pytest

from bot.services.meetings.attendance import InviteGuest, invite_guest
from bot.services.meetings.rescheduling import MovingQuery, StandDown, moving, stand_down
from bot.services.reminders.calendars import build_meeting_entry
from bot.text import words
from bot.views.meetings import forms, pages
from bot.views.meetings import rescheduling as views
from bot.views.messages import AT_MEETINGS
from tests.support.services.meeting_world import HELD, LEAD, begun, called, look
from tests.support.services.meetings.moving import move
from tests.support.services.meetings.venue import change_venue
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, refused
from tests.support.views.reading import buttons, read

SAME = {"date": "2026-12-03", "time": "14:00"}


async def list_told(world, kind):
    return sorted(message["to"] for message in await world.parcels(kind))


@pytest.mark.parametrize(("by", "fields"), [(SECRETARY, {}), (LEAD, SAME)])
async def test_a_new_venue_is_announced_and_does_not_restart_the_notice(world, by, fields):
    meeting = await called(world)
    before = await look(world, meeting)
    world.now = HELD - timedelta(hours=3)
    await change_venue(world, meeting, by, reason="The hall is flooded", **fields)
    after = await look(world, meeting)
    assert (after.sitting.place, after.meeting.held_at, after.notice) == ("Library", HELD, before.notice)
    assert (after.sitting.called_by, after.sitting.called_at) == (LEAD, before.sitting.called_at)
    assert await list_told(world, "venue-changed") == sorted(["C0CLUSTER", SECRETARY, *PEOPLE.values()])
    assert await list_told(world, "meeting-moved") == []
    assert {message["version"] for message in await world.parcels("meeting-notice")} == {1}
    assert "Moved from" not in AT_MEETINGS["meeting-notice"](after, {}, words()).text
    text = AT_MEETINGS["venue-changed"](after, (await world.parcels("venue-changed"))[0]["data"], words()).text
    assert text.startswith("Venue changed: ")
    assert "Venue: Library" in text
    assert "The hall is flooded" in text
    entry = await world.look(lambda tx: build_meeting_entry(tx, tx.body(world.body), tx.meeting(meeting)))
    assert (entry.place, entry.sequence, entry.modified) == ("Library", 1, world.now)


async def test_the_secretary_gets_the_form_without_the_date_and_the_chair_with_todays_values(world):
    meeting = await called(world)

    async def read_form(person):
        form = views.moving(await world.ask(moving, MovingQuery, person, meeting=meeting), words())
        return {block["block_id"]: block["element"] for block in form["blocks"] if block["type"] == "input"}

    assert list(await read_form(SECRETARY)) == ["place", "reason"]
    fields = await read_form(LEAD)
    assert (fields["date"]["initial_date"], fields["time"]["initial_time"]) == ("2026-12-03", "14:00")
    assert await read_form(PEOPLE["gp"]) == {}
    for person, is_offered in ((SECRETARY, True), (PEOPLE["gp"], False)):
        page = pages.agenda(await look(world, meeting, person), words())
        assert ("meeting.move" in {button["action_id"] for button in buttons(page["blocks"])}) is is_offered
    world.now = HELD - timedelta(hours=3)
    assert (await world.ask(moving, MovingQuery, LEAD, meeting=meeting, **SAME)).notice is None


async def test_the_secretary_is_told_who_can_change_the_date_or_cancel(world):
    meeting = await called(world)
    for person in (SECRETARY, LEAD, PEOPLE["gp"]):
        form = views.moving(await world.ask(moving, MovingQuery, person, meeting=meeting), words())
        assert ("Only the Lead can change the date." in read(form["blocks"])) is (person == SECRETARY)
        brief = await look(world, meeting, person)
        blocks = pages.meetings((brief, brief), words()).blocks
        assert " ".join(read(blocks)).count("To cancel a meeting") == (person == SECRETARY)
        assert ("meeting.stand-down" in {button["action_id"] for button in buttons(blocks)}) is (person == LEAD)
    assert forms.stand_down(await look(world, meeting, LEAD), words())["close"]["text"] == "Keep meeting"


async def test_a_venue_is_refused_from_a_member_or_if_it_is_not_new(world):
    meeting = await called(world)
    refused(await change_venue(world, meeting, PEOPLE["gp"]), "not-running-it")
    refused(await change_venue(world, meeting, date="2026-12-10", time="14:00", reason="Snow"), "may-not-call", "5.1")
    for place in ("", "Town hall"):
        assert (await change_venue(world, meeting, place=place)).errors["place"].code == "venue-unchanged"
    assert "place" in (await change_venue(world, meeting, place="x" * 5000)).errors
    assert await list_told(world, "venue-changed") == []


async def test_the_venue_is_fixed_once_the_meeting_starts(world):
    refused(await change_venue(world, await begun(world)), "meeting-begun")


async def test_correcting_the_venue_of_a_past_meeting_tells_no_one(world):
    meeting = await called(world)
    world.now = HELD + timedelta(days=2)
    assert not (await change_venue(world, meeting)).is_announced
    assert (await look(world, meeting)).sitting.place == "Library"
    assert await list_told(world, "venue-changed") == []


async def test_a_guest_for_the_whole_meeting_hears_of_every_change(world):
    meeting = await called(world)
    await world.do(invite_guest, InviteGuest, LEAD, meeting=meeting, person=COLLEAGUE)
    await world.do(invite_guest, InviteGuest, LEAD, meeting=meeting, name="Ann Rees, Age Cymru")
    (invitation,) = await world.parcels("invited-to-all")
    await change_venue(world, meeting)
    assert [message["version"] for message in await world.parcels("invited-to-all")] == [invitation["version"] + 1]
    await move(world, meeting)
    await world.do(stand_down, StandDown, LEAD, meeting=meeting, reason="Snow")
    for kind in ("venue-changed", "meeting-moved", "meeting-stood-down"):
        assert set(await list_told(world, kind)) - {"C0CLUSTER", SECRETARY, *PEOPLE.values()} == {COLLEAGUE}
