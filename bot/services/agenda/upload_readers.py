"""Decides who may read an uploaded paper."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.items import is_withdrawn
from bot.services.matters.headings import find_motion_scope
from bot.services.people.confidence import (
    can_read_decision,
    can_read_shared_paper,
    is_excluded_from_item,
    privy,
    was_asked_to_sign,
)
from bot.services.people.seats import signs_for

if TYPE_CHECKING:
    from storage.facts import AgendaItem, Decision, Tabled
    from storage.facts.uploads import Upload
    from storage.transaction import Transaction


def list_items_with(tx: Transaction, upload: Upload) -> list[AgendaItem]:
    """Return the items that have a paper. There are several if its business went on to a later meeting."""
    first = tx.item(upload.item)
    return [item for item in tx.matter_items(first.matter) if upload.id in item.uploads.split()] if first else []


def can_read_upload(tx: Transaction, upload: Upload, person: str) -> bool:
    """Return whether `person`, who is empty for an audience of anyone, may read a paper.

    A vote's paper is as confidential as the vote. Until the vote starts, it is treated as confidential.
    """
    if not upload.item:
        vote = tx.decision(upload.decision) if upload.decision else None
        return can_read_decision(tx, vote, person) if vote else bool(person and privy(tx, upload.body, person))
    current: list[AgendaItem | None] = [item for item in list_items_with(tx, upload) if not is_withdrawn(item)]
    items = current or [tx.item(upload.item)]
    if None in items:
        return False
    listing = list(filter(None, items))
    return can_read_shared_paper(tx, listing, person) or _supports_signature(tx, upload, listing, person)


def _supports_signature(tx: Transaction, upload: Upload, items: list[AgendaItem], person: str) -> bool:
    """Return whether a paper comes with a motion that this person was asked to sign."""
    if not person or not tx.offices_of(person) or any(is_excluded_from_item(tx, item, person) for item in items):
        return False
    for tabled in (row for meeting in {item.meeting for item in items} for row in tx.tabled_at(meeting)):
        motion = tx.decision(tabled.decision)
        is_theirs = motion and was_asked_to_sign(tx, motion, person) and can_read_decision(tx, motion, person)
        if is_theirs and upload.id in _list_motion_uploads(tx, tabled):
            return True
    return False


def _list_motion_uploads(tx: Transaction, tabled: Tabled) -> list[str]:
    scope = find_motion_scope(tx, tabled)
    items = (scope.item, *scope.headings, *scope.parts)
    return list(dict.fromkeys(ident for item in items for ident in item.uploads.split()))


def list_item_uploads(item: AgendaItem, about: Decision | None) -> list[str]:
    """Return the IDs of an item's papers, then those of the vote that it ratifies, notes or continues."""
    return [*item.uploads.split(), *((about.uploads or "").split() if about else ())]


def list_signatory_uploads(tx: Transaction, motion: Decision, person: str) -> list[Upload]:
    """Return the papers that a motion's signatory may read, from its item, its headings and the parts it covers."""
    tabled = tx.tabled(motion.id)
    if tabled is None or not signs_for(tx, motion, tx.terms_on(motion), person):
        return []
    uploads = filter(None, map(tx.upload, _list_motion_uploads(tx, tabled)))
    return [upload for upload in uploads if can_read_upload(tx, upload, person)]
