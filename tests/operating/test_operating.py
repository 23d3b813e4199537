"""An administrator's tools: the version, backups, and settings read from files."""

import asyncio
import sqlite3
import threading
import time
import tomllib

import pytest
from sqlalchemy import select

from bot.cli.command import main
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.runtime.settings import Settings, SettingsError, build_settings, read_settings
from bot.services.consequences import open_store
from bot.services.restore.acceptance import accept_loss
from bot.services.shared_writes.restored_bodies import AcceptLoss, LossAccepted
from bot.services.votes.ballots import CastBallot, cast_ballot
from storage import tables as t
from storage.database.failures import FrozenError
from storage.facts import Act
from tests.support.cluster import open_cluster
from tests.support.commands import ROOT
from tests.support.databases import postgres_url, sqlite_url
from tests.support.storage.looking import has_current_schema

_OWED = select(t.table_of(t.Outbox).c.kind)


def test_a_backup_has_all_that_was_committed_while_somebody_goes_on_writing(tmp_path, capsys):
    url = sqlite_url(tmp_path)
    file = url.removeprefix("sqlite:///")
    writer = sqlite3.connect(file, check_same_thread=False, isolation_level=None)
    writer.execute("PRAGMA journal_mode = WAL")
    writer.execute("CREATE TABLE noted (n INTEGER PRIMARY KEY)")
    done, count = threading.Event(), 0
    writer.execute("INSERT INTO noted VALUES (-1)")

    def write():
        nonlocal count
        while not done.is_set():
            writer.execute("INSERT INTO noted VALUES (?)", (count,))
            count += 1

    busy = threading.Thread(target=write)
    busy.start()
    while count < 20:
        pass
    before = count
    copy = tmp_path / "copy.db"
    status = main(["backup", str(copy), "--database", url])
    after = count
    done.set()
    busy.join()
    writer.close()
    assert status == 0
    assert sorted(one.name for one in tmp_path.iterdir() if "copy" in one.name) == ["copy.db"]
    with sqlite3.connect(copy) as there:
        (held,) = there.execute("SELECT count(*) FROM noted").fetchone()
    assert before <= held <= after + 2
    assert copy.stat().st_mode & 0o077 == 0
    assert has_current_schema(open_store(f"sqlite:///{copy}"))
    assert main(["backup", str(copy), "--database", url]) == 2
    assert "never overwrites" in capsys.readouterr().err


@pytest.mark.postgres
def test_what_cannot_be_backed_up_is_one_plain_line(tmp_path, capsys):
    url = sqlite_url(tmp_path)
    torn = tmp_path / "torn.db"
    torn.write_bytes((tmp_path / url.rpartition("/")[2]).read_bytes()[:5000])
    copy = str(tmp_path / "copy.db")
    for database, words in (
        (f"sqlite:///{torn}", "no backup was made"),
        (f"sqlite:///{tmp_path}/none.db", "no such database"),
        (postgres_url(migrated=False), "none of Quorate's tables"),
    ):
        assert main(["backup", copy, "--database", database]) == 2
        said = capsys.readouterr().err
        assert words in said
        assert len(said.splitlines()) == 1
    assert not [one for one in tmp_path.iterdir() if "copy" in one.name]


TOKEN = "xoxb-c4nary-bot"


