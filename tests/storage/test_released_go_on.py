"""What was under way when a released version stopped is brought to its end by today's services."""

from __future__ import annotations

import asyncio
from datetime import UTC, datetime, timedelta
from itertools import count

import pytest
from sqlalchemy import select
from structlog.testing import capture_logs

from bot.cli.command import main
from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.nominations import AnswerNomination, answer_nomination
from bot.services.conflicts.on_decisions import RuleOnConflict, rule_on_conflict
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.beginning import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.corrections import AnswerCorrection, answer_correction
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from bot.services.setup.activation import AnswerDraft, answer_draft
from bot.services.votes.proxies import AnswerProxy, answer_proxy
from storage import tables as t
from storage.database.connection import Prepared
from storage.facts import DraftState, MinutesState, OfferState, SittingState
from storage.queries.inbox import recall
from storage.store import open_store
from tests.services.meeting_world import LEAD, SEVEN, attended, close, look
from tests.services.meetings.test_following import ratifies, state
from tests.services.planning import CHAIR, PCPG
from tests.services.reminded import jumps_to
from tests.services.world import COLLEAGUE, MEETING, OTHER, PEOPLE, SECRETARY, SIGNATORY
from tests.storage.released.kept import EACH, opened
from tests.storage.released.meeting import GROUP_SITS, PLAN
from tests.storage.released.story import Told
from tests.storage.released.voting import CLINIC, FREEZER, LIFTS, TALKS

_inbox = t.table_of(t.Inbox)
DEADLINE = datetime(2026, 12, 18, 17, 0, tzinfo=UTC)


@pytest.fixture(params=EACH, ids="-".join)
async def world(request, tmp_path):
    """An hour later, with today's tables; what was done then is held against the record."""
    url = opened(*request.param, tmp_path)
    store = open_store(url)
    store.migrate()
    store.dispose()
    made = await Told.start(url)
    made.now, made.requests = GROUP_SITS + timedelta(hours=1), count(10_000)
    made.body = await body(made, "cluster")
    yield made
    await made.store.stop()
    assert await asyncio.to_thread(main, ["verify", "--database", url]) == 0


async def body(world, key):
    return next(one.id for one in await world.store.bodies() if one.key == key)


async def decision(world, title):
    return next(one.id for one in await world.store.open_decisions() if one.title == title)


async def test_offers_on_an_open_decision_are_answered_its_conflict_is_ruled_on_and_it_is_closed(world):
    lifts = await decision(world, LIFTS)
    (offered,) = [one for one in await world.look(lambda tx: tx.nominations(decision=lifts)) if one.seat == "nursing"]
    await world.do(answer_nomination, AnswerNomination, OTHER, nomination=offered.id, accept=True)
    (lodged,) = [one for one in await world.look(lambda tx: tx.proxies(lifts)) if one.state is OfferState.OFFERED]
    await world.do(answer_proxy, AnswerProxy, LEAD, proxy=lodged.id, accept=True)
    (declared,) = await world.look(lambda tx: tx.conflicts(lifts))
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.id, ruling=Ruling.WITHDRAW)
    assert (await world.vote(lifts, OTHER)).seat == "nursing"
    assert (await world.vote(lifts, COLLEAGUE)).seat == "dental"
    assert (await world.vote(lifts, "optometry", Choice.AGAINST)).replaced is Choice.FOR
    closed = await world.close(lifts, DEADLINE)
    assert (closed.result, closed.votes_for, closed.votes_against) == ("carried", 6, 2)
    told = (await world.brief(lifts)).announced
    assert (told.needed, told.base, told.present, told.quorum) == (6, 11, 6, 6)


async def test_the_vote_that_was_opened_on_a_concern_is_finished(world):
    hours = await decision(world, TALKS)
    await world.votes(hours, SEVEN)
    closed = await world.close(hours, DEADLINE)
    assert (closed.result, closed.votes_for, closed.quorate) == ("carried", 7, True)


