"""Minutes give only the times that someone entered or that were observed. The meeting is called for 2pm."""

from datetime import timedelta

import pytest

from bot.rules.parsing.text import PLACE_LIMIT
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.corrections import AmendNotes, amend_notes
from bot.services.shared_writes.sittings import EnteredTimes
from bot.text import words
from bot.views.meetings.closing import read_changed_times, read_changed_venue, render_times
from bot.views.papers import original_minutes
from bot.views.papers.minutes import minutes
from storage.facts import PresenceState
from tests.services.minutes import stored_world
from tests.support.services.meeting_world import HELD, LEAD, attended, called, here, look
from tests.support.services.world import SECRETARY
from tests.support.views.papers.reading import lines

DAY = "Date: Thursday 3 December 2026, "
TWO_DAYS = 48 * 60


async def run_meeting(world, begins, closes):
    """Start the meeting and move the clock on. Both times are in minutes after 2pm."""
    meeting = await called(world)
    world.now = HELD + timedelta(minutes=begins)
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)
    world.now = HELD + timedelta(minutes=closes)
    return meeting


async def close(world, meeting, **times):
    fields = {"meeting": meeting, "confirmed": True, "times": EnteredTimes(**times)}
    return await world.do(close_meeting, CloseMeeting, SECRETARY, **fields)


async def read_line(world, meeting, start="Date:", language="en"):
    paper = minutes(await look(world, meeting, SECRETARY), words(language))
    return next(line for line in lines(paper) if line.startswith(start)).replace("\u00a0", " ")


@pytest.mark.parametrize(
    ("begins", "closes", "preset", "printed"),
    [
        (12, 57, ["14:12", "14:57"], "2.12pm to 2.57pm"),
        (-30, 60, ["14:00", "15:00"], "2pm to 3pm"),
        (0, 0, ["14:00", None], "2pm"),
        (5, TWO_DAYS, ["14:05", None], "2.05pm"),
        (TWO_DAYS, TWO_DAYS + 20, [None, None], "called for 2pm"),
    ],
)
async def test_only_what_was_observed_live_is_preset_or_printed(world, begins, closes, preset, printed):
    meeting = await run_meeting(world, begins, closes)
    fields = render_times(await look(world, meeting, SECRETARY), words("en"))
    assert [field["element"].get("initial_time") for field in fields] == preset
    await close(world, meeting)
    assert await read_line(world, meeting) == DAY + printed


@pytest.mark.parametrize(
    ("started", "ended", "printed"),
    [
        ("14:10", "22:04", "2.10pm to 10.04pm"),
        ("19:00", "00:30", "7pm to 12.30am"),
        ("08:00", "21:00", "8am to 9pm"),
        ("", "17:00", "called for 2pm, ended at 5pm"),
        ("14:10", "", "2.10pm"),
        ("", "", "called for 2pm"),
    ],
)
async def test_what_the_secretary_enters_replaces_what_was_observed(world, started, ended, printed):
    meeting = await run_meeting(world, 5, 60)
    await close(world, meeting, started=started, ended=ended)
    assert await read_line(world, meeting) == DAY + printed
    brief = await look(world, meeting, SECRETARY)
    assert abs(brief.sitting.closed_at - world.now) < timedelta(seconds=1), "counting goes by the time of entry"
    assert "14:00 GMT to 15:00 GMT" in "\n".join(lines(original_minutes.minutes(brief, words("en")))).replace(
        "\xa0", " "
    )


async def test_times_that_cannot_be_right_leave_the_meeting_open(world):
    meeting = await run_meeting(world, TWO_DAYS, TWO_DAYS)
    for started, ended, errors in (
        ("19:00", "10:04", {"ended": "ends-before-start"}),
        ("14:00", "14:00", {"ended": "ends-before-start"}),
        ("2pm", "24:00", {"started": "time-unreadable", "ended": "time-unreadable"}),
    ):
        result = await close(world, meeting, started=started, ended=ended)
        assert {field: error.code for field, error in result.errors.items()} == errors
    assert (await look(world, meeting)).sitting.closed_at is None


@pytest.mark.parametrize(("ended", "departure"), [("16:00", "; left at 3.40pm"), ("15:00", "; left early)")])
async def test_no_one_is_minuted_as_leaving_after_the_meeting_ended(world, ended, departure):
    meeting = await run_meeting(world, 90, 100)
    await here(world, meeting, "gp", PresenceState.LEFT)
    await close(world, meeting, started="14:00", ended=ended)
    assert departure in await read_line(world, meeting, "Present:")


async def test_one_time_can_be_changed_and_is_checked_against_the_other(world):
    meeting = await run_meeting(world, 5, 60)
    await close(world, meeting)

    async def amend(**times):
        return await world.do(
            amend_notes, AmendNotes, SECRETARY, meeting=meeting, notes={}, times=EnteredTimes(**times)
        )

    assert (await amend(ended="15:00")).changed == 0
    assert (await amend(started="15:30")).errors.keys() == {"ended"}
    assert (await amend(ended="15:20")).changed == 1
    assert await read_line(world, meeting) == DAY + "2.05pm to 3.20pm"
    assert (await read_line(world, meeting, "Dyddiad:", "cy")).endswith("14:05 i 15:20")


async def test_the_times_in_approved_minutes_cannot_be_changed(world):
    held = await stored_world.hold_meeting(world)
    await stored_world.send(world, held)
    await stored_world.approve(world, held)
    fields = {"meeting": held.meeting, "notes": {}, "summary": "The time", "times": EnteredTimes(ended="23:00")}
    fields["place"] = "The pub"
    assert hasattr(await world.do(amend_notes, AmendNotes, SECRETARY, **fields), "finding")
    assert (await look(world, held.meeting)).sitting.end_time is None
    assert (await look(world, held.meeting)).sitting.place != "The pub"


async def test_the_venue_is_entered_corrected_and_removed_after_the_meeting(world):
    meeting = await run_meeting(world, 5, 60)
    await close(world, meeting)

    async def amend(place):
        return await world.do(amend_notes, AmendNotes, SECRETARY, meeting=meeting, notes={}, place=place)

    assert [(await amend(place)).changed for place in (" Village hall ", "Village hall", None)] == [1, 0, 0]
    assert await read_line(world, meeting, words().say("paper-where")) == f"{words().say('paper-where')} Village hall"
    assert (await amend("x" * (PLACE_LIMIT + 1))).errors.keys() == {"place"}
    assert (await amend("x" * PLACE_LIMIT)).changed == (await amend("")).changed == 1
    assert (await look(world, meeting)).sitting.place == ""
    assert (await world.events()).count("slack:meeting:venue-changed") == 3
    assert await world.parcels("venue-changed") == []


def test_a_form_left_open_sends_the_venue_only_if_it_was_changed():
    view = {"blocks": [{"type": "input", "block_id": "place", "element": {"initial_value": "Hall"}}]}
    assert [read_changed_venue({"place": typed}, view) for typed in ("Hall", "Library", "")] == [None, "Library", ""]
    assert read_changed_venue({}, {"blocks": []}) is None


def test_a_form_left_open_sends_only_the_time_that_was_changed():
    shown = {"started": "14:00", "ended": "15:00"}
    blocks = [{"type": "input", "block_id": name, "element": {"initial_time": time}} for name, time in shown.items()]
    assert read_changed_times({"started": "14:00", "ended": ""}, {"blocks": blocks}) == EnteredTimes(ended="")
