"""Each of the explorer's checks passes correct behaviour, and catches a planted fault. The steps are fixed."""

from dataclasses import replace
from datetime import timedelta
from random import Random
from unittest.mock import AsyncMock, patch

import pytest

from bot.handlers import ACTIONS
from bot.services.agenda.adding_items import AddItem, AgreeAgenda, add_item, agree_agenda
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.console.commands import FinishItem, finish_item
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.corrections import applying
from bot.services.corrections.drafts import DraftChange, SaveCorrections, draft_change, save_corrections
from bot.services.decisions.budgets import BudgetsQuery
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.motions import PutDecision, put_decision, record_show_of_hands
from bot.services.participants.viewers import SeatedQuery
from bot.services.registers.financial_log import LogLine
from bot.services.shared_writes import confirmations
from bot.services.shared_writes.rehearsal import make_rehearsal
from bot.services.votes.show_of_hands import HandsEntered, HandsQuery, RecordHands, find_show_of_hands
from bot.views.components.blocks import actions, button
from bot.views.decisions import log
from bot.views.decisions.next_steps import NextSteps
from bot.views.papers import codes
from storage.facts import Act, ItemKind
from storage.facts.record_corrections import InterestChange
from tests.simulation.checked_steps import open_checked_workspace
from tests.simulation.curious_users import CuriousUsers
from tests.simulation.explore import describe_reach
from tests.simulation.finishing import finish_everything
from tests.simulation.invariants import check_money
from tests.simulation.memory import Memory
from tests.simulation.repeatable import run_repeatably
from tests.simulation.screens import list_buttons
from tests.simulation.starting_business import add_spending, bar_officer
from tests.support.form_mode import build_command, choose_chair
from tests.support.money_checks import CAN_START
from tests.support.stories.workspace import CHANNEL

LEAD, MEMBER, GUEST = "U0LEAD", "U0DENTAL", "U0GUEST"


def with_steps(test):
    """Run a test of `steps` on the explorer's own event loop."""

    async def run(folder):
        async with open_checked_workspace(folder) as steps:
            await test(steps)

    def run_test(tmp_path):
        run_repeatably(0, run(tmp_path))

    return run_test


def take_faults(steps):
    faults, steps.faults = steps.faults, []
    return [fault.summary for fault in faults]


async def press(steps, person, name):
    """Press the newest button of this name, in the open modal or else in a message."""
    modal = steps.screens.get_modal(person)
    screens = [modal] if modal else sorted(steps.screens.list_messages(person), key=lambda screen: screen.id)
    await steps.press(person, [offered for offered in list_buttons(*screens) if offered.name == name][-1])


async def send(steps, to, text, *buttons):
    blocks = [actions("planted", *buttons)] if buttons else None
    await steps.take(
        "", "A message is planted", steps.context.client.chat_postMessage(channel=to, text=text, blocks=blocks)
    )


def make_abstain_button(steps):
    on_card = next(
        offered for offered in list_buttons(*steps.screens.list_messages(MEMBER)) if offered.name == "vote.for"
    )
    return button("vote.abstain", "Abstain", on_card.value)


async def declare(steps):
    await press(steps, MEMBER, "conflict.declare")
    assert not await steps.submit(MEMBER, {"kind": "financial", "nature": "I own the building."})


@pytest.mark.provokes("incident")
@with_steps
async def test_an_incident_and_a_refusal_by_slack_are_reported(steps):
    async def post_nowhere(context, _tap):
        await context.client.chat_postMessage(channel="C0MISSING", text="Hello")

    await press(steps, MEMBER, "vote.for")
    assert (take_faults(steps), steps.actions) == ([], {"vote.for"})
    with patch.dict(ACTIONS, {"vote.for": post_nowhere}):
        await press(steps, LEAD, "vote.for")
    assert take_faults(steps) == [
        "step failed: dispatch_failed: We had some trouble connecting. Try again?",
        "logged: incident, SlackApiError",
        "Slack refused: chat.postMessage, channel_not_found",
    ]


@with_steps
async def test_a_change_by_someone_with_no_part_is_reported(steps):
    def record(tx, query):
        tx.log(tx.decision(query.body).body, "slack:decision:reminded", {}, decision=query.body)

    async def allow_anyone(context, tap):
        await context.run(record, SeatedQuery(act=replace(tap.act, request=""), body=tap.value))

    await press(steps, GUEST, "vote.for")
    with patch.dict(ACTIONS, {"vote.for": allow_anyone}):
        await press(steps, MEMBER, "vote.for")
        assert take_faults(steps) == []
        await press(steps, GUEST, "vote.for")
    assert take_faults(steps) == ["changed without a part: decision:reminded"]


