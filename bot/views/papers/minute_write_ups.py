"""What minutes say about notice or minutes from outside Quorate, and about what was entered later."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.papers.minute_names import name_person

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words


def describe_write_up(brief: MeetingBrief, words: Words) -> list[str]:
    """Say when notice was given if that was outside Quorate, what was added later, and who was not confirmed."""
    sitting, sentences = brief.sitting, []
    if sitting.outside_notice is not None:
        day, cited = (
            words.date(sitting.called_at, brief.meeting.zone),
            words.cited(brief.notice.clause if brief.notice else ""),
        )
        given = words.say("minute-outside-notice", day=day)
        sentences.append(
            f"{given} {words.say('minute-without-notice', cited=cited)}" if sitting.lacks_notice else given
        )
    sentences += _describe_reopening(brief, words)
    refused = (entry.about for entry in brief.appointments if entry.is_correct is False)
    return sentences + [words.say("minute-appointment-refused", who=name_person(who, brief, words)) for who in refused]


def _describe_reopening(brief: MeetingBrief, words: Words) -> list[str]:
    if (since := brief.first_reopened_at) is None:
        return []
    added = [put.decision.opened_at for item in brief.items for put in item.put if put.outcome is not None]
    added += [item.item.settled_at for item in brief.items if item.item.settled_at and item.item.state == "done"]
    day = words.date(since, brief.meeting.zone)
    return [words.say("minute-reopened", day=day)] if any(at >= since for at in added) else []


def describe_outside_approval(brief: MeetingBrief, words: Words) -> str:
    """Say that Quorate's draft is not the approved text, or return "" if no other text was approved."""
    approved = brief.sitting.approved_outside_at
    return words.say("minute-approved-outside", day=words.date(approved, brief.meeting.zone)) if approved else ""
