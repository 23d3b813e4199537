"""A deputy who came with a member whom a ruling replaces counts on a ratification that is entered afterwards.

Spending needs 75% of all 12 members (3.2.4), so with three against, the deputy's vote is the ninth.
"""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.alternates.at_meetings import may_vote_instead
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.matters.interests import list_interests
from bot.services.meetings.ratification_outcomes import Answer, ItemOutcome, PendingQuery, find_pending
from bot.services.meetings.running import TakeItem, take_item
from bot.services.results.roll import list_ratifiers
from bot.text import words
from bot.views.votes.ratification import read_beside, render_form
from storage.facts.record_corrections import ChairChange, HowDecided, ResultChange
from tests.services.meetings.helpers.one_line_each import close
from tests.services.meetings.helpers.record_outcome import AFTER, record
from tests.support.services.alternates.naming import answer, name
from tests.support.services.alternates.naming import meeting as next_meeting
from tests.support.services.corrections.correcting import LEAD, confirm, correct, draft, never_there, read, voted
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import list_receipted
from tests.support.services.meetings.recorded_nominations import read_minutes
from tests.support.services.meetings.roll import assert_verifies, rule_out
from tests.support.services.participation.deputies import register
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, MEETING, OTHER, PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import audit, get_result

MEMBER, AGAINST, BESIDE = PEOPLE["dental"], tuple(SEATS[-3:]), (("dental", COLLEAGUE),)
RATIFIED = ("carried", "signature")


async def carry_two(world, ruling=Ruling.SEND_ALTERNATE):
    """Return a decision with a ruling on Dental's interest, one without, and the meeting that is to ratify them."""
    await register(world)
    ruled = await world.opened()
    plain = await world.opened(title="Flu posters", text="Print posters for the flu clinics.")
    interest = {"decision": ruled, "kind": "financial", "nature": "I own the van"}
    declared = await world.do(declare_conflict, DeclareConflict, MEMBER, **interest)
    accepted(await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=ruling))
    for decision in (ruled, plain):
        await world.votes(decision, [seat for seat in SEATS if seat != "dental"])
    for decision in (ruled, plain):
        await world.close(decision)
    return ruled, plain, await next_meeting(world)


async def find_item(world, meeting, decision):
    return next(item.id for item in await world.look(lambda tx: tx.items(meeting)) if item.decision == decision)


async def start(world, meeting, deputy=f"dental:{COLLEAGUE}"):
    world.now = max(world.now, MEETING) + timedelta(minutes=1)
    present = (*SEATS, *filter(None, [deputy]))
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=present))
    world.now += timedelta(minutes=5)


async def end(world, meeting):
    world.now += timedelta(minutes=5)
    await close(world, meeting)
    world.now += timedelta(minutes=5)


async def list_hands(world, meeting, decision):
    (business,) = (row for row in (await read(world, meeting)).options.business if row.decision.id == decision)
    return {voter.seat: voter.person for hand in business.hands for voter in hand.voters}


async def list_counted(world, meeting, decision):
    def look(tx):
        answer = tx.ratification(decision)
        return {row.person for row in list_ratifiers(tx, tx.meeting(meeting), answer.vote, answer.at)}

    return await world.look(look)


def nine_to_three(decision):
    return voted(decision, **{seat: "against" if seat in AGAINST else "for" for seat in SEATS})


@pytest.mark.parametrize("was_on_item", [False, True])
async def test_a_correction_counts_the_deputy_only_where_the_ruling_applies(world, tmp_path, was_on_item):
    ruled, plain, meeting = await carry_two(world)
    await start(world, meeting)
    if was_on_item:
        accepted(await world.do(take_item, TakeItem, SECRETARY, item=await find_item(world, meeting, ruled)))
    await end(world, meeting)
    assert (await list_hands(world, meeting, ruled))["dental"] == COLLEAGUE
    assert (await list_hands(world, meeting, plain))["dental"] == MEMBER
    assert await correct(world, meeting, nine_to_three(ruled), nine_to_three(plain))
    accepted(await confirm(world, meeting))
    assert await get_result(world, ruled) == await get_result(world, plain) == RATIFIED
    assert (await list_hands(world, meeting, ruled))["dental"] == COLLEAGUE
    assert (await list_hands(world, meeting, plain))["dental"] == MEMBER
    assert COLLEAGUE in await list_counted(world, meeting, ruled)
    assert not await correct(world, meeting, never_there(AGAINST[0])), "A later correction keeps her vote."
    assert await get_result(world, ruled) == RATIFIED
    assert await audit(world, tmp_path) == ""


