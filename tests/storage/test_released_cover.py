"""Upgrading from 0.6.0 starts no cover, changes no open vote, and keeps a sent agenda and approved minutes.

The facts follow from the story in `released/fen.py`.
"""

import asyncio
from datetime import UTC, datetime

import pytest

from bot.cli.command import main
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.matters.headings import label_items
from bot.services.meetings.absences import NameDeputy, name_deputy
from bot.services.meetings.officer_cover import RecordAbsence, record_absence
from bot.services.votes.ballots import CastBallot, cast_ballot
from storage.facts import OfferState
from tests.storage.helpers.released_go_on import body, decision, resume
from tests.storage.released import fen
from tests.storage.released.kept import get_bundle, opened, upgraded
from tests.support.services.participation.deputy_story import carry_and_ratify_with_deputies
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.reminded import jumps_to
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, World
from tests.support.storage.raw import execute

pytestmark = pytest.mark.e2e

DAY_BEFORE_MEETING = datetime(2026, 12, 16, 15, 0, tzinfo=UTC)
"""The vote is still open, and the four members are still away."""
COVERING = fen.DEPUTIES[fen.COVERED]
UNCALLED = set(fen.DEPUTIES.values()) - {COVERING}
REQUESTS = (
    "SELECT key FROM outbox WHERE kind IN ('mandate-offer', 'cover-requested', 'alternate-offer', 'alternate-answered')"
    " OR key LIKE 'reminder:%:opened'"
)


@pytest.fixture(params=["sqlite", "postgresql"])
def kind(request):
    return request.param


@pytest.fixture
def url(kind, tmp_path):
    return upgraded("0144", kind, tmp_path)


@pytest.fixture
async def world(url):
    """The Fen cluster, after `quorate migrate`, which also repairs data, and one run of the periodic jobs."""
    assert await asyncio.to_thread(main, ["migrate", "--database", url]) == 0
    world = await resume(url)
    world.body = await body(world, "fen")
    await jumps_to(world, world.now)
    yield world
    await world.store.stop()


def list_cover_and_requests(url):
    """Return what a database holds about cover, in every committee."""
    queries = (
        "SELECT id, seat, person, state FROM mandates",
        "SELECT id, seat, person, state FROM nominations",
        "SELECT id, person, cover FROM absences",
        REQUESTS,
    )
    return [set(execute(url, query)) for query in queries]


def list_messages_to(url, people):
    return {key for key, person in execute(url, 'SELECT key, "to" FROM outbox') if person in people}


async def test_no_cover_starts_and_the_open_vote_is_unchanged(world, url, kind, tmp_path):
    (tmp_path / "released").mkdir()
    released = opened("0144", kind, tmp_path / "released")
    assert list_cover_and_requests(url) == list_cover_and_requests(released)

    await jumps_to(world, DAY_BEFORE_MEETING)
    assert list_messages_to(url, UNCALLED) == list_messages_to(released, UNCALLED)
    mandates = await world.look(lambda tx: tx.mandates(world.body))
    assert {mandate.state for mandate in mandates} == {OfferState.ACCEPTED}
    assert {mandate.seat: mandate.person for mandate in mandates if mandate.only_when_away} == fen.DEPUTIES
    assert [mandate.person for mandate in mandates if not mandate.only_when_away] == [COVERING]
    absences = await world.look(lambda tx: tx.absences(world.body))
    assert [(absence.person, bool(absence.cover)) for absence in absences if absence.includes(world.now)] == [
        (PEOPLE[fen.CHOSE_NO_ONE], False),
        (PEOPLE[fen.NAMED_LATER], False),
        (PEOPLE[fen.WITHOUT_DEPUTY], False),
        (PEOPLE[fen.COVERED], True),
    ]

    vote = await decision(world, fen.OPEN_VOTE)
    electorate = await world.look(lambda tx: tx.electorate(vote))
    assert {elector.seat: elector.person for elector in electorate} == PEOPLE
    assert set((await world.brief(vote)).outlook.owed) == set(SEATS) - set(fen.VOTED)
    nominations = await world.look(lambda tx: tx.nominations(decision=vote))
    assert [(nomination.seat, nomination.person) for nomination in nominations] == [(fen.COVERED, COVERING)]
    told = {message["to"] for message in await world.parcels() if message["decision"] == vote}
    assert told == {*PEOPLE.values(), COVERING, "C0FEN"}
    for deputy in sorted(UNCALLED):
        response = await World.do(world, cast_ballot, CastBallot, deputy, decision=vote, choice=Choice.FOR)
        assert isinstance(response, Refusal), deputy
    assert (await world.vote(vote, COVERING)).seat == fen.COVERED


async def test_deputies_carry_and_ratify_spending_after_the_upgrade(world):
    coming = (await world.look(lambda tx: tx.meetings(world.body)))[-1]
    await carry_and_ratify_with_deputies(world, coming.id, datetime(2026, 12, 14, 17, 0, tzinfo=UTC))


async def test_an_earlier_absence_is_covered_only_when_its_member_asks(world):
    member, deputy = PEOPLE[fen.NAMED_LATER], fen.DEPUTIES[fen.NAMED_LATER]
    assert not (
        await world.do(
            record_absence, RecordAbsence, SECRETARY, body=world.body, member=member, reason="Ill", last="2026-12-18"
        )
    ).asked
    await world.do(name_deputy, NameDeputy, member, body=world.body, person=deputy, takes_over=True)
    assert (await world.vote(await decision(world, fen.OPEN_VOTE), deputy)).seat == fen.NAMED_LATER


async def test_a_sent_agenda_keeps_its_numbers_and_approved_minutes_keep_their_correction(world):
    first, _, coming = await world.look(lambda tx: tx.meetings(world.body))
    items = await world.look(lambda tx: tx.items(coming.id))
    labels, titles = label_items(items), {item.id: item.title for item in items}
    assert [(labels[item.id].cited, item.title, titles.get(item.heading)) for item in items] == [
        ("1", "Apologies", None),
        ("2", "Declarations of interest", None),
        ("3", "Minutes of the last meeting", None),
        ("4", fen.PRESCRIBING, None),
        ("4.1", fen.AUDIT, fen.PRESCRIBING),
        ("4.2", fen.SWITCH, fen.PRESCRIBING),
        ("6", fen.TO_RATIFY, None),
        ("7", fen.NOT_REACHED, None),
        ("5", "Any other business", None),
    ]
    minutes = await read_minutes(world, first.id)
    assert f"{fen.CORRECTION} Corrected." in minutes
    assert "These minutes were approved on Thursday 3 December 2026." in minutes


def test_the_auditors_file_gets_the_verdict_that_its_own_verifier_gave(capsys):
    assert main(["verify", str(get_bundle("0144", "fen"))]) == 0
    assert capsys.readouterr().out.splitlines()[:2] == [
        "116 entries, in order, none missing or changed. 6 of 6 checkpoints agree.",
        "1 decision counted again from votes and terms: all as announced.",
    ]
