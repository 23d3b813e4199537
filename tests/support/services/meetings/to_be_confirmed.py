from datetime import timedelta

from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.ledger.spending import list_commitments
from bot.services.meetings.closing_votes import RecordCastingVote, record_casting_vote
from bot.text import words
from bot.views.decisions.result import result
from tests.support.services.meeting_world import LEAD, called, matters
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import (
    MEMBERS,
)

ENGLISH = words()
WAITING, CARRIED, NO_DECISION = ("undetermined", "confirmation"), ("carried",), ("undetermined",)
LIVE = timedelta(minutes=5)
HALF = MEMBERS[:6]


async def committed(world):
    commitments = await world.look(lambda tx: list_commitments(tx, tx.decisions(body=world.body)))
    return sum(commitment.pence for commitment in commitments) // 100


async def show(world, decision, reader=None, view=result):
    brief = await world.brief(decision, reader)
    return view(brief, ENGLISH) if view is result else view(brief, {}, ENGLISH)


async def declare(world, meeting, person, ruler=LEAD):
    item = (await matters(world, meeting))[0].id
    declared = await world.do(declare_on_item, DeclareOnItem, person, item=item, kind="personal", nature="Kin")
    accepted(await world.do(rule_on_item, RuleOnItem, ruler, conflict=declared.conflict, ruling=Ruling.TAKE_PART))


async def call_next(world):
    return await called(world, kind="ordinary", date="2026-12-16", matters="")


async def list_titles(world, meeting):
    return [item.title for item in await matters(world, meeting) if item.state == "accepted"]


async def casts(world, decision, choice, by=SECRETARY):
    return await world.do(record_casting_vote, RecordCastingVote, by, decision=decision, choice=choice)
