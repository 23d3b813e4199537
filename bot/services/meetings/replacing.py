"""Work out which earlier decision a motion replaces. A motion that replaces none is a proposal of its own."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.terms.bands import at_cost
from bot.services.common.fields import FieldErrors
from bot.services.common.spending import is_spending
from bot.services.decisions.replaced_spending import ask_whole_cost, check_spending_kept
from bot.services.meetings.decided_since import is_live, was_decided_since
from bot.services.people.confidence import can_read_decision
from bot.services.record.disputes import is_disputed
from bot.services.record.lost_before import bare
from bot.services.record.matter_links import FIELD_PREFIX, SAME, can_motion_replace
from bot.services.record.outcomes import ended, find_rescinded, list_motions, list_versions
from bot.services.record.referrals import is_referred, list_referrals, list_related_referrals
from bot.services.record.replaceable import build_question, is_waiting, list_answers, needs_answer
from bot.services.record.similar_matters import find_occasion
from bot.services.record.ties import needs_casting_vote
from storage.facts import DecisionState
from storage.facts.matter_questions import MatterQuestion

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.terms.parts import Terms
    from bot.services.decisions.proposal import Draft
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


def list_replaceable(tx: Transaction, item: AgendaItem) -> tuple[Decision, ...]:
    """Return the decisions on an item's matter that are in force, or will be once they are confirmed."""
    return tuple(decision for decision in tx.matter_decisions(item.matter) if can_motion_replace(tx, decision))


def list_offered(tx: Transaction, item: AgendaItem, text: str) -> list[Decision]:
    """Return every decision that a motion in these words can be put in place of."""
    own = [decision for decision in tx.matter_decisions(item.matter) if _can_put_again(tx, decision, text)]
    return [*own, *list_related_referrals(tx, item)]


def _can_put_again(tx: Transaction, decision: Decision, text: str) -> bool:
    """A tie can only be put again unchanged. So can a proposal that came to nothing, in place of its last version."""
    if is_live(tx, decision):
        return not needs_casting_vote(tx, decision, ended(tx, decision)) or _repeats(tx, decision, text)
    if not _repeats(tx, decision, text):
        return False
    closed = [version for version in list_versions(tx, decision) if version.state is DecisionState.CLOSED]
    return bool(closed) and closed[-1].id == decision.id and not any(is_live(tx, version) for version in closed)


def _repeats(tx: Transaction, decision: Decision, text: str) -> bool:
    return any(bare(version.text) == bare(text) for version in list_versions(tx, decision))


def check_replaces(
    tx: Transaction, item: AgendaItem, replaces: str, text: str, *, rescinds: bool = False
) -> FieldErrors | None:
    """Return a form error if the motion is put in place of a decision that it cannot replace."""
    if not replaces:
        return None
    candidates = _list_rescindable(tx, item) if rescinds else list_offered(tx, item, text)
    if any(decision.id == replaces for decision in candidates):
        return None
    return FieldErrors(errors={"replaces": Finding(code="replaced-not-in-force", met=False, reading="entry")})


def _list_rescindable(tx: Transaction, item: AgendaItem) -> list[Decision]:
    """Return the decisions on an item's matter, and those whose referred rescission it can continue."""
    own = tx.matter_decisions(item.matter)
    named = (find_rescinded(tx, decision) for decision in (*own, *list_related_referrals(tx, item)))
    return [*own, *filter(None, named)]


def ask_if_replacing(
    tx: Transaction,
    meeting: MeetingFacts,
    item: AgendaItem,
    text: str,
    answers: Mapping[str, str],
    *,
    has_cost: bool,
) -> FieldErrors | None:
    """Return the question of what a motion replaces, if it needs an answer and has none."""
    offered = list_offered(tx, item, text)
    later = [decision for decision in offered if was_decided_since(tx, meeting, decision)]
    about = [decision for decision in offered if _is_in_question(tx, decision, text, has_cost=has_cost)]
    if SAME in answers.values():
        standing = _list_said_to_stand(tx, item, later)
        about = [decision for decision in about if decision not in standing]
    return build_question(tx, about, offered, later) if needs_answer(answers, about) else None


def find_returning_motion(tx: Transaction, item: AgendaItem) -> Decision | None:
    """Return the only referred motion on an item's matter, or on one that no one has yet said is a different matter."""
    doubts = (
        row for row in tx.all(MatterQuestion, body=item.body, later=item.id) if not row.denied and row.same is None
    )
    similar = filter(None, (find_occasion(tx, doubt.earlier) for doubt in doubts))
    matters = {item.matter, *(occasion.matter for occasion in similar)}
    referrals = [referral for matter in matters for referral in list_referrals(tx, matter)]
    return referrals[0] if len(referrals) == 1 else None


def ask_about_referral_first(
    tx: Transaction, meeting: MeetingFacts, questions: FieldErrors, answers: Mapping[str, str]
) -> FieldErrors:
    """Ask whether a motion continues a referred one, in place of whether it is the same matter. Yes answers both."""
    (name, question), *others = questions.errors.items()
    if others or question.facts.get("preset") != SAME or list_answers(answers):
        return questions
    referrals = list_referrals(tx, name.removeprefix(FIELD_PREFIX))
    can_continue = all(can_read_decision(tx, row) and not was_decided_since(tx, meeting, row) for row in referrals)
    return build_question(tx, referrals, referrals) if referrals and can_continue else questions


def add_continued_matter(tx: Transaction, item: AgendaItem, answers: Mapping[str, str]) -> Mapping[str, str]:
    """Return a form's answers, with the one that choosing another matter's referred motion implies."""
    chosen = (tx.decision(answer) for answer in list_answers(answers))
    elsewhere = [row for row in chosen if row and row.body == item.body and row.matter != item.matter]
    related = list_related_referrals(tx, item) if elsewhere else ()  # Those of a heading or part stay separate matters.
    return {**{row.matter: SAME for row in elsewhere if is_referred(tx, row) and row not in related}, **answers}


def _is_in_question(tx: Transaction, decision: Decision, text: str, *, has_cost: bool) -> bool:
    if (has_cost and is_spending(tx, decision)) or _repeats(tx, decision, text):
        return True
    return is_waiting(tx, decision) or is_disputed(tx, decision) or is_referred(tx, decision)


def _list_said_to_stand(tx: Transaction, item: AgendaItem, later: list[Decision]) -> list[Decision]:
    """Return what "Yes, and it still stands" covers: the decision that it names, and others from before the meeting."""
    own = {motion.id for motion in list_motions(tx, item)}
    others = [decision for decision in list_replaceable(tx, item) if decision.id not in own]
    return [decision for decision in others if decision not in later or decision is others[-1]]


def check_motion_keeps_spending(
    tx: Transaction, terms: Terms, draft: Draft, earlier: Decision | None
) -> FieldErrors | None:
    """Return a form error if a motion without a cost would replace spending in force."""
    if draft.rescinds:
        return None
    if draft.lacks_cost and (problem := ask_whole_cost(tx, Channel.MEETING, earlier)) is not None:
        return FieldErrors(errors={"amount": problem})
    problem = check_spending_kept(
        tx, at_cost(terms, draft.amount_pence), draft.decision_class, Channel.MEETING, earlier
    )
    return None if problem is None else FieldErrors(errors={"class": problem})
