"""The vote card in the channel. It is the same for everyone, and shows no vote before the rules allow it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, body_words, holder_of, strong
from bot.views.components.blocks import Block, Message, header, message, section
from bot.views.decisions import buttons
from bot.views.decisions.comments import count_comments
from bot.views.decisions.conflicts import many_recused
from bot.views.decisions.consensus import IN_THE_WAY, knows_block, steps_taken, to_answer
from bot.views.decisions.details import (
    by_when,
    closing_time,
    describe_last_wait,
    in_place_of,
    kept,
    list_early_close,
    list_extensions,
)
from bot.views.decisions.funding import paid_from
from bot.views.decisions.layout import join_facts
from bot.views.decisions.number_needed import describe_need
from bot.views.decisions.periods import is_veto
from bot.views.decisions.presence import has_everyone_voted, list_outstanding, so_far
from bot.views.decisions.rule import must
from bot.views.decisions.status import get_headline
from bot.views.decisions.tallies import ratified_how
from bot.views.decisions.titles import by_names, some
from bot.views.decisions.turnout import list_quorum_risks, render_dots
from bot.views.decisions.vote_blocks import (
    format_title,
    list_status_facts,
    name_cost_confirmer,
    name_proposer,
    render_proposal,
    summarise,
    summarise_proposal,
)
from bot.views.decisions.wording import secrecy, withdrawn
from storage.facts import InError

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief

CARD_BLOCK = "card"
"""The ID of a card's first block, which tells it from other messages about the same decision."""


def card(brief: DecisionBrief, words: Words) -> Message:
    """Render the card as it stands now: open, closed or withdrawn."""
    if brief.decision.current_state == "withdrawn":
        return _render_ended(brief, words, withdrawn(brief, words), "")
    if brief.outcome is None:
        return _render_open(brief, words)
    closed = words.say(
        "event-closed",
        date=words.past(brief.dated_at or brief.decision.closed_at or brief.decision.opened_at, brief.decision.zone),
    )
    return _render_ended(brief, words, closed, get_headline(brief, brief.outcome, words).text)


def _render_open(brief: DecisionBrief, words: Words) -> Message:
    status = words.say("closing-soon") if brief.periods.is_closing else by_when(brief, words)
    is_complete = brief.periods.is_closing or (has_everyone_voted(brief) and not brief.consenting)
    early = [] if is_complete else list_early_close(brief, words)
    lines = [line for line in (*standing(brief, words), *_list_warnings(brief, words)) if line]
    shown = list(lines)
    if not brief.needs_no_vote and not brief.periods.discussed_until:
        shown[0] = f"{strong(lines[0])}  {render_dots(brief)}".rstrip()
    blocks = [
        *_render_heading(brief, words, join_facts(strong(status), *list_status_facts(brief, words)), *early),
        *render_proposal(brief, words),
        section(*shown),
        *to_answer(brief, words),
    ]
    facts = lines if brief.decision.confidential is None else lines[:1]
    text = summarise(brief, words, status, *summarise_proposal(brief, words), *facts)
    footer = join_facts(*_list_small_print(brief, words), *list_voting_rules(brief, words), brief.decision.ref)
    return message([text], blocks, footer=footer)


def _render_ended(brief: DecisionBrief, words: Words, status: str, result: str) -> Message:
    blocks = [
        *_render_heading(brief, words, join_facts(strong(status), result)),
        *render_proposal(brief, words, "cut-here-closed"),
        *([buttons.explain(brief, words)] if result else buttons.offer_restart(brief, words)),
    ]
    text = summarise(brief, words, result or status, status if result else "", kept(brief, words))
    return message([text], blocks, footer=join_facts(*_list_small_print(brief, words), brief.decision.ref))


def _list_small_print(brief: DecisionBrief, words: Words) -> list[str]:
    return [count_comments(brief, words), name_proposer(brief, words), name_cost_confirmer(brief, words)]


def _render_heading(brief: DecisionBrief, words: Words, *status: str) -> list[Block]:
    """Render the card's header and status. A confidential title stays out of the header, which previews show."""
    title, is_open_to_all = format_title(brief, words), brief.decision.confidential is None
    heading = header(title if is_open_to_all else words.say("card-confidential-title"))
    below = "" if is_open_to_all or brief.withheld else strong(title)
    return [{**heading, "block_id": CARD_BLOCK}, section(below, *status, kept(brief, words))]


