"""Which reminders are sent after an outage or an upgrade, in Slack and by email. The clock starts on Tue 24 Nov, 9am."""

from datetime import UTC, datetime, timedelta
from unittest.mock import patch
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import literal_column, update

from bot.delivery import mail_server, outbox
from bot.jobs import periodic
from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.reminders import Remind, RemindNow, remind, remind_now
from bot.services.decisions.signature import Sign, sign
from bot.services.duties.lists import RemindOwners, remind_owners
from bot.services.meetings.rescheduling import MoveMeeting, move_meeting
from bot.services.reminders.meeting_reminders import TellOfMeetings, tell_of_meetings
from bot.services.reminders.reminders import digest_key, not_gone
from storage.queries.outbox import TABLE
from tests.support.outside.post_room import NIA, open_post_room
from tests.support.services.meeting_world import HELD, LEAD, called
from tests.support.services.running.own_terms import where
from tests.support.services.world import DEADLINE, PEOPLE, SEATS, SECRETARY, SIGNATORY, START, Query
from tests.support.tiers import in_long_tier

GP = PEOPLE["gp"]
URGENT = {"date": "2026-11-25", "time": "12:00"}
SECOND = timedelta(seconds=1)


@pytest.fixture(params=["sqlite", *in_long_tier(["postgresql"])])
async def room(request, tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    monkeypatch.setattr(mail_server, "WINDOW_SECONDS", 0)
    async with open_post_room(tmp_path, request.param) as room:
        await room.move_outside(NIA)
        await room.welcome()
        yield room


def november(day, hour, minute=0):
    return datetime(2026, 11, day, hour, minute, tzinfo=UTC)


async def fail_to_deliver(room):
    with (
        patch.object(room.slack, "chat_postMessage", side_effect=ConnectionResetError),
        patch.dict(room.box.replies, DATA="451 4.3.0 Try again later"),
    ):
        await room.deliver()


async def list_sent(room, at, kind="reminder", people=(GP, NIA)):
    """Deliver at a time, and return the data of each message of a kind that has ever reached these people."""
    room.world.now = at
    await room.deliver()
    keys = [message["key"] for message in await room.world.parcels(kind) if message["to"] in people]
    assert keys, "nothing was queued"
    messages = await room.world.look(lambda tx: [tx.message(key) for key in keys])
    return [message.data for message in messages if message.sent_ts]


async def queue_reminders(room, decision, at):
    room.world.now = at
    assert (await room.world.do(remind, Remind, "", decision=decision)).count


@pytest.mark.parametrize(("at", "count"), [(DEADLINE - SECOND, 2), (DEADLINE, 0)])
async def test_a_request_is_retried_until_the_deadline_even_if_the_vote_is_yet_to_be_closed(room, at, count):
    await room.world.opened()
    await fail_to_deliver(room)
    assert len(await list_sent(room, at)) == count


async def test_only_the_newest_reminder_is_retried_and_not_for_someone_who_has_voted(room):
    decision = await room.world.opened()
    await fail_to_deliver(room)
    await room.world.do(remind_now, RemindNow, LEAD, decision=decision)
    await fail_to_deliver(room)
    await queue_reminders(room, decision, november(30, 17))
    await room.world.vote(decision, "lead")
    sent = await list_sent(room, november(30, 17, 30), people=(LEAD, GP, NIA))
    assert sorted((data["seat"], data["slot"]) for data in sent) == [("dental", "1d"), ("gp", "1d")]


async def test_a_retry_waits_out_quiet_hours_and_another_vote_does_not_replace_it(room):
    await room.world.opened()
    await room.world.opened(title="A new boiler", if_asked="different")
    await fail_to_deliver(room)
    assert await list_sent(room, november(24, 18)) == []
    assert await list_sent(room, november(25, 8) - SECOND) == []
    assert len(await list_sent(room, november(25, 8))) == 4


async def test_the_request_for_an_urgent_vote_is_retried_at_night(room):
    await room.world.opened(**URGENT)
    await fail_to_deliver(room)
    assert len(await list_sent(room, november(24, 22))) == 2


@pytest.mark.parametrize(("hour", "count"), [(17, 2), (21, 4)])
async def test_the_chairs_reminder_is_retried_at_night_only_if_it_was_sent_at_night(room, hour, count):
    decision = await room.world.opened()
    await list_sent(room, november(24, hour))
    await room.world.do(remind_now, RemindNow, LEAD, decision=decision)
    await fail_to_deliver(room)
    assert len(await list_sent(room, november(24, 22))) == count


@pytest.mark.parametrize(("day", "count"), [(25, 2), (27, 0)])
async def test_a_request_to_read_is_retried_only_during_the_discussion(room, day, count):
    await where(room.world, remote={"discussion": {"clause": "8", "for_days": 2}})
    await room.world.opened()
    await fail_to_deliver(room)
    assert len(await list_sent(room, november(day, 12))) == count


@pytest.mark.parametrize("ending", ["", "ruled", "withdrawn"])
async def test_a_reminder_to_rule_is_retried_while_the_ruling_is_needed(room, ending):
    world = room.world
    decision = await world.opened()
    declared = await world.do(declare_conflict, DeclareConflict, GP, decision=decision, kind="personal", nature="Mine")
    await queue_reminders(room, decision, november(30, 17))
    await fail_to_deliver(room)
    if ending == "withdrawn":
        await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=decision, reason="Not needed")
    if ending == "ruled":
        await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=Ruling.TAKE_PART)
    sent = await list_sent(room, november(30, 17, 30), "conflict-ruling", [LEAD])
    assert sum("slot" in data for data in sent) == (not ending)


