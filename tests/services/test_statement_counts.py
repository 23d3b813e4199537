"""A ballot and Home are the commonest requests, so a change must not add SQL statements to them unnoticed.

No limit is above what 0.2.0 ran. Lower one when a change saves a statement.
"""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.facts.record import Channel, Choice
from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.briefs.meeting_lists import MeetingsQuery, find_meetings_to_run
from bot.services.console.screen import read_console
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.duties.home import HomeQuery, home_of
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.results.rules_input import load_facts
from bot.services.votes.ballots import BallotCast
from bot.services.votes.proxies import AnswerProxy, CastForProxy, GiveProxy, answer_proxy, cast_for_proxy, give_proxy
from storage.database import connection
from storage.database.connection import DbConnection
from storage.facts import Act
from tests.bench.large_meeting import open_story
from tests.support.databases import sqlite_url
from tests.support.services.alternates.naming import answer, name
from tests.support.services.participation.deputies import record as record_absence
from tests.support.services.participation.routes import close_awaiting_ruling
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, World

DENTIST = PEOPLE["dental"]


@pytest.fixture
def statements(monkeypatch):
    """Collect the SQL that reaches the driver, apart from starting and ending transactions."""
    executed, execute = [], DbConnection.execute

    def record(link, compiled, values):
        executed.append(compiled.sql)
        return execute(link, compiled, values)

    monkeypatch.setattr(DbConnection, "execute", record)
    return executed


@pytest.fixture
async def decision(world):
    opened = await world.opened()
    await world.votes(opened, ("dental", "pharmacy"))
    return opened


@pytest.mark.parametrize(
    ("seat", "choice", "limit"),
    [("gp", Choice.FOR, 13), ("gp", Choice.AGAINST, 13), ("dental", Choice.ABSTAIN, 12)],
    ids=["for", "against", "changed"],
)
async def test_a_ballot_runs_no_more_statements(*, world, decision, statements, seat, choice, limit):
    statements.clear()
    assert isinstance(await world.vote(decision, seat, choice), BallotCast)
    assert 0 < len(statements) <= limit, "\n".join(statements)


@pytest.mark.parametrize(
    ("person", "first_limit", "cached_limit"),
    [(PEOPLE["gp"], 48, 33), (PEOPLE["lead"], 49, 34), (SECRETARY, 44, 32)],
    ids=["member", "chair", "secretary"],
)
async def test_home_runs_no_more_statements(*, world, decision, statements, person, first_limit, cached_limit):
    for limit in (first_limit, cached_limit):
        statements.clear()
        await world.ask(home_of, HomeQuery, person)
        assert 0 < len(statements) <= limit, "\n".join(statements)


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_card_names_its_members_without_a_statement_for_each(world, decision, statements, is_closed):
    """Every vote draws the card and a receipt, and a committee can have thousands of members."""
    if is_closed:
        await world.close(decision)
    statements.clear()
    brief = await world.brief(decision)
    assert brief.names.keys() >= set(PEOPLE.values())
    assert len([sql for sql in statements if "FROM people" in sql or "FROM formernames" in sql]) <= 2


async def test_home_runs_no_more_statements_to_show_who_covers(*, world, statements):
    await answer(world, await name(world, scope="period", last="2026-12-05"))
    await world.ask(home_of, HomeQuery, PEOPLE["dental"])
    await world.vote(await world.opened(), "gp")
    for limit in (47, 31):
        statements.clear()
        await world.ask(home_of, HomeQuery, PEOPLE["dental"])
        assert 0 < len(statements) <= limit, "\n".join(statements)


@pytest.mark.parametrize(("scope", "first_limit"), [("period", 16), ("vote", 14)])
async def test_a_deputys_ballot_runs_no_more_statements(world, statements, scope, first_limit):
    if scope == "period":
        await answer(world, await name(world, scope="period", last="2026-12-05"))
    opened = await world.opened()
    await world.votes(opened, ("gp", "pharmacy"))
    if scope == "vote":
        asked = await world.do(nominate_alternate, NominateAlternate, DENTIST, decision=opened, person=COLLEAGUE)
        await world.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=asked.nomination, accept=True)
    for choice, limit in ((Choice.FOR, first_limit), (Choice.ABSTAIN, 12)):
        statements.clear()
        assert (await world.vote(opened, COLLEAGUE, choice)).stands
        assert 0 < len(statements) <= limit, "\n".join(statements)
    assert [message["to"] for message in await world.parcels("deputy-voted")] == [DENTIST, DENTIST]


