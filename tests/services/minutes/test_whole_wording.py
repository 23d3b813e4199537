"""The summary and receipts give a motion's whole wording, or its reference and item number."""

import pytest

from bot.rules.parsing.text import MotionTitle
from bot.text import own, words
from bot.views.minutes.minutes import over
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import look
from tests.support.services.world import PEOPLE
from tests.support.services.write_up_world import enter_motion, finish_meeting, start_write_up
from tests.support.views.reading import read

UNDERSPEND = "That the underspend on counselling is moved to the falls prevention project for this financial year"
REFUSAL = f"That the bid for {'a minibus and ' * 20}a trailer be refused"
ENDLESS = f"That the plan for {'a ramp and ' * 259}a rail be refused"


async def hold_meeting(world, *wordings):
    """Return the summary's notification and blocks, and a member's receipt."""
    meeting = await start_write_up(world)
    for number, text in enumerate(wordings):
        await enter_motion(world, meeting, number, text=text)
    await finish_meeting(world, meeting)
    summary = over(await look(world, meeting), {}, words())
    (receipt,) = await Inbox(world, "write-up-receipt").texts(PEOPLE["dental"])
    return summary.text, "\n".join(read(summary.blocks)), receipt


async def test_wordings_are_given_whole(world):
    for text in await hold_meeting(world, UNDERSPEND, REFUSAL):
        assert UNDERSPEND in text
        assert REFUSAL in text


async def test_only_the_wording_that_cannot_fit_gives_way_to_its_reference(world):
    for text in await hold_meeting(world, REFUSAL, ENDLESS):
        assert REFUSAL in text
        assert "-2026-2 (item " in text
        assert "a ramp" not in text


@pytest.mark.parametrize(("spare", "shown"), [(-1, "cluster-2026-1"), (0, UNDERSPEND), (1, UNDERSPEND)])
def test_a_wording_is_never_cut_to_fit(spare, shown):
    assert own(MotionTitle(UNDERSPEND, "Underspend", "cluster-2026-1"), len(UNDERSPEND) + spare) == shown
