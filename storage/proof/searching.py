"""Works out what an erasure would change, without changing anything. The preview and the erasure share the result."""

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cache, partial
from typing import Any

from sqlalchemy import String, Table, Text, bindparam, literal_column, null, or_, select, type_coerce

from storage.database.connection import Sql
from storage.facts.acts import MINUTES_STORED
from storage.facts.base import METADATA
from storage.proof.comparing import PAGE_SIZE
from storage.proof.matching import Phrase, is_slack_id, list_json_text, map_json_text
from storage.proof.scope import Scope
from storage.proof.showing import LogExportQueries
from storage.proof.text_columns import (
    COPIES,
    PERSONAL,
    SEARCHED,
    SUBJECT_COLUMNS,
    is_about,
    is_json,
    list_personal_text,
    replace_personal_text,
)

ENDING_CODES = frozenset({"terms", "succeeded", "term-over", "moved", "never-began"})
"""The values of `appointments.ended_why` that nobody typed."""
_NOT_PROSE = frozenset({"choice", "instruction", "record", "secret_vote", "tree"})
"""Fields of an event that commit to a vote, a decision's count or a packed document."""
_REMEMBERED = "slack:person:remembered"
_COVER_ENDED = "slack:cover:ended-by-officer"
_MARK = re.compile(r'(?:"([^"]*)":\[?)?"([0-9a-f]{64})"')
_TITLE_OR_NOTE = re.compile(r"^(?:Cllr|Councillor|Dr|Miss|Mrs?|Ms|Mx|Prof|Professor|Rev)\.? | \(.*\)$")
"""What people leave out when they type someone's Slack name."""
_team: Any = bindparam("by_team")
_tables = METADATA.tables
_SELECT_TEXTS = select(_tables["texts"].c.commitment, _tables["texts"].c.words).where(_tables["texts"].c.team == _team)
_SELECT_PEOPLE = select(_tables["people"].c.id, _tables["people"].c.name).where(_tables["people"].c.team == _team)
_SELECT_FORMER_NAMES = select(_tables["formernames"].c.name).where(
    _tables["formernames"].c.team == _team, _tables["formernames"].c.person == bindparam("person")
)
_SELECT_ADDRESSES = [
    select(table.c.person, table.c.email, table.c.ended_at).where(table.c.team == _team)
    for table in (_tables["addresses"], _tables["addresschanges"])
]


@dataclass(frozen=True, slots=True, kw_only=True)
class Cell:
    """One column of one row. `row` has its primary key, its other text, and the IDs that it refers to."""

    table: str
    column: str
    row: Mapping[str, Any]
    body: str
    decision: str
    meeting: str
    item: str
    old: str
    new: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Target:
    """What to erase: `words` from one body, and a `person` from the workspace."""

    body: str
    instead: str
    words: Phrase
    scope: Scope = field(default_factory=Scope)
    person: str = ""
    names: Phrase = field(default_factory=Phrase)
    """The person's names that can only mean them. They are erased from the typed text of every body."""
    all_names: Phrase = field(default_factory=Phrase)
    """With one-word names and those shared with someone else, which are only erased from copies about the person."""
    declared: Phrase = field(default_factory=Phrase)
    """What the body recorded about the person, such as their interests and the reasons for their absences."""
    declarations: frozenset[str] = frozenset()
    """The IDs of the rows that hold that text."""
    elsewhere: int = 0
    """The number of such texts in other bodies."""

    def list_phrases(self, body: str) -> list[Phrase]:
        """Return what is erased from any text of this body. An empty `body` means text that belongs to none."""
        return [phrase for phrase in (self.words if body in ("", self.body) else None, self.names) if phrase]


