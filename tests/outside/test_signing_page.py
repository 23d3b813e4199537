"""The signatory's web page gives today's balance."""

from datetime import timedelta

from bot.services.decisions.budgets import EnterBudget, MoveSpending, enter_budget, move_spending
from tests.support.outside.pages import act_of, demo, sign_in_as, vote
from tests.support.stories.forms import read_store

__all__ = ["demo"]
SECRETARY = "U0SECRETARY"


async def test_the_page_gives_the_budget_that_spending_was_moved_to_after_the_request(demo):
    await vote(demo, ["U0PHARMACY", "U0OPTOMETRY", "U0AHP", "U0THIRDSECTOR", "U0MENTALHEALTH"])
    await demo.advance(timedelta(days=5, hours=9))
    await demo.told("U0SIGNATORY", "Signature needed")
    store, decision = demo.demo.bot.store, await read_store(demo, lambda tx: tx.decisions()[0])
    form = {"name": "Clinics", "source": "Grant", "amount": "12,000", "begins": "2026-04-01", "ends": "2027-03-31"}
    entered = await store.run(enter_budget, EnterBudget(act=act_of(demo, SECRETARY), body=decision.body, **form))
    move = {"body": decision.body, "decision": decision.id, "budget": entered.budget, "reason": "It is a clinic."}
    await store.run(move_spending, MoveSpending(act=act_of(demo, SECRETARY), **move))
    phone = await sign_in_as(demo, "U0SIGNATORY", f"decision/{decision.id}")
    assert "Clinics: £500 over budget after this and all other spending so far." in phone.page.text
