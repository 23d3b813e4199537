"""`quorate doctor` checks each OAuth installation, the mail login, the disk and the database's version."""

import asyncio
import io
import shutil
from dataclasses import replace
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest
from structlog.testing import capture_logs

from bot.cli.command import main
from bot.cli.doctor.run import doctor
from bot.oauth.accounts import Tokens, Vault
from bot.runtime.settings import Settings
from bot.services.consequences import open_store
from storage.facts.installed import Installed
from tests.bench import SECRET
from tests.operating.helpers.doctor import said, slack
from tests.operating.helpers.doctor_live import add_test_channel, list_contents, run, short_waits
from tests.support.databases import new_database, postgres_url, sqlite_url
from tests.support.oauth.slacks import Slacks
from tests.support.services.minutes.smtp_server import open_post_box
from tests.support.storage.raw import execute

__all__ = ["short_waits", "slack"]

KEY, LONG_AGO = "k" * 32, datetime(2020, 1, 1, tzinfo=UTC)


@pytest.fixture
async def slacks(monkeypatch, tmp_path):
    """Two workspaces that have installed the app by OAuth."""
    for name in Settings.model_fields:
        monkeypatch.delenv(name.upper(), raising=False)
    workspaces = Slacks()
    await workspaces.start("T1", "T2")
    settings = {
        "SLACK_CLIENT_ID": "1.2",
        "SLACK_CLIENT_SECRET": SECRET,
        "SLACK_SIGNING_SECRET": SECRET,
        "QUORATE_KEY": KEY,
        "QUORATE_URL": workspaces.url.removesuffix("/api/"),
        "SLACK_API_URL": workspaces.url,
        "DATABASE_URL": sqlite_url(tmp_path),
    }
    for name, value in settings.items():
        monkeypatch.setenv(name, value)
    for team, workspace in workspaces.workspaces.items():
        workspace.world.app = replace(workspace.world.app, bot_token=f"xoxb-token-{team}")
        add_test_channel(workspace)
        await install(team)
    yield workspaces
    await workspaces.stop()


async def install(team, key=KEY, refresh="", **changes):
    fields = {"organisation": "", "sealed": Vault(key).seal(Tokens(f"xoxb-token-{team}", refresh)), **changes}
    store = open_store(Settings().database_url)
    await store.start()
    await store.installations.save(
        Installed(team=team, name=team, bot="U0QUORATE", scopes="", installed_by="U1", installed_at=LONG_AGO, **fields)
    )
    await store.stop()


async def print_report(**options):
    out = io.StringIO()
    return await asyncio.to_thread(doctor, out=out, **options), out.getvalue()


async def test_each_installation_is_checked_with_its_own_token(slacks):
    _, lines = await said()
    assert "T1: Slack accepts the token" in lines["ok"]
    assert "T2: Slack accepts the token" in lines["ok"]
    assert "did not object to SLACK_CLIENT_ID" in lines["ok"]
    slacks.workspaces["T2"].world.token_error = "account_inactive"
    status, lines = await said()
    assert status == 1
    assert "T2: Slack refuses the workspace's token: account_inactive" in lines["mend"]
    assert "T1: Slack accepts the token" in lines["ok"]
    assert "T2" not in (await print_report(team="T1"))[1]
    assert await print_report(team="T3") == (2, "Quorate is not installed in the workspace T3.\n")


async def test_a_token_that_the_key_cannot_decrypt_is_reported(slacks):
    await install("T1", key="o" * 32)
    _, lines = await said()
    assert "T1: QUORATE_KEY cannot decrypt" in lines["mend"]
    assert "T2: Slack accepts the token" in lines["ok"]
    assert "QUORATE_KEY cannot decrypt" in (await run(team="T1")).err


async def test_an_older_key_is_said_to_be_needed_until_no_token_uses_it(slacks, monkeypatch):
    monkeypatch.setenv("QUORATE_KEY", f"{'n' * 32},{KEY}")
    await install("T1", key="n" * 32)
    _, report = await print_report(team="T1")
    assert "don't use the first key in QUORATE_KEY: T2." in report
    assert "remove the others" not in report
    await install("T2", key="n" * 32)
    assert "you can remove the others" in (await said())[1]["ok"]


async def test_an_expired_token_is_not_renewed(slacks):
    await install("T1", refresh="xoxe-T1-0", expires_at=LONG_AGO)
    assert "T1: The token has expired" in (await said())[1]["note"]
    assert slacks.refreshes == []


async def test_a_workspace_of_an_organisation_is_checked_with_the_organisations_token(slacks):
    await install("E1", organisation="E1", sealed=Vault(KEY).seal(Tokens("xoxb-token-T1")))
    await install("T1", organisation="E1", sealed="")
    assert "T1: Slack accepts the token" in (await said())[1]["ok"]
    assert "(T1, T2)" in (await run()).err


async def test_a_wrong_client_secret_is_reported(slacks, monkeypatch):
    monkeypatch.setattr(Slacks, "_installed", lambda *_: {"ok": False, "error": "bad_client_secret"})
    assert "Slack refuses SLACK_CLIENT_SECRET" in (await said())[1]["mend"]


