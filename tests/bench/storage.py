"""Measure the votes per second that each database stores at several concurrencies, against a bare commit."""

import asyncio
import sqlite3
import tempfile
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from statistics import median
from time import perf_counter

import psycopg

from storage.facts import Elector
from storage.store import Store
from tests.support.databases import open_bare_store, postgres_url, sqlite_url
from tests.support.storage.acting import DECISION, SEATS, Cast, Do, act, cast, found_body, open_decision

ACTS = 1600
ROUNDS = 5
BODIES = 16


def run() -> list[tuple[str, float]]:
    """Return each measurement's name and rate per second, as the median of five interleaved rounds."""
    with tempfile.TemporaryDirectory() as folder:
        return asyncio.run(_measure(Path(folder)))


async def _measure(folder: Path) -> list[tuple[str, float]]:
    stores = {
        "SQLite, FULL": await _prepare_store(sqlite_url(folder)),
        "PostgreSQL": await _prepare_store(postgres_url()),
    }
    seen: dict[str, list[float]] = {}
    for number in range(ROUNDS):
        seen.setdefault("SQLite, FULL: a bare commit of one row, 1 at a time", []).append(_measure_bare_sqlite(folder))
        seen.setdefault("PostgreSQL: a bare commit of one row, 1 at a time", []).append(_measure_bare_postgres())
        for name, store in stores.items():
            for at_once in (1, 16, 64):
                rate = await _measure_votes(store, at_once, f"{number}-{at_once}")
                seen.setdefault(f"{name}: whole votes, {at_once} at once", []).append(rate)
    for store in stores.values():
        await store.stop()
    return [(name, median(rates)) for name, rates in seen.items()]


async def _prepare_store(url: str) -> Store:
    store = open_bare_store(url)
    await store.start()
    await store.run(found_body, Do(act=act()))
    await store.run(open_decision, Do(act=act()))
    return store


async def _measure_votes(store: Store, at_once: int, name: str) -> float:
    """Open a decision, vote on it from `at_once` concurrent tasks and return the votes per second."""

    def open_copy(tx, _):
        decision = replace(tx.decision(DECISION), id=name, ref=name)
        tx.add_decision(decision, tuple(Elector(seat=seat, person=f"U{seat[1:]}") for seat in SEATS))

    await store.run(open_copy, Do(act=act()))
    share = (ACTS if at_once > 1 else ACTS // 4) // at_once

    async def cast_votes(number: int) -> None:
        seat = number % len(SEATS)
        for turn in range(share):
            vote = act(f"U{seat}", f"{name}-{number}-{turn}", action_ts=f"17000{turn:05}.{number:06}")
            await store.run(cast, Cast(act=vote, seat=f"m{seat}", decision=name))

    began = perf_counter()
    await asyncio.gather(*[cast_votes(number) for number in range(at_once)])
    return share * at_once / (perf_counter() - began)


def _measure_bare_sqlite(folder: Path) -> float:
    with closing(sqlite3.connect(folder / "bare.db", isolation_level=None)) as connection:
        for statement in (
            "PRAGMA journal_mode = WAL",
            "PRAGMA synchronous = FULL",
            "CREATE TABLE IF NOT EXISTS bare (n)",
        ):
            connection.execute(statement)
        return _measure_rate(lambda n: connection.execute("INSERT INTO bare VALUES (?)", (n,)))


def _measure_bare_postgres() -> float:
    with psycopg.connect(postgres_url(), autocommit=True) as connection:
        connection.execute("CREATE TABLE bare (n integer)")
        return _measure_rate(lambda n: connection.execute("INSERT INTO bare VALUES (%s)", (n,)))


def _measure_rate(commit) -> float:
    began = perf_counter()
    for number in range(ACTS // 4):
        commit(number)
    return ACTS / 4 / (perf_counter() - began)


if __name__ == "__main__":
    for what, a_second in run():
        print(f"{what:<60}{a_second:>10.0f}/s")
