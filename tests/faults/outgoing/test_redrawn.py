"""What is drawn and on its way while it changes is drawn again: no message stands before anybody that holds no more."""

import asyncio
import secrets
from datetime import timedelta

import pytest

from bot.delivery import outbox
from bot.message_loading import SharedRead
from bot.rules.facts.record import Choice
from bot.services.bodies.channels import ChannelBack, channel_back
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.rescheduling import MoveMeeting, move_meeting
from bot.services.votes.ballots import CastBallot, cast_ballot
from storage.facts import Act
from tests.faults.outbox_harness import CHANNEL, PEOPLE, post_office
from tests.support.clock import read_now
from tests.support.holding import hold, hold_calls
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import Query
from tests.support.simulated import list_dms, list_posted


async def _vote(office, who, choice, request):
    act = Act(team=office.slack.world.team_id, person=who, request=request)
    await office.store.run(cast_ballot, CastBallot(act=act, decision=office.decision, choice=choice))


async def _redraw(office, **which):
    await office.store.run(lambda tx, _: tx.redraw(**which), Query(act=Act(team=office.slack.world.team_id, person="")))


async def test_of_two_votes_in_a_second_one_receipt_is_in_force(database_url):
    async with post_office(database_url) as office:
        office.slack.weather.add(method="chat.*", kind="latency", seconds=0.8)
        await _vote(office, PEOPLE[0], Choice.FOR, "first")
        await asyncio.sleep(0.4)
        await _vote(office, PEOPLE[0], Choice.AGAINST, "second")
        await office.idle()
        receipts = [one for one in list_dms(office.slack, PEOPLE[0]) if "You voted" in str(one["blocks"])]
        shown = [str(one["blocks"]) for one in receipts]
        assert [("You have since changed this vote" in one, "vote.change" in one) for one in shown] == [(False, True)]
        assert "You voted Against" in shown[0]


@pytest.mark.parametrize("which", ["key", "decision", "to"])
@pytest.mark.parametrize("reminder", [False, True])
async def test_a_message_on_its_way_is_drawn_again_by_whatever_it_is_asked(database_url, monkeypatch, which, reminder):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0.0)  # Editing every request would reach the rate limit.
    monkeypatch.setattr(outbox, "hash_message", lambda _message: secrets.token_hex())  # Each rendering differs.
    async with post_office(database_url) as office:
        since = office.slack.world.clock()
        with hold_calls("chat.postMessage") as held:
            await office.post(
                ("k", PEOPLE[0]), kind="reminder", decision=office.decision, reminder=reminder, data={"slot": "1d"}
            )
            await office.until(lambda: held, "the message on its way")
            asked = {"key": {"key": "k"}, "decision": {"decision": office.decision}}
            await _redraw(office, **asked.get(which, {"decision": office.decision, "to": PEOPLE[0]}))
        await office.idle()
        (posted,) = list_posted(office.slack.ledger, since=since)
        calls = office.slack.ledger.find("chat.*", channel=posted.channel, since=since)
        drawn = [entry.method for entry in calls if entry.ts == posted.ts]  # The vote's requests may be redrawn too.
        assert drawn == ["chat.postMessage", "chat.update"]


async def test_a_change_that_a_shared_read_missed_still_reaches_its_messages(database_url, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0.0)
    async with post_office(database_url, programs=1 if database_url.startswith("sqlite") else 2) as office:
        act = Act(team=office.slack.world.team_id, person="U0LEAD")
        day = (read_now() + timedelta(days=30)).date().isoformat()
        details = {"kind": "additional", "date": day, "time": "14:00", "place": "Town hall", "matters": "Parking"}
        with hold(SharedRead, "take", lambda read, message: message in read.messages[1:]) as held:
            called = await office.store.run(call_meeting, CallMeeting(act=act, body=office.body, **details))
            ((read, late),) = await office.until(lambda: held, "a message that shares a read")
            await office.until(lambda: office.came()[read.messages[0].id], "the message that made the read")
            other = next((store for store in office.stores if store is not read.store), read.store)
            accepted(await other.run(move_meeting, MoveMeeting(act=act, meeting=called.meeting, place="Library")))
        await office.idle()
        (posted,) = await office.owed("sent_channel", "sent_ts", id=late.id)
        calls = office.slack.ledger.find("chat.*", channel=posted["sent_channel"])
        assert [call.method for call in calls if call.ts == posted["sent_ts"]] == ["chat.postMessage", "chat.update"]
        for notice in await office.owed("to", "sent_channel", "sent_ts", kind="meeting-notice"):
            messages = office.slack.messages(
                notice["sent_channel"], "U0LEAD" if notice["to"] == CHANNEL else notice["to"]
            )
            (shown,) = (message for message in messages if message["ts"] == notice["sent_ts"])
            assert "Venue: Library" in str(shown["blocks"])


