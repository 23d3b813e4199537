"""The page with the minutes of a meeting, and what is asked about them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.services.common.visibility import Shown
from bot.text import Words, linked, own
from bot.views.components.blocks import (
    BLOCKS_IN_MODAL,
    Block,
    Message,
    actions,
    bounded,
    button,
    context,
    note,
    paragraph,
    rich,
    top_text,
)
from bot.views.components.files import file_button
from bot.views.components.form import modal
from bot.views.components.from_paper import block_of, blocks_of, lines_of
from bot.views.components.pages import page
from bot.views.meetings.buttons import minutes_button
from bot.views.meetings.meeting import dated
from bot.views.minutes.copies import copy_button, copying_blocks, copying_lines
from bot.views.minutes.notes import untranslated
from bot.views.papers import minutes as papers
from bot.views.papers.in_short import in_short

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief

WHERE = 1_000
Data = Mapping[str, object]


def minutes_blocks(brief: MeetingBrief, words: Words) -> list[Block]:
    """The minutes whole, as every file says them."""
    return blocks_of(papers.minutes(brief, words))


def minutes(brief: MeetingBrief, words: Words, said: str = "") -> Block:
    """The page with the minutes, and what the reader can do about them; `said`: what was recorded just now."""
    reader, state = brief.reader, brief.sitting.minutes.value
    if Shown.MINUTES not in brief.shown:
        return page(words, "minutes", [words.say("minutes-of-members", **dated(brief, words))])
    if brief.meeting.earlier or (state == "none" and Shown.NOTES not in brief.shown):
        return page(words, "minutes", _instead(brief, words))
    blocks = [*([context(said)] if said else []), *minutes_blocks(brief, words)]
    row: list[Block] = []
    closed = brief.sitting.state == "closed"
    if reader is not None and closed and state != "approved":
        if reader.may_run and state == "none":
            row.append(minutes_button("notes", brief.meeting.id, words))
            row.append(minutes_button("send", brief.meeting.id, words))
            blocks += [context(one) for one in untranslated(brief, words)]
        if reader.belongs:
            row.append(button("minutes.correct", words.say("button-correct"), brief.meeting.id))
    if closed:
        row.append(file_button("minutes", brief.meeting.id, words))
    if reader is not None and reader.may_run and state == "approved" and brief.sitting.released_at is None:
        row.append(button("minutes.release", words.say("button-release-minutes"), brief.meeting.id))
    if brief.sitting.released_at is not None:
        day = words.date(brief.sitting.released_at, brief.meeting.zone)
        blocks.append(rich(paragraph(words.say("minutes-released-on", day=day))))
    blocks += copying_blocks(brief, words)
    if row:
        blocks.append(actions("minutes", *row))
    bound = bounded(blocks, BLOCKS_IN_MODAL, words.say("cut-agenda"))
    return modal(
        "page.minutes", words.say("title-minutes"), bound, close=words.say("close-page"), about=brief.meeting.id
    )


def _instead(brief: MeetingBrief, words: Words) -> list[str]:
    """That they are still being written; of minutes from before the body had Quorate, where they can be read."""
    if not brief.meeting.earlier:
        return [words.say("minutes-being-written", **dated(brief, words))]
    where = linked(own(brief.sitting.place, WHERE))
    said = words.say("minutes-before", body=own(brief.body.name, 100))
    return [said, words.say("minutes-before-where", where=where)] if where else [said]


def ready(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """To whoever closed the meeting and the secretariat: the minutes are drafted, and can be sent."""
    state = brief.sitting.minutes.value
    lead = words.say("minutes-ready", **dated(brief, words))
    if brief.reader is not None and not brief.reader.may_run:
        return note([lead, words.say("minutes-others")])
    row = [button("minutes.show", words.say("button-minutes"), brief.meeting.id)]
    if state == "none":
        row.append(minutes_button("notes", brief.meeting.id, words))
        row.append(minutes_button("send", brief.meeting.id, words))
    row.append(file_button("minutes", brief.meeting.id, words))
    about = brief.around.copying
    if about is not None and about.missing:
        row.append(copy_button(brief, words))
    check, noted = brief.around.check, ""
    if check is not None:
        noted = words.say("check-noted" if check.noted else "check-ask", check=check.words)
        row += [] if check.noted else [button("minutes.witness", words.say("button-witness"), brief.meeting.id)]
    missing = untranslated(brief, words) if state == "none" else []
    lines = [lead, words.say(f"minutes-{state}"), *missing, *copying_lines(brief, words), noted]
    return note(lines, actions("minutes", *row))


def draft(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """To each member: please check the draft."""
    lead = words.say("minutes-please", **dated(brief, words))
    row = [button("minutes.show", words.say("button-minutes"), brief.meeting.id)]
    if brief.sitting.minutes != "approved":
        row.append(button("minutes.correct", words.say("button-correct"), brief.meeting.id))
    row.append(file_button("minutes", brief.meeting.id, words))
    return note([lead, words.say(f"minutes-{brief.sitting.minutes}")], actions("minutes", *row))


def approved(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """To the channel: the minutes are approved, and open to all members."""
    lead = words.say("minutes-approved-lead", **dated(brief, words))
    return note([lead], actions("minutes", button("minutes.show", words.say("button-minutes"), brief.meeting.id)))


def over(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """To the channel: what the meeting came to, in a few lines; the note of it is a tap away."""
    lead, short = words.say("meeting-over", **dated(brief, words)), in_short(brief, words)
    files = file_button("note", brief.meeting.id, words)
    shown = button("minutes.show", words.say("button-minutes"), brief.meeting.id)
    blocks = [rich(paragraph(lead)), block_of(short), actions("minutes", files, shown)]
    return Message(top_text([lead, *lines_of(short)]), blocks)
