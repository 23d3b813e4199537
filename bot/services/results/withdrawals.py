"""Check who may withdraw or amend an open vote or a chair's action, and describe an action that was withdrawn."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bot.rules.conduct.votes import may_open
from bot.rules.facts.findings import Finding, Result, Waiting
from bot.rules.facts.record import Channel
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import Role, check_permission, not_met
from bot.services.participants.acting_chair import could_act, list_acting_chairs, list_officers
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.cover import can_vice_chair_act, find_away
from bot.services.participants.decision_roles import SECRETARIAT, actors, offices
from bot.services.participants.seats import seated_under
from bot.services.participants.viewers import find_visible_decision
from bot.services.results.facts import DecisionFacts, get_body, is_decided_alone
from bot.services.results.meeting_records import find_waiting_answer
from bot.services.results.outcomes import outcome_now, overtaken
from bot.services.results.rules_input import load_facts
from storage.facts import Act, Decision, DecisionState, ItemKind, ItemState
from storage.transaction import Transaction

WITHDRAWN = "slack:chairs-action:withdrawn"


# Say who may withdraw or correct a chair's action, and describe one that was withdrawn.
# Its row stays closed, with the outcome that was announced. `outcome_now` and `Decision.current_state` are where the
# withdrawal takes effect, so it has no result, waits for nothing and allows no further act.


@dataclass(frozen=True, slots=True, kw_only=True)
class Withdrawal:
    at: datetime
    by: str
    reason: str
    is_unsigned: bool
    """It still needed a signature."""
    had_effect: bool
    """People had been free to act on it, or to start spending."""


def describe_withdrawal(tx: Transaction, decision: Decision) -> Withdrawal | None:
    """Return the withdrawal of a chair's action, or None for any other decision."""
    if decision.withdrawn_at is None:
        return None
    before = outcome_now(tx, load_facts(tx, replace(decision, withdrawn_at=None)))
    is_unsigned = before is not None and Waiting.SIGNATURE in before.waiting_for
    return Withdrawal(
        at=decision.withdrawn_at,
        by=decision.withdrawn_by or "",
        reason=decision.withdrawn_reason or "",
        is_unsigned=is_unsigned,
        had_effect=before is not None and before.result is Result.CARRIED and not is_unsigned,
    )


def is_chairs_action(tx: Transaction, decision: Decision) -> bool:
    return decision.state is DecisionState.CLOSED and is_decided_alone(tx, decision)


def check_action_withdrawal(tx: Transaction, decision: Decision, person: str) -> Finding | None:
    """Return why a person may not withdraw or correct this decision as a chair's action, or None if they may."""
    terms = tx.terms_on(decision)
    if not is_chairs_action(tx, decision):
        return not_met(terms, "not-a-chairs-action", "urgent", ref=decision.ref)
    if Role.OPENER not in offices(tx, decision, terms, person) and not _has_power(tx, decision, person):
        return not_met(terms, "not-the-decider", "urgent")
    return check_still_withdrawable(tx, decision)


def check_still_withdrawable(tx: Transaction, decision: Decision) -> Finding | None:
    """Return why no one can withdraw a chair's action any longer, or None."""
    terms = tx.terms_on(decision)
    if _is_received(tx, decision):
        return not_met(terms, "action-received", "urgent")
    outcome = outcome_now(tx, load_facts(tx, decision))
    if outcome is None or not (outcome.result is Result.CARRIED or outcome.waiting_for):
        return not_met(terms, "action-ended", "urgent", ref=decision.ref)
    return overtaken(tx, decision, "urgent")


def find_correctable(tx: Transaction, decisions: Sequence[Decision], person: str) -> Decision | None:
    """Return the latest of these decisions that is a chair's action which the person may correct."""
    return next((row for row in reversed(decisions) if check_action_withdrawal(tx, row, person) is None), None)


def _has_power(tx: Transaction, decision: Decision, person: str) -> bool:
    """Return whether the terms now in force let the person take chair's action."""
    terms = tx.terms(get_body(tx, decision).terms)
    is_away = can_vice_chair_act(tx, decision.body, terms)
    return any(
        may_open(terms, by=actor, decision_class=name, channel=Channel.URGENT, reason="-", chair_away=is_away).met
        for actor in actors(tx, decision.body, terms, person)
        for name in terms.classes
    )


def _is_received(tx: Transaction, decision: Decision) -> bool:
    """Return whether a meeting has noted it or answered on its ratification, even if that answer is still in doubt."""
    if tx.meeting_answers(decision.id) or find_waiting_answer(tx, decision) is not None:
        return True
    noted = (ItemKind.NOTING, decision.id, ItemState.DONE)
    return any((item.kind, item.decision, item.state) == noted for item in tx.matter_items(decision.matter))


