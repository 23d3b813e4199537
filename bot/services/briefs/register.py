"""Look up decisions as a reader may see them: one decision, the register, and those to offer in a form."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import datetime

from bot.rules.facts.findings import Finding, Result
from bot.rules.facts.record import Channel
from bot.rules.terms.bands import get_class_title
from bot.services.briefs.decision import DecisionBrief, RegisterLine
from bot.services.briefs.decision_for_reader import brief_of
from bot.services.checks.permissions import PERMISSIONS, Role, check_role, not_met
from bot.services.checks.visibility import redact
from bot.services.decisions.editing import check_may_extend
from bot.services.decisions.opening_options import may_open_in
from bot.services.decisions.recorded_attendance import counted_as
from bot.services.decisions.reminders import reminder_times
from bot.services.participants.batch_reads import read_decisions
from bot.services.participants.confidentiality import can_read_decision, decision_told
from bot.services.participants.decision_roles import right_to_vote
from bot.services.participants.meeting_facts import date_decision
from bot.services.participants.presiding import presider
from bot.services.participants.viewers import find_visible_decision
from bot.services.results.denials import denials
from bot.services.results.disputes import dispute_on, find_rescindable
from bot.services.results.facts import at_consensus
from bot.services.results.outcomes import ended, find_rescinded, list_versions
from bot.services.results.rules_input import load_facts
from bot.services.results.status import read_conditions, read_outcome, with_cost
from bot.services.results.withdrawals import describe_withdrawal
from bot.services.votes.my_votes import MeantQuery, check_officer, meant_here
from storage.facts import Act, Body, Decision, DecisionState, RecordedVote
from storage.transaction import Transaction

LIMIT = 50


def build_lines(tx: Transaction, bodies: Iterable[Body], chosen: Collection[Decision]) -> tuple[RegisterLine, ...]:
    by_id = {body.id: body for body in bodies}
    read_decisions(tx, chosen)
    return tuple(_build_line(tx, by_id[decision.body], decision) for decision in chosen)


def _build_line(tx: Transaction, body: Body, stored: Decision) -> RegisterLine:
    """The outcome is worked out from the stored decision, because its cost can decide which rule applies."""
    decision, outcome = decision_told(tx, stored), read_outcome(tx, stored)
    conditions = read_conditions(tx, stored, outcome)
    conditions = conditions if can_read_decision(tx, stored) else redact(conditions)
    return RegisterLine(
        decision=decision,
        body=body,
        class_title=get_class_title(tx.terms_on(decision), decision.judged_as),
        amount_pence=with_cost(tx, decision).amount_pence if can_read_decision(tx, stored) else None,
        currency=tx.terms(body.terms).currency,
        withdrawal=describe_withdrawal(tx, decision),
        opened_at=date_decision(tx, decision, decision.opened_at),
        outcome=outcome,
        closed_at=decision.closed_at and date_decision(tx, decision),
        dispute=dispute_on(tx, decision),
        conditions=conditions,
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class BriefQuery:
    """A request for one decision, by ID or reference, as `reader` may see it. None means everyone.

    `channel` is where the request was made. `outlook` adds the forecast, and `names` the members' names for a form.
    `owed` skips the visibility check, for a queued message whose recipient's roles may have changed.
    """

    act: Act
    decision: str
    reader: str | None = None
    channel: str = ""
    outlook: bool = True
    names: bool = False
    owed: bool = False
    certainty: bool = True
    """Whether the forecast says if the result is already certain. That is slow, and no message shows it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MomentsQuery:
    act: Act


@dataclass(frozen=True, slots=True, kw_only=True)
class Moment:
    """A future time at which something is scheduled to happen."""

    id: str
    label: str
    at: datetime


def brief(tx: Transaction, query: BriefQuery) -> DecisionBrief | None:
    """Return a decision as the reader may see it, or None if it doesn't exist or the user may not see it."""
    decision = find_visible_decision(tx, query.decision, "" if query.owed else query.act.person, query.channel)
    if decision is None:
        return None
    return brief_of(
        tx, decision, query.reader, tx.now(), reckon=query.outlook, names=query.names, certainty=query.certainty
    )


def moments(tx: Transaction, query: MomentsQuery) -> tuple[Moment, ...]:  # noqa: ARG001 - every query takes one
    """List upcoming reminders, deadlines and meetings, soonest first, so that the demo can skip to them."""
    now = tx.now()
    coming: list[Moment] = []
    running, bodies = tx.decisions(state=DecisionState.OPEN, limit=LIMIT), tx.bodies()
    for decision in running:
        of = f" ({decision.ref})" if len(running) > 1 else ""
        for slot, at in reminder_times(tx.terms_on(decision), decision):
            coming.append(Moment(id=f"{decision.id}:{slot}", label=f"To the reminder{of}", at=at))
        if decision.closes_at is not None:
            coming.append(Moment(id=f"{decision.id}:close", label=f"To the deadline{of}", at=decision.closes_at))
    for body in bodies:
        of = f" ({body.key})" if len(bodies) > 1 else ""
        ahead = tx.meetings(body.id, after=now)
        coming += [Moment(id=m.id, label=f"To the next meeting{of}", at=m.held_at) for m in ahead[:1]]
    return tuple(sorted((m for m in coming if m.at > now), key=lambda m: (m.at, m.id)))


