"""The same short answer to two planning applications makes two decisions."""

import pytest

from tests.support.services.write_up_world import enter_motion, start_write_up


@pytest.mark.parametrize("text", ["No objections", "No objections to the kennels"])
async def test_it_does_not_replace_an_unconfirmed_result_under_another_item(world, text):
    meeting = await start_write_up(world, chair_confirms=True)
    await enter_motion(world, meeting, 0, text=text)
    second = await enter_motion(world, meeting, 1, text=text, if_asked="different")
    assert (await world.look(lambda tx: tx.decision(second))).again_of is None
