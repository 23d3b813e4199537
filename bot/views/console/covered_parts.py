"""Ask which sub-items a motion under their heading covers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.matters.headings import list_parts
from bot.services.meetings.covered_parts import COVERS
from bot.views.components import form
from bot.views.meetings.items import declared_on, numbered_title

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.components.blocks import Block

MAX_CHECKBOXES = 10


def ask_covered(heading: str, brief: MeetingBrief, words: Words) -> Block:
    """Render the question with every part chosen. The motion may cover none of them."""
    parts = {part.id for part in list_parts((entry.item for entry in brief.items), heading)}
    names = {
        entry.item.id: numbered_title(entry, brief, words, is_alone=True)
        for entry in brief.items
        if entry.item.id in parts
    }
    field = form.Field(
        name=COVERS, label=words.say("motion-covers"), hint=words.say("motion-covers.hint"), optional=True
    )
    if len(names) > MAX_CHECKBOXES:
        return form.several(field, names.items(), all_=True)
    interests = {entry.item.id: declared_on(entry, brief, words) for entry in brief.items if entry.item.id in parts}
    return form.ticked(field, ((part, name, interests[part]) for part, name in names.items()), entered=parts)
