"""An absence counts whoever records it, and whether or not it has cover, a last day or a meeting to miss."""

import pytest

from bot.services.alternates.mandate_answers import AnswerMandate, EndMandate, answer_mandate, end_mandate
from bot.services.meetings.absences import (
    ComeBack,
    EndUncoveredAbsence,
    ReportAbsence,
    come_back,
    end_uncovered_absence,
    report_absence,
)
from bot.services.participants.cover import find_away
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.presiding import find_absentees, list_vote_chairs
from bot.text import words
from bot.views.messages import render
from storage.facts import PresenceState
from tests.services.alternates.helpers.what_deputies_get import read_home
from tests.services.meetings.helpers.proxy_holder_apologies import GIVER, HOLDER
from tests.services.participation.helpers.absent_cover import give_proxy
from tests.services.participation.helpers.away_chair import GP, list_warnings, sweep
from tests.services.participation.helpers.leaving import resign, seat_person
from tests.services.participation.helpers.uncovered_absence import find_back_buttons, list_offers
from tests.services.participation.inbox import find_task_owners
from tests.services.votes.helpers.proposals import proposes
from tests.support.services.meeting_world import LEAD, called, here
from tests.support.services.participation.deputies import MEMBER, go_away, record, register, told
from tests.support.services.participation.routes import Business, close_awaiting_ruling
from tests.support.services.world import COLLEAGUE, SECRETARY, Query, refused


async def report(world, member=LEAD, **span):
    return await world.do(report_absence, ReportAbsence, member, body=world.body, target="period", **span)


async def record_chair(world, **span):
    return await record(world, member=LEAD, **span)


async def press_back(world, person, value=""):
    body, absence, *meetings = (value or (await list_offers(world, person))[0][0]).split(",")
    facts = {"body": body, "report": absence, "meetings": tuple(meetings)}
    return await world.do(end_uncovered_absence, EndUncoveredAbsence, person, **facts)


async def who_is_away(world):
    return await world.look(lambda tx: find_away(tx, world.body))


async def who_misses(world, meeting):
    return await world.look(lambda tx: find_absentees(tx, load_meeting(tx, meeting, lock=False)))


@pytest.mark.parametrize("span", [{}, {"last": "2026-11-30"}], ids=["open", "dated"])
@pytest.mark.parametrize("leave", [report, record_chair])
async def test_the_secretary_is_asked_too_until_a_chair_with_no_deputy_is_back(world, leave, span):
    business = Business(world, await world.opened(), is_vote=True)
    await leave(world, **span)
    declared = await business.declare(GP)
    assert set(await business.requests(declared)) == {LEAD, SECRETARY}
    assert await find_task_owners(world) == {SECRETARY}
    assert await world.look(lambda tx: list_vote_chairs(tx, tx.decision(business.id))) == (LEAD, SECRETARY)
    await press_back(world, LEAD)
    assert not await business.rule(declared, SECRETARY)


@pytest.mark.parametrize("first", ["", "2026-12-03"])
async def test_a_ruling_that_a_closed_vote_awaits_passes_on_when_the_absence_begins(world, first):
    business, declared = await close_awaiting_ruling(world)
    await record_chair(world, first=first)
    if first:
        assert set(await business.requests(declared)) == {LEAD}
        since, world.now = world.now, world.now.replace(month=12, day=3)
        await sweep(world, since)
    assert set(await business.requests(declared)) == {LEAD, SECRETARY}
    assert await business.rule(declared, SECRETARY)


@pytest.mark.parametrize("order", [(report, record_chair), (record_chair, report)])
async def test_one_tap_ends_an_absence_that_was_recorded_twice(world, order):
    meeting = await called(world)
    assert await list_offers(world, LEAD) == ([], [])
    for leave in order:
        await leave(world, last="2026-12-31")
        assert [len(offers) for offers in await list_offers(world, LEAD)] == [1, 1]
    await proposes(world, is_urgent=True)
    assert await list_warnings(world) == [True]
    (message,) = [sent for sent in await world.parcels("absence-recorded") if sent["data"].get("by") == SECRETARY]
    (value,) = find_back_buttons(render("absence-recorded", None, message["data"], (words(),)).blocks)
    assert await who_misses(world, meeting) == {LEAD}
    await press_back(world, LEAD, value)
    assert await who_is_away(world) == await who_misses(world, meeting) == set()
    assert await told(world, "absence-ended") == [SECRETARY]
    assert [sent["data"]["has_ended"] for sent in await world.parcels("absence-recorded")] == [True, True]


