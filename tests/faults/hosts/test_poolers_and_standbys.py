"""Quorate behind a real PgBouncer, and the doctor's view of a real standby."""

import asyncio
import shutil
import socket
import subprocess
import tempfile
import time
from contextlib import contextmanager
from pathlib import Path

import psycopg
import pytest
from sqlalchemy import make_url

from bot.cli.doctor.remarks import Grade
from bot.cli.doctor.storage import check_database
from bot.services.consequences import open_store
from storage.database.care import inspect_database
from storage.database.failures import ForgetfulError
from tests.faults.hosts.pair import Pair
from tests.support.databases import postgres_url
from tests.support.postgres import server_user

pytestmark = pytest.mark.postgres

_CONFIG = """
[databases]
* = host={server} user=postgres
[pgbouncer]
unix_socket_dir = {folder}
listen_port = 5432
auth_type = any
pool_mode = {mode}
server_round_robin = {round_robin}
"""


def is_listening(path):
    """The socket's file exists a moment before it accepts connections."""
    with socket.socket(socket.AF_UNIX) as probe:
        return probe.connect_ex(str(path)) == 0


@contextmanager
def run_pgbouncer(mode, *, round_robin=0):
    """Yield the URL of a new database behind a PgBouncer that listens only on a Unix socket of its own."""
    program = shutil.which("pgbouncer") or shutil.which("pgbouncer", path="/usr/sbin")
    if program is None:
        pytest.skip("PgBouncer is not installed.")
    direct = make_url(postgres_url())
    with tempfile.TemporaryDirectory(prefix="quorate-pooler-") as folder:
        config = Path(folder, "pgbouncer.ini")
        config.write_text(
            _CONFIG.format(server=direct.query["host"], folder=folder, mode=mode, round_robin=round_robin)
        )
        if server_user():
            shutil.chown(folder, server_user())
        with subprocess.Popen([program, "-q", str(config)], user=server_user()) as process:
            try:
                while not is_listening(Path(folder, ".s.PGSQL.5432")):
                    assert process.poll() is None, "PgBouncer did not start"
                    time.sleep(0.02)
                yield f"postgresql://postgres@/{direct.database}?host={folder}"
            finally:
                process.kill()


def list_problems(url):
    return [remark.said for remark in check_database(url).remarks if remark.grade is Grade.TROUBLE]


async def test_session_mode_works_and_is_not_a_problem():
    with run_pgbouncer("session") as url:
        store = open_store(url)
        await store.start()
        await asyncio.gather(*(store.ping() for _ in range(50)))
        await store.stop()
        assert inspect_database(url).pooler
        assert list_problems(url) == []


@pytest.mark.parametrize("round_robin", [0, 1])
async def test_transaction_mode_is_refused_at_the_start_and_reported(round_robin):
    with run_pgbouncer("transaction", round_robin=round_robin) as url:
        with psycopg.connect(url) as first, psycopg.connect(url) as second:  # leaves two sessions in the pool
            first.execute("SELECT 1")
            second.execute("SELECT 1")
        store = open_store(url)
        with pytest.raises(ForgetfulError, match="pool_mode = session"):
            await store.start()
        store.dispose()
        (problem,) = list_problems(url)
        assert "transaction mode" in problem


def test_a_role_without_access_to_statistics_can_tell_a_synchronous_standby():
    with Pair() as pair, psycopg.connect(pair.writes.url(), autocommit=True) as owner:
        owner.execute("CREATE ROLE quorate LOGIN")
        url = pair.writes.url().replace("postgres@", "quorate@")
        assert inspect_database(url).unwaited == 0
        owner.execute("ALTER SYSTEM SET synchronous_standby_names = ''")
        owner.execute("SELECT pg_reload_conf()")
        while owner.execute("SHOW synchronous_standby_names").fetchone() != ("",):
            time.sleep(0.02)
        assert inspect_database(url).unwaited == 1
