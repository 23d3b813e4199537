"""The steps of the main browser story while the vote is open."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from playwright.async_api import expect

from tests.support.stories.years import YEAR

MESSAGES = "Quorate – Messages"
TITLE = "Diabetes foot clinic"
REF = f"cluster-{YEAR}-2"


def _day(now, ahead):
    return (datetime.fromisoformat(now) + timedelta(days=ahead)).date().isoformat()


async def open_decision(window, now):
    """Start a vote as the Lead, checking that an invalid amount and an early deadline are flagged."""
    await window.type("/quorate open")
    await expect(window.dialog).to_be_visible()
    await window.picture("form-empty")
    await window.fill(**{"class": "Financial"})
    soon = datetime.fromisoformat(now).astimezone(ZoneInfo("Europe/London")) + timedelta(minutes=45)
    soon += timedelta(minutes=soon.hour == soon.minute == 0)  # Midnight is refused for another reason.
    await window.fill(date=f"{soon:%F}", time=f"{soon:%R}")
    await expect(window.dialog).to_contain_text("at least 1 hour")
    await window.picture("form-too-early")
    await window.fill(
        title=TITLE,
        text="Spend up to £8,400 on a weekly foot clinic for people with diabetes, February to July.\nThe podiatrists have agreed the rota.",
        amount="lots",
    )
    await window.send()
    await expect(window.field("amount").locator(".field-error")).to_contain_text("Enter an amount like 12,500")
    await window.picture("form-wrong-amount")
    await window.fill(amount="8,400", date=_day(now, 6), time="17:00")
    await window.picture("form-ready")
    await window.send()
    await window.sees("Vote started.")
    await window.picture("opened")
    await window.sees(REF, "in favour (")
    await window.picture("card")


def card(window):
    return window.card(REF)


async def vote_and_change(window):
    """Vote as five members, and have one of them change her vote from the receipt."""
    for name in ("Carys Llewellyn", "Dr Rhodri Pugh", "Margaret Osei", "Nia Cadwaladr"):
        await window.become(name)
        await window.tap(card(window), "vote.for")
    await window.become("Eluned Prosser")
    await window.tap(card(window), "vote.against")
    await expect(card(window)).to_contain_text("5 of 12")
    await expect(window.page.locator("#apps")).to_contain_text("unread")
    await window.picture("voted")
    await window.go(MESSAGES)
    receipt = await window.sees(TITLE, "You voted Against")
    await window.picture("receipt")
    await window.tap(receipt, "vote.change")
    await window.tap(receipt, "vote.for")
    await window.sees(TITLE, "You voted For")
    await window.picture("changed")
    await window.go("cluster")


async def declare_and_rule(window):
    """Declare an interest as a member and rule on it as the Lead, which voids the member's ballot."""
    await window.become("Huw Bevan")
    await window.tap(card(window), "vote.for")
    await expect(card(window)).to_contain_text("6 of 12")
    await window.tap(card(window), "conflict.declare")
    await expect(window.dialog).to_be_visible()
    await window.fill(kind="Financial", nature="My practice would rent the room out.")
    await window.picture("conflict-form")
    await window.send()
    await window.sees("Interest declared.")
    await window.picture("conflict-declared")
    await window.become("Carys Llewellyn")
    await window.go(MESSAGES)
    request = await window.sees(TITLE, "My practice would rent")
    await window.picture("ruling-asked")
    await window.tap(request, "conflict.rule.speak")
    await expect(request).to_contain_text("You ruled that")
    await window.picture("ruled")
    await window.become("Huw Bevan")
    await window.go(MESSAGES)
    await window.sees("no longer counts")
    await window.picture("vote-void")
    await window.go("cluster")
    await expect(card(window)).to_contain_text("Huw Bevan has declared an interest and can’t vote.")
    await window.picture("card-with-conflict")


async def send_a_deputy(window):
    """A member sends a deputy, who accepts and votes in the seat."""
    await window.become("Siân Maddocks")
    await window.tap(card(window), "away.open")
    await window.fill(person="Dr Ffion Morris")
    await window.picture("deputy-form")
    await window.send()
    await window.go(MESSAGES)
    await window.sees("Request sent to")
    await window.become("Dr Ffion Morris")
    await window.go(MESSAGES)
    offer = await window.sees(TITLE, "Can you deputise for Siân Maddocks?")
    await window.picture("deputy-asked")
    await window.tap(offer, "alternate.accept")
    await window.sees(TITLE, "You’re deputising for Siân Maddocks.")
    await window.picture("deputy-accepted")
    await window.tap(await window.sees(TITLE, "on behalf of Siân Maddocks"), "vote.for")
    await window.sees(TITLE, "You voted For on behalf of")
    await window.picture("deputy-voted")
    await window.become("Siân Maddocks")
    await window.go(MESSAGES)
    await window.sees("has voted on your behalf")
    await window.picture("deputy-told-member")
    await window.go("cluster")


async def give_a_proxy(window):
    """A member gives a proxy with an instruction, and its holder is told."""
    await window.become("Anita Desai")
    await window.tap(card(window), "away.open")
    await window.fill(cover="A proxy")
    await window.fill(holder="Cluster Development Manager", instruction="For")
    await window.picture("proxy-form")
    await window.send()
    await window.become("Bethan Rowlands")
    await window.go(MESSAGES)
    await window.sees(TITLE, "You’re Anita Desai’s proxy.")
    await window.picture("proxy-asked")
    await window.become("Anita Desai")
    await window.go(MESSAGES)
    await window.sees("holds your proxy")
    await window.picture("proxy-told-member")
    await window.go("cluster")


async def turn_outsiders_away(window):
    """Check that non-members' votes are refused privately with the clause, and that Details opens for anyone."""
    for name in ("Priya Raman", "Jo Fenwick", "Victor Lane"):
        await window.become(name)
        await window.go("cluster")
        await window.tap(card(window), "vote.for")
        await window.go(MESSAGES)
        await window.sees("Your vote was not recorded", "2.2")
        await window.picture(f"refused-{name.split()[0].lower()}")
    await window.go("cluster")
    await window.tap(card(window), "decision.needed")
    await expect(window.dialog).to_be_visible()
    await window.picture("needed-stranger")
    await window.close()
    await window.become("Tomos Vaughan")
    await window.tap(card(window), "decision.needed")
    await expect(window.dialog).to_contain_text("You haven’t voted")
    await window.picture("needed")
    await window.close()
