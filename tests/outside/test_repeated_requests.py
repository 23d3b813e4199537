"""No one has two live requests, or two confirmations, for one act."""

import asyncio
import threading
from datetime import timedelta

import pytest

from bot.delivery import outbox
from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    DeclareOnItem,
    RuleOnConflict,
    WithdrawInterest,
    answer_withdrawal,
    declare_on_item,
    rule_on_conflict,
    withdraw_interest,
)
from bot.services.decisions.reminders import Remind, remind, reminder_times, repeat_requests
from bot.services.decisions.signature import Sign, sign
from bot.services.duties.lists import RemindOwners, remind_owners
from bot.services.meetings.absences import NameDeputy, ReportAbsence, name_deputy, report_absence
from bot.services.meetings.agenda_editing import AddItems, add_items
from bot.services.participants.meeting_roles import load_meeting
from bot.services.shared_writes.confirmations import REQUEST, request_confirmations
from bot.services.shared_writes.meeting_messages import tell_at
from bot.services.shared_writes.messages import notify, send_confidential_copies
from bot.services.votes.proxies import AnswerProxy, CastForProxy, GiveProxy, answer_proxy, cast_for_proxy, give_proxy
from storage.facts import PresenceState
from storage.facts.acts import REPEATED
from storage.facts.record_corrections import HowDecided, ResultChange
from storage.queries import repeated_requests
from tests.support.outside.post_room import open_post_room
from tests.support.outside.repeated_requests import list_opened_with, list_with, queue_reminder
from tests.support.services.agenda.editing import send
from tests.support.services.agenda.papers import adds
from tests.support.services.agenda.uploads import upload
from tests.support.services.corrections.correcting import confirm, correct, hold_meeting
from tests.support.services.decisions.money_said import HIDDEN, says
from tests.support.services.decisions.vote_papers import declare
from tests.support.services.meeting_world import DEVELOPMENT_MANAGER, LEAD, agree, called, here, matters
from tests.support.services.meetings.following import carried, prompted
from tests.support.services.meetings.moving import move
from tests.support.services.meetings.proxy_world import GP, write
from tests.support.services.reminded import day, give, goes_to, london
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, COLLEAGUE, MEETING, PEOPLE, SEATS, SECRETARY, SIGNATORY
from tests.support.services.write_up_world import SPENDING, answer, enter_motion, start_write_up

REPLACED = "This request has been replaced by a later message."


