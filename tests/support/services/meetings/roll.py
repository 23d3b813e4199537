from bot.rules.facts.record import Ruling
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.meetings.chairing import Preside, preside
from bot.text import words
from tests.support.services.alternates.naming import answer, name
from tests.support.services.conflicts.item_conflicts import declare, rule
from tests.support.services.meeting_world import LEAD
from tests.support.services.world import COLLEAGUE

EN = words("en")


async def rule_out(world, item, who, ruling=Ruling.WITHDRAW):
    declared = await declare(world, item, who)
    assert (await rule(world, declared, ruling, declared.asked)).ruling is ruling
    return declared


async def seat_deputy(world, meeting, seat, by=LEAD):
    noted = await world.do(note_acting, NoteActing, by, meeting=meeting, seat=seat, person=COLLEAGUE)
    assert hasattr(noted, "there"), noted


async def name_deputy(world, meeting, member, **facts):
    await answer(world, await name(world, by=member, scope="meeting", meeting=meeting, **facts))


async def hand_over(world, meeting, seat, by=LEAD):
    return await world.do(preside, Preside, by, meeting=meeting, seat=seat)


async def assert_verifies(world):
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()
