"""A cluster's vote can close the same day, and closes five minutes after everyone has voted."""

import asyncio
import io
from datetime import timedelta

import pytest

from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import verify as verify_bundle
from bot.jobs.periodic import sweep
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.forecast.certainty import may_close_early
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.conflicts.declaring_and_ruling import DeclareConflict, declare_conflict
from bot.services.decisions.closing import (
    Closed,
    CloseDecision,
    CloseEarly,
    close_and_announce,
    close_decision,
    close_early,
)
from bot.services.decisions.opening import Opened
from bot.services.decisions.spending_flags import SayMoney, say_money
from bot.services.participants.body_roles import as_written
from bot.services.reminders.calendars import _list_deadlines
from bot.services.setup.terms_updates import OfferTerms, offer_terms
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.proxies import AnswerProxy, CastForProxy, GiveProxy, answer_proxy, cast_for_proxy, give_proxy
from bot.terms.reading import load_terms
from bot.text import words
from bot.views.bodies.draft_summary import terms_offer
from bot.views.decisions.card import card
from bot.views.votes.receipts import render_own_vote
from bot.views.votes.reminders import render_request
from storage.facts import DecisionState
from tests.support.services.bodies.earlier_models import mark_released
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.reminded import goes_to
from tests.support.services.world import DEADLINE, FILL, PEOPLE, SEATS, START, terms_data

WAIT, TICK, HOUR = timedelta(minutes=5), timedelta(microseconds=1), timedelta(hours=1)
TODAY, GP, SAY = "2026-11-24", PEOPLE["gp"], words()
PLANNED = {"decision_class": "planned", "plan_line": "IMTP 4.2"}
UNTIL_ALL, CLOSING = "or until everyone has voted", "Voting closes 5 minutes after the last vote"


async def load(world, decision):
    return await world.look(lambda tx: tx.decision(decision))


async def is_open_at(world, decision, moment):
    await goes_to(world, moment)
    return (await load(world, decision)).state is DecisionState.OPEN


async def read_card(world, decision):
    return str(card(await world.brief(decision), SAY).blocks)


async def adopt_earlier_terms(world):
    """Adopt the cluster's terms as they were with a minimum of a day, and no early close."""
    terms, added = terms_data(), ("open-for-an-hour", "planned-open-for-a-day", "closes-when-all-have-voted")
    terms["readings"] = [reading for reading in terms["readings"] if reading["name"] not in added]
    terms["readings"].append({"name": "remote-open-for", "clause": "3.2.6", "words": "No clause sets a period."})
    terms["channels"]["remote"]["open_for"] = {"at_least_days": 1, "reading": "remote-open-for"}
    del terms["channels"]["remote"]["early_close"], terms["classes"][2]["open_for"]
    world.body = (await world.adopt(key="older", channel="C2", terms=terms)).body


async def test_too_short_a_period_is_refused_as_a_default_with_no_clause(world):
    world.now = START - TICK
    finding = (await world.open(date=TODAY, time="09:59")).errors["date"]
    terms = await world.look(lambda tx: tx.terms(tx.body(world.body).terms))
    error = SAY.field_error(finding, terms)
    assert error.startswith(
        "Choose Tuesday 24 November 2026 at 10:00 GMT or later. Votes must stay open for at least 1 hour."
    )
    assert all(word in error for word in ("default", "Lead", "secretary"))
    assert "clause" not in SAY.reason(finding, terms)


async def test_what_can_pass_by_silence_needs_a_day(world):
    for changes, choice in ((PLANNED, "vote"), ({}, "agreement")):
        world.body = (await world.adopt(key=choice, channel=choice, fill=FILL | {"remote_consensus": choice})).body
        world.now = START - TICK
        finding = (await world.open(date="2026-11-25", time="08:59", **changes)).errors["date"]
        assert (finding.code, finding.clause) == ("open-too-short", "")
        world.now = START - TICK
        assert isinstance(await world.open(date="2026-11-25", time="09:00", **changes), Opened)


@pytest.mark.parametrize(("left", "days"), [(HOUR, 1), (24 * HOUR - TICK, 1), (24 * HOUR, 0), (25 * HOUR, 0)])
async def test_reported_spending_gets_a_day_even_if_everyone_votes(world, left, days):
    decision = await world.opened(decision_class="ordinary", amount="")
    world.now = DEADLINE - left - TICK
    await world.do(say_money, SayMoney, GP, decision=decision, reason="It costs rent.")
    assert (await load(world, decision)).closes_at == DEADLINE + timedelta(days=days)
    assert UNTIL_ALL not in await read_card(world, decision)
    await world.votes(decision, SEATS)
    assert await is_open_at(world, decision, world.now + 2 * WAIT)
    assert CLOSING not in await read_card(world, decision)


