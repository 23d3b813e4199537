"""Render suggested dates for the next meetings, each with a button that opens the prefilled form."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, kind_of_meeting, own, strong
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    button,
    header,
    message,
    paragraph,
    rich,
    row_button,
    section,
)
from bot.views.meetings.frequency import describe_frequency

if TYPE_CHECKING:
    from bot.rules.calendar.rhythm import Proposal
    from bot.services.meetings.dates import DatesBrief


def dates(brief: DatesBrief, words: Words) -> Message:
    """Render the suggested dates, each with the reason if it is unusual or late, below the rules that they follow."""
    if brief.refusal is not None:
        refusal = words.reason(brief.refusal, brief.terms)
        return message([refusal], [rich(paragraph(refusal))])
    title, body = (
        words.say("dates-title", kind=kind_of_meeting(brief.terms, brief.kind, words)),
        own(brief.body.name, 100),
    )
    rules = _list_rules(brief, words)
    lines, blocks = [title, body, *rules], [header(title), section(strong(body), *rules)]
    for index, proposal in enumerate(brief.proposals):
        day, remarks = words.due(proposal.on), _list_remarks(brief, proposal, words)
        row = section(strong(day), *remarks, accessory=_choose_button(brief, proposal, words))
        blocks.append({**row, "block_id": f"dates.{index}"})
        lines += [day, *remarks]
    if not brief.proposals:
        lines.append(words.say("dates-none"))
        blocks += [
            section(lines[-1]),
            actions("dates", button("meeting.call", words.say("title-call"), brief.body.id)),
        ]
    return message(lines, blocks, rest=words.say("cut-agenda"))


def _list_rules(brief: DatesBrief, words: Words) -> list[str]:
    if brief.rhythm is None:
        lines = [words.say("dates-no-rhythm")]
    else:
        frequency = describe_frequency(brief.rhythm, words)
        lines = [words.say("dates-rhythm", frequency=frequency, cited=words.cited(brief.rhythm.clause))]
    if brief.usual:
        lines.append(words.say("dates-usual" if brief.usual_read else "dates-usual-unread", day=own(brief.usual, 100)))
    if brief.last is not None:
        lines.append(words.say("dates-last", day=words.past(brief.last)))
    if brief.latest is not None:
        lines.append(words.say("dates-latest", day=words.due(brief.latest)))
    return lines


def _list_remarks(brief: DatesBrief, proposal: Proposal, words: Words) -> list[str]:
    lines = [words.why(proposal.notice, brief.terms)] if proposal.notice.met is not True else []
    if proposal.moved:
        lines.append(words.say(f"dates-moved-{proposal.moved}", day=words.due(proposal.usual)))
    if proposal.late and proposal.latest is not None:
        is_yearly = brief.rhythm is not None and brief.rhythm.times_a_year is not None
        lines.append(words.say("dates-late-in-year" if is_yearly else "dates-late", day=words.due(proposal.latest)))
    return lines


def _choose_button(brief: DatesBrief, proposal: Proposal, words: Words) -> Block:
    value = f"{brief.body.id} {brief.kind} {proposal.on.isoformat()} {brief.time}".strip()
    return row_button("dates.choose", "button-choose-meeting", value, words.due(proposal.on), words)
