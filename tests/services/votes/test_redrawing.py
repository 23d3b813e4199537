"""A message that asked for something is drawn anew when it is settled, and nothing is sent that was not sent before."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.agenda.declarations import DeclareNothing, declare_nothing
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.reminders import Remind, remind
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import SendMinutes, send_minutes
from bot.services.votes.consensus import AnswerConsensus, MoveToVote, answer_consensus, move_to_vote
from bot.services.votes.proxies import AnswerProxy, CastForProxy, GiveProxy, answer_proxy, cast_for_proxy, give_proxy
from storage import tables as t
from storage.facts import Said
from tests.support.faults.slack_requests import rows
from tests.support.services.deciding import seeking_agreement
from tests.support.services.meeting_world import DEVELOPMENT_MANAGER, HELD, LEAD, add, agree, called, gathered
from tests.support.services.votes.redrawing import MINUTE, delivered, redrawn
from tests.support.services.world import DEADLINE, PEOPLE, SECRETARY


async def reminded(world):
    decision = await world.opened()
    world.now = DEADLINE - timedelta(days=1) + MINUTE
    await world.do(remind, Remind, "", decision=decision)
    return decision


@pytest.mark.parametrize("how", ["closed", "withdrawn"])
async def test_reminders_lose_their_buttons_when_the_vote_is_over(either, how):
    world = either
    decision = await reminded(world)
    sent = await delivered(world, "reminder", but={PEOPLE["gp"]})
    assert len(sent) == 33, "each first request is also edited once"
    assert len(set(sent)) == 22, "asked at the opening, and again the day before"
    if how == "closed":
        await world.close(decision)
    else:
        await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], decision=decision, reason="No need")
    assert [to for kind, to in await redrawn(world) if kind == "reminder"] == sorted(
        person for seat, person in (*PEOPLE.items(), *PEOPLE.items()) if seat != "gp"
    )


async def test_what_was_never_sent_is_not_sent_because_it_is_over(world):
    decision = await reminded(world)
    names = ("key", "state", "ready_at", "sent_ts")
    before = await rows(world.store, t.Outbox, *names, kind="reminder")
    assert before
    await world.close(decision)
    assert await rows(world.store, t.Outbox, *names, kind="reminder") == before


async def test_an_agreement_takes_the_buttons_from_what_that_member_was_asked(world):
    await seeking_agreement(world)
    decision = await world.opened(date="2026-12-20")
    await world.do(answer_consensus, AnswerConsensus, PEOPLE["gp"], decision=decision, answer=Said.AGREE)
    await world.do(answer_consensus, AnswerConsensus, PEOPLE["ahp"], decision=decision, answer=Said.AGREE)
    assert len(await delivered(world, "consensus-receipt")) == 2
    await world.do(
        answer_consensus, AnswerConsensus, PEOPLE["gp"], decision=decision, answer=Said.CONCERN, words="Cost"
    )
    assert await redrawn(world) == [("consensus-receipt", PEOPLE["gp"])]
    await world.do(move_to_vote, MoveToVote, PEOPLE["lead"], decision=decision)
    asked = [one for one in await redrawn(world) if one[0] == "consensus-receipt"]
    assert {to for _, to in asked} == {PEOPLE["gp"], PEOPLE["ahp"]}


async def test_a_declaration_takes_the_button_from_the_suggestion_to_declare(world):
    decision = await reminded(world)
    await delivered(world, "reminder")
    said = {"decision": decision, "kind": "personal", "nature": "Kin"}
    await world.do(declare_conflict, DeclareConflict, PEOPLE["gp"], **said)
    assert (await redrawn(world)).count(("reminder", PEOPLE["gp"])) == 2


async def test_a_vote_redraws_only_the_voters_own_reminders(either):
    world = either
    decision = await reminded(world)
    await redrawn(world)  # This delivers everything, including the card, to which the reminders link.
    await world.vote(decision, "gp")
    assert [to for kind, to in await redrawn(world) if kind == "reminder"] == [PEOPLE["gp"]] * 2
    await world.vote(decision, "gp", Choice.AGAINST)
    assert [to for kind, to in await redrawn(world) if kind == "reminder"] == [PEOPLE["gp"]] * 2


async def test_a_receipt_follows_what_becomes_of_its_vote(either):
    world = either
    decision = await world.opened()
    first = await world.vote(decision, "gp")
    await delivered(world, "receipt")
    receipts = [("receipt", PEOPLE["gp"])]
    await world.vote(decision, "gp", Choice.AGAINST)
    assert await redrawn(world) == receipts
    assert first.ballot in (await world.parcels("receipt"))[0]["key"]
    said = {"decision": decision, "kind": "personal", "nature": "Kin"}
    conflict = await world.do(declare_conflict, DeclareConflict, PEOPLE["gp"], **said)
    assert receipts[0] in await redrawn(world)
    ruled = {"conflict": conflict.conflict, "ruling": Ruling.SPEAK}
    await world.do(rule_on_conflict, RuleOnConflict, PEOPLE["lead"], **ruled)
    assert receipts[0] in await redrawn(world)


async def test_the_question_about_the_agenda_is_settled_by_each_answer(world):
    meeting = await called(world)
    await agree(world, meeting, "lead")
    (first,) = await delivered(world, "agenda-asked")
    await agree(world, meeting, "development-manager")
    assert await redrawn(world) == [("agenda-asked", DEVELOPMENT_MANAGER)]
    world.now += timedelta(days=8)
    await add(world, meeting)
    assert len({*await delivered(world, "agenda-asked")} - {first}) == 2
    await agree(world, meeting, "lead")
    assert ("agenda-asked", LEAD) in await redrawn(world)


async def test_the_question_about_the_agenda_is_redrawn_when_its_meeting_is_cancelled(world):
    meeting = await called(world)
    await agree(world, meeting, "lead")
    await delivered(world, "agenda-asked")
    for person in (LEAD, DEVELOPMENT_MANAGER):
        await world.do(stand_down, StandDown, person, meeting=meeting, reason="Snow")
    assert ("agenda-asked", DEVELOPMENT_MANAGER) in await redrawn(world)


async def test_whoever_carries_an_unused_free_proxy_is_reminded_with_the_vote_and_once_only(either):
    world = either
    decision = await world.opened()
    for grantor, holder, instruction in (
        ("ahp", "gp", None),
        ("dental", "nursing", None),
        ("optometry", "lead", Choice.FOR),
    ):
        facts = {"decision": decision, "holder_person": PEOPLE[holder], "instruction": instruction}
        given = await world.do(give_proxy, GiveProxy, PEOPLE[grantor], **facts)
        await world.do(answer_proxy, AnswerProxy, PEOPLE[holder], proxy=given.proxy, accept=True)
        if grantor == "dental":
            await world.do(cast_for_proxy, CastForProxy, PEOPLE[holder], proxy=given.proxy, choice=Choice.AGAINST)
    world.now = DEADLINE - timedelta(days=1) + MINUTE
    for _ in range(2):
        await world.do(remind, Remind, "", decision=decision)
    (reminded,) = await world.parcels("proxy-reminder")
    assert (reminded["to"], reminded["reminder"]) == (PEOPLE["gp"], True)
    proxy = reminded["data"]["proxy"]
    await delivered(world, "proxy-reminder")
    await world.do(cast_for_proxy, CastForProxy, PEOPLE["gp"], proxy=proxy, choice=Choice.FOR)
    assert ("proxy-reminder", PEOPLE["gp"]) in await redrawn(world)


async def test_a_proxy_of_somebody_who_votes_or_is_recused_is_not_reminded_of(world):
    decision = await world.opened()
    for grantor, holder in (("ahp", "gp"), ("dental", "nursing")):
        facts = {"decision": decision, "holder_person": PEOPLE[holder], "instruction": None}
        given = await world.do(give_proxy, GiveProxy, PEOPLE[grantor], **facts)
        await world.do(answer_proxy, AnswerProxy, PEOPLE[holder], proxy=given.proxy, accept=True)
    said = {"decision": decision, "kind": "personal", "nature": "Kin"}
    conflict = await world.do(declare_conflict, DeclareConflict, PEOPLE["ahp"], **said)
    ruled = {"conflict": conflict.conflict, "ruling": Ruling.WITHDRAW}
    await world.do(rule_on_conflict, RuleOnConflict, PEOPLE["lead"], **ruled)
    await world.vote(decision, "dental")
    world.now = DEADLINE - timedelta(days=1) + MINUTE
    await world.do(remind, Remind, "", decision=decision)
    assert await world.parcels("proxy-reminder") == []


async def test_the_question_what_there_is_to_declare_is_over_with_the_meeting(world):
    meeting = await called(world)
    await world.do(declare_nothing, DeclareNothing, PEOPLE["gp"], meeting=meeting)
    world.now = HELD - timedelta(days=1)
    for one in ("lead", "development-manager"):
        await agree(world, meeting, one)
    assert len(await delivered(world, "agenda")) == 1 + 12 + 5  # The channel, the members and the standing attendees.
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert {to for kind, to in await redrawn(world) if kind == "agenda"} >= set(PEOPLE.values())


async def test_once_the_secretariat_has_sent_the_minutes_the_chair_is_not_asked_to_send_them(either):
    world = either
    meeting = await gathered(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert len(await delivered(world, "minutes-ready")) == 2
    await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)
    assert [to for kind, to in await redrawn(world) if kind == "minutes-ready"] == sorted([LEAD, SECRETARY])
