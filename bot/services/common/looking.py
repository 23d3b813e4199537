"""What somebody who looks at a body or a decision is to it, and whether it exists for them at all."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.parsing.references import decision_typed
from bot.services.common.roles import Role
from bot.services.common.visibility import Shown, can_see
from storage.facts import OfferState

if TYPE_CHECKING:
    from storage.facts import Body, Decision
    from storage.transaction import Transaction

LIVE_OFFER_STATES = frozenset({OfferState.OFFERED, OfferState.ACCEPTED})


def get_viewer_roles(tx: Transaction, body: str, person: str, channel: str = "") -> frozenset[Role]:
    """What somebody who asks in `channel` is to a body; empty for a stranger.

    One who was asked to act on a single decision has no part in the body: they know of that decision only.
    """
    now = tx.now()
    found = tx.body(body)
    is_so = {
        Role.HOLDER: any(one == body for one, _ in tx.seats_of(person)),
        Role.OFFICER: any(one == body for one, _ in tx.offices_of(person)),
        Role.ALTERNATE: any(
            (one.body, one.person, one.state) == (body, person, OfferState.ACCEPTED)
            and (one.ends_at is None or now < one.ends_at)
            for one in tx.mandates_of(person)
        ),
        Role.ATTENDEE: person in tx.attendees(body).values(),
        Role.IN_CHANNEL: found is not None and bool(channel) and found.channel == channel,
    }
    return frozenset(role for role, so in is_so.items() if so)


def can_see_in_body(tx: Transaction, shown: Shown, body: str, person: str, channel: str = "") -> bool:
    """Whether a body shows this to somebody who asks in `channel`."""
    return can_see(shown, get_viewer_roles(tx, body, person, channel))


def drop_one_off_alternate_role(tx: Transaction, body: str, person: str, roles: frozenset[Role]) -> frozenset[Role]:
    """The same roles without that of an alternate for those who act on a single decision, and see no more of a body."""
    return roles if Role.ALTERNATE in get_viewer_roles(tx, body, person) else roles - {Role.ALTERNATE}


def list_visible_bodies(tx: Transaction, shown: Shown, person: str, channel: str = "") -> tuple[Body, ...]:
    """The body that meets in the channel, or else every body, as far as it shows this to whoever asks."""
    here = tx.body_in_channel(channel) if channel else None
    asked = (here,) if here else tx.bodies()
    return tuple(body for body in asked if can_see_in_body(tx, shown, body.id, person, channel))


def find_visible_decision(tx: Transaction, named: str, person: str, channel: str = "") -> Decision | None:
    """The decision of this id, reference or card's address, if it exists for whoever asks; "" is the program itself.

    Whoever was invited for an agenda item knows of what was put under it, and of nothing else. The same is asked of the
    database in every case, so that not even the time an answer takes tells an outsider whether there is one.
    """
    found = tx.decision(named) or _as_typed(tx, named)
    if not person:
        return found
    ident, body = (found.id, found.body) if found else ("", "")
    tabled = tx.tabled(ident)
    part = {
        found.opened_by if found else "",
        *(one.person for one in tx.nominations(decision=ident) if one.state in LIVE_OFFER_STATES),
        *(one.holder_person for one in tx.proxies(ident) if one.state in LIVE_OFFER_STATES),
        *(one.cast_by for one in tx.ballots(ident, live_only=False)),
    }
    guests = tx.invitations(tabled.meeting if tabled else "")
    item = tabled.item if tabled else ""
    invited = {Role.INVITED} if any((one.item, one.person) == (item, person) for one in guests) else set()
    involved = {Role.INVOLVED} if tx.elector_seats(ident, person) or person in part else set()
    shown = (
        can_see(Shown.DECISION, get_viewer_roles(tx, body, person, channel) | involved),
        can_see(Shown.ITEM, frozenset(invited)),
    )
    return found if any(shown) else None


def _as_typed(tx: Transaction, text: str) -> Decision | None:
    said = decision_typed(text)
    if said.card is not None:
        return tx.decision(tx.decision_of_card(*said.card) or "")
    return tx.decision_by_ref(next(iter(said.refs), said.other))
