"""Spending that the plan has agreed (cluster 3.2.3) goes to ratification, unless a member calls a vote (3.2.4)."""

from datetime import timedelta

import pytest

from bot.jobs import periodic
from bot.rules.facts.record import THIRD_EDITION, Choice, Ruling
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.closing import NotDue
from bot.services.decisions.spending_flags import SayMoney, TakeMoneyBack, say_money, take_money_back
from bot.services.meetings.ratification import Ratified
from bot.services.votes.full_votes import CallVote, VoteCalled, call_vote
from bot.services.votes.proxies import AnswerProxy, CastForProxy, GiveProxy, answer_proxy, cast_for_proxy, give_proxy
from bot.services.votes.recorded_votes import RecordVote, record_vote
from storage.facts import ReceivedBy
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meeting_world import close, gathered, put
from tests.support.services.meetings.following import ratifies
from tests.support.services.votes.urgent import withdraws
from tests.support.services.world import CHANNEL, DEADLINE, MEETING, PEOPLE, SEATS, SECRETARY, START, Query, refused

LATER = START + timedelta(days=3)
FRESH_DEADLINE = DEADLINE + timedelta(days=3)
AWAITS_BOTH = ("carried", ("ratification", "signature"))


async def propose(world, **changes):
    decision = await world.opened(decision_class="planned", plan_line="IMTP 4.2", **changes, if_asked="different")
    world.now = max(world.now, LATER)
    return decision


async def press(world, decision, by="gp"):
    return await world.do(call_vote, CallVote, PEOPLE.get(by, by), decision=decision)


async def lodge_proxy(world, decision, instruction):
    facts = {"decision": decision, "holder_person": PEOPLE["dental"], "instruction": instruction}
    given = await world.do(give_proxy, GiveProxy, PEOPLE["gp"], **facts)
    await world.do(answer_proxy, AnswerProxy, PEOPLE["dental"], proxy=given.proxy, accept=True)
    return given.proxy


async def vote_against(world, decision):
    assert (await world.vote(decision, "gp", Choice.AGAINST)).closes_at == FRESH_DEADLINE.isoformat()


async def lodge_proxy_against(world, decision):
    await lodge_proxy(world, decision, Choice.AGAINST)


async def cast_free_proxy_against(world, decision):
    proxy = await lodge_proxy(world, decision, None)
    await world.do(cast_for_proxy, CastForProxy, PEOPLE["dental"], proxy=proxy, choice=Choice.AGAINST)


async def phone_against(world, decision):
    facts = {"seat": "gp", "choice": Choice.AGAINST, "received": ReceivedBy.PHONE, "evidence": "Phoned at ten"}
    await world.do(record_vote, RecordVote, SECRETARY, decision=decision, **facts)


async def backdate_edition(world, decision):
    await world.do(lambda tx, _: tx.update_decision(decision, edition=THIRD_EDITION), Query, "U00")


async def test_no_one_is_asked_or_reminded_to_vote(world):
    decision = await propose(world)
    world.now = DEADLINE - timedelta(days=1)
    await periodic.sweep(world.store)
    assert await world.parcels("reminder") == []
    assert not (await world.brief(decision, PEOPLE["gp"])).reader.owes


@pytest.mark.parametrize("open_at_upgrade", [False, True])
@pytest.mark.parametrize("choice", [Choice.FOR, Choice.ABSTAIN])
@pytest.mark.parametrize("voters", [1, 6])
async def test_votes_in_favour_and_abstentions_do_not_defeat_it(world, choice, voters, open_at_upgrade):
    decision = await propose(world)
    if open_at_upgrade:
        await backdate_edition(world, decision)
    await world.votes(decision, SEATS[:voters], choice)
    closed = await world.close(decision)
    assert (closed.result, closed.waiting_for) == AWAITS_BOTH
    brief = await world.brief(decision)
    assert brief.outcome == brief.decision.outcome


async def test_a_proxy_in_favour_calls_no_vote(world):
    decision = await propose(world)
    await lodge_proxy(world, decision, Choice.FOR)
    assert (await world.close(decision)).result == "carried"


