"""What the program itself asks of all workspaces at once; whoever acts asks in one of them only."""

from __future__ import annotations

from sqlalchemy import bindparam, func, select, text, update

from storage import tables as t
from storage.database.connection import Prepared
from storage.queries import people
from storage.queries.decisions import DECISIONS

_d = DECISIONS.table.c
_open = select(*DECISIONS.columns).where(text("state = 'open'"))
DUE = Prepared(_open.where(_d.closes_at <= bindparam("now")).order_by(_d.closes_at, _d.team, _d.id))
OVERDUE = Prepared(
    select(func.count(), func.min(_d.closes_at, type_=_d.closes_at.type)).where(
        text("state = 'open'"), _d.closes_at <= bindparam("now", type_=_d.closes_at.type)
    )
)
OPEN = Prepared(_open.order_by(_d.closes_at, _d.team, _d.id))
BODIES = Prepared(select(*people.BODIES.columns).order_by(people.BODIES.table.c.team, people.BODIES.table.c.key))
PING = Prepared(update(t.table_of(t.Instance)).values(clock=bindparam("at")))
