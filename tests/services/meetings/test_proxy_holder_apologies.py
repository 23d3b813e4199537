"""When the holder of a proxy sends apologies, both members are told what that means."""

import json
from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.briefs.absences import AwayQuery, read_away_options
from bot.services.meetings.absences import ReportAbsence, report_absence
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.text import words
from bot.views.people.absences import render_form
from storage.facts import PresenceState
from tests.services.meetings.helpers.proxy_holder_apologies import GIVER, HOLDER, read_message
from tests.support.services.alternates.naming import answer, lodge
from tests.support.services.meeting_world import HELD, LEAD, called, here
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE


async def give_proxy(world, instruction=None):
    meeting = await called(world)
    await answer(world, await lodge(world, instruction=instruction, scope="meeting", meeting=meeting, last=""), "gp")
    await here(world, meeting, GIVER, PresenceState.APOLOGIES)
    return meeting


async def read_form(world, meeting, person):
    away = await world.ask(read_away_options, AwayQuery, person, target=f"meeting:{meeting}")
    return json.dumps(render_form(away, words()), ensure_ascii=False)


async def test_the_holder_is_warned_and_the_giver_is_asked_to_choose_again(world):
    meeting = await give_proxy(world)
    assert "can’t cast it if you’re away" in await read_form(world, meeting, HOLDER)
    assert not await world.parcels("proxy-holder-away")

    await world.do(report_absence, ReportAbsence, HOLDER, body=world.body, target=f"meeting:{meeting}")
    assert "can’t cast it if you’re away" in await read_message(world, meeting, "absent-asked", HOLDER)
    warning = await read_message(world, meeting, "proxy-holder-away", GIVER)
    assert "Your vote will not be cast" in warning
    assert "away.open" in warning
    assert "No one is covering for you" in await read_message(world, meeting, "absent-asked", GIVER)
    assert "so can’t cast your proxy" in await read_form(world, meeting, GIVER)

    await here(world, meeting, HOLDER, PresenceState.EXPECTED)
    assert "has withdrawn their apologies" in await read_message(world, meeting, "proxy-holder-away", GIVER)
    assert "can’t cast" not in await read_form(world, meeting, GIVER)


async def test_the_giver_of_an_instructed_proxy_is_told_that_it_counts(world):
    meeting = await give_proxy(world, Choice.AGAINST)
    await here(world, meeting, HOLDER, PresenceState.APOLOGIES)
    assert "counts even if they are away" in await read_message(world, meeting, "proxy-holder-away", GIVER)
    for person in (GIVER, HOLDER):
        assert "can’t cast" not in await read_message(world, meeting, "absent-asked", person)


@pytest.mark.parametrize("is_holder_first", [False, True])
@pytest.mark.parametrize(("last", "told"), [("2026-12-02", []), ("2026-12-03", [GIVER]), ("2026-12-04", [GIVER])])
async def test_the_giver_for_a_period_is_told_if_it_includes_the_meeting(world, last, told, is_holder_first):
    meeting = await called(world)
    if is_holder_first:
        await here(world, meeting, HOLDER, PresenceState.APOLOGIES)
    cover = {"target": "period", "cover": "proxy", "person": HOLDER, "last": last}
    assert (await world.do(report_absence, ReportAbsence, GIVER, body=world.body, **cover)).request
    if not is_holder_first:
        await here(world, meeting, HOLDER, PresenceState.APOLOGIES)
    assert [message["to"] for message in await world.parcels("proxy-holder-away")] == told


async def start(world, meeting, late=timedelta()):
    world.now = HELD + late
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))


async def record(world, meeting, **seats):
    accepted(await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats=seats))


@pytest.mark.parametrize(
    ("seats", "news"), [({"gp": "apologies"}, "has sent apologies"), ({"pharmacy": "present"}, "is not at the meeting")]
)
async def test_the_giver_follows_the_attendance_that_an_officer_records(world, seats, news):
    meeting = await give_proxy(world)
    await start(world, meeting)
    await here(world, meeting, PEOPLE["nursing"], PresenceState.PRESENT)
    assert not await world.parcels("proxy-holder-away")
    await record(world, meeting, **seats)
    assert news in await read_message(world, meeting, "proxy-holder-away", GIVER)
    await here(world, meeting, HOLDER, PresenceState.PRESENT)
    assert "has come to the meeting" in await read_message(world, meeting, "proxy-holder-away", GIVER)
    await record(world, meeting, gp="left")
    assert [message["data"]["state"] for message in await world.parcels("proxy-holder-away")] == ["present", "absent"]


async def test_no_one_is_warned_about_a_meeting_that_is_written_up_later(world):
    meeting = await give_proxy(world)
    await start(world, meeting, timedelta(days=2))
    await record(world, meeting, gp="apologies")
    assert not await world.parcels("proxy-holder-away")


async def test_the_warning_ends_when_the_proxy_is_replaced(world):
    meeting = await give_proxy(world)
    await here(world, meeting, HOLDER, PresenceState.APOLOGIES)
    await answer(world, await lodge(world, "pharmacy", scope="meeting", meeting=meeting, last=""), "pharmacy")
    message = await read_message(world, meeting, "proxy-holder-away", GIVER)
    assert ("been replaced" in message, "away.open" in message) == (True, False)