async def test_everyone_who_is_counted_on_a_ratification_that_a_correction_adds_gets_a_receipt(world):
    ruled, plain, meeting = await carry_two(world)
    await start(world, meeting)
    await end(world, meeting)
    assert await correct(world, meeting, nine_to_three(ruled))
    assert await list_receipted(world, ruled) == []
    accepted(await confirm(world, meeting))
    assert await list_receipted(world, ruled) == sorted({*PEOPLE.values(), COLLEAGUE}), "Her member is told too."
    assert await list_receipted(world, plain) == []
    (receipt,) = await Inbox(world, "write-up-receipt").texts(COLLEAGUE)
    assert "recorded as present and agreeing to ratify this" in receipt


@pytest.mark.parametrize("why", ["absent", "interest", "no-part"])
async def test_a_correction_seats_no_deputy_whom_the_meeting_would_not(world, why):
    ruled, _, meeting = await carry_two(world, Ruling.WITHDRAW if why == "no-part" else Ruling.SEND_ALTERNATE)
    await start(world, meeting, "" if why == "absent" else f"dental:{COLLEAGUE}")
    if why == "interest":
        await rule_out(world, await find_item(world, meeting, ruled), COLLEAGUE)
    await end(world, meeting)
    assert "dental" not in await list_hands(world, meeting, ruled)
    assert (await draft(world, meeting, nine_to_three(ruled))).errors["how"].code == "hands-changed"


async def test_one_round_of_corrections_enters_a_ratification_and_who_chaired_it(world):
    _, plain, meeting = await carry_two(world)
    await start(world, meeting)
    item = await find_item(world, meeting, plain)
    await rule_out(world, item, LEAD)
    await end(world, meeting)
    chair = ChairChange(seat="gp", items=(item,))
    assert isinstance(await draft(world, meeting, chair), FieldErrors), "No one chaired an item that was not reached."
    assert await correct(world, meeting, ResultChange(decision=plain, how=HowDecided.AGREED), chair)
    accepted(await confirm(world, meeting, (await read(world, meeting)).waiting.confirmers[0]))
    assert await get_result(world, plain) == RATIFIED


@pytest.mark.parametrize("ticked", [f"dental:{COLLEAGUE}", ""], ids=["ticked again", "not ticked again"])
async def test_record_outcome_counts_the_deputy_only_where_the_ruling_applies(world, tmp_path, ticked):
    ruled, plain, meeting = await carry_two(world)
    world.now = AFTER
    entered = {"present": ",".join((*SEATS, f"dental={COLLEAGUE}")), f"outcome.{ruled}": "votes"}
    assert read_beside(entered) == BESIDE
    pending = await world.ask(find_pending, PendingQuery, LEAD, about=meeting, present=SEATS, beside=BESIDE)
    assert "(deputy for" in str(
        next(b for b in render_form(pending, words(), entered)["blocks"] if b.get("block_id") == f"against.{ruled}")
    )
    outcomes = (ItemOutcome(decision=ident, answer=Answer.VOTES, against=AGAINST) for ident in (ruled, plain))
    recorded = accepted(await record(world, *outcomes, deputies=(), beside=BESIDE))
    assert [outcome for _, outcome in recorded.outcomes] == ["ratified", "ratified"]
    assert COLLEAGUE in await list_counted(world, meeting, ruled)
    assert COLLEAGUE not in await list_counted(world, meeting, plain)
    assert (await world.look(lambda tx: tx.present_seats(meeting)))["dental"] == MEMBER
    await assert_verifies(world)

    await start(world, meeting, ticked)
    await end(world, meeting)
    assert not await correct(world, meeting, never_there(AGAINST[0])), "A later write-up keeps her vote."
    assert await get_result(world, ruled) == await get_result(world, plain) == RATIFIED
    assert await audit(world, tmp_path) == ""


