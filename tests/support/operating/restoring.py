"""Helpers for the tests of `quorate restore`: a database that a test can act in, back up and restore."""

import asyncio
import subprocess
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

from bot.cli.command import main
from bot.rules.facts.record import Channel, Choice
from bot.services.bodies.erasure import Erase, WordsErased, erase
from bot.services.consequences import open_store
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import Opened, open_decision
from bot.services.restore.acceptance import accept_loss
from bot.services.shared_writes.restored_bodies import AcceptLoss, Freeze, LossAccepted, freeze
from bot.services.votes.ballots import BallotCast, CastBallot, cast_ballot
from bot.text import words
from bot.views.bodies.erasure import instead
from storage.facts import Act
from storage.snapshot import open_snapshot
from tests.support.clock import read_now
from tests.support.databases import postgres_url
from tests.support.form_mode import choose_answers
from tests.support.postgres import programs


async def quorate(*arguments) -> int:
    return await asyncio.to_thread(main, [str(argument) for argument in arguments])


class Database:
    """Runs the steps in `docs/administration/restoring.md`. After a restore on PostgreSQL, `url` is that of the new database."""

    def __init__(self, url: str, folder: Path) -> None:
        self.url, self.backup = url, folder / "night.backup"
        self.file = Path(url.removeprefix("sqlite:///")) if url.startswith("sqlite") else None
        self.replaced: list[str] = []

    @asynccontextmanager
    async def open(self):
        store = open_store(self.url)
        await store.start()
        try:
            yield store
        finally:
            await store.stop()

    async def back_up(self) -> None:
        assert await quorate("backup", self.backup, "--database", self.url) == 0

    async def load(self) -> str:
        url = postgres_url(migrated=False)
        await _run_postgres("pg_restore", "--single-transaction", "--no-owner", f"--dbname={url}", str(self.backup))
        assert await quorate("migrate", "--database", url) == 0
        return url

    async def restore(self, *, is_lost: bool = False) -> None:
        if self.file:
            if is_lost:
                self.file.unlink()
            arguments = [self.backup]
        else:
            self.replaced = [] if is_lost else [self.url, *self.replaced]
            arguments = ["--after-pg-restore", *(f"--replaced={url}" for url in self.replaced)]
            self.url = await self.load()
        assert await quorate("restore", *arguments, "--database", self.url) == 0
        assert await quorate("verify", "--database", self.url) == 0

    def rows(self, table: str, *names: str, **equal):
        with open_snapshot(self.url) as snapshot:
            return snapshot.rows(table, *names, **equal)

    def held_teams(self) -> list[str]:
        return sorted(row["team"] for row in self.rows("heads") if row["lost_since"])


async def _run_postgres(program: str, *arguments: str) -> None:
    await asyncio.to_thread(subprocess.run, [programs() / program, *arguments], check=True)


def act(person: str, team: str = "T1") -> Act:
    return Act(team=team, person=person, request="", via="button")


async def find_cluster(store, team: str = "T1") -> str:
    return next(body.id for body in await store.bodies() if (body.team, body.key) == (team, "cluster"))


async def start_vote(store, title: str, team: str = "T1", **more) -> Opened:
    command = OpenDecision(
        act=act("U0LEAD", team), body=await find_cluster(store, team), title=title, text=more.pop("text", "Why"),
        decision_class="financial", channel=Channel.REMOTE, amount="900", time="17:00",
        date=(read_now().date() + timedelta(days=20)).isoformat(), can_ask=True, **more,
    )  # fmt: skip
    opened = await store.run(open_decision, command)
    while answers := choose_answers(opened, "different"):
        command = replace(command, act=act("U0LEAD", team), same_matter={**command.same_matter, **answers})
        opened = await store.run(open_decision, command)
    assert isinstance(opened, Opened), opened
    return opened


async def vote(store, person: str, decision: str, team: str = "T1", choice: Choice = Choice.FOR) -> None:
    cast = await store.run(cast_ballot, CastBallot(act=act(person, team), decision=decision, choice=choice))
    assert isinstance(cast, BallotCast), cast


async def hold(store, *, missing: int | None) -> None:
    """Put the cluster on hold under a running Quorate, as if it had been stopped for a restore."""
    body = next(body for body in await store.bodies() if body.key == "cluster")
    await store.run(freeze, Freeze(act=act("", body.team), body=body.id, missing=missing))
    store._teams_without_hold.clear()


async def accept(store, team: str = "T1") -> None:
    command = AcceptLoss(act=act("U0LEAD", team), body=await find_cluster(store, team))
    assert isinstance(await store.run(accept_loss, command), LossAccepted)


async def erase_text(store, text: str = "", team: str = "T1", *, person: str = "", language: str = "en") -> None:
    marker = instead(await store.now(), "asked for", words(language))
    body = await find_cluster(store, team)
    command = Erase(act=act("", team), body=body, words=text, person=person, reason="asked for", instead=marker)
    erased = await store.run(erase, command)
    assert isinstance(erased, WordsErased), erased
