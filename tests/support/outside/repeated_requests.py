from bot.services.decisions.reminders import RemindNow, remind_now
from tests.support.services.meeting_world import LEAD
from tests.support.services.secrecy.months import accepted


def list_with(room, person, words):
    return [words in content for content in room.slack.list_contents(person)]


async def list_opened_with(room, person, words):
    return [words in content for content in await room.open_messages(person)]


async def queue_reminder(room, decision):
    await room.deliver(hours=1)
    accepted(await room.world.do(remind_now, RemindNow, LEAD, decision=decision))
