"""Messages follow their decision or meeting through real delivery, and a redraw never sends or shows anything new."""

from datetime import timedelta

import pytest

from bot.delivery import mail_server, outbox
from bot.rules.facts.record import Choice, Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.bodies.erasure import Erase, erase
from bot.services.bodies.profiles import end_address
from bot.services.bodies.risks import MarkMatter, mark_matter
from bot.services.conflicts.declaring_and_ruling import (
    AskToAbstain,
    DeclareConflict,
    RuleOnConflict,
    ask_to_abstain,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.decisions.editing import EditTitle, edit_title
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.rescheduling import MoveMeeting, move_meeting
from bot.views.messages import AT_MEETINGS, RENDER
from storage.message_kinds import list_kinds
from storage.message_traits import Edits
from tests.support.outside.post_room import NIA, open_post_room
from tests.support.services.alternates import naming
from tests.support.services.meeting_world import LEAD, add, agree, called
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, COLLEAGUE, DEADLINE, PEOPLE, SEATS, SECRETARY, SIGNATORY, Query
from tests.support.tiers import SERVICE_DATABASES

GP = PEOPLE["gp"]


@pytest.fixture(params=SERVICE_DATABASES)
async def room(request, tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    monkeypatch.setattr(mail_server, "WINDOW_SECONDS", 0)
    async with open_post_room(tmp_path, request.param) as room:
        yield room


async def act(room, service, command, person, **facts):
    """Run a service that must be accepted, deliver what follows, and return its result."""
    result = await room.world.do(service, command, person, **facts)
    accepted(result)
    await room.deliver(minutes=1)
    return result


async def carry(room, closes=DEADLINE, **facts):
    decision = await room.world.opened(**facts)
    await room.deliver(minutes=1)
    await room.world.votes(decision, SEATS)
    await room.deliver(minutes=1)
    await room.world.close(decision, closes)
    await room.deliver(minutes=1)
    return decision


async def touch(room, **subject):
    await room.world.do(lambda tx, _: tx.changed(**subject), Query, "")
    return await room.deliver(minutes=1)


def list_showing(room, words, *readers):
    readers = readers or {to for to, _ in room.slack.posted}
    return [shown for reader in readers for shown in room.slack.list_contents(reader) if words in shown]


async def list_opening(room, words, reader):
    return [shown for shown in await room.open_messages(reader) if words in shown]


async def test_requests_and_receipts_follow_an_edited_title(room):
    decision = await carry(room, title="Wuond clinic")
    posted, showing = len(room.slack.posted), len(list_showing(room, "Wuond clinic"))
    assert list_showing(room, "Wuond clinic", SIGNATORY)
    await act(room, edit_title, EditTitle, LEAD, decision=decision, title="Wound clinic")
    assert [shown for shown in list_showing(room, "Wuond") if "Wound clinic" not in shown] == []
    assert len(list_showing(room, "Wound clinic")) == showing > 2 * len(SEATS)
    assert len(room.slack.posted) == posted


async def test_a_request_to_sign_a_replaced_decision_asks_nothing(room):
    first = await carry(room, amount="6000")
    assert "signature.sign" in room.slack.list_contents(SIGNATORY)[0]
    second = await carry(room, DEADLINE + timedelta(days=8), amount="7000", after=first, date="2026-12-09")
    await act(room, sign, Sign, SIGNATORY, decision=second, signed=True)
    request = room.slack.list_contents(SIGNATORY)[0]
    assert "signature.sign" not in request
    assert "Signature needed" not in request


async def test_an_edit_that_changes_nothing_is_not_sent(room):
    decision = await carry(room)
    room.slack.edits.clear()
    versions = [message["version"] for message in await room.world.parcels("result-notice")]
    await touch(room, decision=decision)
    assert [message["version"] - 1 for message in await room.world.parcels("result-notice")] == versions
    assert room.slack.edits == []


async def test_after_a_restore_an_edit_is_sent_even_if_it_seems_unchanged(room):
    decision = await carry(room)
    room.slack.edits.clear()
    await room.world.do(lambda tx, _: tx.doubt_pending_messages(), Query, "")
    await touch(room, decision=decision)
    assert {CHANNEL, SIGNATORY, GP} <= {to for to, _ in room.slack.edits}


async def test_a_ballot_redraws_no_one_elses_messages(room):
    decision = await room.world.opened()
    await room.world.votes(decision, ("dental", "pharmacy"))
    await room.deliver(minutes=1)
    before = {message["key"]: message["version"] for message in await room.world.parcels()}
    await room.world.vote(decision, "gp")
    after = await room.world.parcels()
    assert {message["to"] for message in after if before.get(message["key"]) != message["version"]} == {CHANNEL, GP}


async def test_a_changed_vote_redraws_only_its_last_receipt(room):
    decision = await room.world.opened()
    for choice in (Choice.FOR, Choice.AGAINST):
        await room.world.vote(decision, "gp", choice)
    await room.deliver(minutes=1)

    async def read_versions():
        return [message["version"] for message in await room.world.parcels() if message["kind"] == "receipt"]

    first, second = await read_versions()
    await room.world.vote(decision, "gp", Choice.ABSTAIN)
    assert (await read_versions())[:2] == [first, second + 1]


async def test_messages_about_cover_follow_a_meeting_that_is_moved(room):
    world, holder = room.world, PEOPLE["pharmacy"]
    meeting = await called(world)
    await naming.answer(world, await naming.name(world, scope="meeting", meeting=meeting))
    await naming.answer(world, await naming.lodge(world, "pharmacy", "gp", scope="meeting", meeting=meeting), holder)
    await room.deliver(minutes=1)
    people = (COLLEAGUE, PEOPLE["dental"], holder, GP)
    assert all(list_showing(room, "3 Dec", person) for person in people)
    await act(room, move_meeting, MoveMeeting, LEAD, meeting=meeting, date="2026-12-07", time="15:30", reason="Flood")
    assert [shown for shown in list_showing(room, "3 Dec", *people) if "7 Dec" not in shown] == []


async def test_a_deleted_message_is_not_posted_again(room):
    decision = await carry(room)
    room.slack.deleted, posted = {CHANNEL, GP, SIGNATORY}, len(room.slack.posted)
    await act(room, edit_title, EditTitle, LEAD, decision=decision, title="Leg clinic")
    assert len(room.slack.posted) == posted
    await act(room, sign, Sign, SIGNATORY, decision=decision, signed=True)
    assert {GP, SIGNATORY}.isdisjoint(to for to, _ in room.slack.posted[posted:])


async def test_a_refusal_is_never_redrawn(room):
    decision = await carry(room)
    await room.world.vote(decision, "gp")
    await room.deliver(minutes=1)
    await act(room, edit_title, EditTitle, LEAD, decision=decision, title="Leg clinic")
    assert [message["version"] for message in await room.world.parcels("refusal")] == [0]


def test_every_kind_that_is_history_exists():
    assert set(list_kinds(Edits.HISTORY)) - RENDER.keys() - AT_MEETINGS.keys() == {
        "minutes-copy",
        "guest-in",
        "guest-out",
    }


async def test_no_email_is_sent_again(room):
    world = room.world
    for person in (NIA, SIGNATORY):
        await room.move_outside(person)
    meeting = await called(world)
    await naming.answer(world, await naming.lodge(world, scope="meeting", meeting=meeting), GP)
    decision = await carry(room)
    assert any(email["Subject"].startswith("Signature needed") for email in room.box.letters)
    sent = len(room.box.letters)
    await act(room, edit_title, EditTitle, LEAD, decision=decision, title="Leg clinic")
    await touch(room, decision=decision, meeting=meeting)
    assert len(room.box.letters) == sent
    await act(room, move_meeting, MoveMeeting, LEAD, meeting=meeting, date="2026-12-17", time="15:30", reason="Flood")
    assert [email["Subject"].partition(":")[0] for email in room.box.letters[sent:]] == ["Meeting rescheduled"]


async def test_a_redraw_for_someone_whose_address_has_ended_alerts_no_one(room):
    await room.move_outside(NIA)
    decision = await carry(room)
    await room.world.do(lambda tx, _: end_address(tx, NIA), Query, SECRETARY, request="")
    await room.deliver(minutes=1)
    alerts = await room.alerts()
    assert await touch(room, decision=decision) == []
    assert await room.alerts() == alerts


async def send_agenda_to_each_member(room):
    """Return a meeting whose agenda has a confidential item, so that each member has a copy."""
    meeting = await called(room.world, kind="ordinary", date="2026-12-22", matters="")
    item = (await add(room.world, meeting, "lead", "A complaint")).item
    await act(room, keep_confidential, KeepConfidential, LEAD, item=item, reason="Staffing")
    for seat in ("lead", "development-manager"):
        await agree(room.world, meeting, seat)
    await room.deliver(minutes=1)
    assert await list_opening(room, "A complaint", GP)
    return meeting


async def agree_late_item(room, meeting, title):
    item = (await add(room.world, meeting, "lead", title)).item
    for seat in ("lead", "development-manager"):
        await agree(room.world, meeting, seat)
    await room.deliver(minutes=1)
    return item


async def test_someone_who_has_left_sees_nothing_that_is_added_later(room):
    meeting = await send_agenda_to_each_member(room)
    await act(room, end_appointment, EndAppointment, SECRETARY, body=room.world.body, place="seat:gp", agreed="Retired")
    assert await list_opening(room, "A complaint", GP) == []
    await agree_late_item(room, meeting, "Zebra")
    assert "Zebra" in (await list_opening(room, "A complaint", PEOPLE["nursing"]))[0]
    assert await list_opening(room, "Zebra", GP) == []


async def test_an_item_that_is_made_confidential_leaves_the_channel_and_stays_out(room):
    meeting = await send_agenda_to_each_member(room)
    item = await agree_late_item(room, meeting, "Zebra")
    assert list_showing(room, "Zebra", CHANNEL)
    await act(room, keep_confidential, KeepConfidential, LEAD, item=item, reason="Staffing")
    await touch(room, meeting=meeting)
    assert list_showing(room, "Zebra", CHANNEL) == []


async def test_messages_that_stored_an_items_words_lose_them_when_it_is_made_confidential(room):
    world, nurse = room.world, PEOPLE["nursing"]
    meeting = await called(world, kind="ordinary", date="2026-12-22", matters="")
    item = (await add(world, meeting, "lead", "Zebra")).item
    risk = MarkMatter(act=world.act(LEAD), body=world.body, calls="risk", item=item, person=nurse)
    accepted(await world.store.run(mark_matter, risk))
    await act(room, ask_to_abstain, AskToAbstain, LEAD, about=item, seat="gp", reason="Zebra is his partner.")
    assert all(list_showing(room, "Zebra", person) for person in (nurse, GP, LEAD))
    await act(room, keep_confidential, KeepConfidential, LEAD, item=item, reason="Staffing")
    assert list_showing(room, "Zebra") == []
    assert await list_opening(room, "Zebra", nurse)
    assert await list_opening(room, "Zebra is his partner.", GP)


async def test_a_former_members_messages_lose_words_that_are_made_confidential(room):
    meeting = await send_agenda_to_each_member(room)
    item = await agree_late_item(room, meeting, "Zebra")
    await act(room, end_appointment, EndAppointment, SECRETARY, body=room.world.body, place="seat:gp", agreed="Retired")
    assert list_showing(room, "Zebra", GP)
    await act(room, keep_confidential, KeepConfidential, LEAD, item=item, reason="Staffing")
    assert list_showing(room, "Zebra") == []


async def test_a_member_who_is_ruled_out_does_not_see_a_confidential_title_change(room):
    decision = await room.world.opened(title="A complaint", confidential="Staffing")
    await room.deliver(minutes=1)
    declared = await act(
        room, declare_conflict, DeclareConflict, GP, decision=decision, kind="financial", nature="Mine"
    )
    await act(room, rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    await act(room, edit_title, EditTitle, LEAD, decision=decision, title="Zebra")
    assert await list_opening(room, "Zebra", PEOPLE["nursing"])
    assert await list_opening(room, "Zebra", GP) == list_showing(room, "Zebra") == []


async def test_erased_words_do_not_come_back(room):
    decision = await carry(room, title="Zebra clinic")
    facts = {"body": room.world.body, "words": "Zebra", "person": "", "reason": "A name", "instead": "[erased]"}
    accepted(await room.world.store.run(erase, Erase(act=room.world.act(SECRETARY), **facts)))
    await room.deliver(minutes=1)
    await act(room, sign, Sign, SIGNATORY, decision=decision, signed=True)
    assert list_showing(room, "[erased] clinic")
    assert list_showing(room, "Zebra") == []
