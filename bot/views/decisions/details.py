"""Sentences about a decision apart from its votes: its deadline, proposal and background."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.rules.parsing.links import PAPERS_LIMIT
from bot.text import Words, linked, own, own_lines, strong
from bot.views.components.blocks import Block, context, section
from bot.views.decisions.consulted import consulted
from bot.views.decisions.funding import paid_from
from bot.views.decisions.periods import discussed
from bot.views.decisions.titles import by_names
from bot.views.decisions.wording import reason_kept, until

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief


def list_background(brief: DecisionBrief, words: Words) -> list[str]:
    """List what was submitted with the proposal, such as its papers, its budget and who was consulted."""
    words = words.in_currency(brief.terms.currency)
    lines = [
        kept(brief, words),
        *(words.say("details-earlier-title", title=own(title, 150)) for title in brief.decision.titles[:-1]),
        in_place_of(brief, words),
        falls_under(brief, words) if brief.decision.plan_line else "",
        consulted(brief, words),
        to_read(brief, words),
        *paid_from(brief.funding, brief.amount_pence, words),
        words.say("card-reason", reason=own(brief.decision.reason, 500)) if brief.decision.reason else "",
    ]
    return [line for line in lines if line]


def to_read(brief: DecisionBrief, words: Words) -> str:
    """List the decision's supporting papers, one per line and with clickable links. Return "" if it has none."""
    return (
        words.say("item-papers", papers=linked(own_lines(brief.decision.papers, PAPERS_LIMIT)))
        if brief.decision.papers
        else ""
    )


def kept(brief: DecisionBrief, words: Words) -> str:
    """Return the notice that a decision is confidential, with the reason, or "" if it is not."""
    if brief.decision.confidential is None:
        return ""
    key = "card-withheld" if brief.withheld else "card-confidential"
    return words.say(key, reason=reason_kept(brief.decision.confidential))


def render_withheld(brief: DecisionBrief, status: str, words: Words) -> list[Block]:
    """Render all that an outsider may know of a confidential decision: its status, the reason and the reference."""
    return [
        section(strong(own(brief.decision.title))),
        section(status, kept(brief, words)),
        context(brief.decision.ref),
    ]


def falls_under(brief: DecisionBrief, words: Words) -> str:
    """Name the plan line or instruction that covers the decision's spending."""
    planned = brief.terms.classes[brief.decision.decision_class].needs_plan_line
    return words.say("card-plan" if planned else "card-falls-under", plan=own(brief.decision.plan_line, 500))


def in_place_of(brief: DecisionBrief, words: Words) -> str:
    """Say which earlier decision this one reopens and how that one is affected, or return "" if none."""
    earlier = brief.in_place_of
    if earlier is None or brief.decision.current_state == "withdrawn":
        return ""
    if brief.decision.rescinds:
        outcome = brief.outcome
        key = "card-rescinds" if earlier.halted else "card-did-not-rescind"
        if outcome is None or (outcome.waiting_for and earlier.in_force):
            key = "card-would-rescind"
        elif outcome.result is not Result.CARRIED:
            key = "card-did-not-rescind"
        return words.say(key, ref=earlier.ref, title=own(earlier.title, 150))
    key = "card-ends-dispute" if earlier.disputed else "card-again"
    line = words.say(key, ref=earlier.ref, title=own(earlier.title, 150))
    if earlier.others:
        line = f"{line} {words.say('card-again-others', refs=words.listing(earlier.others))}"
    if earlier.committed:
        line = f"{line} {words.say('card-again-committed')}"
    if earlier.in_force:
        is_over = brief.outcome is not None and not brief.outcome.waiting_for
        return f"{line} {words.say('card-again-unchanged' if is_over else 'card-again-in-force')}"
    is_decided = brief.outcome is not None and brief.outcome.result in (Result.CARRIED, Result.NOT_RATIFIED)
    return f"{line} {words.say('card-again-ended' if is_decided else 'card-again-halted')}" if earlier.halted else line


def name_replaced(brief: DecisionBrief, words: Words) -> str:
    """Say which decisions a carried one has replaced, so that its cost does not read as extra money."""
    earlier, is_carried = brief.in_place_of, brief.outcome is not None and brief.outcome.result is Result.CARRIED
    if earlier is None or not earlier.halted or not is_carried or brief.decision.rescinds or brief.withheld:
        return ""
    key = "signature-replaces" if brief.amount_pence else "result-replaces"
    return words.say(key, ref=words.listing([earlier.ref, *earlier.others]))


def warn_of_replacing(brief: DecisionBrief, words: Words) -> str:
    """Tell a voter which decision this one would end, or return "" if it would end none."""
    earlier = brief.in_place_of
    is_at_stake = earlier is not None and (earlier.in_force or earlier.halted)
    return in_place_of(brief, words) if is_at_stake and not brief.withheld else ""


def by_when(brief: DecisionBrief, words: Words, *, live: bool = False) -> str:
    """Say what to do and by when. With `live`, Slack writes a near deadline as "today" or "tomorrow"."""
    moment = closing_time(brief, words, live=live)
    if brief.needs_no_vote:
        return words.say("card-urgent-call-vote" if brief.periods.is_urgent else "card-call-vote-by", moment=moment)
    if brief.periods.discussed_until:
        return discussed(brief, words)
    if brief.is_being_recorded:
        return words.say("card-being-recorded")
    if brief.decision.closes_at is None:
        return words.say("card-respond-now" if brief.consenting else "task-vote-now")
    if brief.periods.is_urgent:
        return words.say("card-urgent-consent" if brief.consenting else "card-urgent-vote", moment=moment)
    return words.say("card-answer-by-text" if brief.consenting else "told-appointed-vote", moment=moment)


def get_wait_minutes(brief: DecisionBrief) -> int:
    """Return how long the vote stays open after everyone has voted, if it closes early."""
    rule = brief.terms.channels[brief.decision.channel].early_close
    return rule.wait_minutes if rule else 0


def list_early_close(brief: DecisionBrief, words: Words) -> list[str]:
    """Say that the vote can close before its deadline, if it can. This doesn't change as others vote."""
    is_shown = brief.periods.closes_early and not brief.periods.discussed_until
    return [words.say("closes-when-all-agree" if brief.consenting else "closes-when-all-vote")] if is_shown else []


def describe_last_wait(brief: DecisionBrief, words: Words) -> str:
    """Say when a vote closes now that everyone has voted. A time would show when someone changed their vote."""
    return words.say("closing-after-wait", minutes=get_wait_minutes(brief))


def list_extensions(brief: DecisionBrief, words: Words) -> list[str]:
    """Say who extended the deadline, and whether the terms did."""
    who = brief.periods.extended_by
    lines = [words.say("card-extended-by", who=by_names(brief, [who], words))] if who else []
    return [*lines, words.say("card-extended")] if brief.periods.extended else lines


def closing_time(brief: DecisionBrief, words: Words, *, live: bool = False) -> str:
    if brief.decision.closes_at is None:
        return until(brief, words)
    return (words.live_deadline if live else words.deadline)(brief.decision.closes_at, brief.decision.zone)
