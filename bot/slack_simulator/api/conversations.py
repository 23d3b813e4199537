"""The `conversations.*` methods, for channels and direct messages."""

from __future__ import annotations

import math
from bisect import bisect_left, bisect_right
from collections.abc import Sequence

from bot.slack_simulator.api.methods import Call, method, page
from bot.slack_simulator.errors import Json, SlackError, invalid_arguments
from bot.slack_simulator.workspace.state import Channel

LIMITED_PAGE = 15


@method("conversations.open", "users:list channel return_im:bool prevent_creation:bool", write=True)
def open_conversation(call: Call) -> Json:
    call.need("im:write")
    world = call.stage.world
    if call["channel"]:
        channel = call.channel()
        if not channel.is_im:
            raise SlackError("method_not_supported_for_channel_type")
        return _build_open_response(call, channel, already=True)
    users = call["users"] or []
    if not users:
        raise SlackError("users_list_not_supplied")
    if len(users) > 1:
        call.need("mpim:write")
        raise SlackError("method_not_supported_for_channel_type")
    person = call.person(users[0])
    if person.kind == "bot":
        raise SlackError("cannot_dm_bot")
    if person.kind == "deactivated":
        raise SlackError("user_disabled")
    already = person.id in world.direct
    if call["prevent_creation"] and not already:
        raise SlackError("channel_not_found")
    return _build_open_response(call, world.direct_message(person.id), already=already)


def _build_open_response(call: Call, channel: Channel, *, already: bool) -> Json:
    call.note.update(channel=channel.id, user=channel.with_user)
    conversation: Json = {"id": channel.id}
    if call["return_im"]:
        conversation = channel.as_conversation(call.bot)
    response: Json = {"channel": conversation}
    if already:
        response |= {"no_op": True, "already_open": True}
    return response


@method("conversations.info", "channel! include_locale:bool include_num_members:bool")
def info(call: Call) -> Json:
    conversation = call.channel("read").as_conversation(call.bot)
    if not call["include_num_members"]:
        conversation.pop("num_members", None)
    if call["include_locale"]:
        conversation["locale"] = "en-GB"
    return {"channel": conversation}


@method("conversations.members", "channel! limit:int cursor")
def members(call: Call) -> Json:
    channel = call.channel("read")
    user_ids, paging = page(list(channel.members), call["cursor"], call["limit"])
    return {"members": user_ids, "response_metadata": paging}


@method("conversations.invite", "channel! users!:list", write=True)
def invite(call: Call) -> Json:
    channel = _get_managed_channel(call)
    users = call["users"] or []
    for user in users:
        person = call.person(user)
        if person.id == call.bot:
            raise SlackError("cant_invite_self")
        if person.kind in {"deactivated", "single-channel-guest"}:
            raise SlackError("cant_invite" if person.kind == "deactivated" else "ura_max_channels")
        if person.id in channel.members:
            raise SlackError("already_in_channel")
    for user in users:
        call.stage.world.join(channel, str(user))
    call.note.update(channel=channel.id, user=",".join(map(str, users)))
    return {"channel": channel.as_conversation(call.bot)}


@method("conversations.kick", "channel! user!", write=True)
def kick(call: Call) -> Json:
    channel = _get_managed_channel(call)
    person = call.person(call["user"])
    if person.id == call.bot:
        raise SlackError("cant_kick_self")
    if person.id not in channel.members:
        raise SlackError("not_in_channel")
    call.stage.world.leave(channel, person.id)
    call.note.update(channel=channel.id, user=person.id)
    return {}


def _get_managed_channel(call: Call) -> Channel:
    """Return the call's channel, after checking that the bot may add and remove its members."""
    channel = call.channel()
    if channel.is_im:
        raise SlackError("method_not_supported_for_channel_type")
    call.need("groups:write" if channel.private else "channels:manage")
    _require_membership(call, channel)
    if channel.archived:
        raise SlackError("is_archived")
    return channel


