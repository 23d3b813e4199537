"""I12, I13: whatever Slack answers, each notice and reminder comes once, and at its pace."""

from itertools import pairwise
from types import SimpleNamespace

import pytest

from bot.delivery import outbox as delivery
from bot.delivery import rate_limits, sending
from bot.rules.facts.record import Choice
from bot.services.votes.ballots import CastBallot, cast_ballot
from storage.facts import Act
from tests.faults.helpers.delivery import hurried, storm
from tests.faults.outbox_harness import CHANNEL, PEOPLE, post_office
from tests.support.databases import postgres_url, sqlite_url
from tests.support.simulated import list_posted, remove_message

__all__ = ["hurried"]


def _where(kind, tmp_path):
    return sqlite_url(tmp_path) if kind == "sqlite" else postgres_url()


@pytest.mark.parametrize(("kind", "programs"), [("sqlite", 1), ("postgresql", 2)])
async def test_in_a_storm_each_notice_comes_once_and_no_reminder_twice(tmp_path, hurried, kind, programs):
    async with post_office(_where(kind, tmp_path), programs) as office:
        await storm(office, 300)


async def test_a_message_is_found_again_though_many_others_have_come_behind_it(database_url, hurried, monkeypatch):
    monkeypatch.setattr(sending, "PAGE", 12)
    async with post_office(database_url) as office:
        since = office.slack.world.clock()
        office.slack.weather.add(method="chat.postMessage", kind="answer_lost", count=1)
        office.slack.weather.add(method="chat.postMessage", kind="latency", seconds=0.05)
        await office.post(*[(f"k{n}", PEOPLE[0]) for n in range(80)])
        await office.idle()
        lost = next(e for e in list_posted(office.slack.ledger, since=since) if not e.answered)
        behind = [e for e in list_posted(office.slack.ledger, since=since) if e.number > lost.number]
        assert len(behind) > sending.PAGES * 12, "it was found on the newest pages: nothing is proved"
        assert len(office.came(since)) == 80
        assert set(office.came(since).values()) == {1}


async def test_while_votes_wait_messages_go_one_at_a_time_and_all_go(database_url, monkeypatch):
    monkeypatch.setattr(rate_limits, "LULL_SECONDS", 0.05)
    async with post_office(database_url) as office:
        since = office.slack.world.clock()
        taken, real = [], office.store.claim

        async def claim(limit, *given, **named):
            found = await real(limit, *given, **named)
            taken.append(len(found))
            return found

        monkeypatch.setattr(office.store, "claim", claim)
        office.store.under_way = rate_limits.BUSY_IN_FLIGHT
        await office.post(*[(f"k{n}", person) for n, person in enumerate(PEOPLE)])
        await office.idle()
        office.store.under_way = 0
        assert max(taken) == 1
        assert len(office.came(since)) == len(PEOPLE)


async def test_who_reads_what_goes_with_a_message_learns_its_number_alone(database_url):
    async with post_office(database_url) as office:
        since = office.slack.world.clock()
        await office.post(("k", PEOPLE[0]))
        await office.idle()
        (entry,) = list_posted(office.slack.ledger, since=since)
        assert set(entry.metadata["event_payload"]) == {"parcel"}


async def test_a_channel_gets_at_most_a_message_a_second_though_two_programs_send(monkeypatch):
    async with post_office(postgres_url(), 2) as office:
        office.slack.weather.channel_limit = True
        since = office.slack.world.clock()
        await office.post(*[(f"k{n}", CHANNEL) for n in range(4)])
        await office.idle()
        times = office.times(CHANNEL, since)
        assert len(times) == 4
        assert all(later - earlier >= 0.95 for earlier, later in pairwise(times))
        assert office.errors["ratelimited"] == 0, "Slack had to ask for patience"


@pytest.mark.parametrize("programs", [1, 2])
async def test_who_may_not_be_sent_to_for_some_seconds_is_not_and_others_are_meanwhile(programs):
    async with post_office(postgres_url(), programs) as office:
        office.slack.weather.add(method="chat.postMessage", kind="rate_limited", seconds=2, count=1)
        await office.post(("first", PEOPLE[0]))
        refused = await office.until(lambda: [r for r in office.slack.ledger.refusals if "rate" in r.code], "a 429")
        await office.post(("second", PEOPLE[0]), ("other", PEOPLE[1]))
        await office.idle()
        at = {e.user: e.at for e in reversed(list_posted(office.slack.ledger, since=refused[0].at))}
        assert at[PEOPLE[0]] >= refused[0].at + 2
        assert at[PEOPLE[1]] < at[PEOPLE[0]]
        assert office.errors["ratelimited"] == 1, "it was tried again before its time"


