"""Turn a proposal that could pass in silence into a full vote, if a member asks, votes against or had no time."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime

from bot.rules.conduct.votes import may_cast, open_for, put_off
from bot.rules.decision.franchise import build_roll
from bot.rules.decision.stages import is_opposed
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding, Refusal, Result
from bot.rules.facts.record import FOURTH_EDITION, THIRD_EDITION, Capacity, Channel
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import check_timing, not_met
from bot.services.interests.suggestions import suggest_to_contractors
from bot.services.matters.interests import list_interests, list_ruled_out
from bot.services.participants.attendance_history import vote_lost
from bot.services.participants.contacts import is_crowd, select_outside
from bot.services.participants.decision_roles import Right, check_alternate_authority, right_to_vote
from bot.services.participants.recusals import recusals_on
from bot.services.results.earlier_matters import (
    Doubt,
    EarlierMatter,
    Links,
    has_conflict,
    has_failed,
    list_unseen_matters,
)
from bot.services.results.facts import at_consensus, can_call_vote, can_skip_vote, is_planned, is_vote_called
from bot.services.results.periods import TIME_GIVEN, can_pass_in_silence, find_shortfall, list_silent
from bot.services.results.ratification_meetings import passed_by
from bot.services.results.rules_input import build_record, load_facts
from bot.services.results.voters import map_unused_proxies, owing
from bot.services.shared_writes.matter_questions import list_possible_matters
from bot.services.shared_writes.messages import announce, notify, send_confidential_copies
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from bot.terms.countries import bank_holidays
from storage.facts import Act, Decision, DecisionState, Step, StepKind
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class CallVote:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class VoteCalled:
    """`closes_at` is the new deadline, as an ISO 8601 timestamp."""

    decision: str
    ref: str
    closes_at: str


def call_vote(tx: Transaction, command: CallVote) -> VoteCalled | Refusal:
    """Call a vote. Anyone who could vote on the proposal may do so, until its deadline."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms, person = tx.terms_on(decision), command.act.person
    right = right_to_vote(tx, decision, terms, person, None)
    if isinstance(right, Finding):
        return refuse(tx, "vote-calling", right, decision)
    obstacle = check_timing("vote-calling", decision, tx.now()) or _check_caller(tx, decision, terms, right)
    if obstacle is not None:
        return refuse(tx, "vote-calling", obstacle, decision)
    deadline = _start_vote(tx, decision, seat=right.seat, person=person)
    return VoteCalled(decision=decision.id, ref=decision.ref, closes_at=deadline.isoformat())


def _check_caller(tx: Transaction, decision: Decision, terms: Terms, right: Right) -> Finding | None:
    """Return the reason why this person cannot call a vote, or None if they can."""
    if not can_call_vote(terms, decision, tx.steps(decision.id)):
        return not_met(terms, "vote-already-open", "opening", ref=decision.ref)
    person, acting = tx.act.person, right.capacity is Capacity.ALTERNATE
    recused = recusals_on(tx, decision.id).barred({right.seat: person}, acting=acting)
    finding = may_cast(terms, by=right.seat, channel=decision.channel, recused=recused, acting=acting)
    if not finding.met:
        return finding
    return check_alternate_authority(tx, decision, terms, right, person) or vote_lost(tx, decision, terms, right.seat)


def needs_vote_called(tx: Transaction, decision: Decision) -> bool:
    """Return whether a planned proposal with no vote called has a ballot or proxy against, or a ruled-out proposer.

    A ruling or a review that could require a vote has until the deadline. If it is still missing, the vote is held.
    """
    terms = tx.terms_on(decision)
    if not is_planned(terms, decision) or not can_call_vote(terms, decision, tx.steps(decision.id)):
        return False
    if decision.opened_by in recusals_on(tx, decision.id).people:
        return True
    is_due = decision.closes_at is not None and tx.now() >= decision.closes_at
    if is_due and (_is_contested(tx, decision) or _is_in_doubt(tx, decision)):
        return True
    return is_opposed(build_roll(terms, build_record(load_facts(tx, decision))))


def call_vote_if_opposed(tx: Transaction, decision: Decision) -> datetime | None:
    """Call a vote if a ballot, a proxy or a ruling requires one, and return the new deadline.

    No one is named as the caller, because that would show how they voted.
    """
    if not needs_vote_called(tx, decision):
        return None
    locked = tx.lock_decision(decision.id, exclusive=True)
    return _start_vote(tx, locked) if locked is not None and needs_vote_called(tx, locked) else None


