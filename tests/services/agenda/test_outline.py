"""The check shows a pasted agenda's outline, which can be changed there. Every part has its item's safeguards."""

from dataclasses import replace

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations
from sqlalchemy import text

from bot.rules.facts.record import Ruling
from bot.services.agenda.pasting import LastAgendaQuery, find_last_agenda
from bot.services.matters.headings import list_headings
from bot.services.matters.notices import split_notice
from bot.services.meetings.agenda_check import ROW_PREFIX, UNCHECKED, LineAnswers
from bot.services.meetings.agenda_editing import AddItems, add_items
from bot.services.meetings.agenda_questions import KEEP
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.views.meetings.agenda_editing import add_last_agenda
from storage.facts import ItemKind
from storage.facts.proposals import PUBLIC
from storage.migrations.versions import r0154_notice_dividers as notice_dividers
from tests.services.agenda.helpers.agenda_check import Check, list_codes, show
from tests.services.agenda.helpers.pasted import DECLARATIONS, EN
from tests.services.agenda.helpers.sub_items import (
    find,
    list_confidential,
    list_rulings,
    mark,
    read_headings,
    read_items,
)
from tests.storage.released.moor import rule_out
from tests.support.services.meeting_world import LEAD, add, called, look, put
from tests.support.services.meetings.proxy_world import instruct, start
from tests.support.services.world import PEOPLE, SECRETARY

OPENING = ("1. Apologies", "2. Declarations of interest")


async def paste(world, meeting, *lines, **changes):
    response = await (await show(world, meeting, *OPENING, *lines)).answer(**changes)
    assert response.meeting == meeting


async def list_proxy_votes(world, meeting, title):
    motion = await put(world, meeting, item=await find(world, meeting, title))
    return [proxy.instruction for proxy in await world.look(lambda tx: tx.proxies(motion.decision))]


async def test_a_ruling_a_proxy_vote_and_confidentiality_reach_every_line_under_an_item(world):
    parts = ["1st Cwmbach Guides", "Lunch club", "AB/2031/0007 Barn", "Any other business", "1. Shed", "2. Porch"]
    meeting = await called(world, matters="\n".join([*OPENING, "3. Grants", *parts, "4. Roof", "5. AOB"]))
    grants = await find(world, meeting, "Grants")
    await rule_out(world, "gp", grants)
    await instruct(world, meeting, {grants: "against"})
    await mark(world, meeting, "Grants")
    assert await read_headings(world, meeting) == dict.fromkeys(parts[:3], "Grants") | dict.fromkeys(
        parts[3:], parts[2]
    )
    assert await list_confidential(world, meeting) == ["Grants", *parts]
    assert [await list_rulings(world, meeting, part) for part in parts] == [[Ruling.WITHDRAW]] * len(parts)
    public = str(await look(world, meeting))
    assert not any(word in public for word in ("Guides", "Lunch", "Barn", "Shed", "Porch"))
    await start(world, meeting, 9)
    assert await list_proxy_votes(world, meeting, "AB/2031/0007 Barn") == ["against"]


async def test_a_proxy_vote_reaches_neither_the_item_after_a_mistyped_number_nor_a_line_that_was_made_an_item(world):
    meeting = await called(world, matters="")
    await paste(world, meeting, "30. Roof", "Minibus bid", "4. Hall", items=["Minibus bid"])
    await instruct(world, meeting, {await find(world, meeting, "Roof"): "against"})
    assert await read_headings(world, meeting) == {}
    await start(world, meeting, 9)
    assert await list_proxy_votes(world, meeting, "Minibus bid") == [None]


async def test_the_outline_is_shown_and_a_matched_standing_item_has_no_menu(world):
    check = await show(world, await called(world, matters=""), *OPENING, "3. Roof", "Tiles", "a) Lead", "AOB")
    assert check.outline == [*OPENING, "3. Roof", "- Tiles", "- a) Lead", "AOB"]
    assert check.presets == {}


