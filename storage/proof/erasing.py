"""Erases free text from every table. The log holds only a salted hash of it, and so still verifies."""

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any

from sqlalchemy import Text, bindparam, delete, insert, or_, select, type_coerce, update

from storage import tables as t
from storage.database.connection import PURGE, Sql
from storage.facts.base import METADATA
from storage.message_keys import list_key_parts
from storage.message_kinds import get_kind, has_trait
from storage.message_traits import Edits
from storage.proof.matching import Phrase
from storage.proof.searching import Cell, Plan, SearchQueries, Target
from storage.proof.text_columns import COPIES, SEARCHED
from storage.queries import outbox
from storage.queries.addresses import DELETE_OF_PERSON

OF_TEAM = {table: SEARCHED[table] for table in ("inbox", "translations")}
"""Like `TYPED`, for tables whose rows do not say which body they belong to."""
TYPED = {table: columns for table, columns in SEARCHED.items() if table not in OF_TEAM}
"""The columns that hold typed text or text derived from it, by table."""
AFTER_ERASURE = "$erased"
"""A key in the data of an outbox message whose copy in Slack may show erased text."""

_team: Any = bindparam("by_team")
_texts, _erasing, _events, _outbox = map(t.table_of, (t.Texts, t.Erasing, t.Events, t.Outbox))
_decisions, _items, _tabled, _fundings, _people, _former = (
    METADATA.tables[name]
    for name in ("decisions", "agendaitems", "tableddecisions", "fundings", "people", "formernames")
)
_DELETE_TEXT = delete(_texts).where(_texts.c.team == _team, _texts.c.commitment == bindparam("mark"))
_BEGIN_ERASING = insert(_erasing).values(team=_team).inline()
_END_ERASING = delete(_erasing).where(_erasing.c.team == _team)
_RENAME = [
    (
        update(table)
        .where(table.c.team == _team, person == bindparam("by_person"), table.c.name != bindparam("instead"))
        .values(name=bindparam("instead"))
    )
    for table, person in ((_people, _people.c.id), (_former, _former.c.person))
]
_SELECT_ERASURES = select(_events.c.bytes).where(
    _events.c.team == _team,
    _events.c.decision.is_(None),
    or_(_events.c.type == "slack:record:erased", _events.c.type == "terminal:record:erased"),
)
_SELECT_SENT_MESSAGES = (
    select(
        *(_outbox.c[name] for name in ("number", "key", "kind", "body", "to", "decision")),
        type_coerce(_outbox.c.data, Text()).label("data"),
    )
    .where(_outbox.c.team == _team, or_(_outbox.c.sent_ts != "", _outbox.c.leased_until.is_not(None)))
    .order_by(_outbox.c.key)
)
_ON_AGENDAS = [
    select(table.c.decision, table.c.meeting).where(table.c.team == _team, table.c.decision.is_not(None))
    for table in (_items, _tabled)
]
_DERIVED = [
    select(column, ident).where(column.table.c.team == _team, column.is_not(None))
    for column, ident in ((_decisions.c.again_of, _decisions.c.id), (_fundings.c.budget, _fundings.c.decision))
]
"""Pairs of an ID and a decision whose messages quote it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Erased:
    """The decisions and meetings whose text was changed, and the number of places in the record."""

    decisions: frozenset[str]
    meetings: frozenset[str]
    places: int
    bodies: frozenset[str] = frozenset()
    """The bodies in which something was changed, or whose messages and documents may name the person."""


class ErasureQueries(SearchQueries):
    """Transaction methods that erase free text."""

    def plan_erasure(self, target: Target) -> Plan:
        """Find everything that `apply_erasure` would change. This works in a read-only transaction."""
        return self._search(target, {**TYPED, **OF_TEAM})

    def apply_erasure(self, plan: Plan) -> Erased:
        """Carry out a plan made in this transaction, and queue a re-render of the messages that may show the text."""
        target = plan.target
        self._erased = self._erased or set()
        self._link.noted[PURGE] = True
        self._link.change(_BEGIN_ERASING, by_team=self.team)
        for cell in plan.cells:
            self._write_cell(cell.table, cell.column, cell.row, cell.old, cell.new)
        person = {"by_team": self.team, "by_person": target.person, "instead": target.instead}
        names = sum(self._link.change(statement, **person) for statement in _RENAME) if target.all_names else 0
        for statement in DELETE_OF_PERSON if target.person else ():
            self._link.change(statement, by_team=self.team, by_person=target.person)
        self._link.change(_END_ERASING, by_team=self.team)
        for mark in {mark for marks in plan.marks.values() for mark in marks}:
            self.forget_text(mark)

        involved = set(self.find_involvement(target.person)) if target.person else set()
        self._refresh_messages(plan, {ident for _, *idents in involved for ident in idents})
        record = [cell for cell in plan.cells if cell.table not in COPIES]
        own = [cell for cell in record if cell.body == target.body]
        bodies = {*(cell.body for cell in plan.cells), *plan.marks, *(body for body, _, _ in involved)}
        return Erased(
            decisions=frozenset(cell.decision for cell in own if cell.decision),
            meetings=frozenset(cell.meeting for cell in own if cell.meeting),
            places=len(record) + bool(names),
            bodies=frozenset(bodies - {""}),
        )

    def erase(self, body: str, words: str, instead: str) -> Erased:
        """Replace these words throughout a body's record, apart from its stored minutes and issued documents."""
        return self.apply_erasure(self.plan_erasure(Target(body=body, instead=instead, words=Phrase(words))))

    def forget_text(self, mark: str) -> None:
        """Delete the text behind a commitment in the log."""
        self._link.change(_DELETE_TEXT, by_team=self.team, mark=mark)
        self._link.noted[PURGE] = True
        self._erased = self._erased or set()
        self._erased.add(mark)

    def was_erased(self, person: str) -> bool:
        """Return whether any of the workspace's logs records that this person was erased."""
        return any(
            json.loads(bytes(event))["data"].get("person") == person for (event,) in self._scan(_SELECT_ERASURES)
        )

    def _write_cell(self, table: str, column: str, row: Mapping[str, Any], old: str, new: str) -> None:
        key = {f"by_{name}": row[name] for name in METADATA.tables[table].primary_key.columns.keys()}  # noqa: SIM118 - iterating gives columns
        self._link.change(_update_cell(table, column), **{**key, "by_team": self.team}, old_text=old, new_text=new)

    def _refresh_messages(self, plan: Plan, involved: set[str]) -> None:
        target = plan.target
        subjects = self._add_related({*involved, *(ident for cell in plan.cells for ident in _list_ids(cell))})
        subjects = {*subjects, target.person} - {""}
        changed = {cell.row["number"] for cell in plan.cells if cell.table == "outbox"}
        erased = {(cell.body, cell.table) for cell in plan.cells}
        lines = {(cell.row["person"], str(cell.row["day"])) for cell in plan.cells if cell.table == "toldlines"}
        lines |= self._find_lines_about(target.person)
        for number, key, kind, body, to, decision, text in list(self._scan(_SELECT_SENT_MESSAGES)):
            data = json.loads(text)
            if kind == "digest":
                first, last = data.get("first", data.get("day", "")), data.get("day", "")
                is_stale = any(person == to and first <= day <= last for person, day in lines)
            else:
                about = {decision, *list_key_parts(key), *(value for value in data.values() if isinstance(value, str))}
                is_quoting = any((body, table) in erased for table in get_kind(kind).quotes)
                is_stale = number in changed or is_quoting or not subjects.isdisjoint(about)
            if is_stale and not has_trait(kind, Edits.WOULD_RESEND) and "pass" not in data:
                flagged = json.dumps({**data, AFTER_ERASURE: True}, ensure_ascii=False, separators=(",", ":"))
                self._write_cell("outbox", "data", {"number": number}, text, flagged)
                outbox.redraw_erased(self._link, self.team, key)

    def _add_related(self, idents: set[str]) -> set[str]:
        """Add the decisions that quote these, and the meetings that have them on the agenda."""
        for statement in (*_DERIVED, *_ON_AGENDAS):
            idents = idents | {related for ident, related in self._scan(statement) if ident in idents}
        return idents

    def _find_lines_about(self, person: str) -> set[tuple[str, str]]:
        """Return the reader and day of each digest line that refers to a person."""
        cells: Iterable[Cell] = self._read_cells("toldlines", ("duty", "words"), "") if person else ()
        return {(cell.row["person"], str(cell.row["day"])) for cell in cells if person in cell.old}


def _list_ids(cell: Cell) -> tuple[str, ...]:
    """Return the IDs by which a message can refer to the cell's row."""
    return () if cell.table in COPIES else (cell.decision, cell.meeting, cell.item, str(cell.row.get("id", "")))


@cache
def _update_cell(name: str, column: str) -> Sql:
    """Build the statement that replaces one cell's text.

    The old text is part of the condition, so that a concurrent change to an outbox message is not undone.
    """
    table = METADATA.tables[name]
    same_row = [part == bindparam(f"by_{part.name}") for part in table.primary_key if part.name != "team"]
    unchanged = type_coerce(table.c[column], Text()) == bindparam("old_text", type_=Text())
    new_text = type_coerce(bindparam("new_text"), Text())
    return update(table).where(table.c.team == _team, *same_row, unchanged).values({column: new_text})
