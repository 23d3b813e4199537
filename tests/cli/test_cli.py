"""The command as somebody types it: what is wrong is said in plain words, and what was started ends when it is told."""

import asyncio
import subprocess
import sys

import psycopg
import pytest

from tests.support.commands import PASSWORD, ROOT, SECRET, run, slack
from tests.support.databases import postgres_url

pytestmark = pytest.mark.e2e

__all__ = ["slack"]
WRONG = {
    "SLACK_BOT_TOKEN": "xoxp-c4nary",
    "SLACK_APP_TOKEN": "c4nary",
    "SLACK_SIGNING_SECRET": f"{SECRET[:8]} {SECRET[8:]}",
    "SLACK_API_URL": "ftp://c4nary/",
    "SLACK_HISTORY": "c4nary",
    "DATABASE_URL": f"mysql://u:{PASSWORD}@h/d",
    "QUORATE_PORT": "c4nary",
    "QUORATE_SWEEP_SECONDS": "0",
    "QUORATE_LOG": "c4nary",
}


@pytest.mark.parametrize("name", WRONG)
def test_a_wrong_setting_is_named_without_its_value_and_nothing_else_is(tmp_path, name):
    status, out, err = run(tmp_path, "serve", **{name: WRONG[name]})
    assert (status, out) == (2, "")
    assert err.startswith(f"{name}: ")
    assert len(err.splitlines()) == 1


@pytest.mark.parametrize(
    "url", [f"postgresql://u:{PASSWORD}@h:port/d", "sqlite://", "sqlite:///:memory:", f"postgresql//{PASSWORD}"]
)
def test_an_address_that_is_none_of_a_database_is_named_without_its_password(tmp_path, url):
    status, _, err = run(tmp_path, "serve", DATABASE_URL=url)
    assert status == 2
    assert err.startswith("DATABASE_URL: ")
    assert run(tmp_path, "verify", DATABASE_URL=url)[0] == 2


def test_all_that_is_wrong_or_missing_is_said_at_once(tmp_path):
    wrong = {
        "SLACK_BOT_TOKEN": "",
        "SLACK_SIGNING_SECRET": "",
        "DATABASE_URL": "sqlite:////no/such/folder/q.db",
        "QUORATE_HOST": "999.1.2.3",
        "QUORATE_PORT": "70000",
        "QUORATE_METRICS_HOST": "nowhere.invalid",
        "QUORATE_LOG": "c4nary",
    }
    status, out, err = run(tmp_path, "serve", **wrong)
    assert (status, out) == (2, "")
    for name in (*wrong, "SLACK_APP_TOKEN"):
        assert name in err
    assert "Traceback" not in err


@pytest.mark.parametrize(
    ("settings", "said"),
    [
        ({}, "Slack cannot be reached"),
        ({"DATABASE_URL": "sqlite:////proc/q.db"}, "database cannot be reached"),
        ({"DATABASE_URL": f"postgresql://u:{PASSWORD}@127.0.0.1:1/d"}, "database cannot be reached"),
    ],
    ids=["slack", "sqlite", "postgresql"],
)
def test_what_is_out_of_reach_at_the_start_is_said_plainly(tmp_path, settings, said):
    status, out, err = run(tmp_path, "serve", **settings)
    assert (status, out) == (2, "")
    assert said in err
    assert len(err.splitlines()) == 1, "something was said besides"


@pytest.mark.parametrize(
    "url", ["https://", "http:c4nary", "https:///api/", "https://u:c4nary@h/api/", "https://h:c4nary/api/"]
)
def test_an_address_that_is_none_of_a_workspace_is_named_without_it(tmp_path, url):
    status, out, err = run(tmp_path, "serve", SLACK_API_URL=url)
    assert (status, out) == (2, "")
    assert err == "SLACK_API_URL: must be an address such as https://slack.com/api/\n"


@pytest.mark.parametrize(
    "url", ["quorate.example.org", "https://", "https://u:c4nary@h", "https://h/?c4nary", "ftp://h"]
)
def test_an_address_of_the_site_that_is_none_is_named_without_it(tmp_path, url):
    status, out, err = run(tmp_path, "serve", QUORATE_URL=url)
    assert (status, out) == (2, "")
    assert err == "QUORATE_URL: must be an address such as https://quorate.example.org\n"


async def test_a_host_that_is_not_this_machine_is_named(tmp_path, slack):
    settings = {"SLACK_API_URL": slack, "QUORATE_HOST": "999.1.2.3"}
    status, out, err = await asyncio.to_thread(run, tmp_path, "serve", **settings)
    assert (status, out) == (2, "")
    assert err.startswith("QUORATE_HOST: is not an address of this machine")
    assert len(err.splitlines()) == 1


@pytest.mark.postgres
def test_a_shared_database_without_tables_asks_for_the_migration_and_is_not_touched(tmp_path):
    url = postgres_url(migrated=False)
    status, _, err = run(tmp_path, "serve", DATABASE_URL=url)
    assert status == 2
    assert "quorate migrate" in err
    assert "Traceback" not in err
    with psycopg.connect(url) as connection:
        assert connection.execute("select count(*) from pg_tables where schemaname = 'public'").fetchone() == (0,)


def test_whoever_has_read_enough_is_told_of_no_fault():
    """As in `quorate schema | head -1`."""
    shown = subprocess.Popen(
        [sys.executable, "-m", "bot", "schema"], cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.PIPE
    )
    assert shown.stdout is not None
    shown.stdout.close()
    assert shown.stderr is not None
    assert shown.stderr.read() == b""
    assert shown.wait() == 0
