"""Queries for decisions, and for the electorate that is frozen when each one opens.

A motion without a title is stored and hashed under its item's name, and is read here with its wording as its `title`.
Use `stored_title` for hashes, exports, new agenda items and comparisons with other business.
"""

import json
from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, func, insert, or_, select, text, update

from bot.rules.terms.bands import at_cost
from bot.rules.terms.parts import Terms, as_for
from bot.rules.terms.titles import Title
from storage import tables as t
from storage.database.batch_reads import among, listed
from storage.database.connection import Upsert
from storage.database.newest import newest
from storage.facts import Decision, DecisionState, Elector
from storage.facts.base import table_of
from storage.facts.decisions import IS_ON_RECORD, ITEM_TITLES, reseat_electors
from storage.facts.departures import Departure, map_reseated
from storage.queries.people import PeopleQueries

_table, _electors, _counters = map(table_of, (t.Decisions, t.Electors, t.Counters))

_SELECT_BY_REF = Decision.select().where(_table.c.ref == bindparam("ref"))
_SELECT_REOPENINGS = (
    Decision.select().where(_table.c.again_of == bindparam("earlier")).order_by(_table.c.opened_at, _table.c.id)
)
_one = Decision.select_by_id()
_LOCK_SHARED = _one.with_for_update(read=True)
_LOCK_EXCLUSIVE = _one.with_for_update()
_SELECT_DECISIONS = {
    (body, state): (
        Decision.select()
        .where(*([_table.c.body == bindparam("body")] if body else []))
        .where(*([_table.c.state == bindparam("state")] if state else []))
        .order_by(_table.c.opened_at.desc(), _table.c.id.desc())
        .limit(bindparam("most"))
    )
    for body in (False, True)
    for state in (False, True)
}
_newest_first = (_table.c.opened_at.desc(), _table.c.id.desc())
_ids_in = select(_table.c.id).where(_table.c.team == bindparam("team"), among(_table.c.body)).order_by(*_newest_first)
_SELECT_IDS = _ids_in.where(IS_ON_RECORD)
_SELECT_REMOVED = (
    Decision.select_with_removed()
    .where(_table.c.body == bindparam("body"), text("state = 'withdrawn'"), ~IS_ON_RECORD)
    .order_by(*_newest_first)
)
_all_titles = func.coalesce(_table.c.title_history, _table.c.title)
_SELECT_TEXTS = (
    select(_table.c.id, _table.c.ref, _all_titles, _table.c.text, _table.c.translated)
    .where(_table.c.team == bindparam("team"), among(_table.c.body), IS_ON_RECORD)
    .order_by(_table.c.opened_at.desc(), _table.c.id.desc())
)
_SELECT_COMMITTED = Decision.select().where(_table.c.body == bindparam("body"), _table.c.committed_pence.is_not(None))
_SELECT_UNSETTLED = (
    Decision.select()
    .where(_table.c.body == bindparam("body"), text("unsettled"))
    .order_by(_table.c.opened_at.desc(), _table.c.id.desc())
)
_ratifications = table_of(t.Ratifications)
_answered_since = select(_ratifications.c.decision).where(
    _ratifications.c.team == bindparam("team"), _ratifications.c.at >= bindparam("since")
)
_SELECT_FOR_DEPARTURES = (
    select(_table.c.id)
    .where(_table.c.team == bindparam("team"), _table.c.body == bindparam("body"))
    .where(text("state = 'closed'"), _table.c.withdrawn_at.is_(None))
    .where(
        or_(
            _table.c.closed_at >= bindparam("since"),
            _table.c.id.in_(_answered_since),
            _table.c.casting_until >= bindparam("since"),
            _table.c.later_departures.is_not(None),
        )
    )
    .order_by(_table.c.id)
)
_SET_UNSETTLED = (
    update(_table)
    .where(
        _table.c.team == bindparam("by_team"),
        _table.c.id == bindparam("by_id"),
        _table.c.unsettled != bindparam("unsettled"),
    )
    .values(unsettled=bindparam("unsettled"))
)
_ADD_ELECTOR = insert(_electors).values({c.name: bindparam(c.name) for c in _electors.c}).inline()
_of_decision = (_electors.c.team == bindparam("team"), _electors.c.decision == bindparam("decision"))
_SELECT_ELECTORATE = select(_electors.c.seat, _electors.c.person).where(*_of_decision).order_by(_electors.c.seat)
_SELECT_SEATS = (
    select(_electors.c.seat).where(*_of_decision, _electors.c.person == bindparam("person")).order_by(_electors.c.seat)
)
_SELECT_ELECTORS_IN_BODY = (
    select(_electors.c.decision, _electors.c.seat, _electors.c.person, _table.c.departures)
    .join(_table, (_table.c.team == _electors.c.team) & (_table.c.id == _electors.c.decision))
    .where(_electors.c.team == bindparam("team"), _table.c.body == bindparam("body"), IS_ON_RECORD)
)
_ALLOCATE_NUMBER = Upsert(
    lambda insert: (
        insert(_counters)
        .values(team=bindparam("team"), body=bindparam("body"), year=bindparam("year"), last=1)
        .on_conflict_do_update(index_elements=["team", "body", "year"], set_={"last": _counters.c.last + 1})
        .returning(_counters.c.last)
    )
)
_SKIP_NUMBERS = (
    update(_counters)
    .where(*(_counters.c[name] == bindparam(f"by_{name}") for name in ("team", "body", "year")))
    .values(last=bindparam("last"))
    .returning(_counters.c.last)
)
WORKSPACE_RESTORED = "terminal:restore:workspace"
"""The event in a workspace's log that reserves the references of the bodies that a restore lost."""
ANY_KEY = "*"
"""In that event, stands for any body that is set up later, when no one can tell which were lost."""
_events, _heads = table_of(t.Events).c, table_of(t.Heads).c
_workspace_log = select(_heads.origin).where(_heads.team == bindparam("team"), _heads.body.is_(None))
_SELECT_RESTORES = select(_events.bytes).where(
    _events.team == bindparam("team"), _events.origin.in_(_workspace_log), _events.type == WORKSPACE_RESTORED
)


