"""Cast a ballot: store the vote, or refuse it and cite the clause that prevents it."""

from dataclasses import dataclass

from bot.rules.conduct.votes import may_cast
from bot.rules.decision.rights import needs_reason
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Capacity, Channel, Choice
from bot.rules.terms.parts import Terms
from bot.services.alternates.vote_cover import end_proxies_by, list_cover_parties
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.checks.permissions import check_timing, not_met
from bot.services.participants.attendance_history import vote_lost
from bot.services.participants.contacts import is_crowd
from bot.services.participants.decision_roles import (
    Right,
    check_alternate_authority,
    check_voter_present,
    right_to_vote,
)
from bot.services.participants.recusals import recusals_on
from bot.services.results.facts import at_consensus
from bot.services.results.periods import still_discussed
from bot.services.results.voters import can_replace_deputy_vote, check_deputy_limit, check_instructed, check_second_vote
from bot.services.shared_writes.messages import notify, notify_each_time, refresh_card
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from bot.services.shared_writes.set_aside_votes import apply_deputy_limit, ask_freed_deputies, tell_member_covered
from bot.services.votes.full_votes import call_vote_if_opposed
from storage.facts import Act, CastBallotFact, Decision
from storage.message_keys import make_key, name_ballot
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class CastBallot:
    """Command to vote as a seat's holder or alternate. The holder of a free proxy uses `CastForProxy` instead."""

    act: Act
    decision: str
    choice: Choice
    seat: str | None = None
    """The seat to vote in, for someone who holds several."""
    reason: str = ""
    """The reason for a vote against, if the terms require one."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class BallotCast:
    """The voter's receipt. `ballot` is the reference to quote, and `closes_at` is an ISO 8601 timestamp."""

    decision: str
    ref: str
    title: str
    seat: str
    choice: Choice
    capacity: Capacity
    ballot: str
    replaced: Choice | None
    closes_at: str
    stands: bool = True
    """False if a later click by the same voter arrived first. That ballot counts, and this one is only recorded."""


def cast_ballot(tx: Transaction, command: CastBallot) -> BallotCast | Refusal | FieldErrors:
    """Cast a ballot for the voter's seat. A changed vote is a new ballot, and the earlier one stays on record.

    Return FieldErrors, and store nothing, if a required reason is missing or invalid.
    """
    decision = tx.lock_decision(command.decision)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now, terms, person = tx.now(), tx.terms_on(decision), command.act.person
    checked = check_ballot(tx, decision, terms, person, command.seat)
    if isinstance(checked, Finding):
        return refuse(tx, "ballot", checked, decision)
    right, previous = checked
    reason = validate_reason(terms, command.choice, command.reason)
    if isinstance(reason, FieldErrors):
        return reason

    ballot = tx.add_ballot(
        CastBallotFact(
            team=command.act.team,
            id=tx.new_ballot_ref(),
            decision=decision.id,
            seat=right.seat,
            cast_by=person,
            capacity=right.capacity,
            choice=command.choice,
            cast_at=now,
            action_ts=command.act.action_ts,
            reason=reason,
            on_web=bool(command.act.browser),
        )
    )
    _limit_redraws(tx, decision, terms, ballot, previous)
    if right.capacity is Capacity.ALTERNATE:
        apply_deputy_limit(tx, decision)
    else:
        ask_freed_deputies(tx, decision)
    return _log_and_notify(tx, decision, ballot, previous)


def _limit_redraws(
    tx: Transaction, decision: Decision, terms: Terms, ballot: CastBallotFact, previous: CastBallotFact | None
) -> None:
    """Apart from the card, a ballot changes only the messages of the people who could vote in its seat."""
    people = set() if previous is None else {previous.cast_by}
    if ballot.cast_by not in people and not is_crowd(terms.voters):
        people |= list_cover_parties(tx, decision, ballot.seat)
    if previous is None and decision.channel is Channel.MEETING:  # A disputed receipt asks its member to vote again.
        people |= {vote.person for vote in tx.recorded_votes(decision.id) if vote.seat == ballot.seat}
    may_be_copy = decision.departures is not None  # A restored ballot's receipt has the key of the original.
    is_changed = previous is not None and previous.cast_by == ballot.cast_by
    last_receipt = _get_receipt_key(previous) if previous and is_changed and not may_be_copy else ""
    tx.limit_redraws(*people, last_receipt=last_receipt)


def _get_receipt_key(ballot: CastBallotFact) -> str:
    return make_key("receipt", name_ballot(ballot.decision, ballot.id), ballot.cast_by)


def check_ballot(
    tx: Transaction, decision: Decision, terms: Terms, person: str, seat: str | None, *, by_hands: bool = False
) -> tuple[Right, CastBallotFact | None] | Finding:
    """Return the person's right to vote now and the ballot that their vote would replace, or why they cannot vote.

    `by_hands` is true if the vote is being recorded from a show of hands.
    """
    right = right_to_vote(tx, decision, terms, person, seat)
    if isinstance(right, Finding):
        return right
    previous, in_other_seat = tx.live_ballots_for(decision.id, right.seat, person)
    has_voted = previous is not None and previous.cast_by == person
    obstacle = check_timing("ballot", decision, tx.now()) or still_discussed(tx, terms, decision)
    obstacle = obstacle or check_voter_present(tx, decision, right.seat, person, by_hands=by_hands)
    obstacle = obstacle or _check_eligibility(tx, decision, terms, right, person, voted=has_voted)
    # Voters may replace their own ballot or their deputy's, and may not vote in a second seat.
    is_free = previous is None or has_voted or can_replace_deputy_vote(tx, decision, terms, previous, person)
    conflicting = in_other_seat if is_free else previous
    if obstacle is None and conflicting is not None:
        obstacle = _explain_conflicting_ballot(terms, right, conflicting)
    return (right, previous) if obstacle is None else obstacle


