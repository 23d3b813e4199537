"""How a decision stands: its state, the steps that are outstanding, and whether anyone may act on it.

That can depend on a member's report of spending, and on whether the body has rejected the matter before.

Every read model of a decision has it as `status`, and a service calls `read_status`. SQL may narrow a search, but never
decides a status. Signing, ratifying and the ledger read the outcome instead.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum
from typing import Final, Literal
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import Lost, out_of_turn
from bot.rules.days.dates import day_of
from bot.rules.facts.findings import Finding, Outcome, Result, Waiting
from bot.rules.terms.bands import list_classes_to_meet
from bot.rules.terms.parts import Terms
from bot.services.matters.resemblance import is_bare_verdict
from bot.services.participants.meeting_facts import date_decision
from bot.services.results.disputes import Dispute, dispute_on, is_in_force
from bot.services.results.facts import find_spending_word, get_entry, is_spending
from bot.services.results.meeting_records import has_waiting_refusal
from bot.services.results.outcomes import approvals_missing, ended, list_versions, outcome_now
from bot.services.results.referrals import find_compromise
from bot.services.results.rules_input import load_facts
from bot.services.results.ties import find_casting_end, is_waiting_tie
from bot.services.results.write_ups import MAX_HOLD, find_held_batch, list_held_batches
from storage.facts import Body, Decision, DecisionState, MoneyWord, Step, StepKind
from storage.transaction import Transaction

APPROVAL: Final = "approval"
"""The step of a member's organisation approving. It changes no result, so the rules engine doesn't know of it."""
RECEIPTS: Final = "receipts"
"""The step of a meeting's receipts being sent. It is listed only once nothing else holds the spending."""
OutstandingStep = Waiting | Literal["approval", "receipts"]
_STEP_ORDER: tuple[OutstandingStep, ...] = (
    *(Waiting.MEMBER, Waiting.RULING, Waiting.CASTING_VOTE, Waiting.CONFIRMATION),
    *(Waiting.SIGNATURE, APPROVAL, RECEIPTS, Waiting.RATIFICATION),
)

FOLLOWING = frozenset({Waiting.SIGNATURE, Waiting.RATIFICATION})


# How a decision stands: its state, the steps that are outstanding, and whether anyone may act on it.
# Every screen, message and file reads this. `derive_status` is pure, so a read model offers the status as a property of
# its outcome, dispute and `Conditions`. `read_status` reads those from the record.
# `docs/contributing/recipes.md` says how to add a state.


class State(StrEnum):
    """`docs/reference/statuses.md` gives the meaning of each."""

    OPEN = "open"
    WITHDRAWN = "withdrawn"
    FINAL = "final"
    CASTING_VOTE = "casting-vote"
    CHAIRS_ACTION = "chairs-action"
    NOT_FINAL = "not-final"
    CHAIRS_ACTION_NOT_FINAL = "chairs-action-not-final"
    UNAUTHORISED = "unauthorised"
    TIED = "tied"
    MEMBER = "member"
    RULING = "ruling"
    SIGNATURE = "signature"
    CONFIRMATION = "confirmation"
    DISPUTED = "disputed"
    REPLACED = "replaced"
    RESCINDED = "rescinded"
    DECLINED = "declined"
    NOT_CARRIED = "not-carried"
    TIE_FALLS = "tie-falls"
    NOT_RATIFIED = "not-ratified"
    VETOED = "vetoed"
    DISPUTE_PROCEDURE = "dispute-procedure"
    INQUORATE = "inquorate"
    NOT_CONFIRMED = "not-confirmed"
    COUNT_UNUSABLE = "count-unusable"
    WITHOUT_NOTICE = "without-notice"
    INVALID = "invalid"
    NO_CONSENSUS = "no-consensus"
    DEFERRED = "deferred"
    REFERRED = "referred"


class MayAct(StrEnum):
    """Whether money may be spent, or work may start."""

    YES = "yes"
    PROVISIONALLY = "provisionally"
    """Only ratification is outstanding."""
    ONCE_SIGNED = "once-signed"
    NOT_YET = "not-yet"
    STOP = "stop"
    """It passed or seemed to, so people have to be told not to act."""
    NO = "no"
    """Nothing has passed."""


