"""What a meeting did not settle goes on the next agenda, but never on that of a meeting called for what it names."""

from datetime import timedelta

from bot.rules.facts.record import Choice
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.motions import PutDecision, put_decision
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from bot.text import words
from bot.views.meetings.pages import agenda as render_agenda
from storage.facts import ItemKind, ItemState
from tests.services.agenda.helpers.leftovers import extraordinary, matters_of, refused_once
from tests.services.duties.owing import named, owed
from tests.services.matters.questions import confirm_same
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, not_agreed, partners
from tests.support.services.meeting_world import (
    HELD,
    LEAD,
    add,
    agree,
    attended,
    called,
    close,
    gathered,
    here,
    look,
    put,
)
from tests.support.services.meetings.meetings import CHAIR, group
from tests.support.services.world import MEETING, refused


async def test_what_the_terms_refer_goes_on_the_next_agenda_whatever_is_said_to_have_become_of_it(either):
    first, second, item = await refused_once(either)
    await either.do(settle_item, SettleItem, CHIEF, item=item, outcome=ItemState.DONE, note="Not today.")
    kept = next(one.item for one in (await look(either, first)).items if one.item.id == item)
    assert (kept.state, kept.note) == (ItemState.REFERRED, "Not today.")
    await either.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    carried = (await matters_of(either, second))["Falls pilot"]
    assert (await not_agreed(either, second, carried.id, MEETING)).result == "disputed"


async def test_what_is_brought_again_by_hand_under_its_name_is_the_second_attempt(world):
    first, second, _ = await refused_once(world)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    again = (await add(world, second, FINANCE, title="falls pilot", if_asked="same")).item
    assert (await not_agreed(world, second, again, MEETING)).result == "disputed"


async def test_another_matter_is_a_first_attempt(world):
    first, second, _ = await refused_once(world)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    other = (await add(world, second, FINANCE, title="Falls pilot in the north", if_asked="different")).item
    assert (await not_agreed(world, second, other, MEETING, if_asked="different")).result == "referred"


async def test_what_is_left_over_waits_for_the_next_ordinary_meeting(world):
    first, second, _ = await refused_once(world)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    extra = await extraordinary(world, "Home care overspend")
    assert list(await matters_of(world, extra)) == ["Home care overspend"]
    assert list(await matters_of(world, second)) == ["Falls pilot"]
    kinds = {one.item.kind for one in (await look(world, extra)).items}
    assert kinds == {ItemKind.STANDING, ItemKind.DECLARATIONS, ItemKind.MATTER}


async def test_minutes_are_approved_by_an_ordinary_meeting(world):
    first, second, _ = await refused_once(world)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    await world.do(send_minutes, SendMinutes, CHIEF, meeting=first)
    extra = await extraordinary(world, "Home care overspend")
    (due,) = named(await owed(world), "minutes-approval")
    assert due.on == MEETING.date()
    world.now = MEETING.replace(day=7)
    await world.do(begin, Begin, CHIEF, meeting=extra)
    for person in (COUNCIL, FINANCE):
        await here(world, extra, person)
    refused(await world.do(approve_minutes, ApproveMinutes, CHIEF, meeting=first), "minutes-next-meeting")
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=extra)
    world.now = MEETING
    await world.do(begin, Begin, CHIEF, meeting=second)
    for person in (COUNCIL, FINANCE):
        await here(world, second, person)
    assert (await world.do(approve_minutes, ApproveMinutes, CHIEF, meeting=first)).meeting == first


async def test_where_no_other_is_called_what_was_left_over_passes_by_an_extraordinary_meeting(world):
    _, second = await partners(world)
    await add(world, second, CHIEF, title="Risk register")
    world.now = MEETING
    await world.do(begin, Begin, CHIEF, meeting=second)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=second)
    extra = await extraordinary(world, "Home care overspend", "2026-12-15")
    world.now = MEETING + timedelta(days=5)
    await world.do(begin, Begin, CHIEF, meeting=extra)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=extra)
    facts = {"body": world.body, "kind": "ordinary", "date": "2027-01-20", "time": "14:00"}
    third = (await world.do(call_meeting, CallMeeting, CHIEF, **facts)).meeting
    assert set(await matters_of(world, third)) == {"Risk register", "Home care overspend"}


async def test_at_an_extraordinary_meeting_only_what_its_notice_named_is_decided(world):
    """PMG 4.6: notice is given of the matters to be discussed."""
    await partners(world)
    extra = await extraordinary(world, "Home care overspend")
    late = (await add(world, extra, CHIEF, title="Redistribute contributions")).item
    await agree(world, extra, COUNCIL)
    world.now = MEETING.replace(day=7)
    await world.do(begin, Begin, CHIEF, meeting=extra)
    for person in (COUNCIL, FINANCE):
        await here(world, extra, person)
    facts = {"title": "Pool", "text": "That we pay it.", "decision_class": "ordinary"}
    refused(await world.do(put_decision, PutDecision, CHIEF, item=late, **facts), "not-in-the-notice", "4.6")
    named = (await matters_of(world, extra))["Home care overspend"].id
    decision = (await world.do(put_decision, PutDecision, CHIEF, item=named, **facts)).decision
    for person in (COUNCIL, FINANCE):
        await world.vote(decision, person, Choice.FOR)
    assert (await close(world, decision, CHIEF)).result == "carried"


