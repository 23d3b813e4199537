"""Apologies belong to the person who sent them, and a corrected tick is not attendance."""

import pytest

from bot.services.agenda.declarations import silent_seats
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.console.starting import list_expected
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.participants.attendance import find_attenders, load_attendance
from bot.services.participants.meeting_roles import load_meeting
from storage.facts import PresenceState
from tests.support.services.meeting_world import LEAD, called, here, look
from tests.support.services.participation.routes import start
from tests.support.services.world import OTHER, PEOPLE, SEATS, SECRETARY


async def send_apologies(world, *, is_replaced):
    meeting = await called(world)
    await here(world, meeting, "dental", PresenceState.APOLOGIES)
    if is_replaced:
        await world.do(appoint, Appoint, LEAD, body=world.body, place="seat:dental", person=OTHER, agreed="The PCPG")
    return meeting


@pytest.mark.parametrize("is_replaced", [True, False])
async def test_a_successor_does_not_inherit_apologies(world, is_replaced):
    meeting = await send_apologies(world, is_replaced=is_replaced)
    facts = await world.look(lambda tx: load_meeting(tx, meeting, lock=False))
    away = [] if is_replaced else [PEOPLE["dental"]]
    expected = await world.look(lambda tx: list_expected(tx, facts, SECRETARY))
    assert [row.person for row in expected if row.is_away] == away
    assert [entry.person for entry in (await look(world, meeting)).presences] == away
    assert ("dental" in await world.look(lambda tx: silent_seats(tx, facts))) is is_replaced


@pytest.mark.parametrize(("is_replaced", "apologies"), [(True, {}), (False, {PEOPLE["dental"]: "dental"})])
async def test_the_minutes_give_no_apologies_for_someone_who_was_replaced(world, is_replaced, apologies):
    meeting = await send_apologies(world, is_replaced=is_replaced)
    await start(world, meeting, tuple(seat for seat in SEATS if is_replaced or seat != "dental"))
    assert (await world.look(lambda tx: load_attendance(tx, meeting))).apologies == apologies


async def test_someone_who_was_ticked_and_unticked_before_any_business_did_not_attend(world):
    meeting = await called(world)
    await start(world, meeting)
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"dental": "left"})
    await here(world, meeting, "gp", PresenceState.LEFT)
    attenders = await world.look(lambda tx: find_attenders(tx, meeting))
    assert {seat for seat, _ in attenders} == set(SEATS) - {"dental"}