@with_steps
async def test_confidential_words_are_reported_if_an_outsider_or_a_ruled_out_member_sees_them(steps):
    await steps.type(LEAD, CHANNEL, "/quorate open")
    await press(steps, LEAD, "open.more")
    assert not await steps.submit(LEAD, {"title": "zq1x", "text": "Review a complaint.", "confidential": "Staffing"})
    await send(steps, MEMBER, "zq1x")
    await press(steps, MEMBER, "message.open")
    await declare(steps)
    await press(steps, LEAD, "message.open")
    await press(steps, LEAD, "conflict.rule.withdraw")
    assert take_faults(steps) == []
    for reader in (GUEST, CHANNEL, MEMBER):
        await send(steps, reader, "zq1x")
        assert take_faults(steps) == ["read without a part: a message"], reader


@with_steps
async def test_a_request_that_no_one_can_finish_is_reported(steps):
    users = CuriousUsers(steps, Random(0), "cluster", Memory())
    await declare(steps)
    assert steps.forms == {"interest.submit"}
    steps.requests.clear()
    await send(steps, LEAD, "Will you vote?", make_abstain_button(steps))
    dead = [name for name in ACTIONS if name.startswith(("conflict.rule.", "conflict.in-error", "vote.abstain"))]
    with patch.dict(ACTIONS, dict.fromkeys(dead, AsyncMock(return_value=None))):
        await finish_everything(users)
    assert take_faults(steps) == ["no one can finish: a ruling on a vote", "no one can finish: vote.abstain"]
    await finish_everything(users)
    assert take_faults(steps) == []


@with_steps
async def test_a_refused_button_is_reported_only_while_its_screen_is_fresh(steps):
    await send(steps, GUEST, "Will you vote?", make_abstain_button(steps))
    await press(steps, GUEST, "vote.abstain")
    assert take_faults(steps) == ["offered but refused: vote.abstain on a message, no-seat"]
    await press(steps, LEAD, "vote.for")
    await press(steps, GUEST, "vote.abstain")
    assert (take_faults(steps), steps.effects.refusals) == ([], {"no-seat"})


def test_the_report_counts_only_registered_names_and_lists_the_rest():
    assert describe_reach("Forms", {"b", "unknown"}, ("c", "b", "a")) == "Forms: 1 of 3 (33%). Not reached: a c"


@with_steps
async def test_sums_that_differ_and_spending_that_is_not_earned_are_reported(steps):
    await add_spending(steps)
    with patch.object(NextSteps, "get_instruction", return_value=CAN_START):
        await steps.pass_time(timedelta(days=3))
        assert "a screen allows spending: not signed" in take_faults(steps)
        await steps.check_money()
        assert "spending is not earned: not signed" in take_faults(steps)
    await press(steps, "U0SIGNATORY", "signature.sign")
    assert any(CAN_START in screen.content for screen in steps.screens.list_messages(MEMBER))
    await steps.check_money()
    assert take_faults(steps) == []
    with patch.object(LogLine, "pence", property(lambda _: 100, lambda *_: None)):
        await steps.check_money()
    assert {*take_faults(steps)} == {
        "the books differ: the log and the budgets page",
        "the books differ: less in the log than on the card",
        "the books differ: the log and the meetings' returns",
    }


@with_steps
async def test_a_screen_or_file_that_disagrees_with_the_card_is_reported(steps):
    await add_spending(steps)
    with patch.object(codes, "classify_permission", return_value="yes"):
        await steps.pass_time(timedelta(days=3))
    assert "disagrees with the card: the financial log's codes, allows spending" in take_faults(steps)
    await steps.check_money()
    assert take_faults(steps) == []

    (request,) = (offered.screen for offered in steps.screens.list_sent_buttons() if offered.name == "signature.sign")
    with patch.object(log, "state", return_value="Carried."):
        await press(steps, "U0SIGNATORY", "signature.sign")
    assert "disagrees with the card: the Decision log, final instead of not yet final" in take_faults(steps)

    steps.slack.world.channels[request.place].messages[request.id].blocks = request.blocks
    await steps.check_money()
    assert "disagrees with the card: a sent signature-request, asks for a signature" in take_faults(steps)


