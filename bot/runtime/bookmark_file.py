"""Keeps the database's newest bookmark in a file, which outlasts a restore of the database alone.

See `storage/bookmarks.py`.
"""

import asyncio
import os
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

import structlog
from pydantic import TypeAdapter, ValidationError

from storage.bookmarks import Bookmark, Bookmarks
from storage.database.failures import OutdatedError, ReplacedError

log = structlog.get_logger(__name__)

_FORMAT = TypeAdapter(Bookmark)


@dataclass(slots=True)
class BookmarkFile:
    """Without a `folder`, the bookmark is kept only while the process runs."""

    bookmarks: Bookmarks
    folder: Path | None
    _written: Bookmark | None = None
    _has_warned: bool = False
    _has_reported: bool = False

    async def check(self) -> None:
        """Raise OutdatedError if the database is behind the file."""
        kept = []
        if self.folder is not None:
            with suppress(OSError, ValidationError):  # There is none yet, or a power cut left it empty.
                kept.append(_FORMAT.validate_json((await self._locate(self.folder)).read_bytes()))
        await self.bookmarks.check(kept)

    async def update(self) -> None:
        """Bookmark the latest event, unless the database has gone back in time since the last call."""
        try:
            bookmark = await self.bookmarks.advance()
        except (OutdatedError, ReplacedError) as error:
            if not self._has_reported:
                log.error("database out of date", advice=f"Stop Quorate. The database cannot be used: {error}")  # noqa: TRY400
            self._has_reported = True
            return
        self._has_reported = False
        if self.folder is None or bookmark is None or bookmark == self._written:
            return
        try:
            await asyncio.to_thread(_replace, await self._locate(self.folder), _FORMAT.dump_json(bookmark))
        except OSError as error:
            if not self._has_warned:
                log.warning("bookmark not saved", trouble=error.strerror)
            self._has_warned = True
        else:
            self._written = bookmark

    async def _locate(self, folder: Path) -> Path:
        return folder / f"quorate-{(await self.bookmarks.read_installation())[:8]}.bookmark"


def _replace(file: Path, content: bytes) -> None:
    staged = file.with_suffix(f".{os.getpid()}.bookmark")
    staged.write_bytes(content)
    staged.replace(file)
