"""What people are told about mandates; such a message is about no one decision, so it carries all that it says."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.terms.by_class import has_secret_ballots
from bot.services.common.looking import has_lapsed
from bot.services.people.at_meeting import lasts, load_meeting
from bot.services.people.meeting_notices import day_before, refresh_chair_warning
from storage.facts import MandateKind, OfferState

if TYPE_CHECKING:
    from storage.facts import Body, Mandate
    from storage.transaction import Transaction


def on_record(tx: Transaction, mandate: Mandate) -> dict[str, object]:
    """What the audit log keeps of a mandate; of how a proxy votes, as of a choice, what stands for it."""
    return {
        "mandate": mandate.id,
        "kind": mandate.kind.value,
        "seat": mandate.seat,
        "person": mandate.person,
        "holder": mandate.holder,
        "instruction": tx.text(mandate.instruction.value) if mandate.instruction else None,
        "authority": mandate.authority,
        "place": mandate.rank,
        "meeting": mandate.meeting,
        "begins_at": mandate.begins_at.isoformat() if mandate.begins_at else None,
        "ends_at": mandate.ends_at.isoformat() if mandate.ends_at else None,
    }


def told_of(tx: Transaction, body: Body, mandate: Mandate) -> dict[str, object]:
    """What a message about a mandate is drawn from; never how a proxy votes."""
    terms = tx.terms(body.terms)
    held = tx.meeting(mandate.meeting) if mandate.meeting else None
    rule = terms.alternates if mandate.kind is MandateKind.ALTERNATE else terms.proxies
    said: dict[str, object] = {
        "mandate": mandate.id,
        "kind": mandate.kind.value,
        "state": (OfferState.ENDED if has_lapsed(tx, mandate) else mandate.state).value,
        "seat": terms.seat(mandate.seat).title if mandate.seat in terms.seat_by_id else mandate.seat,
        "person": mandate.person,
        "given_by": mandate.given_by,
        "name": _called(tx, mandate.person),
        "member": _called(tx, mandate.given_by),
        "body": body.name,
        "body_id": body.id,
        "meeting_id": mandate.meeting or "",
        "words": dict(terms.words),
        "zone": terms.time_zone,
        "clause": rule.clause if rule else "",
        "free": mandate.kind is MandateKind.PROXY and mandate.instruction is None,
    }
    if mandate.kind is MandateKind.ALTERNATE and terms.alternates is not None and not terms.alternates.votes:
        said["authority"] = False
    elif mandate.authority is not None:
        said["authority"] = mandate.authority
    moments = {"held_at": held.held_at if held else None, "begins_at": mandate.begins_at, "ends_at": mandate.ends_at}
    return said | {name: at.isoformat() for name, at in moments.items() if at is not None}


def describe_instruction(tx: Transaction, body: Body, mandate: Mandate) -> dict[str, object]:
    """Return how a proxy is to vote, for the request to its holder. Nothing if any class of motion is secret."""
    is_secret = has_secret_ballots(tx.terms(body.terms))
    return {} if mandate.instruction is None or is_secret else {"choice": mandate.instruction.value}


def _called(tx: Transaction, person: str) -> str:
    known = tx.person(person)
    return known.name if known is not None else ""


def refresh_mandate_messages(tx: Transaction, body: Body, mandate: Mandate) -> None:
    """Update the member's copy of their request, and the messages about any apologies that it covers."""
    if tx.posted_at(f"cover-requested:{mandate.id}:{mandate.given_by}") is not None:
        tell_mandate(tx, "cover-requested", body, mandate, mandate.given_by, anew=True)
    for meeting in tx.meetings_at_hand(body.id):
        if not lasts(mandate, meeting.held_at, meeting.id):
            continue
        is_current = meeting.held_at > tx.now() - timedelta(days=1)
        if (is_current or has_lapsed(tx, mandate)) and (facts := load_meeting(tx, meeting.id, lock=False)):
            tx.redraw(key=f"{day_before(tx, facts)}:{mandate.given_by}")
        if is_current:
            tx.redraw(key=f"absent-asked:{meeting.id}:{mandate.given_by}")
            refresh_chair_warning(tx, body, meeting.id, mandate.given_by)


def tell_mandate(
    tx: Transaction, kind: str, body: Body, mandate: Mandate, person: str, *, anew: bool = False, **more: object
) -> None:
    """One message to one person about a mandate. `anew`: the one that was owed is to be drawn again."""
    tx.post(
        kind,
        body=body.id,
        to=person,
        key=f"{kind}:{mandate.id}:{person}",
        data={**told_of(tx, body, mandate), "to": person, **more},
        share=anew,
    )
