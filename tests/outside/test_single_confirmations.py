"""An action, a proxy vote, an absence and a late item each have one live message."""

from copy import deepcopy
from datetime import timedelta

import pytest

from bot.delivery import outbox
from bot.rules.facts.record import Choice
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.duties.lists import TaskQuery, find_task
from bot.services.meetings.absences import ComeBack, NameDeputy, ReportAbsence, come_back, name_deputy, report_absence
from bot.services.meetings.attendance import NoteSelf, note_self
from bot.services.meetings.officer_cover import RecordAbsence, record_absence
from bot.services.meetings.rescheduling import MoveMeeting, move_meeting
from bot.services.minutes.actions import FinishAction, ReopenAction, finish_action, reopen_action
from bot.services.votes.proxies import AnswerProxy, CastForProxy, GiveProxy, answer_proxy, cast_for_proxy, give_proxy
from bot.text import words
from bot.views.votes.receipts import render_own_vote
from storage.facts import PresenceState
from tests.support.outside.post_room import open_post_room
from tests.support.outside.repeated_requests import list_with, queue_reminder
from tests.support.services.agenda.editing import send
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import DEVELOPMENT_MANAGER, LEAD, add, agree, called, gathered, here
from tests.support.services.meetings.proxy_holders import HOLDER, put_one_vote_short
from tests.support.services.meetings.proxy_world import GP
from tests.support.services.minutes.action_log import add as add_action
from tests.support.services.minutes.action_log import change as change_action
from tests.support.services.reminded import goes_to, london
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, FILL, PEOPLE, SECRETARY, terms_data


