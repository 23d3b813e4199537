"""Whatever looks like a part of an item is one."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.pasting import LastAgendaQuery, find_last_agenda
from bot.services.meetings.agenda_editing import EditItem, edit_item
from bot.views.meetings.agenda_editing import add_last_agenda
from bot.views.papers.minutes import minutes
from tests.services.agenda.helpers.agenda_check import DECISIONS_GO, KEPT, list_codes, show
from tests.services.agenda.helpers.next_agenda import get_first_meeting
from tests.services.agenda.helpers.pasted import EN, finish, ids, titles
from tests.services.agenda.helpers.sub_items import list_rulings, read_headings
from tests.support.services.conflicts.item_conflicts import declare, rule
from tests.support.services.corrections.correcting import get_count
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, add, agree, called, look
from tests.support.services.meetings.proxy_world import start as start_meeting
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, Query
from tests.support.services.write_up_world import enter_motion
from tests.support.views.papers.reading import lines as read_lines

OPENING = ["1. Apologies", "2. Declarations of interest"]
RATIFYING = [*OPENING, "3. Decisions since October", "4. Roof", "5. AOB"]


async def paste_checked(world, *lines, confidential=()):
    meeting = await called(world, matters="")
    await (await show(world, meeting, *OPENING, *lines)).answer(confidential=confidential)
    return meeting


@pytest.mark.parametrize(("line", "shown"), [("Overtime", "Overtime"), ("3A. Overtime", "3A. Overtime")])
async def test_a_line_under_an_item_takes_its_ruling_and_confidentiality(world, line, shown):
    meeting = await paste_checked(world, "3. Staff", line, "4. Roof")
    heading = (await ids(world, meeting))["3"]
    await rule(world, await declare(world, heading), Ruling.WITHDRAW)
    assert await list_rulings(world, meeting, "Overtime") == [Ruling.WITHDRAW]
    assert await list_rulings(world, meeting, "Roof") == []
    await world.do(keep_confidential, KeepConfidential, SECRETARY, item=heading, reason="Personal")
    assert (await titles(world, meeting))[2:] == ["3. Staff", shown, "4. Roof"]
    assert "Overtime" not in str(await look(world, meeting))


@pytest.mark.parametrize(
    ("parts", "headings"), [([], {"Parking": "AOB"}), (["AOB"], {"AOB": "Roof", "Parking": "Roof"})]
)
async def test_a_standing_item_after_the_last_number_is_an_item_unless_she_makes_it_a_part(world, parts, headings):
    meeting = await called(world, matters="")
    await (await show(world, meeting, *OPENING, "3. Roof", "AOB", "Parking")).answer(parts=parts)
    assert (await titles(world, meeting))[3:] == ["AOB", "Parking"]
    assert await read_headings(world, meeting) == headings


@pytest.mark.parametrize(
    ("chosen", "headings"), [(["In camera"], {"Pay": "In camera"}), ([], {"In camera": "Roof", "Pay": "Roof"})]
)
async def test_the_line_that_starts_part_two_is_a_main_item(world, chosen, headings):
    meeting = await paste_checked(world, "3. Roof", "In camera", "Pay", confidential=chosen)
    assert await read_headings(world, meeting) == headings


@pytest.mark.parametrize(
    ("lines", "chosen", "confidential"),
    [
        ("Reserved|4. Pay|To agree it.|5. Lease", ["Reserved"], ["Reserved", "Pay", "To agree it.", "Lease"]),
        ("        Reserved|4. Pay", ["Reserved"], ["Reserved", "Pay"]),
        ("Reserved|1. Pay|2. Lease", ["Reserved"], ["Reserved", "Pay", "Lease"]),
        ("4. Pay|a) Nights|5. Hall|6. Lease", ["4. Pay", "6. Lease"], ["Pay", "Nights", "Lease"]),
        ("(1) Pay|Nights|(2) Rota|4. Hall", ["(1) Pay"], ["(1) Pay", "Nights"]),
        ("- Pay|Nights|- Rota|4. Hall", ["Pay"], ["Pay", "Nights"]),
    ],
)
async def test_a_chosen_line_takes_its_parts_or_with_no_marker_all_that_follows(world, lines, chosen, confidential):
    lines = lines.split("|")
    meeting = await paste_checked(world, "3. Roof", *lines, confidential=chosen)
    before = await ids(world, meeting)
    brief = await look(world, meeting, SECRETARY)
    assert [entry.item.title for _, entry in brief.part_two] == confidential
    again = await show(world, meeting, *OPENING, "3. Roof", *lines)
    assert (await again.answer(confidential=chosen)).meeting == meeting
    assert await ids(world, meeting) == before


async def test_part_one_of_the_minutes_does_not_repeat_a_headings_line(world):
    meeting = await paste_checked(world, "3. Staff", "3.1 To agree pay.", "3.2 Leave", "4. Roof", "4.1 Tenders")
    numbers = await ids(world, meeting)
    for number in ("3", "4.1"):
        await world.do(keep_confidential, KeepConfidential, SECRETARY, item=numbers[number], reason="Personal")
    await rule(world, await declare(world, numbers["3"], "gp"), Ruling.WITHDRAW)
    await start_meeting(world, meeting, 9)
    await finish(world, meeting, "4", "3", "3.1", "4.1")
    for reader in (SECRETARY, PEOPLE["gp"]):
        text = list(read_lines(minutes(await look(world, meeting, reader), EN)))
        references = {
            text[at - 1].split()[1]: "was taken" in line
            for at, line in enumerate(text)
            if line.startswith("This item was") and "Part II" in line
        }
        assert references == {"3.": True, "3.2": False, "4.1": True}


@pytest.mark.parametrize("is_confidential", [False, True])
async def test_a_request_for_a_ruling_on_a_part_names_its_heading(world, is_confidential):
    numbers = await ids(world, await paste_checked(world, "3. Sight tests", "To agree the fee"))
    inbox = Inbox(world, "item-ruling")
    await declare(world, numbers["3.1"])
    await inbox.deliver()
    if is_confidential:
        await world.do(keep_confidential, KeepConfidential, SECRETARY, item=numbers["3"], reason="Personal")
    (request,) = await inbox.messages(LEAD)
    assert "To agree the fee (part of Sight tests)" in (await inbox.texts(LEAD))[0]
    assert ("Sight tests" in request.text) is not is_confidential


async def test_a_member_who_is_barred_from_the_item_cannot_carry_spending_under_its_description(world):
    """Spending needs 9 of the 11 who may vote (clauses 3.2.4 and 3.2.7)."""
    meeting = await paste_checked(world, "3. Sight tests", "To agree the fee.", "4. Roof")
    await rule(world, await declare(world, (await ids(world, meeting))["3"], "optometry"), Ruling.WITHDRAW)
    await start_meeting(world, meeting, 9)
    assert await get_count(world, await enter_motion(world, meeting, 1, amount="6000", decision_class="financial")) == (
        "lost",
        8,
        0,
    )


async def test_letters_alone_do_not_make_a_numbered_agenda(world):
    meeting = await called(world, matters="Hall\na) Roof\nPark\na) Gate")
    assert (await titles(world, meeting))[2:-1] == ["3. Hall", "a) Roof", "4. Park", "a) Gate"]


async def test_equal_descriptions_stay_with_their_items_when_pasted_again(world):
    meeting = await paste_checked(world, "3. Hall", "To note.", "4. Park", "To note.", "AOB", "Parking")
    before = await ids(world, meeting)
    await (
        await show(world, meeting, *OPENING, "3. Park", "To note.", "4. Hall", "To note.", "AOB", "Parking")
    ).answer()
    swapped = {"3": before["4"], "3.1": before["4.1"], "4": before["3"], "4.1": before["3.1"]}
    assert await ids(world, meeting) == before | swapped


@pytest.mark.parametrize("line", ["Park", "3A. Park"])
async def test_a_separated_line_gets_no_number_on_this_agenda_or_the_next(world, line):
    meeting = await paste_checked(world, "3. Hall", line, "4. AOB")
    heading, part = list((await ids(world, meeting)).values())[2:4]
    await world.do(edit_item, EditItem, SECRETARY, item=part, leaves_heading=heading)
    assert (await titles(world, meeting))[2:] == ["3. Hall", "Park", "4. AOB"]
    following = await called(world, date="2027-01-14", matters="")
    last = await world.ask(find_last_agenda, LastAgendaQuery, SECRETARY, meeting=following)
    assert "Park" in add_last_agenda("", last, EN).splitlines()


@pytest.mark.parametrize("label", [None, "3A."])
async def test_a_lettered_item_from_an_earlier_release_is_separate_until_it_is_numbered(world, label):
    meeting = await paste_checked(world, "3. Staff", "4. AOB")
    item = (await add(world, meeting, title="Pay")).item

    def store_as_before(tx, _):
        tx.update_item(item, label=label, has_current_numbering=None, can_be_unnumbered=None)

    await world.do(store_as_before, Query, SECRETARY, request="")
    await rule(world, await declare(world, (await ids(world, meeting))["3"]), Ruling.WITHDRAW)
    await (await show(world, meeting, "5. Close")).answer()
    assert (await titles(world, meeting))[2:] == ["3. Staff", "3A. Pay", "4. AOB", "5. Close"]
    assert await list_rulings(world, meeting, "Pay") == []
    await world.do(edit_item, EditItem, SECRETARY, item=item, label="3.1")
    assert await list_rulings(world, meeting, "Pay") == [Ruling.WITHDRAW]


async def await_ratifications(world):
    decisions = [await world.opened(text=text, if_asked="different") for text in ("Buy a van", "Settle the claim")]
    for decision in decisions:
        await world.votes(decision, SEATS[:10])
    for decision in decisions:
        await world.close(decision)
    meeting = await get_first_meeting(world)
    return meeting, [item.id for item in await world.look(lambda tx: tx.items(meeting)) if item.kind == "ratification"]


def choose_for_decisions(check, line):
    """A confidential decision has a menu of its own."""
    own = (label for label, row in check.rows.items() if "can share" in str(row.get("hint")))
    return dict.fromkeys((DECISIONS_GO, *own), line)


@pytest.mark.parametrize("is_late", [False, True])
async def test_ratifications_share_a_line_and_stay_there_when_it_is_pasted_again(world, is_late):
    meeting, ratifications = await await_ratifications(world)
    setters = ("lead", "development-manager") if is_late else ()
    for setter in setters:
        await agree(world, meeting, setter)
    check = await show(world, meeting, *RATIFYING)
    await check.answer(choose_for_decisions(check, RATIFYING[2]))
    for setter in setters:
        await agree(world, meeting, setter)
    numbers = await ids(world, meeting)
    assert list(numbers) == ["1", "2", "3", "3.1", "3.2", "4", "5"]
    assert [numbers["3.1"], numbers["3.2"]] == ratifications
    again = await show(world, meeting, *RATIFYING)
    assert KEPT not in again.presets.values()
    assert (await again.answer()).meeting == meeting
    assert list((await ids(world, meeting)).items()) == list(numbers.items())


async def test_a_confidential_decision_can_share_an_open_line_but_no_open_one_a_confidential_line(world):
    meeting, ratifications = await await_ratifications(world)
    await world.do(keep_confidential, KeepConfidential, LEAD, item=ratifications[1], reason="Legal")
    check = await show(world, meeting, *RATIFYING)
    closed = await check.answer(choose_for_decisions(check, RATIFYING[2]), confidential=[RATIFYING[2]])
    assert list_codes(closed) == ["decisions-line-closed"]
    check = await show(world, meeting, *RATIFYING)
    await check.answer(choose_for_decisions(check, RATIFYING[2]))
    brief = await look(world, meeting, SECRETARY)
    assert len(brief.part_two) == 1
    assert {brief.labels[item].cited for item in ratifications} == {"3.1", "3.2"}
    assert "since October" in str(await look(world, meeting))
