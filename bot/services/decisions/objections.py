"""Object to a vote that was recorded on a member's behalf, or withdraw a mistaken objection."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Capacity, Choice
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.messages import announce, is_new_post, notify, refresh_notification, refresh_result
from bot.services.common.permissions import check_permission, not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.common.roles import Role
from bot.services.decisions.presence_denied import record_absence
from bot.services.decisions.ratification import settle_answer
from bot.services.decisions.successors import reseat_interests
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.presiding import presider
from bot.services.record.disputes import check_withdrawable, dispute_of
from bot.services.record.rules_input import load_facts
from bot.services.record.set_aside_votes import end_set_aside, restore_members_vote
from bot.services.votes.ballots import BallotCast, CastBallot, cast_ballot
from bot.services.votes.proxy_votes import CastForProxy, ProxyVoteCast, cast_for_proxy
from storage.facts import Act, DecisionState
from storage.message_keys import make_key, name_ballot, name_withdrawn_objection
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision, RecordedVote
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectToVote:
    """An objection from the member for whom a vote was recorded. `words` is an optional reason."""

    act: Act
    decision: str
    words: str = ""
    ballot: str = ""
    """Which vote, for someone who also holds a proxy. By default it is the latest one in their own seat."""
    was_absent: bool = False
    """They were not at the meeting at which the vote was recorded. This applies to all of its business."""
    claim: str = ""
    """How they say that they voted: a `Choice`, or "none". Empty if they were not asked."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Objected:
    """`voided` says whether the ballot stopped counting. It is False after the close or for a replaced ballot."""

    decision: str
    ref: str
    ballot: str
    voided: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class WithdrawObjection:
    """A member's request to withdraw their objection. `ballot` picks the vote, if they objected to several."""

    act: Act
    decision: str
    ballot: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectionWithdrawn:
    decision: str
    ref: str
    ballot: str


