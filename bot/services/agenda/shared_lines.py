"""Let ratifications and chair's actions share one line of a pasted agenda, as its parts."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.parsing.agendas import SUB_ITEM
from bot.services.agenda.line_matching import is_about_decision
from bot.services.agenda.order import gather_parts
from bot.services.agenda.sub_items import set_heading
from bot.services.matters.headings import list_parts

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.agenda.line_matching import Match
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def can_share_line(match: Match) -> bool:
    return match.item is not None and is_about_decision(match.item)


def mark_shared(matches: Sequence[Match]) -> list[Match]:
    """Make a part of each item that can share its line, and does. A line for a standing item is never shared."""
    uses = Counter(match.line for match in matches if match.line is not None)
    standing = {match.line for match in matches if match.standing}
    shared = {line for line, count in uses.items() if count > 1} - standing
    return [replace(match, is_part=match.line in shared and can_share_line(match)) for match in matches]


def suggest_shared(matches: Sequence[Match]) -> None:
    """When an agenda is pasted again, give the items that shared a line the one that their heading now has."""
    lines = {match.item.id: match.line for match in matches if match.item and not match.standing}
    for match in filter(can_share_line, matches):
        if match.line is None and match.item and match.item.label == SUB_ITEM:
            match.line = lines.get(match.item.heading or "")


def put_under_line(tx: Transaction, item: AgendaItem, heading: AgendaItem) -> None:
    """Make an item a part of its line's item. A confidential one stays in Part II."""
    tx.update_item(item.id, label=SUB_ITEM, has_current_numbering=True)
    set_heading(tx, item, heading)
    gather_parts(tx, item.meeting, {item.id, *(part.id for part in list_parts(tx.items(item.meeting), item.id))})
