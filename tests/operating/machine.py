"""A folder that acts as an administrator's machine, so that a test can run the commands of a guide."""

import asyncio
import os
import pwd
import re
import shlex
import subprocess
import sys
from pathlib import Path

from tests.operating.installing import share_dependencies
from tests.support.commands import START_SECONDS, until_status
from tests.support.faults.bot_process import free_port
from tests.support.log_guard import check_output
from tests.support.postgres import programs, server_user
from tests.support.waiting import TIMEOUT_SECONDS

COMMAND_SECONDS = 600
DEBIANS_PYTHON = Path("/usr/bin/python3")
PASSWORD = "PASSWORD"
"""What the manual writes for a role's password, and so what the administrator types."""


def read_commands(guide, heading):
    """Return the lines of the first shell block after a heading."""
    return read_blocks(guide, heading)[0]


def read_blocks(guide, heading):
    """Return the lines of each shell block between a heading and the next."""
    section = re.split(r"\n##+ ", guide.split(f"## {heading}\n")[1])[0]
    blocks = re.findall(r"```sh\n(.*?)```", section, re.DOTALL)
    return [[line.strip() for line in block.strip().splitlines()] for block in blocks]


def find_service_user():
    """Return a user to stand in for `quorate`, or None if the tests can't run their Python as anyone else."""
    if os.geteuid() != 0:
        return None
    user = pwd.getpwnam("nobody")
    try:
        subprocess.run([sys.executable, "-c", "import psycopg"], capture_output=True, check=True, **_become(user))
    except OSError, subprocess.CalledProcessError:
        return None
    return user


def _become(user):
    return {} if user is None else {"user": user.pw_uid, "group": user.pw_gid, "extra_groups": []}


