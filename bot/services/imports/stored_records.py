"""Load what a committee has already imported, in the form in which a workbook's rows are read."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from itertools import combinations
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.imports.earlier import Part
from bot.services.imports.earlier import Entry
from storage.canonical import canonical
from storage.facts import Interest, InterestEnd, MinutesState

if TYPE_CHECKING:
    from storage.facts import Body
    from storage.transaction import Transaction

ERASURE_NOTE = re.compile(r"\[[^\[\]]* \d{4}: [^\]]*\]")
"""What replaces erased text, in any language: a date and a reason in square brackets."""


@dataclass(frozen=True, slots=True, eq=False)
class Record:
    """A stored record that a workbook row can match. `mark` is the hash of the row that it was imported from."""

    id: str
    entry: Entry
    mark: str = ""
    is_locked: bool = False
    """It was entered or changed in Quorate, so a workbook cannot correct it."""
    is_done: bool = False
    is_withdrawn: bool = False
    """It is an action that was removed, or minutes without a link, so no one can read its words."""
    is_undated: bool = False
    """It is an action whose row had no date, so its `day` is only the day of the import."""


def make_mark(body: str, values: list[object]) -> str:
    """Hash a row. The same row has the same mark however it is spelt, and a different one in another committee."""
    return hashlib.sha256(canonical([body, *values])).hexdigest()[:32]


def make_undated_mark(body: str, entry: Entry) -> str:
    """Hash an action as if its row had no date."""
    return make_mark(body, replace(entry, days={name: day for name, day in entry.days.items() if name != "day"}).said)


def has_erased_text(body: str, record: Record) -> bool:
    """Return whether text was erased from a record, judged by whether it still matches its mark.

    Every combination of the optional columns that its workbook may have had is tried.
    """
    entry = record.entry
    if not record.mark or (record.is_locked and entry.part is Part.ACTIONS):  # It has no mark that should match.
        return any(map(ERASURE_NOTE.search, entry.words.values()))
    optional = [name for name, value in (*entry.words.items(), *entry.pence.items()) if not value]
    optional += ["day"] if entry.part is Part.ACTIONS else []
    for absent in (names for count in range(len(optional) + 1) for names in combinations(optional, count)):
        sent = replace(
            entry,
            words={name: text for name, text in entry.words.items() if name not in absent},
            days={name: day for name, day in entry.days.items() if name not in absent},
            pence={name: pence for name, pence in entry.pence.items() if name not in absent},
        )
        if make_mark(body, sent.said) == record.mark:
            return False
    return True


def load_records(tx: Transaction, body: Body, zone: ZoneInfo) -> list[Record]:
    held = {meeting.id: meeting.held_at.astimezone(zone).date() for meeting in tx.earlier_meetings(body.id)}
    return [
        *_load_decisions(tx, body),
        *_load_minutes(tx, held),
        *_load_actions(tx, body, held),
        *_load_interests(tx, body, zone),
        *_load_budgets(tx, body),
    ]


def _list_days(**days: date | None) -> dict[str, date]:
    return {name: day for name, day in days.items() if day is not None}


def _load_decisions(tx: Transaction, body: Body) -> Iterator[Record]:
    for decision in tx.earlier_decisions(body.id):
        words = {"title": decision.title, "ref": decision.ref, "result": decision.result}
        pence = {} if decision.amount_pence is None else {"amount": decision.amount_pence}
        entry = Entry(part=Part.DECISIONS, words=words, days={"day": decision.decided_on}, pence=pence)
        yield Record(decision.id, entry, decision.earlier)


def _load_minutes(tx: Transaction, held: dict[str, date]) -> Iterator[Record]:
    for meeting, day in held.items():
        sitting = tx.sitting(meeting)
        if sitting is not None and sitting.minutes is not MinutesState.NONE:
            entry = Entry(part=Part.MINUTES, words={"link": sitting.place}, days={"day": day})
            yield Record(
                meeting, entry, is_locked=sitting.minutes is not MinutesState.DRAFT, is_withdrawn=not sitting.place
            )


def _load_actions(tx: Transaction, body: Body, held: dict[str, date]) -> Iterator[Record]:
    for action in tx.all_actions(body.id):
        if action.earlier:
            days = _list_days(day=held.get(action.meeting), due=date.fromisoformat(action.due) if action.due else None)
            entry = Entry(part=Part.ACTIONS, words={"title": action.words, "who": action.owner}, days=days)
            is_undated = action.earlier == make_undated_mark(body.id, entry)
            is_locked, is_done = bool(action.changed_at or action.removed_at), action.done_at is not None
            yield Record(
                action.id,
                entry,
                action.earlier,
                is_locked=is_locked,
                is_done=is_done,
                is_undated=is_undated,
                is_withdrawn=action.removed_at is not None,
            )


def _load_interests(tx: Transaction, body: Body, zone: ZoneInfo) -> Iterator[Record]:
    interests = tx.all(Interest, body=body.id)
    replaced = {interest.replaces for interest in interests}
    corrected = {interest.replaces for interest in interests if interest.earlier}
    # An import withdraws an interest by ending it as changed, with nothing in its place.
    corrected |= {row.id for row in interests if row.ended is InterestEnd.CHANGED and row.id not in replaced}
    for interest in interests:
        if interest.earlier and interest.id not in corrected:
            declared = interest.declared_at.astimezone(zone).date() if interest.has_declaration_date else None
            words = {"who": interest.person, "kind": interest.kind}
            words |= {"title": interest.nature, "organisation": interest.organisation}
            days = _list_days(begins=interest.starts_on, ends=interest.ends_on, declared=declared)
            entry = Entry(part=Part.INTERESTS, words=words, days=days)
            yield Record(interest.id, entry, interest.earlier, is_locked=interest.ended is not InterestEnd.STANDS)


def _load_budgets(tx: Transaction, body: Body) -> Iterator[Record]:
    """Yield the body's budgets, including those entered in Quorate, so that a workbook cannot duplicate them."""
    budgets = tx.budgets(body.id)
    spent = {change.adds_to: -change.amount_pence for change in budgets if change.adds_to and change.earlier}
    for budget in budgets:
        if budget.adds_to is None:
            entry = Entry(
                part=Part.BUDGETS,
                words={"title": budget.name, "source": budget.source},
                days={"begins": budget.begins, "ends": budget.ends},
                pence={"amount": budget.amount_pence, "decided": spent.get(budget.id, 0)},
            )
            yield Record(budget.id, entry, budget.earlier or "", is_locked=not budget.earlier)
