"""Loads the current data for an outbox message, and its recipient's language, just before it is rendered."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.bodies.known_people import LanguageQuery, language_of
from bot.services.bodies.languages import ChannelLanguageQuery, channel_language
from bot.services.common.write_ups import RECEIPT
from bot.services.corrections.notices import ABOUT_CORRECTIONS
from bot.services.people import proxy_vote_receipts
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.people.seated import Seated, SeatedQuery, seated
from bot.services.read_models.correcting import CorrectingQuery, read_correcting
from bot.services.read_models.decision import DecisionBrief
from bot.services.read_models.meeting import MeetingBrief, meeting_brief
from bot.services.read_models.own_proxy_votes import LodgedVotesQuery, read_lodged_votes
from bot.services.read_models.ratification_prompt import PROMPT_KINDS, PromptQuery, read_prompt
from bot.services.read_models.register import BriefQuery, brief
from bot.services.read_models.ruling_request import REQUEST_KINDS, ItemRequest, RequestQuery, read_ruling_request
from bot.services.read_models.write_up_receipt import ReceiptQuery, read_receipt
from bot.services.read_models.write_up_request import read_write_up_request
from bot.services.record.confirmation_requests import WRITE_UP_REQUEST
from bot.services.reminders.digests import DigestBrief, digest, digest_query
from bot.services.reminders.live_requests import LiveRequestQuery, list_asked_elsewhere, may_repeat_request
from bot.views.messages import AT_MEETINGS, KINDS_NEEDING_NAMES, KINDS_WITHOUT_FORECAST, RENDER_DAILY
from storage.facts import Act
from storage.facts.acts import Redraw

if TYPE_CHECKING:
    from storage.facts import OutboxMessage
    from storage.store import Store

About = DecisionBrief | MeetingBrief | Seated | ItemRequest
"""The subjects that a message can have, apart from a daily digest."""
KINDS_WITH_OWN_READER = frozenset(
    {*REQUEST_KINDS, *PROMPT_KINDS, *ABOUT_CORRECTIONS, RECEIPT, WRITE_UP_REQUEST, proxy_vote_receipts.RECEIPT}
)
"""The kinds of message that need more than the brief of their decision or meeting."""


async def load_message_data(
    store: Store, parcel: OutboxMessage, *, owed: bool = True, language: str = ""
) -> tuple[About | DigestBrief | None, str]:
    """Return the current state of the message's subject, and the language to render it in.

    A message is `owed` to its recipient even if they can no longer see its subject, but not on the web page or after
    a change that is not about them. `language` is the recipient's, if the caller has already read it.
    """
    person = parcel.to if parcel.to[0] not in "CG" else ""
    act = Act(team=parcel.team, person=person, request="", via="delivery")
    is_on_page = not owed
    owed = owed and parcel.redraw != Redraw.OTHERS
    if parcel.kind in RENDER_DAILY:
        digest_brief = await store.read(digest, digest_query(act, parcel.data))
        return digest_brief, language or await store.read(language_of, LanguageQuery(act=act))
    about: About | None = None
    if parcel.kind in REQUEST_KINDS:
        request = RequestQuery(act=act, conflict=str(parcel.data.get("conflict", "")), owed=owed)
        about = await store.read(read_ruling_request, request)
    elif parcel.decision and parcel.kind in PROMPT_KINDS:
        prompt = PromptQuery(act=act, decision=parcel.decision, meeting=str(parcel.data.get("meeting", "")), owed=owed)
        about = await store.read(read_prompt, prompt)
    elif parcel.decision:
        with_forecast = parcel.kind not in KINDS_WITHOUT_FORECAST
        # A deputy's receipt names the member. Other receipts name no one, and are sent in bursts.
        by_name = parcel.kind in KINDS_NEEDING_NAMES or parcel.data.get("capacity") == "alternate"
        query = BriefQuery(
            act=act,
            decision=parcel.decision,
            reader=person or None,
            outlook=with_forecast,
            names=by_name,
            owed=owed,
            certainty=False,
        )
        about = await store.read(brief, query)
        if about is not None and not is_on_page:
            about = await _note_live_requests(store, act, parcel, about)
    elif parcel.kind in AT_MEETINGS or parcel.kind in ABOUT_CORRECTIONS:
        about = await _read_meeting(store, act, parcel, owed=owed)
    elif parcel.kind in KINDS_NEEDING_NAMES:
        about = await store.read(seated, SeatedQuery(act=act, body=parcel.body))
    if person:
        return about, language or await store.read(language_of, LanguageQuery(act=act))
    if isinstance(about, DecisionBrief | MeetingBrief):
        return about, about.body.language
    return None, await store.read(channel_language, ChannelLanguageQuery(act=act, channel=parcel.to, body=parcel.body))


def has_subject(parcel: OutboxMessage) -> bool:
    """Return whether a message is rendered from a decision or a meeting, and not only from its own data."""
    return bool(parcel.decision) or parcel.kind in AT_MEETINGS or parcel.kind in REQUEST_KINDS


async def _note_live_requests(store: Store, act: Act, parcel: OutboxMessage, about: DecisionBrief) -> DecisionBrief:
    if about.reader is None or not may_repeat_request(parcel, about):
        return about
    asked = await store.read(list_asked_elsewhere, LiveRequestQuery(act=act, message=parcel, brief=about))
    return replace(about, reader=replace(about.reader, asked_elsewhere=asked))


async def _read_meeting(store: Store, act: Act, parcel: OutboxMessage, *, owed: bool) -> MeetingBrief | None:
    if parcel.kind == RECEIPT:
        return await store.read(read_receipt, _ask_about_receipt(act, parcel, owed=owed))
    if parcel.kind == proxy_vote_receipts.RECEIPT:
        return await store.read(read_lodged_votes, _ask_about_proxy(act, parcel, owed=owed))
    if parcel.kind in ABOUT_CORRECTIONS:
        return await store.read(read_correcting, _ask_about_corrections(act, parcel, act.person, owed=owed))
    query = MeetingQuery(act=act, meeting=str(parcel.data["meeting"]), reader=act.person or None, owed=owed)
    return await store.read(read_write_up_request if parcel.kind == WRITE_UP_REQUEST else meeting_brief, query)


def _ask_about_receipt(act: Act, parcel: OutboxMessage, *, owed: bool) -> ReceiptQuery:
    meeting, batch = str(parcel.data["meeting"]), str(parcel.data["batch"])
    entries = tuple(str(parcel.data.get("entries", "")).split())
    return ReceiptQuery(act=act, meeting=meeting, batch=batch, entries=entries, reader=act.person, owed=owed)


def _ask_about_proxy(act: Act, parcel: OutboxMessage, *, owed: bool) -> LodgedVotesQuery:
    mandate = str(parcel.data.get("mandate", ""))
    return LodgedVotesQuery(act=act, meeting=str(parcel.data["meeting"]), mandate=mandate, reader=act.person, owed=owed)


def _ask_about_corrections(act: Act, parcel: OutboxMessage, person: str, *, owed: bool) -> CorrectingQuery:
    meeting, named = str(parcel.data["meeting"]), tuple(str(parcel.data.get("corrections", "")).split())
    return CorrectingQuery(act=act, meeting=meeting, reader=person, owed=owed, is_message=True, corrections=named)
