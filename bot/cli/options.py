"""What commands share before they open the database. This module is imported for `--help`, so it must stay light."""

import argparse
import os
import shutil
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import wraps
from pathlib import Path
from typing import Any

lazy from bot.text import words


class CommandError(Exception):
    """A command cannot run, and has changed nothing. The message is printed as one line, and the exit status is 2."""


def prints_command_errors[**P](command: Callable[P, int]) -> Callable[P, int]:
    """Make a command print a CommandError to its `err` argument and return 2, so that it works outside `main` too."""

    @wraps(command)
    def run(*args: P.args, **kwargs: P.kwargs) -> int:
        try:
            return command(*args, **kwargs)
        except CommandError as error:
            err: Any = kwargs.get("err", sys.stderr)
            print(error, file=err)
            return 2

    return run


def add_team_option(parser: argparse.ArgumentParser) -> argparse.ArgumentParser:
    parser.add_argument("--team", default="", metavar="ID", help="the workspace ID, if the name is in several")
    return parser


@contextmanager
def stage_files(folder: Path) -> Iterator[Path]:
    """Yield a temporary folder, and move its files into `folder` once the block has succeeded.

    `folder` is created if needed, and removed again if nothing was written. Raises CommandError if it is unusable.
    """
    created = [path for path in (folder, *folder.parents) if not os.path.lexists(path)]
    try:
        staging = _create_staging_folder(folder)
        try:
            yield staging
            for file in sorted(path for path in staging.rglob("*") if path.is_file()):
                target = folder / file.relative_to(staging)
                target.parent.mkdir(parents=True, exist_ok=True)
                file.replace(target)
        finally:
            shutil.rmtree(staging, ignore_errors=True)
    finally:
        for path in created:
            with suppress(OSError):  # It holds the new files.
                path.rmdir()


def _create_staging_folder(folder: Path) -> Path:
    try:
        folder.mkdir(parents=True, exist_ok=True)
        return folder / Path(tempfile.mkdtemp(prefix=".quorate-", dir=folder)).name
    except OSError as error:
        raise CommandError(words().say("folder-unusable", folder=str(folder), reason=error.strerror)) from None
