"""A member who holds a proxy can give their own (clause 3.2.2), but never passes on the one that they hold."""

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice, Ruling
from bot.services.briefs.absences import AwayQuery, read_away_options
from bot.services.conflicts.declaring_and_ruling import RuleOnConflict, rule_on_conflict
from bot.services.conflicts.recording import RecordVoteInterest, record_vote_interest
from bot.services.votes.proxies import AnswerProxy, CastForProxy, GiveProxy, answer_proxy, cast_for_proxy, give_proxy
from tests.support.services.alternates import naming
from tests.support.services.meeting_world import LEAD
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    GP,
    NURSE,
    OTHERS,
    count_hands,
    instruct,
    lodge,
    plan,
    start,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import audit

SEVEN = ("lead", *OTHERS[:6])


async def give(world, decision, member, holder, instruction):
    command = {"decision": decision, "holder_person": holder, "instruction": instruction}
    proxy = accepted(await world.do(give_proxy, GiveProxy, member, **command)).proxy
    accepted(await world.do(answer_proxy, AnswerProxy, holder, proxy=proxy, accept=True))
    return proxy


@pytest.mark.parametrize(("is_free", "is_emailed"), [(False, False), (False, True), (True, False)])
async def test_at_a_meeting_both_count_unless_the_first_needs_its_holder(world, tmp_path, is_free, is_emailed):
    meeting, item, other = await plan(world)
    accepted(await instruct(world, meeting, {other if is_free else item: "for"}, DENTIST, NURSE))
    away = await world.ask(read_away_options, AwayQuery, NURSE, target=f"meeting:{meeting}")
    assert GP in [holder.person for holder in away.holders]
    accepted(await (lodge if is_emailed else instruct)(world, meeting, {item: "for"}, member=NURSE))
    await start(world, meeting, 7)
    outcome = (await world.brief(await count_hands(world, meeting, item))).outcome
    assert (outcome.votes_for, outcome.result == "carried") == ((8, False) if is_free else (9, True))
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("instruction", "count"), [(Choice.FOR, 9), (None, 8)])
async def test_between_meetings_the_second_holder_casts_only_one(world, tmp_path, instruction, count):
    decision = await world.opened()
    first = await give(world, decision, DENTIST, NURSE, instruction)
    second = await give(world, decision, NURSE, GP, None)
    accepted(await world.do(cast_for_proxy, CastForProxy, GP, proxy=second, choice=Choice.FOR))
    assert isinstance(await world.do(cast_for_proxy, CastForProxy, GP, proxy=first, choice=Choice.FOR), Refusal)
    await world.votes(decision, SEVEN)
    assert (await world.close(decision)).votes_for == count
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("member", [DENTIST, NURSE])
async def test_proxies_for_a_period_join_an_open_vote_and_return_when_a_ruling_is_lifted(world, tmp_path, member):
    decision = await world.opened()
    for giver, holder in (("dental", "nursing"), ("nursing", "gp")):
        await naming.answer(world, await naming.lodge(world, holder, giver, Choice.FOR), holder)
    interest = await world.do(record_vote_interest, RecordVoteInterest, SECRETARY, decision=decision, person=member)
    for ruling in (Ruling.SPEAK, Ruling.TAKE_PART):
        accepted(await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=interest.conflict, ruling=ruling))
    await world.votes(decision, SEVEN)
    assert (await world.close(decision)).votes_for == 9
    assert await audit(world, tmp_path) == ""
