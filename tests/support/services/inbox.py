"""What people have in Slack: each outbox message as it was last rendered, so that a stale copy shows."""

from bot.delivery.preferences import suppress_by_preference
from bot.message_loading import load_message_data
from bot.text import words
from bot.views.messages import render
from tests.support.services.world import TEAM
from tests.support.views.reading import buttons, read


async def is_in_channel(_message):
    return True


class Inbox:
    """Delivers the messages of some kinds, as each reader's notification setting allows, and discards the rest.

    Everyone is in the channel, so a member gets no copy of a result that is posted there.
    """

    def __init__(self, world, *kinds):
        self.world, self.kinds, self.sent, self.parcels = world, kinds, {}, {}
        self.seen = set()

    async def deliver(self):
        store, now = self.world.store, self.world.now
        while claimed := await store.claim(100, now, 60):
            for message in claimed:
                if message.team == TEAM and message.kind in self.kinds:
                    if await suppress_by_preference(store, message, is_in_channel):
                        continue
                    about, _ = await load_message_data(store, message)
                    if shown := render(
                        message.kind, about, message.data, (words().at(now),), again=bool(message.sent_ts)
                    ):
                        self.sent[message.id] = message.to, shown
                        self.parcels[message.id] = message
                await store.mark_sent(message, *(("D1", "1.0") if message.id in self.sent else ("", "")))

    async def read_new(self, start=""):
        """Return the reader and notification of each private message since the last call that starts like this."""
        await self.deliver()
        idents, self.seen = self.sent.keys() - self.seen, set(self.sent)
        new = (self.sent[ident] for ident in idents)
        return [(to, message.text) for to, message in new if to[0] != "C" and message.text.startswith(start)]

    async def messages(self, person):
        await self.deliver()
        return [message for to, message in self.sent.values() if to == person]

    async def texts(self, person):
        return ["\n".join(read(message.blocks)) for message in await self.messages(person)]

    async def actions(self, person):
        return [button["action_id"] for button in buttons((await self.messages(person))[-1].blocks)]
