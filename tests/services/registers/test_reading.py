"""Registers read thousands of decisions as quickly as a few, and say of each what its own page would say."""

from datetime import UTC, date, datetime, timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.registers.registers import decision_lines
from bot.services.registers.scope import Asked
from bot.services.results.outcomes import outcome_now
from bot.services.results.rules_input import load_facts
from storage.database.connection import DbConnection
from tests.services.registers.written import played
from tests.support.services.meeting_world import LEAD, SEVEN
from tests.support.services.registers.a_year import rows, tree
from tests.support.services.votes.urgent import withdraws
from tests.support.services.world import DEADLINE, MEETING, PEOPLE, SEATS, SIGNATORY
from tests.support.services.years import double_years

OF_A_MEETING = 40
"""A report says of each meeting since the last one whether it had a quorum; there are few."""


async def carried(world, **facts):
    decision = await world.opened(**facts, if_asked="different")
    await world.votes(decision, SEATS[:10])
    return decision


@pytest.mark.parametrize("name", ["log", "registers", "report"])
async def test_sixteen_times_as_many_decisions_cost_no_more_questions(world, monkeypatch, name):
    await played(world, "autumn")
    asked, run = [0], DbConnection.run

    def counted(link, statement, values):
        asked[0] += 1
        return run(link, statement, values)

    monkeypatch.setattr(DbConnection, "run", counted)

    async def cost():
        asked[0] = 0
        await world.ask(document, DocumentQuery, LEAD, document=Document(name), body=world.body)
        return asked[0]

    few = await cost()
    double_years(world, 4)
    assert len(rows(await tree(world, "decisions"), "decisions")) == 3 * 16
    more = 15 * OF_A_MEETING if name == "report" else 0
    many = await cost()
    assert many <= few + more, (few, many)


async def test_each_line_is_what_the_rules_make_of_the_decision_now(world):
    """The short way for thousands comes to what weighing it anew does, whatever followed the close."""
    signed, declined, ratified, refused, alone = [await carried(world) for _ in range(5)]
    for decision in (signed, declined, ratified, refused):
        await world.close(decision)
    await world.do(sign, Sign, SIGNATORY, decision=signed, signed=True)
    await world.do(sign, Sign, SIGNATORY, decision=declined, signed=False, reason="No quote was attached.")
    world.now = MEETING + timedelta(hours=1)
    there = {"declared": "Everybody was asked.", "present": ("lead", *SEVEN)}
    await world.do(ratify, Ratify, LEAD, decision=ratified, ratified=True, **there)
    await world.do(ratify, Ratify, LEAD, decision=refused, ratified=False, against=SEVEN, **there)
    await world.close(alone, world.now)

    def both(tx):
        body = tx.body(world.body)
        lines = decision_lines(tx, Asked(body=body, terms=tx.terms(body.terms), now=tx.now()))
        return [(one.outcome, outcome_now(tx, load_facts(tx, tx.decision(one.decision.id)))) for one in lines]

    found = await world.look(both)
    assert len(found) == 5
    for told, now in found:
        for name in ("result", "waiting_for", "votes_for", "votes_against", "needed", "base", "quorum", "present"):
            assert getattr(told, name) == getattr(now, name), name
    assert len({(now.result, now.waiting_for) for _, now in found}) == 4


@pytest.mark.parametrize(
    ("closed", "years"),
    [
        (datetime(2027, 3, 31, 22, 59, tzinfo=UTC), ["2026"]),
        (datetime(2027, 3, 31, 23, 1, tzinfo=UTC), ["2027"]),
        (datetime(2027, 4, 1, 9, 0, tzinfo=UTC), ["2027"]),
    ],
)
async def test_a_financial_year_ends_with_march_where_the_body_is(world, closed, years):
    """In summer time midnight is at 23:00 UTC."""
    world.now = closed - timedelta(days=8)
    local = (closed + timedelta(hours=1)).strftime("%Y-%m-%d %H:%M").split()
    decision = await carried(world, date=local[0], time=local[1])
    await world.close(decision, closed)
    logs = {year: await tree(world, "log", since=date(int(year), 6, 1)) for year in ("2026", "2027")}
    assert [year for year, log in logs.items() if rows(log, "log")] == years


async def test_a_register_holds_the_days_that_were_asked_for_the_first_and_the_last_of_them_too(world):
    await world.close(await carried(world))
    day = DEADLINE.date()
    for since, until, count in (
        (day, day, 1),
        (day + timedelta(days=1), None, 0),
        (None, day - timedelta(days=1), 0),
        (None, day, 1),
    ):
        found = await tree(world, "decisions", since=since, until=until)
        assert len(rows(found, "decisions")) == count, (since, until)


async def test_no_reference_is_missing_from_the_register(world):
    """Neither of what is still open, nor of what was withdrawn; the log has neither."""
    await world.opened()
    await withdraws(world, await world.opened(if_asked="different"))
    found = rows(await tree(world, "decisions"), "decisions")
    assert [(one["reference"], one["status"]) for one in found] == [
        ("cluster-2026-2", "Withdrawn"),
        ("cluster-2026-1", "Open"),
    ]
    assert rows(await tree(world, "log"), "log") == []


async def test_a_notice_waits_for_the_close_and_says_first_that_it_was_withdrawn(world):
    decision = await world.opened()
    query = {"document": Document.NOTICE, "about": decision}
    answer = await world.ask(document, DocumentQuery, PEOPLE["gp"], **query)
    assert isinstance(answer, Refusal)
    assert answer.finding.code == "decision-still-open"
    await withdraws(world, decision)
    told = await tree(world, "notice", PEOPLE["gp"], about=decision)
    assert told.status == "Withdrawn"
    assert "Withdrawn" in told.parts[0].runs[0].words