FINAL = frozenset({State.FINAL, State.CASTING_VOTE, State.CHAIRS_ACTION})
NOT_FINAL = frozenset({State.NOT_FINAL, State.CHAIRS_ACTION_NOT_FINAL})
IN_FORCE = FINAL | NOT_FINAL | {State.UNAUTHORISED}
SUPERSEDED = frozenset({State.REPLACED, State.RESCINDED})
VOID = frozenset({State.NOT_CONFIRMED, State.COUNT_UNUSABLE, State.WITHOUT_NOTICE})
PENDING = frozenset(
    {State.TIED, State.MEMBER, State.RULING, State.SIGNATURE, State.CONFIRMATION, State.DECLINED, State.DISPUTED}
)
"""The decision is closed and is not in force, but someone can still bring it into force."""
REJECTED = frozenset({State.NOT_CARRIED, State.TIE_FALLS, State.NOT_RATIFIED, State.VETOED})
NO_DECISION = VOID | {
    *(State.INQUORATE, State.INVALID, State.NO_CONSENSUS, State.REFERRED, State.DEFERRED, State.DISPUTE_PROCEDURE)
}
"""The vote is over, but did not settle the question."""
_STOPPED = VOID | SUPERSEDED | {State.DISPUTED, State.DECLINED, State.VETOED, State.NOT_RATIFIED, State.UNAUTHORISED}
_BY_RESULT = {
    Result.INQUORATE: State.INQUORATE,
    Result.NO_CONSENSUS: State.NO_CONSENSUS,
    Result.REFERRED: State.REFERRED,
    Result.DISPUTED: State.DISPUTE_PROCEDURE,
    Result.DEFERRED: State.DEFERRED,
    Result.NOT_RATIFIED: State.NOT_RATIFIED,
    Result.VETOED: State.VETOED,
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Conditions:
    """What a status depends on, apart from the outcome and any dispute.

    `DecisionBrief.conditions` builds these for cards and messages, and `read_conditions` for everything else.
    """

    is_chairs_action: bool = False
    is_delegated: bool = False
    """The terms let the secretary take one too, so a chair's action is called an urgent decision."""
    is_spending: bool = False
    is_rescission: bool = False
    is_unauthorised: bool = False
    """It passed as an ordinary decision, and a member named a cost only afterwards."""
    is_declined: bool = False
    """The signatory's latest answer was no."""
    needs_approval: bool = False
    awaits_chair: bool = False
    """The terms ask the Chair to confirm that the vote was in order, and the Chair has yet to."""
    has_waiting_refusal: bool = False
    """A meeting's refusal to ratify is recorded, and is still to be confirmed."""
    has_casting_lapsed: bool = False
    """No one can now give the casting vote that the outcome waits for."""
    loses_ties: bool = False
    """The terms have no way to break a tie."""
    is_unannounced: bool = False
    """It is spending, and its meeting's receipts have not been sent, so no one has had the chance to object."""
    is_ratification_unannounced: bool = False
    """A meeting's ratification has not been sent to anyone, so its recorder may still remove it."""
    compromise: str = ""
    """The reference of the motion that its meeting put in its place, so that it needs no dispute procedure."""


NO_CONDITIONS = Conditions()


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionStatus:
    state: State
    may_act: MayAct = MayAct.NO
    steps: tuple[OutstandingStep, ...] = ()
    """What is outstanding, in the order in which it happens. Nothing is while it is disputed, or once replaced."""
    successor: str = ""
    """The reference of the decision that replaced or rescinded it, or that settles a dispute about it."""
    is_ratification_disputed: bool = False
    """A meeting's ratification fails without the members who deny how they were counted."""
    is_veto_open: bool = False
    """The signature among the steps is really the time in which it can be vetoed."""
    conditions: Conditions = NO_CONDITIONS
    awaits_nomination: bool = False
    """The member's answer that it waits for is the Chair's, on a nomination to chair."""
    lacks_cost: bool = False
    """Its cost was not stated, which is why it authorises no spending if it is carried."""

    @property
    def is_final(self) -> bool:
        return self.state in FINAL

    @property
    def allows_action(self) -> bool:
        return self.may_act in (MayAct.YES, MayAct.PROVISIONALLY)

    @property
    def is_disputed(self) -> bool:
        """Whether its result turns on something that a member disputes, and no new vote has begun."""
        return self.state is State.DISPUTED and not self.successor

    @property
    def needs_signature(self) -> bool:
        """Whether a signatory has yet to answer."""
        return Waiting.SIGNATURE in self.steps and self.state is not State.DECLINED and not self.is_veto_open


def derive_status(
    stage: DecisionState, outcome: Outcome | None, dispute: Dispute | None, conditions: Conditions
) -> DecisionStatus:
    """Return the status of a decision from its current outcome, which is None if it is open or withdrawn."""
    if outcome is None:
        state = State.OPEN if stage is DecisionState.OPEN else State.WITHDRAWN
        return DecisionStatus(state=state, conditions=conditions)
    if dispute is not None and not dispute.stands:
        state = State.RESCINDED if dispute.rescinded else State.REPLACED if dispute.overtaken else State.DISPUTED
        return DecisionStatus(state=state, may_act=MayAct.STOP, successor=dispute.again, conditions=conditions)
    steps = _list_steps(outcome, conditions)
    state = _find_state(outcome, steps, conditions)
    is_ratification_disputed = dispute is not None and bool(dispute.fallen)
    is_stopped = state in _STOPPED or is_ratification_disputed or conditions.has_waiting_refusal
    return DecisionStatus(
        state=state,
        may_act=MayAct.STOP if is_stopped else _find_permission(state, steps),
        steps=steps,
        is_ratification_disputed=is_ratification_disputed,
        is_veto_open=Waiting.SIGNATURE in steps and _has_finding(outcome, "veto"),
        conditions=conditions,
        awaits_nomination=outcome.awaits_nomination,
        lacks_cost=outcome.lacks_cost,
    )


def _list_steps(outcome: Outcome, conditions: Conditions) -> tuple[OutstandingStep, ...]:
    steps: set[OutstandingStep] = set(outcome.waiting_for)
    if outcome.result is Result.CARRIED and conditions.awaits_chair:
        steps.add(Waiting.CONFIRMATION)
    if outcome.result is Result.CARRIED and conditions.needs_approval:
        steps.add(APPROVAL)
    if conditions.has_casting_lapsed:
        steps.discard(Waiting.CASTING_VOTE)
    if outcome.result is Result.CARRIED and conditions.is_ratification_unannounced:
        steps.add(Waiting.RATIFICATION)
    is_held = conditions.is_unannounced and not outcome.lacks_cost
    if outcome.result is Result.CARRIED and is_held and steps <= {Waiting.RATIFICATION}:
        steps.add(RECEIPTS)
    return tuple(step for step in _STEP_ORDER if step in steps) if steps else ()


def _find_permission(state: State, steps: tuple[OutstandingStep, ...]) -> MayAct:
    holding = [step for step in steps if step is not Waiting.RATIFICATION]
    if holding == [Waiting.SIGNATURE]:
        return MayAct.ONCE_SIGNED
    if state not in IN_FORCE:
        return MayAct.NOT_YET if state is State.CONFIRMATION or Waiting.SIGNATURE in steps else MayAct.NO
    if holding:
        return MayAct.NOT_YET
    return MayAct.PROVISIONALLY if steps else MayAct.YES


def _find_state(outcome: Outcome, steps: tuple[OutstandingStep, ...], conditions: Conditions) -> State:
    if Waiting.SIGNATURE in steps and (conditions.is_declined or _has_finding(outcome, "signature-declined")):
        return State.DECLINED
    if outcome.result is Result.CARRIED:
        return _find_carried_state(outcome, steps, conditions)
    if outcome.result is Result.UNDETERMINED:
        return _find_undetermined_state(outcome)
    if outcome.result is Result.TIED:
        return State.TIED if steps else State.TIE_FALLS
    unmet = {finding.code for finding in outcome.findings if finding.met is False}
    if unmet & {"class-not-here", "urgent-authority"}:
        return State.INVALID
    lost = State.TIE_FALLS if _fell_on_tie(outcome, conditions) else State.NOT_CARRIED
    return _BY_RESULT.get(outcome.result, lost)


def _find_carried_state(outcome: Outcome, steps: tuple[OutstandingStep, ...], conditions: Conditions) -> State:
    if conditions.is_unauthorised or outcome.lacks_cost:
        return State.UNAUTHORISED
    if conditions.is_chairs_action:
        return State.CHAIRS_ACTION_NOT_FINAL if steps else State.CHAIRS_ACTION
    if steps:
        return State.NOT_FINAL
    return State.CASTING_VOTE if has_casting_vote(outcome) else State.FINAL


def _find_undetermined_state(outcome: Outcome) -> State:
    if outcome.count_problem is not None:
        return State.COUNT_UNUSABLE
    if outcome.lacks_notice:
        return State.WITHOUT_NOTICE
    for step in (Waiting.MEMBER, Waiting.RULING, Waiting.CONFIRMATION, Waiting.SIGNATURE):
        if step in outcome.waiting_for:
            return State(step.value)
    return State.NOT_CONFIRMED if outcome.is_refused_entry else State.INVALID


def _fell_on_tie(outcome: Outcome, conditions: Conditions) -> bool:
    if _has_finding(outcome, "casting-not-given"):
        return True
    is_tie = _has_finding(outcome, "tie", "tie-of-some") or (conditions.loses_ties and is_equal_vote(outcome))
    return is_tie and is_within_one_vote(outcome) and not has_casting_vote(outcome)


def is_within_one_vote(outcome: Outcome) -> bool:
    """Return whether one more vote in favour might have been enough. If not, an equal vote is not why it fell."""
    return outcome.needed is None or outcome.needed <= outcome.votes_for + 1


def is_equal_vote(outcome: Outcome) -> bool:
    """Return whether a decision was lost with as many votes for as against, and not through a group's veto."""
    is_vetoed = any(finding.code == "ceiling" and finding.met is False for finding in outcome.findings)
    return outcome.result is Result.LOST and outcome.votes_for == outcome.votes_against > 0 and not is_vetoed


def has_casting_vote(outcome: Outcome) -> bool:
    return any(finding.code == "casting-vote" and finding.met is not None for finding in outcome.findings)


def _has_finding(outcome: Outcome, *codes: str) -> bool:
    return any(finding.code in codes for finding in outcome.findings)


def not_its_turn(
    tx: Transaction,
    body: Body,
    terms: Terms,
    decision_class: str,
    text: str,
    *,
    after: str = "",
    matter: str = "",
    at: datetime,
    own: str = "",
) -> Finding | None:
    """Return a finding if the matter's earlier defeats, or lack of them, bar a proposal of this class now.

    The proposal continues `matter`, or the decision `after`. It is dated `at`, and `terms` are those for its cost.
    If it is already on record, `own` is its ID, and only the decisions that opened before it count.
    """
    kinds = list_classes_to_meet(terms, decision_class) if decision_class in terms.classes else ()
    if all(kind.not_again is None and kind.only_after is None for kind in kinds):
        return None
    zone, itself = ZoneInfo(terms.time_zone), tx.decision(own) if own else None
    lost = [
        Lost(day_of(date_decision(tx, row), zone), row.decision_class)
        for row in _list_earlier(tx, body, text, after, matter)
        if itself is None or (row.id != own and row.opened_at <= itself.opened_at)
        if row.closed_at and (outcome := ended(tx, row)) and outcome.result is Result.LOST
    ]
    return next(filter(None, (out_of_turn(kind, lost, day_of(at, zone)) for kind in kinds)), None)


def _list_earlier(tx: Transaction, body: Body, text: str, after: str, matter: str) -> Iterator[Decision]:
    """Yield the decisions of the matter, and any with the same words, whatever their proposer says of them."""
    words, rows = bare(text), () if is_bare_verdict(text) else tx.decision_texts([body.id])
    yield from filter(None, (tx.decision(ident) for ident, _, _, wording, *_ in rows if bare(wording) == words))
    if not matter and after and (earlier := tx.decision(after)) is not None:
        matter = earlier.matter
    yield from (decision for decision in (tx.matter_decisions(matter) if matter else ()) if decision.body == body.id)


def bare(text: str) -> str:
    """Normalise text for comparison by removing case and punctuation."""
    return " ".join("".join(c if c.isalnum() else " " for c in text.casefold()).split())


def find_later_report(tx: Transaction, decision: Decision) -> MoneyWord | None:
    """Return a statement of spending from a later vote in the same words, if this one was carried as ordinary business.

    Such a decision did not pass the spending rule, so it authorises no spending.
    """
    if decision.outcome is None or not tx.opened_again(decision.id) or is_spending(tx, decision):
        return None
    words = [
        word
        for version in list_versions(tx, decision)
        if version.money_class and version.opened_at > decision.opened_at and bare(version.text) == bare(decision.text)
        for word in tx.money_words(version.id)
    ]
    return words[-1] if words and words[-1].commits and is_in_force(tx, decision) else None


def with_cost(tx: Transaction, decision: Decision) -> Decision:
    """Return the decision for display. If it names no amount and a member has named one, it has the member's."""
    word = None if decision.amount_pence or decision.lacks_cost else find_spending_word(tx, decision)
    return replace(decision, amount_pence=word.amount_pence) if word and word.amount_pence else decision


def is_open_spending_vote(tx: Transaction, decision: Decision) -> bool:
    return decision.state is DecisionState.OPEN and is_spending(tx, decision)


def read_status(tx: Transaction, decision: Decision) -> DecisionStatus:
    return read_status_of(tx, decision, read_outcome(tx, decision))


def read_status_of(tx: Transaction, decision: Decision, outcome: Outcome | None) -> DecisionStatus:
    conditions = read_conditions(tx, decision, outcome)
    return derive_status(decision.current_state, outcome, dispute_on(tx, decision), conditions)


def read_outcome(tx: Transaction, decision: Decision) -> Outcome | None:
    """Return `outcome_now`, without counting again where that can't change the result or what it waits for.

    A register can have thousands of decisions. If one was only signed or ratified since its close, the announced
    outcome is adjusted instead, and keeps its findings.
    """
    announced = decision.outcome if decision.withdrawn_at is None else None
    if announced is None or (decision.hold is None and not announced.waiting_for):
        return ended(tx, decision)
    answer, signature = tx.ratification(decision.id), tx.signature(decision.id)
    is_refused = (answer is not None and not answer.ratified) or (signature is not None and not signature.signed)
    is_plain = announced.result is Result.CARRIED and announced.waiting_for <= FOLLOWING and not is_refused
    if not is_plain or decision.hold or decision.unopposed_at or _may_count_differently(tx, decision):
        return outcome_now(tx, load_facts(tx, decision))
    done = {Waiting.SIGNATURE: signature, Waiting.RATIFICATION: answer}
    return replace(announced, waiting_for=frozenset(step for step in announced.waiting_for if done[step] is None))


def _may_count_differently(tx: Transaction, decision: Decision) -> bool:
    """Return whether a ruling, denial, departure or deputy's confirmation could have changed which votes count."""
    if decision.later_departures or tx.conflicts(decision.id) or tx.denials(decision.id):
        return True
    tabled = tx.tabled(decision.id)
    return tabled is not None and bool(tx.sendings(tabled.meeting))


def read_conditions(tx: Transaction, decision: Decision, outcome: Outcome | None) -> Conditions:
    """Return the conditions of a decision whose current outcome is known. Each is read only if it could apply."""
    if outcome is None:
        return NO_CONDITIONS
    terms = tx.terms_on(decision)
    signature = tx.signature(decision.id) if Waiting.SIGNATURE in outcome.waiting_for else None
    steps = tx.steps(decision.id) if wants_confirmation(terms, decision.outcome) else ()
    casting_end = find_casting_end(tx, load_facts(tx, decision), tx.now()) if is_waiting_tie(outcome) else None
    return Conditions(
        is_chairs_action=bool(terms.channels[decision.channel].alone),
        is_delegated=terms.is_urgent_delegated,
        is_spending=is_spending(tx, decision),
        is_rescission=bool(decision.rescinds),
        is_unauthorised=find_later_report(tx, decision) is not None,
        is_declined=signature is not None and not signature.signed,
        needs_approval=bool(approvals_missing(tx, decision)),
        awaits_chair=is_awaiting_chair(terms, decision.outcome, steps),
        has_waiting_refusal=bool(outcome.waiting_for) and has_waiting_refusal(tx, decision),
        has_casting_lapsed=casting_end is not None,
        loses_ties=loses_ties(terms),
        is_unannounced=is_unannounced(tx, decision),
        is_ratification_unannounced=is_ratification_unannounced(tx, decision),
        compromise=find_compromise(tx, decision, outcome),
    )


def is_unannounced(tx: Transaction, decision: Decision) -> bool:
    """Return whether a motion is spending that waits for its meeting's receipts."""
    is_recent = decision.processed_at is not None and tx.now() < decision.processed_at + MAX_HOLD
    return is_recent and is_spending(tx, decision) and find_held_batch(tx, decision) is not None


def is_ratification_unannounced(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision was ratified by a meeting that is still holding its summary and receipts."""
    answer = tx.ratification(decision.id) if decision.outcome and decision.outcome.waiting_for else None
    if answer is None or not answer.ratified or tx.now() >= answer.at + MAX_HOLD:
        return False
    return any(decision.id in batch.entries for batch in list_held_batches(tx, decision.body, answer.meeting))


def wants_confirmation(terms: Terms, outcome: Outcome | None) -> bool:
    """Return whether the terms require the chair to confirm this outcome, after a vote or a consensus round."""
    return terms.confirmation is not None and outcome is not None and outcome.present is not None


def is_awaiting_chair(terms: Terms, announced: Outcome | None, steps: Collection[Step]) -> bool:
    """Return whether the Chair's confirmation of a vote is required, and is due. An unconfirmed record comes first."""
    if announced is None or not wants_confirmation(terms, announced):
        return False
    may_be_tie = not announced.waiting_for.isdisjoint({Waiting.CASTING_VOTE, Waiting.MEMBER, Waiting.RULING})
    entry = get_entry(steps, with_casting=may_be_tie)
    return entry is None and all(step.kind is not StepKind.CONFIRMED for step in steps)


def loses_ties(terms: Terms) -> bool:
    return not terms.tie.casting_vote and terms.tie.otherwise == "lost"
