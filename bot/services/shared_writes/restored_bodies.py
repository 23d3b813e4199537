"""Freeze a body after a backup is restored, until an officer accepts the loss of later changes."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Ruling
from bot.services.checks.permissions import check_role
from bot.services.matters.interests import list_interests
from bot.services.matters.kept_out import is_kept_out
from bot.services.participants.body_roles import get_officer_roles, in_charge
from bot.services.results.earlier_matters import has_conflict
from bot.services.results.facts import get_body
from bot.services.shared_writes.messages import notify_about_body, retire_closed_request
from storage.facts import Act, Body, Decision
from storage.message_keys import make_key
from storage.queries.inbox import service_result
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
class LossAnswers:
    """What an officer reports of the time since the backup. Decisions and agenda items are given by ID."""

    bars: tuple[tuple[str, str, Ruling], ...] = ()
    """The vote or item, the person and the ruling."""
    hidden: tuple[str, ...] = ()
    reason: str = ""
    """Why the `hidden` items are confidential."""
    kept: tuple[tuple[str, str], ...] = ()
    """The vote or item, and a person whom it was kept from."""
    withdrawn: tuple[str, ...] = ()
    changed: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class AcceptLoss:
    act: Act
    body: str
    answers: LossAnswers = LossAnswers()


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
    notify_officers(tx, body, since, {"missing": command.missing or 0, "asks": command.missing is None})
    return since


def check_may_accept(tx: Transaction, body: Body, person: str) -> Finding | None:
    """Return why a person can't accept a loss, and so is not admitted during a hold, or None."""
    terms = tx.terms(body.terms)
    return check_role("erasure", get_officer_roles(tx, body.id, terms, person), terms)


def notify_officers(tx: Transaction, body: Body, since: datetime, more: Mapping[str, object]) -> None:
    """Send or update the message about a restore for each secretary and each person who may take the chair."""
    terms = tx.terms(body.terms)
    chairs, secretariat = in_charge(tx, body.id, terms)
    data = {"body": body.id, "body_name": body.name, "since": since.isoformat(), "zone": terms.time_zone, **more}
    for person in sorted(chairs | secretariat):
        # Two bodies can share both an officer and the time of their last event. Earlier releases left out the body.
        is_earlier = (old := tx.message(make_key("record-restored", since.isoformat(), person))) and old.body == body.id
        about = since.isoformat() if is_earlier else f"{body.id}:{since.isoformat()}"
        if "by" not in more:
            retire_closed_request(tx, "record-restored", about, person, flag="by")
        notify_about_body(tx, "record-restored", body, person, about, data=data, anew=True)


def is_loss_known(tx: Transaction, body: str) -> bool:
    """Return whether the last restore found every lost change, and applied the bars and stops among them.

    Releases before 0.8.0 applied none, and their events don't have `applied`.
    """
    restores = tx.entries_of(body, BACKUP_RESTORED)
    data = json.loads(restores[-1].bytes)["data"] if restores else {}
    return bool(data.get("complete") and data.get("applied"))


def find_last_gap(tx: Transaction, body: str) -> datetime | None:
    """Return the time after which changes were missing when a loss was last accepted."""
    accepted = tx.entries_of(body, RESTORED)
    return datetime.fromisoformat(json.loads(accepted[-1].bytes)["data"]["until"]) if accepted else None


def list_checkers(tx: Transaction, decision: Decision) -> tuple[str, ...]:
    """Return the officers who can confirm a decision after a restore: those with no bar or unruled interest in it."""
    body, interests = get_body(tx, decision), list_interests(tx, decision.matter)
    chairs, secretariat = in_charge(tx, body.id, tx.terms(body.terms))
    officers = (person for person in sorted(chairs | secretariat) if check_may_accept(tx, body, person) is None)
    return tuple(
        person for person in officers if not (has_conflict(interests, person) or is_kept_out(tx, decision, person))
    )


def was_restored_since(tx: Transaction, body: str, moment: datetime) -> bool:
    """If so, a message from that moment may have been sent, although the backup has it as held."""
    return tx.has_event_since(body, RESTORED, moment)
