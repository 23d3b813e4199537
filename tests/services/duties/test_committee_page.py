"""Each committee's row on Home and its page say what is wrong, as far as the reader may know."""

from datetime import timedelta

from bot.services.bodies.parents import NameParent, name_parent
from bot.services.duties.committee_page import CommitteeQuery, load_committee_page
from bot.services.duties.decision_duties import Awaited
from bot.services.duties.home import HomeQuery, home_of
from bot.services.duties.lists import DutiesQuery, duties_of
from bot.text import words
from bot.views.duties.committee_page import render_page
from bot.views.duties.lists import duties
from tests.support.services import write_up_world as write_up
from tests.support.services.alternates.alternates import answer as answer_nomination
from tests.support.services.alternates.alternates import nominate
from tests.support.services.alternates.naming import answer, name
from tests.support.services.bodies import budgets
from tests.support.services.deciding import adopt
from tests.support.services.duties.years import carried
from tests.support.services.meeting_world import gathered
from tests.support.services.meetings.following import signs
from tests.support.services.world import COLLEAGUE, FILL, MEETING, PEOPLE, SECRETARY, STRANGER, terms_data
from tests.support.views.reading import buttons, read


async def load_page(world, person, body=""):
    return await world.ask(load_committee_page, CommitteeQuery, person, body=body or world.body)


async def load_rows(world, person):
    return (await world.ask(home_of, HomeQuery, person)).committees


async def test_the_secretary_sees_what_is_overdue_and_a_member_sees_no_one_elses_tasks(world):
    await carried(world)
    page = await load_page(world, PEOPLE["gp"])
    assert (page.summary.next_meeting.held_at, page.summary.awaited) == (MEETING, Awaited(unsigned=1, unratified=1))
    assert [row.awaited for row in await load_rows(world, SECRETARY)] == [page.summary.awaited]
    await world.ask(duties_of, DutiesQuery, SECRETARY)  # This caches what an officer is shown.
    assert [row.awaited for row in await load_rows(world, PEOPLE["gp"])] == [Awaited()]
    assert not (await load_page(world, SECRETARY)).summary.overdue_signatures
    world.now = MEETING + timedelta(days=3)
    (row,) = await load_rows(world, SECRETARY)
    assert (row.next_meeting, row.without_minutes) == (None, (MEETING,))
    assert (row.overdue_signatures, row.overdue_ratifications, row.vacancies) == (1, 1, 0)
    assert (await load_page(world, SECRETARY)).summary == row
    (row,) = await load_rows(world, PEOPLE["gp"])
    assert (row.without_minutes, row.overdue_signatures, row.overdue_ratifications) == ((), 0, 0)


async def test_every_member_sees_a_vacancy_and_no_one_sees_a_committee_that_they_are_not_on(world):
    seats = {seat: person for seat, person in PEOPLE.items() if seat != "dental"}
    other = await world.adopt(key="south", name="South", channel="C0SOUTH", terms=terms_data(), seats=seats)
    assert [row.vacancies for row in await load_rows(world, PEOPLE["gp"])] == [0, 1]
    assert [row.body.id for row in await load_rows(world, PEOPLE["dental"])] == [world.body]
    assert await load_page(world, PEOPLE["dental"], other.body) is None
    assert await load_page(world, STRANGER) is None


async def test_a_deputy_has_the_page_only_while_they_cover_more_than_one_vote(world):
    await answer_nomination(world, await nominate(world, await world.opened(), by="gp"))
    assert (await load_rows(world, COLLEAGUE), await load_page(world, COLLEAGUE)) == ((), None)
    await world.close((await world.look(lambda tx: tx.unsettled(world.body)))[0].id)
    await answer(world, await name(world, scope="period", last="2026-12-05"))
    assert await load_page(world, COLLEAGUE) is not None
    world.now = MEETING
    assert (await load_rows(world, COLLEAGUE), await load_page(world, COLLEAGUE)) == ((), None)


