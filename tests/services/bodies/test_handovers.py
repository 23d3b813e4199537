"""Whoever presides, signs or keeps the record is replaced by two people, and never by a word of their own."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.services.bodies.appointments import Appoint, Appointed, AppointmentEnded, EndAppointment, appoint
from bot.services.bodies.handovers import AnswerHandover, HandoverAsked, answer_handover, change_places, with_power
from bot.services.checks.fields import FieldErrors
from storage.facts import PersonKind
from tests.services.bodies.helpers.appointing import holder
from tests.services.duties.owing import owed
from tests.services.minutes.stored_world import change
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SECRETARY, refused

LEAD = PEOPLE["lead"]
MINUTE = "Minute 7"


async def asks(world, place="seat:lead", person=OTHER, by=SECRETARY, **more):
    facts = {"body": world.body, "place": place, "person": person, "agreed": MINUTE, **more}
    return await world.do(change_places, Appoint, by, **facts)


async def says(world, asked, by, *, agree=True):
    return await world.do(answer_handover, AnswerHandover, by, handover=asked.handover, agree=agree)


async def test_the_lead_is_replaced_once_a_member_agrees_who_is_neither_old_nor_new(either):
    asked = await asks(either, person=PEOPLE["gp"])
    assert isinstance(asked, HandoverAsked)
    assert asked.leaving == (LEAD,)
    assert asked.asked == tuple(sorted(set(PEOPLE.values()) - {LEAD, PEOPLE["gp"]}))
    assert await holder(either, "lead") == LEAD
    for nobody in (LEAD, PEOPLE["gp"], SECRETARY, COLLEAGUE):
        refused(await says(either, asked, nobody), "not-the-seconder")
    assert (await says(either, asked, PEOPLE["ahp"])).agreed
    assert await holder(either, "lead") == PEOPLE["gp"]
    refused(await says(either, asked, PEOPLE["dental"]), "already-answered")


async def test_what_is_declined_or_taken_back_changes_nothing(world):
    for who in (PEOPLE["ahp"], SECRETARY):
        assert not (await says(world, await asks(world), who, agree=False)).agreed
        assert await holder(world, "lead") == LEAD
    told = await world.parcels("handover-answered")
    assert [(p["to"], p["data"]["state"]) for p in told] == [(SECRETARY, "declined")]


async def test_the_secretariat_is_named_by_the_lead_and_a_second_person(world):
    asked = await asks(world, "office:secretariat", by=LEAD)
    assert asked.asked == (SECRETARY,)
    assert asked.leaving == ()
    assert (await says(world, asked, SECRETARY)).agreed


async def test_the_members_are_asked_if_the_other_officers_account_is_closed(world):
    await change(world, lambda tx: tx.put_person(replace(tx.person(SECRETARY), kind=PersonKind.DEACTIVATED)))
    asked = await asks(world, "office:secretariat", by=LEAD)
    assert asked.asked == tuple(sorted(set(PEOPLE.values()) - {LEAD}))
    assert (await says(world, asked, PEOPLE["gp"])).agreed


async def test_other_places_and_ones_own_need_one_person(world):
    assert isinstance(await asks(world, "seat:dental"), Appointed)
    facts = {"body": world.body, "place": "seat:lead", "agreed": MINUTE}
    assert isinstance(await world.do(change_places, EndAppointment, LEAD, **facts), AppointmentEnded)


async def test_the_lead_is_not_dismissed_by_one(world):
    facts = {"body": world.body, "place": "seat:lead", "agreed": MINUTE}
    asked = await world.do(change_places, EndAppointment, SECRETARY, **facts)
    assert asked.leaving == (LEAD,)
    await says(world, asked, PEOPLE["gp"])
    assert await holder(world, "lead") is None


async def test_a_wrong_entry_is_answered_at_its_field_before_anybody_is_asked(world):
    assert isinstance(await asks(world, "office:secretariat", person=SECRETARY), FieldErrors)
    assert isinstance(await asks(world, person=""), FieldErrors)
    refused(await asks(world, by=PEOPLE["gp"]), "not-in-charge")
    assert await world.parcels("handover-asked") == []


async def test_whoever_was_asked_is_reminded(world):
    asked = await asks(world, "office:secretariat", by=LEAD)
    found = (await owed(world, world.now + timedelta(days=9)))[f"second-person:{asked.handover}"]
    assert (found.owners, found.act) == ((SECRETARY,), "second")
    await says(world, asked, SECRETARY, agree=False)
    assert f"second-person:{asked.handover}" not in await owed(world, world.now + timedelta(days=9))


@pytest.mark.parametrize("place", ["seat:lead", "office:secretariat", "office:signatory"])
async def test_these_places_have_power(world, place):
    assert place in with_power((await world.brief(await world.opened())).terms)


async def test_no_one_is_asked_to_agree_once_the_requester_has_lost_their_office(world):
    async def read_requests():
        tasks = [key for key in await owed(world, world.now + timedelta(days=30)) if key.startswith("second-person")]
        return len(tasks), {sent["data"]["state"] for sent in await world.parcels("handover-asked")}

    asked = await asks(world)
    assert await read_requests() == (1, {"asked"})
    office = {"body": world.body, "place": "office:secretariat", "agreed": MINUTE}
    await world.do(appoint, Appoint, LEAD, person=COLLEAGUE, **office)
    await world.do(change_places, EndAppointment, SECRETARY, person=SECRETARY, **office)
    refused(await says(world, asked, COLLEAGUE), "not-in-charge")
    assert await read_requests() == (0, {"lapsed"})


async def test_a_lead_who_asked_to_be_replaced_leaves_the_request_shown_as_agreed(world):
    await says(world, await asks(world, by=LEAD), SECRETARY)
    assert [sent["data"]["state"] for sent in await world.parcels("handover-asked")] == ["agreed"]
