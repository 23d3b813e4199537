"""Runs PostgreSQL's `pg_dump` and `pg_restore` on the database in a URL. No password goes on their command lines."""

import os
import signal
import subprocess
from pathlib import Path
from typing import IO

from psycopg import pq
from psycopg.conninfo import make_conninfo

from storage.database.failures import DumpError
from storage.database.server_connection import read_connection_options

_SIGNATURE = b"PGDMP"
_SECRET = b"*"
"""How libpq marks an option that must not be shown."""


def dump(url: str, target: Path) -> None:
    """Write a snapshot of the database to a new file that only its owner can read, without blocking writers."""
    target.touch(mode=0o600, exist_ok=False)
    with target.open("wb") as written:
        _run("pg_dump", url, "--format=custom", stdout=written)
        os.fsync(written.fileno())


def is_dump(file: Path) -> bool:
    with file.open("rb") as stream:
        return stream.read(len(_SIGNATURE)) == _SIGNATURE


def load(backup: Path, url: str) -> None:
    """Load a dump into an empty database. The URL's role owns the result, because the dump's roles may not exist."""
    options = ("--single-transaction", "--no-owner", "--no-privileges", "--no-comments", "--no-tablespaces")
    _run("pg_restore", url, *options, str(backup.absolute()))


def _run(program: str, url: str, *arguments: str, stdout: IO[bytes] | int = subprocess.DEVNULL) -> None:
    """Raises DumpError with the first line of the program's error. Later lines can quote a confidential row."""
    public, secrets = _separate_secrets(read_connection_options(url), program)
    try:
        done = subprocess.run(  # noqa: S603  no shell is involved
            [program, "--no-password", f"--dbname={make_conninfo('', **public)}", *arguments],
            env=os.environ | secrets,
            stdin=subprocess.DEVNULL,
            stdout=stdout,
            stderr=subprocess.PIPE,
            text=True,
            errors="replace",
            check=False,
        )
    except FileNotFoundError:
        raise DumpError(f"{program} is not installed. On Debian, it is in the package postgresql-client") from None
    if done.returncode < 0:
        raise DumpError(f"{program} was stopped: {signal.strsignal(-done.returncode)}")
    if done.returncode:
        lines = [line for line in done.stderr.splitlines() if line.startswith(f"{program}:")]
        raise DumpError((lines or done.stderr.splitlines() or [f"{program} failed"])[0])


def _separate_secrets(options: dict[str, str], program: str) -> tuple[dict[str, str], dict[str, str]]:
    """Return the options that anyone on the machine may see, and the environment variables that hold the others."""
    public, secrets = dict(options), {}
    for option in pq.Conninfo.get_defaults():
        if option.dispchar == _SECRET and (name := option.keyword.decode()) in public:
            if not option.envvar:
                raise DumpError(f"{program} would show the URL's {name} to other users: move it to a service file")
            secrets[option.envvar.decode()] = public.pop(name)
    return public, secrets
