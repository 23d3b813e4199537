"""The same short answer to two planning applications makes two decisions."""

from __future__ import annotations

import pytest

from tests.services.write_up_world import enter_motion, start_write_up


@pytest.mark.parametrize(("text", "is_put_again"), [("No objections", False), ("No objections to the kennels", True)])
async def test_it_does_not_replace_an_unconfirmed_result_under_another_item(world, text, is_put_again):
    meeting = await start_write_up(world, chair_confirms=True)
    first = await enter_motion(world, meeting, 0, text=text)
    second = await enter_motion(world, meeting, 1, text=text)
    assert ((await world.look(lambda tx: tx.decision(second))).again_of == first) is is_put_again
