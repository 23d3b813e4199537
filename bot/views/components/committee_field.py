"""The first block of a form: which committee it is about."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own
from bot.views.components import form
from bot.views.components.blocks import LABEL, context, section

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.text import Words
    from bot.views.components.blocks import Block


def render_committee(
    committees: Sequence[tuple[str, str]], current: str, action_id: str, words: Words, *, in_form: bool = True
) -> Block:
    """Name the only committee, or ask which one. `committees` are (ID, name).

    Slack allows an input block only in a modal with a submit button. Any other modal passes `in_form=False`.
    """
    if len(committees) == 1:
        return context(own(committees[0][1]))
    field = form.Field(name="body", label=words.say("open-body"), action=action_id)
    choices = [(committee, own(name, LABEL)) for committee, name in committees]
    block = form.chosen(field, choices, entered=current, at_once=True)
    return block if in_form else {**section(field.label, accessory=block["element"]), "block_id": field.name}
