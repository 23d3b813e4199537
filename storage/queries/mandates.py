"""Queries for mandates (alternates and proxies for more than one decision) and the votes of free proxies."""

from dataclasses import replace
from typing import Any

from sqlalchemy import bindparam, select, text, update

from storage import tables as t
from storage.facts.acting import Mandate, MandateKind, OfferState, ProxyVote
from storage.facts.base import table_of
from storage.queries.ballots import parse_action_ts
from storage.queries.offers import OfferQueries

_m, _v, _bodies = table_of(Mandate).c, table_of(ProxyVote).c, table_of(t.Bodies)

_is_active = text("state IN ('offered', 'accepted')")
_SELECT_ACTIVE = Mandate.select().where(_m.body == bindparam("body"), _is_active).order_by(_m.seat, _m.rank, _m.number)
_SELECT_ALL = Mandate.select().where(_m.body == bindparam("body")).order_by(_m.number)
_SELECT_MEETING_PROXIES = (
    Mandate.select()
    .where(_m.body == bindparam("body"), text("kind = 'proxy'"), _m.meeting == bindparam("meeting"))
    .order_by(_m.number)
)
_SELECT_BY_PERSON = (
    Mandate.select()
    .where((_m.person == bindparam("person")) | (_m.given_by == bindparam("person")), _is_active)
    .order_by(_m.body, _m.seat, _m.rank, _m.number)
)
_LOCK_BODY = (
    select(_bodies.c.id)
    .where(_bodies.c.team == bindparam("team"), _bodies.c.id == bindparam("body"))
    .with_for_update(key_share=True)
)
_SELECT_LIVE_VOTES = ProxyVote.select().where(_v.decision == bindparam("decision"), text("live")).order_by(_v.number)
_SELECT_ALL_VOTES = ProxyVote.select().where(_v.decision == bindparam("decision")).order_by(_v.number)
_END_VOTES = (
    update(table_of(ProxyVote))
    .where(_v.team == bindparam("by_team"), _v.proxy == bindparam("by_proxy"), text("live"))
    .values(live=False, ended=bindparam("why"))
)
_MARK_VOTE = (
    update(table_of(ProxyVote))
    .where(_v.team == bindparam("by_team"), _v.decision == bindparam("by_decision"), _v.id == bindparam("by_id"))
    .values(live=bindparam("live"), ended=bindparam("ended"))
)


def _follow_move(mandate: Mandate) -> Mandate:
    """Cover goes with the person. The seats in which it was given are frozen, so later ones are stored beside them."""
    return replace(mandate, seat=mandate.moved_seat, holder=mandate.moved_holder) if mandate.moved_seat else mandate


class MandateQueries(OfferQueries):
    """Transaction methods for mandates and the votes of free proxies."""

    def lock_mandates(self, body: str) -> None:
        """Stop other transactions from giving, answering or ending a body's mandates until this transaction commits."""
        if self._writing and self._link.locks_rows:
            self._link.row(_LOCK_BODY, team=self.team, body=body)

    def add_mandate(self, mandate: Mandate) -> None:
        self._add(mandate)

    def mandate(self, mandate: str) -> Mandate | None:
        stored = self._find(Mandate, mandate)
        return None if stored is None else _follow_move(stored)

    def mandates(self, body: str, kind: MandateKind | None = None) -> tuple[Mandate, ...]:
        """Return a body's offered and accepted mandates, ordered by seat and then by rank."""
        mandates = self._all(Mandate, _SELECT_ACTIVE, body=body)
        if any(mandate.moved_seat for mandate in mandates):
            mandates = tuple(sorted(map(_follow_move, mandates), key=lambda mandate: (mandate.seat, mandate.rank)))
        return mandates if kind is None else tuple(mandate for mandate in mandates if mandate.kind is kind)

    def mandates_ever(self, body: str) -> tuple[Mandate, ...]:
        """Return all of a body's mandates, including declined and ended ones, oldest first."""
        return tuple(map(_follow_move, self._all(Mandate, _SELECT_ALL, body=body)))

    def meeting_proxies(self, body: str, meeting: str) -> tuple[Mandate, ...]:
        """Return every proxy that was given for one meeting, including declined and ended ones, oldest first."""
        return tuple(map(_follow_move, self._all(Mandate, _SELECT_MEETING_PROXIES, body=body, meeting=meeting)))

    def mandates_of(self, person: str) -> tuple[Mandate, ...]:
        """Return the offered and accepted mandates that a person has given or received, in every body."""
        return tuple(map(_follow_move, self._all(Mandate, _SELECT_BY_PERSON, person=person)))

    def update_mandate(self, mandate: str, **changes: Any) -> None:
        """Update fields of a mandate. The database rejects changes to what was given and to whom."""
        if changes.get("state") in (OfferState.ENDED, OfferState.DECLINED):
            changes["keeps_votes"] = True
        self._update(Mandate, mandate, **changes)

    def add_proxy_vote(self, vote: ProxyVote) -> ProxyVote:
        """Store a free proxy's vote, superseding its previous vote, and return it as stored.

        An earlier click that arrives late is stored as already superseded.
        """
        previous = next((cast for cast in self.proxy_votes(vote.decision) if cast.proxy == vote.proxy), None)
        if previous is not None and _is_earlier_click(vote, previous):
            vote = replace(vote, live=False, ended="superseded")
        elif previous is not None:
            self.end_proxy_votes(vote.proxy, "superseded")
        self._add(vote)
        return vote

    def proxy_votes(self, decision: str) -> tuple[ProxyVote, ...]:
        """Return the live votes of free proxies on a decision, in the order they were cast."""
        return self._all(ProxyVote, _SELECT_LIVE_VOTES, decision=decision)

    def proxy_votes_ever(self, decision: str) -> tuple[ProxyVote, ...]:
        """Return the same with those that were replaced or set aside."""
        return self._all(ProxyVote, _SELECT_ALL_VOTES, decision=decision)

    def mark_proxy_vote(self, vote: ProxyVote, ended: str) -> None:
        """Store why a free proxy's vote is set aside or, with "", make it live."""
        row = {"by_team": self.team, "by_decision": vote.decision, "by_id": vote.id}
        self._link.change(_MARK_VOTE, **row, live=not ended, ended=ended)

    def proxy_vote(self, vote: str) -> ProxyVote | None:
        """Return a free proxy's vote by its reference, even if it has ended."""
        return self._find(ProxyVote, vote)

    def end_proxy_votes(self, proxy: str, why: str) -> None:
        self._link.change(_END_VOTES, by_team=self.team, by_proxy=proxy, why=why)


def _is_earlier_click(vote: ProxyVote, previous: ProxyVote) -> bool:
    """Return whether the newly arrived vote was clicked before the same person's stored vote, by Slack's clock."""
    if vote.cast_by != previous.cast_by or not (vote.action_ts and previous.action_ts):
        return False
    return parse_action_ts(vote.action_ts) < parse_action_ts(previous.action_ts)
