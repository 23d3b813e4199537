"""What is entered out of turn in a write-up is minuted as if it had been entered in turn."""

import pytest

from bot.services.briefs.messages import read_write_up_request
from bot.services.participants.meeting_facts import MeetingQuery
from tests.write_ups.meetings.committees import ANN, CAT
from tests.write_ups.meetings.playing import identify
from tests.write_ups.models import close, open_write_up, read_record, start

pytestmark = pytest.mark.e2e
AGENDA = ("Budget", "Roads", "Parks", "Lighting")


async def test_going_back_past_a_handover_asks_who_chaired(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.fill_in("meeting.preside", seat=CAT)
        await screen.add_decision("Roads", "That the verge be cut.")
        await screen.add_decision("Lighting", "That the lamp be mended.")
        await screen.add_decision("Parks", "That the gate be painted.")  # The same person chaired on either side.
        assert "Who was in the chair for this item?" in await screen.tap_row("Budget", "Decision")
        assert "initial_option" not in screen.field("chair")["element"]
        await screen.submit(chair=ANN)
        await screen.submit(next="agreed", text="That the precept be unchanged.")
        await close(screen, untouched="Dealt with")
        record = await read_record(council)
        assert [ANN in record.find(title) for title in AGENDA] == [True, False, False, False]


@pytest.mark.parametrize("when", ["before", "after"])
async def test_an_interest_that_is_entered_after_its_decision_asks_which_came_first(tmp_path, when):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.add_decision("Roads", "That the verge be cut.")
        await screen.tap_row("Roads", "Record interest")
        await screen.submit(member=CAT, kind="Personal", nature="Lives there", ruling="Left the room")
        assert "put the motion again" not in screen.text
        assert ("counted again" in await screen.submit(when=f"{when.title()} the decision")) is (when == "before")
        await close(screen, untouched="Dealt with")
        minute = (await read_record(council)).find("Roads")
        assert minute.count("verge be cut") == 1
        assert ("left the room" in minute, "afterwards" in minute) == (when == "before", when == "after")


@pytest.mark.parametrize("is_decided", [False, True])
async def test_a_missed_tick_is_not_a_late_arrival(tmp_path, is_decided):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen, CAT)
        await screen.tap_row("Declarations", "None declared")
        if is_decided:
            await screen.add_decision("Budget", "That the precept be unchanged.")
        await screen.press("meeting.attendance")
        await screen.choose("mistake", CAT)
        await screen.submit(state="Present")
        await screen.add_decision("Roads", "That the verge be cut.")
        await close(screen, untouched="Dealt with")
        minutes = (await read_record(council)).part_one
        assert (minutes.count(CAT), "from item" in minutes, "Apologies: " in minutes) == (1, False, False)


async def test_one_request_covers_a_motion_that_was_entered_before_the_minutes(tmp_path):
    async with open_write_up(tmp_path, AGENDA, earlier_minutes="sent") as (council, screen):
        await start(screen)
        await screen.add_decision("Parks", "That a swing be bought.", amount="100")
        await screen.tap_row("Minutes of", next(iter(screen.list_row_controls("Minutes of"))))
        await screen.submit(minutes="approved")
        await close(screen, untouched="Dealt with")
        (motion,) = await council.read(lambda tx: tx.tabled_at(council.meeting))
        assert await council.read(lambda tx: tx.status_messages(motion.decision, "confirmation-request")) == []
        query = MeetingQuery(act=council.make_act(ANN), meeting=council.meeting, reader=identify(ANN))
        request = await council.workspace.demo.bot.store.read(read_write_up_request, query)
        assert (len(request.entries_to_confirm), len(request.motions_to_confirm)) == (1, 1)
        messages = await council.read(lambda tx: tx.meeting_messages(council.meeting))
        assert [row.to for row in messages if row.key.startswith("write-up-request")] == [identify(ANN)]
