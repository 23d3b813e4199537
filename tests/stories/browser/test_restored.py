"""A backup took the place of a newer record: the page says so, and one tap lets the body go on."""

from __future__ import annotations

import pytest

from bot.services.record.restored import Freeze, freeze
from storage.facts import Act
from tests.stories.steps import MESSAGES
from tests.support.stories.window import PICTURES

pytestmark = pytest.mark.browser


async def test_an_officer_lets_a_body_go_on_that_was_put_back_to_a_backup(demo, visit):
    PICTURES.mkdir(exist_ok=True)
    (body,) = [one for one in await demo.demo.bot.store.bodies() if one.key == "cluster"]
    act = Act(team=body.team, person="", request="", via="terminal")
    await demo.demo.bot.store.run(freeze, Freeze(act=act, body=body.id, missing=3))
    window = await visit("U0DENTAL")
    card = await window.sees("have voted")
    await card.locator('[data-action-id="vote.for"]').click()
    await window.sees("Nothing was recorded.", "restored from a backup")
    await window.picture("restored-refused")
    await window.become("Carys Llewellyn")
    await window.go(MESSAGES)
    held = await window.sees("is paused")
    await window.picture("restored-asked")
    await held.locator('[data-action-id="record.accept"]').click()
    await window.page.locator("[data-role=confirm]").click()
    await window.sees("can continue")
