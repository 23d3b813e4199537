from bot.services.briefs.explanation import VerifyQuery, verify


async def list_problems(world):
    return (await world.ask(verify, VerifyQuery)).problems
