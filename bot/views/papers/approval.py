"""Turn the stored draft of minutes into the approved copy, changing only what says that it is a draft."""

from __future__ import annotations

from dataclasses import replace
from itertools import groupby, pairwise
from typing import TYPE_CHECKING

from bot.papers import Bullets, Heading, Para
from bot.papers.paper import find_section
from bot.text import words as get_words
from bot.views.papers.runs import runs
from bot.views.papers.verification import add_verification_code

if TYPE_CHECKING:
    from bot.papers.paper import Paper, Part
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from storage.facts import Checkpoint


def get_words_of(paper: Paper) -> Words:
    """Return the translator for the language that a document is written in."""
    return get_words(paper.lang.partition("-")[0])


def mark_approved(paper: Paper, brief: MeetingBrief, checkpoint: Checkpoint | None) -> Paper:
    """Return the draft minutes marked as approved, with the approval date and a verification code.

    The draft may use an earlier layout or wording, so its parts are recognised by their `look`.
    """
    words, approved_at = get_words_of(paper), brief.sitting.approval_dated_at or brief.now
    day = words.date(approved_at, brief.meeting.zone)
    parts: list[Part] = list(paper.parts)
    if isinstance(lead := parts[0], Para) and lead.look == "lead":
        # Drop the invitation to request corrections, and keep any line in the other language.
        kept = tuple(run for run in lead.runs if run.lang)
        parts[:1] = [replace(lead, runs=kept)] if kept else []
    approval = Para(runs=runs(words.say("paper-approved-on", day=day), words))
    # Each part of the minutes has its own lines to sign on.
    groups = groupby(parts, key=lambda part: isinstance(part, Para) and part.look == "signature")
    parts = [part for is_signature, group in groups for part in ([approval, *group] if is_signature else group)]
    _, separator, which_parts = paper.status.partition(" · ")
    status = f"{words.say('paper-status-approved', day=day)}{separator}{which_parts}"
    approved = replace(paper, status=status, at=approved_at, parts=tuple(parts))
    return add_verification_code(approved, checkpoint, words)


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
