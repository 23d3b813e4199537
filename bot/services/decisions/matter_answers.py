"""Record the answer of the Chair, or of the person who rules in their place, on whether two matters are the same."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.agenda.resuming import resume_matter
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.decisions.chairs_action import ActionHeld, hold_action
from bot.services.decisions.matter_interests import join_matters
from bot.services.decisions.opening import Ready, open_ready, ready_to_open
from bot.services.decisions.proposal import as_typed
from bot.services.record.matter_links import DIFFERENT
from bot.services.record.matter_questions import list_covered, list_reviewers, restore_item_questions, send_question
from bot.services.record.similar_matters import find_occasion
from storage.facts import Act, Decision
from storage.facts.matter_questions import MatterQuestion
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from storage.facts import Body
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerMatterQuestion:
    act: Act
    question: str
    same: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MatterQuestionAnswered:
    question: str


def answer_matter_question(tx: Transaction, command: AnswerMatterQuestion) -> MatterQuestionAnswered | Refusal:
    """Join the two matters or keep them apart. A chair's action that waited for the answer is refused or taken."""
    question = tx.get(MatterQuestion, command.question)
    body = tx.lock_body(question.body) if question else None
    question = tx.get(MatterQuestion, command.question)
    earlier = find_occasion(tx, question.earlier) if question else None
    if question is None or body is None or earlier is None:
        return refuse_unknown("no-such-offer")
    terms, person, later = tx.terms(body.terms), command.act.person, find_occasion(tx, question.later)
    if isinstance(later, Decision) and later.is_removed:
        return refuse_unknown("no-such-offer")
    if not _can_review(tx, body, question, person):
        return refuse_in(tx, "matter-answer", not_met(terms, "not-the-reviewer", "conflicts"), body=body.id)
    if question.answered_at is not None:
        return refuse_in(tx, "matter-answer", not_met(terms, "matter-answered", "conflicts"), body=body.id)

    is_linked = later is not None and later.matter == earlier.matter
    question = replace(question, same=command.same or is_linked, answered_by=person, answered_at=tx.now())
    covered = [other for other in list_covered(tx, question) if _can_review(tx, body, other, person)]
    for answered in (question, *covered):
        tx.update(MatterQuestion, answered.id, same=question.same, answered_by=person, answered_at=question.answered_at)
        tx.log(body.id, "slack:matter:answered", {"question": answered.id, "same": question.same})
    restore_item_questions(tx, body, question)
    outcome = ""
    if question.form is not None:
        outcome = "refused" if question.same else _take_action(tx, body, question, earlier.matter)
        send_question(tx, body, question, question.typed_by, outcome=outcome)
    elif later is not None and question.same and not is_linked:
        for item in filter(None, map(tx.item, dict.fromkeys(other.later for other in (question, *covered)))):
            resume_matter(tx, item, earlier.matter)
        join_matters(tx, later.matter, earlier.matter)
    if question.conflicted and later is not None:
        tx.changed(decision=later.id)
    send_question(tx, body, question, question.asked, outcome=outcome)
    return MatterQuestionAnswered(question=question.id)


def _can_review(tx: Transaction, body: Body, question: MatterQuestion, person: str) -> bool:
    earlier, later = find_occasion(tx, question.earlier), find_occasion(tx, question.later)
    if earlier is None:
        return False
    return person in list_reviewers(tx, body, earlier, later, besides=question.interested_person)


def _take_action(tx: Transaction, body: Body, question: MatterQuestion, matter: str) -> str:
    """Take a chair's action in the name of the person who typed it. Return "taken", "held" or "failed"."""
    form = as_typed(question.form or {}, replace(tx.act, person=question.typed_by))
    form = replace(form, same_matter={**form.same_matter, matter: DIFFERENT}, confirmed=(*form.confirmed, question.id))
    ready = ready_to_open(tx, form)
    if not isinstance(ready, Ready):
        return "failed"
    if (held := hold_action(tx, body, form, ready.links)) is not None:
        return "held" if isinstance(held, ActionHeld) else "failed"
    open_ready(tx, form, ready)
    return "taken"
