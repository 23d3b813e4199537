"""Queries for petitions: requests that take effect once enough members back them."""

from __future__ import annotations

from typing import Any

from sqlalchemy import bindparam, text

from storage.facts.base import table_of
from storage.facts.petitions import Backing, Petition
from storage.queries.scope import TransactionScope

_pt, _bk = table_of(Petition).c, table_of(Backing).c
_SELECT_OPEN_PETITIONS = (
    Petition.select()
    .where(_pt.body == bindparam("body"), text("answered_at IS NULL"))
    .order_by(_pt.asked_at, _pt.id)
)  # fmt: skip
_SELECT_PETITIONS = Petition.select().where(_pt.body == bindparam("body")).order_by(_pt.asked_at, _pt.id)
_SELECT_BACKINGS = Backing.select().where(_bk.petition == bindparam("petition")).order_by(_bk.at, _bk.id)


class PetitionQueries(TransactionScope):
    """Transaction methods for petitions and their backers."""

    def add_petition(self, petition: Petition) -> None:
        self._add(petition)

    def petition(self, petition: str) -> Petition | None:
        return self._find(Petition, petition)

    def petitions(self, body: str) -> tuple[Petition, ...]:
        return self._all(Petition, _SELECT_PETITIONS, body=body)

    def petitions_open(self, body: str) -> tuple[Petition, ...]:
        """Return a body's unanswered petitions, oldest first."""
        return self._all(Petition, _SELECT_OPEN_PETITIONS, body=body)

    def update_petition(self, petition: str, **changes: Any) -> None:
        self._update(Petition, petition, **changes)

    def add_backing(self, backing: Backing) -> None:
        """Record that a seat backs a petition. Each seat can do so once."""
        self._add(backing)

    def backings(self, petition: str) -> tuple[Backing, ...]:
        """Return a petition's backers, in the order they joined."""
        return self._all(Backing, _SELECT_BACKINGS, petition=petition)
