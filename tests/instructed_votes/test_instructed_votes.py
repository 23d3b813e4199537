"""An instructed vote counts unless its member withdrew it, voted herself, was in the room or is still barred."""

import pytest

from tests.instructed_votes.playing import Playing, play
from tests.instructed_votes.stories import Given, Step, Taken, make_story

SEEDS = range(120)


def play_seeds(seeds) -> dict[int, Playing]:
    return {seed: play(make_story(seed)) for seed in seeds}


def list_faults(playings: dict[int, Playing]) -> list[str]:
    return [f"--seed {seed}: {playing.fault}" for seed, playing in playings.items() if playing.fault]


def test_the_right_vote_counts_whatever_happens_to_it():
    playings = play_seeds(SEEDS)
    assert list_faults(playings) == []
    # A step that Quorate always refused would go unchecked.
    assert {step for playing in playings.values() for step in playing.happened} == set(Step)


@pytest.mark.long(of="test_the_right_vote_counts_whatever_happens_to_it")
@pytest.mark.parametrize("first", range(0, 300, 50))
def test_the_right_vote_counts_in_many_stories(first):
    assert list_faults(play_seeds(range(first, first + 50))) == []


def test_the_seeds_have_every_way_to_instruct_and_to_decide():
    stories = [make_story(seed) for seed in SEEDS]
    assert ({story.given for story in stories}, {story.taken for story in stories}) == (set(Given), set(Taken))
