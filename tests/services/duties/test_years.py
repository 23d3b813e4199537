"""After years of record the same is owed, and asking for it takes no more than it did."""

from collections import Counter
from datetime import timedelta

import pytest
from sqlalchemy import select

from bot.services.briefs.search import LogQuery, Search, search_log
from bot.services.duties.committee_page import CommitteeQuery, load_committee_page
from bot.services.duties.home import HomeQuery, home_of
from bot.services.duties.lists import DutiesQuery, duties_of
from bot.services.duties.snapshot import meetings_that_matter
from bot.services.duties.tasks import to_do
from bot.services.reminders.digests import DigestQuery, digest
from bot.services.reminders.reminders import EnterReminders, enter_reminders
from bot.services.votes.my_votes import VotesQuery, my_votes
from storage import tables as t
from storage.database.connection import DbConnection, compile_sql
from storage.database.pipelined_reads import PipelinedConnection
from tests.services.duties.owing import owed
from tests.support.services.conflicts.conflicts import declare
from tests.support.services.duties.years import busy, carried
from tests.support.services.meeting_world import called
from tests.support.services.world import DEADLINE, PEOPLE, SEATS, SECRETARY, SIGNATORY, START, TEAM, Query
from tests.support.services.years import double_bodies, double_years

pytestmark = pytest.mark.e2e

MAX_STATEMENTS = 60
"""Statements, whatever there is on record."""


@pytest.fixture
def statements(monkeypatch):
    """Every statement that went to the database, in its order."""
    found, run = [], DbConnection.run

    def running(link, statement, values):
        found.append(compile_sql(statement, link.dialect).sql)
        return run(link, statement, values)

    monkeypatch.setattr(DbConnection, "run", running)
    return found


async def test_a_signature_is_owed_however_many_decisions_have_closed_since(either):
    either.now = START + timedelta(days=1)
    await either.close(await either.opened(title="Another matter"))
    double_years(either, 7)
    either.now = START
    decision = await carried(either)
    assert f"signature:{decision}" in await owed(either, DEADLINE + timedelta(days=60))
    home = await either.ask(home_of, HomeQuery, SIGNATORY)
    assert [wait.act for wait in home.waits if wait.decision == decision] == ["sign"]


async def test_whoever_voted_finds_every_vote_however_many_decisions_were_opened_since(either):
    mine = await either.opened()
    cast = await either.vote(mine, "gp")
    await either.close(mine)
    either.now = DEADLINE
    await either.close(
        await either.opened(title="Another matter", date="2026-12-20", if_asked="different"),
        DEADLINE + timedelta(days=30),
    )
    double_years(either, 7)
    found = await either.ask(my_votes, VotesQuery, PEOPLE["gp"])
    assert len(found) == 2**7
    assert cast.ballot in [vote.ballot for vote in found]


@pytest.mark.parametrize("asked", ["home", "duties", "register", "digest", "search", "committee"])
async def test_a_secretary_of_many_bodies_is_answered_by_few_statements(either, statements, asked):
    await busy(either)
    await either.do(enter_reminders, EnterReminders, "", "", body=either.body, since=START)
    double_bodies(either, 4)
    double_years(either, 1)
    day = (either.now + timedelta(days=1)).date()
    query, kind, more = {
        "home": (home_of, HomeQuery, {}),
        "duties": (duties_of, DutiesQuery, {}),
        "register": (search_log, LogQuery, {}),
        "search": (search_log, LogQuery, {"search": Search(words="clinic 12.5k")}),
        "committee": (load_committee_page, CommitteeQuery, {"body": either.body}),
        "digest": (digest, DigestQuery, {"day": day, "first": day - timedelta(days=9)}),
    }[asked]
    for person in (SECRETARY, PEOPLE["lead"]):
        statements.clear()
        assert await either.ask(query, kind, person, **more)
        again = [f"{count}: {sql}" for sql, count in Counter(statements).most_common(8)]
        assert len(statements) <= MAX_STATEMENTS, f"{len(statements)} statements\n" + "\n".join(again)


@pytest.mark.parametrize(("apart", "fewer"), [(30, True), (90, True), (110, False)])
async def test_the_same_is_owed_without_reading_meetings_that_were_settled_long_ago(either, monkeypatch, apart, fewer):
    """The minutes of the very first were never approved."""
    await called(either)
    double_years(either, 4)
    meetings, sittings = t.table_of(t.Meetings), t.table_of(t.Sittings)
    with either.store._engine.database.begin() as connection:
        own = select(sittings.c.meeting).where(sittings.c.team == TEAM)
        for number, ident in enumerate(connection.scalars(own).all(), 1):
            at = START - timedelta(days=apart * number)
            connection.execute(meetings.update().where(meetings.c.id == ident).values(held_at=at))
            over = {
                "state": "closed",
                "began_at": at,
                "closed_at": at,
                "minutes": "approved" if number < 16 else "draft",
            }
            over["minutes_approved_at"] = at if number < 16 else None
            connection.execute(sittings.update().where(sittings.c.meeting == ident).values(**over))

    def read(tx):
        return len(meetings_that_matter(tx, tx.body(either.body))[0]) < len(tx.meetings(either.body))

    assert await either.look(read) is fewer
    found = await owed(either, DEADLINE + timedelta(days=90))
    assert f"minutes-approval:{ident}" in found
    monkeypatch.setattr("storage.queries.meetings.LATELY", timedelta(days=10_000))
    assert await owed(either, DEADLINE + timedelta(days=90)) == found


