"""Every item becomes a sub-item, with its interest, proxy votes and confidentiality on the heading."""

from tests.write_ups.comparing import Differences, compare_plays
from tests.write_ups.player import Player
from tests.write_ups.stories import Business, Story

HEADINGS = ("Estates", "Workforce", "Prevention", "Access")


class NestingPlayer(Player):
    def list_lines(self) -> dict[str, str]:
        lines = {}
        for number, (business, heading) in enumerate(zip(self.story.business, HEADINGS, strict=False), start=3):
            lines[f"heading of {business.subject}"] = f"{number}. {heading}"
            lines[business.subject] = f"{number}.1 {business.title}"
        return lines

    def get_guarded_item(self, business: Business) -> str:
        return self.items[f"heading of {business.subject}"]


def compare(story: Story) -> Differences:
    return compare_plays(Player(story), NestingPlayer(story))
