"""Freeze a body after a backup is restored, until an officer accepts the loss of later changes."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.common.messages import notify_about_body, retire_closed_request
from bot.services.people.places import in_charge
from storage.facts import Act
from storage.message_keys import make_key
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from storage.facts import Body, Decision
    from storage.transaction import Transaction

RESTORED = "slack:record:restored"
BACKUP_RESTORED = "terminal:restore:done"
DEADLINE_MOVED = "slack:restore:deadline-moved"
PROTECTION_KEPT = "terminal:restore:protection-kept"


@dataclass(frozen=True, slots=True, kw_only=True)
class Freeze:
    """A command to freeze a body. `missing` counts the log entries lost since the backup, or is None if unknown."""

    act: Act
    body: str
    missing: int | None
    since: datetime | None = None
    """The time after which changes are missing, if the log has been added to since the restore."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AcceptLoss:
    act: Act
    body: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class LossAccepted:
    body: str


def freeze(tx: Transaction, command: Freeze) -> datetime | None:
    """Block all changes to a body and notify its officers. Return the time after which changes are missing."""
    body = tx.body(command.body)
    if body is None:
        return None
    since = tx.freeze(body.id, command.since)
    notify_officers(tx, body, since, {"missing": command.missing or 0})
    return since


def notify_officers(tx: Transaction, body: Body, since: datetime, more: Mapping[str, object]) -> None:
    """Send or update the message about a restore for each secretary and each person who may take the chair."""
    terms = tx.terms(body.terms)
    chairs, secretariat = in_charge(tx, body.id, terms)
    data = {"body": body.id, "body_name": body.name, "since": since.isoformat(), "zone": terms.time_zone, **more}
    for person in sorted(chairs | secretariat):
        # Two bodies can share both an officer and the time of their last event. Earlier releases left out the body.
        is_earlier = (old := tx.parcel(make_key("record-restored", since.isoformat(), person))) and old.body == body.id
        about = since.isoformat() if is_earlier else f"{body.id}:{since.isoformat()}"
        if "by" not in more:
            retire_closed_request(tx, "record-restored", about, person, flag="by")
        notify_about_body(tx, "record-restored", body, person, about, data=data, anew=True)


def was_open_in_restore(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision that is still open started before a loss was accepted."""
    return was_restored_since(tx, decision.body, decision.opened_at)


def was_restored_since(tx: Transaction, body: str, moment: datetime) -> bool:
    """If so, a message from that moment may have been sent, although the backup has it as held."""
    return tx.has_event_since(body, RESTORED, moment)
