"""Match a proxy vote to the agenda, which may have changed since the vote was lodged."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Choice
from bot.services.matters.headings import list_parts
from storage.facts import ItemKind, ItemState
from storage.facts.acting import NO_VOTE

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from storage.facts import AgendaItem
    from storage.facts.acting import ProxyInstruction

    Agenda = Mapping[str, AgendaItem]

PRECEDENCE = (Choice.AGAINST.value, NO_VOTE, Choice.ABSTAIN.value, Choice.FOR.value)
"""If a member's votes on the items that one motion covers differ, the first of these counts."""


def is_votable(item: AgendaItem) -> bool:
    return item.kind in (ItemKind.MATTER, ItemKind.RATIFICATION) and not item.standing


def get_voted_title(item: AgendaItem) -> str:
    """Return the words that say what a vote is on. A ratification has none, because its decision can't change."""
    return "" if item.kind is ItemKind.RATIFICATION else item.title


def map_titles(agenda: Agenda, item: str) -> dict[str, str]:
    """Return what a vote that is lodged now is given on: the titles of an item and its parts, by ID."""
    items = [agenda[item], *list_parts(agenda.values(), item)] if item in agenda else []
    return {listed.id: get_voted_title(listed) for listed in items}


def list_with_headings(agenda: Agenda, item: str) -> list[str]:
    """Return an item's ID, and then those of its headings on the same agenda, nearest first."""
    path = [item]
    while item in agenda and (item := agenda[item].heading or "") in agenda and item not in path:
        path.append(item)
    return path


def map_duplicates(agenda: Agenda) -> dict[str, list[str]]:
    """Return, by each item's ID, the other items on the agenda that are linked to it as the same matter."""
    by_matter: dict[str, list[str]] = {}
    for item in agenda.values():
        if item.kind is ItemKind.MATTER and item.state is not ItemState.NOT_TAKEN:
            by_matter.setdefault(item.matter, []).append(item.id)
    return {ident: [other for other in same if other != ident] for same in by_matter.values() for ident in same}


def match_to_agenda(rows: Iterable[ProxyInstruction], agenda: Agenda) -> tuple[ProxyInstruction, ...]:
    """Return the instructions with their titles filled in, and with the IDs that their items now have."""
    retyped = _map_retyped(agenda)
    for carried, typed in retyped.items():
        rows = _keep_one_vote(list(rows), agenda[carried], typed)
    returned = _map_returned(agenda) | retyped
    matched = []
    for row in rows:
        titles = _recall_titles(agenda, row) if row.titles is None else row.titles
        titles = {returned.get(item, item): title for item, title in titles.items()}
        matched.append(replace(row, item=returned.get(row.item, row.item), titles=titles))
    return tuple(matched)


def _map_returned(agenda: Agenda) -> dict[str, str]:
    """Map each item that Quorate moved away to the one that it brought back."""
    moved = [item for item in agenda.values() if item.state is ItemState.NOT_TAKEN and not item.left_off_by]
    automatic = sorted((item for item in agenda.values() if not item.proposed_by), key=lambda item: item.proposed_at)
    return {
        item.id: later.id
        for item in moved
        for later in automatic
        if (later.kind, later.matter) == (item.kind, item.matter) and later.proposed_at > item.proposed_at
        if item.kind is ItemKind.MATTER or later.decision == item.decision
    }


def _map_retyped(agenda: Agenda) -> dict[str, str]:
    """Map each carried-over item that was taken off to the typed item on its matter that took its place."""
    items = [item for item in agenda.values() if item.kind is ItemKind.MATTER]
    return {
        carried.id: typed.id
        for carried in items
        if carried.state is ItemState.NOT_TAKEN and carried.settled_at and not carried.left_off_by
        for typed in reversed(items)
        if typed.matter == carried.matter and typed.proposed_by and typed.state is not ItemState.NOT_TAKEN
        if typed.settled_at is None or typed.settled_at >= carried.settled_at
    }


def _keep_one_vote(rows: list[ProxyInstruction], carried: AgendaItem, typed: str) -> list[ProxyInstruction]:
    """Of a member's votes on two items that became one, keep the less favourable. They can still change it."""
    before = [row for row in rows if row.item in (carried.id, typed) and row.at <= (carried.settled_at or row.at)]
    answers = {row.item: row.answer for row in before}
    kept = next((item for choice in PRECEDENCE for item, answer in answers.items() if answer == choice), None)
    return [row for row in rows if kept is None or row.item == kept or row not in before]


def _recall_titles(agenda: Agenda, row: ProxyInstruction) -> dict[str, str]:
    """Work out the titles from dates, for a vote that was lodged before 0.5.0."""
    titles = {}
    for ident, title in map_titles(agenda, row.item).items():
        item = agenda[ident]
        if item.proposed_at <= row.at:
            is_renamed = title and item.former_titles and item.renamed_at and item.renamed_at > row.at
            titles[ident] = item.titles[1] if is_renamed else title
    return titles