@pytest.mark.parametrize("line", ["Staffing", "- Staffing", "12 Staffing", "3.1 Staffing"])
async def test_a_line_that_is_made_an_item_takes_the_next_lines_and_stays_one_when_pasted_again(world, line):
    meeting = await called(world, matters="")
    lines, title = ("3. Roof", line, "Appeal", "4. Hall"), line.removeprefix("- ")
    await paste(world, meeting, *lines, items=[title])
    await mark(world, meeting, title)
    for _ in range(2):
        assert (await read_items(world, meeting))[title].label is None
        assert await read_headings(world, meeting) == {"Appeal": title}
        assert await list_confidential(world, meeting) == [title, "Appeal"]
        await paste(world, meeting, *lines)


async def test_a_line_that_is_made_a_part_brings_its_own_parts_and_stays_one_when_pasted_again(world):
    meeting = await called(world, matters="")
    lines = ("3. Planning", "17. Barn", "17.1 Access", "4. Hall")
    await paste(world, meeting, *lines, parts=["17. Barn"])
    for _ in range(2):
        assert await read_headings(world, meeting) == {"17. Barn": "Planning", "17.1 Access": "17. Barn"}
        await paste(world, meeting, *lines)


@pytest.mark.parametrize(
    ("text", "change", "headings"),
    [
        (
            "3.1 Pond|3.2 Fish|3.2.1 Carp|3.3 Gate",
            {"nested": ["3.2 Fish"]},
            {"Pond": "Park", "3.2 Fish": "Pond", "3.2.1 Carp": "3.2 Fish", "Gate": "Park"},
        ),
        (
            "Pond|Fish|Weed|Gate",
            {"nested": ["Fish", "Weed"]},
            {"Pond": "Park", "Fish": "Pond", "Weed": "Pond", "Gate": "Park"},
        ),
        ("a) Pond|i) Fish|Gate", {"parts": ["Gate"]}, {"Pond": "Park", "Fish": "Pond", "Gate": "Park"}),
        ("Pond|17. Fish", {"nested": ["17. Fish"]}, {"Pond": "Park", "17. Fish": "Pond"}),
        ("a) Pond|17. Gate", {"parts": ["17. Gate"]}, {"Pond": "Park", "17. Gate": "Park"}),
        ("a) Pond|Fish|Gate", {"parts": ["Gate"]}, {"Pond": "Park", "Fish": "Pond", "Gate": "Park"}),
        (
            "3.1 Pond|Gate|Hinge|3.2 Path",
            {"parts": ["Gate"]},
            {"Pond": "Park", "Gate": "Park", "Hinge": "Gate", "Path": "Park"},
        ),
    ],
)
async def test_a_line_can_be_put_at_any_depth_and_is_not_doubled_when_pasted_again(world, text, change, headings):
    meeting = await called(world, matters="")
    lines = ("3. Park", *text.split("|"), "4. Hall")
    await paste(world, meeting, *lines, **change)
    assert await read_headings(world, meeting) == headings
    before = await world.look(lambda tx: tx.items(meeting))
    await paste(world, meeting, *lines)
    assert [item.id for item in await world.look(lambda tx: tx.items(meeting))] == [item.id for item in before]


@pytest.mark.parametrize(
    ("text", "outline"),
    [
        (
            "ROOF|HALL – Vote needed|Keys|Paint|STAFF (Closed)|Pay|CLOSE",
            "ROOF|HALL – Vote needed|- Keys|- Paint|STAFF (Closed)|- Pay|CLOSE",
        ),
        ("CCTV|Roof|AOB", "CCTV|Roof|AOB"),
        ("Roof|CCTV|Hall|VAT|Park|AOB", "Roof|CCTV|Hall|VAT|Park|AOB"),
        ("CCTV|VAT|Roof|Hall|Park|Pond|Gate|Path|Keys|AOB", "CCTV|VAT|Roof|Hall|Park|Pond|Gate|Path|Keys|AOB"),
        ("3 Park|3.1 Pond|3.1. Survey|3.2 Gate|4 Hall", "3 Park|- 3.1 Pond|- - 3.1. Survey|- 3.2 Gate|4 Hall"),
        ("3 Park|3.1 Pond|3.1 Gate|4 Hall", "3 Park|- 3.1 Pond|- 3.1 Gate|4 Hall"),
    ],
)
async def test_capitals_can_mark_the_items_and_a_number_in_another_shape_is_a_reference(world, text, outline):
    check = await show(world, await called(world, matters=""), *text.split("|"))
    assert check.outline == outline.split("|")


