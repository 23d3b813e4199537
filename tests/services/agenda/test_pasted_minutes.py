"""Which of two unapproved sets of minutes a pasted line is taken to be."""

import pytest

from tests.services.agenda.helpers.agenda_check import FINAL, KEPT, show
from tests.support.services.meeting_world import called
from tests.support.services.past_meeting_world import set_up, write_up
from tests.support.services.write_up_world import finish_meeting

LAST = "3. Minutes of the last meeting"
OLDER = "4. Minutes of the meeting on 26 November 2026"
NEWER = "4. Minutes of the meeting on 28 November 2026"


@pytest.mark.parametrize(
    ("lines", "expected"), [([LAST], [KEPT, LAST]), ([LAST, OLDER], [OLDER, LAST]), ([LAST, NEWER], [LAST, NEWER])]
)
async def test_the_last_meeting_is_the_latest_that_no_other_line_names(world, lines, expected):
    await set_up(world)
    for day in (26, 28):
        await finish_meeting(world, await write_up(world, date=f"2026-11-{day}", notice_date="2026-11-01"))
    check = await show(world, await called(world, date="2027-01-28", matters=""), *FINAL[:2], *lines)
    assert [preset for row, preset in sorted(check.presets.items()) if "November" in row] == expected
