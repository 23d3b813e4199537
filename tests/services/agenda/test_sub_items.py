"""A sub-item keeps its heading, and takes its confidentiality, notice and deferral."""

from dataclasses import fields
from datetime import timedelta
from random import Random

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.pasting import LastAgendaQuery, find_last_agenda
from bot.services.agenda.summons import AnswerSummons, answer_summons
from bot.services.console.commands import OpenItem, undo_deferral
from bot.services.matters.headings import label_items
from bot.services.meetings.agenda_editing import MoveItem, RemoveItem, move_item, remove_item
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import SettleItem, settle_item
from bot.services.restore.protections import Protections, keep_protections
from bot.views.meetings.agenda_editing import add_last_agenda
from bot.views.papers.agenda import agenda
from bot.views.papers.minutes import minutes
from storage.facts import ItemState
from storage.facts.record_corrections import ItemChange
from tests.services.agenda.helpers.pasted import EN, OTHER, add_in_write_up, finish, paste, titles, write_up
from tests.services.agenda.helpers.sub_items import (
    BULLETED,
    LETTERED,
    NUMBERED,
    STYLES,
    act_on,
    find,
    find_next,
    list_confidential,
    list_deferred,
    list_rulings,
    mark,
    read_headings,
    read_items,
    renumber,
)
from tests.storage.released.moor import rule_out
from tests.support.services.corrections.correcting import correct
from tests.support.services.meeting_world import (
    HELD,
    LEAD,
    SEVEN,
    add,
    agree,
    attended,
    called,
    close,
    gathered,
    look,
    put,
)
from tests.support.services.meetings.proxy_world import lodge
from tests.support.services.running.own_terms import where
from tests.support.services.world import PEOPLE, SECRETARY, refused, terms_data
from tests.support.views.papers.reading import lines

DEEP = "3. Staff\n3.1 Pay\na) Nurses\n- Nights\n3.2 Grievance\n4. Hall"
HEADINGS = {"Pay": "Staff", "Grievance": "Staff", "Roof": "Hall"}


async def defer(world, meeting, title, **facts):
    await act_on(world, meeting, title, settle_item, SettleItem, outcome=ItemState.DEFERRED, **facts)


async def send(world, meeting):
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)


async def carry(world, meeting, title):
    motion = (await put(world, meeting, item=await find(world, meeting, title), title=f"{title} motion")).decision
    await world.votes(motion, dict.fromkeys(("lead", *SEVEN)))
    await close(world, motion)
    return motion


@pytest.mark.parametrize("text", STYLES)
@pytest.mark.parametrize("route", ["notice", "paste", "late", "last agenda"])
async def test_every_route_stores_the_headings(world, route, text):
    meeting = await called(world, matters=text if route in ("notice", "last agenda") else "Budget")
    if route == "late":
        await send(world, meeting)
    if route == "last agenda":
        await move(world, meeting, "Grievance", 1)
        meeting = await called(world, date="2027-01-14", matters="")
        text = add_last_agenda("", await world.ask(find_last_agenda, LastAgendaQuery, SECRETARY, meeting=meeting), EN)
    if route != "notice":
        world.now += timedelta(minutes=1)
        await paste(world, meeting, text)
    assert await read_headings(world, meeting) == HEADINGS
    await send(world, meeting)
    assert await read_headings(world, meeting) == HEADINGS
    assert "part of" not in " ".join(await titles(world, meeting))


async def move(world, meeting, title, places):
    await world.do(move_item, MoveItem, SECRETARY, item=await find(world, meeting, title), by=places)


@pytest.mark.parametrize("text", STYLES)
async def test_parts_go_to_part_two_and_back_with_their_heading(world, text):
    meeting = await called(world, matters=text)
    await mark(world, meeting, "Staff")
    assert list(await read_items(world, meeting)) == ["Staff", "Pay", "Grievance", "Hall", "Roof"]
    assert "Grievance" not in repr(await look(world, meeting))
    assert "Grievance" not in " ".join(lines(agenda(await look(world, meeting), EN)))
    refused(await mark(world, meeting, "Pay", ""), "heading-confidential")
    await mark(world, meeting, "Staff", "")
    assert await list_confidential(world, meeting) == []
    assert "Staff Pay Grievance" in " ".join(await read_items(world, meeting))
    assert "part of" not in " ".join(await titles(world, meeting))


@pytest.mark.parametrize("order", [("Pay", "Staff"), ("Staff", "Pay")])
async def test_a_parts_own_confidentiality_survives_the_headings_at_any_depth(world, order):
    meeting = await called(world, matters=DEEP)
    for title in order:
        await mark(world, meeting, title)
    assert await list_confidential(world, meeting) == ["Staff", "Pay", "Nurses", "Nights", "Grievance"]
    await mark(world, meeting, "Staff", "")
    assert await list_confidential(world, meeting) == ["Pay", "Nurses", "Nights"]