@pytest.fixture
async def room(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        yield room


async def test_a_reminder_replaces_the_request_and_the_vote_is_confirmed_once(room):
    decision = await room.world.opened()
    await queue_reminder(room, decision)
    await room.deliver()
    assert list_with(room, GP, "vote.for") == [False, True]
    assert list_with(room, LEAD, "vote.for") == [True]
    await room.world.vote(decision, GP, Choice.FOR)
    await room.deliver()
    assert list_with(room, GP, REPLACED) == [True, False]


async def test_a_request_stays_live_if_its_reminder_is_not_posted(room):
    world = room.world
    decision = await world.opened()
    await queue_reminder(room, decision)
    suppressed, refused, *delayed = await world.store.claim(50, world.now, 30, 0)
    await world.store.mark_sent(suppressed, "", "")
    await world.store.dead_letter(refused, "refused")
    for message in delayed:
        await world.store.postpone(message, world.now + timedelta(hours=1), "busy", unsent=True)
    await room.deliver()
    assert all(list_with(room, person, "vote.for") == [True] for person in PEOPLE.values())


async def test_a_tap_on_the_replaced_request_counts(room):
    decision = await room.world.opened()
    await queue_reminder(room, decision)
    await room.deliver()
    accepted(await room.world.vote(decision, GP, Choice.FOR))
    await room.deliver()
    assert list_with(room, GP, "You voted") == [False, True]
    assert list_with(room, GP, "vote.for") == [False, False]


async def test_the_receipt_replaces_the_buttons_sent_for_a_typed_vote(room):
    decision = await room.world.opened()
    await room.deliver()
    await write(room.world, lambda tx: notify(tx, "nudge", tx.decision(decision), GP, decision, data={"seat": "gp"}))
    await room.deliver()
    accepted(await room.world.vote(decision, GP))
    await room.deliver()
    assert list_with(room, GP, "You voted") == [False, True]


async def test_a_replaced_request_that_is_posted_again_stays_live(room):
    world = room.world
    decision = await world.opened()
    await queue_reminder(room, decision)
    await room.deliver()
    await write(world, lambda tx: tx.relocate_message(tx.messages_to(GP, world.body, decision)[-1].key, "", ""))
    await write(world, lambda tx: repeat_requests(tx, world.body, GP, "moved"))
    await room.deliver()
    await write(world, lambda tx: tx.changed(decision=decision))
    await room.deliver()
    assert list_with(room, GP, "vote.for") == [False, False, True]


async def test_a_proxy_has_one_request_of_its_own_and_its_vote_can_still_be_changed(room):
    world = room.world
    decision = await world.opened()
    facts = {"decision": decision, "holder_person": GP, "instruction": None}
    proxy = accepted(await world.do(give_proxy, GiveProxy, PEOPLE["dental"], **facts)).proxy
    await world.do(answer_proxy, AnswerProxy, GP, proxy=proxy, accept=True)
    await queue_reminder(room, decision)
    await room.deliver()
    assert [sum(list_with(room, GP, words)) for words in ('"proxyvote"', '"vote.for"')] == [1, 1]
    accepted(await world.do(cast_for_proxy, CastForProxy, GP, proxy=proxy, choice=Choice.FOR))
    await room.deliver()
    assert sum(list_with(room, GP, '"proxyvote"')) == 1


async def test_each_interest_has_one_request_to_rule(room):
    world = room.world
    decision = await world.opened()
    await world.vote(decision, LEAD, Choice.FOR)
    for person in (GP, PEOPLE["dental"]):
        await declare(world, decision, person)
    await room.deliver()
    _, world.now = await world.look(lambda tx: reminder_times(tx.terms_on(vote := tx.decision(decision)), vote)[-1])
    await world.do(remind, Remind, "", decision=decision)
    await room.deliver()
    assert list_with(room, LEAD, REPLACED)[-4:] == [True, True, False, False]


async def test_the_prompt_after_a_meeting_replaces_the_one_before(room):
    await carried(room.world)
    for moment in (london(12, 7), MEETING, london(12, 11)):
        await prompted(room.world, moment)
        await room.deliver()
    assert [sum(list_with(room, LEAD, words)) for words in (REPLACED, "ratification.record")] == [1, 1]


@pytest.mark.parametrize("paper", ["", "link", "upload"])
async def test_an_agenda_replaces_the_request_to_agree_it_unless_it_has_changed(room, paper):
    world = room.world
    meeting = await called(world)
    item = (await matters(world, meeting))[0].id
    await send(world, meeting)
    await room.deliver(minutes=1)
    await agree(world, meeting, LEAD)
    await room.deliver(minutes=1)
    assert sum(list_with(room, DEVELOPMENT_MANAGER, "agenda.agree")) == 1
    if paper == "link":
        await adds(world, item, SECRETARY)
    if paper == "upload":
        await upload(world, item)
    before = len(room.slack.posted)
    await agree(world, meeting, DEVELOPMENT_MANAGER)
    await room.deliver()
    notified = [to for to, _ in room.slack.posted[before:]]
    for person, count in ((GP, 1), (DEVELOPMENT_MANAGER, 0), (LEAD, bool(paper))):
        assert notified.count(person) == count
        assert list_with(room, person, "meeting.nothing-to-declare")[-1]


async def test_a_confidential_copy_and_its_reminder_offer_the_vote_until_their_reader_votes(room):
    world = room.world
    decision = await world.opened(confidential="Staffing", text="That we hire a locum.")
    await queue_reminder(room, decision)
    await room.deliver()
    await write(world, lambda tx: send_confidential_copies(tx, tx.decision(decision)))
    await room.deliver()
    for words in ("hire a locum", "vote.for", "conflict.declare"):
        assert await list_opened_with(room, GP, words) == [True, True]
    await world.vote(decision, GP, Choice.FOR)
    await room.deliver()
    assert await list_opened_with(room, GP, "vote.for") == [False, False]
    assert await list_opened_with(room, GP, "You voted For.") == [True, True]


async def test_a_signature_that_was_requested_twice_is_confirmed_once(room):
    world = room.world
    decision = await world.opened()
    await world.votes(decision, SEATS[:9])
    await world.close(decision)
    await room.deliver()
    await write(world, lambda tx: notify(tx, "signature-request", tx.decision(decision), SIGNATORY, "again"))
    await room.deliver()
    accepted(await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True))
    await room.deliver()
    assert list_with(room, SIGNATORY, "You signed") == [False, True]


