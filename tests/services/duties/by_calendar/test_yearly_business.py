"""Business that only a meeting can agree goes on the last ordinary agenda before it is due, and ends when agreed."""

from datetime import UTC, date, datetime, timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.agenda.automatic_items import has_outdated_agendas
from bot.services.bodies.terms import NewVersion, add_version
from bot.services.duties.committee_page import CommitteeQuery, load_committee_page, load_year_ahead
from bot.services.meetings.agenda_editing import BringForward, RemoveItem, bring_forward, remove_item
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.reminders.digests import DigestQuery, digest
from bot.text import words
from bot.views.duties import digests as digest_view
from bot.views.duties.committee_page import render_page
from bot.views.duties.tasks import duty_name
from bot.views.meetings.items import item_title
from storage.facts import ItemKind, ItemState
from tests.services.duties.helpers.settling_duties import say
from tests.services.duties.owing import CCG, CHAIR, LEAD, meet, named, owed
from tests.support.databases import sqlite_url
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import SEVEN, agree, attended, called, close, look, put
from tests.support.services.reminded import cancel_first_meeting, entered, goes_to, jumps_to
from tests.support.services.world import FILL as CLUSTER_FILL
from tests.support.services.world import PEOPLE, SECRETARY, Query, World, refused, terms_data, without_yearly_items
from tests.support.views.reading import buttons, read

FILL = {**CLUSTER_FILL, "agreed_on": "2026-11-24"}
PLAN, PLAN_KEY = "Annual spending plan", "spending-plan:2027-03-31"
PARTNERS = ["Annual business plan", "Annual risk assessment", "Performance Payment protocol", "Revised Schedules"]


@pytest.fixture
async def world(tmp_path):
    """A cluster whose terms were agreed on the day that it was set up. Its one meeting is on 10 December."""
    cluster = await World.start(sqlite_url(tmp_path))
    await cluster.people()
    await cluster.adopt(plans_year=True, fill=FILL)
    yield cluster
    await cluster.store.stop()


def midday(month, day, year=2027):
    return datetime(year, month, day, 12, tzinfo=UTC)


async def book(world, month, day, by=LEAD, kind="ordinary"):
    return await called(world, by=by, kind=kind, date=f"2027-{month:02}-{day:02}", time="12:00", matters="")


async def list_items(world, meeting):
    assert not await world.look(lambda tx: has_outdated_agendas(tx, tx.body(world.body)))
    items = await world.look(lambda tx: tx.items(meeting))
    return [item for item in items if item.kind is ItemKind.MATTER and item.state is not ItemState.NOT_TAKEN]


async def list_titles(world, *meetings):
    return [sorted(item.title for item in await list_items(world, meeting)) for meeting in meetings]


async def read_page(world, person=SECRETARY, language="en"):
    page = await world.ask(load_committee_page, CommitteeQuery, person, body=world.body)
    blocks = render_page(page, words(language).at(world.now))["blocks"]
    moves = [button["value"] for button in buttons(blocks) if button["action_id"] == "committee.bring-forward"]
    return " ".join(" ".join(read(blocks)).replace("*", "").split()), moves


async def is_owed(world, name="spending-plan"):
    task = (await owed(world, midday(6, 1))).get(PLAN_KEY)
    return task is not None and task.name == name


async def take(world, meeting, outcome, choice=None):
    """Hold a cluster meeting that votes on its one item, or only gives it an outcome."""
    world.now = (await world.look(lambda tx: tx.meeting(meeting))).held_at
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)
    (item,) = await list_items(world, meeting)
    if choice is not None:
        facts = {"item": item.id, "title": PLAN, "text": "That we agree the plan.", "if_asked": "replaces"}
        motion = (await put(world, meeting, **facts)).decision
        for seat in ("lead", *SEVEN):
            await world.vote(motion, PEOPLE[seat], choice)
        await close(world, motion)
    await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState(outcome))
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert (await world.look(lambda tx: tx.sitting(meeting))).closed_at


