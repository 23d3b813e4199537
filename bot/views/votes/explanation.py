"""Pages to read over the conversation: what is still needed, why it ended so, a receipt, a refusal."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, body_words, holder_of, own_lines, width
from bot.views.components.blocks import PIECE, Block, bullets, header, paragraph, quote, rich
from bot.views.components.clauses import clauses
from bot.views.components.form import modal
from bot.views.decisions.card import history
from bot.views.decisions.consensus import all_said, rows
from bot.views.decisions.details import by_when, deadline, known, proposal
from bot.views.decisions.hindrances import ending
from bot.views.decisions.presence import silent, so_far
from bot.views.decisions.prospects import lacking, prospects, rulings
from bot.views.decisions.readers import by_proxy, what_you_can_do
from bot.views.decisions.result import parts, readings, told_once
from bot.views.decisions.rule import carries, must
from bot.views.decisions.same_matter import describe_denied_links
from bot.views.decisions.titles import MAX_NAMES, by_names, heading, listed, some
from bot.views.decisions.wording import quorum_so_far, running, when_closed, withdrawn
from bot.views.votes.further_buttons import acts, acts_after

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief, SeatBrief

MAX_TEXT = 20_000
SAID_ALREADY = frozenset({"inquorate", "recusals", "quorum-office"})
"""What the page says in a section of its own, and for the time being."""


def needed(brief: DecisionBrief, words: Words) -> Block:
    """First what is still needed and by when, then what this reader can do; below them all else that is known."""
    if not running(brief):
        return explanation(brief, words)
    words = words.naming(brief.held)
    carried = by_proxy(brief)
    owing = [_called(brief, seat, words) for seat in silent(brief) if seat.seat not in carried]
    by_others = [_called(brief, seat, words) for seat in silent(brief) if seat.seat in carried]
    recused = [_recused(brief, seat, words) for seat in brief.seats if seat.recused]
    still, met = _still(brief, owing, words)
    blocks = [
        header(heading(brief, words)),
        *_told(words, "needed-still", still),
        *_told(words, "needed-met", met),
        *_told(words, "needed-you", [] if brief.needs_no_vote else what_you_can_do(brief, words)),
        *acts(brief, words),
        *_told(words, "needed-rulings", rulings(brief, words)),
        *(_told(words, "needed-silent", owing) if len(owing) > MAX_NAMES else []),
        *_told(words, "needed-recused", recused),
        *_told(words, "needed-by-proxy", by_others),
        *_told(words, "needed-said", all_said(brief, words)),
        *_told(words, "needed-known", [f"{label} {said}" for label, said in rows(brief, words)]),
        *_told(words, "needed-rule", [carries(brief, words), *_sums(brief, words), deadline(brief, words)[1]]),
        *_told(words, "needed-about", known(brief, words)),
        *whole_text(brief, words),
    ]
    return modal("page.needed", words.say("title-needed"), blocks, close=words.say("close-page"), about=brief.id)


def _still(brief: DecisionBrief, owing: list[str], words: Words) -> tuple[list[str], list[str]]:
    """What is still needed: the quorum, the votes, whose answers, until when; and apart from it what is met already."""
    if brief.needs_no_vote:
        return [must(brief, words), by_when(brief, words)], []
    outlook = brief.outlook
    quorate = outlook is None or outlook.quorate is not False
    lines = [
        (quorum_so_far(brief, words), quorate),
        *((line, False) for line in (lacking(brief, words) if outlook is not None else [])),
        (f"{must(brief, words)} {so_far(brief, words)}".strip(), outlook is not None and outlook.nothing_more_needed),
        *((line, True) for line in prospects(brief, words)),
        (words.say("needed-owing", who=some(owing, words)) if owing else words.say("needed-owing-none"), not owing),
        (by_when(brief, words), quorate and not owing),
    ]
    return [line for line, met in lines if line and not met], [line for line, met in lines if line and met]


def _called(brief: DecisionBrief, seat: SeatBrief, words: Words) -> str:
    """Whoever is to vote for a seat, by name: its member, or the alternate who has accepted or is in the room."""
    there = brief.room.there.get(seat.seat) if brief.room else None
    return by_names(brief, [there or seat.alternate or seat.person or ""], words)


def explanation(brief: DecisionBrief, words: Words) -> Block:
    """Why it ended as it did, clause by clause; while it is open, what is still needed."""
    outcome = brief.outcome
    if outcome is None and running(brief):
        return needed(brief, words)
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


def _recused(brief: DecisionBrief, seat: SeatBrief, words: Words) -> str:
    who = holder_of(brief.terms, seat.seat, words)
    if seat.awaits_alternate:
        return words.say("needed-recused-sent", seat=who, **body_words(brief.terms))
    return words.called(who)


def whole_text(brief: DecisionBrief, words: Words) -> list[Block]:
    """The words to be decided, in full, in pieces that fit."""
    text = own_lines(brief.text, MAX_TEXT)
    pieces = [text[at : at + PIECE] for at in range(0, len(text), PIECE)]
    return [rich(paragraph(words.say("whole-text"), bold=True)), *(rich(quote(piece)) for piece in pieces)]


def _told(words: Words, key: str, lines: list[str]) -> list[Block]:
    return [rich(paragraph(words.say(key), bold=True), bullets(listed(lines, words)))] if lines else []


def _sums(brief: DecisionBrief, words: Words) -> list[str]:
    """The rules as they stand now, each with its sum; they speak of heads and of what is needed, never of a choice."""
    outlook = brief.outlook
    if outlook is None or brief.needs_no_vote:
        return []
    return [
        words.finding(found, brief.terms) for found in told_once(outlook.findings) if found.code not in SAID_ALREADY
    ]