async def test_a_review_is_a_problem_only_once_it_is_overdue(world):
    assert not (await load_page(world, SECRETARY)).summary.overdue_reviews
    world.now += timedelta(days=400)
    assert (await load_page(world, SECRETARY)).summary.overdue_reviews


async def test_only_the_review_of_the_terms_is_counted_as_a_review(world):
    await adopt(world, terms_data(), fill={**FILL, "agreed_on": "2026-11-01", "review_on": "2028-02-10"})
    parent = await world.adopt(key="south", name="South", channel="C0SOUTH", terms=terms_data())
    await world.do(name_parent, NameParent, SECRETARY, body=world.body, parent=parent.body)
    world.now += timedelta(days=150)
    brief = await world.ask(duties_of, DutiesQuery, SECRETARY, body=world.body)
    assert "financial-review" in {line.owed.key.partition(":")[0] for line in brief.bodies[0].lines if line.late}
    summary = (await load_page(world, SECRETARY)).summary
    assert (summary.overdue_reviews, summary.overdue_tasks > 0) == (0, True)


async def test_the_review_of_the_terms_is_counted_once_and_listed_once(world):
    parent = await world.adopt(key="south", name="South", channel="C0SOUTH", terms=terms_data())
    await world.do(name_parent, NameParent, SECRETARY, body=world.body, parent=parent.body)
    world.now += timedelta(days=330)  # Before next year's review is raised.
    brief = await world.ask(duties_of, DutiesQuery, SECRETARY, body=world.body)
    names = {line.owed.key.partition(":")[0] for line in brief.bodies[0].lines if line.late}
    assert {"terms-review", "date-of-review", "financial-review", "peer-review"} <= names
    assert (await load_page(world, SECRETARY)).summary.overdue_reviews == 1
    assert "\n".join(read(duties(brief, words()).blocks)).count("Review of the Cluster's terms") == 1


async def read_page(world, person=SECRETARY):
    blocks = render_page(await load_page(world, person), words().at(world.now))["blocks"]
    return "\n".join(read(blocks)), [button["action_id"] for button in buttons(blocks)]


async def test_the_page_names_an_overspent_budget_and_a_declined_signature(world):
    await budgets.enters(world, amount="12,000")
    await world.close(decision := await budgets.carried(world))
    text, _ = await read_page(world, PEOPLE["gp"])
    assert ("1 decision unsigned" in text, "⚠️ Cluster money 2026/27: £500 over budget" in text) == (True, True)
    signed_at, later = world.now, world.now + timedelta(days=30)
    world.now = later
    other_tasks = (await load_page(world, SECRETARY)).summary.overdue_tasks
    world.now = signed_at
    await signs(world, decision, signed=False, reason="The quote differs.")
    world.now = later
    text, _ = await read_page(world)
    assert ("1 signature declined" in text, "unsigned" in text) == (True, False)
    (row,) = await load_rows(world, SECRETARY)
    assert (row.awaited.declined, row.overdue_signatures, row.overdue_tasks) == (1, 0, other_tasks)


async def test_the_page_offers_officers_a_meeting_that_is_under_way(world):
    await gathered(world)
    for person, can_run in ((SECRETARY, True), (PEOPLE["lead"], True), (PEOPLE["gp"], False)):
        text, actions = await read_page(world, person)
        assert ("Meeting in progress" in text, "Next meeting" in text) == (True, False)
        assert ("meeting.run" in actions, "agenda.edit" in actions) == (can_run, False)


async def test_the_page_follows_a_write_up_until_it_is_confirmed_and_its_minutes_are_sent(world):
    meeting = await write_up.start_write_up(world, timedelta(days=10))
    motion = await write_up.enter_motion(world, meeting, **write_up.SPENDING)
    assert "No minutes for" in (await read_page(world))[0]
    await write_up.finish_meeting(world, meeting)
    text, _ = await read_page(world)
    assert ("1 result to confirm" in text, "Minutes not sent for" in text, "No minutes" in text) == (True, True, False)
    await write_up.answer(world, "lead", motion)
    assert "to confirm" not in (await read_page(world))[0]
