"""Queries that keep held messages from their senders while the entry that they report is changed."""

from collections.abc import Mapping
from datetime import datetime
from typing import NamedTuple

from sqlalchemy import bindparam, delete, select

from storage.database.batch_reads import among, listed
from storage.queries.outbox import TABLE
from storage.queries.scope import TransactionScope

_c = TABLE.c
_messages = (
    select(_c.key, _c.kind, _c.to, _c.data, _c.ready_at, _c.taken).where(_c.team == bindparam("team")).order_by(_c.key)
)
_SELECT = {
    (subject, locks): ((_messages.with_for_update() if locks else _messages).where(_c[subject] == bindparam("by")))
    for subject in ("decision", "meeting")
    for locks in (False, True)
}
_DISCARD = delete(TABLE).where(
    _c.team == bindparam("by_team"), _c.decision == bindparam("by_decision"), _c.taken == 0, ~among(_c.kind, "kept")
)


class LockedMessage(NamedTuple):
    key: str
    kind: str
    to: str
    data: Mapping[str, object]
    ready_at: datetime
    is_held: bool
    """It is not yet due, and no sender has ever claimed it."""


class UnsentQueries(TransactionScope):
    def lock_messages(self, *, decision: str = "", meeting: str = "") -> list[LockedMessage]:
        """Return the messages about a decision or meeting. No sender can claim them until this change commits."""
        statement = _SELECT["decision" if decision else "meeting", self._writing and self._link.locks_rows]
        rows = self._link.rows(statement, team=self.team, by=decision or meeting)
        now = self.now()
        return [
            LockedMessage(key, kind, to, data, due, not taken and due > now) for key, kind, to, data, due, taken in rows
        ]

    def discard_unclaimed_messages(self, decision: str, *, kept_kinds: tuple[str, ...] = ()) -> None:
        self._link.change(_DISCARD, by_team=self.team, by_decision=decision, kept=listed(kept_kinds))
