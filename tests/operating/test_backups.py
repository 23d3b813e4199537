"""`quorate backup` keeps dated copies, and on PostgreSQL `quorate restore` swaps a database without losing the old one."""

import os
import re
import shutil
import sqlite3
import uuid
from contextlib import closing

import psycopg
import pytest
from sqlalchemy import make_url

from bot.cli import restore
from storage.database.failures import NotStoredError
from tests.operating.states import read_rows
from tests.support.cluster import open_cluster
from tests.support.databases import new_database, postgres_url, sqlite_url
from tests.support.operating.restoring import Database, erase_text, quorate, start_vote, vote
from tests.support.postgres import programs
from tests.support.storage.raw import execute

pytestmark = pytest.mark.e2e
PASSWORD = "c4nary p@ss'/"


def list_names(folder):
    return sorted(file.name for file in folder.iterdir())


@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
async def test_a_folder_keeps_the_newest_copies_of_this_database_and_every_other_file(kind, tmp_path):
    database, folder = Database(new_database(kind, tmp_path), tmp_path), tmp_path / "backups"
    ours = database.rows("instance", "uuid")[0]["uuid"][:8]
    old = [f"quorate-2020-01-0{day}-000000-{ours}.db" for day in (1, 2, 3)]
    others = ["quorate-2019-01-01-000000-0a0a0a0a.db", "quorate-2019-01-01.db", f"{old[0]}.gpg"]
    folder.mkdir()
    for name in old + others:
        (folder / name).touch()
    assert await quorate("backup", folder, "--keep", "3", "--database", database.url) == 0
    *rest, newest = list_names(folder)
    assert rest == sorted(old[1:] + others)
    assert newest.endswith(".db" if database.file else ".dump")
    assert database.rows("instance", "backed_up_at")[0]["backed_up_at"] is not None


async def test_a_backup_that_fails_deletes_nothing_and_is_not_recorded(tmp_path, monkeypatch):
    database, folder = Database(sqlite_url(tmp_path), tmp_path), tmp_path / "backups"
    old = folder / f"quorate-2020-01-01-000000-{database.rows('instance', 'uuid')[0]['uuid'][:8]}.db"
    folder.mkdir()
    old.touch()

    def fail(_):
        raise OSError("the disk failed")

    monkeypatch.setattr(os, "fsync", fail)
    assert await quorate("backup", folder, "--keep", "1", "--database", database.url) == 2
    assert list_names(folder) == [old.name]
    assert database.rows("instance", "backed_up_at") == [{"backed_up_at": None}]


async def test_keeping_copies_needs_a_folder_and_at_least_one(tmp_path, capsys):
    url = sqlite_url(tmp_path)
    assert await quorate("backup", tmp_path / "unmounted", "--keep", "14", "--database", url) == 2
    assert "no such folder" in capsys.readouterr().err
    assert not (tmp_path / "unmounted").exists()
    with pytest.raises(SystemExit):
        await quorate("backup", tmp_path, "--keep", "0", "--database", url)


async def test_a_database_that_cannot_be_written_to_is_still_backed_up(tmp_path, capsys):
    database = Database(sqlite_url(tmp_path), tmp_path)
    with closing(sqlite3.connect(database.file)) as writer:
        writer.execute("BEGIN IMMEDIATE")
        await database.back_up()
    assert "doctor will not know" in capsys.readouterr().err
    assert database.backup.stat().st_size


class Server:
    """A role like the manual's, with a database that has one vote more than its backup."""

    def __init__(self, folder):
        self.admin, self.name = postgres_url(migrated=False), f"Own-{uuid.uuid4().hex[:8]}"
        self.run(f'CREATE ROLE "{self.name}" LOGIN CREATEDB')
        self.create()
        self.database = Database(self.build_url(self.name), folder)

    def run(self, statement):
        with psycopg.connect(self.admin, autocommit=True) as connection:
            cursor = connection.execute(statement)
            return cursor.fetchall() if cursor.description else None

    def create(self):
        self.run(f'CREATE DATABASE "{self.name}" OWNER "{self.name}"')

    def drop(self):
        self.run(f'DROP DATABASE "{self.name}"')

    def build_url(self, database):
        return make_url(self.admin).set(username=self.name, database=database).render_as_string()

    def list_databases(self):
        return sorted(name for (name,) in self.run("SELECT datname FROM pg_database") if name.startswith(self.name))

    async def restore(self, url=None):
        return await quorate("restore", self.database.backup, "--database", url or self.database.url)