async def test_a_vote_of_two_hours_is_chased_once_halfway(world):
    decision = await world.opened(date=TODAY, time="11:00")
    await world.votes(decision, SEATS[:8])
    await goes_to(world, START + HOUR - TICK)
    assert await world.reminders() == await world.parcels("quorum-warning") == []
    await goes_to(world, START + HOUR + timedelta(seconds=1))
    assert await world.parcels("quorum-warning")
    await goes_to(world, START + 2 * HOUR)
    assert sorted(message["to"] for message in await world.reminders()) == [PEOPLE[seat] for seat in SEATS[8:]]


async def test_an_urgent_request_at_dawn_does_not_arrive_with_its_reminder(world):
    world.now = START + 21.5 * HOUR
    decision = await world.opened(date="2026-11-25", time="08:30")
    await goes_to(world, START + 23 * HOUR)
    messages = await world.look(lambda tx: tx.lock_messages(decision=decision))
    times = {
        row.data["slot"]: row.ready_at.replace(microsecond=0)
        for row in messages
        if (row.kind, row.to) == ("reminder", GP)
    }
    assert times == {"opened": START + 21.5 * HOUR, "last-call": START + 23 * HOUR}


async def test_it_closes_five_minutes_after_the_last_vote_and_everything_follows(either, tmp_path):
    decision = await either.opened()
    assert UNTIL_ALL in str(render_request(await either.brief(decision, GP), SAY).blocks)
    await either.votes(decision, SEATS[:11])
    assert "or until 5 minutes after everyone has voted" in render_own_vote(await either.brief(decision, GP), SAY).text
    assert await is_open_at(either, decision, START + 2 * WAIT)
    assert UNTIL_ALL in await read_card(either, decision)
    await either.vote(decision, SEATS[11])
    end, shown = either.now + WAIT, await read_card(either, decision)
    assert (CLOSING in shown, "Vote by" in shown, UNTIL_ALL in shown) == (True, False, False)
    assert await is_open_at(either, decision, end - TICK)
    assert not await is_open_at(either, decision, end + HOUR)
    closed = await load(either, decision)
    assert (closed.closed_at, closed.outcome.result, closed.outcome.votes_for) == (end, "carried", 12)

    (entry,) = await either.look(lambda tx: list(_list_deadlines(tx, tx.body(either.body), GP)))
    assert (entry.at, entry.sequence) == (end, 1)
    assert (await either.ask(verify, VerifyQuery)).problems == ()
    path, output = await either.ask(export, Export, body="cluster", folder=tmp_path), io.StringIO()
    assert verify_bundle(io.BytesIO(path.read_bytes()), (), None, (), output) == 0, output.getvalue()


async def test_a_changed_vote_counts_and_starts_the_wait_again(world):
    decision = await world.opened()
    await world.votes(decision, SEATS[:9])
    await world.votes(decision, SEATS[9:], Choice.AGAINST)
    await goes_to(world, world.now + timedelta(minutes=4))
    await world.vote(decision, "gp", Choice.AGAINST)
    end = world.now + WAIT
    assert await is_open_at(world, decision, end - TICK)
    assert not await is_open_at(world, decision, end)
    outcome = (await load(world, decision)).outcome
    assert (outcome.result, outcome.votes_for) == ("lost", 8)


@pytest.mark.parametrize("instruction", [Choice.FOR, None])
async def test_the_wait_runs_from_a_proxy_that_completes_the_vote(world, instruction):
    decision = await world.opened()
    await world.votes(decision, SEATS[:11])
    facts = {"decision": decision, "holder_person": GP, "instruction": instruction}
    proxy = (await world.do(give_proxy, GiveProxy, PEOPLE[SEATS[11]], **facts)).proxy
    if instruction is None:  # An instructed vote counts at once. A free one waits for its holder.
        assert await is_open_at(world, decision, world.now + HOUR)
        await world.do(answer_proxy, AnswerProxy, GP, proxy=proxy, accept=True)
        assert await is_open_at(world, decision, world.now + HOUR)
        await world.do(cast_for_proxy, CastForProxy, GP, proxy=proxy, choice=Choice.FOR)
    end = world.now + WAIT
    assert await is_open_at(world, decision, end - TICK)
    assert not await is_open_at(world, decision, end)
    assert (await load(world, decision)).outcome.votes_for == 12


