"""Record when a notice or request was delivered, and for how long its reader has since been unable to answer it."""

from datetime import datetime, timedelta
from typing import NamedTuple

from sqlalchemy import bindparam, func, select, update

from storage import tables as t
from storage.database.connection import DbConnection
from storage.facts import Decision, OutboxMessage, PersonKind
from storage.message_keys import is_key_of
from storage.message_kinds import list_kinds
from storage.message_traits import Request
from storage.queries.scope import TransactionScope

CARD, SIGNATURE_REQUEST = "card", "signature-request"
REQUEST_KINDS = frozenset({*list_kinds(Request.PUTS_PROPOSAL), SIGNATURE_REQUEST})
"""The kinds of message whose reader's silence can decide something."""

_outbox, _people = map(t.table_of, (t.Outbox, t.People))
_has_key = (_outbox.c.team == bindparam("by_team"), _outbox.c.key == bindparam("by_key"))
_RECORD_DELIVERY = (
    update(_outbox).where(*_has_key, _outbox.c.delivered_at.is_(None)).values(delivered_at=bindparam("now"))
)
_RECORD_ASKING = update(_outbox).where(*_has_key, _outbox.c.asked_at.is_(None)).values(asked_at=bindparam("now"))
_SELECT_DELIVERED = select(_outbox.c.delivered_at).where(*_has_key)
_SELECT_OF_DECISION = (
    select(*_outbox.c["key", "kind", "to", "asked_at", "downtime_seconds"], _people.c.kind)
    .select_from(_outbox)
    .outerjoin(_people, (_people.c.team == _outbox.c.team) & (_people.c.id == _outbox.c.to))
    .where(_outbox.c.team == bindparam("by_team"), _outbox.c.decision == bindparam("by_decision"))
    .where(_outbox.c.asked_at.is_not(None))
)
_ADD_DOWNTIME = (
    update(_outbox)
    .where(*_has_key)
    .values(downtime_seconds=func.coalesce(_outbox.c.downtime_seconds, bindparam("none")) + bindparam("seconds"))
)


class Delivery(NamedTuple):
    """A request that was delivered `at`. `downtime` is how long since then it could not be answered."""

    key: str
    kind: str
    to: str
    at: datetime
    downtime: timedelta
    is_emailed: bool


class DeliveryQueries(TransactionScope):
    def delivered_at(self, key: str) -> datetime | None:
        """Return when the notice with this outbox key was first delivered, or None if it has not been."""
        row = self._link.row(_SELECT_DELIVERED, by_team=self.team, by_key=key)
        return None if row is None else row[0]

    def deliveries(self, decision: str) -> list[Delivery]:
        """Return the requests about a decision that have been delivered."""
        return list_deliveries(self._link, self.team, decision)


def is_timed_delivery(message: OutboxMessage, sent_ts: str) -> bool:
    """Return whether marking a message as sent starts its reader's time to respond.

    That is also so of a request that was left out, because the reader has it in another message or in their digest.
    """
    if message.kind == "publication-notice":
        return bool(sent_ts)
    return message.kind in REQUEST_KINDS and not message.sent_ts


def record_delivery(link: DbConnection, team: str, key: str, now: datetime) -> None:
    """Record when a message first reached its recipient. Later edits of the message do not change that time."""
    is_request = any(is_key_of(key, kind) for kind in REQUEST_KINDS)
    link.change(_RECORD_ASKING if is_request else _RECORD_DELIVERY, by_team=team, by_key=key, now=now)


def list_deliveries(link: DbConnection, team: str, decision: str) -> list[Delivery]:
    rows = link.rows(_SELECT_OF_DECISION, by_team=team, by_decision=decision)
    return [
        Delivery(key, kind, to, at, timedelta(seconds=seconds or 0), person_kind == PersonKind.OUTSIDE)
        for key, kind, to, at, seconds, person_kind in rows
        if kind in REQUEST_KINDS
    ]


def add_downtime(
    link: DbConnection, decision: Decision, *, slack_from: datetime, web_from: datetime, until: datetime
) -> None:
    """Add to each of a decision's requests the part of an outage that came after its delivery."""
    for delivery in list_deliveries(link, decision.team, decision.id):
        down_from = web_from if delivery.is_emailed else slack_from
        start = max(down_from, delivery.at, decision.votes_from or decision.opened_at)
        if start < until:
            seconds = round((until - start).total_seconds())
            link.change(_ADD_DOWNTIME, by_team=decision.team, by_key=delivery.key, none=0, seconds=seconds)
