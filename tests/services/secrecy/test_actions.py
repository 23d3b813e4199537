"""An action under a confidential item is known only to its owner and to those who may read the item."""

from datetime import UTC, datetime

import pytest

from bot.rules.days.reminders import RungKind
from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.later_business import keep_from
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.duties.lists import DutiesQuery, duties_of
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.action_log import ActionsQuery, read_action_log
from bot.services.minutes.actions import AddAction, ChangeAction, FinishAction, add_action, change_action, finish_action
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from bot.services.reminders.calendars import entries_of
from bot.services.reminders.reminders import recipients
from tests.services.duties.owing import named, owed
from tests.support.services.meeting_world import LEAD, attended, gathered, look, matters
from tests.support.services.secrecy.months import OWNER, WHY, do
from tests.support.services.world import MEETING, PEOPLE, SECRETARY, Query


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


async def bar(world, item, person):
    """Keep the secretary out of an item, or rule a member out of it."""
    if person == SECRETARY:
        await world.do(lambda tx, _: keep_from(tx, tx.item(item), (person,)), Query, LEAD)
        return
    declared = await do(world, declare_on_item, DeclareOnItem, person, item=item, kind="personal", nature="My son.")
    (request,) = await world.parcels("item-ruling")
    await do(world, rule_on_item, RuleOnItem, request["to"], conflict=declared.conflict, ruling=Ruling.WITHDRAW)


@pytest.mark.parametrize("person", [SECRETARY, PEOPLE["nursing"]], ids=["kept out", "ruled out"])
async def test_it_cannot_be_given_to_someone_who_is_barred_from_its_item(world, noted, person):
    meeting, items, (secret, _) = noted
    await bar(world, items[0], person)
    form = {"words": "Write a letter", "owner": person}
    added = await world.do(add_action, AddAction, LEAD, meeting=meeting, item=items[0], **form)
    changed = await world.do(change_action, ChangeAction, LEAD, action=secret, **form)
    for result in (added, changed):
        assert isinstance(result, FieldErrors)
        assert result.errors["owner"].code == "action-owner-barred"
    await do(world, add_action, AddAction, LEAD, meeting=meeting, item=items[1], **form)


@pytest.mark.parametrize(
    ("owner", "barred"),
    [(SECRETARY, [SECRETARY]), (OWNER, [OWNER]), (LEAD, [LEAD]), (SECRETARY, [LEAD, SECRETARY])],
    ids=["kept out", "ruled out", "the Chair", "every officer"],
)
async def test_an_owner_who_is_barred_later_loses_it_to_someone_who_can_close_it(world, noted, owner, barred):
    meeting, items, (secret, _) = noted
    form = {"words": "Write to Quokka", "owner": owner, "due": "2026-12-08"}
    await do(world, change_action, ChangeAction, LEAD, action=secret, **form)
    for person in barred:
        await bar(world, items[0], person)
    for query, ask in ((ActionsQuery, read_action_log), (DutiesQuery, duties_of)):
        assert secret not in repr(await world.ask(ask, query, owner))
    assert "Quokka" not in repr(await look(world, meeting, owner))
    assert (await world.do(finish_action, FinishAction, owner, action=secret)).finding.code == "not-your-action"

    ((officer,),) = (duty.owners for duty in named(await owed(world), "action") if duty.subject == secret)
    assert officer not in barred
    assert officer == LEAD or LEAD in barred
    await do(world, finish_action, FinishAction, officer, action=secret)
