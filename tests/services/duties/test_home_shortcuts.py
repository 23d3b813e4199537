"""Home works out only what its reader can be shown, and shows the same as if it had worked out everything."""

from datetime import timedelta
from functools import partial
from unittest.mock import patch

from bot.services.duties import decision_duties, task_cache
from bot.services.duties.tasks import to_do
from bot.services.meetings.chairing import Begin, begin
from bot.services.results.earlier_matters import find_occasion
from bot.services.shared_writes.matter_questions import list_reviewers
from storage.database.batch_reads import BatchReadConnection
from tests.services.duties.helpers.home_shortcuts import GP, LEAD, load
from tests.support.services.alternates.alternates import answer, nominate
from tests.support.services.conflicts.conflicts import declare
from tests.support.services.duties.years import busy, carried
from tests.support.services.meeting_world import HELD, add_line, called
from tests.support.services.votes.proxies import give
from tests.support.services.world import COLLEAGUE, DEADLINE, PEOPLE, SEATS, SECRETARY, SIGNATORY, Query


async def compare(world, person):
    """Return a person's Home, after checking it against one that skips no task and batches no query."""
    brief = await load(world, person)
    with (
        patch.object(task_cache, "_is_valid", lambda *_: False),
        patch.object(task_cache, "derive_tasks", lambda tx, body, now, until, **_: to_do(tx, body, now, until)),
        patch.object(BatchReadConnection, "together", lambda *_: None),
    ):
        assert brief == await load(world, person), person
    await world.look(lambda tx: [tx.cache_for(body.id, None, "tasks") for body in tx.bodies()])
    return brief


def names(lines):
    return {line.owed.name for line in lines}


async def test_everyone_sees_the_same_as_if_every_task_were_worked_out(either):
    await busy(either)
    own, overdue = set(), set()
    for days in (0, 12):
        either.now += timedelta(days=days)
        for person in (LEAD, GP, PEOPLE["pharmacy"], PEOPLE["dental"], SECRETARY, SIGNATORY, COLLEAGUE):
            brief = await compare(either, person)
            own, overdue = own | names(brief.duties), overdue | names(brief.overdue)
    assert own >= {"vote", "signature", "ratification", "same-matter", "rule-on-conflict", "answer-nomination"}
    assert overdue >= {"signature", "ratification", "same-matter"}


async def test_a_secretary_sees_each_overdue_answer_that_holds_up_an_open_vote(world):
    for title, ask in (("Dressings", declare), ("Parking", nominate), ("Training", partial(give, instruction=None))):
        await ask(world, await world.opened(title=title, text=title, date="2026-12-20"))
    awaited = {"rule-on-conflict", "answer-nomination", "answer-proxy"}
    assert not names((await compare(world, SECRETARY)).overdue) & awaited
    world.now += timedelta(days=20)
    assert names((await compare(world, SECRETARY)).overdue) >= awaited


async def test_the_deputy_of_the_chair_is_asked_to_rule_after_the_close(world):
    decision = await world.opened()
    await answer(world, await nominate(world, decision, by="lead"))
    await world.votes(decision, SEATS[:9])
    await declare(world, decision, "lead")
    await world.close(decision)

    def list_own(tx):
        return {duty.name for duty in to_do(tx, tx.body(world.body), DEADLINE, HELD, only=COLLEAGUE)}

    assert "rule-on-conflict" in await world.look(list_own)


async def test_the_chair_of_the_committee_that_names_signatories_is_asked_to_name_one(world):
    await world.adopt(key="pcpg", channel="C0PCPG", name="Planning Group", seats={**PEOPLE, "lead": GP, "gp": "U77"})
    await world.do(lambda tx, _: tx.release_officer(world.body, "signatory", SIGNATORY), Query, "U00")
    await carried(world)
    assert "signatory" in names((await compare(world, GP)).duties)


async def test_a_question_about_two_matters_falls_to_the_first_reviewer_of_both(world):
    earlier = await world.opened()
    # A form asks at once, so only a command with no form leaves these questions for later.
    await add_line(world, await called(world), "lead", "Wound clinic at the hub")
    await world.opened(title="Parking permits", text="That we buy parking permits.")
    await world.opened(title="Parking permits again", text="That we buy more parking permits.", can_ask=False)
    await declare(world, earlier, "lead")

    def list_expected(tx):
        body = tx.body(world.body)
        return {
            question.id: list_reviewers(tx, body, *(find_occasion(tx, i) for i in (question.earlier, question.later)))
            for question in tx.open_matter_questions(body.id)
        }

    expected = {question: people[0] for question, people in (await world.look(list_expected)).items()}
    assert set(expected.values()) == {LEAD, SECRETARY}
    tasks = [(line.owed, person) for person in (LEAD, SECRETARY) for line in (await compare(world, person)).duties]
    assert {task.subject: person for task, person in tasks if task.name == "same-matter"} == expected


async def test_a_member_pays_for_neither_other_committees_nor_the_tasks_of_officers(world):
    await world.adopt(key="north", channel="C0NORTH", name="North", seats={**PEOPLE, "gp": "U77"})
    await carried(world)
    with (
        patch.object(task_cache, "derive_tasks", wraps=task_cache.derive_tasks) as bodies,
        patch.object(decision_duties, "load_facts", wraps=decision_duties.load_facts) as closed,
    ):
        await load(world, GP)
        assert (bodies.call_count, closed.call_count) == (1, 0)
        await load(world, LEAD)
        assert (bodies.call_count, closed.call_count) == (3, 1)


async def test_a_meeting_becomes_the_first_task_an_hour_before_it_starts(world):
    meeting = await called(world)
    for ahead, is_now, has_started in (
        (timedelta(minutes=61), False, False),
        (timedelta(hours=1), True, False),
        (timedelta(), True, False),
    ):
        world.now = HELD - ahead
        for person in (GP, SECRETARY):
            (row,) = [row for row in (await load(world, person)).meetings if row.meeting.id == meeting]
            assert (row.is_now, row.has_started, row.can_run) == (is_now, has_started, person == SECRETARY)
    await world.do(begin, Begin, PEOPLE["lead"], meeting=meeting)
    assert (await load(world, GP)).meetings[0].has_started
