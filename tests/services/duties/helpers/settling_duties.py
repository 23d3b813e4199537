from bot.services.duties.marking_done import SayDutyDone, say_duty_done


async def say(world, by, duty, note=""):
    return await world.do(say_duty_done, SayDutyDone, by, body=world.body, duty=duty, note=note)
