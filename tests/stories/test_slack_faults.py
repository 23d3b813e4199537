"""Bad days between Slack and the bot: doubled and reordered taps, lost answers, refusals, a card somebody deleted."""

import asyncio
import re
from collections import Counter
from itertools import pairwise

import pytest

from tests.support.databases import sqlite_url
from tests.support.holding import hold_deliveries
from tests.support.simulated import list_dms, list_posted, remove_message
from tests.support.stories.workspace import CHANNEL, delete_messages, open_workspace

pytestmark = pytest.mark.paced

VOTERS = ("U0PHARMACY", "U0DENTAL", "U0OPTOMETRY", "U0AHP", "U0THIRDSECTOR", "U0MENTALHEALTH")


@pytest.fixture
async def workspace(tmp_path, request):
    """By HTTP; where a test asks for `socket`, by Socket Mode."""
    async with open_workspace(sqlite_url(tmp_path), socket=getattr(request, "param", "http") == "socket") as open_one:
        open_one.database = sqlite_url
        for voter in ("U0LEAD", "U0GP", "U0NURSING", "U0MEDICINES", "U0SENIORMANAGER"):
            await open_one.told(voter, "Vote recorded")
        yield open_one


def receipts(workspace, person):
    return [m for m in list_dms(workspace.slack, person) if "Vote recorded" in m["text"]]


def parcels(workspace, since):
    """How often each of our own references was accepted as a new message: more than once is a double."""
    return Counter(
        entry.metadata["event_payload"]["parcel"]
        for entry in list_posted(workspace.slack.ledger, since=since)
        if entry.metadata
    )


by_both_ways = pytest.mark.parametrize("workspace", ["http", "socket"], indirect=True)


@by_both_ways
async def test_a_tap_delivered_three_times_has_one_ballot_and_one_receipt(workspace):
    workspace.slack.weather.add(on="delivery", kind="duplicate", method="interactive", times=2)
    for voter in VOTERS:
        await workspace.tap(voter, "vote.for")
    await workspace.card_says("11 of 12 have voted")
    await workspace.until(lambda: all(receipts(workspace, voter) for voter in VOTERS), "a receipt for each")
    await workspace.slack.settled()
    await asyncio.sleep(1)
    assert {voter: len(receipts(workspace, voter)) for voter in VOTERS} == dict.fromkeys(VOTERS, 1)


@by_both_ways
async def test_of_two_taps_that_arrive_in_the_wrong_order_the_later_tap_stands(workspace):
    with hold_deliveries("interactive") as held:
        first = asyncio.create_task(workspace.tap("U0DENTAL", "vote.for"))
        await workspace.until(lambda: held, "the first tap")
        await workspace.tap("U0DENTAL", "vote.against")
    await first
    await workspace.told("U0DENTAL", "You voted For.")
    standing = await workspace.told("U0DENTAL", "You voted Against.")
    await workspace.until(lambda: receipts(workspace, "U0DENTAL") == [standing], "only the later receipt in force")
    close = next(one for one in await workspace.moments() if one.endswith(":close"))
    await workspace.move(moment=close)
    assert "Not carried: " in (await workspace.said("4 for, 2 against"))["text"]


@pytest.mark.parametrize(
    "weather",
    [
        {"kind": "answer_lost"},
        {"kind": "cut_off"},
        {"kind": "server_error", "status": 503, "accepted": True},
        {"kind": "html", "accepted": True},
        {"kind": "error", "code": "internal_error", "accepted": True},
        {"kind": "dropped"},
        {"kind": "server_error", "status": 502},
        {"kind": "rate_limited", "seconds": 1},
    ],
    ids=lambda w: "-".join(str(value) for value in w.values()),
)
async def test_a_post_whose_answer_is_lost_or_refused_is_one_message_in_the_ledger(workspace, weather):
    for voter in ("U0DENTAL", "U0AHP"):
        await workspace.told(voter, "Vote by")
        delete_messages(workspace.slack, voter)
    since = workspace.slack.world.clock()
    workspace.slack.weather.add(method="chat.postMessage", count=2, **weather)
    await workspace.tap("U0DENTAL", "vote.for")
    await workspace.tap("U0AHP", "vote.abstain")
    for voter in ("U0DENTAL", "U0AHP"):
        await workspace.told(voter, "Vote recorded")
    await asyncio.sleep(2.5)
    accepted = parcels(workspace, since)
    assert len(accepted) >= 2
    assert set(accepted.values()) == {1}, "a receipt was posted twice"
    assert len(receipts(workspace, "U0DENTAL")) == len(receipts(workspace, "U0AHP")) == 1


async def test_a_card_that_somebody_deleted_comes_back(workspace):
    remove_message(workspace.slack, CHANNEL, workspace.card()["ts"])
    assert not [m for m in workspace.slack.messages(CHANNEL, "U0LEAD") if "have voted" in m["text"]]
    card = next(m for m in list_dms(workspace.slack, "U0GP") if "Vote recorded" in m["text"])
    for action in ("vote.change", "vote.abstain"):
        await workspace.slack.press("U0GP", workspace.slack.dm_channel("U0GP"), card["ts"], action)
    await workspace.said("5 of 12 have voted")


async def test_many_votes_share_a_refresh_and_the_card_changes_at_most_once_a_second(workspace):
    since = workspace.slack.world.clock()
    await asyncio.gather(*(workspace.tap(voter, "vote.for") for voter in VOTERS))
    await workspace.card_says("11 of 12 have voted")
    updates = workspace.slack.ledger.find("chat.update", since=since, channel=CHANNEL)
    assert 1 <= len(updates) <= 3
    assert all(later.at - earlier.at > 0.9 for earlier, later in pairwise(updates))


async def test_nobody_sees_a_choice_before_the_close(workspace):
    """Every byte that the bot sent to anybody but the voter, before the close."""
    for voter, choice in zip(VOTERS, ("for", "against", "abstain") * 2, strict=True):
        await workspace.tap(voter, f"vote.{choice}")
    await workspace.card_says("11 of 12 have voted")
    for entry in workspace.slack.ledger.find("chat.*"):
        if entry.channel == CHANNEL:
            assert "voted for" not in entry.text.lower()
            assert not re.search(r"\d (for|against|abstention)|(for|against) \d", entry.text.lower())


async def test_while_slack_is_down_votes_are_taken_and_the_news_follows(workspace):
    workspace.slack.weather.add(kind="server_error", status=503, method="chat.*", count=12)
    for voter in VOTERS:
        await workspace.tap(voter, "vote.for")
    for voter in VOTERS:
        await workspace.told(voter, "Vote recorded")
    await workspace.card_says("11 of 12 have voted")
