"""Slips in a write-up of a cluster meeting that 7 of its 12 members attended."""

import pytest

from tests.write_ups.meetings.committees import (
    DAN,
    EVE,
    FAY,
    GUS,
)
from tests.write_ups.models import close, open_cluster_write_up, read_record

pytestmark = pytest.mark.e2e
SIX = ("lead", "gp", "pharmacy", "dental", "optometry", "development-manager")


@pytest.fixture
async def write_up(tmp_path):
    """The dentist has left the room for Rooms, which leaves a bare quorum. No one else declared an interest."""
    async with open_cluster_write_up(tmp_path, ("Rooms", "Rota")) as (cluster, screen):
        await screen.start(*SIX, "ahp")
        await screen.tap_row("Rooms", "Record interest")
        await screen.submit(member=DAN, kind="Personal", nature="Works there", ruling="Left the room")
        await screen.add_decision("Rooms", "That the clinic move upstairs.")
        await screen.submit(interests="none")
        await screen.submit()
        yield cluster, screen


async def test_swapping_two_names_leaves_no_trace(write_up):
    cluster, screen = write_up
    item = await cluster.find_item("Rooms")
    listed = await cluster.read(lambda tx: tx.matter_items(tx.item(item).matter))
    assert "Entry changed." in await screen.fill_in("meeting.attendance", present=[*SIX, "nursing"], why="wrong")
    await close(screen, untouched="Dealt with", confirmed="yes")
    minutes = (await read_record(cluster)).part_one
    assert f"Absent: {GUS}" in minutes
    assert (minutes.count(FAY), minutes.count(GUS)) == (1, 1)
    assert len(await cluster.read(lambda tx: tx.matter_items(tx.item(item).matter))) == len(listed), (
        "it was carried forward"
    )


async def test_a_late_arrival_does_not_expose_a_slip_in_an_interest(write_up):
    cluster, screen = write_up
    await screen.press("meeting.attendance")
    ticked = [option["value"] for option in screen.field("present")["element"]["initial_options"]]
    await screen.submit(present=[*ticked, "nursing"])
    await screen.tap_row("Rooms", "Record interest")
    await screen.press_row("Rooms")
    await screen.submit(member=EVE)
    await close(screen, untouched="Dealt with", confirmed="yes")
    minutes = (await read_record(cluster)).part_one
    assert minutes.count(DAN) == 1
    assert "No declaration was received" not in minutes


async def test_only_spending_stops_at_the_warning_about_spending_and_its_result_shows_the_cost(write_up):
    _, screen = write_up
    await screen.add_decision("Rota", "That the rota be kept.")
    assert "Decision recorded." in screen.text
    await screen.add_decision("Rota", "That a locum be hired.", amount="900")
    assert "needs 9 in favour" in screen.text
    await screen.submit()
    await screen.tap_row("Rota", "Open")
    assert "£900 · Agreed" in screen.text


@pytest.mark.parametrize(("present", "is_changed"), [(SIX, True), ((*SIX, "nursing"), False)])
async def test_the_secretary_is_told_if_putting_a_slip_right_changes_a_result(write_up, present, is_changed):
    _, screen = write_up
    shown = await screen.fill_in("meeting.attendance", present=list(present), why="wrong")
    (line,) = (line for line in shown.splitlines() if "Entry changed." in line)
    assert ("This changes the result of “That the clinic move upstairs" in line) is is_changed
