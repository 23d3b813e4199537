"""A live meeting skips items, goes back to them, and puts its slips right."""

from datetime import timedelta

import pytest

from bot.services.agenda.adding_items import AddMissingItem, add_missing_item
from tests.write_ups.meetings.committees import ANN
from tests.write_ups.models import open_write_up, read_record, read_states, start

pytestmark = pytest.mark.e2e
AGENDA = ("3. Grants", "4. Roads", "5. Hall", "6. Police", "7. Parks", "7.1 Swings", "7.2 Pond", "8. Website")
LIVE = timedelta(minutes=1)


async def begin(screen):
    await start(screen)
    await screen.submit(interests="none")


async def test_skipped_items_keep_their_order(tmp_path):
    async with open_write_up(tmp_path, AGENDA[:4], delay=LIVE) as (_, screen):
        await begin(screen)
        await screen.take("Police")
        for title in ("Police", "Any other business", "Grants", "Roads", "Hall"):
            await screen.note(title)
        assert screen.submit_label == "Close meeting"


@pytest.mark.parametrize(
    ("taken", "minuted"),
    [
        (("Police", "Grants"), "6. 3. 4. 5. 7. 7.1 7.2 8."),
        (("Roads", "Police", "Website", "Grants"), "4. 5. 6. 7. 7.1 7.2 8. 3."),
        (("Swings", "Parks", "Grants"), "7. 7.1 7.2 3. 4. 5. 6. 8."),
    ],
)
async def test_the_minutes_fit_the_other_items_around_those_that_were_taken(tmp_path, taken, minuted):
    async with open_write_up(tmp_path, AGENDA, delay=LIVE) as (council, screen):
        await begin(screen)
        for title in taken:
            await screen.go_to(title)
            await screen.note(title)
        await screen.fill_in("meeting.close")
        titles = (await read_record(council)).minutes
        assert " ".join(title.split()[0] for title in titles if title.startswith(tuple("345678"))) == minuted


@pytest.mark.parametrize(("answer", "state"), [({}, "accepted"), ({"untouched": "Dealt with"}, "done")])
async def test_one_answer_covers_the_skipped_items_but_not_the_formal_or_current_ones(tmp_path, answer, state):
    async with open_write_up(tmp_path, AGENDA[:4], delay=LIVE, earlier_minutes="sent") as (council, screen):
        await begin(screen)
        await screen.take("Grants")
        await screen.write("There were no bids.")
        await screen.take("Police")
        await screen.write("Time ran out.")
        assert "Grants" in (await screen.press("meeting.close")).partition("minuted as dealt with")[2]
        await screen.submit(**answer)
        states = await read_states(council)
        assert [states[title] for title in ("Roads", "Hall", "other-business")] == [state] * 3
        assert [states[title] for title in ("Grants", "Police", "minutes")] == ["done", "accepted", "accepted"]


async def test_the_closing_form_asks_again_if_an_item_was_added(tmp_path):
    async with open_write_up(tmp_path, AGENDA[:2]) as (council, screen):
        screen.uses_agenda = False
        await begin(screen)
        await screen.press("meeting.close")
        await council.run(add_missing_item, AddMissingItem, ANN, after=await council.find_item("Roads"), title="Drains")
        assert "its items have changed" in await screen.submit(untouched="Dealt with")
        assert "Drains" in screen.text
        assert "Meeting closed." in await screen.submit(untouched="Dealt with")


async def test_a_deferral_is_undone_with_its_parts(tmp_path):
    async with open_write_up(tmp_path, AGENDA[4:7], delay=LIVE) as (council, screen):
        await begin(screen)
        await screen.defer("Parks")
        await screen.note("Any other business")
        await screen.fill_in("console.agenda", go_to="Undo deferral: 7. Parks")
        assert (await read_states(council))["Pond"] == "accepted"
        await screen.note("Parks")
        await screen.submit()
        assert "NOTED" in (await read_record(council)).find("Parks")


@pytest.mark.parametrize("notes", [{}, {"notes": "Two bids were read."}])
async def test_the_first_of_two_decisions_can_be_changed_and_any_notes_are_said_to_stay(tmp_path, notes):
    async with open_write_up(tmp_path, AGENDA[:2]) as (_, screen):
        await start(screen)
        await screen.add_decision("Grants", "That the scouts be thanked", **notes)
        await screen.add_decision("Grants", "That the choir be invited")
        await screen.tap_row("Grants", "Change decision")
        assert "scouts be thanked" in await screen.press_row("scouts")
        assert ("notes stay where they are" in screen.text) is bool(notes)
        assert "Decision removed." in await screen.press("console.remove-decision")
