"""Interests on the page, as members see them: declared, read, remembered on a decision, confirmed for the year."""

from datetime import timedelta

import pytest

from tests.stories.steps import MESSAGES
from tests.support.stories.text_window import expect
from tests.support.stories.window import PICTURES

CENTRE = "Rhydfelin Health Centre"
NATURE = "My shop rents its rooms there"


@pytest.mark.browser
async def test_an_interest_is_declared_read_and_used_on_a_decision(demo, visit):
    PICTURES.mkdir(exist_ok=True)
    window = await visit("U0PHARMACY")
    await window.type("/quorate declare")
    await expect(window.dialog).to_contain_text("What is it about?")
    await window.picture("interests-form")
    await window.fill(about="The register only")
    await window.fill(
        kind="Financial",
        nature=NATURE,
        organisation=CENTRE,
        starts_on="2026-10-01",
    )
    await window.send()
    await window.sees("Added to the register.")
    await window.picture("interests-recorded")
    await window.go(MESSAGES)
    reminder = await window.sees("where you have registered an interest", CENTRE)
    await window.picture("interests-reminder")
    await window.tap(reminder, "interest.use")
    await expect(window.field("nature").locator("textarea")).to_have_value(f"{NATURE}\nOrganisation: {CENTRE}.")
    await window.picture("interests-prefilled")
    await window.send()
    await window.tap(await window.sees("will rule on whether you can vote", "Wound-care clinic"), "conflict.in-error")
    await window.sees("has been asked to agree that you declared this in error")
    await demo.answer("U0LEAD", "says this was declared in error", "conflict.in-error.agree")
    await window.sees("Your interest is withdrawn.")
    await window.become("Dr Rhodri Pugh")
    await window.go("cluster")
    await window.type("/quorate interests")
    await expect(window.dialog).to_contain_text(NATURE)
    await window.picture("interests-register")
    await window.tap(window.dialog, "interest.nothing")
    await expect(window.dialog).to_contain_text("Nothing to declare (recorded on")
    await window.picture("interests-nothing")


async def test_a_member_of_the_planning_group_confirms_for_the_year(demo, visit):
    PICTURES.mkdir(exist_ok=True)
    await demo.advance(timedelta(days=365 - 28 + 1))
    window = await visit("U0COUNTYDIRECTOR", "home")
    home = window.home
    await expect(home).to_contain_text("Confirm your membership")
    await window.picture("yearly-home")
    await window.go(MESSAGES)
    asked = await window.sees("Will you continue as a member")
    await window.picture("yearly-asked")
    await window.tap(asked, "confirm.member")
    await window.sees("You’re continuing as a member.")
    await expect(asked).to_have_count(0)
    declarations = await window.sees("Are your declared interests correct")
    await window.tap(declarations, "confirm.open")
    await expect(window.dialog).to_contain_text("Your interests")
    await window.picture("yearly-form")
    await window.fill(declarations="Yes")
    await window.send()
    await window.sees("You confirmed that you have nothing to declare.")
    await demo.advance(timedelta(days=29))
    await window.become("Dr Kwame Boateng")
    await window.go(MESSAGES)
    await window.sees("Membership not confirmed", "They are still members.")
    await window.picture("yearly-silent")
