"""The rule on lifting a bar: only someone who may rule on an interest can relax the ruling that bars its member.

Anyone else's correction waits for such a person. A recorder's account of what happened is
counted, but a result that depends on it waits too.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Ruling
from bot.services.matters.interests import list_interests
from bot.services.matters.ruling_sources import find_source
from bot.services.people.presiding import list_rulers
from storage.facts import InError

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.matters.ruling_sources import Ruled
    from bot.services.people.occasion import Occasion
    from storage.facts import Conflict, ItemConflict, MatterRuling
    from storage.transaction import Transaction


def is_lifting(terms: Terms, bar: Ruling | None, ruling: Ruling | None) -> bool:
    """Return whether putting `ruling` in the place of `bar` needs someone who may rule. None removes the interest.

    Letting a member stay who had to withdraw counts, because they can then speak and read confidential papers.
    """
    return bar is not None and ruling not in (bar, Ruling.WITHDRAW) and not terms.conflicts.members_decide


def list_lifters(tx: Transaction, occasion: Occasion, entry: Conflict | ItemConflict, matter: str) -> tuple[str, ...]:
    """Return who may rule on an interest, even once its occasion is over and others have been declared since."""
    interested = dict(occasion.interested)
    for interest in list_interests(tx, matter):
        if interest.in_error is not InError.AGREED and interest.part is None:
            is_cleared = interest.ruling is not None and find_bar(tx, interest, matter) is None
            interested[interest.declared_by] = is_cleared and interested.get(interest.declared_by, True)
    return list_rulers(tx, replace(occasion, interested=interested), entry)


def find_bar(tx: Transaction, entry: Ruled, matter: str) -> Ruling | None:
    """Return the ruling that bars a member, or that did so until a recorder said that they took part."""
    if entry.ruling is not None and entry.ruling.recuses:
        return entry.ruling
    lift = find_recorded_lift(tx, entry, matter)
    return lift.lifted if lift else None


def find_recorded_lift(tx: Transaction, entry: Ruled, matter: str) -> MatterRuling | None:
    """Return the recorder's account that lets a barred member vote, unless a ruling has been given since."""
    source = find_source(tx, entry, matter) if entry.ruling is Ruling.TAKE_PART else None
    return source if source is not None and source.lifted is not None else None
