"""A heading's untouched parts are finished, deferred or carried over with it."""

from datetime import timedelta

import pytest

from bot.services.agenda.adding_items import AddMissingItem, add_missing_item
from tests.write_ups.meetings.committees import ANN
from tests.write_ups.models import STARTS, close, open_write_up, read_record, read_states, start

pytestmark = pytest.mark.e2e
AGENDA = ("3. Grants", "3.1 Scouts", "3.2 Choir", "4. Roads", "4.1 Potholes")
LIVE = timedelta(minutes=1)


async def list_states(council, *titles):
    states = await read_states(council)
    return [states[title] for title in titles]


async def read_current(council):
    return await council.read(lambda tx: tx.item(tx.sitting(council.meeting).item).title)


@pytest.mark.parametrize(
    ("answer", "state", "following"), [({}, "done", "Choir"), ({"parts": "leave"}, "accepted", "Scouts")]
)
async def test_a_live_meeting_finishes_the_parts_that_the_screen_lists(tmp_path, answer, state, following):
    async with open_write_up(tmp_path, AGENDA, delay=LIVE, part_two={"Choir": "Personal"}) as (council, screen):
        await start(screen)
        await screen.submit(interests="none")
        await screen.choose("next", "note")
        assert "3.1 Scouts" in screen.text
        assert "Choir" not in screen.text.rpartition("Next")[0]
        await screen.submit(**answer)
        assert await list_states(council, "Grants", "Scouts", "Choir") == ["done", state, "accepted"]
        assert await read_current(council) == following


async def test_the_descriptions_of_standing_items_are_not_steps(tmp_path):
    opening = ("1. Apologies", "To hear who is away", "2. Declarations of interest", "Members are reminded")
    async with open_write_up(tmp_path, (*opening, *AGENDA), delay=LIVE) as (council, screen):
        await start(screen)
        await screen.submit(interests="none")
        assert await read_current(council) == "Grants"


async def test_closing_a_live_meeting_finishes_the_parts_of_a_decided_heading(tmp_path):
    async with open_write_up(tmp_path, AGENDA, delay=LIVE) as (council, screen):
        await start(screen)
        await screen.submit(interests="none")
        await screen.submit(next="agreed", text="That both be supported")
        assert "3.2 Choir" in screen.text
        await screen.fill_in("meeting.close")
        assert await list_states(council, "Scouts", "Choir", "Potholes") == ["done", "done", "accepted"]


@pytest.mark.parametrize(
    ("answers", "states"),
    [
        ({"taken": "done"}, ["done", "done", "accepted"]),
        ({"taken": "done", "parts": "leave"}, ["done", "accepted", "accepted"]),
        ({"untouched": "Dealt with"}, ["accepted", "accepted", "done"]),
    ],
)
async def test_parts_follow_an_undecided_heading_on_the_live_closing_form(tmp_path, answers, states):
    async with open_write_up(tmp_path, AGENDA, delay=LIVE) as (council, screen):
        await start(screen)
        await screen.submit(interests="none")
        await screen.fill_in("meeting.close", **answers)
        assert await list_states(council, "Grants", "Scouts", "Potholes") == states


async def test_the_parts_of_an_unreached_standing_item_go_under_the_next_one(tmp_path):
    agenda = ("2. Declarations of interest", "Members are reminded", "3. Roads", "4. Any other business", "Bins")
    async with open_write_up(tmp_path, agenda) as (council, screen):
        await start(screen)
        await close(screen, untouched="Not reached")
        following = await council.call(STARTS + timedelta(weeks=3))
        items = await council.read(lambda tx: tx.items(following))
        names = {item.id: item.title or item.standing or item.kind.value for item in items}
        assert [(item.title, names.get(item.heading)) for item in items if item.title] == [
            ("Roads", None),
            ("Bins", "other-business"),
        ]


