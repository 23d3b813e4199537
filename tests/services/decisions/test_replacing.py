"""A decision is replaced only when someone says so."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.text import words
from bot.views.decisions.card import card
from bot.views.decisions.spending_flags import commits
from tests.services.conflicts.helpers.matters import rule
from tests.services.decisions.helpers import monthly_motions as monthly
from tests.services.decisions.helpers.replacing import (
    BID,
    STOCK,
    costing,
    get_state,
    leave_waiting,
    read,
    render,
    reply,
)
from tests.support.services import meeting_world as m
from tests.support.services.bodies.budgets import enters
from tests.support.services.decisions.spending import carry, carry_motion, finish, get_spent, start
from tests.support.services.meetings import recorded_nominations as nominations
from tests.support.services.meetings.following import signs
from tests.support.services.past_meeting_world import set_up
from tests.support.services.secrecy.months import accepted
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import SEATS, SECRETARY, refused
from tests.support.services.write_up_world import answer, finish_meeting, record_hands, start_write_up


async def retype(world, answers):
    date = str(world.now.date() + timedelta(days=6))
    return await world.open(**BID, amount="3000", date=date, can_ask=True, same_matter=answers)


async def test_a_different_matter_in_the_same_words_takes_nothing_from_a_waiting_vote(world):
    await enters(world)
    first, conflict = await leave_waiting(world)
    second = accepted(await retype(world, {first: "different"})).decision
    assert not await world.look(lambda tx: tx.conflicts(second))
    await finish(world, second)
    accepted(await rule(world, conflict, Ruling.TAKE_PART))
    assert await get_spent(world) == 9000


@pytest.mark.parametrize("confidential", ["", "Commercial terms"])
@pytest.mark.parametrize("is_replaced", [False, True])
async def test_the_same_matter_is_asked_whether_it_replaces_a_waiting_vote(world, is_replaced, confidential):
    first, _ = await leave_waiting(world, confidential=confidential)
    asked = await retype(world, {first: "same"})
    assert "Falls service" in render(asked, "cy")
    answers = {first: "same"} | reply(asked, first if is_replaced else "different")
    second = accepted(await retype(world, answers)).decision
    assert await get_state(world, first) == ("replaced" if is_replaced else "ruling")
    assert len(await world.look(lambda tx: tx.conflicts(second))) == 1


async def test_a_lead_with_an_interest_cannot_hold_a_waiting_vote_again(world):
    first, _ = await leave_waiting(world, m.LEAD)
    refused(await retype(world, {first: "same"}), "ruling-before-withdrawing")


@pytest.mark.parametrize("is_declined", [False, True])
async def test_a_declined_decision_is_not_said_to_stay_in_force(world, is_declined):
    first = await carry(world, 6000)
    accepted(await signs(world, first, signed=not is_declined, reason="Poor value"))
    second = await start(world, amount="4000", after=first)
    assert ("stays in force" in str(card(await world.brief(second), words()))) is not is_declined


async def agree_without_the_lead(world, meeting, item, pounds, choice="different"):
    form = {"title": "", "text": STOCK, "consensus": "agreed", "can_ask": True, **costing(pounds)}
    put = await m.put(world, meeting, "gp", item.id, **form)
    if hasattr(put, "errors"):
        put = await m.put(world, meeting, "gp", item.id, **form, same_matter=reply(put, choice))
    return accepted(put).decision


@pytest.mark.parametrize("is_replaced", [False, True])
async def test_motions_in_stock_words_all_wait_for_a_nomination(world, is_replaced):
    await enters(world)
    meeting = await nominations.without_the_lead(world, SEATS[1:])
    await nominations.record(world, meeting)
    falls, website = await m.matters(world, meeting)
    first = await agree_without_the_lead(world, meeting, falls, 6000)
    second = await agree_without_the_lead(world, meeting, website, 900)
    third = await agree_without_the_lead(world, meeting, website, 4000, second if is_replaced else "different")
    assert [await get_state(world, motion) for motion in (first, second, third)] == ["member"] * 3
    accepted(await nominations.answer(world, meeting, sent=True))
    assert (await get_state(world, second) == "replaced") is is_replaced
    assert await get_spent(world) == (10_000 if is_replaced else 10_900)


@pytest.mark.parametrize(
    ("first", "second", "is_asked"),
    [
        (costing(500), costing(700), True),
        (costing(500), {"money": "none"}, False),
        ({}, costing(700), False),
        ({}, {}, False),
        ({}, {"text": "Application approved."}, True),
    ],
)
async def test_a_second_motion_is_asked_about_if_both_cost_money_or_the_wording_repeats(world, first, second, is_asked):
    meeting = await m.gathered(world, SEATS[1:])
    accepted(await m.put(world, meeting, consensus="agreed", text="Application approved", **first))
    put = await m.put(world, meeting, consensus="agreed", can_ask=True, **second)
    if is_asked:
        put = await m.put(world, meeting, can_ask=True, same_matter=reply(put, "different"), **second)
    assert (await read(world, accepted(put).decision)).again_of is None


async def test_a_second_motion_is_asked_about_if_the_first_is_waiting(world):
    meeting = await nominations.without_the_lead(world, SEATS[1:])
    await nominations.record(world, meeting)
    first = accepted(await m.put(world, meeting, "gp", consensus="agreed", text=STOCK)).decision
    (question,) = (await m.put(world, meeting, "gp", can_ask=True)).errors.values()
    assert question.facts["ids"] == (first,)


async def test_no_does_not_cover_a_decision_that_arose_after_the_question(world):
    meeting = await m.gathered(world, SEATS[1:])
    await carry_motion(world, meeting, 500, STOCK)
    answers = reply(await m.put(world, meeting, can_ask=True, **costing(700)), "different")
    await carry_motion(world, meeting, 700, STOCK, is_separate=True)
    (question,) = (await m.put(world, meeting, can_ask=True, same_matter=answers, **costing(700))).errors.values()
    assert len(question.facts["ids"]) == 2


@pytest.mark.parametrize("delay", [timedelta(hours=3), timedelta(days=2)])
@pytest.mark.parametrize("is_extra", [False, True])
async def test_a_late_write_up_says_which_came_first_and_never_replaces_the_later(world, is_extra, delay):
    meeting = await start_write_up(world, delay)
    await enters(world)
    later = accepted(await world.open(**URGENT | BID | costing(7000))).decision
    form = {**BID, **costing(6000), "can_ask": True}
    asked = await m.put(world, meeting, SECRETARY, **form)
    assert "Business since this meeting" in render(asked)
    put = await m.put(world, meeting, SECRETARY, **form, same_matter=reply(asked, "same" if is_extra else "replaces"))
    if is_extra:
        assert (await read(world, accepted(put).decision)).again_of is None
    else:
        refused(put, "decided-since")
    assert await get_state(world, later) != "replaced"


async def test_a_late_write_up_adds_to_later_spending_only_with_an_answer(world):
    meeting = await start_write_up(world)
    await enters(world)
    later = await carry(world, 7000, matter=(await m.matters(world, meeting))[0].matter)
    form = costing(6000)
    asked = await m.put(world, meeting, SECRETARY, **form)
    assert "came later and replaced this" in render(asked)
    refused(await m.put(world, meeting, SECRETARY, **form, same_matter=reply(asked, later)), "decided-since")
    assert await get_spent(world) == 7000
    extra = accepted(await m.put(world, meeting, SECRETARY, **form, same_matter=reply(asked, "different"))).decision
    await record_hands(world, extra)
    await finish_meeting(world, meeting)
    accepted(await answer(world, "lead", extra))
    assert await get_spent(world) == 13_000


async def test_a_late_write_up_cannot_reach_a_later_vote_through_the_decision_that_both_replace(world):
    meeting = await m.gathered(world, SEATS[1:])
    first = await carry_motion(world, meeting, 5000, STOCK)
    world.now += timedelta(days=2)
    await leave_waiting(world, after=first)
    refused(await m.put(world, meeting, SECRETARY, **costing(5500), replaces=first), "decided-since")


async def test_a_live_meeting_can_replace_a_vote_that_closes_during_it(world):
    meeting = await m.called(world)
    matter = (await m.matters(world, meeting))[0].matter
    vote = await start(world, matter=matter, date=str(m.HELD.date()), time="17:00")
    await world.votes(vote, SEATS)
    world.now = m.HELD
    await nominations.chaired_by_the_gp(world, meeting, SEATS)
    await world.close(vote, (await world.brief(vote)).decision.closes_at)
    assert world.now > m.HELD
    accepted(await m.put(world, meeting, SECRETARY, **costing(5500), replaces=vote))


@pytest.mark.parametrize("is_defeated", [False, True])
async def test_an_unconfirmed_defeat_stops_a_waiting_payment_from_being_confirmed(world, is_defeated):
    await set_up(world)
    first = await monthly.carry(world, *await monthly.write_up_month(world, 26))
    meeting, asked = await monthly.write_up_month(world, 27)
    second = accepted(await monthly.reply_to(world, meeting, asked, "replaces")).decision
    present = await world.look(lambda tx: tx.present_seats(meeting))
    await record_hands(world, second, against=present if is_defeated else ())
    await finish_meeting(world, meeting)
    await answer(world, "lead", first.id)
    assert (await get_state(world, first.id) == "replaced") is is_defeated


@pytest.mark.parametrize(
    ("text", "label"),
    [("Ask for a report", "“£80,000” came up earlier"), ("Report on the £80,000", "You mentioned “£80,000”")],
)
async def test_a_separate_motion_is_asked_about_a_sum_and_told_where_it_came_from(world, text, label):
    meeting = await m.gathered(world, SEATS[1:])
    await carry_motion(world, meeting, 80_000, STOCK)
    asked = await m.put(world, meeting, text=text, can_ask=True, is_separate=True)
    assert commits(asked.errors["money"], words())["label"]["text"].startswith(label)
