"""Ten days of five bodies, in which every table gets rows, and which end in the middle of everything."""

from __future__ import annotations

from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from itertools import count
from typing import Any

from bot.delivery.guests import DOORS, carry_guest
from bot.rules.facts.findings import Refusal
from bot.services.bodies.practice import BeginPractice, begin_practice
from bot.services.common.fields import FieldErrors
from bot.services.decisions.signature import Sign, sign
from tests.services.agenda.test_guests import Slack
from tests.services.meeting_world import HELD
from tests.services.reminded import goes_to
from tests.services.world import CHANNEL, DEADLINE, PEOPLE, SIGNATORY, World
from tests.storage.released import founding, meeting, voting

TOMORROW = datetime(2026, 11, 25, 9, 0, tzinfo=UTC)


@dataclass
class Told(World):
    """A world in which nobody is refused anything, and whose messages arrive."""

    slack: Slack = field(default_factory=lambda: Slack("bot"))
    sent: Any = field(default_factory=lambda: count(1))

    async def do(self, *given, **facts):
        answer = await super().do(*given, **facts)
        assert not isinstance(answer, Refusal | FieldErrors), answer
        return answer

    @contextmanager
    def within(self, body):
        """What is done meanwhile is done in another body."""
        home, self.body = self.body, body
        yield
        self.body = home

    async def goes_to(self, moment):
        """Time passes: deadlines and reminders come, and with them their messages."""
        await self.carry()
        await goes_to(self, moment)
        await self.carry()

    async def carry(self):
        while parcels := await self.store.claim(99, self.now, 30):
            for parcel in parcels:
                if parcel.kind in DOORS:
                    await carry_guest(self.store, self.slack, parcel)
                channel = parcel.sent_channel or parcel.to.replace("U", "D", 1)
                ts = parcel.sent_ts or f"{self.now.timestamp():.0f}.{next(self.sent):06}"
                await self.store.settle(parcel, channel, ts)


async def play(world):
    """All of it, on a database with nothing in it but its tables."""
    await founding.found(world)
    await founding.settle_in(world)
    await founding.change_terms(world)
    await voting.name_others(world)
    clinic, room = await voting.decide(world)
    partners = await meeting.partners(world)
    group = await meeting.call_group(world)
    held = await meeting.call(world)
    await world.goes_to(TOMORROW)
    await founding.confirm(world)
    await voting.hurry(world)
    await voting.leave_open(world)
    await voting.talk(world)
    await world.goes_to(meeting.PARTNERS_MET)
    await meeting.copy(world, partners)
    await world.goes_to(DEADLINE)
    await world.do(sign, Sign, SIGNATORY, decision=clinic, signed=True)
    await world.goes_to(HELD)
    await meeting.sit(world, held)
    await world.goes_to(world.now)
    await meeting.decide(world, held, room)
    await meeting.minute(world, held)
    await world.goes_to(meeting.GROUP_SITS)
    await meeting.group_sits(world, group)
    await stop(world)


async def stop(world):
    """The program ends with some messages owed and one on its way, and while a practice vote is held."""
    await world.do(begin_practice, BeginPractice, PEOPLE["lead"], channel=CHANNEL)
    (taken,) = await world.store.claim(1, world.now, 30)
    assert taken.key