def call_vote_if_unseen(tx: Transaction, decision: Decision) -> datetime | None:
    """Keep a due proposal from passing on the silence of members who had too little time. Return the new deadline.

    Planned spending and a search for consensus go to a vote. Where silence is assent even then, the period restarts.
    """
    if decision.closes_at is None or not can_pass_in_silence(tx, decision):
        return None
    terms, facts = tx.terms_on(decision), load_facts(tx, replace(decision, closed_at=decision.closes_at))
    if (shortfall := find_shortfall(tx, facts)) is None:
        return None
    outcome = decide(terms, build_record(facts, at_close=True), at=decision.closes_at)
    if outcome.result not in (Result.CARRIED, Result.UNDETERMINED):
        return None
    reason = {"unseen": shortfall.value}
    if facts.needs_no_vote or at_consensus(tx, terms, decision):
        deadline = _start_vote(tx, decision, reason=reason)
    else:
        deadline = _restart_period(tx, decision, reason)
    entry = {"ref": decision.ref, "closes_at": deadline.isoformat(), **reason}
    tx.log(decision.body, TIME_GIVEN, entry, decision=decision.id)
    return deadline


def _restart_period(tx: Transaction, decision: Decision, reason: Mapping[str, str]) -> datetime:
    """Give a vote its shortest period again, and ask those who have not responded. Return the new deadline."""
    terms, now = tx.terms_on(decision), tx.now()
    period = open_for(terms, terms.classes[decision.judged_as], decision.channel)
    holidays = bank_holidays(terms.holidays, now.year)
    deadline = put_off(terms, period, decision.closes_at or now, now, zone=decision.zone, holidays=holidays)
    tx.update_decision(decision.id, closes_at=deadline)
    extended, about = replace(decision, closes_at=deadline), f"{decision.id}:{deadline.isoformat()}"
    data = {**reason, "is_extended": True}
    announce(tx, "vote-opened", extended, {**data, **passed_by(tx, terms, decision, extended)}, about=about)
    for seat, person in _select_asked(tx, set(list_silent(terms, load_facts(tx, extended)))):
        notify(tx, "vote-asked", extended, person, f"{about}:{seat}", data={"seat": seat, **data})
    send_confidential_copies(tx, extended)
    return deadline


def call_due_vote(tx: Transaction, command: CallVote) -> bool:
    """Call the vote for a proxy or ballot that began to count later, such as a proxy for a period."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    return decision is not None and call_vote_if_opposed(tx, decision) is not None


def start_as_vote_if_contested(tx: Transaction, decision: Decision) -> None:
    """Make a new planned proposal, or an open planned motion, a vote if a proxy is against or its matter is contested.

    A motion has no deadline until which a doubt could wait, so a doubt makes it a vote at once.
    """
    if not can_skip_vote(tx.terms_on(decision), decision) or is_vote_called(tx.steps(decision.id)):
        return
    is_motion = decision.channel is Channel.MEETING
    is_doubtful_motion = is_motion and (_is_in_doubt(tx, decision) or _list_unseen_obstacles(tx, decision))
    if is_doubtful_motion or _is_contested(tx, decision) or needs_vote_called(tx, decision):
        _record_call(tx, decision, seat="", person="")


def add_unseen_doubts(tx: Transaction, decision: Decision, links: Links) -> Links:
    """Return a new proposal's links, with a doubt for each hidden matter that could keep it from passing as planned."""
    if not is_planned(tx.terms_on(decision), decision) or is_vote_called(tx.steps(decision.id)):
        return links
    doubted = {doubt.earlier.id for doubt in links.doubts}
    unseen = (earlier for earlier in _list_unseen_obstacles(tx, decision) if earlier.id not in doubted)
    doubts = (Doubt(earlier=earlier, denied=False, conflicted=False) for earlier in unseen)
    return replace(links, doubts=(*links.doubts, *doubts))


def _list_unseen_obstacles(tx: Transaction, decision: Decision) -> list[EarlierMatter]:
    """Return the matters that would require a vote if this were one of them, and that its proposer can't read.

    Their words are not compared, because a vote that depended on them would confirm a guess.
    """
    unseen = list_unseen_matters(tx, decision.body, decision.opened_by)
    others = (earlier for earlier in unseen if earlier.id != decision.matter)
    return [earlier for earlier in others if _requires_vote(tx, earlier.id, decision.opened_by)]


def _is_contested(tx: Transaction, decision: Decision) -> bool:
    """Return whether the proposer is ruled out of the matter, or it was put to members before."""
    return decision.opened_by in list_ruled_out(tx, decision.matter) or any(
        _was_put_to_members(tx, past)
        for past in tx.matter_decisions(decision.matter)
        if past.id != decision.id and past.opened_at <= decision.opened_at
    )


def _is_in_doubt(tx: Transaction, decision: Decision) -> bool:
    """Return whether the proposer's interest awaits a ruling, or this may be a matter that needs a vote.

    The doubt lasts until someone confirms that it differs from a matter that failed, or in which the proposer has a
    conflict.
    """
    proposer = decision.opened_by
    if has_conflict(list_interests(tx, decision.matter), proposer):
        return True
    return any(_requires_vote(tx, matter, proposer) for matter in list_possible_matters(tx, decision))