@pytest.fixture
async def room(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        yield room


async def test_an_action_hands_its_button_to_the_digest_that_lists_it(room):
    world = room.world
    meeting = await gathered(world)
    soon, later = [
        (await add_action(world, meeting, due, owner=GP, due=due)).action for due in ("2026-12-10", "2027-02-10")
    ]
    await room.deliver()
    await goes_to(world, london(12, 9))
    await room.deliver(minutes=1)
    accepted(await change_action(world, soon, "Book the hall", owner=GP, due="2026-12-10"))
    await room.deliver()
    live = [shown for shown in room.slack.list_contents(GP) if "action.done" in shown]
    assert [(soon in shown, later in shown) for shown in live] == [(False, True), (True, False)]
    for service, command, buttons in ((finish_action, FinishAction, 0), (reopen_action, ReopenAction, 1)):
        accepted(await world.do(service, command, GP, action=soon))
        await goes_to(world, world.now + timedelta(minutes=10))
        await room.deliver()
        assert sum(soon in shown and "action.done" in shown for shown in room.slack.list_contents(GP)) == buttons
    accepted(await world.do(finish_action, FinishAction, GP, action=later))
    await room.deliver()
    assert not any(list_with(room, GP, later))


@pytest.mark.parametrize("asked", ["once", "twice", "never", "deleted", "by email", "before leaving Slack"])
async def test_a_proxy_vote_is_confirmed_in_its_latest_request_or_else_by_a_receipt(room, asked):
    world = room.world
    if asked == "by email":
        await room.move_outside(GP)
    decision = await world.opened()
    facts = {"decision": decision, "holder_person": GP, "instruction": None}
    proxy = accepted(await world.do(give_proxy, GiveProxy, PEOPLE["dental"], **facts)).proxy
    await world.do(answer_proxy, AnswerProxy, GP, proxy=proxy, accept=True)
    while asked == "never" and (messages := await world.store.claim(50, world.now, 30, 0)):
        for message in messages:
            await world.store.mark_sent(message, "", "")
    if asked == "twice":
        await queue_reminder(room, decision)
    await room.deliver()
    requests = list_with(room, GP, "proxyvote.for")
    if asked == "deleted":
        room.slack.deleted.add(GP)
        requests = [False] * len(requests) + [True]
    if asked == "before leaving Slack":
        await room.move_outside(GP)
        room.restart()
    code = accepted(await world.do(cast_for_proxy, CastForProxy, GP, proxy=proxy, choice=Choice.FOR)).vote
    subjects = await room.subjects(minutes=10)
    if asked in ("by email", "before leaving Slack"):
        assert [subject for subject in subjects if "Welcome" not in subject] == ["Proxy vote recorded"]
    else:
        assert list_with(room, GP, "You voted For as") == list_with(room, GP, code) == (requests or [True])


async def test_a_temporary_receipt_only_opens_the_window_to_cast_a_proxy_at_a_meeting(room):
    world, holder = room.world, PEOPLE[HOLDER]
    meeting, decision = await put_one_vote_short(world)
    await here(world, meeting, HOLDER)
    await world.vote(decision, holder, Choice.FOR)
    blocks = render_own_vote(await world.brief(decision, holder), words(), is_temporary=True).blocks
    opening, _menu = next(block["elements"] for block in blocks if block["type"] == "actions")
    body, _, key = opening["value"].partition(":")
    assert (await world.ask(find_task, TaskQuery, holder, body=body, key=key)).line.owed.act == "vote-proxy"


async def accept_cover(world):
    (offer,) = await world.parcels("mandate-offer")
    accepted(await world.do(answer_mandate, AnswerMandate, offer["to"], mandate=offer["data"]["mandate"], accept=True))
    return offer["data"]["mandate"]


@pytest.mark.parametrize("way", ["deputy", "named", "proxy", "none", "officer"])
async def test_an_absence_for_a_period_is_confirmed_once_with_all_its_apologies(room, way):
    world, apologies = room.world, "Apologies sent for 3 Dec and 10 Dec."
    meeting = await called(world)
    if way == "named":
        accepted(await world.do(name_deputy, NameDeputy, GP, body=world.body, person=COLLEAGUE))
        await accept_cover(world)
    await room.deliver()
    before, period = len(room.slack.list_contents(GP)), {"body": world.body, "last": "2026-12-20"}
    if way == "officer":
        accepted(await world.do(record_absence, RecordAbsence, SECRETARY, member=GP, reason="Unwell", **period))
    else:
        cover = {"cover": "deputy" if way == "named" else way, "person": LEAD if way == "proxy" else COLLEAGUE}
        accepted(await world.do(report_absence, ReportAbsence, GP, target="period", **cover, **period))
    await room.deliver()
    (shown,) = room.slack.list_contents(GP)[before:]
    assert apologies in shown
    assert "20 Dec" in shown
    accepted(await world.do(move_meeting, MoveMeeting, LEAD, meeting=meeting, date="2026-12-08", time="10:00"))
    await room.deliver()
    apologies = "Apologies sent for 8 Dec and 10 Dec."
    assert list_with(room, GP, apologies)[before]
    if way == "deputy":
        mandate = await accept_cover(world)
        await room.deliver()
        assert sum(list_with(room, GP, apologies)) == 1
        accepted(await world.do(come_back, ComeBack, GP, mandate=mandate))
        await room.deliver()
        assert list_with(room, GP, "pologies")[before:] == list_with(room, GP, "Meeting rescheduled")[before:]


async def go_away(room, **cover):
    """Report an absence, and return the position of the first message that follows."""
    await room.deliver()
    before, period = len(room.slack.list_contents(GP)), {"body": room.world.body, "last": "2026-12-20"}
    accepted(await room.world.do(report_absence, ReportAbsence, GP, target="period", **period, **cover))
    await room.deliver()
    return before


async def ask_standing_deputy(world):
    asked = await world.do(name_alternate, NameAlternate, GP, body=world.body, person=COLLEAGUE, scope="standing")
    return accepted(asked).mandate


@pytest.mark.parametrize("accept", [True, False])
async def test_an_absence_follows_the_answer_of_a_deputy_who_was_already_asked(room, accept):
    mandate = await ask_standing_deputy(room.world)
    position = await go_away(room, cover="deputy", person=COLLEAGUE)
    assert list_with(room, GP, "Request sent")[position]
    accepted(await room.world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=mandate, accept=accept))
    await room.deliver()
    assert list_with(room, GP, "will deputise")[position]
    assert list_with(room, GP, "No one will deputise")[position] is not accept


@pytest.mark.parametrize("is_asked_first", [True, False])
async def test_an_absence_does_not_deny_a_deputy_who_was_arranged_separately(room, is_asked_first):
    if not is_asked_first:
        await go_away(room, cover="none")
    await ask_standing_deputy(room.world)
    await accept_cover(room.world)
    if is_asked_first:
        await go_away(room, cover="none")
    await room.deliver()
    assert not any(list_with(room, GP, "No one will deputise"))


