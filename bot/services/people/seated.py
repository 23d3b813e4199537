"""Who sits where in a body, by name: for whoever is told why an act there was refused."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from bot.services.common.looking import can_see_in_body, list_visible_bodies
from bot.services.common.visibility import Shown
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.terms.parts import Terms
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class SeatedQuery:
    """`body`: its id, or that of one of its meetings; else the body that meets in `channel`, or the only one."""

    act: Act
    body: str = ""
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Seated:
    """The terms of a body, the names of those in its seats by seat and by person, and the seats of whoever asks."""

    terms: Terms
    held: Mapping[str, str] = field(default_factory=dict)
    mine: frozenset[str] = frozenset()
    names: Mapping[str, str] = field(default_factory=dict)


def seated(tx: Transaction, query: SeatedQuery) -> Seated | None:
    """Those in the seats, for whom may see who sits where; to others its terms alone. None: no single body is meant."""
    meeting = tx.meeting(query.body) if query.body else None
    named = tx.body(meeting.body if meeting is not None else query.body) if query.body else None
    person, found = query.act.person, [named] if named is not None else []
    found = found or list(list_visible_bodies(tx, Shown.PEOPLE, person, query.channel))
    if len(found) != 1:
        return None
    (body,) = found
    terms = tx.terms(body.terms)
    if not can_see_in_body(tx, Shown.PEOPLE, body.id, person, query.channel):
        return Seated(terms=terms)
    holders = {seat: one for seat, one in tx.holders(body.id).items() if one}
    names = {one.id: one.name for one in tx.people(holders.values()).values()}
    return Seated(
        terms=terms,
        held={seat: names[one] for seat, one in holders.items() if one in names},
        mine=frozenset(seat for seat, one in holders.items() if one == person),
        names=names,
    )
