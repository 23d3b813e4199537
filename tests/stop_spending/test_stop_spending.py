"""Everyone who was told that spending could start is told when it can't, and no task waits for someone who is away."""

import pytest

from tests.stop_spending.playing import play
from tests.stop_spending.stories import Step, make_story

SEEDS = (*range(12), 19, 49)


async def play_seeds(seeds, folder):
    playings = {seed: await play(make_story(seed), folder) for seed in seeds}
    assert {seed: playing.faults for seed, playing in playings.items() if playing.faults} == {}
    return list(playings.values())


async def test_people_are_told_to_stop_and_tasks_can_be_done(tmp_path):
    playings = await play_seeds(SEEDS, tmp_path)
    # A step that Quorate always refused, or words that the readers no longer knew, would go unchecked.
    assert {step for playing in playings for step in playing.happened} == set(Step)
    assert sum(playing.stops for playing in playings) > 5 * len(SEEDS)
    assert {"settle-signature", "record-committed", "vote-again"} <= set().union(
        *(playing.tasks for playing in playings)
    )


@pytest.mark.long(of="test_people_are_told_to_stop_and_tasks_can_be_done")
@pytest.mark.parametrize("first", range(0, 300, 25))
async def test_people_are_told_to_stop_in_many_stories(first, tmp_path):
    await play_seeds(range(first, first + 25), tmp_path)