async def test_a_notice_that_the_rule_has_changed_gives_way_to_a_reminder(room):
    decision = await room.world.opened(**HIDDEN)
    await says(room.world, decision)
    await queue_reminder(room, decision)
    await room.deliver()
    assert list_with(room, GP, "vote.for") == [False, False, True]
    assert list_with(room, GP, "charges rent")[1]


async def test_each_interest_in_an_item_has_one_request_to_rule(room):
    world = room.world
    interest = {"item": (await matters(world, await called(world)))[0].id, "kind": "financial", "nature": "My practice"}
    accepted(await world.do(declare_on_item, DeclareOnItem, PEOPLE["dental"], **interest))
    conflict = accepted(await world.do(declare_on_item, DeclareOnItem, GP, **interest)).conflict
    await room.deliver()
    accepted(await world.do(withdraw_interest, WithdrawInterest, GP, conflict=conflict))
    await room.deliver()
    accepted(await world.do(answer_withdrawal, AnswerWithdrawal, LEAD, conflict=conflict, agree=False))
    await room.deliver()
    assert list_with(room, LEAD, "Can vote")[-3:] == [True, False, True]


async def post_about(room, meeting, kind, person, **data):
    await write(room.world, lambda tx: tell_at(tx, kind, load_meeting(tx, meeting), person, tx.new_id(), **data))
    await room.deliver(minutes=1)


async def test_only_the_latest_agenda_or_reminder_asks_about_attendance_and_interests(room):
    meeting = await called(room.world)
    await room.deliver()
    for earlier, kind in enumerate(("agenda", "meeting-tomorrow", "agenda"), start=1):
        await post_about(room, meeting, kind, GP)
        for action in ("meeting.come", "away.open", "meeting.nothing-to-declare"):
            assert list_with(room, GP, action) == [False] * earlier + [True]
    assert all(list_with(room, GP, (await matters(room.world, meeting))[0].title))
    assert list_with(room, GP, "item.conflict") == [True, True, False, True]
    for seat in [seat for seat in SEATS if seat != "lead"][:8]:
        await here(room.world, meeting, seat, PresenceState.APOLOGIES)
    await post_about(room, meeting, "agenda", LEAD)
    await post_about(room, meeting, "meeting-tomorrow", LEAD, is_warning=True)
    assert list_with(room, LEAD, "meeting.come")[-2:] == [True, False]


async def test_a_standing_attendee_gets_the_agenda_without_its_confidential_items(room):
    world = room.world
    meeting = await called(world)
    secret, public, *_ = await matters(world, meeting)
    await write(world, lambda tx: tx.update_item(secret.id, confidential="Staffing"))
    for person in (LEAD, DEVELOPMENT_MANAGER):
        await agree(world, meeting, person)
    await room.deliver()
    attendee, *_ = (await world.look(lambda tx: tx.attendees(world.body))).values()
    assert list_with(room, attendee, public.title) == [True]
    assert list_with(room, attendee, secret.title) == list_with(room, attendee, "nothing-to-declare") == [False]


