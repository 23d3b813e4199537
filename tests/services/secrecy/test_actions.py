"""An action under a confidential item is known only to its owner and to those who may read the item."""

from datetime import UTC, datetime

import pytest

from bot.rules.days.reminders import RungKind
from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.duties.lists import DutiesQuery, duties_of
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.actions import AddAction, add_action
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from bot.services.reminders.calendars import entries_of
from bot.services.reminders.reminders import recipients
from tests.services.duties.owing import named, owed
from tests.support.services.meeting_world import LEAD, attended, gathered, look, matters
from tests.support.services.secrecy.months import OWNER, WHY, do
from tests.support.services.world import MEETING, SECRETARY


@pytest.fixture
async def noted(world):
    """A meeting that has noted a confidential action and then a public one. Returns it, its items and the actions."""
    meeting = await gathered(world)
    items = [item.id for item in await matters(world, meeting)]
    await do(world, keep_confidential, KeepConfidential, LEAD, item=items[0], reason=WHY)
    facts = {"meeting": meeting, "owner": OWNER, "due": "2026-12-08", "words": "Write a letter"}
    return meeting, items, [(await do(world, add_action, AddAction, LEAD, item=item, **facts)).action for item in items]


@pytest.mark.parametrize("own", [True, False])
async def test_it_is_in_no_calendar_not_even_its_owners(world, noted, own):
    _, _, (_, public) = noted
    entries = await world.look(lambda tx: entries_of(tx, tx.body(world.body), OWNER, own=own))
    assert [entry.duty.subject for entry in entries if entry.name == "action"] == [public]


async def test_a_chair_who_is_ruled_out_neither_sees_it_nor_hears_that_it_is_overdue(world, noted):
    _, items, (secret, public) = noted
    declared = await do(world, declare_on_item, DeclareOnItem, LEAD, item=items[0], kind="personal", nature="My son.")
    (request,) = await world.parcels("item-ruling")
    await do(world, rule_on_item, RuleOnItem, request["to"], conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    world.now = datetime(2026, 12, 9, 9, 0, tzinfo=UTC)
    for officer, expected in ((LEAD, {public}), (SECRETARY, {secret, public})):
        (body,) = (await world.ask(duties_of, DutiesQuery, officer)).bodies
        assert {line.owed.subject for line in body.lines if line.owed.name == "action"} == expected
    duties = {duty.subject: duty for duty in named(await owed(world), "action")}

    def list_told(tx, action):
        return [recipients(tx, tx.body(world.body), duties[action], kind) for kind in RungKind]

    assert await world.look(lambda tx: list_told(tx, secret)) == [(OWNER,), (), (SECRETARY,)]
    assert await world.look(lambda tx: list_told(tx, public)) == [(OWNER,), (LEAD,), (SECRETARY,)]


async def test_it_has_its_own_series_of_numbers_which_approval_fixes(world, noted):
    meeting, items, (secret, public) = noted
    await do(world, close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    await do(world, send_minutes, SendMinutes, SECRETARY, meeting=meeting)
    assert (await look(world, meeting, LEAD)).minuted.action_numbers == {secret: "26/C1", public: "26/1"}
    world.now = MEETING
    following = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    await do(world, begin, Begin, LEAD, meeting=following)
    await attended(world, following)
    await do(world, approve_minutes, ApproveMinutes, LEAD, meeting=meeting)
    for item, reason in ((items[0], "Another reason."), (items[0], ""), (items[1], WHY)):
        await do(world, keep_confidential, KeepConfidential, LEAD, item=item, reason=reason)
        assert (await look(world, meeting, LEAD)).minuted.action_numbers == {secret: "26/C1", public: "26/1"}