@pytest.mark.parametrize("is_late", [False, True])
async def test_a_part_that_joins_a_confidential_heading_is_confidential_at_once(world, is_late):
    meeting = await called(world, matters="Staff\nHall")
    await mark(world, meeting, "Staff")
    assert (await titles(world, meeting))[2] == "3. Staff"
    if is_late:
        await send(world, meeting)
    world.now += timedelta(minutes=1)
    await paste(world, meeting, "3.2 Grievance")
    await add(world, meeting, title="3.1 Pay")
    await renumber(world, meeting, "Hall", "3.3")
    assert set(await list_confidential(world, meeting)) == {"Staff", "Pay", "Grievance", "Hall"}
    await send(world, meeting)
    assert (await titles(world, meeting))[2:6] == ["3. Staff", "3.1 Pay", "3.2 Grievance", "3.3 Hall"]


async def test_a_late_part_keeps_the_number_of_the_heading_that_it_named(world):
    meeting = await called(world, matters="Staff\nHall")
    await send(world, meeting)
    await paste(world, meeting, "3.1 Pay")
    await send(world, meeting)
    assert (await titles(world, meeting))[2:5] == ["3. Staff", "3.1 Pay", "4. Hall"]


async def test_a_part_added_in_a_write_up_follows_its_heading_out_of_part_two(world):
    meeting = await write_up(world, BULLETED)
    await mark(world, meeting, "Staff")
    await add_in_write_up(world, meeting, "3", "Leave", is_sub_item=True)
    await add_in_write_up(world, meeting, "4", "3.4 Cover")
    assert await list_confidential(world, meeting) == ["Staff", "Pay", "Grievance", "Leave", "Cover"]
    await mark(world, meeting, "Staff", "")
    assert await list_confidential(world, meeting) == []


async def test_a_heading_made_confidential_afterwards_hides_its_parts_decisions_and_later_copies(world):
    meeting = await gathered(world, matters=NUMBERED)
    motion = await carry(world, meeting, "Grievance")
    await finish(world, meeting)
    await mark(world, meeting, "Staff")
    assert await world.look(lambda tx: tx.decision(motion).confidential) == "Personal"
    assert "Grievance" not in " ".join(lines(minutes(await look(world, meeting), EN)))
    assert await list_confidential(world, await find_next(world)) == ["Pay"]


async def test_a_motion_under_a_heading_is_confidential_while_any_part_that_it_covers_is(world):
    meeting = await gathered(world, matters=NUMBERED)
    motion = await carry(world, meeting, "Staff")
    steps = [("Pay", "Personal", "Personal"), ("Staff", "Legal", "Legal"), ("Staff", "", "Personal"), ("Pay", "", None)]
    for title, reason, expected in steps:
        await mark(world, meeting, title, reason)
        assert await world.look(lambda tx: tx.decision(motion).confidential) == expected


async def test_someone_who_is_ruled_out_of_a_part_cannot_open_it_through_its_heading(world):
    meeting = await called(world, matters=NUMBERED)
    await add(world, meeting, "gp", "5. Leases")
    await paste(world, meeting, "5.1 Surgery")
    await mark(world, meeting, "Leases")
    await rule_out(world, "gp", await find(world, meeting, "Surgery"))
    refused(await mark(world, meeting, "Leases", "", by=PEOPLE["gp"]), "item-hidden")


async def test_a_restore_keeps_which_parts_have_their_own_confidentiality(world):
    meeting = await called(world, matters=NUMBERED)
    rows = [
        {"id": await find(world, meeting, title), "confidential": "Personal", "inherits_confidentiality": inherits}
        for title, inherits in (("Pay", True), ("Staff", None), ("Grievance", None))
    ]
    nothing = {field.name: {} for field in fields(Protections) if field.name != "act"}
    await world.do(keep_protections, Protections, SECRETARY, request="", **nothing | {"confidential_items": rows})
    await mark(world, meeting, "Staff", "")
    assert await list_confidential(world, meeting) == ["Grievance"]


