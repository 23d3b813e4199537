"""Who is there at a meeting: members, those who act for them, and what that makes of the quorum."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.meetings.attendance import NoteActing, NoteOthers, note_acting, note_others
from bot.services.meetings.chairing import Begin, Preside, begin, preside
from bot.services.meetings.running import NobodyDeclares, SettleItem, TakeItem, nobody_declares, settle_item, take_item
from storage.facts import ItemKind, ItemState, PresenceState
from tests.services.meetings.helpers.before_meetings import declares
from tests.support.services.alternates.alternate_confirmations import named
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, called, close, gathered, here, look, matters, put
from tests.support.services.meetings.meeting_run import begun_again, replayed
from tests.support.services.world import ATTENDING, COLLEAGUE, PEOPLE, SEATS, SECRETARY, refused


async def test_presence_without_a_vote_counts_to_the_quorum(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", "gp", "pharmacy"))
    closed = await close(world, decision)
    assert (closed.result, closed.quorate) == ("lost", True)
    assert (await world.brief(decision)).decision.outcome.present == 7


async def test_a_member_who_is_not_noted_as_there_has_no_vote_until_they_are(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting)).decision
    refused(await world.vote(decision, "medicines"), "not-at-the-meeting")
    await here(world, meeting, "medicines")
    assert (await world.vote(decision, "medicines")).choice is Choice.FOR


async def test_without_a_quorum_nothing_is_put_and_the_meeting_goes_on(world):
    meeting = await gathered(world, SEVEN[:4])
    refused(await put(world, meeting), "inquorate", "5.2")
    brief = await look(world, meeting)
    assert (brief.quorum.met, brief.quorum.present, brief.quorum.needed) == (False, 5, 6)
    item = (await matters(world, meeting))[0].id
    assert (await world.do(settle_item, SettleItem, LEAD, item=item, outcome=ItemState.DEFERRED)).item == item


async def test_a_member_in_two_seats_is_one_head_in_the_room_as_in_the_decision(world):
    world.body = ""
    await world.adopt(key="dual", channel="C0DUAL", seats={**PEOPLE, "gp": LEAD})
    meeting = await gathered(world, SEVEN[:5])
    quorum = (await look(world, meeting)).quorum
    assert (quorum.met, quorum.present, quorum.needed) == (False, 5, 6)
    refused(await put(world, meeting, consensus="agreed"), "inquorate", "5.2")


async def test_the_quorum_is_weighed_again_when_somebody_leaves_before_the_close(world):
    meeting = await gathered(world, SEVEN[:5])
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", "gp"))
    for seat in ("pharmacy", "dental"):
        await here(world, meeting, seat, PresenceState.LEFT)
    assert (await close(world, decision)).result == "inquorate"
    assert await replayed(world, decision)


async def test_an_alternate_who_is_there_counts_and_votes_in_the_seat(world):
    meeting = await gathered(world, SEVEN[:4])
    await named(world, meeting, "medicines")
    await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="medicines", person=COLLEAGUE)
    decision = (await put(world, meeting)).decision
    assert (await world.vote(decision, COLLEAGUE)).capacity == "alternate"
    refused(await world.vote(decision, "medicines"), "not-at-the-meeting")
    await world.votes(decision, ("lead", *SEVEN[:4]))
    closed = await close(world, decision)
    assert (closed.votes_for, closed.quorate) == (6, True)
    assert await replayed(world, decision)


async def test_the_member_who_comes_back_takes_over_between_items_by_whoever_runs_the_meeting(world):
    meeting = await gathered(world)
    await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="medicines", person=COLLEAGUE)
    refused(await here(world, meeting, "medicines"), "alternate-at-the-meeting", "3.2.2")
    decision = (await put(world, meeting)).decision
    back = {"meeting": meeting, "seats": {"medicines": "present"}}
    refused(await world.do(note_others, NoteOthers, LEAD, **back), "vote-still-open")
    await close(world, decision)
    await world.do(note_others, NoteOthers, LEAD, **back)
    later = (await put(world, meeting, if_asked="replaces")).decision
    assert (await world.vote(later, "medicines")).capacity == "self"
    assert not hasattr(await world.vote(later, COLLEAGUE), "ballot")


@pytest.mark.parametrize(
    ("seat", "person", "code"), [("medicines", "gp", "already-a-member"), ("medicines", COLLEAGUE, "")]
)
async def test_who_may_act_for_a_member(world, seat, person, code):
    meeting = await gathered(world)
    answer = await world.do(
        note_acting, NoteActing, LEAD, meeting=meeting, seat=seat, person=PEOPLE.get(person, person)
    )
    if code:
        refused(answer, code, "3.2.2")
    else:
        assert answer.there == 8


async def test_presiding_passes_to_a_member_who_is_there(world):
    meeting = await gathered(world)
    refused(await world.do(preside, Preside, LEAD, meeting=meeting, seat="medicines"), "presider-not-there")
    assert (await world.do(preside, Preside, LEAD, meeting=meeting, seat="gp")).presiding == "gp"
    decision = (await put(world, meeting)).decision
    refused(await close(world, decision, "lead"), "not-the-presider")
    assert (await close(world, decision, "gp")).result == "lost"


async def test_apologies_can_be_sent_before_and_people_in_attendance_do_not_count(world):
    meeting = await called(world)
    await here(world, meeting, "dental", PresenceState.APOLOGIES)
    refused(await here(world, meeting, "gp"), "meeting-not-begun")
    refused(await here(world, meeting, "U99", PresenceState.APOLOGIES), "not-with-this-body")
    world.now = HELD
    meeting = await begun_again(world, meeting)
    await here(world, meeting, ATTENDING["finance"])
    brief = await look(world, meeting)
    assert {p.seat: p.state for p in brief.presences} == {
        "dental": "apologies",
        "finance": "attending",
        "lead": "present",
    }
    assert brief.quorum.present == 1


async def nobody(world, meeting, by=LEAD):
    return await world.do(nobody_declares, NobodyDeclares, by, meeting=meeting)


async def states(world, meeting):
    return {one.seat or one.person: one.state for one in (await look(world, meeting)).presences}


async def test_the_secretary_who_begins_a_meeting_is_in_attendance_in_its_minutes(world):
    meeting = await called(world)
    world.now = HELD
    await world.do(begin, Begin, SECRETARY, meeting=meeting)
    assert await states(world, meeting) == {SECRETARY: PresenceState.ATTENDING}


async def test_that_nobody_has_anything_to_declare_answers_for_all_who_are_there_and_goes_on(either):
    meeting = await gathered(either)
    await declares(either, meeting, "gp")
    refused(await nobody(either, meeting, PEOPLE["gp"]), "not-running-it")
    assert (await nobody(either, meeting)).seats == len(SEVEN)
    brief = await look(either, meeting)
    assert set(brief.around.nothing) == {"lead", *SEVEN} - {"gp"}
    assert set(brief.around.silent) == set(SEATS) - {"lead", *SEVEN}
    (item,) = [one.item for one in brief.items if one.item.kind is ItemKind.DECLARATIONS]
    assert item.state is ItemState.DONE
    assert brief.sitting.item == (await matters(either, meeting))[0].id
    assert hasattr(await put(either, meeting, declared=""), "decision")


async def test_said_under_another_item_it_leaves_that_item_in_hand(world):
    meeting = await gathered(world)
    item = (await matters(world, meeting))[1].id
    await world.do(take_item, TakeItem, LEAD, item=item)
    await nobody(world, meeting)
    brief = await look(world, meeting)
    assert brief.sitting.item == item
    assert brief.around.undeclared == ()