async def test_record_outcome_takes_a_vote_that_could_not_be_closed_until_after_the_meeting(world):
    await world.adopt()
    decision = await world.opened()
    await world.votes(decision, SEATS)
    await world.close(decision, AFTER)
    accepted(await record(world, ItemOutcome(decision=decision, answer=Answer.VOTES)))
    meeting = await next_meeting(world)
    await start(world, meeting, "")
    await end(world, meeting)
    assert await get_result(world, decision) == RATIFIED
    assert "to ratify" in await read_minutes(world, meeting)


@pytest.mark.parametrize("why", ["unnamed", "interest", "no-part"])
async def test_record_outcome_seats_no_deputy_whom_the_meeting_would_not(world, why):
    ruled, _, meeting = await carry_two(world, Ruling.WITHDRAW if why == "no-part" else Ruling.SEND_ALTERNATE)
    if why == "interest":
        await rule_out(world, await find_item(world, meeting, ruled), COLLEAGUE)
    world.now = AFTER
    outcome = ItemOutcome(decision=ruled, answer=Answer.VOTES, against=AGAINST)
    beside = (("dental", SECRETARY),) if why == "unnamed" else BESIDE
    assert list((await record(world, outcome, deputies=(), beside=beside)).errors) == [f"against.{ruled}"]


@pytest.mark.parametrize("is_on_item", [False, True])
async def test_record_outcome_follows_each_ruling_at_a_meeting_that_was_left_open(world, is_on_item):
    ruled, plain, meeting = await carry_two(world)
    await start(world, meeting)
    if is_on_item:
        accepted(await world.do(take_item, TakeItem, SECRETARY, item=await find_item(world, meeting, ruled)))
    world.now = AFTER
    pending = await world.ask(find_pending, PendingQuery, LEAD, about=meeting)
    assert {item.decision.id: item.asked.people["dental"] for item in pending.items} == {
        ruled: COLLEAGUE,
        plain: MEMBER,
    }
    outcomes = (ItemOutcome(decision=ident, answer=Answer.VOTES, against=AGAINST) for ident in (ruled, plain))
    accepted(await record(world, *outcomes, present=(), declared="Asked at the start."))
    assert await get_result(world, ruled) == await get_result(world, plain) == RATIFIED
    assert COLLEAGUE in await list_counted(world, meeting, ruled)
    assert COLLEAGUE not in await list_counted(world, meeting, plain)
    assert (await world.look(lambda tx: tx.present_seats(meeting)))["dental"] == MEMBER


async def rule_on_lead(world):
    """Return a decision on which a deputy may vote instead of the Lead, and its meeting."""
    _, plain, meeting = await carry_two(world, Ruling.WITHDRAW)
    await answer(world, await name(world, OTHER, by="lead", scope="named"), OTHER)
    await rule_out(world, await find_item(world, meeting, plain), LEAD, Ruling.SEND_ALTERNATE)
    return plain, meeting


async def test_record_outcome_does_not_pass_the_chair_to_a_deputy(world):
    decision, meeting = await rule_on_lead(world)
    world.now = AFTER
    ticked = {"present": SEATS, "beside": (("lead", OTHER),)}
    pending = await world.ask(find_pending, PendingQuery, SECRETARY, about=decision, **ticked)
    assert (("lead", OTHER) in pending.asked.named, pending.meeting.id) == (True, meeting)
    assert not any(item.asked.deputies for item in pending.items)


async def test_a_correction_seats_the_chairs_deputy_once_someone_else_chairs(world):
    decision, meeting = await rule_on_lead(world)
    await start(world, meeting, f"lead:{OTHER}")
    await end(world, meeting)
    assert "lead" not in await list_hands(world, meeting, decision)
    chair = ChairChange(seat="gp", items=(await find_item(world, meeting, decision),))
    assert await correct(world, meeting, ResultChange(decision=decision, how=HowDecided.AGREED), chair)
    accepted(await confirm(world, meeting, (await read(world, meeting)).waiting.confirmers[0]))
    assert OTHER in await list_counted(world, meeting, decision)


async def test_whoever_gave_the_ruling_votes_instead_only_if_the_member_called_them(world):
    ruled, _, _ = await carry_two(world)
    interests = await world.look(lambda tx: list_interests(tx, tx.decision(ruled).matter))
    assert may_vote_instead(interests, MEMBER, COLLEAGUE, PEOPLE["gp"])
    assert not may_vote_instead(interests, MEMBER, LEAD, PEOPLE["gp"])
    assert may_vote_instead(interests, MEMBER, LEAD, PEOPLE["gp"], is_called=True)
