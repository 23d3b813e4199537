"""Check that every message that was sent about a decision or a meeting equals a fresh rendering."""

import json
from contextlib import ExitStack
from datetime import datetime
from difflib import ndiff
from typing import TYPE_CHECKING, Any
from unittest.mock import patch

from bot.delivery import outbox
from bot.delivery.sending import Audiences, Sender
from bot.message_loading import load_message_data
from bot.services.participants.viewers import SeatedQuery
from bot.text import tongues
from bot.views.components.blocks import Message
from bot.views.confidential_messages import render_to_keep
from bot.views.decisions.layout import render_withheld
from bot.views.messages import render
from bot.views.notifications import finish_message
from storage.facts import Act, OutboxMessage
from storage.facts.acts import WITHHELD
from storage.message_kinds import has_trait
from storage.message_traits import Edits

if TYPE_CHECKING:
    from tests.simulation.checked_steps import CheckedSteps


_SENT = "SELECT team, key, sent_channel, sent_ts FROM outbox WHERE sent_ts <> '' AND state = 'sent' ORDER BY number"


class FreshMessages:
    """Remembers what was last sent to each place in Slack, and when each message was last rendered."""

    def __init__(self, steps: CheckedSteps, stack: ExitStack) -> None:
        self._steps, self._store = steps, steps.context.store
        self._sent: dict[tuple[str, str], Message] = {}
        self._rendered_at: dict[str, datetime] = {}
        self._languages: dict[str, str] = {}
        self.compared = 0
        send = Sender.send

        async def send_and_remember(sender: Sender, queued: OutboxMessage, message: Message, *args, **options) -> Any:
            place = await send(sender, queued, message, *args, **options)
            self._sent[place] = message
            return place

        async def load_and_remember(store: Any, queued: OutboxMessage, **options: Any) -> Any:
            self._rendered_at[queued.key] = steps.now()
            about, self._languages[queued.key] = await load_message_data(store, queued, **options)
            return about, self._languages[queued.key]

        stack.enter_context(patch.object(Sender, "send", send_and_remember))
        stack.enter_context(patch.object(outbox, "load_message_data", load_and_remember))

    async def check(self) -> None:
        """Report each outdated message. One that only the passing of time has changed is not a fault."""
        for team, key, *place in self._steps.database.execute(_SENT).fetchall():
            sent = self._sent.get((place[0], place[1]))
            if sent is None:
                continue
            query = SeatedQuery(act=Act(team=team, person=""), body="")
            message = await self._store.read(lambda tx, _query, key=key: tx.message(key), query)
            if not self._must_follow(message):
                continue
            self.compared += 1
            fresh = await self._render(message, self._steps.now())
            if fresh not in (None, sent) and await self._render(message, self._rendered_at[key]) != sent:
                self._steps.report(f"outdated message: {message.kind}", f"{key}\n{_describe_change(sent, fresh)}")

    def _must_follow(self, message: OutboxMessage) -> bool:
        """Someone who has lost their part in a committee keeps their messages as they were."""
        has_subject = message.decision or message.data.get("meeting") or message.data.get("meeting_id")
        if has_trait(message.kind, Edits.HISTORY) or message.sent_hash == WITHHELD or not has_subject:
            return False
        return self._steps.parts.has_part(message.to, message.body, message.decision)

    async def _render(self, queued: OutboxMessage, now: datetime) -> Message | None:
        with patch.object(self._store, "_clock", return_value=now):
            audience = await Audiences().read(self._store, queued)
            about, language = await load_message_data(self._store, queued, language=audience.language)
        if language != self._languages.get(queued.key, language):
            return None  # Choosing a language does not translate earlier messages.
        languages = tuple(words.at(now).for_zones(audience.zones) for words in tongues(language))
        if queued.to[0] not in "CG":
            message = render_to_keep(queued, about, languages)
        elif withheld := render_withheld(queued.kind, about, languages):
            return withheld
        else:
            message = render(queued.kind, about, queued.data, languages, again=True)
        if message is None:
            return None
        link = await self._steps.workspace.demo.bot.delivery.card_links.find_link(queued)
        return finish_message(queued.kind, about, message, link, languages)


def _describe_change(sent: Message, fresh: Message) -> str:
    before, after = (json.dumps([shown.text, shown.blocks], indent=0).splitlines() for shown in (sent, fresh))
    return "\n".join([line[:300] for line in ndiff(before, after) if line[0] in "+-" and len(line) > 30][:6])
