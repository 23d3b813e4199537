"""Decide what the check of a pasted agenda asks about each item that the meeting already has, and what it presets."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from bot.rules.parsing.agendas import AgendaLine, Standing, is_whole_agenda, mentions_minutes
from bot.services.agenda.automatic_items import takes_other_business
from bot.services.agenda.items import is_automatic
from bot.services.agenda.line_matching import (
    Match,
    Revision,
    mark_parts,
    match_lines,
    suggest_decisions_line,
)
from bot.services.agenda.pasting import (
    find_last_title_for_decisions,
    suggest_shared,
)
from bot.services.participants.meeting_facts import MeetingFacts, is_agenda_past
from bot.services.participants.proxy_instructions import list_voted_items, list_with_headings
from bot.services.participants.recusals import list_declared_at
from storage.facts import AgendaItem, ItemKind
from storage.transaction import Transaction

KEEP = "keep"
LEAVE_OFF = "off"
NOT_TAKEN = "not-taken"


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    key: str
    match: Match
    preset: str
    """It is empty for an unmatched item whose line would otherwise become a new item, without its safeguards."""
    otherwise: tuple[str, ...]
    """The answers that are offered besides the lines."""
    is_asked: bool = True
    """A row has no menu if its answer is clear, or could change nothing. Its preset then applies."""
    is_grouped: bool = False
    """It is a ratification or a chair's action, for which the answer to `DECISIONS` applies."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionsQuestion:
    preset: str
    otherwise: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Paste:
    """What is known of some lines before anyone is asked. It decides each question, and its preset."""

    meeting: MeetingFacts
    person: str
    items: Sequence[AgendaItem]
    lines: Sequence[AgendaLine]
    matches: Sequence[Match]
    revision: Revision
    at_risk: Collection[str]
    """The IDs of the items that have an interest or a proxy vote, and that one of the lines may repeat."""
    grouped: Collection[str]
    """The IDs of the ratifications and chair's actions that need no question of their own."""
    decisions_line: int | None
    replaces_defaults: bool
    is_past: bool
    is_whole_list: bool
    """The lines are the business of a past meeting, which took nothing else unless someone says so."""

    def build_row(self, match: Match, line_keys: Sequence[str]) -> Row:
        otherwise = self._list_other_answers(match.item)
        preset = self._preset_unmatched(match, otherwise) if match.line is None else line_keys[match.line]
        is_grouped = match.item is not None and match.item.id in self.grouped
        is_asked = not preset or (not is_grouped and self._has_choice(match, preset))
        return Row(key="", match=match, preset=preset, otherwise=otherwise, is_asked=is_asked, is_grouped=is_grouped)

    def ask_about_decisions(self, line_keys: Sequence[str]) -> DecisionsQuestion | None:
        """A line for them is asked about even if none is due yet, because one may be by the time of the meeting."""
        can_leave = any(NOT_TAKEN in self._list_other_answers(item) for item in self.items if item.id in self.grouped)
        otherwise = (NOT_TAKEN, KEEP) if can_leave else (KEEP,)
        if self.decisions_line is not None and (self.grouped or not self.is_past):
            return DecisionsQuestion(preset=line_keys[self.decisions_line], otherwise=otherwise)
        if not self.grouped or not (self.is_whole_list or is_whole_agenda(self.lines)):
            return None
        return DecisionsQuestion(preset=otherwise[0] if self.is_whole_list else KEEP, otherwise=otherwise)

    def _preset_unmatched(self, match: Match, otherwise: Sequence[str]) -> str:
        taken = {other.line for other in self.matches}
        item, free = match.item, [line for at, line in enumerate(self.lines) if at not in taken]
        if item is None:
            return LEAVE_OFF
        if item.confidential is not None or item.id in self.at_risk:
            return ""
        if match.standing is Standing.DECLARATIONS:
            return "" if (self.replaces_defaults and free) or self.revision.may_have_line(item) else KEEP
        is_listed_whole = self.replaces_defaults or self.is_whole_list
        if item.kind is ItemKind.MINUTES and is_listed_whole and any(mentions_minutes(line.title) for line in free):
            return ""
        if self.is_whole_list and NOT_TAKEN in otherwise:
            return NOT_TAKEN
        return LEAVE_OFF if self.replaces_defaults and LEAVE_OFF in otherwise else KEEP

    def _has_choice(self, match: Match, preset: str) -> bool:
        """Return whether a row that has a preset still needs a menu."""
        item, is_whole = match.item, is_whole_agenda(self.lines)
        if match.line is not None:
            due = [other for other in self.items if other.kind is ItemKind.MINUTES]
            return match.standing is None or (item in due and len(due) > 1)
        if item is None or preset in (LEAVE_OFF, NOT_TAKEN):
            return preset == NOT_TAKEN
        if item.kind in (ItemKind.DECLARATIONS, ItemKind.MINUTES):
            return is_whole
        if match.standing is not None:
            return self.revision.may_have_line(item)
        # Lines that only add to an agenda are not taken for what the same person has already placed.
        return is_whole or not (item.label or item.proposed_by == self.person)

    def _list_other_answers(self, item: AgendaItem | None) -> tuple[str, ...]:
        """Only what Quorate added can be left off here, and only if it is unsent and has nothing added."""
        if item is None:
            return (LEAVE_OFF,)
        is_formality = item.kind is ItemKind.DECLARATIONS or (item.standing and not item.decision)
        if not is_formality:
            is_unplaced = is_automatic(item) and not (item.notified_at or item.note or item.line_titles)
            return (NOT_TAKEN, KEEP) if self.is_past and is_unplaced else (KEEP,)
        is_default = item.kind is ItemKind.STANDING and self.meeting.sitting.agenda_agreed_at is None
        additions = (item.title, item.label, item.papers, item.uploads, item.note, item.presenter, item.confidential)
        has_parts = any(other.heading == item.id for other in self.items)
        return (LEAVE_OFF, KEEP) if is_default and not any(additions) and not has_parts else (KEEP,)


