"""What a write-up's minutes say about a late arrival, a return to the room and an owner from outside the committee."""

import pytest

from bot.demo.simulator.workspace.world import Person
from tests.write_ups.meetings.committees import DAN, FAY
from tests.write_ups.models import close, open_cluster_write_up, read_record

pytestmark = pytest.mark.e2e
SEVEN = ("lead", "gp", "pharmacy", "dental", "optometry", "development-manager", "ahp")


@pytest.fixture
async def write_up(tmp_path):
    async with open_cluster_write_up(tmp_path, ("Rooms", "Rota")) as (cluster, screen):
        await screen.start(*SEVEN)
        yield cluster, screen


async def add_arrival(screen, **why):
    await screen.press("meeting.attendance")
    ticked = [option["value"] for option in screen.field("present")["element"]["initial_options"]]
    await screen.submit(present=[*ticked, "nursing"], **why)


async def agree(screen, title, *, is_first=False):
    await screen.add_decision(title, f"That the plan for {title} be adopted.")
    if is_first:
        await screen.submit(interests="none")
        await screen.submit()


@pytest.mark.parametrize(("why", "is_late"), [({"why": "moved"}, True), ({}, False)])
async def test_an_arrival_before_the_first_decision_is_late_only_if_it_is_said_to_be(write_up, why, is_late):
    cluster, screen = write_up
    await add_arrival(screen, **why)
    await agree(screen, "Rooms", is_first=True)
    await close(screen, untouched="Dealt with", confirmed="yes")
    (present,) = (line for line in (await read_record(cluster)).part_one.splitlines() if FAY in line)
    assert ("arrived late" in present) is is_late


@pytest.mark.parametrize("has_later_business", [True, False])
async def test_a_return_to_the_room_is_minuted_if_later_business_shows_it(write_up, has_later_business):
    cluster, screen = write_up
    await screen.tap_row("Rooms", "Record interest")
    await screen.submit(member=DAN, kind="Personal", nature="Works there", ruling="Left the room")
    await agree(screen, "Rooms", is_first=True)
    if has_later_business:
        await agree(screen, "Rota")
    await close(screen, untouched="Dealt with", confirmed="yes")
    record = await read_record(cluster)
    declared = f"{DAN} declared a personal interest in item 3 (“Works there”), and left the room for the item."
    assert declared in record.find("Declarations")
    assert record.find("Rooms").endswith(f"{DAN} then returned to the room.") is has_later_business


async def test_the_answer_that_none_were_declared_outlasts_a_note(write_up):
    cluster, screen = write_up
    await screen.tap_row("Declarations", "None declared")
    item = next(row for row in await cluster.read(lambda tx: tx.items(cluster.meeting)) if row.kind == "declarations")
    await screen.fill_in("console.notes", **{f"note.{item.id}": "The Lead explained the policy."})
    await close(screen, untouched="Dealt with", confirmed="yes")
    assert "No interests were declared." in (await read_record(cluster)).find("Declarations")


async def test_an_arrival_is_placed_at_the_item_that_was_open(write_up):
    cluster, screen = write_up
    await screen.tap_row("Rooms", "Open")
    await add_arrival(screen, why="moved")
    await screen.submit(next="Record as agreed", text="That the clinic move upstairs.")
    await screen.submit(interests="none")
    await screen.submit()
    await screen.open()
    await close(screen, untouched="Dealt with", confirmed="yes")
    record = await read_record(cluster)
    number = next(title for title in record.minutes if "Rooms" in title).partition(".")[0]
    assert f"from item {number})" in next(line for line in record.part_one.splitlines() if FAY in line)


async def test_an_owner_whom_quorate_has_not_met_is_named(write_up):
    cluster, screen = write_up
    world = screen.slack.world
    world.people["U0NEW"] = Person("U0NEW", "Becky Moss", "Becky Moss", team=world.team_id)
    await screen.tap_row("Rooms", "Add action")
    await screen.submit(words="Measure the rooms", owner="U0NEW")
    await close(screen, untouched="Dealt with", confirmed="yes")
    assert "Measure the rooms (Becky Moss)." in (await read_record(cluster)).find("Rooms")
