"""Cross-tenant statements for background jobs and health checks. Services only ever query one tenant."""

from __future__ import annotations

from sqlalchemy import bindparam, func, select, text, update

from storage import tables as t
from storage.database.connection import Prepared
from storage.queries import people
from storage.queries.decisions import DECISIONS

_decision = DECISIONS.table.c
_open = select(*DECISIONS.select().selected_columns).where(text("state = 'open'"))
DUE = Prepared(
    _open.where(_decision.closes_at <= bindparam("now")).order_by(_decision.closes_at, _decision.team, _decision.id)
)
OVERDUE = Prepared(
    select(func.count(), func.min(_decision.closes_at, type_=_decision.closes_at.type)).where(
        text("state = 'open'"), _decision.closes_at <= bindparam("now", type_=_decision.closes_at.type)
    )
)
OPEN = Prepared(_open.order_by(_decision.closes_at, _decision.team, _decision.id))
AWAITING_VETO = Prepared(
    select(*DECISIONS.select().selected_columns)
    .where(text("unsettled"), _decision.veto_until.is_not(None), _decision.unopposed_at.is_(None))
    .order_by(_decision.team, _decision.id)
)
BODIES = Prepared(select(*people.BODIES.columns).order_by(people.BODIES.table.c.team, people.BODIES.table.c.key))
_office = t.table_of(t.Offices).c
BUSY_OFFICERS = Prepared(
    select(_office.team, _office.person)
    .group_by(_office.team, _office.person)
    .having(func.count(_office.body.distinct()) > bindparam("bodies"))
)
LAST_BACKUP = Prepared(select(t.table_of(t.Instance).c.backed_up_at))
PING = Prepared(update(t.table_of(t.Instance)).values(clock=bindparam("at")))
DEMO_OFFSET = Prepared(select(t.table_of(t.Instance).c.demo_offset))
SAVE_DEMO_OFFSET = Prepared(update(t.table_of(t.Instance)).values(demo_offset=bindparam("seconds")))