YEARS = {
    "cluster": {
        3: [PLAN],
        11: ["Cluster Annual Plan (IMTP)", "Review the needs assessment, priorities and Cluster arrangements"],
    },
    "pcpg": {
        11: [
            "Review the membership, Chair and Vice-Chair",
            (
                "Review the terms of reference, needs, plans, integration, quality, risks, resources, agreements, engagement "
                "and Wellbeing Plan"
            ),
        ]
    },
    "pmg": {3: PARTNERS},
}
"""By month, for meetings on the 9th of every other month. Dates count from 24 November, or the partners' 30 March."""


async def play_year(world, caller, *, is_booked_ahead):
    """Return the business that each agenda has as the next meeting is called, without what was there before."""
    months, seen, first = (1, 3, 5, 7, 9, 11), set(), {}
    booked = {month: await book(world, month, 9, caller) for month in (months if is_booked_ahead else months[:1])}
    for month in months:
        await jumps_to(world, midday(month, 8))
        (titles,) = await list_titles(world, booked[month])
        if new := [title for title in titles if title not in seen]:
            first[month] = new
        seen.update(titles)
        await jumps_to(world, midday(month, 10))
        if month + 2 in months and not is_booked_ahead:
            booked[month + 2] = await book(world, month + 2, 9, caller)
    return first


@pytest.mark.parametrize("is_booked_ahead", [True, False])
async def test_a_year_of_the_partnership(partners, is_booked_ahead):
    assert await play_year(partners, SECRETARY, is_booked_ahead=is_booked_ahead) == YEARS["pmg"]


@pytest.mark.parametrize("is_booked_ahead", [True, False])
async def test_a_year_of_the_planning_group(planning, is_booked_ahead):
    assert await play_year(planning, SECRETARY, is_booked_ahead=is_booked_ahead) == YEARS["pcpg"]


@pytest.mark.parametrize("is_booked_ahead", [True, False])
async def test_a_year_of_the_cluster(world, is_booked_ahead):
    assert await play_year(world, LEAD, is_booked_ahead=is_booked_ahead) == YEARS["cluster"]


async def test_it_moves_to_a_later_meeting_with_its_papers_until_its_agenda_is_agreed(world):
    february = await book(world, 2, 11)
    (item,) = await list_items(world, february)
    await world.do(lambda tx, _: tx.update_item(item.id, papers="https://example.org/plan"), Query, SECRETARY)
    march = await book(world, 3, 11)
    assert await list_titles(world, february, march) == [[], [PLAN]]
    assert (await list_items(world, march))[0].papers == "https://example.org/plan"
    entry = next(entry for entry in (await look(world, march, LEAD)).items if entry.item.task)
    assert item_title(entry, words("cy")) == "Cynllun gwariant blynyddol"
    assert not (await owed(world, midday(6, 1)))[f"agenda:{march}"].can_be_done(world.now)

    for seat in ("lead", "development-manager"):
        await agree(world, march, seat)
    assert await list_titles(world, march, await book(world, 3, 25)) == [[PLAN], []]


async def test_it_returns_to_an_earlier_meeting_if_its_own_is_cancelled(world):
    february, march, april = [await book(world, month, 11) for month in (2, 3, 4)]
    await world.do(stand_down, StandDown, LEAD, meeting=march, reason="Snow")
    assert await list_titles(world, february, april) == [[PLAN], []]


async def test_agreement_leaves_only_the_task_of_sending_it(world):
    march, april = await book(world, 3, 11), await book(world, 4, 15)
    assert await is_owed(world)
    await take(world, march, "done", Choice.FOR)
    assert (await is_owed(world), await list_titles(world, april)) == (False, [[]])
    task = (await owed(world, midday(6, 1)))[PLAN_KEY]
    assert (task.owners, task.asks) == ((LEAD,), "note")
    assert duty_name(task, words()) == f"Send what the meeting agreed: {PLAN}"
    await say(world, LEAD, PLAN_KEY)
    await goes_to(world, midday(4, 13))
    assert (await is_owed(world, "send-agreed"), await entered(world, PLAN_KEY)) == (False, [])


