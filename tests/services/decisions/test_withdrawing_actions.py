"""The Chair withdraws or corrects a chair's action, until a meeting has received it."""

import io
from datetime import timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.evidence.bundle import Export, export
from bot.evidence.verifier.decisions import Decisions
from bot.evidence.verifier.main import verify as verify_bundle
from bot.rules.facts.record import Choice
from bot.services.agenda.adding_items import BringToMeeting, bring_to_meeting
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.briefs.search import LogQuery
from bot.services.console.screen import read_console
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import (
    TakeAction,
    WithdrawDecision,
    Withdrawn,
    check_action,
    take_action,
    withdraw_decision,
)
from bot.services.decisions.spending_notices import RecordCommitted, record_committed
from bot.services.meetings.ratification_outcomes import PendingQuery, find_pending
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.votes.my_votes import MeantQuery, meant
from bot.text import words
from bot.views.console.screen import render_console
from bot.views.decisions.log import state
from bot.views.papers import codes, minutes, parent_reports, workbooks
from bot.views.votes import chairs_action, ratification
from bot.views.votes.explanation import render_modal
from bot.views.votes.ratification import render_notice
from storage.facts import ItemKind, ItemState
from tests.services.bodies.helpers.appointing import give
from tests.services.decisions.helpers.withdrawing_actions import GP, LOCUM, WHY, correct
from tests.services.duties.owing import owed
from tests.services.meetings.helpers.everybody_heard import sits
from tests.support.services.bodies.budgets import enters
from tests.support.services.decisions.spending import get_spent
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, look
from tests.support.services.meetings.following import carried, ratifies, signs
from tests.support.services.shown import list_log_lines
from tests.support.services.world import (
    CHANNEL,
    COLLEAGUE,
    MEETING,
    SEATS,
    SECRETARY,
    SIGNATORY,
    Query,
    refused,
    terms_data,
)
from tests.support.views.reading import buttons, read


async def withdraw(world, decision, by=LEAD, reason=WHY):
    return await world.do(withdraw_decision, WithdrawDecision, by, decision=decision, reason=reason)


async def decline(world, decision):
    await signs(world, decision, signed=False, reason="Should be £2,400")


async def get_row(world, decision):
    return await world.look(lambda tx: tx.decision(decision))


async def get_meeting(world):
    return (await world.look(lambda tx: tx.meetings(world.body)))[0].id


async def list_agenda(world):
    items = (entry.item for entry in (await look(world, await get_meeting(world))).items)
    return [item for item in items if item.decision and item.state is not ItemState.NOT_TAKEN]


async def list_states(world):
    lines = await world.ask(list_log_lines, LogQuery, GP, channel=CHANNEL)
    return {line.decision.ref: state(line, words().at(world.now)).replace("\xa0", " ") for line in lines}


async def list_tasks(world):
    tasks = await owed(world, world.now + timedelta(days=60))
    return [task for task in tasks.values() if task.name == "signature-declined"]


async def require_ratification(world):
    terms = terms_data()
    terms["channels"]["urgent"]["needs_ratification"] = True
    adopted = await world.adopt(key="other", channel="C2", terms=terms)
    world.body = adopted.body


async def test_a_withdrawn_action_keeps_its_record_and_has_no_effect(either, tmp_path):
    world, inbox = either, Inbox(either, "urgent-decided", "signature-request", "signature-given", "card")
    decision = await world.opened(**LOCUM)
    await decline(world, decision)
    before = await get_row(world, decision)
    assert await inbox.actions(SIGNATORY) == ["signature.sign"]
    assert [item.decision for item in await list_agenda(world)] == [decision]

    assert isinstance(await withdraw(world, decision), Withdrawn)
    after = await get_row(world, decision)
    assert (after.state, after.outcome) == (before.state, before.outcome)
    assert (after.withdrawn_at, after.withdrawn_by, after.withdrawn_reason) == (world.now, LEAD, WHY)
    refused(await signs(world, decision), "decision-withdrawn")
    refused(await withdraw(world, decision), "action-ended")
    assert await list_agenda(world) == []
    assert [task for task in (await owed(world, MEETING)).values() if task.decision == decision] == []
    for reader, count in ((GP, 2), (SIGNATORY, 2), (CHANNEL, 3), (LEAD, 1)):
        texts = await inbox.texts(reader)
        assert len(texts) == count, reader
        assert all("Withdrawn unsigned on" in text and WHY in text and "Do not spend." in text for text in texts)
    shown = {button["action_id"] for message in await inbox.messages(SIGNATORY) for button in buttons(message.blocks)}
    assert shown == {"decision.explain"}
    details = "\n".join(read(render_modal(await world.brief(decision, LEAD), words())["blocks"]))
    assert ("Withdrawn unsigned" in details, WHY in details, "decision.withdraw" in details) == (True, True, False)

    assert (await world.ask(verify, VerifyQuery)).problems == ()
    path, out = await world.ask(export, Export, body=world.body, folder=tmp_path), io.StringIO()
    assert verify_bundle(path, (), None, (), out) == 0, out.getvalue()


