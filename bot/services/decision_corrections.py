"""Correct a decision before anyone else has voted, by withdrawing it and opening the corrected version in its place.

It can also be done later, as an amendment or in place of withdrawing the vote and starting another. The voting period
then restarts and everyone votes again.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.support import enough_ask, seconders
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Capacity, Channel
from bot.services.agenda.later_business import choose_confidentiality
from bot.services.common.fields import FieldErrors
from bot.services.common.messages import announce, send_confidential_copies
from bot.services.common.permissions import check_permission
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.decisions.opening import open_ready, ready_to_open
from bot.services.decisions.reopening import tell_those_who_acted
from bot.services.people.on_decision import offices
from bot.services.record.matter_links import NO_LINKS
from bot.services.record.rules_input import load_facts
from bot.services.record.withdrawals import check_free_to_end
from storage.facts import Act, DecisionState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.common.roles import Role
    from bot.services.decisions.proposal import OpenDecision
    from bot.services.record.facts import DecisionFacts
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectDecision:
    """A request to replace an open decision with the corrected version in `form`."""

    act: Act
    decision: str
    form: OpenDecision
    restarts: bool = False
    """The user has been told that others have taken part, and that their votes will not count."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MistakeCorrected:
    """The newly opened decision. `was` is the reference of the decision that it replaced."""

    decision: str
    ref: str
    was: str
    had_voted: bool = False
    """Whether the person who corrected it must vote again."""


def correct_decision(tx: Transaction, command: CorrectDecision) -> MistakeCorrected | Refusal | FieldErrors:
    """Withdraw an open decision and open its corrected version, atomically. Members are asked afresh.

    If the original reopened an earlier decision, the corrected version does too.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms = tx.terms_on(decision)
    facts = load_facts(tx, decision)
    person = command.act.person
    roles = offices(tx, decision, terms, person)
    finding = check_free_to_end(facts, terms, person) or _check_correctable(tx, facts, terms, roles, person)
    if finding is not None and not (command.restarts and may_restart(tx, facts, terms, roles, person)):
        return refuse(tx, "mistake", finding, decision)
    # A chair's action on the same spending must stay one commitment with the corrected vote.
    after = next((action.id for action in tx.opened_again(decision.id)), decision.again_of or "")
    form = replace(command.form, act=command.act, body=decision.body, after=after, matter=decision.matter)
    form = replace(form, rescinds=bool(decision.rescinds), papers_from=decision.id)
    # The vote that is corrected may be public by choice, although it follows a confidential decision.
    form = replace(
        form, confidential=choose_confidentiality(tx, form, NO_LINKS, decision.id), is_reason_preset=bool(after)
    )
    ready = ready_to_open(tx, form, corrects=decision.id)
    if isinstance(ready, Refusal | FieldErrors):
        return ready
    needed = seconders(tx.terms(ready.body.terms), ready.draft.decision_class, form.channel)
    if needed is not None and needed != seconders(terms, decision.decision_class, decision.channel):
        return FieldErrors(errors={"class": enough_ask(terms, needed, ())})

    amended = _has_responses(tx, facts, person)
    tx.update_decision(decision.id, state=DecisionState.WITHDRAWN, processed_at=tx.now())
    opened = open_ready(tx, form, ready)
    tx.update_decision(decision.id, corrected_as=opened.ref)
    data = {"ref": decision.ref, "corrected_as": opened.ref}
    tx.log(decision.body, "slack:decision:withdrawn", data, decision=decision.id)

    if amended:
        notice: dict[str, object] = {"by": command.act.person, "amended": opened.ref}
        if (new := tx.decision(opened.decision)) is not None and new.confidential is None:
            notice["cost"] = new.amount_pence or 0
        announce(tx, "withdrawn", decision, notice)
        tell_those_who_acted(tx, "withdrawn", decision, notice)
    send_confidential_copies(tx, decision)
    had_voted = any(ballot.cast_by == person for ballot in facts.ballots)
    return MistakeCorrected(decision=opened.decision, ref=opened.ref, was=decision.ref, had_voted=had_voted)


def may_correct(tx: Transaction, facts: DecisionFacts, terms: Terms, roles: frozenset[Role], person: str = "") -> bool:
    """Return whether someone with these roles may correct the decision now."""
    return _check_correctable(tx, facts, terms, roles, person) is None


def may_restart(tx: Transaction, facts: DecisionFacts, terms: Terms, roles: frozenset[Role], person: str) -> bool:
    """Return whether others' votes are all that prevents a correction, so that this person may start the vote again.

    Seconders carry over only to an amendment, so a vote that needs them must be withdrawn instead.
    """
    decision = facts.decision
    finding = check_free_to_end(facts, terms, person) or _check_correctable(tx, facts, terms, roles, person)
    is_seconded = seconders(terms, decision.decision_class, decision.channel) is not None
    return finding is not None and finding.code == "answers-are-in" and not is_seconded


def _check_correctable(
    tx: Transaction, facts: DecisionFacts, terms: Terms, roles: frozenset[Role], person: str
) -> Finding | None:
    """Return the reason why the decision cannot be corrected, or None if it can."""
    decision = facts.decision
    if (finding := check_permission("mistake", roles, decision=decision, terms=terms, now=tx.now())) is not None:
        return finding
    if decision.channel is Channel.MEETING:
        return Finding(code="mistake-at-meeting", met=False, facts={"ref": decision.ref}, reading="state")
    if terms.channels[decision.channel].amended is None and _has_responses(tx, facts, person):
        return Finding(code="answers-are-in", met=False, facts={"ref": decision.ref}, reading="state")
    return None


def _has_responses(tx: Transaction, facts: DecisionFacts, person: str) -> bool:
    """Return whether a correction would discard anything, such as a vote, a seconding or a declared interest.

    Deputies and proxies that come from a standing mandate do not count. Nor does the own vote of `person`, who is
    making the correction and is asked to vote again.
    """
    decision = facts.decision
    moved_on = any(step.at > decision.opened_at for step in facts.steps)
    seconded = seconders(tx.terms(decision.terms), decision.decision_class, decision.channel) is not None
    if seconded or moved_on or facts.statements or facts.conflicts or tx.money_words(decision.id):
        return True
    has_cover = any(cover.mandate is None for cover in facts.nominations) or any(
        cover.mandate is None for cover in facts.proxies
    )
    if has_cover or facts.proxy_votes or any(ballot.cast_by != person for ballot in facts.ballots):
        return True
    ballots = tx.ballots(decision.id, live_only=False)
    return any(ballot.cast_by != person or ballot.capacity is not Capacity.SELF for ballot in ballots)
