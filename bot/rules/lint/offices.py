"""Checks that offices which must be held by different organisations are."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from bot.rules.lint.remarks import Remark, remark
from bot.rules.schema.form import TermsForm
from bot.rules.schema.slots import OfficeForm
from bot.rules.terms.parts import Terms


def held_together(form: TermsForm, terms: Terms, filled: Mapping[str, object]) -> Iterator[Remark]:
    """Report offices that must be apart but share an organisation. `filled` has the values of the blanks."""
    for index, office in enumerate(form.offices):
        organisations = _find_organisations(office, terms, filled)
        for other in form.offices:
            if other.office == office.apart_from and (
                shared := organisations & _find_organisations(other, terms, filled)
            ):
                yield remark("offices-together", ("offices", index), office.clause, organisation=min(shared))


def _find_organisations(office: OfficeForm, terms: Terms, filled: Mapping[str, object]) -> frozenset[str]:
    """Return the organisations of the seat that holds an office."""
    seat = office.seat if isinstance(office.seat, str) else str(filled.get(office.seat.blank))
    return frozenset(terms.seat_by_id[seat].organisations if seat in terms.seat_by_id else ())
