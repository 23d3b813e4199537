"""What Slack surely did not take is sent later, a reminder too; what it may have taken is looked for, and only that."""

import socket

import aiohttp
import pytest

from bot.delivery import retries
from bot.delivery.slack_client import MEANINGS, Meaning, failed_before_sending
from storage.facts import Act
from tests.faults.outbox_harness import CHANNEL, PEOPLE, post_office
from tests.support.services.world import Query

FOR_NOW = sorted(code for code, meaning in MEANINGS.items() if meaning in {Meaning.PASSING, Meaning.SHUT_OUT})


@pytest.fixture
def soon(monkeypatch):
    monkeypatch.setattr(retries, "MAX_PAUSE_SECONDS", 0.3)
    monkeypatch.setattr(retries, "SHUT_SECONDS", 0.1)


def _looks(office):
    return len(office.slack.ledger.find("conversations.history"))


async def _three(office):
    """A notice, a reminder and a digest, each to somebody else."""
    await office.post(("notice", PEOPLE[0]))
    await office.post(("reminder", PEOPLE[1]), ("digest", PEOPLE[2]), reminder=True)


@pytest.mark.provokes("Slack takes nothing from this app")
async def test_what_slack_says_for_now_loses_nothing_not_even_a_reminder(database_url, soon):
    async with post_office(database_url) as office:
        for code in FOR_NOW:
            since = office.slack.world.clock()
            office.slack.weather.add(method="chat.postMessage", kind="error", code=code, count=3)
            await office.post((f"notice-{code}", PEOPLE[0]), (f"card-{code}", CHANNEL))
            await office.post((f"reminder-{code}", PEOPLE[1]), reminder=True)
            await office.until(lambda code=code: office.errors[code] >= 3, f"three times {code}")
            await office.idle()
            assert sorted(office.came(since).values()) == [1, 1, 1], code
        assert not await office.owed("key", state="buried")


async def test_while_slack_cannot_be_reached_reminders_and_digests_wait(database_url, soon):
    async with post_office(database_url) as office:
        since = office.slack.world.clock()
        (client,) = office.clients
        there = client.base_url
        with socket.socket() as nobody:  # bound, and nobody listens: whoever connects is refused
            nobody.bind(("127.0.0.1", 0))
            client.base_url = f"http://127.0.0.1:{nobody.getsockname()[1]}/api/"
            await _three(office)
            await office.until(lambda: office.errors["no_answer"] >= 4, "refused connections")
            client.base_url = there
        await office.idle()
        assert list(office.came(since).values()) == [1, 1, 1]
        assert _looks(office) == 0, "it was looked for, though it never left"


@pytest.mark.parametrize(
    ("error", "unsent"),
    [
        (aiohttp.ClientConnectorDNSError(None, OSError(-2, "no such host")), True),
        (aiohttp.ConnectionTimeoutError("nobody took the connection"), True),
        (aiohttp.SocketTimeoutError("no answer"), False),
        (aiohttp.ServerDisconnectedError(), False),
        (aiohttp.ClientOSError(104, "reset"), False),
        (TimeoutError(), False),
    ],
)
def test_only_what_never_left_was_surely_not_sent(error, unsent):
    assert failed_before_sending(error) is unsent


async def test_a_reminder_that_may_have_come_is_looked_for_and_then_sent(database_url, soon):
    async with post_office(database_url) as office:
        since = office.slack.world.clock()
        office.slack.weather.add(method="chat.postMessage", kind="dropped", count=1)
        await office.post(("reminder", PEOPLE[1]), reminder=True)
        await office.idle()
        assert list(office.came(since).values()) == [1]
        assert _looks(office) == 1


async def test_what_slack_had_no_patience_for_is_not_looked_for_and_what_was_lost_before_is(database_url):
    async with post_office(database_url) as office:
        since = office.slack.world.clock()
        office.slack.weather.add(method="chat.postMessage", kind="rate_limited", seconds=1, count=2)
        await office.post(("a", PEOPLE[0]), ("b", PEOPLE[1]))
        await office.idle()
        assert office.errors["ratelimited"] == 2
        assert _looks(office) == 0
        office.slack.weather.add(method="chat.postMessage", kind="answer_lost", count=1)
        office.slack.weather.add(method="conversations.history", kind="rate_limited", seconds=1, count=1)
        await office.post(("c", PEOPLE[2]))
        await office.idle()
        assert office.errors["ratelimited"] == 3
        assert _looks(office) == 1, "after the look that was refused it was looked for no more"
        assert list(office.came(since).values()) == [1, 1, 1]


@pytest.mark.provokes("Slack said what nobody here knows yet")
async def test_a_word_that_nobody_knows_yet_neither_ends_a_message_nor_doubles_it(database_url, soon):
    async with post_office(database_url) as office:
        since = office.slack.world.clock()
        new = {"method": "chat.postMessage", "kind": "error", "code": "invented_tomorrow", "count": 1}
        office.slack.weather.add(**new)
        office.slack.weather.add(**new, accepted=True, skip=1)
        await office.post(("a", PEOPLE[0]))
        await office.until(lambda: office.errors["invented_tomorrow"] == 2, "the new word, twice")
        await office.idle()
        assert list(office.came(since).values()) == [1]
        assert not await office.owed("key", state="buried")


@pytest.mark.parametrize("code", ["msg_blocks_too_long", "msg_too_long"])
@pytest.mark.parametrize("method", ["chat.postMessage", "chat.update"])
async def test_no_message_is_given_up_for_its_length(database_url, code, method):
    async with post_office(database_url) as office:
        since, team = office.slack.world.clock(), office.slack.world.team_id
        office.slack.weather.add(method=method, kind="error", code=code, count=1)
        await office.store.run(lambda tx, _: tx.doubt_card(office.decision), Query(act=Act(team=team, person="")))
        key = "fresh" if method == "chat.postMessage" else f"card:{office.decision}"
        await office.post((key, CHANNEL), kind="card", decision=office.decision, share=True)
        await office.idle()
        assert office.errors[code] == 1
        (entry,) = office.slack.ledger.find(method, since=since)
        shown = next(one for one in office.slack.messages(CHANNEL, "U0LEAD") if one["ts"] == entry.ts)
        assert "vote.for" in office.slack.actions(shown)
        assert not await office.owed("key", state="buried")