@dataclass(slots=True, kw_only=True)
class Plan:
    """Everything that an erasure changes, and the matches that it leaves."""

    target: Target
    cells: list[Cell] = field(default_factory=list)
    marks: dict[str, set[str]] = field(default_factory=dict)
    """By body: commitments whose texts are deleted. The workspace's log and unlogged texts are under ""."""
    similar: int = 0
    """Places that keep the words with other accents, as part of a longer name, or as a name that others may have."""
    log_entries: list[datetime] = field(default_factory=list)
    """When each audit event was written that holds the words itself. Earlier versions wrote a few such events."""
    other_interests: int = 0
    """Interests and reasons that other bodies recorded about the person."""


class SearchQueries(LogExportQueries):
    def add_dependent_rows(self, scope: Scope) -> Scope:
        """Hide the IDs of the rows that a scope leaves out, by which events, tasks and messages refer to them."""
        tables = {table: columns for table, columns in SEARCHED.items() if scope.hidden and table not in COPIES}
        cells = (cell for table, columns in tables.items() for cell in self._read_cells(table, columns, ""))
        rows = {cell.row["id"] for cell in cells if "id" in cell.row and not _is_searched(scope, cell)}
        return replace(scope, hidden=scope.hidden | rows)

    def describe_target(self, body: str, words: str, person: str, instead: str, scope: Scope) -> Target:
        """Look up the person's names, and what was recorded about them."""
        if not person:
            return Target(body=body, instead=instead, words=Phrase(words), scope=scope)
        people = dict(self._scan(_SELECT_PEOPLE))
        names = {people.pop(person, ""), *(name for (name,) in self._scan(_SELECT_FORMER_NAMES, person=person))}
        names |= self._list_logged_names(person)
        names = {name for name in names if name not in ("", person, instead) and not name.startswith("[")}
        names |= {bare for name in names if " " in (bare := _TITLE_OR_NOTE.sub("", name))}
        others, emails = "\0".join(people.values()), self._list_own_addresses(person)
        cells = [cell for cell in self._read_personal_cells(person) if _is_searched(scope, cell)]
        own = [cell for cell in cells if cell.body == body and list_personal_text(cell.table, cell.column, cell.old)]
        texts = [text for cell in own for text in list_personal_text(cell.table, cell.column, cell.old)]
        texts += self._list_logged_reasons(body, person)
        elsewhere = {
            (cell.body, text)
            for cell in cells
            if cell.body != body and cell.column != "organisation"  # It is part of an interest, which counts once.
            for text in list_personal_text(cell.table, cell.column, cell.old)
            if not text.startswith("[")
        }
        return Target(
            body=body,
            instead=instead,
            words=Phrase(words),
            scope=scope,
            person=person,
            names=Phrase(*(name for name in names if " " in name and not Phrase(name).is_in(others)), *emails),
            all_names=Phrase(*names, *emails),
            declared=Phrase(*(text for text in texts if text != instead)),
            declarations=frozenset(cell.row["id"] for cell in own),
            elsewhere=len(elsewhere),
        )

    def _read_personal_cells(self, person: str) -> list[Cell]:
        """Return the cells that hold text about a person, in every body."""
        cells = [cell for table, columns in PERSONAL.items() for cell in self._read_cells(table, columns, "")]
        interests = {cell.row["id"] for cell in cells if is_about(cell.table, cell.row, [person])}
        return [cell for cell in cells if is_about(cell.table, cell.row, [person], interests)]

    def _list_logged_reasons(self, body: str, person: str) -> list[str]:
        """Return the reasons about a person in a body's log. Some are stored nowhere else, except in messages."""
        events = (json.loads(entry) for _, _, entry in self.written(body) if b'"given_by"' in entry)
        marks = [event["data"]["reason"] for event in events if _has_reason_about(event, person)]
        return [text for _, _, text in self.texts_behind(marks)]

    def _list_own_addresses(self, person: str) -> set[str]:
        """Return the email addresses that a person has had or was to have, except any that someone else now has."""
        addresses, requests = (list(self._scan(statement)) for statement in _SELECT_ADDRESSES)
        in_use = {email for owner, email, ended_at in addresses if owner != person and ended_at is None}
        return {email for owner, email, _ in (*addresses, *requests) if owner == person and email[0] != "["} - in_use

    def _list_logged_names(self, person: str) -> set[str]:
        """Return the names that the workspace's audit log holds for a person.

        An erasure by an earlier version left these behind, so erasing the person again must still find them.
        """
        events = (json.loads(entry) for kind, _, entry in self.written("") if kind == _REMEMBERED)
        marks = [event["data"]["name"] for event in events if event["data"]["person"] == person]
        return {name for _, _, name in self.texts_behind(marks)}

    def _search(self, target: Target, columns: Mapping[str, tuple[str, ...]]) -> Plan:
        plan, body = Plan(target=target, other_interests=target.elsewhere), "" if target.person else target.body
        for table, names in columns.items():
            cells = self._read_translations(body) if table == "translations" else self._read_cells(table, names, body)
            for cell in cells:
                if _is_searched(target.scope, cell):
                    _plan_cell(plan, cell)
        self._search_logs(plan)
        return plan

    def _read_cells(self, table: str, columns: tuple[str, ...], body: str) -> Iterator[Cell]:
        """Yield the cells that hold any text. An empty `body` means all of the workspace's."""
        statement, names = _select_rows(table, columns, one_body=bool(body))
        for values in self._scan(statement, by_body=body):
            row = dict(zip(names, values, strict=True))
            about = {
                "body": row["owner_body"] or "",
                "decision": row["id"] if table == "decisions" else row.get("decision") or "",
                "meeting": row.get("meeting") or "",
                "item": row["id"] if table == "agendaitems" else row.get("item") or "",
            }
            for column in columns:
                if row[column] and not _is_code(table, column, row[column]):
                    yield Cell(table=table, column=column, row=row, old=row[column], **about)

    def _read_translations(self, body: str) -> Iterator[Cell]:
        """Yield each translation as part of the decisions and agenda items that use it."""
        users: dict[str, list[Cell]] = {}
        for table in ("decisions", "agendaitems"):
            for cell in self._read_cells(table, ("translated",), ""):
                for ident in re.findall("[0-9a-f]{64}", cell.old):
                    users.setdefault(ident, []).append(cell)
        for cell in self._read_cells("translations", ("words",), ""):
            for user in users.get(cell.row["id"], [cell]):
                if not body or user.body in ("", body):
                    about = {"body": user.body, "decision": user.decision, "meeting": user.meeting, "item": user.item}
                    yield Cell(table=cell.table, column=cell.column, row=cell.row, old=cell.old, **about)

    def _search_logs(self, plan: Plan) -> None:
        """Find the texts behind the logs' commitments, and the old events that hold the words themselves."""
        target = plan.target
        phrases = (target.words, target.all_names, target.declared)
        texts = {
            mark: text for mark, text in self._scan(_SELECT_TEXTS) if any(phrase.is_in(text) for phrase in phrases)
        }
        bodies = [target.body, "", *(body.id for body in self.bodies() if body.id != target.body)]
        for body in bodies:
            is_searched = bool(target.person) or body == target.body
            if not is_searched and not texts:
                break
            for kind, _, entry in self.written(body):
                event = entry.decode()
                marks = _take_marks(target, body, kind, event, texts)
                is_plain = is_searched and _holds_in_plain(target, body, event)
                if marks and target.scope.has_event(body, kind, event):
                    plan.marks.setdefault(body, set()).update(marks)
                if is_plain and target.scope.has_event(body, kind, event):
                    plan.log_entries.append(datetime.fromisoformat(json.loads(event)["at"]))
        for mark, text in texts.items():  # No log refers to these.
            if any(phrase.is_in(text) for phrase in target.list_phrases("")):
                plan.marks.setdefault("", set()).add(mark)

    def find_involvement(self, person: str) -> Iterator[tuple[str, str, str]]:
        """Yield `(body, decision, meeting)` for the rows that refer to a person. Any of the three may be empty."""
        for table in _tables.values():
            if table.name not in COPIES | {"events"} and {"body", "decision", "meeting"} & set(table.c.keys()):
                for row in self._scan(_select_involvement(table.name), person=person):
                    yield row[0] or "", row[1] or "", row[2] or ""

    def _scan(self, statement: Sql, **values: str) -> Iterator[tuple[Any, ...]]:
        """Read a page at a time, and keep nothing in the connection's cache."""
        cursor: Any = self._link.run(statement, {"by_team": self.team, **values})
        while page := cursor.fetchmany(PAGE_SIZE):
            yield from page


