"""The allotment society's committee from the manual's examples, with three past decisions."""

import asyncio
from concurrent.futures import ThreadPoolExecutor

import pytest

from bot.rules.facts.record import Choice
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.terms.strict_yaml import read_yaml
from tests.support.databases import sqlite_url
from tests.support.docs.pages import ROOT
from tests.support.services.world import World

HERE = ROOT / "tests/rules/example"
TITLES = ("A new gate", "A seed swap", "New water butts")
PAST = ({"chair": "for", "secretary": "for", "treasurer": "for", "steward": "against"},) * 2 + (
    {"chair": "for", "secretary": "against", "treasurer": "for", "steward": "against"},
)
"""The votes on the past decisions: two were carried and one was a tie."""


async def _record_decisions(url):
    world = await World.start(url)
    terms = read_yaml((HERE / "allotments.yaml").read_text("utf-8"), "allotments").data
    people = {seat["id"]: f"U{n}" for n, seat in enumerate(terms["seats"], start=1)}
    own = {"name": "Allotments", "channel": "C1", "terms": terms, "fill": {}, "seats": people, "attendees": {}}
    await world.adopt(key="allotments", officers={}, meetings=(), **own)
    for title, votes in zip(TITLES, PAST, strict=True):
        decision = await world.opened(by=people["chair"], title=title, decision_class="ordinary", amount="")
        for seat, choice in votes.items():
            facts = {"decision": decision, "choice": Choice(choice)}
            await world.do(cast_ballot, CastBallot, people[seat], **facts)
        now = world.now
        await world.close(decision)
        world.now = now
    await world.store.stop()


@pytest.fixture(scope="module")
def decided(tmp_path_factory):
    """Return the path of a SQLite database that holds the committee and its three decisions."""
    url = sqlite_url(tmp_path_factory.mktemp("decided"))
    with ThreadPoolExecutor(1) as executor:
        executor.submit(asyncio.run, _record_decisions(url)).result()
    return url.removeprefix("sqlite:///")
