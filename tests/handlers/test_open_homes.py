"""Refreshing Home after actions elsewhere does a bounded amount of work."""

import asyncio
from functools import partial

from bot.handlers.core import open_screens
from bot.handlers.core.open_screens import MAX_WAITING, OpenHomes
from storage.facts import Act


def act(person):
    return Act(team="T0", person=person, request="", via="test")


async def test_a_burst_is_refreshed_one_at_a_time_without_repeats_or_the_excess():
    homes, events = OpenHomes(), []

    async def publish(person):
        events.append(person)
        await asyncio.sleep(0)
        events.append(person)

    people = [f"U{number}" for number in range(2 * MAX_WAITING)]
    await asyncio.gather(*(homes.refresh(act(person), partial(publish, person)) for person in ("U0", "U1", *people)))
    assert events[::2] == events[1::2] == ["U0", "U1", "U0", *people[2:MAX_WAITING]]


def test_home_counts_as_open_only_for_a_while(monkeypatch):
    homes = OpenHomes()
    homes.record_visit(act("U0"))
    assert (homes.is_open(act("U0")), homes.is_open(act("U1"))) == (True, False)
    monkeypatch.setattr(open_screens, "OPEN_SECONDS", 0.0)
    assert not homes.is_open(act("U0"))
