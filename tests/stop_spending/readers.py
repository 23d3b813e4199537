"""What each person, and the channel, has been told about the spending. It goes only by the words that they receive."""

import re
from collections.abc import Collection
from dataclasses import dataclass, field

from bot.delivery.preferences import suppress_by_preference
from bot.message_loading import load_message_data
from bot.text import words
from bot.views.confidential_messages import render_to_keep
from bot.views.messages import render
from storage.facts import OutboxMessage
from tests.support.services.inbox import is_in_channel
from tests.support.services.world import CHANNEL, COLLEAGUE, PEOPLE, SEATS, SECRETARY, SIGNATORY, TEAM, World
from tests.support.views.reading import read

WATCHED = {CHANNEL, COLLEAGUE, SECRETARY, SIGNATORY, *(PEOPLE[SEATS[place]] for place in (0, 1, 8, 9, 11))}
"""One reader of each sort. The members are the Lead, a voter, the ninth voter, an opponent and an absentee."""
START = re.compile(r"[Ss]pending can (start|resume)")
GO_AHEAD = re.compile(rf"{START.pattern}|Carried|\bsigned\b")
"""Once a final result is signed, its messages need no instruction."""
STOP = re.compile(r"^Stop|Do not spend")


@dataclass(slots=True, kw_only=True)
class Received:
    to: str
    kind: str
    decisions: list[str]
    """A meeting's list of results is about several."""
    notification: str = ""
    text: str = ""
    edit: OutboxMessage | None = None
    """The latest edit, until someone reads the message again. Rendering every edit would take most of the time."""


@dataclass
class Readers:
    world: World
    messages: dict[str, Received] = field(default_factory=dict)

    async def deliver(self, spending: Collection[str]) -> list[Received]:
        """Send what is due about these decisions, and return the new messages. No one is notified of an edit."""
        store, new = self.world.store, []
        while claimed := await store.claim(200, self.world.now, 60):
            for message in claimed:
                decisions = [message.decision] if message.decision else str(message.data.get("entries", "")).split()
                if message.id in self.messages:
                    self.messages[message.id].edit = message
                elif message.team == TEAM and message.to in WATCHED and not set(spending).isdisjoint(decisions):
                    if await suppress_by_preference(store, message, is_in_channel):
                        continue
                    received = Received(to=message.to, kind=message.kind, decisions=decisions)
                    if await self._show(received, message):
                        self.messages[message.id] = received
                        new.append(received)
                await store.mark_sent(message, *(("D1", message.id) if message.id in self.messages else ("", "")))
        return new

    async def read_about(self, decision: str) -> list[Received]:
        """Return the messages about a decision, as they read now."""
        messages = [message for message in self.messages.values() if decision in message.decisions]
        for message in messages:
            if message.edit is not None:
                await self._show(message, message.edit)
        return messages

    async def _show(self, received: Received, message: OutboxMessage) -> bool:
        about, _ = await load_message_data(self.world.store, message, language="en")
        languages = (words().at(self.world.now),)
        if message.to[0] == "C":
            shown = render(message.kind, about, message.data, languages, again=bool(message.sent_ts))
        else:
            shown = render_to_keep(message, about, languages)
        if shown is not None:
            received.notification, received.text = shown.text, "\n".join(read(shown.blocks))
        received.edit = None
        return shown is not None
