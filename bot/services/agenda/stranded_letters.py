"""Find the heading of a lettered item that a release before 0.5.0 left behind when it moved that heading to Part II.

Its place then suggests the line above, which is other business. The audit log still has the order that was typed.
"""

from __future__ import annotations

import json
from itertools import groupby
from typing import TYPE_CHECKING, Any

from bot.rules.parsing.agendas import read_agenda
from bot.services.agenda.order import is_listed
from bot.services.agenda.sub_items import list_unstored
from bot.services.matters.labels import is_relative

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
    from datetime import datetime

    from storage.facts import AgendaItem
    from storage.transaction import Transaction

_WITH_AGENDA = ("slack:meeting:called", "slack:meeting:entered")


def list_earlier_headings(tx: Transaction, items: Sequence[AgendaItem]) -> list[tuple[AgendaItem, AgendaItem]]:
    """Return each part that has no stored heading, with the one that its number shows or that it was parted from."""
    stranded = _map_stranded(tx, items)
    suggested = {part.id: heading for part, heading in list_unstored(items)}
    inner = {
        part for part, above in suggested.items() if above.id in stranded and stranded[above.id] == stranded.get(part)
    }
    headings = suggested | {part: heading for part, heading in stranded.items() if part not in inner}
    return [(item, headings[item.id]) for item in items if item.id in headings]


def _map_stranded(tx: Transaction, items: Sequence[AgendaItem]) -> dict[str, AgendaItem]:
    """Return each stranded letter's heading, by its ID. One that someone has moved or separated stays as it is."""
    labels = [item.label for item in items]
    earlier = (item for item in items if is_listed(item) and not (item.heading or item.has_current_numbering))
    letters = {item.id for item in earlier if is_relative(item.label, labels)}
    if not letters:
        return {}
    body, stranded = items[0].body, {}
    letters -= {data["item"] for _, data in _read_log(tx, body, "slack:agenda:item-moved")}
    letters -= {data["item"] for _, data in _read_log(tx, body, "slack:agenda:item-edited") if "heading" in data}
    for pasted in _list_pastes(tx, body, items):
        heading = None
        for item in pasted:
            if item is None or not is_relative(item.label, labels):
                heading = item if item and is_listed(item) and item.confidential is not None else None
            elif item.id in letters and heading is not None and heading.place > item.place:
                stranded[item.id] = heading
    return stranded


def _list_pastes(tx: Transaction, body: str, items: Sequence[AgendaItem]) -> Iterator[list[AgendaItem | None]]:
    """Yield the items of each list that was typed for their meeting, in the order of its lines."""
    for _, data in (entry for kind in _WITH_AGENDA for entry in _read_log(tx, body, kind)):
        if data["meeting"] == items[0].meeting and data.get("matters"):
            yield list(_match_lines(tx.text_of(data["matters"]) or "", items))
    by_id = {item.id: item for item in items}
    for _, entries in groupby(_read_log(tx, body, "slack:agenda:item-added"), key=lambda entry: entry[0]):
        yield [by_id[data["item"]] for _, data in entries if data["item"] in by_id]


def _match_lines(text: str, items: Sequence[AgendaItem]) -> Iterator[AgendaItem | None]:
    """Yield each line's item, or None if it has none under that title, such as a standing item."""
    unmatched = list(items)
    for line in read_agenda(text):
        item = next((item for item in unmatched if line.title in item.titles), None)
        if item is not None:
            unmatched.remove(item)
        yield item


def _read_log(tx: Transaction, body: str, kind: str) -> list[tuple[datetime, dict[str, Any]]]:
    return [(event.at, json.loads(event.bytes)["data"]) for event in tx.entries_of(body, kind)]
