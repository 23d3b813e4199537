"""The person who records a motion is told if it overspends, live and in a write-up."""

from datetime import timedelta

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.decisions.budgets import EnterBudget, enter_budget
from tests.write_ups.meetings.committees import ANN
from tests.write_ups.models import open_write_up, start

pytestmark = pytest.mark.e2e
AGENDA = ("Roads", "Parks")
VERGE, SWING = "That the verge be cut.", "That a swing be bought."


async def add_budget(council):
    (body,) = await council.read(lambda tx: tx.bodies())
    year = {"begins": "2026-04-01", "ends": "2027-03-31"}
    await council.run(enter_budget, EnterBudget, ANN, body=body.id, name="Works", source="Tax", amount="1000", **year)


async def test_a_write_up_counts_its_unconfirmed_results_and_warns_again_after_a_change(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await add_budget(council)
        await start(screen)
        await screen.add_decision("Roads", VERGE, amount="1000")
        assert "Decision recorded." in screen.text
        assert "after this" not in screen.text
        await screen.add_decision("Parks", SWING, amount="1")
        assert "Decision recorded. Works: £1 over budget after this and all other spending so far." in screen.text
        await screen.tap_row("Roads", "Change decision")
        assert (await screen.submit(amount="1200")).count(
            "Works: £201 over budget after this and all other spending so far."
        ) == 1


@pytest.mark.parametrize(("in_favour", "is_warned"), [(4, True), (3, False)])
async def test_a_live_result_warns_only_if_it_is_carried(tmp_path, in_favour, is_warned):
    async with open_write_up(tmp_path, AGENDA, delay=timedelta()) as (council, screen):
        await add_budget(council)
        await start(screen)
        await screen.open_business()
        await screen.move("Roads", VERGE, "hands", amount="1500")
        await screen.record_count(**{"for": in_favour, "against": 7 - in_favour})
        assert ("Works: £500 over budget after this and all other spending so far." in screen.text) is is_warned


@pytest.mark.parametrize(
    ("public_cost", "warning"),
    [("300", ""), ("1050", "Works: £50 over budget after this and all other spending so far.")],
)
async def test_a_public_motions_warning_leaves_out_confidential_spending(tmp_path, public_cost, warning):
    """The secretary may read both motions, but the room may see her screen during the public one."""
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await add_budget(council)
        items = await council.read(lambda tx: tx.items(council.meeting))
        parks = next(item for item in items if item.title == "Parks")
        await council.run(keep_confidential, KeepConfidential, ANN, item=parks.id, reason="Commercial")
        await start(screen)
        await screen.add_decision("Parks", SWING, amount="1100")
        assert "Works: £100 over budget after this and all other spending so far." in screen.text
        await screen.add_decision("Roads", VERGE, amount=public_cost)
        assert f"Decision recorded. {warning}".strip() in screen.text
        assert screen.text.count("over budget") == bool(warning)
