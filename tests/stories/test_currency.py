"""The currency is chosen on "Your rules", and every screen then uses it."""

from bot.services.decisions.budgets import EnterBudget, enter_budget
from bot.services.setup.activation import terms_of
from storage.facts import Act
from tests.stories.helpers.your_rules import finish, start
from tests.support.services.bodies.budgets import YEAR
from tests.support.services.bodies.currency import POUND
from tests.support.stories.body_set_up import GENERAL, workspace
from tests.support.stories.forms import read_page, read_store
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.your_rules import (
    CHAIR,
    USER,
    change_rule,
    open_rule,
    read_draft,
    read_terms,
    save_rule,
    send_change,
)

__all__ = ["workspace"]
AUSTRALIA = {"holidays": "Australia", "time_zone": "Sydney"}


async def add_budget(workspace):
    body = await read_store(workspace, lambda tx: tx.body_in_channel(GENERAL))
    act = Act(team=body.team, person=USER, request="budget", via="form")
    await workspace.demo.bot.store.run(enter_budget, EnterBudget(act=act, body=body.id, amount="900", **YEAR))


async def test_the_currency_follows_the_country_until_it_is_chosen_or_fixed(workspace):
    await start(workspace, "company")
    assert "Costs and budgets in pounds" in read_page(workspace, USER)
    await change_rule(workspace, "place", **AUSTRALIA)
    assert "Costs and budgets in Australian dollars" in read_page(workspace, USER)
    await change_rule(workspace, "place", currency="US dollars", year_start_month="6")
    assert "Financial year from 1 June" in read_page(workspace, USER)
    await change_rule(workspace, "place", holidays="Wales", time_zone="London")
    assert (await read_draft(workspace)).terms["currency"] == "USD"
    await open_rule(workspace, "spending")
    assert "in US dollars" in str(workspace.slack.view(USER))
    assert not (await save_rule(workspace, "spending", {"limit": "$5,000"})).errors
    assert not POUND.search(read_page(workspace, USER))
    terms = terms_of(await read_draft(workspace))
    assert (await finish(workspace, {f"seats.{terms.chair}": CHAIR})).currency == "USD"

    # A budget is entered while a change of currency awaits approval.
    await workspace.slack.command(USER, GENERAL, "/quorate terms")
    await change_rule(workspace, "place", currency="EUR", year_start_month="1")
    sent = await send_change(workspace)
    assert [text for text in ("euros", "1 June", "1 January") if text not in sent] == []
    await add_budget(workspace)
    await workspace.answer(CHAIR, "Approve the new rules", "setup.activate")
    await workspace.told(CHAIR, "already has a cost or budget in US dollars")
    assert (await read_terms(workspace, GENERAL)).currency == "USD"


async def test_a_committee_with_a_budget_keeps_its_currency_when_it_changes_country(workspace):
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await open_rule(workspace, "place")
    assert "Keep GBP." in (await save_rule(workspace, "place", {"currency": "EUR"})).errors["place.currency"]
    assert not (await save_rule(workspace, "place", {**AUSTRALIA, "currency": "GBP"})).errors
    assert "Costs and budgets in pounds" in read_page(workspace, USER)
