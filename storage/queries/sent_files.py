"""Queries for the outbox messages that deliver files, so that the copies in Slack can be recalled."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import bindparam, case, literal_column, or_, select, update

from storage.queries.outbox import PENDING, TABLE, StatusMessage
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
_SELECT_ONE = _SELECT.where(_o.key == bindparam("by_key"))
_SELECT_EXPIRIES = select(_o.key, _o.to, _o.data).where(
    _is_pending,
    _o.team == bindparam("by_team"),
    _o.body == bindparam("by_body"),
    _o.kind == literal_column("'file-expiry'"),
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


def _read_file_message(row: Sequence[Any]) -> FileMessage:
    return FileMessage._make((*row[:-1], row[-1] == "pending"))


class SentFileQueries(TransactionScope):
    def lock_file_messages(self, body: str) -> list[FileMessage]:
        """Return a body's file messages that a sender has ever claimed. None can save progress until the commit."""
        rows = self._link.rows(_SELECT, by_team=self.team, by_body=body)
        return list(map(_read_file_message, rows))

    def lock_file_message(self, body: str, key: str) -> FileMessage | None:
        row = self._link.row(_SELECT_ONE, by_team=self.team, by_body=body, by_key=key)
        return None if row is None else _read_file_message(row)

    def file_expiries(self, body: str) -> list[StatusMessage]:
        """Return the waiting expiry of each of a body's confidential files that is still in Slack."""
        return [StatusMessage(*row) for row in self._link.rows(_SELECT_EXPIRIES, by_team=self.team, by_body=body)]

    def detach_file_message(self, key: str, data: Mapping[str, object]) -> None:
        """Replace a message's data, and forget its place in Slack. A sender that is working on it loses its lease."""
        self._link.change(_DETACH, by_team=self.team, by_key=key, data=data)
