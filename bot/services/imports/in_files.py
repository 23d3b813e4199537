"""Who sits where in a new body, from a list in a file that stands beside the file of bodies."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bot.rules.terms.reading import TermsError, read_terms
from bot.services.imports.reading import read_roster
from bot.services.imports.rosters import Roster
from storage.facts import Act

if TYPE_CHECKING:
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class PeopleQuery:
    """`text`: the list; `key`, `terms`, `fill`: of the body that is to have these people."""

    act: Act
    key: str
    text: str
    terms: Mapping[str, Any]
    fill: Mapping[str, Any]


def people_in(tx: Transaction, query: PeopleQuery) -> Roster:
    """What the list says, with a doubt at each row that is not certain; nothing where the body is there already."""
    if tx.body_by_key(query.key) is not None:
        return Roster()
    try:
        terms = read_terms(query.terms, query.fill)
    except TermsError:  # which the adoption itself says better
        return Roster()
    return read_roster(query.text, terms, tx.everybody(), now=tx.now().date().isoformat())
