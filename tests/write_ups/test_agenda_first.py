"""A write-up opens on the agenda, takes entries in any order, and presumes only ordinary business."""

from datetime import timedelta

import pytest

from bot.services.agenda.adding_items import AddMissingItem, add_missing_item
from bot.services.console.commands import OpenItem, open_item
from bot.services.console.notes import SaveNotes, save_notes
from tests.write_ups.meetings.committees import ANN, CAT
from tests.write_ups.meetings.playing import identify
from tests.write_ups.models import close, open_write_up, read_record, read_states, start

pytestmark = pytest.mark.e2e
AGENDA = ("Budget", "Roads", "Parks", "Lighting")
OUT_OF_ORDER = "order of the agenda was varied"


def list_headings(record) -> list[str]:
    return [title.split(" ", 1)[1] for title in record.minutes if title.endswith(AGENDA)]


def list_rows(screen) -> list[str]:
    rows = (block for block in screen.view["blocks"] if block["block_id"].startswith("row.") and "text" in block)
    return [row["text"]["text"].splitlines()[0].strip("*").replace("\N{NO-BREAK SPACE}", " ") for row in rows]


@pytest.mark.parametrize(("minutes", "has_rows"), [(119, False), (121, True)])
async def test_only_a_meeting_that_is_started_over_two_hours_late_opens_on_the_agenda(tmp_path, minutes, has_rows):
    async with open_write_up(tmp_path, AGENDA, delay=timedelta(minutes=minutes)) as (_, screen):
        await start(screen)
        assert bool(list_rows(screen)) is has_rows
        assert screen.submit_label == ("Close meeting" if has_rows else "Continue")


