"""What happens to a body's channel: archived, shared, Quorate removed or invited back; and meeting in another one."""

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
from bot.text import own

_TROUBLE = {
    "channel_archive": "archived",
    "group_archive": "archived",
    "channel_left": "removed",
    "group_left": "removed",
    "channel_deleted": "gone",
    "group_deleted": "gone",
    "channel_shared": "shared",
}


async def trouble(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(channel_trouble, ChannelTrouble(act=tap.act, channel=tap.channel, why=_TROUBLE[tap.name]))
    return None


async def back(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(channel_back, ChannelBack(act=tap.act, channel=tap.channel))
    return None


async def restored(desk: HandlerContext, tap: Interaction) -> Answer:
    """A channel is no more archived. It can be written to only once Quorate is in it again."""
    if (await look_at(desk, tap.channel)).trouble is None:
        return await back(desk, tap)
    await desk.run(channel_trouble, ChannelTrouble(act=tap.act, channel=tap.channel, why="restored"))
    return None


async def renamed(desk: HandlerContext, tap: Interaction) -> Answer:
    """A private channel is being shared: Slack gives it another id. That it is shared may have been said before."""
    before, after = (str(tap.event[f"{which}_channel_id"]) for which in ("old", "new"))
    heard = await desk.run(channel_renamed, ChannelRenamed(act=tap.act, before=before, channel=after))
    if heard.bodies and (await look_at(desk, after)).shared:
        shared = replace(tap.act, request=f"{tap.act.request}:shared")
        await desk.run(channel_trouble, ChannelTrouble(act=shared, channel=after, why="shared"))
    return None


async def joined(desk: HandlerContext, tap: Interaction) -> Answer:
    """Somebody joined a channel; it matters when it is Quorate itself."""
    return await back(desk, tap) if tap.bot and tap.act.person == tap.bot else None


async def message_deleted(desk: HandlerContext, tap: Interaction) -> None:
    """Somebody removed a message: where it was a card of ours, it is posted again."""
    before = tap.event.get("previous_message") or {}
    if not before or before.get("user", tap.bot) == tap.bot:
        await desk.run(channel_back, ChannelBack(act=tap.act, channel=tap.channel, quietly=True))


async def move(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate move KEY`, typed in the channel in which the body is to meet from now on."""
    said = await desk.words(tap)
    key = body_typed(tap.text)
    if not key:
        found = await desk.read(bodies_in_charge_of, DraftsQuery(act=tap.act))
        if len(found) != 1:
            return said.say("move-which", keys=said.listing((body.key for body in found), of_choices=True))
        key = found[0].key
    seen = await look_at(desk, tap.channel)
    if seen.trouble is not None:
        return said.finding(seen.trouble, None)
    answer = await desk.run(move_body, MoveBody(act=tap.act, key=key, channel=tap.channel))
    if isinstance(answer, Refusal):
        return said.reason(answer.finding, None)
    return said.say("moved-done", body=own(answer.name, 100))


VERBS = {"move": move}
EVENTS = {
    **dict.fromkeys(_TROUBLE, trouble),
    "channel_id_changed": renamed,
    "channel_unarchive": restored,
    "group_unarchive": restored,
    "member_joined_channel": joined,
}
