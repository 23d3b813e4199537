from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, declare_on_item
from tests.support.services.meeting_world import matters
from tests.support.services.world import PEOPLE


async def declares(world, meeting, who, at=0):
    item = (await matters(world, meeting))[at].id
    facts = {"item": item, "kind": "personal", "nature": "Kin"}
    return await world.do(declare_on_item, DeclareOnItem, PEOPLE[who], **facts)


async def names(world, meeting, who, person, *, accepts=True):
    facts = {"body": world.body, "person": person, "scope": "meeting", "meeting": meeting, "seat": who}
    named = await world.do(name_alternate, NameAlternate, PEOPLE[who], **facts)
    assert hasattr(named, "mandate"), named
    if accepts:
        await world.do(answer_mandate, AnswerMandate, person, mandate=named.mandate, accept=True)
