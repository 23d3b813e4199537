"""The transactional outbox: messages are written in the same transaction as the change that they report.

A row's state is `pending`, `sent` or `buried` (a dead letter). Releases up to 0.5.0 left an interrupted reminder as
`taken`, which is a dead letter too. `claiming` leases rows to senders. The functions here that need a lease return
False if another sender has claimed the row since.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import Table, and_, bindparam, case, delete, literal_column, or_, select, text, update

from storage import tables as t
from storage.database.batch_reads import among, listed
from storage.database.connection import DbConnection, Upsert
from storage.facts import OutboxMessage
from storage.facts.acts import ASKING, UNKNOWN, WITHHELD, Redraw, Turn

TABLE: Table = t.table_of(t.Outbox)
_INSERT_COLUMNS = ("team", "id", "key", "kind", "body", "to", "decision", "meeting", "data", "reminder", "ready_at")
PENDING: Any = literal_column("'pending'")
"""A literal, not a bind parameter, because the partial index on pending rows is only used if the SQL matches it."""
_ZERO: Any = literal_column("0")
_EMPTY: Any = literal_column("''")
_has_no_content_hash = TABLE.c.sent_hash.in_([_EMPTY, literal_column(f"'{WITHHELD}'")])
FORGOTTEN_HASH = case((_has_no_content_hash, TABLE.c.sent_hash), else_=literal_column(f"'{UNKNOWN}'"))
"""The `sent_hash` that makes the next edit be sent, even if it seems to change nothing."""
_MAKES_WAY: Any = literal_column("'makes way'")
_ready_after_change = case(
    (and_(TABLE.c.why == _MAKES_WAY, TABLE.c.leased_until < TABLE.c.ready_at), TABLE.c.leased_until),
    else_=TABLE.c.ready_at,
)
"""Brings a delayed edit forward to the end of its last lease, because the change may have made it urgent."""
_INITIAL_STATE = {"state": PENDING, "attempts": _ZERO, "taken": _ZERO, "version": _ZERO, "why": _EMPTY}
_INITIAL_VALUES = {**_INITIAL_STATE, "sent_channel": _EMPTY, "sent_ts": _EMPTY}
IS_UNCLAIMED = and_(TABLE.c.state == PENDING, TABLE.c.tried_at.is_(None), TABLE.c.why == _EMPTY)
"""The message is waiting for its first attempt since it last changed, so it has yet to be rendered."""
_NOWHERE = ("", "")
_PLACED_COLUMNS = (*_INSERT_COLUMNS, "sent_channel", "sent_ts")


def _bind(name: str, row: int) -> Any:
    return bindparam(f"{name}_{row}", type_=TABLE.c[name].type)


def _insert(insert: Any) -> Any:
    return insert(TABLE).values({name: bindparam(name) for name in _INSERT_COLUMNS} | _INITIAL_VALUES).inline()


def _refresh(insert: Any) -> Any:
    row = _insert(insert)
    waiting = TABLE.c.state == PENDING
    has_queued_edit = and_(IS_UNCLAIMED, TABLE.c.sent_ts != _EMPTY, TABLE.c.redraw == _ZERO)
    is_different = or_(TABLE.c.to != row.excluded.to, TABLE.c.data.is_distinct_from(row.excluded.data))
    return row.on_conflict_do_update(
        index_elements=["team", "key"],
        where=or_(is_different, ~has_queued_edit),  # PostgreSQL locks the row in any case.
        set_={
            "state": PENDING,
            "version": TABLE.c.version + 1,
            "data": row.excluded.data,
            "to": row.excluded.to,
            "sent_channel": case((TABLE.c.to == row.excluded.to, TABLE.c.sent_channel), else_=""),
            "sent_ts": case((TABLE.c.to == row.excluded.to, TABLE.c.sent_ts), else_=""),
            "ready_at": case(
                (and_(waiting, TABLE.c.redraw == _ZERO), _ready_after_change), else_=row.excluded.ready_at
            ),
            "redraw": _ZERO,
            "attempts": case((waiting, TABLE.c.attempts), else_=0),
            "tried_at": case((waiting, TABLE.c.tried_at), else_=None),
            "why": "",
        },
    )


_POST = Upsert(lambda insert: _insert(insert).on_conflict_do_nothing(index_elements=["team", "key"]))
_POST_AT = Upsert(
    lambda insert: (
        _insert(insert)
        .values(sent_channel=bindparam("sent_channel"), sent_ts=bindparam("sent_ts"))
        .on_conflict_do_nothing(index_elements=["team", "key"])
    )
)
_POST_TWO = Upsert(
    lambda insert: (
        insert(TABLE)
        .values([{name: _bind(name, row) for name in _PLACED_COLUMNS} | _INITIAL_STATE for row in range(2)])
        .on_conflict_do_nothing(index_elements=["team", "key"])
    )
)
_SHARE = Upsert(_refresh)

_now = bindparam("now", type_=TABLE.c.ready_at.type)
_holds_lease = (
    TABLE.c.team == bindparam("by_team"),
    TABLE.c.key == bindparam("by_key"),
    TABLE.c.taken == bindparam("by_taken"),
    TABLE.c.leased_until.is_not(None),
)
_same_recipient: Any = TABLE.c.to == bindparam("by_to", type_=TABLE.c.to.type)
"""A refresh may have moved the message to another channel while it was being sent to the old one."""
_forgotten_meanwhile = and_(
    TABLE.c.version != bindparam("by_version", type_=TABLE.c.version.type),
    TABLE.c.sent_hash == literal_column(f"'{UNKNOWN}'"),
    bindparam("sent_hash", type_=TABLE.c.sent_hash.type) != literal_column(f"'{WITHHELD}'"),
)
"""The message may have been deleted in Slack while it was being sent, so the next edit must still be sent."""
_is_unchanged = TABLE.c.version == bindparam("by_version", type_=TABLE.c.version.type)
_ORDINARY: Any = literal_column(str(Turn.ORDINARY.value))
_MARK_SENT = (
    update(TABLE)
    .where(*_holds_lease)
    .values(
        sent_channel=case((_same_recipient, bindparam("sent_channel")), else_=""),
        sent_ts=case((_same_recipient, bindparam("sent_ts")), else_=""),
        sent_hash=case(
            (_forgotten_meanwhile, TABLE.c.sent_hash), else_=bindparam("sent_hash", type_=TABLE.c.sent_hash.type)
        ),
        leased_until=bindparam("rest_until"),
        attempts=0,
        tried_at=None,
        why="",
        state=case((_is_unchanged, "sent"), else_="pending"),
        turn=case((_is_unchanged, _ORDINARY), else_=TABLE.c.turn),
    )
)
_POST_AFRESH = (
    update(TABLE)
    .where(*_holds_lease)
    .values(
        sent_channel="", sent_ts="", sent_hash="", redraw=_ZERO, leased_until=None, attempts=0, tried_at=None, why=""
    )
)
_POSTPONE = (
    update(TABLE)
    .where(*_holds_lease)
    .values(ready_at=bindparam("until"), leased_until=bindparam("rest_until"), why=bindparam("why"), state="pending")
)
_POSTPONE_UNSENT = (
    update(TABLE)
    .where(*_holds_lease)
    .values(
        ready_at=bindparam("until"),
        leased_until=bindparam("rest_until"),
        why=bindparam("why"),
        state="pending",
        tried_at=bindparam("before"),
    )
)
_DELAY_EDIT = (
    update(TABLE)
    .where(*_holds_lease)
    .values(
        ready_at=case(
            (
                TABLE.c.version == bindparam("by_version", type_=TABLE.c.version.type),
                bindparam("until", type_=TABLE.c.ready_at.type),
            ),
            else_=bindparam("if_changed", type_=TABLE.c.ready_at.type),
        ),
        leased_until=bindparam("rest_until"),
        why=_MAKES_WAY,
        state=PENDING,
        attempts=bindparam("attempts"),
        tried_at=bindparam("before"),
    )
)
_DEAD_LETTER = (
    update(TABLE)
    .where(*_holds_lease)
    .values(
        leased_until=None,
        sent_hash=FORGOTTEN_HASH,
        why=bindparam("why"),
        state=case((TABLE.c.version == bindparam("by_version", type_=TABLE.c.version.type), "buried"), else_="pending"),
    )
)
_GIVE_UP = (
    update(TABLE)
    .where(*_holds_lease, _same_recipient)
    .values(leased_until=None, sent_hash=FORGOTTEN_HASH, why=bindparam("why"), state="buried")
)
_SAVE_DATA = update(TABLE).where(*_holds_lease).values(data=bindparam("data"))
_RENEW = update(TABLE).where(*_holds_lease).values(leased_until=bindparam("until"))
_RENEW_ASIDE = update(TABLE).where(*_holds_lease).values(ready_at=bindparam("until"), leased_until=TABLE.c.tried_at)
"""Keeps other senders off a message by its `ready_at`. Unlike `leased_until`, that does not hold back its recipient."""
_was_sent = TABLE.c.sent_ts != _EMPTY
_waiting: Any = TABLE.c.state == PENDING
IS_SENT_OR_WAITING = or_(_was_sent, _waiting)


def build_redraw_values(redraw: Any) -> dict[str, Any]:
    """Return the column updates for a re-render. `redraw` is the SQL for a `Redraw`.

    A message in flight may already have been rendered. Incrementing its version keeps it pending after it is sent.
    Except for a delayed edit, `ready_at` is left alone, because reminders count from it.
    """
    return {
        "state": PENDING,
        "version": TABLE.c.version + 1,
        "attempts": case((_waiting, TABLE.c.attempts), else_=_ZERO),
        "ready_at": _ready_after_change,
        "why": case((_waiting, TABLE.c.why), else_=_EMPTY),
        "redraw": case((and_(_waiting, TABLE.c.redraw < redraw), TABLE.c.redraw), else_=redraw),
    }


REDRAW_VALUES = build_redraw_values(literal_column(str(Redraw.OWN.value)))
_sent_or_waiting = (TABLE.c.team == bindparam("by_team"), IS_SENT_OR_WAITING)
_requests_about_decision = (*_sent_or_waiting, TABLE.c.decision == bindparam("by_decision"), text(ASKING))
_REDRAW = update(TABLE).where(*_requests_about_decision).values(REDRAW_VALUES)
_REDRAW_TO = update(TABLE).where(*_requests_about_decision, TABLE.c.to == bindparam("by_to")).values(REDRAW_VALUES)
_is_held = and_(TABLE.c.state == PENDING, TABLE.c.taken == _ZERO, TABLE.c.ready_at > _now)
_RELEASE = (
    update(TABLE)
    .where(TABLE.c.team == bindparam("by_team"), among(TABLE.c.key, "by_keys"), _is_held)
    .values(ready_at=_now)
)
_DISCARD = delete(TABLE).where(TABLE.c.team == bindparam("by_team"), among(TABLE.c.key, "by_keys"), _is_held)
_of_key = (*_sent_or_waiting, TABLE.c.key == bindparam("by_key"))
_REDRAW_ONE = update(TABLE).where(*_of_key).values(REDRAW_VALUES)
_REDRAW_PLACE = (
    update(TABLE)
    .where(TABLE.c.team == bindparam("by_team"), TABLE.c.to == bindparam("by_to"), _was_sent)
    .where(TABLE.c.sent_channel == bindparam("by_channel"), TABLE.c.sent_ts == bindparam("by_ts"))
    .values({**REDRAW_VALUES, "sent_hash": literal_column(f"'{UNKNOWN}'")})
)
_REDRAW_ERASED = _REDRAW_ONE.values(turn=literal_column(str(Turn.HIDES_FROM_OUTSIDER.value)))
_FIND_LOCATION = select(TABLE.c.sent_channel, TABLE.c.sent_ts).where(*_of_key, _was_sent)
_DETACH = update(TABLE).where(*_of_key).values(sent_channel="", sent_ts="", state="sent")
_PLACE = update(TABLE).where(*_holds_lease).values(sent_channel=bindparam("sent_channel"), sent_ts=bindparam("sent_ts"))
_select_summaries = select(TABLE.c.key, TABLE.c.to, TABLE.c.data).where(TABLE.c.team == bindparam("by_team"))
_SELECT_OF_KIND = _select_summaries.where(
    TABLE.c.decision == bindparam("by_decision"), TABLE.c.kind == bindparam("by_kind")
)
_SELECT_IN_CHANNEL = _select_summaries.where(
    TABLE.c.decision == bindparam("by_decision"), TABLE.c.to == bindparam("by_to")
)
_SELECT_OF_MEETING = _select_summaries.where(TABLE.c.meeting == bindparam("by_meeting"))
_SELECT_HELD = (
    select(TABLE.c.key, TABLE.c.data, TABLE.c.ready_at)
    .where(TABLE.c.team == bindparam("by_team"), TABLE.c.meeting == bindparam("by_meeting"))
    .where(TABLE.c.kind == bindparam("by_kind"), _is_held)
    .order_by(TABLE.c.number)
)
_REPLACE_DATA = update(TABLE).where(*_of_key).values(data=bindparam("data"))
_RENAME = (
    update(TABLE)
    .where(TABLE.c.team == bindparam("by_team"), TABLE.c.key == bindparam("by_key"), TABLE.c.taken > _ZERO)
    .values(key=bindparam("key"))
)


class StatusMessage(NamedTuple):
    """A queued or sent message about a decision or a meeting."""

    key: str
    to: str
    data: Mapping[str, object]


class HeldMessage(NamedTuple):
    """A message that was queued for a later time."""

    key: str
    data: Mapping[str, object]
    ready_at: datetime


def list_held_messages(link: DbConnection, team: str, now: datetime, meeting: str, kind: str) -> list[HeldMessage]:
    return [
        HeldMessage(*row) for row in link.rows(_SELECT_HELD, by_team=team, by_meeting=meeting, by_kind=kind, now=now)
    ]


def list_status_messages(link: DbConnection, team: str, decision: str, kind: str) -> list[StatusMessage]:
    return [StatusMessage(*row) for row in link.rows(_SELECT_OF_KIND, by_team=team, by_decision=decision, by_kind=kind)]


def list_keys_to(link: DbConnection, team: str, decision: str, to: str) -> list[str]:
    return [row[0] for row in link.rows(_SELECT_IN_CHANNEL, by_team=team, by_decision=decision, by_to=to)]


def list_meeting_messages(link: DbConnection, team: str, meeting: str) -> list[StatusMessage]:
    return [StatusMessage(*row) for row in link.rows(_SELECT_OF_MEETING, by_team=team, by_meeting=meeting)]


def replace_data(link: DbConnection, team: str, key: str, data: Mapping[str, object]) -> None:
    link.change(_REPLACE_DATA, by_team=team, by_key=key, data=data)


def rename(link: DbConnection, team: str, key: str, new_key: str) -> bool:
    """Change the key of a message that has been claimed. A sender that still holds it tries again after its lease."""
    return link.change(_RENAME, by_team=team, by_key=key, key=new_key) == 1


def redraw(link: DbConnection, team: str, *, decision: str = "", to: str = "", key: str = "") -> None:
    """Queue a re-render of sent or in-flight messages: the one with `key`, or the requests about `decision`.

    `to` limits the requests to one recipient. A message that is not yet claimed is rendered from current data anyway.
    """
    if key:
        link.change(_REDRAW_ONE, by_team=team, by_key=key)
    elif to:
        link.change(_REDRAW_TO, by_team=team, by_decision=decision, by_to=to)
    else:
        link.change(_REDRAW, by_team=team, by_decision=decision)
    link.posted = True


def redraw_erased(link: DbConnection, team: str, key: str) -> None:
    """Queue a re-render, ahead of other edits, of a message that may have erased words."""
    link.change(_REDRAW_ERASED, by_team=team, by_key=key)
    link.posted = True


def redraw_place(link: DbConnection, message: OutboxMessage, channel: str, ts: str) -> None:
    """Queue an edit of whichever message is now at a place in Slack, even if it seems to change nothing."""
    link.change(_REDRAW_PLACE, by_team=message.team, by_to=message.to, by_channel=channel, by_ts=ts)
    link.posted = True


def release(link: DbConnection, team: str, now: datetime, keys: Collection[str]) -> None:
    """Make messages that were queued for a later time ready now. One that is waiting for a retry keeps its time."""
    link.change(_RELEASE, by_team=team, by_keys=listed(keys), now=now)
    link.posted = True


def discard_held(link: DbConnection, team: str, now: datetime, keys: Collection[str]) -> None:
    link.change(_DISCARD, by_team=team, by_keys=listed(keys), now=now)


def detach_message(link: DbConnection, team: str, key: str) -> tuple[str, str] | None:
    """Detach the Slack message sent under `key` and return its `(channel, ts)`, or None if none was sent."""
    place = link.row(_FIND_LOCATION, by_team=team, by_key=key)
    if place is not None:
        link.change(_DETACH, by_team=team, by_key=key)
    return None if place is None else (place[0], place[1])


def take_place(link: DbConnection, message: OutboxMessage, earlier: str) -> tuple[str, str] | None:
    """Give a claimed message the `(channel, ts)` of the one sent under the key `earlier`, and return that place."""
    place = link.row(_FIND_LOCATION, by_team=message.team, by_key=earlier)
    if place is None or not link.change(_PLACE, **_lease_params(message), sent_channel=place[0], sent_ts=place[1]):
        return None
    return detach_message(link, message.team, earlier)


def enqueue(
    link: DbConnection, posted: Mapping[str, Any], *, share: bool, place: tuple[str, str] | None = None
) -> None:
    """Queue a message. A duplicate key does nothing, or with `share` makes the existing row pending again.

    `place` is the `(channel, ts)` of a Slack message to overwrite instead of posting a new one.
    """
    posted = {"meeting": None, **posted}
    if place is not None:
        link.change(_POST_AT, **posted, sent_channel=place[0], sent_ts=place[1])
    elif share:
        link.at_the_end(("message", posted["team"], posted["key"]), _SHARE, **posted)
    else:
        link.change(_POST, **posted)
    link.posted = True


def enqueue_in_pairs(link: DbConnection, messages: Sequence[tuple[Mapping[str, Any], tuple[str, str] | None]]) -> None:
    """Queue unshared messages in order, each with its `place`. A deputy's receipt and their member's are one write."""
    for pair in zip(messages[::2], messages[1::2], strict=False):
        rows = (
            {**row, "sent_channel": (place or _NOWHERE)[0], "sent_ts": (place or _NOWHERE)[1]} for row, place in pair
        )
        link.change(_POST_TWO, **{f"{name}_{i}": value for i, row in enumerate(rows) for name, value in row.items()})
        link.posted = True
    if len(messages) % 2:
        enqueue(link, messages[-1][0], share=False, place=messages[-1][1])


def mark_sent(
    link: DbConnection, message: OutboxMessage, sent_channel: str, sent_ts: str, rest_until: datetime | None = None
) -> bool:
    """Mark a message as sent. It stays pending if it was refreshed in the meantime.

    Its `sent_hash` is stored. No sender can claim a message for the same recipient until `rest_until`.
    """
    sent = {"sent_channel": sent_channel, "sent_ts": sent_ts, "by_version": message.version, "rest_until": rest_until}
    return link.change(_MARK_SENT, **_lease_params(message), **sent, sent_hash=message.sent_hash, by_to=message.to) == 1


def post_afresh(link: DbConnection, message: OutboxMessage) -> bool:
    """Make a claimed message wait as a new one, because its copy in Slack has been deleted."""
    link.posted = True
    return link.change(_POST_AFRESH, **_lease_params(message)) == 1


def postpone(
    link: DbConnection,
    message: OutboxMessage,
    until: datetime,
    why: str,
    rest_until: datetime | None = None,
    *,
    unsent: bool = False,
) -> bool:
    """Schedule a retry at `until`, and hold back the recipient's other messages until `rest_until`.

    Pass `unsent` if this attempt definitely sent nothing. Otherwise the retry first searches Slack for the message.
    """
    values = {**_lease_params(message), "until": until, "why": why, "rest_until": rest_until}
    if unsent:
        return link.change(_POSTPONE_UNSENT, **values, before=message.tried_at) == 1
    return link.change(_POSTPONE, **values) == 1


def delay_edit(link: DbConnection, message: OutboxMessage, until: datetime, if_changed: datetime | None) -> bool:
    """Put off an edit without counting an attempt or holding back its recipient.

    Pass the current time as `if_changed` to make the edit ready as soon as its subject changes again.
    """
    times = {"until": until, "if_changed": if_changed or until, "rest_until": if_changed, "before": message.tried_at}
    counts = {"by_version": message.version, "attempts": message.attempts - 1}
    return link.change(_DELAY_EDIT, **_lease_params(message), **times, **counts) == 1


def dead_letter(link: DbConnection, message: OutboxMessage, why: str, *, is_unreachable: bool = False) -> bool:
    """Mark a message as permanently undeliverable.

    If it was refreshed in the meantime it stays pending. Pass `is_unreachable` if the recipient was refused, so that
    only a new recipient keeps it pending.
    """
    if is_unreachable and link.change(_GIVE_UP, **_lease_params(message), why=why, by_to=message.to):
        return True
    return link.change(_DEAD_LETTER, **_lease_params(message), why=why, by_version=message.version) == 1


def renew(link: DbConnection, message: OutboxMessage, until: datetime) -> bool:
    """Extend the lease on a message that is still being sent.

    A file can take minutes, so from now on its recipient's other messages may overtake it.
    """
    return link.change(_RENEW_ASIDE if message.kind == "file" else _RENEW, **_lease_params(message), until=until) == 1


def save_data(link: DbConnection, message: OutboxMessage, data: Mapping[str, object]) -> bool:
    """Replace the message's data, to save progress for the next attempt."""
    return link.change(_SAVE_DATA, **_lease_params(message), data=data) == 1


def _lease_params(message: OutboxMessage) -> dict[str, Any]:
    return {"by_team": message.team, "by_key": message.key, "by_taken": message.taken}