def _requires_vote(tx: Transaction, matter: str, proposer: str) -> bool:
    is_conflicted = has_conflict(list_interests(tx, matter), proposer)
    return is_conflicted or any(_has_not_passed(tx, past) for past in tx.matter_decisions(matter))


def _has_not_passed(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision failed, or was put to members and is still open or was withdrawn."""
    return has_failed(tx, decision) if decision.state is DecisionState.CLOSED else _was_put_to_members(tx, decision)


def _was_put_to_members(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision was a vote or a motion, or was refused ratification.

    One that was withdrawn before anyone voted does not count, so a proposal of the wrong kind can be corrected.
    """
    ratification = tx.ratification(decision.id)
    if is_vote_called(tx.steps(decision.id)) or (ratification is not None and not ratification.ratified):
        return True
    if decision.channel is Channel.URGENT or is_planned(tx.terms_on(decision), decision):
        return False
    return decision.state is not DecisionState.WITHDRAWN or bool(tx.ballots(decision.id))


def apply_current_counting(tx: Transaction, decision: Decision) -> Decision:
    """Move a planned proposal that was open at the upgrade to the fourth edition of the rules, and return it.

    Its members are no longer asked to vote, so a vote in favour must not leave it short of a quorum.
    """
    if decision.edition > THIRD_EDITION or not is_planned(tx.terms_on(decision), decision):
        return decision
    tx.update_decision(decision.id, edition=FOURTH_EDITION)
    return replace(decision, edition=FOURTH_EDITION)


def _start_vote(
    tx: Transaction, decision: Decision, *, seat: str = "", person: str = "", reason: Mapping[str, str] | None = None
) -> datetime:
    """Move the deadline, record the call and ask everyone to vote. Return the new deadline."""
    terms, reason = tx.terms_on(decision), reason or {}
    deadline = _compute_fresh_deadline(terms, decision, tx.now())
    called = replace(apply_current_counting(tx, decision), closes_at=deadline)
    tx.update_decision(decision.id, closes_at=deadline)
    _record_call(tx, called, seat=seat, person=person)

    announce(tx, "vote-opened", called, {"by": person, **reason, **passed_by(tx, terms, decision, called)})
    _ask_everyone(tx, terms, called, reason)
    send_confidential_copies(tx, called)
    suggest_to_contractors(tx, called, tx.now())
    return deadline


def _ask_everyone(tx: Transaction, terms: Terms, decision: Decision, reason: Mapping[str, str]) -> None:
    """Ask each voter, including those who have already voted."""
    facts = load_facts(tx, decision)
    voters = {*owing(terms, facts), *((ballot.seat, ballot.cast_by) for ballot in facts.ballots)}
    voters |= {
        (proxy.grantor, proxy.lodged_by) for proxy in facts.proxies_in_force if proxy.grantor not in facts.recused
    }
    for seat, person in () if facts.discussing else _select_asked(tx, voters):
        notify(tx, "vote-asked", decision, person, f"{decision.id}:{seat}", data={"seat": seat, **reason})
    for proxy in (proxy for proxy, voter in map_unused_proxies(terms, facts).items() if not voter.reserve):
        notify(tx, "proxy-reminder", decision, proxy.holder_person, f"{proxy.id}:called", data={"proxy": proxy.id})


def _select_asked(tx: Transaction, voters: set[tuple[str, str]]) -> list[tuple[str, str]]:
    """Return those who get their own request. A very large electorate uses the channel, if it can read it."""
    if not is_crowd(voters):
        return sorted(voters)
    outside = select_outside(tx, (address.person for address in tx.addresses()))
    return sorted((seat, person) for seat, person in voters if person in outside)


def _record_call(tx: Transaction, decision: Decision, *, seat: str, person: str) -> None:
    tx.add(Step(team=decision.team, decision=decision.id, kind=StepKind.VOTE, seat=seat, person=person, at=tx.now()))
    entry: dict[str, str | None] = {"seat": seat}
    if can_skip_vote(tx.terms_on(decision), decision):  # The deadline tells an auditor that it was planned spending.
        entry["closes_at"] = decision.closes_at.isoformat() if decision.closes_at else None
    tx.log(decision.body, "slack:vote:opened", entry, decision=decision.id)


def _compute_fresh_deadline(terms: Terms, decision: Decision, now: datetime) -> datetime:
    """Return a deadline that gives the vote as long as the proposal first had, ending at the same time of day."""
    opened, closes = decision.votes_from or decision.opened_at, decision.closes_at or now
    period = open_for(terms, terms.classes[decision.judged_as], decision.channel)
    holidays = bank_holidays(terms.holidays, now.year)
    return put_off(
        terms, period, closes, max(now, opened), zone=decision.zone, holidays=holidays, least=closes - opened
    )
