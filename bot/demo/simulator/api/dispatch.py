"""Dispatch Web API calls, posts to a `response_url` and file transfers, with their checks and injected faults."""

import asyncio
import json
import math
from typing import Any

from aiohttp import web

from bot.demo.simulator.api import chat, conversations
from bot.demo.simulator.api.chat import MAX_TEXT_LENGTH, compose, metadata_of
from bot.demo.simulator.api.methods import METHODS, Call, declare, read_body, sort_out
from bot.demo.simulator.blocks.surfaces import broadcasts
from bot.demo.simulator.errors import Json, SlackError
from bot.demo.simulator.fault_injection import Rule
from bot.demo.simulator.stage import Stage
from bot.demo.simulator.workspace.call_log import Entry
from bot.demo.simulator.workspace.triggers import Reply
from bot.demo.simulator.workspace.world import Channel, Message

FEATURES = (chat, conversations)
HTML = "<html><head><title>Slack</title></head><body><h1>Something is not right here</h1></body></html>"

ARGUMENTS = declare(
    "text blocks:json response_type replace_original:bool delete_original:bool metadata:json thread_ts "
    "unfurl_links:bool unfurl_media:bool mrkdwn:bool"
)

SIGN_IN_PAGE = "<!DOCTYPE html><title>Slack</title><h1>Sign in to your workspace</h1>"
"""The page that Slack serves, with status 200, instead of a private file if the token is missing or wrong."""
MAX_UPLOAD_BYTES = 2**30
"""Slack's limit for one file."""
UPLOAD = "upload"
"""The name used for uploads in fault rules and the ledger, since an upload is not a Web API method."""


def connection_of(request: web.Request) -> str:
    """Return the client's "host:port", which identifies the connection that the request arrived on."""
    peer = request.transport.get_extra_info("peername") if request.transport else None
    return f"{peer[0]}:{peer[1]}" if peer else ""


async def serve(stage: Stage, request: web.Request) -> web.StreamResponse:
    """Answer one call of /api/{method}."""
    name = request.match_info["method"]
    await request.read()  # Read now, so that a delayed call can still take effect after the client disconnects.

    async def accept() -> tuple[Json, Entry]:
        return perform(stage, name, await read_body(request), request)

    return await through_weather(stage, request, name, accept)


async def through_weather(stage: Stage, request: web.Request, name: str, accept: Any) -> web.StreamResponse:
    """Run one API call with any injected faults applied, and return the HTTP response.

    `accept()` performs the call and returns its response body and ledger entry.
    """
    fault: Rule | None = None
    for rule in stage.weather.strike("call", name):
        if rule.kind == "latency":
            await asyncio.sleep(rule.seconds)
        elif fault is None:
            fault = rule
    if fault is not None and not fault.accepted:
        stage.ledger.refuse(name, f"weather:{fault.kind}")
        return _build_faulty_response(request, fault, b"{}")
    try:
        answer, entry = await accept()
        if fault is not None and fault.kind == "double_accept":
            answer, entry = await accept()
            fault = None
    except SlackError as error:
        stage.ledger.refuse(name, error.code, error.extra or None)
        return web.json_response(error.as_json(), status=error.status, headers=error.headers)
    if fault is None:
        return web.json_response(answer, headers={"X-OAuth-Scopes": ",".join(sorted(stage.manifest.scopes or ()))})
    stage.ledger.lose(entry)
    return _build_faulty_response(request, fault, json.dumps(answer).encode())


def perform(stage: Stage, name: str, sent: Json, request: web.Request) -> tuple[Json, Entry]:
    """Check and run one method. Raises SlackError for everything that Slack would refuse."""
    spec = METHODS.get(name)
    if spec is None:
        raise SlackError("unknown_method", req_method=name)
    caller = _authenticate(stage, request, sent, spec.token)
    call = Call(stage=stage, method=name, args={})
    if spec.scope is not None:
        call.need(spec.scope)
    call.args = sort_out(sent, spec.arguments, strict=stage.strict)
    answer = {"ok": True, **spec.run(call)}
    entry = stage.ledger.accept(name, caller=caller, connection=connection_of(request), write=spec.write, **call.note)
    return answer, entry


def _authenticate(stage: Stage, request: web.Request, sent: Json, wanted: str) -> str:
    """Check the request's token and return the caller's ID (the bot user or the app).

    Raise `not_authed`, `invalid_auth`, `not_allowed_token_type` or the workspace's token error, such as
    `token_revoked`.
    """
    header = request.headers.get("Authorization", "")
    token = header.removeprefix("Bearer ").strip() if header.startswith("Bearer ") else sent.get("token")
    app = stage.world.app
    known = {app.bot_token: "bot", app.app_token: "app"}
    if not token:
        raise SlackError("not_authed")
    kind = known.get(str(token))
    if kind is None:
        raise SlackError("invalid_auth")
    if stage.world.token_error is not None:
        raise SlackError(stage.world.token_error)
    if kind != wanted:
        raise SlackError("not_allowed_token_type")
    return app.bot_user if kind == "bot" else app.id


def _build_faulty_response(request: web.Request, rule: Rule, answer: bytes) -> web.StreamResponse:
    match rule.kind:
        case "rate_limited":
            after = {"Retry-After": str(math.ceil(rule.seconds))}
            return web.json_response({"ok": False, "error": "ratelimited"}, status=429, headers=after)
        case "server_error":
            return web.Response(status=rule.status, text="upstream error", content_type="text/plain")
        case "html":
            return web.Response(text=HTML, content_type="text/html")
        case "cut_off":
            cut = answer[: max(len(answer) * 2 // 3, 1)]
            return web.Response(body=cut, content_type="application/json")
        case "error":
            return web.json_response({"ok": False, "error": rule.code})
        case _:
            if request.transport is not None:
                request.transport.abort()
            return web.Response()


async def serve_response_url(stage: Stage, request: web.Request) -> web.StreamResponse:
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


async def take(stage: Stage, request: web.Request) -> web.StreamResponse:
    """Store the uploaded bytes of a registered file. Respond with 400 if it is unknown or the length differs."""
    file = stage.files.get(request.match_info["file"])
    data = await request.clone(client_max_size=MAX_UPLOAD_BYTES).read()
    if file is None or len(data) != file.length:
        return web.Response(status=400, text="no such upload")

    async def accept() -> tuple[Json, Entry]:
        file.data = data
        origin = {"caller": stage.world.app.bot_user, "connection": connection_of(request)}
        return {"ok": True}, stage.ledger.accept(UPLOAD, **origin, write=True, files=(file.id,))

    return await through_weather(stage, request, UPLOAD, accept)


async def give(stage: Stage, request: web.Request) -> web.StreamResponse:
    """Serve the contents of a shared file, or the sign-in page if a required token is missing."""
    file = stage.files.get(request.match_info["file"])
    if file is None or file.data is None or not file.shared:
        raise web.HTTPNotFound
    if file.needs_token and request.headers.get("Authorization") != f"Bearer {stage.world.app.bot_token}":
        return web.Response(text=SIGN_IN_PAGE, content_type="text/html")
    details = file.as_json()
    disposition = "inline" if file.ending == "pdf" else "attachment"
    headers = {"Content-Disposition": f'{disposition}; filename="{file.name}"', "X-Content-Type-Options": "nosniff"}
    return web.Response(body=file.data, content_type=details["mimetype"], headers=headers)
