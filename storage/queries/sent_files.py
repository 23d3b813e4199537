"""Queries for the outbox messages that deliver files, so that the copies in Slack can be recalled."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import bindparam, case, literal_column, or_, select, update

from storage.queries.outbox import PENDING, TABLE
from storage.queries.scope import TransactionScope

IS_FILE: Any = TABLE.c.kind == literal_column("'file'")
_o = TABLE.c
_is_pending: Any = _o.state == PENDING
_SELECT = (
    select(_o.key, _o.to, _o.data, _o.ready_at, _o.sent_channel, _o.sent_ts, _o.state)
    .where(_o.team == bindparam("by_team"), _o.body == bindparam("by_body"), IS_FILE)
    .where(or_(~_is_pending, _o.taken > literal_column("0")))
    .order_by(_o.number)
    .with_for_update()
)
_DETACH = (
    update(TABLE)
    .where(_o.team == bindparam("by_team"), _o.key == bindparam("by_key"))
    .values(
        data=bindparam("data"),
        sent_channel="",
        sent_ts="",
        taken=case((_is_pending, _o.taken + literal_column("1")), else_=_o.taken),
    )
)


class FileMessage(NamedTuple):
    """A message that delivered files, or may be doing so now if it `is_pending`."""

    key: str
    to: str
    data: Mapping[str, Any]
    ready_at: datetime
    sent_channel: str
    sent_ts: str
    is_pending: bool


class SentFileQueries(TransactionScope):
    def lock_file_messages(self, body: str) -> list[FileMessage]:
        """Return a body's file messages that a sender has ever claimed. None can save progress until the commit."""
        rows = self._link.rows(_SELECT, by_team=self.team, by_body=body)
        return [FileMessage._make((*row[:-1], row[-1] == "pending")) for row in rows]

    def detach_file_message(self, key: str, data: Mapping[str, object]) -> None:
        """Replace a message's data, and forget its place in Slack. A sender that is working on it loses its lease."""
        self._link.change(_DETACH, by_team=self.team, by_key=key, data=data)
