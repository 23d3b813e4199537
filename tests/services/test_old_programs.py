"""A program that leaves out `can_ask` is not stopped by the questions that a form asks of the same command."""

from __future__ import annotations

import pytest

from bot.services.console.starting import StartMeeting, start_meeting
from tests.services.decisions.helpers.replacing import BID, STOCK, costing, get_state, leave_waiting, read
from tests.services.decisions.helpers.rescinding import RESCIND
from tests.services.meetings.helpers.meeting_others import partners
from tests.support.services import meeting_world as m
from tests.support.services.bodies.budgets import enters
from tests.support.services.budget_years import enter_years, list_decided
from tests.support.services.decisions.spending import ORDINARY, carry, carry_motion, get_spent
from tests.support.services.meetings.proxy_world import add_under, write
from tests.support.services.meetings.unnamed_counts import count, put_motion
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SEATS, SECRETARY, refused
from tests.support.services.write_up_world import start_write_up

LATER = {"date": "2026-12-09"}


def get_question(response):
    (question,) = response.errors.values()
    return question.code


@pytest.mark.parametrize(("mode", "was_asked"), [({}, True), ({"can_ask": False}, None)])
async def test_a_motion_records_whether_it_came_from_a_form(world, mode, was_asked):
    motion = accepted(await m.put(world, await m.gathered(world), **mode)).decision
    assert (await read(world, motion)).was_asked is was_asked


async def test_an_item_with_the_title_of_a_vote_is_a_separate_matter(world):
    vote, meeting = await world.opened(**BID), await m.called(world)
    assert get_question(await m.add(world, meeting, title=BID["title"])) == "same-matter-unanswered"
    item = accepted(await m.add(world, meeting, title=BID["title"], can_ask=False)).item
    assert await world.look(lambda tx: tx.item(item).matter) != vote


@pytest.mark.parametrize(
    ("text", "is_separate", "spent"), [(STOCK, False, 500), (STOCK, True, 1000), ("That we buy leaflets.", False, 1000)]
)
async def test_a_motion_in_the_same_words_replaces_the_first_unless_it_is_separate(world, text, is_separate, spent):
    await enters(world)
    meeting = await m.gathered(world, SEATS[1:])
    await carry_motion(world, meeting, 500, STOCK)
    assert get_question(await m.put(world, meeting, text=text, **costing(500))) == "replaced-unanswered"
    await carry_motion(world, meeting, 500, text, is_separate=is_separate, can_ask=False)
    assert await get_spent(world) == spent


async def test_the_same_words_replace_nothing_under_another_item(world):
    await enters(world)
    meeting = await m.gathered(world, SEATS[1:])
    for item in await m.matters(world, meeting):
        await carry_motion(world, meeting, 500, STOCK, item=item.id, title="", can_ask=False)
    assert await get_spent(world) == 1000


async def test_a_vote_in_the_same_words_replaces_a_waiting_vote_on_its_matter(world):
    first, _ = await leave_waiting(world)
    form = BID | LATER | {"matter": first}
    assert get_question(await world.open(**form)) == "replaced-unanswered"
    refused(await world.open(**form | {"text": STOCK}, can_ask=False), "matter-being-voted-on")
    await world.opened(**form, can_ask=False)
    assert await get_state(world, first) == "replaced"


async def test_words_alone_rescind_nothing(world):
    await carry(world, 6000)
    form = RESCIND | ORDINARY | LATER
    assert get_question(await world.open(**form)) == "rescinded-unanswered"
    assert not (await read(world, await world.opened(**form, can_ask=False))).rescinds


async def test_the_budget_that_a_form_would_preset_pays(world):
    await enter_years(world, 2026, 2027)
    assert get_question(await world.open(amount="900")) == "budget-unnamed"
    await carry(world, 900, can_ask=False)
    assert await list_decided(world) == [900, 0, 0]


async def test_a_motion_under_a_heading_covers_every_part(world):
    meeting = await m.gathered(world)
    heading = (await m.matters(world, meeting))[0].id
    parts = [await add_under(world, meeting, heading, title) for title in ("Beds", "Staffing")]
    await write(world, lambda tx: tx.update_item(parts[1], confidential="It names staff"))
    assert get_question(await m.put(world, meeting, item=heading, title="", text=STOCK)) == "covers-unanswered"
    motion = accepted(await m.put(world, meeting, item=heading, title="", text=STOCK, can_ask=False)).decision
    assert await world.look(lambda tx: tx.item(heading).motion_covers.split()) == parts
    assert (await read(world, motion)).confidential


async def test_a_count_with_missing_hands_is_taken_as_it_is(world):
    """Twelve are present, so the missing hand could have made it a tie."""
    motion = await put_motion(world, await start_write_up(world))
    assert get_question(await count(world, motion, 5, 6)) == "count-incomplete"
    assert accepted(await count(world, motion, 5, 6, can_ask=False)).result == "lost"


async def test_a_meeting_starts_without_being_told_whose_turn_it_is_to_chair(world):
    meeting, _ = await partners(world)
    world.now = m.HELD
    form = {"meeting": meeting, "present": ("chief-operating-officer", "council-chief-executive")}
    assert get_question(await world.do(start_meeting, StartMeeting, SECRETARY, **form)) == "choose-chair"
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, **form, can_ask=False))
    assert await world.look(lambda tx: tx.sitting_now(world.body)) == meeting