@pytest.mark.parametrize(
    "outline",
    [
        "Roof|- To agree a quote.|Hall|- To hear from the|- caretaker.|Staff|- To set pay.|- It rose in May.|Close",
        "Roof|To agree a quote.|Hall|To set fees.|Park",
        "Roof|Hall.|Park|Pond|Gate.|Path|Keys|Staff.|Bins",
        "To agree a quote.|Roof|To set fees.|Hall|To set pay.|Staff|To buy a gate.",
    ],
)
async def test_titles_are_the_items_only_if_sentences_describe_most_of_them(world, outline):
    check = await show(world, await called(world, matters=""), *outline.replace("- ", "").split("|"))
    assert check.outline == outline.split("|")


async def test_a_bullet_that_stands_for_a_lost_number_does_not_take_the_next_items(world):
    lines = ("* Roof", "* Staff", "2.1 Pay", "* Hall", "    * Door", "* Park")
    check = await show(world, await called(world, matters=""), *lines)
    assert check.outline == ["Roof", "2. Staff", "- 2.1 Pay", "Hall", "- Door", "Park"]


async def test_a_line_whose_number_was_once_text_is_still_withheld_from_the_notice(world):
    meeting = await called(world, matters="Pay")
    pay = replace((await read_items(world, meeting))["Pay"], title="2 - Pay")
    assert split_notice("1 Roof\n2 - Pay\n3 Hall", [pay], {pay.id})[0] == "1 Roof\n3 Hall"


async def test_a_lettered_line_with_no_item_above_can_be_made_a_part(world):
    meeting = await called(world, matters="")
    await (await show(world, meeting, "a) Roof", "b) Tiles", "c) Hall")).answer(parts=["b) Tiles"])
    assert await read_headings(world, meeting) == {"b) Tiles": "Roof"}


async def test_a_heading_in_capitals_takes_its_lines_to_part_two(world):
    meeting = await called(world, matters="")
    check = await show(world, meeting, "ROOF", "CLOSED SESSION", "Pay", "Appeal", "HALL")
    await check.answer(confidential=["CLOSED SESSION"])
    assert await list_confidential(world, meeting) == ["CLOSED SESSION", "Pay", "Appeal"]


@pytest.mark.parametrize("lines", [("Staff", "Pay", "Hall"), ("Staff", "Hall", "Pay"), ("Hall", "Pay")])
async def test_pasting_again_without_its_bullet_does_not_separate_a_part(world, lines):
    meeting = await called(world, matters="Staff\n- Pay\nHall")
    await (await show(world, meeting, *lines)).answer()
    assert await read_headings(world, meeting) == {"Pay": "Staff"}


async def test_a_part_is_not_taken_by_a_separate_item_that_is_pasted_above_it(world):
    meeting = await called(world, matters="3. Grants\nCafe\n4. Hall")
    await add(world, meeting, title="Minibus")
    cafe = await find(world, meeting, "Cafe")
    await paste(world, meeting, "3. Grants", "Minibus", "Cafe", "4. Hall")
    assert await find(world, meeting, "Cafe") == cafe
    assert await read_headings(world, meeting) == {"Cafe": "Grants"}


async def test_a_stored_part_that_is_made_an_item_keeps_its_bar_and_stays_confidential(world):
    lines = ("3. Staff", "Pay", "Nights", "4. Hall")
    meeting = await called(world, matters="3. Staff\nPay\n4. Hall")
    await rule_out(world, "gp", await find(world, meeting, "Staff"))
    await mark(world, meeting, "Staff")
    await paste(world, meeting, *lines, items=["Pay"])
    assert await read_headings(world, meeting) == {"Nights": "Pay"}
    assert sorted(await list_confidential(world, meeting)) == ["Nights", "Pay", "Staff"]
    assert await list_rulings(world, meeting, "Pay") == [Ruling.WITHDRAW]