def read_paste(tx: Transaction, meeting: MeetingFacts, lines: Sequence[AgendaLine], section: int | None) -> Paste:
    items = tx.items(meeting.meeting.id)
    is_first_paste = not any(item.label or (item.standing and item.title and not item.decision) for item in items)
    replaces_defaults = is_first_paste and (is_whole_agenda(lines) or _lists_minutes(lines, items))
    matches = match_lines(tx, meeting, lines, is_shown=True)
    revision = Revision(matches, mark_parts(lines, matches, section))
    revision.match_reworded()
    chosen = {None, *(item.id for item in items if item.takes_decisions)}
    listed = {item.id for item in items}
    grouped = {
        item.id
        for match in matches
        if (item := match.item) and item.kind in (ItemKind.RATIFICATION, ItemKind.NOTING)
        if match.line is None and item.confidential is None and (item.heading in chosen or item.heading not in listed)
    }
    last_title = find_last_title_for_decisions(tx, meeting.meeting)
    decisions_line = suggest_decisions_line(matches, lines, last_title) if takes_other_business(meeting) else None
    suggest_shared(matches)
    is_past = is_agenda_past(meeting.meeting, meeting.sitting, tx.now())
    is_first_list = replaces_defaults or all(is_automatic(item) and not item.line_titles for item in items)
    return Paste(
        meeting=meeting,
        person=tx.act.person,
        items=items,
        lines=lines,
        matches=matches,
        revision=revision,
        at_risk={item.id for item in _list_acted_on(tx, meeting, items) if revision.may_repeat(item)},
        grouped=grouped,
        decisions_line=decisions_line,
        replaces_defaults=replaces_defaults,
        is_past=is_past,
        is_whole_list=is_past and is_first_list and bool(lines),
    )


def _lists_minutes(lines: Sequence[AgendaLine], items: Sequence[AgendaItem]) -> bool:
    """Return whether one of several lines may be the minutes that are to be approved, in words of its own."""
    is_due = any(item.kind is ItemKind.MINUTES for item in items)
    return is_due and len(lines) > 1 and any(mentions_minutes(line.title) for line in lines)


def _list_acted_on(tx: Transaction, meeting: MeetingFacts, items: Sequence[AgendaItem]) -> list[AgendaItem]:
    """Return the items that have an interest or a proxy vote, whether their own or a heading's."""
    declared = {entry.item for entry in list_declared_at(tx, meeting.meeting.id)}
    acted_on = list_voted_items(tx, meeting.meeting) | declared
    agenda = {item.id: item for item in items}
    return [item for item in items if acted_on.intersection(list_with_headings(agenda, item.id))]
