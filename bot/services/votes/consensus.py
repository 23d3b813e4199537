"""The consensus round before a vote. Each member says whether they agree, and the chair can move on to a vote."""

from dataclasses import dataclass
from datetime import datetime

from bot.rules.conduct.votes import earliest_close, may_cast, open_for
from bot.rules.decision.stages import can_block
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Capacity
from bot.rules.terms.parts import Terms
from bot.services.alternates.vote_cover import list_cover_parties
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.checks.permissions import Role, check_permission, check_timing, not_met
from bot.services.participants.attendance_history import vote_lost
from bot.services.participants.decision_roles import Right, check_alternate_authority, right_to_vote
from bot.services.participants.presiding import presider
from bot.services.participants.recusals import recusals_on
from bot.services.results.facts import at_consensus
from bot.services.results.periods import still_discussed
from bot.services.results.rules_input import load_facts
from bot.services.results.voters import can_replace_deputy_vote, check_deputy_limit, check_instructed, list_asked
from bot.services.shared_writes.messages import announce, notify, refresh_card, refresh_notification
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from bot.services.shared_writes.set_aside_votes import apply_deputy_limit, tell_member_covered
from bot.terms.countries import bank_holidays
from storage.facts import Act, Decision, Said, Statement, Step, StepKind
from storage.facts.stating import CONSENSUS_ANSWERS
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerConsensus:
    """A member's `answer` in a consensus round: agree, concern or block. The last two require `words`."""

    act: Act
    decision: str
    answer: Said
    words: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ConsensusAnswered:
    statement: str
    decision: str
    ref: str
    seat: str
    capacity: Capacity
    answer: Said


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveToVote:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class VoteOpened:
    """`asked` is the number of members who were asked to vote."""

    decision: str
    ref: str
    asked: int


def answer_consensus(tx: Transaction, command: AnswerConsensus) -> ConsensusAnswered | Refusal | FieldErrors:
    """Record a seat's answer in a consensus round, replacing any earlier one. The answer is not a vote."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now = tx.now()
    terms = tx.terms_on(decision)
    right = right_to_vote(tx, decision, terms, command.act.person, None)
    if isinstance(right, Finding):
        return refuse(tx, "consensus", right, decision)
    finding = check_timing("consensus", decision, now) or still_discussed(tx, terms, decision)
    finding = finding or _check_may_answer(tx, decision, terms, right, command)
    if finding is not None:
        return refuse(tx, "consensus", finding, decision)
    words = clean_text(command.words, lines=True)
    problem = check_words(words, name="words", limit=REASON_LIMIT, required=command.answer is not Said.AGREE)
    if problem is not None:
        return FieldErrors(errors={"words": problem})
    statement = Statement(
        team=command.act.team,
        id=tx.new_id(),
        decision=decision.id,
        seat=right.seat,
        person=command.act.person,
        capacity=right.capacity,
        kind=command.answer,
        words="" if command.answer is Said.AGREE else words,
        at=now,
    )
    return _store_answer(tx, decision, terms, statement)


def _check_may_answer(
    tx: Transaction, decision: Decision, terms: Terms, right: Right, command: AnswerConsensus
) -> Finding | None:
    """Return why this answer cannot be given for the seat, or None if it can."""
    if not at_consensus(tx, terms, decision):
        return not_met(terms, "no-consensus-sought", "consensus", ref=decision.ref)
    if command.answer is Said.BLOCK and not can_block(terms):
        return not_met(terms, "no-block", "consensus", ref=decision.ref)
    if (powerless := check_alternate_authority(tx, decision, terms, right, command.act.person)) is not None:
        return powerless
    if (lost := vote_lost(tx, decision, terms, right.seat)) is not None:
        return lost
    acting = right.capacity is Capacity.ALTERNATE
    recused = recusals_on(tx, decision.id).barred({right.seat: command.act.person}, acting=acting)
    finding = may_cast(terms, by=right.seat, channel=decision.channel, recused=recused, acting=acting)
    if not finding.met:
        return finding
    previous = _find_answer(tx, decision, right.seat)
    person = command.act.person
    if previous and previous.person != person and not can_replace_deputy_vote(tx, decision, terms, previous, person):
        return not_met(terms, "seat-has-answered", "alternates", seat=right.seat)
    return check_deputy_limit(tx, decision, terms, right) or check_instructed(tx, decision, terms, right)


def _find_answer(tx: Transaction, decision: Decision, seat: str) -> Statement | None:
    """Return the seat's current answer in the consensus round, or None."""
    return next((s for s in tx.statements(decision.id) if s.seat == seat and s.kind in CONSENSUS_ANSWERS), None)


