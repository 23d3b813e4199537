"""The audit log: a hash chain per body, with one event per change, written in the same transaction as the change."""

import hashlib
import secrets
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from functools import cache
from importlib.metadata import version
from typing import Any

from sqlalchemy import bindparam, func, insert, or_, select, text, update

from storage import tables as t
from storage.canonical import encode, moment, plain
from storage.database.connection import DbConnection, Upsert
from storage.database.failures import FrozenError
from storage.facts import AuditEvent
from storage.facts.acts import STORES_MINUTES
from storage.facts.base import table_of
from storage.queries.audit import VERSION, genesis, leaf_hash
from storage.queries.fingerprints import RowTracker
from storage.queries.outcomes import OutcomeQueries

REFUSED = ":refused"
"""The suffix of event types that record a refusal."""
ROWS_WRITTEN = "system:rows:written"
"""The event in the workspace's log that carries the fingerprints of a transaction that logs nothing else."""
_PASSES_HOLD = (
    ":record:erased",
    ":record:paper-erased",
    ":calendar-address:stopped",
    ":disclosure:withheld",
    ":agenda:item-confidential",
    ":decision:made-confidential",
    ":address:changed",
    ":message:undelivered",
    ":person:unreachable",
    ":channel:trouble",
    ":restore:done",
    ":restore:protection-kept",
)
"""The endings of event types that a frozen log still takes: protecting someone, or reporting a failed delivery."""
_events, _heads, _texts, _instance = map(table_of, (t.Events, t.Heads, t.Texts, t.Instance))

_of_log = (_heads.c.team == bindparam("team"), _heads.c.origin == bindparam("origin"))
_READ_HEAD = select(_heads.c.size, _heads.c.leaf).where(*_of_log)
_LOCK_HEAD = select(_heads.c.size, _heads.c.leaf, _heads.c.at, _heads.c.lost_since).where(*_of_log).with_for_update()
_READ_LOST_SINCE = select(_heads.c.lost_since).where(*_of_log)
_FREEZE = (
    update(_heads)
    .where(_heads.c.team == bindparam("by_team"), _heads.c.origin == bindparam("by_origin"))
    .values(lost_since=bindparam("since"))
)
_CREATE_HEAD = Upsert(
    lambda insert: (
        insert(_heads)
        .values({name: bindparam(name) for name in ("team", "origin", "body", "size", "leaf", "at")})
        .inline()
        .on_conflict_do_nothing(index_elements=["team", "origin"])
    )
)
_ADVANCE_HEAD = (
    update(_heads)
    .where(_heads.c.team == bindparam("by_team"), _heads.c.origin == bindparam("by_origin"))
    .values(size=bindparam("size"), leaf=bindparam("leaf"), at=bindparam("at"))
)
_APPEND = insert(_events).values({c.name: bindparam(c.name) for c in _events.c}).inline()
PAGE_SIZE = 1_000
"""Events or texts per query, so that a log of any length is read in constant memory."""
_SELECT_EVENTS = (
    AuditEvent.select()
    .where(_events.c.origin == bindparam("origin"), _events.c.seq > bindparam("after"))
    .order_by(_events.c.seq)
    .limit(bindparam("most"))
)
_SELECT_BY_TYPE = (
    AuditEvent.select()
    .where(_events.c.origin == bindparam("origin"), _events.c.type == bindparam("type"))
    .order_by(_events.c.seq)
)
_SELECT_LAST_OR_EARLIER = (
    select(_events.c.at)
    .where(_events.c.team == bindparam("team"), _events.c.origin == bindparam("origin"))
    .where(or_(_events.c.type == bindparam("type"), _events.c.at < bindparam("since")))
    .order_by(_events.c.seq.desc())
    .limit(1)
)
_LAST_EARLIER = (
    select(_events.c.seq)
    .where(_events.c.team == bindparam("team"), _events.c.origin == bindparam("origin"))
    .where(_events.c.at < bindparam("since"))
    .order_by(_events.c.seq.desc())
    .limit(1)
    .correlate(None)
    .scalar_subquery()
)
_SELECT_BY_TYPE_SINCE = (
    AuditEvent.select()
    .where(_events.c.team == bindparam("team"), _events.c.origin == bindparam("origin"))
    .where(_events.c.seq > func.coalesce(_LAST_EARLIER, -1), _events.c.type == bindparam("type"))
    .order_by(_events.c.seq)
)
_SELECT_STORED_MINUTES = (
    AuditEvent.select().where(_events.c.origin == bindparam("origin"), text(STORES_MINUTES)).order_by(_events.c.seq)
)
_SELECT_SALTED_TEXT = select(_texts.c.salt, _texts.c.words).where(
    _texts.c.team == bindparam("team"), _texts.c.commitment == bindparam("commitment")
)
_COMMIT_TEXT = insert(_texts).values({c.name: bindparam(c.name) for c in _texts.c})
_SELECT_TEXT = select(_texts.c.words).where(
    _texts.c.team == bindparam("team"), _texts.c.commitment == bindparam("commitment")
)
_SELECT_TEXTS = (
    select(_texts.c.commitment, _texts.c.salt, _texts.c.words)
    .where(_texts.c.team == bindparam("team"), _texts.c.commitment > bindparam("after"))
    .order_by(_texts.c.commitment)
    .limit(PAGE_SIZE)
)
_SELECT_INSTALLATION = select(_instance.c.uuid)


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingEvent:
    """An event that a transaction has logged, and will append when it finishes."""

    body: str
    type: str
    data: Mapping[str, Any]
    decision: str | None
    terms: str
    extra: dict[str, Any] = field(default_factory=dict)
    """Fields beside `data`: the transaction's row fingerprints (`rows`) and the texts that it erased (`erased`)."""


