"""Checkpoints of a body's audit log: its size, its Merkle root and a four-word verification code."""

import hashlib
from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, insert, literal_column, select

from storage import tables as t
from storage.database.connection import Upsert
from storage.facts import Checkpoint
from storage.facts.acts import AuditEvent
from storage.facts.base import table_of
from storage.proof.phrases import phrase
from storage.queries.log import AuditLogQueries

_c, _e = table_of(Checkpoint).c, table_of(AuditEvent).c
_of_body = Checkpoint.select().where(_c.body == bindparam("body"))
_SELECT_LATEST = _of_body.order_by(_c.size.desc()).limit(literal_column("1"))
_SELECT_BY_DECISION = Checkpoint.select().where(_c.closes == bindparam("closes")).order_by(_c.size)
_SELECT_FIRST_AFTER = _of_body.where(_c.at >= bindparam("after")).order_by(_c.size).limit(literal_column("1"))
_witnesses = table_of(t.Witnesses)
_SELECT_WITNESS = select(_witnesses.c.at).where(
    *(_witnesses.c[name] == bindparam(name) for name in ("team", "body", "size", "person"))
)
_INSERT_WITNESS = insert(_witnesses).values({c.name: bindparam(c.name) for c in _witnesses.c}).inline()
_SELECT_LEAVES = (
    select(_e.leaf)
    .where(_e.team == bindparam("team"), _e.origin == bindparam("origin"))
    .where(_e.seq >= bindparam("start"), _e.seq < bindparam("end"))
    .order_by(_e.seq)
)
_INSERT_CHECKPOINT = Upsert(
    lambda insert: (
        insert(table_of(Checkpoint))
        .values({name: bindparam(name) for name in Checkpoint.field_names})
        .inline()
        .on_conflict_do_nothing(index_elements=["team", "body", "size"])
    )
)


def grown(peaks: Sequence[bytes], size: int, leaves: Iterable[bytes]) -> list[bytes]:
    """Add leaf hashes to a Merkle tree of `size` leaves, and return its new peaks.

    The peaks are the roots of the tree's complete subtrees, largest first.
    """
    stack = list(peaks)
    for leaf in leaves:
        stack.append(leaf)
        size += 1
        for _ in range((size & -size).bit_length() - 1):
            right = stack.pop()
            stack.append(hashlib.sha256(b"\x01" + stack.pop() + right).digest())
    return stack


def root_of(peaks: Sequence[bytes]) -> bytes:
    """Return the RFC 6962 root of the tree with these peaks. With no peaks, it is the SHA-256 of no bytes."""
    if not peaks:
        return hashlib.sha256(b"").digest()
    *left, root = peaks
    for peak in reversed(left):
        root = hashlib.sha256(b"\x01" + peak + root).digest()
    return root


class CheckpointQueries(AuditLogQueries):
    """Transaction methods for checkpoints of the audit logs."""

    def __init__(self, *given: Any, **named: Any) -> None:
        super().__init__(*given, **named)
        self._to_check: dict[str, str | None] = {}

    def checkpoint(self, body: str, closes: str | None = None) -> None:
        """Request a checkpoint of a body's log at the end of this service call, so that it covers the call's events.

        `closes` is the decision whose closing it marks. Only events since the last checkpoint are read, and no
        checkpoint is taken if there are none.
        """
        self._to_check[body] = closes or self._to_check.get(body)

    def latest_checkpoint(self, body: str) -> Checkpoint | None:
        return self._one(Checkpoint, _SELECT_LATEST, body=body)

    def checkpoint_closing(self, decision: str) -> Checkpoint | None:
        """Return the checkpoint taken when a decision closed, or None if it closed before checkpoints existed."""
        return self._one(Checkpoint, _SELECT_BY_DECISION, closes=decision)

    def checkpoint_after(self, body: str, at: datetime) -> Checkpoint | None:
        """Return a body's first checkpoint that was taken at or after `at`."""
        return self._one(Checkpoint, _SELECT_FIRST_AFTER, body=body, after=at)

    def witnessed(self, taken: Checkpoint, person: str) -> bool:
        """Return whether a person has confirmed that they noted a checkpoint's verification code."""
        return (
            self._link.row(_SELECT_WITNESS, team=self.team, body=taken.body, size=taken.size, person=person) is not None
        )

    def add_witness(self, taken: Checkpoint, person: str, at: datetime) -> None:
        self._link.change(_INSERT_WITNESS, team=self.team, body=taken.body, size=taken.size, person=person, at=at)

    def _write_log(self) -> None:
        super()._write_log()
        for body in sorted(self._to_check):
            self._take_checkpoint(body, self._to_check[body])
        self._to_check.clear()

    def _take_checkpoint(self, body: str, closes: str | None) -> None:
        size, _ = self.audit_head(body)
        last = self.latest_checkpoint(body)
        before = last.size if last else 0
        if size <= before:
            return
        origin = self.origin(body)
        rows = self._link.rows(_SELECT_LEAVES, team=self.team, origin=origin, start=before, end=size)
        old_peaks = [bytes.fromhex(peak) for peak in last.peaks.split()] if last else []
        peaks = grown(old_peaks, before, (bytes.fromhex(leaf) for (leaf,) in rows))
        root = root_of(peaks)
        values = {"team": self.team, "body": body, "size": size, "root": root.hex(), "closes": closes}
        values |= {"peaks": " ".join(peak.hex() for peak in peaks), "words": phrase(origin, size, root)}
        self._link.change(_INSERT_CHECKPOINT, **values, at=self._asked or self.now())
