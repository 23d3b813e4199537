"""A request to sign describes interests in words that fit the decision."""

from bot.rules.facts.record import Channel, Ruling
from bot.services.conflicts.declaring_and_ruling import RuleOnConflict, rule_on_conflict
from tests.services.conflicts.sidesteps import REWORDED, read_request, register
from tests.support.services.meeting_world import LEAD
from tests.support.services.meetings.proxy_world import GP
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SEATS, SECRETARY


async def test_several_members_have_several_entries(world):
    for member in (LEAD, GP):
        await register(world, member)
    decision = await world.opened(**REWORDED, can_ask=True)
    await world.votes(decision, SEATS[:9])
    await world.close(decision)
    assert "Their entries in the register" in await read_request(world, decision)


async def test_no_one_is_allowed_to_vote_on_a_chairs_action(world):
    await register(world, LEAD)
    decision = await world.opened(**REWORDED, channel=Channel.URGENT, reason="The offer ends today.", can_ask=True)
    (conflict,) = (await world.brief(decision, SECRETARY)).conflicts
    accepted(
        await world.do(
            rule_on_conflict, RuleOnConflict, SECRETARY, conflict=conflict.declaration.id, ruling=Ruling.TAKE_PART
        )
    )
    assert "declared an interest and was not ruled out." in await read_request(world, decision)