async def test_when_slack_asks_for_patience_for_two_at_once_nothing_is_sent_to_anybody(database_url):
    async with post_office(database_url) as office:
        office.slack.weather.add(method="chat.postMessage", kind="rate_limited", seconds=2, count=2)
        since = office.slack.world.clock()
        await office.post(("a", PEOPLE[0]), ("b", PEOPLE[1]))
        await office.until(lambda: office.errors["ratelimited"] == 2, "two 429")
        last = office.slack.ledger.refusals[-1].at
        await office.post(*[(f"c{n}", person) for n, person in enumerate(PEOPLE[2:])])
        await office.idle()
        assert min(entry.at for entry in list_posted(office.slack.ledger, since=since)) >= last + 1.9
        assert office.errors["ratelimited"] == 2
        assert set(office.came(since).values()) == {1}


@pytest.mark.parametrize("lost", ["first", "again"])
async def test_a_card_whose_answer_was_lost_is_one_card_and_says_what_holds_now(database_url, monkeypatch, lost):
    async with post_office(database_url) as office:
        (card,) = await office.owed("key", "sent_ts", "sent_channel", kind="card")
        if lost == "again":
            remove_message(office.slack, card["sent_channel"], card["sent_ts"])
            monkeypatch.setattr(delivery, "hash_message", lambda message: message.text)  # So the card has changed.
        since = office.slack.world.clock()
        office.slack.weather.add(method="chat.postMessage", kind="answer_lost", count=1)
        key = card["key"] if lost == "again" else "fresh"
        await office.post((key, CHANNEL), kind="card", decision=office.decision, share=True)
        await office.until(lambda: office.errors["no_answer"], "a lost answer")
        vote = CastBallot(act=_vote(office, PEOPLE[0]), decision=office.decision, choice=Choice.FOR)
        await office.store.run(cast_ballot, vote)
        await office.idle()
        cards = [m for m in office.slack.messages(CHANNEL, "U0LEAD") if "of 12" in m["text"]]
        assert len(cards) == 1 + (lost == "first")
        assert all("1 of 12 has voted" in one["text"] for one in cards), [one["text"] for one in cards]
        assert set(office.came(since).values()) == {1}


@pytest.mark.parametrize("reminder", [False, True])
async def test_a_program_that_was_held_up_does_not_post_what_another_has_posted_meanwhile(monkeypatch, reminder):
    monkeypatch.setattr(delivery, "LEASE_SECONDS", 1)
    real, first = delivery.load_message_data, []
    async with post_office(postgres_url(), 2) as office:

        async def held_up(store, message, **options):
            found = await real(store, message, **options)
            if message.key == "n" and not first:
                first.append(store)
                await office.until(lambda: office.owed("id", key="n", state="sent"), "the other to send it")
            return found

        monkeypatch.setattr(delivery, "load_message_data", held_up)
        since = office.slack.world.clock()
        await office.post(("n", PEOPLE[0]), reminder=reminder)
        await office.until(lambda: office.owed("id", key="n", state="sent"), "the message")
        await office.until(lambda: not any(carrier.under_way for carrier in office.carriers), "both at rest")
        assert first
        assert list(office.came(since).values()) == [1]


def _vote(office, who):
    return Act(team=office.slack.world.team_id, person=who, request=f"vote-{who}")


def test_a_quiet_moment_between_many_acts_is_no_pause():
    store = SimpleNamespace(acts=0, under_way=0)
    carrier = rate_limits.RateLimiter(store, lambda: False)
    at = 100.0
    assert not carrier._busy(at)
    for _ in range(4):
        at, store.acts = at + rate_limits.LULL_SECONDS, store.acts + 100
        assert carrier._busy(at)
        assert carrier._busy(at + 0.001)
    at += rate_limits.LULL_SECONDS
    assert not carrier._busy(at)
