"""A deputy reads only the confidential business that they cover, and someone who leaves stops reading it."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel, Ruling
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.briefs import editions
from bot.services.briefs.meeting_lists import MeetingsQuery, minutes_meant
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.meetings.attendance import NoteActing, NoteSelf, note_acting, note_self
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.body_roles import has_part
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.meeting_roles import list_covered_meetings
from bot.services.votes.my_votes import VotesQuery, my_votes
from bot.views.decisions.own_vote import is_vote_changeable
from storage.facts import PresenceState
from tests.services.minutes.stored_world import (
    DISPUTE_NOTE,
    OPEN_NOTE,
    STAFFING_NOTE,
    approve,
    change,
    hold_meeting,
    read,
    send,
    text,
)
from tests.services.secrecy.helpers.deputies_and_leavers import (
    DENTIST,
    SECRET,
    cover,
    make_confidential,
    reads_item,
    reads_vote,
)
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meeting_world import HELD, LEAD, add, called, gathered, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, DEADLINE, OTHER, PEOPLE, SEATS

AUGUST = {"scope": "period", "first": "2027-08-02", "last": "2027-08-06"}
each_ruling = pytest.mark.parametrize(
    ("ruling", "reads"), [(Ruling.WITHDRAW, False), (Ruling.SEND_ALTERNATE, True), (Ruling.SPEAK, True)]
)


async def test_a_deputy_for_next_year_reads_nothing_today(world):
    await cover(world, **AUGUST)
    assert "Okapi" not in repr(await world.brief(await world.opened(**SECRET), COLLEAGUE))
    assert not await reads_item(world, await make_confidential(world, await called(world)))


@pytest.mark.parametrize(("seconds", "reads"), [(-1, True), (0, False), (1, False)])
async def test_reading_an_open_vote_ends_with_the_period(world, seconds, reads):
    await cover(world, scope="period", last="2026-11-24")
    decision = await world.opened(**SECRET)
    world.now = datetime(2026, 11, 25, tzinfo=UTC) + timedelta(seconds=seconds)
    assert await reads_vote(world, decision) is reads


@pytest.mark.parametrize(("days", "reads"), [(-1, False), (0, True), (1, True)])
async def test_a_closed_vote_is_read_only_if_the_period_lasted_to_its_close(world, days, reads):
    await cover(world, scope="period", last=str(DEADLINE.date() + timedelta(days=days)))
    decision = await world.opened(**SECRET)
    await world.close(decision)
    world.now += timedelta(days=5)
    assert await reads_vote(world, decision) is reads


async def test_a_standing_deputy_does_not_read_votes_that_were_over_before_they_accepted(world):
    earlier = await world.opened(**SECRET)
    await world.close(earlier)
    await cover(world)
    assert not await reads_vote(world, earlier)


async def test_a_deputy_for_one_meeting_reads_that_meeting_alone(world):
    covered, other = await called(world), await called(world, date="2026-12-17", matters="Parking")
    await cover(world, scope="meeting", meeting=covered)
    assert await reads_item(world, await make_confidential(world, covered))
    assert not await reads_item(world, await make_confidential(world, other))
    assert not await reads_vote(world, await world.opened(**SECRET))


async def test_a_deputy_reads_a_decision_that_their_meeting_is_to_ratify(world):
    decision = await world.opened(**SECRET)
    await world.votes(decision, SEATS)
    await world.close(decision)
    (item,) = await world.look(lambda tx: tx.matter_items(tx.decision(decision).matter))
    await cover(world, scope="meeting", meeting=item.meeting)
    assert await reads_vote(world, decision)


@each_ruling
async def test_the_ruling_on_a_member_decides_whether_their_deputy_reads_a_vote(world, ruling, reads):
    await cover(world)
    await cover(world, OTHER, by="gp")
    decision = await world.opened(**SECRET)
    accepted(await rule(world, await declare(world, decision, "dental"), ruling))
    assert await reads_vote(world, decision) is reads
    assert await reads_vote(world, decision, OTHER)


@each_ruling
async def test_the_ruling_on_a_member_decides_whether_their_deputy_reads_an_item(world, ruling, reads):
    meeting = await called(world)
    item = await make_confidential(world, meeting)
    declared = await world.do(declare_on_item, DeclareOnItem, DENTIST, item=item, kind="financial", nature="A bidder")
    accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=ruling))
    await cover(world, scope="meeting", meeting=meeting)
    assert await reads_item(world, item) is reads


async def test_a_deputy_reads_a_motion_only_if_they_come_instead_of_the_member(world):
    await cover(world)
    await cover(world, OTHER, by="third-sector", **AUGUST)
    meeting = await gathered(world)
    accepted(await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="third-sector", person=OTHER))
    item = await make_confidential(world, meeting)
    motion = (await put(world, meeting)).decision
    assert [await reads_item(world, item), await reads_vote(world, motion)] == [False, False]
    assert [await reads_item(world, item, OTHER), await reads_vote(world, motion, OTHER)] == [True, True]


async def test_a_deputy_gets_a_paper_that_followed_its_item_to_their_meeting(world):
    meeting = await gathered(world)
    item = await make_confidential(world, meeting)
    await world.meets(HELD + timedelta(days=30))
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    later = (await world.look(lambda tx: tx.matter_items(tx.item(item).matter)))[-1]
    await cover(world, scope="meeting", meeting=later.meeting)
    assert await reads_item(world, later.id)
    assert await world.look(lambda tx: is_item_hidden(tx, item, COLLEAGUE))


async def test_a_deputy_has_part_two_of_the_minutes_only_for_a_meeting_that_they_covered(world):
    await cover(world, by="third-sector")
    held = await hold_meeting(world)
    await cover(world, OTHER, by="medicines")
    await send(world, held)
    assert STAFFING_NOTE in await text(world, held, COLLEAGUE, part_two=True)
    named_later = await text(world, held, OTHER, part_two=True)
    assert (OPEN_NOTE in named_later, STAFFING_NOTE in named_later) == (True, False)


async def test_a_member_who_leaves_keeps_their_receipt_but_not_the_confidential_business(world):
    item = (await add(world, await called(world), by="dental", **SECRET)).item
    decision = await world.opened(**SECRET)
    await world.vote(decision, "dental")
    facts = {"body": world.body, "place": "seat:dental", "agreed": "the group"}
    accepted(await world.do(end_appointment, EndAppointment, LEAD, **facts))
    assert await world.look(lambda tx: is_item_hidden(tx, item, DENTIST))
    brief = await world.brief(decision, DENTIST)
    assert "Okapi" not in repr(brief)
    assert not is_vote_changeable(brief)
    (receipt,) = await world.ask(my_votes, VotesQuery, DENTIST)
    assert (receipt.ref, receipt.choice) == (brief.decision.ref, "for")
    await world.close(decision)
    assert not await reads_vote(world, decision, DENTIST)


@pytest.mark.parametrize("changes", [{}, {"channel": Channel.URGENT, "reason": "No heat"}], ids=["vote", "urgent"])
async def test_a_member_who_leaves_after_a_decision_does_not_read_what_follows(world, changes):
    decision = await world.opened(**SECRET, **changes)
    if not changes:
        await world.vote(decision, "dental")
        await world.close(decision)
    assert await reads_vote(world, decision, DENTIST)
    facts = {"body": world.body, "place": "seat:dental", "agreed": "the group"}
    accepted(await world.do(end_appointment, EndAppointment, LEAD, **facts))
    assert "Okapi" not in repr(await world.brief(decision, DENTIST))
    assert await reads_vote(world, decision, PEOPLE["gp"])
    assert [receipt.choice for receipt in await world.ask(my_votes, VotesQuery, DENTIST)] == (
        [] if changes else ["for"]
    )


async def test_a_chair_who_is_replaced_no_longer_reads_the_vote_that_they_started(world):
    decision = await world.opened(**SECRET)
    await change(world, lambda tx: tx.appoint(world.body, "lead", OTHER))
    assert [await reads_vote(world, decision, person) for person in (LEAD, OTHER)] == [False, True]


async def hold_with_deputy(world, how):
    """Hold a meeting at which the colleague stands in for a member who must withdraw from the contract dispute."""

    async def arrive(meeting):
        item, member = (await matters(world, meeting))[1].id, PEOPLE["third-sector"]
        declared = await world.do(declare_on_item, DeclareOnItem, member, item=item, kind="financial", nature="Shares")
        accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=Ruling.WITHDRAW))
        if how == "named":
            await cover(world, by="third-sector", scope="meeting", meeting=meeting)
        accepted(await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="third-sector", person=COLLEAGUE))
        if how == "left early":
            accepted(await world.do(note_self, NoteSelf, COLLEAGUE, meeting=meeting, state=PresenceState.LEFT))

    return await hold_meeting(world, after_start=arrive)


@pytest.mark.parametrize("how", ["named", "ticked", "left early"])
async def test_a_deputy_for_one_meeting_gets_its_minutes_until_their_member_leaves(world, how):
    held = await hold_with_deputy(world, how)
    await send(world, held)
    assert COLLEAGUE in [message["to"] for message in await world.parcels("minutes-draft")]
    assert [brief.meeting.id for brief in await world.ask(minutes_meant, MeetingsQuery, COLLEAGUE)] == [held.meeting]
    assert await world.look(lambda tx: has_part(tx, world.body, COLLEAGUE))
    minutes = await text(world, held, COLLEAGUE, part_two=True)
    assert (STAFFING_NOTE in minutes, DISPUTE_NOTE in minutes) == (True, False)
    world.now += timedelta(days=1)
    facts = {"body": world.body, "place": "seat:third-sector", "agreed": "the group"}
    accepted(await world.do(end_appointment, EndAppointment, LEAD, **facts))
    await change(world, lambda tx: tx.appoint(world.body, "third-sector", OTHER))
    assert isinstance(await read(world, held, COLLEAGUE, part_two=True), Refusal)


async def test_minutes_that_were_stored_without_a_deputys_edition_give_them_part_one(world, monkeypatch):
    held = await hold_with_deputy(world, "ticked")
    with monkeypatch.context() as patch:
        patch.setattr(editions, "_list_special_readers", lambda *_: [])
        await send(world, held)
    await approve(world, held)
    minutes = await text(world, held, COLLEAGUE, part_two=True)
    assert [note in minutes for note in (OPEN_NOTE, STAFFING_NOTE, DISPUTE_NOTE)] == [True, False, False]
    assert not await world.look(lambda tx: list_covered_meetings(tx, world.body, COLLEAGUE))


async def test_a_deputy_who_is_only_ticked_reads_the_business_of_that_meeting(world):
    meeting = await gathered(world)
    item = await make_confidential(world, meeting)
    assert not await reads_item(world, item)
    accepted(await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="third-sector", person=COLLEAGUE))
    assert await reads_item(world, item)
    assert await reads_vote(world, (await put(world, meeting)).decision)