_TRANSLATED_FIELDS = ("title", "text")


def _translation_ids(translated: Mapping[str, Mapping[str, str]] | None) -> list[str]:
    return [ident for by_language in (translated or {}).values() for ident in by_language.values()]


class DecisionQueries(PeopleQueries):
    def __init__(self, *given: Any, **named: Any) -> None:
        super().__init__(*given, **named)
        self._terms_of: dict[str, str] = {}
        self._ended: set[str] = set()
        self._departures: dict[str, tuple[Departure, ...]] = {}
        self._seats_held: dict[tuple[str, str], tuple[str, ...]] = {}

    def next_ref(self, body: str, year: int) -> str:
        """Allocate the body's next reference for a year, such as `cluster-2026-3`. References are never reused."""
        owner = self.body(body)
        if owner is None:
            raise LookupError(f"no body {body} in this workspace")
        row = self._link.row(_ALLOCATE_NUMBER, team=self.team, body=body, year=year)
        if row == (1,) and (reserved := self._count_reserved(owner.id, owner.key, year)):
            row = self._link.row(_SKIP_NUMBERS, by_team=self.team, by_body=body, by_year=year, last=reserved + 1)
        assert row is not None  # noqa: S101 - RETURNING gives a row or the statement fails
        return f"{owner.key}-{year}-{row[0]}"

    def _count_reserved(self, body: str, key: str, year: int) -> int:
        """Return the last number that a body of this key may have used before it was lost in a restore."""
        rows = self._link.rows(_SELECT_RESTORES, team=self.team)
        restores = [data for data in (json.loads(bytes(row[0]))["data"] for row in rows) if body not in data["known"]]
        series = (entry for data in restores for entry in data["reserved"] if entry["year"] == year)
        return max((int(entry["last"]) for entry in series if entry["key"] in (key, ANY_KEY)), default=0)

    def add_decision(self, decision: Decision, electorate: tuple[Elector, ...]) -> None:
        """Store a new decision and its electorate. Its terms, text and electorate never change after this."""
        ids_by_field = {name: self._translate(getattr(decision, name)) for name in _TRANSLATED_FIELDS}
        translated = {name: ids for name, ids in ids_by_field.items() if ids} or None
        decision = replace(decision, matter=decision.matter or decision.id)
        self._add(replace(decision, translated=translated) if translated else decision)
        for elector in electorate:
            row = {"seat": elector.seat, "person": elector.person}
            self._link.change(_ADD_ELECTOR, team=self.team, decision=decision.id, **row)

    def decision(self, decision: str) -> Decision | None:
        """Read a decision without locking it. Use `lock_decision` before acting on it."""
        return self._seen(self._find(Decision, decision))

    def decision_by_ref(self, ref: str) -> Decision | None:
        return self._seen(self._one(Decision, _SELECT_BY_REF, ref=ref))

    def opened_again(self, decision: str) -> tuple[Decision, ...]:
        """Return the decisions that reopen this one, earliest first."""
        return self._in_languages(self._all(Decision, _SELECT_REOPENINGS, earlier=decision))

    def lock_decision(self, decision: str, *, exclusive: bool = False) -> Decision | None:
        """Read a decision and lock it until the commit.

        A shared lock lets others vote but stops anyone from closing the decision. An exclusive lock blocks both.
        """
        if not (self._writing and self._link.locks_rows):
            return self.decision(decision)
        return self._seen(self._one(Decision, _LOCK_EXCLUSIVE if exclusive else _LOCK_SHARED, by=decision))

    def decisions(
        self, body: str | None = None, state: DecisionState | None = None, limit: int = 50
    ) -> tuple[Decision, ...]:
        """List decisions, newest first."""
        statement = _SELECT_DECISIONS[body is not None, state is not None]
        return self._in_languages(self._all(Decision, statement, body=body, state=state, most=limit))

    def latest(self, bodies: Iterable[str], state: DecisionState | None = None, *, limit: int) -> tuple[Decision, ...]:
        """List the newest decisions across several bodies, newest first."""
        query = newest(Decision.field_names, self._link.dialect.name, of_state=state is not None, extra=(ITEM_TITLES,))
        decisions = self._all(Decision, query, alike=listed(bodies), state=state, most=limit)
        return self._in_languages(decisions)

    def decision_ids(self, body: str) -> list[str]:
        """List the IDs of all a body's decisions, newest first, for callers that process them one at a time."""
        return [ident for (ident,) in self._link.rows(_SELECT_IDS, team=self.team, alike=listed([body]))]

    def removed_motions(self, body: str) -> tuple[Decision, ...]:
        """List the motions that were slips. They are shown only in the audit log."""
        return self._in_languages(self._all(Decision, _SELECT_REMOVED, body=body))

    def decision_texts(self, bodies: Iterable[str]) -> list[tuple[str, ...]]:
        """Return `(id, ref, titles, text, *translations)` for all decisions of these bodies, newest first."""
        rows = self._link.rows(_SELECT_TEXTS, team=self.team, alike=listed(bodies))
        translations = self._translations(ident for *_, translated in rows for ident in _translation_ids(translated))
        return [
            (*columns, *(translations[ident] for ident in _translation_ids(translated)))
            for *columns, translated in rows
        ]

    def decisions_with_committed_amounts(self, body: str) -> tuple[Decision, ...]:
        """Return a body's decisions on which an amount was recorded as already spent."""
        return self._in_languages(self._all(Decision, _SELECT_COMMITTED, body=body))

    def unsettled(self, body: str) -> tuple[Decision, ...]:
        """List a body's decisions that may still need follow-up, however old they are, newest first."""
        return self._in_languages(self._remember(self._all(Decision, _SELECT_UNSETTLED, body=body)))

    def settle(self, decision: str) -> None:
        """Mark a decision as needing no follow-up. It is left out of `unsettled` until something happens to it."""
        self._link.change(_SET_UNSETTLED, by_team=self.team, by_id=decision, unsettled=False)

    def unsettle(self, decision: str | None) -> None:
        """Mark a decision as possibly needing follow-up, along with the chain of earlier decisions that it reopened."""
        while decision is not None:
            self._link.change(_SET_UNSETTLED, by_team=self.team, by_id=decision, unsettled=True)
            current = self._find(Decision, decision)
            decision = None if current is None else current.again_of

    def terms_on(self, decision: Decision) -> Terms:
        """Return the terms for this decision's class and cost, which affect who votes and how they are counted."""
        terms = self.terms(decision.terms)
        if terms.bands or terms.special:
            terms = at_cost(terms, decision.rule_cost_pence, lacks_cost=bool(decision.lacks_cost))
        return as_for(terms, decision.judged_as, decision.decision_class)

    def update_decision(self, decision: str, **changes: Any) -> None:
        """Update fields of a decision. The database rejects changes to frozen fields or an announced result."""
        self._update(Decision, decision, **changes)
        if "state" in changes and (updated := self._find(Decision, decision)) is not None:
            self.unsettle(updated.again_of)

    def departures(self, decision: str) -> tuple[Departure, ...]:
        """Return the late departures that affect a decision. This needs no query if the decision has been read."""
        if decision not in self._departures:
            self.decision(decision)
        return self._departures.get(decision, ())

    def set_departures(self, decision: str, departures: tuple[Departure, ...]) -> None:
        self.update_decision(decision, departures=departures)
        self._departures[decision] = departures

    def ids_for_departures(self, body: str, since: datetime) -> list[str]:
        """List the closed decisions that were still being decided at `since`, or already have a later departure."""
        return [ident for (ident,) in self._link.rows(_SELECT_FOR_DEPARTURES, team=self.team, body=body, since=since)]

    def electorate(self, decision: str) -> tuple[Elector, ...]:
        """Return every seat with its member when the decision opened, allowing for departures entered since."""
        return reseat_electors(self.frozen_electorate(decision), self.departures(decision))

    def frozen_electorate(self, decision: str) -> tuple[Elector, ...]:
        """Return every seat as it was recorded when the decision opened, including vacant ones, ordered by seat."""
        rows = self._link.rows(_SELECT_ELECTORATE, team=self.team, decision=decision)
        return tuple(Elector(seat=seat, person=person) for seat, person in rows)

    def electors_in(self, body: str) -> list[tuple[str, str, str | None]]:
        """Return `(decision, seat, holder at opening)` for all of a body's decisions."""
        return [
            (decision, seat, map_reseated(departures).get(seat, person) if departures else person)
            for decision, seat, person, departures in self._link.rows(
                _SELECT_ELECTORS_IN_BODY, team=self.team, body=body
            )
        ]

    def elector_seats(self, decision: str, person: str) -> tuple[str, ...]:
        """Return the seats that a person held when the decision opened."""
        if self.departures(decision):
            return tuple(elector.seat for elector in self.electorate(decision) if elector.person == person)
        key = (decision, person)
        if key not in self._seats_held:
            rows = self._link.rows(_SELECT_SEATS, team=self.team, decision=decision, person=person)
            self._seats_held[key] = tuple(seat for (seat,) in rows)
        return self._seats_held[key]

    def _in_languages(self, decisions: tuple[Decision, ...]) -> tuple[Decision, ...]:
        """Return the decisions with their translations attached to `title` and `text`."""
        self._departures.update((decision.id, decision.departures or ()) for decision in decisions)
        ids = [
            ident for decision in decisions if decision.translated for ident in _translation_ids(decision.translated)
        ]
        if not (ids and (translations := self._translations(ids))):
            return decisions

        def translate(decision: Decision, name: str) -> str:
            original: str = getattr(decision, name)
            ids = (decision.translated or {}).get(name, {})
            return (
                Title(original, {language: translations[ident] for language, ident in ids.items()}) if ids else original
            )

        return tuple(
            replace(decision, title=translate(decision, "title"), text=translate(decision, "text"))
            if decision.translated
            else decision
            for decision in decisions
        )

    def _seen(self, decision: Decision | None) -> Decision | None:
        """Attach a decision's translations, and remember its terms and whether it has ended, for the audit log."""
        if decision is not None:
            (decision,) = self._in_languages((decision,))
            self._terms_of[decision.id] = decision.terms
            if decision.state is not DecisionState.OPEN:
                self._ended.add(decision.id)
        return decision

    def _terms_at(self, body: str, decision: str | None) -> str:
        if decision is not None and (decision in self._terms_of or self.decision(decision)):
            return self._terms_of[decision]
        owner = self.body(body) if body else None
        return owner.terms if owner else ""
