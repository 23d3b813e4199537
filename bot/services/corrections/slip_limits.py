"""Find where a silent correction would differ from entering a motion rightly. That change is an ordinary correction."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.matters.resemblance import Wording
from bot.services.meetings.joined_matters import can_separate, list_joins
from bot.services.record.matter_links import NewBusiness, find_links
from storage.facts import DecisionState

if TYPE_CHECKING:
    from storage.facts import AgendaItem, Decision
    from storage.facts.record_corrections import WordingChange
    from storage.transaction import Transaction


def has_lasting_join(tx: Transaction, item: AgendaItem, motion: Decision) -> bool:
    """Return whether a decided motion's form joined its item to earlier business, and that can't be undone."""
    joins = list_joins(tx, item, motion.id) if motion.state is DecisionState.CLOSED else []
    return bool(joins) and not can_separate(tx, item, joins, motion.id)


def may_change_matter(tx: Transaction, change: WordingChange) -> bool:
    """Return whether new wording could have been linked differently. The correction form doesn't ask about that."""
    motion = tx.decision(change.decision)
    tabled = tx.tabled(change.decision)
    item = tx.item(tabled.item) if tabled else None
    if motion is None or item is None:
        return False
    before = _find_questions(tx, motion, Wording(motion.stored_title, motion.text), motion.amount_pence)
    after = _find_questions(tx, motion, Wording(change.title, change.text), change.amount_pence)
    is_reworded = (change.title, change.text) != (motion.stored_title, motion.text)
    return bool(after - before) or (is_reworded and bool(list_joins(tx, item, motion.id)))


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
