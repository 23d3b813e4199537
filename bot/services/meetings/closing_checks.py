"""Whether everybody who has a say at a meeting was heard: by their votes, by proxies against, and on money."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.decision.franchise import find_proxies_against
from bot.rules.decision.money import find_money_class
from bot.rules.facts.findings import Fact, Finding
from bot.services.common.messages import notify
from bot.services.common.permissions import not_met
from bot.services.people.at_meeting import load_meeting
from bot.services.record.owing_votes import list_outstanding_votes
from bot.services.record.roll import take_roll
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.terms.parts import Terms
    from bot.services.people.meeting_facts import ItemQuery, MeetingFacts
    from bot.services.record.roll import MeetingRoll
    from storage.facts import Decision, MoneyWord
    from storage.transaction import Transaction

PAUSE = timedelta(minutes=2)
"""Whoever took back that a decision commits money closes the vote no sooner, so that others can say it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Unheard:
    """What whoever closes a vote has to ask first, and why. `money`: the word by which it commits none after all."""

    findings: tuple[Finding, ...]
    terms: Terms
    money: str = ""
    deputies: Mapping[str, str] = field(default_factory=dict)
    """The name of each deputy who is present, by the seat in which they vote."""


def check_consensus(roll: MeetingRoll) -> Finding | None:
    """Return a finding if a proxy votes against, so that a motion cannot be agreed by consensus."""
    terms = roll.meeting.terms
    seats = find_proxies_against(terms, roll.to_record())
    return not_met(terms, "proxy-against", "proxies", seats=seats) if seats else None


def tell_earlier_voters(tx: Transaction, house: MeetingFacts, decision: Decision) -> None:
    """Whoever voted when the same item was put before, and is not there any more, hears how it ended this time."""
    tabled = tx.tabled(decision.id)
    put = [one.decision for one in tx.tabled_at(house.meeting.id) if tabled is not None and one.item == tabled.item]
    voted = {ballot.cast_by for one in put if one != decision.id for ballot in tx.ballots(one)}
    for person in sorted(voted.difference(house.there.values(), {tx.act.person})):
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
    """Why the vote is not closed yet; where whoever closes it has `asked`, also about `money`, that is logged."""
    silent = not_all_voted(tx, house, decision)
    why = just_taken_back(tx, decision) or (None if asked else silent) or money_taken_back(tx, decision, money)
    if why is not None:
        return why
    if silent is not None:
        seats = list_outstanding_votes(tx.terms_on(decision), load_facts(tx, decision))
        tx.log(house.body.id, "slack:vote:asked", {"seats": seats}, decision=decision.id)
    if (word := _taken_back(tx, decision)) is not None:
        tx.log(house.body.id, "slack:money:asked", {"word": word.id}, decision=decision.id)
    return None


def money_taken_back(tx: Transaction, decision: Decision, known: str = "") -> Finding | None:
    """Why a vote is not closed by a tap alone once it commits no money after all.

    While one member said that it does, no other could. `known`: the word about which everybody there was asked.
    """
    word = _taken_back(tx, decision)
    if word is None or word.id == known:
        return None
    terms = tx.terms_on(decision)
    kind = find_money_class(terms, decision.decision_class, decision.channel)
    planned = terms.decision_class(decision.decision_class).ratification_only
    clause, facts = kind.clause if kind else "", dict[str, Fact](by=word.person, planned=planned)
    return Finding(code="money-taken-back", clause=clause, met=False, facts=facts, reading="state")


def just_taken_back(tx: Transaction, decision: Decision) -> Finding | None:
    """Why the very person who took that back cannot close the vote in the same breath."""
    word = _taken_back(tx, decision)
    if word is None or word.person != tx.act.person or not timedelta() <= tx.now() - word.at < PAUSE:
        return None
    facts = {"minutes": PAUSE // timedelta(minutes=1)}
    return Finding(code="money-just-taken-back", met=False, facts=facts, reading="state")


def _taken_back(tx: Transaction, decision: Decision) -> MoneyWord | None:
    """The last word on its money, where that is that it commits none after all."""
    words = tx.money_words(decision.id) if decision.money_class else ()
    return words[-1] if words and not words[-1].commits else None


def still_to_ask(tx: Transaction, query: ItemQuery) -> Unheard | None:
    """What is to be asked by whoever is about to close the vote; None too where it cannot be closed. Writes nothing."""
    tabled, decision = tx.tabled(query.about), tx.decision(query.about)
    house = load_meeting(tx, tabled.meeting, lock=False) if tabled else None
    if house is None or decision is None or decision.state is not DecisionState.OPEN:
        return None
    if house.presider != query.act.person or just_taken_back(tx, decision) is not None:
        return None
    if tabled is not None and take_roll(tx, house, tx.item(tabled.item)).needs_hand_over:
        return None
    findings = tuple(filter(None, (*check_outstanding_votes(tx, house, decision), money_taken_back(tx, decision))))
    if not findings:
        return None
    word = _taken_back(tx, decision)
    acting = {seat: person for seat, person in house.there.items() if person != house.holders.get(seat)}
    people = tx.people(list(acting.values()))
    deputies = {seat: people[person].name for seat, person in acting.items() if person in people}
    return Unheard(findings=findings, terms=tx.terms_on(decision), money=word.id if word else "", deputies=deputies)
