"""A request that is posted again replaces its reader's earlier requests for the same act.

This happens when the post is recorded. So a repeat that is held, suppressed or lost replaces nothing.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from sqlalchemy import bindparam, literal_column, select, update

from storage.database.batch_reads import among, listed
from storage.database.connection import DbConnection, Prepared
from storage.facts.acts import REPEATED, OutboxMessage, Redraw, omit_repeated
from storage.queries.outbox import TABLE, build_redraw_values, replace_data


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
    _Request(
        ("reminder", "vote-asked", "nudge", "card-direct"),
        "decision",
        ("seat",),
        notices=("matter-told", "rule-changed"),
    ),
    _Request(("proxy-ballot", "proxy-reminder"), "decision", ("proxy",)),
    _Request(("conflict-ruling",), "decision", ("conflict",)),
    _Request(("item-ruling",), "meeting", ("conflict",), unless="recorded_by"),
    _Request(
        ("agenda", "meeting-tomorrow"), "meeting", notices=("meeting-notice", "meeting-moved"), unless="is_warning"
    ),
    _Request(("signature-request",), "decision"),
    _Request(("ratification-notice", "ratification-prompt"), "meeting", ("change",)),
    _Request(("agenda-asked",), "meeting", ("item", "after")),
    _Request(("task-reminder",), "body", ("task",)),
)
"""A request to confirm, deputise or give a casting vote is never posted twice."""
_BY_KIND = {kind: request for request in _REQUESTS for kind in request.kinds}

_o = TABLE.c
_SELECT_POSTED = {
    request.subject: Prepared(
        select(_o.key, _o.kind, _o.data)
        .where(_o.team == bindparam("by_team"), _o[request.subject] == bindparam("by_subject"))
        .where(_o.to == bindparam("by_to"), among(_o.kind, "by_kinds"), _o.sent_channel == bindparam("by_channel"))
    )
    for request in _REQUESTS
}
_select_data = select(_o.data).where(_o.team == bindparam("by_team"), _o.key == bindparam("by_key"))
_LOCK = Prepared(_select_data.with_for_update())
_LOCK_IF_FREE = Prepared(_select_data.with_for_update(skip_locked=True))
_RETIRE = Prepared(
    update(TABLE)
    .where(_o.team == bindparam("by_team"), _o.key == bindparam("by_key"))
    .values(data=bindparam("data"), **build_redraw_values(literal_column(str(Redraw.OTHERS.value))))
)


def retire_earlier_requests(link: DbConnection, posted: OutboxMessage, channel: str) -> list[str]:
    """Mark the requests that a new private message repeats. Each email has its own `channel`, so none is marked.

    Returns the keys of those that are locked. The sender holds its own row, so waiting could deadlock with a ballot.
    """
    request = _BY_KIND.get(posted.kind)
    if REPEATED in posted.data:  # A replaced request has been used again.
        replace_data(link, posted.team, posted.key, omit_repeated(posted.data))
    if request is None or request.unless in posted.data or posted.to[0] in "CG":
        return []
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
    locked = []
    for key, kind, data in rows:
        if key == posted.key or REPEATED in data or not _is_same_act(request, kind, data, posted.data):
            continue
        if not retire_request(link, posted.team, key, can_wait=False):
            locked.append(key)
    return locked


def retire_request(link: DbConnection, team: str, key: str, *, can_wait: bool) -> bool:
    """Mark one request as repeated, and return whether it was. Only a transaction that holds no lock can wait."""
    row = link.row(_LOCK if can_wait else _LOCK_IF_FREE, by_team=team, by_key=key)
    if row is None:
        return False
    link.change(_RETIRE, by_team=team, by_key=key, data={**row[0], REPEATED: True})
    link.posted = True
    return True


def _is_same_act(request: _Request, kind: str, earlier: Mapping[str, object], later: Mapping[str, object]) -> bool:
    if kind in request.notices:
        return True
    return request.unless not in earlier and all(earlier.get(name) == later.get(name) for name in request.fields)
