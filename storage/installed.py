"""OAuth installations and states. The app reads and writes them directly, outside any user's transaction."""

from collections.abc import Awaitable, Callable, Sequence
from datetime import datetime
from typing import Any, Protocol

from sqlalchemy import and_, bindparam, delete, insert, or_, select, update

from storage import tables as t
from storage.database.connection import DbConnection
from storage.facts.base import columns_of, table_of
from storage.facts.installed import Installed
from storage.queries import organisations
from storage.queries.outbox import PENDING
from storage.queries.outbox import TABLE as OUTBOX
from storage.queries.scope import build_insert

ABSENT = "not installed"
"""The reason recorded on an outbox message whose workspace has uninstalled the app."""
_installation = table_of(Installed).c
_states = table_of(t.InstallStates)
_FIND = select(*columns_of(Installed)).where(_installation.team == bindparam("team"))
_SELECT_ACTIVE = select(*columns_of(Installed)).where(_installation.ended_at.is_(None)).order_by(_installation.team)
_DELETE = delete(table_of(Installed)).where(_installation.team == bindparam("by_team"))
_shares_token = and_(_installation.organisation == bindparam("by_team"), _installation.sealed == "")
_SELECT_SHARING = select(_installation.team).where(_shares_token).order_by(_installation.team)
_end = update(table_of(Installed)).where(_installation.ended_at.is_(None)).values(ended_at=bindparam("at"), sealed="")
_END = _end.where(_installation.team == bindparam("by_team"))
_END_IF_UNCHANGED = _end.where(
    _installation.team == bindparam("by_team"), _installation.sealed == bindparam("by_sealed")
)
_END_SHARING = _end.where(_shares_token)
_RESUME_SHARING = update(table_of(Installed)).where(_shares_token).values(ended_at=None)
_LEASE_TOKENS = (
    update(table_of(Installed))
    .where(_installation.team == bindparam("by_team"), _installation.sealed == bindparam("by_sealed"))
    .where(or_(_installation.renewed_until.is_(None), _installation.renewed_until < bindparam("now")))
    .values(renewed_until=bindparam("until"))
)
_SAVE_TOKENS = (
    update(table_of(Installed))
    .where(_installation.team == bindparam("by_team"), _installation.ended_at.is_(None))
    .values(sealed=bindparam("sealed"), expires_at=bindparam("expires_at"), renewed_until=None)
)
_REPLACE_ENCRYPTION = (
    update(table_of(Installed))
    .where(_installation.team == bindparam("by_team"), _installation.sealed == bindparam("by_sealed"))
    .values(sealed=bindparam("sealed"))
)
_RELEASE_MESSAGES = (
    update(OUTBOX)
    .where(and_(OUTBOX.c.team == bindparam("by_team"), OUTBOX.c.state == PENDING, OUTBOX.c.why == ABSENT))
    .values(ready_at=bindparam("now"), why="")
)
_ISSUE = insert(_states).values(state=bindparam("state"), until=bindparam("until")).inline()
_CONSUME = delete(_states).where(_states.c.state == bindparam("by_state"), _states.c.until >= bindparam("now"))
_DELETE_EXPIRED = delete(_states).where(_states.c.until < bindparam("now"))


def _require_team(team: str) -> None:
    """Refuse an empty ID, which is the `organisation` of every ordinary workspace and so would match them all."""
    if not team:
        raise ValueError("a workspace or organisation ID is required")


class _Write(Protocol):
    def __call__(self, work: Callable[[DbConnection], Any], *, repeatable: bool) -> Awaitable[Any]: ...


class Installations:
    """Stores each tenant's installation, and the OAuth states of installations in progress."""

    def __init__(self, read: Callable[[Callable[[DbConnection], Any]], Awaitable[Any]], write: _Write) -> None:
        self._read, self._write = read, write

    async def find(self, team: str) -> Installed | None:
        """Return the installation for a workspace or organisation, even if it has been uninstalled."""
        installation: Installed | None = await self._read(lambda link: link.fact(Installed, _FIND, team=team))
        return installation

    async def all(self) -> tuple[Installed, ...]:
        """Return all active installations."""
        installations: tuple[Installed, ...] = await self._read(lambda link: link.facts(Installed, _SELECT_ACTIVE))
        return installations

    async def save(self, installed: Installed) -> None:
        """Save an installation, replacing any earlier one, and release the outbox messages that waited for it.

        An organisation's installation also resumes the workspaces that share its token.
        """
        _require_team(installed.team)

        def work(link: DbConnection) -> None:
            link.change(_DELETE, by_team=installed.team)
            link.run(build_insert(Installed), vars(installed))
            link.change(_RESUME_SHARING, by_team=installed.team)
            for (team,) in [(installed.team,), *link.rows(_SELECT_SHARING, by_team=installed.team)]:
                link.change(_RELEASE_MESSAGES, by_team=team, now=installed.installed_at)
            link.posted = True

        await self._write(work, repeatable=True)

    async def end(self, team: str, at: datetime, sealed: str | None = None) -> bool:
        """Mark a workspace, or an organisation and the workspaces that share its token, as uninstalled.

        The tokens are deleted. The rows remain. With `sealed`, nothing changes if those tokens have been replaced.
        Returns whether the installation was ended.
        """
        _require_team(team)

        def work(link: DbConnection) -> bool:
            if not link.change(_END if sealed is None else _END_IF_UNCHANGED, by_team=team, by_sealed=sealed, at=at):
                return False
            link.change(_END_SHARING, by_team=team, at=at)
            return True

        return bool(await self._write(work, repeatable=True))

    async def list_sharing(self, organisation: str) -> list[str]:
        """Return the workspaces that use this organisation's token."""
        _require_team(organisation)
        return [team for (team,) in await self._read(lambda link: link.rows(_SELECT_SHARING, by_team=organisation))]

    async def find_workspaces(self, organisation: str, ids: Sequence[str], channel: str, person: str) -> list[str]:
        """Return the organisation's workspaces that a request can be about. See `storage.queries.organisations`."""
        _require_team(organisation)
        return list(
            await self._read(lambda link: organisations.find_workspaces(link, organisation, ids, channel, person))
        )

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

    async def replace_encryption(self, old: Installed, sealed: str) -> bool:
        """Store the same tokens under another key. False if another process has since replaced or deleted them."""
        values = {"by_team": old.team, "by_sealed": old.sealed, "sealed": sealed}
        return bool(await self._write(lambda link: link.change(_REPLACE_ENCRYPTION, **values), repeatable=True))

    async def issue(self, state: str, now: datetime, until: datetime) -> None:
        """Store a new OAuth state, and delete expired ones."""

        def work(link: DbConnection) -> None:
            link.change(_DELETE_EXPIRED, now=now)
            link.change(_ISSUE, state=state, until=until)

        await self._write(work, repeatable=True)

    async def consume(self, state: str, now: datetime) -> bool:
        """Use up an OAuth state. False if it is unknown, expired or already used."""
        return bool(await self._write(lambda link: link.change(_CONSUME, by_state=state, now=now), repeatable=False))