async def test_a_correction_withdraws_the_action_and_needs_a_new_signature(world):
    inbox, first = Inbox(world, "urgent-decided"), await world.opened(**LOCUM)
    await signs(world, first)
    second = await correct(world, first)
    old, new = await get_row(world, first), await get_row(world, second.decision)
    assert (old.corrected_as, new.again_of, new.matter, new.amount_pence) == (new.ref, first, old.matter, 240_000)
    assert (await world.brief(new.id)).outcome.waiting_for == {"signature"}
    assert (await list_states(world))[old.ref] == "Withdrawn on 24 Nov. Replaced by cluster-2026-2."
    (stop,) = await inbox.texts(SIGNATORY)
    assert "Stop: decision withdrawn" in stop
    (announcement,) = [text for text in await inbox.texts(GP) if "£2,400" in text]
    assert "This replaces cluster-2026-1, which was withdrawn." in announcement
    assert "still voting" not in announcement


@pytest.mark.parametrize(
    ("changes", "field"), [({"withdrawal_reason": " "}, "withdrawal_reason"), ({"amount": "lots"}, "amount")]
)
async def test_a_correction_that_fails_a_check_changes_nothing(world, changes, field):
    decision = await world.opened(**LOCUM)
    before = await world.rows()
    assert set((await correct(world, decision, **changes)).errors) == {field}
    assert await world.rows() == before


async def test_only_the_holder_of_the_power_withdraws_and_must_say_why(world):
    decision = await world.opened(**LOCUM)
    for person in (GP, SECRETARY, SIGNATORY):
        refused(await withdraw(world, decision, by=person), "not-the-decider", "3.2.8")
    assert set((await withdraw(world, decision, reason=" ")).errors) == {"reason"}
    await give(world, COLLEAGUE, "seat:lead")
    refused(await withdraw(world, decision), "not-the-decider")
    assert isinstance(await withdraw(world, decision, by=COLLEAGUE), Withdrawn)


async def test_the_committees_own_decision_is_never_withdrawn_or_corrected(world):
    decision = await carried(world)
    refused(await withdraw(world, decision), "decision-closed")
    refused(await correct(world, decision), "not-a-chairs-action")
    same = {"title": "Wound clinic at the hub", "text": "That we fund a wound clinic at the hub for a year."}
    (question,) = (await world.open(**LOCUM | same, can_ask=True)).errors.values()
    assert question.facts["corrects"] is False
    await world.opened(**LOCUM | same, same_matter={decision: "replaces"}, withdrawal_reason=WHY)
    assert (await world.brief(decision)).dispute is None


async def test_an_action_that_a_vote_has_replaced_is_not_withdrawn(world):
    decision = await world.opened(**LOCUM)
    await carried(world, after=decision)
    refused(await withdraw(world, decision), "overtaken")


async def test_noting_ends_the_time_to_withdraw(world):
    decision, meeting = await world.opened(**LOCUM), await get_meeting(world)
    await sits(world, meeting, at=MEETING)
    assert (await world.brief(decision, LEAD)).reader.withdraws
    (item,) = await list_agenda(world)
    await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DONE)
    refused(await withdraw(world, decision), "action-received")
    refused(await correct(world, decision), "action-received")


@pytest.mark.parametrize("is_ratified", [True, False])
async def test_an_answer_on_ratification_ends_the_time_to_withdraw(world, is_ratified):
    await require_ratification(world)
    decision = await world.opened(**LOCUM)
    world.now = MEETING
    await ratifies(world, decision, ratified=is_ratified)
    refused(await withdraw(world, decision), "action-received")


@pytest.mark.parametrize("needs_ratification", [False, True])
async def test_the_next_meeting_hears_of_spending_that_could_start(world, needs_ratification):
    if needs_ratification:
        await require_ratification(world)
    decision, meeting = await world.opened(**LOCUM), await get_meeting(world)
    await signs(world, decision)
    await withdraw(world, decision)
    (item,) = await list_agenda(world)
    assert (item.kind, item.decision) == (ItemKind.NOTING, decision)
    await sits(world, meeting, at=MEETING)
    await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DONE)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    text = said_in(minutes.minutes(await look(world, meeting, SECRETARY), words()))
    assert "Withdrawn, for noting: Locum cover" in text
    assert f"Reason: {WHY}" in text


