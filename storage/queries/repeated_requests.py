"""A request that is posted again replaces its reader's earlier requests for the same act.

This happens when the post is recorded. So a repeat that is held, suppressed or lost replaces nothing.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import and_, bindparam, literal_column, or_, select, update

from storage.database.batch_reads import among, listed
from storage.database.connection import DbConnection
from storage.facts.acts import REPEATED, REPEATED_TASKS, TASKS, OutboxMessage, Redraw, omit_repeated
from storage.message_kinds import get_kind, has_trait, list_kinds
from storage.message_traits import Request
from storage.queries.outbox import PENDING, TABLE, build_redraw_values, replace_data
from storage.queries.redraws import mark_offers_to_vote, mark_requests_to_confirm

_MAX_DIGESTS = 60
"""How many of a person's latest digests are searched for a task that is repeated."""


class _Request(NamedTuple):
    """The kinds of message that ask for one act. Two are alike if they share a `subject` column and these `fields`."""

    kinds: tuple[str, ...]
    subject: str
    fields: tuple[str, ...] = ()
    notices: tuple[str, ...] = ()
    """Kinds that also offer the act. A later request replaces them, but they never replace an earlier one."""
    unless: str = ""
    """A message with this key in its data asks for nothing."""


_REQUESTS = (
    _Request(list_kinds(Request.VOTE), "decision", ("seat",), notices=("matter-told",)),
    _Request(list_kinds(Request.PROXY_VOTE), "decision", ("proxy",)),
    _Request(("conflict-ruling",), "decision", ("conflict",)),
    _Request(("item-ruling",), "meeting", ("conflict",), unless="recorded_by"),
    _Request(
        ("agenda", "meeting-tomorrow"), "meeting", notices=("meeting-notice", "meeting-moved"), unless="is_warning"
    ),
    _Request(("meeting-moved",), "meeting", ("moving",), notices=("meeting-notice",)),
    _Request(("signature-request",), "decision"),
    _Request(("ratification-notice", "ratification-prompt"), "meeting", ("change",)),
    _Request(("agenda-asked",), "meeting", ("item", "after")),
    _Request(("task-reminder",), "body", ("task",)),
    _Request(("write-up-request",), "meeting"),
)
"""A request to deputise or give a casting vote is never posted twice."""
_BY_KIND = {kind: request for request in _REQUESTS for kind in request.kinds}

_o = TABLE.c
_SELECT_POSTED = {
    request.subject: (
        select(_o.key, _o.kind, _o.data)
        .where(_o.team == bindparam("by_team"), _o[request.subject] == bindparam("by_subject"))
        .where(_o.to == bindparam("by_to"), among(_o.kind, "by_kinds"), _o.sent_channel == bindparam("by_channel"))
    )
    for request in _REQUESTS
}
_SELECT_DIGESTS = (
    select(_o.key, _o.data)
    .where(_o.team == bindparam("by_team"), _o.to == bindparam("by_to"), _o.sent_channel == bindparam("by_channel"))
    .where(_o.kind == literal_column("'digest'"))
    .order_by(_o.number.desc())
    .limit(literal_column(str(_MAX_DIGESTS)))
)
_earlier = TABLE.alias("earlier").c
_is_on_its_way = and_(_o.state == PENDING, or_(_o.attempts > literal_column("0"), _o.ready_at <= bindparam("now")))
_SELECT_NEWER = {
    subject: (
        select(_o.kind, _o.data)
        .where(_earlier.team == bindparam("by_team"), _earlier.key == bindparam("by_key"))
        .where(_o.team == _earlier.team, _o[subject] == _earlier[subject], _o.to == _earlier.to)
        .where(_o.number > _earlier.number, among(_o.kind, "by_kinds"))
        .where(or_(_o.sent_ts != literal_column("''"), _is_on_its_way))
    )
    for subject in _SELECT_POSTED
}
_select_data = select(_o.data).where(_o.team == bindparam("by_team"), _o.key == bindparam("by_key"))
_LOCK = _select_data.with_for_update()
_LOCK_IF_FREE = _select_data.with_for_update(skip_locked=True)
_RETIRE = (
    update(TABLE)
    .where(_o.team == bindparam("by_team"), _o.key == bindparam("by_key"))
    .values(data=bindparam("data"), **build_redraw_values(literal_column(str(Redraw.OTHERS.value))))
)


def has_newer_request(link: DbConnection, message: OutboxMessage, now: datetime) -> bool:
    if message.taken > message.attempts:  # Its row has been used again, so it is newer than its number suggests.
        return False
    request = _BY_KIND[message.kind]
    kinds = listed([kind for kind in request.kinds if has_trait(kind, Request.REPEATED_IN_FULL)])
    rows = link.rows(_SELECT_NEWER[request.subject], by_team=message.team, by_key=message.key, by_kinds=kinds, now=now)
    return any(request.unless not in data and _is_same_act(request, kind, message.data, data) for kind, data in rows)