@pytest.mark.parametrize("is_at_hand", [False, True], ids=["alone", "after-the-rest"])
async def test_unfinished_and_future_meetings_are_found_without_the_rest(either, is_at_hand):
    cases = [(-500, "closed"), (-499, None), (-498, "called"), (-9, "closed"), (-8, "stood-down"), (-7, None)]
    cases += [(-6, "called"), (-5, "sitting"), (5, "closed"), (6, "stood-down"), (7, None), (8, "called")]
    meetings, sittings = t.table_of(t.Meetings), t.table_of(t.Sittings)
    pattern = await called(either)
    with either.store._engine.database.begin() as connection:
        meeting = connection.execute(select(meetings).where(meetings.c.team == TEAM, meetings.c.id == pattern)).one()
        own = select(sittings).where(sittings.c.team == TEAM, sittings.c.meeting == pattern)
        sitting = connection.execute(own).one()
        for days, state in cases:
            at, ident = either.now + timedelta(days=days), f"day {days}"
            connection.execute(meetings.insert().values({**meeting._mapping, "id": ident, "held_at": at}))
            changes = {"meeting": ident, "state": state, "closed_at": at if state == "closed" else None}
            if state:
                connection.execute(sittings.insert().values({**sitting._mapping, **changes}))

    def read(tx):
        tx.together("bodies", [either.body, "another"])
        if is_at_hand:
            tx.meetings_at_hand(either.body)
        unfinished = {meeting.id: state for meeting, state in tx.unfinished_meetings(either.body)}
        ahead = [meeting.id for meeting in tx.meetings(either.body, after=tx.now())]
        return unfinished, ahead, [(found := tx.sitting(f"day {days}")) and found.state for days, _ in cases]

    unfinished, ahead, states = await either.look(read)
    expected = {f"day {days}": "called" for days in (-498, -7, -6, 7, 8)} | {"day -5": "sitting"}
    assert {ident: state for ident, state in unfinished.items() if ident.startswith("day ")} == expected
    assert [ident for ident in ahead if ident.startswith("day ")] == ["day 5", "day 7", "day 8"]
    assert states == [state for _, state in cases]


async def test_the_years_of_a_search_begin_with_the_earliest_meeting_of_any_committee(either):
    await called(either)
    double_bodies(either, 1)
    meetings = t.table_of(t.Meetings)
    with either.store._engine.database.begin() as connection:
        copies = meetings.update().where(meetings.c.team == TEAM, meetings.c.body != either.body)
        connection.execute(copies.values(held_at=START.replace(year=2024)))
    assert (await either.ask(search_log, LogQuery, SECRETARY)).years == (2026, 2025, 2024)
    assert (await either.ask(search_log, LogQuery, SECRETARY, search=Search(body=either.body))).years == (2026,)


async def test_nobody_loses_a_duty_where_only_their_own_are_worked_out(either):
    """The Lead's own conflict may be for the secretariat to rule on, and a stranger is asked to act for a member."""
    await busy(either)
    await declare(either, await either.opened(title="The Lead's own", date="2026-12-20", if_asked="different"), "lead")

    def compare(tx):
        span = tx.body(either.body), either.now, either.now + timedelta(days=60)
        whole = to_do(tx, *span)
        people = {who for one in whole for who in one.owners}
        assert people - {*PEOPLE.values(), SECRETARY, SIGNATORY}
        for who in people:
            assert [one for one in to_do(tx, *span, only=who) if one.concerns(who)] == [
                one for one in whole if one.concerns(who)
            ]
        return len(to_do(tx, *span, only=SECRETARY)) < len(whole)

    assert await either.look(compare)


async def test_questions_that_go_together_have_the_same_answers(either, monkeypatch):
    await busy(either)
    double_bodies(either, 2)
    together = await either.ask(home_of, HomeQuery, PEOPLE["lead"])
    monkeypatch.setattr(PipelinedConnection, "at_once", DbConnection.at_once)
    assert await either.ask(home_of, HomeQuery, PEOPLE["lead"]) == together


async def test_a_prefetched_query_is_not_sent_again_when_the_batch_changes(either, statements):
    decision = await carried(either)

    def read(tx):
        tx.together("decisions", [decision, "another"])
        tx.at_once([decision], tx.ballots)
        tx.together("decisions", [decision])
        return tx.ballots(decision)

    statements.clear()
    assert len(await either.look(read)) == 10
    assert sum("FROM ballots" in sql for sql in statements) == 1


async def test_prefetching_covers_the_ids_that_an_earlier_batch_left_out(either, statements):
    decision = await carried(either)

    def read(tx):
        tx.together("decisions", [decision])
        tx.ballots(decision)
        tx.together("decisions", [decision, "another"])
        tx.at_once([decision, "another"], tx.ballots)
        return len(statements), tx.ballots("another"), len(statements), isinstance(tx._link, PipelinedConnection)

    before, ballots, after, can_prefetch = await either.look(read)
    assert (ballots, after - before) == ((), 0 if can_prefetch else 1)


async def test_questions_about_earlier_matters_add_no_statement_for_each_committee(either, statements):
    """Each has the default wording, so each is said to be different from those before it. The first is settled."""
    titles = ("A matter", "Another matter", "A third matter")
    opened = [await either.opened(title=title, if_asked="different") for title in titles]
    for decision in opened:
        await either.votes(decision, SEATS[:8])
    for decision in opened:
        await either.close(decision)
    await either.do(lambda tx, _: tx.settle(opened[0]), Query, "U00")
    double_bodies(either, 3)
    statements.clear()
    home = await either.ask(home_of, HomeQuery, SECRETARY)
    assert len(home.committees) == 8
    assert max(Counter(statements).values()) < 8
    assert len(statements) <= MAX_STATEMENTS
