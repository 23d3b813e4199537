"""The messages that are owed: written with the act that owes them, settled one by one. `claiming` hands them out."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from sqlalchemy import Table, and_, bindparam, case, literal_column, or_, select, text, update

from storage import tables as t
from storage.database.connection import DbConnection, Prepared
from storage.facts import OutboxMessage
from storage.tables.ledger import ASKING

TABLE: Table = t.table_of(t.Outbox)
_GIVEN = ("team", "id", "key", "kind", "body", "to", "decision", "data", "reminder", "ready_at")
PENDING: Any = literal_column("'pending'")
"""Spelled out, not bound: an index of the pending rows only serves a query that says so."""
_TAKEN: Any = literal_column("'taken'")
"""A reminder that somebody has taken up to send: nobody else ever does."""
_ZERO: Any = literal_column("0")
_NOTHING: Any = literal_column("''")
_NEW = {
    "state": PENDING,
    "attempts": _ZERO,
    "taken": _ZERO,
    "version": _ZERO,
    "sent_channel": _NOTHING,
    "sent_ts": _NOTHING,
    "why": _NOTHING,
}


def _insert(insert: Any) -> Any:
    return insert(TABLE).values({name: bindparam(name) for name in _GIVEN} | _NEW).inline()


def _refresh(insert: Any) -> Any:
    row = _insert(insert)
    waiting = TABLE.c.state == PENDING
    return row.on_conflict_do_update(
        index_elements=["team", "key"],
        set_={
            "state": PENDING,
            "version": TABLE.c.version + 1,
            "data": row.excluded.data,
            "to": row.excluded.to,
            "sent_channel": case((TABLE.c.to == row.excluded.to, TABLE.c.sent_channel), else_=""),
            "sent_ts": case((TABLE.c.to == row.excluded.to, TABLE.c.sent_ts), else_=""),
            "ready_at": case((waiting, TABLE.c.ready_at), else_=row.excluded.ready_at),
            "attempts": case((waiting, TABLE.c.attempts), else_=0),
            "tried_at": case((waiting, TABLE.c.tried_at), else_=None),
            "why": "",
        },
    )


_POST = Prepared(lambda insert: _insert(insert).on_conflict_do_nothing(index_elements=["team", "key"]))
_POST_AT = Prepared(
    lambda insert: (
        _insert(insert)
        .values(sent_channel=bindparam("sent_channel"), sent_ts=bindparam("sent_ts"))
        .on_conflict_do_nothing(index_elements=["team", "key"])
    )
)
_SHARE = Prepared(_refresh)

_now = bindparam("now", type_=TABLE.c.ready_at.type)
_mine = (
    TABLE.c.team == bindparam("by_team"),
    TABLE.c.key == bindparam("by_key"),
    TABLE.c.taken == bindparam("by_taken"),
    TABLE.c.leased_until.is_not(None),
)
_same_place: Any = TABLE.c.to == bindparam("by_to", type_=TABLE.c.to.type)
"""It may have been asked for in another channel while it was sent to the old one."""
_SETTLE = Prepared(
    update(TABLE)
    .where(*_mine)
    .values(
        sent_channel=case((_same_place, bindparam("sent_channel")), else_=""),
        sent_ts=case((_same_place, bindparam("sent_ts")), else_=""),
        leased_until=bindparam("rest_until"),
        attempts=0,
        tried_at=None,
        why="",
        state=case((TABLE.c.version == bindparam("by_version", type_=TABLE.c.version.type), "sent"), else_="pending"),
    )
)
_POSTPONE = Prepared(
    update(TABLE)
    .where(*_mine)
    .values(ready_at=bindparam("until"), leased_until=bindparam("rest_until"), why=bindparam("why"), state="pending")
)
_PUT_BACK = Prepared(
    update(TABLE)
    .where(*_mine)
    .values(
        ready_at=bindparam("until"),
        leased_until=bindparam("rest_until"),
        why=bindparam("why"),
        state="pending",
        tried_at=bindparam("before"),
    )
)
_BURY = Prepared(
    update(TABLE)
    .where(*_mine)
    .values(
        leased_until=None,
        why=bindparam("why"),
        state=case(
            (TABLE.c.version == bindparam("by_version", type_=TABLE.c.version.type), "buried"),
            (TABLE.c.state == _TAKEN, "buried"),
            else_="pending",
        ),
    )
)
_KEEP = Prepared(update(TABLE).where(*_mine).values(data=bindparam("data")))
_RENEW = Prepared(update(TABLE).where(*_mine).values(leased_until=bindparam("until")))
_stands = TABLE.c.sent_ts != _NOTHING
_waiting: Any = or_(TABLE.c.state == PENDING, TABLE.c.state == _TAKEN)
AGAIN = {
    "state": case((and_(TABLE.c.state == _TAKEN, ~_stands), _TAKEN), else_=PENDING),
    "version": TABLE.c.version + 1,
    "attempts": case((_waiting, TABLE.c.attempts), else_=_ZERO),
    "why": _NOTHING,
    "ready_at": case((_waiting, TABLE.c.ready_at), else_=bindparam("now", type_=TABLE.c.ready_at.type)),
}
"""What is on its way may have been drawn already: its version rises, and settled it is owed still."""
_may_stand = (TABLE.c.team == bindparam("by_team"), or_(_stands, _waiting))
_about = (*_may_stand, TABLE.c.decision == bindparam("by_decision"), text(ASKING))
_REDRAW = Prepared(update(TABLE).where(*_about).values(AGAIN))
_REDRAW_TO = Prepared(update(TABLE).where(*_about, TABLE.c.to == bindparam("by_to")).values(AGAIN))
_GIVE_UP = Prepared(
    update(TABLE)
    .where(*_about, TABLE.c.to == bindparam("by_to"), TABLE.c.sent_ts == bindparam("by_ts"))
    .values(sent_channel="", sent_ts="", state="sent")
)
_of_key = (*_may_stand, TABLE.c.key == bindparam("by_key"))
_REDRAW_ONE = Prepared(update(TABLE).where(*_of_key).values(AGAIN))
_PLACE = Prepared(select(TABLE.c.sent_channel, TABLE.c.sent_ts).where(*_of_key, _stands))
_LEAVE = Prepared(update(TABLE).where(*_of_key).values(sent_channel="", sent_ts="", state="sent"))


def redraw(link: DbConnection, team: str, now: datetime, *, decision: str = "", to: str = "", key: str = "") -> None:
    """Owe anew what was sent, or is on its way: under this key, or what asks for something about this decision.

    `to`: of one person. What was not taken up yet is drawn when its turn comes, as things then stand.
    """
    if key:
        link.change(_REDRAW_ONE, by_team=team, by_key=key, now=now)
    elif to:
        link.change(_REDRAW_TO, by_team=team, by_decision=decision, by_to=to, now=now)
    else:
        link.change(_REDRAW, by_team=team, by_decision=decision, now=now)
    link.posted = True


def give_up_place(link: DbConnection, team: str, decision: str, to: str, ts: str) -> bool:
    """Whether a message that asked somebody for something about a decision stood there; another now takes its place."""
    return link.change(_GIVE_UP, by_team=team, by_decision=decision, by_to=to, by_ts=ts) == 1


def leave_place(link: DbConnection, team: str, key: str) -> tuple[str, str] | None:
    """Where the message under this key stands, which leaves its place to another; None: it stands nowhere."""
    place = link.row(_PLACE, by_team=team, by_key=key)
    if place is not None:
        link.change(_LEAVE, by_team=team, by_key=key)
    return None if place is None else (place[0], place[1])


def put(link: DbConnection, posted: Mapping[str, Any], *, share: bool, place: tuple[str, str] | None = None) -> None:
    """Owe one message. The same key again: nothing, or with `share` the message is owed anew.

    `place`: the conversation and time stamp of the message in whose place it is to stand.
    """
    if place is not None:
        link.change(_POST_AT, **posted, sent_channel=place[0], sent_ts=place[1])
    elif share:
        link.at_the_end(("message", posted["team"], posted["key"]), _SHARE, **posted)
    else:
        link.change(_POST, **posted)
    link.posted = True


def settle(
    link: DbConnection, parcel: OutboxMessage, sent_channel: str, sent_ts: str, rest_until: datetime | None = None
) -> bool:
    """It was sent. If it was asked for again meanwhile it stays owed. False: the lease was lost to somebody else.

    Until `rest_until` no program is handed anything more for the same recipient.
    """
    sent = {"sent_channel": sent_channel, "sent_ts": sent_ts, "by_version": parcel.version, "rest_until": rest_until}
    return link.change(_SETTLE, **_claimed(parcel), **sent, by_to=parcel.to) == 1


def postpone(
    link: DbConnection,
    parcel: OutboxMessage,
    until: datetime,
    why: str,
    rest_until: datetime | None = None,
    *,
    unsent: bool = False,
) -> bool:
    """Try it later. `unsent`: it surely was not sent this time; else it is looked for. The rest as for `settle`."""
    given = {**_claimed(parcel), "until": until, "why": why, "rest_until": rest_until}
    if unsent:
        return link.change(_PUT_BACK, **given, before=parcel.tried_at) == 1
    return link.change(_POSTPONE, **given) == 1


def bury(link: DbConnection, parcel: OutboxMessage, why: str) -> bool:
    """It can never be sent. Asked for again meanwhile it stays owed, but for a reminder. False: as for `settle`."""
    return link.change(_BURY, **_claimed(parcel), why=why, by_version=parcel.version) == 1


def renew(link: DbConnection, parcel: OutboxMessage, until: datetime) -> bool:
    """It is still being sent. False: as for `settle`."""
    return link.change(_RENEW, **_claimed(parcel), until=until) == 1


def keep(link: DbConnection, parcel: OutboxMessage, data: Mapping[str, object]) -> bool:
    """What the next try has to know of this one. False: as for `settle`."""
    return link.change(_KEEP, **_claimed(parcel), data=data) == 1


def _claimed(parcel: OutboxMessage) -> dict[str, Any]:
    return {"by_team": parcel.team, "by_key": parcel.key, "by_taken": parcel.taken}
