"""A write-up asks about deferred business before it records a decision under the same title."""

from datetime import timedelta

import pytest

from storage.facts import ItemState
from tests.write_ups.models import STARTS, close, open_write_up, start


@pytest.mark.parametrize(("answer", "remaining"), [(None, 1), ("different", 2)])
async def test_the_same_matter_is_preset_and_can_be_denied(tmp_path, answer, remaining):
    async with open_write_up(tmp_path, ("Roads",)) as (council, screen):
        deferred = await council.find_item("Roads")
        await start(screen)
        second = await council.call(STARTS + timedelta(weeks=4), ("The roads",))
        await screen.add_deferral("Roads")
        await close(screen, untouched="Dealt with")
        council.meeting = second
        await council.move_to(STARTS + timedelta(weeks=4, days=2))
        await start(screen)
        await screen.add_decision("The roads", "Approve the bid", amount="1500")
        assert "It continues that unfinished business" in str(screen.view)
        assert await council.read(lambda tx: tx.tabled_at(second)) == ()
        await screen.submit(**({f"same.{deferred}": answer} if answer else {}))
        (motion,) = await council.read(lambda tx: [tx.decision(row.decision) for row in tx.tabled_at(second)])
        assert (motion.matter == deferred) is (answer is None)
        items = await council.read(lambda tx: tx.items(second))
        assert (
            sum("roads" in item.title.lower() and item.state is not ItemState.NOT_TAKEN for item in items) == remaining
        )
