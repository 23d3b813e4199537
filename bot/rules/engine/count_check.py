"""Check whether a count without names can be recorded."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.decision.entitled import set_aside_lost_votes
from bot.rules.engine.decide import MAX_MISSING_ANSWERS, enumerate_answers, enumerate_rulings, judge_votes
from bot.rules.facts.findings import Finding, Result, Waiting

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.rules.facts.record import Record, UnnamedCount
    from bot.rules.terms.parts import Terms


def check_count(terms: Terms, record: Record, count: UnnamedCount) -> Finding | None:
    """Return why this count cannot decide the record, or None if it can. It replaces any count that the record has.

    A result may wait for a ruling or a member's answer only if no answer would then make it depend on names. It may
    not wait for someone who gave a proxy to say whether they came, because a vote in their name would settle that.
    """
    record = replace(record, unnamed=count, entry=None)
    outcome = judge_votes(terms, record)
    awaited = next((wait for wait in (Waiting.RULING, Waiting.MEMBER) if wait in outcome.waiting_for), None)
    if awaited is None:
        return outcome.count_problem
    scenarios = (set_aside_lost_votes(record, scenario) for scenario in enumerate_answers(terms, record))
    needs_names = (awaited is Waiting.MEMBER and bool(record.unsure)) or any(
        tried >= 1 << MAX_MISSING_ANSWERS or judge_votes(terms, scenario).is_void
        for tried, scenario in enumerate(scenarios)
    )
    return Finding(code="names-needed", met=False, facts={"why": awaited.value}) if needs_names else None


def has_head_count(terms: Terms, outcome: Outcome) -> bool:
    """Return whether a count without names gave figures for people, although it is organisations that vote.

    It does when the organisations' figures depend on who voted. The outcome then has no base.
    """
    has_figures = outcome.present is not None and outcome.result is not Result.INQUORATE
    return terms.ballots.unit == "organisation" and has_figures and outcome.base is None


def judge_count(terms: Terms, record: Record, count: UnnamedCount) -> Outcome:
    """Return what a count would decide. Anyone who awaits a ruling may vote so far."""
    return judge_votes(terms, next(enumerate_rulings(terms, replace(record, unnamed=count, entry=None))))


def could_missing_hands_matter(terms: Terms, record: Record, count: UnnamedCount, missing: int) -> bool:
    """Return whether the result would differ if `missing` more hands were all for, all against or all abstaining.

    Anyone who awaits a ruling may vote so far.
    """
    record = next(enumerate_rulings(terms, replace(record, entry=None)))
    counts = (
        count,
        replace(count, votes_for=count.votes_for + missing),
        replace(count, votes_against=count.votes_against + missing),
        replace(count, abstentions=count.abstentions + missing),
    )
    outcomes = (judge_votes(terms, replace(record, unnamed=tried)) for tried in counts)
    return len({(outcome.result, Waiting.CASTING_VOTE in outcome.waiting_for) for outcome in outcomes}) > 1
