"""Render minutes for storage, mark the stored draft as approved, and present what is stored.

Stored text is never rendered again: what has happened since is added beneath it. Services cannot import views, so they
are given an instance of `MinutesRenderer`.
"""

import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from itertools import groupby, pairwise

from bot.documents.model import Bullets, Heading, Para
from bot.documents.model.kept import said_in
from bot.documents.model.paper import Paper, Part, Runs, find_section, map_runs, substitute
from bot.rules.facts.findings import Finding
from bot.services.briefs.editions import EditionBrief, as_recorded, list_awaited
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.stored_minutes import ReadersCopy, list_results
from bot.services.minutes.stored import NATURE_PLACEHOLDER, Copy, Source
from bot.text import Words, clean, words
from bot.text import words as get_words
from bot.views.decisions.status import denied, describe_successor, minute_dispute
from bot.views.meetings.items import cite_item
from bot.views.papers import minutes, original_minutes
from bot.views.papers.layout import add_verification_code, by_name, corrections, paper_of, runs
from bot.views.papers.minute_attendance import describe_disputed_attendance
from bot.views.papers.minute_parts import describe_outside_approval
from bot.views.papers.minute_results import describe_standing
from bot.views.papers.minutes import add_awaited, build_note, list_refusals, quote_record
from storage.facts import Checkpoint, MinutesState

_QUOTED_NATURE = re.compile(f"(“?){NATURE_PLACEHOLDER.pattern}(”?)")


def get_words_of(paper: Paper) -> Words:
    """Return the translator for the language that a document is written in."""
    return get_words(paper.lang.partition("-")[0])


def mark_approved(paper: Paper, brief: MeetingBrief, checkpoint: Checkpoint | None) -> Paper:
    """Return the draft minutes marked as approved, with the approval date and a verification code.

    The draft may use an earlier layout or wording, so its parts are recognised by their `look`.
    """
    paper, approval = _date_approval(_drop_invitation(paper), brief)
    # Each part of the minutes has its own lines to sign on.
    groups = groupby(paper.parts, key=_is_signature)
    parts = [part for is_signature, group in groups for part in ([approval, *group] if is_signature else group)]
    return add_verification_code(replace(paper, parts=tuple(parts)), checkpoint, get_words_of(paper))


def _drop_invitation(paper: Paper) -> Paper:
    """Drop a draft's invitation to request corrections, and keep any line in the other language."""
    lead, *rest = paper.parts
    if not (isinstance(lead, Para) and lead.look == "lead"):
        return paper
    kept = tuple(run for run in lead.runs if run.lang)
    return replace(paper, parts=(replace(lead, runs=kept), *rest) if kept else tuple(rest))


def change_approval_date(paper: Paper, brief: MeetingBrief) -> Paper:
    """Return approved minutes with the date of the approval that now stands, and otherwise as they were."""
    return _replace_approval(*_date_approval(paper, brief))


def _replace_approval(paper: Paper, approval: Para) -> Paper:
    words, pairs = get_words_of(paper), list(enumerate(pairwise(paper.parts)))
    places = {at for at, (part, following) in pairs if _is_signature(following) and not _is_signature(part)}
    if not places:  # Approved minutes in the first layout have no lines to sign on.
        places = {at + 1 for at, (part, _) in pairs if _is_heading(part, "paper-approval", words)}
    return replace(paper, parts=tuple(approval if at in places else part for at, part in enumerate(paper.parts)))


def _date_approval(paper: Paper, brief: MeetingBrief) -> tuple[Paper, Para]:
    """Return the paper with the date of approval in its status, and the sentence that goes above a signature."""
    words, approved_at = get_words_of(paper), brief.sitting.approval_dated_at or brief.now
    day = words.date(approved_at, brief.meeting.zone)
    approval = Para(runs=runs(words.say("paper-approved-on", day=day), words))
    return replace(_replace_status(paper, words.say("paper-status-approved", day=day)), at=approved_at), approval


def _replace_status(paper: Paper, status: str) -> Paper:
    _, separator, which_parts = paper.status.partition(" · ")
    return replace(paper, status=f"{status}{separator}{which_parts}")


def _is_signature(part: Part) -> bool:
    return isinstance(part, Para) and part.look == "signature"


def copy_corrections(paper: Paper, source: Paper) -> Paper:
    """Return `paper` with the list of corrections from `source`, a later rendering of the same minutes."""
    start = _find_corrections(source)
    if start is None:
        return _remove_corrections(paper)
    section, following = source.parts[start : start + 2], source.parts[start + 2]
    if (old := _find_corrections(paper)) is not None:
        return replace(paper, parts=(*paper.parts[:old], *section, *paper.parts[old + 2 :]))
    if find_section(following) is None:  # It is the approval of Part II.
        at = max((index for index, part in enumerate(paper.parts) if part == following), default=len(paper.parts))
    else:
        closing = (index for index, part in enumerate(paper.parts) if find_section(part) in ("next", "approval"))
        at = next(closing, len(paper.parts))
    return replace(paper, parts=(*paper.parts[:at], *section, *paper.parts[at:]))


def _remove_corrections(paper: Paper) -> Paper:
    start = _find_corrections(paper)
    if start is None:
        return paper
    *before, last = paper.parts[:start]
    after = paper.parts[start + 2 :]
    if isinstance(last, Para) and after and _is_heading(after[0], "paper-approval", get_words_of(paper)):
        last = replace(last, keep_with_next=True)  # The lines to sign on never have a page to themselves.
    return replace(paper, parts=(*before, last, *after))


