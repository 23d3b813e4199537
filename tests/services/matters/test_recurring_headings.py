"""A heading that comes up at every meeting is not old business, but a motion under it may be."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.matters.resemblance import Wording
from bot.services.meetings.chairing import Begin, begin
from tests.services.agenda.helpers.pasted import paste
from tests.support.services.conflicts.item_conflicts import declare, rule
from tests.support.services.meeting_world import HELD, LEAD, attended, close, gathered, matters, put
from tests.support.services.world import SEATS, SECRETARY, Query
from tests.support.services.write_up_world import finish_meeting

FARM = {"text": "Support application 09/01119/F, Harringay Farm, Low Road"}
PAYMENTS = {"text": "That the payments be approved.", "decision_class": "financial", "amount": "695.37"}


async def meet_again(world, heading, motion):
    """Carry a motion under a heading, then begin the next meeting, which has the same heading."""
    meeting = await gathered(world, SEATS, matters=heading)
    if "amount" not in motion:
        await rule(world, await declare(world, (await matters(world, meeting))[0].id), Ruling.TAKE_PART)
    decision = (await put(world, meeting, title="", **motion)).decision
    await world.votes(decision, SEATS)
    assert (await close(world, decision)).result == "carried"
    await finish_meeting(world, meeting)
    following = await world.ask(lambda tx, _: tx.meetings(world.body, after=HELD)[0], Query, SECRETARY)
    await paste(world, following.id, heading)
    world.now = following.held_at + timedelta(minutes=1)
    await world.do(begin, Begin, LEAD, meeting=following.id)
    await attended(world, following.id, SEATS)
    return following.id


@pytest.mark.parametrize(
    ("heading", "first", "second", "is_asked"),
    [
        ("Planning", FARM, {"text": "No objections"}, False),
        ("Planning", FARM, {"text": "Support application 09/01118/F, Oak Barn"}, False),
        ("Planning", FARM, {"text": "Object to the Harringay plans"}, True),
        ("Planning", FARM, {"text": "Object to 09/01119/F"}, True),
        ("Harringay Farm", {"text": "Supported"}, {"text": "No objections"}, True),
        ("Accounts", PAYMENTS, PAYMENTS | {"amount": "695.36"}, False),
        ("Accounts", PAYMENTS, PAYMENTS, True),
        ("Accounts", PAYMENTS, PAYMENTS | {"amount": "695.38"}, False),
        ("Accounts", PAYMENTS, PAYMENTS | {"amount": "not stated"}, True),
    ],
)
async def test_the_question_is_left_for_a_motion_that_may_repeat_business(world, heading, first, second, is_asked):
    meeting = await meet_again(world, heading, first)
    assert not await world.parcels("matter-question")
    answer = await put(world, meeting, title="", can_ask=True, **second)
    if is_asked:
        assert [error.code for error in answer.errors.values()] == ["same-matter-unanswered"]
    else:
        assert (await world.look(lambda tx: tx.decision(answer.decision))).again_of is None
        assert not await world.parcels("matter-question")


def test_a_general_heading_names_a_kind_of_business_and_nothing_else():
    general = ["Planning applications", "Accounts for payment", "Clerk’s report", "Correspondence", "Cynllunio"]
    particular = ["Contract renewal", "Grant application", "Planning 09/22", "Accounts software", "Allotments"]
    assert [title for title in (*general, *particular) if Wording(title).has_general_title] == general
