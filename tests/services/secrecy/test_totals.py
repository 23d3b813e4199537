"""A total counts what its reader may read, and says what it leaves out."""

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.bodies.parents import NameParent, name_parent
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.services.ledger.budgets import budgets_of
from bot.text import words
from bot.views.bodies.budgets import budgets
from bot.views.decisions.card import card
from bot.views.decisions.funding import list_balances, paid_from
from tests.support.services.bodies.budgets import enters
from tests.support.services.decisions.spending import answer, carry, finish, refuse_ratification, start
from tests.support.services.meeting_world import LEAD
from tests.support.services.meetings.following import signs
from tests.support.services.registers.a_year import rows, tree
from tests.support.services.world import ATTENDING, PEOPLE, SEATS

WHY = "It names staff."
MEMBER, ATTENDEE = PEOPLE["gp"], ATTENDING["finance"]


async def list_budgets(world, reader) -> str:
    return str(budgets(await world.ask(budgets_shown, BudgetsQuery, reader, body=world.body), words()).blocks)


async def test_members_are_warned_of_overspending_that_the_channel_cannot_know_of(either):
    await enters(either)
    await carry(either, 17_350, title="Settlement", text="That we settle.", confidential=WHY)
    decision = await start(either, amount="5000")
    shown = {reader: await either.brief(decision, reader) for reader in (MEMBER, ATTENDEE, None)}
    lines = {reader: paid_from(brief.funding, brief.amount_pence, words())[0] for reader, brief in shown.items()}
    assert lines[MEMBER].endswith("£2,650 left. This is £2,350 over budget. This includes confidential spending.")
    assert lines[ATTENDEE] == lines[None]
    assert lines[None].endswith("£20,000 left. This leaves out any confidential spending.")
    assert "over budget" not in str(card(shown[None], words()))

    await finish(either, decision)
    notice = str(await tree(either, "notice", MEMBER, about=decision))
    assert (
        "£15,000 left after this. That was the balance at the time of the decision. This leaves out any confidential spending."
        in notice
    )


async def test_a_confidential_decision_that_was_not_carried_leaves_nothing_out(world):
    await enters(world)
    await finish(world, await start(world, confidential=WHY), Choice.AGAINST)
    assert "confidential" not in await list_budgets(world, ATTENDEE)


@pytest.mark.parametrize(
    ("ruling", "left"), [(Ruling.SPEAK, "£2,650"), (Ruling.WITHDRAW, "£20,000"), (Ruling.SEND_ALTERNATE, "£20,000")]
)
async def test_a_member_who_is_ruled_out_reads_neither_the_matter_nor_its_cost(world, ruling, left):
    await enters(world)
    decision = await start(world, title="Settlement", amount="17350", confidential=WHY)
    interest = {"decision": decision, "kind": "personal", "nature": "My sister."}
    declared = await world.do(declare_conflict, DeclareConflict, MEMBER, **interest)
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=ruling)
    await finish(world, decision, seats=[seat for seat in SEATS if seat != "gp"])
    assert f"{left} left of £20,000" in await list_budgets(world, MEMBER)
    assert ((await world.brief(decision, MEMBER)).decision.title == "Settlement") is (ruling is Ruling.SPEAK)


@pytest.mark.parametrize("hidden_cost", [900, 9000])
async def test_a_public_balance_does_not_depend_on_a_confidential_replacement(world, hidden_cost):
    await enters(world)
    first = await carry(world, 6000)
    await signs(world, first)
    second = await carry(world, hidden_cost, after=first, confidential=WHY)
    await refuse_ratification(world, second)
    (budget,) = await world.look(lambda tx: budgets_of(tx, tx.body(world.body)))
    assert (budget.decided, budget.coverage) == (0, "partial")


async def test_spending_from_before_its_budget_is_shown_as_in_no_budget(either):
    await either.do(name_parent, NameParent, LEAD, body=either.body, parent="outside", name="The Board")
    decision = await start(either, amount="12,500")
    await enters(either)
    await finish(either, decision)
    await carry(either, 700, title="Posters", text="That we print posters.")
    await carry(either, 333, title="Settlement", text="That we settle.", budget="-", confidential=WHY)
    log = await tree(either, "log", ATTENDEE)
    assert [(row["amount"], row["budget"], row.get("left_of_it")) for row in rows(log, "log")] == [
        (12_500_00, "No budget", None),
        (700_00, "Cluster money 2026/27", 19_300_00),
    ]
    for shown in (log, await tree(either, "report"), await list_budgets(either, ATTENDEE)):
        assert "Spending of £12,500 is in no budget, and is left out of these figures." in str(shown)
    balances = await either.look(lambda tx: budgets_of(tx, tx.body(either.body), reader=MEMBER))
    assert list_balances(balances, words())[1:] == [
        "Spending of £12,500 is in no budget, and is left out of these figures."
    ], "The minutes and forms never count confidential spending here."
    assert "Spending of £12,833 is in no budget" in await list_budgets(either, MEMBER)


async def test_refused_spending_stays_in_the_log_even_if_nothing_was_committed(world):
    await enters(world)
    decision = await carry(world, 6000)
    await signs(world, decision)
    await refuse_ratification(world, decision)
    (before,) = rows(await tree(world, "log"), "log")
    await answer(world, decision, "0")
    (after,) = rows(await tree(world, "log"), "log")
    assert (before["amount"], before["left_of_it"]) == (6000_00, 14_000_00)
    assert (after["amount"], after["left_of_it"]) == (0, 20_000_00)
    assert after["status"].startswith("Not ratified. The decision was for £6,000.")
