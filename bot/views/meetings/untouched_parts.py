"""List the parts that are finished with their heading, and offer to leave them open."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.meetings.untouched import LEAVE_PARTS, fingerprint
from bot.views.components import form
from bot.views.components.blocks import bullets, rich
from bot.views.meetings.items import numbered_title

if TYPE_CHECKING:
    from collections.abc import Collection

    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.components.blocks import Block

PARTS = "parts"


def ask_about_parts(
    key: str, parts: Collection[str], brief: MeetingBrief, words: Words, answer: str = ""
) -> list[Block]:
    """`key` is the question's message. The answer names the list, so it never covers a part that is added meanwhile."""
    if not parts:
        return []
    finish = fingerprint(parts)
    choices = [(finish, words.say(f"{key}.finish"), ""), (LEAVE_PARTS, words.say(f"{key}.leave"), "")]
    field = form.Field(name=PARTS, label=words.say(key))
    titles = [numbered_title(entry, brief, words, is_alone=True) for entry in brief.items if entry.item.id in parts]
    return [form.picked(field, choices, entered=answer if answer == LEAVE_PARTS else finish), rich(bullets(titles))]
