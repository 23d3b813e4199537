from datetime import timedelta

from bot.message_loading import load_message_data
from bot.text import words
from bot.views.messages import render
from tests.support.views.reading import read

RECEIPT, HOLD, SECOND = "write-up-receipt", timedelta(hours=2), timedelta(seconds=1)
PER_MOTION = {"card", "result", "result-notice", "recorded-receipt", "counted"}


async def deliver(world):
    """Send what is due. Return the kind, recipient and content of each new message, and of each edit."""
    posts, edits = [], []
    while due := await world.store.claim(200, world.now, 60):
        for message in due:
            shown = None
            if message.kind in PER_MOTION | {
                RECEIPT,
                "write-up-summary",
                "meeting-over",
                "vote-objected",
                "count-denied",
            }:
                about, _ = await load_message_data(world.store, message)
                shown = render(message.kind, about, message.data, (words().at(world.now),), again=bool(message.sent_ts))
            if shown is not None:
                (edits if message.sent_ts else posts).append((message.kind, message.to, shown))
            await world.store.mark_sent(message, message.to, "1.0" if shown else message.sent_ts)
    return posts, edits


def find(messages, kind, to):
    (message,) = [shown for name, reader, shown in messages if (name, reader) == (kind, to)]
    return message


def text(message):
    return " ".join(read(message.blocks))


def list_objections(blocks):
    controls = [block["accessory"] for block in blocks if "accessory" in block]
    return [control["value"] for control in controls if control["action_id"] == "vote.object"]
