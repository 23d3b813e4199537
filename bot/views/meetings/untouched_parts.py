"""Ask about the items with nothing entered: a heading's parts, and the rest of a meeting as it is closed."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.meetings.untouched import LEAVE_PARTS, fingerprint
from bot.views.components import form
from bot.views.components.blocks import bullets, paragraph, rich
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


def ask_about_untouched(items: Collection[str], words: Words, preset: str = "") -> list[Block]:
    """The answer names the list that it is about, so that it never covers an item that is added meanwhile."""
    if not items:
        return []
    keys = {f"done:{fingerprint(items)}": "write-up-untouched-done", "later": "write-up-untouched-later"}
    choices = [(value, words.say(key), words.say(f"{key}.gloss")) for value, key in keys.items()]
    field = form.Field(name="untouched", label=words.say("write-up-untouched", count=len(items)))
    return [form.picked(field, choices, entered=preset)]


def list_items(key: str, items: Collection[str], brief: MeetingBrief, words: Words) -> list[Block]:
    titles = [numbered_title(entry, brief, words, is_alone=True) for entry in brief.items if entry.item.id in items]
    return [rich(paragraph(words.say(key), bold=True), bullets(titles))] if titles else []