async def test_an_interest_declared_in_the_wait_keeps_it_open_until_the_ruling(world):
    decision = await world.opened()
    await world.votes(decision, SEATS)
    conflict = await declare(world, decision)
    assert await is_open_at(world, decision, world.now + HOUR)
    assert CLOSING not in await read_card(world, decision)
    await rule(world, conflict)
    assert not await is_open_at(world, decision, world.now)
    assert (await world.ask(verify, VerifyQuery)).problems == ()


async def test_the_replay_finds_a_close_that_cut_the_wait_short(world):
    decision = await world.opened()
    await world.votes(decision, SEATS)
    world.now += WAIT - TICK

    def close_now(tx, command):
        return close_and_announce(tx, tx.lock_decision(command.decision, exclusive=True), tx.now(), early=tx.now())

    await world.store.run(close_now, CloseEarly(act=world.act("", ""), decision=decision))
    (problem,) = (await world.ask(verify, VerifyQuery)).problems
    assert problem.endswith("it was not closed as of its deadline")


async def test_a_running_cluster_keeps_its_rules_and_is_offered_the_new_ones(world, monkeypatch):
    await adopt_earlier_terms(world)
    mark_released(monkeypatch, await world.look(lambda tx: as_written(tx.terms(tx.body(world.body).terms))[0]))
    finding = (await world.open(date=TODAY, time="14:00")).errors["date"]
    assert (finding.code, finding.clause) == ("open-too-short", "")
    decision = await world.opened()
    await world.votes(decision, SEATS)
    assert await is_open_at(world, decision, world.now + HOUR)
    assert await world.store.run(offer_terms, OfferTerms(act=world.act("", ""), body=world.body))
    offer = terms_offer(None, (await world.parcels("terms-offer"))[0]["data"], SAY).text
    for change in ("it can close the same day", "at least 1 day to call one", "5 minutes after everyone has voted"):
        assert change in offer


@pytest.mark.parametrize("is_early", [True, False], ids=["early close", "deadline"])
async def test_a_change_of_vote_at_the_moment_of_the_close_is_counted_or_refused(either, is_early):
    """Nine in favour carry spending, so the change decides it. The clock passes the closing time during the race."""
    service, kind = (close_early, CloseEarly) if is_early else (close_decision, CloseDecision)

    def tick(_link):
        either.now += TICK
        return either.now

    either.store._clock = tick
    for turn in range(6):
        day = DEADLINE + timedelta(days=turn)
        decision = await either.opened(
            title=f"Clinic {turn}", text=f"That we fund clinic {turn}.", date=f"{day:%F}", if_asked="different"
        )
        await either.votes(decision, SEATS[:9])
        await either.votes(decision, SEATS[9 : 12 if is_early else 11], Choice.AGAINST)
        either.now = (either.now + WAIT if is_early else day) - turn // 2 * 2 * TICK
        vote = either.store.run(cast_ballot, CastBallot(act=either.act(GP), decision=decision, choice=Choice.AGAINST))
        close = either.store.run(service, kind(act=either.act("", ""), decision=decision))
        answers = await asyncio.gather(*((vote, close) if turn % 2 else (close, vote)))
        is_counted = not any(isinstance(answer, Refusal) for answer in answers)
        if is_early and is_counted:
            assert not any(isinstance(answer, Closed) for answer in answers), "the change starts the wait again"
        either.now += 2 * WAIT
        await sweep(either.store)
        outcome = (await load(either, decision)).outcome
        assert (outcome.result, outcome.votes_for) == (("lost", 8) if is_counted else ("carried", 9))
    assert (await either.ask(verify, VerifyQuery)).problems == ()


async def test_an_interest_declared_after_an_early_close_does_not_fault_the_replay(world):
    decision = await world.opened()
    await world.votes(decision, SEATS)
    assert not await is_open_at(world, decision, world.now + HOUR)
    await world.do(declare_conflict, DeclareConflict, GP, decision=decision, kind="personal", nature="His practice")
    assert (await world.ask(verify, VerifyQuery)).problems == ()


@pytest.mark.parametrize(("instruction", "may_close"), [(Choice.FOR, True), (Choice.AGAINST, False)])
def test_a_consensus_stage_closes_early_only_if_there_is_a_consensus(instruction, may_close):
    terms = load_terms("cluster", FILL | {"remote_consensus": "agreement"})
    choices = dict.fromkeys(SEATS, Choice.FOR) | {"gp": instruction}
    ballots = tuple(Ballot(seat=seat, choice=choice) for seat, choice in choices.items())
    record = Record(
        decision_class="ordinary", channel=Channel.REMOTE, opened_at=START, ballots=ballots, objections=frozenset()
    )
    assert may_close_early(terms, record, START + HOUR).met is may_close
