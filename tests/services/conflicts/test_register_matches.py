"""The officers learn of withdrawals and matching entries in the register before business is discussed."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    DeclareOnItem,
    RuleOnConflict,
    RuleOnItem,
    declare_conflict,
    declare_on_item,
    rule_on_conflict,
    rule_on_item,
)
from bot.services.console.screen import read_console
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import TakeItem, take_item
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.console.parts import Entered
from bot.views.console.write_up import render_write_up
from bot.views.emails import write_text
from bot.views.votes.details import render_details
from tests.services.duties.helpers.interests import declare, end
from tests.support.services.decisions.spending import carry
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, LEAD, add, attended, called, gathered, look, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import MEMBERS
from tests.support.views.meetings.consoles import read_screen
from tests.support.views.reading import read

GP, FIRM, TITLE = PEOPLE["gp"], "Docline Ltd", "Docline contract"
LINE = f"In the register of interests: Person {GP} ({FIRM})."
INTEREST = {"kind": "financial", "nature": "I am a director."}


async def register(world, who=GP, **dates):
    return accepted(await declare(world, who, organisation=FIRM, **dates)).interest


async def reach_item(world, **changes):
    meeting = await gathered(world, MEMBERS)
    item = accepted(await add(world, meeting, "lead", TITLE, **changes)).item
    accepted(await world.do(take_item, TakeItem, LEAD, item=item))
    return meeting, item


async def read_top(world, meeting, reader=LEAD):
    """Return the text straight after the item's title."""
    blocks = (await read_screen(world, meeting, reader))["blocks"]
    title = next(at for at, block in enumerate(blocks) if block["type"] == "header")
    return "\n".join(read(blocks[title + 1 : title + 2]))


async def read_rows(world, meeting):
    console = await world.ask(read_console, MeetingQuery, SECRETARY, meeting=meeting)
    return "\n".join(read(render_write_up(console, words(), Entered())["blocks"]))


async def rule_out(world, item, who, by=LEAD):
    declared = accepted(await world.do(declare_on_item, DeclareOnItem, who, item=item, **INTEREST))
    accepted(await world.do(rule_on_item, RuleOnItem, by, conflict=declared.conflict, ruling=Ruling.WITHDRAW))


async def test_an_item_starts_with_a_match_and_then_with_who_must_withdraw(world):
    await register(world)
    meeting, item = await reach_item(world)
    assert [await read_top(world, meeting, officer) for officer in (LEAD, SECRETARY)] == [LINE, LINE]
    assert FIRM not in str(await read_screen(world, meeting, PEOPLE["dental"]))
    assert not any(entry.recused for entry in (await look(world, meeting)).items), "a match bars no one"
    await rule_out(world, item, GP)
    assert await read_top(world, meeting) == f"Person {GP} must withdraw."


async def test_a_heading_says_once_who_must_withdraw_from_its_parts(world):
    meeting = await gathered(world, MEMBERS, matters="3. Bids\n(a) Van\nTo buy one\n(b) Hall\n(c) Roof\n4. Fees")
    items, dentist = {item.title: item.id for item in await matters(world, meeting)}, PEOPLE["dental"]
    for title, who in (("Bids", dentist), ("Van", GP), ("Roof", GP), ("Fees", GP)):
        await rule_out(world, items[title], who)
    accepted(await world.do(take_item, TakeItem, LEAD, item=items["Bids"]))
    assert (await read_top(world, meeting)).splitlines() == [
        f"Person {dentist} must withdraw.",
        f"Person {GP} must withdraw from 3(a) and 3(c).",
    ]


async def test_a_chair_who_must_withdraw_from_a_confidential_item_is_shown_no_match(world):
    await register(world)
    meeting, item = await reach_item(world, confidential="Commercial")
    assert await read_top(world, meeting) == LINE
    await rule_out(world, item, LEAD, SECRETARY)
    assert (await world.ask(read_console, MeetingQuery, LEAD, meeting=meeting)).register_matches == {}
    assert LINE in await read_top(world, meeting, SECRETARY)


