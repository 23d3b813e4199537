"""Checks before a vote closes at a meeting: outstanding votes, proxies against, and withdrawn spending flags."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.decision.franchise import find_proxies_against
from bot.rules.decision.money import find_money_class
from bot.rules.facts.findings import Fact, Finding
from bot.rules.terms.by_class import as_for
from bot.services.common.messages import notify
from bot.services.common.permissions import not_met
from bot.services.matters.interests import has_interest
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.record.owing_votes import list_outstanding_votes
from bot.services.record.roll import take_roll
from bot.services.record.rules_input import load_facts
from bot.services.record.second_person import has_personal_votes
from bot.services.record.unnamed_counts import map_count_voters
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.terms.parts import Terms
    from bot.services.people.meeting_facts import ItemQuery, MeetingFacts
    from bot.services.record.roll import MeetingRoll
    from storage.facts import Decision, MoneyWord
    from storage.transaction import Transaction

PAUSE = timedelta(minutes=2)
"""How long someone who withdrew a spending flag must wait to close the vote, so that others can raise it again."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Unheard:
    """The questions that the chair must ask before closing a vote.

    `money` is the ID of a spending flag's withdrawal.
    """

    findings: tuple[Finding, ...]
    terms: Terms
    money: str = ""
    deputies: Mapping[str, str] = field(default_factory=dict)
    """The name of each deputy who is present, by the seat in which they vote."""


def check_consensus(roll: MeetingRoll, decision_class: str = "") -> Finding | None:
    """Return a finding if a proxy prevents a consensus. With secret ballots any vote does, so that none is revealed."""
    terms = roll.meeting.terms
    if (as_for(terms, decision_class) if decision_class else terms).ballots.shown == "never":
        return Finding(code="proxy-needs-vote", met=False, reading="state") if roll.instructed_seats else None
    seats = find_proxies_against(terms, roll.to_record())
    return not_met(terms, "proxy-against", "proxies", seats=seats) if seats else None


def check_may_close(tx: Transaction, meeting: MeetingFacts, decision: Decision, person: str) -> Finding | None:
    """Return why a person can't close a vote, or None. The secretary records that the person in the chair closed it."""
    finding = unfit_at(tx, "vote-closing", meeting, person)
    if finding is not None or person == meeting.presider:
        return finding
    # No one confirms members' own votes, so someone with an interest must not choose when they stop.
    is_unchecked = has_interest(tx, decision.matter, person) and has_personal_votes(tx, decision)
    return not_met(meeting.terms, "chair-must-close", "meeting") if meeting.presider is None or is_unchecked else None


def tell_earlier_voters(tx: Transaction, house: MeetingFacts, decision: Decision) -> None:
    """Send the result to people who voted on an earlier motion under the same item and are no longer present."""
    tabled = tx.tabled(decision.id)
    motions = [
        motion.decision
        for motion in tx.tabled_at(house.meeting.id)
        if tabled is not None and motion.item == tabled.item
    ]
    voters = {ballot.cast_by for motion in motions if motion != decision.id for ballot in tx.ballots(motion)}
    voters.update(*(map_count_voters(tx, motion).values() for motion in motions if motion != decision.id))
    for person in sorted(voters.difference(house.there.values(), {tx.act.person})):
        notify(tx, "result-notice", decision, person, decision.id)


def check_outstanding_votes(tx: Transaction, meeting: MeetingFacts, decision: Decision) -> tuple[Finding, ...]:
    """Return a finding for those present who have not voted, and one for the free proxies that have not been cast."""
    terms = tx.terms_on(decision)
    outstanding = list_outstanding_votes(terms, load_facts(tx, decision))
    findings = []
    if present := tuple(seat for seat in outstanding if seat in meeting.there):
        findings.append(not_met(terms, "not-all-voted", "meeting", seats=present))
    if by_proxy := tuple(seat for seat in outstanding if seat not in meeting.there):
        findings.append(not_met(terms, "proxy-not-cast", "meeting", seats=by_proxy))
    return tuple(findings)