def retire_earlier_requests(link: DbConnection, posted: OutboxMessage, channel: str) -> list[str]:
    """Mark the requests that a new private message repeats. Each email has its own `channel`, so none is marked.

    Returns the keys of those that are locked. The sender holds its own row, so waiting could deadlock with a ballot.
    """
    request = _BY_KIND.get(posted.kind)
    if REPEATED in posted.data:  # A replaced request has been used again.
        replace_data(link, posted.team, posted.key, omit_repeated(posted.data))
    if posted.to[0] in "CG" or (request is not None and request.unless in posted.data):
        return []
    if TASKS in posted.data:
        replace_data(link, posted.team, posted.key, posted.data)
    _mark_other_offers(link, posted)
    earlier = _find_digests(link, posted, channel)
    if request is not None:
        earlier += _find_requests(link, request, posted, channel)
    if posted.kind == "digest":
        earlier += _find_assignments(link, posted, channel)
    return [key for key in earlier if not retire_request(link, posted, key, can_wait=False)]


def _mark_other_offers(link: DbConnection, posted: OutboxMessage) -> None:
    """Redraw the messages that leave an act to a live request. They look for one whenever they are rendered."""
    if posted.kind in (*list_kinds(Request.VOTE), "matter-told"):
        mark_offers_to_vote(link, posted, ("conflict-ruled", "rule-changed"))
    elif has_trait(posted.kind, Request.PROXY_VOTE):
        mark_offers_to_vote(link, posted, ("receipt",))
    elif posted.kind in ("confirmation-request", "write-up-request"):
        mark_requests_to_confirm(link, posted)


def _find_requests(link: DbConnection, request: _Request, posted: OutboxMessage, channel: str) -> list[str]:
    meeting = posted.data.get("meeting") or posted.data.get("meeting_id")
    subjects = {"decision": posted.decision, "meeting": meeting, "body": posted.body}
    rows = link.rows(
        _SELECT_POSTED[request.subject],
        by_team=posted.team,
        by_subject=subjects[request.subject],
        by_to=posted.to,
        by_kinds=listed(request.kinds + request.notices),
        by_channel=channel,
    )
    return [
        key
        for key, kind, data in rows
        if key != posted.key and REPEATED not in data and _is_same_act(request, kind, data, posted.data)
    ]


def _find_assignments(link: DbConnection, digest: OutboxMessage, channel: str) -> list[str]:
    """Return the messages that assigned a digest's actions. Only these rows finish a task; the others open one."""
    tasks = _list_tasks(digest)
    reader = {"by_team": digest.team, "by_to": digest.to, "by_channel": channel}
    keys = []
    for body in sorted({task.partition(":action:")[0] for task in tasks if ":action:" in task}):
        rows = link.rows(_SELECT_POSTED["body"], **reader, by_subject=body, by_kinds=listed(["action-given"]))
        keys += [
            key for key, _, data in rows if REPEATED not in data and f"{body}:action:{data.get('action')}" in tasks
        ]
    return keys


def _find_digests(link: DbConnection, posted: OutboxMessage, channel: str) -> list[str]:
    """Return the keys of the reader's other digests that still have a button for one of this message's tasks."""
    tasks = _list_tasks(posted)
    if not tasks:
        return []
    rows = link.rows(_SELECT_DIGESTS, by_team=posted.team, by_to=posted.to, by_channel=channel)
    return [key for key, data in rows if key != posted.key and _list_newly_repeated(data, tasks)]


def _list_tasks(posted: OutboxMessage) -> list[str]:
    """Return the tasks that a message asks for, each as `body:key`."""
    data: Mapping[str, Any] = posted.data
    if posted.kind == "digest":
        return list(data.get(TASKS, ()))
    if posted.kind == "task-reminder":
        return [data.get("task", "")]
    facts = defaultdict(str, {**data, "decision": posted.decision})
    keys = get_kind(posted.kind).tasks
    return [f"{posted.body}:{key.format_map(facts).rstrip(':')}" for key in keys]


def _list_newly_repeated(digest: Mapping[str, Any], tasks: Collection[str]) -> list[str]:
    """A row's key can be longer than its task's, because it ends with a seat or a person."""
    prefixes = tuple(f"{task}:" for task in tasks)
    live = (row for row in digest.get(TASKS, ()) if row not in digest.get(REPEATED_TASKS, ()))
    return [row for row in live if f"{row}:".startswith(prefixes)]


def retire_request(link: DbConnection, posted: OutboxMessage, key: str, *, can_wait: bool) -> bool:
    """Mark one request as repeated, and return whether it was. Only a transaction that holds no lock can wait."""
    row = link.row(_LOCK if can_wait else _LOCK_IF_FREE, by_team=posted.team, by_key=key)
    if row is None:
        return False
    data = dict(row[0])
    if TASKS in data:
        data[REPEATED_TASKS] = [*data.get(REPEATED_TASKS, ()), *_list_newly_repeated(data, _list_tasks(posted))]
    else:
        data[REPEATED] = True
    link.change(_RETIRE, by_team=posted.team, by_key=key, data=data)
    link.posted = True
    return True


def _is_same_act(request: _Request, kind: str, earlier: Mapping[str, object], later: Mapping[str, object]) -> bool:
    if kind in request.notices:
        return True
    if kind == "agenda-asked" and _replaces_late_request(earlier, later):
        return True
    return request.unless not in earlier and all(earlier.get(name) == later.get(name) for name in request.fields)


def _replaces_late_request(earlier: Mapping[str, object], later: Mapping[str, object]) -> bool:
    """A list of late items replaces the request for its first, and gives way to one that starts with a newer item."""
    if "item" in earlier:
        return earlier["item"] == later.get("after")
    first = later.get("item") or later.get("after")
    return "after" in earlier and first not in (None, earlier["after"])
