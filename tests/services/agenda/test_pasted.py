"""A pasted agenda keeps its numbers, its order and every line."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.items import not_in_notice
from bot.services.agenda.pasting import LastAgendaQuery, find_last_agenda
from bot.services.matters.headings import label_in_order
from bot.services.meetings.agenda_editing import EditHeading, EditItem, edit_heading, edit_item
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import SettleItem, settle_item
from bot.services.participants.meeting_roles import load_meeting
from bot.text import plainly
from bot.views.meetings.agenda_editing import add_last_agenda
from bot.views.papers.agenda import agenda
from bot.views.papers.minutes import minutes
from storage.facts import ItemKind, ItemState
from tests.services.agenda.helpers.leftovers import extraordinary, refused_once
from tests.services.agenda.helpers.pasted import (
    DECLARATIONS,
    EN,
    OTHER,
    WELCOME,
    add_in_write_up,
    finish,
    ids,
    paste,
    titles,
    write_up,
)
from tests.services.agenda.helpers.sub_items import read_headings
from tests.support.services.conflicts.item_conflicts import declare, rule
from tests.support.services.meeting_world import HELD, LEAD, add, attended, call, called, gathered, look, matters
from tests.support.services.world import PEOPLE, SECRETARY, Query, refused
from tests.support.views.papers.reading import lines

PASTED = [
    "1. Election of a treasurer",
    "2. Apologies for absence",
    "3. To receive declarations of interest",
    "4. Grounds",
    "a. Warden’s report",
    "b. Mowing",
    "5. Hall",
    "a. Warden’s report",
    "5.2 Roof",
    "6. AOB",
    "7. Date of next meeting",
]
TEXT = "\n".join(PASTED)


@pytest.mark.parametrize(
    ("typed", "cited"),
    [
        ((None, "", "", None), "1 2 3 4"),
        ((None, None, "3.", "3.1", "", None), "1 2 3 3.1 4 5"),
        ((None, None, "1.", "", "2.", None), "A B 1 3 2 4"),
        ((None, "41/2122", "", "42/2122"), "1 41/2122 2 42/2122"),
        (("4.", "a)", "i)", "ii)", "b)"), "4 4(a) 4(a)(i) 4(a)(ii) 4(b)"),
        (("4.", "h.", "i."), "4 4(h) 4(i)"),
        ((None, "a.", "", "a."), "1 a 2 2(a)"),
        ((None, "I.", "A.", "II.", "", "III.", "A.", None), "0A I I(A) II IV III III(A) V"),
        (("0A.", "I.", "1.", "2.", "II.", "1.", "a)", "", "III."), "0A I I(1) I(2) II II(1) II(1)(a) IV III"),
        ((None, "A.", "B.", "", "C.", None), "0A A B D C E"),
        (("A.", "1.", "B.", "1.", None), "A A(1) B B(1) C"),
        (("A.", "B.", "1.", "2."), "A B 1 2"),
        ((None, "1.", "A.", "B.", "2."), "0A 1 1(A) 1(B) 2"),
        (("I.", "H.", "I.", "II."), "I I(H) I(I) II"),
        (("4.", "a)", "", "", "b)", "", "d)"), "4 4(a) 4(aA) 4(aB) 4(b) 4(c) 4(d)"),
        (("3.", "3.1", "", "3.2"), "3 3.1 3.1A 3.2"),
        ((None, "•", "•", "", "•", None), "1 1.1 1.2 2 2.1 3"),
    ],
)
def test_items_without_a_number_are_numbered_around_those_with_one(typed, cited):
    assert [label.cited for label in label_in_order(typed)] == cited.split()


@pytest.mark.parametrize(
    ("typed", "cited"),
    [
        ((None, None, "1.", "", "2.", None), "A B 1 1A 2 3"),
        ((None, "41/2122", "", "42/2122"), "1 41/2122 41/2122A 42/2122"),
        ((None, "I.", "A.", "II.", "", "III.", "A.", None), "0A I I(A) II IIA III III(A) IV"),
        ((None, "A.", "B.", "", "C.", None), "0A A B BA C D"),
    ],
)
def test_items_from_an_earlier_release_keep_their_letters(typed, cited):
    assert [label.cited for label in label_in_order(typed, frozenset(range(len(typed))))] == cited.split()


@pytest.mark.parametrize("route", ["call", "add items", "past"])
async def test_every_line_is_kept_once_with_its_number_and_in_its_order(world, route):
    if route == "past":
        world.now = HELD + timedelta(days=2)
    meeting = await called(
        world, matters="" if route == "add items" else TEXT, notice_date="2026-11-20", notice_time="09:00"
    )
    if route == "add items":
        await paste(world, meeting, TEXT)
    assert await titles(world, meeting) == PASTED
    business = await matters(world, meeting)
    assert len({item.matter for item in business}) == len(business) == 8


async def test_standing_items_that_no_line_names_keep_their_usual_places(world):
    meeting = await called(world, matters="1. Apologies\n1.1 Cover\n2. Hall")
    assert await titles(world, meeting) == ["1. Apologies", "1.1 Cover", DECLARATIONS, "2. Hall", OTHER]


async def test_a_second_paste_goes_where_its_numbers_belong(world):
    meeting = await called(world, matters=TEXT)
    await paste(world, meeting, "8. Thanks\n4.3 Hedges\nParking\n2. Apologies for absence")
    assert await titles(world, meeting) == [*PASTED[:6], "4.3 Hedges", "Parking", *PASTED[6:], "8. Thanks"]


async def test_a_sub_item_added_at_the_meeting_has_interests_of_its_own(world):
    meeting = await gathered(world, matters="Planning\nHall")
    added = await add(world, meeting, "lead", "3.1 Mill Lane")
    await declare(world, added.item)
    expected = [f"1. {WELCOME}", f"2. {DECLARATIONS}", "3. Planning", "3.1 Mill Lane", "4. Hall", f"5. {OTHER}"]
    assert await titles(world, meeting) == expected
    brief = await look(world, meeting, SECRETARY)
    assert [entry.item.title for entry in brief.items if entry.declared] == ["Mill Lane"]


async def test_the_minutes_use_the_numbers_and_a_heading_is_neither_noted_nor_carried_over(world):
    meeting = await gathered(world, matters=TEXT)
    await declare(world, (await ids(world, meeting))["5(a)"])
    await finish(world, meeting, "1", "2", "3", "4", "4(a)", "4(b)", "5(a)", "6", "7")
    text = list(lines(minutes(await look(world, meeting, SECRETARY), EN)))
    assert [line.lstrip("# ") for line in text if line.startswith("##")] == PASTED
    assert text[text.index("## 4. Grounds") :][1:3] == ["### a. Warden’s report", "NOTED."]
    assert text[text.index("## 5. Hall") + 1] == "### a. Warden’s report"
    assert any("in item 5(a)" in line for line in text)

    following = await world.ask(lambda tx, _: tx.meetings(world.body, after=HELD)[0].id, Query, SECRETARY)
    await paste(world, following, "1. Minutes of the last meeting\n2. Matters arising")
    brief = await look(world, following, SECRETARY)
    assert [item.title for item in await matters(world, following)] == ["Roof"]
    assert [entry.item.label for entry in brief.items if entry.item.kind is ItemKind.MINUTES] == ["1."]
    assert (await titles(world, following))[2:5] == [
        "1. Minutes of the last meeting (3 December 2026)",
        "2. Matters arising",
        "Roof",
    ]
    await paste(world, following, "6. Roof")
    assert [(item.label, item.title) for item in await matters(world, following)] == [("6.", "Roof")]


async def test_minutes_that_come_later_take_the_place_that_a_line_gave_them(world):
    first = await called(world)
    second = await called(world, date="2027-01-14", matters="1. Hall\n2. Minutes\n3. Matters arising")
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=first)
    await attended(world, first)
    await finish(world, first, "3", "4")
    await paste(world, second, "4. Roof")
    brief = await look(world, second, SECRETARY)
    assert [entry.item.label for entry in brief.items if entry.item.kind is ItemKind.MINUTES] == ["2."]


async def test_an_agenda_takes_100_items_and_titles_of_500_characters(world):
    meeting = await called(world, matters="\n".join(f"Plot {number}" for number in range(99)))
    error = (await paste(world, meeting, f"9.1 {'X' * 501}")).errors["titles"]
    assert plainly(EN.field_error(error, None)).startswith(f"Shorten “9.1 {'X' * 36} …” by 1 character")
    error = (await paste(world, meeting, "Roof\nHall")).errors["titles"]
    assert plainly(EN.field_error(error, None)) == "Remove 1 line. An agenda can have up to 100 items."
    await paste(world, meeting, f"Apologies\n{'x' * 500}")
    assert len(await matters(world, meeting)) == 100
    assert (await call(world, matters="Roof\n" * 101)).errors["matters"].facts["over"] == 1


async def test_a_number_can_be_changed_or_removed(world):
    meeting = await called(world)
    item = (await ids(world, meeting))["3"]
    assert "label" in (await world.do(edit_item, EditItem, SECRETARY, item=item, label="Third")).errors
    for label, shown in (("7.1", "7.1"), ("", "3.")):
        await world.do(edit_item, EditItem, SECRETARY, item=item, label=label)
        assert (await titles(world, meeting))[2] == f"{shown} Winter pressures"


async def test_a_confidential_line_keeps_its_place_and_its_title_leaves_the_notice_and_the_next_agenda(world):
    meeting = await called(world, matters=TEXT)
    item = (await ids(world, meeting))["4(b)"]
    before = list(await ids(world, meeting))
    await world.do(keep_confidential, KeepConfidential, SECRETARY, item=item, reason="Tenders")
    assert list(await ids(world, meeting)) == before
    notice = [line.replace("Mowing", "Tenders (Part II)") for line in PASTED]
    assert (await look(world, meeting)).sitting.matters.splitlines() == notice
    public = [line for line in PASTED if line != "b. Mowing"]

    following = await called(world, date="2027-01-14", matters="")
    last = await world.ask(find_last_agenda, LastAgendaQuery, SECRETARY, meeting=following)
    assert add_last_agenda("5. Hall\nParking", last, EN).splitlines() == [*public, "Parking"]
    assert await world.ask(find_last_agenda, LastAgendaQuery, "U0STRANGER", meeting=following) == ()


async def test_a_name_and_opening_words_head_the_agenda_and_minutes(world):
    meeting = await called(world)
    heading = {"meeting": meeting, "name": "Annual meeting", "opening_words": "You are summoned to attend."}
    refused(await world.do(edit_heading, EditHeading, PEOPLE["gp"], **heading), "not-editing-agenda")
    assert "name" in (await world.do(edit_heading, EditHeading, SECRETARY, meeting=meeting, name="x" * 101)).errors
    await world.do(edit_heading, EditHeading, SECRETARY, **heading)
    for build in (agenda, minutes):
        paper = build(await look(world, meeting, SECRETARY), EN)
        assert plainly(paper.subtitle).startswith("Annual meeting, ")
        assert "You are summoned to attend." in lines(paper)
    await world.do(edit_heading, EditHeading, SECRETARY, meeting=meeting)
    assert plainly(agenda(await look(world, meeting, SECRETARY), EN).subtitle).startswith("Additional meeting, ")


async def test_a_meeting_that_is_limited_to_its_notice_can_decide_each_numbered_line(world):
    await refused_once(world)
    meeting = await extraordinary(world, "1. Apologies\n2. Approve the minutes\n2.1 Roof")
    house = await world.ask(lambda tx, _: load_meeting(tx, meeting, lock=False), Query, SECRETARY)
    business = await matters(world, meeting)

    async def check(item):
        return await world.look(lambda tx: not_in_notice(tx, house, item))

    assert [(item.title, await check(item)) for item in business] == [("Approve the minutes", None), ("Roof", None)]
    assert await check(replace(business[1], title="2.1 Roof")) is None  # As an earlier release stored it.
    assert (await check(replace(business[1], title="Hall"))).code == "not-in-the-notice"


async def test_a_sub_item_keeps_its_place_and_its_words_whatever_it_starts_with(world):
    meeting = await write_up(world, "8. Planning\n9. Finance\na) Payments")
    for title in ("09/222 Barn", "09/333 Porch", "1.5 Acre Field", "9. Mill Lane", "8.7 Forge"):
        await add_in_write_up(world, meeting, "8", title, is_sub_item=True)
    await add_in_write_up(world, meeting, "9", "c) Audit", is_sub_item=True)
    assert (await titles(world, meeting))[2:-1] == [
        *("8. Planning", "09/222 Barn", "09/333 Porch", "1.5 Acre Field", "9. Mill Lane", "8.7 Forge"),
        *("9. Finance", "a) Payments", "c) Audit"),
    ]


async def test_roman_numerals_and_capitals_keep_their_series(world):
    typed = ["I. Consent", "A. Previous minutes", "B. Accounts", "II. Reports", "A. Finance"]
    rest = ["- Contracts", "Governance", "C. Staff", "III. New business", "    A. Training"]
    meeting = await write_up(world, "\n".join(["Welcome and call to order", *typed, *rest]))
    await add_in_write_up(world, meeting, "III", "Parking", is_sub_item=True)
    await add_in_write_up(world, meeting, "III", "Lease")
    opening = ["Welcome and call to order", DECLARATIONS]
    issued = [*typed, "Contracts", "Governance", "C. Staff", "III. New business", "A. Training"]
    assert await titles(world, meeting) == [*opening, *issued, "Parking", "Lease", OTHER]

    following = await called(world, date="2027-01-14", matters="")
    last = await world.ask(find_last_agenda, LastAgendaQuery, SECRETARY, meeting=following)
    await paste(world, following, add_last_agenda("", last, EN))
    assert await titles(world, following) == [*opening, *issued, OTHER]


@pytest.mark.parametrize(
    "text",
    [
        "Hall\n- Roof\n- Door\nAOB\n• Website\nClose",
        "Hall\n    Roof\n\tDoor\nAOB\n    Website\n Close",
        "• Hall\no\tRoof\no\tDoor\n• AOB\n    - Website\n• Close",
    ],
)
async def test_bulleted_and_indented_lines_are_sub_items(world, text):
    meeting = await gathered(world, matters=text)
    assert (await titles(world, meeting))[2:] == [
        "3. Hall",
        "3.1 Roof",
        "3.2 Door",
        "4. AOB",
        "4.1 Website",
        "5. Close",
    ]
    await finish(world, meeting, "2", "3", "3.1", "3.2", "4", "4.1", "5")
    text = list(lines(minutes(await look(world, meeting, SECRETARY), EN)))
    assert text[text.index("## 4. AOB") + 1] == "### 4.1 Website"


async def test_bulleted_and_indented_lines_in_a_numbered_agenda_are_sub_items_with_no_number(world):
    meeting = await gathered(world, matters="3. Hall\n- Roof\n   Door\n4. AOB\n* Website\n5. Close")
    assert (await titles(world, meeting))[2:] == ["3. Hall", "Roof", "Door", "4. AOB", "Website", "5. Close"]
    assert await read_headings(world, meeting) == {"Roof": "Hall", "Door": "Roof", "Website": "AOB"}


@pytest.mark.parametrize("text", ["- Hall\n- Roof\n- Door", "Hall\n    Roof\n    Door"])
async def test_a_list_that_is_bulleted_or_indented_throughout_has_no_sub_items(world, text):
    assert (await titles(world, await called(world, matters=text)))[2:5] == ["3. Hall", "4. Roof", "5. Door"]


@pytest.mark.parametrize("moved", ["4", "4.1"])
async def test_a_bullet_and_its_heading_keep_their_places_after_a_move_to_part_two(world, moved):
    meeting = await called(world, matters="Hall\nStaff\n- Pay")
    item = (await ids(world, meeting))[moved]
    await world.do(keep_confidential, KeepConfidential, SECRETARY, item=item, reason="Personal")
    assert (await titles(world, meeting))[3:] == ["4. Staff", "4.1 Pay", f"5. {OTHER}"]


@pytest.mark.parametrize(("outcome", "kept"), [(ItemState.DONE, 0), (ItemState.DEFERRED, 1)])
async def test_a_recurring_title_keeps_a_ruling_only_if_the_business_is_unfinished(world, outcome, kept):
    meeting = await gathered(world, matters="Planning applications")
    item = (await ids(world, meeting))["3"]
    await rule(world, await declare(world, item), Ruling.WITHDRAW)
    await world.do(settle_item, SettleItem, LEAD, item=item, outcome=outcome)
    await finish(world, meeting)
    following = await world.ask(lambda tx, _: tx.meetings(world.body, after=HELD)[0].id, Query, SECRETARY)
    await paste(world, following, "Planning applications")
    (again,) = await matters(world, following)
    assert len(await world.look(lambda tx: tx.item_conflicts(following, again.id))) == kept
    assert not await world.parcels("matter-question")


async def test_nothing_is_put_before_the_elections_that_open_a_pasted_agenda(world):
    await world.adopt(meetings=())
    meeting = await called(world)
    await paste(world, meeting, "1. Election of Chairman\n2. Election of Vice-Chairman\n3. Roads")
    listed = await titles(world, meeting)
    assert listed[:3] == ["1. Election of Chairman", "2. Election of Vice-Chairman", WELCOME]