async def test_agreement_ends_a_task_that_is_owed_to_no_parent(world):
    terms = terms_data()
    del next(duty for duty in terms["duties"] if duty["name"] == "spending-plan")["to"]
    new = NewVersion(terms=terms, fill=FILL, holds_from="2026-11-24", agreed="Agreed", entered_by=LEAD)
    await world.do(lambda tx, _: add_version(tx, tx.body(world.body), new) and None, Query, SECRETARY)
    await take(world, await book(world, 3, 11), "done", Choice.FOR)
    assert PLAN_KEY not in await owed(world, midday(6, 1))


@pytest.mark.parametrize(("outcome", "choice"), [("deferred", None), ("done", None), ("done", Choice.AGAINST)])
async def test_anything_else_leaves_it_for_another_meeting(world, outcome, choice):
    march = await book(world, 3, 4)
    await take(world, march, outcome, choice)
    assert await is_owed(world)
    assert len(named(await owed(world, midday(4, 1)), "business-meeting")) == 1
    extra = await book(world, 3, 25, kind="additional")
    assert await list_titles(world, extra) == [[PLAN]]
    assert named(await owed(world, midday(4, 1)), "business-meeting") == []
    await take(world, extra, "done", Choice.FOR)
    assert not await is_owed(world)


async def test_the_secretary_can_remove_it_and_the_task_stays(world):
    march, april = await book(world, 3, 11), await book(world, 4, 15)
    await world.do(remove_item, RemoveItem, SECRETARY, item=(await list_items(world, march))[0].id)
    await jumps_to(world, midday(3, 12))
    assert (await list_titles(world, march, april), await is_owed(world)) == ([[], []], True)
    assert named(await owed(world, midday(4, 1)), "business-meeting") == []


async def test_marking_it_as_done_takes_it_off(world):
    march = await book(world, 3, 11)
    await say(world, LEAD, PLAN_KEY)
    assert await list_titles(world, march) == [[]]


async def test_the_secretary_brings_it_forward_and_can_undo_that(world):
    february, march = await book(world, 2, 11), await book(world, 3, 11)
    assert f"{world.body}:{february}:{PLAN_KEY}" in (await read_page(world))[1]
    assert (await read_page(world, PEOPLE["gp"]))[1] == []
    assert hasattr(
        await world.do(bring_forward, BringForward, PEOPLE["gp"], meeting=february, task=PLAN_KEY), "finding"
    )
    await world.do(bring_forward, BringForward, SECRETARY, meeting=february, task=PLAN_KEY)
    assert await list_titles(world, february, march) == [[PLAN], []]
    refused(await world.do(bring_forward, BringForward, SECRETARY, meeting=february, task=PLAN_KEY), "business-moved")

    await world.do(remove_item, RemoveItem, SECRETARY, item=(await list_items(world, february))[0].id)
    await jumps_to(world, world.now + timedelta(minutes=1))
    assert await list_titles(world, february, march) == [[], [PLAN]]


async def test_the_page_lists_the_year_with_each_meetings_business(partners):
    await book(partners, 2, 9, SECRETARY)
    text, _ = await read_page(partners, CCG)
    year = text[text.index("The year ahead") :]
    february, *expected = year.split("Expected by ")
    assert [row.split(",")[0].removesuffix(" 2027") for row in expected] == ["15 Apr", "15 Jun", "15 Aug", "15 Oct"]
    assert "9 Feb" in february
    assert all(f"{title} · Due 30 Mar" in february for title in PARTNERS)
    assert "Asesiad risg blynyddol" in (await read_page(partners, CCG, "cy"))[0]


async def test_the_page_keeps_business_that_was_only_discussed_at_the_last_meeting_in_time(world):
    await take(world, await book(world, 3, 9), "done")
    text, _ = await read_page(world)
    assert f"A meeting is needed by 31 Mar {PLAN} · Due 31 Mar" in text


