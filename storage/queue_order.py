"""Puts a card ahead of the messages that link to it, in the queue from which they are sent."""

from collections.abc import Collection, Mapping
from datetime import datetime, timedelta
from typing import Any

from storage.message_kinds import list_kinds
from storage.message_traits import Sending


def map_card_channels(messages: Collection[Mapping[str, Any]]) -> dict[str, datetime]:
    """Return, for each channel that is sent a card, a time just before the messages that link to the card.

    A request that went first would have no link, and would be edited once the card was posted. The time is for all
    the channel's messages, so that they keep their order.
    """
    channels = {message["decision"]: message["to"] for message in messages if message["kind"] == "card"}
    times: dict[str, datetime] = {}
    for message in messages:
        channel, ready_at = channels.get(message["decision"]), message["ready_at"]
        if channel and ready_at and message["kind"] in list_kinds(Sending.LINKS_TO_CARD):
            times[channel] = min(ready_at - timedelta.resolution, times.get(channel, ready_at))
    return times
