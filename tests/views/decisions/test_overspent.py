"""An overspent budget is said to be over budget, and never to have a negative amount left."""

from bot.services.ledger.budgets import FundingBrief
from bot.text import words
from bot.views.decisions.funding import paid_from


def test_a_card_says_that_its_budget_was_already_overspent():
    funding = FundingBrief(budget="B1", name="Cluster money", left=-300_000, project="")
    assert paid_from(funding, 200_000, words()) == [
        "Budget: Cluster money, which was already overspent. This takes it to £5,000 over budget."
    ]
