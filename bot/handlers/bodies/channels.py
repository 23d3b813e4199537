"""Slack handlers for events in a committee's channel, such as archiving or sharing, and for moving to another."""

from __future__ import annotations

from dataclasses import replace

from bot.handlers.bodies.founding_steps import look_at
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Refusal
from bot.rules.parsing.references import body_typed
from bot.services.bodies.channels import (
    ChannelBack,
    ChannelRenamed,
    ChannelTrouble,
    MoveBody,
    channel_back,
    channel_renamed,
    channel_trouble,
    move_body,
)
from bot.services.read_models.drafts import DraftsQuery, bodies_in_charge_of
from bot.text import Words, own

_PROBLEM_BY_EVENT = {
    "channel_archive": "archived",
    "group_archive": "archived",
    "channel_left": "removed",
    "group_left": "removed",
    "channel_deleted": "gone",
    "group_deleted": "gone",
    "channel_shared": "shared",
}


async def trouble(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record that a channel was archived, deleted or shared, or that Quorate was removed from it."""
    await desk.run(channel_trouble, ChannelTrouble(act=tap.act, channel=tap.channel, why=_PROBLEM_BY_EVENT[tap.name]))
    return None


async def back(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record that Quorate can post in a channel again."""
    await desk.run(channel_back, ChannelBack(act=tap.act, channel=tap.channel))
    return None


async def restored(desk: HandlerContext, tap: Interaction) -> Answer:
    """Handle a channel being unarchived. Quorate can post there only once it is a member again."""
    if (await look_at(desk, tap.channel)).trouble is None:
        return await back(desk, tap)
    await desk.run(channel_trouble, ChannelTrouble(act=tap.act, channel=tap.channel, why="restored"))
    return None


async def renamed(desk: HandlerContext, tap: Interaction) -> Answer:
    """Handle a private channel getting a new ID, which happens when it is shared.

    The event for the sharing may have arrived first, so check here whether the channel is shared.
    """
    before, after = (str(tap.event[f"{which}_channel_id"]) for which in ("old", "new"))
    result = await desk.run(channel_renamed, ChannelRenamed(act=tap.act, before=before, channel=after))
    if result.bodies and (await look_at(desk, after)).shared:
        shared = replace(tap.act, request=f"{tap.act.request}:shared")
        await desk.run(channel_trouble, ChannelTrouble(act=shared, channel=after, why="shared"))
    return None


async def joined(desk: HandlerContext, tap: Interaction) -> Answer:
    """Resume posting in a channel if the user who joined it is Quorate itself."""
    return await back(desk, tap) if tap.bot and tap.act.person == tap.bot else None


async def message_deleted(desk: HandlerContext, tap: Interaction) -> None:
    """Handle a deleted message. If it was one of Quorate's cards, post the card again."""
    before = tap.event.get("previous_message") or {}
    if not before or before.get("user", tap.bot) == tap.bot:
        await desk.run(channel_back, ChannelBack(act=tap.act, channel=tap.channel, quietly=True))


async def move(desk: HandlerContext, tap: Interaction) -> Answer:
    """Move a committee to the channel in which `/quorate move KEY` was typed."""
    words = await desk.words(tap)
    key = body_typed(tap.text)
    own_keys = [body.key for body in await desk.read(bodies_in_charge_of, DraftsQuery(act=tap.act))]
    if not key and not own_keys:
        return words.say("appoint-nobody")
    if problem := await _check_destination(desk, tap.channel, words):
        return _explain_move(own_keys, words) if key and key not in own_keys else problem
    if not key and len(own_keys) > 1:
        return _explain_move(own_keys, words)
    answer = await desk.run(move_body, MoveBody(act=tap.act, key=key or own_keys[0], channel=tap.channel))
    if isinstance(answer, Refusal):
        is_unknown = answer.finding.code == "no-such-body"
        return _explain_move(own_keys, words) if is_unknown else words.reason(answer.finding, None)
    return words.say("moved-done", body=own(answer.name, 100))


async def _check_destination(desk: HandlerContext, channel_id: str, words: Words) -> str:
    """Say why no committee can move to a channel, or return "" if one can."""
    if channel_id.startswith("D"):
        return words.say("move-not-here")
    channel = await look_at(desk, channel_id)
    if channel.trouble is not None:
        return words.finding(channel.trouble, None)
    return "" if channel.is_channel else words.say("move-unconfirmed")


def _explain_move(keys: list[str], words: Words) -> str:
    which = [words.say("move-which", keys=words.listing(keys, of_choices=True))] if keys else []
    return " ".join([words.say("move-purpose"), *which, words.say("move-a-meeting")])


VERBS = {"move": move}
EVENTS = {
    **dict.fromkeys(_PROBLEM_BY_EVENT, trouble),
    "channel_id_changed": renamed,
    "channel_unarchive": restored,
    "group_unarchive": restored,
    "member_joined_channel": joined,
}
