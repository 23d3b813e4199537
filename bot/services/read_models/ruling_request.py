"""Read how a request for a ruling stands now, for the person who has it as a message or a task."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from bot.rules.terms.interests import NOT_DESCRIBED
from bot.rules.terms.parts import Terms
from bot.services.agenda.extent import Extent, find_extent, list_coverable
from bot.services.common.visibility import Shown, can_see
from bot.services.conflicts.standing_rulings import find_pending_entry
from bot.services.conflicts.subjects import load_item, load_subject
from bot.services.matters.interests import find_entry
from bot.services.matters.ruling_sources import find_recorder, is_mistaken_entry
from bot.services.people.confidence import can_read_item, item_told
from bot.services.people.looking_at_meetings import seen_at
from bot.services.people.presiding import list_rulers
from bot.services.people.ruling_requests import describe_item_request
from bot.services.read_models.decision import DecisionBrief
from bot.services.read_models.decision_for_reader import describe_conflict
from bot.services.read_models.register import BriefQuery, brief
from storage.facts import Act, AgendaItem, InError, ItemConflict
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class RequestQuery:
    """A request is `owed` to the person who was sent it, even if they can no longer see its subject."""

    act: Act
    conflict: str
    owed: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemRequest:
    """A request about an agenda item. `data` has the shape of the message's own data, but is current."""

    data: Mapping[str, object]
    terms: Terms
    reader: str
    rulers: tuple[str, ...]
    is_open: bool
    extent: Extent | None
    """What the ruling would cover, if the reader has yet to give it."""


def read_ruling_request(tx: Transaction, query: RequestQuery) -> DecisionBrief | ItemRequest | None:
    """Return the vote or item that an interest is in, with who can rule on it. None if the reader may not see it."""
    entry, reader = find_entry(tx, query.conflict), query.act.person
    if entry is None:
        return None
    if isinstance(entry, ItemConflict):
        return _read_item_request(tx, entry, query)
    vote = brief(tx, BriefQuery(act=query.act, decision=entry.decision, reader=reader, owed=query.owed))
    if vote is None:
        return None
    if is_mistaken_entry(tx, entry) and (decision := tx.decision(entry.decision)) is not None:
        # The vote no longer lists it, but its request must still say how it ended.
        removed = describe_conflict(tx, decision, vote.terms, replace(entry, nature=NOT_DESCRIBED), pending=False)
        return replace(vote, conflicts=(*vote.conflicts, removed))
    # A ruling on a closed vote can only be changed for the matter's next occasion.
    current = (find_pending_entry(tx, entry.id) if entry.ruling else None) or entry
    occasion = load_subject(tx, current, lock=False).load_occasion()
    rulers = () if current.in_error is InError.AGREED else list_rulers(tx, occasion, current)
    recorder = find_recorder(tx, entry)
    conflicts = tuple(
        replace(row, rulers=rulers, entered_by=recorder) if row.declaration.id == entry.id else row
        for row in vote.conflicts
    )
    return replace(vote, conflicts=conflicts)


def _read_item_request(tx: Transaction, entry: ItemConflict, query: RequestQuery) -> ItemRequest | None:
    item, reader = load_item(tx, entry.item, lock=False), query.act.person
    if item is None:
        return None
    rulers = list_rulers(tx, item.load_occasion(), entry)
    if not (query.owed or reader in rulers or can_see(Shown.AGENDA, seen_at(tx, item.meeting, reader, ""))):
        return None
    data = describe_item_request(tx, item.meeting, item.record, entry, reader)
    data["entered_by"] = find_recorder(tx, entry, item.record.matter) or ""
    heading = tx.item(item.record.heading) if item.record.heading else None
    if heading is not None and can_read_item(tx, heading, reader):
        data["heading"] = heading.title
        data["confidential"] = data["confidential"] or heading.confidential is not None
    is_open = item.check_open(entry) is None
    is_asked = is_open and entry.ruling is None and reader in rulers and can_read_item(tx, item.record, reader)
    extent = _read_extent(tx, item.record, reader) if is_asked else None
    return ItemRequest(data=data, terms=item.terms, reader=reader, rulers=rulers, is_open=is_open, extent=extent)


def _read_extent(tx: Transaction, item: AgendaItem, reader: str) -> Extent:
    """A request about a public item is not confidential, so it names only what anyone may read."""
    audience = "" if item.confidential is None else reader
    extent = find_extent(tx.items(item.meeting), item.id)
    return replace(
        extent,
        parts=tuple(item_told(tx, part, audience) for part in extent.parts),
        stops_before=extent.stops_before and item_told(tx, extent.stops_before, audience),
        further=tuple(item_told(tx, line, audience) for line in list_coverable(tx, item)),
    )
