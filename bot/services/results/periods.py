"""The periods around a vote: discussion, urgency, an early close, an extension and another body's veto.

Whether a vote closes early does not depend on how anyone voted, so it may be shown.
"""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.rules.conduct.votes import (
    assent,
    discussion,
    earliest_close,
    open_for,
    too_early,
    usual_close,
    veto_ends,
    voting_begins,
)
from bot.rules.days.dates import DAY, is_working, later, moment_at
from bot.rules.days.reminders import QUIET_FROM, morning
from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding, Outcome, Result
from bot.rules.facts.record import Capacity, Channel, Record
from bot.rules.forecast.certainty import still_to_come
from bot.rules.schema.calendar import OpenFor
from bot.rules.terms.parts import Terms
from bot.services.matters.interests import awaits_answer
from bot.services.participants.contacts import select_outside
from bot.services.participants.cover import is_in_force, list_cover_requests
from bot.services.participants.meeting_roles import days_off
from bot.services.results.facts import DecisionFacts, at_consensus, can_call_vote
from bot.services.results.rules_input import build_record
from bot.services.results.voters import map_voters, owing
from bot.terms.countries import bank_holidays
from storage.facts import Decision, DecisionState, OfferState
from storage.facts.between import SentUp
from storage.message_kinds import has_trait
from storage.message_traits import Request
from storage.queries.deliveries import CARD, SIGNATURE_REQUEST, Delivery
from storage.queries.heartbeat import MIN_DOWNTIME
from storage.transaction import Transaction

SHORT_VOTE = OpenFor(at_least_days=2, days="working")
PRESET_MARGIN = timedelta(hours=2)
"""The form for an urgent vote presets a deadline at most this long after the earliest that the terms allow."""
TIME_TO_ACT = timedelta(hours=3)
_HOUR = timedelta(hours=1)
_HALF_A_WORKING_DAY = timedelta(hours=4)
_MAX_DAYS_BACK = 21
"""Longer than any run of days off."""

TIME_GIVEN = "clock:decision:time-given"
"""The log entry for a deadline that was moved because someone had too little time."""


def is_short(terms: Terms, decision: Decision) -> bool:
    """Return whether a vote between meetings is open for less than two working days."""
    if decision.channel is not Channel.REMOTE or decision.closes_at is None:
        return False
    start = decision.votes_from or decision.opened_at
    return decision.closes_at < earliest_close(terms, SHORT_VOTE, start, bank_holidays(terms.holidays, start.year))


def is_urgent(terms: Terms, decision: Decision) -> bool:
    """Return whether a vote is short, or closes as soon as the terms allow and before the usual deadline."""
    opened, closes = decision.opened_at, decision.closes_at
    if decision.channel is not Channel.REMOTE or closes is None:
        return False
    kind, holidays = terms.decision_class(decision.decision_class), bank_holidays(terms.holidays, opened.year)
    start = voting_begins(terms, kind, Channel.REMOTE, opened, holidays)
    earliest = earliest_close(terms, open_for(terms, kind, Channel.REMOTE), start, holidays)
    is_earliest = closes <= earliest + PRESET_MARGIN and closes < usual_close(terms, earliest, opened, holidays)
    return is_earliest or is_short(terms, decision)


def is_signature_urgent(terms: Terms, decision: Decision) -> bool:
    """Return whether a signature is due on the day that it is requested. A vote's veto keeps its full period."""
    return decision.channel is Channel.URGENT or (decision.veto_until is None and is_urgent(terms, decision))


def compute_last_call(terms: Terms, decision: Decision) -> datetime | None:
    """Return the time three working hours before a vote closes, or halfway through its working hours if that is later.

    A vote that falls mostly on days off counts their daytime too. One held at night is chased within its first hour.
    """
    start, closes = decision.votes_from or decision.opened_at, decision.closes_at
    if decision.channel is not Channel.REMOTE or closes is None:
        return None
    zone, holidays = ZoneInfo(terms.time_zone), days_off(terms, closes)
    last_day = closes.astimezone(zone).date()
    days = [last_day - back * DAY for back in range(min((closes - start).days + 2, _MAX_DAYS_BACK))]
    daytime = {day: (max(start, morning(day, zone)), min(closes, moment_at(day, QUIET_FROM, zone))) for day in days}
    working = [hours for day, hours in daytime.items() if is_working(day, holidays)]
    return (
        _count_back(working, _HOUR if is_working(last_day, holidays) else _HALF_A_WORKING_DAY)
        or _count_back(list(daytime.values()), _HOUR)
        or start + min((closes - start) / 2, _HOUR)
    )


def _count_back(periods: list[tuple[datetime, datetime]], least: timedelta) -> datetime | None:
    """Count the time to act back through periods, given latest first. None if they last less than `least` in all."""
    periods = [(start, end) for start, end in periods if start < end]
    total = sum((end - start for start, end in periods), timedelta())
    remaining = min(TIME_TO_ACT, total / 2)
    for start, end in periods if total >= least else ():
        if end - start >= remaining:
            return end - remaining
        remaining -= end - start
    return None


