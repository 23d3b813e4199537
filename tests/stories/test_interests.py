"""Interests as people live them: declared once, remembered where a decision names them, confirmed once a year."""

from datetime import datetime, timedelta

import pytest

from tests.support.stories.forms import choose, find_option, submit, wait_for_confirmation
from tests.support.stories.meetings.running import called
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace
from tests.support.stories.years import YEAR

PLANNING = "C0PCPG"
CENTRE = "Rhydfelin Health Centre"
SHOP = {"kind": "financial", "nature": "My shop rents its rooms there", "organisation": CENTRE}
ALMOST_A_YEAR = timedelta(days=365 - 28 + 1)


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as open_one:
        yield open_one


def page(workspace, user):
    """The words of the window that somebody has open."""
    return str(workspace.slack.view(user))


async def register(workspace, user, channel=CHANNEL):
    await workspace.slack.command(user, channel, "/quorate interests")
    return page(workspace, user)


async def test_an_interest_is_declared_remembered_on_a_decision_and_declared_there_with_two_taps(workspace):
    await workspace.slack.command("U0PHARMACY", CHANNEL, "/quorate declare")
    await choose(workspace, "U0PHARMACY", "about", "The register only")
    await submit(workspace, "U0PHARMACY", **SHOP, starts_on="2026-10-01")
    await wait_for_confirmation(workspace, "U0PHARMACY", "Added to the register.")
    await workspace.answer("U0PHARMACY", f"names {CENTRE}, where you have registered an interest", "interest.use")
    assert "My shop rents its rooms there" in page(workspace, "U0PHARMACY")
    await workspace.fill_in("U0PHARMACY")
    await workspace.told("U0LEAD", f"Organisation: {CENTRE}.")


async def test_the_register_is_read_by_members_and_brought_up_to_date_from_it(workspace):
    shown = await register(workspace, "U0GP")
    assert "No declaration yet." in shown
    await workspace.slack.press_view("U0GP", "interest.nothing")
    await workspace.until(lambda: "Nothing to declare (recorded on" in page(workspace, "U0GP"), "the record of nothing")
    await workspace.slack.press_view("U0GP", "interest.declare")
    outcome = await workspace.fill_in("U0GP", kind="personal")
    assert outcome.errors == {"nature": "Describe your interest."}
    await workspace.fill_in("U0GP", kind="personal", nature="My brother is its caretaker")
    assert "My brother is its caretaker" in await register(workspace, "U0DENTAL")
    await register(workspace, "U0GP")
    await workspace.slack.press_view("U0GP", "interest.change")
    await workspace.fill_in("U0GP", nature="My brother was its caretaker", open_votes="none")
    await register(workspace, "U0GP")
    await workspace.slack.press_view("U0GP", "interest.end")
    await workspace.fill_in("U0GP")
    await wait_for_confirmation(workspace, "U0GP", "Removed from the register.")
    await workspace.slack.close("U0DENTAL")
    assert "caretaker" not in await register(workspace, "U0DENTAL")


async def test_a_guest_is_told_what_stands_in_the_way_and_whom_to_ask(workspace):
    shown = await register(workspace, "U0GUEST")
    assert "Only people on this committee can declare or read interests." in shown
    assert "tell the secretary" in shown


async def test_a_conflict_on_one_decision_is_declared_by_its_reference(workspace):
    await workspace.slack.command("U0DENTAL", CHANNEL, f"/quorate declare cluster-{YEAR}-1")
    await workspace.fill_in("U0DENTAL", kind="financial", nature="My practice would rent the room out")
    await workspace.told("U0LEAD", "My practice would rent the room out")


async def test_once_a_year_members_say_that_they_go_on_and_confirm_what_they_declared(workspace):
    await workspace.advance(ALMOST_A_YEAR)
    asked = "Will you continue as a member"
    await workspace.answer("U0COUNTYDIRECTOR", asked, "confirm.member")
    await workspace.told("U0COUNTYDIRECTOR", "You’re continuing as a member.")
    home = str(await workspace.slack.home("U0COUNTYDIRECTOR"))
    assert "Annual declaration of interests" in home
    assert "Confirm your membership" not in home
    await workspace.slack.command("U0COUNTYDIRECTOR", PLANNING, "/quorate confirm")
    await workspace.fill_in("U0COUNTYDIRECTOR", declarations="right")
    await wait_for_confirmation(workspace, "U0COUNTYDIRECTOR", "You confirmed that you have nothing to declare.")
    assert "Annual declaration of interests" not in str(await workspace.slack.home("U0COUNTYDIRECTOR"))
    await workspace.answer("U0SENIORAHP", asked, "confirm.open")
    await workspace.fill_in("U0SENIORAHP", membership="no", declarations="changed")
    assert "Everyone" in page(workspace, "U0SENIORAHP")
    await workspace.told("U0DIRECTOROFPUBLICHEALTH", "is not continuing as a member")
    await workspace.advance(timedelta(days=29))
    silent = await workspace.told("U0DIRECTOROFPUBLICHEALTH", "Membership not confirmed")
    assert "U0COUNTYDIRECTOR" not in silent["text"]
    assert "U0SENIORAHP" not in silent["text"]
    assert "U0SENIORNURSE" in silent["text"]


async def test_a_conflict_on_an_agenda_item_is_declared_from_the_notice_and_ruled_by_one_tap(workspace):
    workspace.now = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
    notice = await called(workspace)
    await workspace.slack.press("U0PHARMACY", CHANNEL, notice["ts"], "item.conflict")
    assert "Flu clinics" in page(workspace, "U0PHARMACY")
    item = find_option(workspace, "U0PHARMACY", "item", "Flu clinics")
    facts = {"kind": "financial", "nature": "My shop would give the jabs"}
    assert "item" in (await workspace.fill_in("U0PHARMACY", **facts)).errors  # none is chosen before it is taken
    await workspace.fill_in("U0PHARMACY", item=item, **facts)
    await wait_for_confirmation(workspace, "U0PHARMACY", "will rule on whether you can take part")
    asked = "has declared an interest in an agenda item"
    await workspace.answer("U0LEAD", asked, "item.rule.speak")
    await workspace.told("U0LEAD", "can speak but not vote")
    await workspace.told("U0PHARMACY", "you can speak on this item but not vote")
    await workspace.slack.command("U0GP", CHANNEL, "/quorate declare item")
    assert "Which item?" in page(workspace, "U0GP")
