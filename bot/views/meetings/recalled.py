"""What a meeting comes back to until it is dealt with: risks, matters for attention, and reports that are missing."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, own, person, title_of
from bot.views.components.blocks import Block, actions, bullets, button, paragraph, rich
from bot.views.meetings.who_is_there import who

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.rules.terms.parts import Terms
    from bot.services.meetings.missing_reports import MissingReport
    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts.matters import Marked

TITLE, NAME, EACH = 150, 100, 20


def recalled(brief: MeetingBrief, words: Words) -> list[Block]:
    """Below an agenda; nothing where nothing is marked."""
    marks = brief.around.marks
    if not marks:
        return []
    lines = [mark_line(one, brief.meeting.zone, words, whom=who(brief, one.person)) for one in marks[:EACH]]
    return [
        rich(paragraph(words.say("recalled-label"), bold=True), bullets(lines)),
        actions("recalled", button("matters.show", words.say("title-matters"), brief.body.id)),
    ]


def mark_line(one: Marked, zone: str, words: Words, *, whom: str = "") -> str:
    """What it is, whose attention it needs, and since when it is open."""
    said = words.say(f"matter-{one.calls.value}", title=own(one.title, TITLE))
    whom = (whom or person(one.person)) if one.person else own(one.whom, NAME)
    if whom:
        said = words.say("matter-for", matter=said, whom=whom)
    return words.say("matter-since", matter=said, date=words.past(one.at, zone))


def missing_lines(reports: Iterable[MissingReport], terms: Terms, words: Words) -> list[str]:
    """No monthly report on the pooled funds since 30 November (clause 4.1)."""
    return [_report(one, terms, words) for one in reports]


def _report(one: MissingReport, terms: Terms, words: Words) -> str:
    title = own(title_of(terms, one.duty.title), 150)
    report = words.say(f"duty-{one.duty.called}", title=title)
    cited = words.cited(one.clause)
    if one.since is None:
        return words.say("report-never", report=report, cited=cited)
    return words.say("report-missing", report=report, day=words.past(one.since), cited=cited)
