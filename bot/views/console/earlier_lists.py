"""The step of a write-up that asks who was there for an item that is entered out of turn."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.meetings.earlier_lists import Source
from bot.text import own
from bot.views.components import form
from bot.views.components.blocks import LABEL, paragraph, rich, section
from bot.views.components.fields import NAME
from bot.views.console.parts import Middle
from bot.views.meetings.items import cite_item

if TYPE_CHECKING:
    from bot.services.console.reading import Console
    from bot.services.meetings.earlier_lists import Attender, EarlierList
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.console.parts import Entered

FIELD = "people"
MAX_RADIO_BUTTONS = 10


def render_lists(console: Console, _entered: Entered, words: Words) -> Middle:
    """Offer each list, with none preset. If the names that tell them apart don't fit an option, they go below."""
    brief, lists = console.meeting, console.step.lists
    always = frozenset.intersection(*(earlier.people for earlier in lists))
    rows = [
        (earlier.key, _name_list(earlier, brief, words), _name_people(earlier, always, brief, words))
        for earlier in lists
    ]
    field, blocks = form.question(FIELD, "console-list", words), [section(words.say("console-list-changed"))]
    if len(rows) <= MAX_RADIO_BUTTONS and all(len(text) <= LABEL for row in rows for text in row):
        return Middle(blocks=[*blocks, form.picked(field, rows)], submit="console-continue")
    numbered = [(key, f"{number}. {label}", names) for number, (key, label, names) in enumerate(rows, 1)]
    blocks.append(form.chosen(field, [(key, label) for key, label, _ in numbered]))
    blocks.append(rich(*(paragraph(f"{label}. {names}") for _, label, names in numbered)))
    return Middle(blocks=blocks, submit="console-continue")


def _name_list(earlier: EarlierList, brief: MeetingBrief, words: Words) -> str:
    count = len({row.person for row in earlier.people if row.seat in brief.terms.seat_ids})
    if earlier.source in (Source.START, Source.NOW):
        return words.say(f"console-list-{earlier.source}", count=count)
    return words.say(f"console-list-{earlier.source}", count=count, item=cite_item(earlier.item, brief, words))


def _name_people(earlier: EarlierList, always: frozenset[Attender], brief: MeetingBrief, words: Words) -> str:
    """Name those who are not on every list."""
    people = dict.fromkeys(row.person for row in sorted(earlier.people - always))
    names = [own(brief.names.get(who) or who, NAME) for who in people]
    return words.say("console-list-with", names=words.listing(names)) if names else words.say("console-list-without")
