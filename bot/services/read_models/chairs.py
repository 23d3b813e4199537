"""Find who chaired a closed meeting and each of its items, for the minutes."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from bot.services.corrections.timeline import find_chair
from bot.services.people.item_times import list_item_times
from bot.services.record.outcomes import list_motions
from storage.facts import ItemState

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.people.stays import Stay
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def find_chairs(
    tx: Transaction, meeting: MeetingFacts, stays: Sequence[Stay]
) -> tuple[str, dict[str, tuple[str, ...]]]:
    """Return who chaired most of the meeting, and who chaired each item. Both are empty if one person chaired it all.

    A hand-over for one item does not make anyone the meeting's chair. If two chaired as many items, the first is.
    """
    seats = {meeting.sitting.presiding, *(entry.seat for entry in tx.chairings(meeting.meeting.id))}
    if not meeting.item_chairs and len({stay.person for stay in stays if stay.seat and stay.seat in seats}) <= 1:
        return "", {}
    by_item = {item.id: _list_item_chairs(tx, meeting, item) for item in tx.items(meeting.meeting.id)}
    counts = Counter(person for item, people in by_item.items() if item not in meeting.item_chairs for person in people)
    return max(counts, key=counts.__getitem__, default=""), {item: people for item, people in by_item.items() if people}


def _list_item_chairs(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> tuple[str, ...]:
    """List who was in the chair when each of an item's votes closed or, if it had none, when it was finished."""
    motions = list_motions(tx, item)
    if not motions and item.state is ItemState.NOT_TAKEN:
        return ()
    times = list_item_times(item, motions, meeting.sitting.began_at or meeting.meeting.held_at)
    moments = [at for at, is_vote_open in times if not is_vote_open]
    if (hand_over := tx.item_chairs(item.meeting).get(item.id)) is not None:
        moments.append(max([hand_over.at, *moments]))
    return tuple(dict.fromkeys(filter(None, (find_chair(tx, item.meeting, item.id, at) for at in sorted(moments)))))