def not_all_voted(tx: Transaction, house: MeetingFacts, decision: Decision) -> Finding | None:
    """Return the first reason to ask about outstanding votes before closing, or None if there are none."""
    return next(iter(check_outstanding_votes(tx, house, decision)), None)


def not_heard(tx: Transaction, house: MeetingFacts, decision: Decision, *, asked: bool, money: str) -> Finding | None:
    """Return why the vote cannot close yet, or else log what the chair asked and return None.

    `asked` means that those who have not voted were asked to. `money` is the ID of the withdrawn spending flag that the
    meeting was asked about.
    """
    outstanding = not_all_voted(tx, house, decision)
    finding = just_taken_back(tx, decision) or (None if asked else outstanding) or money_taken_back(tx, decision, money)
    if finding is not None:
        return finding
    if outstanding is not None:
        seats = list_outstanding_votes(tx.terms_on(decision), load_facts(tx, decision))
        tx.log(house.body.id, "slack:vote:asked", {"seats": seats}, decision=decision.id)
    if (withdrawal := _find_withdrawal(tx, decision)) is not None:
        tx.log(house.body.id, "slack:money:asked", {"word": withdrawal.id}, decision=decision.id)
    return None


def money_taken_back(tx: Transaction, decision: Decision, known: str = "") -> Finding | None:
    """Return a finding if the spending flag was withdrawn and the meeting must be asked about it before closing.

    While one member's flag was raised, no one else could raise one. `known` is the ID of the withdrawal that everyone
    present has already been asked about.
    """
    withdrawal = _find_withdrawal(tx, decision)
    if withdrawal is None or withdrawal.id == known:
        return None
    terms = tx.terms_on(decision)
    kind = find_money_class(terms, decision.decision_class, decision.channel)
    planned = terms.decision_class(decision.decision_class).ratification_only
    clause, facts = kind.clause if kind else "", dict[str, Fact](by=withdrawal.person, planned=planned)
    return Finding(code="money-taken-back", clause=clause, met=False, facts=facts, reading="state")


def just_taken_back(tx: Transaction, decision: Decision) -> Finding | None:
    """Return a finding if the acting user withdrew the spending flag too recently to close the vote themselves."""
    withdrawal = _find_withdrawal(tx, decision)
    if withdrawal is None or withdrawal.person != tx.act.person or not timedelta() <= tx.now() - withdrawal.at < PAUSE:
        return None
    facts = {"minutes": PAUSE // timedelta(minutes=1)}
    return Finding(code="money-just-taken-back", met=False, facts=facts, reading="state")


def _find_withdrawal(tx: Transaction, decision: Decision) -> MoneyWord | None:
    """Return the latest statement about a decision's spending, if it withdraws the claim that it commits money."""
    statements = tx.money_words(decision.id) if decision.money_class else ()
    return statements[-1] if statements and not statements[-1].commits else None


def still_to_ask(tx: Transaction, query: ItemQuery) -> Unheard | None:
    """Return what the chair must ask before closing a vote. Read-only.

    Return None if there is nothing to ask, or if the reader cannot close the vote.
    """
    tabled, decision = tx.tabled(query.about), tx.decision(query.about)
    meeting = load_meeting(tx, tabled.meeting, lock=False) if tabled else None
    if meeting is None or decision is None or decision.state is not DecisionState.OPEN:
        return None
    if check_may_close(tx, meeting, decision, query.act.person) or just_taken_back(tx, decision):
        return None
    if tabled is not None and take_roll(tx, meeting, tx.item(tabled.item)).needs_hand_over:
        return None
    findings = tuple(filter(None, (*check_outstanding_votes(tx, meeting, decision), money_taken_back(tx, decision))))
    if not findings:
        return None
    withdrawal = _find_withdrawal(tx, decision)
    acting = {seat: person for seat, person in meeting.there.items() if person != meeting.holders.get(seat)}
    people = tx.people(list(acting.values()))
    deputies = {seat: people[person].name for seat, person in acting.items() if person in people}
    return Unheard(
        findings=findings, terms=tx.terms_on(decision), money=withdrawal.id if withdrawal else "", deputies=deputies
    )
