"""A meeting notes two items, then twelve members vote in twelve seconds, within Slack's limit for each method."""

import asyncio
import tempfile
import time
from pathlib import Path

from tests.support.stories.meetings.brisk import open_brisk_meeting
from tests.support.waiting import LONG_TIMEOUT_SECONDS, until


async def measure(folder: Path) -> None:
    async with open_brisk_meeting(folder, is_real_time=True) as meeting:
        await meeting.note_two_items()
        requests = await meeting.vote("That each practice holds a clinic")
        voted = time.perf_counter()
        await until(lambda: not meeting.list_unconfirmed(requests), "every receipt", LONG_TIMEOUT_SECONDS)
        print(f"  last vote to last confirmation: {time.perf_counter() - voted:.1f} s", flush=True)
        print(f"  calls that Slack refused: {meeting.refused.total()}", flush=True)
        meeting.is_real_time = False
        await meeting.move_on()
        print(f"  edits for moving to the next item: {await meeting.count_edits_for_move()}", flush=True)


def show() -> None:
    with tempfile.TemporaryDirectory() as folder:
        asyncio.run(measure(Path(folder)))
