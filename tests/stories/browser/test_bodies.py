"""Setting a body up on the page, as a secretary sees it, and activating it as its chair."""

import asyncio

import pytest

from bot.services.bodies.adoption import AdoptBody, Adopted, adopt_body
from bot.terms.reading import read_terms_data
from storage.facts import Act
from tests.stories.steps import MESSAGES
from tests.support.stories.text_window import expect
from tests.support.stories.window import PICTURES
from tests.support.upgrades import run_upgrade
from tests.support.waiting import LONG_TIMEOUT_SECONDS

GENERAL = "C0GENERAL"
NUMBERS = {"members": "12", "quorum": "4", "majority": "7", "three_quarters": "9"}


@pytest.mark.browser
async def test_a_secretary_sets_a_body_up_and_the_chair_activates_it(demo, visit):
    PICTURES.mkdir(exist_ok=True)
    world = demo.slack.stage.world
    world.join(world.channels[GENERAL], world.app.bot_user)
    window = await visit("U0SECRETARY", GENERAL)
    await window.type("/quorate setup")
    await expect(window.dialog).to_contain_text("Step 1 of 6")
    await window.fill(source="Cluster meeting", name="Blaenau Cluster", key="blaenau")
    await window.fill(channel="general", language="Welsh and English")
    await window.picture("bodies-terms")
    await window.send()
    await expect(window.dialog).to_contain_text("Complete the details")
    await _complete_details(window)
    await expect(window.dialog).to_contain_text("Paste your membership list")
    await _list(window)
    await expect(window.dialog).to_contain_text("The Lead and secretary must differ")
    await window.picture("bodies-officers")
    await window.tap(window.dialog, "setup.more")
    await window.fill(**{"outside.signatory": "Ann Lee <ann@example.org>"})
    await window.send()
    await expect(window.dialog).to_contain_text("When were people appointed?")
    await window.tap(window.dialog, "setup.each-date")
    await expect(window.dialog).to_contain_text("Cluster Lead: Carys Llewellyn")
    await window.picture("bodies-first-days")
    await window.fill(**{"since.all": "2026-04-14"})
    await window.send()
    await expect(window.dialog).to_contain_text("Everyone: since 14 Apr")
    async with asyncio.timeout(LONG_TIMEOUT_SECONDS):
        while "still being checked" in await window.dialog.inner_text():
            await window.send()
    await expect(window.dialog).to_contain_text("Nothing takes effect until")
    await window.picture("bodies-review")
    await window.send()
    await window.sees("Sent for approval.")
    await window.become("Carys Llewellyn")
    await _activate(window)
    await _appoint(window)


async def test_a_required_detail_can_be_left_until_later(demo, visit):
    world = demo.slack.stage.world
    world.join(world.channels[GENERAL], world.app.bot_user)
    window = await visit("U0SECRETARY", GENERAL)
    await window.type("/quorate setup")
    await window.fill(source="Pan Cluster Planning Group", name="Powys")
    await window.send()
    await expect(window.field("fill.county")).to_contain_text("optional")
    await window.send()
    await expect(window.field("fill.meeting_day")).to_contain_text("optional")
    await expect(window.field("fill.chair")).to_have_count(0)
    await window.send()
    await expect(window.field("fill.quorum")).not_to_contain_text("optional")
    await window.tap(window.dialog, "setup.later")
    await expect(window.field("fill.quorum")).to_contain_text("optional")


async def _complete_details(window):
    await expect(window.field("fill.agreed_on")).to_contain_text("optional")
    await window.fill(**{"fill.agreed_on": "2026-04-14", "fill.review_on": "2027-04-14"})
    await window.send()
    await expect(window.dialog).to_contain_text("These are a starting point")
    await window.picture("bodies-rules")
    await window.tap(window.dialog, "setup.to.blanks")
    await expect(window.dialog).to_contain_text("page 1 of 3")
    await window.send()
    await expect(window.dialog).to_contain_text("page 2 of 3")
    await window.tap(window.dialog, "setup.back")
    await expect(window.field("fill.review_on").locator("input")).to_have_value("2027-04-14")
    await window.fill(**{"fill.cluster_name": "Blaenau"})
    await window.send()
    await window.fill(**{f"fill.{name}": value for name, value in {**NUMBERS, "quorum": "3"}.items()})
    await window.send()
    await expect(window.field("fill.quorum")).to_contain_text("must be from 4 to 12")
    await window.picture("bodies-blank-wrong")
    await window.fill(**{"fill.quorum": "4"})
    await window.send()
    await expect(window.dialog).to_contain_text("page 3 of 3")
    await window.send()
    await expect(window.dialog).to_contain_text("These are a starting point")
    await window.send()


