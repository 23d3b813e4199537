"""Free text is taken out of everything that is kept of a body; the log holds only its mark, and so still holds."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass
from functools import cache
from typing import Any

from sqlalchemy import Table, Text, and_, bindparam, delete, func, insert, select, type_coerce, update

from storage import tables as t
from storage.database.connection import Prepared
from storage.proof.showing import LogExportQueries
from storage.queries.outbox import REDRAW_VALUES
from storage.tables.base import METADATA

TYPED = {
    "actionpoints": ("words",),
    "agendaitems": (
        "title",
        "words",
        "papers",
        "note",
        "confidential",
        "translated",
        "former_titles",
        "proposed_title",
        "motion_text",
        "motion_cost",
    ),
    "appointments": ("agreed", "ended_why"),
    "ballots": ("reason",),
    "budgets": ("name", "source"),
    "conflicts": ("nature",),
    "contacts": ("name", "email"),
    "corrections": ("words",),
    "decisions": ("title", "text", "reason", "plan_line", "confidential", "consulted", "papers", "translated"),
    "denials": ("words",),
    "dutiesdone": ("title", "note"),
    "earlierdecisions": ("ref", "title", "result"),
    "fundings": ("project",),
    "guidances": ("title", "words"),
    "handovers": ("agreed",),
    "interests": ("nature", "organisation"),
    "item_conflicts": ("nature",),
    "marks": ("title", "whom", "note"),
    "matterquestions": ("form",),
    "matterrulings": ("reason",),
    "minutescopies": ("recipient",),
    "money_words": ("words",),
    "movings": ("reason",),
    "outbox": ("data", "why"),
    "parents": ("name", "email"),
    "petitions": ("title", "form"),
    "proposals": ("title", "text", "reason"),
    "ratifications": ("note",),
    "recorded_votes": ("evidence", "objection"),
    "sentups": ("title", "words", "attention", "concern", "own"),
    "signatures": ("reason",),
    "sittings": ("matters", "place", "financial_log", "reason"),
    "statements": ("words",),
    "steps": ("words",),
    "subgroups": ("name", "purpose"),
    "tableddecisions": ("looked_at",),
    "toldlines": ("words",),
    "versions": ("agreed",),
    "viewsshared": ("words",),
}
"""By table: the columns with what people typed, or what is drawn from it."""
OF_TEAM = {"inbox": ("answer",), "translations": ("words",)}
"""The same, where it is not known of which body it is."""
NOT_TYPED = {
    **dict.fromkeys(("drafts", "terms", "practices", "texts", "checkpoints", "installations")),
    "decisions": ("outcome",),
    "dutiesdone": ("key",),
    "ratifications": ("vote",),
    "sentups": ("duty",),
    "subgroups": ("members",),
    "tableddecisions": ("supported_by",),
}
"""Long columns in which nobody typed, or that are erased in another way (None: all of the table)."""
_MARK = re.compile(rb'"([0-9a-f]{64})"')
_words, _instead = bindparam("words", type_=Text()), bindparam("instead", type_=Text())
_team: Any = bindparam("by_team")
_body: Any = bindparam("by_body")
_texts, _erasing, _outbox = t.table_of(t.Texts), t.table_of(t.Erasing), t.table_of(t.Outbox)
_holding = func.replace(_texts.c.words, _words, "") != _texts.c.words
_MARKS = Prepared(select(_texts.c.commitment).where(_texts.c.team == _team, _holding, ~_texts.c.words.startswith('{"')))
_THESE = Prepared(select(_texts.c.commitment).where(_texts.c.team == _team, _texts.c.words == _words))
_FORGET = Prepared(delete(_texts).where(_texts.c.team == _team, _texts.c.commitment == bindparam("mark")))
_BEGIN = Prepared(insert(_erasing).values(team=_team).inline())
_END = Prepared(delete(_erasing).where(_erasing.c.team == _team))
_REDRAWN = Prepared(
    update(_outbox)
    .where(_outbox.c.team == _team, _outbox.c.body == _body, _outbox.c.sent_ts != "")
    .where((_outbox.c.decision == bindparam("about")) | _outbox.c.key.contains(bindparam("about", type_=Text())))
    .values(REDRAW_VALUES)
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Erased:
    """`decisions`, `meetings`: those in which it stood; `places`: how often it stood anywhere."""

    decisions: frozenset[str]
    meetings: frozenset[str]
    places: int


class ErasureQueries(LogExportQueries):
    """The part of a transaction that erases free text."""

    def erase(self, body: str, words: str, instead: str) -> Erased:
        """Put `instead` wherever these words stand in what is kept of a body, and have drawn anew what shows them."""
        found: dict[str, set[str]] = {"decision": set(), "meeting": set()}
        places = 0
        self._link.change(_BEGIN, by_team=self.team)
        for table, names in {**TYPED, **OF_TEAM}.items():
            for name in names:
                ask, change, about = _statements(table, name)
                quoted = _is_json(METADATA.tables[table], name)
                given = {"words": _inside(words) if quoted else words, "by_team": self.team}
                given |= {} if table in OF_TEAM else {"by_body": body}
                if about is not None:
                    found[about].update(str(ident) for (ident,) in self._link.rows(ask, **given))
                count = self._link.change(change, **given, instead=_inside(instead) if quoted else instead)
                places += count if table in TYPED and table not in ("outbox", "toldlines") else 0
        self._link.change(_END, by_team=self.team)
        self._erased = self._erased or set()
        self._forget(body, words)
        for about in found["decision"] | found["meeting"]:
            self._link.change(_REDRAWN, by_team=self.team, by_body=body, about=about, now=self.now())
        self._link.posted = True
        return Erased(decisions=frozenset(found["decision"]), meetings=frozenset(found["meeting"]), places=places)

    def forget_person(self, body: str, person: str, instead: str) -> int:
        """Put `instead` in place of somebody's names, and of the interests that they declared in a body; how many."""
        whose = {"by_team": self.team, "person": person, "by_body": body}
        said = {words for one in _SAID for row in self._link.rows(one, **whose) for words in row}
        self._link.change(_BEGIN, by_team=self.team)
        given = {"by_team": self.team, "person": person, "instead": instead}
        count = sum(self._link.change(one, **given) for one in _NAMED)
        count += sum(self._link.change(one, **given, by_body=body) for one in _OWN)
        self._link.change(_END, by_team=self.team)
        self._erased = self._erased or set()
        for words in said - {""}:
            self._forget(body, words, whole=True)
        return count

    def forget_text(self, mark: str) -> None:
        """Forget the text for which a mark in the log stands."""
        self._link.change(_FORGET, by_team=self.team, mark=mark)
        self._erased = self._erased or set()
        self._erased.add(mark)

    def _forget(self, body: str, words: str, *, whole: bool = False) -> None:
        """Forget the texts behind the log's marks in which these words stand (`whole`: that are they); not others'."""
        asked = _THESE if whole else _MARKS
        marks = {mark for (mark,) in self._link.rows(asked, by_team=self.team, words=words)}
        if marks:
            named = (mark.decode() for _, _, entry in self.written(body) for mark in _MARK.findall(entry))
            for mark in marks.intersection(named):
                self.forget_text(mark)


