"""Her agenda keeps her numbers and gains none, and a section title is not minuted as business."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.matters.headings import label_items
from bot.services.meetings.agenda_editing import RemoveItem, remove_item
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.text import plainly, words
from bot.views.components.blocks import get_options
from bot.views.meetings.agenda import agenda as agenda_message
from bot.views.meetings.agenda_editing import edit_item
from bot.views.meetings.items import cite_item, cite_items
from bot.views.papers.agenda import agenda
from bot.views.papers.minute_summaries import in_short
from bot.views.papers.minutes import minutes
from storage.facts import ItemKind, ItemState, Sitting
from tests.services.agenda.helpers.agenda_check import show
from tests.services.agenda.helpers.pasted import DECLARATIONS, EN, OTHER, WELCOME, titles
from tests.services.agenda.helpers.sub_items import act_on, find, find_next, mark, read_headings, read_items, renumber
from tests.support.services.conflicts.item_conflicts import declare, rule
from tests.support.services.meeting_world import LEAD, add, agree, called, look
from tests.support.services.meetings.proxy_world import start
from tests.support.services.world import SEATS, SECRETARY, Query
from tests.support.views.kept_out import CHOICES
from tests.support.views.papers.reading import lines, said

CY = words("cy")
OPENING = ["1. Apologies", "2. Declarations of interest"]
SECTIONED = [
    *OPENING,
    *("ITEMS FOR DECISION", "3. Eye care scheme", "4. Flu clinics"),
    *("ITEMS FOR INFORMATION", "5. Finance report", "6. Pharmacy bid", "Date of next meeting"),
]


async def paste_agenda(world, *typed):
    meeting = await called(world, matters="")
    await (await show(world, meeting, *typed)).answer()
    return meeting


async def take(world, meeting, outcomes):
    """Give these items their outcomes, by title, and close the meeting. Return the lines of its minutes."""
    for title, outcome in outcomes.items():
        await act_on(world, meeting, title, settle_item, SettleItem, by=LEAD, outcome=ItemState(outcome))
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    return list(lines(minutes(await look(world, meeting, SECRETARY), EN)))


async def list_carried(world):
    items = await read_items(world, await find_next(world))
    return [title for title, item in items.items() if item.kind is ItemKind.MATTER]


async def summarise(world, meeting):
    (bullets,) = in_short(await look(world, meeting, SECRETARY), EN)
    return [said(line) for line in bullets.items]


def read_after(text, line, count=1):
    return text[text.index(line) + 1 :][:count]


async def test_a_ratification_that_her_agenda_omits_has_no_number(world):
    decision = await world.opened()
    await world.votes(decision, SEATS[:10])
    await world.close(decision)
    meeting = await world.look(lambda tx: tx.meetings(world.body)[0].id)
    typed = [*OPENING, "3. Roof", "4. Hall", "5. Any other business"]
    await (await show(world, meeting, *typed)).answer()
    brief = await look(world, meeting, SECRETARY)
    rows = [line.split(" | ") for line in lines(agenda(brief, EN)) if " | " in line]
    assert [row[0] for row in rows] == ["1", "2", "3", "4", "", "5"]
    assert "For ratification" in rows[4][1]
    keys = [label.cited for label in brief.labels.values()]
    assert all(keys)
    assert len(set(keys)) == len(keys)
    form = edit_item(brief, brief.agenda[2][1], EN, CHOICES)
    (position,) = (block for block in form["blocks"] if block.get("block_id") == "position")
    offered = [option["text"]["text"] for option in get_options(position["element"])]
    assert [*offered[:4], offered[5]] == ["1", "2", "3", "4", "5"]
    assert "For ratification" in offered[4]


async def test_a_section_title_has_no_outcome_or_interest_and_travels_only_with_its_item(world):
    meeting = await paste_agenda(world, *SECTIONED)
    assert await titles(world, meeting) == SECTIONED
    await rule(world, await declare(world, await find(world, meeting, "Pharmacy bid"), "pharmacy"), Ruling.WITHDRAW)
    await start(world, meeting, 9)
    done = dict.fromkeys(("Finance report", "Pharmacy bid"), "done")
    text = await take(world, meeting, {"Eye care scheme": "done", "Flu clinics": "deferred", **done})
    assert read_after(text, "## ITEMS FOR DECISION") == ["## 3. Eye care scheme"]
    assert read_after(text, "## 4. Flu clinics", 3) == [
        "DEFERRED to the next meeting.",
        "## ITEMS FOR INFORMATION",
        "## 5. Finance report",
    ]
    line, interest, *rest = read_after(text, "## 6. Pharmacy bid", 4)
    assert line == "Date of next meeting"
    assert interest.endswith("had an interest and could take no part (see item 2).")
    assert rest == ["NOTED.", "# Financial log"]
    assert await summarise(world, meeting) == ["Deferred: Flu clinics (item 4)."]
    assert await list_carried(world) == ["Flu clinics", "ITEMS FOR INFORMATION"]

    following = await find_next(world)
    assert await read_headings(world, following) == {"ITEMS FOR INFORMATION": "Flu clinics"}


async def test_an_item_that_is_not_reached_says_so_once_and_takes_its_parts(world):
    meeting = await paste_agenda(world, *OPENING, "3. Grants", "Scouts", "Café", "4. Roof", "To note.")
    await start(world, meeting, 9)
    text = await take(world, meeting, {"Grants": "done", "Scouts": "deferred"})
    assert read_after(text, "### Scouts", 5) == [
        *("DEFERRED to the next meeting.", "Café"),
        *("## 4. Roof", "To note.", "Not reached at this meeting."),
    ]
    assert await summarise(world, meeting) == ["Deferred: Scouts."]
    assert await list_carried(world) == ["Scouts", "Roof", "To note."]


async def test_an_interest_in_a_part_cites_its_title_and_its_heading_if_that_is_needed(world):
    meeting = await paste_agenda(world, *OPENING, "3. Grants", "Scouts", "To note.", "4. Roof", "To note.")
    for title, seat in (("Scouts", "gp"), ("To note.", "dental")):
        await rule(world, await declare(world, await find(world, meeting, title), seat), Ruling.WITHDRAW)
    await start(world, meeting, 9)
    text = await take(world, meeting, {"Grants": "done", "Roof": "done"})
    assert any("interest in “Scouts” (" in line for line in text)
    assert any("interest in “To note” (part of item 4) (" in line for line in text)
    assert "had an interest and could take no part" in read_after(text, "### Scouts")[0]
    welsh = lines(minutes(await look(world, meeting, SECRETARY), CY))
    assert any("yn eitem “Scouts” (" in line for line in welsh)


async def test_a_confidential_item_is_cited_by_a_letter_that_never_changes(world):
    meeting = await paste_agenda(world, *OPENING, "3. Staff", "Sick pay", "4. Roof")
    for title in ("Lease", "Grievance", "Claim"):
        await add(world, meeting, title=title)
    for title in ("Grievance", "Claim", "Staff"):
        await mark(world, meeting, title)
    await act_on(world, meeting, "Grievance", remove_item, RemoveItem)
    await mark(world, meeting, "Lease")
    items = [await find(world, meeting, title) for title in ("Claim", "Lease", "Sick pay", "Roof")]
    brief = await look(world, meeting, SECRETARY)  # She may read every title.
    cited = [cite_item(item, brief, EN) for item in items]
    assert cited == ["confidential item B", "confidential item C", "part of item 3", "item 4"]
    assert cite_items(items[:2], brief, EN) == "confidential items B and C"
    assert cite_items(items[1:], brief, CY) == "eitem gyfrinachol C, is-eitem o eitem 3 ac eitem 4"
    closed = [line.partition(" | ") for line in lines(agenda(brief, EN)) if "Personal (Part II)" in line]
    assert [(number, title) for number, _, title in closed] == [
        ("3", "Personal (Part II)"),
        ("", "Confidential item C: Personal (Part II)"),
        ("", "Confidential item B: Personal (Part II)"),
    ]
    posted = plainly(agenda_message(await look(world, meeting), {}, EN).text)
    assert "Confidential item B" in posted
    assert not any(title in posted for title in ("Claim", "Lease", "Sick pay"))


async def test_part_one_has_a_closed_item_in_its_place_under_its_public_title(world):
    meeting = await paste_agenda(world, *OPENING, "3. Roof", "Quotes attached.", "4. Staff", "5. Hall", "6. Car park")
    await mark(world, meeting, "Staff")
    await start(world, meeting, 9)
    text = await take(world, meeting, dict.fromkeys(("Roof", "Staff", "Hall", "Car park"), "done"))
    assert read_after(text, "## 3. Roof", 5) == [
        *("Quotes attached.", "NOTED."),
        *("## 4. Personal", "This item was taken in Part II.", "## 5. Hall"),
    ]
    assert not any("order in which" in line for line in text)


async def test_part_one_of_the_minutes_never_has_a_confidential_title(world):
    meeting = await paste_agenda(world, *OPENING, "3. Staff", "Sick pay", "4. AOB")
    await mark(world, meeting, "Staff")
    for setter in ("lead", "development-manager"):
        await agree(world, meeting, setter)
    await start(world, meeting, 9)
    other_business = await find(world, meeting, "AOB")
    await world.do(lambda tx, _: tx.update(Sitting, meeting, item=other_business), Query, SECRETARY, request="")
    await add(world, meeting, "lead", "Grievance", confidential="Personal")
    text = await take(world, meeting, dict.fromkeys(("AOB", "Staff", "Grievance"), "done"))
    part_one = text[: next(at for at, line in enumerate(text) if line.startswith("# Part II"))]
    assert "Confidential item A was raised as other business." in part_one
    headings = [
        part_one[at - 1] for at, line in enumerate(part_one) if line.startswith("This item was taken in Part II")
    ]
    assert headings == ["## 3. Personal", "## Confidential item A: Personal"]
    assert not any(title in line for line in part_one for title in ("Staff", "Sick pay", "Grievance"))
    assert "## Confidential item A: Grievance" in text
    assert "Grievance" not in str(list(lines(minutes(await look(world, meeting), EN))))


async def test_no_one_can_name_a_hidden_number_by_typing_it(world):
    meeting = await paste_agenda(world, *OPENING, "3. Roof")
    await add(world, meeting, title="Staff")
    await add(world, meeting, title="4.1 Hall")
    assert await read_headings(world, meeting) == {}
    assert "Staff" in await titles(world, meeting)


async def test_a_new_item_leaves_the_numbers_that_an_earlier_release_made_up(world):
    meeting = await paste_agenda(world, *OPENING, "3. Roof", "Tiles", "4. AOB")
    await add(world, meeting, title="Staff", confidential="Personal")

    def store_as_before(tx, _):
        for item in tx.items(meeting):
            tx.update_item(item.id, can_be_unnumbered=None, letter=None)

    await world.do(store_as_before, Query, SECRETARY, request="")
    await add(world, meeting, title="Hall")
    await renumber(world, meeting, "AOB", "4)")
    assert (await titles(world, meeting))[2:] == ["3. Roof", "3.1 Tiles", "Hall", "4) AOB", "5. Staff"]
    keys = [label.cited for label in label_items(await world.look(lambda tx: tx.items(meeting))).values()]
    assert len(set(keys)) == len(keys)


async def test_one_typed_number_takes_none_from_an_agenda_that_was_sent(world):
    meeting = await called(world, matters="Roof\nHall")
    for setter in ("lead", "development-manager"):
        await agree(world, meeting, setter)
    await renumber(world, meeting, "Hall", "4.")
    assert await titles(world, meeting) == [f"1. {WELCOME}", f"2. {DECLARATIONS}", "3. Roof", "4. Hall", f"5. {OTHER}"]


@pytest.mark.parametrize(
    ("line", "style"),
    [("Section B - Finance", "## "), ("FINANCE", "## "), ("To consider the Scouts bid", ""), ("Part payment", "")],
)
async def test_only_a_line_that_is_plainly_a_section_title_is_set_as_a_heading(world, line, style):
    meeting = await paste_agenda(world, *OPENING, "3. Grants", line, "4. Roof")
    await start(world, meeting, 9)
    text = await take(world, meeting, {"Grants": "done", "Roof": "done"})
    expected = ["NOTED.", f"## {line}"] if style else [line, "NOTED."]
    assert read_after(text, "## 3. Grants", 3) == [*expected, "## 4. Roof"]
