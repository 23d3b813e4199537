"""A folder that acts as an administrator's machine, so that a test can run the commands of a guide."""

import asyncio
import os
import re
import subprocess
import sys
from pathlib import Path

from tests.operating.installing import share_dependencies
from tests.support.commands import START_SECONDS, until_status
from tests.support.faults.bot_process import free_port
from tests.support.log_guard import check_output
from tests.support.postgres import programs
from tests.support.waiting import TIMEOUT_SECONDS

COMMAND_SECONDS = 600


def read_commands(guide, heading):
    """Return the lines of the first shell block after a heading."""
    return read_blocks(guide, heading)[0]


def read_blocks(guide, heading):
    """Return the lines of each shell block in a section."""
    section = guide.split(f"\n## {heading}\n")[1].split("\n## ")[0]
    blocks = re.findall(r"```sh\n(.*?)```", section, re.DOTALL)
    return [[line.strip() for line in block.strip().splitlines()] for block in blocks]


class Machine:
    """Paths in /opt, /var, /etc and /usr/local move into `root`. This class does the work of systemd, and leaves out apt."""

    def __init__(self, root, settings):
        self.root = root
        self.source, self.venv, self.state = root / "source", root / "opt/quorate", root / "var/lib/quorate"
        for folder in (self.source, self.state, root / "var/backups", root / "etc", root / "usr/local/bin"):
            folder.mkdir(parents=True)
        ours = ("PYTHON", "SLACK_", "QUORATE_", "DATABASE_", "SMTP_", "MAIL_", "GIT_")
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(ours)}
        self.environment["PIP_COMPILE"] = "0"
        self.environment["PATH"] = os.pathsep.join(
            [str(root / "usr/local/bin"), str(Path(sys.executable).parent), os.environ["PATH"]]
        )
        port = free_port()
        self.settings = settings | {"QUORATE_PORT": str(port)}
        self.url = f"http://127.0.0.1:{port}"
        self.service = None
        self._write_settings()

    @property
    def database(self):
        return self.settings.get("DATABASE_URL", f"sqlite:///{self.state}/quorate.db")

    def _write_settings(self):
        lines = (f"{name}={value}\n" for name, value in self.settings.items())
        (self.root / "etc/quorate.env").write_text("".join(lines))

    def use_postgres(self, server):
        """Make a test's own server this machine's PostgreSQL. It trusts everyone, so no one needs `runuser`."""
        self.environment = {name: value for name, value in self.environment.items() if not name.startswith("PG")}
        self.environment |= {"PGHOST": str(server.folder), "PGUSER": "postgres"}
        self.environment["PATH"] = os.pathsep.join([str(programs()), self.environment["PATH"]])
        self.settings["DATABASE_URL"] = f"postgresql://quorate@/quorate?host={server.folder}"
        self._write_settings()

    def relocate(self, text):
        text = text.replace("runuser -u postgres -- ", "")
        text = text.replace("@localhost/quorate", f"@/quorate?host={self.environment.get('PGHOST')}")
        return re.sub(r"/(opt|var|etc|usr/local)/", rf"{self.root}/\1/", text)

    def _install_script(self, script, target):
        target.write_text(self.relocate(script.read_text()))
        target.chmod(0o755)

    async def run(self, *words, folder=None, status=0):
        options = {"cwd": folder or self.source, "env": self.environment, "timeout": COMMAND_SECONDS}
        done = await asyncio.to_thread(subprocess.run, words, capture_output=True, text=True, **options)
        assert done.returncode == status, (words, done.stdout, done.stderr)
        return done.stdout + done.stderr

    async def follow(self, commands):
        folder = self.source
        for command in commands:
            line = self.relocate(command)
            match line.split():
                case ["apt-get", *_]:
                    pass
                case ["systemctl", action, "quorate"]:
                    await {"start": self.start, "stop": self.stop}[action]()
                case ["install", "-m", "755", script, target]:
                    self._install_script(Path(folder, script), Path(target))
                case ["cd", path]:
                    folder = path
                case _:
                    await self.run("sh", "-ec", line, folder=folder)
                    share_dependencies(self.venv)

    async def start(self, program="quorate", arguments=("serve",)):
        assert self.service is None, "Quorate is already running"
        with (self.root / "log").open("w") as log:
            self.service = await asyncio.create_subprocess_exec(
                self.venv / "bin" / program,
                *arguments,
                cwd=self.state,
                env=self.environment | self.settings,
                stderr=log,
            )
        await until_status(f"{self.url}/readyz", 200, START_SECONDS)

    async def stop(self):
        if self.service is None:
            return
        service, self.service = self.service, None
        if service.returncode is None:
            service.terminate()
        status = await asyncio.wait_for(service.wait(), TIMEOUT_SECONDS)
        log = (self.root / "log").read_text()
        assert status == 0, log
        check_output(log)
