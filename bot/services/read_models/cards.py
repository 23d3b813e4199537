"""Find a decision's card in Slack, and how its reader stands to the card's channel."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.common.looking import get_viewer_roles
from bot.services.common.roles import Role
from storage.facts import Act, PersonKind
from storage.message_keys import make_key

if TYPE_CHECKING:
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class CardQuery:
    """The acting person is the reader. If there is none, the reader is the channel."""

    act: Act
    decision: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CardPlace:
    message: str
    """The ID of the card's outbox message."""
    channel: str
    ts: str
    """Empty until the card has been posted."""
    is_own_channel: bool
    """The reader is a member, attendee or secretary of the committee, and so belongs in its channel."""
    is_guest: bool
    """The reader is a guest in the workspace, who can open only the channels that they are in."""


def find_card(tx: Transaction, query: CardQuery) -> CardPlace | None:
    """Return where a decision's card is, or None if it has none."""
    if (card := tx.parcel(make_key("card", query.decision))) is None:
        return None
    reader = query.act.person
    is_own = not reader or _belongs_in_channel(tx, card.body, reader)
    person = None if is_own else tx.person(reader)
    return CardPlace(
        message=card.id,
        channel=card.sent_channel,
        ts=card.sent_ts,
        is_own_channel=is_own,
        is_guest=person is not None and person.kind is PersonKind.GUEST,
    )


def _belongs_in_channel(tx: Transaction, body: str, person: str) -> bool:
    roles = get_viewer_roles(tx, body, person)
    return not roles.isdisjoint({Role.HOLDER, Role.ATTENDEE}) or person in tx.officers(body, Role.SECRETARIAT)