async def test_an_absence_with_no_end_counts_for_a_meeting_but_withdrawn_apologies_do_not(world):
    meeting = await called(world)
    await record_chair(world)
    await report(world, MEMBER, last="2026-12-31")
    assert await who_misses(world, meeting) == {LEAD, MEMBER}
    await here(world, meeting, MEMBER, PresenceState.EXPECTED)
    assert await who_misses(world, meeting) == {LEAD}


async def test_coming_back_tells_the_officer_and_the_giver_who_was_warned(world):
    await give_proxy(world)
    await record(world, member=HOLDER)
    await press_back(world, HOLDER)
    assert await told(world, "absence-ended") == sorted([GIVER, SECRETARY])


async def test_coming_back_from_cover_ends_the_absence_and_tells_the_officer(world):
    await register(world)
    await record(world)
    (cover,) = (await list_offers(world))[0]
    await world.do(come_back, ComeBack, MEMBER, mandate=cover)
    assert await who_is_away(world) == set()
    assert await told(world, "absence-ended") == [SECRETARY]


async def test_an_absence_outlasts_a_deputy_who_declines_and_cover_that_its_member_cancels(world):
    await world.do(end_mandate, EndMandate, MEMBER, mandate=await go_away(world))
    assert await who_is_away(world) == {MEMBER}
    await press_back(world, MEMBER)
    assert await who_is_away(world) == set()
    await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=await go_away(world), accept=False)
    assert await who_is_away(world) == {MEMBER}
    await press_back(world, MEMBER)
    assert await who_is_away(world) == set()


async def test_a_button_ends_neither_a_later_absence_nor_someone_elses(world):
    await report(world)
    (value,) = (await list_offers(world, LEAD))[0]
    refused(await press_back(world, MEMBER, value), "no-such-offer")
    await press_back(world, LEAD, value)
    await report(world)
    refused(await press_back(world, LEAD, value), "absence-over")
    assert await who_is_away(world) == {LEAD}


async def test_a_button_from_before_absences_were_stored_still_withdraws_its_apologies(world):
    meeting = await called(world)
    await here(world, meeting, MEMBER, PresenceState.APOLOGIES)
    await press_back(world, MEMBER, f"{world.body},OLDREPORT1,{meeting}")
    assert await who_misses(world, meeting) == set()


@pytest.mark.parametrize("leave", [resign, seat_person])
async def test_an_absence_ends_with_the_role(world, leave):
    await record(world)
    await leave(world, "dental")
    assert await world.look(lambda tx: tx.absences(world.body)) == ()
    (message,) = [message for message in await world.parcels("absence-recorded") if message["to"] == MEMBER]
    shown = render("absence-recorded", None, message["data"], (words(),))
    assert "ended with your membership" in shown.text
    assert not find_back_buttons(shown.blocks)


async def test_the_reason_is_not_in_a_notification_and_can_be_erased(world):
    await record(world, reason="Has shingles")
    messages = await world.parcels("absence-recorded")
    assert ["shingles" in render("absence-recorded", None, m["data"], (words(),)).text for m in messages] == [False] * 2
    await world.do(lambda tx, _: tx.erase(world.body, "shingles", "[erased]") and None, Query, SECRETARY)
    assert await world.look(lambda tx: [away.reason for away in tx.absences(world.body)]) == ["Has [erased]"]


async def test_a_deputy_is_the_second_officer_if_there_is_no_other(world):
    await register(world, SECRETARY)
    await record(world, LEAD)
    assert await told(world, "absence-recorded") == sorted([MEMBER, SECRETARY])


async def test_a_named_deputy_who_voted_is_only_named_once_the_member_is_back(world):
    await register(world)
    decision, cover = await world.opened(), await go_away(world)
    await world.vote(decision, COLLEAGUE)
    assert "Deputy for" in await read_home(world, COLLEAGUE)
    await world.do(come_back, ComeBack, MEMBER, mandate=cover)
    shown = await read_home(world, COLLEAGUE)
    assert "Named deputy for" in shown
    assert "Deputy for" not in shown
