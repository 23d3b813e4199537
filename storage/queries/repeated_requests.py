"""A request that is posted again replaces its reader's earlier requests for the same act.

This happens in the transaction that records the post. So a repeat that is held, suppressed or lost replaces nothing.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from sqlalchemy import bindparam, literal_column, select, update

from storage.database.batch_reads import among, listed
from storage.database.connection import DbConnection, Prepared
from storage.facts.acts import REPEATED, OutboxMessage, Redraw
from storage.queries.outbox import TABLE, build_redraw_values, replace_data


class _Request(NamedTuple):
    """The kinds of message that ask for one act. Two are alike if they share a `subject` column and these `fields`."""

    kinds: tuple[str, ...]
    subject: str
    fields: tuple[str, ...] = ()


_REQUESTS = (
    _Request(("reminder", "vote-asked", "nudge", "card-direct"), "decision", ("seat",)),
    _Request(("proxy-ballot", "proxy-reminder"), "decision", ("proxy",)),
    _Request(("conflict-ruling",), "decision", ("conflict",)),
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
        select(_o.key, _o.data)
        .where(_o.team == bindparam("by_team"), _o[request.subject] == bindparam("by_subject"))
        .where(_o.to == bindparam("by_to"), among(_o.kind, "by_kinds"), _o.sent_channel == bindparam("by_channel"))
        .with_for_update(skip_locked=True)  # The sender holds its own row, so waiting could deadlock with a ballot.
    )
    for request in _REQUESTS
}
_RETIRE = Prepared(
    update(TABLE)
    .where(_o.team == bindparam("by_team"), _o.key == bindparam("by_key"))
    .values(data=bindparam("data"), **build_redraw_values(literal_column(str(Redraw.OTHERS.value))))
)


def retire_earlier_requests(link: DbConnection, posted: OutboxMessage, channel: str) -> None:
    """Mark the requests that a new private message repeats. Each email has its own `channel`, so none is marked."""
    request = _BY_KIND.get(posted.kind)
    if request is None or posted.to[0] in "CG":
        return
    subjects = {"decision": posted.decision, "meeting": posted.data.get("meeting"), "body": posted.body}
    rows = link.rows(
        _SELECT_POSTED[request.subject],
        by_team=posted.team,
        by_subject=subjects[request.subject],
        by_to=posted.to,
        by_kinds=listed(request.kinds),
        by_channel=channel,
    )
    for key, data in rows:
        if key == posted.key and REPEATED in data:  # A replaced request has been used again.
            replace_data(link, posted.team, key, {name: data[name] for name in data if name != REPEATED})
        elif key != posted.key and REPEATED not in data and _is_same_act(request, data, posted.data):
            link.change(_RETIRE, by_team=posted.team, by_key=key, data={**data, REPEATED: True})
            link.posted = True


def _is_same_act(request: _Request, earlier: Mapping[str, object], later: Mapping[str, object]) -> bool:
    return all(earlier.get(name) == later.get(name) for name in request.fields)
