"""Searching the decision log by words, amounts, references, outcomes and dates, without revealing anything."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.jobs.periodic import sweep
from bot.rules.facts.record import Choice
from bot.services.briefs import search as search_services
from bot.services.briefs.search import LogQuery, Search, fold, parse_search, search_log
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.spending_flags import SayMoney, say_money
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.ratification_outcomes import Answer, ItemOutcome
from bot.text import words
from bot.views.decisions.log import render_message, render_modal
from storage.facts.decision_search import LogOutcome
from storage.queries import decision_search
from tests.services.decisions.helpers.rescinding import rescind
from tests.services.decisions.helpers.withdrawing_actions import LOCUM, correct
from tests.services.imports.helpers.earlier import take
from tests.services.meetings.helpers.record_outcome import record
from tests.support.databases import sqlite_url
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.decisions.spending import carry, start
from tests.support.services.meeting_world import attended, called, put
from tests.support.services.meetings.following import carried
from tests.support.services.world import ATTENDING, CHANNEL, MEETING, PEOPLE, SEATS, SECRETARY, STRANGER, Query, World
from tests.support.views.reading import buttons, read

CAFE = {"title": "Café at Tŷ Gwyn", "text": "That we hire the café from room 300.", "amount": "3600"}


async def search(world, person=SECRETARY, channel="", **sought):
    return await world.ask(search_log, LogQuery, person, search=Search(**sought), channel=channel)


def list_rows(log):
    return [*(line.decision for line in log.lines), *log.earlier]


async def find(world, typed="", **sought):
    log = await search(world, words=typed, **sought)
    return [row.ref for row in list_rows(log)]


async def decide_three(world):
    """The first is carried and the second lost, in December 2026. The third is open, from January 2027."""
    first, second = await world.opened(), await world.opened(**CAFE)
    await world.votes(first, SEATS)
    await world.votes(second, SEATS, Choice.AGAINST)
    for decision in (first, second):
        await world.close(decision)
    world.now = datetime(2027, 1, 4, 9, tzinfo=UTC)
    await world.opened(
        title="Carried forward: parking", text="That we pay for parking.", amount="500", date="2027-01-20"
    )
    return first, second


async def test_a_decision_is_found_by_words_amount_reference_month_or_outcome(either):
    await decide_three(either)
    await take(either)
    clinic, cafe, parking = "cluster-2026-1", "cluster-2026-2", "cluster-2027-1"
    expected = {
        **{typed: [cafe] for typed in ("CAFE", "tŷ gwyn", "hire café", "300", "not carried", "Cluster/2026/02")},
        **{typed: [clinic, "12/26"] for typed in ("12500", "£12,500", "12.5k", "£ 12,500.00", "hub 12.5k")},
        **{typed: [cafe, clinic] for typed in ("December", "rhagfyr 2026")},
        **{typed: [parking] for typed in ("500", "carried forward", "January")},
        **{typed: [] for typed in ("not ratified", "zebra carried", "%", "\\", "9" * 30, "cluster-2026-10")},
        "saturdays": ["12/26"],
    }
    assert {typed: await find(either, typed) for typed in expected} == expected
    assert await find(either, year=2027) == await find(either, outcome=LogOutcome.OPEN) == [parking]
    assert await find(either, "hub", outcome=LogOutcome.CARRIED, year=2026) == [clinic, "12/26"]
    assert await find(either, outcome=LogOutcome.NOT_FINAL) == [clinic]
    assert (await search(either)).years == (2027, 2026)


VAN = {"title": "Transport", "text": "That we buy a van for £8,000.", "amount": "8000"}
ROOF = {
    "title": "St Mary’s hall",
    "text": "That we repair the relevant roofs, and up-date both policies.",
    "amount": "90",
}


async def decide_van_and_roof(world):
    """The van is carried on 17 December 2026, and the roof is lost on the next day."""
    for facts, choice, day in ((VAN, Choice.FOR, 17), (ROOF, Choice.AGAINST, 18)):
        decision = await world.opened(**facts, date=f"2026-12-{day}")
        await world.votes(decision, SEATS[:-1], choice)
    for day in (17, 18):
        world.now = datetime(2026, 12, day, 23, tzinfo=UTC)
        await sweep(world.store)
    return "cluster-2026-1", "cluster-2026-2"


async def test_a_decision_is_found_by_its_date_and_by_ordinary_words(either):
    van, roof = await decide_van_and_roof(either)
    dates = ("17 December 2026", "17 Dec", "Dec 17th", "Thursday 17 Dec.", "17/12", "17/12/26", "2026-12-17")
    ordinary = ("van agreed", "van approved", "the van", "vans", "Van?", "van - agreed!", "van/buying", "17 Rhagfyr")
    expected = {
        **{typed: [van] for typed in (*dates, *ordinary, "when did we buy the van", "van, 17 Dec, £8,000")},
        **{typed: [roof] for typed in ("lost", "defeated", "not agreed", "18 Dec", "St. Marys", "roof's", "policy")},
        **{typed: [roof] for typed in ("repaired", "up date", "the")},
        **{typed: [] for typed in ("16 Dec", "19 Dec", "17 December 2025", "17 Nov", "vanilla")},
    }
    logs = {typed: await search(either, words=typed) for typed in expected}
    assert {typed: [line.decision.ref for line in log.lines] for typed, log in logs.items()} == expected
    assert [typed for typed, log in logs.items() if log.is_partial] == []


async def test_if_nothing_matches_every_word_the_closest_are_shown_and_it_says_so(either, monkeypatch):
    van, roof = await decide_van_and_roof(either)
    await either.opened(**CAFE, date="2026-12-28")
    await take(either)
    cafe = "cluster-2026-3"
    expected = {
        "van lost": [van],
        "van zebra": [van],
        "van hall": [roof, van],
        "buy van hall": [van],
        "van hall roof cafe": [roof],
        "hire cafe van": [cafe],
        "zebra 17 Dec": [van],
        "zebra saturdays": ["12/26"],
        "van saturdays": [van, "12/26"],
    }
    monkeypatch.setattr(decision_search, "BATCHES", (1, 1, 100))
    assert {typed: await find(either, typed) for typed in expected} == expected
    assert await find(either, "van hall", outcome=LogOutcome.CARRIED) == [van]
    for typed, is_partial in (("van hall", True), ("van", False), ("zebra okapi", False)):
        log = await search(either, words=typed)
        for blocks in (render_modal(log, words())["blocks"], render_message(log, (), words()).blocks):
            assert ("No decision matches every word. These match the most." in read(blocks)) is is_partial
    monkeypatch.setattr(search_services, "PAGE", 1)
    assert await find(either, "van hall saturdays") == [roof]


@pytest.mark.parametrize(("at", "typed"), [("2027-06-30T23:30", "1 July"), ("2027-02-28T23:30", "28 Feb")])
async def test_a_date_is_the_committees_local_one(world, at, typed):
    world.now = datetime.fromisoformat(at).replace(tzinfo=UTC)
    await world.opened(date=(world.now + timedelta(days=9)).date().isoformat())
    assert await find(world, typed) == ["cluster-2027-1"]
    assert await find(world, "30 June") == await find(world, "1 March") == []


async def test_each_outcome_finds_what_happened_after_the_result_was_announced(either):
    ordinary = {"decision_class": "ordinary", "amount": ""}
    refused = await carried(either)
    either.now = MEETING + timedelta(days=1)
    await record(either, ItemOutcome(decision=refused, answer=Answer.REFUSED))
    rescinded = await carry(either, title="Gritting", text="That we grit the lane.", **ordinary)
    rescission = await rescind(either, rescinded)
    withdrawn = await start(either, title="Bunting", text="That we hang bunting.", **ordinary)
    await either.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], decision=withdrawn, reason="Rain")
    await sweep(either.store)
    found = {name: [line.decision.id for line in (await search(either, outcome=name)).lines] for name in LogOutcome}
    assert {name: ids for name, ids in found.items() if ids} == {
        LogOutcome.CARRIED: [rescission],
        LogOutcome.NOT_FINAL: [rescission],
        LogOutcome.NOT_RATIFIED: [refused],
        LogOutcome.REPLACED: [rescinded],
        LogOutcome.WITHDRAWN: [withdrawn],
    }
    assert await find(either, "Not ratified") == ["cluster-2026-1"]


async def test_a_corrected_chairs_action_is_found_as_replaced_and_as_withdrawn(world):
    await correct(world, await world.opened(**LOCUM))
    assert await find(world, outcome=LogOutcome.REPLACED) == ["cluster-2026-1"]
    assert await find(world, outcome=LogOutcome.WITHDRAWN) == await find(world, "replaced") == ["cluster-2026-1"]


async def test_a_motion_that_was_entered_late_is_found_under_its_meetings_month_and_year(either):
    meeting = await called(either)
    either.now = datetime(2027, 2, 8, 9, tzinfo=UTC)
    await either.do(begin, Begin, PEOPLE["lead"], meeting=meeting)
    await attended(either, meeting)
    await put(either, meeting)
    (ref,) = await find(either, year=2026)
    assert await find(either, "December") == [ref]
    assert await find(either, "February") == await find(either, year=2027) == []


async def test_pages_list_every_decision_once_and_end_with_the_imported_ones(world, monkeypatch):
    await decide_three(world)
    await take(world)
    everything, found, after = await find(world), [], ""
    monkeypatch.setattr(search_services, "PAGE", 2)
    monkeypatch.setattr(decision_search, "BATCHES", (1, 1, 100))
    for has_more in (True, True, False):
        log = await search(world, after=after)
        found += [row.ref for row in list_rows(log)]
        after = list_rows(log)[-1].id
        assert log.has_more is has_more
    assert (found, len(found)) == (everything, 5)


async def test_erased_words_are_not_found_and_an_outsider_finds_only_what_the_channel_saw(world):
    await decide_three(world)
    await take(world)
    await world.do(lambda tx, _: tx.erase(world.body, "parking", "[erased]") and None, Query, SECRETARY)
    assert await find(world, "parking") == []
    in_channel = await search(world, STRANGER, CHANNEL, words="hub")
    assert (len(in_channel.lines), in_channel.earlier) == (1, ())
    assert (await search(world, STRANGER, body=world.body)).lines == ()


SECRETS = (
    {"title": "Dismiss the caretaker", "text": "That we settle with the caretaker.", "amount": "7000"},
    {"title": "Buy the café lease", "text": "That we bid for the hub in December.", "amount": "12500"},
)
PROBES = ("", "caretaker", "7000", "café", "hub", "12500", "confidential", "cluster-2026-4", "December", "carried")
PROBES += ("caretaker zebra", "hub lease bid", "settle caretaker roof", "café lease")


async def look_at_secret(folder, secret):
    """Return what three people who may not read the secret are shown, and what the secretary finds by its title."""
    folder.mkdir()
    world = await World.start(sqlite_url(folder))
    await world.people()
    await world.adopt()
    for facts in ({}, CAFE, {"title": "Hub roof", "text": "That we repair the hub."}):
        await world.opened(**facts)
    hidden = await world.opened(**secret, confidential="commercial")
    await rule(world, await declare(world, hidden))
    readers, seen = ((PEOPLE["pharmacy"], ""), (ATTENDING["finance"], ""), (STRANGER, CHANNEL)), {}
    for person, channel in readers:
        for typed in PROBES:
            log = await search(world, person, channel, words=typed)
            screens = (render_modal(log, words()), {"blocks": render_message(log, (), words()).blocks})
            shown = [(read(s["blocks"]), [button["action_id"] for button in buttons(s["blocks"])]) for s in screens]
            seen[person, typed] = (shown, log.years, log.has_more)
    own = await find(world, secret["title"])
    await world.store.stop()
    return seen, own


async def test_worlds_that_differ_only_in_a_secret_look_the_same(tmp_path, monkeypatch):
    monkeypatch.setattr(search_services, "PAGE", 1)
    (first, own), (second, other) = [await look_at_secret(tmp_path / str(n), s) for n, s in enumerate(SECRETS)]
    assert first == second
    assert own == other == ["cluster-2026-4"]
    assert "A confidential matter" in str(first[PEOPLE["pharmacy"], "cluster-2026-4"])


async def test_a_cost_that_a_member_reported_on_a_secret_is_shown_only_to_its_readers(world):
    hidden = await world.opened(decision_class="ordinary", amount="", text="That we settle.", confidential="staff")
    await world.do(say_money, SayMoney, PEOPLE["gp"], decision=hidden, reason="A payment", amount="7000")
    costs = [(await search(world, person)).lines[0].amount_pence for person in (SECRETARY, ATTENDING["finance"])]
    assert costs == [7000_00, None]
    assert not (await search(world, ATTENDING["finance"], words="7000")).lines


@pytest.mark.parametrize(
    ("typed", "text", "is_found"),
    [
        ("500", "£12,500", False),
        ("12", "£12,500", False),
        ("12500", "up to £12,500.", True),
        ("o'neill", "O’Neill", True),
    ],
)
def test_a_number_is_matched_whole(typed, text, is_found):
    assert all(term.matches(fold(text), None, None, ()) for term in parse_search(typed)) is is_found
