"""Vote details: the reader's own vote and tools, then how an open vote stands and the rules that decide it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.periods import discussion
from bot.rules.decision.quorum_of_votes import find_votes_needed
from bot.text import Words, body_words, holder_of, own_lines, strong
from bot.views.components.blocks import (
    PIECE,
    Block,
    context,
    header,
    paragraph,
    quote,
    rich,
    section,
    select_menu,
    spaced,
)
from bot.views.components.form import modal
from bot.views.decisions import buttons
from bot.views.decisions.card import list_public_votes, list_voting_rules
from bot.views.decisions.comments import render_comments
from bot.views.decisions.conflicts import list_interest_rulings, many_recused
from bot.views.decisions.consensus import concerns, deadline_words, own_lines_for, render_choices, rows
from bot.views.decisions.details import (
    by_when,
    closing_time,
    describe_last_wait,
    list_background,
    list_early_close,
    list_extensions,
    render_withheld,
)
from bot.views.decisions.presence import list_outstanding, silent
from bot.views.decisions.prospects import lacking, no_way, prospects, rulings
from bot.views.decisions.readers import by_proxy, can_change_vote, can_vote, proxy_quorum, what_you_can_do
from bot.views.decisions.register_matches import describe_matches
from bot.views.decisions.rule import describe_majority, must
from bot.views.decisions.titles import by_names, listed
from bot.views.decisions.turnout import list_quorum_risks, name_office
from bot.views.decisions.vote_blocks import format_title
from bot.views.decisions.wording import clause_of
from bot.views.votes.earlier_rulings import list_change_buttons
from bot.views.votes.further_buttons import acts

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.read_models.decision import DecisionBrief

CALLBACK_ID = "page.needed"
MAX_PROPOSAL_LENGTH = 20_000
_SUMMARISED = frozenset({"inquorate", "recusals", "many-recused", "quorum-heads", "quorum-office"})
"""Findings that the Quorum and Interests sections give in their own words."""


def render_details(brief: DecisionBrief, words: Words, *, changing: bool = False, outcome: str = "") -> Block:
    """Render the modal. `changing` shows the vote buttons to someone who has voted, and `outcome` goes first."""
    words = words.in_currency(brief.terms.currency)
    words, title, close = words.naming(brief.held), words.say("title-vote-details"), words.say("close-page")
    if brief.withheld:
        withheld = render_withheld(brief, by_when(brief, words), words)
        return modal(CALLBACK_ID, title, [*withheld, *acts(brief, words)], close=close, about=brief.decision.id)
    labelled = {
        "details-consensus": [*deadline_words(brief, words), *concerns(brief, words)] if brief.consenting else [],
        "details-majority-label": _describe_majority(brief, words),
        "details-quorum": _describe_quorum(brief, words),
        "details-votes": list_public_votes(brief, words),
        "details-yet-to-respond" if brief.consenting else "details-yet-to-vote": _list_waiting(brief, words),
        "result-declared": _list_interests(brief, words),
        "document-acting": _list_cover(brief, words),
        "details-if-carried": _describe_next_steps(brief, words),
        "rule-voting": _list_unusual_rules(brief, words),
    }
    controls = {"result-declared": _offer_ruling_change(brief, words)}
    matches = describe_matches(brief.reader.register_matches, words) if brief.reader else ""
    blocks = [
        header(format_title(brief, words)),
        *([section(strong(outcome))] if outcome else []),
        *_render_own_vote(brief, words, changing=changing),
        *acts(brief, words),
        *([section(matches)] if matches else []),
        *(
            section(strong(words.say(key)), *listed(lines, words), accessory=controls.get(key))
            for key, lines in labelled.items()
            if any(lines)
        ),
        *(block for label, text in rows(brief, words) for block in _render_long(label, text.split("\n"))),
        *_render_long(words.say("details-background"), list_background(brief, words)),
        *_render_proposal(brief, words),
        *buttons.offer_papers(brief, words),
        *render_comments(brief, words),
        context(brief.decision.ref),
    ]
    return modal(CALLBACK_ID, title, blocks, close=close, about=brief.decision.id)


def _render_own_vote(brief: DecisionBrief, words: Words, *, changing: bool) -> list[Block]:
    if brief.needs_no_vote:
        plan = section(strong(by_when(brief, words)), must(brief, words))
        return [plan, *(render_choices(brief, words) if can_vote(brief) else [])]
    lines = what_you_can_do(brief, words)
    if brief.reader is not None and brief.reader.my_ballot is not None:
        seats = [brief.reader.voted_for] if brief.reader.voted_for else brief.reader.seats[:1]
        lines += [line for seat in seats for line in own_lines_for(brief, seat, words)]
    if brief.periods.discussed_until:
        rule = discussion(brief.terms, brief.terms.classes[brief.decision.decision_class], brief.decision.channel)
        lines.append(by_when(brief, words) + words.cited(rule.clause if rule else ""))
    at_meeting = "card-being-recorded" if brief.is_being_recorded else "card-members-present"
    closes = (
        "card-urgent-closes"
        if brief.periods.is_urgent
        else "details-closes"
        if brief.decision.closes_at
        else at_meeting
    )
    deadline = [words.say(closes, moment=closing_time(brief, words)), *list_early_close(brief, words)]
    first, *rest = [*lines, *([describe_last_wait(brief, words)] if brief.periods.is_closing else deadline)]
    if can_vote(brief) or (changing and can_change_vote(brief)):
        return [section(strong(first), *rest), *render_choices(brief, words)]
    return [section(strong(first), *rest, accessory=buttons.change(brief, words) if can_change_vote(brief) else None)]


def _describe_majority(brief: DecisionBrief, words: Words) -> list[str]:
    rule = describe_majority(brief, words)
    if brief.needs_no_vote or brief.consenting:
        return [words.say("details-if-vote"), rule]
    return [rule, *prospects(brief, words)]


def _describe_quorum(brief: DecisionBrief, words: Words) -> list[str]:
    outlook = brief.outlook
    if brief.needs_no_vote or outlook is None:
        return []
    findings = [finding for finding in outlook.findings if finding.code in {"quorum-heads", "quorum-office"}]
    lines = []
    if outlook.quorum is not None:
        offices = [str(finding.facts["office"]) for finding in findings if finding.met and "office" in finding.facts]
        names = words.listing(name_office(brief, office, words) for office in dict.fromkeys(offices))
        stage = "meeting" if brief.room is not None else "consensus" if brief.consenting else "vote"
        count = words.say("details-quorum-count", count=outlook.present, stage=stage)
        if any(seat.proxied for seat in brief.seats) and proxy_quorum(brief) == "proxy-not-in-quorum":
            count = count if stage == "meeting" else words.say("details-quorum-in-person", count=count)
        deciding = [finding for finding in findings if finding.facts.get("needed") == outlook.quorum]
        facts = {
            "count": words.say("rule-including", rule=count, who=names) if offices else count,
            "needed": outlook.quorum,
            "cited": words.cited(next((finding.clause for finding in reversed(deciding)), "")),
        }
        if outlook.quorate is not None or find_votes_needed(outlook.findings) is None:
            lines.append(words.say("details-quorum-met" if outlook.quorate else "details-quorum-not-met", **facts))
    elif outlook.quorate is False:
        lines.append(words.say("card-quorum-other"))
    other_rules = [
        words.finding(finding, brief.terms) for finding in outlook.findings if finding.code not in _SUMMARISED
    ]
    officers = list_quorum_risks(brief, words, offices_only=True)
    return [*lines, *officers, *other_rules, *lacking(brief, words), no_way(brief, words)]


def _list_waiting(brief: DecisionBrief, words: Words) -> list[str]:
    """Name the person who is to cast each outstanding vote, whether the member or their deputy, then the proxies."""
    there, waiting = brief.room.there if brief.room else {}, silent(brief)
    covered = by_proxy(brief) if brief.room is None and not brief.consenting else frozenset()
    uncast = [holder_of(brief.terms, s.seat, words) for s in waiting if s.seat in covered]
    people = (there.get(s.seat) or s.voter for s in waiting if s.seat not in covered)
    names = listed([by_names(brief, [person], words) for person in people], words)
    proxies = [words.say("card-proxies-outstanding", seats=words.listing(uncast))] if uncast else []
    return [", ".join(names), *proxies, *list_outstanding(brief, words)]


def _list_interests(brief: DecisionBrief, words: Words) -> list[str]:
    return [*list_interest_rulings(brief, words), *rulings(brief, words), many_recused(brief, words)]


def _offer_ruling_change(brief: DecisionBrief, words: Words) -> Block | None:
    changeable = brief.reader.rulings_to_change if brief.reader else ()
    names = {
        row.declaration.id: by_names(brief, [row.declaration.declared_by], words)
        for row in brief.conflicts
        if row.declaration.id in changeable
    }
    choices = list_change_buttons(names, words)
    return select_menu(words.say("title-change-ruling"), *choices) if len(choices) > 1 else next(iter(choices), None)


def _list_cover(brief: DecisionBrief, words: Words) -> list[str]:
    """List the deputies, and the proxies for members who have not voted themselves."""
    unused = by_proxy(brief) - {seat.seat for seat in brief.seats if seat.answered}
    proxies = [proxy for proxy in brief.proxies if proxy.state == "accepted" and proxy.grantor in unused]
    deputised = (seat for seat in brief.seats if seat.alternate)
    cover = [
        ("details-deputy-over-limit" if s.over_limit else "details-deputy", s.alternate or "", s.seat)
        for s in deputised
    ]
    cover += [("details-proxy", proxy.holder_person, proxy.grantor) for proxy in proxies if proxy.holder_person]
    own_words = body_words(brief.terms)
    lines = [
        words.say(key, who=by_names(brief, [person], words), seat=holder_of(brief.terms, seat, words), **own_words)
        for key, person, seat in cover
    ]
    return [*lines, words.say(proxy_quorum(brief))] if proxies else lines


def _describe_next_steps(brief: DecisionBrief, words: Words) -> list[str]:
    required = {
        "signature": brief.needs_signature,
        "ratification": brief.terms.channels[brief.decision.channel].needs_ratification,
    }
    steps = [step for step, is_required in required.items() if is_required]
    if not steps:
        return []
    clauses = list(dict.fromkeys(filter(None, (clause_of(brief, step) for step in steps))))
    cited = words.say("details-clauses", clauses=", ".join(clauses)) if clauses[1:] else words.cited("".join(clauses))
    return [words.say("details-needs", steps="both" if steps[1:] else steps[0], cited=cited)]


def _list_unusual_rules(brief: DecisionBrief, words: Words) -> list[str]:
    ballots = brief.terms.ballots
    is_usual = ballots.may_change and ballots.shown == "after-the-close"
    return [*([] if is_usual else list_voting_rules(brief, words)), *list_extensions(brief, words)]


def _render_long(label: str, lines: Sequence[str]) -> list[Block]:
    """Render lines that contain user text or links as rich text, because a section would cut or flatten them."""
    return [section(strong(label)), rich(*map(paragraph, spaced(lines)))] if lines else []


def _render_proposal(brief: DecisionBrief, words: Words) -> list[Block]:
    text = own_lines(brief.decision.text, MAX_PROPOSAL_LENGTH)
    pieces = [rich(quote(text[start : start + PIECE])) for start in range(0, len(text), PIECE)]
    return [section(strong(words.say("details-proposal"))), *pieces] if pieces else []