@with_steps
async def test_spending_that_starts_on_one_persons_acts_is_reported(steps):
    body, store = steps.parts.bodies["pmg"], steps.context.store
    act = Act(team=steps.slack.world.team_id, person="U0SECRETARY", request="", via="story")

    async def run(service, command, **fields):
        return await store.run(service, build_command(command, act=act, **fields))

    async def read(ask):
        return await store.read(lambda tx, _: ask(tx), BudgetsQuery(act=act, body=body))

    when = {"date": str(steps.now().date() + timedelta(days=1)), "time": "10:00", "place": "Town hall"}
    meeting = (
        await run(call_meeting, CallMeeting, body=body, kind="ordinary", matters="Falls\nStroke", **when)
    ).meeting
    await steps.pass_time((await read(lambda tx: tx.meeting(meeting))).held_at - steps.now())
    seats = tuple(seat for seat, person in (await read(lambda tx: tx.holders(body))).items() if person)
    chair = await read(lambda tx: choose_chair(tx, meeting, seats))
    await run(start_meeting, StartMeeting, meeting=meeting, present=seats, chair=chair)
    items = [item for item in await read(lambda tx: tx.items(meeting)) if item.kind is ItemKind.MATTER]

    async def agree(item):
        motion = {"title": item.title, "text": f"That we fund {item.title}.", "amount": "250000", "declared": "Aloud."}
        put = await run(put_decision, PutDecision, item=item.id, decision_class="ordinary", **motion)
        hands = await store.read(find_show_of_hands, HandsQuery(act=act, decision=put.decision))
        entered = HandsEntered(fingerprint=hands.fingerprint, most="for", names_shown=True)
        await run(record_show_of_hands, RecordHands, decision=put.decision, entered=entered, closes_for_chair=True)
        await run(finish_item, FinishItem, item=item.id)
        await steps.pass_time(timedelta(hours=2, minutes=1))  # Spending waits for the receipts.
        steps.faults.clear()
        return [problem.partition(" (")[0] for problem in await check_money(steps.workspace)]

    assert await agree(items[0]) == []
    with patch.object(confirmations, "find_motion_doubt", return_value=None):
        assert await agree(items[1]) == ["spending starts on one person's acts"]


@with_steps
async def test_a_rehearsed_request_is_not_taken_for_a_real_one(steps):
    body, store = steps.parts.bodies["pmg"], steps.context.store
    act = Act(team=steps.slack.world.team_id, person="U0SECRETARY", request="", via="story")
    day = str(steps.now().date() + timedelta(days=1))
    call = CallMeeting(act=act, body=body, kind="ordinary", matters="Falls", date=day, time="10:00", place="Town hall")
    assert (await store.run(make_rehearsal(call_meeting), call)).meeting not in steps.parts.meetings
    assert (await store.run(call_meeting, call)).meeting in steps.parts.meetings


async def erase_own_bar(steps):
    """The Lead must withdraw from an item. At the meeting, she changes that to "No interest was declared"."""
    body, store = steps.parts.bodies["cluster"], steps.context.store
    act = Act(team=steps.slack.world.team_id, person=LEAD, request="", via="story")
    meeting, planned = next(entry for entry in steps.parts.meetings.items() if entry[1].body == body)
    item = (await store.run(add_item, AddItem(act=act, meeting=meeting, title="Minibus"))).item
    for person in (LEAD, "U0DEVELOPMENTMANAGER"):
        await store.run(agree_agenda, AgreeAgenda(act=replace(act, person=person), meeting=meeting))
    await bar_officer(CuriousUsers(steps, Random(0), "cluster", Memory()), LEAD, item)
    await steps.pass_time(planned.begins - steps.now())
    seats = await store.read(lambda tx, _: tuple(tx.holders(body)), SeatedQuery(act=act, body=body))
    await store.run(start_meeting, StartMeeting(act=act, meeting=meeting, present=seats, can_ask=True))
    change = InterestChange(item=item, person=LEAD, ruling=None)
    await store.run(draft_change, DraftChange(act=act, meeting=meeting, change=change))
    brief = await store.read(read_correcting, CorrectingQuery(act=act, meeting=meeting, reader=LEAD))
    saving = SaveCorrections(act=act, meeting=meeting, reason="A mistake.", shown=brief.correcting.drafts.fingerprint)
    await steps.take(LEAD, "saves the correction", store.run(save_corrections, saving))


@with_steps
async def test_a_bar_that_the_ruler_agrees_to_lift_is_not_reported(steps):
    await erase_own_bar(steps)
    assert take_faults(steps) == []
    await press(steps, "U0SECRETARY", "correct.confirm")
    assert "correction:applied" in steps.effects.events
    await steps.messages.check()
    assert take_faults(steps) == []


@with_steps
async def test_a_bar_that_an_officer_lifts_alone_is_reported(steps):
    with patch.object(applying, "map_lifting", return_value={}):
        await erase_own_bar(steps)
    assert take_faults(steps) == ["a bar was lifted by someone who may not rule"]
