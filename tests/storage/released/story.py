"""Ten days of fourteen bodies. The story fills every table and ends with unfinished business."""

from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from itertools import count
from typing import Any

from bot.delivery.rate_limits import EditLimit, Priority
from bot.delivery.sending import GUEST_KINDS, invite_or_remove_guest
from bot.rules.facts.findings import Refusal
from bot.services.bodies.practice import BeginPractice, begin_practice
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.signature import Sign, sign
from storage.facts.limits import TokenBucket
from tests.storage.released import (
    coast,
    council,
    fen,
    founding,
    hall,
    harbour,
    heath,
    meeting,
    moor,
    papers,
    ridge,
    valley,
    voting,
    workspaces,
)
from tests.support.services.agenda.guests import Slack
from tests.support.services.meeting_world import HELD
from tests.support.services.reminded import goes_to
from tests.support.services.world import CHANNEL, DEADLINE, PEOPLE, SIGNATORY, World

TOMORROW = datetime(2026, 11, 25, 9, 0, tzinfo=UTC)


@dataclass
class Told(World):
    """A world that delivers its messages, and fails if a command is refused."""

    slack: Slack = field(default_factory=lambda: Slack("bot"))
    sent: Any = field(default_factory=lambda: count(1))

    async def do(self, *given, **facts):
        answer = await super().do(*given, **facts)
        assert not isinstance(answer, Refusal | FieldErrors), answer
        return answer

    @contextmanager
    def within(self, body):
        """Switch to another body for the length of the block."""
        home, self.body = self.body, body
        yield
        self.body = home

    async def goes_to(self, moment):
        """Advance the clock, running the periodic jobs and delivering messages."""
        await self.carry()
        await goes_to(self, moment)
        await self.carry()

    async def carry(self):
        while messages := await self.store.claim(99, self.now, 30, bucket=TokenBucket(per_second=1e6, size=1e6)):
            for message in messages:
                if message.sent_ts:
                    await EditLimit(self.store).reserve(message.team, message.id, Priority.URGENT)
                if message.kind in GUEST_KINDS:
                    await invite_or_remove_guest(self.store, self.slack, message)
                channel = message.sent_channel or message.to.replace("U", "D", 1)
                ts = message.sent_ts or f"{self.now.timestamp():.0f}.{next(self.sent):06}"
                await self.store.mark_sent(message, channel, ts)


async def play(world):
    """Play the whole story on a migrated, empty database."""
    await set_up(world)
    clinic, room = await voting.decide(world)
    partners = await meeting.partners(world)
    group = await meeting.call_group(world)
    held = await meeting.call(world)
    valley_body = await valley.adopt(world)
    with world.within(valley_body):
        await valley.administer(world)
        valley_votes = await valley.start_votes(world)
        first, second = await valley.prepare_meetings(world)
    with world.within(harbour_body := await harbour.adopt(world)):
        ramp, next_year = await harbour.start_vote(world)
    moor_business = await moor.begin(world)
    election = await council.begin(world)
    coast_business = await coast.begin(world)
    fen_business = await fen.begin(world)
    heath_business = await heath.begin(world)
    ridge_business = await ridge.begin(world)

    await play_second_day(world, partners)

    await world.goes_to(DEADLINE)
    await world.do(sign, Sign, SIGNATORY, decision=clinic, signed=True)
    await ridge.follow_up_votes(world, *ridge_business)
    with world.within(harbour_body):
        await harbour.follow_up_vote(world, ramp, next_year)
    with world.within(valley_body):
        put_again = await valley.follow_up_votes(world, *valley_votes)
        await world.goes_to(valley.FIRST_MEETING)
        await valley.hold_first_meeting(world, first)

    await hold_cluster_meeting(world, held, room, clinic)
    await play_hall(world)
    with world.within(harbour_body):
        await harbour.write_up_meeting(world, ramp)
        await harbour.prepare_meeting(world)
    await moor.finish(world, *moor_business)
    await council.finish(world, *election)
    await coast.finish(world, *coast_business)
    await fen.finish(world, *fen_business)
    await heath.finish(world, *heath_business)
    await ridge.finish(world, *ridge_business)

    with world.within(valley_body):
        await world.goes_to(valley.SECOND_MEETING)
        await valley.hold_second_meeting(world, second, first)
        await world.goes_to(meeting.GROUP_SITS)
        # No message is delivered from here on.
        await valley.amend_vote(world)
        await valley.remind_voters(world, put_again)
    await heath.leave_votes_open(world, heath_business[0])
    await ridge.leave_votes_open(world, *ridge_business)
    await stop(world, group)


async def set_up(world):
    world.can_ask = False  # The releases' databases were written in this mode.
    await founding.found(world)
    await workspaces.install(world)
    await founding.settle_in(world)
    await founding.change_terms(world)
    await voting.name_others(world)


async def play_second_day(world, partners):
    await world.goes_to(TOMORROW)
    await founding.confirm(world)
    await voting.hurry(world)
    await voting.leave_open(world)
    await voting.talk(world)
    await world.goes_to(meeting.PARTNERS_MET)
    await meeting.copy(world, partners)


async def hold_cluster_meeting(world, held, room, clinic):
    await world.goes_to(HELD)
    await meeting.sit(world, held)
    await world.goes_to(world.now)
    await meeting.decide(world, held, room)
    await meeting.minute(world, held)
    await papers.issue_documents(world, held, clinic)


async def play_hall(world):
    with world.within(await hall.adopt(world)):
        await hall.add_paper(world, await hall.call_meeting(world))
    await hall.use_web_pages(world)


async def stop(world, group):
    """End during a meeting, a practice and an installation, with messages queued, in flight, postponed and dead."""
    await meeting.group_sits(world, group)
    await world.do(begin_practice, BeginPractice, PEOPLE["lead"], channel=CHANNEL)
    await papers.request_file(world)
    await workspaces.start_installing(world)
    _in_flight, postponed, undeliverable = await world.store.claim(3, world.now, 30)
    assert await world.store.postpone(postponed, world.now + timedelta(minutes=1), "ratelimited", unsent=True)
    assert await world.store.dead_letter(undeliverable, "user_not_found")
    world.can_ask = True
