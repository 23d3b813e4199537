"""OAuth installations and states. The app reads and writes them directly, outside any user's transaction."""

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
"""The reason recorded on an outbox message whose workspace has uninstalled the app."""
INSTALLED = RowMapper(Installed, t.Installations, by="team")
_installation = INSTALLED.table.c
_states = t.table_of(t.InstallStates)
_FIND = Prepared(select(*INSTALLED.columns).where(_installation.team == bindparam("team")))
_ALL = Prepared(select(*INSTALLED.columns).where(_installation.ended_at.is_(None)).order_by(_installation.team))
_DELETE = Prepared(delete(INSTALLED.table).where(_installation.team == bindparam("by_team")))
_END = Prepared(
    update(INSTALLED.table)
    .where(
        or_(_installation.team == bindparam("by_team"), _installation.organisation == bindparam("by_team")),
        _installation.ended_at.is_(None),
    )
    .values(ended_at=bindparam("at"), sealed="")
)
_LEASE_TOKENS = Prepared(
    update(INSTALLED.table)
    .where(_installation.team == bindparam("by_team"), _installation.sealed == bindparam("by_sealed"))
    .where(or_(_installation.renewed_until.is_(None), _installation.renewed_until < bindparam("now")))
    .values(renewed_until=bindparam("until"))
)
_SAVE_TOKENS = Prepared(
    update(INSTALLED.table)
    .where(_installation.team == bindparam("by_team"))
    .values(sealed=bindparam("sealed"), expires_at=bindparam("expires_at"), renewed_until=None)
)
_RELEASE_MESSAGES = Prepared(
    update(OUTBOX)
    .where(and_(OUTBOX.c.team == bindparam("by_team"), OUTBOX.c.state == PENDING, OUTBOX.c.why == ABSENT))
    .values(ready_at=bindparam("now"), why="")
)
_ISSUE = Prepared(insert(_states).values(state=bindparam("state"), until=bindparam("until")).inline())
_CONSUME = Prepared(
    delete(_states).where(_states.c.state == bindparam("by_state"), _states.c.until >= bindparam("now"))
)
_DELETE_EXPIRED = Prepared(delete(_states).where(_states.c.until < bindparam("now")))


class _Write(Protocol):
    def __call__(self, work: Callable[[DbConnection], Any], *, repeatable: bool) -> Awaitable[Any]: ...


class Installations:
    """Stores each tenant's installation, and the OAuth states of installations in progress."""

    def __init__(self, read: Callable[[Callable[[DbConnection], Any]], Awaitable[Any]], write: _Write) -> None:
        self._read, self._write = read, write

    async def find(self, team: str) -> Installed | None:
        """Return the installation for a workspace or organisation, even if it has been uninstalled."""
        installation: Installed | None = await self._read(lambda link: INSTALLED.one(link, _FIND, team=team))
        return installation

    async def all(self) -> tuple[Installed, ...]:
        """Return all active installations."""
        installations: tuple[Installed, ...] = await self._read(lambda link: INSTALLED.all(link, _ALL))
        return installations

    async def save(self, installed: Installed) -> None:
        """Save an installation, replacing any earlier one, and release the outbox messages that waited for it."""

        def work(link: DbConnection) -> None:
            link.change(_DELETE, by_team=installed.team)
            INSTALLED.add(link, installed)
            link.change(_RELEASE_MESSAGES, by_team=installed.team, now=installed.installed_at)
            link.posted = True

        await self._write(work, repeatable=True)

    async def end(self, team: str, at: datetime) -> None:
        """Mark a workspace, or an organisation and all its workspaces, as uninstalled.

        The tokens are deleted. The rows remain.
        """
        await self._write(lambda link: link.change(_END, by_team=team, at=at), repeatable=True)

    async def begin_renewal(self, old: Installed, now: datetime, until: datetime) -> bool:
        """Take a lease on refreshing these tokens. False if another process has refreshed them or holds the lease."""
        changed = await self._write(
            lambda link: link.change(_LEASE_TOKENS, by_team=old.team, by_sealed=old.sealed, now=now, until=until),
            repeatable=False,
        )
        return bool(changed)

    async def save_tokens(self, team: str, sealed: str, expires_at: datetime | None) -> None:
        """Save refreshed tokens and release the lease. From now on Slack may reject the old ones."""
        values = {"by_team": team, "sealed": sealed, "expires_at": expires_at}
        await self._write(lambda link: link.change(_SAVE_TOKENS, **values), repeatable=True)

    async def issue(self, state: str, now: datetime, until: datetime) -> None:
        """Store a new OAuth state, and delete expired ones."""

        def work(link: DbConnection) -> None:
            link.change(_DELETE_EXPIRED, now=now)
            link.change(_ISSUE, state=state, until=until)

        await self._write(work, repeatable=True)

    async def consume(self, state: str, now: datetime) -> bool:
        """Use up an OAuth state. False if it is unknown, expired or already used."""
        return bool(await self._write(lambda link: link.change(_CONSUME, by_state=state, now=now), repeatable=False))

    # Names from earlier releases.
    keep = save
    renewed = save_tokens
