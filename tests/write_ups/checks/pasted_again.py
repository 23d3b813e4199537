"""The final agenda is pasted after members have acted on it, with new numbers, some new wording and perhaps a gap."""

from dataclasses import replace
from functools import partial, update_wrapper
from random import Random

from bot.services.meetings.agenda_check import LineAnswers
from bot.services.meetings.agenda_editing import AddItems, add_items, preview_added_items
from bot.services.meetings.agenda_questions import KEEP
from bot.services.shared_writes.rehearsal import make_rehearsal
from storage.facts.proposals import PUBLIC
from tests.model.reference import SECRETARY
from tests.write_ups.comparing import Differences, compare_plays
from tests.write_ups.player import Player
from tests.write_ups.stories import Story

OTHER_TITLES = ("Estates", "Workforce", "Prevention", "Access")


class RepastingPlayer(Player):
    def act_on_agenda(self) -> None:
        super().act_on_agenda()
        titles = self.choose_titles()
        numbers = {subject: f"{number}." for number, subject in enumerate(titles, start=3)}
        lines = {subject: f"{numbers[subject]} {title}" for subject, title in titles.items()}
        text = "\n".join(("1. Apologies", "2. Declarations of interest", *lines.values()))
        reworded = [row.subject for row in self.story.business if titles.get(row.subject, row.title) != row.title]
        service = partial(paste_and_check, {self.items[subject]: lines[subject] for subject in reworded})
        self.entry.require(
            update_wrapper(service, add_items), AddItems, SECRETARY, meeting=self.entry.meeting, titles=text
        )
        # The meeting follows the pasted agenda, whichever item each of its numbers has become.
        by_number = {item.label: item.id for item in self.entry.database.read().items(self.entry.meeting)}
        self.items |= {subject: by_number[number] for subject, number in numbers.items()}

    def choose_titles(self) -> dict[str, str]:
        """An item with a proxy vote in favour keeps its title, because renaming it rightly makes a result wait."""
        random = Random(" ".join(self.list_lines()))
        titles = {}
        for business, other in zip(self.story.business, OTHER_TITLES, strict=False):
            is_reworded = random.random() < 0.4 and "for" not in business.proxy_votes.values()
            titles[business.subject] = other if is_reworded else business.title
        kept = random.sample(list(titles), len(titles) - (random.random() < 0.3))
        return {subject: titles[subject] for subject in kept}


def paste_and_check(reworded: dict[str, str], tx, command: AddItems):
    """Choose the line of each reworded item, and accept every other preset."""
    check = make_rehearsal(preview_added_items)(tx, command)
    keys = {str(line): key for key, line in check.lines.items()}
    chosen = {}
    for row in check.rows:
        line = reworded.get(row.match.item.id) if row.match.item else None
        chosen[row.key] = keys[line] if line else row.preset or KEEP
    return add_items(
        tx, replace(command, line_answers=LineAnswers(version=check.version, chosen=chosen, part_two=(PUBLIC,)))
    )


def compare(story: Story) -> Differences:
    return compare_plays(Player(story), RepastingPlayer(story))
