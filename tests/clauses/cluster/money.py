"""Budgets and spending decisions."""

from tests.clauses.cluster.held import NINE
from tests.clauses.rows import clause


@clause("3.3.1")
async def budgets_are_entered_and_read_by_all(room):
    """The Lead or secretary enters each budget's source, amount and dates. All members can see them."""
    await room.types("SECRETARY", "/quorate budgets")
    await room.taps("SECRETARY", "budget.enter", on="Cluster budgets")
    year = {"begins": "2026-04-01", "ends": "2028-03-31", "source": "Health Board"}
    await room.sends("SECRETARY", name="Cluster money", amount="20,000", **year)
    await room.sends("SECRETARY")
    await room.confirmation("SECRETARY", "Cluster money: £20,000 left")
    assert "£20,000 left of £20,000" in await room.types("GP", "/quorate budgets")


@clause("3.3.2")
async def additional_resources_are_added(room):
    """Extra funding is added to a budget with its source. Cuts and corrections are recorded too."""
    await room.types("LEAD", "/quorate budgets")
    await room.taps("LEAD", "budget.change", on="Cluster money")
    await room.sends("LEAD", way="more", amount="5,000", name="Winter grant", source="Welsh Government")
    await room.confirmation("LEAD", "Cluster money: £25,000 left")


@clause("3.2.4")
async def money_names_its_budget_and_instruction(room):
    """A spending decision names its budget and its plan line or financial instruction."""
    await room.types("LEAD", "/quorate open")
    assert "Cluster money: £25,000 left" in await room.taps("LEAD", "open.more")
    facts = {"title": "Foot clinic", "text": "That we pay for a foot clinic.", "amount": "30,000"}
    deadline = {"date": room.day(2).isoformat(), "time": "12:00"}
    await room.sends("LEAD", **facts, **deadline, plan_line="SFI 7.2", project="A survey in June.")
    details = await room.taps("GP", "decision.needed", on="Foot clinic")
    await room.leaves("GP")
    for expected in (
        "Falls under: SFI 7.2",
        "which had £25,000 left. This is £5,000 over budget",
        "A survey in June.",
    ):
        assert expected in details


@clause("3.3.1")
async def what_is_carried_is_taken_from_the_budget(room):
    """Spending is deducted from its budget once carried, even before it is signed."""
    for who in (*NINE, "NURSING", "DEVELOPMENTMANAGER"):
        await room.taps(who, "vote.for", on="Foot clinic")
    await room.goes_to(room.at(2, 13))
    assert "Cluster money: £5,000 over budget after this" in await room.explains(
        "GP", "Carried, not yet final: Foot clinic"
    )
    assert "Cluster money: over budget by £5,000." in await room.types("GP", "/quorate decisions")


@clause("3.3.5")
async def the_financial_guide_is_at_hand(room):
    """The Lead or secretary adds a link to the Financial Guide, which appears with the clauses."""
    await room.types("SECRETARY", "/quorate clauses")
    await room.taps("SECRETARY", "guidance.enter")
    guide = room.choice("SECRETARY", "Financial Guide")
    await room.sends("SECRETARY", which=guide, words="https://example.org/financial-guide")
    assert "https://example.org/financial-guide" in await room.types("GP", "/quorate clauses")
