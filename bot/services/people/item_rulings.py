"""Find who rules on an interest in an agenda item, and until when, or on any declared interest now."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.matters.headings import find_scope, has_business_ahead, list_parts
from bot.services.matters.interests import awaits_answer, get_interest_id, list_entries
from bot.services.people.at_meeting import load_meeting
from bot.services.people.occasion import Occasion
from bot.services.people.presiding import choose_ruler, presiding_over
from storage.facts import AgendaItem, Conflict, ItemConflict, ItemKind, SittingState

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


def asked_to_rule(tx: Transaction, house: MeetingFacts, conflict: ItemConflict) -> str | None:
    """Return who rules on an interest in an item, or None if no one can."""
    return choose_ruler(Occasion.for_item(tx, house, conflict.item), conflict).person


def is_open_to_ruling(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, entry: ItemConflict) -> bool:
    """Return whether an interest can still be ruled on under this item.

    A ratification may be recorded after its meeting, so stays open until then, or until a later item takes over.
    """
    is_ahead = meeting.sitting.state in (SittingState.CALLED, SittingState.SITTING)
    if is_ahead and has_business_ahead(tx, item):
        return True
    if item.kind is not ItemKind.RATIFICATION or tx.ratification(item.decision) is not None:
        return False
    on_items = [
        row.id for row in list_entries(tx, item.matter, get_interest_id(entry)) if isinstance(row, ItemConflict)
    ]
    return entry.id not in on_items[:-1]


def find_heading_entry(tx: Transaction, item: AgendaItem, entry: Conflict | ItemConflict) -> ItemConflict | None:
    """Return the entry that an interest in a part follows: the one on its outermost heading that is still open."""
    for heading in reversed(find_scope(tx, item).headings):
        for other in tx.item_conflicts(heading.meeting, heading.id):
            if get_interest_id(other) == get_interest_id(entry) and has_business_ahead(tx, heading):
                return other
    return None


def needs_own_request(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, entry: ItemConflict) -> bool:
    """Return whether to ask about an unanswered entry. One request on a heading covers all its parts."""
    source = find_heading_entry(tx, item, entry)
    return (source is None or not awaits_answer(source)) and is_open_to_ruling(tx, meeting, item, entry)


def list_part_entries(tx: Transaction, entry: ItemConflict) -> list[tuple[AgendaItem, ItemConflict]]:
    """Return the parts still to be taken that share an interest in their heading, each with its entry."""
    interest = get_interest_id(entry)
    entries = {other.item: other for other in tx.item_conflicts(entry.meeting) if get_interest_id(other) == interest}
    parts = list_parts(tx.items(entry.meeting), entry.item) if len(entries) > 1 else []
    return [(part, entries[part.id]) for part in parts if part.id in entries and has_business_ahead(tx, part)]


def find_ruler(tx: Transaction, entry: Conflict | ItemConflict) -> str | None:
    """Return who can rule on this entry now. None if no one can, or if the terms leave it to the member."""
    if isinstance(entry, Conflict):
        decision = tx.decision(entry.decision)
        if decision is None or (terms := tx.terms_on(decision)).conflicts.members_decide:
            return None
        return presiding_over(tx, decision, terms, entry).person
    meeting = load_meeting(tx, entry.meeting, lock=False)
    return None if meeting is None or meeting.terms.conflicts.members_decide else asked_to_rule(tx, meeting, entry)
