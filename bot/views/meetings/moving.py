"""Moving a meeting to another day: the form with the sum of the notice, and what everybody is told."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.rules.parsing.links import PLACE_LIMIT
from bot.text import Words, own, own_lines
from bot.views.components import form, pages
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    button,
    context,
    header,
    message,
    paragraph,
    quote,
    rich,
    spaced,
)
from bot.views.components.clock_fields import bank_holiday, clock_change
from bot.views.components.form import Field, question
from bot.views.components.message_data import text_of
from bot.views.meetings.meeting import before, kind_of, when, where
from bot.views.meetings.who_is_there import who

if TYPE_CHECKING:
    from bot.services.meetings.moving import MovingBrief
    from bot.services.read_models.meeting import MeetingBrief

Data = Mapping[str, object]
REASON = 500


def moving(brief: MovingBrief, words: Words, entered: Mapping[str, str] | None = None) -> Block:
    """Another day: under it whether the notice is long enough, or the earliest day; where; and why."""
    if brief.refusal is not None:
        return pages.refusal(brief.refusal, brief.terms, words)
    typed = entered or {}
    held = brief.meeting.held_at
    day = words.date(held, brief.meeting.zone)
    blocks = [
        rich(paragraph(words.say("meeting-heading", body=own(brief.body.name, 100), date=day), bold=True)),
        rich(paragraph(words.say("move-meeting-intro"))),
        form.day(
            Field(name="date", label=words.say("call-date"), action="move.date"),
            entered=typed.get("date", ""),
            at_once=True,
        ),
        *bank_holiday(typed.get("date", ""), brief.terms, words),
        *_notice(brief, words),
        form.clock_time(
            question("time", "call-time", words, action="move.time"),
            entered=typed.get("time", ""),
        ),
        *clock_change(brief.clock, brief.terms, words, typed),
        form.typed(
            Field(name="place", label=words.say("call-place"), hint=words.say("move-meeting-place"), optional=True),
            entered=typed.get("place", brief.place),
            most=PLACE_LIMIT,
        ),
        form.typed(
            question("reason", "stand-down-reason", words),
            entered=typed.get("reason", ""),
            lines=True,
            most=REASON,
        ),
    ]
    return form.sheet("meeting.move", "move-meeting", blocks, words, about=brief.meeting.id)


def _notice(brief: MovingBrief, words: Words) -> list[Block]:
    """The sum for the day chosen, counted from now; before one is chosen, the earliest day."""
    if brief.notice is not None:
        given = "" if brief.notice.met is False else words.say("call-given")
        return [context(f"{words.finding(brief.notice, brief.terms)} {given}".strip())]
    if brief.earliest is not None:
        return [context(words.say("call-earliest", day=words.day(brief.earliest)))]
    return [context(words.say("call-no-notice"))]


def moved(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """To the channel, to every member and guest: from when to when, why, and that what was agreed goes with it."""
    one = next((m for m in brief.around.moved if m.id == text_of(data, "moving")), None)
    if one is None:
        return None
    title = words.say("notice-title", kind=kind_of(brief, words), body=own(brief.body.name, 100))
    then, was = (words.moment(at, brief.meeting.zone) for at in (one.held, one.was))
    lead = words.say("meeting-moved", moment=then, was=was, who=who(brief, one.moved_by))
    reason = own_lines(one.reason, REASON)
    blocks: list[Block] = [header(title), rich(paragraph(lead), quote(reason))]
    if brief.sitting.state != "called" or brief.meeting.held_at != one.held:
        again = words.say("meeting-moved-again", moment=when(brief, words))
        now = again if brief.sitting.state == "called" else words.say(f"meeting-state-{brief.sitting.state}")
        blocks.append(rich(paragraph(now)))
        blocks.append(actions("meeting", button("agenda.show", words.say("button-agenda"), brief.meeting.id)))
        return message([title, lead, reason, now], blocks)
    given = words.finding(brief.notice, brief.terms) if brief.notice is not None and brief.reader is None else ""
    told = [line for line in (*where(brief, words), words.say("meeting-moved-kept"), given) if line]
    blocks.append(rich(*(paragraph(line) for line in spaced(told))))
    return message([title, lead, reason, *told], [*blocks, *before(brief, words)])