async def test_a_notice_that_names_what_was_not_agreed_makes_it_the_second_attempt_there(world):
    first, second, _ = await refused_once(world)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    extra = await extraordinary(world, "Falls pilot")
    await confirm_same(world)
    assert await matters_of(world, second) == {}
    item = (await matters_of(world, extra))["Falls pilot"].id
    assert (await not_agreed(world, extra, item, MEETING.replace(day=7))).result == "disputed"


async def test_a_meeting_that_is_not_held_gives_its_items_back(world):
    """PCPG 5: an additional meeting for urgent matters takes what was put off; the next has it if that one fails."""
    second = await group(world)
    world.now = MEETING
    await add(world, second, CHAIR, title="Respite beds")
    await world.do(begin, Begin, CHAIR, meeting=second)
    facts = {"body": world.body, "time": "14:00"}
    later = await world.do(call_meeting, CallMeeting, CHAIR, kind="ordinary", date="2027-02-25", **facts)
    await world.do(close_meeting, CloseMeeting, CHAIR, meeting=second)
    flood = await world.do(call_meeting, CallMeeting, CHAIR, kind="additional", date="2027-02-15", **facts)
    assert list(await matters_of(world, flood.meeting)) == ["Respite beds"]
    assert await matters_of(world, later.meeting) == {}
    world.now = MEETING.replace(year=2027, month=2, day=25)
    await world.do(begin, Begin, CHAIR, meeting=later.meeting)
    assert list(await matters_of(world, later.meeting)) == ["Respite beds"]


async def test_what_a_meeting_was_to_take_that_was_stood_down_comes_before_the_next_that_is_called(world):
    _, second = await partners(world)
    await add(world, second, CHIEF, title="Risk register")
    for person in (CHIEF, COUNCIL):
        await world.do(stand_down, StandDown, person, meeting=second, reason="Snow")
    facts = {"body": world.body, "kind": "ordinary", "time": "14:00"}
    later = (await world.do(call_meeting, CallMeeting, CHIEF, date="2027-02-03", **facts)).meeting
    assert list(await matters_of(world, later)) == ["Risk register"]
    sooner = (await world.do(call_meeting, CallMeeting, CHIEF, date="2027-01-20", **facts)).meeting
    assert list(await matters_of(world, sooner)) == ["Risk register"]
    assert await matters_of(world, later) == {}


async def test_minutes_stay_on_the_next_agenda_until_they_are_approved(world):
    """PCPG 5: four meetings in a row approve none."""
    _, held = await partners(world)
    facts = {"body": world.body, "kind": "ordinary", "time": "14:00"}
    for day in ("2027-01-20", "2027-02-03", "2027-02-17", "2027-03-03", "2027-03-17"):
        world.now = MEETING if day == "2027-01-20" else world.now + timedelta(days=14)
        following = (await world.do(call_meeting, CallMeeting, CHIEF, date=day, **facts)).meeting
        world.now = (await world.look(lambda tx, at=held: tx.meeting(at))).held_at
        await world.do(begin, Begin, CHIEF, meeting=held)
        await world.do(close_meeting, CloseMeeting, CHIEF, meeting=held)
        held = following
    waiting = [one for one in (await look(world, held)).items if one.item.kind is ItemKind.MINUTES]
    assert len(waiting) == 5


async def test_a_deferred_item_stays_on_the_agenda_when_its_motion_replaces_another_items_decision(world):
    first = await gathered(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=first, confirmed=True)
    second = await called(world, kind="ordinary", date="2026-12-11", matters="")
    world.now = HELD + timedelta(days=8)
    await world.do(begin, Begin, LEAD, meeting=second)
    await attended(world, second)
    winter, flu = (await matters_of(world, second)).values()
    await put(world, second, item=winter.id, consensus="agreed")
    await world.do(settle_item, SettleItem, LEAD, item=winter.id, outcome=ItemState.DONE)
    text = "That we hold flu clinics on Saturdays until April."
    motion = await put(world, second, item=flu.id, text=text, same_matter={winter.matter: "replaces"})
    entry = {entry.item.id: entry for entry in (await look(world, second)).items}[flu.id]
    assert (entry.item.state, [vote.decision.id for vote in entry.put]) == (ItemState.ACCEPTED, [motion.decision])


async def test_only_those_who_may_call_an_extraordinary_meeting_are_offered_its_agenda_to_agree(world):
    await partners(world)
    meeting = await extraordinary(world, "Winter beds")
    for person, is_offered in ((FINANCE, True), (CHIEF, False)):
        assert ("agenda.agree" in str(render_agenda(await look(world, meeting, person), words()))) is is_offered
