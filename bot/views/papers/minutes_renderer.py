"""Render minutes for storage. Services cannot import views, so they are given an instance of `MinutesRenderer`."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.papers import Para
from bot.text import words
from bot.views.papers import first_minutes, minutes
from bot.views.papers.approval import copy_corrections, get_words_of, mark_approved
from bot.views.papers.minutes_note import build_note, quote_record
from bot.views.papers.runs import runs

if TYPE_CHECKING:
    from bot.papers import Paper
    from bot.services.minutes.stored import Source
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.read_models.minutes_editions import EditionBrief
    from storage.facts import Checkpoint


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
        return first_minutes.minutes(edition.brief, words(language).as_released())

    def mark_approved(self, paper: Paper, brief: MeetingBrief, checkpoint: Checkpoint | None) -> Paper:
        return mark_approved(paper, brief, checkpoint)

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
