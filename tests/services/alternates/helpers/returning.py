from bot.services.alternates.at_meetings import AnswerReturn, AskToReturn, answer_return, ask_to_return
from tests.services.mandate_acts import sit
from tests.support.services.alternates.naming import answer, meeting, name
from tests.support.services.world import COLLEAGUE, PEOPLE


async def at_the_meeting(world, **more):
    """Dental's alternate for the meeting sits there; the lead presides."""
    given = await name(world, scope="meeting", meeting=await meeting(world))
    await answer(world, given)
    held = await sit(world, world.body, {"lead": PEOPLE["lead"], "dental": COLLEAGUE, **more})
    return given, held


async def ask(world, given, by="dental"):
    return await world.do(ask_to_return, AskToReturn, PEOPLE.get(by, by), mandate=given.mandate)


async def give_leave(world, given, by="lead", *, agree=True):
    return await world.do(answer_return, AnswerReturn, PEOPLE.get(by, by), mandate=given.mandate, agree=agree)


async def there(world, held):
    return await world.look(lambda tx: tx.present_seats(held))