def object_to_vote(tx: Transaction, command: ObjectToVote) -> Objected | Refusal | FieldErrors:
    """Record a member's objection to a vote recorded in their name, void it, and notify those concerned.

    After the close the ballot is not voided, and the announced result stays on record with the objection. The decision
    is then disputed if it would not stand without that vote. The member can change or renew the objection for as long
    as the vote counts, unless a meeting has overruled it.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now = tx.now()
    terms = tx.terms_on(decision)
    votes = _list_disputable(tx, decision, command.ballot)
    roles = frozenset({Role.RECORDED_FOR} if votes else ())
    finding = check_permission("objection", roles, decision=decision, terms=terms, now=now)
    facts = load_facts(tx, decision)
    if (
        finding is None
        and votes[-1].objected_at
        and (votes[-1].overruled_by or votes[-1].ballot not in facts.live_votes)
    ):
        finding = not_met(terms, "already-objected", "membership", ballot=votes[-1].ballot)
    if (finding := finding or _check_minutes_open(tx, decision, votes[-1])) is not None:
        return refuse(tx, "objection", finding, decision)
    claim = command.claim if command.claim in (*Choice, "none") and not command.was_absent else None
    if claim is not None and claim == facts.live_votes.get(votes[-1].ballot):
        return FieldErrors(errors={"claim": Finding(code="objection-same", met=False, reading="entry")})
    words = clean_text(command.words, lines=True)
    if (problem := check_words(words, name="words", limit=REASON_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"words": problem})
    return _store_objection(tx, facts, votes[-1], replace(command, words=words, claim=claim or ""))


def _store_objection(tx: Transaction, facts: DecisionFacts, vote: RecordedVote, command: ObjectToVote) -> Objected:
    """Store and announce an objection. One that replaces a standing objection keeps its time."""
    decision, now, words = facts.decision, tx.now(), command.words
    since, earlier_words = (vote.objected_at, vote.objection) if vote.disowned else (None, "")
    tx.object_to_recorded(decision.id, vote.ballot, since or now, words or earlier_words, command.claim or None)
    in_time = decision.state is DecisionState.OPEN and (decision.closes_at is None or now < decision.closes_at)
    voided = in_time and void_recorded_vote(tx, decision, vote, "objected")
    about, others = name_ballot(decision.id, vote.ballot), list[str]()
    if command.was_absent or (vote.disowned and vote.proxy is None):
        seat = next((other.seat for other in _list_disputable(tx, decision, "") if other.proxy is None), vote.seat)
        is_covered = is_new_post(tx, "vote-objected", decision, about)
        others = record_absence(tx, decision, seat, is_absent=command.was_absent, is_announced=is_covered)
    facts = load_facts(tx, decision)
    dispute = dispute_of(tx, facts)
    disputed = dispute is not None and not dispute.stands
    data = {"ballot": vote.ballot, "of_seat": vote.seat, "voided": voided, "disputed": disputed}
    logged_text = tx.text(words) if words else None
    tx.log(decision.body, "slack:ballot:objected", {**data, "words": logged_text}, decision=decision.id)

    notice = {"ballot": vote.ballot, "seat": vote.seat, "voided": voided}
    _notify_concerned(tx, decision, vote, about, {**notice, "absent": command.was_absent, "others": others})
    _refresh_receipt(tx, decision, vote, notice)
    if decision.state is DecisionState.CLOSED:
        refresh_result(tx, decision, is_announced=True)
    return Objected(decision=decision.id, ref=decision.ref, ballot=vote.ballot, voided=voided)


def _check_minutes_open(tx: Transaction, decision: Decision, vote: RecordedVote) -> Finding | None:
    """Return a finding if a raised hand is in minutes that have been approved."""
    tabled = tx.tabled(decision.id) if vote.by_show_of_hands else None
    sitting = tx.sitting(tabled.meeting) if tabled else None
    if sitting is None or not sitting.has_approved_minutes:
        return None
    return not_met(tx.terms_on(decision), "counted-in-minutes", "minutes", ref=decision.ref)


def _list_disputable(tx: Transaction, decision: Decision, ballot: str) -> list[RecordedVote]:
    """Return the votes that others recorded for the actor, or only `ballot` if it is given. Proxy votes come first."""
    votes = (vote for vote in tx.recorded_votes(decision.id) if vote.can_be_disputed_by(tx.act.person))
    return sorted((vote for vote in votes if ballot in ("", vote.ballot)), key=lambda vote: vote.proxy is None)


def void_recorded_vote(tx: Transaction, decision: Decision, vote: RecordedVote, why: str) -> bool:
    """Stop a recorded vote from counting. Return False if it had already been replaced or had ended."""
    end_set_aside(tx, decision, {vote.ballot}, why)
    if vote.proxy is not None:
        if all(live.id != vote.ballot for live in tx.proxy_votes(decision.id)):
            return False
        tx.end_proxy_votes(vote.proxy, why)
        refresh_notification(tx, "proxy-ballot", decision, vote.person, vote.proxy, data={"proxy": vote.proxy})
        return True
    standing = tx.live_ballot(decision.id, vote.seat)
    if standing is None or standing.id != vote.ballot:
        return False
    tx.void_ballots(decision.id, vote.seat, why)
    if standing.capacity is Capacity.ALTERNATE:
        restore_members_vote(tx, decision, vote.seat)
    reseat_interests(tx, decision)
    return True


def _refresh_receipt(tx: Transaction, decision: Decision, vote: RecordedVote, data: Mapping[str, object]) -> None:
    """Update the vote's own receipt. One on a meeting's receipt gets its own only while the member can vote instead."""
    about = name_ballot(decision.id, vote.ballot)
    key = make_key("recorded-receipt", about, vote.person)
    if decision.state is DecisionState.OPEN or tx.posted_at(key) is not None:
        refresh_notification(tx, "recorded-receipt", decision, vote.person, about, data=data)


def withdraw_objection(tx: Transaction, command: WithdrawObjection) -> ObjectionWithdrawn | Refusal:
    """Withdraw an objection to a recorded vote, and resume whatever it had held up.

    While voting is open, the member casts the vote that was set aside as their own. This is refused once a new vote has
    taken the disputed result's place, because both would then be in force.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms, facts = tx.terms_on(decision), load_facts(tx, decision)
    votes = _list_disputable(tx, decision, command.ballot)
    roles = frozenset({Role.RECORDED_FOR} if votes else ())
    finding = check_permission("objection-end", roles, decision=decision, terms=terms, now=tx.now())
    vote = next((vote for vote in votes if _is_standing(facts, vote)), None)
    if finding is None and vote is not None:
        finding = check_withdrawable(tx, decision)
    if finding is not None or vote is None:
        return refuse(tx, "objection-end", finding or not_met(terms, "no-objection", "membership"), decision)
    choice = facts.live_votes.get(vote.ballot) or _cast_again(tx, decision, vote)
    if isinstance(choice, Refusal):
        return choice

    tx.withdraw_objection(decision.id, vote.ballot, tx.now())
    is_covered = is_new_post(tx, "vote-objected", decision, name_withdrawn_objection(decision.id, vote.ballot))
    others = record_absence(tx, decision, vote.seat, is_absent=False, is_announced=is_covered)
    facts = load_facts(tx, tx.decision(decision.id) or decision)
    _resume_decision(tx, facts, vote, choice, others)
    return ObjectionWithdrawn(decision=decision.id, ref=decision.ref, ballot=vote.ballot)