@pytest.mark.parametrize(("answer", "is_withdrawn"), [("replaces", True), ("same", False)])
async def test_a_second_action_can_replace_the_chairs_own(world, answer, is_withdrawn):
    first, again = await world.opened(**LOCUM), LOCUM | {"amount": "2,400", "can_ask": True}
    (question,) = (await world.open(**again)).errors.values()
    assert question.facts["corrects"] is True
    second = await world.opened(**again, same_matter={first: answer}, withdrawal_reason=WHY)
    assert ((await get_row(world, first)).withdrawn_at is not None) is is_withdrawn
    assert [item.decision for item in await list_agenda(world)] == [*([] if is_withdrawn else [first]), second]


@pytest.mark.parametrize("route", ["correction", "same matter"])
@pytest.mark.parametrize("is_declined", [True, False])
async def test_a_mistyped_cost_is_not_counted_beside_its_correction(world, route, is_declined):
    await enters(world, amount="50,000")
    first = await world.opened(**LOCUM)
    if is_declined:
        await decline(world, first)
    if route == "correction":
        await correct(world, first)
    else:
        await world.opened(**LOCUM | {"amount": "2,400"}, same_matter={first: "replaces"}, withdrawal_reason=WHY)
    assert await get_spent(world) == 2400
    assert await world.parcels("committed-request") == []


@pytest.mark.parametrize(
    ("is_corrected", "spent", "total"),
    [(False, 500, 500), (True, 500, 2400), (True, 3000, 3000)],
)
async def test_a_signed_action_counts_until_the_chair_says_what_was_spent(world, is_corrected, spent, total):
    await enters(world, amount="50,000")
    inbox, first = Inbox(world, "committed-request"), await world.opened(**LOCUM)
    await signs(world, first)
    await (correct if is_corrected else withdraw)(world, first)
    assert await get_spent(world) == 24_000
    assert await inbox.actions(LEAD) == ["money.committed"]
    assert [task.name for task in (await owed(world, MEETING)).values() if task.decision == first] == ["committed"]
    await world.do(record_committed, RecordCommitted, LEAD, decision=first, amount=str(spent))
    assert await get_spent(world) == total


async def test_a_correction_during_a_vote_is_still_the_same_spending(world):
    await enters(world, amount="50,000")
    vote = await world.opened(title=LOCUM["title"], text=LOCUM["text"], amount="2,400")
    second = await correct(world, await world.opened(**LOCUM, same_matter={vote: "replaces"}))
    await world.votes(vote, SEATS[:9], Choice.AGAINST)
    await world.close(vote)
    told = {(message["decision"], message["to"]) for message in await world.parcels("action-vote-lost")}
    assert told == {(second.decision, LEAD), (second.decision, SIGNATORY)}
    assert await get_spent(world) == 2400


async def test_registers_and_reports_use_the_released_words_for_a_withdrawal(world):
    first, second = await world.opened(**LOCUM), await world.opened(**LOCUM | {"title": "Gritting", "text": "Grit."})
    await correct(world, first)
    await withdraw(world, second)
    world.now += timedelta(minutes=1)
    registers = await world.ask(document, DocumentQuery, LEAD, document=Document.DECISIONS, body=world.body)
    lines = {line.decision.id: line for line in registers.about.decisions}
    shown = [
        (codes.classify_status(lines[d]), codes.classify_result(lines[d]), lines[d].waits) for d in (first, second)
    ]
    assert shown == [("corrected", None, frozenset()), ("withdrawn", None, frozenset())]
    assert workbooks.status(lines[first], words()) == "Withdrawn and corrected as cluster-2026-3"
    assert parent_reports._make_row(lines[second], words())[-1][0].words == "Withdrawn"


async def test_a_confidential_reason_is_kept_from_the_channel(world):
    inbox, decision = Inbox(world, "urgent-decided", "card"), await world.opened(**LOCUM, confidential="Staffing")
    await withdraw(world, decision)
    (card,) = await inbox.texts(CHANNEL)
    assert ("Withdrawn" in card, WHY in card, "Locum" in card, "24,000" in card) == (True, False, False, False)
    assert WHY in (await inbox.texts(GP))[-1]
    assert all(WHY not in message.text for message in await inbox.messages(GP))


async def test_withdraw_without_a_reference_finds_the_chairs_action(world):
    decision = await world.opened(**LOCUM)
    assert await world.ask(meant, MeantQuery, LEAD, typed="", channel=CHANNEL, to="withdrawal") == decision
    await withdraw(world, decision)
    refused(await world.ask(meant, MeantQuery, LEAD, typed="", channel=CHANNEL, to="withdrawal"), "no-decision-here")