async def test_someone_who_may_not_read_a_part_cannot_separate_it(world):
    meeting = await called(world, matters="3. Staff\nPay")
    await rule_out(world, "development-manager", await find(world, meeting, "Staff"))
    await mark(world, meeting, "Staff")
    check = await show(world, meeting, "3. Staff", "a) Pay", by=PEOPLE["development-manager"])
    rows = [label for label in check.rows if label != DECLARATIONS][:2]
    answers = dict(zip(rows, ("3. Staff", "3(a) Pay"), strict=True))
    assert list_codes(await check.answer(answers, items=["3(a) Pay"])) == ["line-withheld"]


async def test_a_line_between_numbered_parts_is_never_left_a_part_in_silence(world):
    meeting = await called(world, matters="")
    check = await show(world, meeting, *OPENING, "3. Roof", "a) Tiles", "Minibus", "b) Lead")
    assert list_codes(await check.answer(items=["Minibus"])) == ["line-between-parts"]


@pytest.mark.parametrize("is_reworded", [False, True])
async def test_unrecognised_declarations_are_asked_about_and_not_doubled(world, is_reworded):
    meeting = await called(world, matters="\n".join(OPENING) if is_reworded else "")
    line = "2. Stakes that members have in these items"
    check = await show(world, meeting, OPENING[0], line, "3. Roof")
    (row,) = (label for label in check.rows if DECLARATIONS in label)
    assert check.presets[row] == ""
    assert list_codes(await check.answer({row: ""})) == [UNCHECKED]
    await check.answer({row: line})
    items = await world.look(lambda tx: tx.items(meeting))
    assert [item.label for item in items if item.kind is ItemKind.DECLARATIONS] == ["2."]
    assert "" not in (await show(world, meeting, "4. Hall", "5. Park")).presets.values()


@pytest.mark.parametrize("titles", ["Hall", "Hall\nPark", "Hall\n- Door", "3. Hall\n4. Park"])
async def test_nothing_is_added_until_she_says_what_is_confidential(world, titles):
    meeting = await called(world, matters="")
    check = await show(world, meeting, titles)
    rows = {row["block_id"].removeprefix(ROW_PREFIX): KEEP for row in check.rows.values()}
    for keys in (), ("gone",), (PUBLIC, "gone"):
        answers = LineAnswers(version=check.version, chosen=rows, part_two=keys)
        response = await world.do(add_items, AddItems, SECRETARY, meeting=meeting, titles=titles, line_answers=answers)
        assert list_codes(response) == [UNCHECKED]
    assert "Hall" not in await read_items(world, meeting)
    await check.answer()
    assert "Hall" in await read_items(world, meeting)


async def test_a_marker_with_no_space_after_it_continues_its_series(world):
    check = await show(world, await called(world, matters=""), "3.0 PARK", "(a) POND", "(b)GATE", "4: HALL")
    assert check.outline == ["3.0 PARK", "- (a) POND", "- (b) GATE", "4: HALL"]


@pytest.mark.parametrize(
    ("text", "outline"),
    [
        ("3. Park|3.1 Pond|3.2Gate|3.3Staff|4. Hall", "3. Park|- 3.1 Pond|- 3.2 Gate|- 3.3 Staff|4. Hall"),
        (
            "3. Park|3.A. Pond|3.A.1. Fish|3.B. Staff|4. Hall",
            "3. Park|- 3.A. Pond|- - 3.A.1. Fish|- 3.B. Staff|4. Hall",
        ),
        (
            "I. Park|I.A. Pond|I.A.1. Fish|I.B. Staff|II. Hall",
            "I. Park|- I.A. Pond|- - I.A.1. Fish|- I.B. Staff|II. Hall",
        ),
    ],
)
async def test_a_part_whose_number_includes_its_headings_goes_to_part_two_alone(world, text, outline):
    meeting = await called(world, matters="")
    check = await show(world, meeting, *text.split("|"))
    assert check.outline == outline.split("|")
    await check.answer(confidential=[line for line in check.lines if "Staff" in line])
    assert await list_confidential(world, meeting) == ["Staff"]