def validate_reason(terms: Terms, choice: Choice, typed: str) -> str | FieldErrors | None:
    """Return the cleaned reason for a vote against, FieldErrors if it is invalid, or None if none is required."""
    if choice is not Choice.AGAINST or not needs_reason(terms, "against"):
        return None
    reason = clean_text(typed, lines=True)
    error = check_words(reason, name="reason", limit=REASON_LIMIT)
    return reason if error is None else FieldErrors(errors={"reason": error})


def _check_eligibility(
    tx: Transaction, decision: Decision, terms: Terms, right: Right, person: str, *, voted: bool
) -> Finding | None:
    """Return the reason why the person cannot vote in this seat now, or None if they can.

    `voted` is true if they have already voted in it, so that this ballot would change their vote.
    """
    if at_consensus(tx, terms, decision):
        return not_met(terms, "vote-comes-later", "consensus", ref=decision.ref)
    if (unauthorised := check_alternate_authority(tx, decision, terms, right, person)) is not None:
        return unauthorised
    if (lapsed := vote_lost(tx, decision, terms, right.seat)) is not None:
        return lapsed
    acting = right.capacity is Capacity.ALTERNATE
    recused = recusals_on(tx, decision.id).barred({right.seat: person}, acting=acting)
    finding = may_cast(terms, by=right.seat, channel=decision.channel, recused=recused, acting=acting, voted=voted)
    if not finding.met:
        return finding
    obstacle = check_second_vote(tx, decision, terms, right) or check_deputy_limit(tx, decision, terms, right)
    return obstacle or check_instructed(tx, decision, terms, right)


def _explain_conflicting_ballot(terms: Terms, right: Right, other: CastBallotFact) -> Finding:
    """Explain why `other` blocks a new ballot.

    Either someone else has voted in this seat, or this person has voted in another seat that they held or acted in.
    """
    if other.seat != right.seat:
        return not_met(terms, "one-person-one-vote", "membership", seat=other.seat)
    by_holder = other.capacity is Capacity.SELF
    if right.capacity is Capacity.SELF and by_holder:
        return not_met(terms, "predecessor-has-voted", "membership", seat=right.seat)
    if by_holder:
        return not_met(terms, "principal-has-voted", "alternates", seat=right.seat)
    code = "alternate-has-voted" if right.capacity is Capacity.SELF else "other-alternate-has-voted"
    return not_met(terms, code, "alternates", seat=right.seat, person=other.cast_by)


def _log_and_notify(
    tx: Transaction, decision: Decision, ballot: CastBallotFact, previous: CastBallotFact | None
) -> BallotCast:
    """Log a stored ballot, queue the voter's receipt and a refresh of the card, and return the result."""
    replaced = previous.choice if previous and previous.cast_by == ballot.cast_by and ballot.live else None
    facts = {"ballot": ballot.id, "seat": ballot.seat, "capacity": ballot.capacity.value, "choice": ballot.choice.value}
    log_entry = {**facts, "choice": tx.text(ballot.choice.value), "stands": ballot.live}
    log_entry |= {"reason": tx.text(ballot.reason)} if ballot.reason else {}
    tx.log(decision.body, "slack:ballot:cast", log_entry, decision=decision.id)
    # The voter took over this seat after the decision opened, and must not also vote by an earlier proxy.
    if ballot.capacity is Capacity.SELF and ballot.seat not in tx.elector_seats(decision.id, ballot.cast_by):
        end_proxies_by(tx, decision, ballot.cast_by, "voted-elsewhere")

    refresh_card(tx, decision)
    receipt_data = {**facts, "replaced": replaced.value if replaced else None, "stands": ballot.live}
    notify(tx, "receipt", decision, ballot.cast_by, name_ballot(decision.id, ballot.id), data=receipt_data)
    if ballot.live:
        tell_member_covered(tx, decision, ballot)
    if previous is not None and ballot.live and previous.cast_by != ballot.cast_by:
        data = {"ballot": previous.id, "seat": previous.seat, "why": "member-voted"}
        notify_each_time(tx, "ballot-void", decision, previous.cast_by, f"{decision.id}:{previous.id}", data=data)
    closes_at = (call_vote_if_opposed(tx, decision) if ballot.choice is Choice.AGAINST else None) or decision.closes_at
    return BallotCast(
        decision=decision.id,
        ref=decision.ref,
        title=decision.title,
        seat=ballot.seat,
        choice=ballot.choice,
        capacity=ballot.capacity,
        ballot=ballot.id,
        replaced=replaced,
        closes_at=closes_at.isoformat() if closes_at else "",
        stands=ballot.live,
    )
