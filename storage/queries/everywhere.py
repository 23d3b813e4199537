"""Cross-tenant statements for background jobs and health checks. Services only ever query one tenant."""

from sqlalchemy import bindparam, func, select, text, update

from storage import tables as t
from storage.facts.base import columns_of, table_of
from storage.facts.decisions import Body, Decision

_decision = table_of(Decision).c
_open = select(*Decision.select().selected_columns).where(text("state = 'open'"))
DUE = _open.where(_decision.closes_at <= bindparam("now")).order_by(_decision.closes_at, _decision.team, _decision.id)
OVERDUE = select(func.count(), func.min(_decision.closes_at, type_=_decision.closes_at.type)).where(
    text("state = 'open'"), _decision.closes_at <= bindparam("now", type_=_decision.closes_at.type)
)
OPEN = _open.order_by(_decision.closes_at, _decision.team, _decision.id)
AWAITING_VETO = (
    select(*Decision.select().selected_columns)
    .where(text("unsettled"), _decision.veto_until.is_not(None), _decision.unopposed_at.is_(None))
    .order_by(_decision.team, _decision.id)
)
BODIES = select(*columns_of(Body)).order_by(table_of(Body).c.team, table_of(Body).c.key)
_office = table_of(t.Offices).c
BUSY_OFFICERS = (
    select(_office.team, _office.person)
    .group_by(_office.team, _office.person)
    .having(func.count(_office.body.distinct()) > bindparam("bodies"))
)
LAST_BACKUP = select(table_of(t.Instance).c.backed_up_at)
PING = update(table_of(t.Instance)).values(clock=bindparam("at"))
DEMO_OFFSET = select(table_of(t.Instance).c.demo_offset)
SAVE_DEMO_OFFSET = update(table_of(t.Instance)).values(demo_offset=bindparam("seconds"))
