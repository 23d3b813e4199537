"""Queries for interests declared on decisions, nominations of alternates, and proxies."""

from datetime import datetime

from sqlalchemy import bindparam, select, text, union_all

from bot.rules.facts.record import Ruling
from storage import tables as t
from storage.facts import Conflict, Decision, LodgedProxy, Nomination, OfferState
from storage.facts.base import table_of
from storage.facts.decisions import IS_ON_RECORD, CastBallotFact
from storage.queries.ballots import BallotQueries

_mandates, _actions = table_of(t.Mandates), table_of(t.ActionPoints)
_c, _n, _p = table_of(Conflict).c, table_of(Nomination).c, table_of(LodgedProxy).c

_ON_DECISIONS = Conflict.select().where(_c.is_later.is_(None))
_SELECT_CONFLICTS = _ON_DECISIONS.where(_c.decision == bindparam("decision")).order_by(_c.number)
_d = table_of(Decision).c
_SELECT_BODY_CONFLICTS = (
    _ON_DECISIONS.join(table_of(Decision), (_d.team == _c.team) & (_d.id == _c.decision))
    .where(_d.body == bindparam("body"), IS_ON_RECORD)
    .order_by(_c.number)
)
_SELECT_BODY_PROXIES = (
    LodgedProxy.select()
    .join(table_of(Decision), (_d.team == _p.team) & (_d.id == _p.decision))
    .where(_d.body == bindparam("body"), IS_ON_RECORD)
    .order_by(_p.number)
)
_SELECT_PROXIES_BY_GIVER = LodgedProxy.select().where(_p.lodged_by == bindparam("person")).order_by(_p.number)
_ballots = table_of(CastBallotFact).c
_SELECT_VOTED_ON = Decision.select().where(
    _d.id.in_(
        union_all(
            select(_ballots.decision).where(_ballots.team == bindparam("team"), _ballots.cast_by == bindparam("by")),
            select(_p.decision).where(_p.team == bindparam("team"), _p.lodged_by == bindparam("by")),
        )
    )
)
_SELECT_NOMINATIONS = {
    (body, decision): (
        Nomination.select()
        .where(*([_n.body == bindparam("body")] if body else []))
        .where(*([_n.decision == bindparam("decision")] if decision else []))
        .order_by(_n.number)
    )
    for body in (False, True)
    for decision in (False, True)
}

_decisions = table_of(Decision).c
_SELECT_OPEN_NOMINATIONS = (
    Nomination.select()
    .where(_n.person == bindparam("person"), _n.state == OfferState.ACCEPTED)
    .where(_n.decision.in_(select(_decisions.id).where(_decisions.team == bindparam("team"), text("state = 'open'"))))
    .order_by(_n.number)
)
_SELECT_BODIES_ASKING = union_all(
    *(
        select(table.c.body).where(table.c.team == bindparam("team"), column == bindparam("person"), text(open_))
        for table, column, open_ in (
            (table_of(Nomination), _n.person, "state = 'offered'"),
            (_mandates, _mandates.c.person, "state = 'offered'"),
            (_actions, _actions.c.owner, "done_at IS NULL AND removed_at IS NULL"),
        )
    )
)


class OfferQueries(BallotQueries):
    """Transaction methods for conflicts, nominations and proxies, which are all listed oldest first."""

    def conflicts(self, decision: str) -> tuple[Conflict, ...]:
        return self._all(Conflict, _SELECT_CONFLICTS, decision=decision)

    def conflicts_of(self, body: str) -> tuple[Conflict, ...]:
        """Return every interest ever declared on a body's decisions."""
        return self._all(Conflict, _SELECT_BODY_CONFLICTS, body=body)

    def rule_conflict(self, conflict: str, ruling: Ruling, by: str, at: datetime) -> None:
        """Record the ruling on an interest in a decision, replacing any earlier ruling."""
        ruled = {"ruling": ruling, "ruled_by": by, "ruled_at": at}
        self._update(Conflict, conflict, **ruled)

    def reseat_conflict(self, conflict: str, seat: str, *, bars_seat: bool) -> None:
        """Record that the person with this interest has taken a seat, or has been succeeded in it."""
        self._update(Conflict, conflict, seat=seat, bars_seat=bars_seat)

    def nominations(self, body: str | None = None, decision: str | None = None) -> tuple[Nomination, ...]:
        """Return nominations, filtered by body, decision or both. Filtering by decision leaves out standing ones."""
        statement = _SELECT_NOMINATIONS[body is not None, decision is not None]
        return self._all(Nomination, statement, body=body, decision=decision)

    def attach_nomination(self, nomination: str, mandate: str) -> None:
        """Make a nomination for one vote part of a mandate, so that it is over when the mandate is."""
        self._update(Nomination, nomination, mandate=mandate)

    def open_nominations_of(self, person: str) -> tuple[Nomination, ...]:
        """Return the nominations that a person has accepted for decisions that are still open."""
        return self._all(Nomination, _SELECT_OPEN_NOMINATIONS, person=person)

    def bodies_asking(self, person: str) -> frozenset[str]:
        """Return the bodies in which a person has an unanswered offer or an unfinished action, member or not."""
        return frozenset(body for (body,) in self._link.rows(_SELECT_BODIES_ASKING, team=self.team, person=person))

    def proxies(self, decision: str) -> tuple[LodgedProxy, ...]:
        return self.all(LodgedProxy, decision=decision)

    def proxies_of(self, body: str) -> tuple[LodgedProxy, ...]:
        """Return every single-decision proxy ever given in a body."""
        return self._all(LodgedProxy, _SELECT_BODY_PROXIES, body=body)

    def proxies_by(self, person: str) -> tuple[LodgedProxy, ...]:
        """Return every single-decision proxy that a person has ever given."""
        return self._all(LodgedProxy, _SELECT_PROXIES_BY_GIVER, person=person)

    def voted_on(self, person: str) -> tuple[Decision, ...]:
        """Return the decisions on which a person has ever cast a ballot or given a proxy."""
        return self._in_languages(self._all(Decision, _SELECT_VOTED_ON, by=person))

    def bind_proxy(self, proxy: LodgedProxy) -> None:
        """Store that an instructed proxy is accepted and binding."""
        changes = {"is_binding": True, "state": OfferState.ACCEPTED, "answered_at": proxy.answered_at}
        self._update(LodgedProxy, proxy.id, **changes)

    def answer_proxy(self, proxy: str, state: OfferState, at: datetime) -> None:
        """Set a proxy's state. A seat can have only one accepted proxy per decision, so end any earlier one first."""
        self._update(LodgedProxy, proxy, state=state, answered_at=at)
