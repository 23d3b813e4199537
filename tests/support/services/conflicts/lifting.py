"""Bar a member at a cluster meeting, and try to lift the bar."""

from datetime import timedelta

from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.corrections.drafts import ChangeRecordedInterest, DraftVotes, change_recorded_interest, draft_votes
from bot.services.matters.interests import list_interests, list_ruled_out
from bot.services.meetings.running import SettleItem, settle_item
from bot.services.results.write_ups import MAX_HOLD
from storage.facts import ItemState
from storage.facts.record_corrections import InterestChange
from tests.support.services.corrections.correcting import LEAD, draft, save, voted
from tests.support.services.meetings.proxy_world import (
    GP,
    plan,
    start,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import finish_meeting

PHARMACIST = PEOPLE["pharmacy"]
INTEREST = {"kind": "financial", "nature": "Owns the van"}


async def sit(world, present=9, **when):
    meeting, item, other = await plan(world)
    await start(world, meeting, present, **when)
    world.now += timedelta(minutes=1)
    return meeting, item, other


async def rule_out(world, item, member):
    declared = accepted(await world.do(declare_on_item, DeclareOnItem, member, item=item, **INTEREST))
    accepted(
        await world.do(rule_on_item, RuleOnItem, declared.asked, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    )
    return declared.conflict


async def record(world, item, ruling, member=GP, by=SECRETARY):
    return await world.do(record_interest, RecordInterest, by, item=item, person=member, ruling=ruling, **INTEREST)


async def record_and_send(world, item, member=GP):
    recorded = accepted(await record(world, item, Ruling.WITHDRAW, member))
    world.now += MAX_HOLD
    return recorded.conflict


async def record_again(world, item):
    conflict = await record_and_send(world, item)
    accepted(await record(world, item, Ruling.TAKE_PART))
    return conflict


async def change(world, conflict, by, **form):
    return accepted(
        await world.do(change_recorded_interest, ChangeRecordedInterest, by, conflict=conflict, **INTEREST, **form)
    )


async def defer_and_close(world, meeting, item):
    accepted(await world.do(settle_item, SettleItem, SECRETARY, item=item, outcome=ItemState.DEFERRED))
    await finish_meeting(world, meeting)


async def list_barred(world, item):
    return await world.look(lambda tx: list_ruled_out(tx, tx.item(item).matter))


async def get_interest(world, item):
    return await world.look(lambda tx: list_interests(tx, tx.item(item).matter)[0])


def erase(item, member):
    return InterestChange(item=item, person=member, ruling=None)


async def count_in(world, meeting, item, motion, seat):
    """The Lead says that a member declared nothing and voted in favour. Return whether that waits."""
    accepted(await draft(world, meeting, erase(item, PEOPLE[seat]), LEAD))
    accepted(await world.do(draft_votes, DraftVotes, LEAD, meeting=meeting, votes=voted(motion, **{seat: "for"}).votes))
    return accepted(await save(world, meeting, LEAD)).is_waiting
