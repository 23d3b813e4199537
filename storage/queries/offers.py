"""Queries for interests declared on decisions, nominations of alternates, and proxies."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import bindparam, select, text, union_all

from bot.rules.facts.record import Ruling
from storage import tables as t
from storage.database.connection import Prepared
from storage.facts import Conflict, Decision, LodgedProxy, Nomination, OfferState
from storage.queries.ballots import BALLOTS, BallotQueries
from storage.queries.conflict_mapper import ConflictMapper
from storage.queries.decisions import DECISIONS, IS_ON_RECORD
from storage.queries.row_mapper import RowMapper

CONFLICTS, NOMINATIONS, PROXIES = (
    ConflictMapper(Conflict, t.Conflicts),
    RowMapper(Nomination, t.Nominations),
    RowMapper(LodgedProxy, t.Proxies),
)
_mandates, _actions = t.table_of(t.Mandates), t.table_of(t.ActionPoints)
_c, _n, _p = CONFLICTS.table.c, NOMINATIONS.table.c, PROXIES.table.c

_ON_DECISIONS = CONFLICTS.select().where(_c.is_later.is_(None))
_SELECT_CONFLICTS = Prepared(_ON_DECISIONS.where(_c.decision == bindparam("decision")).order_by(_c.number))
_d = DECISIONS.table.c
_SELECT_BODY_CONFLICTS = Prepared(
    _ON_DECISIONS.join(DECISIONS.table, (_d.team == _c.team) & (_d.id == _c.decision))
    .where(_d.body == bindparam("body"), IS_ON_RECORD)
    .order_by(_c.number)
)
_SELECT_BODY_PROXIES = Prepared(
    PROXIES.select()
    .join(DECISIONS.table, (_d.team == _p.team) & (_d.id == _p.decision))
    .where(_d.body == bindparam("body"), IS_ON_RECORD)
    .order_by(_p.number)
)
_SELECT_PROXIES_BY_GIVER = Prepared(PROXIES.select().where(_p.lodged_by == bindparam("person")).order_by(_p.number))
_ballots = BALLOTS.table.c
_SELECT_VOTED_ON = Prepared(
    DECISIONS.select().where(
        _d.id.in_(
            union_all(
                select(_ballots.decision).where(
                    _ballots.team == bindparam("team"), _ballots.cast_by == bindparam("by")
                ),
                select(_p.decision).where(_p.team == bindparam("team"), _p.lodged_by == bindparam("by")),
            )
        )
    )
)
_SELECT_PROXIES = Prepared(PROXIES.select().where(_p.decision == bindparam("decision")).order_by(_p.number))
_SELECT_NOMINATIONS = {
    (body, decision): Prepared(
        NOMINATIONS.select()
        .where(*([_n.body == bindparam("body")] if body else []))
        .where(*([_n.decision == bindparam("decision")] if decision else []))
        .order_by(_n.number)
    )
    for body in (False, True)
    for decision in (False, True)
}

_decisions = DECISIONS.table.c
_SELECT_OPEN_NOMINATIONS = Prepared(
    NOMINATIONS.select()
    .where(_n.person == bindparam("person"), _n.state == OfferState.ACCEPTED)
    .where(_n.decision.in_(select(_decisions.id).where(_decisions.team == bindparam("team"), text("state = 'open'"))))
    .order_by(_n.number)
)
_SELECT_BODIES_ASKING = Prepared(
    union_all(
        *(
            select(table.c.body).where(table.c.team == bindparam("team"), column == bindparam("person"), text(open_))
            for table, column, open_ in (
                (NOMINATIONS.table, _n.person, "state = 'offered'"),
                (_mandates, _mandates.c.person, "state = 'offered'"),
                (_actions, _actions.c.owner, "done_at IS NULL AND removed_at IS NULL"),
            )
        )
    )
)


class OfferQueries(BallotQueries):
    """Transaction methods for conflicts, nominations and proxies, which are all listed oldest first."""

    def add_conflict(self, conflict: Conflict) -> None:
        self._add(CONFLICTS, conflict)

    def conflict(self, conflict: str) -> Conflict | None:
        return self._find(CONFLICTS, conflict)

    def conflicts(self, decision: str) -> tuple[Conflict, ...]:
        return self._all(CONFLICTS, _SELECT_CONFLICTS, decision=decision)

    def conflicts_of(self, body: str) -> tuple[Conflict, ...]:
        """Return every interest ever declared on a body's decisions."""
        return self._all(CONFLICTS, _SELECT_BODY_CONFLICTS, body=body)

    def rule_conflict(self, conflict: str, ruling: Ruling, by: str, at: datetime) -> None:
        """Record the ruling on an interest in a decision, replacing any earlier ruling."""
        ruled = {"ruling": ruling, "ruled_by": by, "ruled_at": at}
        CONFLICTS.update(self._link, self.team, conflict, ruled)

    def reseat_conflict(self, conflict: str, seat: str, *, bars_seat: bool) -> None:
        """Record that the person with this interest has taken a seat, or has been succeeded in it."""
        CONFLICTS.update(self._link, self.team, conflict, {"seat": seat, "bars_seat": bars_seat})

    def add_nomination(self, nomination: Nomination) -> None:
        self._add(NOMINATIONS, nomination)

    def nomination(self, nomination: str) -> Nomination | None:
        return self._find(NOMINATIONS, nomination)

    def nominations(self, body: str | None = None, decision: str | None = None) -> tuple[Nomination, ...]:
        """Return nominations, filtered by body, decision or both. Filtering by decision leaves out standing ones."""
        statement = _SELECT_NOMINATIONS[body is not None, decision is not None]
        return self._all(NOMINATIONS, statement, body=body, decision=decision)

    def answer_nomination(self, nomination: str, state: OfferState, at: datetime) -> None:
        NOMINATIONS.update(self._link, self.team, nomination, {"state": state, "answered_at": at})

    def mark_nomination_voted(self, nomination: str) -> None:
        NOMINATIONS.update(self._link, self.team, nomination, {"had_voted": True})

    def mark_nomination_left_out(self, nomination: str) -> None:
        NOMINATIONS.update(self._link, self.team, nomination, {"left_out": True})

    def attach_nomination(self, nomination: str, mandate: str) -> None:
        """Make a nomination for one vote part of a mandate, so that it is over when the mandate is."""
        NOMINATIONS.update(self._link, self.team, nomination, {"mandate": mandate})

    def open_nominations_of(self, person: str) -> tuple[Nomination, ...]:
        """Return the nominations that a person has accepted for decisions that are still open."""
        return self._all(NOMINATIONS, _SELECT_OPEN_NOMINATIONS, person=person)

    def bodies_asking(self, person: str) -> frozenset[str]:
        """Return the bodies in which a person has an unanswered offer or an unfinished action, member or not."""
        return frozenset(body for (body,) in self._link.rows(_SELECT_BODIES_ASKING, team=self.team, person=person))

    def add_proxy(self, proxy: LodgedProxy) -> None:
        self._add(PROXIES, proxy)

    def proxy(self, proxy: str) -> LodgedProxy | None:
        return self._find(PROXIES, proxy)

    def proxies(self, decision: str) -> tuple[LodgedProxy, ...]:
        return self._all(PROXIES, _SELECT_PROXIES, decision=decision)

    def proxies_of(self, body: str) -> tuple[LodgedProxy, ...]:
        """Return every single-decision proxy ever given in a body."""
        return self._all(PROXIES, _SELECT_BODY_PROXIES, body=body)

    def proxies_by(self, person: str) -> tuple[LodgedProxy, ...]:
        """Return every single-decision proxy that a person has ever given."""
        return self._all(PROXIES, _SELECT_PROXIES_BY_GIVER, person=person)

    def voted_on(self, person: str) -> tuple[Decision, ...]:
        """Return the decisions on which a person has ever cast a ballot or given a proxy."""
        return self._in_languages(self._all(DECISIONS, _SELECT_VOTED_ON, by=person))

    def bind_proxy(self, proxy: LodgedProxy) -> None:
        """Store that an instructed proxy is accepted and binding."""
        changes = {"is_binding": True, "state": OfferState.ACCEPTED, "answered_at": proxy.answered_at}
        PROXIES.update(self._link, self.team, proxy.id, changes)

    def answer_proxy(self, proxy: str, state: OfferState, at: datetime) -> None:
        """Set a proxy's state. A seat can have only one accepted proxy per decision, so end any earlier one first."""
        PROXIES.update(self._link, self.team, proxy, {"state": state, "answered_at": at})
