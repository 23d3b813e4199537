"""Decisions and the electorate that was frozen when each was opened."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any

from sqlalchemy import bindparam, insert, select, text, update

from bot.rules.terms.by_class import as_for
from bot.rules.terms.parts import Terms
from bot.rules.terms.titles import Title
from storage import tables as t
from storage.database.batch_reads import among, listed
from storage.database.connection import Prepared
from storage.database.newest import newest
from storage.facts import Decision, DecisionState, Elector
from storage.queries.people import PeopleQueries
from storage.queries.row_mapper import RowMapper

DECISIONS = RowMapper(Decision, t.Decisions)
_table, _electors, _counters = map(t.table_of, (t.Decisions, t.Electors, t.Counters))

_BY_REF = Prepared(DECISIONS.select().where(_table.c.ref == bindparam("ref")))
_AGAIN = Prepared(
    DECISIONS.select().where(_table.c.again_of == bindparam("earlier")).order_by(_table.c.opened_at, _table.c.id)
)
_one = DECISIONS.select().where(_table.c.id == bindparam("by"))
_SHARE = Prepared(_one.with_for_update(read=True))
_ALONE = Prepared(_one.with_for_update())
_LISTED = {
    (body, state): Prepared(
        DECISIONS.select()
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
_IDS = Prepared(_ids_in)
_SAID = Prepared(
    select(_table.c.id, _table.c.ref, _table.c.title, _table.c.text, _table.c.translated)
    .where(_table.c.team == bindparam("team"), among(_table.c.body))
    .order_by(_table.c.opened_at.desc(), _table.c.id.desc())
)
_UNSETTLED = Prepared(
    DECISIONS.select()
    .where(_table.c.body == bindparam("body"), text("unsettled"))
    .order_by(_table.c.opened_at.desc(), _table.c.id.desc())
)
_SETTLE = Prepared(
    update(_table)
    .where(
        _table.c.team == bindparam("by_team"),
        _table.c.id == bindparam("by_id"),
        _table.c.unsettled != bindparam("unsettled"),
    )
    .values(unsettled=bindparam("unsettled"))
)
_ADD_ELECTOR = Prepared(insert(_electors).values({c.name: bindparam(c.name) for c in _electors.c}).inline())
_of_decision = (_electors.c.team == bindparam("team"), _electors.c.decision == bindparam("decision"))
_ELECTORATE = Prepared(select(_electors.c.seat, _electors.c.person).where(*_of_decision).order_by(_electors.c.seat))
_SEATS = Prepared(
    select(_electors.c.seat).where(*_of_decision, _electors.c.person == bindparam("person")).order_by(_electors.c.seat)
)
_ASKED = Prepared(
    select(_electors.c.decision, _electors.c.seat, _electors.c.person)
    .join(_table, (_table.c.team == _electors.c.team) & (_table.c.id == _electors.c.decision))
    .where(_electors.c.team == bindparam("team"), _table.c.body == bindparam("body"))
)
_NEXT = Prepared(
    lambda insert: (
        insert(_counters)
        .values(team=bindparam("team"), body=bindparam("body"), year=bindparam("year"), last=1)
        .on_conflict_do_update(index_elements=["team", "body", "year"], set_={"last": _counters.c.last + 1})
        .returning(_counters.c.last)
    )
)


_IN_LANGUAGES = ("title", "text")


def _ids(translated: Mapping[str, Mapping[str, str]] | None) -> list[str]:
    """The translations of a decision's words."""
    return [one for by in (translated or {}).values() for one in by.values()]


