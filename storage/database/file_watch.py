"""Notices when someone moves, deletes or overwrites an open SQLite file, which SQLite itself does not.

It would go on committing to a file that no one will open again, or mix an old copy's pages with new ones.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from storage.database.failures import ReplacedError


class FileWatch:
    """A file that was moved can be used again once it is back, as after a remount. One that was overwritten cannot."""

    def __init__(self, file: Path) -> None:
        self._file = file.absolute()
        self._inode: int | None = None
        self._trusted: tuple[int, int] | None = None
        self.is_overwritten = False

    def start(self) -> None:
        self._inode = self._file.stat().st_ino
        self._trusted = self.read_version()

    def read_version(self) -> tuple[int, int]:
        """Return a value that changes whenever the file does. Raises ReplacedError if it is not the one opened."""
        try:
            status = self._file.stat()
        except FileNotFoundError:
            raise ReplacedError from None
        if self.is_overwritten or status.st_ino != self._inode:
            raise ReplacedError
        return status.st_mtime_ns, status.st_size

    @property
    def was_written_by_others(self) -> bool:
        """Commits go to the journal, so this means another program's checkpoint, or a copy over the file."""
        return self.read_version() != self._trusted

    @contextmanager
    def writing(self) -> Iterator[None]:
        """Trust this process's own changes to the file, unless they would hide another's."""
        is_trusted = not self.was_written_by_others
        try:
            yield
        finally:
            if is_trusted:
                self._trusted = self.read_version()

    @contextmanager
    def examining(self) -> Iterator[None]:
        """Trust the file as it is now, unless the block raises."""
        version = self.read_version()
        yield
        self._trusted = version
