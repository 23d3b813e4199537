"""Recognises a database that has gone back in time, from bookmarks that were kept outside it.

Nothing in a snapshot shows that it is old: it looks like a failover, or like a machine that lost power. So Quorate
leaves the hash of the newest audit event in other places. The log only grows, so a database that lacks a bookmarked
event has lost something. It is then marked as outdated, and refused until `quorate restore` has dealt with the loss.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import String, bindparam, func, select, union_all, update

from storage import tables as t
from storage.database.connection import DbConnection
from storage.database.engine import Engine
from storage.database.failures import OutdatedError
from storage.facts.acts import UNKNOWN, WITHHELD
from storage.message_kinds import list_kinds
from storage.message_traits import Edits
from storage.queries.log import installation
from storage.queries.outbox import REDRAW_VALUES
from storage.queries.outbox import TABLE as OUTBOX

_heads, _events, _bodies = (t.table_of(table).c for table in (t.Heads, t.Events, t.Bodies))
_instance = t.table_of(t.Instance)
_team, _origin, _leaf = (bindparam(name, type_=String()) for name in ("team", "origin", "leaf"))

_SELECT_STATE = select(_instance.c.restored_at, _instance.c.compared_until, _instance.c.is_outdated)
_MARK_OUTDATED = update(_instance).values(is_outdated=bindparam("is_outdated"))
_bookmarks = select(
    _heads.team, _heads.origin, _heads.leaf, _heads.at, select(_instance.c.restored_at).scalar_subquery()
)
_newest = select(func.max(_heads.at)).where(_heads.body.is_not(None)).scalar_subquery()
_SELECT_NEWEST = _bookmarks.where(_heads.body.is_not(None), _heads.at == _newest).limit(1)
_SELECT_OF_LOG = _bookmarks.where(_heads.team == _team, _heads.origin == _origin)
_FIND_EVENT = union_all(
    select(_heads.team).where(_heads.team == _team, _heads.origin == _origin, _heads.leaf == _leaf),
    select(_events.team).where(_events.team == _team, _events.origin == _origin, _events.prev == _leaf),
)
_SELECT_ACTIVE_CHANNELS = (
    select(_bodies.team, _bodies.channel)
    .where(_heads.team == _bodies.team, _heads.body == _bodies.id)
    .group_by(_bodies.team, _bodies.channel)
    .order_by(func.max(_heads.at).desc())
    .limit(bindparam("most"))
)
_sent = OUTBOX.alias("sent").c
_latest_in_channel = (
    select(func.max(_sent.number))
    .where(_heads.team == bindparam("by_team"), _heads.origin == bindparam("by_origin"))
    .where(_bodies.team == _heads.team, _bodies.id == _heads.body)
    .where(_sent.team == _bodies.team, _sent.body == _bodies.id, _sent.to == _bodies.channel)
    .where(_sent.state != "buried", _sent.sent_ts != "", _sent.sent_hash != "", _sent.sent_hash != WITHHELD)
    # A comment is in a thread, which a channel's history leaves out.
    .where(*(_sent.kind != kind for kind in ("comment", *list_kinds(Edits.HISTORY))))
    .scalar_subquery()
)
_EDIT_LATEST = (
    update(OUTBOX).where(OUTBOX.c.number == _latest_in_channel).values({**REDRAW_VALUES, "sent_hash": UNKNOWN})
)


@dataclass(frozen=True, slots=True)
class Bookmark:
    """An event that was committed to a committee's audit log."""

    team: str
    origin: str
    leaf: str
    at: datetime
    restored_at: datetime | None
    """When the database had last been restored."""


class Bookmarks:
    """Reads and checks one database's bookmarks. After a check has failed, the store refuses all work."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self._newest: tuple[Bookmark, ...] = ()
        self.is_outdated = False
        engine.check_connections(lambda link: not self._newest or self._mark_if_behind(link, self._newest))

    async def read_installation(self) -> str:
        """Return the ID that the database shares with its copies."""
        return await self._engine.read(installation)

    async def list_active_channels(self, most: int) -> list[tuple[str, str]]:
        """Return `(team, channel)` for the committees that were most recently active."""
        return await self._engine.read(lambda link: link.rows(_SELECT_ACTIVE_CHANNELS, most=most))

    async def read(self, team: str, body: str) -> Bookmark | None:
        """Return a bookmark for a committee's latest event."""
        row = await self._engine.read(
            lambda link: link.row(_SELECT_OF_LOG, team=team, origin=f"{installation(link)}/{body}")
        )
        return None if row is None else Bookmark(*row)

    async def advance(self) -> Bookmark | None:
        """Return a bookmark for the latest event of any committee. Raises OutdatedError if the last one has gone."""
        await self.check(self._newest)
        self._newest = tuple(Bookmark(*row) for row in await self._engine.read(lambda link: link.rows(_SELECT_NEWEST)))
        return next(iter(self._newest), None)

    async def check(self, bookmarks: Iterable[Bookmark]) -> None:
        """Raise OutdatedError if the database lacks one of these events, or has ever failed this check."""
        distinct = set(bookmarks)
        if not await self._engine.read(lambda link: _has_all(link, distinct)):
            await self._engine.write(lambda link: self._mark_if_behind(link, distinct), repeatable=True)
        if self.is_outdated:
            raise OutdatedError

    async def queue_edit(self, bookmark: Bookmark) -> None:
        """Have the latest message in the committee's channel sent again as an edit, which gives it a new bookmark."""

        def work(link: DbConnection) -> None:
            link.change(_EDIT_LATEST, by_team=bookmark.team, by_origin=bookmark.origin)
            link.posted = True

        await self._engine.write(work, repeatable=True)

    def _mark_if_behind(self, link: DbConnection, bookmarks: Iterable[Bookmark]) -> bool:
        """Return whether the database is current. The mark stops other processes, and tells a restore of the gap."""
        if _has_all(link, bookmarks):
            return True
        self.is_outdated = True
        link.change(_MARK_OUTDATED, is_outdated=True)
        return False


def _has_all(link: DbConnection, bookmarks: Iterable[Bookmark]) -> bool:
    """Another installation's bookmarks are ignored."""
    ((restored_at, compared_until, is_outdated),) = link.rows(_SELECT_STATE)
    return not is_outdated and all(
        link.rows(_FIND_EVENT, team=bookmark.team, origin=bookmark.origin, leaf=bookmark.leaf)
        for bookmark in bookmarks
        if bookmark.origin.startswith(f"{installation(link)}/")
        and not _is_accounted_for(bookmark, restored_at, compared_until)
    )


def _is_accounted_for(bookmark: Bookmark, restored_at: datetime | None, compared_until: datetime | None) -> bool:
    """Return whether a later restore knew of the event, or took precautions because it could not know what was lost."""
    if restored_at is None or (bookmark.restored_at is not None and bookmark.restored_at >= restored_at):
        return False
    return compared_until is None or bookmark.at <= compared_until
