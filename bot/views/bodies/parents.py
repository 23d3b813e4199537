"""The form that names the body above."""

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
    """Which it is now, and which it is to be from now on."""
    now, here = brief.now, brief.now.here if brief.now else None
    said = words.say("parent-now", name=own(now.name, NAME)) if now else words.say("parent-none")
    entered = {"parent": here.id if here else OUTSIDE}
    if now is not None and here is None:
        entered |= {"name": now.name, "email": now.email}
    asked = fields(brief.others, entered, words)
    return form.sheet("parent.name", "parent", [rich(paragraph(said)), *asked], words, about=brief.body.id)


def fields(bodies: Iterable[Body], entered: dict[str, str], words: Words) -> list[Block]:
    """A body of this workspace, or the name of one outside and a contact there.

    Their blocks are called like none of the other steps of setting up: Slack keeps what was typed in one of that name.
    """
    choices = [*((one.id, own(one.name, 70)) for one in bodies), (OUTSIDE, words.say("parent-outside"))]
    return [
        form.chosen(Field(name="parent", label=words.say("parent-which")), choices, entered=entered.get("parent", "")),
        form.typed(
            question("above_name", "parent-name", words, optional=True), entered=entered.get("name", ""), most=NAME
        ),
        form.typed(
            question("above_email", "parent-email", words, optional=True),
            entered=entered.get("email", ""),
            most=ADDRESS,
        ),
    ]
