"""Apply a person's notification setting to a message that is about to be sent for the first time."""

from collections.abc import Awaitable, Callable

from bot.services.reminders.preferences import Way, WayQuery, put_off, way_of
from storage.facts import Act, OutboxMessage
from storage.message_kinds import get_weight
from storage.message_traits import Weight
from storage.store import Store


async def suppress_by_preference(
    store: Store, message: OutboxMessage, is_in_channel: Callable[[OutboxMessage], Awaitable[bool]]
) -> bool:
    """Drop a message that its reader doesn't want, or move a request to their next digest. Return whether it was.

    A dropped message is stored as unsent, with the reason. `is_in_channel` says whether its reader can see the channel.
    """
    if message.sent_ts or message.to[0] in "CG" or get_weight(message.kind) is Weight.ALWAYS:
        return False
    act = Act(team=message.team, person=message.to, request="", via="delivery")
    meeting = str(message.data.get("meeting", ""))
    about = {"body": message.body or "", "decision": message.decision or "", "meeting": meeting}
    query = WayQuery(act=act, kind=message.kind, key=message.key, **about)
    match await store.read(way_of, query):
        case Way.IN_THE_MORNING if await store.run(put_off, query):
            await store.mark_sent(message, "", "")
        case Way.NOT_SENT:
            await store.dead_letter(message, "turned off by its reader")
        case Way.LEFT_TO_CHANNEL if await is_in_channel(message):
            await store.dead_letter(message, "left to the channel")
        case _:
            return False
    return True
