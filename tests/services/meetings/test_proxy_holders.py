"""Whom the "I'm away" form offers as a proxy for a meeting."""

from __future__ import annotations

from bot.services.read_models.away import AwayQuery, read_away_options
from tests.services.meetings.test_record_outcome import carry
from tests.services.meetings.test_roll import name_deputy
from tests.services.world import PEOPLE


async def test_a_member_who_has_named_a_deputy_for_the_meeting_is_not_offered(world):
    _, meeting = await carry(world)

    async def list_holders():
        away = await world.ask(read_away_options, AwayQuery, PEOPLE["gp"], target=f"meeting:{meeting}")
        return {holder.person for holder in away.holders}

    before = await list_holders()
    await name_deputy(world, meeting, "dental")
    assert before - await list_holders() == {PEOPLE["dental"]}
