"""The line by which a document can be checked against the record."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.papers import Heading, Para
from bot.views.papers.runs import runs

if TYPE_CHECKING:
    from bot.papers import Paper
    from bot.text import Words
    from storage.facts import Checkpoint


def add_verification_code(paper: Paper, checkpoint: Checkpoint | None, words: Words) -> Paper:
    """Replace the paper's small print with the checkpoint's verification code, if there is a checkpoint."""
    if checkpoint is None:
        return paper
    facts = {"body": paper.body, "entry": words.number(checkpoint.size), "words": checkpoint.words}
    proof = Para(runs=runs(words.say("paper-proof-words", **facts), words), look="quiet")
    parts = [part for part in paper.parts if not (isinstance(part, Para) and part.look == "quiet")]
    # It closes Part I, so that Part I is complete without the marked pages that follow it.
    end = next((at for at, part in enumerate(parts) if isinstance(part, Heading) and part.marking), len(parts))
    return replace(paper, parts=(*parts[:end], proof, *parts[end:]))