def register_lines(
    tx: Transaction, bodies: Iterable[Body], state: DecisionState | None, limit: int
) -> tuple[RegisterLine, ...]:
    """Return register lines for the newest `limit` decisions across these bodies, loading no others."""
    known = tuple(bodies)
    return build_lines(tx, known, tx.latest([body.id for body in known], state, limit=limit))


def list_choices(tx: Transaction, query: MeantQuery) -> list[tuple[Decision, Finding | None]]:
    """Return each candidate, with the reason why this person can't use the command on it, if there is one."""
    return [(decision, _check_choice(tx, query, decision)) for decision in meant_here(tx, query)]


def _check_choice(tx: Transaction, query: MeantQuery, decision: Decision) -> Finding | None:
    if not query.offered_for:
        return check_officer(tx, query, decision) if query.to else None
    if query.offered_for == "opening" and (body := tx.body(decision.body)):  # The terms decide this, not a role.
        finding = may_open_in(tx, body, query.act.person, Channel.REMOTE)
        return None if finding.met else finding
    if query.offered_for == "extension":
        return check_may_extend(tx, load_facts(tx, decision), tx.terms_on(decision), query.act.person)
    return _check_roles(tx, query, decision)


def _check_roles(tx: Transaction, query: MeantQuery, decision: Decision) -> Finding | None:
    person, terms, needed = query.act.person, tx.terms_on(decision), PERMISSIONS[query.offered_for].roles
    if query.offered_for in {"consensus", "vote-opening"} and not at_consensus(tx, terms, decision):
        return not_met(terms, "no-consensus-sought", "consensus", ref=decision.ref)
    if Role.HOLDER in needed:
        right = right_to_vote(tx, decision, terms, person, None)
        return right if isinstance(right, Finding) else None
    chair = presiding.person if (presiding := presider(tx, decision, terms)) else ""
    roles = {Role.PRESIDING} if person == chair else set()
    if Role.RECORDED_FOR in needed and _is_recorded_for(tx, decision, person):
        roles.add(Role.RECORDED_FOR)
    return check_role(query.offered_for, frozenset(roles), terms, presiding=chair)


def _is_recorded_for(tx: Transaction, decision: Decision, person: str) -> bool:
    has_vote = any(vote.decision == decision.id for vote in tx.all(RecordedVote, person=person))
    has_objected = any(denial.person == person for denial in denials(tx, decision.id))
    return has_vote or has_objected or bool(counted_as(tx, load_facts(tx, decision), person))


@dataclass(frozen=True, slots=True, kw_only=True)
class FollowedBrief:
    """The decision that a new vote follows. It has no titles or amounts, so anyone may see it."""

    id: str
    original: str
    """The ID of the decision whose words a new vote starts from. That is never a rescission."""
    matter: str
    is_rescission: bool = False
    in_force: str = ""
    """The ID of the decision that a new vote can replace or rescind, or "" if there is none."""
    in_force_ref: str = ""
    has_spending: bool = False
    """Whether any version of the proposal was carried with a cost."""
    can_vote: bool = False
    """Whether the reader can put a rescission to a vote between meetings."""


def read_followed(tx: Transaction, query: BriefQuery) -> FollowedBrief | None:
    decision = find_visible_decision(tx, query.decision, query.act.person, query.channel)
    if decision is None:
        return None
    in_force = find_rescindable(tx, decision)
    return FollowedBrief(
        id=decision.id,
        original=(find_rescinded(tx, decision) or decision).id,
        matter=decision.matter,
        is_rescission=bool(decision.rescinds),
        in_force=in_force.id if in_force else "",
        in_force_ref=in_force.ref if in_force else "",
        has_spending=any(_was_carried_with_cost(tx, version) for version in list_versions(tx, decision)),
        can_vote=in_force is not None and _can_vote_on(tx, in_force, query.act.person),
    )


def _was_carried_with_cost(tx: Transaction, decision: Decision) -> bool:
    outcome = ended(tx, decision) if with_cost(tx, decision).amount_pence else None
    return outcome is not None and outcome.result in (Result.CARRIED, Result.NOT_RATIFIED)


def _can_vote_on(tx: Transaction, original: Decision, person: str) -> bool:
    body = tx.body(original.body)
    if body is None or not may_open_in(tx, body, person, Channel.REMOTE).met:
        return False
    kinds = map(tx.terms(body.terms).classes.get, (original.decision_class, original.judged_as))
    return all(kind is None or kind.taken_in(Channel.REMOTE) for kind in kinds)
