"""A secretary's draft of a meeting keeps confidential lines out of Slack, and from a Chair who must withdraw."""

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.meetings.calling import DraftMeeting, call_drafted_meeting, draft_meeting
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.petitions.meeting_requests import (
    DeclineRequest,
    RequestQuery,
    decline_request,
    find_request,
    list_open_requests,
    store_request,
)
from storage.facts import ItemState
from tests.services.agenda.helpers.agenda_check import KEPT, Check, list_codes
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, called, look, matters
from tests.support.services.secrecy.barred_chair import RULING, DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from tests.support.services.secrecy.months import WHY, accepted, begin_with, do
from tests.support.services.world import SECRETARY

TITLE = "Wombat complaint"
AGENDA = f"1. {TITLE}\n2. Rota"


@pytest.fixture
async def waiting(world):
    """Defer a confidential item, and return its copy on the next agenda."""
    meeting = await called(world, matters=TITLE)
    item = (await matters(world, meeting))[0]
    await do(world, keep_confidential, KeepConfidential, SECRETARY, item=item.id, reason=WHY)
    await begin_with(world, meeting, HELD, LEAD, SEVEN)
    await do(world, settle_item, SettleItem, SECRETARY, item=item.id, outcome=ItemState.DEFERRED)
    await do(world, close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True)
    return (await world.look(lambda tx: tx.matter_items(item.matter)))[-1].id


async def rule_out_lead(world, item):
    declared = await do(world, declare_on_item, DeclareOnItem, LEAD, item=item, kind="personal", nature="Me")
    await do(world, rule_on_item, RuleOnItem, declared.asked, conflict=declared.conflict, ruling=RULING)


async def check_draft(world, agenda=AGENDA):
    form = {"body": world.body, "kind": "ordinary", "date": "2026-12-09", "time": "14:00", "matters": agenda}
    return await Check(world, SECRETARY, draft_meeting, DraftMeeting, **form).show()


async def find_draft(world):
    (request,) = await world.look(lambda tx: list_open_requests(tx, world.body))
    return request.id


async def read_messages(world):
    inbox = Inbox(world, "petition-due", "meeting-draft-sent", "meeting-request-answered")
    return [str(message) for person in (LEAD, SECRETARY) for message in await inbox.messages(person)]


async def test_no_message_has_the_line_of_a_waiting_item_and_one_tap_keeps_it_confidential(world, waiting):
    accepted(await (await check_draft(world)).answer())
    messages = await read_messages(world)
    assert [("2. Rota" in text, "not shown here" in text, "Wombat" in text) for text in messages] == [
        (True, True, False)
    ] * 2
    meeting = (await do(world, call_drafted_meeting, RequestQuery, LEAD, proposal=await find_draft(world))).meeting
    assert (await look(world, meeting)).sitting.matters == "1. It names members of staff (Part II)\n2. Rota"


async def test_no_message_has_a_new_confidential_line(world):
    accepted(await (await check_draft(world)).answer(confidential=[f"1. {TITLE}"]))
    assert [("2. Rota" in text, "Wombat" in text) for text in await read_messages(world)] == [(True, False)] * 2


async def test_the_secretary_is_told_to_leave_out_a_line_that_the_chair_must_not_read(world, waiting):
    await rule_out_lead(world, waiting)
    assert list_codes(await (await check_draft(world)).answer()) == ["line-hidden-from-caller"]
    check = await check_draft(world, "1. Rota")
    accepted(await check.answer({label: KEPT for label in check.rows if TITLE in label}))


async def test_a_chair_who_is_ruled_out_later_can_only_decline_the_draft(world, waiting):
    accepted(await (await check_draft(world)).answer())
    request = await find_draft(world)
    await rule_out_lead(world, waiting)
    assert (await world.ask(find_request, RequestQuery, LEAD, proposal=request)).code == "draft-hidden"
    assert (await world.do(call_drafted_meeting, RequestQuery, LEAD, proposal=request)).finding.code == "draft-hidden"
    await do(world, decline_request, DeclineRequest, LEAD, proposal=request)
    assert "Wombat" not in str(await read_messages(world))


async def test_a_draft_from_an_earlier_release_gives_its_one_reason_to_each_closed_item(world, monkeypatch):
    check = await check_draft(world, "1. Rota\n2. Wombat pay\n3. Wombat lease")
    await check.choose("2. Wombat pay", "3. Wombat lease")

    def store_as_before(tx, body, title, form):
        earlier = {name: value for name, value in form.items() if not name.startswith("public_title.")}
        store_request(tx, body, title, earlier | {"part_two_reason": WHY})

    monkeypatch.setattr("bot.services.meetings.calling.store_request", store_as_before)
    accepted(await check.answer())
    meeting = (await do(world, call_drafted_meeting, RequestQuery, LEAD, proposal=await find_draft(world))).meeting
    assert [item.confidential for item in await matters(world, meeting)] == [None, WHY, WHY]