async def test_rows_take_entries_in_any_order_and_the_minutes_follow_the_agenda(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        assert list(screen.list_row_controls("Parks"))[:3] == ["Decision", "Add action", "Defer"]
        before = screen.taps
        await screen.add_decision("Parks", "That the gate be painted.")
        assert screen.taps - before == 3
        await screen.add_deferral("Budget", until="2027-05-07")
        await screen.add_decision("Parks", "That a swing be bought.", amount="100")
        await screen.tap_row("Roads", "Add action")
        await screen.submit(words="Report the pothole", owner=identify(CAT))
        await screen.tap_row("Declarations", "None declared")
        assert screen.read_row("Parks")[1:] == [
            "Carried and final: That the gate be painted.",
            "To be confirmed: That a swing be bought. · £100",  # The council has no signatory.
        ]
        assert screen.read_row("Budget")[1:] == ["Deferred until 7 May 2027"]
        assert screen.read_row("Roads")[1:] == ["Action: Report the pothole"]
        assert "Defer" not in screen.list_row_controls("Parks")

        await close(screen, untouched="Not reached")
        record, states = await read_record(council), await read_states(council)
        assert [states[title] for title in AGENDA] == ["deferred", "done", "done", "accepted"]
        assert list_headings(record) == list(AGENDA)
        assert OUT_OF_ORDER not in record.part_one
        assert "eport the pothole" in record.find("Roads")
        assert "Not reached" in record.find("Lighting")
        assert [[title for title in AGENDA if title in agenda] for agenda in record.agendas] == [
            ["Lighting"],
            ["Budget"],
        ]


async def test_the_order_of_entry_is_minuted_only_if_she_says_so(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.add_decision("Parks", "That the gate be painted.")
        await screen.add_decision("Budget", "That the precept be unchanged.")
        await close(screen, untouched="Dealt with", order="entered")
        record = await read_record(council)
        assert list_headings(record) == ["Parks", "Budget", "Roads", "Lighting"]


async def test_a_declaration_that_is_only_in_the_notes_is_not_denied(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        items, note = await council.read(lambda tx: tx.items(council.meeting)), "The Chair declared a new post."
        item = next(item.id for item in items if item.kind == "declarations")
        await council.run(save_notes, SaveNotes, ANN, item=item, shown="", typed=note)
        await screen.submit()
        assert "no declarations" not in screen.text
        await screen.submit(untouched="Dealt with")
        assert (await read_record(council)).find("Declarations") == note


async def test_formal_and_referred_business_is_never_presumed(tmp_path):
    async with open_write_up(tmp_path, AGENDA, earlier_minutes="sent") as (council, screen):
        await start(screen)
        await screen.tap_row("Roads", "Decision")
        await screen.press("console.rows")  # Looking at an item is not entering anything.
        await screen.submit()
        formal, _, untouched = screen.text.partition("Nothing entered:")
        assert ["Declarations" in formal, "Minutes of" in formal, "Roads" in formal] == [False, True, False]
        assert "The minutes will say that no declarations were recorded" in screen.text
        assert ["Declarations" in untouched, "Minutes of" in untouched, "Roads" in untouched] == [False, False, True]
        assert "initial_option" not in screen.field("untouched")["element"]
        assert screen.field("order") is None
        await screen.submit(untouched="Dealt with")
        states, record = await read_states(council), await read_record(council)
        assert {name for name, state in states.items() if state != "done"} == {"declarations", "minutes"}
        assert list_headings(record) == list(AGENDA)
        assert not any(title in agenda for title in AGENDA for agenda in record.agendas)
        assert "NOTED" not in record.part_one


async def test_the_answer_does_not_cover_an_item_that_was_added_after_the_question(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.submit()
        await council.run(add_missing_item, AddMissingItem, ANN, after=await council.find_item("Roads"), title="Drains")
        assert "The meeting was not closed" in await screen.submit(untouched="Dealt with")
        assert "Drains" in screen.text
        assert (await read_states(council))["Budget"] == "accepted"
        assert "Meeting closed." in await screen.submit(untouched="Dealt with")


async def test_an_interest_in_a_sub_item_leaves_the_rest_of_the_item_alone(tmp_path):
    async with open_write_up(tmp_path, (*AGENDA, "Staffing"), part_two={"Staffing": "Personal"}) as (council, screen):
        await start(screen)
        for heading, title in (("Roads", "Mill Lane"), ("Roads", "Top Field"), ("Staffing", "Overtime")):
            await screen.tap_row(heading, "Add sub-item")
            await screen.submit(title=title)
        await screen.fill_in("console.add-item", title="Drains", after="Roads")
        assert list_rows(screen)[2:] == [
            *("3. Budget", "4. Roads", "4.1 Mill Lane", "4.2 Top Field", "9. Drains", "5. Parks", "6. Lighting"),
            *("7. Staffing", "7.1 Overtime", "8. Any other business"),
        ]
        await screen.tap_row("Mill Lane", "Record interest")
        await screen.submit(member=CAT, kind="Personal", nature="Lives next door", ruling="Left the room")
        await screen.tap_row("Mill Lane", "Decision")
        await screen.press("summons.all")
        await screen.submit(next="agreed", text="That the verge be cut.")
        await screen.add_decision("Top Field", "That the stile be replaced.")
        drains = await council.find_item("Drains")
        await screen.fill_in("console.notes", **{f"note.{drains}": "They have been cleared."})
        assert screen.read_row("Drains")[1:] == ["Notes: They have been cleared."]
        await close(screen, untouched="Not reached")

        def count_votes(tx):
            motions = (tx.decision(tabled.decision) for tabled in tx.tabled_at(council.meeting))
            return {motion.text: motion.outcome.votes_for for motion in motions}

        assert await council.read(count_votes) == {"That the verge be cut.": 6, "That the stile be replaced.": 7}
        states, record = await read_states(council), await read_record(council)
        assert (states["Drains"], states["Roads"], states["Parks"]) == ("done", "done", "accepted")
        assert "Overtime" not in record.part_one


async def test_a_sub_item_on_her_numbered_agenda_has_only_a_number_that_she_types(tmp_path):
    agenda = ("3. Finance", "a) Payments", "b) Precept", "4. Planning", "4.1 Mill Lane")
    async with open_write_up(tmp_path, agenda) as (_, screen):
        await start(screen)
        for heading, title in (("Finance", "Audit"), ("Planning", "4.7 Old Barn"), ("Planning", "Payments")):
            await screen.tap_row(heading, "Add sub-item")
            await screen.submit(title=title)
        assert list_rows(screen)[2:-1] == [
            *("3. Finance", "3(a) Payments", "3(b) Precept", "Audit"),
            *("4. Planning", "4.1 Mill Lane", "4.7 Old Barn", "Payments (part of item 4)"),
        ]


async def test_a_count_must_be_finished_before_the_agenda_returns(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (_, screen):
        await start(screen)
        await screen.tap_row("Roads", "Decision")
        await screen.submit(next="hands", text="That the road be closed.")
        await screen.open()
        assert screen.submit_label == "Record votes"
        await screen.record_count(**{"for": 3, "against": 4})
        assert screen.submit_label == "Done"
        await screen.submit()
        assert screen.read_row("Roads")[1:] == ["Not carried: That the road be closed. · 3 for, 4 against"]


async def test_a_member_cannot_use_the_rows(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        store, act, item = council.workspace.demo.bot.store, council.make_act(CAT), await council.find_item("Roads")
        refusals = [
            await store.run(open_item, OpenItem(act=act, item=item)),
            await store.run(add_missing_item, AddMissingItem(act=act, after=item, title="Drains")),
        ]
        assert [refusal.finding.code for refusal in refusals] == ["not-running-it"] * 2


async def test_every_one_of_100_items_can_be_reached(tmp_path):
    titles = [f"Topic {number:03}" for number in range(3, 103)]
    async with open_write_up(tmp_path, titles[:-1]) as (council, screen):
        await start(screen)
        await screen.fill_in("console.add-item", title=titles[-1])
        await screen.press("console.add-item")
        assert "up to 100 items" in await screen.try_submit(title="One too many")
        await screen.slack.close(screen.user)
        pages = [list_rows(screen)]
        for _ in range(3):
            await screen.press("console.later")
            pages.append(list_rows(screen))
        assert [len(page) for page in pages] == [28, 28, 28, 19]
        listed = [
            *(f"{int(title[6:])}. {title}" for title in titles[:-1]),
            "103. Topic 102",
            "102. Any other business",
        ]
        assert [row for page in pages for row in page][2:] == listed
        await screen.add_decision("Topic 099", "That it be adopted.")
        assert screen.read_row("Topic 099")[1:] == ["Carried and final: That it be adopted."]
        await screen.press("console.earlier")
        await screen.tap_row("Topic 061", "Add action")
        await screen.submit(words="Write back", owner=identify(CAT))
        assert list_rows(screen) == pages[2]
        await screen.submit()
        assert "the 99 items with nothing entered" in screen.text
        await screen.submit(untouched="Dealt with")
        assert [name for name, state in (await read_states(council)).items() if state != "done"] == ["declarations"]


async def test_the_notes_have_a_button_beside_attendance(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (_, screen):
        await start(screen)
        controls = next(block for block in screen.view["blocks"] if block["type"] == "actions")["elements"]
        assert [row["text"]["text"] for row in controls if row["type"] == "button"] == ["Attendance", "Edit notes"]


async def test_a_departure_is_not_placed_before_an_item_with_nothing_entered(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.add_decision("Budget", "That the budget be noted.")
        await screen.mark_left(CAT)
        await screen.add_decision("Parks", "That the gate be painted.")
        await close(screen, untouched="Dealt with")
        record = await read_record(council)
        budget, parks = (next(row for row in record.minutes if row.endswith(name)) for name in ("Budget", "Parks"))
        assert f"left between item {budget.partition('.')[0]} and item {parks.partition('.')[0]})" in record.part_one