@dataclass(frozen=True, slots=True, kw_only=True)
class WithdrawalQuery:
    act: Act
    decision: str
    channel: str = ""


def check_can_withdraw(tx: Transaction, query: WithdrawalQuery) -> Finding | None:
    """Return why the user may not withdraw a vote that they can see, before they fill in the form."""
    person = query.act.person
    decision = find_visible_decision(tx, query.decision, person, query.channel)
    return None if decision is None else explain_withdrawal(tx, decision, person)


def check_withdrawal(
    tx: Transaction, facts: DecisionFacts, terms: Terms, person: str, roles: frozenset[Role]
) -> Finding | None:
    """Return why a person may not withdraw a vote or a chair's action, or None.

    On a vote, the other officers act for a Chair who is ruled out. If she is away, her stand-in can withdraw it.
    """
    decision, ruled_out = facts.decision, facts.ruled.people
    if is_chairs_action(tx, decision):
        return check_action_withdrawal(tx, decision, person)
    is_free_officer = person not in ruled_out and not roles.isdisjoint({Role.VICE_CHAIR, Role.SECRETARIAT})
    if ruled_out and is_free_officer and seated_under(tx, decision.body, terms).get(terms.chair or "") in ruled_out:
        roles |= {Role.CHAIR}
    if roles.isdisjoint({Role.OPENER, Role.CHAIR}) and acts_for_opener(tx, decision, person):
        roles |= {Role.OPENER}
    finding = check_permission("withdrawal", roles, decision=decision, terms=terms, now=tx.now())
    return finding or check_free_to_end(facts, terms, person)


def explain_withdrawal(tx: Transaction, decision: Decision, person: str) -> Finding | None:
    """Return the finding of `check_withdrawal` as someone who has asked to withdraw the decision should read it."""
    terms, facts = tx.terms_on(decision), load_facts(tx, decision)

    def check(who: str) -> Finding | None:
        return check_withdrawal(tx, facts, terms, who, offices(tx, decision, terms, who))

    finding = check(person)
    return finding and name_those_acting(tx, decision, finding, may=lambda who: check(who) is None)


def name_those_acting(tx: Transaction, decision: Decision, finding: Finding, *, may: Callable[[str], bool]) -> Finding:
    """Replace "only the Chair or the opener" with a refusal that names anyone who `may` act in the Chair's place.

    That shows that she is away or ruled out, so it is only for someone who may read the decision.
    """
    if finding.code != "not-the-opener":
        return finding
    if find_visible_decision(tx, decision.id, tx.act.person) is None or not can_read_decision(tx, decision):
        return finding
    terms, body = tx.terms_on(decision), get_body(tx, decision)
    officers = (*list_acting_chairs(tx, body, decision), *list_officers(tx, body), *tx.officers(body.id, SECRETARIAT))
    acting = tuple(
        who
        for who in dict.fromkeys(officers)
        if offices(tx, decision, terms, who).isdisjoint({Role.OPENER, Role.CHAIR}) and may(who)
    )
    return replace(finding, code="not-acting-for-chair", facts={"people": acting}) if acting else finding


def acts_for_opener(tx: Transaction, decision: Decision, person: str) -> bool:
    """Return whether a Chair started this open vote between meetings and is away, and the person acts for her."""
    if decision.state is not DecisionState.OPEN or decision.channel is not Channel.REMOTE:
        return False
    body = get_body(tx, decision)
    if decision.opened_by not in list_officers(tx, body) or not could_act(tx, body, person):
        return False
    return decision.opened_by in find_away(tx, body.id) and person in list_acting_chairs(tx, body, decision)


def check_free_to_end(facts: DecisionFacts, terms: Terms, person: str) -> Finding | None:
    """Return a finding if the person is ruled out, or may yet be, and ending the vote would discard others' votes."""
    is_ruled_out = person in facts.ruled.people
    if not is_ruled_out and person not in facts.unruled.people:
        return None
    voters = {ballot.cast_by for ballot in facts.ballots} | {answer.person for answer in facts.consensus.values()}
    voters |= {proxy.lodged_by for proxy in facts.proxies_in_force if proxy.instruction}
    if not voters.union(facts.count_voters.values()) - {person}:
        return None
    return not_met(terms, "ruled-out-of-withdrawing" if is_ruled_out else "ruling-before-withdrawing", "conflicts")
