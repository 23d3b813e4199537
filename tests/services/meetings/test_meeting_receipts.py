"""A live meeting holds its receipts, its requests and its spending until it is closed, or for two hours."""

from datetime import timedelta

import pytest

from bot.message_loading import load_message_data
from bot.rules.facts.record import Choice
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.console.commands import SetProgress, put_for_show_of_hands, set_progress
from bot.services.console.steps import Stage
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.motions import PutDecision, record_show_of_hands
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from bot.services.votes.show_of_hands import RecordHands
from bot.text import words
from bot.views.emails import write_text
from storage.facts import OutboxMessage
from storage.queries import outbox
from tests.bench.corrections import start_large_meeting
from tests.model.product import enter_hands
from tests.services.meetings.helpers.write_up_messages import list_objections
from tests.services.minutes.helpers.later_results import VETO
from tests.support.services.alternates.acting_here import acts
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, LEAD, attended, close, gathered, matters, put
from tests.support.services.meetings import proxy_world
from tests.support.services.meetings.meeting_run import begun_again
from tests.support.services.running.own_terms import where
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, COLLEAGUE, MEETING, PEOPLE, SEATS, SECRETARY, SIGNATORY, TEAM, Query
from tests.support.services.write_up_world import MEMBERS, SPENDING, enter_motion, finish_meeting

RECEIPT, REQUEST = "write-up-receipt", "signature-request"
HOLD, SECOND = timedelta(hours=2), timedelta(seconds=1)
GP, DENTIST = PEOPLE["gp"], PEOPLE["dental"]
BY_HANDS = {"is_in_slack": False}


async def close_at_once(world, meeting):
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))


@pytest.mark.parametrize(("size", "last", "count"), [(25, HOLD - SECOND, 1), (2, HOLD, 2), (2, HOLD + SECOND, 2)])
def test_a_two_hour_meeting_of_30_members_sends_each_one_message(size, last, count):
    """`last` is the time from the first show of hands to the last. At two hours the receipts have gone."""
    database, meeting, items = start_large_meeting(size)
    began, before = database.now, len(database.list_messages())
    for number, item in enumerate(items):
        database.now = began + last * number / (size - 1)
        motion = {"title": item.title, "text": "That we agree.", "decision_class": "ordinary", "consensus": "vote"}
        decision = database.run(put_for_show_of_hands, PutDecision, "lead", item=item.id, declared="Asked.", **motion)
        hands = enter_hands(database, decision.decision, "for", {})
        assert database.run(record_show_of_hands, RecordHands, "lead", decision=decision.decision, entered=hands).result
    accepted(database.run(close_meeting, CloseMeeting, "lead", meeting=meeting, confirmed=True))
    messages = database.list_messages()[before:]
    for member in ("gp", "dental"):
        assert [kind for kind, to, _ in messages if to == member] == [RECEIPT] * count
    assert len([data for kind, to, data in messages if to == "gp"][-1]["entries"].split()) == size // count
    assert not {"card", "result"} & {kind for kind, _, _ in messages}


@pytest.mark.parametrize("is_closed", [True, False])
async def test_the_request_to_sign_goes_with_the_receipts(either, is_closed):
    meeting, inbox = await gathered(either, MEMBERS), Inbox(either, RECEIPT, REQUEST)
    await enter_motion(either, meeting, **SPENDING, **BY_HANDS)
    either.now += HOLD - SECOND
    assert (await inbox.texts(SIGNATORY), await inbox.texts(GP)) == ([], [])
    if is_closed:
        await finish_meeting(either, meeting)
    else:
        either.now += SECOND
    assert (len(await inbox.texts(SIGNATORY)), len(await inbox.texts(GP))) == (1, 1)


@pytest.mark.parametrize("is_closed", [True, False])
async def test_spending_that_is_signed_early_still_waits_for_the_receipts(world, is_closed):
    meeting, inbox = await gathered(world, MEMBERS), Inbox(world, "write-up-summary", "signature-given")
    decision = await enter_motion(world, meeting, **SPENDING, **BY_HANDS)
    accepted(await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True))
    world.now += HOLD - SECOND
    status = (await world.brief(decision)).status
    assert (status.state, status.may_act, status.steps) == ("not-final", "not-yet", ("receipts",))
    await inbox.deliver()
    (before,) = await world.parcels("signature-given")
    if is_closed:
        await finish_meeting(world, meeting)
    else:
        world.now += SECOND
    await inbox.deliver()
    status = (await world.brief(decision)).status
    assert (status.state, status.may_act) == ("final", "yes")
    assert (await world.parcels("signature-given"))[0]["version"] > before["version"], "what was sent is redrawn"


async def test_the_time_for_a_veto_runs_from_when_the_request_is_sent(world):
    await where(world, signature=VETO)
    meeting = await gathered(world, MEMBERS)
    world.now = HELD + timedelta(hours=9)  # 11pm, so the request is due tomorrow.
    decision = await enter_motion(world, meeting, **SPENDING, **BY_HANDS)
    if_left_open = (await world.brief(decision)).periods.veto_until
    await finish_meeting(world, meeting)
    assert (await world.brief(decision)).periods.veto_until < if_left_open


