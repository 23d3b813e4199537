from bot.services.participants.meeting_facts import ItemQuery
from tests.support.services import meeting_world as m
from tests.support.services.past_meeting_world import write_up
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import finish_meeting, record_hands

PAYMENT = {"title": "", "text": "Pay the coordinator for the month", "decision_class": "financial", "amount": "400"}


async def write_up_month(world, day, *, matter=None):
    """Start a past meeting, whose item may already be on an earlier matter. Return it and its motion's question."""
    meeting = await write_up(world, date=f"2026-11-{day}", notice_date="2026-11-01", matters="Wages")
    (item,) = await m.matters(world, meeting)
    if matter:
        await world.do(lambda tx, _: tx.update_item(item.id, matter=matter), ItemQuery, SECRETARY, about=item.id)
    return meeting, await m.put(world, meeting, SECRETARY, item.id, can_ask=True, **PAYMENT)


async def reply_to(world, meeting, asked, reply):
    (item,) = await m.matters(world, meeting)
    ((field, question),) = asked.errors.items()
    if question.code == "replaced-unanswered":
        reply = question.facts["ids"][-1] if reply == "replaces" else "different"
    replies = {field.removeprefix("same."): reply}
    return await m.put(world, meeting, SECRETARY, item.id, can_ask=True, same_matter=replies, **PAYMENT)


async def carry(world, meeting, put):
    await record_hands(world, accepted(put).decision)
    await finish_meeting(world, meeting)
    return await world.look(lambda tx: tx.decision(put.decision))
