"""Helpers for tests that name a standing alternate or give a standing proxy."""

from bot.services.alternates.mandate_answers import AnswerMandate, EndMandate, answer_mandate, end_mandate
from bot.services.alternates.mandates import (
    GiveStandingProxy,
    MandateGiven,
    NameAlternate,
    give_standing_proxy,
    name_alternate,
)
from tests.support.services.world import (
    COLLEAGUE,
    PEOPLE,
    Query,
)


async def name(world, person=COLLEAGUE, by="dental", **facts):
    facts = {"scope": "standing", **facts}
    return await world.do(name_alternate, NameAlternate, PEOPLE.get(by, by), body=world.body, person=person, **facts)


async def lodge(world, to="gp", by="dental", instruction=None, **facts):
    facts = {"scope": "period", "last": "2026-12-31", "instruction": instruction, **facts}
    return await world.do(
        give_standing_proxy, GiveStandingProxy, PEOPLE.get(by, by), body=world.body, holder_person=PEOPLE.get(to, to), **facts
    )  # fmt: skip


async def answer(world, given, by=COLLEAGUE, *, accept=True):
    assert isinstance(given, MandateGiven), given
    return await world.do(answer_mandate, AnswerMandate, PEOPLE.get(by, by), mandate=given.mandate, accept=accept)


async def end(world, given, by="dental"):
    return await world.do(end_mandate, EndMandate, PEOPLE.get(by, by), mandate=given.mandate)


async def appoint(world, seat, person):
    await world.store.run(lambda tx, _: tx.appoint(world.body, seat, person), Query(act=world.act("U00", "")))


async def meeting(world):
    (held,) = await world.look(lambda tx: tx.meetings(world.body))
    return held.id
