"""Work out whether those whose silence would decide something had the terms' time in which to speak.

Someone's time runs from the delivery of their request, and stops while Quorate is unavailable.
"""

from __future__ import annotations

from dataclasses import replace
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.rules.conduct.periods import assent, earliest_close, open_for, veto_ends
from bot.rules.facts.record import Channel
from bot.services.common.outside_copies import select_outside
from bot.services.record.called_votes import can_call_vote
from bot.services.record.consensus_sought import at_consensus
from bot.services.record.owing_votes import owing
from bot.terms.bank_holidays import bank_holidays
from storage.message_kinds import has_trait
from storage.message_traits import Request
from storage.queries.deliveries import CARD, SIGNATURE_REQUEST
from storage.queries.heartbeat import MIN_DOWNTIME

if TYPE_CHECKING:
    from collections.abc import Collection
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.queries.deliveries import Delivery
    from storage.transaction import Transaction

TIME_GIVEN = "clock:decision:time-given"
"""The log entry for a deadline that was moved because someone had too little time."""


class Shortfall(StrEnum):
    """Why a member had less than the terms' shortest period."""

    UNDELIVERED = "undelivered"
    DOWNTIME = "downtime"


def can_pass_in_silence(tx: Transaction, decision: Decision) -> bool:
    """Return whether an open proposal is planned spending, seeks consensus, or takes silence as assent."""
    terms = tx.terms_on(decision)
    if decision.channel is not Channel.REMOTE:
        return False
    if assent(terms.classes[decision.judged_as], decision.channel, decision.edition) is not None:
        return True
    return can_call_vote(terms, decision, tx.steps(decision.id)) or at_consensus(tx, terms, decision)


def list_silent(terms: Terms, facts: DecisionFacts) -> list[tuple[str, str]]:
    """Return (seat, person) for each voter, other than the proposer, who has not responded."""
    silent = owing(terms, replace(facts, needs_no_vote=False))
    return [(seat, person) for seat, person in silent if person != facts.decision.opened_by]


def find_shortfall(tx: Transaction, facts: DecisionFacts) -> Shortfall | None:
    """Return why a silent member had less than the terms' shortest period by the deadline, or None if none did.

    The card serves everyone in Slack, unless it is confidential. Anyone else depends on their own request.
    """
    decision, terms = facts.decision, tx.terms_on(facts.decision)
    silent = list_silent(terms, facts)
    by_email = select_outside(tx, (person for _, person in silent))
    deliveries = [
        delivery for delivery in tx.deliveries(decision.id) if has_trait(delivery.kind, Request.PUTS_PROPOSAL)
    ]
    shortfall = None
    for seat, person in silent:
        has_card = decision.confidential is None and person not in by_email
        readers = (person, facts.holders.get(seat))
        own = [row for row in deliveries if row.to in readers or (has_card and row.kind == CARD)]
        if not any(_leaves_time(terms, decision, row, with_downtime=False) for row in own):
            return Shortfall.UNDELIVERED
        if not any(_leaves_time(terms, decision, row, with_downtime=True) for row in own):
            shortfall = Shortfall.DOWNTIME
    return shortfall


def _leaves_time(terms: Terms, decision: Decision, delivery: Delivery, *, with_downtime: bool) -> bool:
    """Return whether a request left its reader the shortest period. The usual delay in sending it costs nothing."""
    begins = decision.votes_from or decision.opened_at
    start = delivery.at if delivery.at - begins >= MIN_DOWNTIME else begins
    if with_downtime:
        start += delivery.downtime
    if start == begins or decision.closes_at is None:
        return True
    period = open_for(terms, terms.classes[decision.judged_as], decision.channel)
    earliest = earliest_close(terms, period, start, bank_holidays(terms.holidays, start.year))
    return start < decision.closes_at and earliest <= decision.closes_at


def find_later_veto_end(tx: Transaction, decision: Decision, signatories: Collection[str]) -> datetime | None:
    """Return when a veto period that has run out should end instead, or None if the signatories had all of it."""
    terms, now = tx.terms_on(decision), tx.now()
    requests = [delivery for delivery in tx.deliveries(decision.id) if delivery.kind == SIGNATURE_REQUEST]
    if not any(request.to in signatories for request in requests):
        return veto_ends(terms, now, bank_holidays(terms.holidays, now.year))
    start = min(request.at + request.downtime for request in requests)
    until = veto_ends(terms, start, bank_holidays(terms.holidays, start.year))
    return until if until is not None and until - now >= MIN_DOWNTIME else None
