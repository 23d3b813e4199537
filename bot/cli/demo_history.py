"""Play the demo's past business on a clock that is set back, before the bot starts."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from typing import Any

from bot.cli.demo_cast import ZONE, Cast, find_working_day

MORNING = time(9, 30)
BATCH_SIZE, LEASE_SECONDS = 200, 30


@dataclass(frozen=True, slots=True)
class History:
    """Days are counted from `today`, so the past is always recent."""

    cast: Cast
    today: date

    def find_day(self, days: int) -> date:
        """Return the last working day on or before the day that is `days` from today."""
        return find_working_day(self.today + timedelta(days=days), -1)

    def travel(self, days: int) -> None:
        clock = self.cast.clock
        clock.offset = datetime.combine(self.find_day(days), MORNING, ZONE) - clock.by()

    async def play(self, events: Sequence[Mapping[str, Any]]) -> None:
        """Perform each cue. One with a `day` waits for that morning, unless a holiday has already taken us past it."""
        for event in events:
            cue, before = dict(event), self.cast.clock.offset
            if "day" in cue:
                self.travel(cue.pop("day"))
                self.cast.clock.offset = max(self.cast.clock.offset, before)
            await self.cast.perform(cue)

    async def discard_messages(self) -> None:
        """Mark the past's messages as sent. Otherwise weeks of old news would arrive now, ahead of the open vote."""
        store, now = self.cast.store, datetime.combine(self.today, time.min, ZONE)
        while messages := await store.claim(BATCH_SIZE, now, LEASE_SECONDS):
            await asyncio.gather(*(store.mark_sent(message, "", "") for message in messages))