def _is_standing(facts: DecisionFacts, vote: RecordedVote) -> bool:
    """Return whether an objection still has an effect: it disputes a counted vote, or leaves an open one uncast."""
    if facts.decision.state is DecisionState.CLOSED or vote.ballot in facts.live_votes:
        return vote.disowned and vote.ballot in facts.live_votes
    return vote.disowned and vote.seat not in {*facts.answered, *(cast.seat for cast in facts.proxy_votes)}


def _cast_again(tx: Transaction, decision: Decision, vote: RecordedVote) -> Choice | Refusal:
    """Cast the vote that an objection set aside, with the checks that any vote of the member's own has."""
    result: object = None
    if vote.proxy is not None and (ended := tx.proxy_vote(vote.ballot)) is not None:
        result = cast_for_proxy(tx, CastForProxy(act=tx.act, proxy=vote.proxy, choice=ended.choice))
    for ballot in tx.ballots(decision.id, live_only=False):
        if ballot.id == vote.ballot:
            cast = CastBallot(
                act=tx.act, decision=decision.id, choice=ballot.choice, seat=vote.seat, reason=ballot.reason or ""
            )
            result = cast_ballot(tx, cast)
    if isinstance(result, BallotCast | ProxyVoteCast):
        return result.choice
    return result if isinstance(result, Refusal) else refuse_unknown("no-recorded-vote")


def _resume_decision(
    tx: Transaction, facts: DecisionFacts, vote: RecordedVote, choice: Choice, others: list[str]
) -> None:
    """Log and announce a withdrawn objection, and resume any pending ratification."""
    decision, dispute = facts.decision, dispute_of(tx, facts)
    data = {"ballot": vote.ballot, "of_seat": vote.seat}
    disputed = dispute is not None and not dispute.stands
    tx.log(decision.body, "slack:objection:withdrawn", {**data, "disputed": disputed}, decision=decision.id)
    about = name_withdrawn_objection(decision.id, vote.ballot)
    _notify_concerned(tx, decision, vote, about, {**data, "withdrawn": True, "others": others})
    receipt = {**data, "received": vote.received.value, "choice": choice.value}
    _refresh_receipt(tx, decision, vote, receipt)
    if decision.state is DecisionState.CLOSED:
        refresh_result(tx, decision, is_announced=True)
        settle_answer(tx, facts)


def _notify_concerned(
    tx: Transaction, decision: Decision, vote: RecordedVote, about: str, data: Mapping[str, object]
) -> None:
    """Tell the channel, the recorder, the secretariat and the chair about an objection or its withdrawal."""
    announce(tx, "vote-objected", decision, data, about=about)
    terms = tx.terms_on(decision)
    presiding = presider(tx, decision, terms)
    people = {vote.recorded_by, *tx.officers(decision.body, SECRETARIAT), *([presiding.person] if presiding else [])}
    tabled = tx.tabled(decision.id)
    is_meeting_open = tabled is not None and tx.sitting_now(decision.body) == tabled.meeting
    prompt = {**data, "prompt": "meeting" if is_meeting_open else "vote"}
    for person in sorted(people - {vote.person}):
        notify(tx, "vote-objected", decision, person, about, data=prompt)
