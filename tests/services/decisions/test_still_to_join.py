"""A vote between meetings doesn't close early while it is inquorate, or while someone can still join it."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    WithdrawInterest,
    answer_withdrawal,
    withdraw_interest,
)
from bot.services.decisions.closing import check_early_close, close_and_announce
from bot.services.results.rules_input import load_facts
from storage.facts import DecisionState
from tests.support.services.alternates.naming import answer, lodge, name
from tests.support.services.participation.routes import Business
from tests.support.services.reminded import goes_to
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, Query
from tests.support.services.write_up_world import audit

HOUR = timedelta(hours=1)


async def vote_without(world, seats, ruling=Ruling.WITHDRAW):
    """Rule these members out, and have everyone else vote. Return the vote and the last declaration."""
    vote = Business(world, await world.opened(), is_vote=True)
    for seat in seats:
        declared = await vote.declare(PEOPLE[seat])
        assert await vote.rule(declared, declared.asked, ruling)
    await world.votes(vote.id, [seat for seat in SEATS if seat not in seats])
    return vote.id, declared


async def closes_early(world, decision):
    """Wait an hour, and return whether the vote has closed. Its card must have said so beforehand."""
    was_closing = (await world.brief(decision)).periods.is_closing
    await goes_to(world, world.now + HOUR)
    is_closed = (await world.look(lambda tx: tx.decision(decision))).state is DecisionState.CLOSED
    assert was_closing == is_closed
    return is_closed


async def ask_deputy(world, decision, seat):
    asked = await world.do(nominate_alternate, NominateAlternate, PEOPLE[seat], decision=decision, person=COLLEAGUE)
    return accepted(asked).nomination


@pytest.mark.parametrize("seat", ["lead", "gp"])
async def test_it_waits_for_the_deputy_whom_a_ruling_allows(world, tmp_path, seat):
    decision, _ = await vote_without(world, [seat], Ruling.SEND_ALTERNATE)
    assert not await closes_early(world, decision)
    nomination = await ask_deputy(world, decision, seat)
    assert not await closes_early(world, decision)
    await world.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=nomination, accept=True)
    assert not await closes_early(world, decision)
    await world.votes(decision, [COLLEAGUE])
    assert await closes_early(world, decision)
    outcome = (await world.brief(decision)).outcome
    assert (outcome.result, outcome.votes_for) == ("carried", 12)
    assert await audit(world, tmp_path) == ""


async def test_an_inquorate_vote_runs_to_its_deadline(world):
    decision, _ = await vote_without(world, ["lead"])
    assert not await closes_early(world, decision)
    assert (await world.close(decision)).result == "inquorate"


@pytest.mark.parametrize(("voters", "is_quorate"), [(5, False), (6, True), (7, True)])
async def test_rulings_delay_the_close_only_if_they_break_the_quorum(world, voters, is_quorate):
    decision, _ = await vote_without(world, SEATS[voters:])
    assert await closes_early(world, decision) == is_quorate


@pytest.mark.parametrize("agree", [True, False])
async def test_it_waits_for_the_answer_to_a_withdrawn_declaration(world, agree):
    decision, declared = await vote_without(world, ["gp"])
    await world.do(withdraw_interest, WithdrawInterest, PEOPLE["gp"], conflict=declared.conflict)
    assert not await closes_early(world, decision)
    await world.do(answer_withdrawal, AnswerWithdrawal, PEOPLE["lead"], conflict=declared.conflict, agree=agree)
    assert await closes_early(world, decision) != agree


async def test_it_waits_for_a_deputy_who_would_replace_a_proxy(world):
    await answer(world, await lodge(world, instruction=Choice.FOR), "gp")
    decision = await world.opened()
    nomination = await ask_deputy(world, decision, "dental")
    await world.votes(decision, [seat for seat in SEATS if seat != "dental"])
    assert not await closes_early(world, decision)
    await world.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=nomination, accept=False)
    assert await closes_early(world, decision)


@pytest.mark.parametrize(("first", "closes"), [("2026-11-24", False), ("2026-12-20", True)])
async def test_a_request_for_a_period_holds_it_only_if_the_period_has_begun(world, first, closes):
    await answer(world, await lodge(world, instruction=Choice.FOR), "gp")
    decision = await world.opened()
    accepted(await name(world, scope="period", first=first, last="2026-12-31"))
    await world.votes(decision, [seat for seat in SEATS if seat != "dental"])
    assert await closes_early(world, decision) == closes


@pytest.mark.parametrize("seat", ["dental", "gp"])
async def test_a_request_from_a_member_who_voted_or_must_withdraw_holds_nothing_up(world, seat):
    accepted(await name(world, by=seat, scope="period", last="2026-12-31"))
    decision, _ = await vote_without(world, ["gp"])
    assert await closes_early(world, decision)


async def test_an_inquorate_vote_that_an_earlier_release_closed_early_still_verifies(world, tmp_path):
    def close(tx, _):
        vote, now = tx.lock_decision(decision, exclusive=True), tx.now()
        finding = check_early_close(tx.terms_on(vote), load_facts(tx, vote), now)
        return close_and_announce(tx, vote, now, early=now, why=finding)

    decision, _ = await vote_without(world, ["lead"])
    world.now += HOUR
    assert (await world.do(close, Query, "")).result == "inquorate"
    assert (await world.ask(verify, VerifyQuery)).problems == ()
    assert await audit(world, tmp_path) == ""
