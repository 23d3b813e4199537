"""When edits are scarce, receipts and edits that hide words go first, and new messages do not wait."""

import secrets
from dataclasses import replace

import pytest

from bot.delivery import outbox, rate_limits
from bot.delivery.rate_limits import Priority, choose_priority, pause_edits, reserve_edit
from storage.facts import Act, OutboxMessage
from storage.facts.acts import WITHHELD, Redraw, Turn
from storage.facts.limits import RecentEdits
from storage.proof.erasing import AFTER_ERASURE
from tests.faults.outbox_harness import CHANNEL, PEOPLE, post_office
from tests.support.services.world import Query

NOW = 1000.0


class Limit:
    """One workspace's count, without the database."""

    recent = RecentEdits()

    def reserve(self, ident, priority, now):
        self.recent, wait = reserve_edit(self.recent, now, ident, priority)
        return wait

    def pause(self, seconds, now):
        self.recent = pause_edits(self.recent, now, seconds)


def count_allowed(limit, priority, at):
    return sum(not limit.reserve(f"{priority}{number}", priority, at) for number in range(60))


def test_each_rank_leaves_room_for_those_above_it():
    limit = Limit()
    assert count_allowed(limit, Priority.OTHER, NOW) == 24
    assert limit.reserve("receipt", Priority.URGENT, NOW) == 0
    assert count_allowed(limit, Priority.CHANNEL, NOW + 1.9) == 42 - 25
    assert count_allowed(limit, Priority.CHANNEL, NOW + 2) == 50 - 42
    assert count_allowed(limit, Priority.URGENT, NOW + 2) == 60
    assert count_allowed(limit, Priority.OTHER, NOW + 61.9) == 0
    assert count_allowed(limit, Priority.OTHER, NOW + 62) == 24


@pytest.mark.parametrize(("earlier", "edited_at"), [(0, [0, 1, 2, 3, 4, 5, 6]), (24, [0, 5])])
def test_a_card_slows_down_for_receipts_only_when_edits_are_scarce(earlier, edited_at):
    limit, seconds = Limit(), []
    for number in range(earlier):
        limit.reserve(str(number), Priority.OTHER, NOW)
    for second in range(7):
        limit.reserve("receipt", Priority.URGENT, NOW + second)
        if not limit.reserve("card", Priority.CHANNEL, NOW + second):
            seconds.append(second)
    assert seconds == edited_at


@pytest.mark.parametrize(("receipts", "edited_at"), [(49, [2]), (50, []), (51, [0, 5, 10])])
def test_once_receipts_pass_the_limit_channels_share_one_edit_every_five_seconds(receipts, edited_at):
    limit = Limit()
    for number in range(receipts):
        limit.reserve(str(number), Priority.URGENT, NOW)
    tries = [(second, card) for second in range(12) for card in ("one", "another")]
    assert [second for second, card in tries if not limit.reserve(card, Priority.CHANNEL, NOW + second)] == edited_at
    assert count_allowed(limit, Priority.OTHER, NOW + 20) == 0


def test_a_card_waits_for_slack_even_when_receipts_have_passed_the_limit():
    limit = Limit()
    count_allowed(limit, Priority.URGENT, NOW)
    limit.pause(30, NOW)
    assert [count_allowed(limit, Priority.CHANNEL, NOW + seconds) for seconds in (31.9, 32)] == [0, 1]


def test_urgent_edits_go_first_after_slack_refuses_one():
    limit = Limit()
    limit.pause(30, NOW)
    assert limit.reserve("receipt", Priority.URGENT, NOW + 29) == 1
    for seconds, allowed in ((30, [Priority.URGENT]), (32, list(Priority))):
        assert [rank for rank in Priority if not limit.reserve(rank.name, rank, NOW + seconds)] == allowed


