"""The methods for channels, direct messages, users and files."""

import math
from bisect import bisect_left, bisect_right
from collections.abc import Sequence

from bot.demo.simulator.api.methods import Call, method, page
from bot.demo.simulator.errors import Json, SlackError, invalid_arguments
from bot.demo.simulator.workspace.world import Channel, SharedFile

LIMITED_PAGE = 15

SCOPE = "files:write"
MAX_COMMENT_LENGTH = 4_000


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


@method("auth.test")
def auth_test(call: Call) -> Json:
    world = call.stage.world
    return {
        "url": f"{call.stage.url}/",
        "team": world.team_name,
        "user": world.people[world.app.bot_user].name,
        "team_id": world.team_id,
        "user_id": world.app.bot_user,
        "bot_id": world.app.bot_id,
        "is_enterprise_install": False,
    }


@method("apps.connections.open", token="app")  # noqa: S106  # which kind of token, not a token
def connections_open(call: Call) -> Json:
    return {"url": f"{call.stage.url.replace('http', 'ws', 1)}/link/?ticket={call.stage.sockets.ticket()}"}


@method("users.info", "user! include_locale:bool", scope="users:read")
def user_info(call: Call) -> Json:
    email = call.stage.manifest.grants("users:read.email")
    return {"user": call.person(call["user"]).as_user(locale=bool(call["include_locale"]), email=email)}


@method("users.list", "include_locale:bool limit:int cursor", scope="users:read")
def list_users(call: Call) -> Json:
    world = call.stage.world
    email = call.stage.manifest.grants("users:read.email")
    people = [person for person in world.people.values() if person.kind != "stranger"]
    listed, paging = page(people, call["cursor"], call["limit"], usual=1000)
    members = [person.as_user(locale=bool(call["include_locale"]), email=email) for person in listed]
    return {"members": members, "cache_ts": int(world.clock()), "response_metadata": paging}


@method("team.info", "team", scope="team:read")
def team_info(call: Call) -> Json:
    world = call.stage.world
    if call["team"] not in (None, world.team_id):
        raise SlackError("team_not_found")
    return {"team": {"id": world.team_id, "name": world.team_name, "domain": world.team_domain}}


@method("bots.info", "bot", scope="users:read")
def bot_info(call: Call) -> Json:
    app = call.stage.world.app
    if call["bot"] != app.bot_id:
        raise SlackError("bot_not_found")
    return {
        "bot": {"id": app.bot_id, "deleted": False, "name": app.name, "app_id": app.id, "user_id": app.bot_user},
    }


@method(
    "files.getUploadURLExternal", "filename! length!:int alt_txt snippet_type", scope=SCOPE, write=True,
)  # fmt: skip
def announce(call: Call) -> Json:
    """Register a file that the bot is about to upload, and return its upload URL and ID."""
    stage = call.stage
    if call["length"] <= 0:
        raise SlackError("missing_argument")
    file = SharedFile(id=f"F0FILE{stage.world.fresh()}", name=call["filename"], length=call["length"])
    stage.files[file.id] = file
    return {"upload_url": f"{stage.url}/upload/{file.id}", "file_id": file.id}


@method("files.delete", "file!", scope=SCOPE, write=True)
def delete_file(call: Call) -> Json:
    """Delete a file. A message that holds it stays."""
    if call.stage.files.pop(call["file"], None) is None:
        raise SlackError("file_not_found")
    return {}


@method(
    "files.completeUploadExternal",
    "files!:json channel_id channels:list initial_comment blocks:json thread_ts",
    scope=SCOPE,
    write=True,
)
def share(call: Call) -> Json:
    """Complete an upload and, if `channel_id` is given, post the files in a new message.

    The message has no metadata. Unlike `chat.postMessage`, this does not accept a user ID as the channel.
    """
    stage, world = call.stage, call.stage.world
    requested = [stage.files.get(str(file.get("id"))) for file in call["files"]]
    files = [file for file in requested if file is not None and file.data is not None]
    if not requested or len(files) != len(requested) or any(file.shared for file in files):
        raise SlackError("file_not_found")
    for file, details in zip(files, call["files"], strict=True):
        file.title = str(details.get("title") or "")
    if call["channel_id"]:
        channel = world.channels.get(call["channel_id"])
        if channel is None:
            raise SlackError("channel_not_found")
        if call.bot not in channel.members:
            raise SlackError("not_in_channel")
        text = (call["initial_comment"] or "")[:MAX_COMMENT_LENGTH]
        attachments = [file.as_json(stage.url) for file in files]
        message = world.post(channel, call.bot, text, files=attachments, thread_ts=call["thread_ts"])
        user = channel.with_user
        call.note.update(
            channel=channel.id, user=user, ts=message.ts, text=text, files=tuple(file.id for file in files)
        )
    for file in files:
        file.shared = True
    return {"files": [{"id": file.id, "title": file.title} for file in files]}


@method("files.info", "file!", scope="files:read")
def describe_file(call: Call) -> Json:
    """Return a shared file's details. `shares` lists the messages that contain it, by conversation."""
    file = call.stage.files.get(call["file"])
    if file is None or not file.shared:
        raise SlackError("file_not_found")
    shares: Json = {}
    for channel in call.stage.world.channels.values():
        for message in channel.messages.values():
            if any(shared["id"] == file.id for shared in message.files):
                by_channel = shares.setdefault("private" if channel.private else "public", {})
                by_channel.setdefault(channel.id, []).append({"ts": message.ts})
    return {"file": {**file.as_json(call.stage.url), "shares": shares}}