class DecisionQueries(PeopleQueries):
    """The part of a transaction that knows decisions."""

    def __init__(self, *given: Any, **named: Any) -> None:
        super().__init__(*given, **named)
        self._terms_of: dict[str, str] = {}
        self._ended: set[str] = set()
        self._held: dict[tuple[str, str], tuple[str, ...]] = {}

    def next_ref(self, body: str, year: int) -> str:
        """The next reference of the body in that year (`cluster-2026-3`); none is given twice."""
        known = self.body(body)
        if known is None:
            raise LookupError(f"no body {body} in this workspace")
        row = self._link.row(_NEXT, team=self.team, body=body, year=year)
        assert row is not None  # noqa: S101 - RETURNING gives a row or the statement fails
        return f"{known.key}-{year}-{row[0]}"

    def add_decision(self, decision: Decision, electorate: tuple[Elector, ...]) -> None:
        """Open a decision with its frozen electorate. Terms, text and electorate never change from here on."""
        kept = {name: self._translate(getattr(decision, name)) for name in _IN_LANGUAGES}
        translated = {name: ids for name, ids in kept.items() if ids} or None
        self._add(DECISIONS, replace(decision, translated=translated) if translated else decision)
        for elector in electorate:
            named = {"seat": elector.seat, "person": elector.person}
            self._link.change(_ADD_ELECTOR, team=self.team, decision=decision.id, **named)

    def decision(self, decision: str) -> Decision | None:
        """As it is now; others may change it meanwhile. To act upon it, lock it."""
        return self._seen(self._find(DECISIONS, decision))

    def decision_by_ref(self, ref: str) -> Decision | None:
        return self._seen(self._one(DECISIONS, _BY_REF, ref=ref))

    def opened_again(self, decision: str) -> tuple[Decision, ...]:
        """The decisions that open an ended one again, the earliest first."""
        return self._in_languages(self._all(DECISIONS, _AGAIN, earlier=decision))

    def lock_decision(self, decision: str, *, exclusive: bool = False) -> Decision | None:
        """As it is, and as it stays until this act is committed.

        Shared: others may hand in ballots meanwhile, nobody may close it. Exclusive: nobody else may act upon it.
        """
        if not (self._writing and self._link.locks_rows):
            return self.decision(decision)
        return self._seen(self._one(DECISIONS, _ALONE if exclusive else _SHARE, by=decision))

    def decisions(
        self, body: str | None = None, state: DecisionState | None = None, limit: int = 50
    ) -> tuple[Decision, ...]:
        """The newest first."""
        statement = _LISTED[body is not None, state is not None]
        return self._in_languages(self._all(DECISIONS, statement, body=body, state=state, most=limit))

    def latest(self, bodies: Iterable[str], state: DecisionState | None = None, *, limit: int) -> tuple[Decision, ...]:
        """The newest of all decisions of these bodies, the newest first."""
        query = newest(DECISIONS.names, self._link.dialect.name, of_state=state is not None)
        found = self._all(DECISIONS, query, alike=listed(bodies), state=state, most=limit)
        return self._in_languages(found)

    def decision_ids(self, body: str) -> list[str]:
        """Of all decisions of a body, the newest first: for whoever goes through them one by one."""
        return [ident for (ident,) in self._link.rows(_IDS, team=self.team, alike=listed([body]))]

    def said_in_decisions(self, bodies: Iterable[str]) -> list[tuple[str, ...]]:
        """Id, reference, title and text, in all languages, of all decisions of these bodies, the newest first."""
        rows = self._link.rows(_SAID, team=self.team, alike=listed(bodies))
        said = self._translations(one for *_, translated in rows for one in _ids(translated))
        return [(*words, *(said[one] for one in _ids(translated))) for *words, translated in rows]

    def unsettled(self, body: str) -> tuple[Decision, ...]:
        """All decisions of a body of which something may still be open, however old; the newest first."""
        return self._in_languages(self._all(DECISIONS, _UNSETTLED, body=body))

    def settle(self, decision: str) -> None:
        """Nothing of it is open any more: until something is done about it, nobody need look at it again."""
        self._link.change(_SETTLE, by_team=self.team, by_id=decision, unsettled=False)

    def unsettle(self, decision: str | None) -> None:
        """Something was done about an ended decision: it may be open again, and so may those that it decided anew."""
        while decision is not None:
            self._link.change(_SETTLE, by_team=self.team, by_id=decision, unsettled=True)
            known = self._find(DECISIONS, decision)
            decision = None if known is None else known.again_of

    def terms_on(self, decision: Decision) -> Terms:
        """The terms of a decision as they hold for its class: who has a vote on it, and whether agreement is sought."""
        return as_for(self.terms(decision.terms), decision.judged_as, decision.decision_class)

    def update_decision(self, decision: str, **changes: Any) -> None:
        """Change named fields; the database refuses to change what is frozen or announced."""
        DECISIONS.update(self._link, self.team, decision, changes)
        if "state" in changes and (known := self._find(DECISIONS, decision)) is not None:
            self.unsettle(known.again_of)

    def electorate(self, decision: str) -> tuple[Elector, ...]:
        """All seats as frozen at the opening, vacant ones too, by seat."""
        rows = self._link.rows(_ELECTORATE, team=self.team, decision=decision)
        return tuple(Elector(seat=seat, person=person) for seat, person in rows)

    def electors_in(self, body: str) -> list[tuple[str, str, str | None]]:
        """Of all decisions of a body: decision, seat, and who held it when that was opened."""
        return [(decision, seat, who) for decision, seat, who in self._link.rows(_ASKED, team=self.team, body=body)]

    def elector_seats(self, decision: str, person: str) -> tuple[str, ...]:
        """The seats that somebody held when the decision was opened."""
        place = (decision, person)
        if place not in self._held:
            rows = self._link.rows(_SEATS, team=self.team, decision=decision, person=person)
            self._held[place] = tuple(seat for (seat,) in rows)
        return self._held[place]

    def _in_languages(self, found: tuple[Decision, ...]) -> tuple[Decision, ...]:
        """The decisions, in which title and text know what they are called in other languages."""
        said = self._translations(one for each in found for one in _ids(each.translated))
        if not said:
            return found

        def known(decision: Decision, name: str) -> str:
            words: str = getattr(decision, name)
            by = (decision.translated or {}).get(name, {})
            return Title(words, {language: said[one] for language, one in by.items()}) if by else words

        return tuple(
            replace(one, title=known(one, "title"), text=known(one, "text")) if one.translated else one for one in found
        )

    def _seen(self, decision: Decision | None) -> Decision | None:
        if decision is not None:
            (decision,) = self._in_languages((decision,))
            self._terms_of[decision.id] = decision.terms
            if decision.state is not DecisionState.OPEN:
                self._ended.add(decision.id)
        return decision

    def _terms_at(self, body: str, decision: str | None) -> str:
        if decision is not None and (decision in self._terms_of or self.decision(decision)):
            return self._terms_of[decision]
        known = self.body(body) if body else None
        return known.terms if known else ""