@pytest.fixture
async def server(tmp_path):
    server = Server(tmp_path)
    assert await quorate("migrate", "--database", server.database.url) == 0
    async with server.database.open() as store:
        await store.mark_in_use()
        decision = await open_cluster(store, "T1")
        await server.database.back_up()
        await vote(store, "U0GP", decision)
    return server


@pytest.mark.postgres
async def test_a_restore_keeps_the_name_and_the_old_database_and_shows_no_password(
    server, tmp_path, monkeypatch, capfd
):
    for name in ("pg_dump", "pg_restore"):
        script = (
            f'echo "$*" >>{tmp_path}/lines; echo "$PGPASSWORD" >>{tmp_path}/passwords; exec {programs() / name} "$@"'
        )
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}{os.pathsep}{os.environ['PATH']}")
    database, before = server.database, read_rows(server.database.url)
    url = make_url(database.url)
    assert await server.restore(url.set(password=PASSWORD).render_as_string(hide_password=False)) == 0
    in_query = url.update_query_dict({"password": PASSWORD}).render_as_string()
    assert await quorate("backup", tmp_path / "next", "--database", in_query) == 0

    output = "".join(capfd.readouterr())
    assert "c4nary" not in output + (tmp_path / "lines").read_text()
    assert (tmp_path / "passwords").read_text().splitlines() == [PASSWORD] * 2
    name, kept = server.list_databases()
    assert (name, f"is kept as {kept}\n" in output) == (server.name, True)
    assert read_rows(server.build_url(kept)) == before
    assert (database.held_teams(), "Votes lost: 1" in output, database.rows("ballots")) == (["T1"], True, [])
    async with database.open() as store:
        await store.refuse_unfinished_restore()


@pytest.mark.postgres
@pytest.mark.parametrize("state", ["missing", "empty", "damaged"])
async def test_a_restore_without_the_old_record_holds_the_committee(server, state, capsys):
    if state == "damaged":
        execute(server.database.url, "ALTER TABLE events DROP COLUMN bytes")
    else:
        server.drop()
    if state == "empty":
        server.create()
    assert await server.restore() == 0
    assert "cannot tell everything that was lost" in capsys.readouterr().out
    assert server.database.held_teams() == ["T1"]
    assert len(server.list_databases()) == (1 if state == "missing" else 2)


@pytest.mark.postgres
async def test_a_newer_backup_gets_the_erasures_in_a_database_that_an_earlier_restore_kept(server, tmp_path):
    database, newer = server.database, tmp_path / "newer"
    async with database.open() as store:
        await start_vote(store, "Repairs at Pant Glas")
        assert await quorate("backup", newer, "--database", database.url) == 0
        await erase_text(store, "Pant Glas")
    assert await server.restore() == 0
    database.backup = newer
    assert await server.restore() == 0
    titles = " ".join(row["title"] for row in database.rows("decisions", "title"))
    assert ("Repairs at" in titles, "Pant Glas" in titles) == (True, False)
    assert len(server.list_databases()) == 3


@pytest.mark.postgres
async def test_a_restore_that_cannot_finish_says_why_and_changes_nothing(server, tmp_path, capsys, monkeypatch):
    database, before = server.database, read_rows(server.database.url)

    async def assert_refused(reason, url=None):
        capsys.readouterr()
        assert await server.restore(url) == 2
        (line,) = capsys.readouterr().err.splitlines()
        assert (reason in line, "c4nary" in line) == (True, False), line
        assert (server.list_databases(), read_rows(database.url)) == ([server.name], before)
        return line

    async with database.open():
        await assert_refused("still using")
    await assert_refused("belongs to the role", make_url(database.url).set(username="postgres").render_as_string())
    await assert_refused("service file", f"{database.url}&sslpassword=c4nary")
    server.run(f'ALTER ROLE "{server.name}" NOCREATEDB')
    server.run(re.search("ALTER ROLE.*", await assert_refused("can't create a database"))[0])

    whole = database.backup.read_bytes()
    database.backup.write_bytes(whole[: len(whole) // 2])
    await assert_refused("pg_restore: error")
    shutil.copy(sqlite_url(tmp_path).removeprefix("sqlite:///"), database.backup)
    await assert_refused("not a PostgreSQL backup")
    database.backup.write_bytes(whole)

    with monkeypatch.context() as patch:
        patch.setenv("PATH", str(tmp_path))
        await assert_refused("postgresql-client")

    async def fail(*_):
        raise NotStoredError("the server went away")

    monkeypatch.setattr(restore, "_apply", fail)
    await assert_refused("went away")
