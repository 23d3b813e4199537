"""A write-up that enters an item out of turn asks who was there for it, if people came or went."""

import re
from datetime import timedelta

import pytest

from bot.services.votes.show_of_hands import CONSENSUS_FIELD
from tests.write_ups.meetings.committees import CAT, DAN, EVE
from tests.write_ups.meetings.playing import DELAY
from tests.write_ups.models import close, open_cluster_write_up, open_write_up, read_record, read_results, start

pytestmark = pytest.mark.e2e
EIGHT = ("lead", "gp", "pharmacy", "optometry", "development-manager", "ahp", "nursing", "medicines")
QUESTION = "Who was present for this item?"


@pytest.fixture
async def meeting(tmp_path):
    """Eight attend a cluster meeting, whose business is items 3 to 6. The dentist will be the ninth."""
    async with open_cluster_write_up(tmp_path, ("Locum", "Rota", "Rooms", "Signs")) as (cluster, screen):
        await screen.start(*EIGHT)
        await screen.tap_row("Declarations", "None declared")
        yield cluster, screen


async def set_present(screen, *seats):
    await screen.fill_in("meeting.attendance", present=list(seats), why="moved")


async def skip_item_3(screen):
    await screen.add_decision("Rota", "That the rota be kept.")
    await set_present(screen, *EIGHT, "dental")
    await screen.add_decision("Rooms", "That the clinic move upstairs.")


async def decide(screen, title, people, motion="That it be so."):
    assert QUESTION in await screen.tap_row(title, "Decision")
    await screen.submit(people=people)
    await screen.submit(next="agreed", text=motion)


async def finish(cluster, screen, **answers):
    await close(screen, untouched="Not reached", confirmed="yes", **answers)
    return (await read_record(cluster)).part_one


def find_times(minutes, name):
    """Return what follows someone's role in the list of those present."""
    return re.search(rf"{name} \([^;)]*(?:; )?([^)]*)\)", minutes).group(1)


@pytest.mark.parametrize(("people", "result"), [("item 4", ("lost", 8, 8)), ("item 5", ("carried", 9, 9))])
async def test_a_latecomer_counts_on_an_earlier_item_only_if_he_was_there(meeting, people, result):
    """£6,000 needs 9 of the 12 (clause 3.2.4)."""
    cluster, screen = meeting
    await skip_item_3(screen)
    assert QUESTION in await screen.tap_row("Locum", "Decision")
    assert screen.options("people") == ["As for item 4: 8 present", "As for item 5: 9 present"]
    assert "initial_option" not in screen.field("people")["element"]
    assert screen.field("people")["element"]["options"][1]["description"]["text"] == f"With {DAN}"
    await screen.submit(people=people)
    await screen.move("Locum", "That a locum be hired.", "hands", amount="6000")
    if "needs 9 in favour" in screen.text and screen.field("how"):
        await screen.submit()
    await screen.name_voters("for")
    if screen.field(CONSENSUS_FIELD):
        await screen.submit(**{CONSENSUS_FIELD: "it was a vote"})
    await screen.submit()
    assert (await read_results(cluster))["Locum"] == result
    minutes = await finish(cluster, screen, order="agenda" if people == "item 4" else "entered")
    assert find_times(minutes, DAN) == ("from item 5" if people == "item 4" else "from item 5; missed at least item 4")


async def test_a_deferral_is_still_chosen_after_the_question(meeting):
    _, screen = meeting
    await skip_item_3(screen)
    assert QUESTION in await screen.tap_row("Locum", "Defer")
    await screen.submit(people="item 4")
    assert screen.field("next")["element"]["initial_option"]["value"] == "deferred"


async def test_the_list_at_the_start_is_offered_if_no_item_had_it(meeting):
    cluster, screen = meeting
    await set_present(screen, *EIGHT, "dental")
    await screen.add_decision("Rooms", "That the clinic move upstairs.")
    await decide(screen, "Locum", "As at the start: 8 present")
    assert [row[2] for _, row in sorted((await read_results(cluster)).items())] == [8, 9]


async def test_going_back_does_not_erase_a_departure_after_the_last_decision(meeting):
    cluster, screen = meeting
    await skip_item_3(screen)
    await set_present(screen, "lead", "gp", "development-manager", "ahp", "dental")
    await decide(screen, "Locum", "item 4")
    minutes = await finish(cluster, screen)
    assert "not quorate when it closed (5 present" in minutes
    assert [find_times(minutes, name) for name in (CAT, DAN)] == ["left after item 5", "from item 5"]


