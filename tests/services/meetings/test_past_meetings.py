"""A meeting that was not called in Quorate can be entered afterwards, and a second person confirms what it did."""

from datetime import timedelta

import pytest

from bot.handlers.core.meeting_answers import approve_and_store, send_and_store
from bot.services.agenda.automatic_items import CheckAgendas, check_agendas
from bot.services.decisions.objections import ObjectToVote, object_to_vote
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.agenda_editing import AddItems, RemoveItem, SendAgenda, add_items, remove_item, send_agenda
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes
from bot.text import words
from bot.views.decisions.result import result
from tests.services.duties.owing import named, owed
from tests.support.services.deciding import TALKS
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, LEAD, agree, called, look, matters
from tests.support.services.meetings.past_meetings import (
    approve,
    carry_vote,
    get_minutes_state,
    hold_earlier_meeting,
    record_ratification,
)
from tests.support.services.past_meeting_world import (
    AWAITED,
    answer,
    enter,
    list_agenda,
    list_entry_ids,
    read_minutes,
    set_up,
    start,
    write_up,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, PEOPLE, SECRETARY, SIGNATORY, refused
from tests.support.services.write_up_world import (
    LATER,
    MEMBERS,
    SPENDING,
    audit,
    enter_motion,
    finish_meeting,
    get_result,
    start_write_up,
)
from tests.support.views.reading import buttons, read

WAITING, CARRIED = ("undetermined", "confirmation"), ("carried",)
SHORT = {"notice_date": "2026-11-26"}


async def read_card(world, decision):
    return "\n".join(read(result(await world.brief(decision), words()).blocks))


async def call_next(world, date="2026-12-16"):
    return await called(world, kind="ordinary", date=date, matters="")


async def list_next(world, meeting):
    await world.store.run(check_agendas, CheckAgendas(act=world.act("", ""), body=world.body))
    return [item.title for item in await list_agenda(world, meeting, "matter")]


async def test_one_tap_confirms_the_minutes_ratification_and_motion_of_a_past_meeting(world, tmp_path):
    await set_up(world)
    vote = await carry_vote(world)
    earlier = await hold_earlier_meeting(world)
    following, inbox = await call_next(world), Inbox(world, "write-up-request", "confirmation-request")
    meeting = await write_up(world)
    assert accepted(await approve(world, earlier)).is_unconfirmed
    assert accepted(await record_ratification(world, vote)).is_unconfirmed
    motion = await enter_motion(world, meeting)
    assert await inbox.messages(LEAD) == []
    await finish_meeting(world, meeting)
    assert await get_minutes_state(world, earlier) == "draft"
    assert (await get_result(world, vote), await get_result(world, motion)) == (("carried", "ratification"), WAITING)
    assert [item.decision for item in await list_agenda(world, following, "minutes")] == [earlier, meeting]
    assert len(await list_agenda(world, following, "ratification")) == 1
    draft = await read_minutes(world, meeting)
    assert "Notice of the meeting was given on Wednesday 25 November 2026." in draft
    assert (draft.count(AWAITED), draft.count("RESOLVED")) == (1, 3)
    assert [task.owners for task in named(await owed(world), "write-up-confirmation")] == [(LEAD,)]

    (request,) = await inbox.messages(LEAD)
    assert "Notice was given outside Quorate on 25 Nov." in "\n".join(read(request.blocks))
    (shown,) = [button["value"].split() for button in buttons(request.blocks) if button["action_id"] == "entry.confirm"]
    for person in (SECRETARY, "dental"):
        refused(await answer(world, person, *shown), "not-asked-to-confirm")
    accepted(await answer(world, "lead", *shown))
    assert await get_minutes_state(world, earlier) == "approved"
    assert "Thursday 3 December 2026" in await read_minutes(world, earlier)
    assert (await get_result(world, vote), await get_result(world, motion)) == (CARRIED, CARRIED)
    assert [item.decision for item in await list_agenda(world, following, "minutes")] == [meeting]
    assert await list_agenda(world, following, "ratification") == []
    assert (await read_minutes(world, meeting)).count("RESOLVED") == 3
    assert named(await owed(world), "write-up-confirmation") == []
    assert await audit(world, tmp_path) == ""

    def confirm_own(log):
        next(entry for entry in log if entry["type"] == "slack:write-up:confirmed")["actor"]["user"] = SECRETARY

    assert "not confirmed by a second person" in await audit(world, tmp_path / "forged", confirm_own)


async def test_entering_a_past_meeting_and_its_agenda_tells_no_one(world):
    await set_up(world)
    before = len(await world.parcels())
    meeting = accepted(await enter(world)).meeting
    assert not (await world.do(add_items, AddItems, SECRETARY, meeting=meeting, titles="Parking")).needs_agreement
    assert len(await world.parcels()) == before
    refused(await world.do(send_agenda, SendAgenda, SECRETARY, meeting=meeting), "agenda-past")
    assert await list_next(world, await call_next(world)) == []


async def test_the_agenda_of_a_meeting_that_was_called_needs_no_agreement_afterwards(world):
    await set_up(world)
    meeting = await called(world)
    for seat in ("lead", "development-manager"):
        accepted(await agree(world, meeting, seat))
    world.now = HELD + timedelta(minutes=119)
    assert (await world.do(add_items, AddItems, SECRETARY, meeting=meeting, titles="Signs")).needs_agreement
    world.now += timedelta(minutes=2)
    assert not (await world.do(add_items, AddItems, SECRETARY, meeting=meeting, titles="Parking")).needs_agreement
    accepted(await world.do(remove_item, RemoveItem, SECRETARY, item=(await matters(world, meeting))[0].id))
    assert await list_next(world, meeting) == ["Flu clinics", "Parking"]


@pytest.mark.parametrize(
    ("day", "time", "is_short"),
    [("24", "17:01", False), ("25", "17:00", False), ("25", "17:01", True), ("26", "09:00", True)],
)
async def test_notice_is_judged_by_the_terms(world, day, time, is_short):
    await set_up(world)
    meeting = accepted(await enter(world, notice_date=f"2026-11-{day}", notice_time=time)).meeting
    assert (await look(world, meeting)).sitting.lacks_notice is is_short


async def test_a_meeting_without_due_notice_decides_nothing(world, tmp_path):
    await set_up(world)
    vote, earlier = await carry_vote(world), await hold_earlier_meeting(world)
    following, meeting = await call_next(world), await write_up(world, **SHORT)
    refused(await record_ratification(world, vote), "no-meeting-yet")
    refused(await approve(world, earlier), "minutes-next-meeting")
    motion = await enter_motion(world, meeting, against=["dental"], **SPENDING)
    await finish_meeting(world, meeting)
    assert await get_result(world, motion) == ("undetermined",)
    refused(await answer(world, "lead", motion), "nothing-to-confirm")
    assert "Do not spend." in await read_card(world, motion)
    minutes = await read_minutes(world, meeting)
    assert "not the notice that the terms of reference require (clause 5.1)" in minutes
    assert "NO DECISION (11 for, 1 against)" in minutes
    assert await list_next(world, following) == ["Winter pressures"]
    assert await audit(world, tmp_path) == ""

    def mend_notice(log):
        [entry for entry in log if entry["type"] == "slack:meeting:entered"][-1]["data"]["notice"] = "sufficient"

    assert "how its meeting was called" in await audit(world, tmp_path / "forged", mend_notice)


async def test_a_past_meeting_is_refused_if_its_dates_cannot_be_right(world):
    await set_up(world)
    refused(await enter(world, PEOPLE["dental"]), "may-not-call")
    for changes, field, code in (
        ({"date": "2026-11-23", "notice_date": "2026-11-01"}, "date", "meeting-before-set-up"),
        ({"notice_date": ""}, "notice_date", "notice-unsaid"),
        ({"notice_time": ""}, "notice_time", "notice-unsaid"),
        ({"notice_date": "2026-12-03", "notice_time": "14:01"}, "notice_date", "notice-after-meeting"),
    ):
        assert (await enter(world, **changes)).errors[field].code == code
    accepted(await enter(world))
    for changes in ({"time": "18:00"}, {"kind": "ordinary"}):
        assert (await enter(world, **changes)).errors["date"].code == "meeting-entered-already"
    accepted(await enter(world, kind="ordinary", time="18:00"))


async def test_an_earlier_meeting_changes_nothing_at_a_later_one(world):
    await set_up(world)
    later = await write_up(world)
    await finish_meeting(world, later)
    accepted(await world.do(send_and_store, SendMinutes, SECRETARY, meeting=later))
    items = (await look(world, later)).items
    earlier = await write_up(world, date="2026-11-27", notice_date="2026-11-01")
    refused(await approve(world, later), "minutes-next-meeting")
    await finish_meeting(world, earlier)
    assert (await look(world, later)).items == items


async def test_a_motion_that_is_not_carried_is_also_to_be_confirmed(world):
    await set_up(world)
    motion = await enter_motion(world, await write_up(world), against=MEMBERS)
    assert await get_result(world, motion) == WAITING


@pytest.mark.parametrize("is_correct", [True, False])
async def test_a_refusal_to_ratify_stops_spending_while_it_waits(world, tmp_path, is_correct):
    await set_up(world)
    vote, inbox = await carry_vote(world), Inbox(world, "not-ratified")
    meeting = await write_up(world)
    assert "Spending can start" in await read_card(world, vote)
    accepted(await record_ratification(world, vote, ratified=False))
    await finish_meeting(world, meeting)
    assert await get_result(world, vote) == ("carried", "ratification")
    assert "Do not spend." in await read_card(world, vote)
    assert {TALKS, LEAD} <= {message["to"] for message in await world.parcels("not-ratified")}
    assert "Stop: recorded as not ratified" in (await inbox.texts(LEAD))[0]
    accepted(await answer(world, "lead", *await list_entry_ids(world, meeting), is_correct=is_correct))
    assert await get_result(world, vote) == (("not-ratified",) if is_correct else ("carried", "ratification"))
    assert ("Spending can start" in (await inbox.texts(LEAD))[0]) is not is_correct
    assert await audit(world, tmp_path) == ""


async def test_a_refused_approval_can_be_entered_again_until_the_meeting_is_closed(world):
    await set_up(world)
    earlier, inbox = await hold_earlier_meeting(world), Inbox(world, "write-up-refused")
    meeting = await write_up(world)
    accepted(await approve(world, earlier))
    refused(await approve(world, earlier), "approval-unconfirmed")
    accepted(await answer(world, "lead", *await list_entry_ids(world, meeting), is_correct=False))
    assert await get_minutes_state(world, earlier) == "draft"
    assert "The earlier minutes are not approved." in (await inbox.texts(SECRETARY))[0]
    assert len(await list_agenda(world, meeting, "minutes")) == 1
    accepted(await approve(world, earlier))


@pytest.mark.parametrize("is_refused_after_close", [False, True])
async def test_minutes_whose_approval_was_refused_are_not_said_to_be_unreached(world, is_refused_after_close):
    await set_up(world)
    earlier, meeting = await hold_earlier_meeting(world), await write_up(world)
    accepted(await approve(world, earlier))
    if not is_refused_after_close:
        accepted(await answer(world, "lead", *await list_entry_ids(world, meeting), is_correct=False))
    await finish_meeting(world, meeting)
    if is_refused_after_close:
        accepted(await answer(world, "lead", *await list_entry_ids(world, meeting), is_correct=False))
    assert "Not approved at this meeting." in await read_minutes(world, meeting)


@pytest.mark.parametrize("hours", [0.1, 17.99, 18.01])
@pytest.mark.parametrize(("by", "state"), [(LEAD, "approved"), (SECRETARY, "draft")])
async def test_an_approval_waits_for_the_chair_whenever_someone_else_records_it(world, hours, by, state):
    await set_up(world)
    meeting = await called(world, kind="ordinary", date="2026-12-07")
    earlier = await hold_earlier_meeting(world)
    world.now = HELD + timedelta(days=4, hours=hours)
    await start(world, meeting)
    accepted(await world.do(approve_and_store, ApproveMinutes, by, meeting=earlier))
    assert await get_minutes_state(world, earlier) == state
    for entry in await list_entry_ids(world, meeting):
        refused(await answer(world, "gp", entry), "not-asked-to-confirm")
        world.now += timedelta(days=3)
        accepted(await answer(world, "lead", entry))
    assert (await look(world, earlier)).sitting.approval_dated_at == HELD + timedelta(days=4)


async def test_approving_a_draft_from_outside_never_approves_quorates_text(world, tmp_path):
    await set_up(world)
    earlier = await hold_earlier_meeting(world, is_sent=False)
    meeting = await write_up(world)
    accepted(await approve(world, earlier, is_outside=True))
    await finish_meeting(world, meeting)
    accepted(await answer(world, "lead", *await list_entry_ids(world, meeting)))
    assert await get_minutes_state(world, earlier) == "none"
    assert "This draft is not the approved text." in await read_minutes(world, earlier)
    assert "27 November 2026, as circulated, as a true record" in await read_minutes(world, meeting)
    assert [item.decision for item in await list_agenda(world, await call_next(world), "minutes")] == [meeting]
    refused(await world.do(send_and_store, SendMinutes, SECRETARY, meeting=earlier), "minutes-not-due")
    assert await audit(world, tmp_path) == ""


async def test_a_first_meeting_can_approve_minutes_that_quorate_does_not_have(world, tmp_path):
    await set_up(world)
    meeting = accepted(await enter(world)).meeting

    async def add(day):
        return await world.do(add_items, AddItems, SECRETARY, meeting=meeting, titles="", minutes_date=day)

    assert (await add("2026-12-03")).errors["minutes_date"].code == "minutes-date-late"
    accepted(await add("2026-10-02"))
    (mistake,) = await list_agenda(world, meeting, "minutes")
    accepted(await world.do(remove_item, RemoveItem, SECRETARY, item=mistake.id))
    accepted(await add("2026-10-01"))
    assert (await add("2026-10-01")).errors["minutes_date"].code == "minutes-known"
    (item,) = await list_agenda(world, await start(world, meeting), "minutes")
    accepted(await approve(world, item.decision))
    await finish_meeting(world, meeting)
    accepted(await answer(world, "lead", *await list_entry_ids(world, meeting)))
    assert "RESOLVED: to approve the minutes of the meeting on 1 October 2026" in await read_minutes(world, meeting)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("occasion", ["due", "sent", "started"])
async def test_an_unconfirmed_motion_joins_the_next_agenda_only_when_it_has_to(world, occasion):
    await set_up(world)
    following = await called(world, kind="ordinary", date="2026-12-08" if occasion == "started" else "2026-12-16")
    meeting = await write_up(world, matters="Parking")
    await enter_motion(world, meeting)
    await finish_meeting(world, meeting)
    world.now = HELD + LATER + timedelta(days=7 if occasion == "due" else 3, seconds=-1)
    assert "Parking" not in await list_next(world, following)
    world.now += timedelta(seconds=2)
    if occasion == "due":
        await list_next(world, following)
    elif occasion == "started":
        accepted(await world.do(begin, Begin, LEAD, meeting=following))
    else:
        for seat in ("lead", "development-manager"):
            accepted(await agree(world, following, seat))
    assert "Parking" in [item.title for item in await list_agenda(world, following, "matter")]


@pytest.mark.parametrize("is_refused", [False, True])
async def test_an_unconfirmed_motion_skips_meetings_that_were_held_before_it_was_entered(world, is_refused):
    await set_up(world)
    first = await write_up(world, date="2026-11-26", notice_date="2026-11-01", matters="Parking")
    motion = await enter_motion(world, first)
    await finish_meeting(world, first)
    assert await get_result(world, motion) == WAITING
    if is_refused:
        accepted(await answer(world, "lead", motion, is_correct=False))
    for day in ("2026-11-27", "2026-11-28", "2026-11-29"):
        meeting = await write_up(world, date=day, notice_date="2026-11-01", matters="")
        assert await list_next(world, meeting) == []
        await finish_meeting(world, meeting)
        assert "Parking" not in await read_minutes(world, meeting)
    following = await call_next(world)
    world.now += timedelta(days=7)
    assert await list_next(world, following) == ["Parking"]


@pytest.mark.parametrize(("seconds", "titles"), [(-1, ["Parking"]), (0, ["Parking"]), (1, [])])
async def test_a_meeting_can_hear_of_an_entry_made_within_18_hours_of_its_time(world, monkeypatch, seconds, titles):
    await set_up(world)
    first = await write_up(world, date="2026-11-26", notice_date="2026-11-01", matters="Parking")
    following = await call_next(world)
    world.now = closes_at = (await look(world, following)).meeting.held_at + timedelta(hours=18, seconds=seconds)
    with monkeypatch.context() as patch:  # A vote closes one instant after its hands are recorded.
        patch.setattr(world.store, "_clock", lambda _link: closes_at - timedelta.resolution)
        await enter_motion(world, first)
    await finish_meeting(world, first)
    accepted(await world.do(begin, Begin, LEAD, meeting=following))
    assert await list_next(world, following) == titles


@pytest.mark.parametrize(("against", "titles"), [(5, ["Winter pressures"]), (0, [])])
async def test_a_carried_motion_joins_the_next_agenda_if_it_is_disputed(world, against, titles):
    meeting = await start_write_up(world)
    motion = await enter_motion(world, meeting, against=MEMBERS[:against])
    await finish_meeting(world, meeting)
    following = await call_next(world)
    assert await get_result(world, motion) == CARRIED
    accepted(await world.do(object_to_vote, ObjectToVote, PEOPLE[MEMBERS[-1]], decision=motion))
    assert await list_next(world, following) == titles


async def test_the_closing_summary_follows_a_signature(world):
    await world.adopt()
    meeting, inbox = await write_up(world), Inbox(world, "meeting-over")
    motion = await enter_motion(world, meeting, **SPENDING)
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    accepted(await answer(world, "lead", motion))
    assert "not yet final" in (await inbox.texts(CHANNEL))[0]
    accepted(await world.do(sign, Sign, SIGNATORY, decision=motion, signed=True))
    assert "not yet final" not in (await inbox.texts(CHANNEL))[0]
