"""Presets for business whose title or heading was reworded. They are looser, so they are only for a shown check."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from bot.rules.parsing.agendas import get_subject, is_whole_agenda
from bot.services.agenda.outline import list_headings
from bot.services.matters.labels import get_sort_key, strip_marks
from storage.facts import ItemKind

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from bot.rules.parsing.agendas import AgendaLine
    from bot.services.agenda.line_matching import Match
    from storage.facts import AgendaItem

_CLOCK = re.compile(r"\b\d\d?(?:(?:[.:]\d\d)? ?[ap]\.?m|:\d\d)\b")


class Revision:
    """A paste and its matches so far. Items that the person may not read have no effect on it."""

    def __init__(self, matches: Sequence[Match], lines: Sequence[AgendaLine]) -> None:
        self._matches = matches
        self._business = [
            (match, match.item)
            for match in matches
            if match.item and match.item.kind is ItemKind.MATTER and not match.is_hidden
        ]
        self._by_id = {item.id: match for match, item in self._business}
        self._item_words = {item.id: _list_words(item.title) for _, item in self._business}
        self._words = [_list_words(line.title) for line in lines]
        self._headings = list_headings(lines)
        self._is_whole = is_whole_agenda(lines)
        numbers = {strip_marks(line.label) for line in lines if get_sort_key(line.label)}
        # Lines that repeat no title or number only add to the agenda.
        self._is_revised = len(lines) > 1 and any(
            match.line is not None or strip_marks(item.label or "") in numbers
            for match in matches
            if (item := match.item) and item.title and not match.is_hidden
        )

    def match_reworded(self) -> None:
        """Give a line to each unmatched item that only one line can be."""
        for can_be in (self._is_in_same_place, self._has_same_parts, self._is_in_same_place, self._has_lost_heading):
            while self._match_unique(can_be):
                pass

    def may_repeat(self, item: AgendaItem) -> bool:
        """Return whether a line that is about to become a new item could be this unmatched one."""
        if item.id not in self._by_id:
            return False
        is_expected = self._is_revised or (self._is_whole and not item.label)
        return any(is_expected or self._has_title(item, at) for at in self._list_free())

    def may_have_line(self, item: AgendaItem) -> bool:
        """Return whether a line that is about to become a new item could be a standing item that was pasted before."""
        return self._is_revised and bool(item.title and self._list_free())

    def _list_free(self) -> list[int]:
        taken = {match.line for match in self._matches}
        return [at for at in range(len(self._words)) if at not in taken]

    def _match_unique(self, can_be: Callable[[AgendaItem, int], bool]) -> bool:
        free = self._list_free()
        unmatched = (item for match, item in self._business if match.line is None)
        options = {item.id: [at for at in free if can_be(item, at)] for item in unmatched}
        wanted = [at for found in options.values() for at in found]
        for ident, found in options.items():
            if len(found) == 1 and wanted.count(found[0]) == 1:
                self._by_id[ident].line = found[0]
        return free != self._list_free()

    def _has_title(self, item: AgendaItem, at: int) -> bool:
        return bool(self._words[at]) and self._item_words[item.id] == self._words[at]

    def _is_in_same_place(self, item: AgendaItem, at: int) -> bool:
        heading = self._by_id.get(item.heading or "")
        if heading is None:
            return self._headings[at] is None and self._has_title(item, at)
        return heading.line is not None and heading.line == self._headings[at] and self._has_title(item, at)

    def _has_same_parts(self, item: AgendaItem, at: int) -> bool:
        """A confidential heading is left to the person, because a wrong preset would publish its real line."""
        if not self._is_revised or item.confidential is not None or at not in self._headings:
            return False
        parts = {self._item_words[part.id] for _, part in self._business if part.heading == item.id}
        under = {words for words, heading in zip(self._words, self._headings, strict=True) if heading == at}
        return bool(parts) and parts <= under

    def _has_lost_heading(self, item: AgendaItem, at: int) -> bool:
        heading = self._by_id.get(item.heading or "")
        return self._is_revised and heading is not None and heading.line is None and self._has_title(item, at)


def _list_words(title: str) -> tuple[str, ...]:
    """Return a title's words, without any time of day."""
    return tuple(re.findall(r"\w+(?:[.,]\d+)*", _CLOCK.sub("", get_subject(title).casefold())))
