"""The check that ends a pasted agenda: what it presets, and what each answer does."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.meetings.agenda_check import UNCHECKED, LineAnswers
from bot.services.meetings.agenda_editing import AddItems, add_items
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import SettleItem, settle_item
from bot.views.components.blocks import get_options
from storage.facts import ItemKind, ItemState
from tests.services.agenda.helpers.agenda_check import FINAL, KEPT, Check, list_codes, show
from tests.services.agenda.helpers.leftovers import extraordinary, refused_once
from tests.services.agenda.helpers.next_agenda import get_first_meeting, list_items
from tests.services.agenda.helpers.pasted import DECLARATIONS, WELCOME, finish, ids, paste, titles
from tests.services.meetings.helpers.meeting_others import COUNCIL
from tests.support.services.conflicts.item_conflicts import declare, rule
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, LEAD, add, agree, attended, called, look, matters
from tests.support.services.meetings.following import carried
from tests.support.services.meetings.proxy_world import DENTIST, add_under, instruct
from tests.support.services.world import PEOPLE, SECRETARY

STAFFING = "Staffing (confidential: Personal)"


async def test_nothing_is_stored_until_the_check_is_answered(world):
    meeting = await called(world)
    before = await titles(world, meeting)
    form = {"meeting": meeting, "titles": "\n".join(FINAL), "minutes_date": "2026-10-01"}
    assert list_codes(await world.do(add_items, AddItems, SECRETARY, line_answers=LineAnswers(), **form)) == [UNCHECKED]
    assert await titles(world, meeting) == before


@pytest.mark.parametrize("is_asked", [True, False])
async def test_an_item_that_a_member_added_is_placed_with_its_papers(world, is_asked):
    meeting = await called(world, matters="")
    added = await add(world, meeting, title="Physio", papers="https://files.example/plan")
    if is_asked:
        await (await show(world, meeting, *FINAL)).answer()
    else:
        await paste(world, meeting, "\n".join(FINAL))
    assert await titles(world, meeting) == FINAL
    physio = (await matters(world, meeting))[1]
    assert (physio.id, physio.papers, physio.renamed_at) == (added.item, "https://files.example/plan", None)


async def test_any_line_can_be_a_standing_item_and_none_is_added(world):
    meeting = await called(world, matters="")
    lines = ["1. To receive Declarations of Interest from Members on any item to be discussed", "2. Roof"]
    check = await show(world, meeting, *lines)
    assert check.presets == {DECLARATIONS: ""}
    await check.answer({DECLARATIONS: get_options(check.rows[DECLARATIONS]["element"])[1]["text"]["text"]})
    assert await titles(world, meeting) == lines
    await (await show(world, meeting, "3. Hall", "4. AOB")).answer()
    assert await titles(world, meeting) == [*lines, "3. Hall", "4. AOB"]
    assert [item.title for item in await matters(world, meeting)] == ["Roof", "Hall"]


async def test_a_line_that_looks_like_an_existing_item_can_be_separate_business(world):
    meeting = await called(world, matters="Physio")
    check = await show(world, meeting, "Declarations of interest", "Physio")
    await check.answer({"Physio": KEPT})
    assert len({item.matter for item in await matters(world, meeting)}) == 2


async def test_new_wording_renames_an_item_and_it_keeps_its_ruling(world):
    meeting = await called(world)
    item = (await ids(world, meeting))["4"]
    await rule(world, await declare(world, item), Ruling.WITHDRAW)
    await (await show(world, meeting, *FINAL[:2], "3. Vaccination")).answer({"Flu clinics": "3. Vaccination"})
    assert await titles(world, meeting) == [*FINAL[:2], "3. Vaccination", "Winter pressures"]
    entry = next(entry for entry in (await look(world, meeting, SECRETARY)).items if entry.item.id == item)
    assert entry.recused
    assert entry.item.renamed_at is not None


async def test_a_new_title_on_an_agreed_agenda_waits_for_agreement(world):
    meeting = await called(world)
    for setter in ("lead", "development-manager"):
        await agree(world, meeting, setter)
    response = await (await show(world, meeting, "3. WINTER PRESSURES.", "4. To consider flu clinics")).answer()
    assert response.has_waiting_title
    assert [item.proposed_title for item in await matters(world, meeting)] == [None, "To consider flu clinics"]
    assert (await titles(world, meeting))[0] == WELCOME


async def test_business_that_is_left_out_stays_and_gives_up_its_number(world):
    meeting = await called(world, matters="\n".join([*FINAL[:3], "3.1 Rota", *FINAL[3:]]))
    await (await show(world, meeting, *FINAL[:2], "3. Physio", "4. AOB")).answer()
    assert await titles(world, meeting) == [*FINAL[:2], "3. Physio", "Flu clinics", "Rota", "4. AOB"]


async def test_a_sub_item_is_preset_only_under_its_own_heading(world):
    meeting = await called(world, matters="3. Grounds\na. Report\n4. Hall\na. Report")
    before = await ids(world, meeting)
    await (await show(world, meeting, "3. Hall", "a. Report", "4. Grounds", "a. Report")).answer()
    await (await show(world, meeting, "5. Cemetery", "a. Report")).answer()
    after = await ids(world, meeting)
    assert (after["3(a)"], after["4(a)"]) == (before["4(a)"], before["3(a)"])
    assert after["5(a)"] not in before.values()


async def test_a_confidential_item_with_no_match_comes_first_and_needs_an_answer(world):
    meeting = await called(world)
    await add(world, meeting, title="Staffing", confidential="Personal")
    check = await show(world, meeting, "3. Grievance", "3.1 Settlement", "4. Flu clinics")
    assert next(iter(check.presets.items())) == (STAFFING, "")
    assert list_codes(await check.answer()) == [UNCHECKED]
    await check.answer({STAFFING: "3. Grievance"})
    assert (await titles(world, meeting))[-3:] == ["3. Grievance", "3.1 Settlement", "4. Flu clinics"]
    public = str(await look(world, meeting))
    assert "Grievance" not in public
    assert "Settlement" not in public


async def test_someone_who_must_withdraw_can_place_an_item_but_not_read_or_rename_it(world):
    meeting = await called(world, matters="")
    item = (await add(world, meeting, title="Grievance", words="Bullying", confidential="Personal")).item
    await rule(world, await declare(world, item, "development-manager"), Ruling.WITHDRAW)
    manager = PEOPLE["development-manager"]
    assert next(iter((await show(world, meeting, "Grievance", by=manager)).presets.values())) == ""
    check = await show(world, meeting, "9. Staffing", by=manager)
    assert "Grievance" not in str(check.rows)
    assert "Bullying" not in str(check.rows)
    await check.answer({next(iter(check.rows)): "9. Staffing"})
    assert (await titles(world, meeting))[2:] == ["9. Grievance", "Any other business"]


async def test_two_items_cannot_share_a_line(world):
    check = await show(world, await called(world), *FINAL)
    assert list_codes(await check.answer({"Winter pressures": "3. Flu clinics"})) == ["line-chosen-twice"] * 2


@pytest.mark.parametrize("change", ["item", "line"])
async def test_the_check_is_shown_again_after_a_change(world, change):
    meeting = await called(world)
    check = await show(world, meeting, *FINAL)
    if change == "item":
        await add(world, meeting, title="Physiotherapy")
    else:
        check.form["titles"] += "\n6. Winter"
    assert list_codes(await check.answer()) == [UNCHECKED]


@pytest.mark.parametrize(
    ("line", "is_clear"),
    [
        ("Confirmation of minutes of 2025 AGM", False),
        ("September minutes", False),
        ("Minutes of the last meeting", True),
    ],
)
async def test_an_approval_of_minutes_always_shows_their_date(world, line, is_clear):
    meeting = await called(world, matters="")
    check = await show(world, meeting, *FINAL[:2], f"3. {line}", minutes_date="2026-10-01")
    rows = [label for label in check.rows if label.startswith("Minutes of the meeting on 1 October 2026")]
    assert [check.presets[row] for row in rows] == ([] if is_clear else [""])
    await check.answer(dict.fromkeys(rows, f"3. {line}"))
    assert await titles(world, meeting) == [*FINAL[:2], f"3. {line} (1 October 2026)"]


@pytest.mark.parametrize(("line", "is_whole"), [("Approval of prior minutes", True), ("Hall (10 minutes)", False)])
async def test_an_unnumbered_agenda_with_the_minutes_replaces_the_formalities(world, line, is_whole):
    meeting = await called(world, matters="")
    check = await show(world, meeting, line, "Roof", minutes_date="2026-10-01")
    unanswered = [row for row, preset in check.presets.items() if not preset]
    await check.answer({row: line if row.startswith("Minutes") else KEPT for row in unanswered})
    left = {item.standing for item in await world.look(lambda tx: tx.items(meeting)) if item.state == "accepted"}
    assert ("welcome" in left, "other-business" in left) == (not is_whole, not is_whole)


async def test_minutes_that_no_line_mentions_are_kept_without_a_question(world):
    meeting = await called(world, matters="")
    check = await show(world, meeting, *FINAL[:2], "3. Roof (10 minutes)", minutes_date="2026-10-01")
    assert [preset for row, preset in check.presets.items() if row.startswith("Minutes")] == [KEPT]


async def test_later_minutes_take_the_line_that_was_pasted_for_them(world):
    meeting = await called(world, matters="")
    check = await show(world, meeting, "3. Follow-up", "4. Previous record", "5. Minutes", "6. Matters arising")
    await check.answer()
    await world.do(add_items, AddItems, SECRETARY, meeting=meeting, titles="", minutes_date="2026-10-01")
    items = await world.look(lambda tx: tx.items(meeting))
    assert [item.label for item in items if item.kind is ItemKind.MINUTES] == ["5."]


async def test_deferred_confidential_business_is_renamed_by_a_notice_and_withheld_from_it(world):
    first = await called(world, date="2026-12-11", matters="Staffing")
    world.now = HELD + timedelta(days=8)
    await world.do(begin, Begin, LEAD, meeting=first)
    await attended(world, first)
    item = (await matters(world, first))[0].id
    await world.do(keep_confidential, KeepConfidential, SECRETARY, item=item, reason="Personal")
    await world.do(settle_item, SettleItem, LEAD, item=item, outcome=ItemState.DEFERRED)
    await finish(world, first)
    form = {"body": world.body, "kind": "additional", "date": "2026-12-22", "time": "10:00"}
    check = await Check(world, LEAD, call_meeting, CallMeeting, matters="4. Roof\n5. Grievance", **form).show()
    meeting = (await check.answer({STAFFING: "5. Grievance"})).meeting
    assert (await titles(world, meeting))[-1] == "5. Grievance"
    assert (await look(world, meeting)).sitting.matters == "4. Roof\n5. Personal (Part II)"


async def test_business_in_the_notice_of_a_limited_meeting_cannot_be_reworded(world):
    await refused_once(world)
    check = await show(world, await extraordinary(world, "Roof"), "1. New hall", "2. AOB", by=COUNCIL)
    assert list_codes(await check.answer({"Roof": "1. New hall"})) == ["item-in-notice"]


async def test_a_table_places_its_standing_items_and_keeps_its_cells_apart(world):
    rows = [f"1.\t{WELCOME}\tChair\tVerbal", f"2.\t{DECLARATIONS}\tAll", "3.\tWinter plan\tLead\tPaper A", "4.\tAOB\t"]
    assert await titles(world, await called(world, matters="\n".join(rows))) == [
        f"1. {WELCOME} · Chair · Verbal",
        f"2. {DECLARATIONS} · All",
        "3. Winter plan · Lead · Paper A",
        "4. AOB",
    ]


async def test_a_line_places_a_ratification(world):
    await carried(world)
    meeting = await get_first_meeting(world)
    (item,) = await list_items(world, meeting)
    await (await show(world, meeting, f"3. {item.title} review", f"4. To ratify: {item.title}")).answer()
    assert (await ids(world, meeting))["4"] == item.id
    assert [business.label for business in await matters(world, meeting)] == ["3."]


@pytest.mark.parametrize(
    ("first", "revised", "expected"),
    [
        (
            "I. Apologies|II. Roof|III. Hall|IV. Park",
            "I. Hall|II. Apologies|III. Roof",
            "I. Hall|II. Apologies|III. Roof|IV. Park",
        ),
        (
            "1. Roof|a. Tiles|b. Lead|2. Hall|3. Park",
            "1. Hall|2. Roof|a. Lead",
            "1. Hall|2. Roof|a. Lead|Tiles|3. Park",
        ),
        ("1. Roof|1.1 Tiles|1.2 Lead|2. Hall", "1. Hall|2. Roof|2.1 Tiles", "1. Hall|2. Roof|2.1 Tiles|Lead"),
        ("1. Roof|1.1 Tiles|1.2 Lead|2. Hall", "1. Roof|1.2 Lead|2. Hall", "1. Roof|1.1 Tiles|1.2 Lead|2. Hall"),
        ("1. Roof|2. Hall|3. Park|4. Pond", "2. Park|3. Hall", "1. Roof|2. Park|3. Hall|4. Pond"),
        ("7. Roof|8. Hall|10. AOB", "Park|AOB", "7. Roof|8. Hall|Park|10. AOB"),
        ("1. Roof|2. Hall|3. AOB", "Park|Hall|AOB|Date", "2. Park|3. Hall|4. Roof|5. AOB|6. Date"),
    ],
)
async def test_a_revised_agenda_keeps_its_order_around_what_it_leaves_out(world, first, revised, expected):
    meeting = await called(world, matters="")
    for text in (first, revised):
        await (await show(world, meeting, *text.split("|"))).answer()
    assert [title for title in await titles(world, meeting) if DECLARATIONS not in title] == expected.split("|")


async def test_a_sub_item_cannot_be_listed_under_a_ruling_that_would_not_apply_to_it(world):
    meeting = await called(world, matters="3. Eyes\n3.1 Funding\n4. Teeth")
    for number, member in (("3", "optometry"), ("4", "dental")):
        await rule(world, await declare(world, (await ids(world, meeting))[number], member), Ruling.WITHDRAW)
    check = await show(world, meeting, "3. Eyes", "4. Teeth", "4.1 Funding")
    assert list_codes(await check.answer({"3.1 Funding": "4.1 Funding"})) == ["heading-fixed"]


async def test_part_two_is_in_the_order_of_its_lines(world):
    meeting = await called(world, matters="")
    for title in ("Pay", "Lease"):
        await add(world, meeting, title=title, confidential="Commercial")
    lines = [*FINAL, "6. Lease", "a. Rent", "7. Pay"]
    await (await show(world, meeting, *lines)).answer()
    assert await titles(world, meeting) == lines


async def test_a_paste_that_renames_two_items_tells_a_proxy_voter_once(world):
    meeting = await called(world, matters="")
    items = [await add_under(world, meeting, None, title) for title in ("Physio", "Van")]
    await instruct(world, meeting, dict.fromkeys(items, "for"))
    check = await show(world, meeting, "1. Podiatry", "2. Minibus")
    await check.answer({"Physio": "1. Podiatry", "Van": "2. Minibus"})
    _, told = await Inbox(world, "proxy-votes").texts(DENTIST)
    for line in ("Physio: For", "New title: Podiatry", "Van: For", "New title: Minibus"):
        assert line in told


async def test_the_date_comes_before_a_title_that_a_heading_may_cut(world):
    meeting = await called(world, matters="")
    line = "To confirm the minutes" + " as a true and correct record" * 5
    await (await show(world, meeting, *FINAL[:2], f"3. {line}", minutes_date="2026-10-01")).answer()
    assert (await titles(world, meeting))[2] == f"3. Meeting on 1 October 2026: {line}"
