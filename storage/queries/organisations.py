"""Finds which workspace of an Enterprise Grid organisation a request is about. No query leaves the organisation."""

from collections.abc import Iterable, Sequence
from typing import Any

from sqlalchemy import Column, bindparam, or_, select, union

from storage import tables as t
from storage.database.connection import DbConnection, Sql
from storage.facts.base import METADATA

_installation = t.table_of(t.Installations).c
_organisation: Any = bindparam("organisation")
_members = select(_installation.team).where(
    or_(_installation.organisation == _organisation, _installation.team == _organisation)
)


def _select_teams(columns: Iterable[Column[Any]]) -> Sql:
    """Build a query for the organisation's workspaces that have the value `wanted` in any of these columns."""
    wanted: Any = bindparam("wanted")
    queries = [select(c.table.c.team).where(c.table.c.team.in_(_members), c == wanted) for c in columns]
    return union(*queries) if len(queries) > 1 else queries[0]


_NOT_RECORDS = {t.table_of(kind).name for kind in (t.Outbox, t.People)}
_SELECT_WORKSPACES = _members
_SELECT_BY_ID = _select_teams(
    table.c.id
    for table in METADATA.tables.values()
    if "team" in table.c and "id" in table.c and table.name not in _NOT_RECORDS
)
_SELECT_BY_CHANNEL = _select_teams([t.table_of(t.Bodies).c.channel])
_SELECT_BY_PERSON = _select_teams(t.table_of(kind).c.person for kind in (t.Seats, t.Attendances, t.Offices))


def find_workspaces(link: DbConnection, organisation: str, ids: Sequence[str], channel: str, person: str) -> list[str]:
    """Return the workspaces that hold one of `ids`, or else a committee in `channel`, or else a role of `person`.

    If nothing matches, return the organisation's only workspace, or none if it has several.
    """
    workspaces = [team for (team,) in link.rows(_SELECT_WORKSPACES, organisation=organisation) if team != organisation]
    for statement, wanted in (
        *((_SELECT_BY_ID, ident) for ident in ids),
        (_SELECT_BY_CHANNEL, channel),
        (_SELECT_BY_PERSON, person),
    ):
        if wanted and (rows := link.rows(statement, organisation=organisation, wanted=wanted)):
            return sorted({team for (team,) in rows})
    return workspaces if person and len(workspaces) == 1 else []
