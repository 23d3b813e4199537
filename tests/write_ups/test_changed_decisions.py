"""The secretary changes or removes a decision where she entered it, and the record is as if it had been right."""

import re
from datetime import timedelta

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from tests.write_ups.meetings.committees import ANN, CAT
from tests.write_ups.meetings.playing import DELAY
from tests.write_ups.models import STARTS, close, open_write_up, read_record, start

pytestmark = pytest.mark.e2e
AGENDA = ("Budget", "Roads", "Parks")
VERGE, SWING, CHANGE = "That the verge be cut.", "That a swing be bought.", "Change decision"


async def list_decisions(council):
    rows = await council.read(lambda tx: tx.decisions())
    return sorted((row.text, row.amount_pence, row.outcome.votes_against) for row in rows)


async def enter_rightly(screen):
    await screen.add_decision("Roads", VERGE, amount="£600")
    await screen.tap_row("Parks", "Decision")
    await screen.submit(next="hands", text=SWING)
    await screen.record_count(**{"for": 3, "against": 4})
    await screen.submit()


async def enter_with_slips(screen):
    await screen.add_decision("Budget", "That the hedge be cut.", amount="£6,000")
    before = screen.taps
    assert "Agenda item" in await screen.tap_row("Budget", CHANGE), screen.text
    assert (await screen.slack.submit(screen.user, {"amount": "lots"})).errors.keys() == {"amount"}
    assert "Entry changed." in await screen.submit(text=VERGE, amount="£600", item="Roads")
    await screen.submit()
    assert screen.taps - before <= 6 + 2  # Two fields are retyped.
    await screen.add_decision("Budget", "That nothing be done.")
    await screen.tap_row("Budget", CHANGE)
    await screen.press("console.remove-decision")
    await screen.slack.close(screen.user)
    assert "That " not in " ".join(screen.read_row("Budget"))
    await screen.tap_row("Parks", "Decision")
    await screen.submit(next="hands", text=SWING)
    await screen.press("console.leave-hands")
    await screen.submit(next="hands")
    await screen.record_count(**{"for": 4, "against": 3})
    before = screen.taps
    await screen.press("console.change")
    await screen.submit()
    assert screen.field("count.for")["element"]["initial_value"] == "4"
    await screen.record_count(**{"for": 3, "against": 4})
    await screen.submit()
    assert screen.taps - before <= 6 + 2


async def test_the_minutes_are_the_same_as_without_the_slips(tmp_path_factory):
    records = []
    for enter in (enter_rightly, enter_with_slips):
        async with open_write_up(tmp_path_factory.mktemp("slips"), AGENDA) as (council, screen):
            await council.run(
                keep_confidential, KeepConfidential, ANN, item=await council.find_item("Parks"), reason="Tenders"
            )
            await start(screen)
            await screen.tap_row("Budget", "Record interest")
            await screen.submit(member=CAT, kind="Personal", nature="Is the auditor", ruling="Left the room")
            await enter(screen)
            await close(screen, untouched="Dealt with")
            assert await list_decisions(council) == [(SWING, None, 4), (VERGE, 60000, 0)]
            record = await read_record(council)
            records.append(
                (
                    re.sub(r"-2027-\d+|at entry \d+|(?i:verification code).*", "", record.part_one).splitlines(),
                    record.agendas,
                )
            )
    assert records[0] == records[1]


async def test_a_live_count_keeps_its_names_and_is_counted_with_those_who_were_there(tmp_path):
    async with open_write_up(tmp_path, AGENDA, delay=timedelta(minutes=5)) as (council, screen):
        await start(screen)
        await screen.take("Roads")
        await screen.move("Roads", SWING, "hands")
        await screen.press("console.names")
        await screen.choose("most", "for")
        await screen.submit(against=[CAT])
        await screen.press("console.change")
        await screen.submit(text=VERGE)
        await screen.submit()
        assert await list_decisions(council) == [(VERGE, None, 1)]
        await screen.mark_left(CAT)
        await screen.press("console.change")
        assert not screen.field("text")
        await open_wording(screen)
        assert "Entry changed." in await screen.submit(text=SWING)
        assert await list_decisions(council) == [(SWING, None, 1)]


async def open_wording(screen):
    row = next(block for block in screen.view["blocks"] if " wording " in block.get("accessory", {}).get("value", ""))
    await screen.slack.press_view(screen.user, "correct.entry", block_id=row["block_id"])


async def test_new_wording_is_questioned_as_at_first_and_an_announced_one_needs_a_reason(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.add_decision("Roads", VERGE)
        await screen.tap_row("Roads", CHANGE)
        await screen.submit(text="That £900 be paid.")
        assert screen.field("money")
        assert await list_decisions(council) == [(VERGE, None, 0)]
        await screen.slack.close(screen.user)
        await screen.tap_row("Roads", CHANGE)
        await council.move_to(STARTS + DELAY + timedelta(hours=3))
        assert "is a correction" in await screen.submit(text=SWING)
        await open_wording(screen)
        await screen.submit(text=SWING)
        assert "Minutes corrected." in await screen.submit(reason="Misheard.")
        assert await list_decisions(council) == [(SWING, None, 0)]
