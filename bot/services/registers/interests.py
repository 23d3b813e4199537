"""Build the register of interests. Every member has a line, even if they have declared nothing."""

from __future__ import annotations

from dataclasses import dataclass, replace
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
    """A line in the register of interests.

    `interest` is None if the person has nothing to declare (`nothing`), or the readers may not see it. `declared` is
    False if the member has yet to make a declaration.
    """

    person: str
    seats: tuple[str, ...]
    is_deputy: bool = False
    """They only deputise in `seats`."""
    interest: Interest | None = None
    nothing: bool = False
    declared: bool = True
    rulings: tuple[DeclaredOn, ...] = ()
    by: DeclaredBy | None = None
    """The person's whole declaration, which says when it was confirmed. None for readers outside the body."""
    unpublished: Literal["", "withheld", "pending"] = ""
    """Why the public register has no details of an interest: its member asked for that, or is still on notice."""
    on_matter: DeclaredOn | None = None
    """On the line of an interest in one decision or agenda item: its declaration, if the reader may see the details."""


def interest_lines(tx: Transaction, asked: Asked) -> tuple[InterestLine, ...]:
    """Build the register of interests for its audience.

    People in the body get all lines or only their own, the parent gets the rulings, and the public gets the members'
    standing interests.
    """
    read_matters(tx, asked)
    match asked.readers:
        case Readers.MEMBERS:
            everybody = not asked.reader or reads_all(tx, asked.body, asked.reader)
            entries = declarants(tx, asked.body, None if everybody else asked.reader)
            # Confidential declarations are redacted for the person who acts, who is not always the reader.
            has_details = asked.reader == tx.act.person
            return tuple(line for entry in entries for line in _build_lines(entry, asked, has_details=has_details))
        case Readers.OUTSIDE:
            ruled = [(entry, _list_ruled(entry, asked)) for entry in declarants(tx, asked.body)]
            return tuple(
                InterestLine(person=entry.person, seats=entry.seats, rulings=rulings)
                for entry, rulings in ruled
                if rulings
            )
        case Readers.PUBLIC:
            return tuple(_list_public(tx, asked))


def read_matters(tx: Transaction, asked: Asked) -> None:
    """Prefetch the decisions, agenda items and meetings in which interests were declared."""
    on_items = tx.item_conflicts_of(asked.body.id)
    tx.together("decisions", {entry.decision for entry in tx.conflicts_of(asked.body.id)})
    tx.together("agendaitems", {entry.item for entry in on_items})
    tx.together("meetings", {entry.meeting for entry in on_items})


def _build_lines(declarant: DeclaredBy, asked: Asked, *, has_details: bool) -> Iterable[InterestLine]:
    """Return a line for each standing interest, and then one for each interest in a matter, with its ruling."""
    interests = [
        interest
        for interest in declarant.interests
        if asked.until is None or asked.day(interest.declared_at) <= asked.until
    ]
    blank = InterestLine(
        person=declarant.person, seats=declarant.seats or declarant.acting_for, is_deputy=not declarant.seats
    )
    first = replace(
        blank,
        interest=interests[0] if interests else None,
        nothing=not interests and declarant.nothing is not None,
        declared=bool(interests) or declarant.nothing is not None or not declarant.seats,
        by=declarant,
    )
    others = (replace(blank, interest=interest, by=declarant) for interest in interests[1:])
    on_matters = (
        replace(blank, rulings=(ruled,), on_matter=ruled if has_details else None)
        for ruled in _list_ruled(declarant, asked)
    )
    return (first, *others, *on_matters)


def _list_ruled(declarant: DeclaredBy, asked: Asked) -> tuple[DeclaredOn, ...]:
    """Return a person's declarations on matters in the requested period that have been ruled on."""
    return tuple(on for on in declarant.on_matters if on.made.ruling is not None and asked.holds(on.declared_at))


def _list_public(tx: Transaction, asked: Asked) -> Iterable[InterestLine]:
    """Yield the members' lines for the public register."""
    known = list_public_register(tx, asked.body.id, asked.last)
    seated: dict[str, tuple[str, ...]] = {}
    for seat in asked.terms.seats:
        if (person := tx.holders(asked.body.id).get(seat.id)) is not None:
            seated[person] = (*seated.get(person, ()), seat.id)
    for person, seats in seated.items():
        theirs = [entry for entry in known if entry.person == person]
        interests = [entry for entry in theirs if entry.kind != NOTHING]
        for interest in interests:
            publication = find_publication(tx, interest.id)
            if publication.is_public(asked.now):
                yield InterestLine(person=person, seats=seats, interest=interest)
            elif publication.is_withheld:
                yield InterestLine(person=person, seats=seats, unpublished="withheld")
            else:
                yield InterestLine(person=person, seats=seats, unpublished="pending")
        if not interests:
            yield InterestLine(person=person, seats=seats, nothing=bool(theirs), declared=bool(theirs))
