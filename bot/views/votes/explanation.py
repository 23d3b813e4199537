"""Pages to read over the conversation: what is still needed, why it ended so, a receipt, a refusal."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, holder_of, own_lines, width
from bot.views.components.blocks import PIECE, Block, bullets, header, paragraph, quote, rich
from bot.views.components.clauses import clauses
from bot.views.components.form import modal
from bot.views.decisions.card import history
from bot.views.decisions.details import proposal
from bot.views.decisions.hindrances import ending
from bot.views.decisions.result import parts, readings
from bot.views.decisions.same_matter import describe_denied_links
from bot.views.decisions.titles import heading, listed
from bot.views.decisions.wording import running, when_closed, withdrawn
from bot.views.votes.further_buttons import acts_after
from bot.views.votes.vote_details import render_details

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief

MAX_TEXT = 20_000
SAID_ALREADY = frozenset({"inquorate", "recusals", "quorum-office"})
"""What the page says in a section of its own, and for the time being."""


def needed(brief: DecisionBrief, words: Words) -> Block:
    """Render Details while the vote is open, and how it was decided afterwards."""
    return render_details(brief, words) if running(brief) else explanation(brief, words)


def explanation(brief: DecisionBrief, words: Words) -> Block:
    """Why it ended as it did, clause by clause; while it is open, what is still needed."""
    outcome = brief.outcome
    if outcome is None and running(brief):
        return render_details(brief, words)
    words = words.naming(brief.held)
    blocks = [header(heading(brief, words))]
    if outcome is None:
        blocks.append(rich(paragraph(withdrawn(brief, words))))
    else:
        blocks.append(rich(paragraph(f"{ending(brief, outcome, words)}.", bold=True)))
        blocks += [rich(paragraph(line)) for line in describe_denied_links(brief, words)]
        blocks += _told(words, "explained-since", [*history(brief, words), *_ratified_by(brief, words)])
        blocks += parts(brief, outcome, words)
        blocks += _told(words, "explained-clauses", clauses(brief, outcome, words))
        blocks += _told(words, "explained-readings", readings(brief, outcome, words))
    blocks.append(proposal(brief, words, "cut-below"))
    if width(brief.text) > PIECE:
        blocks += whole_text(brief, words)
    if brief.closed_at:
        blocks.append(rich(paragraph(when_closed(brief, words))))
    blocks += acts_after(brief, words)
    rest = words.say("cut-list")
    close = words.say("close-page")
    return modal("page.explanation", words.say("title-explanation"), blocks, close=close, about=brief.id, rest=rest)


def _ratified_by(brief: DecisionBrief, words: Words) -> list[str]:
    """Who was at the meeting that ratified it, or refused to, where the record says so."""
    if brief.ratification is None or brief.ratification.vote is None:
        return []
    there = words.listing(holder_of(brief.terms, seat, words) for seat in brief.ratification.vote.counted)
    return [words.say("ratified-seats", seats=there)]


def whole_text(brief: DecisionBrief, words: Words) -> list[Block]:
    """The words to be decided, in full, in pieces that fit."""
    text = own_lines(brief.text, MAX_TEXT)
    pieces = [text[at : at + PIECE] for at in range(0, len(text), PIECE)]
    return [rich(paragraph(words.say("whole-text"), bold=True)), *(rich(quote(piece)) for piece in pieces)]


def _told(words: Words, key: str, lines: list[str]) -> list[Block]:
    return [rich(paragraph(words.say(key), bold=True), bullets(listed(lines, words)))] if lines else []
