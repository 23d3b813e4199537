"""Detect downtime from heartbeats, and add it to every tenant's open votes, and to the requests that await an answer.

Downtime is a gap between heartbeats, or an unbroken run of heartbeats from servers that cannot hear Slack.
"""

from datetime import datetime, timedelta

from sqlalchemy import bindparam, select, update

from storage import tables as t
from storage.database.connection import DbConnection
from storage.facts import PersonKind
from storage.facts.base import table_of
from storage.facts.decisions import Decision
from storage.queries import everywhere
from storage.queries.deliveries import add_downtime
from storage.queries.scope import update_row

MIN_DOWNTIME = timedelta(minutes=5)
"""Anything shorter is a restart, a reconnection or a busy server."""

_instance, _electors, _people = map(table_of, (t.Instance, t.Electors, t.People))
_LOCK_HEARTBEAT = select(_instance.c.heartbeat_at, _instance.c.disconnected_at).with_for_update()
_STORE_HEARTBEAT = update(_instance).values(heartbeat_at=bindparam("at"), disconnected_at=bindparam("since"))
_SELECT_ELECTOR_KINDS = (
    select(_people.c.kind)
    .select_from(_electors)
    .outerjoin(_people, (_people.c.team == _electors.c.team) & (_people.c.id == _electors.c.person))
    .where(_electors.c.team == bindparam("team"), _electors.c.decision == bindparam("decision"))
    .where(_electors.c.person.is_not(None))
)


def record_heartbeat(link: DbConnection, now: datetime, offset: timedelta, *, can_hear_slack: bool = True) -> None:
    """Record that a server is running. `now` leaves out the demo's `offset`, so moving its clock is not downtime."""
    row = link.row(_LOCK_HEARTBEAT) or (None, None)
    previous: datetime = row[0] or now
    disconnected_at: datetime | None = None if can_hear_slack else row[1] or now
    link.change(_STORE_HEARTBEAT, at=now, since=disconnected_at)
    web_down_from = previous if now - previous >= MIN_DOWNTIME else now
    slack_down_from = web_down_from
    if disconnected_at is not None and now - disconnected_at >= MIN_DOWNTIME:
        is_partly_counted = previous - disconnected_at >= MIN_DOWNTIME
        slack_down_from = previous if is_partly_counted else disconnected_at
    if slack_down_from >= now:
        return
    outage = {"slack_from": slack_down_from + offset, "web_from": web_down_from + offset}
    for decision in link.facts(Decision, everywhere.AWAITING_VETO):
        add_downtime(link, decision, **outage, until=now + offset)
    for decision in link.facts(Decision, everywhere.OPEN):
        kinds = {kind for (kind,) in link.rows(_SELECT_ELECTOR_KINDS, team=decision.team, decision=decision.id)}
        down_from = web_down_from if kinds == {PersonKind.OUTSIDE} else slack_down_from
        start = max(down_from + offset, decision.votes_from or decision.opened_at)
        end = min(now + offset, decision.closes_at or start)
        add_downtime(link, decision, **outage, until=end)
        if start < end:
            seconds = (decision.downtime_seconds or 0) + round((end - start).total_seconds())
            update_row(link, Decision, decision.team, decision.id, {"downtime_seconds": seconds})