@pytest.mark.parametrize("route", [press, vote_against, lodge_proxy_against, cast_free_proxy_against, phone_against])
async def test_each_route_gives_a_fresh_deadline_and_asks_everyone(either, route):
    decision = await propose(either)
    await route(either, decision)
    brief = await either.brief(decision)
    assert (brief.decision.closes_at, brief.needs_no_vote) == (FRESH_DEADLINE, False)
    assert {message["to"] for message in await either.parcels("vote-asked")} == set(PEOPLE.values())
    (announcement,) = await either.parcels("vote-opened")
    assert (announcement["to"], announcement["data"]["by"]) == (CHANNEL, PEOPLE["gp"] if route is press else "")
    assert isinstance(await either.close(decision), NotDue)
    assert (await either.close(decision, FRESH_DEADLINE)).result == "inquorate"


@pytest.mark.parametrize(("in_favour", "result"), [(7, "lost"), (8, "lost"), (9, "carried"), (10, "carried")])
async def test_a_called_vote_needs_three_quarters(world, in_favour, result):
    decision = await propose(world)
    await press(world, decision)
    await world.votes(decision, SEATS[:in_favour])
    closed = await world.close(decision, FRESH_DEADLINE)
    assert (closed.result, closed.waiting_for) == (AWAITS_BOTH if result == "carried" else (result, ()))


@pytest.mark.parametrize(("in_favour", "answer"), [(8, FieldErrors), (9, Ratified)])
async def test_a_vote_on_its_ratification_needs_three_quarters(world, in_favour, answer):
    decision = await propose(world)
    await world.close(decision)
    world.now = MEETING
    assert isinstance(await ratifies(world, decision, present=SEATS, against=SEATS[in_favour:]), answer)


async def test_a_vote_called_after_the_upgrade_counts_even_if_no_one_votes(world):
    decision = await propose(world)
    await backdate_edition(world, decision)
    await press(world, decision)
    assert (await world.close(decision, FRESH_DEADLINE)).result == "inquorate"


async def test_it_stays_a_vote_when_the_vote_against_is_changed(world):
    decision = await propose(world)
    await vote_against(world, decision)
    await world.vote(decision, "gp")
    assert (await world.close(decision, FRESH_DEADLINE)).result == "inquorate"


async def test_starting_it_again_does_not_avoid_the_vote(world):
    first = await propose(world)
    await press(world, first)
    await world.close(first, FRESH_DEADLINE)
    second = await propose(world, after=first, date="2026-12-09")
    assert {message["to"] for message in await world.parcels("reminder")} == set(PEOPLE.values())
    assert (await world.close(second, MEETING)).result == "inquorate"


@pytest.mark.parametrize("in_favour", [8, 9])
async def test_a_matter_that_members_voted_on_comes_back_as_a_vote(world, in_favour):
    first = await world.opened()
    await world.votes(first, SEATS[:in_favour])
    await world.votes(first, SEATS[in_favour:], Choice.AGAINST)
    await world.close(first)
    second = await propose(world, after=first, date="2026-12-09")
    assert not (await world.brief(second)).needs_no_vote
    assert (await world.close(second, MEETING)).result == "inquorate"


@pytest.mark.parametrize(("voters", "needs_no_vote"), [(0, True), (1, False)])
async def test_a_withdrawn_vote_counts_once_someone_has_voted(world, voters, needs_no_vote):
    first = await world.opened()
    await world.votes(first, SEATS[:voters], Choice.AGAINST)
    await withdraws(world, first)
    assert (await world.brief(await propose(world, after=first))).needs_no_vote is needs_no_vote


@pytest.mark.parametrize(("seat", "needs_no_vote"), [("dental", True), ("lead", False)])
async def test_it_is_a_vote_if_its_proposer_is_ruled_out(world, seat, needs_no_vote):
    first = await propose(world)
    conflict = await declare(world, first, seat)
    await rule(world, conflict, who=conflict.asked)
    await world.close(first, (await world.brief(first)).decision.closes_at)
    second = await propose(world, after=first, date="2026-12-09")
    assert (await world.brief(second)).needs_no_vote is needs_no_vote


@pytest.mark.parametrize(("seat", "needs_no_vote"), [("lead", False), ("dental", True)])
async def test_it_becomes_a_vote_if_its_proposer_is_ruled_out_later(world, seat, needs_no_vote):
    decision = await propose(world)
    conflict = await declare(world, decision, seat)
    await rule(world, conflict, who=conflict.asked)
    brief = await world.brief(decision)
    assert brief.needs_no_vote is needs_no_vote
    assert brief.decision.closes_at == (DEADLINE if needs_no_vote else FRESH_DEADLINE)