@pytest.mark.parametrize(
    ("answers", "carried"),
    [
        ({"untouched": "Not reached"}, ["Roads", "Potholes"]),
        ({"untouched": "Dealt with", "parts": "leave"}, ["Scouts", "Choir"]),
    ],
)
async def test_a_write_up_carries_over_only_what_was_not_reached(tmp_path, answers, carried):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.add_decision("Grants", "That both be supported")
        await close(screen, **answers)
        following = (await read_record(council)).agendas[0]
        assert [title for title in ("Grants", "Scouts", "Choir", "Roads", "Potholes") if title in following] == carried


async def test_in_a_write_up_a_part_with_no_number_travels_only_with_its_item(tmp_path):
    async with open_write_up(tmp_path, ("3. Grants", "FOR NOTING", "4. Roads", "Potholes")) as (council, screen):
        await start(screen)
        await screen.add_decision("Grants", "That both be supported")
        await close(screen, untouched="Not reached")
        following = (await read_record(council)).agendas[0]
        titles = ("Grants", "FOR NOTING", "Roads", "Potholes")
        assert [title for title in titles if title in following] == ["Roads", "Potholes"]


PLANNING = ("3. Planning", "• To consider these", "• Mill Lane", "• High Street", "• Low Street", "4. Roads")


async def list_carried(council):
    following = await council.call(STARTS + timedelta(weeks=3))
    return [item.title for item in await council.read(lambda tx: tx.items(following)) if item.kind == "matter"]


@pytest.mark.parametrize(
    ("answer", "carried"), [("Not reached", ["High Street", "Low Street", "Roads"]), ("Dealt with", [])]
)
async def test_a_write_up_asks_about_the_rest_of_a_list_that_was_begun(tmp_path, answer, carried):
    async with open_write_up(tmp_path, PLANNING) as (council, screen):
        await start(screen)
        await screen.add_decision("Mill Lane", "That we object")
        await screen.submit()
        assert "Nothing entered:\n- High Street\n- Low Street\n- 4. Roads" in screen.text
        await screen.submit(untouched=answer)
        record = await read_record(council)
        assert record.minutes.get("High Street") == (["Not reached at this meeting."] if carried else None)
        assert [title for title in ("High Street", "Low Street", "Roads") if title in record.agendas[0]] == carried
        assert "To consider these" not in record.agendas[0]


async def test_the_rest_of_a_confidential_list_stays_confidential(tmp_path):
    async with open_write_up(tmp_path, PLANNING, part_two={"Planning": "Legal advice"}) as (council, screen):
        await start(screen)
        await screen.add_decision("Mill Lane", "That we object")
        await close(screen, untouched="Not reached")
        assert "Street" not in (await read_record(council)).part_one
        following = await council.call(STARTS + timedelta(weeks=3))
        items = await council.read(lambda tx: tx.items(following))
        assert [item.confidential for item in items if "Street" in item.title] == ["Legal advice"] * 2


async def test_a_live_meeting_that_stops_in_a_list_carries_over_the_rest(tmp_path):
    async with open_write_up(tmp_path, PLANNING[:1] + PLANNING[2:], delay=LIVE) as (council, screen):
        await start(screen)
        await screen.submit(interests="none")
        await screen.choose("next", "note")
        await screen.submit(parts="leave")
        await screen.submit(next="agreed", text="That we object")
        await screen.submit()
        assert await read_current(council) == "High Street"
        await screen.fill_in("meeting.close", untouched="Not reached")
        assert await list_carried(council) == ["High Street", "Low Street", "Roads"]