async def test_a_free_proxys_ballot_runs_no_more_statements(world, statements):
    opened, holder = await world.opened(), PEOPLE["gp"]
    await world.votes(opened, ("gp", "pharmacy"))
    given = await world.do(give_proxy, GiveProxy, DENTIST, decision=opened, holder_person=holder, instruction=None)
    await world.do(answer_proxy, AnswerProxy, holder, proxy=given.proxy, accept=True)
    for choice, limit in ((Choice.FOR, 16), (Choice.ABSTAIN, 17)):
        statements.clear()
        assert (await world.do(cast_for_proxy, CastForProxy, holder, proxy=given.proxy, choice=choice)).stands
        assert 0 < len(statements) <= limit, "\n".join(statements)


@pytest.mark.parametrize(
    ("person", "first_limit", "cached_limit"),
    [(DENTIST, 42, 17), (PEOPLE["lead"], 53, 19), (SECRETARY, 50, 20)],
    ids=["member", "chair", "secretary"],
)
async def test_home_runs_no_more_statements_while_a_ruling_is_awaited(
    *, world, statements, person, first_limit, cached_limit
):
    await close_awaiting_ruling(world)
    for limit in (first_limit, cached_limit):
        statements.clear()
        await world.ask(home_of, HomeQuery, person)
        assert 0 < len(statements) <= limit, "\n".join(statements)


async def test_home_runs_no_more_statements_to_offer_a_way_back(world, statements):
    await close_awaiting_ruling(world)
    await record_absence(world, last="2026-12-10")
    for limit in (44, 18):
        statements.clear()
        assert (await world.ask(home_of, HomeQuery, DENTIST)).absences
        assert 0 < len(statements) <= limit, "\n".join(statements)


async def test_closing_a_meeting_and_delivering_its_minutes_runs_no_more_statements(tmp_path):
    """The limit is loose, because the delivery loop's idle claims depend on timing."""
    async with open_story(tmp_path, 12) as story:
        await story.call()
        await story.write_up()
        story.statements = 0
        await story.close()
        assert 0 < story.statements <= 10_000


async def test_running_a_meeting_runs_no_statement_for_each_item(tmp_path, statements):
    counts = []
    for items in (5, 40):
        (folder := tmp_path / str(items)).mkdir()
        async with open_story(folder, 12) as story:
            story.items = items
            await story.call()
            story.move_to(story.held + timedelta(days=2))
            act = Act(team=story.team, person=story.seats["lead"])
            statements.clear()
            (brief,) = (await story.store.read(find_meetings_to_run, MeetingsQuery(act=act))).meant
            console = await story.store.read(read_console, MeetingQuery(act=act, meeting=brief.meeting.id))
            assert len(console.meeting.items) > items
            counts.append(len(statements))
    assert 0 < counts[1] <= counts[0] + 10


async def test_requests_to_vote_follow_the_card_so_that_none_is_edited_to_add_its_link(tmp_path):
    async with open_story(tmp_path, 24) as story:
        slack, proposal = story.delivery.client, {"title": "A clinic", "text": "Why", "decision_class": "ordinary"}
        proposal |= {"body": story.body, "channel": Channel.REMOTE, "date": "2027-02-20", "time": "17:00"}
        slack.posts.clear()
        await story.run(open_decision, OpenDecision, story.seats["lead"], **proposal)
        await story.deliver()
        assert sorted(to for _, to in slack.posts) == sorted(["C0CLUSTER", *story.seats.values()])
        assert not slack.edits


async def test_a_decisions_facts_are_loaded_once_while_reads_are_batched(world, decision):
    def load_thrice(tx):
        tx.together("decisions", [decision])
        stored = tx.decision(decision)
        return load_facts(tx, stored), load_facts(tx, stored), load_facts(tx, replace(stored, title="Altered"))

    first, second, altered = await world.look(load_thrice)
    assert second is first
    assert altered.decision.title == "Altered"


async def test_a_second_store_compiles_no_statement_again(tmp_path, monkeypatch):
    compiled, compile_statement = [], connection._compile
    monkeypatch.setattr(connection, "_compile", lambda *given: compiled.append(given) or compile_statement(*given))
    for store in ("first", "second"):
        compiled.clear()
        (folder := tmp_path / store).mkdir()
        other = await World.start(sqlite_url(folder))
        await other.people()
        await other.adopt()
        await other.store.stop()
    assert compiled == []
