"""The `chat.*`, `views.*` and `blocks.validate` methods, for messages, modals and the Home tab."""

import json
import re
from typing import Any

from bot.demo.simulator.api.methods import Call, method
from bot.demo.simulator.blocks.elements import MARKUP
from bot.demo.simulator.blocks.surfaces import broadcasts, check_message, check_view, name_blocks
from bot.demo.simulator.errors import Json, SlackError, invalid_arguments
from bot.demo.simulator.stage import Stage
from bot.demo.simulator.workspace.modals import View
from bot.demo.simulator.workspace.world import Channel, Message

MAX_TEXT_LENGTH = 40_000
MAX_UPDATE_LENGTH = 4_000
"""In UTF-8 bytes. Slack's reference says characters, but openclaw/openclaw#115027 measured bytes."""
MAX_METADATA_LENGTH = 16_000

_PROBLEM = re.compile(r"\[ERROR\] (?P<message>.*) \[json-pointer:(?P<pointer>.*)\]", re.DOTALL)
_ROOTS = {"blocks": "/blocks", "message": "", "view": "/view"}
"""What other methods put in front of a pointer. This method's pointers start at the argument itself."""


def compose(text: str | None, blocks: Any, *, most: int, fresh: int) -> tuple[str, list[Json]]:
    """Validate a message's text and blocks, and return them with any missing block and action IDs filled in.

    `most` is the maximum text length, and `fresh` is a unique number for generated IDs. Raise `no_text`,
    `msg_too_long`, `invalid_blocks_format` or `invalid_blocks`.
    """
    if not text and not blocks:
        raise SlackError("no_text")
    if text is not None and len(text) > most:
        raise SlackError("msg_too_long")
    if text and not re.fullmatch(MARKUP, text):
        raise SlackError("invalid_arguments")
    if blocks is None:
        return text or "", []
    if not isinstance(blocks, list):
        raise SlackError("invalid_blocks_format")
    check_message(blocks)
    return text or "", name_blocks(blocks, fresh)


def metadata_of(value: Any) -> Json | None:
    """Validate and return message metadata. Raise `invalid_metadata_format` or `metadata_too_large`."""
    if value is None:
        return None
    shape = isinstance(value, dict) and set(value) == {"event_type", "event_payload"}
    if not shape or not isinstance(value["event_type"], str) or not isinstance(value["event_payload"], dict):
        raise SlackError("invalid_metadata_format")
    if len(json.dumps(value)) > MAX_METADATA_LENGTH:
        raise SlackError("metadata_too_large")
    metadata: Json = value
    return metadata


def pace(stage: Stage, channel: Channel) -> None:
    """Enforce the limit of one message a second per channel, if it is enabled. Raise `ratelimited` (429)."""
    if not stage.weather.channel_limit:
        return
    now = stage.world.clock()
    if now - stage.posted_at.get(channel.id, 0.0) < 1:
        raise SlackError("ratelimited", status=429, headers={"Retry-After": "1"})
    stage.posted_at[channel.id] = now


def _resolve_channel(call: Call) -> Channel:
    """Return the channel to post in. The `channel` argument may be a user ID, meaning a direct message."""
    name = str(call["channel"])
    world = call.stage.world
    if name in world.people:
        person = world.people[name]
        if person.kind in {"bot", "deactivated"}:
            raise SlackError("channel_not_found")
        return world.direct_message(name)
    channel = call.channel()
    if channel.archived:
        raise SlackError("is_archived")
    if call.bot not in channel.members:
        raise SlackError("not_in_channel")
    if channel.with_user and world.people[channel.with_user].kind == "deactivated":
        raise SlackError("user_disabled")
    return channel


@method(
    "chat.postMessage",
    "channel! text blocks:json metadata:json thread_ts reply_broadcast:bool client_msg_id mrkdwn:bool parse "
    "link_names:bool unfurl_links:bool unfurl_media:bool",
    scope="chat:write",
    write=True,
)
def post_message(call: Call) -> Json:
    world = call.stage.world
    channel = _resolve_channel(call)
    text, blocks = compose(call["text"], call["blocks"], most=MAX_TEXT_LENGTH, fresh=world.fresh())
    metadata = metadata_of(call["metadata"])
    thread = call["thread_ts"]
    if thread is not None and thread not in channel.messages:
        raise SlackError("thread_not_found")
    if thread is not None and channel.messages[thread].is_reply:
        thread = channel.messages[thread].thread_ts
    pace(call.stage, channel)
    message = world.post(
        channel,
        call.bot,
        text,
        blocks=blocks,
        metadata=metadata,
        thread_ts=thread,
        broadcast=bool(call["reply_broadcast"]),
        client_msg_id=call["client_msg_id"],
    )
    _note_for_ledger(call, channel, message)
    payload = message.as_json(team=world.team_id, metadata=True)
    return {"channel": channel.id, "ts": message.ts, "message": payload}


@method(
    "chat.update",
    "channel! ts! text blocks:json metadata:json parse link_names:bool reply_broadcast:bool",
    scope="chat:write",
    write=True,
)
def update(call: Call) -> Json:
    world = call.stage.world
    channel = call.channel()
    message = _get_own_message(call, channel, "cant_update_message")
    if len((call["text"] or "").encode(errors="replace")) > MAX_UPDATE_LENGTH:
        raise SlackError("msg_too_long")
    text, blocks = compose(call["text"], call["blocks"], most=MAX_UPDATE_LENGTH, fresh=world.fresh())
    changes: Json = {"text": text, "blocks": blocks if call["blocks"] is not None or call["text"] else message.blocks}
    if call["metadata"] is not None:
        changes["metadata"] = metadata_of(call["metadata"])
    world.edit(channel, message, **changes)
    _note_for_ledger(call, channel, message)
    payload = message.as_json(team=world.team_id, metadata=True)
    return {"channel": channel.id, "ts": message.ts, "text": text, "message": payload}


