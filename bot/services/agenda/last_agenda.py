"""The last meeting's agenda as lines to paste, so that the next one can start from it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.parsing.agendas import SUB_ITEM, AgendaLine
from bot.services.agenda.items import is_automatic, is_other_business
from bot.services.agenda.order import is_listed
from bot.services.common.visibility import Shown, can_see
from bot.services.matters.labels import is_relative, label_items, list_headings
from bot.services.people.at_meeting import load_meeting, roles_at
from storage.facts import Act, ItemKind

if TYPE_CHECKING:
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

_LOOKED_THROUGH = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class LastAgendaQuery:
    """`meeting` is the one being prepared. If it has yet to be called, give `body`."""

    act: Act
    meeting: str = ""
    body: str = ""


def find_last_agenda(tx: Transaction, query: LastAgendaQuery) -> tuple[AgendaLine, ...]:
    """Return Part I of the latest earlier agenda, if the reader may see it. A line for the minutes has no title.

    Business that Quorate added, or that was added at the meeting or in its write-up, is left out.
    """
    meeting = tx.meeting(query.meeting) if query.meeting else None
    body, before = (meeting.body, meeting.held_at) if meeting else (query.body, tx.now())
    earlier = [other for other in tx.meetings(body) if other.held_at < before]
    for other in reversed(earlier[-_LOOKED_THROUGH:]):
        lines = _list_lines(tx, other.id)
        facts = load_meeting(tx, other.id, lock=False) if lines else None
        if facts is not None and can_see(Shown.AGENDA, roles_at(tx, facts, query.act.person)):
            return lines
    return ()


def _list_lines(tx: Transaction, meeting: str) -> tuple[AgendaLine, ...]:
    sitting = tx.sitting(meeting)
    began_at = sitting.began_at if sitting else None
    items = tx.items(meeting)
    labels, numbers = label_items(items), [item.label for item in items]
    headings = {ident: label.heading for ident, label in labels.items()}
    copied = [item for item in items if _is_reusable(item) and (began_at is None or item.proposed_at <= began_at)]
    places = {item.id: item.place for item in copied}

    def rank(item: AgendaItem) -> list[int]:
        """Each part follows its heading, because only that shows whose a bullet or a letter is."""
        return [places[ident] for ident in (*reversed(list_headings(item.id, headings)), item.id) if ident in places]

    lines = []
    is_numbered = False
    for item in sorted(copied, key=rank):
        heading = item.heading or headings[item.id]
        is_stray = heading is not None and heading not in places and is_relative(item.label, numbers)
        label = "" if is_stray else item.label or ""
        if is_numbered and not label and item.kind is ItemKind.MATTER:
            label = labels[item.id].alone  # It has one only if that agenda showed one.
        is_numbered = is_numbered or bool(label and not is_relative(label, numbers))
        line = AgendaLine(label, "" if item.kind is ItemKind.MINUTES else item.title)
        if label == SUB_ITEM:
            # A bullet would take the lettered parts beside it as its own.
            siblings = (other for other in copied if other.heading == heading and other.place > item.place)
            is_note = any(other.label != SUB_ITEM and is_relative(other.label, numbers) for other in siblings)
            depth = len(rank(item)) - 1
            line = replace(line, indent=depth) if is_note else replace(line, bullet=SUB_ITEM, indent=max(depth - 1, 0))
        lines.append(line)
    return tuple(lines)


def _is_reusable(item: AgendaItem) -> bool:
    if not is_listed(item) or item.confidential is not None or is_other_business(item):
        return False
    if item.kind is ItemKind.MATTER:
        return item.label not in (None, SUB_ITEM) or not is_automatic(item)
    if item.kind is ItemKind.MINUTES:
        return bool(item.label or item.title)
    return bool(item.title) and not item.decision
