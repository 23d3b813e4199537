"""Work out what a ruling does to the votes that its member lodged for agenda items which are still to be taken."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.item_interests import is_item_pending
from bot.services.matters.headings import find_scope, list_governed_motions
from bot.services.matters.interests import get_interest_id
from bot.services.matters.shared_interests import list_ruled_matters
from bot.services.people.at_meeting import load_meeting
from bot.services.people.proxy_instructions import find_instructions, read_choice
from bot.services.people.recusals import list_bars_on
from storage.facts import DecisionState, ItemConflict

if TYPE_CHECKING:
    from bot.rules.facts.record import Ruling
    from storage.facts import AgendaItem, Conflict
    from storage.transaction import Transaction

SET_ASIDE, RESTORED = "set-aside", "restored"


def find_lodged_effect(tx: Transaction, matter: str, entry: Conflict | ItemConflict, ruling: Ruling) -> str:
    """Return `SET_ASIDE`, `RESTORED` or "". `entry` has the earlier ruling, and so must the matter's other entries."""
    matters = list_ruled_matters(tx, matter, get_interest_id(entry))
    items = (item for ruled in matters for item in tx.matter_items(ruled))
    lodged = [item for item in items if _has_vote_ahead(tx, item, entry.declared_by)]
    if ruling.recuses:
        return SET_ASIDE if lodged else ""
    return RESTORED if any(_is_only_bar(tx, item, entry) for item in lodged) else ""


def _has_vote_ahead(tx: Transaction, item: AgendaItem, member: str) -> bool:
    """A lodged vote is not used while its member is in the room. Once a motion is put, that has its own notices."""
    meeting = load_meeting(tx, item.meeting, lock=False) if is_item_pending(tx, item) else None
    if meeting is None or member in meeting.there.values():
        return False
    instructions = find_instructions(tx, meeting.meeting, member)
    if instructions is None or read_choice(instructions.find_vote(find_scope(tx, item)).answer) is None:
        return False
    return not any(motion.state is DecisionState.OPEN or motion.outcome for motion in list_governed_motions(tx, item))


def _is_only_bar(tx: Transaction, item: AgendaItem, entry: Conflict | ItemConflict) -> bool:
    """The entry's new ruling may be stored already, so its earlier one is read from `entry` itself."""
    bars = {get_interest_id(row) for row in list_bars_on(tx, item, entry.declared_by)}
    if isinstance(entry, ItemConflict) and entry.item == item.id and entry.ruling and entry.ruling.recuses:
        bars.add(get_interest_id(entry))
    return bars == {get_interest_id(entry)}
