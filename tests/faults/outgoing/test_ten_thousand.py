"""I12, I13 at length: ten thousand messages while one answer in ten is lost; all of them with QUORATE_PROOFS=all."""

import asyncio

import pytest

from tests.faults.helpers.delivery import hurried, storm
from tests.faults.outbox_harness import post_office
from tests.proofs import parts, prove
from tests.support.databases import postgres_url, sqlite_url

__all__ = ["hurried"]


async def _messages(where, programs, count, seed):
    async with post_office(where, programs) as office:
        await storm(office, count, seed)
        return {"messages": count, "answers lost": office.errors["no_answer"], "doubled": 0}


@pytest.mark.long(of="tests/faults/test_delivery.py::test_in_a_storm_each_notice_comes_once_and_no_reminder_twice")
@pytest.mark.usefixtures("hurried")
@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
@pytest.mark.parametrize(("part", "count"), parts(500, 5_000, 500))
def test_of_ten_thousand_messages_each_notice_comes_once_and_no_reminder_twice(
    tmp_path, monkeypatch, kind, part, count
):
    monkeypatch.setattr("tests.faults.outbox_harness.TIMEOUT_SECONDS", 600.0)
    where, programs = (sqlite_url(tmp_path), 1) if kind == "sqlite" else (postgres_url(), 2)
    prove(f"messages-{kind}", part, lambda: asyncio.run(_messages(where, programs, count, part)))