@pytest.fixture
def file(tmp_path, monkeypatch):
    for name in ("SLACK_BOT_TOKEN", "SLACK_APP_TOKEN", "SLACK_SIGNING_SECRET"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("SLACK_SIGNING_SECRET", "0" * 32)
    monkeypatch.setenv("SLACK_BOT_TOKEN_FILE", str(tmp_path / "token"))
    return tmp_path / "token"


@pytest.mark.parametrize("saved", [TOKEN, f"{TOKEN}\n", f"\ufeff{TOKEN}\r\n", f'"{TOKEN}"\n'])
def test_a_setting_can_stand_in_a_file(file, saved):
    file.write_text(saved, encoding="utf-8", newline="")
    assert read_settings().slack_bot_token.get_secret_value() == TOKEN


def test_a_file_that_cannot_be_a_setting_is_named_without_what_it_holds(file, monkeypatch):
    held = {"No such file": None, "empty": b"\n", "not UTF-8 text": b"\xff\xfec4nary", "too large": b"c4nary" * 2000}
    for words, content in held.items():
        if content is not None:
            file.write_bytes(content)
        with pytest.raises(SettingsError, match=words) as told:
            read_settings()
        assert "SLACK_BOT_TOKEN_FILE" in str(told.value)
        assert "c4nary" not in str(told.value)
    file.write_text(TOKEN)
    monkeypatch.setenv("SLACK_BOT_TOKEN", TOKEN)
    with pytest.raises(SettingsError, match="both set"):
        build_settings()


def test_many_workspaces_need_a_secret_a_key_and_an_address(monkeypatch):
    for name in Settings.model_fields:
        monkeypatch.delenv(name.upper(), raising=False)
    monkeypatch.setenv("SLACK_SIGNING_SECRET", "0" * 32)
    monkeypatch.setenv("SLACK_CLIENT_ID", "1.2")
    with pytest.raises(SettingsError) as told:
        read_settings()
    assert [line.split()[0] for line in told.value.problems] == ["SLACK_CLIENT_SECRET", "QUORATE_KEY", "QUORATE_URL"]
    for name, value in (
        ("SLACK_CLIENT_SECRET", "c" * 16),
        ("QUORATE_URL", "https://q.example.org"),
        ("QUORATE_KEY", "k" * 31),
    ):
        monkeypatch.setenv(name, value)
    with pytest.raises(SettingsError, match="at least 32"):
        read_settings()
    monkeypatch.setenv("QUORATE_KEY", "k" * 32)
    assert read_settings().slack_client_id == "1.2"


@pytest.fixture
async def cluster(tmp_path):
    """A database with a decision open, and a way to vote in it."""
    url = sqlite_url(tmp_path)

    async def act(*people):
        store = open_store(url)
        await store.start()
        try:
            return [await store.run(cast_ballot, _ballot(decision, person)) for person in people]
        finally:
            await store.stop()

    store = open_store(url)
    await store.start()
    decision = await open_cluster(store, "T1")
    await store.stop()
    return url, decision, act


def _ballot(decision, person):
    act = Act(team="T1", person=person, request=f"{person}{time.time_ns()}", via="button")
    return CastBallot(act=act, decision=decision, choice=Choice.FOR)


async def test_a_body_is_held_after_a_restore_until_an_officer_accepts_what_is_lost(cluster, tmp_path, capsys):
    url, _, vote = cluster
    await vote("U0GP")
    copy = str(tmp_path / "copy.db")
    assert await asyncio.to_thread(main, ["backup", copy, "--database", url]) == 0
    assert await asyncio.to_thread(main, ["restore", copy, "--database", url]) == 0
    assert "is on hold" not in capsys.readouterr().out, "nothing is lost"
    await vote("U0DENTAL")
    assert await asyncio.to_thread(main, ["restore", copy, "--database", url]) == 0
    assert "is on hold" in capsys.readouterr().out
    with pytest.raises(FrozenError):
        await vote("U0PHARMACY")
    store = open_store(url)
    await store.start()
    (body,) = await store.bodies()
    for person, kind in (("U0GP", Refusal), ("U0LEAD", LossAccepted)):
        act = Act(team="T1", person=person, request=person, via="button")
        try:
            answer = await store.run(accept_loss, AcceptLoss(act=act, body=body.id))
        except FrozenError:
            answer = None
        assert isinstance(answer, kind) or (kind is Refusal and answer is None)
    owed = str(await store._read(lambda link: link.rows(_OWED)))
    await store.stop()
    assert "record-restored" in owed
    await vote("U0PHARMACY")
    assert await asyncio.to_thread(main, ["verify", "--database", url]) == 0
    assert len(list(tmp_path.glob("*.before-*"))) == 2


async def test_a_database_in_use_is_not_replaced_nor_by_what_is_none(cluster, tmp_path, capsys):
    url, _, vote = cluster
    copy = str(tmp_path / "copy.db")
    assert await asyncio.to_thread(main, ["backup", copy, "--database", url]) == 0
    store = open_store(url)
    await store.start()
    await store.now()
    assert await asyncio.to_thread(main, ["restore", copy, "--database", url]) == 2
    assert "still using the database" in capsys.readouterr().err
    await store.stop()
    other = tmp_path / "other.db"
    other.write_bytes(b"no database" * 500)
    assert await asyncio.to_thread(main, ["restore", str(other), "--database", url]) == 2
    assert "nothing was restored" in capsys.readouterr().err
    await vote("U0GP")


async def test_whoever_leaves_takes_the_evidence_of_every_body_along(cluster, tmp_path, capsys):
    url, _, _ = cluster
    assert await asyncio.to_thread(main, ["export", "--out", str(tmp_path), "--database", url]) == 0
    (written,) = tmp_path.glob("T1/*-evidence.zip")
    assert str(written) in capsys.readouterr().out
    assert await asyncio.to_thread(main, ["verify", str(written)]) == 0


def test_the_version_is_the_one_in_pyproject(capsys):
    declared = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]["version"]
    with pytest.raises(SystemExit) as ended:
        main(["--version"])
    assert (ended.value.code, capsys.readouterr().out) == (0, f"quorate {declared}\n")