@method("conversations.list", "types exclude_archived:bool limit:int cursor")
def list_conversations(call: Call) -> Json:
    families = {"public_channel": "channels", "private_channel": "groups", "im": "im", "mpim": "mpim"}
    wanted = [kind.strip() for kind in (call["types"] or "public_channel").split(",")]
    if any(kind not in families for kind in wanted):
        raise SlackError("invalid_types")
    for kind in wanted:
        call.need(f"{families[kind]}:read")
    chosen = {families[kind] for kind in wanted}
    conversations = [
        channel.as_conversation(call.bot)
        for channel in call.stage.world.channels.values()
        if channel.scope_family in chosen
        and (not channel.private or call.bot in channel.members)
        and not (call["exclude_archived"] and channel.archived)
    ]
    listed, paging = page(conversations, call["cursor"], call["limit"])
    return {"channels": listed, "response_metadata": paging}


@method("conversations.history", "channel! latest oldest inclusive:bool limit:int cursor include_all_metadata:bool")
def history(call: Call) -> Json:
    channel = call.channel("history")
    _require_membership(call, channel)
    if call.stage.history_interval:
        _limit_history(call)
    newest_first = list(reversed(_filter_by_time(call, channel.order)))
    return _build_message_page(call, channel, newest_first)


def _limit_history(call: Call) -> None:
    """Apply docs.slack.dev/changelog/2025/05/29/rate-limit-changes-for-non-marketplace-apps."""
    stage, now = call.stage, call.stage.world.clock()
    if (wait := stage.history_read_at + stage.history_interval - now) > 0:
        raise SlackError("ratelimited", status=429, headers={"Retry-After": str(math.ceil(wait))})
    stage.history_read_at = now
    call.args["limit"] = min(call["limit"] or LIMITED_PAGE, LIMITED_PAGE)


@method(
    "conversations.replies",
    "channel! ts! latest oldest inclusive:bool limit:int cursor include_all_metadata:bool",
)
def replies(call: Call) -> Json:
    channel = call.channel("history")
    _require_membership(call, channel)
    message = channel.messages.get(str(call["ts"]))
    parent = channel.messages.get(message.thread_ts) if message is not None and message.thread_ts else message
    if parent is None:
        raise SlackError("thread_not_found")
    return _build_message_page(call, channel, [parent.ts, *_filter_by_time(call, parent.replies)])


def _require_membership(call: Call, channel: Channel) -> None:
    if call.bot not in channel.members:
        raise SlackError("not_in_channel")


def _filter_by_time(call: Call, timestamps: list[str]) -> Sequence[str]:
    """Return the sorted timestamps between `oldest` and `latest`, with both ends if `inclusive` is set."""
    for name in ("oldest", "latest"):
        if call[name] and not call[name].replace(".", "", 1).isdigit():
            raise invalid_arguments(f"must be a timestamp [json-pointer:/{name}]")
    inclusive = bool(call["inclusive"])
    oldest, latest = (_pad_timestamp(call[name]) for name in ("oldest", "latest"))
    start = (bisect_left if inclusive else bisect_right)(timestamps, oldest) if oldest else 0
    end = (bisect_right if inclusive else bisect_left)(timestamps, latest) if latest else len(timestamps)
    return timestamps[start:end]


def _pad_timestamp(value: str | None) -> str:
    """Pad a timestamp ("0", "1700000000.5") so that it compares correctly with a message's `ts` as a string."""
    if not value:
        return ""
    seconds, _, rest = value.partition(".")
    return f"{int(seconds):010d}.{rest:0<6}"


def _build_message_page(call: Call, channel: Channel, timestamps: list[str]) -> Json:
    chosen, paging = page(timestamps, call["cursor"], call["limit"])
    team = call.stage.world.team_id
    messages = [channel.messages[ts].as_json(team=team, metadata=bool(call["include_all_metadata"])) for ts in chosen]
    has_more = bool(paging["next_cursor"])
    response: Json = {"messages": messages, "has_more": has_more}
    return response | ({"response_metadata": paging} if has_more else {})