async def test_an_absent_member_is_warned_that_their_standing_deputy_will_miss_a_meeting(room):
    meeting = await called(room.world)
    await ask_standing_deputy(room.world)
    await accept_cover(room.world)
    accepted(await room.world.do(note_self, NoteSelf, COLLEAGUE, meeting=meeting, state=PresenceState.APOLOGIES))
    await go_away(room, cover="deputy", person=COLLEAGUE)
    assert sum(list_with(room, GP, "has sent apologies")) == 1


@pytest.mark.parametrize(("cover", "warnings"), [("none", 1), ("deputy", 0)])
async def test_an_absent_member_without_cover_is_given_the_deadline_for_naming_a_deputy(room, cover, warnings):
    terms = deepcopy(terms_data())
    terms["alternates"]["hours_before"] = 24
    await adopt(room.world, terms, seats=PEOPLE, fill=FILL, meetings=())
    await called(room.world)
    position = await go_away(room, cover=cover, person=COLLEAGUE)
    assert sum(list_with(room, GP, "Name any deputy by Wed 2 Dec")[position:]) == warnings


@pytest.mark.parametrize(("cover", "warnings"), [("none", 2), ("deputy", 0)])
async def test_an_absent_chair_is_asked_to_fill_the_chair_unless_she_has_asked_a_deputy(room, cover, warnings):
    world = room.world
    await called(world)
    await room.deliver()
    before = len(room.slack.list_contents(LEAD))
    period = {"body": world.body, "target": "period", "last": "2026-12-20"}
    accepted(await world.do(report_absence, ReportAbsence, LEAD, cover=cover, person=COLLEAGUE, **period))
    await room.deliver()
    lines = ("Apologies sent", "sent apologies", "No one is named to chair")
    assert [sum(list_with(room, LEAD, line)[before:]) for line in lines] == [1, 0, warnings]


@pytest.mark.parametrize(("count", "has_agreed_earlier"), [(1, False), (3, False), (3, True)])
async def test_agreeing_a_late_item_does_not_repeat_an_unanswered_request(room, count, has_agreed_earlier):
    world = room.world
    meeting = await called(world)
    for person in (LEAD, DEVELOPMENT_MANAGER):
        await agree(world, meeting, person)
    for number in range(count):
        if has_agreed_earlier and number == 2:  # The last item then only edits a request, which notifies no one.
            await agree(world, meeting, DEVELOPMENT_MANAGER)
        world.now += timedelta(minutes=1)
        await add(world, meeting, title=f"Item {number}")
    await room.deliver(minutes=1)
    before = len(room.slack.list_contents(DEVELOPMENT_MANAGER))
    accepted(await agree(world, meeting, LEAD))
    if not has_agreed_earlier:
        await send(world, meeting)
    await room.deliver()
    offered = list_with(room, DEVELOPMENT_MANAGER, "agenda.agree")
    assert (len(offered) - before, offered[-1]) == (has_agreed_earlier, True)
    accepted(await agree(world, meeting, DEVELOPMENT_MANAGER))
    await room.deliver()
    assert not any(list_with(room, DEVELOPMENT_MANAGER, "agenda.agree"))


async def test_one_answer_ends_both_requests_about_late_items_while_the_other_officer_has_yet_to_agree(room):
    world = room.world
    meeting = await called(world)
    for person in (LEAD, DEVELOPMENT_MANAGER):
        await agree(world, meeting, person)
    for title in ("Parking", "Signs"):
        await add(world, meeting, title=title)
        await room.deliver(minutes=1)
    accepted(await agree(world, meeting, LEAD))
    await room.deliver()
    assert not any(list_with(room, LEAD, "agenda.agree"))


async def test_a_late_item_does_not_stop_a_new_agenda_being_sent_for_agreement(room, monkeypatch):
    monkeypatch.setattr("bot.services.agenda.adding_items.is_late_from", lambda *_: True)
    meeting = await called(room.world)
    assert (await add(room.world, meeting)).late
    await send(room.world, meeting)
    await room.deliver()
    assert list_with(room, LEAD, "Agree the agenda")[-1]