@pytest.mark.parametrize(("days", "matches"), [(-1, (True, False)), (0, (True, True)), (1, (False, True))])
async def test_a_write_up_matches_the_interests_of_the_day_of_its_meeting(world, days, matches):
    day, dentist = (HELD + timedelta(days=days)).date().isoformat(), PEOPLE["dental"]
    ending = await register(world, dentist)
    meeting, _ = await reach_item(world)
    world.now = HELD + timedelta(days=3)
    await register(world, starts_on=day)
    accepted(await end(world, ending, dentist, ends_on=day))
    rows = await read_rows(world, meeting)
    assert (f"{GP} ({FIRM})" in rows, f"{dentist} ({FIRM})" in rows) == matches


async def test_a_heading_and_its_parts_match_each_other_but_one_part_does_not_match_another(world):
    await register(world)
    meeting = await gathered(world, MEMBERS, matters="3. Bids\n3a. Docline\n3b. Van\n4. Docline review\n4a. Fees")
    world.now = HELD + timedelta(days=3)
    console = await world.ask(read_console, MeetingQuery, SECRETARY, meeting=meeting)
    unmatched = [item.title for item in await matters(world, meeting) if item.id not in console.register_matches]
    assert unmatched == ["Van"]


async def test_a_ratification_matches_the_wording_of_its_decision(world):
    await register(world)
    meeting = await called(world)
    decision = await carry(world, 900, text="That we pay Docline.")
    world.now = HELD
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting, MEMBERS)
    item = next(entry.item for entry in (await look(world, meeting)).items if entry.item.decision == decision)
    accepted(await world.do(take_item, TakeItem, LEAD, item=item.id))
    assert await read_top(world, meeting) == LINE


@pytest.mark.parametrize(("days", "reminded"), [(0, [GP]), (3, [])])
async def test_a_member_is_reminded_of_a_motion_only_while_the_meeting_is_going_on(world, days, reminded):
    await register(world)
    meeting, item = await reach_item(world)
    world.now += timedelta(days=days)
    accepted(await put(world, meeting, item=item))
    assert [message["to"] for message in await world.parcels("interest-suggestion")] == reminded


async def test_a_reminder_is_not_sent_after_the_close_but_one_that_was_sent_is_updated(world):
    await register(world)
    inbox, decision = Inbox(world, "interest-suggestion"), await world.opened(title=TITLE)
    await inbox.deliver()
    await register(world, PEOPLE["pharmacy"])
    await world.close(decision)
    assert "Voting has ended." in (await inbox.texts(GP))[0]
    assert await inbox.texts(PEOPLE["pharmacy"]) == []


async def test_only_the_leads_request_to_vote_has_the_match_and_its_notification_does_not(world):
    inbox, decision = Inbox(world, "reminder"), await world.opened(title=TITLE)
    await inbox.deliver()
    await register(world)
    assert LINE in (await inbox.texts(LEAD))[0]
    assert FIRM not in (await inbox.texts(PEOPLE["dental"]))[0]
    (request,), brief = await inbox.messages(LEAD), await world.brief(decision, LEAD)
    assert FIRM not in str([request.text, *(block.get("text") for block in request.blocks)])
    assert FIRM not in write_text("reminder", brief, {}, words())
    assert LINE in read(render_details(brief, words())["blocks"])
    accepted(await world.do(declare_conflict, DeclareConflict, GP, decision=decision, **INTEREST))
    assert LINE not in (await inbox.texts(LEAD))[0]


async def test_a_lead_who_is_ruled_out_of_a_confidential_vote_is_shown_no_match(world):
    await register(world)
    decision = await world.opened(title=TITLE, confidential="Commercial")
    assert LINE in (await Inbox(world, "matter-told").texts(LEAD))[0]
    declared = await world.do(declare_conflict, DeclareConflict, LEAD, decision=decision, **INTEREST)
    await world.do(rule_on_conflict, RuleOnConflict, declared.asked, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    assert FIRM not in repr(await world.brief(decision, LEAD))
