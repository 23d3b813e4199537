"""A PostgreSQL server of a test's own, made with the programs that the system has."""

from __future__ import annotations

import os
import shutil
import subprocess
import tempfile
from contextlib import suppress
from functools import cache
from pathlib import Path

import pytest

from tests.tiers import forbid_in_quick_tier

PLACES = ("/usr/lib/postgresql/*/bin", "/usr/pgsql-*/bin", "/opt/homebrew/opt/postgresql*/bin")
"""Where packages put what belongs to a server; the newest version counts."""


@cache
def programs() -> Path:
    """The folder of `initdb` and the rest. Without one the test skips and says why; in CI it fails."""
    named, on_path = os.environ.get("QUORATE_POSTGRESQL"), shutil.which("initdb")
    if named or on_path:
        return Path(named or Path(on_path).resolve().parent)
    found = [folder for place in PLACES for folder in Path("/").glob(place[1:]) if (folder / "initdb").exists()]
    if found:
        return max(found, key=_version)
    why = "No PostgreSQL here: install one, or name the folder that holds its initdb in QUORATE_POSTGRESQL."
    if os.environ.get("CI"):
        pytest.fail(why)
    pytest.skip(why)


def _version(folder):
    return [int(part) for part in "".join(c if c.isdigit() else " " for c in str(folder)).split()]


@cache
def server_user() -> str | None:
    """PostgreSQL refuses to run as root, so root lends it somebody else's name."""
    if os.geteuid() != 0:
        return None
    with suppress(KeyError):
        import pwd

        return pwd.getpwnam("postgres").pw_name
    return "nobody"


class PostgresServer:
    """A folder with its data; its socket lies beside them, and no port is open."""

    def __init__(self, folder: Path | None = None) -> None:
        forbid_in_quick_tier("postgres")
        programs()  # before a folder is made for nothing
        self.folder = folder or Path(tempfile.mkdtemp(prefix="quorate-pg-"))
        self.folder.mkdir(exist_ok=True)
        if server_user():
            shutil.chown(self.folder, server_user())
        self.data = self.folder / "data"

    def url(self, database: str = "postgres") -> str:
        return f"postgresql://postgres@/{database}?host={self.folder}"

    def run(self, program: str, *given: str) -> None:
        """What it says goes into a file: a server that it starts would keep a pipe open for ever."""
        with (self.folder / f"{program}.said").open("w+") as said:
            done = subprocess.run(
                [programs() / program, *given],
                check=False,
                user=server_user(),
                extra_groups=[] if server_user() else None,
                cwd=self.folder,
                stdin=subprocess.DEVNULL,
                stdout=said,
                stderr=subprocess.STDOUT,
                timeout=120,
            )
            said.seek(0)
            assert done.returncode == 0, f"{program}: {said.read()}"

    def create(self, *settings: str) -> None:
        self.run(
            "initdb", "--auth=trust", "--encoding=utf8", "--locale=C.UTF-8", "-U", "postgres", "-D", str(self.data)
        )
        with (self.data / "postgresql.conf").open("a") as file:
            file.writelines(f"{setting}\n" for setting in ("listen_addresses = ''", *settings))

    def start(self) -> None:
        log = str(self.folder / "log")
        self.run("pg_ctl", "-w", "-D", str(self.data), "-l", log, "-o", f"-k {self.folder}", "start")

    def kill(self) -> None:
        """As when its host dies: nothing is finished. What was on disk stays."""
        self.run("pg_ctl", "-w", "-D", str(self.data), "-m", "immediate", "stop")