def _commitment(salt: bytes, words: str) -> str:
    return hashlib.sha256(salt + words.encode()).hexdigest()


@cache
def _app_version() -> str:
    return version("quorate")


def installation(link: DbConnection) -> str:
    """Return this database's UUID, which prefixes the names of its logs."""
    if "installation" not in link.known:
        row = link.row(_SELECT_INSTALLATION)
        if row is None:
            raise LookupError("the database has no instance row: migrate it")
        link.known["installation"] = row[0]
    return str(link.known["installation"])


def _get_origin(link: DbConnection, team: str, body: str) -> str:
    return f"{installation(link)}/{body or team}"


def lock_head(link: DbConnection, team: str, body: str) -> None:
    """Lock the head of a body's log. Only its holder may wait for one of the body's messages while holding another."""
    if link.locks_rows:
        link.row(_LOCK_HEAD, team=team, origin=_get_origin(link, team, body))


class AuditLogQueries(OutcomeQueries):
    def __init__(self, *given: Any, **named: Any) -> None:
        super().__init__(*given, **named)
        self._entries: list[PendingEvent] = []
        self._erased: set[str] | None = None
        self._tracker = RowTracker(self._link, self.team)
        if self._writing:
            self._link.tracker = self._tracker

    def log(self, body: str, type: str, data: Mapping[str, Any], decision: str | None = None) -> None:  # noqa: A002 - the event's field name
        """Add a `source:subject:action` event to a body's log, or to the workspace's log if `body` is "".

        Events are appended at the very end of the transaction, so that the log's head is locked only briefly.

        `data` may hold IDs, enum values and integers. Free text must be replaced by a commitment (see `text`). A float
        or other unsupported value raises TypeError. Any `seat` and `capacity` are also recorded as the actor's.

        An event about an ended decision marks it as unsettled. Refusals do not: they change nothing, and many can
        arrive at once, so they must not queue for the decision's lock.
        """
        if not self._writing:
            raise TypeError("a reading act writes no log")
        payload = dict(data) if decision is None else {"decision": decision, **data}
        terms = self._terms_at(body, decision)
        if decision in self._ended and not type.endswith(REFUSED):
            self._ended.discard(decision)  # once per transaction
            self.unsettle(decision)
        self._entries.append(PendingEvent(body=body, type=type, data=plain(payload), decision=decision, terms=terms))

    def text(self, words: str) -> str:
        """Store free text outside the log, and return the salted hash (commitment) to log in its place, in hex."""
        salt = secrets.token_bytes(16)
        commitment = _commitment(salt, words)
        self._link.change(_COMMIT_TEXT, team=self.team, commitment=commitment, salt=salt.hex(), words=words)
        return commitment

    def text_of(self, commitment: str) -> str | None:
        """Return the text for a commitment, or None if it was erased."""
        row = self._link.row(_SELECT_TEXT, team=self.team, commitment=commitment)
        return None if row is None else str(row[0])

    def verified_text(self, commitment: str) -> str | None:
        """Return the text for a commitment, or None if it is missing or no longer matches."""
        row = self._link.row(_SELECT_SALTED_TEXT, team=self.team, commitment=commitment)
        try:
            return str(row[1]) if row is not None and _commitment(bytes.fromhex(row[0]), row[1]) == commitment else None
        except ValueError:  # The salt has been altered.
            return None

    def altered_texts(self) -> int:
        """Count the tenant's stored texts that no longer match their commitments. Erased texts are not counted."""
        altered, after = 0, ""
        while page := self._link.rows(_SELECT_TEXTS, team=self.team, after=after):
            altered += sum(_commitment(bytes.fromhex(salt), words) != commitment for commitment, salt, words in page)
            after = page[-1][0]
        return altered

    def origin(self, body: str) -> str:
        """Return the name of a body's log, `installation/body`. If `body` is "", return that of the workspace's log."""
        return _get_origin(self._link, self.team, body)

    def audit(self, body: str) -> Iterator[AuditEvent]:
        """Iterate over a body's log from the start. Events added in this transaction are not included."""
        after = -1
        while page := self.audit_page(body, after, PAGE_SIZE):
            yield from page
            after = page[-1].seq

    def audit_page(self, body: str, after: int, most: int) -> tuple[AuditEvent, ...]:
        """Return up to `most` events with sequence numbers greater than `after`."""
        return self._all(AuditEvent, _SELECT_EVENTS, origin=self.origin(body), after=after, most=most)

    def entries_of(self, body: str, type: str) -> tuple[AuditEvent, ...]:  # noqa: A002 - the event's field name
        """Return the body's events of one type, earliest first."""
        return self._all(AuditEvent, _SELECT_BY_TYPE, origin=self.origin(body), type=type)

    def entries_since(self, body: str, kind: str, since: datetime) -> tuple[AuditEvent, ...]:
        """Return the body's events of one type from `since` onwards, earliest first. Older events are not searched."""
        return self._all(AuditEvent, _SELECT_BY_TYPE_SINCE, origin=self.origin(body), type=kind, since=since)

    def pending_data(self, body: str, types: Collection[str]) -> list[Mapping[str, Any]]:
        """Return the data of the events of these types that this transaction has logged. `entries_of` lacks them."""
        return [entry.data for entry in self._entries if entry.body == body and entry.type in types]

    def has_event_since(self, body: str, kind: str, since: datetime) -> bool:
        """Return whether the body logged such an event at or after `since`. Older events are not searched."""
        row = self._link.row(_SELECT_LAST_OR_EARLIER, team=self.team, origin=self.origin(body), type=kind, since=since)
        return row is not None and row[0] >= since

    def stored_minutes_events(self, body: str) -> tuple[AuditEvent, ...]:
        """Return the events that stored the body's minutes, earliest first. Unlike `entries_of`, it has an index."""
        return self._all(AuditEvent, _SELECT_STORED_MINUTES, origin=self.origin(body))

    def audit_head(self, body: str) -> tuple[int, str]:
        """Return the number of events that the log should have, and the hash it should end with, in hex."""
        origin = self.origin(body)
        row = self._link.noted.get(("log", self.team, origin)) or self._link.row(
            _READ_HEAD, team=self.team, origin=origin
        )
        return (0, genesis(origin)) if row is None else (row[0], row[1])

    def freeze(self, body: str, since: datetime | None = None) -> datetime:
        """Block new events in a body's log. Returns the time after which events are missing: by default, its last."""
        head = self._link.row(_LOCK_HEAD, team=self.team, origin=self.origin(body))
        since = since or (self.now() if head is None else head[3] or head[2])
        self._link.change(_FREEZE, by_team=self.team, by_origin=self.origin(body), since=since)
        return since

    def frozen_since(self, body: str) -> datetime | None:
        """Return the time after which a frozen log's events are missing, or None if the log is not frozen."""
        row = self._link.row(_READ_LOST_SINCE, team=self.team, origin=self.origin(body))
        return None if row is None else row[0]

    def thaw(self, body: str) -> datetime | None:
        """Allow new events again.

        Returns the time after which events are missing, or None if the log was not frozen.
        """
        head = self._link.row(_LOCK_HEAD, team=self.team, origin=self.origin(body))
        self._link.change(_FREEZE, by_team=self.team, by_origin=self.origin(body), since=None)
        return None if head is None else head[3]

    def _write_log(self) -> None:
        self._attach_changes()
        by_body: dict[str, list[PendingEvent]] = {}
        for entry in self._entries:
            by_body.setdefault(entry.body, []).append(entry)
        passes_hold = any(entry.type.endswith(_PASSES_HOLD) for entry in self._entries)
        for body in sorted(by_body):
            self._append(body, by_body[body], passes_hold=passes_hold)
        self._entries.clear()

    def _attach_changes(self) -> None:
        """Add the row fingerprints to the transaction's last event, and the erased texts to its last in each log."""
        rows, erased, self._erased = self._tracker.finish(), self._erased, None
        if (rows or erased) and not self._entries:
            self.log("", ROWS_WRITTEN, {})
        if rows:
            # A body's log is preferred, because its verification codes then cover the fingerprints.
            last = next((entry for entry in reversed(self._entries) if entry.body), self._entries[-1])
            last.extra["rows"] = rows
        if erased is not None:
            for entry in {entry.body: entry for entry in self._entries}.values():
                entry.extra["erased"] = sorted(erased)

    def _append(self, body: str, entries: list[PendingEvent], *, passes_hold: bool) -> None:
        at = self._asked or self.now()
        origin = self.origin(body)
        place = ("log", self.team, origin)
        head = self._link.noted.get(place) or self._link.row(_LOCK_HEAD, team=self.team, origin=origin)
        if head is None:
            first = {"body": body or None, "size": 0, "leaf": genesis(origin), "at": at}
            self._link.change(_CREATE_HEAD, team=self.team, origin=origin, **first)
            head = self._link.row(_LOCK_HEAD, team=self.team, origin=origin)
        assert head is not None  # noqa: S101 - this or a concurrent transaction has just created it
        size, leaf, last_at, lost_since = head
        if lost_since is not None and not passes_hold:
            raise FrozenError(lost_since, body or "")
        at = max(at, last_at)
        for entry in entries:
            event = {"origin": origin, "seq": size, "prev": leaf, "type": entry.type, "at": at}
            document = self._build_event(entry, {**event, "at": moment(at)})
            if entry.extra or not size:
                # A first event always has `rows`, which shows that the log is not older than fingerprints.
                document = plain({**document, **({} if size else {"rows": {}}), **entry.extra})
            encoded = encode(document)
            size, leaf = size + 1, leaf_hash(encoded).hex()
            self._link.change(_APPEND, team=self.team, decision=entry.decision, leaf=leaf, bytes=encoded, **event)
        self._link.noted[place] = (size, leaf, at, lost_since)
        self._link.at_the_end(place, _ADVANCE_HEAD, by_team=self.team, by_origin=origin, size=size, leaf=leaf, at=at)

    def _build_event(self, entry: PendingEvent, event: dict[str, Any]) -> dict[str, Any]:
        """Build the event document. The keys must stay in sorted order, because `encode` does not sort them."""
        act = self.act
        return {
            "actor": {
                "capacity": entry.data.get("capacity") or "",
                "seat": entry.data.get("seat") or "",
                "team": act.team,
                "user": act.person,
            },
            "app_version": _app_version(),
            "at": event["at"],
            "data": entry.data,
            "origin": event["origin"],
            "prev": event["prev"],
            "seq": event["seq"],
            "terms_sha256": entry.terms,
            "type": event["type"],
            "v": VERSION,
            "via": {
                "action_ts": act.action_ts,
                **({"browser": act.browser, "door": "web"} if act.browser else {}),
                "idem_key": act.request,
                "kind": act.via,
                "payload_sha256": act.payload_sha,
            },
        }
