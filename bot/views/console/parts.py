"""The input and output types and the common blocks for the steps of "Run meeting"."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from bot.services.votes.show_of_hands import HandsEntered
from bot.text import own, own_lines
from bot.views.components import form
from bot.views.components.blocks import Block, context, quote, rich
from bot.views.components.form import Field
from bot.views.console.position import Position

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from bot.services.console.reading import Console
    from bot.services.read_models.items import ItemBrief, PutBrief
    from bot.text import Words
    from bot.views.components.boxes import Boxes

CHANGED = "console.changed"
"""The action ID of a field whose value changes which other fields are shown."""
MAX_QUOTED, MAX_NAME = 2900, 100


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