@pytest.mark.parametrize(
    ("text", "outline"),
    [
        ("* Roof|* Staff|1. Pay|2. Leave|* Hall", "Roof|Staff|- 1. Pay|- 2. Leave|Hall"),
        ("* Exits|* Phones|1. Roof|2. Hall|3. Park|* Pond", "Exits|Phones|1. Roof|2. Hall|3. Park|- Pond"),
        ("* Exits|1. Roof|2. Park|* Pond|* Gate", "Exits|1. Roof|2. Park|- Pond|- Gate"),
        ("* Exits|* Phones|* Films|1. Roof|2. Park", "Exits|Phones|Films|1. Roof|2. Park"),
        ("* 1. Roof|* Tiles|* 2. Hall", "1. Roof|- Tiles|2. Hall"),
        ("* Roof|* Hall|3. Staff|4. Park|* Pond", "Roof|Hall|3. Staff|4. Park|- Pond"),
    ],
)
async def test_a_numbered_list_is_inside_an_item_only_if_the_agenda_is_bulleted(world, text, outline):
    check = await show(world, await called(world, matters=""), *text.split("|"))
    assert check.outline == outline.split("|")


async def test_a_long_note_is_kept_whole_and_is_withheld_with_its_item(world):
    note = "Members should read the appeal papers. " * 14 + "Bring them."
    meeting = await called(world, matters=f"3. Staff\n{note}\n4. Hall")
    assert " ".join(await read_headings(world, meeting)) == note
    await mark(world, meeting, "Staff")
    assert (await look(world, meeting)).sitting.matters == "3. Personal (Part II)\n4. Hall"


async def test_a_figure_that_an_earlier_release_took_as_a_number_stays_one(world):
    meeting = await called(world, matters="AB/2031/0007 Barn")
    barn = (await read_items(world, meeting))["Barn"]
    lines = ("3. Planning", "AB/2031/0007 Barn", "4. Hall")
    assert split_notice("\n".join(lines), [barn], {barn.id})[0] == "3. Planning\n4. Hall"
    await paste(world, meeting, *lines)
    again = (await read_items(world, meeting))["Barn"]
    assert (again.id, again.label, again.heading) == (barn.id, "AB/2031/0007", None)


@pytest.mark.parametrize(
    "outline",
    [
        "3. Staff|>(1) Rota|>(2) Appeal|>>To hear it|4. Hall",
        "3. Staff|>(1) Rota|>>a) Days|>>b) Nights|>(2) Appeal|>>a) Letter|>>>i) Copy|>>b) Reply|4. Hall",
        "1. Staff|>(1) Rota|>(2) Appeal|>>To hear it",
        "3. Hall|4. Staff|>Under the Act|>(2) The public may be asked to leave|5. Roof",
        "3. Staff|>- Rota|>>    - Days|>>>To agree them|>- Appeal|>>* Letter|4. Hall",
        "3. Staff|>3.1 Appeal|>>3.45 pm at the surgery|>3.2 Rota|4. Hall",
        "3. Staff|>a) Rota|>c) Appeal|>>14 March 2031|>>>40 Church Row|>d) Leave|4. Hall",
        "3. Planning|>AB/2031/0007 Barn|>>To object|>AB/2031/0019 Shed|4. Hall",
        "3. Staff|>Papers follow|>a) Rota|4. Next meeting|>5 May 2031",
        "• Rota|>To agree it|• Appeal|>To hear it|>    • Letter|>>From the caretaker|• Hall",
        "\uf0b7\tStaff|>o\tAppeal|>>\uf0a7\tLetter|\uf0b7\tHall",
        "Staff|>  Appeal|>>    Letter|>  Rota|Hall",
    ],
)
async def test_a_line_ends_a_part_only_by_continuing_its_series(world, outline):
    """Each `>` is a level of depth. The depths are shown and stored, and come back with the last agenda."""
    rows = outline.split("|")
    depths = [row.count(">") for row in rows]

    async def read_depths(meeting):
        items = await world.look(lambda tx: tx.items(meeting))
        headings = {item.id: item.heading for item in items}
        return [len(list_headings(item.id, headings)) for item in items if item.kind is ItemKind.MATTER]

    meeting = await called(world, matters="")
    for _ in range(2):
        check = await show(world, meeting, *(row.lstrip(">") for row in rows))
        assert [line.count("- ") for line in check.outline] == depths
        await check.answer()
        assert await read_depths(meeting) == depths
    following = await called(world, date="2027-01-14", matters="")
    last = await world.ask(find_last_agenda, LastAgendaQuery, SECRETARY, meeting=following)
    await (await show(world, following, add_last_agenda("", last, EN))).answer()
    assert await read_depths(following) == depths


