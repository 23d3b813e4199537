"""The minutes say when an item was deferred because interests left it without a quorum."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.running import CloseMeeting, SettleItem, TakeItem, close_meeting, settle_item, take_item
from bot.text import words
from bot.views.papers.minutes import minutes
from storage.facts import ItemState
from tests.support.services.corrections.correcting import TEN, confirm, correct, hold_meeting, never_there
from tests.support.services.meeting_world import LEAD, SEVEN, gathered, look, matters
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE

REASON = "The meeting was not quorate for this item, because of the interests declared (5 could take part, 6 required)."


async def defer(world, members, ruling=Ruling.WITHDRAW, state=ItemState.DEFERRED, afterwards=None):
    """The Lead and some members meet, and Pharmacy has an interest in the first item. Six of twelve are a quorum."""
    await world.adopt(meetings=())
    meeting = await gathered(world, SEVEN[:members])
    item = (await matters(world, meeting))[0].id
    interest = {"item": item, "kind": "financial", "nature": "My shop would give the jabs"}
    declared = await world.do(declare_on_item, DeclareOnItem, PEOPLE["pharmacy"], **interest)
    accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=ruling))
    if state is None:
        accepted(await world.do(take_item, TakeItem, LEAD, item=item))
    else:
        accepted(await world.do(settle_item, SettleItem, LEAD, item=item, outcome=state))
    world.now += timedelta(minutes=10)
    if afterwards:
        accepted(await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats=afterwards))
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    return await look(world, meeting)


@pytest.mark.parametrize("afterwards", [None, {"ahp": "present"}])
async def test_the_reason_comes_before_the_deferral(world, afterwards):
    brief = await defer(world, 5, afterwards=afterwards)
    text = str(minutes(brief, words()))
    assert text.rindex(REASON) < text.rindex("DEFERRED to the next meeting.")
    assert "(gallai 5 gymryd rhan, angen 6)" in str(minutes(brief, words("cy")))


@pytest.mark.parametrize(("members", "is_deferred"), [(5, True), (6, False)])
async def test_closing_the_meeting_defers_the_current_item_only_if_it_lost_its_quorum(world, members, is_deferred):
    text = str(minutes(await defer(world, members, state=None), words()))
    assert (REASON in text, "DEFERRED to the next meeting." in text) == (is_deferred, is_deferred)


@pytest.mark.parametrize(
    "case",
    [
        pytest.param({"members": 6}, id="enough remain"),
        pytest.param({"members": 6, "afterwards": {"ahp": "left"}}, id="someone leaves later"),
        pytest.param({"members": 4}, id="too few in any case"),
        pytest.param({"members": 5, "ruling": Ruling.TAKE_PART}, id="they take part"),
        pytest.param({"members": 5, "state": ItemState.DONE}, id="only discussed"),
    ],
)
async def test_no_other_item_is_put_down_to_an_interest(world, case):
    assert "because of the interests" not in str(minutes(await defer(world, **case), words()))


async def test_an_item_that_a_correction_leaves_inquorate_was_not_deferred(world):
    meeting, _ = await hold_meeting(world, TEN[:8], (), is_signed=False)
    assert await correct(world, meeting, *map(never_there, TEN[4:8]))
    accepted(await confirm(world, meeting))
    text = await read_minutes(world, meeting)
    assert ("NO DECISION (not quorate)" in text, "DEFERRED" in text) == (True, False)