async def test_a_show_of_hands_that_moves_to_slack_gets_a_card_and_does_not_wait(world, held_to_the_log):
    meeting, inbox = await gathered(world, MEMBERS), Inbox(world, "card", "result", REQUEST)
    decision = (await put(world, meeting, **SPENDING, **BY_HANDS)).decision
    assert await inbox.texts(CHANNEL) == []
    item = (await matters(world, meeting))[0].id
    accepted(await world.do(set_progress, SetProgress, LEAD, item=item, stage=Stage.VOTE))
    assert held_to_the_log.pop().startswith("ProgressSet"), "progress decides nothing, so it is not logged"
    await world.votes(decision, SEATS, Choice.FOR)
    accepted(await close(world, decision))
    assert (len(await inbox.texts(CHANNEL)), len(await inbox.texts(SIGNATORY))) == (2, 1)


async def test_an_absent_member_has_one_receipt_for_proxy_votes_that_were_counted_and_set_aside(world):
    meeting, first, second = await proxy_world.plan(world)
    accepted(await proxy_world.instruct(world, meeting, {first: "for", second: "for"}))
    await proxy_world.start(world, meeting, 10)
    await put(world, meeting, item=first, consensus="agreed", text="That we buy beds.", **SPENDING)
    other = {"title": "Leaflets", "text": "That we print leaflets.", "is_different_question": True}
    await put(world, meeting, item=second, consensus="agreed", **other)
    await close_at_once(world, meeting)
    (receipt,) = await Inbox(world, RECEIPT, "counted").texts(DENTIST)
    for said in ("That we buy beds.", "£6,000", "was counted", "That we print leaflets.", "was not cast"):
        assert said in receipt


async def test_a_member_who_left_early_is_told_that_her_proxy_vote_was_counted(world):
    meeting, first, _ = await proxy_world.plan(world)
    accepted(await proxy_world.instruct(world, meeting, {first: "for"}))
    await proxy_world.start(world, meeting, 10)
    for state in ("present", "left"):
        world.now += SECOND
        accepted(await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={"dental": state}))
    world.now += SECOND
    await put(world, meeting, item=first, consensus="agreed", text="That we buy beds.", **SPENDING)
    await close_at_once(world, meeting)
    (receipt,) = await Inbox(world, RECEIPT, "counted").texts(DENTIST)
    assert "Your proxy vote was counted on this." in receipt


async def test_a_ratification_shares_the_receipt_with_the_motions(world):
    decision, meeting, _ = await proxy_world.plan_ratification(world)
    await proxy_world.start(world, meeting, 10)
    accepted(await proxy_world.ask_to_ratify(world, decision))
    motion = accepted(await put(world, meeting, consensus="agreed", title="Bins", text="That we empty bins.")).decision
    await close_at_once(world, meeting)
    (receipt,) = await Inbox(world, RECEIPT, "counted").messages(GP)
    assert list_objections(receipt.blocks) == [decision, motion]


async def test_an_approval_of_minutes_is_on_the_receipt(world):
    earlier = await gathered(world)
    await close_at_once(world, earlier)
    accepted(await world.do(send_minutes, SendMinutes, SECRETARY, meeting=earlier))
    world.now = MEETING
    meeting = await begun_again(world, (await world.look(lambda tx: tx.meetings(world.body)))[-1].id)
    await attended(world, meeting)
    accepted(await world.do(approve_minutes, ApproveMinutes, LEAD, meeting=earlier))
    await close_at_once(world, meeting)
    inbox = Inbox(world, RECEIPT)
    (receipt,) = await inbox.texts(GP)
    assert "present when the minutes of" in receipt
    assert (await inbox.messages(GP))[0].blocks[-1]["accessory"]["action_id"] == "minutes.correct"


async def test_a_member_hears_once_how_their_deputy_voted(world):
    meeting = await gathered(world, [seat for seat in MEMBERS if seat != "gp"])
    await acts(world, meeting, "gp")
    for number in (0, 1):
        await enter_motion(world, meeting, number, **BY_HANDS)
    await finish_meeting(world, meeting)
    (receipt,) = await Inbox(world, RECEIPT, "deputy-voted").texts(GP)
    assert receipt.count(f"{COLLEAGUE} voted on your behalf: For") == 2


async def test_an_emailed_receipt_has_nothing_of_a_confidential_motion(world):
    meeting = await gathered(world, MEMBERS)
    item = (await matters(world, meeting))[0].id
    accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=item, reason="Staffing"))
    await enter_motion(world, meeting, title="Zebra", **SPENDING, **BY_HANDS)
    for row in (*await world.parcels(RECEIPT), *await world.parcels("write-up-summary")):
        about, _ = await load_message_data(world.store, OutboxMessage(team=TEAM, id="", body=world.body, **row))
        emailed = write_text(row["kind"], about, row["data"], words())
        assert "Zebra" not in emailed
        assert "6,000" not in emailed


async def test_receipts_that_an_earlier_release_queued_are_sent_at_the_close(world):
    meeting = await gathered(world, MEMBERS)
    world.now += timedelta(days=2)
    first = await enter_motion(world, meeting)

    def make_released(tx, _):
        for kind in (RECEIPT, "write-up-summary"):
            for message in tx.held_messages(meeting, kind):
                outbox.replace_data(tx._link, tx.team, message.key, {"meeting": meeting, "batch": first})

    await world.do(make_released, Query, SECRETARY)
    second = await enter_motion(world, meeting, 1)
    await finish_meeting(world, meeting)
    receipts = await Inbox(world, RECEIPT).messages(GP)
    assert {first, second} == {ident for receipt in receipts for ident in list_objections(receipt.blocks)}