async def test_a_clusters_review_belongs_to_the_last_meeting_of_its_parent(planning):
    """It is due on 24 November, 71 days after September's meeting and before November's."""
    await planning.adopt(plans_year=True, channel="C0BELOW", fill=FILL, meetings=())
    await jumps_to(planning, midday(6, 1))
    november = await book(planning, 11, 30, SECRETARY)
    july, september = await book(planning, 7, 13, SECRETARY), await book(planning, 9, 14, SECRETARY)
    agendas = await list_titles(planning, july, september, november)
    has_review = [any(title.startswith("Cwm Taf North Cluster") for title in titles) for titles in agendas]
    assert has_review == [False, True, False]
    text, _ = await read_page(planning, CHAIR)
    assert text.index("14 Sep") < text.index("Cwm Taf North Cluster: review of its terms") < text.index("30 Nov")


async def test_the_chair_and_secretary_are_told_while_a_meeting_can_still_be_called(world):
    """Five clear days' notice for 31 March must be given by the 25th."""
    await cancel_first_meeting(world)
    april = await book(world, 4, 15)
    await jumps_to(world, midday(2, 20))
    await goes_to(world, midday(3, 30))
    for person in (LEAD, SECRETARY):
        days = [day for who, _, day in await entered(world, "business-meeting:2027-03-31") if who == person]
        assert days[:3] == [date(2027, 2, 25), date(2027, 3, 11), date(2027, 3, 22)]
        assert max(days) <= date(2027, 3, 25)
    assert await list_titles(world, april) == [[PLAN]]
    assert "Due 31 Mar, before this meeting" in (await read_page(world))[0]


async def test_the_warning_names_the_business_and_the_date(planning):
    await jumps_to(planning, midday(10, 25))
    await goes_to(planning, midday(10, 27))
    brief = await planning.ask(digest, DigestQuery, CHAIR, day=date(2027, 10, 26), first=date(2027, 10, 26))
    text = digest_view.digest(brief, words()).text
    assert (
        "Call a meeting, to be held by 24 Nov, to agree this and other business. Review the terms of reference" in text
    )


async def test_adopting_the_model_puts_nothing_from_the_past_on_an_agenda(world):
    async def adopt(terms):
        new = NewVersion(terms=terms, fill=FILL, holds_from=f"{world.now:%Y-%m-%d}", agreed="Agreed", entered_by=LEAD)
        await world.do(lambda tx, _: add_version(tx, tx.body(world.body), new) and None, Query, SECRETARY)

    await adopt(without_yearly_items(terms_data()))
    await meet(world, midday(3, 11))
    await jumps_to(world, midday(4, 5))
    may = await book(world, 5, 13)
    await adopt(terms_data())
    await jumps_to(world, midday(4, 6))
    assert (await is_owed(world), await list_titles(world, may)) == (True, [[]])


def test_only_a_task_that_is_due_by_date_can_have_an_agenda_item():
    terms = terms_data()
    terms["duties"][0]["agenda"] = "Papers"
    with pytest.raises(TermsError, match="due by date"):
        read_terms(terms, FILL)


@pytest.mark.parametrize("month", [1, 2, 4, 6, 10])
async def test_a_councils_year_has_four_meetings_and_names_the_annual_one(world, month):
    world.now, terms = midday(month, 5), terms_data("council")
    fill = {blank["name"]: blank["answers"][0]["name"] for blank in terms["blanks"]}
    meetings = (("ordinary", f"2027-{month:02}-20T19:00"),)
    await adopt(world, terms, seats={"chair": LEAD}, fill=fill, meetings=meetings, attendees={})
    year = await world.look(lambda tx: load_year_ahead(tx, tx.body(world.body)))
    annual = [row.on.month for row in year if any(due.title == "Hold the annual meeting" for due in row.business)]
    assert (len(year) >= 4, annual) == (True, [5])
    assert "Hold the annual meeting" in (await read_page(world))[0].partition("The year ahead")[2]
