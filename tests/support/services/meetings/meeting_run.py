from bot.services.briefs.explanation import ExplainQuery, VerifyQuery, explain, verify
from tests.support.services.meeting_world import LEAD


async def replayed(world, decision):
    """Whether a replay gives what was announced, and the log agrees with what is stored."""
    found = await world.ask(explain, ExplainQuery, "", ref_or_id=decision)
    checked = await world.ask(verify, VerifyQuery, "")
    assert checked.problems == ()
    return found.announced_equals_replay


async def begun_again(world, meeting):
    from bot.services.meetings.chairing import Begin, begin

    await world.do(begin, Begin, LEAD, meeting=meeting)
    return meeting
