"""The types and blocks that the steps of "Run meeting" share, and where one reader is in the meeting."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum

from bot.services.briefs.items import ItemBrief, PutBrief
from bot.services.console.screen import Console
from bot.services.votes.show_of_hands import HandsEntered
from bot.text import Words, own, own_lines
from bot.views.components import form
from bot.views.components.blocks import Block, context, quote, rich
from bot.views.components.form import Boxes, Field

CHANGED = "console.changed"
"""The action ID of a field whose value changes which other fields are shown."""
MAX_QUOTED, MAX_NAME = 2900, 100


# Where one reader is in "Run meeting": on a write-up's agenda, in one of its items, or going item by item.
# It is no part of the record, so it is kept in the screen, and in the external ID of any form on top of it.


class Mode(StrEnum):
    STEPS = ""
    """Each item leads to the next, as at a live meeting."""
    AGENDA = "agenda"
    ITEM = "item"
    """An item that was opened from the agenda, and leads back to it."""


@dataclass(frozen=True, slots=True)
class Position:
    mode: Mode = Mode.STEPS
    item: str = ""
    """The item that is open or, on a long agenda, any item on the page."""
    how: str = ""
    """How the reader said that the item was decided or deferred, while another question comes before it."""

    def encode(self) -> str:
        if self.how:
            return f"{self.mode}:{self.item}:{self.how}"
        return f"{self.mode}:{self.item}" if self.mode else ""

    @classmethod
    def decode(cls, text: str) -> Position:
        mode, _, rest = text.partition(":")
        item, _, how = rest.partition(":")
        return cls(Mode(mode), item, how) if mode in tuple(Mode) else cls()


@dataclass(frozen=True, slots=True, kw_only=True)
class Entered:
    """The values that the reader has entered at this step and not yet submitted."""

    values: Mapping[str, str] = field(default_factory=dict)
    hands: HandsEntered = field(default_factory=HandsEntered)
    boxes: Mapping[str, Boxes] = field(default_factory=dict)
    """The notes in the view that is being replaced, whichever step it showed."""
    nonce: str = ""
    """A token in the fields' action IDs. Slack keeps a field's selection for as long as the token is unchanged."""
    request: str = ""
    """Identifies the request that is being answered, and so changes with each redraw."""
    position: Position = field(default_factory=Position)


@dataclass(frozen=True, slots=True, kw_only=True)
class Middle:
    """The part of the screen that changes with the step. `submit` is the message key of the submit button."""

    blocks: Sequence[Block]
    submit: str
    buttons: Sequence[Block] = ()
    menu: Sequence[Block] = ()
    details: Sequence[str] = ()
    """Small print, shown below the fields."""


def ask(name: str, label: str, choices: Iterable[tuple[str, str, str]], entered: str = "") -> Block:
    """Render radio buttons that redraw the screen as soon as one is chosen."""
    block = form.picked(Field(name=name, label=label, action=CHANGED), choices, entered=entered)
    return {**block, "dispatch_action": True}


def list_choices(prefix: str, values: Iterable[str], words: Words) -> list[tuple[str, str, str]]:
    """Return radio options labelled `prefix-value`, each with its `.gloss` if it has one."""
    keys = ((value, f"{prefix}-{value}") for value in values)
    return [
        (value, words.say(key), words.say(f"{key}.gloss") if words.has(f"{key}.gloss") else "") for value, key in keys
    ]


def render_quote(text: str) -> Block:
    return rich(quote(own_lines(text, MAX_QUOTED)))


def render_details(lines: Iterable[str]) -> list[Block]:
    return [context(line) for line in lines if line]


def get_item(console: Console) -> ItemBrief:
    if console.item is None:
        raise LookupError(console.step.item)
    return console.item


def get_motion(console: Console) -> PutBrief:
    return next(motion for motion in get_item(console).put if motion.decision.id == console.step.decision)


def name_person(console: Console, person: str, words: Words) -> str:
    name = console.actor_name if person == console.step.actor else console.meeting.names.get(person, "")
    return own(name, MAX_NAME) or words.say("somebody")
