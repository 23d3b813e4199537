"""Loads the current data for an outbox message, and its recipient's language, just before it is rendered.

Anything that goes through `tx.derive_once` is worked out once for all the messages in a `SharedRead`, so it must not
depend on the reader.
"""

import asyncio
from collections import defaultdict
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from typing import TYPE_CHECKING, Any

from bot.services.bodies.languages import ChannelLanguageQuery, channel_language
from bot.services.bodies.profiles import LanguageQuery, language_of
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.meeting import MeetingBrief, meeting_brief
from bot.services.briefs.messages import (
    CurrentData,
    GivenActionQuery,
    ItemRequest,
    LodgedVotesQuery,
    PromptQuery,
    ReceiptQuery,
    RequestQuery,
    StoredWordsQuery,
    has_stored_words,
    read_current_data,
    read_given_action,
    read_lodged_votes,
    read_meeting_reminder,
    read_prompt,
    read_receipt,
    read_ruling_request,
    read_write_up_request,
)
from bot.services.briefs.register import BriefQuery, brief
from bot.services.participants.batch_reads import read_meeting
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.participants.viewers import Seated, SeatedQuery, seated
from bot.services.reminders.digests import DigestBrief, digest, digest_query
from bot.services.reminders.repeated_requests import LiveRequestQuery, list_asked_elsewhere, may_repeat_request
from bot.services.restore.holds import GateQuery, pass_gate
from bot.services.results.write_ups import RECEIPT
from bot.services.shared_writes import proxy_messages
from bot.services.shared_writes.confirmations import WRITE_UP_REQUEST
from bot.services.shared_writes.messages import is_members_receipt
from storage.facts import Act
from storage.facts.acts import Redraw
from storage.message_kinds import get_kind, has_trait
from storage.message_traits import Load, Source
from storage.queries.claiming import get_meeting_key

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from storage.facts import OutboxMessage
    from storage.store import Store
    from storage.transaction import Transaction

    _MeetingReader = Callable[[Transaction, Any], MeetingBrief | None]

About = DecisionBrief | MeetingBrief | Seated | ItemRequest | CurrentData
"""The subjects that a message can have, apart from a daily digest."""


@dataclass(slots=True)
class SharedRead:
    """One read for the messages about a meeting that were claimed together. Each gets a brief for its own recipient.

    The read starts after the claim. A change that it misses therefore marks the messages, and they are rendered again.
    """

    store: Store
    messages: list[OutboxMessage]
    _briefs: dict[str, MeetingBrief | None] | None = None
    _turn: asyncio.Lock = field(default_factory=asyncio.Lock)

    async def take(self, message: OutboxMessage) -> MeetingBrief | None:
        """Return a message's brief. If the shared read fails, each is read alone, so that only a faulty one fails."""
        async with self._turn:
            if self._briefs is None:
                self._briefs = {}
                with suppress(Exception):
                    self._briefs = await self._read_all()
        if message.id in self._briefs:
            return self._briefs.pop(message.id)
        return await self.store.read(*_ask_about_meeting(message))

    async def _read_all(self) -> dict[str, MeetingBrief | None]:
        queries = [(partial(_read_batched, read), query) for read, query in map(_ask_about_meeting, self.messages)]
        briefs = await self.store.read_together(self.messages[0].team, queries)
        return {message.id: about for message, about in zip(self.messages, briefs, strict=True)}


def share_reads(store: Store, claimed: Iterable[OutboxMessage]) -> dict[str, SharedRead]:
    """Return the read that each message about a meeting takes part in, by the message's ID."""
    by_meeting: dict[tuple[str, str], list[OutboxMessage]] = defaultdict(list)
    for message in claimed:
        if _shows_meeting(message) and (meeting := get_meeting_key(message)):
            by_meeting[meeting].append(message)
    reads = [SharedRead(store, messages) for messages in by_meeting.values()]
    return {message.id: read for read in reads for message in read.messages}


def _read_batched(read: _MeetingReader, tx: Transaction, query: MeetingQuery) -> MeetingBrief | None:
    read_meeting(tx, query.meeting)
    return read(tx, query)


