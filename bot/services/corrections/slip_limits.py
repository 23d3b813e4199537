"""Find where a silent correction would differ from entering a motion rightly. That change is an ordinary correction."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

from bot.services.matters.resemblance import Wording
from bot.services.record.confirmers import needs_witness
from bot.services.record.matter_links import NewBusiness, find_links
from bot.services.record.proxy_doubts import list_awaited_on_motion
from bot.services.record.rules_input import load_facts
from bot.services.record.second_person import find_motion_doubt
from storage.facts import DecisionState, StepKind

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.facts.record_corrections import Preview, WordingChange
    from storage.transaction import Transaction


def leaves_wrong_hold(tx: Transaction, meeting: MeetingFacts, preview: Preview) -> bool:
    """Return whether applied changes leave a motion waiting for a different confirmation from the one it needs."""
    decisions = filter(None, (tx.decision(effect.decision) for effect in preview.effects))
    motions = (row for row in decisions if row.state is DecisionState.CLOSED and tx.tabled(row.id))
    return any(_has_wrong_hold(tx, meeting, load_facts(tx, motion)) for motion in motions)


def _has_wrong_hold(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts) -> bool:
    """A motion is held only once, for a witness or for an absent member's word. Its recorder can't lift that."""
    kinds = {step.kind for step in facts.steps}
    if StepKind.ENTRY_REFUSED in kinds:
        return StepKind.ENTRY_CONFIRMED in kinds
    if StepKind.TO_CONFIRM not in kinds:
        return False
    is_in_doubt = find_motion_doubt(tx, meeting, facts.as_confirmed) is not None
    if needs_witness(facts):
        return not is_in_doubt
    return is_in_doubt or not list_awaited_on_motion(tx, facts.as_confirmed)


def has_joined_matters(tx: Transaction, motion: Decision) -> bool:
    """Return whether a decided motion's form joined its item to earlier business. They can't be separated again."""
    tabled = tx.tabled(motion.id)
    if tabled is None or motion.matter == tabled.item or motion.state is not DecisionState.CLOSED:
        return False
    links = (json.loads(event.bytes)["data"] for event in tx.entries_of(motion.body, "slack:matter:linked"))
    return any(link.get("decision") == motion.id for link in links)


def may_change_matter(tx: Transaction, change: WordingChange) -> bool:
    """Return whether new wording could have been linked differently. The correction form doesn't ask about that."""
    motion = tx.decision(change.decision)
    if motion is None:
        return False
    before = _find_questions(tx, motion, Wording(motion.stored_title, motion.text), motion.amount_pence)
    after = _find_questions(tx, motion, Wording(change.title, change.text), change.amount_pence)
    is_reworded = (change.title, change.text) != (motion.stored_title, motion.text)
    return bool(after - before) or (is_reworded and has_joined_matters(tx, motion))


def _find_questions(tx: Transaction, motion: Decision, wording: Wording, pence: int | None) -> set[str]:
    """Return what the motion's form would ask its recorder, or a reviewer, about other business."""
    business = NewBusiness(
        body=motion.body,
        person=tx.act.person,
        wording=wording,
        matter=motion.matter,
        pence=pence or 0,
        can_ask=True,
        can_replace=not motion.again_of,
        may_recur=True,
    )
    links = find_links(tx, business)
    asked = links.questions.errors if links.questions else ()
    return {*asked, *(doubt.earlier.id for doubt in links.doubts)}
