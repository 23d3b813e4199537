"""Issue and redeem trigger IDs (one use in three seconds) and response URLs (five uses in half an hour)."""

import secrets
from collections import OrderedDict
from collections.abc import Callable
from dataclasses import dataclass, field

from bot.demo.simulator.errors import SlackError

TRIGGER_SECONDS = 3.0
REPLY_SECONDS = 1800.0
REPLY_USES = 5
KEPT = 10_000


@dataclass(slots=True)
class Trigger:
    """A trigger ID, which lets the app open one view for a user. `view` is set if it came from a modal."""

    user: str
    until: float
    view: str | None = None
    used: bool = False


@dataclass(slots=True)
class Reply:
    """A response URL for one conversation. `ts` identifies the message whose button was pressed, if any."""

    user: str
    channel: str
    until: float
    ts: str | None = None
    uses: int = 0


@dataclass(slots=True)
class Passes:
    """Stores the latest 10,000 trigger IDs and the latest 10,000 response URLs."""

    clock: Callable[[], float]
    team: str
    triggers: OrderedDict[str, Trigger] = field(default_factory=OrderedDict)
    replies: OrderedDict[str, Reply] = field(default_factory=OrderedDict)
    _number: int = 0

    def trigger(self, user: str, view: str | None = None) -> str:
        self._number += 1
        name = f"{self._number}.{int(self.clock() * 1000)}.{secrets.token_hex(16)}"
        self.triggers[name] = Trigger(user=user, until=self.clock() + TRIGGER_SECONDS, view=view)
        if len(self.triggers) > KEPT:
            self.triggers.popitem(last=False)
        return name

    def redeem(self, name: str) -> Trigger:
        """Use up a trigger ID. Raise `invalid_trigger_id`, `exchanged_trigger_id` or `expired_trigger_id`."""
        trigger = self.triggers.get(name)
        if trigger is None:
            raise SlackError("invalid_trigger_id")
        if trigger.used:
            raise SlackError("exchanged_trigger_id")
        if self.clock() > trigger.until:
            raise SlackError("expired_trigger_id")
        trigger.used = True
        return trigger

    def reply(self, user: str, channel: str, ts: str | None = None) -> str:
        """Issue a response URL and return the last part of its path."""
        name = f"{self.team}/{secrets.token_hex(12)}"
        self.replies[name] = Reply(user=user, channel=channel, until=self.clock() + REPLY_SECONDS, ts=ts)
        if len(self.replies) > KEPT:
            self.replies.popitem(last=False)
        return name

    def spend(self, name: str) -> Reply:
        """Count one use of a response URL. Raise `used_url` or `expired_url` with status 404, as Slack does."""
        reply = self.replies.get(name)
        if reply is None or self.clock() > reply.until:
            raise SlackError("expired_url", status=404)
        if reply.uses >= REPLY_USES:
            raise SlackError("used_url", status=404)
        reply.uses += 1
        return reply
