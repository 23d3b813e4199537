"""Queries for petitions: requests that take effect once enough members back them."""

from sqlalchemy import bindparam, text

from storage.facts.base import table_of
from storage.facts.petitions import Petition
from storage.queries.scope import TransactionScope

_pt = table_of(Petition).c
_SELECT_OPEN_PETITIONS = (
    Petition.select()
    .where(_pt.body == bindparam("body"), text("answered_at IS NULL"))
    .order_by(_pt.asked_at, _pt.id)
)  # fmt: skip


class PetitionQueries(TransactionScope):
    """Transaction methods for petitions and their backers."""

    def petitions_open(self, body: str) -> tuple[Petition, ...]:
        """Return a body's unanswered petitions, oldest first."""
        return self._all(Petition, _SELECT_OPEN_PETITIONS, body=body)
