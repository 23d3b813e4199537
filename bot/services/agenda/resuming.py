"""Let an existing agenda item take over from unfinished business, once someone has said that they are the same."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.confidences import set_confidentiality
from bot.services.agenda.items import lies_ahead
from bot.services.agenda.leftovers import find_namesake, get_carried_confidentiality, last_tried
from bot.services.people.at_meeting import load_meeting

if TYPE_CHECKING:
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def resume_matter(tx: Transaction, item: AgendaItem, matter: str) -> None:
    """Give an item the last motion and the confidentiality of the matter that it is about to join."""
    meeting = load_meeting(tx, item.meeting)
    if meeting is None or matter == item.matter or not lies_ahead(item):
        return
    earlier = find_namesake(tx, meeting, lambda other: other.matter == matter)
    if earlier is None:
        return
    if not item.decision:
        tx.update_item(item.id, decision=last_tried(tx, earlier))
    if item.confidential is None and (reason := get_carried_confidentiality(earlier, item.meeting)):
        set_confidentiality(tx, meeting, item, reason)
