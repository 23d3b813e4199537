"""Debian's Exim on loopback, with its own configuration and spool. It has no routers, so no email can leave it."""

import asyncio
import os
import shutil
import socket
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

USER, PASSWORD = "clerk", "right-c4nary"
CONFIGURATION = """
primary_hostname = mail.council.example
local_interfaces = 127.0.0.1
daemon_smtp_ports = {port}
spool_directory = {folder}/spool
log_file_path = {folder}/spool/%s.log
pid_file_path = {folder}/spool/pid
notifier_socket =
keep_environment =
tls_advertise_hosts =
queue_only
log_selector = +received_recipients +8bitmime +subject
acl_smtp_rcpt = check_recipient

begin acl
check_recipient:
  deny !authenticated = *
       message = authentication required
  deny !senders = {sender}
       message = 5.7.1 <$sender_address>: Sender address rejected: not owned by user $authenticated_id
  deny !domains = lsearch;{folder}/domains
       message = relay not permitted
  deny local_parts = gone
       message = Unrouteable address
  accept

begin authenticators
plain:
  driver = plaintext
  public_name = PLAIN
  server_condition = ${{if and {{{{eq{{$auth2}}{{{user}}}}}{{eq{{$auth3}}{{{password}}}}}}}}}
  server_set_id = $auth2
"""


@dataclass
class Exim:
    folder: Path
    port: int

    def get_url(self, password: str = PASSWORD) -> str:
        return f"smtp://{f'{USER}:{password}@' if password else ''}127.0.0.1:{self.port}"

    def allow(self, *domains: str) -> None:
        """Accept email for these domains only."""
        (self.folder / "domains").write_text("".join(f"{domain}\n" for domain in domains))
        (self.folder / "domains").chmod(0o644)

    def find_in_log(self, words: str) -> list[str]:
        log = self.folder / "spool/main.log"
        return [line for line in log.read_text().splitlines() if words in line] if log.exists() else []

    def list_recipients(self) -> list[str]:
        return [line.rpartition(" for ")[2] for line in self.find_in_log(" <= ")]


def _find_program() -> str:
    if program := shutil.which("exim4") or shutil.which("exim4", path="/usr/sbin"):
        return program
    reason = "No Exim here: install exim4-daemon-light."
    return pytest.fail(reason) if os.environ.get("CI") else pytest.skip(reason)


def _prepare(folder: Path, sender: str) -> Exim:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        exim = Exim(folder, probe.getsockname()[1])
    facts = {"port": exim.port, "folder": folder, "sender": sender, "user": USER, "password": PASSWORD}
    (folder / "exim.conf").write_text(CONFIGURATION.format(**facts))
    (folder / "exim.conf").chmod(0o644)
    (folder / "spool").mkdir()
    if os.geteuid() == 0:  # Started by root, Exim changes to its own user.
        folder.chmod(0o755)
        shutil.chown(folder / "spool", "Debian-exim", "Debian-exim")
    exim.allow("practice.example")
    return exim


@asynccontextmanager
async def start_exim(sender: str) -> AsyncIterator[Exim]:
    program = _find_program()
    with TemporaryDirectory(prefix="exim-") as name:  # Exim's user can't enter pytest's folders.
        exim = _prepare(Path(name), sender)
        process = await asyncio.create_subprocess_exec(program, "-C", f"{name}/exim.conf", "-bdf")
        try:
            async with asyncio.timeout(60):
                while not exim.find_in_log("daemon started"):
                    assert process.returncode is None, "Exim did not start"
                    await asyncio.sleep(0.05)
            yield exim
        finally:
            if process.returncode is None:
                process.terminate()
            await process.wait()
