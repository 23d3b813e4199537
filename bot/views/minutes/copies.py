"""Copies of the minutes for those whom the terms name: who has one, who is to have one by when, and what is late."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, own, person
from bot.views.components.blocks import Block, actions, bullets, button, paragraph, rich

if TYPE_CHECKING:
    from bot.services.minutes.copies import Recipient
    from bot.services.read_models.meeting import MeetingBrief

NAME = 100


def copying_lines(brief: MeetingBrief, words: Words) -> list[str]:
    """Who is to have a copy by when, who has one, and whether it is late; nothing where the terms name nobody."""
    about = brief.around.copying
    if about is None:
        return []
    office = office_called(about.office, words)
    if about.due is None:
        return [words.say("copies-once-approved", office=office)]
    said = [words.say("copies-due", office=office, day=words.due(about.due))]
    if about.late:
        said.append(words.say("copies-late"))
    if not about.recipients:
        said.append(words.say("copies-nobody", office=office))
    for one in about.recipients:
        if one.copied_at is None or one.way is None:
            said.append(words.say("copy-going" if one.going else "copy-missing", who=named(one)))
            continue
        day = words.past(one.copied_at, brief.meeting.zone)
        said.append(words.say("copy-sent", who=named(one), day=day, way=words.say(f"copy-way-{one.way}")))
    return said


def copying_blocks(brief: MeetingBrief, words: Words) -> list[Block]:
    """Who is to have a copy, as a part of the minutes' page, with a button for those who run the meetings."""
    lines = copying_lines(brief, words)
    if not lines:
        return []
    blocks = [rich(paragraph(words.say("copies-label"), bold=True), bullets(lines))]
    about = brief.around.copying
    if (
        about is not None
        and about.missing
        and about.due is not None
        and brief.reader is not None
        and brief.reader.may_run
    ):
        blocks.append(actions("copies", copy_button(brief, words)))
    return blocks


def copy_button(brief: MeetingBrief, words: Words) -> Block:
    return button("minutes.copy", words.say("button-copy-minutes"), brief.meeting.id)


def office_called(office: str, words: Words) -> str:
    """Those whom the terms name for copies."""
    key = f"office-{office}"
    return words.say(key) if words.has(key) else own(office, 60)


def named(one: Recipient) -> str:
    """Somebody who is to have a copy, as the others know them."""
    if one.person:
        return person(one.person)
    return own(f"{one.name} ({one.email})" if one.email else one.name, NAME)
