"""Who acts for a member, or holds their proxy, does so until it ends: what was done by then stands."""

from dataclasses import replace

import pytest

from bot.rules.facts.record import Choice
from bot.services.alternates.mandate_answers import MandateEnded
from bot.services.duties.home import HomeQuery, home_of
from bot.services.votes.recorded_votes import RecordVote, record_vote
from storage.facts import OfferState, PersonKind, ReceivedBy
from tests.support.services.alternates.naming import answer, appoint, end, name
from tests.support.services.world import (
    COLLEAGUE,
    DEADLINE,
    OTHER,
    SECRETARY,
    Query,
    refused,
)


async def test_only_whoever_was_asked_answers_and_only_once(world):
    given = await name(world)
    refused(await answer(world, given, OTHER), "not-the-nominee", "3.2.2")
    await answer(world, given, accept=False)
    refused(await answer(world, given), "already-answered", "3.2.2")
    assert (await world.look(lambda tx: tx.mandate(given.mandate))).state is OfferState.DECLINED
    other = await name(world, OTHER)
    await end(world, other)
    refused(await answer(world, other, OTHER), "offer-ended", "3.2.2")


@pytest.mark.parametrize("by", ["dental", COLLEAGUE])
async def test_either_side_ends_it_and_what_was_voted_stands(world, by):
    given = await name(world)
    await answer(world, given)
    voted, open_still = await world.opened(), await world.opened(if_asked="different")
    await world.vote(voted, COLLEAGUE, Choice.AGAINST)
    refused(await end(world, given, "gp"), "not-the-mandate", "3.2.2")
    assert isinstance(await end(world, given, by), MandateEnded)
    refused(await world.vote(open_still, COLLEAGUE), "no-seat", "2.2")
    refused(await world.vote(voted, COLLEAGUE), "cover-period-over", "3.2.2")
    refused(await end(world, given, by), "offer-ended", "3.2.2")
    later = await world.opened(if_asked="different")
    assert not await world.look(lambda tx: tx.nominations(decision=later))
    closed = await world.close(voted)
    assert closed.votes_against == 1
    brief = await world.brief(voted)
    assert brief.outcome == brief.decision.outcome


async def test_a_mandate_lapses_with_the_member_who_gave_it(world):
    given = await name(world)
    await answer(world, given)
    await appoint(world, "dental", OTHER)
    decision = await world.opened()
    assert await world.look(lambda tx: tx.nominations(decision=decision)) == ()
    assert isinstance(await end(world, given, OTHER), MandateEnded)


async def test_an_alternate_who_has_left_the_workspace_is_not_carried_over(world):
    await answer(world, await name(world))
    gone = replace(await world.look(lambda tx: tx.person(COLLEAGUE)), kind=PersonKind.DEACTIVATED)
    await world.store.run(lambda tx, _: tx.put_person(gone), Query(act=world.act("U00", "")))
    decision = await world.opened()
    assert await world.look(lambda tx: tx.nominations(decision=decision)) == ()


async def test_what_waits_for_an_answer_stands_on_the_home_page(world):
    given = await name(world)
    waits = (await world.ask(home_of, HomeQuery, COLLEAGUE)).waits
    assert [(wait.act, wait.subject) for wait in waits] == [("answer-mandate", given.mandate)]
    await answer(world, given)
    assert (await world.ask(home_of, HomeQuery, COLLEAGUE)).waits == ()


async def test_the_outcome_is_replayed_the_same_after_a_mandate_has_ended(world):
    given = await name(world)
    await answer(world, given)
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.votes(decision, ("lead", "gp", "pharmacy", "optometry", "nursing", "ahp"))
    await world.vote(decision, COLLEAGUE)
    assert (await world.close(decision, DEADLINE)).votes_for == 7
    await end(world, given)
    brief = await world.brief(decision)
    assert brief.outcome == brief.decision.outcome


async def test_a_vote_by_telephone_is_taken_down_for_the_successor_and_not_for_who_left(world):
    decision = await world.opened()
    await appoint(world, "dental", OTHER)
    facts = {"decision": decision, "seat": "dental", "choice": Choice.FOR}
    evidence = {"received": ReceivedBy.PHONE, "evidence": "Rang at noon"}
    await world.do(record_vote, RecordVote, SECRETARY, **facts, **evidence)
    (vote,) = await world.look(lambda tx: tx.recorded_votes(decision))
    assert vote.person == OTHER
