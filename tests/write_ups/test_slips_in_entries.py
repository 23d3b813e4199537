"""The secretary changes her own tick or interest in the form where she entered it, and the minutes show no slip."""

import pytest

from tests.write_ups.meetings.committees import BEN, CAT
from tests.write_ups.meetings.playing import identify
from tests.write_ups.models import close, open_write_up, read_record, start

pytestmark = pytest.mark.e2e
AGENDA = ("Roads", "Parks", "Lighting")
MAX_TAPS = 6


@pytest.mark.parametrize("route", ["mistake", "apologies"])
async def test_someone_who_was_ticked_by_mistake_was_never_there(tmp_path, route):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.add_decision("Roads", "That the verge be cut.")
        before = screen.taps
        await screen.press("meeting.attendance")
        if route == "mistake":
            await screen.choose("mistake", CAT)
            await screen.submit(state="sent apologies")
        else:
            await screen.submit(apologies=[CAT], why="wrong")
        assert screen.taps - before <= MAX_TAPS
        await close(screen, untouched="Dealt with")
        minutes = (await read_record(council)).part_one
        assert minutes.count(CAT) == 2
        assert f"Apologies: {CAT}" in minutes
        assert f"Apologies were received from {CAT}." in minutes
        without_code = minutes.partition("Verification code")[0]  # "left" is one of its words
        assert not any(word in without_code.lower() for word in ("left", "disputed", "corrected"))


@pytest.mark.parametrize(("last", "present"), [("", [7, 6, 6]), ("Parks", [7, 7, 6])])
async def test_a_departure_is_moved_to_the_right_item_and_lasts(tmp_path, last, present):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.add_decision("Roads", "That the verge be cut.")
        await screen.add_decision("Parks", "That the gate be painted.")
        await screen.press("meeting.attendance")
        await screen.choose("mistake", CAT)
        await screen.submit(state="then left", missed=["Parks"])
        if last:
            before = screen.taps
            await screen.press("meeting.attendance")
            await screen.choose("mistake", CAT)
            await screen.submit(left_after=last)
            assert screen.taps - before <= MAX_TAPS
        await screen.add_decision("Lighting", "That the lamp be mended.")
        motions = await council.read(lambda tx: [tx.decision(row.decision) for row in tx.tabled_at(council.meeting)])
        assert [motion.outcome.present for motion in sorted(motions, key=lambda motion: motion.ref)] == present


@pytest.mark.parametrize(("answer", "declarers"), [({"member": BEN}, [BEN]), ({"ruling": "No interest"}, [])])
async def test_an_interest_of_the_wrong_member_leaves_no_trace(tmp_path, answer, declarers):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.tap_row("Roads", "Record interest")
        await screen.submit(member=CAT, kind="Personal", nature="Lives there", ruling="Left the room")
        await screen.add_decision("Roads", "That the verge be cut.")
        before = screen.taps
        await screen.tap_row("Roads", "Record interest")
        await screen.press_row("Roads")
        await screen.submit(**answer)
        assert screen.taps - before <= MAX_TAPS
        await close(screen, untouched="Dealt with")
        record = await read_record(council)
        assert record.part_one.count(CAT) == 1
        assert (BEN in record.find("Roads")) is bool(declarers)
        messages = await council.read(lambda tx: tx.meeting_messages(council.meeting))
        assert [row.to for row in messages if row.key.startswith("item-ruled")] == [*map(identify, declarers)]
