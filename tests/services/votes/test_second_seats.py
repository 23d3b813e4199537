"""A member who holds two seats counts once, unless somebody whom they sent acts in the second."""

from __future__ import annotations

import pytest

from bot.services.read_models.explanation import VerifyQuery, verify
from tests.services.alternates.test_acting_here import acts
from tests.services.alternates.test_alternate_confirmations import answers
from tests.services.deciding import adopt
from tests.services.meeting_world import LEAD, SEVEN, close, gathered, put
from tests.services.world import FILL, PEOPLE, SECRETARY, terms_data


@pytest.mark.parametrize(("sent", "result", "base"), [(True, "lost", 12), (False, "carried", 11)])
async def test_whoever_was_not_sent_to_a_second_seat_does_not_enlarge_the_base(world, sent, result, base):
    await adopt(world, terms_data(), fill=FILL, seats={**PEOPLE, "medicines": LEAD})
    meeting = await gathered(world, SEVEN[:5])
    await acts(world, meeting, "medicines", by=SECRETARY)
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", *SEVEN[:5]))
    assert (await close(world, decision)).result == "undetermined"
    await answers(world, "lead", sent=sent)
    outcome = (await world.brief(decision)).outcome
    assert (outcome.result, outcome.base) == (result, base)
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()
