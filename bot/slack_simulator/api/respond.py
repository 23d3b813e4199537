"""Handle the app's posts to the `response_url` that comes with a button click or slash command."""

from __future__ import annotations

from aiohttp import web

from bot.slack_simulator.api.arguments import declare, read_body, sort_out
from bot.slack_simulator.api.chat import MAX_TEXT_LENGTH, compose, metadata_of
from bot.slack_simulator.api.front_desk import connection_of, through_weather
from bot.slack_simulator.blocks.mrkdwn import broadcasts
from bot.slack_simulator.errors import Json
from bot.slack_simulator.stage import Stage
from bot.slack_simulator.workspace.ledger import Entry
from bot.slack_simulator.workspace.passes import Reply
from bot.slack_simulator.workspace.state import Channel, Message

ARGUMENTS = declare(
    "text blocks:json response_type replace_original:bool delete_original:bool metadata:json thread_ts "
    "unfurl_links:bool unfurl_media:bool mrkdwn:bool"
)


async def serve(stage: Stage, request: web.Request) -> web.StreamResponse:
    """Answer one POST to /respond/{team}/{name}."""

    async def accept() -> tuple[Json, Entry]:
        name = f"{request.match_info['team']}/{request.match_info['name']}"
        sent = sort_out(await read_body(request), ARGUMENTS, strict=stage.strict)
        channel, message = answer(stage, stage.passes.spend(name), sent)
        entry = stage.ledger.accept(
            "response_url",
            caller=stage.world.app.bot_user,
            connection=connection_of(request),
            write=True,
            channel=channel.id,
            ts=message.ts if message else None,
            text=sent.get("text"),
            user=message.audience if message else None,
            pages=broadcasts(sent.get("text"), sent.get("blocks")),
        )
        return {"ok": True}, entry

    return await through_weather(stage, request, "response_url", accept)


def answer(stage: Stage, reply: Reply, sent: Json) -> tuple[Channel, Message | None]:
    """Apply a post to a response URL: replace or delete the original message, or add a new one.

    The message whose button was pressed is replaced for all its readers, unless `replace_original` is false.
    A new message is ephemeral unless `response_type` is "in_channel".
    """
    world = stage.world
    channel = world.channels[reply.channel]
    original = world.find(channel, reply.ts, reply.user) if reply.ts else None
    if sent.get("delete_original"):
        if original is not None:
            world.delete(channel, original)
        return channel, original
    text, blocks = compose(sent.get("text"), sent.get("blocks"), most=MAX_TEXT_LENGTH, fresh=world.fresh())
    if sent.get("replace_original") is not False and original is not None:
        world.edit(channel, original, text=text, blocks=blocks)
        return channel, original
    thread = sent.get("thread_ts")
    if sent.get("response_type") == "in_channel":
        metadata = metadata_of(sent.get("metadata"))
        posted = world.post(channel, world.app.bot_user, text, blocks=blocks, metadata=metadata, thread_ts=thread)
        return channel, posted
    return channel, world.whisper(channel, reply.user, text, blocks=blocks, thread_ts=thread)
