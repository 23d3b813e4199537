"""A ruling follows its matter to the next vote, where the Lead can change it with a reason."""

from __future__ import annotations

from datetime import datetime, timedelta

import pytest
from playwright.async_api import expect

from tests.stories.workspace import CHANNEL
from tests.stories.years import YEAR

pytestmark = pytest.mark.browser


async def test_a_ruling_applies_to_the_next_vote_until_the_lead_changes_it(demo, visit):
    await demo.tap("U0DENTAL", "conflict.declare")
    await demo.fill_in("U0DENTAL", kind="financial", nature="My practice would rent the room out.")
    await demo.answer("U0LEAD", "My practice would rent", "conflict.rule.withdraw")
    await demo.slack.command("U0LEAD", CHANNEL, "/quorate withdraw")
    await demo.fill_in("U0LEAD", reason="There is a typing mistake.")
    await demo.slack.command("U0LEAD", CHANNEL, f"/quorate again cluster-{YEAR}-1")
    day = datetime.fromisoformat((await demo.move(seconds=1))["now"]) + timedelta(days=8)
    await demo.fill_in("U0LEAD", date=day.date().isoformat(), time="17:00")
    await demo.told("U0DENTAL", "That ruling still applies")

    (new_card,) = await demo.until(lambda: demo.cards()[1:], "the new vote's card")
    await demo.slack.press("U0DENTAL", CHANNEL, new_card["ts"], "conflict.declare")
    await demo.fill_in("U0DENTAL", kind="personal", nature="My neighbour is a nurse.")
    await demo.answer("U0LEAD", "My neighbour", "conflict.rule.take-part")
    await demo.told("U0DENTAL", "You still can’t vote")

    window = await visit("U0LEAD", CHANNEL)
    card = window.card(f"cluster-{YEAR}-2")
    await expect(card).to_contain_text("Huw Bevan")
    await expect(card).to_contain_text("of 11")
    await window.go("Quorate – Messages")
    await window.tap(await window.sees("An earlier ruling still applies"), "ruling.change")
    await expect(window.dialog).to_contain_text("My practice would rent")
    await window.fill(ruling="Can vote", reason="The room is now free of charge.")
    await window.send()
    await window.sees("Ruling changed.")
    await demo.answer("U0DENTAL", "You can vote.", "vote.for")
    await demo.told("U0DENTAL", "Vote recorded")
