"""Create the demo's empty database in a second process, while the first is busy importing the app.

Running every migration takes a third as long as those imports, so on two cores this removes it from the wait.
"""

import gc
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

lazy from storage.migrations import migrate
lazy from storage.store import create_engine


@dataclass(frozen=True, slots=True)
class EmptyDatabase:
    """A SQLite file that `process` is creating."""

    file: Path
    process: subprocess.Popen[bytes]

    @contextmanager
    def copy(self) -> Iterator[str]:
        """Give the URL of a temporary copy. If the process failed, the bot creates the database when it starts."""
        with tempfile.TemporaryDirectory(prefix="quorate-") as folder:
            copy = Path(folder) / "rehearsal.db"
            if self.process.wait() == 0:
                shutil.copyfile(self.file, copy)
            yield f"sqlite:///{copy}"


@contextmanager
def prepare_empty_database() -> Iterator[EmptyDatabase]:
    """Start creating the database and return at once. Leaving the context ends the process and removes the file."""
    path = os.pathsep.join(entry or str(Path.cwd()) for entry in sys.path)
    with tempfile.TemporaryDirectory(prefix="quorate-") as folder:
        file = Path(folder) / "empty.db"
        command = [sys.executable, "-P", "-m", __name__, str(file)]
        with subprocess.Popen(command, env=os.environ | {"PYTHONPATH": path}, stderr=subprocess.DEVNULL) as process:  # noqa: S603 - our own program
            try:
                yield EmptyDatabase(file, process)
            finally:
                process.kill()


def _create(file: str) -> None:
    gc.disable()  # The process ends before its garbage matters.
    database = create_engine(f"sqlite:///{file}").database
    migrate(database)
    database.dispose()  # Closing the last connection moves the write-ahead log into the file.


if __name__ == "__main__":
    _create(sys.argv[1])
