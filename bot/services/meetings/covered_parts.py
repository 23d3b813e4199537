"""Find out which parts a motion under a heading covers, because it takes their safeguards."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.services.common.fields import FieldErrors
from bot.services.matters.headings import list_parts
from bot.services.matters.shared_interests import list_item_interests
from bot.services.people.proxy_instructions import list_voted_items
from storage.facts import InError

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from bot.rules.facts.record import Ruling
    from storage.facts import AgendaItem, Meeting
    from storage.transaction import Transaction

COVERS = "covers"
"""The name of the form's field."""


def choose_covered(
    tx: Transaction,
    meeting: Meeting,
    item: AgendaItem,
    answer: Collection[str] | None,
    *,
    replaces: Collection[str] = (),
) -> str | FieldErrors | None:
    """Return the IDs of the covered parts as they are stored, or the question to ask. None if the item has no parts.

    Without an answer, a motion covers them all. It always covers the part whose decision it `replaces`, by ID.
    """
    parts = list_parts(tx.items(item.meeting), item.id)
    if not parts:
        return None
    if answer is None and _has_own_safeguards(tx, meeting, item, parts):
        return FieldErrors(errors={COVERS: Finding(code="covers-unanswered", met=False, reading="entry")})
    continued = {decision.matter for ident in replaces if ident and (decision := tx.decision(ident))} - {item.matter}
    return " ".join(part.id for part in parts if answer is None or part.id in answer or part.matter in continued)


def _has_own_safeguards(tx: Transaction, meeting: Meeting, heading: AgendaItem, parts: Sequence[AgendaItem]) -> bool:
    if heading.confidential is None and any(part.confidential is not None for part in parts):
        return True
    ids = {part.id for part in parts}
    if ids.intersection(list_voted_items(tx, meeting)):
        return True
    return _map_rulings(tx, heading, ids) != _map_rulings(tx, heading, ())


def _map_rulings(tx: Transaction, heading: AgendaItem, covers: Collection[str]) -> dict[str, Ruling | None]:
    interests = list_item_interests(tx, heading, covers)
    return {interest.id: interest.ruling for interest in interests if interest.in_error is not InError.AGREED}
