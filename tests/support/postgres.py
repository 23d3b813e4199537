"""A private PostgreSQL server for tests, started from the system's installation."""

import os
import shutil
import subprocess
import tempfile
from contextlib import suppress
from functools import cache
from pathlib import Path

import pytest

from tests.support.tiers import forbid_postgres_in_quick_tier

PLACES = ("/usr/lib/postgresql/*/bin", "/usr/pgsql-*/bin", "/opt/homebrew/opt/postgresql*/bin")
"""Where packages install the server programs. The newest version is used."""


@cache
def programs() -> Path:
    """Return the folder that holds `initdb`. If there is none, skip the test, or fail it in CI."""
    named, on_path = os.environ.get("QUORATE_POSTGRESQL"), shutil.which("initdb")
    if named or on_path:
        return Path(named or Path(on_path).resolve().parent)
    folders = [folder for place in PLACES for folder in Path("/").glob(place[1:]) if (folder / "initdb").exists()]
    if folders:
        return max(folders, key=_version)
    reason = "No PostgreSQL here: install one, or name the folder that holds its initdb in QUORATE_POSTGRESQL."
    if os.environ.get("CI"):
        pytest.fail(reason)
    pytest.skip(reason)


def _version(folder):
    return [int(part) for part in "".join(c if c.isdigit() else " " for c in str(folder)).split()]


@cache
def server_user() -> str | None:
    """Return the user to run the server as, because PostgreSQL refuses to run as root."""
    if os.geteuid() != 0:
        return None
    with suppress(KeyError):
        import pwd

        return pwd.getpwnam("postgres").pw_name
    return "nobody"


class PostgresServer:
    """A server that keeps its data and its Unix socket in one folder, and opens no TCP port."""

    def __init__(self, folder: Path | None = None) -> None:
        forbid_postgres_in_quick_tier()
        programs()  # skip the test before creating a folder
        self.folder = folder or Path(tempfile.mkdtemp(prefix="quorate-pg-"))
        self.folder.mkdir(exist_ok=True)
        if server_user():
            shutil.chown(self.folder, server_user())
        self.data = self.folder / "data"

    def url(self, database: str = "postgres") -> str:
        return f"postgresql://postgres@/{database}?host={self.folder}"

    def run(self, program: str, *given: str) -> None:
        """Run a PostgreSQL program. Its output goes to a file, because a server would keep a pipe open for ever."""
        with (self.folder / f"{program}.said").open("w+") as output:
            result = subprocess.run(
                [programs() / program, *given],
                check=False,
                user=server_user(),
                extra_groups=[] if server_user() else None,
                cwd=self.folder,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                timeout=120,
            )
            output.seek(0)
            assert result.returncode == 0, f"{program}: {output.read()}"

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
        """Stop at once, as if the host had crashed. Only what is already on disk survives."""
        self.run("pg_ctl", "-w", "-D", str(self.data), "-m", "immediate", "stop")