@method("chat.delete", "channel! ts!", scope="chat:write", write=True)
def delete(call: Call) -> Json:
    channel = call.channel()
    message = _get_own_message(call, channel, "cant_delete_message")
    call.stage.world.delete(channel, message)
    _note_for_ledger(call, channel, message)
    return {"channel": channel.id, "ts": message.ts}


@method(
    "chat.postEphemeral",
    "channel! user! text blocks:json thread_ts parse link_names:bool",
    scope="chat:write",
    write=True,
)
def post_ephemeral(call: Call) -> Json:
    world = call.stage.world
    channel = call.channel()
    if channel.archived:
        raise SlackError("is_archived")
    if call.bot not in channel.members:
        raise SlackError("not_in_channel")
    person = call.person(call["user"])
    if person.id not in channel.members:
        raise SlackError("user_not_in_channel")
    text, blocks = compose(call["text"], call["blocks"], most=MAX_TEXT_LENGTH, fresh=world.fresh())
    message = world.whisper(channel, person.id, text, blocks=blocks, thread_ts=call["thread_ts"])
    _note_for_ledger(call, channel, message)
    return {"message_ts": message.ts}


@method("chat.getPermalink", "channel! message_ts!")
def permalink(call: Call) -> Json:
    channel = call.channel()
    if call["message_ts"] not in channel.messages:
        raise SlackError("message_not_found")
    stamp = call["message_ts"].replace(".", "")
    return {"channel": channel.id, "permalink": f"{call.stage.url}/archives/{channel.id}/p{stamp}"}


def _get_own_message(call: Call, channel: Channel, error_code: str) -> Message:
    """Return the message named by the call, which must be the bot's own.

    Raise `message_not_found`, `is_inactive`, or `error_code` if someone else posted it.
    """
    message = channel.messages.get(str(call["ts"]))
    if message is None:
        raise SlackError("message_not_found")
    if message.user != call.bot:
        raise SlackError(error_code)
    if channel.archived:
        raise SlackError("is_inactive")
    return message


def _note_for_ledger(call: Call, channel: Channel, message: Message) -> None:
    call.note.update(
        channel=channel.id,
        ts=message.ts,
        text=message.text,
        metadata=message.metadata,
        user=message.audience or channel.with_user,
        thread_ts=message.thread_ts,
        pages=broadcasts(message.text, message.blocks),
    )


# The `blocks.validate` method, which checks blocks, a message or a view without showing it to anyone.
# See https://docs.slack.dev/reference/methods/blocks.validate.


@method("blocks.validate", "blocks:json message:json view:json")
def validate(call: Call) -> Json:
    if len(call.args) != 1:
        messages = ["must provide exactly one of `blocks`, `view`, or `message`"]
        raise SlackError("invalid_arguments", response_metadata={"messages": messages})
    ((argument, payload),) = call.args.items()
    fields = payload if isinstance(payload, dict) else {}
    try:
        if argument == "view":
            check_view(payload, kind="home" if fields.get("type") == "home" else "modal")
        else:
            check_message(payload if argument == "blocks" else fields.get("blocks"))
    except SlackError as error:
        problems = error.extra.get("response_metadata", {}).get("messages", [error.code])
        errors = [_describe_problem(problem, _ROOTS[argument]) for problem in problems]
        raise SlackError(f"invalid_{argument}", errors=errors) from None
    return {}


def _describe_problem(problem: str, root: str) -> Json:
    """Return an entry of `errors`. Slack adds a `constraint`, which the simulator's validators do not record."""
    match = _PROBLEM.fullmatch(problem)
    message, pointer = (match["message"], match["pointer"]) if match else (problem, "")
    return {"code": "failed_constraint", "message": message, "pointer": pointer.removeprefix(root)}


@method("views.open", "trigger_id! view!:json", write=True)
def open_view(call: Call) -> Json:
    trigger = call.stage.passes.redeem(call["trigger_id"])
    return _build_view_response(call, call.stage.modals.open(trigger.user, call["view"]))


@method("views.push", "trigger_id! view!:json", write=True)
def push_view(call: Call) -> Json:
    trigger = call.stage.passes.redeem(call["trigger_id"])
    if trigger.view is None or call.stage.modals.find(trigger.view) is None:
        raise SlackError("invalid_trigger_id")
    return _build_view_response(call, call.stage.modals.push(trigger.user, call["view"]))


@method("views.update", "view!:json view_id external_id hash", write=True)
def update_view(call: Call) -> Json:
    if not call["view_id"] and not call["external_id"]:
        raise invalid_arguments("must define either `view_id` or `external_id` [json-pointer:]")
    view = call.stage.modals.find(call["view_id"], call["external_id"])
    if view is None:
        raise SlackError("not_found")
    return _build_view_response(call, call.stage.modals.update(view, call["view"], call["hash"]))


@method("views.publish", "user_id! view!:json hash", write=True)
def publish_view(call: Call) -> Json:
    if not call.stage.manifest.home_tab:
        raise SlackError("not_enabled")
    person = call.person(call["user_id"])
    if person.kind == "deactivated":
        raise SlackError("user_disabled")
    return _build_view_response(call, call.stage.modals.publish(person.id, call["view"], call["hash"]))


def _build_view_response(call: Call, view: View) -> Json:
    call.note.update(user=view.user, view=view.id)
    return {"view": call.stage.modals.as_slack(view)}
