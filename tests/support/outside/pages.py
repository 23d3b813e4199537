"""Fixtures and shortcuts for tests of the web page."""

from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from bot import app
from bot.delivery import outbox
from bot.rules.facts.record import Choice
from bot.services.bodies.profiles import give_address
from bot.services.votes.ballots import CastBallot, cast_ballot
from storage.facts import Act
from storage.store import Store
from tests.support.outside.phone import HUW, Phone
from tests.support.storage.raw import count
from tests.support.stories.workspace import open_prepared_workspace


@pytest.fixture
async def demo(tmp_path, monkeypatch):
    """The demo whose dentist, Huw, has no Slack account."""
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0.0)
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        yield workspace


@pytest.fixture
async def phone(demo):
    """Huw's phone, signed in and showing the open vote."""
    phone = Phone(demo)
    await phone.sign_in(f"decision/{demo.demo.opened}")
    return phone


@pytest.fixture
def frozen(demo, monkeypatch):
    """Stop the time that services see, at `frozen.now`. Nothing falls due."""
    clock = SimpleNamespace(now=demo.demo.clock.now())
    monkeypatch.setattr(app, "sweep", AsyncMock())
    monkeypatch.setattr(Store, "_clock", lambda _self, _link: clock.now)
    return clock


def act_of(demo, person=""):
    return Act(team=demo.slack.world.team_id, person=person)


async def run(demo, work, person="U0SECRETARY"):
    """Run `work(tx)` in a transaction, and return its result."""
    return await demo.demo.bot.store.run(lambda tx, _: work(tx), SimpleNamespace(act=act_of(demo, person)))


async def find_huw(demo):
    return await run(demo, lambda tx: tx.address_by_email(HUW).person)


async def find_decision(demo):
    return await run(demo, lambda tx: tx.decision_by_ref(demo.demo.opened).id)


async def sign_in_as(demo, person, where=""):
    """Give someone an address, and return their signed-in phone."""
    email, phone = f"{person.lower()}@example.org", Phone(demo)
    await run(demo, lambda tx: give_address(tx, person, email))
    await phone.sign_in(where, email)
    return phone


async def vote(demo, people, choice=Choice.FOR):
    decision = await find_decision(demo)
    for person in people:
        await demo.demo.bot.store.run(
            cast_ballot, CastBallot(act=act_of(demo, person), decision=decision, choice=choice)
        )


def count_rows(demo, *tables):
    return {table: count(demo.demo.database, table) for table in tables or ("events", "ballots", "codes", "browsers")}
