from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from tests.support.services.world import COLLEAGUE, PEOPLE


async def nominate(world, decision, person=COLLEAGUE, by="dental"):
    by = PEOPLE.get(by, by)
    return await world.do(nominate_alternate, NominateAlternate, by, decision=decision, person=person)


async def answer(world, nominated, by=COLLEAGUE, *, accept=True):
    facts = {"nomination": nominated.nomination, "accept": accept}
    return await world.do(answer_nomination, AnswerNomination, by, **facts)
