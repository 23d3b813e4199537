"""A member and his deputy are both ticked on the forms, and a window that shows an answer can change it."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.meetings.attendance import guest_key
from storage.facts import Act
from tests.support.stories.forms import read_store
from tests.support.stories.meetings.console import at_start, read_item
from tests.support.stories.meetings.running import GUEST, LEAD, called, console, workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]

DENTIST, FIVE = "U0DENTAL", ("lead", "gp", "pharmacy", "optometry", "nursing")
DEPUTY = guest_key(GUEST)


async def prepare(workspace, scope="standing"):
    """Let the dentist's named deputy vote on Flu clinics, and return the Lead's screen."""
    await at_start(workspace)
    screen = console(workspace)
    await screen.open()
    workspace.meeting = screen.view["private_metadata"]
    item, store = await read_item(workspace, "Flu clinics"), workspace.demo.bot.store
    member, deputy, lead = (Act(team=item.team, person=person) for person in (DENTIST, GUEST, LEAD))
    given = await store.run(name_alternate, NameAlternate(act=member, body=item.body, person=GUEST, scope=scope))
    await store.run(answer_mandate, AnswerMandate(act=deputy, mandate=given.mandate, accept=True))
    interest = DeclareOnItem(act=member, item=item.id, kind="financial", nature="My practice would be paid")
    declared = await store.run(declare_on_item, interest)
    await store.run(rule_on_item, RuleOnItem(act=lead, conflict=declared.conflict, ruling=Ruling.SEND_ALTERNATE))
    return screen


async def find_occupant(workspace):
    meeting = workspace.meeting
    return (await read_store(workspace, lambda tx: tx.present_seats(meeting))).get("dental")


@pytest.mark.parametrize(
    ("at_first", "added", "why"),
    [
        (("dental", f"dental:{GUEST}"), (), ""),
        (("dental",), ("(deputy)",), ""),
        ((), ("dental", "(deputy)"), ""),
        ((f"dental:{GUEST}",), ("dental", "(deputy)"), ""),
        ((), ("dental", "(deputy)"), "wrong"),
        ((f"dental:{GUEST}",), ("dental", "(deputy)"), "wrong"),
    ],
)
async def test_both_can_be_ticked_and_the_deputy_is_the_sixth_on_her_item(workspace, at_first, added, why):
    screen = await prepare(workspace)
    await screen.start(*FIVE, *at_first)
    if added:
        answers = {"why": why} if why else {}
        await screen.fill_in("meeting.attendance", present=[*FIVE, *dict.fromkeys(("dental", *added))], **answers)
        await screen.open()
    assert await find_occupant(workspace) == DENTIST
    await screen.open_business()
    assert "Quorate, 6 present" in await screen.go_to("Flu clinics")
    assert await find_occupant(workspace) == GUEST
    assert screen.field("unfinished") is None


def list_ticked(screen, field):
    return {option["value"] for option in screen.field(field)["element"]["initial_options"]}


@pytest.mark.parametrize(
    ("departures", "occupant"),
    [
        ([{DEPUTY}], DENTIST),
        ([{"dental"}], GUEST),
        ([{"dental", DEPUTY}], None),
        ([{"dental"}, {DEPUTY}], None),
        ([{DEPUTY}, {"dental"}], None),
    ],
)
async def test_either_or_both_can_be_unticked_during_her_item(workspace, departures, occupant):
    screen = await prepare(workspace, scope="named")
    await screen.start(*FIVE, "dental", f"dental:{GUEST}")
    await screen.open_business()
    await screen.go_to("Flu clinics")
    for leaving in departures:
        await screen.press("meeting.attendance")
        assert leaving <= list_ticked(screen, "present")
        await screen.submit(present=sorted(list_ticked(screen, "present") - leaving), why="moved")
    await screen.go_to("Winter pressures")
    assert await find_occupant(workspace) == occupant


@pytest.mark.parametrize("scope", ["named", "standing"])
async def test_everyone_is_here_ticks_a_member_whose_deputy_comes_for_one_item(workspace, scope):
    screen = await prepare(workspace, scope)
    await screen.open()
    await screen.press("console.everyone")
    assert "dental" in list_ticked(screen, "present.0")
    await screen.submit()
    assert await find_occupant(workspace) == DENTIST


async def test_the_chair_changes_a_ruling_from_the_item_and_comes_back_to_it(workspace):
    screen = await prepare(workspace)
    await screen.start(*FIVE, "dental")
    await screen.open_business()
    await screen.go_to("Flu clinics")
    text = await screen.fill_in("ruling.change", ruling="take-part", reason="The practice has withdrawn its bid.")
    assert screen.title.endswith("Flu clinics")
    assert "Quorate, 6 present" in text


async def test_apologies_are_withdrawn_in_the_agenda_window(workspace):
    await called(workspace)
    await workspace.slack.command(DENTIST, CHANNEL, "/quorate apologies")
    assert not (await workspace.slack.submit(DENTIST, {})).errors
    await workspace.slack.command(DENTIST, CHANNEL, "/quorate agenda")
    window = console(workspace, DENTIST)
    text = await window.press_row("You’ve sent apologies.")
    assert "You’re marked as attending." in text
    assert "sent apologies" not in text
