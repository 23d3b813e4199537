"""The minutes, and the note that goes with a secretary's own file, give every result and invent nothing."""

import pytest

from tests.write_ups.meetings.committees import CAT
from tests.write_ups.models import close, open_write_up, read_record, send_own_minutes, start

pytestmark = pytest.mark.e2e
MINUTES = "Minutes of the last AGM"


async def test_the_note_has_the_approval_of_outside_minutes_and_presumes_nothing_about_declarations(tmp_path):
    async with open_write_up(tmp_path, (f"1. {MINUTES}", "2. Roads")) as (council, screen):
        await start(screen)
        await screen.tap_row(MINUTES, "Record approval")
        await screen.submit(day="2027-01-06")
        await screen.submit(minutes="approved")
        await close(screen, untouched="Dealt with")
        await send_own_minutes(screen)
        note = " ".join((await read_record(council)).part_one.split())
        assert "The minutes are in a separate file" in note
        assert "approve the minutes of the meeting on 6 January 2027" in note
        assert "eclar" not in note
        assert "Not reached" not in note


async def test_declarations_are_not_reached_if_nothing_after_them_was(tmp_path):
    async with open_write_up(tmp_path, ("Roads",)) as (council, screen):
        await start(screen)
        await close(screen, untouched="Not reached")
        declarations = (await read_record(council)).find("Declarations")
        assert "Not reached at this meeting. No declarations were recorded." in declarations


@pytest.mark.parametrize("is_on_agenda", [True, False])
async def test_declarations_with_nothing_entered_are_minuted_only_if_the_agenda_had_them(tmp_path, is_on_agenda):
    agenda = ("1. Declarations of interest" if is_on_agenda else "1. Parks", "2. Roads")
    async with open_write_up(tmp_path, agenda) as (council, screen):
        await start(screen)
        await screen.submit()
        assert ("no declarations were recorded" in screen.text) is is_on_agenda
        await screen.submit(untouched="Dealt with")
        assert ("eclarations" in (await read_record(council)).part_one) is is_on_agenda


async def test_an_interest_is_minuted_under_its_item_if_the_agenda_had_no_declarations(tmp_path):
    async with open_write_up(tmp_path, ("1. Parks", "2. Roads")) as (council, screen):
        await start(screen)
        await screen.tap_row("Roads", "Record interest")
        await screen.submit(member=CAT, kind="Personal", ruling="Left the room")
        await close(screen, untouched="Dealt with")
        record = await read_record(council)
        assert f"{CAT} declared a personal interest in item 2" in record.find("Roads")
        assert "Declarations" not in record.part_one


async def test_an_interest_in_an_item_that_was_only_discussed_can_be_corrected(tmp_path):
    async with open_write_up(tmp_path, ("1. Parks", "2. Roads")) as (council, screen):
        await start(screen)
        await screen.tap_row("Roads", "Record interest")
        await screen.submit(member=CAT, kind="Personal", nature="Lives there", ruling="Left the room")
        await close(screen, untouched="Dealt with")
        await screen.press("correct.open")
        await screen.press_row("interest or a ruling")
        await screen.submit(member=CAT, item="Roads", ruling="Left the room", kind="Personal", nature="Lives nearby")
        await screen.submit(reason="A slip.")
        assert "(“Lives nearby”)" in (await read_record(council)).find("Roads")


async def test_another_members_interest_needs_no_description(tmp_path):
    async with open_write_up(tmp_path, ("Roads",)) as (council, screen):
        await start(screen)
        await screen.tap_row("Roads", "Record interest")
        await screen.submit(member=CAT, kind="Personal", ruling="Left the room")
        await close(screen, untouched="Dealt with")
        expected = f"{CAT} declared a personal interest in item 3, and left the room for the item."
        assert expected in (await read_record(council)).find("Declarations")
        await send_own_minutes(screen)
        assert expected in (await read_record(council)).part_one


@pytest.mark.parametrize(
    ("apologies", "line"),
    [((), "No apologies were recorded."), ((CAT,), f"Apologies were received from {CAT}.")],
)
async def test_the_welcome_points_to_apologies_only_if_there_were_any(tmp_path, apologies, line):
    async with open_write_up(tmp_path, ("Roads",)) as (council, screen):
        await start(screen, *apologies)
        await close(screen, untouched="Dealt with")
        assert (await read_record(council)).find("Welcome") == line
