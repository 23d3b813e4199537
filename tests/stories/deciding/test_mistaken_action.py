"""A mistyped chair's action is checked first, and can be put right after the signatory declines it."""

import pytest

from bot.services.decisions.budgets import EnterBudget, enter_budget
from tests.clauses.room import Room
from tests.support.stories.forms import read_store
from tests.support.stories.hall import make_runner
from tests.support.stories.meetings.running import workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]
LOCUM = {"title": "Locum cover", "text": "That we hire a locum.", "reason": "The GP is ill."}


@pytest.fixture
async def room(workspace):
    room = Room(workspace, CHANNEL, workspace.now)
    await room.types("LEAD", "/quorate urgent")
    check = await room.sends("LEAD", **LOCUM, amount="24000")
    assert (
        "Decide this without a vote?\nLocum cover · £24,000\nAll members are told now. Alun Griffiths must sign."
        in check
    )
    await room.sends("LEAD")
    await room.taps("SIGNATORY", "signature.decline", on="Locum cover")
    await room.sends("SIGNATORY", reason="Should be £2,400")
    return room


async def test_the_chair_corrects_and_resends_from_her_task(room):
    await room.types("LEAD", "/quorate todo")
    await room.opens_task("LEAD", "Follow up a declined signature")
    assert "Should be £2,400" in room.window("LEAD")
    await room.taps("LEAD", "decision.correct-action")
    await room.sends("LEAD", amount="240")
    await room.slack.close("U0LEAD")
    check = await room.sends("LEAD", amount="2400")
    assert "Locum cover · £2,400" in check
    assert "This withdraws and replaces cluster-2026-" in check
    assert await room.sends("LEAD", withdrawal_reason="An extra 0.") == ""
    assert "Replaced by cluster-2026-" in await room.told("GP", "An extra 0.")
    assert "until you sign" in await room.told("SIGNATORY", "Signature needed urgently: Locum cover, £2,400")


async def test_a_second_action_replaces_the_first_and_is_then_withdrawn_by_command(room):
    await room.types("LEAD", "/quorate urgent")
    await room.sends("LEAD", **LOCUM, amount="2400")
    (field,) = [block["block_id"] for block in room.slack.view("U0LEAD")["blocks"] if "same matter?" in str(block)]
    await room.sends("LEAD", **{field: room.choice("LEAD", "Yes, and it replaces")})
    await room.sends("LEAD", withdrawal_reason="An extra 0.")
    ref = (await room.told("GP", "An extra 0.")).partition("Replaced by ")[2].partition(".")[0]
    assert "You can’t undo this." in await room.types("LEAD", f"/quorate withdraw {ref}")
    await room.sends("LEAD", reason="The GP is back.")
    await room.confirmation("LEAD", "Decision withdrawn.")
    await room.told("SIGNATORY", "The GP is back.")


async def test_a_form_that_may_replace_spending_does_not_name_a_budget_that_may_not_pay(room):
    body = await read_store(room.workspace, lambda tx: tx.body_in_channel(CHANNEL).id)
    year = {"name": "This year", "source": "PCPG", "amount": "9000", "begins": "2026-04-01", "ends": "2027-03-31"}
    await make_runner(room.workspace)(enter_budget, EnterBudget, "U0SECRETARY", body=body, **year)
    assert "This year" in await room.types("LEAD", "/quorate urgent")
    question = await room.sends("LEAD", **LOCUM, amount="2400")
    assert ("same matter?" in question, "This year" in question) == (True, False)