async def test_going_forward_again_offers_the_list_that_was_replaced(meeting):
    cluster, screen = meeting
    await skip_item_3(screen)
    await set_present(screen, *EIGHT[:2], *EIGHT[4:], "dental")
    await decide(screen, "Locum", "item 4")
    await decide(screen, "Signs", "As after item 5: 7 present", "That the signs be painted.")
    assert (await read_results(cluster))["Signs"][2] == 7


async def test_an_answer_that_led_to_no_entry_is_asked_about_again(meeting):
    cluster, screen = meeting
    await skip_item_3(screen)
    await screen.tap_row("Locum", "Decision")
    await screen.submit(people="item 4")
    await screen.press("console.rows")
    await decide(screen, "Signs", "item 5")
    assert (await read_results(cluster))["Signs"][2] == 9


@pytest.mark.parametrize("order", ["agenda", "entered"])
async def test_an_answer_that_led_to_no_entry_leaves_no_trace(meeting, order):
    cluster, screen = meeting
    await skip_item_3(screen)
    await screen.tap_row("Locum", "Decision")
    await screen.submit(people="item 4")
    await screen.press("console.rows")
    assert find_times(await finish(cluster, screen, order=order), DAN) == "from item 5"


async def test_a_further_motion_under_an_earlier_item_asks_and_so_does_the_closing_form(meeting):
    cluster, screen = meeting
    await skip_item_3(screen)
    await decide(screen, "Rota", "item 4", "That nights be shared.")
    assert QUESTION not in await screen.tap_row("Rota", "Decision")
    await screen.press("console.rows")
    assert find_times(await finish(cluster, screen, order="agenda"), DAN) == "from item 5"


@pytest.mark.parametrize(("is_for_item", "times"), [(True, "from item 5"), (False, "from item 5; left after item 5")])
async def test_a_change_that_is_made_while_the_earlier_item_is_open_is_not_a_departure(meeting, is_for_item, times):
    cluster, screen = meeting
    await set_present(screen, *EIGHT, "dental")
    await screen.add_decision("Rooms", "That the clinic move upstairs.")
    if is_for_item:
        await screen.tap_row("Locum", "Decision")
    await set_present(screen, *EIGHT, "third-sector")
    if not is_for_item:
        await screen.tap_row("Locum", "Decision")
    await screen.submit(people="As listed now")
    await screen.submit(next="agreed", text="That a locum be thanked.")
    assert find_times(await finish(cluster, screen), DAN) == times


async def test_a_decision_that_is_moved_to_an_earlier_item_asks(meeting):
    cluster, screen = meeting
    await skip_item_3(screen)
    await screen.tap_row("Rooms", "Change decision")
    assert QUESTION in await screen.submit(item="Locum")
    await screen.submit(people="item 4")
    await screen.submit(how="agreed")
    assert (await read_results(cluster))["Locum"][2] == 8


async def test_a_decision_that_is_only_reworded_does_not_ask(meeting):
    cluster, screen = meeting
    await skip_item_3(screen)
    await screen.add_decision("Signs", "That the signs be painted.")
    await screen.tap_row("Rooms", "Change decision")
    assert QUESTION not in await screen.submit(text="That the clinic move downstairs.")
    assert (await read_results(cluster))["Rooms"][2] == 9


async def test_a_guest_who_was_typed_in_at_the_start_makes_no_second_list(tmp_path):
    async with open_write_up(tmp_path, ("Roads", "Parks")) as (_, screen):
        await screen.open()
        await screen.press("console.everyone")
        await screen.submit(guest="Pat Visitor")
        await screen.add_decision("Parks", "That the gate be painted.")
        assert QUESTION not in await screen.tap_row("Roads", "Decision")


async def test_nothing_is_asked_if_no_one_came_or_went(meeting):
    _, screen = meeting
    await screen.add_decision("Rooms", "That the clinic move upstairs.")
    assert QUESTION not in await screen.tap_row("Locum", "Decision")


@pytest.mark.parametrize(("delay", "is_asked"), [(timedelta(minutes=1), False), (DELAY, True)])
async def test_only_a_write_up_asks_and_it_asks_before_the_minutes_are_approved(tmp_path, delay, is_asked):
    async with open_write_up(tmp_path, ("Roads", "Parks"), delay=delay, earlier_minutes="sent") as (_, screen):
        screen.uses_agenda = False
        await start(screen)
        await screen.submit(interests="none")
        await screen.take("Roads")
        await screen.note("Roads")
        await screen.mark_left(EVE)
        await screen.note("Parks")
        await screen.take("Minutes of")
        assert (QUESTION in screen.text) is is_asked
