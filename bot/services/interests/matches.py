"""Find the entries in the register of interests that a decision or an agenda item seems to concern."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.rules.terms.contractors import find_mentioned, find_registered
from bot.rules.terms.interests import concerns
from bot.services.common.spending import is_spending
from bot.services.interests.form import day_in
from bot.services.matters.headings import Scope, find_motion_scope, find_scope, list_parts
from bot.services.people.confidence import can_read_decision, is_item_hidden
from bot.services.people.meeting_dates import date_at_meeting, date_decision
from storage.facts import Interest

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Sequence
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


def match_decision(tx: Transaction, decision: Decision) -> tuple[Interest, ...]:
    """Return the matching entries that applied while a decision was open or, for a motion, at its meeting."""
    entries = tx.all(Interest, body=decision.body)
    if not entries:
        return ()
    start = date_decision(tx, decision, decision.opened_at)
    end = date_decision(tx, decision, decision.closed_at or tx.now())
    contractors = find_paid_contractors(tx, decision)
    return match_entries(entries, tx.terms_on(decision), list_texts(tx, decision), start, end, contractors=contractors)


def find_paid_contractors(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Return the roles of the contractors that a decision mentions, if it involves spending."""
    contractors = tx.terms_on(decision).contractors
    if not contractors or not is_spending(tx, decision):
        return frozenset()
    return find_mentioned(contractors, list_texts(tx, decision))


def match_item(
    tx: Transaction,
    entries: Iterable[Interest],
    meeting: MeetingFacts,
    item: AgendaItem,
    reader: str,
    *,
    contractors: Collection[str] = (),
) -> tuple[Interest, ...]:
    """Return the entries that match an item, its parts or its decisions, using only words that `reader` may read."""
    texts, _ = list_readable(tx, item, reader)
    moment = date_at_meeting(meeting.meeting, tx.now())
    return match_entries(entries, meeting.terms, texts, moment, moment, contractors=contractors)


def list_readable(tx: Transaction, item: AgendaItem, reader: str) -> tuple[list[str], list[Decision]]:
    """Return the words that say what an item is about, and its decisions, as far as `reader` may read them."""
    scope = find_scope(tx, item)
    if any(is_item_hidden(tx, covered.id, reader) for covered in (item, *scope.parts)):
        return [], []
    headings = tuple(heading for heading in scope.headings if not is_item_hidden(tx, heading.id, reader))
    parts = tuple(
        part
        for part in list_parts(tx.items(item.meeting), item.id)
        if part.confidential is None or (scope.confidential is not None and not is_item_hidden(tx, part.id, reader))
    )
    texts = [*_list_item_texts(Scope(item, headings, parts)), item.motion_text or ""]
    motions = (tabled.decision for tabled in tx.tabled_at(item.meeting) if tabled.item == item.id)
    decisions = []
    for decision in map(tx.decision, filter(None, (item.decision, *motions))):
        if decision is not None and can_read_decision(tx, decision, reader):
            decisions.append(decision)
            texts += _list_own_texts(decision)
    return texts, decisions


def match_entries(
    entries: Iterable[Interest],
    terms: Terms,
    texts: Sequence[str],
    start: datetime,
    end: datetime,
    *,
    contractors: Collection[str] = (),
) -> tuple[Interest, ...]:
    """Return the entries that applied at any time from `start` to `end`, and whose organisation a text names.

    An entry also matches if it names the business of one of the `contractors`, which are given by their roles.
    """
    return tuple(
        entry
        for entry in entries
        if _is_in_period(entry, terms, start, end)
        if concerns(entry.organisation, texts, terms.organisations) or _is_contractor(entry, terms, contractors)
    )


def _is_contractor(entry: Interest, terms: Terms, roles: Collection[str]) -> bool:
    return bool(roles) and not find_registered(terms.contractors, entry.organisation, entry.nature).isdisjoint(roles)


def _is_in_period(entry: Interest, terms: Terms, start: datetime, end: datetime) -> bool:
    """An entry that was made afterwards counts, unless it says that the interest began afterwards too."""
    if entry.ended_at is not None and entry.ended_at <= start:
        return False
    if entry.ends_on is not None and entry.ends_on < day_in(terms, start):
        return False
    began = entry.changed_on or entry.starts_on
    return entry.declared_at <= end or began is None or began <= day_in(terms, end)


def list_texts(tx: Transaction, decision: Decision) -> list[str]:
    """Return the words that say what a decision is about. A motion's include those of its item."""
    texts = _list_own_texts(decision)
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    return [*texts, *_list_item_texts(find_motion_scope(tx, tabled))] if tabled else texts


def _list_own_texts(decision: Decision) -> list[str]:
    return [decision.stored_title, decision.text, decision.plan_line, decision.reason]


def _list_item_texts(scope: Scope) -> list[str]:
    """Leave out a heading's summary, which may describe its other parts."""
    own = [text for item in (scope.item, *scope.parts) for text in (item.title, item.words)]
    return [*own, *(heading.title for heading in scope.headings)]