async def test_the_signatory_signs_what_the_chair_decided_alone(world):
    freezer = next(one.id for one in await world.look(lambda tx: tx.decisions(body=world.body)) if one.title == FREEZER)
    assert await state(world, freezer) == ("carried", {"signature"})
    await world.do(sign, Sign, SIGNATORY, decision=freezer, signed=True)
    assert await state(world, freezer) == ("carried", frozenset())


async def test_those_who_were_asked_to_act_for_some_time_accept_and_act(world):
    asked = [one for one in await world.look(lambda tx: tx.mandates(world.body)) if one.state is OfferState.OFFERED]
    assert sorted(one.seat for one in asked) == ["gp", "mental-health"]
    for one in asked:
        by = PEOPLE[one.holder] if one.holder else one.person
        await world.do(answer_mandate, AnswerMandate, by, mandate=one.id, accept=True)
    fresh = await world.opened(date="2026-12-18")
    assert (await world.vote(fresh, SIGNATORY)).seat == "gp"
    (proxy,) = await world.look(lambda tx: tx.proxies(fresh))
    assert (proxy.grantor, proxy.holder, proxy.state) == ("mental-health", "nursing", OfferState.ACCEPTED)


async def test_a_second_person_activates_the_body_that_was_submitted(world):
    (draft,) = [one for one in await world.look(lambda tx: tx.drafts()) if one.state is DraftState.SUBMITTED]
    made = await world.do(answer_draft, AnswerDraft, OTHER, draft=draft.id, activate=True)
    assert (made.activated, made.body) == (True, await body(world, "cwm"))


async def test_a_sitting_meeting_finishes_its_vote_and_closes(world):
    with world.within(await body(world, "pcpg")):
        meeting = await world.look(lambda tx: tx.sitting_now(world.body))
        plan = await decision(world, PLAN)
        await world.vote(plan, PCPG["cvc-chief-officer"])
        await world.vote(plan, PCPG["head-of-partnerships"], Choice.AGAINST)
        closed = await close(world, plan, by=CHAIR)
        assert (closed.result, closed.votes_for, closed.votes_against) == ("carried", 3, 1)
        await world.do(close_meeting, CloseMeeting, CHAIR, meeting=meeting, confirmed=True)
        assert (await look(world, meeting)).sitting.state is SittingState.CLOSED


async def test_the_next_meeting_approves_the_minutes_ratifies_and_is_closed(world):
    held, ahead = await world.look(lambda tx: [one.id for one in tx.meetings(world.body)])
    asked = next(one for one in (await look(world, held)).corrections if one.person == PEOPLE["dental"])
    await world.do(answer_correction, AnswerCorrection, SECRETARY, meeting=held, correction=asked.id, taken=True)
    await jumps_to(world, MEETING)
    await world.do(begin, Begin, LEAD, meeting=ahead)
    await attended(world, ahead)
    await world.do(approve_minutes, ApproveMinutes, LEAD, meeting=held)
    assert (await look(world, held)).sitting.minutes is MinutesState.APPROVED
    clinic = next(one.id for one in await world.look(lambda tx: tx.decisions(body=world.body)) if one.title == CLINIC)
    assert await state(world, clinic) == ("carried", {"ratification"})
    await ratifies(world, clinic)
    assert await state(world, clinic) == ("carried", frozenset())
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=ahead, confirmed=True)
    assert (await world.do(send_minutes, SendMinutes, SECRETARY, meeting=ahead)).people == 12


async def test_time_closes_what_nobody_finishes_and_every_message_that_was_owed_is_sent(world):
    assert (await world.store.backlog(world.now))[0] > 0
    with capture_logs() as trouble:
        await jumps_to(world, DEADLINE)
        await world.carry()
    assert trouble == []
    assert {one.title for one in await world.store.open_decisions()} == {PLAN}
    assert await world.store.backlog(world.now) == (0, None)


async def test_a_request_that_was_answered_then_gets_the_same_answer_now(world):
    asked = Prepared(select(_inbox.c.request, _inbox.c.answer_type).where(_inbox.c.request != ""))
    rows = await world.store._read(lambda link: link.rows(asked))
    assert len(rows) > 100
    for request, kind in rows:
        act = world.act("", request)
        found = await world.store._read(lambda link, act=act: recall(link, act))
        assert type(found.value).__name__ == kind
