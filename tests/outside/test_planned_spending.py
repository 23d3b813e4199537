"""A member by email can't see the card, so planned spending passes only if their own email was sent."""

import pytest

from bot.jobs import periodic
from storage.facts import DecisionState
from tests.outside.helpers.mail import bare, no_waiting  # noqa: F401  fixtures
from tests.support.outside.post_room import NIA, text_of
from tests.support.services.world import DEADLINE


@pytest.mark.parametrize(("is_sent", "state"), [(True, DecisionState.CLOSED), (False, DecisionState.OPEN)])
async def test_it_passes_only_once_the_sender_has_delivered_it(bare, is_sent, state):  # noqa: F811
    world = bare.world
    world.is_delivered_at_once = False
    await bare.move_outside(NIA)
    await bare.welcome()
    decision = await world.opened(decision_class="planned", plan_line="IMTP 4.2")
    if is_sent:
        (email,) = await bare.deliver()
        assert "Any member can call a vote until Tue 1 Dec, 5pm" in text_of(email)
    world.now = DEADLINE
    await periodic.close_due_votes(world.store)
    assert (await world.look(lambda tx: tx.decision(decision))).state is state
    if not is_sent:
        assert any("did not reach every member in time" in text_of(email) for email in await bare.deliver())