def _is_searched(scope: Scope, cell: Cell) -> bool:
    """A translation's row doesn't name the business that uses it."""
    return not scope.hidden or scope.has_cell(
        cell.table, cell.column, {"decision": cell.decision, "item": cell.item, **cell.row}, cell.body
    )


def _plan_cell(plan: Plan, cell: Cell) -> None:
    target = plan.target
    phrases = target.list_phrases(cell.body)
    if cell.table in COPIES and _is_about_person(target, cell):
        phrases = [*([target.declared] if cell.body in ("", target.body) else ()), *phrases, target.all_names]
    is_own_row = cell.table in PERSONAL and cell.row["id"] in target.declarations
    if is_own_row:
        phrases = [target.declared, *phrases]  # Its other columns may quote the text.
    if is_own_row and cell.column in PERSONAL[cell.table]:
        new = replace_personal_text(cell.table, cell.column, cell.old, target.instead)
    elif any(phrase.may_be_in(cell.old) for phrase in (*phrases, target.all_names)):
        new = _rewrite(target.scope, cell, phrases, target.instead)
        plan.similar += cell.table not in COPIES and _keeps_similar(target, cell, phrases)
    else:
        new = cell.old
    if new != cell.old:
        about = {"body": cell.body, "decision": cell.decision, "meeting": cell.meeting, "item": cell.item}
        plan.cells.append(Cell(table=cell.table, column=cell.column, row=cell.row, old=cell.old, new=new, **about))


