"""What is kept among the members: said beside an item, and the form in which an item is marked so."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.common.redaction import redact
from bot.services.common.visibility import WITHHELD
from bot.services.people.confidence import to_everybody
from bot.text import own
from bot.views.components import form
from bot.views.components.blocks import Block, button, paragraph, rich
from bot.views.components.form import Field, question
from bot.views.meetings.items import item_title
from bot.views.meetings.meeting import which

if TYPE_CHECKING:
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

REASON = 500


def redact_for_notification(brief: MeetingBrief) -> MeetingBrief | None:
    """Return the meeting without its confidential words, to write a notification from. None if it has none."""
    hidden = {entry.item.id for entry in brief.items if _is_confidential(entry)}
    if not hidden:
        return None
    hanging = tuple(replace(wait, decision=to_everybody(wait.decision)) for wait in brief.around.hanging)
    views = tuple(redact(view) if view.item in hidden else view for view in brief.around.views)
    return replace(
        brief,
        items=tuple(redact(entry) if entry.item.id in hidden else entry for entry in brief.items),
        actions=tuple(replace(a, words=WITHHELD) if a.item in hidden else a for a in brief.actions),
        corrections=tuple(replace(correction, words=WITHHELD) for correction in brief.corrections),
        around=replace(brief.around, views=views, hanging=hanging),
    )


def _is_confidential(entry: ItemBrief) -> bool:
    subjects = (entry.item, entry.about, *(motion.decision for motion in entry.put))
    return any(subject is not None and subject.confidential is not None for subject in subjects)


def markable(brief: MeetingBrief) -> list[ItemBrief]:
    """The matters that the reader may keep among the members: all of them, or those that they brought."""
    reader = brief.reader
    if reader is None:
        return []
    matters = [one for one in brief.items if one.item.kind == "matter" and one.item.state != "not-taken"]
    return [one for one in matters if reader.may_run or one.item.proposed_by == reader.person]


def mark(brief: MeetingBrief, words: Words) -> list[Block]:
    """The button that opens the form, for whoever may mark something."""
    label = words.say("button-confidential")
    return [button("agenda.confidential", label, brief.meeting.id)] if markable(brief) else []


def marking(brief: MeetingBrief, words: Words) -> Block:
    """Which item, and why; without a reason it is open to all who see the agenda."""
    found = markable(brief)
    items = [(one.item.id, own(_choice(one, words), 75)) for one in found]
    first = found[0].item if len(found) == 1 else None
    now = next((one.item for one in found if one.item.id == brief.sitting.item), first)
    reason = question("reason", "confidential-reason", words, optional=True)
    entered = now.confidential or "" if now else ""
    fields = [
        form.chosen(Field(name="item", label=words.say("column-item")), items, entered=now.id if now else ""),
        form.typed(reason, entered=entered, lines=True, most=REASON),
    ]
    intro = rich(paragraph(words.say("confidential-intro")))
    return form.sheet(
        "agenda.confidential", "confidential", [which(brief, words), intro, *fields], words, about=brief.meeting.id
    )


def _choice(one: ItemBrief, words: Words) -> str:
    title = item_title(one, words)
    return title if one.item.confidential is None else words.say("confidential-marked", title=title)
