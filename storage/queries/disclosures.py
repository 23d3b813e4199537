"""Queries for notices and choices about the publication of interests."""

from __future__ import annotations

from sqlalchemy import bindparam

from storage.facts.base import table_of
from storage.facts.disclosures import Disclosure
from storage.queries.scope import TransactionScope

_columns = table_of(Disclosure).c
_SELECT_BY_BODY = Disclosure.select().where(_columns.body == bindparam("body")).order_by(_columns.number)
_SELECT_BY_INTEREST = Disclosure.select().where(_columns.interest == bindparam("interest")).order_by(_columns.number)


class DisclosureQueries(TransactionScope):
    def add_disclosure(self, disclosure: Disclosure) -> None:
        self._add(disclosure)

    def disclosures_in(self, body: str) -> tuple[Disclosure, ...]:
        """Return the disclosures of all of a body's interests, oldest first."""
        return self._all(Disclosure, _SELECT_BY_BODY, body=body)

    def disclosures(self, interest: str) -> tuple[Disclosure, ...]:
        """Return the disclosures of one interest, oldest first."""
        return self._all(Disclosure, _SELECT_BY_INTEREST, interest=interest)
