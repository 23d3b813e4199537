"""Checkpoints of a body's log: how long it was, its root, and the four words that people can note of it."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, insert, literal_column, select

from storage import tables as t
from storage.database.connection import Prepared
from storage.facts import Checkpoint
from storage.proof.phrases import phrase
from storage.queries.log import EVENTS, AuditLogQueries
from storage.queries.row_mapper import RowMapper

CHECKPOINTS = RowMapper(Checkpoint, t.Checkpoints, by="size")
_c, _e = CHECKPOINTS.table.c, EVENTS.table.c
_of_body = CHECKPOINTS.select().where(_c.body == bindparam("body"))
_ALL = Prepared(_of_body.order_by(_c.size))
_LATEST = Prepared(_of_body.order_by(_c.size.desc()).limit(literal_column("1")))
_SEALING = Prepared(CHECKPOINTS.select().where(_c.closes == bindparam("closes")).order_by(_c.size))
_AFTER = Prepared(_of_body.where(_c.at >= bindparam("after")).order_by(_c.size).limit(literal_column("1")))
_witnesses = t.table_of(t.Witnesses)
_WITNESSED = Prepared(
    select(_witnesses.c.at).where(
        *(_witnesses.c[name] == bindparam(name) for name in ("team", "body", "size", "person"))
    )
)
_WITNESS = Prepared(insert(_witnesses).values({c.name: bindparam(c.name) for c in _witnesses.c}).inline())
_LEAVES = Prepared(
    select(_e.leaf)
    .where(_e.team == bindparam("team"), _e.origin == bindparam("origin"))
    .where(_e.seq >= bindparam("start"), _e.seq < bindparam("end"))
    .order_by(_e.seq)
)
_ADD = Prepared(
    lambda insert: (
        insert(CHECKPOINTS.table)
        .values({name: bindparam(name) for name in CHECKPOINTS.names})
        .inline()
        .on_conflict_do_nothing(index_elements=["team", "body", "size"])
    )
)


def grown(peaks: Sequence[bytes], size: int, leaves: Iterable[bytes]) -> list[bytes]:
    """The whole subtrees of a log of this size, the largest first, once these leaves are added."""
    made = list(peaks)
    for leaf in leaves:
        made.append(leaf)
        size += 1
        for _ in range((size & -size).bit_length() - 1):
            right = made.pop()
            made.append(hashlib.sha256(b"\x01" + made.pop() + right).digest())
    return made


def root_of(peaks: Sequence[bytes]) -> bytes:
    """The RFC 6962 root of the log that these subtrees make; of none: SHA-256 of nothing."""
    if not peaks:
        return hashlib.sha256(b"").digest()
    *left, found = peaks
    for peak in reversed(left):
        found = hashlib.sha256(b"\x01" + peak + found).digest()
    return found


class CheckpointQueries(AuditLogQueries):
    """The part of a transaction that takes checkpoints of the logs."""

    def __init__(self, *given: Any, **named: Any) -> None:
        super().__init__(*given, **named)
        self._to_check: dict[str, str | None] = {}

    def checkpoint(self, body: str, closes: str | None = None) -> None:
        """Take one of this body's log when the act ends, with all that the act enters; `closes`: for which decision.

        Only what came since the last one is read. Where nothing did, there is nothing to take.
        """
        self._to_check[body] = closes or self._to_check.get(body)

    def latest_checkpoint(self, body: str) -> Checkpoint | None:
        return self._one(CHECKPOINTS, _LATEST, body=body)

    def checkpoints(self, body: str) -> tuple[Checkpoint, ...]:
        """All of a body's, the shortest log first."""
        return self._all(CHECKPOINTS, _ALL, body=body)

    def checkpoint_closing(self, decision: str) -> Checkpoint | None:
        """The one that was taken when this decision was closed; None: it was closed before there were any."""
        return self._one(CHECKPOINTS, _SEALING, closes=decision)

    def checkpoint_after(self, body: str, at: datetime) -> Checkpoint | None:
        """The first that was taken of a body's log at that moment or later."""
        return self._one(CHECKPOINTS, _AFTER, body=body, after=at)

    def witnessed(self, taken: Checkpoint, person: str) -> bool:
        """Whether somebody has written down the words of a checkpoint."""
        return self._link.row(_WITNESSED, team=self.team, body=taken.body, size=taken.size, person=person) is not None

    def add_witness(self, taken: Checkpoint, person: str, at: datetime) -> None:
        self._link.change(_WITNESS, team=self.team, body=taken.body, size=taken.size, person=person, at=at)

    def _write_log(self) -> None:
        super()._write_log()
        for body in sorted(self._to_check):
            self._take(body, self._to_check[body])
        self._to_check.clear()

    def _take(self, body: str, closes: str | None) -> None:
        size, _ = self.audit_head(body)
        last = self.latest_checkpoint(body)
        before = last.size if last else 0
        if size <= before:
            return
        origin = self.origin(body)
        rows = self._link.rows(_LEAVES, team=self.team, origin=origin, start=before, end=size)
        known = [bytes.fromhex(one) for one in last.peaks.split()] if last else []
        peaks = grown(known, before, (bytes.fromhex(leaf) for (leaf,) in rows))
        root = root_of(peaks)
        taken = {"team": self.team, "body": body, "size": size, "root": root.hex(), "closes": closes}
        taken |= {"peaks": " ".join(one.hex() for one in peaks), "words": phrase(origin, size, root)}
        self._link.change(_ADD, **taken, at=self._asked or self.now())
