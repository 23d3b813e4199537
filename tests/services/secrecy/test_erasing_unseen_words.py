"""Erase confirms no guess at words that its user can't see yet, although they may read the business."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.bodies.erasure import Erase, erase
from bot.services.checks.fields import FieldErrors
from bot.services.meetings.apologies import ShareView, share_view
from tests.services.proof.helpers.erasing import everything
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import LEAD, called
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, terms_data


async def erases(world, by):
    """Return whether the word was found, after checking that it is erased only if it was."""
    facts = {"body": world.body, "words": "Zebra", "person": "", "reason": "Asked for", "instead": "[erased]"}
    is_found = not isinstance(await world.do(erase, Erase, by, **facts), FieldErrors)
    assert any("Zebra" in rows for rows in (await everything(world)).values()) is not is_found
    return is_found


@pytest.mark.parametrize("shown", ["after-the-close", "never"])
async def test_the_reason_for_a_vote_is_found_only_once_the_vote_can_be_seen(world, shown):
    terms = terms_data()
    terms["ballots"] |= {"reasons": ["against"], "shown": shown}
    await adopt(world, terms)
    decision = await world.opened()
    accepted(await world.vote(decision, "gp", Choice.AGAINST, reason="Zebra would do it for less."))
    assert not await erases(world, LEAD)
    await world.close(decision)
    assert await erases(world, LEAD) is (shown != "never")


@pytest.mark.parametrize(("by", "is_found"), [(SECRETARY, False), ("", True)])
async def test_an_absent_members_view_is_not_found_by_the_secretary_before_its_meeting(world, by, is_found):
    meeting = await called(world)
    accepted(await world.do(share_view, ShareView, PEOPLE["gp"], meeting=meeting, words="Ask Zebra first."))
    assert await erases(world, by) is is_found