@dataclass(frozen=True, slots=True, kw_only=True)
class Periods:
    discussed_until: datetime | None = None
    """The end of the discussion period, or None if it is not being discussed."""
    extended: bool = False
    """Its deadline was extended because there was no quorum."""
    extended_by: str | None = None
    """Who extended its deadline by hand, if anyone did."""
    extended_at: datetime | None = None
    veto_until: datetime | None = None
    unopposed: bool = False
    """The time for a veto has passed."""
    sent_above: bool = False
    is_urgent: bool = False
    """It is an urgent vote, and is still open."""
    downtime_minutes: int = 0
    """For a closed vote, how long Quorate was unavailable, if that was much of the time for voting."""
    is_downtime_in_slack: bool = False
    """The downtime is certain only for its voters in Slack. Others use the web, which may have kept working."""
    closes_early: bool = False
    """It is open, and closes before its deadline if everyone votes."""
    is_closing: bool = False
    """Everyone has voted, and it closes after the wait. Only a brief with an outlook says so."""


NO_PERIODS = Periods()


def periods_of(tx: Transaction, decision: Decision, outcome: Outcome | None, now: datetime) -> Periods:
    """Return the state of a decision's discussion period, extension, veto period and referral to the parent."""
    above = outcome is not None and is_referred_to_parent(outcome)
    downtime_minutes = _count_downtime_minutes(decision)
    return Periods(
        discussed_until=decision.votes_from if decision.discussed_at(now) else None,
        extended=decision.extended_at is not None,
        extended_by=decision.chair_extended_by,
        extended_at=decision.chair_extended_at,
        veto_until=decision.veto_until,
        unopposed=decision.unopposed_at is not None,
        is_urgent=decision.state is DecisionState.OPEN and is_urgent(tx.terms_on(decision), decision),
        downtime_minutes=downtime_minutes,
        is_downtime_in_slack=bool(downtime_minutes) and _has_slack_and_web_voters(tx, decision),
        sent_above=above and any(sent.id == decision.id for sent in tx.all(SentUp, body=decision.body)),
    )


def _count_downtime_minutes(decision: Decision) -> int:
    """Return a closed vote's downtime if it took at least a quarter of the voting period, or else 0."""
    if not decision.downtime_seconds or decision.closed_at is None:
        return 0
    period = decision.closed_at - (decision.votes_from or decision.opened_at)
    return decision.downtime_seconds // 60 if decision.downtime_seconds >= period.total_seconds() / 4 else 0


def _has_slack_and_web_voters(tx: Transaction, decision: Decision) -> bool:
    """Return whether a member uses Slack, while a member or someone who voted for one uses the web."""
    members = {elector.person for elector in tx.electorate(decision.id) if elector.person}
    on_web = select_outside(tx, members | {ballot.cast_by for ballot in tx.ballots(decision.id)})
    return bool(on_web) and not members.issubset(on_web)


def still_discussed(tx: Transaction, terms: Terms, decision: Decision) -> Finding | None:
    """Return a finding if it is too early to vote because the discussion period is running, and otherwise None."""
    if decision.votes_from is None or not decision.discussed_at(tx.now()):
        return None
    rule = discussion(terms, terms.decision_class(decision.decision_class), decision.channel)
    facts = {"ref": decision.ref, "earliest": decision.votes_from.isoformat()}
    return Finding(code="still-discussed", clause=rule.clause if rule else "", met=False, facts=facts, reading="state")


# Work out whether those whose silence would decide something had the terms' time in which to speak.
# Someone's time runs from the delivery of their request, and stops while Quorate is unavailable.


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
    """Return (seat, person) for each voter, other than the proposer, who has not responded and has no proxy."""
    silent, voters = owing(terms, replace(facts, needs_no_vote=False)), map_voters(terms, facts)
    return [(seat, person) for seat, person in silent if person != facts.decision.opened_by and not voters[seat].proxy]


def puts_proposal(kind: str, *, is_to_member: bool) -> bool:
    """Return whether a message gives its reader the proposal. A member's copy of a deputy's request is only news."""
    return has_trait(kind, Request.PUTS_PROPOSAL) and not (is_to_member and kind == "alternate-answered")


def find_shortfall(tx: Transaction, facts: DecisionFacts) -> Shortfall | None:
    """Return why a silent member had less than the terms' shortest period by the deadline, or None if none did.

    The card serves everyone in Slack, unless it is confidential. Anyone else depends on their own request.
    """
    decision, terms = facts.decision, tx.terms_on(facts.decision)
    silent = list_silent(terms, facts)
    by_email = select_outside(tx, (person for _, person in silent))
    deliveries = tx.deliveries(decision.id)
    shortfall = None
    for seat, person in silent:
        has_card = decision.confidential is None and person not in by_email
        member = facts.holders.get(seat)
        own = [row for row in deliveries if row.to in (person, member) or (has_card and row.kind == CARD)]
        own = [row for row in own if puts_proposal(row.kind, is_to_member=row.to == member)]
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