def _find_corrections(paper: Paper) -> int | None:
    """Return the index of the corrections heading, if any. The list of corrections is the next part.

    In Part II it is a subheading, as an item's title is, so there it must come just before the approval.
    """
    words, parts = get_words_of(paper), paper.parts
    for at, (heading, following) in enumerate(pairwise(parts)):
        if not (_is_heading(heading, "paper-corrections", words) and isinstance(following, Bullets)):
            continue
        is_last = any(_is_heading(part, "paper-approval", words) for part in parts[at + 2 : at + 3])
        if is_last or (isinstance(heading, Heading) and heading.level == 1):
            return at
    return None


def _is_heading(part: Part, key: str, words: Words) -> bool:
    return isinstance(part, Heading) and part.runs == runs(words.say(key), words)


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
    elif brief.sitting.approved_outside_at is not None:
        paper = _drop_invitation(paper)
    paper = _add_approval_note(add_awaited(paper, brief, stored.awaited, words), brief, stored, words)
    return _add_postscript(paper, _list_later_events(brief, stored, copy, by_name(brief, words)), words)


def _add_approval_note(paper: Paper, brief: MeetingBrief, stored: ReadersCopy, words: Words) -> Paper:
    """Say at once if an approval had no quorum, or was of another text. The stored text may give a void one's date."""
    sitting = brief.sitting
    if sitting.needs_new_approval:
        note = words.say("stored-minutes-inquorate")
    elif outside := describe_outside_approval(brief, words):
        note = outside
    elif (again := stored.approved_again_by) is not None:
        note = words.say("stored-minutes-inquorate.approved", day=words.date(again.held_at, again.zone))
    else:
        return paper
    if sitting.minutes is MinutesState.APPROVED and not sitting.has_approved_text:
        status = words.say("stored-minutes-not-approved")
        paper = _replace_approval(_replace_status(paper, status), Para(runs=runs(f"{status}.", words)))
    return replace(paper, parts=(Para(runs=runs(note, words), look="note"), *paper.parts))


def _fill_natures(copy: Copy) -> Paper:
    def get_nature(match: re.Match[str]) -> str:
        opening, number, closing = match.groups()
        if (nature := copy.natures.get(number)) is None:
            return copy.withheld
        return f"{opening}{' '.join(clean(nature.words).split()).removesuffix('.')}{closing}"

    return map_runs(copy.unpack(), lambda text: substitute(text, _QUOTED_NATURE, get_nature))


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
    text = said_in(copy.unpack()) if changed else ""
    lines = [line for item in brief.items for line in _describe_changes(item, changed, text, brief, words)]
    lines += list_refusals(brief, stored.awaited, words)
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


def _describe_changes(
    item: ItemBrief, changed: set[str], text: str, brief: MeetingBrief, words: Words
) -> Iterator[str]:
    """Name each decision by its reference, and by its place too if the stored `text` has no such reference."""

    def cite(ref: str, number: int) -> str:
        if re.search(rf"{re.escape(ref)}\b", text) or item.item.id not in brief.labels:
            return ref
        key = "stored-minutes-item.motion" if number and len(item.put) > 1 else "stored-minutes-item"
        return words.say(key, item=cite_item(item.item.id, brief, words), number=number, ref=ref)

    for number, put in enumerate(item.put, 1):
        if put.decision.id in changed and put.outcome is not None:
            state = describe_standing(put, words)
            yield words.say("colon", label=cite(put.decision.ref, number), said=state)
    if item.about is not None and item.about.id in changed and item.answer is not None:
        yield words.say("colon", label=cite(item.about.ref, 0), said=_describe_ratification(item, brief, words))


def _describe_ratification(item: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    dispute = item.dispute
    if dispute is not None and dispute.fallen == brief.meeting.id:
        return denied(dispute, brief.terms, words)
    if dispute is not None and dispute.overtaken:
        return describe_successor(dispute, words)
    if dispute is not None and not dispute.stands:
        return minute_dispute(dispute, words)
    return words.say("stored-minutes-stands")


class MinutesRenderer:
    def render_draft(self, edition: EditionBrief, language: str) -> Paper:
        return minutes.minutes(edition.brief, words(language))

    def render_note(self, edition: EditionBrief, language: str, sha256: str) -> Paper:
        return build_note(edition.brief, sha256, words(language))

    def has_same_record(self, note: Paper, other: Paper) -> bool:
        return quote_record(note) == quote_record(other)

    def update_corrections(self, paper: Paper, edition: EditionBrief, language: str) -> Paper:
        return copy_corrections(paper, self.render_draft(edition, language))

    def render_in_first_layout(self, edition: EditionBrief, language: str) -> Paper:
        return original_minutes.minutes(edition.brief, words(language).as_released())

    def mark_approved(self, paper: Paper, brief: MeetingBrief, checkpoint: Checkpoint | None) -> Paper:
        return mark_approved(paper, brief, checkpoint)

    def change_approval_date(self, paper: Paper, brief: MeetingBrief) -> Paper:
        return change_approval_date(paper, brief)

    def mark_as_earlier(self, paper: Paper, source: Source, *, is_confidential: bool) -> Paper:
        """Add a note that says where the text of older stored minutes came from.

        The first layout has no Part II, so the whole of a confidential copy is marked.
        """
        wording = get_words_of(paper)
        note = Para(runs=runs(wording.say(f"stored-minutes-{source}"), wording), look="lead")
        marking = wording.say("stored-minutes-confidential") if is_confidential else ""
        return replace(paper, parts=(note, *paper.parts), marking=marking)

    def describe_withheld(self, language: str) -> str:
        return words(language).say("minute-details-withheld")
