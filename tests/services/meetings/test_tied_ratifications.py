"""Eight members are tied on a ratification. The Lead has a casting vote, and the GP is the Vice Chair."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import CastingReply, CastingVote, Choice, MeetingVote, Ruling
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.conflicts.subjects import DeclarationQuery
from bot.services.corrections.drafts import DraftVotes, draft_votes
from bot.services.decisions.confirming import AnswerEntries
from bot.services.decisions.recorded_attendance import counted_as
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.minutes.write_ups import answer_write_up
from bot.services.results.ratification_votes import on_record
from bot.services.results.rules_input import load_facts
from storage.facts.meeting_entries import MeetingEntry
from storage.facts.record_corrections import ChairChange, SeatVote
from tests.services.meetings.helpers.one_line_each import read_minutes
from tests.services.meetings.helpers.ratification_roll import convene, give_proxies
from tests.support.services.alternates.naming import meeting as next_meeting
from tests.support.services.conflicts.item_conflicts import declare
from tests.support.services.corrections.correcting import (
    LEAD,
    confirm,
    correct,
    draft,
    list_told,
    never_there,
    voted,
    was_there,
)
from tests.support.services.deciding import adopt, casting_terms
from tests.support.services.meeting_world import call
from tests.support.services.meetings.roll import hand_over, name_deputy, seat_deputy
from tests.support.services.secrecy.months import accepted
from tests.support.services.shown import list_declarable_items
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import audit, finish_meeting, get_result

FOR, AGAINST, NOT_USED, UNANSWERED = CastingReply
GP, FOUR = PEOPLE["gp"], tuple(SEATS[4:8])
RATIFIED, WAITING, REFUSED = ("carried", "signature"), ("carried", "ratification", "signature"), ("not-ratified",)


async def start(world, present=8, *, proxies=(), interested=None, ruling=None, secret=False, deputy_for="", **tie):
    terms, fill = casting_terms()
    del terms["confirmation"]
    terms["tie"] |= tie
    terms["ballots"] |= {"shown": "never"} if secret else {}
    await adopt(world, terms, seats=PEOPLE, fill=fill)
    decision = await world.opened(decision_class="ordinary", amount="", text="That we meet monthly.")
    if interested:
        interest = {"decision": decision, "kind": "financial", "nature": "I own the hall"}
        world.conflict = (await world.do(declare_conflict, DeclareConflict, interested, **interest)).conflict
    if ruling:
        accepted(await world.do(rule_on_conflict, RuleOnConflict, GP, conflict=world.conflict, ruling=ruling))
    await world.votes(decision, [seat for seat in SEATS if PEOPLE[seat] != interested])
    await world.close(decision)
    meeting = await next_meeting(world)
    await give_proxies(world, meeting, *proxies)
    if deputy_for:
        await name_deputy(world, meeting, deputy_for)
    await convene(world, meeting, present)
    return meeting, decision


async def enter(world, decision, casting, by=SECRETARY, **hands):
    hands = {"ratified": True, "voted": True, "against": FOUR, "declared": "Asked at the start.", **hands}
    return await world.do(ratify, Ratify, by, decision=decision, casting=casting, **hands)


async def answer(world, meeting, by=LEAD, *, is_correct=True):
    world.now += timedelta(minutes=1)
    entry = (await world.look(lambda tx: tx.all(MeetingEntry, meeting=meeting)))[-1]
    return await world.do(answer_write_up, AnswerEntries, by, decisions=(entry.id,), is_correct=is_correct)


async def read_casting(world, decision):
    return (await world.look(lambda tx: tx.ratification(decision))).vote.casting


def test_an_answer_without_a_casting_vote_is_logged_without_the_field():
    assert "casting" not in on_record(MeetingVote(present=("lead",)))


@pytest.mark.parametrize(
    ("reply", "by", "result"), [(FOR, LEAD, RATIFIED), (AGAINST, LEAD, REFUSED), (NOT_USED, SECRETARY, REFUSED)]
)
async def test_an_own_or_unused_casting_vote_needs_no_confirmation(world, tmp_path, reply, by, result):
    _, decision = await start(world)
    assert (await enter(world, decision, UNANSWERED, by)).errors["casting"].code == "ratification-tied"
    assert not accepted(await enter(world, decision, reply, by)).is_unconfirmed
    assert await get_result(world, decision) == result
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(
    ("reply", "is_correct", "secret", "result"),
    [(FOR, True, True, RATIFIED), (AGAINST, True, False, REFUSED), (FOR, False, False, WAITING)],
)
async def test_only_its_holder_confirms_a_recorded_casting_vote(world, tmp_path, *, reply, is_correct, secret, result):
    meeting, decision = await start(world, secret=secret)
    assert accepted(await enter(world, decision, reply)).is_unconfirmed
    assert await get_result(world, decision) == WAITING
    assert bool(await list_told(world, "not-ratified")) is (reply is AGAINST)
    assert isinstance(await answer(world, meeting, GP), Refusal)
    accepted(await answer(world, meeting, is_correct=is_correct))
    assert await get_result(world, decision) == result
    assert await audit(world, tmp_path) == ""


async def test_a_casting_vote_counts_only_on_a_tie_and_must_fit_the_outcome(world):
    _, decision = await start(world)
    assert "against" in (await enter(world, decision, FOR, against=tuple(SEATS[3:8]))).errors
    assert (await enter(world, decision, FOR, ratified=False)).errors["outcome"].code == "vote-ratifies"
    assert accepted(await enter(world, decision, AGAINST, against=FOUR[1:])).ratified
    assert await read_casting(world, decision) is None


async def test_the_auditor_recounts_a_tie_with_its_proxy_and_casting_vote(world, tmp_path):
    _, decision = await start(world, 7, proxies=[Choice.AGAINST])
    accepted(await enter(world, decision, FOR, LEAD, against=FOUR[:3]))

    def reverse(log):
        event = next(event for event in log if event["type"] == "slack:ratification:recorded")
        event["data"]["vote"]["casting"]["choice"] = "against"

    assert await audit(world, tmp_path) == ""
    assert "could not, or did not" in await audit(world, tmp_path, reverse)


@pytest.mark.parametrize(
    ("ruling", "present", "holder", "other"), [(Ruling.WITHDRAW, 9, GP, LEAD), (Ruling.TAKE_PART, 8, LEAD, GP)]
)
async def test_the_vice_chair_has_it_only_if_the_chair_is_ruled_out(world, tmp_path, *, ruling, present, holder, other):
    meeting, decision = await start(world, present, interested=LEAD, ruling=ruling)
    accepted(await enter(world, decision, FOR))
    assert isinstance(await answer(world, meeting, other), Refusal)
    accepted(await answer(world, meeting, holder))
    assert (await read_casting(world, decision)).person == holder
    assert await audit(world, tmp_path) == ""


async def test_a_ruling_that_ends_the_tie_removes_the_casting_vote(world, tmp_path):
    _, decision = await start(world, interested=PEOPLE["dental"])
    assert accepted(await enter(world, decision, FOR, LEAD)).waits
    accepted(await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=world.conflict, ruling=Ruling.WITHDRAW))
    assert await get_result(world, decision) == WAITING
    assert await audit(world, tmp_path) == ""


async def test_a_voters_later_interest_stops_the_confirmation(world):
    meeting, decision = await start(world)
    accepted(await enter(world, decision, FOR))
    await finish_meeting(world, meeting)
    world.now += timedelta(minutes=1)
    accepted(await call(world, date=(world.now + timedelta(days=26)).date().isoformat()))
    offered = await world.ask(list_declarable_items, DeclarationQuery, PEOPLE["dental"], meeting=meeting)
    accepted(await declare(world, next(row.item for row in offered if row.ratifies), "dental"))
    assert isinstance(await answer(world, meeting), Refusal)


async def test_the_receipt_says_if_it_was_the_chairs_only_vote(world, tmp_path):
    _, decision = await start(world, 9, only_vote=True)
    accepted(await enter(world, decision, FOR, LEAD))
    counted = await world.look(lambda tx: counted_as(tx, load_facts(tx, tx.decision(decision)), LEAD))
    assert counted.answer == "casting"
    assert await audit(world, tmp_path) == ""


async def correct_later(world, meeting, change):
    await finish_meeting(world, meeting)
    world.now += timedelta(hours=1)
    if await correct(world, meeting, change):
        accepted(await confirm(world, meeting))


@pytest.mark.parametrize(
    ("reply", "result"), [(None, WAITING), (NOT_USED, REFUSED), (FOR, RATIFIED), (AGAINST, REFUSED)]
)
async def test_a_correction_that_reveals_a_tie_needs_its_casting_vote(world, tmp_path, reply, result):
    meeting, decision = await start(world)
    accepted(await enter(world, decision, UNANSWERED, LEAD, against=FOUR[1:]))
    await correct_later(world, meeting, replace(voted(decision, gp="against"), casting=reply))
    if reply in (FOR, AGAINST):
        assert await get_result(world, decision) == WAITING
        assert LEAD in await list_told(world, "write-up-request")
        accepted(await answer(world, meeting))
    assert await get_result(world, decision) == result
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("gp", "is_kept"), [("against", True), ("for", False)])
async def test_a_correction_keeps_a_casting_vote_only_while_the_vote_is_tied(world, tmp_path, gp, is_kept):
    meeting, decision = await start(world)
    accepted(await enter(world, decision, FOR, LEAD))
    await correct_later(world, meeting, voted(decision, gp=gp, **{FOUR[0]: "for"}))
    given = CastingVote(seat="lead", person=LEAD, choice=Choice.FOR)
    assert await read_casting(world, decision) == (given if is_kept else None)
    assert await audit(world, tmp_path) == ""


async def test_a_casting_vote_does_not_pass_to_a_corrected_chair(world):
    meeting, decision = await start(world)
    accepted(await enter(world, decision, FOR, LEAD))
    await correct_later(world, meeting, ChairChange(seat="gp"))
    assert await get_result(world, decision) == WAITING
    assert not await world.look(lambda tx: tx.all(MeetingEntry, meeting=meeting))


async def test_a_revealed_tie_is_counted_again_by_the_next_correction(world, tmp_path):
    meeting, decision = await start(world)
    accepted(await enter(world, decision, UNANSWERED, LEAD, against=FOUR[1:]))
    await correct_later(world, meeting, voted(decision, gp="against"))
    await correct(world, meeting, never_there(SEATS[-1]))
    assert await get_result(world, decision) == WAITING, "It is still tied."
    assert "The meeting’s answer did not settle it" in await read_minutes(world, meeting)
    assert await correct(world, meeting, voted(decision, gp="for"))
    accepted(await confirm(world, meeting))
    assert await get_result(world, decision) == RATIFIED
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("choice", "result"), [(Choice.FOR, RATIFIED), (Choice.AGAINST, REFUSED)])
async def test_a_count_that_regains_its_quorum_needs_only_the_new_vote(world, choice, result):
    """The others voted two for and two against, so the member who is put back decides it."""
    meeting, decision = await start(world, 6)
    accepted(await enter(world, decision, UNANSWERED, LEAD, against=tuple(SEATS[3:5]), not_voting=(SEATS[5],)))
    await correct_later(world, meeting, never_there("gp"))
    assert await get_result(world, decision) == WAITING
    assert (await draft(world, meeting, was_there("gp"))).needs_votes
    votes = (SeatVote(decision=decision, seat="gp", choice=choice),)
    accepted(await world.do(draft_votes, DraftVotes, SECRETARY, meeting=meeting, votes=votes))
    assert await correct(world, meeting)
    accepted(await confirm(world, meeting))
    assert await get_result(world, decision) == result


async def test_a_tie_that_was_refused_without_the_question_stays_refused(world):
    meeting, decision = await start(world)
    accepted(await enter(world, decision, None, ratified=False))
    await correct_later(world, meeting, voted(decision, gp="against", **{FOUR[0]: "for"}))
    assert await get_result(world, decision) == REFUSED


async def test_a_slip_in_the_casting_vote_alone_can_be_put_right(world, tmp_path):
    meeting, decision = await start(world)
    accepted(await enter(world, decision, FOR))
    assert accepted(await draft(world, meeting, replace(voted(decision), casting=AGAINST))).is_saved
    accepted(await answer(world, meeting))
    assert await get_result(world, decision) == REFUSED
    assert await audit(world, tmp_path) == ""


async def test_a_deputy_in_the_chair_confirms_their_own_casting_vote(world, tmp_path):
    meeting, decision = await start(world, deputy_for=SEATS[8])
    await seat_deputy(world, meeting, SEATS[8])
    accepted(await hand_over(world, meeting, SEATS[8]))
    accepted(await enter(world, decision, FOR, abstained=("gp",)))
    assert isinstance(await answer(world, meeting), Refusal)
    accepted(await answer(world, meeting, COLLEAGUE))
    assert await get_result(world, decision) == RATIFIED
    assert await audit(world, tmp_path) == ""