async def test_a_ruling_and_confidentiality_reach_the_line_under_an_inner_number(world):
    meeting = await called(world, matters="3. Grants\n(1) Guides\nTents\n(2) Choir\nA piano\n4. Hall")
    await rule_out(world, "gp", await find(world, meeting, "(2) Choir"))
    await mark(world, meeting, "(2) Choir")
    assert await list_confidential(world, meeting) == ["(2) Choir", "A piano"]
    assert [await list_rulings(world, meeting, title) for title in ("Tents", "A piano")] == [[], [Ruling.WITHDRAW]]
    assert "piano" not in str(await look(world, meeting))


async def test_a_long_line_whose_number_restarts_in_part_two_is_withheld_from_the_notice(world):
    pasted = f"1. Roof\n2. Hall\nIn private\n1. {'x ' * 247}appeal and its outcome"
    form = {"body": world.body, "kind": "additional", "date": "2026-12-03", "time": "14:00", "matters": pasted}
    check = await Check(world, LEAD, call_meeting, CallMeeting, **form).show()
    meeting = (await check.answer(confidential=["In private"])).meeting
    assert (await look(world, meeting)).sitting.matters == "1. Roof\n2. Hall\nPersonal (Part II)\nPersonal (Part II)"


@pytest.mark.parametrize(
    ("notice", "public"),
    [
        ("3. Hall\nPART II - CONFIDENTIAL\n4. Pay", "3. Hall"),
        ("3. Hall\nRhan II\nConfidential\n4. Pay", "3. Hall\nConfidential"),
        ("3. Hall\nPart II of the plan\n4. Pay", "3. Hall\nPart II of the plan"),
    ],
)
async def test_an_upgrade_keeps_the_divider_of_part_two_out_of_an_earlier_notice(world, notice, public):
    """The divider had no item. A line with the same words that is an item stays."""
    meeting = await called(world, matters="3. Hall\nConfidential\n4. Pay")
    await mark(world, meeting, "Pay")
    with world.store._engine.database.begin() as connection:
        update = text("UPDATE sittings SET matters = :notice WHERE team = :team AND meeting = :meeting")
        connection.execute(update, {"notice": notice, "team": "T1", "meeting": meeting})
        with Operations.context(MigrationContext.configure(connection)):
            notice_dividers.upgrade()
    assert (await look(world, meeting)).sitting.matters == f"{public}\n4. Personal (Part II)"


async def test_a_later_item_with_the_same_title_brings_no_confidential_line_into_the_notice(world):
    meeting = await called(world, matters="3. Lease\n4. Hall")
    lease = await find(world, meeting, "Lease")
    (item,) = (item for item in await world.look(lambda tx: tx.items(meeting)) if item.id == lease)
    assert split_notice("3. Lease\n4. Hall", [item, replace(item, id="later")], {lease}) == ("4. Hall", "3. Lease")