async def test_the_check_step_decides_nothing_until_its_author_confirms(either):
    world, before = either, await either.rows()
    checked = await world.do(check_action, OpenDecision, LEAD, body=world.body, **LOCUM)
    assert (checked.amount_pence, checked.signatories) == (2_400_000, (f"Person {SIGNATORY}",))
    assert (await world.rows(), await world.parcels("urgent-decided")) == (before, [])
    refused(await world.do(take_action, TakeAction, GP, checked=checked.request), "no-such-decision")
    refused(await world.do(take_action, TakeAction, LEAD, checked="unknown"), "no-such-decision")
    assert (await world.do(take_action, TakeAction, LEAD, checked=checked.request)).ref == "cluster-2026-1"


@pytest.mark.parametrize("way_out", ["agenda", "vote", "rescission", "correction"])
async def test_the_task_for_a_declined_signature_ends_once_it_is_followed_up(world, way_out):
    inbox, is_action = Inbox(world, "signature-given"), way_out == "correction"
    decision = await world.opened(**LOCUM) if is_action else await carried(world)
    await decline(world, decision)
    assert (await list_states(world))["cluster-2026-1"].startswith("Signature declined.")
    offered = [chairs_action.CORRECT, "decision.withdraw"] if is_action else ["decision.again", "decision.rescind"]
    assert await inbox.actions(LEAD) == [*offered, "agenda.bring"]
    assert await inbox.actions(CHANNEL) == []
    assert len(await list_tasks(world)) == 1
    if way_out == "agenda":
        await world.do(bring_to_meeting, BringToMeeting, LEAD, decision=decision)
    elif is_action:
        await correct(world, decision)
    else:
        changes = {"rescinds": True, "amount": "", "text": "That it is rescinded."} if way_out == "rescission" else {}
        vote = await world.opened(after=decision, date="2026-12-08", **changes)
    assert len(await list_tasks(world)) == 0
    if way_out == "vote":
        await withdraw(world, vote)
        assert len(await list_tasks(world)) == 1


@pytest.mark.parametrize("is_signed", [False, True])
async def test_a_meeting_that_is_to_ratify_is_told_of_a_declined_signature(world, is_signed):
    decision, meeting = await carried(world), await get_meeting(world)
    await signs(world, decision, signed=is_signed, reason="No budget line.")
    world.now = MEETING
    form = ratification.render_form(await world.ask(find_pending, PendingQuery, LEAD, about=meeting), words())
    await sits(world, meeting, at=MEETING)
    for entry in (await look(world, meeting)).items:
        if entry.item.decision == decision:
            break
        await world.do(settle_item, SettleItem, LEAD, item=entry.item.id, outcome=ItemState.DONE)
    step = render_console(await world.ask(read_console, MeetingQuery, LEAD, meeting=meeting, reader=LEAD), words())
    assert "Record outcome" in str(step)
    assert ["The signatory declined to sign." in str(view) for view in (form, step)] == [not is_signed] * 2


async def test_a_chairs_action_for_ratification_is_not_called_carried(world):
    await require_ratification(world)
    decision, meeting = await world.opened(**LOCUM), await get_meeting(world)
    world.now = MEETING
    await sits(world, meeting, at=MEETING)
    for entry in (await look(world, meeting)).items:
        if entry.item.decision == decision:
            break
        await world.do(settle_item, SettleItem, LEAD, item=entry.item.id, outcome=ItemState.DONE)
    step = render_console(await world.ask(read_console, MeetingQuery, LEAD, meeting=meeting, reader=LEAD), words())
    for blocks in (step["blocks"], render_notice(await world.brief(decision, LEAD), {}, words()).blocks):
        text = "\n".join(read(blocks))
        assert "Chair’s action on 24 Nov" in text
        assert "Carried" not in text
    assert f"The minutes will give the reason: “{LOCUM['reason'].removesuffix('.')}”." in read(step["blocks"])


async def test_the_database_takes_one_withdrawal_and_only_of_a_chairs_action(either):
    action, vote = await either.opened(**LOCUM), await carried(either)
    await withdraw(either, action)
    for decision in (action, vote):
        with pytest.raises(Exception, match="only once"):
            await either.do(lambda tx, _, row=decision: tx.update_decision(row, withdrawn_by=GP), Query, LEAD)


@pytest.mark.parametrize(
    ("channel", "kinds", "is_sound"),
    [
        ("urgent", ["signature:given", "chairs-action:withdrawn"], True),
        ("remote", ["chairs-action:withdrawn"], False),
        ("urgent", ["ratification:recorded", "chairs-action:withdrawn"], False),
        ("urgent", ["chairs-action:withdrawn", "signature:given"], False),
    ],
)
def test_the_auditors_verifier_checks_a_withdrawal(channel, kinds, is_sound):
    decisions = Decisions({}, {}, [], [])
    decisions.closed["D"] = {"ref": "cluster-2026-1", "channel": channel}
    for kind in kinds:
        decisions.add({"type": f"slack:{kind}", "data": {"decision": "D"}, "actor": {"user": LEAD}, "at": ""})
    assert (decisions.problems == []) is is_sound
