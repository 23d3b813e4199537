"""Where the app is installed: asked by the program itself, for no act of a person's tells it."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from datetime import datetime
from typing import Any, Protocol

from sqlalchemy import and_, bindparam, delete, insert, or_, select, update

from storage import tables as t
from storage.database.connection import DbConnection, Prepared
from storage.facts.installed import Installed
from storage.queries.outbox import PENDING
from storage.queries.outbox import TABLE as OUTBOX
from storage.queries.row_mapper import RowMapper

ABSENT = "not installed"
"""Why a message waits whose workspace has taken the app out."""
INSTALLED = RowMapper(Installed, t.Installations, by="team")
_i = INSTALLED.table.c
_s = t.table_of(t.InstallStates)
_ONE = Prepared(select(*INSTALLED.columns).where(_i.team == bindparam("team")))
_ALL = Prepared(select(*INSTALLED.columns).where(_i.ended_at.is_(None)).order_by(_i.team))
_DELETE = Prepared(delete(INSTALLED.table).where(_i.team == bindparam("by_team")))
_END = Prepared(
    update(INSTALLED.table)
    .where(or_(_i.team == bindparam("by_team"), _i.organisation == bindparam("by_team")), _i.ended_at.is_(None))
    .values(ended_at=bindparam("at"), sealed="")
)
_RENEW = Prepared(
    update(INSTALLED.table)
    .where(_i.team == bindparam("by_team"), _i.sealed == bindparam("by_sealed"))
    .where(or_(_i.renewed_until.is_(None), _i.renewed_until < bindparam("now")))
    .values(renewed_until=bindparam("until"))
)
_RENEWED = Prepared(
    update(INSTALLED.table)
    .where(_i.team == bindparam("by_team"))
    .values(sealed=bindparam("sealed"), expires_at=bindparam("expires_at"), renewed_until=None)
)
_WAKE = Prepared(
    update(OUTBOX)
    .where(and_(OUTBOX.c.team == bindparam("by_team"), OUTBOX.c.state == PENDING, OUTBOX.c.why == ABSENT))
    .values(ready_at=bindparam("now"), why="")
)
_ISSUE = Prepared(insert(_s).values(state=bindparam("state"), until=bindparam("until")).inline())
_CONSUME = Prepared(delete(_s).where(_s.c.state == bindparam("by_state"), _s.c.until >= bindparam("now")))
_FORGET = Prepared(delete(_s).where(_s.c.until < bindparam("now")))


class _Write(Protocol):
    def __call__(self, work: Callable[[DbConnection], Any], *, repeatable: bool) -> Awaitable[Any]: ...


class Installations:
    """Where the app is installed, and the installations that have begun in somebody's browser."""

    def __init__(self, read: Callable[[Callable[[DbConnection], Any]], Awaitable[Any]], write: _Write) -> None:
        self._read, self._write = read, write

    async def find(self, team: str) -> Installed | None:
        """That of a workspace or organisation, ended or not."""
        found: Installed | None = await self._read(lambda link: INSTALLED.one(link, _ONE, team=team))
        return found

    async def all(self) -> tuple[Installed, ...]:
        """Those that have not ended."""
        found: tuple[Installed, ...] = await self._read(lambda link: INSTALLED.all(link, _ALL))
        return found

    async def keep(self, installed: Installed) -> None:
        """In the place of what was there; messages that waited for it go out."""

        def work(link: DbConnection) -> None:
            link.change(_DELETE, by_team=installed.team)
            INSTALLED.add(link, installed)
            link.change(_WAKE, by_team=installed.team, now=installed.installed_at)
            link.posted = True

        await self._write(work, repeatable=True)

    async def end(self, team: str, at: datetime) -> None:
        """Of a workspace, or of an organisation and all its workspaces. Its tokens are forgotten, its record stays."""
        await self._write(lambda link: link.change(_END, by_team=team, at=at), repeatable=True)

    async def begin_renewal(self, old: Installed, now: datetime, until: datetime) -> bool:
        """Whether these tokens are ours to renew until then: nobody else has, or is at it."""
        changed = await self._write(
            lambda link: link.change(_RENEW, by_team=old.team, by_sealed=old.sealed, now=now, until=until),
            repeatable=False,
        )
        return bool(changed)

    async def renewed(self, team: str, sealed: str, expires_at: datetime | None) -> None:
        """Keep the new tokens; from now on the old ones may be refused."""
        given = {"by_team": team, "sealed": sealed, "expires_at": expires_at}
        await self._write(lambda link: link.change(_RENEWED, **given), repeatable=True)

    async def issue(self, state: str, now: datetime, until: datetime) -> None:
        """An installation begins; those that were never ended are forgotten."""

        def work(link: DbConnection) -> None:
            link.change(_FORGET, now=now)
            link.change(_ISSUE, state=state, until=until)

        await self._write(work, repeatable=True)

    async def consume(self, state: str, now: datetime) -> bool:
        """Whether one began with this word, a while ago at most; it is good for one time."""
        return bool(await self._write(lambda link: link.change(_CONSUME, by_state=state, now=now), repeatable=False))