def _rewrite(scope: Scope, cell: Cell, phrases: list[Phrase], instead: str) -> str:
    def change(text: str) -> str:
        for phrase in phrases:
            text = phrase.replace(text, "\0")  # The replacement itself must not be searched.
        return text.replace("\0", instead)

    change_part = partial(map_json_text, change=change) if is_json(cell.table, cell.column) else change
    return scope.change_readable(f"{cell.table}.{cell.column}", cell.row, cell.old, change_part)


def _keeps_similar(target: Target, cell: Cell, phrases: list[Phrase]) -> bool:
    readable: list[str] = []

    def collect(part: str) -> str:
        readable.append(part)
        return part

    target.scope.change_readable(f"{cell.table}.{cell.column}", cell.row, cell.old, collect)
    rests = [_rewrite(Scope(), replace(cell, old=part), phrases, " | ") for part in readable]
    texts = [text for rest in rests for text in list_json_text(rest)] if is_json(cell.table, cell.column) else rests
    watched = (*phrases, target.all_names)
    return any(phrase.is_in(text) or phrase.is_nearly_in(text) for phrase in watched for text in texts)


def _is_about_person(target: Target, cell: Cell) -> bool:
    if not target.person:
        return False
    is_theirs = target.person in (cell.row.get("to"), cell.row.get("person"))
    return is_theirs or any(f'"{ident}"' in cell.old for ident in (target.person, *target.declarations))


def _take_marks(target: Target, body: str, kind: str, event: str, texts: dict[str, str]) -> set[str]:
    """Remove an event's commitments from `texts`, and return those whose texts have something to erase."""
    marks = set()
    for name, mark in _MARK.findall(event) if texts else ():
        text = texts.pop(mark, None)
        is_prose = name not in _NOT_PROSE and kind != MINUTES_STORED
        if text is not None and is_prose and _is_erased_text(target, body, kind, event, text):
            marks.add(mark)
    return marks


