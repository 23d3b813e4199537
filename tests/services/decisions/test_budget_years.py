"""Spending belongs to the year of the budget that was chosen for it."""

from datetime import UTC, date, datetime

import pytest

from bot.rules.facts.record import Choice
from bot.services.bodies.parents import NameParent, name_parent
from bot.services.briefs.meeting import meeting_of_item
from bot.services.decisions.opening_options import BodiesQuery, bodies_to_open_in
from bot.services.documents.downloads import OfferQuery, offered
from bot.services.ledger.budgets import budgets_of
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.meeting_facts import ItemQuery
from bot.text import words
from bot.views.votes import editing, forms
from tests.support.services.bodies.budgets import enters
from tests.support.services.budget_years import enter_years, list_decided, read_log
from tests.support.services.decisions.spending import carry, finish, say_spending, start
from tests.support.services.meeting_world import LEAD, attended, called, gathered, matters, put
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.registers.a_year import asked, rows
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY

MID_MARCH = datetime(2027, 3, 15, 9, tzinfo=UTC)
AGREED = {"decision_class": "financial", "consensus": "agreed"}


async def list_amounts(world, year):
    return [row["amount"] // 100 for row in rows(await read_log(world, year), "log")]


async def test_spending_voted_in_march_for_next_year_is_in_next_years_log(world):
    _, coming = await enter_years(world, 2026, 2027)
    world.now = MID_MARCH
    await carry(world, 12_000, budget=coming)
    assert await list_decided(world) == [0, 12_000, 0]
    this_year, next_year = await read_log(world, 2026), await read_log(world, 2027)
    assert (rows(this_year, "log"), [row["left"] for row in rows(this_year, "budgets")]) == ([], [20_000_00])
    (line,) = rows(next_year, "log")
    assert (line["decided_on"], line["total"], line["left_of_it"]) == (date(2027, 3, 21), 12_000_00, 8000_00)
    assert "1 April 2027 to 31 March 2028" in next_year.sheets[0].said.replace("\xa0", " ")


async def test_a_meeting_that_decided_next_years_spending_has_no_nil_return(world):
    _, coming = await enter_years(world, 2026, 2027)
    meeting = await gathered(world)
    await put(world, meeting, amount="12000", budget=coming, **AGREED)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    (row,) = rows(await read_log(world, 2026), "meetings")
    assert (row["decisions"], row["amount"]) == (1, 12_000_00)
    assert row["note"] == "Includes £12,000 that counts in another financial year."
    assert rows(await read_log(world, 2027), "meetings") == []


@pytest.mark.parametrize(("closes", "decided"), [("2027-03-31", [900, 0, 0]), ("2027-04-01", [0, 900, 0])])
async def test_an_old_program_gets_the_budget_that_covers_the_closing_date(world, closes, decided):
    await enter_years(world, 2026, 2027)
    world.now = datetime(2027, 3, 22, 9, tzinfo=UTC)
    assert (await world.open(amount="900", date=closes, can_ask=True)).errors["budget"].code == "budget-unnamed"
    await carry(world, 900, date=closes, can_ask=False)
    assert await list_decided(world) == decided


async def test_a_budget_that_has_not_begun_pays_only_if_it_is_chosen(world):
    (coming,) = await enter_years(world, 2027)
    assert "budget" in (await world.open(can_ask=True)).errors
    await carry(world, 700, can_ask=False)
    await carry(world, 900, title="Posters", text="That we print posters.", budget=coming)
    assert await list_decided(world) == [900, 0]
    assert (await list_amounts(world, 2026), await list_amounts(world, 2027)) == ([700], [900])


@pytest.mark.parametrize(("ends", "is_offered"), [("2026-11-23", False), ("2026-11-24", True)])
async def test_a_budget_is_offered_until_its_last_day(world, ends, is_offered):
    ending = await enters(world, ends=ends)
    await enter_years(world, 2027)
    assert hasattr(await world.open(budget=ending.budget), "decision") is is_offered


async def test_a_new_vote_presets_its_predecessors_budget_but_the_next_motion_does_not(world):
    current, coming = await enter_years(world, 2026, 2027)
    meeting = await gathered(world)
    item = (await matters(world, meeting))[0].id

    async def read_preset():
        return (await world.ask(meeting_of_item, ItemQuery, LEAD, about=item))[1].preset_budget

    assert await read_preset() == current
    motion = (await put(world, meeting, amount="12000", budget=coming, **AGREED)).decision
    assert await read_preset() == current
    assert editing.to_open_again(await world.brief(motion, LEAD))["budget"] == coming


@pytest.mark.parametrize(("chosen", "decided"), [(None, [5000, 0, 0]), (1, [0, 5000, 0])])
async def test_a_member_who_reports_spending_can_choose_next_year(world, chosen, decided):
    years = await enter_years(world, 2026, 2027)
    decision = await start(world, decision_class="ordinary", amount="")
    blocks = forms.money(await world.brief(decision, PEOPLE["gp"]), words())["blocks"]
    (field,) = (block["element"] for block in blocks if block.get("block_id") == "budget")
    assert [option["value"] for option in field["options"]] == [*years, "-"]
    assert field["initial_option"]["value"] == years[0]
    await say_spending(world, decision, budget=years[chosen] if chosen else "")
    await finish(world, decision)
    assert await list_decided(world) == decided


async def test_a_budget_for_a_calendar_year_is_divided_between_two_logs_by_date(world):
    budget = (await enters(world, name="2027", begins="2027-01-01", ends="2027-12-31")).budget
    await carry(world, 100, budget=budget)
    for amount, opened, closes in ((200, 22, "2027-03-31"), (400, 25, "2027-04-01")):
        world.now = datetime(2027, 3, opened, 9, tzinfo=UTC)
        await carry(
            world, amount, title=f"Lot {amount}", text=f"That we buy lot {opened}.", date=closes, if_asked="different"
        )
    assert (await list_amounts(world, 2026), await list_amounts(world, 2027)) == ([100, 200], [400])
    logs = [await read_log(world, year) for year in (2026, 2027)]
    assert [row["decided"] for log in logs for row in rows(log, "budgets")] == [300_00, 700_00]


async def test_download_offers_past_years_and_later_ones_that_have_a_budget(world):
    async def list_years():
        offers = await world.ask(offered, OfferQuery, SECRETARY)
        return next((offer.years, offer.current_year) for offer in offers if offer.document == "log")

    assert await list_years() == ((2026,), 2026)
    await enter_years(world, 2030)
    world.now = datetime(2028, 4, 21, tzinfo=UTC)
    assert await list_years() == ((2030, 2028, 2027, 2026), 2028)


async def test_a_report_gives_the_budgets_of_every_year_that_its_decisions_can_use(world):
    await world.do(name_parent, NameParent, LEAD, body=world.body, parent="outside", name="The Board")
    _, current, *_ = await enter_years(world, 2025, 2026, 2027, 2028)
    world.now = MID_MARCH
    await carry(world, 900, budget=current)
    world.now = datetime(2027, 4, 21, tzinfo=UTC)
    budgets = (await asked(world, "report")).about.budgets
    assert [(row.budget.name, row.decided) for row in budgets] == [("2026/27", 900_00), ("2027/28", 0), ("2028/29", 0)]


@pytest.mark.parametrize(("choice", "decided"), [(Choice.FOR, [3000, 0, 0]), (Choice.AGAINST, [0, 3000, 0])])
async def test_a_replacement_after_the_year_end_stays_in_the_budget_that_was_paying(world, choice, decided):
    old, _ = await enter_years(world, 2026, 2027)
    first = await finish(world, await start(world, amount="2400", budget=old), choice)
    world.now = datetime(2027, 4, 12, 9, tzinfo=UTC)
    await carry(world, 3000, after=first, can_ask=True)
    assert await list_decided(world) == decided


@pytest.mark.parametrize(("chosen", "decided"), [(0, [3000, 0, 0]), (1, [0, 3000, 0])])
async def test_a_replacements_form_offers_the_ended_budget_that_was_paying(world, chosen, decided):
    budgets = await enter_years(world, 2026, 2027)
    first = await carry(world, 2400, budget=budgets[0])
    world.now = datetime(2027, 4, 12, 9, tzinfo=UTC)
    for after, names in ((first, ["2026/27", "2027/28"]), ("", ["2027/28"])):
        (opening,) = await world.ask(bodies_to_open_in, BodiesQuery, LEAD, body=world.body, after=after)
        assert [brief.budget.name for brief in opening.budgets] == names
    await carry(world, 3000, after=first, budget=budgets[chosen], can_ask=True)
    assert await list_decided(world) == decided


async def test_the_minutes_say_which_of_several_budgets_pays(world):
    _, coming = await enter_years(world, 2026, 2027)
    meeting = await gathered(world)
    await put(world, meeting, title="Minibus", amount="12000", budget=coming, **AGREED)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert "Minibus (from 2027/28)" in await read_minutes(world, meeting)


@pytest.mark.parametrize(("reason", "decided"), [("Staffing", [3000, 0, 0]), ("", [0, 3000, 0])])
async def test_only_a_confidential_replacement_keeps_a_confidential_decisions_ended_budget(world, reason, decided):
    old, _ = await enter_years(world, 2026, 2027)
    first = await carry(world, 2400, confidential="Staffing", budget=old)
    world.now = datetime(2027, 4, 12, 9, tzinfo=UTC)
    await carry(world, 3000, after=first, confidential=reason, is_reason_preset=True)
    briefs = await world.look(lambda tx: budgets_of(tx, tx.body(world.body), reader=SECRETARY))
    assert [brief.decided // 100 for brief in briefs] == decided[:2]


@pytest.mark.parametrize("is_chosen", [True, False])
async def test_a_motion_that_replaces_last_years_decision_stays_in_that_year(world, is_chosen):
    old, _ = await enter_years(world, 2026, 2027)
    wording = {"title": "A minibus", "text": "That we buy a minibus."}
    first = await carry(world, 2400, **wording, budget=old)
    world.now = datetime(2027, 4, 1, 9, tzinfo=UTC)
    meeting = await called(world, date="2027-04-15")
    world.now = datetime(2027, 4, 15, 14, tzinfo=UTC)
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)
    answers = {"same_matter": {first: "replaces"}, "can_ask": True}
    answers |= {"replaces": first, "budget": old} if is_chosen else {}
    accepted(await put(world, meeting, **wording, amount="3000", **AGREED, **answers))
    assert await list_decided(world) == [3000, 0, 0]
