"""Finds offices that are held for one organisation, where the terms want them held for several."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from bot.rules.lint.remarks import Remark, remark
from bot.rules.schema.form import TermsForm
from bot.rules.schema.slots import OfficeForm
from bot.rules.terms.parts import Terms


def held_together(form: TermsForm, terms: Terms, filled: Mapping[str, object]) -> Iterator[Remark]:
    """`filled`: the blanks whose values are given; an office that is still open is held for nobody."""
    for index, one in enumerate(form.offices):
        own = _homes(one, terms, filled)
        for other in form.offices:
            if other.office == one.apart_from and (both := own & _homes(other, terms, filled)):
                yield remark("offices-together", ("offices", index), one.clause, organisation=min(both))


def _homes(office: OfficeForm, terms: Terms, filled: Mapping[str, object]) -> frozenset[str]:
    """The organisations for which whoever holds an office sits."""
    seat = office.seat if isinstance(office.seat, str) else str(filled.get(office.seat.blank))
    return frozenset(terms.seat_by_id[seat].organisations if seat in terms.seat_by_id else ())
