"""Every item has one title and every motion one wording, and people answer that they are different."""

from dataclasses import replace

from tests.write_ups.comparing import Differences, compare_plays
from tests.write_ups.player import Player
from tests.write_ups.stories import Business, Story


def compare(story: Story) -> Differences:
    alike = replace(story, business=tuple(map(_reword, story.business)), later=_reword(story.later))
    return compare_plays(Player(story), Player(alike))


def _reword(business: Business) -> Business:
    motions = tuple(replace(motion, text="That the recommendation be approved.") for motion in business.motions)
    return replace(business, title="Practice request", motions=motions)
