"""A backup was put in the place of a newer record: a body goes on only once an officer has accepted what is lost."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.common.messages import notify_about_body
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.places import in_charge, roles_in
from storage.facts import Act
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.rules.facts.findings import Refusal
    from storage.facts import Body
    from storage.transaction import Transaction

RESTORED = "slack:record:restored"


@dataclass(frozen=True, slots=True, kw_only=True)
class Freeze:
    """`missing`: how many entries of the body's log came after the backup; None: nobody knows."""

    act: Act
    body: str
    missing: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class AcceptLoss:
    act: Act
    body: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class LossAccepted:
    body: str


def freeze(tx: Transaction, command: Freeze) -> datetime | None:
    """From now on nothing is entered for the body. Those in charge are asked; since when acts are missing."""
    body = tx.body(command.body)
    if body is None:
        return None
    since = tx.freeze(body.id)
    _tell(tx, body, since, {"missing": command.missing or 0})
    return since


def accept_loss(tx: Transaction, command: AcceptLoss) -> LossAccepted | Refusal:
    """Go on with the record as it is. Who said so stands in it, where the lost part would begin."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (bar := check_role("erasure", roles_in(tx, body.id, terms, command.act.person), terms)) is not None:
        return refuse_in(tx, "erasure", bar, body=body.id)
    since = tx.thaw(body.id)
    if since is not None:
        tx.log(body.id, RESTORED, {"until": since.isoformat()})
        _tell(tx, body, since, {"by": command.act.person})
    return LossAccepted(body=body.id)


def _tell(tx: Transaction, body: Body, since: datetime, more: Mapping[str, object]) -> None:
    """Whoever may take the chair, and the secretariat: one message each, which is drawn anew."""
    chairs, secretariat = in_charge(tx, body.id, tx.terms(body.terms))
    data = {"body": body.id, "body_name": body.name, "since": since.isoformat(), **more}
    for person in sorted(chairs | secretariat):
        notify_about_body(tx, "record-restored", body, person, since.isoformat(), data=data, anew=True)
