"""The newest decisions of many bodies: they are chosen in an index, and only their rows are read."""

from __future__ import annotations

from functools import cache

from sqlalchemy import Integer, bindparam, select, true

from storage import tables as t
from storage.database.batch_reads import among
from storage.database.connection import Prepared


@cache
def newest(columns: tuple[str, ...], dialect: str, *, of_state: bool) -> Prepared:
    """The query. SQLite stops early in each body by itself; PostgreSQL has to be told, or sorts all that there are."""
    table = t.table_of(t.Decisions)
    one, bodies, most = table.alias().c, t.table_of(t.Bodies), bindparam("most", type_=Integer)
    ids = select(one.id).where(one.team == bindparam("team"), *([one.state == bindparam("state")] if of_state else []))
    ids = ids.order_by(one.opened_at.desc(), one.id.desc()).limit(most)
    if dialect == "postgresql":
        each = ids.add_columns(one.opened_at).where(one.body == bodies.c.id).lateral()
        ids = select(each.c.id).select_from(bodies.join(each, true()))
        ids = ids.where(bodies.c.team == bindparam("team"), among(bodies.c.id))
        ids = ids.order_by(each.c.opened_at.desc(), each.c.id.desc()).limit(most)
    else:
        ids = ids.where(among(one.body))
    row = table.c
    chosen = select(*(row[name] for name in columns)).where(row.team == bindparam("team"), row.id.in_(ids))
    return Prepared(chosen.order_by(row.opened_at.desc(), row.id.desc()))