@pytest.mark.parametrize("ratified", [True, False])
async def test_it_is_a_vote_after_a_refused_ratification(world, ratified):
    first = await propose(world)
    await world.close(first)
    world.now = MEETING
    await ratifies(world, first, ratified=ratified, present=SEATS, against=() if ratified else SEATS)
    second = await propose(world, after=first, date=(MEETING + timedelta(days=7)).date().isoformat())
    assert (await world.brief(second)).needs_no_vote is ratified


@pytest.mark.parametrize(("in_favour", "result"), [(0, "lost"), (8, "lost"), (9, "carried")])
async def test_a_lost_motion_needs_votes_when_it_is_put_as_agreed_in_the_plan(world, in_favour, result):
    meeting = await gathered(world, SEATS[1:])
    first = (await put(world, meeting, decision_class="financial", amount="6000")).decision
    await world.votes(first, SEATS, Choice.AGAINST)
    await close(world, first)
    second = (
        await put(world, meeting, decision_class="planned", amount="6000", plan_line="IMTP 4.2", if_asked="replaces")
    ).decision
    await world.votes(second, SEATS[:in_favour])
    assert (await close(world, second)).result == result
    brief = await world.brief(second)
    assert brief.outcome == brief.decision.outcome


@pytest.mark.parametrize("noticed_by", ["sweep", "close"])
async def test_a_vote_against_that_starts_to_matter_later_calls_the_vote(world, noticed_by):
    decision = await propose(world)
    await world.do(say_money, SayMoney, PEOPLE["dental"], decision=decision, reason="It is not in the plan")
    await world.vote(decision, "gp", Choice.AGAINST)
    await world.do(take_money_back, TakeMoneyBack, PEOPLE["dental"], decision=decision)
    await (periodic.sweep(world.store) if noticed_by == "sweep" else world.close(decision))
    brief = await world.brief(decision)
    assert (brief.decision.current_state, brief.needs_no_vote) == ("open", False)
    assert brief.decision.closes_at > DEADLINE


async def test_only_someone_who_could_vote_calls_it_and_only_once(world):
    decision = await propose(world)
    await rule(world, await declare(world, decision, "dental"))
    assert not isinstance(await press(world, decision, SECRETARY), VoteCalled)
    refused(await press(world, decision, "dental"), "recused")
    assert isinstance(await press(world, decision), VoteCalled)
    world.now += timedelta(days=1)
    refused(await press(world, decision, "lead"), "vote-already-open")
    assert (await world.brief(decision)).decision.closes_at == FRESH_DEADLINE
    assert PEOPLE["dental"] not in {message["to"] for message in await world.parcels("vote-asked")}


async def test_no_vote_is_called_after_the_deadline_or_on_other_proposals(world):
    ordinary, planned = await world.opened(title="Parking"), await propose(world)
    refused(await press(world, ordinary), "vote-already-open")
    world.now = DEADLINE
    refused(await press(world, planned), "decision-closed")


@pytest.mark.parametrize("noticed_by", ["sweep", "close"])
async def test_it_becomes_a_vote_if_its_proposers_interest_has_no_ruling_at_the_deadline(world, noticed_by):
    decision = await propose(world)
    await declare(world, decision, "lead")
    world.now = DEADLINE
    await (periodic.sweep(world.store) if noticed_by == "sweep" else world.close(decision))
    brief = await world.brief(decision)
    assert (brief.decision.current_state, brief.needs_no_vote) == ("open", False)
    assert (await world.close(decision, brief.decision.closes_at)).result == "inquorate"


@pytest.mark.parametrize(("seat", "ruling"), [("lead", Ruling.TAKE_PART), ("dental", None)])
async def test_no_vote_is_needed_for_a_cleared_proposer_or_another_members_interest(world, seat, ruling):
    decision = await propose(world)
    conflict = await declare(world, decision, seat)
    if ruling:
        await rule(world, conflict, ruling, who=conflict.asked)
    assert (await world.close(decision)).result == "carried"


async def test_a_planned_motion_needs_votes_while_its_proposers_interest_has_no_ruling(world):
    meeting = await gathered(world, SEATS[1:])
    decision = (await put(world, meeting, decision_class="planned", amount="6000", plan_line="IMTP 4.2")).decision
    await declare(world, decision, "lead")
    assert (await close(world, decision)).result != "carried"
