"""A rehearsal breaks the bot's own side: what is not recorded is not acknowledged, and afterwards all goes on."""

import aiohttp
import pytest

from bot.demo.controls import WORDS
from bot.demo.simulator.errors import SimulatedUserError
from storage.database.faults import FAULTS
from tests.support.databases import new_database
from tests.support.simulated import list_dms
from tests.support.stories.workspace import open_workspace

VOTERS = ("U0PHARMACY", "U0DENTAL", "U0OPTOMETRY", "U0AHP", "U0THIRDSECTOR")


async def _desk(workspace, **order):
    """What the page asks."""
    url = f"{workspace.slack.url}/desk/faults"
    async with (
        aiohttp.ClientSession() as session,
        session.request("POST" if order else "GET", url, json=order or None) as answer,
    ):
        return await answer.json()


def _receipts(workspace, person):
    return [m for m in list_dms(workspace.slack, person) if "Vote recorded" in m["text"]]


@pytest.mark.provokes("incident", "sweep")
async def test_each_fault_of_the_bots_hosts_passes_and_loses_no_vote(database_url):
    async with open_workspace(database_url) as workspace:
        assert [one["id"] for one in (await _desk(workspace))["faults"]] == list(FAULTS) == list(WORDS)
        for voter, fault in zip(VOTERS, FAULTS, strict=True):
            assert (await _desk(workspace, fault=fault))["fault"] == fault
            if fault.startswith("clock"):
                await workspace.tap(voter, "vote.for")
            else:
                with pytest.raises(SimulatedUserError, match="Try again"):
                    await workspace.tap(voter, "vote.for")
                assert _receipts(workspace, voter) == [], fault
                assert (await _desk(workspace, fault=""))["fault"] == ""
                await workspace.tap(voter, "vote.for")
            await workspace.told(voter, "Vote recorded")
        await _desk(workspace, fault="")
        await workspace.card_says("10 of 12 have voted")
        assert [len(_receipts(workspace, voter)) for voter in VOTERS] == [1] * len(VOTERS)


async def test_a_fault_that_nobody_knows_is_refused_in_words(tmp_path):
    async with open_workspace(new_database("sqlite", tmp_path), story=False) as workspace:
        assert "only_reads" in (await _desk(workspace, fault="flood"))["message"]