@pytest.mark.postgres
async def test_a_request_that_another_transaction_has_locked_is_still_replaced(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    is_locked, was_skipped = threading.Event(), threading.Event()

    def hold(tx):
        tx._link.row(repeated_requests._LOCK, by_team=tx.team, by_key=first.key)
        is_locked.set()
        assert was_skipped.wait(30)

    def retire_then_release(*arguments):
        locked = repeated_requests.retire_earlier_requests(*arguments)
        was_skipped.set()
        return locked

    async with open_post_room(tmp_path, "postgres") as room:
        world = room.world
        decision = await world.opened()
        await queue_reminder(room, decision)
        first = (await world.look(lambda tx: tx.messages_to(GP, world.body, decision)))[-1]
        (second,) = [message for message in await world.store.claim(50, world.now, 30, 0) if message.to == GP]
        monkeypatch.setattr("storage.store.retire_earlier_requests", retire_then_release)
        holding = asyncio.create_task(write(world, hold))
        assert await asyncio.to_thread(is_locked.wait, 30)
        await world.store.mark_sent(second, first.sent_channel, "2.0")
        await holding
        assert REPEATED in (await world.look(lambda tx: tx.message(first.key))).data


async def test_only_the_latest_digest_or_reminder_has_a_button_for_a_task(room):
    world = room.world
    task = await give(world, GP, due=day(8))
    await give(world, GP, due=day(11), ident="A2")
    for date in (7, 10):  # In one week, so that the overdue action is not repeated.
        await goes_to(world, london(12, date))
        await room.deliver(minutes=1)
    digests = [shown for shown in room.slack.list_contents(GP) if "the hub" in shown]
    assert [('"A1"' in shown, '"A2"' in shown) for shown in digests] == [(True, False), (False, True)]
    assert "Repeated in a later message" in digests[0]
    await world.do(remind_owners, RemindOwners, LEAD, body=world.body, key=task)
    await room.deliver()
    assert not any(list_with(room, GP, '"A1"'))
    assert list_with(room, GP, task)[-1]


async def test_a_request_takes_only_its_own_button_from_a_digest(room):
    world = room.world
    decision = await world.opened()
    await give(world, GP, due=world.now.date() + timedelta(days=2))
    await room.deliver()
    await goes_to(world, world.now + timedelta(days=1))
    await room.deliver()
    assert any(list_with(room, GP, f":vote:{decision}"))
    await queue_reminder(room, decision)
    await room.deliver()
    assert [sum(list_with(room, GP, words)) for words in (f":vote:{decision}", "action.done", "vote.for")] == [0, 1, 1]


@pytest.mark.parametrize("has_request", [True, False])
async def test_a_ruling_has_vote_buttons_only_while_no_request_does(room, has_request):
    world = room.world
    decision = await world.opened()
    if not has_request:
        for message in await world.store.claim(50, world.now, 30, 0):
            await world.store.mark_sent(message, "", "")
    await room.deliver()
    conflict = (await declare(world, decision, GP)).conflict
    accepted(await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=conflict, ruling=Ruling.TAKE_PART))
    await room.deliver()
    assert list_with(room, GP, "vote.for") == list_with(room, GP, "is needed" if has_request else "You can vote.")
    await queue_reminder(room, decision)
    await room.deliver()
    assert [sum(list_with(room, GP, words)) for words in ("vote.for", "You can vote.")] == [1, 1]


async def test_a_notice_that_the_rule_has_changed_leaves_the_vote_to_the_request(room):
    decision = await room.world.opened(**HIDDEN)
    await says(room.world, decision)
    await room.deliver()
    assert list_with(room, GP, "vote.for") == [True, False]


async def test_a_holders_receipt_leaves_the_proxy_to_its_request(room):
    world = room.world
    decision = await world.opened()
    facts = {"decision": decision, "holder_person": GP, "instruction": None}
    proxy = accepted(await world.do(give_proxy, GiveProxy, PEOPLE["dental"], **facts)).proxy
    await world.do(answer_proxy, AnswerProxy, GP, proxy=proxy, accept=True)
    await world.vote(decision, GP, Choice.FOR)
    await room.deliver()
    assert [sum(list_with(room, GP, words)) for words in ("proxyvote.for", "haven’t cast it")] == [1, 1]


@pytest.mark.parametrize("is_named", [False, True])
async def test_apologies_with_a_deputy_are_confirmed_once(room, is_named):
    world = room.world
    meeting = await called(world)
    cover = {"body": world.body, "person": COLLEAGUE}
    if is_named:
        accepted(await world.do(name_deputy, NameDeputy, GP, **cover))
        (offer,) = await world.parcels("mandate-offer")
        accepted(
            await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=offer["data"]["mandate"], accept=True)
        )
    await room.deliver()
    before = len(room.slack.list_contents(GP))
    accepted(await world.do(report_absence, ReportAbsence, GP, target=f"meeting:{meeting}", cover="deputy", **cover))
    await room.deliver()
    (shown,) = room.slack.list_contents(GP)[before:]
    assert [words in shown for words in ("sent apologies", "Your deputy", "away.cancel")] == [True, True, not is_named]


async def test_the_last_to_agree_an_agenda_is_asked_once_and_her_notice_gives_way(room):
    world = room.world
    meeting = await called(world)
    await send(world, meeting)
    await room.deliver(minutes=1)
    for person in (DEVELOPMENT_MANAGER, LEAD):
        await agree(world, meeting, person)
        await room.deliver(minutes=1)
    assert list_with(room, LEAD, "meeting.nothing-to-declare") == [False, True]


