"""Handles message events. A typed "agree" is never a vote, so its author is sent the real buttons privately."""

from __future__ import annotations

from bot.handlers.bodies.channels import message_deleted
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.slack_people import SLACKBOT
from bot.handlers.decisions.looking_up import answer_direct_message, split_mention
from bot.services.votes.typed_votes import TypedWords, find_signature, nudge

_WRITTEN_BY_PEOPLE = frozenset({"", "file_share", "me_message", "thread_broadcast"})
"""Subtypes of a new message that a person wrote. The others are edits, notices from Slack and posts by apps."""


async def said(desk: HandlerContext, tap: Interaction) -> Answer:
    """Handle a message event: a deletion, a direct message to Quorate, a mention of it, or a typed vote.

    Someone whose message is only a word of assent or dissent, signed or not, is offered the vote buttons.
    """
    event = tap.event
    if event.get("subtype") == "message_deleted":
        await message_deleted(desk, tap)
        return None
    subtype = str(event.get("subtype") or "")
    # A file that Quorate shares can come back with no `bot_id`.
    if tap.act.person in {"", SLACKBOT, tap.bot} or event.get("bot_id") or subtype not in _WRITTEN_BY_PEOPLE:
        return None
    text, thread = str(event.get("text", "")), str(event.get("thread_ts", ""))
    # A mention arrives as an ordinary message, so the app_mentions:read scope is not needed.
    if event.get("channel_type") == "im" or split_mention(text, tap.bot)[0]:
        await answer_direct_message(desk, tap)
    elif (signature := find_signature(text)) is not None:
        await desk.run(nudge, TypedWords(act=tap.act, channel=tap.channel, thread=thread, signature=signature))
    return None


EVENTS = {"message": said}