def standing(brief: DecisionBrief, words: Words) -> list[str]:
    """List the turnout, then what the proposal needs to carry and what its quorum lacks."""
    if brief.needs_no_vote:
        return [must(brief, words)]
    if brief.periods.discussed_until:
        return [words.say("details-closes", moment=closing_time(brief, words))]
    if brief.withheld:
        return [so_far(brief, words)]
    if brief.consenting:
        needs = _describe_consensus(brief, words)
    elif brief.periods.is_closing:
        needs = [describe_last_wait(brief, words)]
    elif has_everyone_voted(brief) and brief.decision.closes_at is not None:
        needs = [words.say("card-can-change" if brief.terms.ballots.may_change else "card-result-at-close")]
    else:
        needs = [describe_need(brief, words)]
    return [so_far(brief, words), *needs, *list_outstanding(brief, words), *list_quorum_risks(brief, words)]


def _describe_consensus(brief: DecisionBrief, words: Words) -> list[str]:
    kinds = [statement.kind for statement in brief.statements]
    counts = {kind: sum(raised == kind for raised in kinds) for kind in IN_THE_WAY}
    rule = words.say("card-unless-blocked" if knows_block(brief) else "card-unless-agreed")
    return [rule, *(words.say(f"card-raised-{kind}", count=count) for kind, count in counts.items() if count)]


def _list_warnings(brief: DecisionBrief, words: Words) -> list[str]:
    """List what else members must know before they vote."""
    if brief.withheld:
        return []
    lines = [*_list_interests(brief, words), many_recused(brief, words), in_place_of(brief, words)]
    lines += list_extensions(brief, words)
    left = brief.funding.left if brief.funding is not None else None
    if left is not None and (brief.amount_pence or 0) > left:
        lines += paid_from(brief.funding, brief.amount_pence, words)[:1]
    return [*lines, *list_public_votes(brief, words)]


def _list_interests(brief: DecisionBrief, words: Words) -> list[str]:
    """Say who has declared an interest, but never what it is."""
    barred = [seat for seat in brief.seats if seat.recused]
    asked_to_abstain = {conflict.declaration.seat for conflict in brief.conflicts if conflict.declaration.raised_by}
    declared = {
        conflict.declaration.seat
        for conflict in brief.conflicts
        if not conflict.declaration.raised_by and conflict.declaration.in_error is not InError.AGREED
    }
    waiting = {
        conflict.declaration.declared_by
        for conflict in brief.conflicts
        if conflict.declaration.ruling is None and all(seat.seat != conflict.declaration.seat for seat in barred)
    }
    groups = {
        "card-conflict": [by_names(brief, [person], words) for person in waiting],
        "card-recused": [
            holder_of(brief.terms, s.seat, words) for s in barred if s.seat not in asked_to_abstain - declared
        ],
        "card-asked-to-abstain": [
            holder_of(brief.terms, s.seat, words) for s in barred if s.seat in asked_to_abstain - declared
        ],
        "card-recused-sent": [holder_of(brief.terms, seat.seat, words) for seat in barred if seat.awaits_alternate],
    }
    return [
        words.say(key, who=names[0], count=len(names), **body_words(brief.terms))
        for key, names in groups.items()
        if names
    ]


def list_public_votes(brief: DecisionBrief, words: Words) -> list[str]:
    """List who has voted which way, if the rules make votes public as they are cast."""
    if brief.terms.ballots.shown != "as-cast":
        return []
    lines = []
    for choice in buttons.CHOICES:
        names = [
            by_names(brief, [seat.cast_by], words) if seat.cast_by else holder_of(brief.terms, seat.seat, words)
            for seat in brief.seats
            if seat.voted == choice
        ]
        if names:
            lines.append(words.say("colon", label=words.say(f"choice-{choice}"), said=some(names, words)))
    return lines


def list_voting_rules(brief: DecisionBrief, words: Words) -> list[str]:
    """Say who sees the votes, and warn if a vote cannot be changed."""
    if brief.needs_no_vote:
        return []
    if brief.consenting:
        return [words.say("card-consensus-open")]
    visibility = words.say(secrecy(brief))
    return [visibility] if brief.terms.ballots.may_change else [visibility, words.say("card-no-changes")]


def history(brief: DecisionBrief, words: Words) -> list[str]:
    """List the steps since the close, with dates written in full for documents."""
    lines: list[str] = steps_taken(brief, words)
    if brief.signature is not None:
        key = "card-signed" if brief.signature.signed else "card-vetoed" if is_veto(brief) else "card-not-signed"
        when = words.date(brief.signature.at, brief.decision.zone)
        lines.append(words.say(key, who=by_names(brief, [brief.signature.person], words), date=when))
    if brief.periods.unopposed:
        lines.append(words.say("card-unopposed"))
    if brief.ratification is not None and not brief.ratifying.is_unannounced:
        key = "card-ratified" if brief.ratification.ratified else "card-not-ratified"
        when = words.say(key, date=words.date(brief.ratifying.at or brief.ratification.at, brief.decision.zone))
        lines.append(f"{when} {ratified_how(brief.ratification, brief.terms, words)}".strip())
    return lines