class Machine:
    """System folders such as /opt and /etc move into `root`. This class does the work of systemd, and leaves out apt.

    No user is created. The units run as `user`, or as whoever runs the tests.
    """

    def __init__(self, root, settings):
        self.root = root
        self.source, self.venv, self.state = root / "source", root / "opt/quorate", root / "var/lib/quorate"
        self.backups, stand_ins = root / "var/backups/quorate", root / "stand-ins"
        for folder in (self.source, self.state, self.backups.parent, root / "etc", root / "usr/local/bin", stand_ins):
            folder.mkdir(parents=True)
        for name, script in {"useradd": "", "systemctl": '[ "$*" = daemon-reload ]'}.items():
            (stand_ins / name).write_text(f"#!/bin/sh\n{script}\n")
            (stand_ins / name).chmod(0o755)
        ours = ("PYTHON", "SLACK_", "QUORATE_", "DATABASE_", "SMTP_", "MAIL_", "GIT_", "PG")
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(ours)}
        self.environment["PIP_COMPILE"] = "0"
        self.environment["PGHOST"] = str(root)  # No line may reach a server that the test did not start.
        self.environment["PATH"] = os.pathsep.join(
            [str(stand_ins), str(root / "usr/local/bin"), str(Path(sys.executable).parent), os.environ["PATH"]]
        )
        port = free_port()
        self.settings = settings | {"QUORATE_PORT": str(port)}
        self.url = f"http://127.0.0.1:{port}"
        self.service = self.user = None
        self.timers = set()
        self.runs_pip = True
        self._write_settings()

    @property
    def database(self):
        return self.settings.get("DATABASE_URL", f"sqlite:///{self.state}/quorate.db")

    def _write_settings(self):
        lines = (f"{name}={value}\n" for name, value in self.settings.items())
        (self.root / "etc/quorate.env").write_text("".join(lines))

    def use_debians_python(self):
        """Make `python3` the one that earlier releases' guides installed, if this machine has it."""
        is_usable = "import ensurepip, sys; sys.exit(sys.version_info < (3, 11))"
        if DEBIANS_PYTHON.exists() and not subprocess.run([DEBIANS_PYTHON, "-c", is_usable], check=False).returncode:
            script = self.root / "stand-ins/python3"
            script.write_text(f'#!/bin/sh\nexec {DEBIANS_PYTHON} "$@"\n')
            script.chmod(0o755)

    def skip_pip(self):
        """Save time by using the `quorate` that the tests have, unless one is installed already."""
        self.runs_pip = False
        if not (self.venv / "bin").exists():
            (self.venv / "bin").mkdir(parents=True)
            (self.venv / "bin/quorate").symlink_to(Path(sys.executable).with_name("quorate"))

    def install_postgres(self, server):
        """Make a test's own server this machine's PostgreSQL. As on Debian, root has no role in it."""
        self.environment["PGHOST"] = str(server.folder)
        self.environment["PATH"] = os.pathsep.join([str(programs()), self.environment["PATH"]])

    def use_postgres(self):
        self.settings["DATABASE_URL"] = self.relocate(f"postgresql://quorate:{PASSWORD}@localhost/quorate")
        self._write_settings()

    def relocate(self, text):
        as_postgres = f"runuser -u {server_user()} -- " if server_user() else ""
        text = text.replace("runuser -u postgres -- ", f"{as_postgres}env PGUSER=postgres ")
        text = text.replace("-o quorate ", f"-o {self.user.pw_uid if self.user else os.geteuid()} ")
        text = re.sub(r"@localhost/(quorate\w*)", rf"@/\1?host={self.environment['PGHOST']}", text)
        return re.sub(r"/(opt|var|etc|usr/local|home|root)/", rf"{self.root}/\1/", text)

    def _install_script(self, script, target):
        target.write_text(self.relocate(script.read_text()))
        target.chmod(0o755)

    async def run(self, *words, folder=None, status=0, **options):
        """Run a command without a terminal, so that one that asks for a password reads `input`."""
        options = {"cwd": folder or self.source, "env": self.environment, "timeout": COMMAND_SECONDS} | options
        done = await asyncio.to_thread(
            subprocess.run, words, capture_output=True, text=True, start_new_session=True, **options
        )
        assert done.returncode == status, (words, done.stdout, done.stderr)
        return done.stdout + done.stderr

    async def follow(self, commands):
        """Run a guide's lines, and return what they printed."""
        folder, output = self.source, ""
        for command in commands:
            line = self.relocate(command)
            match line.split():
                case ["apt-get", *_]:
                    pass
                case ["editor", _]:
                    self._write_settings()
                case ["systemctl", "stop", "quorate"]:
                    await self.stop()
                case ["systemctl", "start", *units] | ["systemctl", "enable", "--now", *units]:
                    output += "".join([await self.start_unit(unit) for unit in units])
                case ["sh", "deploy/install"]:
                    await self._run_installer()
                case ["install", "-m", "755", script, target]:
                    self._install_script(Path(folder, script), Path(target))
                case ["cd", path]:
                    folder = path
                case _:
                    output += await self.run("sh", "-ec", line, folder=folder, input=f"{PASSWORD}\n" * 2)
                    if self.runs_pip:
                        share_dependencies(self.venv)
        return output

    async def _run_installer(self):
        lines = self.relocate((self.source / "deploy/install").read_text()).splitlines()
        if not self.runs_pip:
            lines = [line for line in lines if str(self.venv) not in line]
        # pip need not download a package that the tests have.
        first_pip = next((number for number, line in enumerate(lines) if "/pip " in line), 0)
        if first_pip:
            await self.run("sh", "-c", "\n".join(lines[:first_pip]), "deploy/install")
            share_dependencies(self.venv)
        await self.run("sh", "-c", "\n".join(lines), "deploy/install")
        command = self.root / "usr/local/bin/quorate"
        self._install_script(command, command)

    async def start_unit(self, name):
        """Start the server, note that a timer is on, or run an installed service to its end."""
        if name == "quorate":
            await self.start()
            return ""
        file = self.root / "usr/local/lib/systemd/system" / (name if "." in name else f"{name}.service")
        unit = dict(re.findall(r"^(\w+)=(.*)$", self.relocate(file.read_text()), re.MULTILINE))
        if file.suffix == ".timer":
            self.timers.add(file.stem)
            return ""
        assert unit["User"] == "quorate"
        settings = dict(line.split("=", 1) for line in (self.root / unit["EnvironmentFile"]).read_text().splitlines())
        options = {"folder": unit["WorkingDirectory"], "env": self._build_environment(settings), **_become(self.user)}
        return await self.run(*shlex.split(unit["ExecStart"]), **options)

    def _build_environment(self, settings):
        return self.environment | {"HOME": str(self.state)} | settings

    async def start(self, program="quorate", arguments=("serve",)):
        assert self.service is None, "Quorate is already running"
        with (self.root / "log").open("w") as log:
            self.service = await asyncio.create_subprocess_exec(
                self.venv / "bin" / program,
                *arguments,
                cwd=self.state,
                env=self._build_environment(self.settings),
                stderr=log,
                **_become(self.user),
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
