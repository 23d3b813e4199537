"""Looks up who will read an outbox message."""

from __future__ import annotations

import time
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from bot.services.bodies.audience import Audience, AudienceQuery, read_channel_audience, read_private_audience
from bot.services.minutes.copies import LETTER
from storage.facts import Act

if TYPE_CHECKING:
    from storage.facts import OutboxMessage
    from storage.store import Store

CACHE_SECONDS = 300


@dataclass(slots=True)
class Audiences:
    """A channel's audience is read for each new message. Edits use a cache, because every ballot edits the card."""

    _channels: dict[tuple[str, str], tuple[float, Audience]] = field(default_factory=dict)

    async def read(self, store: Store, message: OutboxMessage) -> Audience:
        is_channel = message.to[0] in "CG"
        if message.kind == LETTER or (is_channel and not message.body):
            return Audience()
        act = Act(team=message.team, person="" if is_channel else message.to, request="", via="delivery")
        if not is_channel:
            return await store.read(read_private_audience, AudienceQuery(act=act))
        key, now = (message.team, message.body), time.monotonic()
        expires, audience = self._channels.get(key, (now, Audience()))
        if not message.sent_ts or expires <= now:
            audience = await store.read(read_channel_audience, AudienceQuery(act=act, body=message.body))
            self._channels[key] = now + CACHE_SECONDS, audience
        return audience