@pytest.mark.parametrize("safeguard", ["ruling", "proxy", "confidential"])
@pytest.mark.parametrize("number", ["7.", "4.2", ""])
async def test_renumbering_never_takes_a_part_from_a_heading_with_a_safeguard(world, safeguard, number):
    meeting = await called(world, matters=NUMBERED)
    heading = await find(world, meeting, "Staff")
    if safeguard == "ruling":
        await rule_out(world, "gp", heading)
    elif safeguard == "proxy":
        await lodge(world, meeting, {heading: "against"})
    else:
        await mark(world, meeting, "Staff")
    await renumber(world, meeting, "Grievance", number)
    assert await read_headings(world, meeting) == HEADINGS
    assert any(title.endswith("Grievance (part of item 3)") for title in await titles(world, meeting))
    await mark(world, meeting, "Hall")
    assert (await renumber(world, meeting, "Pay", "4.3")).errors["label"].code == "heading-fixed"


async def test_a_new_number_is_obeyed_if_nothing_is_lost(world):
    meeting = await called(world, matters=NUMBERED)
    for title, number in (("Pay", "7."), ("Grievance", "4.2"), ("Hall", "9.")):
        await renumber(world, meeting, title, number)
    assert await read_headings(world, meeting) == {"Grievance": "Hall", "Roof": "Hall"}
    assert {"7. Pay", "9.1 Roof", "9.2 Grievance"} <= set(await titles(world, meeting))


@pytest.mark.parametrize(
    ("text", "title", "places", "expected"),
    [
        (BULLETED, "Staff", 1, "3. Hall, 3.1 Roof, 4. Staff, 4.1 Pay, 4.2 Grievance"),
        (BULLETED, "Hall", -1, "3. Hall, 3.1 Roof, 4. Staff, 4.1 Pay, 4.2 Grievance"),
        (BULLETED, "Pay", 1, "3. Staff, 3.1 Grievance, 3.2 Pay, 4. Hall, 4.1 Roof"),
        (BULLETED, "Grievance", 1, "3. Staff, 3.1 Pay, 4. Hall, 4.1 Roof, 3.2 Grievance"),
        (LETTERED, "Grievance", 1, "3. Staff, a) Pay, 4. Hall, a) Roof, 3(b) Grievance"),
        (
            "3. Staff\n3.1 Pay\n3.2 Grievance|Hall\n- Roof",
            "Grievance",
            1,
            "3. Staff, 3.1 Pay, Hall, Roof, 3.2 Grievance",
        ),
        (LETTERED, "Roof", -1, "3. Staff, a) Pay, b) Grievance, 4(a) Roof, 4. Hall"),
    ],
)
async def test_after_a_move_each_number_still_shows_its_heading(world, text, title, places, expected):
    first, *later = text.split("|")
    meeting = await called(world, matters=first)
    for addition in later:
        await paste(world, meeting, addition)
    await move(world, meeting, title, places)
    assert ", ".join((await titles(world, meeting))[2:-1]) == expected
    assert await read_headings(world, meeting) == HEADINGS


@pytest.mark.parametrize(
    ("text", "last"), [(LETTERED, ["Confidential item A: Roof", OTHER]), (BULLETED, ["4. Roof", f"5. {OTHER}"])]
)
async def test_the_parts_of_a_removed_heading_stay_confidential_and_join_no_other(world, text, last):
    meeting = await called(world, matters=text)
    await mark(world, meeting, "Hall")
    await act_on(world, meeting, "Hall", remove_item, RemoveItem)
    assert (await titles(world, meeting))[-2:] == last
    assert await list_confidential(world, meeting) == ["Roof"]
    await mark(world, meeting, "Roof", "")
    assert await list_confidential(world, meeting) == []
    assert await read_headings(world, meeting) == HEADINGS


async def test_a_deferred_heading_takes_its_undecided_parts_to_the_next_agenda(world):
    meeting = await gathered(world, matters=DEEP)
    await carry(world, meeting, "Grievance")
    await mark(world, meeting, "Staff")
    await defer(world, meeting, "Staff")
    assert await list_deferred(world, meeting) == ["Staff", "Pay", "Nurses", "Nights"]
    await finish(world, meeting, "4")
    following = await find_next(world)
    assert (await titles(world, following))[-4:] == ["5. Staff", "5.1 Pay", "5.1.1 Nurses", "5.1.1.1 Nights"]
    assert len(await list_confidential(world, following)) == 4
    await mark(world, following, "Staff", "")
    assert await list_confidential(world, following) == []


async def test_undoing_a_deferral_brings_back_only_the_parts_that_it_deferred(world):
    meeting = await gathered(world, matters=NUMBERED)
    await defer(world, meeting, "Pay")
    await defer(world, meeting, "Staff", until="2028-06-01")
    assert list(await read_items(world, await find_next(world))) == ["Pay"]
    await act_on(world, meeting, "Staff", undo_deferral, OpenItem)
    assert await list_deferred(world, meeting) == ["Pay"]