def _store_answer(tx: Transaction, decision: Decision, terms: Terms, statement: Statement) -> ConsensusAnswered:
    previous = _find_answer(tx, decision, statement.seat)
    if previous is not None:
        tx.update(Statement, previous.id, ended="superseded")
    tx.add(statement)
    apply_deputy_limit(tx, decision)
    tell_member_covered(tx, decision, statement)
    facts = {"statement": statement.id, "seat": statement.seat, "capacity": statement.capacity.value}
    data = {**facts, "answer": statement.kind.value}
    logged_text = tx.text(statement.words) if statement.words else None
    tx.log(decision.body, "slack:consensus:answered", {**data, "words": logged_text}, decision=decision.id)
    tx.limit_redraws(*list_cover_parties(tx, decision, statement.seat))
    refresh_card(tx, decision)
    notify(tx, "consensus-receipt", decision, statement.person, statement.id, data=data)
    presiding = presider(tx, decision, terms)
    if statement.kind is not Said.AGREE and presiding is not None and presiding.person != statement.person:
        notify(tx, "concern-raised", decision, presiding.person, statement.id, data=data)
    return ConsensusAnswered(
        statement=statement.id,
        decision=decision.id,
        ref=decision.ref,
        seat=statement.seat,
        capacity=statement.capacity,
        answer=statement.kind,
    )


def move_to_vote(tx: Transaction, command: MoveToVote) -> VoteOpened | Refusal:
    """End the consensus round and open the vote, provided that the terms' minimum voting period remains."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now = tx.now()
    terms = tx.terms_on(decision)
    presiding = presider(tx, decision, terms)
    is_presiding = presiding is not None and presiding.person == command.act.person
    roles = frozenset({Role.PRESIDING} if is_presiding else ())
    chair = presiding.person if presiding else ""
    finding = check_permission("vote-opening", roles, decision=decision, terms=terms, now=now, presiding=chair)
    if finding is None and not at_consensus(tx, terms, decision):
        finding = not_met(terms, "no-consensus-sought", "consensus", ref=decision.ref)
    finding = finding or still_discussed(tx, terms, decision) or _check_time_left(terms, decision, now)
    if finding is not None or presiding is None:
        return refuse(
            tx, "vote-opening", finding or not_met(terms, "not-moving-on", "consensus", presiding=""), decision
        )

    step = Step(
        team=decision.team,
        decision=decision.id,
        kind=StepKind.VOTE,
        seat=presiding.seat,
        person=command.act.person,
        at=now,
    )
    tx.add(step)
    tx.log(decision.body, "slack:vote:opened", {"seat": presiding.seat}, decision=decision.id)

    if decision.confidential is None:  # Otherwise each voter would get this as well as the request.
        announce(tx, "vote-opened", decision, {"by": command.act.person})
    for answer in tx.statements(decision.id):
        if answer.kind in {Said.CONCERN, Said.BLOCK} and answer.person != presiding.person:
            refresh_notification(
                tx, "concern-raised", decision, presiding.person, answer.id, data={"statement": answer.id}
            )
    voters = list_asked(terms, load_facts(tx, decision))
    for seat, person in voters:
        notify(tx, "vote-asked", decision, person, f"{decision.id}:{seat}", data={"seat": seat})
    return VoteOpened(decision=decision.id, ref=decision.ref, asked=len(voters))


def _check_time_left(terms: Terms, decision: Decision, now: datetime) -> Finding | None:
    """Return a finding if less than the terms' minimum voting period remains before the deadline."""
    if decision.closes_at is None:
        return None
    period = open_for(terms, terms.classes[decision.judged_as], decision.channel)
    earliest = earliest_close(terms, period, now, bank_holidays(terms.holidays, now.year))
    if decision.closes_at >= earliest:
        return None
    facts = {"closes_at": decision.closes_at.isoformat(), "earliest": earliest.isoformat()}
    return not_met(terms, "too-late-to-vote", "opening", ref=decision.ref, **facts)
