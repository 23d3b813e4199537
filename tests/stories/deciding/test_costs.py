"""Forms let the cost choose the rule, ask once about another amount, and keep what was typed if a cost is wrong."""

from datetime import datetime

import pytest

from bot.services.bodies.terms import NewVersion, add_version
from storage.facts import Act
from tests.support.services.cost_world import banded_terms
from tests.support.services.world import FILL, Query
from tests.support.stories.forms import list_fields
from tests.support.stories.meetings.running import begun, called, console, day
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, shown

LEAD = "U0LEAD"
WRONG = {"lots": "Enter an amount like", "-5": "isn’t negative", "€500": "in pounds", "500 dollars": "in pounds"}
YEAR = {"name": "The year", "source": "The PCPG", "begins": "2026-04-01", "ends": "2027-03-31"}


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as workspace:
        store = workspace.demo.bot.store
        (body,) = (body for body in await store.bodies() if body.key == "cluster")
        about = {"holds_from": "2026-01-01", "agreed": "Minute 4", "entered_by": LEAD}
        version = NewVersion(terms=banded_terms(planned=False), fill=FILL, **about)
        command = Query(act=Act(team=body.team, person=LEAD, request="bands", via="test"))
        await store.run(lambda tx, _: add_version(tx, body, version) and None, command)
        workspace.now = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
        yield workspace


async def check_wrong_amounts(workspace, user, **values):
    """Each error is shown on the field, which leaves the form open as it was filled in."""
    for amount, error in WRONG.items():
        outcome = await workspace.fill_in(user, **values, amount=amount)
        assert error in outcome.errors["amount"], outcome


async def test_a_vote_asks_for_no_type_and_its_card_says_why_it_needs_more(workspace):
    await workspace.slack.command(LEAD, CHANNEL, "/quorate open")
    assert "class" not in list_fields(workspace, LEAD)
    await check_wrong_amounts(workspace, LEAD, title="Cleaning", text="That we pay £500 a month for 12 months.")
    await workspace.fill_in(LEAD, amount="6,000")
    assert "You mentioned “£500”. Is the cost you entered right?" in str(workspace.slack.view(LEAD))
    assert "whether the cost is right" in (await workspace.fill_in(LEAD)).errors["money"]
    await workspace.fill_in(LEAD, money="some")
    card = await workspace.said("£500 a month")
    for words in ("£6,000", "9 of 12 must vote For, because it is over £5,000", "Cost confirmed by "):
        assert words in shown(card)
    await workspace.slack.press("U0GP", CHANNEL, card["ts"], "decision.needed")
    await workspace.slack.press_view("U0GP", "money.say")
    await check_wrong_amounts(workspace, "U0GP", reason="It runs for four years.")
    await workspace.fill_in("U0GP", amount="24,000")
    await workspace.said("costs more than stated")


async def test_the_secretary_confirms_the_cost_of_a_chairs_action(workspace):
    await workspace.slack.command(LEAD, CHANNEL, "/quorate urgent")
    action = {"title": "Minibus", "text": "Give £2,000 towards the £30,000 minibus.", "reason": "The offer ends."}
    await check_wrong_amounts(workspace, LEAD, **action)
    await workspace.fill_in(LEAD, amount="2,000")
    await workspace.fill_in(LEAD, money="some")
    assert "Someone else must confirm the cost." in str(workspace.slack.view(LEAD))
    await workspace.fill_in(LEAD)
    assert "Cost confirmed by Carys Llewellyn" in shown(await workspace.said("Do not spend yet"))
    await workspace.answer("U0SECRETARY", "Confirm the cost", "entry.confirm")
    assert "Do not spend" not in shown(await workspace.said("Chair’s action taken: Minibus"))


async def test_a_motion_asks_for_no_type_and_once_about_its_cost(workspace):
    await begun(workspace)
    chair = console(workspace)
    await chair.next_item()
    await chair.discuss()
    await check_wrong_amounts(workspace, LEAD, text="That we pay £4,000 instead of £6,000.")
    await chair.submit(amount="4,000")
    assert chair.field("class") is None
    assert "Is the cost you entered right?" in await chair.submit(how="agreed")
    assert "to confirm what" in await chair.submit(money="some")


async def test_a_motions_details_ask_for_no_type(workspace):
    await begun(workspace)
    chair = console(workspace)
    await chair.next_item()
    await chair.discuss()
    await check_wrong_amounts(workspace, LEAD, text="That we mend the roof.")
    await chair.submit(amount="6,000")
    await chair.press("console.details")
    assert "class" not in list_fields(workspace, LEAD)
    await chair.submit(title="Roof", how="vote")
    assert "because it is over £5,000" in shown(await workspace.said("mend the roof"))


async def open_budget_form(workspace, words, action):
    await workspace.slack.command("U0SECRETARY", CHANNEL, "/quorate budgets")
    budgets = await workspace.shown_privately("U0SECRETARY", words)
    await workspace.slack.press("U0SECRETARY", CHANNEL, budgets["ts"], action)


async def test_a_proposal_and_a_budget_keep_their_forms_if_the_amount_is_wrong(workspace):
    await workspace.slack.command("U0GP", CHANNEL, "/quorate open")
    await check_wrong_amounts(workspace, "U0GP", title="Roof", text="That we mend the roof.")
    await open_budget_form(workspace, "No budgets yet", "budget.enter")
    await check_wrong_amounts(workspace, "U0SECRETARY", **YEAR)
    await workspace.fill_in("U0SECRETARY", amount="40,000")
    await workspace.fill_in("U0SECRETARY")
    await open_budget_form(workspace, "Added by", "budget.change")
    await check_wrong_amounts(workspace, "U0SECRETARY", name="Room hire", source="The PCPG")


async def test_too_few_for_larger_spending_is_a_warning_only_at_that_cost(workspace):
    await called(workspace)
    await workspace.move(to=f"{day(workspace, 10)}T14:00:00+00:00")
    chair = console(workspace)
    await chair.start("lead", "gp", "dental", "pharmacy", "optometry", "nursing", "ahp")
    await chair.open_business()
    await chair.go_to("Winter pressures")
    assert "only 7 present can vote" not in await chair.submit(text="That we mend the roof.", amount="2,400")
    await chair.press("console.discuss")
    assert "needs 9 in favour, but only 7 present can vote" in await chair.submit(amount="6,000")
