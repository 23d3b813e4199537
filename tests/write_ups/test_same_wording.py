"""Two items can be decided in the same words."""

import pytest

from tests.write_ups.models import close, open_write_up, read_record, start


async def test_an_unconfirmed_motion_is_not_replaced_from_another_item(tmp_path):
    async with open_write_up(tmp_path, ("Roads", "Parks")) as (council, screen):
        await start(screen)
        await screen.add_decision("Roads", "Approve the bid", amount="1500")
        await screen.add_decision("Parks", "Approve the bid", amount="300")
        await close(screen, untouched="Dealt with")
        motions = await council.read(lambda tx: [tx.decision(row.decision) for row in tx.tabled_at(council.meeting)])
        assert {motion.amount_pence: motion.again_of for motion in motions} == {1500_00: None, 300_00: None}
        assert motions[0].matter != motions[1].matter
        assert "replace" not in (await read_record(council)).part_one.lower()


@pytest.mark.parametrize(("choice", "replacements"), [("separate decision", 0), ("Replaces", 1)])
async def test_a_second_grant_in_the_same_words_needs_an_answer(tmp_path, choice, replacements):
    async with open_write_up(tmp_path, ("Grants",)) as (council, screen):
        await start(screen)
        await screen.add_decision("Grants", "Application approved", amount="500")
        await screen.add_decision("Grants", "Application approved", amount="500")
        assert not screen.field("replaces")["optional"]
        await screen.submit(replaces=choice)
        motions = await council.read(lambda tx: [tx.decision(row.decision) for row in tx.tabled_at(council.meeting)])
        assert len(motions) == 2
        assert sum(motion.again_of is not None for motion in motions) == replacements
