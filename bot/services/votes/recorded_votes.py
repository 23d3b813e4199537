"""Let the secretariat record a vote received by phone, email or letter. The member gets a receipt."""

from collections.abc import Iterable
from dataclasses import dataclass

from bot.rules.conduct.votes import may_cast
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Capacity, Choice
from bot.rules.terms.parts import Terms
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.checks.permissions import check_permission, not_met
from bot.services.participants.decision_roles import get_seat_holders, not_in_the_room, offices
from bot.services.participants.recusals import recusals_on
from bot.services.results.facts import at_consensus
from bot.services.results.periods import still_discussed
from bot.services.results.write_ups import Batch
from bot.services.shared_writes.meeting_messages import queue_receipts
from bot.services.shared_writes.messages import announce, notify
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from bot.services.shared_writes.set_aside_votes import ask_freed_deputies
from bot.services.votes.ballots import validate_reason
from bot.services.votes.full_votes import call_vote_if_opposed
from storage.facts import Act, CastBallotFact, Decision, ReceivedBy, RecordedVote
from storage.message_keys import name_ballot
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordVote:
    """A vote to record for the holder of `seat`. `evidence` says who took the call and when, or where the mail is."""

    act: Act
    decision: str
    seat: str
    choice: Choice
    received: ReceivedBy
    evidence: str
    reason: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class VoteRecorded:
    decision: str
    ref: str
    seat: str
    person: str
    choice: Choice
    ballot: str


def record_vote(tx: Transaction, command: RecordVote) -> VoteRecorded | Refusal | FieldErrors:
    """Record a vote on behalf of a seat's holder, send them a receipt, and announce it in the channel.

    It can replace an earlier recorded vote, but never one that the member or an alternate cast.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now, terms = tx.now(), tx.terms_on(decision)
    roles = offices(tx, decision, terms, command.act.person)
    finding = check_permission("recording", roles, decision=decision, terms=terms, now=now)
    holder = get_seat_holders(tx, decision, tx.electorate(decision.id)).get(command.seat)
    if (finding := finding or _check_recordable(tx, decision, terms, command, holder)) is not None or holder is None:
        vacant = not_met(terms, "nobody-in-seat", "membership", seat=command.seat)
        return refuse(tx, "recording", finding or vacant, decision)
    evidence, reason = clean_text(command.evidence, lines=True), validate_reason(terms, command.choice, command.reason)
    if (problem := check_words(evidence, name="words", limit=REASON_LIMIT)) is not None:
        return FieldErrors(errors={"evidence": problem})
    if isinstance(reason, FieldErrors):
        return reason
    ballot = tx.add_ballot(
        CastBallotFact(
            team=decision.team,
            id=tx.new_ballot_ref(),
            decision=decision.id,
            seat=command.seat,
            cast_by=holder,
            capacity=Capacity.SELF,
            choice=command.choice,
            cast_at=now,
            reason=reason,
        )
    )
    vote = RecordedVote(
        team=decision.team,
        decision=decision.id,
        ballot=ballot.id,
        seat=command.seat,
        person=holder,
        recorded_by=command.act.person,
        received=command.received,
        evidence=evidence,
        at=now,
    )
    return _store_and_announce(tx, decision, vote, command.choice, ballot.reason or "")


def _check_recordable(
    tx: Transaction, decision: Decision, terms: Terms, command: RecordVote, holder: str | None
) -> Finding | None:
    """Return why a vote cannot be recorded for this seat, or None if it can."""
    if command.seat not in terms.seat_by_id or holder is None:
        return not_met(terms, "nobody-in-seat", "membership", seat=command.seat)
    if holder == command.act.person:
        return not_met(terms, "own-vote-recorded", "membership", seat=command.seat)
    if not_in_the_room(tx, decision, terms, command.seat, holder, by_hands=True) is not None:
        code = "absent-without-vote" if terms.proxies is None else "absent-needs-proxy"
        return Finding(code=code, met=False, facts={"member": holder}, reading="state")
    if (early := still_discussed(tx, terms, decision)) is not None:
        return early
    if at_consensus(tx, terms, decision):
        return not_met(terms, "vote-comes-later", "consensus", ref=decision.ref)
    barred = recusals_on(tx, decision.id).barred({command.seat: holder})
    finding = may_cast(terms, by=command.seat, channel=decision.channel, recused=barred)
    if not finding.met:
        return finding
    recorded = tx.recorded_votes(decision.id)
    if has_objected(recorded, command.seat, holder):
        return not_met(terms, "votes-themselves", "membership", seat=command.seat)
    prior, elsewhere = tx.live_ballots_for(decision.id, command.seat, holder)
    if prior is not None and prior.id not in {vote.ballot for vote in recorded if not vote.by_show_of_hands}:
        return not_met(terms, "already-voted", "membership", seat=command.seat)
    if elsewhere is not None:
        return not_met(terms, "one-person-one-vote", "membership", seat=elsewhere.seat)
    return None


def has_objected(recorded: Iterable[RecordedVote], seat: str, person: str) -> bool:
    """Return whether the person disputes a vote recorded for them in this seat. If so, they must vote themselves."""
    return any(vote.disowned and (vote.seat, vote.person) == (seat, person) for vote in recorded)


def store_recorded_vote(
    tx: Transaction,
    decision: Decision,
    vote: RecordedVote,
    choice: Choice,
    capacity: Capacity = Capacity.SELF,
    *,
    reason: str = "",
    batch: Batch | None = None,
) -> None:
    """Store and log who recorded a ballot or proxy vote that has just been added, and queue the voter's receipt.

    With `batch`, the vote is listed on their receipt for that meeting.
    """
    tx.add(vote)
    facts = {"ballot": vote.ballot, "of_seat": vote.seat, "received": vote.received.value}
    data: dict[str, object] = {"of": vote.person, "choice": tx.text(choice.value)}
    if vote.proxy is not None:
        data |= {"proxy": vote.proxy, "vote": vote.ballot, "seat": vote.seat, "stands": True}
        tx.log(decision.body, "slack:proxy:voted", {**data, "received": vote.received.value}, decision=decision.id)
    else:
        data |= {"capacity": capacity.value} if vote.by_show_of_hands else {"evidence": tx.text(vote.evidence)}
        data["reason"] = tx.text(reason) if reason else None
        tx.log(decision.body, "slack:ballot:recorded", {**facts, **data}, decision=decision.id)
    if batch is None:
        about = name_ballot(decision.id, vote.ballot)
        notify(tx, "recorded-receipt", decision, vote.person, about, data={**facts, "choice": choice.value})
    elif vote.can_be_disputed_by(vote.person):
        queue_receipts(tx, batch, [vote.person])


def _store_and_announce(
    tx: Transaction, decision: Decision, vote: RecordedVote, choice: Choice, reason: str
) -> VoteRecorded:
    store_recorded_vote(tx, decision, vote, choice, reason=reason)
    ask_freed_deputies(tx, decision)
    facts = {"ballot": vote.ballot, "of_seat": vote.seat, "received": vote.received.value}
    about = name_ballot(decision.id, vote.ballot)
    announce(tx, "vote-recorded", decision, {"seat": vote.seat, "by": vote.recorded_by, **facts}, about=about)
    call_vote_if_opposed(tx, decision)
    return VoteRecorded(
        decision=decision.id,
        ref=decision.ref,
        seat=vote.seat,
        person=vote.person,
        choice=choice,
        ballot=vote.ballot,
    )
