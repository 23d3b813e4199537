"""Who acts for whom, as people live it on the page: a deputy for some days, and a proxy whose holder chooses."""

from datetime import datetime, timedelta

import pytest

from tests.stories.steps import MESSAGES
from tests.support.stories.text_window import expect


@pytest.mark.browser
async def test_a_deputy_for_some_days_and_a_proxy_whose_holder_chooses(demo, visit):
    window = await visit("U0OPTOMETRY")
    window.number = 800
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    last = (now + timedelta(days=6)).date().isoformat()
    await window.type("/quorate away on leave")
    await window.fill(person="Dr Ffion Morris")
    await window.picture("acting-name-standing")
    await window.fill(last=last)
    await window.picture("acting-name-period")
    await window.send()
    await window.go(MESSAGES)
    await window.sees("Request sent to")
    await window.become("Dr Ffion Morris")
    await window.go(MESSAGES)
    offer = await window.sees("Can you deputise for")
    await window.picture("acting-offer")
    await window.tap(offer, "mandate.accept")
    await window.sees("You’re deputising for")
    await window.become("Anita Desai")
    await window.go("cluster")
    await window.type("/quorate proxy next week")
    await window.fill(holder="Bethan Rowlands", last=last)
    await window.picture("acting-proxy-form")
    await window.send()
    await window.go(MESSAGES)
    await window.sees("Request sent to")
    await window.become("Bethan Rowlands")
    await window.go("Quorate – Home")
    home = window.home
    await expect(home).to_contain_text("Answer a request to hold a proxy")
    await window.tap_first(home, "task.open")
    await window.tap(window.dialog, "mandate.accept")
    await window.close()
    await expect(home).not_to_contain_text("Answer a request to hold a proxy")
    await opens_a_second(window, last)
    await window.become("Bethan Rowlands")
    await window.go(MESSAGES)
    asked = await window.sees("Proxy vote for Anita Desai")
    await window.picture("acting-proxy-ballot")
    await window.tap(asked, "proxyvote.for")
    await window.sees("You voted For as")
    await window.picture("acting-proxy-chosen")
    await window.become("Siân Maddocks")
    await window.go("cluster")
    await window.type("/quorate acting")
    shown = await window.sees("Cover for members", "Ffion Morris")
    await window.picture("acting-register")
    await expect(shown.locator('[data-action-id="mandate.end"]')).to_have_count(1)


async def opens_a_second(window, last):
    await window.become("Carys Llewellyn")
    await window.go("cluster")
    await window.type("/quorate open")
    await window.fill(title="Saturday clinics", text="That we hold clinics on Saturdays.", date=last, time="17:00")
    await window.send()
    await window.sees("Vote started.")
    await window.sees("Saturday clinics", "in favour (")


async def test_a_proxy_vote_is_lodged_for_a_member_who_then_changes_it(demo, visit):
    window = await visit("U0SECRETARY")
    window.number = 820
    await window.type("/quorate agenda")
    await window.tap(window.dialog, "agenda.add")
    await window.fill(title="Physiotherapy")
    await window.send()
    await window.tap(window.dialog, "proxyvotes.record")
    await window.fill(member="Anita Desai")
    await window.answered()
    await window.fill(holder="Bethan Rowlands", received="By email")
    await window.fill_labelled("Physiotherapy", "For")
    await window.picture("proxy-votes-recording")
    await window.send()
    await window.close()
    await window.become("Anita Desai")
    await window.go(MESSAGES)
    receipt = await window.sees("Check the proxy that Mair Hopkin lodged for you", "Physiotherapy: For")
    await window.picture("proxy-votes-receipt")
    await window.tap(receipt, "proxyvotes.disown")
    await window.confirm()
    await window.sees("were incorrect")
    await window.go("cluster")
    await window.type("/quorate apologies")
    await window.fill(cover="A proxy")
    await window.fill(holder="Bethan Rowlands")
    await window.fill_labelled("Physiotherapy", "Against")
    await window.picture("proxy-votes-form")
    await window.send()
    await window.go(MESSAGES)
    await window.tap(await window.sees("Physiotherapy: Against"), "proxyvotes.change")
    await window.fill_labelled("Physiotherapy", "Abstain")
    await window.send()
    await window.tap(await window.sees("Physiotherapy: Abstain"), "proxyvotes.withdraw")
    await window.confirm()
    await window.sees("You have given no vote on any item")
