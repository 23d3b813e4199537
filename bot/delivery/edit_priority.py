"""Decides which edits go first when there are more than Slack allows."""

from __future__ import annotations

from hashlib import sha256

from bot.delivery.rate_limit import Priority
from bot.services.read_models.decision import DecisionBrief
from bot.services.read_models.meeting import MeetingBrief
from bot.services.read_models.stored_words import CurrentData
from bot.views.meetings.confidences import is_confidential
from storage.facts import OutboxMessage
from storage.facts.acts import WITHHELD, Redraw
from storage.proof.erasing import AFTER_ERASURE


def add_hidden_parts(content_hash: str, parcel: OutboxMessage, about: object) -> str:
    """Extend a message's hash with one of what it hides, so that a later edit can tell whether that has changed."""
    hidden: list[str] = []
    if isinstance(about, MeetingBrief):
        hidden = sorted(entry.item.id for entry in about.items if entry.is_withheld or is_confidential(entry))
    elif isinstance(about, DecisionBrief) and about.decision.confidential is not None:
        hidden = [parcel.decision or ""]
    elif isinstance(about, CurrentData) and about.public.get("confidential"):
        hidden = [parcel.id]
    return f"{content_hash}:{sha256(' '.join(hidden).encode()).hexdigest()[:8]}" if hidden else content_hash


def may_show_confidential(parcel: OutboxMessage, about: object) -> bool:
    """Return whether a private message was last written before its subject, or part of it, became confidential."""
    is_private = bool(parcel.sent_ts) and parcel.to[0] not in "CG"
    return is_private and _hides_more(parcel, add_hidden_parts("", parcel, about))


def has_same_content(parcel: OutboxMessage, new_hash: str) -> bool:
    return new_hash.partition(":")[0] == parcel.sent_hash.partition(":")[0]


def choose_priority(parcel: OutboxMessage, new_hash: str, *, has_just_acted: bool) -> Priority:
    """Rank an edit. A receipt takes the place of a request, or else shows its reader what they have just done."""
    is_receipt = not parcel.sent_hash or (has_just_acted and parcel.redraw != Redraw.OTHERS)
    if is_receipt or _hides_words(parcel, new_hash):
        return Priority.URGENT
    return Priority.CHANNEL if parcel.to[0] in "CG" else Priority.OTHER


def _hides_words(parcel: OutboxMessage, new_hash: str) -> bool:
    if new_hash == WITHHELD or AFTER_ERASURE in parcel.data:
        return True
    return _hides_more(parcel, new_hash)


def _hides_more(parcel: OutboxMessage, new_hash: str) -> bool:
    return new_hash.partition(":")[2] not in ("", parcel.sent_hash.partition(":")[2])
