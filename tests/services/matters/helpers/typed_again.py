from bot.rules.facts.record import Ruling
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.opening import AnswerMatterQuestion, answer_matter_question
from bot.services.meetings.running import SettleItem, settle_item
from storage.facts import ItemState
from tests.support.services.conflicts import item_conflicts as on_items
from tests.support.services.meeting_world import gathered
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import SECRETARY


async def answer_as(world, person, *, same):
    question = (await world.parcels("matter-question"))[-1]["data"]["question"]
    return await world.do(answer_matter_question, AnswerMatterQuestion, person, question=question, same=same)


async def load(world, occasion):
    return await world.look(lambda tx: tx.decision(occasion) or tx.item(occasion))


async def list_asked(world):
    return [message["to"] for message in await world.parcels("matter-question")]


def list_questions(result):
    return [name.removeprefix("same.") for name in result.errors] if isinstance(result, FieldErrors) else []


LEASE = {"title": "Lease of Bryn surgery", "text": "That we take it for a year.", "amount": "9000", **URGENT}
REWORDED = {**LEASE, "title": "Bryn surgery: the lease"}


async def rule_lead_out_of_item(world, outcome=ItemState.DEFERRED, ruling=Ruling.WITHDRAW):
    meeting = await gathered(world, matters=LEASE["title"])
    item = await on_items.item_of(world, meeting)
    declared = await on_items.declare(world, item, "lead", nature="I own Bryn surgery")
    if ruling is not None:
        await on_items.rule(world, declared, ruling, who=SECRETARY)
    await world.do(settle_item, SettleItem, SECRETARY, item=item, outcome=outcome)
    assert (await load(world, item)).state is outcome
    return item