def _is_json(table: Table, name: str) -> bool:
    return type(table.c[name].type).__name__ in ("Document", "Told", "Kept") or table.name == "inbox"


def _inside(words: str) -> str:
    """Words as they stand inside a document."""
    return json.dumps(words, ensure_ascii=False)[1:-1]


@cache
def _statements(table: str, name: str) -> tuple[Prepared, Prepared, str | None]:
    """What asks where the words stand, what puts others there, and whether that is a decision or a meeting."""
    rows = METADATA.tables[table]
    said = type_coerce(rows.c[name], Text())
    here = and_(rows.c.team == _team, func.replace(said, _words, "") != said, *_of_body(rows))
    about = next(
        (one for one in ("decision", "meeting") if one in rows.c), "decision" if table == "decisions" else None
    )
    ident: Any = rows.c.id if table == "decisions" else rows.c[about] if about else rows.c.team
    change = update(rows).where(here).values({name: func.replace(said, _words, _instead)})
    return Prepared(select(ident).where(here, ident.is_not(None))), Prepared(change), about


def _of_body(rows: Table) -> list[Any]:
    """That a row belongs to a body: by itself, or by its decision or meeting."""
    if rows.name in OF_TEAM:
        return []
    if "body" in rows.c:
        return [rows.c.body == _body]
    owner = METADATA.tables["decisions" if "decision" in rows.c else "meetings"]
    own = rows.c["decision" if "decision" in rows.c else "meeting"]
    return [own.in_(select(owner.c.id).where(owner.c.team == _team, owner.c.body == _body))]


def _own(table: str, person: str) -> tuple[Table, list[Any]]:
    """A table, and that its rows are somebody's own."""
    rows = METADATA.tables[table]
    here = [rows.c.team == _team, rows.c[person] == bindparam("person")]
    return rows, here if table in ("people", "formernames") else [*here, *_of_body(rows)]


def _replaced(table: str, person: str, *names: str) -> Prepared:
    rows, here = _own(table, person)
    return Prepared(update(rows).where(*here).values(dict.fromkeys(names, _instead)))


def _said(table: str, person: str, *names: str) -> Prepared:
    rows, here = _own(table, person)
    return Prepared(select(*(rows.c[name] for name in names)).where(*here))


_DECLARED = (
    ("interests", "person", "nature", "organisation"),
    ("conflicts", "declared_by", "nature"),
    ("item_conflicts", "declared_by", "nature"),
)
_NAMED = (_replaced("people", "id", "name"), _replaced("formernames", "person", "name"))
_OWN, _SAID = [_replaced(*one) for one in _DECLARED], [_said(*one) for one in _DECLARED]