async def enter_two_motions(world):
    meeting = await start_write_up(world)
    return meeting, [await enter_motion(world, meeting, number, **SPENDING) for number in range(2)]


async def test_an_earlier_result_joins_the_request_to_confirm_a_later_one(room):
    world = room.world
    meeting, (first, second) = await enter_two_motions(world)
    await write(world, lambda tx: tx.discard_held_messages([f"{REQUEST}:{first}:{LEAD}"]))
    await write(world, lambda tx: notify(tx, REQUEST, tx.decision(second), LEAD, second))
    for _ in ("held", "posted"):
        await write(world, lambda tx: request_confirmations(tx, meeting))
        await room.deliver(hours=3)
    assert [sum(list_with(room, LEAD, words)) for words in ("Confirm 2 results", REPLACED)] == [1, 0]


async def test_a_request_to_confirm_gives_way_only_while_a_later_one_lists_its_result(room):
    world = room.world
    _, (_, second) = await enter_two_motions(world)
    await room.deliver(hours=3)
    await write(world, lambda tx: notify(tx, REQUEST, tx.decision(second), LEAD, second))
    await room.deliver()
    assert [sum(list_with(room, LEAD, words)) for words in ("entry.confirm", REPLACED)] == [1, 1]
    accepted(await answer(world, LEAD, second, is_correct=False))
    await room.deliver()
    assert [sum(list_with(room, LEAD, words)) for words in ("entry.confirm", REPLACED)] == [1, 0]


async def test_a_corrected_result_is_given_once(room):
    meeting, motion = await hold_meeting(room.world)
    assert await correct(room.world, meeting, ResultChange(decision=motion, how=HowDecided.NOT_PUT))
    await room.deliver()
    accepted(await confirm(room.world, meeting))
    await room.deliver()
    for reader in (CHANNEL, SIGNATORY):
        texts = room.slack.list_texts(reader)
        notices = [text for text in texts if "been settled" in text or "Decision corrected" in text]
        assert ["not put to the meeting" in text for text in notices] == [False, True]


async def test_a_new_date_takes_over_the_questions_on_the_notice(room):
    meeting = await called(room.world)
    await room.deliver()
    accepted(await move(room.world, meeting))
    await room.deliver()
    assert list_with(room, GP, "away.open") == list_with(room, GP, "meeting.nothing-to-declare") == [False, True]


async def test_a_confidential_proxy_has_a_different_email_from_the_holders_own_vote(room):
    world = room.world
    await room.move_outside(GP)
    facts = {"decision": await world.opened(confidential="Staffing"), "holder_person": GP, "instruction": None}
    proxy = accepted(await world.do(give_proxy, GiveProxy, PEOPLE["dental"], **facts)).proxy
    await room.deliver()
    await world.do(answer_proxy, AnswerProxy, GP, proxy=proxy, accept=True)
    (subject,) = await room.subjects(minutes=10)
    assert "Cast a proxy vote" in subject


@pytest.mark.parametrize("pastes", [["Parking\nSigns\nLifts"], ["Parking", "Signs", "Lifts"]])
async def test_one_live_request_names_every_late_item_that_it_would_agree(room, pastes):
    meeting = await called(room.world)
    for person in (LEAD, DEVELOPMENT_MANAGER):
        await agree(room.world, meeting, person)
    await room.deliver(minutes=1)
    for titles in pastes:
        accepted(await room.world.do(add_items, AddItems, SECRETARY, meeting=meeting, titles=titles))
        await room.deliver(minutes=1)
    (request,) = (content for content in room.slack.list_contents(LEAD) if "agenda.agree" in content)
    assert all(title in request for title in ("Parking", "Signs", "Lifts"))
    assert any(list_with(room, LEAD, REPLACED)) == (len(pastes) > 1)
    for person in (LEAD, DEVELOPMENT_MANAGER):
        await agree(room.world, meeting, person)
    await room.deliver(minutes=1)
    accepted(await room.world.do(add_items, AddItems, SECRETARY, meeting=meeting, titles="Bins"))
    await room.deliver(minutes=1)
    assert sum(list_with(room, LEAD, "agenda.agree")) == 1