async def test_a_reminder_that_is_redrawn_while_its_answer_is_lost_is_found_and_not_posted_again(database_url):
    async with post_office(database_url) as office:
        since = office.slack.world.clock()
        office.slack.weather.add(method="chat.postMessage", kind="answer_lost", count=1)
        with hold_calls("chat.postMessage") as held:
            await office.post(("k", PEOPLE[0]), reminder=True)
            await office.until(lambda: held, "the message on its way")
            await _redraw(office, key="k")
        await office.until(lambda: office.owed("id", key="k", state="sent"), "its end")
        await office.idle()
        assert list(office.came(since).values()) == [1]


@pytest.mark.parametrize("spoilt", ["answer_lost", "dropped"])
async def test_a_reminder_that_stands_is_drawn_anew_as_often_as_it_takes(database_url, spoilt):
    async with post_office(database_url) as office:
        (request,) = list_dms(office.slack, PEOPLE[0])
        request_ts = request["ts"]
        office.slack.weather.add(method="chat.update", kind=spoilt, count=2)
        await _vote(office, PEOPLE[0], Choice.FOR, "vote")
        await office.until(lambda: office.errors["no_answer"] == 2, "two lost answers")
        await office.idle()
        (stood,) = await office.owed("state", "sent_ts", kind="receipt")
        assert stood["state"] == "sent"
        (shown,) = list_dms(office.slack, PEOPLE[0])  # The receipt has taken the reminder's place.
        assert (shown["ts"], shown["text"][:13]) == (stood["sent_ts"], "Vote recorded"), shown
        assert shown["ts"] == request_ts


@pytest.mark.provokes("undeliverable")
async def test_what_became_stale_in_an_archived_channel_is_drawn_anew_when_that_is_back(database_url):
    async with post_office(database_url) as office:
        world = office.slack.world
        await office.post(("notice", CHANNEL), share=True)
        await office.idle()
        world.archive(world.channels[CHANNEL], "U0LEAD")
        await office.post(("notice", CHANNEL), share=True, data={"body_name": "Ebbw", "by": "U0LEAD"})
        await _vote(office, PEOPLE[0], Choice.FOR, "vote")
        await office.until(lambda: office.errors["is_inactive"] == 2, "Slack's no")
        await office.until(lambda: office.owed("id", kind="card", state="buried"), "the end of it")
        (before,) = await office.owed("sent_ts", kind="card")
        alerts = await office.owed("data", kind="channel-alert")
        assert [one["data"]["why"] for one in alerts] == ["archived"]
        world.archive(world.channels[CHANNEL], "U0LEAD", archived=False)
        world.join(world.channels[CHANNEL], world.app.bot_user)
        act = Act(team=world.team_id, person="", request="back")
        await office.store.run(channel_back, ChannelBack(act=act, channel=CHANNEL))
        await office.idle()
        (after,) = await office.owed("sent_ts", "state", kind="card")
        assert (after["sent_ts"], after["state"]) == (before["sent_ts"], "sent")
        shown = next(one for one in office.slack.messages(CHANNEL, "U0LEAD") if one["ts"] == after["sent_ts"])
        assert "1 of 12 has voted" in shown["text"]
        assert [one["text"] for one in office.slack.messages(CHANNEL, "U0LEAD") if "Ebbw" in one["text"]]
