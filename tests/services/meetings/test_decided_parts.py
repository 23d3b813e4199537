"""What a motion under a heading does to its parts, and what people are told of those that move on."""

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.console.commands import FinishItem, finish_item
from bot.services.console.screen import read_early_closing
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.running import CloseMeeting, TakeItem, close_meeting, take_item
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.votes.statements import LackAuthority, lack_authority
from bot.text import words
from bot.views.console.parts import Entered
from bot.views.console.screen import render_console
from bot.views.console.write_up import render_write_up
from bot.views.meetings.closing import closing
from bot.views.votes.rulings import render_notice
from storage.facts import ItemState
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.agenda.helpers.referrals import AGREE, SPLIT, Partnership
from tests.services.agenda.helpers.sub_items import find_next, list_deferred, read_items
from tests.services.bodies.helpers.elections import read_minutes
from tests.services.conflicts.helpers.heading_interests import PHARMACIST, plan, rule_out
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE
from tests.support.services.corrections.correcting import confirm, correct
from tests.support.services.meeting_world import LEAD, close, put
from tests.support.services.meetings.proxy_world import add_under, count_hands, start, write
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import record_hands

PARTS = ["Minor ailments", "Flu clinics"]


async def read_screen(world, meeting, reader=SECRETARY):
    return await world.look(lambda tx: read_early_closing(tx, MeetingQuery(act=world.act(reader), meeting=meeting)))


async def end(world, meeting):
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))


async def list_next(world):
    return list(await read_items(world, await find_next(world)))


@pytest.mark.parametrize("chosen", [None, 0, 1, 2])
async def test_only_chosen_parts_are_dealt_with_and_the_closing_form_lists_the_rest(world, chosen):
    meeting, heading, *parts = await plan(world)
    await start(world, meeting, 9)
    await count_hands(world, meeting, heading, covers=None if chosen is None else tuple(parts[:chosen]))
    assert (await read_screen(world, meeting)).moving & {heading, *parts} == set(parts[chosen:])
    await end(world, meeting)
    assert await list_next(world) == PARTS[chosen:]
    assert (await read_minutes(world, meeting)).count("Dealt with under item 3.") == (chosen or 0)


async def test_the_closing_form_lists_a_deferred_part_and_no_heading(world):
    meeting, _, first, _ = await plan(world)
    await start(world, meeting, 9)
    accepted(await world.do(finish_item, FinishItem, SECRETARY, item=first, outcome=ItemState.DEFERRED))
    console = await read_screen(world, meeting)
    blocks = closing(console.meeting, words(), (), console.moving)["blocks"]
    (asked,) = (block for block in blocks if block.get("block_id") == "taken")
    assert [title for title in ("Funding bids", *PARTS) if title in str(blocks[-1])] == PARTS[:1]
    assert (PARTS[1] in asked["label"]["text"], asked["element"]["initial_option"]["value"]) == (True, "later")
    await end(world, meeting)
    assert await list_next(world) == PARTS


async def test_parts_come_back_if_the_motion_was_never_put(world):
    meeting, heading, *parts = await plan(world)
    await start(world, meeting, 9)
    motion = await count_hands(world, meeting, heading, covers=tuple(parts))
    await end(world, meeting)
    if await correct(world, meeting, ResultChange(decision=motion, how=HowDecided.NOT_PUT)):
        accepted(await confirm(world, meeting))
    assert await list_next(world) == PARTS


@pytest.mark.parametrize("is_referred", [True, False])
async def test_a_carried_part_is_dealt_with_unless_it_has_its_own_referral(world, is_referred):
    group = Partnership(world)
    await group.begin()
    if is_referred:
        await group.vote("beds", SPLIT)
    assert await group.comes_back()
    part = group.item
    group.item = await add_under(world, group.meetings[0], None, "Plans")
    await write(world, lambda tx: tx.update_item(part, heading=group.item))
    motion = accepted(await group.submit("transport", covers=(part,), if_asked="different"))
    assert await group.count("transport", motion, AGREE) == "carried"
    console = await read_screen(world, group.meetings[0], CHIEF)
    assert any(entry.dealt_with_under for entry in console.meeting.items) is not is_referred
    assert await group.comes_back() is is_referred


async def test_a_vote_defers_only_the_parts_that_it_covered(world):
    group = Partnership(world)
    await group.begin()
    meeting = group.meetings[0]
    first, _ = [await add_under(world, meeting, group.item, title) for title in PARTS]
    motion = accepted(await group.submit("beds", covers=(first,))).decision
    accepted(await world.do(lack_authority, LackAuthority, COUNCIL, decision=motion))
    await world.vote(motion, FINANCE)
    assert (await close(world, motion, CHIEF)).result == "deferred"
    assert await list_deferred(world, meeting) == ["Winter schemes", PARTS[0]]
    await group.mark_done()
    assert await list_deferred(world, meeting) == ["Winter schemes", PARTS[0]]
    accepted(await world.do(take_item, TakeItem, CHIEF, item=group.item, reopen=True))
    assert await list_deferred(world, meeting) == []


async def test_one_message_lists_the_parts_that_a_ruling_follows(either):
    meeting, heading, first, second, _ = await plan(either, "3. Bids\n3.1 Ailments\n3.2 Flu\n4. Estates")
    await rule_out(either, heading)
    accepted(await either.do(keep_confidential, KeepConfidential, SECRETARY, item=second, reason="Staff"))
    await start(either, meeting, 9)
    accepted(await either.do(finish_item, FinishItem, SECRETARY, item=first, outcome=ItemState.DEFERRED))
    await end(either, meeting)
    messages = await either.parcels("earlier-ruling")
    assert sorted(message["to"] for message in messages) == sorted([LEAD, PHARMACIST])
    for message in messages:
        notice, is_lead = render_notice(None, message["data"], words()), message["to"] == LEAD
        shown = str(notice.blocks)
        assert [title in shown for title in ("Ailments", "Flu", "Estates")] == [True, is_lead, False]
        assert shown.count("ruling.change") == (2 if is_lead else 0)
        assert "Flu" not in notice.text


async def test_a_motion_that_covers_a_confidential_part_is_labelled_and_hidden(world):
    meeting, heading, first, _ = await plan(world)
    accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=first, reason="Staff"))
    await rule_out(world, first, LEAD)
    await start(world, meeting, 10)
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=heading))
    await put(world, meeting, SECRETARY, heading, covers=(first,))
    accepted(await world.do(preside, Preside, SECRETARY, meeting=meeting, seat="gp"))
    motion = accepted(await put(world, meeting, SECRETARY, heading, text="Buy a zebra", covers=(first,))).decision
    await write(world, lambda tx: tx.update_item(heading, note="The zebra is cheap"))
    for is_closed in (False, True):
        if is_closed:
            await record_hands(world, motion)
        for reader in (SECRETARY, LEAD):
            console = await read_screen(world, meeting, reader)
            screen = render_console(console, words())
            assert "Part II" in str(screen["blocks"][0])
            for view in (screen, console.item.item, render_write_up(console, words(), Entered())):
                assert ("zebra" in str(view)) is (reader == SECRETARY)
