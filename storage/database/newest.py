"""The query for the newest decisions across many bodies. It picks IDs from an index, then reads only those rows."""

from functools import cache

from sqlalchemy import Integer, Label, bindparam, select, true

from storage import tables as t
from storage.database.batch_reads import among
from storage.database.connection import Sql


@cache
def newest(columns: tuple[str, ...], dialect: str, *, of_state: bool, extra: tuple[Label[str], ...] = ()) -> Sql:
    """Build the query for a dialect. It returns `columns`, followed by `extra`.

    SQLite stops scanning each body early by itself. PostgreSQL needs a lateral join, or it sorts every decision.
    """
    table = t.table_of(t.Decisions)
    candidate, bodies, limit = table.alias().c, t.table_of(t.Bodies), bindparam("most", type_=Integer)
    ids = select(candidate.id).where(
        candidate.team == bindparam("team"), *([candidate.state == bindparam("state")] if of_state else [])
    )
    ids = ids.order_by(candidate.opened_at.desc(), candidate.id.desc()).limit(limit)
    if dialect == "postgresql":
        per_body = ids.add_columns(candidate.opened_at).where(candidate.body == bodies.c.id).lateral()
        ids = select(per_body.c.id).select_from(bodies.join(per_body, true()))
        ids = ids.where(bodies.c.team == bindparam("team"), among(bodies.c.id))
        ids = ids.order_by(per_body.c.opened_at.desc(), per_body.c.id.desc()).limit(limit)
    else:
        ids = ids.where(among(candidate.body))
    row = table.c
    chosen = select(*(row[name] for name in columns), *extra).where(
        row.team == bindparam("team"), row.id.in_(ids), row.is_removed.is_(None)
    )
    return chosen.order_by(row.opened_at.desc(), row.id.desc())
