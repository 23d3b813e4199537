"""A motion that is entered after its meeting came before whatever was decided in the meantime."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from typing import TYPE_CHECKING

from bot.services.agenda.order import is_listed
from bot.services.common.fields import FieldErrors
from bot.services.common.permissions import not_met
from bot.services.people.meeting_dates import date_decision
from bot.services.people.meeting_hours import dispersed
from bot.services.record.matter_links import FIELD_PREFIX, can_motion_replace
from bot.services.record.outcomes import list_versions
from bot.services.record.referrals import is_referred
from bot.services.record.replaceable import is_waiting
from bot.services.record.similar_matters import can_read, describe_with_number

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision
    from storage.transaction import Transaction


def is_live(tx: Transaction, decision: Decision) -> bool:
    """Return whether replacing a decision would end something: its effect, its wait or its referral."""
    return can_motion_replace(tx, decision) or is_waiting(tx, decision) or is_referred(tx, decision)


def was_decided_since(tx: Transaction, meeting: MeetingFacts, decision: Decision) -> bool:
    """Return whether a decision was taken after a meeting. A live meeting knows of a vote that closes during it."""
    held_at = meeting.meeting.held_at
    tabled = tx.tabled(decision.id)
    if (tabled is not None and tabled.meeting == meeting.meeting.id) or date_decision(tx, decision) <= held_at:
        return False
    has_dispersed = dispersed(meeting.terms, meeting.meeting, tx.now()) is not None
    return has_dispersed or meeting.sitting.outside_notice is not None or decision.opened_at > held_at


def check_not_decided_since(tx: Transaction, meeting: MeetingFacts, earlier: Decision | None) -> Finding | None:
    """Return a finding if putting a motion in place of `earlier` would end a version that came after its meeting."""
    for version in list_versions(tx, earlier) if earlier else ():
        if was_decided_since(tx, meeting, version) and is_live(tx, version):
            return not_met(meeting.terms, "decided-since", "meeting", ref=version.ref)
    return None


def mark_later_business(tx: Transaction, meeting: MeetingFacts, questions: FieldErrors) -> FieldErrors:
    """Add to each question about another matter which of the decisions that it names came after the meeting."""
    marked = {}
    for name, question in questions.errors.items():
        ref = question.facts.get("carried") or question.facts.get("ref")
        decisions = tx.matter_decisions(name.removeprefix(FIELD_PREFIX))
        later = {decision.id: decision.ref for decision in decisions if was_decided_since(tx, meeting, decision)}
        if not ref and "held_at" in question.facts:
            marked[name] = _place_item(tx, meeting, name.removeprefix(FIELD_PREFIX), question)
            continue
        marked[name] = replace(
            question, facts={**question.facts, "is_later": ref in later.values(), "later": tuple(later)}
        )
    return FieldErrors(errors=marked)


def _place_item(tx: Transaction, meeting: MeetingFacts, matter: str, question: Finding) -> Finding:
    """Name a matter by its item on this agenda if it has one, and not by a copy that was carried forward."""
    for item in tx.matter_items(matter):
        if item.meeting == meeting.meeting.id and is_listed(item) and can_read(tx, item, tx.act.person):
            facts = describe_with_number(tx, item, tx.act.person)
            return replace(question, facts={**question.facts, **facts, "is_beside": True})
    is_later = datetime.fromisoformat(str(question.facts["held_at"])) > meeting.meeting.held_at
    return replace(question, facts={**question.facts, "is_later": is_later})
