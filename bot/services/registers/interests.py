"""The register of interests as a table: everybody in a seat has a line, also those who have declared nothing."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal

from bot.rules.terms.interests import NOTHING
from bot.services.common.visibility import Readers
from bot.services.interests.publication import find_publication
from bot.services.interests.publication_notices import list_public_register
from bot.services.interests.register import declarants, reads_all

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.services.interests.register import DeclaredBy, DeclaredOn
    from bot.services.registers.asked import Asked
    from storage.facts import Interest
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class InterestLine:
    """`interest` None: nothing to declare (`nothing`), or none of these readers' business.

    `declared` False: whoever sits here owes a declaration still.
    """

    person: str
    seats: tuple[str, ...]
    interest: Interest | None = None
    nothing: bool = False
    declared: bool = True
    rulings: tuple[DeclaredOn, ...] = ()
    by: DeclaredBy | None = None
    """The whole of what the person declared, for when it was confirmed; None outside the body."""
    unpublished: Literal["", "withheld", "pending"] = ""
    """Why the public register has no details of an interest: its member asked for that, or is still on notice."""
    on_matter: DeclaredOn | None = None
    """On the line of an interest in one decision or agenda item: its declaration, if the reader may see the details."""


def interest_lines(tx: Transaction, asked: Asked) -> tuple[InterestLine, ...]:
    """Within the body all, or the reader's own; for the parent body the rulings; for the public what stands."""
    read_matters(tx, asked)
    match asked.readers:
        case Readers.MEMBERS:
            everybody = not asked.reader or reads_all(tx, asked.body, asked.reader)
            found = declarants(tx, asked.body, None if everybody else asked.reader)
            # Confidential declarations are redacted for the person who acts, who is not always the reader.
            has_details = asked.reader == tx.act.person
            return tuple(line for one in found for line in _whole(one, asked, has_details=has_details))
        case Readers.OUTSIDE:
            ruled = [(one, _ruled(one, asked)) for one in declarants(tx, asked.body)]
            return tuple(
                InterestLine(person=one.person, seats=one.seats, rulings=rulings) for one, rulings in ruled if rulings
            )
        case Readers.PUBLIC:
            return tuple(_public(tx, asked))


def read_matters(tx: Transaction, asked: Asked) -> None:
    """Whatever members declared on decisions and agenda items is read at once."""
    on_items = tx.item_conflicts_of(asked.body.id)
    tx.together("decisions", {one.decision for one in tx.conflicts_of(asked.body.id)})
    tx.together("agendaitems", {one.item for one in on_items})
    tx.together("meetings", {one.meeting for one in on_items})


def _whole(one: DeclaredBy, asked: Asked, *, has_details: bool) -> Iterable[InterestLine]:
    """Return a line for each standing interest, and then one for each interest in a matter, with its ruling."""
    found = [made for made in one.interests if asked.until is None or asked.day(made.declared_at) <= asked.until]
    seats = one.seats or one.acting_for
    first = InterestLine(
        person=one.person,
        seats=seats,
        interest=found[0] if found else None,
        nothing=not found and one.nothing is not None,
        declared=bool(found) or one.nothing is not None or not one.seats,
        by=one,
    )
    others = (InterestLine(person=one.person, seats=seats, interest=made, by=one) for made in found[1:])
    on_matters = (
        InterestLine(person=one.person, seats=seats, rulings=(ruled,), on_matter=ruled if has_details else None)
        for ruled in _ruled(one, asked)
    )
    return (first, *others, *on_matters)


def _ruled(one: DeclaredBy, asked: Asked) -> tuple[DeclaredOn, ...]:
    """What was ruled on a declaration of theirs in these days."""
    return tuple(on for on in one.on_matters if on.made.ruling is not None and asked.holds(on.made.declared_at))


def _public(tx: Transaction, asked: Asked) -> Iterable[InterestLine]:
    """Yield the members' lines for the public register."""
    known = list_public_register(tx, asked.body.id, asked.last)
    seated: dict[str, tuple[str, ...]] = {}
    for seat in asked.terms.seats:
        if (person := tx.holders(asked.body.id).get(seat.id)) is not None:
            seated[person] = (*seated.get(person, ()), seat.id)
    for person, seats in seated.items():
        theirs = [one for one in known if one.person == person]
        found = [one for one in theirs if one.kind != NOTHING]
        for made in found:
            publication = find_publication(tx, made.id)
            if publication.is_public(asked.now):
                yield InterestLine(person=person, seats=seats, interest=made)
            elif publication.is_withheld:
                yield InterestLine(person=person, seats=seats, unpublished="withheld")
            else:
                yield InterestLine(person=person, seats=seats, unpublished="pending")
        if not found:
            yield InterestLine(person=person, seats=seats, nothing=bool(theirs), declared=bool(theirs))
