"""A write-up's screens and minutes keep to what the secretary entered, and to what the terms allow."""

import pytest

from bot.services.decisions.budgets import EnterBudget, enter_budget
from tests.write_ups.meetings.playing import SECRETARY
from tests.write_ups.models import close, open_write_up, start

pytestmark = pytest.mark.e2e


async def test_a_balance_says_what_public_spending_is_waiting_to_be_confirmed(tmp_path):
    agenda = ("Grant", "Lights", "Staffing")
    async with open_write_up(tmp_path, agenda, part_two={"Staffing": "Personal information"}) as (council, screen):
        fund = {"name": "General fund", "source": "Precept", "begins": "2026-04-01", "ends": "2027-03-31"}
        await council.run(enter_budget, EnterBudget, SECRETARY, body=council.body, amount="20,000", **fund)
        await start(screen)
        for title, cost in (("Grant", "2,840.50"), ("Staffing", "700")):
            await screen.add_decision(title, f"That {title} be funded.", amount=cost)
            assert "Decision recorded." in screen.text
        await screen.tap_row("Lights", "Decision")
        text = await screen.submit(next="put", text="That lights be bought.", amount="6,000")
        assert "General fund: £20,000 left." in text
        assert "General fund: up to £2,840.50 from this meeting is waiting to be confirmed" in text


async def test_a_council_is_not_offered_deputies(tmp_path):
    async with open_write_up(tmp_path, ["Grant"]) as (_, screen):
        await screen.open()
        assert "console.others" not in str(screen.view)
        await start(screen)
        await screen.press("meeting.attendance")
        assert "meeting.acting" not in str(screen.view)


async def test_a_correction_of_the_wording_quotes_the_old_wording(tmp_path):
    async with open_write_up(tmp_path, ["Grant"]) as (_, screen):
        await start(screen)
        await screen.add_decision("Grant", "That we apply.")
        await close(screen, untouched="Dealt with")
        await screen.press("correct.open")
        await screen.press_row("wording or cost")
        assert "It was: That we apply." in await screen.submit(text="That we apply in May.")