def test_edits_continue_if_the_clock_goes_back():
    limit = Limit()
    count_allowed(limit, Priority.URGENT, NOW)
    count_allowed(limit, Priority.CHANNEL, NOW)
    limit.pause(30, NOW)
    assert count_allowed(limit, Priority.OTHER, NOW - 500) == 24
    count_allowed(limit, Priority.URGENT, NOW - 500)
    assert count_allowed(limit, Priority.CHANNEL, NOW - 500) == 1


@pytest.mark.parametrize(
    ("changes", "new_hash", "has_just_acted", "priority"),
    [
        ({"sent_hash": ""}, "new", False, Priority.URGENT),
        ({"redraw": Redraw.OWN}, "new", True, Priority.URGENT),
        ({"redraw": Redraw.OTHERS}, "new", True, Priority.OTHER),
        ({"data": {AFTER_ERASURE: True}, "turn": Turn.HIDES_FROM_OUTSIDER}, "new", False, Priority.URGENT),
        ({"data": {AFTER_ERASURE: True}}, "new", False, Priority.OTHER),
        ({"to": CHANNEL}, WITHHELD, False, Priority.URGENT),
        ({"to": CHANNEL, "sent_hash": "old:one"}, "new:two", False, Priority.URGENT),
        ({"to": CHANNEL, "sent_hash": "old:one"}, "new:one", False, Priority.CHANNEL),
        ({"to": CHANNEL, "sent_hash": "old:one"}, "new", False, Priority.CHANNEL),
    ],
)
def test_only_receipts_and_newly_hidden_words_are_urgent(changes, new_hash, has_just_acted, priority):
    sent = OutboxMessage(team="T", id="1", key="k", kind="", body="", to=PEOPLE[0], sent_ts="1", sent_hash="old")
    assert choose_priority(replace(sent, **changes), new_hash, has_just_acted=has_just_acted) is priority


@pytest.fixture
async def office(database_url, monkeypatch):
    """Three people each have a message, whose key is their ID and whose every rendering differs."""
    monkeypatch.setattr(outbox, "hash_message", lambda _message: secrets.token_hex())
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0.01)
    async with post_office(database_url) as office:
        await office.post(*((person, person) for person in PEOPLE[:3]))
        await office.idle()
        yield office


async def redraw(office, keys, by=""):
    def mark(tx, _):
        for key in keys:
            tx.redraw(key=key)

    await office.store.run(mark, Query(act=Act(team=office.slack.world.team_id, person=by, request="")))


async def wait_for_delayed(office, count):
    async def find():
        rows = await office.owed("key", "attempts", why="makes way")
        return rows if len(rows) == count else None

    return await office.until(find, f"{count} delayed edits")


async def test_refused_edits_hold_up_no_new_message(office):
    office.slack.weather.add(method="chat.update", kind="rate_limited", seconds=600)
    await redraw(office, PEOPLE[:2])
    assert [row["attempts"] for row in await wait_for_delayed(office, 2)] == [0, 0]
    refused, since = office.errors["ratelimited"], office.slack.world.clock()
    await redraw(office, PEOPLE[2:3])
    await wait_for_delayed(office, 3)
    await office.post(*((f"new:{to}", to) for to in (*PEOPLE[:4], CHANNEL)))
    await office.until(lambda: len(office.came(since)) == 5, "the new messages")
    assert office.errors["ratelimited"] == refused


async def test_a_delayed_edit_goes_as_soon_as_its_reader_acts(office, monkeypatch):
    monkeypatch.setattr(rate_limits, "MAX_UPDATES", 1)
    monkeypatch.setattr(rate_limits, "UPDATE_WINDOW_SECONDS", 600)
    await redraw(office, PEOPLE[:1], by=PEOPLE[0])
    await office.idle()
    await redraw(office, PEOPLE[1:3])
    await wait_for_delayed(office, 2)
    await redraw(office, PEOPLE[1:3], by=PEOPLE[2])
    assert [row["key"] for row in await wait_for_delayed(office, 1)] == [PEOPLE[1]]
