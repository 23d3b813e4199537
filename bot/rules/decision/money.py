"""A member says that a decision commits money: which class judges it since, and that this makes nothing easier."""

from __future__ import annotations

from dataclasses import replace
from functools import lru_cache

from bot.rules.conduct.actors import not_met
from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.majority import evaluate_majority
from bot.rules.facts.comparing import Count
from bot.rules.facts.findings import Fact, Finding, Outcome, Result
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.terms.parts import DecisionClass, Terms


def reclassify_as_money(terms: Terms, *, opened_as: str, judged_as: str, channel: Channel) -> DecisionClass | Finding:
    """The class that judges an open decision once a member says that it commits money, or why nothing changes.

    What was opened as agreed in the plan is judged so too: the member says that it is not in the plan.
    """
    now = terms.decision_class(judged_as)
    if now.financial and not now.ratification_only:
        facts: dict[str, Fact] = {"class": now.id}
        return Finding(code="judged-as-money", clause=now.clause, met=False, facts=facts, reading=now.reading)
    return find_money_class(terms, opened_as, channel) or not_met("no-money-class", terms.membership)


_AFTERWARDS = frozenset({"ratification", "signature", "veto"})


def find_money_class(terms: Terms, opened_as: str, channel: Channel) -> DecisionClass | None:
    """The class by which a decision is judged that was opened under another and commits money.

    Of several, the one that asks for most: nobody knows the sum. What the plan agreed is none, for that needs its line.
    None: the terms know no such class, or it was opened under one about money that is voted on.
    """
    opened = terms.decision_class(opened_as)
    if opened.financial and not opened.ratification_only:
        return None
    able = [kind for kind in terms.classes.values() if kind.financial and not kind.ratification_only]
    return max(able, key=lambda kind: _asks(terms, kind, channel), default=None)


def find_current_class(terms: Terms, own: DecisionClass) -> DecisionClass:
    """The class by which these terms judge at a meeting what was decided under another version's class.

    Where they have none of its name: of those about money, or about none, the one that asks for most; else of all.
    """
    if own.id in terms.classes:
        return terms.classes[own.id]
    voted = [kind for kind in terms.classes.values() if not kind.ratification_only] or [*terms.classes.values()]
    alike = [kind for kind in voted if kind.financial == own.financial]
    return max(alike or voted, key=lambda kind: _asks(terms, kind, Channel.MEETING))


def _asks(terms: Terms, kind: DecisionClass, channel: Channel) -> tuple[int, bool, bool]:
    """How much a class asks for: votes for when everybody votes, a signature, ratification."""
    everybody = Record(
        decision_class=kind.id,
        channel=channel,
        present=terms.seat_ids,
        ballots=tuple(Ballot(seat=seat.id, choice=Choice.FOR) for seat in terms.seats),
    )
    line = evaluate_majority(terms, kind.vote_in(channel), build_sets(terms, build_roll(terms, everybody)))
    return line.needed or 0, kind.needs_signature, kind.needs_ratification


@lru_cache(maxsize=256)
def is_at_least_as_strict(terms: Terms, money: str, own: str, channel: Channel) -> bool:
    """Whether all that the class for money carries is surely carried by the own class too: then one is enough to try.

    That is said only of plain shares of the same members, with the same quorum. Without a vote for, nothing is carried.
    """
    classes = (terms.decision_class(money), terms.decision_class(own))
    for_money, for_own = (kind.vote_in(channel).condition for kind in classes)
    if not isinstance(for_money, Count) or not isinstance(for_own, Count):
        return False
    whose = {(one.what, one.among, one.base, one.base_among) for one in (for_money, for_own)}
    apart: list[object] = [part for one in (for_money, for_own) for part in (one.measure, one.base_measure, one.groups)]
    apart += [part for kind in classes for part in (kind.quorum, kind.silence)]
    if len(whose) > 1 or any(part is not None for part in apart):
        return False
    sizes = range(len(terms.seats) + 1)
    return all(for_own.holds(n, size) or not for_money.holds(n, size) for size in sizes for n in range(1, size + 1))


def combine_outcomes(terms: Terms, record: Record, money: Outcome, own: Outcome) -> Outcome:
    """The outcome of what a member said commits money: carried where the class for money and its own both carry it.

    So nobody makes a decision easier by saying so. It waits for whatever either class asks for.
    """
    kind = terms.decision_class(record.decision_class)
    said = Finding(
        code="commits-money",
        clause=kind.clause,
        facts={"class": kind.id, "opened_as": record.opened_as},
        reading=kind.reading,
    )
    if money.result is not Result.CARRIED:
        return replace(money, findings=(said, *money.findings))
    if own.result is not Result.CARRIED:
        return replace(own, findings=(said, *own.findings))
    more = (one for one in own.findings if one.code in _AFTERWARDS and one not in money.findings)
    return replace(money, waiting_for=money.waiting_for | own.waiting_for, findings=(said, *money.findings, *more))
