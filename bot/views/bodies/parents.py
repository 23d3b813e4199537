"""Render the form that sets a body's parent committee."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own
from bot.views.components import form
from bot.views.components.blocks import Block, paragraph, rich
from bot.views.components.form import Field, question

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.services.bodies.parent_naming import ParentBrief
    from bot.text import Words
    from storage.facts import Body

OUTSIDE = "outside"
NAME, ADDRESS = 100, 200


def naming(brief: ParentBrief, words: Words) -> Block:
    """Render the form that shows the current parent committee and asks for the new one."""
    current, local = brief.now, brief.now.here if brief.now else None
    status = words.say("parent-now", name=own(current.name, NAME)) if current else words.say("parent-none")
    entered = {"parent": local.id if local else OUTSIDE}
    if current is not None and local is None:
        entered |= {"name": current.name, "email": current.email}
    inputs = fields(brief.others, entered, words)
    return form.sheet("parent.name", "parent", [rich(paragraph(status)), *inputs], words, about=brief.body.id)


def fields(bodies: Iterable[Body], entered: dict[str, str], words: Words, *, hint: str = "") -> list[Block]:
    """Render the fields for a parent committee: one in this workspace, or an outside name and email address.

    Their block IDs differ from those of every other set-up step, because Slack keeps the text that was typed in a block
    with the same ID.
    """
    choices = [*((body.id, own(body.name, 70)) for body in bodies), (OUTSIDE, words.say("parent-outside"))]
    return [
        form.chosen(
            Field(name="parent", label=words.say("parent-which"), hint=hint), choices, entered=entered.get("parent", "")
        ),
        form.typed(
            question("above_name", "parent-name", words, optional=True), entered=entered.get("name", ""), most=NAME
        ),
        form.typed(
            question("above_email", "parent-email", words, optional=True),
            entered=entered.get("email", ""),
            most=ADDRESS,
        ),
    ]
