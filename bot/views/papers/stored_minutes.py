"""Present stored minutes. Their text is never rendered again: what has happened since is added beneath it."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from typing import TYPE_CHECKING

from bot.papers import Bullets, Heading, Para
from bot.papers.rewriting import map_runs, substitute
from bot.rules.facts.findings import Finding
from bot.services.minutes.stored import NATURE_PLACEHOLDER
from bot.services.read_models.as_recorded import as_recorded, list_awaited
from bot.services.read_models.stored_minutes import list_results
from bot.text import clean
from bot.views.decisions.hindrances import denied, describe_successor, way_out
from bot.views.papers import minutes
from bot.views.papers.approval import mark_approved
from bot.views.papers.awaited import add_awaited, list_refusals
from bot.views.papers.corrected import corrections
from bot.views.papers.head import by_name, paper_of
from bot.views.papers.minute_attendance import describe_disputed_attendance
from bot.views.papers.minute_results import describe_standing
from bot.views.papers.minute_write_ups import describe_outside_approval
from bot.views.papers.minutes_note import build_note
from bot.views.papers.runs import runs

if TYPE_CHECKING:
    import re
    from collections.abc import Iterator

    from bot.papers.paper import Paper, Part, Runs
    from bot.services.minutes.stored import Copy
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.read_models.stored_minutes import ReadersCopy
    from bot.text import Words


def current_minutes(brief: MeetingBrief, words: Words) -> Paper:
    """Return the minutes from the stored copy, or from the record if there is none yet. Use this to show minutes."""
    stored = brief.stored
    if stored is None:
        paper = minutes.minutes(brief, words) if brief.file is None else build_note(brief, brief.file.sha256, words)
        return add_awaited(paper, brief, list_awaited(brief), words)
    if stored.problem:
        refusal = words.finding(Finding(code=stored.problem, met=False, reading="state"), None)
        status = words.say("stored-minutes-unavailable")
        return paper_of(brief, "minutes", status, [Para(runs=runs(refusal, words))], words)
    copy = stored.copies[words.language]
    paper = _fill_natures(copy)
    if brief.sitting.minutes_approved_at is not None:
        paper = map_runs(paper if stored.is_approved else mark_approved(paper, brief, None), _without_mentions)
    paper = add_awaited(paper, brief, stored.awaited, words)
    return _add_postscript(paper, _list_later_events(brief, stored, copy, by_name(brief, words)), words)


def _fill_natures(copy: Copy) -> Paper:
    def get_nature(match: re.Match[str]) -> str:
        nature = copy.natures.get(match[1])
        return copy.withheld if nature is None else " ".join(clean(nature.words).split()).removesuffix(".")

    return map_runs(copy.unpack(), lambda text: substitute(text, NATURE_PLACEHOLDER, get_nature))


def _without_mentions(text: Runs) -> Runs:
    """Turn mentions into plain text, because Slack would show a mention with the person's current name."""
    return tuple(replace(run, person="") if run.person else run for run in text)


def _add_postscript(paper: Paper, lines: list[Runs], words: Words) -> Paper:
    if not lines:
        return paper
    heading = Heading(level=1, runs=runs(words.say("stored-minutes-since"), words))
    postscript: tuple[Part, ...] = (heading, Bullets(items=tuple(lines)))
    return replace(paper, parts=(*paper.parts, *postscript))


def _list_later_events(brief: MeetingBrief, stored: ReadersCopy, copy: Copy, words: Words) -> list[Runs]:
    now = list_results(as_recorded(brief, stored.awaited).items)
    changed = {decision for decision, result in now.items() if stored.results.get(decision, result) != result}
    lines = [line for item in brief.items for line in _describe_changes(item, changed, brief, words)]
    lines += list_refusals(brief, stored.awaited, words)
    lines += filter(None, [describe_outside_approval(brief, words)])
    sent_at = brief.sitting.minutes_sent_at
    if sent_at is not None and any(at >= sent_at for at in brief.minuted.denying.values()):
        lines += describe_disputed_attendance(brief, words)
    if brief.sitting.minutes_approved_at is None:
        recent = [entry for entry in brief.corrections if entry.id not in stored.corrections]
        answered = {entry.answers for entry in recent}
        earlier = [entry for entry in brief.corrections if entry.id in answered and entry not in recent]
        lines += corrections(replace(brief, corrections=(*earlier, *recent)), words)
    days = dict.fromkeys(words.date(datetime.fromisoformat(at), brief.meeting.zone) for at in copy.erased_at)
    lines += [words.say("stored-minutes-erased", day=day) for day in days]
    lines += [words.say("minutes-file-erased")] if brief.file is not None and brief.file.is_erased else []
    return [runs(line, words) for line in lines]


def _describe_changes(item: ItemBrief, changed: set[str], brief: MeetingBrief, words: Words) -> Iterator[str]:
    for put in item.put:
        if put.decision.id in changed and put.outcome is not None:
            state = describe_standing(put, words)
            yield words.say("colon", label=put.decision.ref, said=state)
    if item.about is not None and item.about.id in changed and item.answer is not None:
        yield words.say("colon", label=item.about.ref, said=_describe_ratification(item, brief, words))


def _describe_ratification(item: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    dispute = item.dispute
    if dispute is not None and dispute.fallen == brief.meeting.id:
        return denied(dispute, brief.terms, words)
    if dispute is not None and dispute.overtaken:
        return describe_successor(dispute, words)
    if dispute is not None and not dispute.stands:
        return words.say("minutes-disputed", way=way_out(dispute, words))
    return words.say("stored-minutes-stands")
