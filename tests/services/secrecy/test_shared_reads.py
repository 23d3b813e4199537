"""The messages about a meeting that are claimed together share a read, and each reader still gets only their own."""

from contextlib import nullcontext
from dataclasses import replace

import pytest

from bot import message_loading
from bot.handlers.core.meeting_answers import send_and_store
from bot.message_loading import load_message_data, share_reads
from bot.services.agenda.adding_items import AddItem, AgreeAgenda, add_item, agree_agenda
from bot.services.agenda.guests import Invite, invite
from bot.services.bodies.risks import MarkMatter, mark_matter
from bot.services.briefs.meeting import meeting_brief
from bot.services.checks.visibility import WITHHELD
from bot.services.meetings.motions import record_show_of_hands
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import SendMinutes
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.votes.show_of_hands import HandsEntered, HandsQuery, RecordHands, find_show_of_hands
from bot.text import words
from bot.views.messages import render
from storage.facts import OutboxMessage
from storage.message_kinds import list_kinds
from storage.message_traits import Load
from tests.support.services.meeting_world import HELD, called, matters, put
from tests.support.services.secrecy.months import (
    ATTENDEE,
    BARRED,
    LEAD,
    OWNER,
    VOTERS,
    Secrets,
    add_confidential_item,
    begin_with,
    carry,
    do,
)
from tests.support.services.world import CHANNEL, GUEST, PEOPLE, SECRETARY, STRANGER, TEAM, Query

SECRETS = Secrets(word="Quince", pounds=4321, optional_cost="", actions=1)
READERS = (LEAD, CHANNEL, BARRED, SECRETARY, ATTENDEE, OWNER, GUEST, STRANGER)


def address(world, meeting, readers=READERS, kind="agenda", **data):
    common = {"team": TEAM, "kind": kind, "body": world.body, "decision": None, "data": {"meeting": meeting, **data}}
    return [OutboxMessage(id=f"{kind}:{to}", key=f"{kind}:{to}", to=to, **common) for to in readers]


async def load_together(world, messages):
    reads = share_reads(world.store, messages)
    return [(await load_message_data(world.store, message, shared=reads[message.id]))[0] for message in messages]


async def assert_same_as_alone(world, messages):
    alone = [(await load_message_data(world.store, message))[0] for message in messages]
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(
            message_loading, "suppress", lambda _errors: nullcontext()
        )  # A failure must not fall back to reading alone.
        assert await load_together(world, messages) == alone
        assert await load_together(world, messages[::-1]) == alone[::-1]


async def test_each_reader_gets_what_they_would_have_read_alone(either):
    world = either
    meeting = await called(world, matters="Flu clinics")
    item = await add_confidential_item(world, meeting, SECRETS, "regrading")
    await do(world, invite, Invite, LEAD, item=item, person=GUEST)
    risk = {"body": world.body, "calls": "attention", "item": item, "person": ATTENDEE}
    messages = address(world, meeting)
    await assert_same_as_alone(world, messages)
    for person in (LEAD, PEOPLE["development-manager"]):
        await do(world, agree_agenda, AgreeAgenda, person, meeting=meeting)
    await begin_with(world, meeting, HELD, LEAD, (*VOTERS, "pharmacy"))
    await carry(world, meeting, LEAD, VOTERS, item=item, **SECRETS.proposal("grade"), if_asked="different")
    await do(world, mark_matter, MarkMatter, LEAD, **risk)
    await assert_same_as_alone(world, messages)
    await do(world, close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    await do(world, send_and_store, SendMinutes, SECRETARY, meeting=meeting)
    await assert_same_as_alone(world, messages)
    await assert_same_as_alone(world, [replace(message, redraw=2) for message in messages])

    lead, channel, barred = await load_together(world, messages[:3])
    titles = [
        next(entry.item.title for entry in brief.items if entry.item.id == item) for brief in (lead, channel, barred)
    ]
    assert titles == ["Quince regrading", WITHHELD, WITHHELD]


async def test_a_message_that_skips_the_hands_reads_the_same_with_them(world):
    meeting = await called(world, matters="Flu clinics")
    await begin_with(world, meeting, HELD, LEAD, VOTERS)
    item = next(item.id for item in await matters(world, meeting) if item.title == "Flu clinics")
    motion = (await put(world, meeting, by=LEAD, item=item)).decision
    listed = await world.ask(find_show_of_hands, HandsQuery, LEAD, decision=motion)
    entered = HandsEntered(
        fingerprint=listed.fingerprint, most="for", exceptions={"against": ("gp",)}, names_shown=True
    )
    await do(world, record_show_of_hands, RecordHands, LEAD, decision=motion, entered=entered)
    await do(world, close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    for kind in list_kinds(Load.NO_HANDS):
        (message,) = address(world, meeting, (OWNER,), kind)
        (about,) = await load_together(world, [message])
        whole = await world.ask(meeting_brief, MeetingQuery, OWNER, meeting=meeting, reader=OWNER)
        assert [any(vote.hands for entry in brief.items for vote in entry.put) for brief in (about, whole)] == [
            False,
            True,
        ]
        assert render(kind, about, message.data, (words(),)) == render(kind, whole, message.data, (words(),))


async def test_a_person_gets_the_full_attendance_even_if_the_channel_is_read_first(world):
    meeting = await called(world, matters="Flu clinics")
    await begin_with(world, meeting, HELD, LEAD, VOTERS)
    channel, lead = await load_together(world, address(world, meeting, (CHANNEL, LEAD)))
    assert channel.minuted.attendance is None
    assert {stay.seat for stay in lead.minuted.attendance.stays} >= set(VOTERS)


async def test_a_later_claim_reads_the_meeting_again(world):
    meeting = await called(world, matters="Flu clinics")
    messages = address(world, meeting, (LEAD, OWNER))
    await load_together(world, messages)
    await do(world, add_item, AddItem, LEAD, meeting=meeting, title="Parking")
    for brief in await load_together(world, messages):
        assert "Parking" in [entry.item.title for entry in brief.items]


async def test_a_faulty_message_does_not_stop_those_that_share_its_read(world):
    meeting = await called(world, matters="Flu clinics")
    (faulty,) = address(world, meeting, (OWNER,), "write-up-receipt")  # It names no batch.
    (sound,) = address(world, meeting, (LEAD,))
    reads = share_reads(world.store, [faulty, sound])
    with pytest.raises(KeyError):
        await reads[faulty.id].take(faulty)
    assert (await reads[sound.id].take(sound)).reader.person == LEAD


async def test_what_readers_share_is_derived_once_and_for_no_one(world):
    askers = []

    def ask(tx, _query):
        tx.together("bodies", [world.body])
        tx.derive_once(derive, world.body, world.body)
        return tx.act.person

    def derive(tx, _body):
        askers.append(tx.act.person)

    queries = [(ask, Query(act=world.act(person, ""))) for person in (LEAD, OWNER)]
    assert await world.store.read_together(TEAM, queries) == [LEAD, OWNER]
    assert askers == [""]


async def test_two_workspaces_never_share_a_read(world):
    (ours,) = address(world, "M1", (LEAD,))
    theirs = replace(ours, team="T2", id="theirs")
    reads = share_reads(world.store, [ours, theirs])
    assert reads[ours.id] is not reads[theirs.id]
    with pytest.raises(ValueError, match="one workspace"):
        await world.store.read_together("T2", [(meeting_brief, MeetingQuery(act=world.act(LEAD, ""), meeting="M1"))])