async def load_message_data(
    store: Store, message: OutboxMessage, *, owed: bool = True, language: str = "", shared: SharedRead | None = None
) -> tuple[About | DigestBrief | None, str]:
    """Return the current state of the message's subject, and the language to render it in.

    A message is `owed` to its recipient even if they can no longer see its subject, but not on the web page or after
    a change that is not about them. `language` is the recipient's, if the caller has already read it.
    """
    act, is_on_page = _act_as_recipient(message), not owed
    person, owed = act.person, owed and message.redraw != Redraw.OTHERS
    if get_kind(message.kind).source is Source.TASKS:
        act = (await pass_gate(store, GateQuery(act=act))).act
        digest_brief = await store.read(digest, digest_query(act, message.data))
        return digest_brief, language or await store.read(language_of, LanguageQuery(act=act))
    about: About | None = None
    if has_trait(message.kind, Load.RULING_REQUEST) or is_members_receipt(message):
        owed = owed or is_members_receipt(message)  # A receipt takes only the ruling on its reader's own interest.
        request = RequestQuery(act=act, conflict=str(message.data.get("conflict", "")), owed=owed)
        about = await store.read(read_ruling_request, request)
    elif message.decision and has_trait(message.kind, Load.RATIFICATIONS):
        prompt = PromptQuery(
            act=act, decision=message.decision, meeting=str(message.data.get("meeting", "")), owed=owed
        )
        about = await store.read(read_prompt, prompt)
    elif message.decision:
        with_forecast = not has_trait(message.kind, Load.NO_FORECAST)
        # A deputy's receipt names the member. Other receipts name no one, and are sent in bursts.
        by_name = has_trait(message.kind, Load.NAMES) or message.data.get("capacity") == "alternate"
        query = BriefQuery(
            act=act,
            decision=message.decision,
            reader=person or None,
            outlook=with_forecast,
            names=by_name,
            owed=owed,
            certainty=False,
        )
        about = await store.read(brief, query)
        if about is not None and not is_on_page:
            about = await _note_live_requests(store, act, message, about)
    elif _shows_meeting(message):
        about = await (
            shared.take(message) if shared and not is_on_page else store.read(*_ask_about_meeting(message, owed=owed))
        )
    else:
        about = await _load_without_subject(store, act, message)
    if person:
        return about, language or await store.read(language_of, LanguageQuery(act=act))
    if isinstance(about, DecisionBrief | MeetingBrief):
        return about, about.body.language
    return None, await store.read(
        channel_language, ChannelLanguageQuery(act=act, channel=message.to, body=message.body)
    )


def has_subject(message: OutboxMessage) -> bool:
    """Return whether a message is rendered from a decision or a meeting, and not only from its own data."""
    return bool(message.decision) or _shows_meeting(message) or has_trait(message.kind, Load.RULING_REQUEST)


async def _load_without_subject(store: Store, act: Act, message: OutboxMessage) -> CurrentData | Seated | None:
    if act.person and has_stored_words(message):
        return await store.read(read_current_data, StoredWordsQuery(act=act, message=message))
    if has_trait(message.kind, Load.NAMES):
        return await store.read(seated, SeatedQuery(act=act, body=message.body))
    return None


async def _note_live_requests(store: Store, act: Act, message: OutboxMessage, about: DecisionBrief) -> DecisionBrief:
    if about.reader is None or not may_repeat_request(message, about):
        return about
    asked = await store.read(list_asked_elsewhere, LiveRequestQuery(act=act, message=message, brief=about))
    return replace(about, reader=replace(about.reader, asked_elsewhere=asked))


def _act_as_recipient(message: OutboxMessage) -> Act:
    return Act(team=message.team, person="" if message.to[0] in "CG" else message.to, request="", via="delivery")


def _shows_meeting(message: OutboxMessage) -> bool:
    return get_kind(message.kind).source is Source.MEETING


def _ask_about_meeting(message: OutboxMessage, *, owed: bool = True) -> tuple[_MeetingReader, MeetingQuery]:
    act, owed = _act_as_recipient(message), owed and message.redraw != Redraw.OTHERS
    if message.kind == RECEIPT:
        return read_receipt, _ask_about_receipt(act, message, owed=owed)
    if message.kind == proxy_messages.RECEIPT:
        return read_lodged_votes, _ask_about_proxy(act, message, owed=owed)
    if has_trait(message.kind, Load.CORRECTIONS):
        return read_correcting, _ask_about_corrections(act, message, act.person, owed=owed)
    if message.kind == "action-given":
        return read_given_action, _ask_about_action(act, message, owed=owed)
    query = MeetingQuery(act=act, meeting=str(message.data["meeting"]), reader=act.person or None, owed=owed)
    query = replace(query, with_hands=not has_trait(message.kind, Load.NO_HANDS))
    if message.kind == "meeting-tomorrow" and not message.data.get("is_warning"):
        return read_meeting_reminder, query
    return read_write_up_request if message.kind == WRITE_UP_REQUEST else meeting_brief, query


def _ask_about_receipt(act: Act, message: OutboxMessage, *, owed: bool) -> ReceiptQuery:
    meeting, batch = str(message.data["meeting"]), str(message.data["batch"])
    entries = tuple(str(message.data.get("entries", "")).split())
    return ReceiptQuery(
        act=act, meeting=meeting, batch=batch, entries=entries, reader=act.person, owed=owed, with_hands=False
    )


def _ask_about_action(act: Act, message: OutboxMessage, *, owed: bool) -> GivenActionQuery:
    meeting, action = str(message.data["meeting"]), str(message.data.get("action", ""))
    return GivenActionQuery(act=act, meeting=meeting, action=action, reader=act.person, owed=owed, with_hands=False)


def _ask_about_proxy(act: Act, message: OutboxMessage, *, owed: bool) -> LodgedVotesQuery:
    mandate = str(message.data.get("mandate", ""))
    return LodgedVotesQuery(
        act=act, meeting=str(message.data["meeting"]), mandate=mandate, reader=act.person, owed=owed
    )


def _ask_about_corrections(act: Act, message: OutboxMessage, person: str, *, owed: bool) -> CorrectingQuery:
    meeting, named = str(message.data["meeting"]), tuple(str(message.data.get("corrections", "")).split())
    return CorrectingQuery(act=act, meeting=meeting, reader=person, owed=owed, is_message=True, corrections=named)