async def _list(window):
    await window.fill(roster="place,person\nlead,Carys Llewellyn\ndentl,Huw Bevan")
    await window.picture("bodies-people")
    await window.send()
    await window.fill(**{"votes.1.0": ("Carys Llewellyn", "Huw Bevan")})
    await window.send()
    await expect(window.field("place.3")).to_contain_text("Row 3")
    await window.picture("bodies-row-wrong")
    await window.dialog.get_by_role("button", name="Edit list").click()
    await expect(window.dialog).to_contain_text("Paste your membership list")
    await window.fill(roster="place,person\nlead,Carys Llewellyn\ndental,Huw Bevan\nsecretariat,U0SECRETARY")
    await window.send()
    await window.fill(**{"votes.1.0": ("Huw Bevan",), "attends.1": ("Mair Hopkin",)})
    await window.picture("bodies-voters")
    await window.send()
    await expect(window.dialog).to_contain_text("Check the list before")
    await window.tap(window.dialog, "setup.to.voters")
    await expect(window.dialog.get_by_role("checkbox", checked=True)).to_have_count(2)
    await window.send()
    await expect(window.dialog).to_contain_text("Check the list before")
    await window.picture("bodies-list")
    await window.pick(window.dialog, "Huw Bevan")
    await expect(window.dialog).to_contain_text("Office or title of Huw Bevan")
    await window.send()


async def _activate(window):
    await window.go(MESSAGES)
    asked = await window.sees("Approve the rules for Blaenau Cluster")
    await window.picture("bodies-activation")
    await window.tap(asked, "setup.activate")
    await window.confirm()
    await window.sees("approved the rules for Blaenau Cluster")
    await window.go("general")
    await window.tap(await window.sees("Blaenau Cluster now takes its decisions in this channel"), "practice.begin")
    await window.tap(await window.sees("Practice vote", "Tea and biscuits"), "practice.end")
    await window.sees("Practice vote ended", "No one took part")
    await window.type("/quorate members")
    await window.sees("Members of Blaenau Cluster", "10 vacancies")
    await window.picture("bodies-members")


async def _appoint(window):
    await window.tap(await window.sees("Members of Blaenau Cluster"), "members.appoint")
    await window.tap(window.dialog, "person.swap")
    await expect(window.field("person.email")).to_contain_text("shared mailbox")
    await window.tap(window.dialog, "person.swap")
    await expect(window.dialog).to_contain_text("Add someone by email")
    await window.fill(place="General Practice", person="Dr Rhodri Pugh", agreed="The meeting of 14 April, minute 3")
    await window.picture("bodies-appoint")
    await window.send()
    await window.sees("is in post from")
    await window.sees("is appointed from", "General Practice Collaborative Lead")
    await window.picture("bodies-appointed")
    await _change_hands(window)


async def _change_hands(window):
    """The Lead's place is given to somebody else once a second person, who is not the Lead, agrees."""
    await window.become("Mair Hopkin")
    await window.go("general")
    await window.type("/quorate appoint")
    await window.fill(place="Cluster Lead", person="Dr Ffion Morris", agreed="The meeting of 14 April, minute 4")
    await window.fill(outgoing="They leave the committee")
    await window.send()
    await window.sees("Request sent to", "Carys Llewellyn leaves the committee")
    await window.picture("bodies-second-person")
    await window.become("Dr Rhodri Pugh")
    await window.go(MESSAGES)
    asked = await window.sees("Dr Ffion Morris becomes Cluster Lead", "Carys Llewellyn leaves the committee")
    await window.picture("bodies-second-person-asked")
    await window.tap(asked, "handover.decline")
    await expect(asked).to_contain_text("did not agree")


async def test_the_secretary_is_asked_to_check_a_member_with_two_places(demo, visit):
    store, terms = demo.demo.bot.store, read_terms_data("company")
    command = AdoptBody(
        act=Act(team=demo.slack.world.team_id, person="U0SECRETARY"),
        key="trading",
        name="Trading Board",
        channel=GENERAL,
        terms=terms,
        fill={blank["name"]: blank["answers"][0]["name"] for blank in terms["blanks"]},
        seats={"chair": "U0GP", "director-1": "U0GP", "director-2": "U0DENTAL"},
        officers={"secretariat": ("U0SECRETARY",)},
    )
    assert isinstance(await store.run(adopt_body, command), Adopted)
    await run_upgrade(store, "members")
    window = await visit("U0SECRETARY")
    await window.go(MESSAGES)
    await window.tap(await window.sees("Check who is a member of Trading Board"), "members.check")
    await expect(window.dialog).to_contain_text("is listed as both Chair and Director")
    await window.fill(**{"director-1": "No one: it is vacant"})
    await window.send()
    await window.sees("The list of members has been corrected")