async def test_parts_follow_their_heading_in_the_minutes_and_when_it_is_deferred_after_all(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        for heading in ("Roads", "Grants"):
            await screen.tap_row(heading, "Decision")
            await screen.choose("next", "note")
            await screen.submit()
        await screen.tap_row("Grants", "Decision")
        assert await list_states(council, "Scouts", "Potholes") == ["accepted", "done"]
        await screen.choose("next", "deferred")
        assert screen.field("parts") is None
        await screen.submit()
        assert await list_states(council, "Scouts", "Choir") == ["deferred", "deferred"]
        await close(screen, untouched="Dealt with", order="entered")
        record = await read_record(council)
        order = [title.split()[0] for title in record.minutes if title.startswith(("3", "4"))]
        assert order == ["4.", "4.1", "3.", "3.1", "3.2"]
        assert "NOTED" in record.find("Roads")


async def test_a_part_that_the_screen_did_not_list_is_not_finished(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.tap_row("Roads", "Decision")
        await screen.choose("next", "note")
        roads = await council.find_item("Roads")
        await council.run(add_missing_item, AddMissingItem, ANN, after=roads, title="Drains", is_sub_item=True)
        await screen.submit()
        assert await list_states(council, "Roads", "Drains") == ["done", "accepted"]


async def record_withdrawal(screen, title):
    await screen.submit(interests="yes")
    await screen.submit(member=screen.options("member")[-1], item=title, kind="personal", ruling="withdraw")


@pytest.mark.parametrize(("covers", "following"), [(["Scouts", "Choir"], "4. Roads"), (["Scouts"], "3.2 Choir")])
async def test_a_live_meeting_skips_the_parts_that_a_motion_covered(tmp_path, covers, following):
    async with open_write_up(tmp_path, AGENDA, delay=LIVE) as (_, screen):
        await start(screen)
        await record_withdrawal(screen, "Scouts")
        assert "must withdraw from 3.1." in await screen.submit(interests="none")
        await screen.submit(next="agreed", text="That they be supported")
        assert f"Next: {following}" in await screen.submit(covers=covers)
        await screen.submit()
        assert screen.title == following
        assert "Scouts" not in await screen.press("meeting.close")


async def test_a_public_heading_does_not_say_who_withdraws_from_a_confidential_part(tmp_path):
    async with open_write_up(tmp_path, AGENDA, delay=LIVE, part_two={"Choir": "Personal"}) as (_, screen):
        await start(screen)
        await record_withdrawal(screen, "Choir")
        assert "must withdraw" not in await screen.submit(interests="none")
        assert screen.title == "3. Grants"


async def test_the_declarations_list_an_interest_in_a_heading_once(tmp_path):
    async with open_write_up(tmp_path, AGENDA, delay=LIVE) as (_, screen):
        await start(screen)
        await record_withdrawal(screen, "Grants")
        assert screen.text.count("must withdraw") == 1


@pytest.mark.parametrize("is_decided", [False, True])
async def test_closing_says_that_a_bullet_will_move_only_if_no_answer_can_change_that(tmp_path, is_decided):
    agenda = ("3. Grants", "- Scouts", "4. Roads", "- Potholes", "5. Parks", "- Swings")
    async with open_write_up(tmp_path, agenda, delay=LIVE) as (council, screen):
        await start(screen)
        await screen.submit(interests="none")
        if is_decided:
            await screen.submit(next="agreed", text="That they be supported")
        await screen.press("meeting.close")
        assert "Moving to the next meeting" not in screen.text
        await screen.submit(untouched="Dealt with", **({} if is_decided else {"taken": "done"}))
        following = (await read_record(council)).agendas[0]
        assert not any(bullet in following for bullet in ("Scouts", "Potholes", "Swings"))


async def test_a_meeting_that_ran_out_of_time_dealt_with_only_the_earlier_untouched_items(tmp_path):
    async with open_write_up(tmp_path, ("3. Chair’s report", "4. Roads", "5. Parks")) as (council, screen):
        await start(screen)
        await screen.add_decision("Roads", "That the lane be swept.")
        await screen.submit()
        assert "Not reached from 5. Parks" in str(screen.field("untouched"))
        await screen.submit(untouched="Only the earlier ones")
        assert await list_states(council, "Chair’s report", "Roads", "Parks") == ["done", "done", "accepted"]
