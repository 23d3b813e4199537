"""The secretary adds spending to a budget that was entered after it was decided."""

from tests.stories.acts import OPEN, Step, play

SECRETARY = "Mair Hopkin"
BUDGET = {"name": "Next year", "source": "The PCPG", "begins": "2027-04-01", "ends": "2028-03-31", "amount": "40,000"}
VOTERS = (
    *("U0LEAD", "U0GP", "U0PHARMACY", "U0DENTAL", "U0OPTOMETRY", "U0NURSING", "U0AHP", "U0MEDICINES"),
    *("U0THIRDSECTOR", "U0MENTALHEALTH", "U0SENIORMANAGER"),
)


async def test_the_secretary_moves_spending_to_next_years_budget(demo, visit):
    for person in VOTERS:
        await demo.tap(person, "vote.for")
    await demo.move(moment=next(moment for moment in await demo.moments() if moment.endswith(":close")))
    await demo.said("Carried, not yet final")
    steps = (
        Step(who=SECRETARY, types="/quorate budgets", sees=("No budgets yet",)),
        Step(who=SECRETARY, on=("No budgets yet",), taps="budget.enter", fills=BUDGET, keeps=True),
        Step(who=SECRETARY, at=OPEN, sends=True, sees=("Budget saved",)),
        Step(who=SECRETARY, types="/quorate budgets", sees=("£40,000 left of £40,000",)),
        Step(
            who=SECRETARY,
            on=("£40,000 left of £40,000",),
            taps="budget.move",
            fills={"budget": "Next year", "reason": "The clinic opens in April."},
            sees=("Spending moved to Next year",),
        ),
        Step(who=SECRETARY, types="/quorate budgets", sees=("£27,500 left of £40,000", "The clinic opens in April.")),
    )
    await play(await visit(), steps)