@pytest.mark.parametrize(
    ("at", "is_moved", "count"),
    [(HELD - SECOND, False, 2), (HELD, False, 0), (HELD.replace(hour=3), False, 0), (HELD - SECOND, True, 0)],
)
async def test_a_meetings_reminder_is_retried_by_day_until_it_starts_or_moves(room, at, is_moved, count):
    world = room.world
    meeting = await called(world)
    world.now = HELD - timedelta(days=1)
    await world.do(tell_of_meetings, TellOfMeetings, "", request="", body=world.body, since=START)
    await fail_to_deliver(room)
    if is_moved:
        await world.do(
            move_meeting, MoveMeeting, LEAD, meeting=meeting, date="2026-12-17", time="14:00", reason="Flood"
        )
    assert len(await list_sent(room, at, "meeting-tomorrow")) == count


@pytest.mark.parametrize("is_signed", [False, True])
async def test_a_signatory_is_chased_once_in_the_morning_unless_they_have_signed(room, is_signed):
    world = room.world
    decision = await world.opened(**URGENT)
    await world.votes(decision, SEATS)
    world.now = november(24, 12)
    await periodic.sweep(world.store)
    await room.deliver()
    for hour in (14, 16):
        world.now = november(24, hour, 5)
        await periodic.sweep(world.store)
        await fail_to_deliver(room)
    assert len(await list_sent(room, november(24, 20), "signature-request", [SIGNATORY])) == 1
    if is_signed:
        await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True)
    sent = await list_sent(room, november(25, 8), "signature-request", [SIGNATORY])
    assert [data["again"] for data in sent[1:]] == ([] if is_signed else [2])


@pytest.mark.parametrize("is_done", [False, True])
async def test_an_officers_reminder_is_retried_until_the_task_is_done(room, is_done):
    world = room.world
    decision = await world.opened()
    await world.votes(decision, SEATS)
    await world.close(decision)
    world.now += timedelta(days=14, hours=-5)
    await world.do(remind_owners, RemindOwners, SECRETARY, body=world.body, key=f"signature:{decision}")
    await fail_to_deliver(room)
    if is_done:
        await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True)
    assert len(await list_sent(room, world.now + timedelta(hours=1), "task-reminder", [SIGNATORY])) == (not is_done)


@pytest.mark.parametrize(("state", "count"), [("taken", 0), ("buried", 0), ("pending", 2)])
async def test_a_reminder_that_an_earlier_release_gave_up_stays_unsent_when_its_vote_changes(room, state, count):
    world = room.world
    decision = await world.opened()
    await world.store.claim(50, world.now, outbox.LEASE_SECONDS)
    leave = update(TABLE).where(TABLE.c.reminder).values(state=literal_column(f"'{state}'"))
    await world.store._write(lambda link: link.change(leave), repeatable=True)
    await world.do(lambda tx, _: tx.redraw(decision=decision), Query, SECRETARY)
    assert len(await list_sent(room, november(24, 10))) == count


async def test_nothing_is_added_to_a_digest_while_it_is_being_posted(room):
    world, today = room.world, START.date()

    def choose_day(tx, _):
        days.append(not_gone(tx, GP, (today, START), ZoneInfo("Europe/London"), ())[0].day)

    days, key = [], digest_key(GP, today)
    await world.do(lambda tx, _: tx.post("digest", body="", to=GP, key=key, reminder=True), Query, SECRETARY)
    await world.do(choose_day, Query, SECRETARY)
    await world.store.claim(50, world.now, outbox.LEASE_SECONDS)
    await world.do(choose_day, Query, SECRETARY)
    assert days == [24, 25]
