"""What cover stood at a past moment. It stands from its acceptance, and until the moment that it is ended."""

from datetime import timedelta

import pytest

from bot.services.alternates.mandate_answers import EndMandate, end_mandate
from bot.services.meetings.officer_cover import RecordAbsence, record_absence
from bot.services.participants.cover import is_absence_recorded, list_cover_ended_after
from bot.services.participants.meeting_roles import list_ended_since
from tests.support.services.alternates.naming import answer, end, name
from tests.support.services.meeting_world import HELD, gathered
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, START
from tests.support.services.write_up_world import finish_meeting

DAY, HOUR, MOMENT = timedelta(days=1), timedelta(hours=1), timedelta(microseconds=1)
ACCEPTED, ENDED = START + DAY, START + 2 * DAY


async def list_ended_after(world, at):
    return [mandate.person for mandate in await world.look(lambda tx: list_cover_ended_after(tx, world.body, at))]


async def test_ended_cover_stood_from_its_acceptance_until_its_end(world):
    given = await name(world)
    world.now = ACCEPTED
    accepted(await answer(world, given))
    world.now = ENDED
    assert await list_ended_after(world, ACCEPTED + HOUR) == [], "It has not been ended yet."
    accepted(await end(world, given))
    cover = await world.look(lambda tx: tx.mandate(given.mandate))
    moments = (START + HOUR, cover.answered_at - MOMENT, cover.answered_at, cover.ended_at - MOMENT, cover.ended_at)
    assert [await list_ended_after(world, at) for at in moments] == [[], [], [COLLEAGUE], [COLLEAGUE], []]


@pytest.mark.parametrize("is_declined", [True, False], ids=["declined", "cancelled"])
async def test_a_request_that_was_never_accepted_never_stood(world, is_declined):
    given = await name(world)
    world.now = ACCEPTED
    accepted(await (answer(world, given, accept=False) if is_declined else end(world, given)))
    world.now = ENDED
    await end(world, given)
    assert [await list_ended_after(world, at) for at in (START + HOUR, ACCEPTED + HOUR, ENDED + HOUR)] == [[], [], []]


@pytest.mark.parametrize("is_accepted_before", [True, False], ids=["before", "afterwards"])
async def test_a_meetings_record_has_only_a_deputy_who_had_accepted_by_then(world, is_accepted_before):
    given = await name(world)
    if is_accepted_before:
        accepted(await answer(world, given))
    meeting = await gathered(world)
    await finish_meeting(world, meeting)
    world.now = HELD + 2 * DAY
    if not is_accepted_before:
        accepted(await answer(world, given))
    world.now = HELD + 3 * DAY
    accepted(await end(world, given))
    cover = await world.look(lambda tx: list_ended_since(tx, tx.meeting(meeting), tx.sitting(meeting)))
    assert [mandate.person for mandate in cover] == [COLLEAGUE] * is_accepted_before


async def check_recorded(world, at, seat="dental"):
    return await world.look(lambda tx: is_absence_recorded(tx, world.body, seat, at))


async def test_an_absence_is_on_an_officers_word_from_when_they_record_it_until_it_is_ended(world):
    accepted(await answer(world, await name(world, scope="named")))
    world.now = ACCEPTED
    facts = {"body": world.body, "member": PEOPLE["dental"], "reason": "Unwell"}
    accepted(await world.do(record_absence, RecordAbsence, SECRETARY, **facts))
    world.now = ENDED
    assert await check_recorded(world, ENDED)
    (cover,) = [mandate for mandate in await world.look(lambda tx: tx.mandates(world.body)) if mandate.recorded_by]
    accepted(await world.do(end_mandate, EndMandate, PEOPLE["dental"], mandate=cover.id))
    moments = (cover.begins_at - MOMENT, cover.begins_at, ENDED - HOUR, ENDED + HOUR)
    assert [await check_recorded(world, at) for at in moments] == [False, True, True, False]
    assert not await check_recorded(world, ENDED - HOUR, "gp")


async def test_cover_that_members_arrange_themselves_is_not_on_an_officers_word(world):
    accepted(await answer(world, await name(world)))
    assert not await check_recorded(world, ACCEPTED)
