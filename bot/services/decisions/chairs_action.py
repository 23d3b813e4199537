"""Refuse a chair's action on a matter in which the Chair has a conflict, or hold it for someone else to review."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Channel
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_in
from bot.services.decisions.proposal import as_kept
from bot.services.matters.interests import list_interests
from bot.services.record.matter_questions import list_reviewers, raise_question
from bot.services.record.outcomes import get_closing_order, outcome_now
from bot.services.record.rules_input import load_facts
from bot.services.record.similar_matters import describe_occasion, find_occasion
from storage.facts.matter_questions import MatterQuestion
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from bot.rules.facts.findings import Finding, Refusal
    from bot.services.decisions.proposal import OpenDecision
    from bot.services.record.matter_links import Links
    from storage.facts import Body, Decision
    from storage.transaction import Transaction


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ActionHeld:
    """The chair's action is taken once `asked` confirms that it is a different matter."""

    question: str
    asked: str


@dataclass(frozen=True, slots=True, kw_only=True)
class DeniedLink:
    """An earlier matter in which the person who took a chair's action has a conflict, and which it is not part of."""

    earlier: Mapping[str, str]
    denied: bool
    reviewed_by: str
    same: bool | None
    """What the reviewer said, or None if no one has."""


def check_not_ruled_out(tx: Transaction, body: Body, matters: Iterable[str], person: str) -> Finding | None:
    """Return why a person may not take chair's action on these matters, or None if no ruling keeps them out."""
    for matter in matters:
        if any(interest.declared_by == person and interest.recuses for interest in list_interests(tx, matter)):
            terms, decisions = tx.terms(body.terms), tx.matter_decisions(matter)
            if decisions:
                return not_met(terms, "recused-on-matter", "conflicts", ref=decisions[-1].ref)
            return not_met(terms, "recused-on-agenda-item", "conflicts")
    return None


def hold_action(tx: Transaction, body: Body, form: OpenDecision, links: Links) -> ActionHeld | Refusal | None:
    """Ask someone else to confirm that a chair's action is a different matter. Return None if no one needs to."""
    questions = filter(None, map(partial(tx.get, MatterQuestion), form.confirmed))
    cleared = (find_occasion(tx, question.earlier) for question in questions if question.same is False)
    confirmed = {occasion.matter for occasion in cleared if occasion}
    waiting = [doubt for doubt in links.doubts if doubt.needs_confirming and doubt.earlier.id not in confirmed]
    if not waiting:
        return None
    if not all(list_reviewers(tx, body, doubt.earlier.occasion) for doubt in waiting):
        return refuse_in(tx, "decision", not_met(tx.terms(body.terms), "no-one-to-confirm", "conflicts"), body=body.id)
    question = raise_question(tx, body, waiting[0], form.act.person, form=as_kept(form))
    return ActionHeld(question=question.id, asked=question.asked)


def attach_confirmations(tx: Transaction, form: OpenDecision, decision: Decision) -> None:
    """Link to the decision, and log, the answers that confirmed it as a different matter."""
    for question in form.confirmed:
        tx.update(MatterQuestion, question, later=decision.id)
        tx.log(decision.body, "slack:matter:confirmed", {"question": question}, decision=decision.id)


def list_denied_links(tx: Transaction, decision: Decision) -> tuple[DeniedLink, ...]:
    """Return what members and signatories are shown about a chair's action. No confidential title is included."""
    if decision.channel is not Channel.URGENT:
        return ()
    return tuple(
        DeniedLink(
            earlier=describe_occasion(tx, earlier, ""),
            denied=question.denied,
            reviewed_by=question.answered_by or "",
            same=question.same,
        )
        for question in tx.all(MatterQuestion, body=decision.body, later=decision.id)
        if question.conflicted and (earlier := find_occasion(tx, question.earlier)) is not None
    )


def find_rejection(tx: Transaction, decision: Decision) -> str:
    """Return the reference of the earlier decision that rejected a chair's action's matter, or "".

    A rejection is ignored if members have carried the matter since.
    """
    if decision.channel is not Channel.URGENT:
        return ""
    for earlier in sorted(tx.matter_decisions(decision.matter), key=get_closing_order, reverse=True):
        is_earlier = get_closing_order(earlier) < get_closing_order(decision)
        outcome = outcome_now(tx, load_facts(tx, earlier)) if is_earlier else None
        if outcome is not None and outcome.result in (Result.LOST, Result.NOT_RATIFIED):
            return earlier.ref
        if outcome is not None and outcome.result is Result.CARRIED and earlier.channel is not Channel.URGENT:
            break
    return ""
