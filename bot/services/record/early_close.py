"""When a vote closes because everyone has voted. Nothing here depends on how anyone voted, so it may be shown."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.conduct.periods import too_early
from bot.rules.days.dates import later
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Capacity, Channel, Record
from bot.rules.forecast.early import still_to_come
from bot.services.common.cover import is_in_force, list_cover_requests
from bot.services.matters.interests import awaits_answer
from bot.services.record.rules_input import build_record
from storage.facts import DecisionState, OfferState

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.record.facts import DecisionFacts
    from storage.transaction import Transaction


def find_last_answer(facts: DecisionFacts) -> datetime:
    """Return when a vote, a proxy or a response last came in, or when the decision opened if none has."""
    return max(
        [
            facts.decision.opened_at,
            *(ballot.cast_at for ballot in facts.ballots),
            *(vote.cast_at for vote in facts.proxy_votes),
            *(proxy.answered_at or proxy.lodged_at for proxy in facts.proxies_in_force),
            *(answer.at for answer in facts.consensus.values()),
        ]
    )


def compute_wait_end(terms: Terms, facts: DecisionFacts) -> datetime | None:
    """Return when the wait after the last answer ends, or None if the terms have no wait before an early close."""
    rule = terms.channels[facts.decision.channel].early_close
    if rule is None or not rule.wait_minutes:
        return None
    return find_last_answer(facts) + timedelta(minutes=rule.wait_minutes)


def closes_when_all_vote(terms: Terms, facts: DecisionFacts) -> bool:
    """Return whether an open vote is of a kind that closes once everyone has voted, whatever its turnout so far."""
    decision, rule = facts.decision, terms.channels[facts.decision.channel].early_close
    if rule is None or rule.when != "all-answered" or decision.state is not DecisionState.OPEN:
        return False
    return decision.closes_at is not None and not (
        decision.money_class or decision.has_changed_papers or facts.needs_no_vote
    )


def must_stay_open(tx: Transaction, facts: DecisionFacts, at: datetime) -> bool:
    """Return whether a vote that the terms would close early at `at` has to stay open.

    The verifier does not ask this, because it depends on what was still unanswered at the time.
    """
    decision, terms = facts.decision, tx.terms_on(facts.decision)
    if decision.channel is Channel.MEETING:
        return False
    record = replace(build_record(facts), closes_at=at)
    return _can_someone_join(tx, facts, record) or decide(terms, record, at=at).result is Result.INQUORATE


def _can_someone_join(tx: Transaction, facts: DecisionFacts, record: Record) -> bool:
    """Return whether a ruling, a deputy or an answer to a request for cover could still add a voter."""
    if any(awaits_answer(conflict) for conflict in facts.conflicts):
        return True
    terms, ruled = tx.terms_on(facts.decision), facts.ruled
    voters = terms.voters - record.vacant
    deputised = {ballot.seat for ballot in record.ballots if ballot.capacity is Capacity.ALTERNATE}
    if (ruled.for_alternates & voters) - deputised:
        return True
    unvoted = voters - ruled.seats - facts.responded
    return bool(unvoted) and not unvoted.isdisjoint(_list_seats_seeking_cover(tx, facts))


def _list_seats_seeking_cover(tx: Transaction, facts: DecisionFacts) -> set[str]:
    """Return the seats with an unanswered request for cover, for this vote or for a period that has begun."""
    seats = {offer.seat for offer in facts.nominations if offer.state is OfferState.OFFERED}
    seats |= {proxy.grantor for proxy in facts.proxies if proxy.state is OfferState.OFFERED}
    requests = list_cover_requests(tx, facts.decision.body)
    return seats | {request.seat for request in requests if is_in_force(request, tx.now())}


def is_in_last_wait(tx: Transaction, facts: DecisionFacts) -> bool:
    """Return whether everyone has voted, and only the wait keeps the vote open."""
    decision, terms = facts.decision, tx.terms_on(facts.decision)
    rule, end = terms.channels[decision.channel].early_close, compute_wait_end(terms, facts)
    if rule is None or end is None or decision.closes_at is None or not closes_when_all_vote(terms, facts):
        return False
    if not later(decision.votes_from or decision.opened_at, rule.after_days) <= end < decision.closes_at:
        return False
    if facts.consenting:
        return False
    record = replace(build_record(facts), closes_at=end)
    if still_to_come(terms, record) or too_early(terms.decision_class(decision.judged_as), record):
        return False
    return not must_stay_open(tx, facts, end)
