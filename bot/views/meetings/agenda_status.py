"""How far an agenda has got, and what its reader can do about it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.components.callers import name_awaited
from bot.views.meetings.agenda_rows import needs_agreement

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words


def can_edit(brief: MeetingBrief) -> bool:
    return brief.reader is not None and brief.reader.edits_agenda


def can_run(brief: MeetingBrief) -> bool:
    """Return whether the meeting is in progress or can be started now."""
    return brief.sitting.state in ("called", "sitting") and brief.begins_at is None


def may_agree(brief: MeetingBrief) -> bool:
    reader = brief.reader
    return reader is not None and (reader.may_run if reader.may_agree is None else reader.may_agree)


def has_business(brief: MeetingBrief) -> bool:
    """Return whether the agenda has any items besides the declarations and standing items."""
    return any(
        entry.item.kind not in ("declarations", "standing") and entry.item.state != "not-taken" for entry in brief.items
    )


def describe_status(brief: MeetingBrief, words: Words, *, is_waiting: bool) -> str:
    """Tell an editor whether the agenda has been sent, and anyone else whether it is agreed."""
    if not can_edit(brief):
        return _describe_agreement(brief, words)
    if brief.is_agenda_past:
        return words.say("agenda-status-past")
    if is_waiting:
        return words.say("agenda-awaiting")
    if brief.sitting.agenda_agreed_at is None:
        return words.say("agenda-status-unsent")
    is_changed = needs_agreement(brief) or brief.sitting.agenda_edited_at is not None
    return words.say("agenda-status-changed" if is_changed else "agenda-status-sent")


def _describe_agreement(brief: MeetingBrief, words: Words) -> str:
    """Say whether the agenda is agreed or, once it has business on it, whose agreement it needs."""
    if brief.agenda_waits and has_business(brief):
        waits = [name_awaited(brief, seat, words) for seat in brief.agenda_waits]
        key = "agenda-waits" if brief.sitting.agenda_agreed_at is None else "agenda-change-waits"
        return words.say(key, seats=words.listing(waits))
    unset = brief.agenda_waits or brief.sitting.agenda_agreed_at is None
    return words.say("agenda-not-set" if unset else "agenda-complete")


def describe_next(brief: MeetingBrief, words: Words, *, is_waiting: bool) -> str:
    """Tell an editor who must agree the agenda before it goes out, and when the papers are due."""
    if not can_edit(brief):
        return ""
    if brief.is_agenda_past:
        return words.say("agenda-without-notice") if brief.sitting.lacks_notice else ""
    sentences = []
    reader = brief.reader.person if brief.reader else ""
    mine = brief.mine.union(seat for seat, deputy in brief.officers_deputies.items() if deputy == reader)
    if others := [name_awaited(brief, seat, words) for seat in brief.agenda_waits if seat not in mine]:
        key = "agenda-waiting-for" if is_waiting else "agenda-goes-to"
        sentences.append(words.say(key, people=words.listing(others)))
    papers = brief.around.papers
    if papers.due is not None and papers.sent_at is None:
        sentences.append(words.say("agenda-papers-due", day=words.due(papers.due)))
        if brief.sitting.agenda_agreed_at is None:
            sentences.append(words.say("papers-wait"))
    return " ".join(sentences)