def _is_erased_text(target: Target, body: str, kind: str, event: str, text: str) -> bool:
    if kind == _REMEMBERED:
        return bool(json.loads(event)["data"]["person"] == target.person)
    if any(phrase.is_in(text) for phrase in target.list_phrases(body)):
        return True
    if body != target.body or not target.declared.is_in(text):
        return False
    is_of_their_row = any(f'"{ident}"' in event for ident in target.declarations)
    return is_of_their_row or _has_reason_about(json.loads(event), target.person)


def _has_reason_about(event: Mapping[str, Any], person: str) -> bool:
    """Return whether an event has a reason about a member's absence or cover. Ending cover also concerns the deputy."""
    data = event["data"]
    subjects = (data.get("given_by"), data.get("person") if event["type"] == _COVER_ENDED else None)
    return bool(data.get("reason")) and person in subjects


def _holds_in_plain(target: Target, body: str, event: str) -> bool:
    phrases = [p for p in (target.words if body == target.body else None, target.all_names) if p and p.may_be_in(event)]
    if not phrases:
        return False
    parsed = json.loads(event)
    is_typed_reason = parsed["type"] == "slack:appointment:ended" and parsed["data"].get("why") not in ENDING_CODES
    texts = list_json_text(json.dumps(parsed["data"]), ["why"] if is_typed_reason else [])
    return any(phrase.is_in(text) for phrase in phrases for text in texts if not re.fullmatch("[0-9a-f]{64}", text))


def _is_code(table: str, column: str, value: str) -> bool:
    """Return whether a value is a code, for the two columns that can hold either a code or typed text."""
    if (table, column) == ("presences", "person"):
        return is_slack_id(value)
    return (table, column) == ("appointments", "ended_why") and value in ENDING_CODES


def _owner(table: Table) -> Any:
    """Return the expression for the body that a row belongs to, directly or through its decision or meeting."""
    if "body" in table.c:
        return table.c.body
    for name in ("decision", "meeting"):
        if name in table.c:
            parent = _tables[f"{name}s"]
            return select(parent.c.body).where(parent.c.team == _team, parent.c.id == table.c[name]).scalar_subquery()
    return None


@cache
def _select_rows(name: str, columns: tuple[str, ...], *, one_body: bool) -> tuple[Sql, list[str]]:
    table, owner = _tables[name], _owner(_tables[name])
    references = ("id", "key", "decision", "meeting", "item", "interest", *SUBJECT_COLUMNS, "to", "day")
    names = [*dict.fromkeys((*table.primary_key.columns.keys(), *(n for n in references if n in table.c), *columns))]
    selected = [type_coerce(table.c[n], Text()).label(n) if n in columns else table.c[n] for n in names]
    query = select(*selected, (null() if owner is None else owner).label("owner_body")).where(table.c.team == _team)
    if one_body and owner is not None:
        of_body = owner == bindparam("by_body")
        query = query.where(or_(of_body, owner.is_(None)) if name == "outbox" else of_body)
    return (query.order_by(*table.primary_key)), [*names, "owner_body"]


@cache
def _select_involvement(name: str) -> Sql:
    table, person = _tables[name], bindparam("person", type_=String())
    empty: Any = literal_column("''")
    decision = table.c.id if name == "decisions" else table.c.get("decision", empty)
    columns = [column for column in table.c if type(column.type).__name__ in ("AutoString", "String")]
    labelled = (_owner(table).label("b"), decision.label("d"), table.c.get("meeting", empty).label("m"))
    refers = or_(*(type_coerce(column, String()) == person for column in columns))
    return select(*labelled).where(table.c.team == _team, refers).distinct()