async def test_a_correction_defers_a_headings_parts(world):
    meeting = await gathered(world, matters=NUMBERED)
    await finish(world, meeting, "3", "3.1")
    heading = await find(world, meeting, "Staff")
    for state, deferred in ((ItemState.DEFERRED, ["Staff", "Grievance"]), (ItemState.DONE, [])):
        await correct(world, meeting, ItemChange(item=heading, state=state))
        assert await list_deferred(world, meeting) == deferred


async def test_a_part_that_is_deferred_alone_keeps_its_safeguards_under_a_new_heading(world):
    meeting = await gathered(world, matters=NUMBERED)
    await rule_out(world, "gp", await find(world, meeting, "Staff"))
    await mark(world, meeting, "Staff")
    await defer(world, meeting, "Pay")
    await finish(world, meeting, "3", "3.2", "4", "4.1")
    following = await find_next(world)
    assert await read_headings(world, following) == {"Pay": "Staff"}
    await paste(world, following, "8. Finance")
    await renumber(world, following, "Pay", "8.1")
    assert await read_headings(world, following) == {"Pay": "Finance"}
    for reason in ("Tenders", ""):
        await mark(world, following, "Finance", reason)
    assert await list_confidential(world, following) == ["Pay"]
    assert await list_rulings(world, following, "Pay") == [Ruling.WITHDRAW]


async def add_parts_late(world, *, is_limited):
    kinds = {name: {**kind, "names_matters": is_limited} for name, kind in terms_data()["meetings"]["kinds"].items()}
    await where(world, ordinary={"notice": {"clause": "7", "days": 5}}, meetings={"kinds": kinds})
    meeting = await called(world, matters=f"{NUMBERED}\n6. AOB")
    world.now = HELD - timedelta(days=1)
    await paste(world, meeting, "3.3 Leave\n5. Parking\n5.1 Permits\n6.1 Flag")
    await send(world, meeting)
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)
    return meeting


@pytest.mark.parametrize(("is_limited", "code"), [(True, "not-in-the-notice"), (False, "matter-notice-short")])
async def test_the_recorder_says_whether_a_headings_notice_covered_a_later_part(world, is_limited, code):
    meeting = await add_parts_late(world, is_limited=is_limited)

    async def find_refusal(title):
        answer = await put(world, meeting, item=await find(world, meeting, title))
        return (answer.finding if is_limited else answer.errors["class"]).code

    await carry(world, meeting, "Pay")
    for title in ("Permits", "Flag"):
        refused(await act_on(world, meeting, title, answer_summons, AnswerSummons, was_listed=True), "step-changed")
        assert await find_refusal(title) == code
    unnamed = {entry.item.title for entry in (await look(world, meeting)).items if entry.unnamed}
    assert unnamed == ({"Parking", "Permits", "Flag"} if is_limited else set())
    assert await find_refusal("Leave") == "part-notice-unknown"
    await act_on(world, meeting, "Leave", answer_summons, AnswerSummons, was_listed=False)
    assert await find_refusal("Leave") == code
    await act_on(world, meeting, "Leave", answer_summons, AnswerSummons, was_listed=True)
    await carry(world, meeting, "Leave")


@pytest.mark.parametrize("seed", [*range(10), 23])
async def test_no_series_of_edits_exposes_a_part_or_shows_it_under_another_heading(world, seed):
    choose = Random(seed).choice
    meeting = await called(world, matters=choose([*STYLES, DEEP]) + "\nParking")
    await mark(world, meeting, "Staff")
    private = set(await list_confidential(world, meeting))
    for step in range(20):
        title = choose(list(await read_items(world, meeting)))
        number = choose(["", "3.", "4.", "7.", "3.1", "4.2", "7.1", "3.1.1", "b)"])
        match choose(["move", "move", "renumber", "renumber", "add", "mark", "remove"]):
            case "move":
                await move(world, meeting, title, choose([-3, -1, 1, 3]))
            case "renumber":
                await renumber(world, meeting, title, number)
            case "add":
                await add(world, meeting, title=f"{number} Plot{step}")
            case "mark" if title not in private:
                await mark(world, meeting, title, choose(["", "Tenders"]))
            case "remove" if title != "Pay":
                await act_on(world, meeting, title, remove_item, RemoveItem)
        items = {item.id: item for item in (await read_items(world, meeting)).values()}
        labels = await world.look(lambda tx: label_items(tx.items(meeting)))
        for item in items.values():
            heading = items.get(item.heading)
            assert item.confidential or not (item.title in private or (heading and heading.confidential))
            assert item.heading or not labels[item.id].heading, ", ".join(await titles(world, meeting))
