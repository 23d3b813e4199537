"""A write-up minutes only what was entered, and its rows have a way back from a slip."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import RuleOnItem, rule_on_item
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.console.commands import DateMinutes, OpenItem, date_minutes, undo_deferral
from tests.write_ups.meetings.committees import ANN, CAT
from tests.write_ups.meetings.playing import identify
from tests.write_ups.models import close, open_write_up, read_record, read_states, start

pytestmark = pytest.mark.e2e
AGENDA = ("Budget", "Roads", "Parks")


async def test_nothing_is_presumed_about_declarations_and_a_deferral_can_be_undone(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.add_deferral("Budget", until="2027-05-07")
        await screen.add_deferral("Roads")
        store, act = council.workspace.demo.bot.store, council.make_act(CAT)
        refusal = await store.run(undo_deferral, OpenItem(act=act, item=await council.find_item("Roads")))
        assert refusal.finding.code == "not-running-it"
        for title in ("Budget", "Roads"):
            await screen.tap_row(title, "Undo deferral")
            assert screen.read_row(title)[1:] == []
        await screen.add_decision("Roads", "That the verge be cut.")
        await screen.submit()
        assert "the 3 items with nothing entered" in screen.text  # With Parks and other business.
        assert "The minutes will say that no declarations were recorded" in screen.text
        assert "minuted as not reached" not in screen.text
        await screen.submit(untouched="Dealt with")
        record = await read_record(council)
        assert "No declarations were recorded." in record.find("Declarations")
        assert "Not reached" not in record.part_one
        assert "interests were declared" not in record.part_one
        assert [(await read_states(council))[title] for title in AGENDA] == ["done"] * 3
        assert not any(title in agenda for title in AGENDA for agenda in record.agendas)


async def test_what_happened_is_minuted_and_only_the_chairs_own_ruling_is_a_ruling(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.tap_row("Budget", "Record interest")
        await screen.submit(member=CAT, kind="Personal", nature="Is the auditor", ruling="Left the room")
        store, interest = council.workspace.demo.bot.store, {"person": identify(CAT), "kind": "personal"}
        for title in ("Roads", "Parks"):
            act, item = council.make_act(ANN), await council.find_item(title)
            unruled = await store.run(record_interest, RecordInterest(act=act, item=item, nature="Kin", **interest))
        await council.run(rule_on_item, RuleOnItem, ANN, conflict=unruled.conflict, ruling=Ruling.SPEAK)
        assert "Waiting for" in await screen.tap_row("Roads", "Decision")
        await screen.press("console.interest")
        await screen.submit(ruling="Took part")
        await screen.submit(next="agreed", text="That the verge be cut.")
        await screen.submit()
        assert "declarations" not in screen.text.lower()
        await screen.submit(untouched="Dealt with")
        record = await read_record(council)
        declarations = record.find("Declarations")
        declared = f"{CAT} declared a personal interest in"
        assert f"{declared} item 3 (“Is the auditor”), and left the room for the item." in declarations
        assert f"{declared} item 4 (“Kin”), and took part in the item." in declarations
        assert f"item 5 (“Kin”). The Chair ruled that {CAT} could speak but not vote." in declarations
        assert ("No other interests" in declarations, "Not reached" in declarations) == (False, False)
        assert f"{CAT} had an interest and took part (see item 2)." in record.find("Roads")


@pytest.mark.parametrize(
    "agenda",
    [("1. To confirm the minutes of the last meeting",), ("I. Consent Agenda", "A. Previous Meeting Minutes")],
    ids=["item", "sub-item"],
)
async def test_a_pasted_line_approves_minutes_that_quorate_does_not_have(tmp_path, agenda):
    async with open_write_up(tmp_path, (*agenda, "Roads")) as (council, screen):
        title = agenda[-1][3:]
        await start(screen)
        assert "Record approval" not in screen.list_row_controls("Roads")
        assert "Record approval" in screen.list_row_controls(title)
        store, item = council.workspace.demo.bot.store, screen.find_row(title)["block_id"].removeprefix("row.")
        refusal = await store.run(date_minutes, DateMinutes(act=council.make_act(CAT), item=item, day="2027-01-06"))
        assert refusal.finding.code == "not-running-it"
        await screen.tap_row(title, "Record approval")
        assert "Choose a past date" in await screen.try_submit(day="2027-03-03")
        await screen.submit(day="2027-01-05")
        await screen.press("console.rows")
        await screen.tap_row(title, "Change date")
        await screen.submit(day="2027-01-06")
        await screen.submit(minutes="approved")
        assert screen.read_row(title)[1:] == ["Approved, to be confirmed"]
        await close(screen, untouched="Dealt with")
        record = await read_record(council)
        assert "approve the minutes of the meeting on 6 January 2027" in record.find(title)
        assert "5 January" not in f"{record.part_one} {record.agendas}"


@pytest.mark.parametrize("is_approved_again", [False, True])
async def test_a_mistaken_approval_of_minutes_is_withdrawn_from_its_row(tmp_path, is_approved_again):
    title = "Minutes of the last meeting"
    async with open_write_up(tmp_path, (title, "Roads")) as (council, screen):
        await start(screen)
        await screen.tap_row(title, "Record approval")
        await screen.submit(day="2027-01-06")
        await screen.submit(minutes="approved")
        await screen.tap_row(title, "Withdraw entry")
        assert screen.read_row(title)[1:] == []
        if is_approved_again:
            await screen.tap_row(title, "Record outcome")
            await screen.submit(minutes="approved")
        await close(screen, untouched="Dealt with")
        record = await read_record(council)
        assert ("approve the minutes" in record.find(title)) is is_approved_again