async def test_the_self_test_needs_a_team_and_touches_only_that_workspace(slacks):
    report = await run()
    assert (report.status, report.out) == (2, "")
    assert report.err == "Quorate is installed in more than one workspace (T1, T2). Choose one with --team.\n"
    assert "not installed in the workspace T3" in (await run(team="T3")).err
    before = list_contents(slacks.workspaces["T2"])
    report = await run(team="T2")
    assert {"Longest card", "Sending files", "Cleaning up"} <= set(report.results("ok"))
    assert not slacks.workspaces["T1"].ledger.entries
    assert list_contents(slacks.workspaces["T2"]) == before


async def test_the_self_test_does_not_create_a_missing_database(slacks, monkeypatch, tmp_path):
    monkeypatch.setenv("DATABASE_URL", f"sqlite:///{tmp_path}/none.db")
    report = await run()
    assert (report.status, report.err.count("\n")) == (2, 1)
    assert "no database" in report.err
    assert not (tmp_path / "none.db").exists()


async def test_the_mail_login_is_tried_and_nothing_is_sent(slack, monkeypatch, tmp_path):
    monkeypatch.setenv("DATABASE_URL", sqlite_url(tmp_path))
    monkeypatch.setenv("MAIL_FROM", "minutes@example.org")
    async with open_post_box() as server:
        server.mechanisms, server.accepted = ("PLAIN",), {("clerk", "right-c4nary")}
        monkeypatch.setenv("SMTP_URL", f"smtp://clerk:right-c4nary@127.0.0.1:{server.port}")
        status, lines = await said()
        assert (status, server.letters) == (0, [])
        assert "Connected to the mail server" in lines["ok"]
        monkeypatch.setenv("SMTP_URL", f"smtp://clerk:wrong-c4nary@127.0.0.1:{server.port}")
        status, report = await print_report()
        assert status == 1
        assert "The mail server refused the login: 535 5.7.3 Unsuccessful." in report
        assert "c4nary" not in report
    assert "The mail server cannot be used" in (await said())[1]["mend"]


@pytest.mark.parametrize(
    ("free", "status", "grade", "words"),
    [(0, 1, "mend", "is full"), (5_000_000, 0, "note", "only 5.0 MB free"), (2_000_000_000, 0, "ok", "2,000 MB free")],
)
async def test_free_space_is_graded(slack, monkeypatch, tmp_path, *, free, status, grade, words):
    monkeypatch.setenv("DATABASE_URL", sqlite_url(tmp_path))
    monkeypatch.setattr(shutil, "disk_usage", lambda folder: SimpleNamespace(free=free) if folder == tmp_path else None)
    result, lines = await said()
    assert result == status
    assert words in lines[grade]


@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
async def test_a_newer_database_is_told_apart_from_an_older_one(slack, monkeypatch, tmp_path, kind):
    url = new_database(kind, tmp_path)
    monkeypatch.setenv("DATABASE_URL", url)
    execute(url, "UPDATE alembic_version SET version_num = '9999'")
    status, lines = await said()
    assert status == 2
    assert "made by a newer version" in lines["mend"]
    execute(url, "UPDATE alembic_version SET version_num = '0025'")
    status, lines = await said()
    assert status == (kind == "postgresql")
    assert "from an older version" in lines["mend" if status else "note"]


@pytest.mark.postgres
async def test_a_postgres_database_without_tables_is_reported(slack, monkeypatch):
    monkeypatch.setenv("DATABASE_URL", postgres_url(migrated=False))
    assert "none of Quorate's tables" in (await said())[1]["mend"]


@pytest.mark.parametrize(("data", "grade", "words"), [(b"", "note", "no database yet"), (b"x" * 999, "mend", "not a")])
async def test_a_file_that_is_not_a_database_is_reported_and_left_alone(
    slack, monkeypatch, tmp_path, *, data, grade, words
):
    file = tmp_path / "quorate.db"
    file.write_bytes(data)
    monkeypatch.setenv("DATABASE_URL", f"sqlite:///{file}")
    assert words in (await said())[1][grade]
    assert file.read_bytes() == data


async def test_on_request_the_doctor_sends_one_email_and_prints_the_reply(slack, monkeypatch, tmp_path, capsys):
    monkeypatch.setenv("DATABASE_URL", sqlite_url(tmp_path))
    monkeypatch.setenv("MAIL_FROM", "minutes@example.org")
    async with open_post_box() as server:
        monkeypatch.setenv("SMTP_URL", server.url)
        assert await asyncio.to_thread(main, ["doctor", "--email", "ann lee@example.org"]) == 2
        assert await asyncio.to_thread(main, ["doctor", "--email", "ann@example.org"]) == 0
        assert server.sent_to == [("ann@example.org",)]
        assert "accepted a test email to ann@example.org: 250 OK." in capsys.readouterr().out
        server.replies = {"MAIL": "550 5.7.1 Not you"}
        with capture_logs() as logs:
            assert await asyncio.to_thread(main, ["doctor", "--email", "ann@example.org"]) == 1
    assert "refused the sender" in capsys.readouterr().out
    assert logs == []
