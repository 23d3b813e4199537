"""How a decision stands: its state, the steps that are outstanding, and whether anyone may act on it.

Every screen, message and file reads this. `derive_status` is pure, so a read model offers the status as a property of
its outcome, dispute and `Conditions`. `bot.services.record.status_facts` reads those from the record.
`docs/contributing/recipes.md` says how to add a state.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from typing import TYPE_CHECKING, Final, Literal

from bot.rules.facts.findings import Result, Waiting
from storage.facts import DecisionState

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.services.record.disputes import Dispute

APPROVAL: Final = "approval"
"""The step of a member's organisation approving. It changes no result, so the rules engine doesn't know of it."""
RECEIPTS: Final = "receipts"
"""The step of a meeting's receipts being sent. It is listed only once nothing else holds the spending."""
Step = Waiting | Literal["approval", "receipts"]
_STEP_ORDER: tuple[Step, ...] = (
    *(Waiting.MEMBER, Waiting.RULING, Waiting.CASTING_VOTE, Waiting.CONFIRMATION),
    *(Waiting.SIGNATURE, APPROVAL, RECEIPTS, Waiting.RATIFICATION),
)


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
    steps: tuple[Step, ...] = ()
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
    def is_in_doubt(self) -> bool:
        """Whether its result or its ratification is disputed, or is still to be confirmed."""
        is_ratification_in_doubt = self.is_ratification_disputed or self.conditions.has_waiting_refusal
        return self.is_disputed or self.state is State.CONFIRMATION or is_ratification_in_doubt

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


def _list_steps(outcome: Outcome, conditions: Conditions) -> tuple[Step, ...]:
    steps: set[Step] = set(outcome.waiting_for)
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


def _find_permission(state: State, steps: tuple[Step, ...]) -> MayAct:
    holding = [step for step in steps if step is not Waiting.RATIFICATION]
    if holding == [Waiting.SIGNATURE]:
        return MayAct.ONCE_SIGNED
    if state not in IN_FORCE:
        return MayAct.NOT_YET if state is State.CONFIRMATION or Waiting.SIGNATURE in steps else MayAct.NO
    if holding:
        return MayAct.NOT_YET
    return MayAct.PROVISIONALLY if steps else MayAct.YES


def _find_state(outcome: Outcome, steps: tuple[Step, ...], conditions: Conditions) -> State:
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


def _find_carried_state(outcome: Outcome, steps: tuple[Step, ...], conditions: Conditions) -> State:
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
