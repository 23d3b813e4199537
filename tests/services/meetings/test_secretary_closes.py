"""The secretary records that the Chair closed a vote or the meeting, unless that needs a second person."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.meetings.attendance import InviteGuest, invite_guest
from bot.services.meetings.motions import record_show_of_hands
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.votes.show_of_hands import HandsEntered, HandsQuery, RecordHands, find_show_of_hands
from storage.facts import PresenceState
from tests.services.meetings.helpers.secretary_closes import MEMBERS, SPENDING, adopt_with
from tests.services.minutes.stored_world import change
from tests.support.services.meeting_world import HELD, LEAD, close, gathered, here, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, refused

LIVE, LAST_MOMENT, LATER = timedelta(minutes=5), timedelta(hours=18, seconds=-1), timedelta(hours=18, seconds=1)


async def record_all_for(world, decision):
    listed = await world.ask(find_show_of_hands, HandsQuery, SECRETARY, decision=decision)
    entered = HandsEntered(fingerprint=listed.fingerprint, most="for", names_shown=True)
    facts = {"decision": decision, "entered": entered, "closes_for_chair": True}
    return await world.do(record_show_of_hands, RecordHands, SECRETARY, **facts)


@pytest.mark.parametrize(
    ("is_signed", "motion", "delay", "is_enough"),
    [
        (True, SPENDING, LATER, True),
        (False, {}, LATER, True),
        (False, SPENDING, LIVE, False),
        (False, SPENDING, LAST_MOMENT, False),
        (False, SPENDING, LATER, False),
    ],
    ids=["signed for", "no cost", "live", "within 18 hours", "unsigned and later"],
)
async def test_her_record_decides_the_motion_unless_no_one_would_check_the_spending(
    world, *, is_signed, motion, delay, is_enough
):
    def set_signature(terms):
        next(kind for kind in terms["classes"] if kind["id"] == "financial")["needs_signature"] = is_signed

    await adopt_with(world, set_signature)
    meeting = await gathered(world, MEMBERS)
    world.now = HELD + delay
    decision = (await put(world, meeting, SECRETARY, **motion)).decision
    assert (await record_all_for(world, decision)).result == ("carried" if is_enough else "undetermined")


async def test_a_secretary_with_an_interest_leaves_an_online_vote_to_the_chair_even_if_she_can_vote(world):
    await change(world, lambda tx: tx.appoint(world.body, "nursing", SECRETARY))
    meeting = await gathered(world, MEMBERS)
    item = (await matters(world, meeting))[0].id
    declared = await world.do(declare_on_item, DeclareOnItem, SECRETARY, item=item, kind="personal", nature="Kin")
    accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=Ruling.TAKE_PART))
    decision = accepted(await put(world, meeting)).decision
    await world.vote(decision, "dental")
    assert (await record_all_for(world, decision)).result == ""
    refused(await close(world, decision, SECRETARY), "chair-must-close")


async def test_no_vote_is_enough_for_an_empty_chair(world):
    meeting = await gathered(world, MEMBERS)
    decision = (await put(world, meeting)).decision
    await here(world, meeting, "lead", PresenceState.LEFT)
    refused(await close(world, decision, SECRETARY), "chair-must-close")


async def test_she_adds_a_guest_and_closes_a_meeting_that_the_terms_give_to_the_chair(world):
    await adopt_with(world, lambda terms: terms["meetings"]["closing"].update(closed_by=["chair"]))
    meeting = await gathered(world)
    accepted(await world.do(invite_guest, InviteGuest, SECRETARY, meeting=meeting, name="11 residents"))
    accepted(await world.do(invite_guest, InviteGuest, SECRETARY, meeting=meeting, person=COLLEAGUE))
    assert [message["data"]["by"] for message in await world.parcels("invited-to-all")] == [LEAD]
    refused(await world.do(close_meeting, CloseMeeting, PEOPLE["gp"], meeting=meeting, confirmed=True), "may-not-close")
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
