"""A ruling follows its matter to the next vote, where the Lead can change it with a reason."""

from datetime import datetime, timedelta

from tests.support.stories.forms import find_option
from tests.support.stories.meetings.running import called
from tests.support.stories.text_window import expect
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.years import YEAR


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


async def test_the_lead_lifts_a_ruling_for_one_sub_item(demo, visit):
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    notice = await called(demo, matters="3. Funding bids\n3.1 Minor ailments\n3.2 Flu clinics")
    await demo.slack.press("U0DENTAL", CHANNEL, notice["ts"], "item.conflict")
    item = find_option(demo, "U0DENTAL", "item", "Funding bids")
    await demo.fill_in("U0DENTAL", item=item, kind="financial", nature="My practice has made a bid.")
    await demo.answer("U0LEAD", "also applies to its 2 sub-items", "item.rule.withdraw")
    await demo.told("U0DENTAL", "also applies to its 2 sub-items")

    window = await visit("U0LEAD", CHANNEL)
    await window.go("Quorate – Messages")
    await window.tap(await window.sees("Change for a sub-item"), "ruling.change-part")
    await window.fill(part="3.2 Flu clinics", ruling="Can vote", reason="He has not bid for this one.")
    await window.send()
    await window.sees("except where it has been changed")
    assert "Flu clinics" in (await demo.told("U0DENTAL", "you can vote on this item"))["text"]


async def test_the_lead_extends_a_ruling_to_the_next_line(demo, visit):
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    notice = await called(demo, matters="3 Planning\n4 Church Row\n5 Flu clinics")
    await demo.slack.press("U0DENTAL", CHANNEL, notice["ts"], "item.conflict")
    item = find_option(demo, "U0DENTAL", "item", "Planning")
    await demo.fill_in("U0DENTAL", item=item, kind="financial", nature="I own the house.")

    window = await visit("U0LEAD", CHANNEL)
    await window.go("Quorate – Messages")
    request = await window.sees("Stops before: 4 Church Row")
    await window.pick(request, "4 Church Row")
    await window.tap(await window.sees("Stops before: 5 Flu clinics"), "item.rule.withdraw")
    await demo.told("U0DENTAL", "also applies to its sub-item")
