"""The simulated workspace's people, channels, messages and files, the operations on them, and its initial file."""

import mimetypes
import time
from bisect import bisect_left, bisect_right, insort
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from urllib.parse import quote
from zoneinfo import ZoneInfo

from bot.demo.simulator.errors import Json
from bot.demo.simulator.workspace.manifest import load_yaml

KINDS = ("member", "guest", "single-channel-guest", "stranger", "deactivated", "bot")

WHISPERS_KEPT = 30

SHIPPED = Path(__file__).with_name("workspace.yaml")


@dataclass(slots=True)
class Person:
    """A user of this workspace or, if `kind` is "stranger", an external user in a shared channel."""

    id: str
    name: str
    real_name: str
    title: str = ""
    kind: str = "member"
    group: str = ""
    tz: str = "Europe/London"
    locale: str = "en-GB"
    team: str = ""
    email: str = ""
    updated: int = 0

    def as_user(self, *, locale: bool = False, email: bool = False) -> Json:
        """Return Slack's user object. The time zone is left out for deactivated accounts."""
        zone = datetime.now(UTC).astimezone(ZoneInfo(self.tz))
        offset = zone.utcoffset()
        profile: Json = {
            "title": self.title,
            "real_name": self.real_name,
            "real_name_normalized": self.real_name,
            "display_name": self.real_name,
            "display_name_normalized": self.real_name,
            "team": self.team,
        }
        if email and self.email:
            profile["email"] = self.email
        user: Json = {
            "id": self.id,
            "team_id": self.team,
            "name": self.name,
            "deleted": self.kind == "deactivated",
            "profile": profile,
            "is_bot": self.kind == "bot" and self.id != "USLACKBOT",  # Slack does not mark Slackbot as a bot.
            "is_app_user": False,
            "updated": self.updated,
        }
        if self.kind != "deactivated":
            user |= {
                "real_name": self.real_name,
                "tz": self.tz,
                "tz_label": zone.tzname(),
                "tz_offset": int(offset.total_seconds()) if offset else 0,
                "is_admin": False,
                "is_owner": False,
                "is_primary_owner": False,
                "is_restricted": self.kind in {"guest", "single-channel-guest"},
                "is_ultra_restricted": self.kind == "single-channel-guest",
            }
        if self.kind == "stranger":
            user["is_stranger"] = True
        if locale:
            user["locale"] = self.locale
        return user


@dataclass(slots=True)
class Message:
    """A stored message. For an ephemeral message, `audience` is the only user who sees it."""

    channel: str
    ts: str
    user: str
    text: str = ""
    blocks: list[Json] = field(default_factory=list)
    files: list[Json] = field(default_factory=list)
    bot_id: str | None = None
    app_id: str | None = None
    metadata: Json | None = None
    thread_ts: str | None = None
    broadcast: bool = False
    edited: Json | None = None
    audience: str | None = None
    client_msg_id: str | None = None
    replies: list[str] = field(default_factory=list)
    state: dict[str, dict[str, dict[str, object]]] = field(default_factory=dict)

    @property
    def is_reply(self) -> bool:
        return self.thread_ts is not None and self.thread_ts != self.ts

    def as_json(self, *, team: str, metadata: bool = False) -> Json:
        """Return Slack's message object, with its metadata only if `metadata` is set."""
        payload: Json = {"type": "message", "user": self.user, "ts": self.ts, "text": self.text, "team": team}
        if self.bot_id and not self.files:  # A file that an app shares can come back as its bot user's own message.
            payload |= {"bot_id": self.bot_id, "app_id": self.app_id}
        if self.blocks:
            payload["blocks"] = self.blocks
        if self.files:
            payload["files"] = self.files
        if self.client_msg_id:
            payload["client_msg_id"] = self.client_msg_id
        if self.edited:
            payload["edited"] = self.edited
        if self.thread_ts or self.replies:
            payload["thread_ts"] = self.thread_ts or self.ts
        if self.replies:
            payload |= {"reply_count": len(self.replies), "latest_reply": self.replies[-1]}
        if self.audience:
            payload["is_ephemeral"] = True
        if metadata and self.metadata:
            payload["metadata"] = self.metadata
        return payload


@dataclass(slots=True)
class Channel:
    """A channel or a direct message.

    `messages` holds every message, and `order` holds the timestamps of the top-level messages in ascending order.
    """

    id: str
    name: str
    topic: str = ""
    private: bool = False
    archived: bool = False
    ext_shared: bool = False
    with_user: str | None = None
    members: dict[str, None] = field(default_factory=dict)
    messages: dict[str, Message] = field(default_factory=dict)
    order: list[str] = field(default_factory=list)
    whispers: dict[str, list[Message]] = field(default_factory=dict)

    @property
    def is_im(self) -> bool:
        return self.with_user is not None

    @property
    def scope_family(self) -> str:
        """The prefix of the OAuth scopes that apply to this conversation: "im", "groups" or "channels"."""
        if self.is_im:
            return "im"
        return "groups" if self.private else "channels"

    def add(self, message: Message) -> None:
        self.messages[message.ts] = message
        if message.is_reply:
            parent = self.messages.get(message.thread_ts or "")
            if parent is not None:
                insort(parent.replies, message.ts)
        if not message.is_reply or message.broadcast:
            insort(self.order, message.ts)

    def remove(self, message: Message) -> None:
        del self.messages[message.ts]
        for timestamps in (self.order, self._siblings(message)):
            index = bisect_left(timestamps, message.ts)
            if index < len(timestamps) and timestamps[index] == message.ts:
                del timestamps[index]

    def _siblings(self, message: Message) -> list[str]:
        parent = self.messages.get(message.thread_ts or "")
        return parent.replies if parent is not None else []

    def newer_than(self, ts: str) -> int:
        """Return the number of top-level messages posted after this timestamp."""
        return len(self.order) - bisect_right(self.order, ts)

    def as_conversation(self, bot: str) -> Json:
        """Return Slack's conversation object as the bot sees it."""
        if self.is_im:
            return {"id": self.id, "is_im": True, "user": self.with_user, "is_archived": False, "is_open": True}
        return {
            "id": self.id,
            "name": self.name,
            "name_normalized": self.name,
            "is_channel": not self.private,
            "is_group": self.private,
            "is_im": False,
            "is_mpim": False,
            "is_private": self.private,
            "is_archived": self.archived,
            "is_general": self.name == "general",
            "is_ext_shared": self.ext_shared,
            "is_shared": self.ext_shared,
            "is_org_shared": False,
            "is_member": bot in self.members,
            "topic": {"value": self.topic, "creator": "", "last_set": 0},
            "purpose": {"value": "", "creator": "", "last_set": 0},
            "num_members": len(self.members),
        }


@dataclass(frozen=True, slots=True)
class App:
    """The IDs and tokens of the one app that is installed in the workspace."""

    id: str = "A0QUORATE"
    name: str = "Quorate"
    bot_user: str = "U0QUORATE"
    bot_id: str = "B0QUORATE"
    bot_token: str = "xoxb-rehearsal"  # noqa: S105  # only valid in the simulator
    app_token: str = "xapp-rehearsal"  # noqa: S105  # only valid in the simulator
    command: str = "/quorate"


def nobody_listens(*_: Any) -> None:
    """Do nothing. This is the default listener until a real one is connected."""


@dataclass(slots=True)
class World:
    """The state of one workspace. `tell(change, audience)` notifies pages, and `announce(event)` the app.

    Message timestamps are `clock()` plus `offset` seconds, so that they follow the bot's clock when it is moved.
    """

    team_id: str
    team_name: str
    team_domain: str
    app: App
    people: dict[str, Person] = field(default_factory=dict)
    channels: dict[str, Channel] = field(default_factory=dict)
    direct: dict[str, str] = field(default_factory=dict)
    read: dict[tuple[str, str], str] = field(default_factory=dict)
    token_error: str | None = None
    clock: Callable[[], float] = time.time
    offset: float = 0.0
    tell: Callable[[Json, Iterable[str] | None], None] = nobody_listens
    announce: Callable[[Json], None] = nobody_listens
    _last: int = 0
    _count: int = 0

    def fresh(self) -> int:
        """Return a new unique number, for use in generated IDs."""
        self._count += 1
        return self._count

    def ts(self) -> str:
        """Return the current time as a Slack timestamp that is later than every one returned before."""
        self._last = max(self._last + 1, int((self.clock() + self.offset) * 1_000_000))
        return f"{self._last // 1_000_000}.{self._last % 1_000_000:06d}"

    def sees(self, user: str, channel: Channel) -> bool:
        """Return whether the user can see the channel: they are in it, or it is public and they're a full member."""
        if user in channel.members:
            return True
        person = self.people.get(user)
        return not channel.private and not channel.is_im and person is not None and person.kind == "member"

    def direct_message(self, user: str) -> Channel:
        """Return the app's direct message with the user, creating it if necessary."""
        known = self.direct.get(user)
        if known is not None:
            return self.channels[known]
        channel = Channel(id=f"D{user[1:]}", name=user, private=True, with_user=user)
        channel.members = {user: None, self.app.bot_user: None}
        self.channels[channel.id] = channel
        self.direct[user] = channel.id
        self.tell({"type": "conversation", "channel": channel.id}, (user,))
        return channel

    def post(self, channel: Channel, user: str, text: str, **rest: Any) -> Message:
        """Post a message, notify the pages of users who can see it, and send the event to the app."""
        message = Message(channel=channel.id, ts=self.ts(), user=user, text=text, **rest)
        if message.user == self.app.bot_user:
            message.bot_id, message.app_id = self.app.bot_id, self.app.id
        channel.add(message)
        if channel.is_im or user in channel.members:
            self.read[user, channel.id] = message.ts
        self._notify_pages("message", channel, message)
        self.announce(self.message_event(channel, message.as_json(team=self.team_id, metadata=True)))
        return message

    def whisper(self, channel: Channel, user: str, text: str, **rest: Any) -> Message:
        """Post an ephemeral message from the bot that only this user can see."""
        bot = self.app
        message = Message(
            channel=channel.id, ts=self.ts(), user=bot.bot_user, text=text, bot_id=bot.bot_id, app_id=bot.id, **rest
        )
        message.audience = user
        whispers = channel.whispers.setdefault(user, [])
        whispers.append(message)
        del whispers[:-WHISPERS_KEPT]
        self.tell({"type": "ephemeral", "channel": channel.id, "ts": message.ts}, (user,))
        return message

    def edit(self, channel: Channel, message: Message, **new: Any) -> None:
        """Update a message's fields. As in Slack, it is marked as edited only if it has no blocks."""
        for name, value in new.items():
            setattr(message, name, value)
        message.state.clear()
        if message.audience:
            self.tell({"type": "ephemeral", "channel": channel.id, "ts": message.ts}, (message.audience,))
            return
        message.edited = None if message.blocks else {"user": message.user, "ts": self.ts()}
        self._notify_pages("changed", channel, message)
        payload = message.as_json(team=self.team_id, metadata=True)
        self.announce(self.message_event(channel, {"message": payload, "subtype": "message_changed", "hidden": True}))

    def delete(self, channel: Channel, message: Message) -> None:
        """Delete a message for everyone."""
        if message.audience:
            channel.whispers[message.audience].remove(message)
            self.tell({"type": "ephemeral", "channel": channel.id, "ts": message.ts}, (message.audience,))
            return
        channel.remove(message)
        self._notify_pages("deleted", channel, message)
        before = message.as_json(team=self.team_id, metadata=True)
        event = {"deleted_ts": message.ts, "previous_message": before, "subtype": "message_deleted", "hidden": True}
        self.announce(self.message_event(channel, event))

    def find(self, channel: Channel, ts: str, user: str | None = None) -> Message | None:
        """Return the message with this timestamp, also searching the user's ephemeral messages, or None."""
        message = channel.messages.get(ts)
        if message is not None or user is None:
            return message
        return next((whisper for whisper in channel.whispers.get(user, ()) if whisper.ts == ts), None)

    def join(self, channel: Channel, user: str) -> None:
        channel.members[user] = None
        self.tell({"type": "conversation", "channel": channel.id}, None)
        self.announce(self._build_membership_event("member_joined_channel", channel, user))

    def leave(self, channel: Channel, user: str) -> None:
        channel.members.pop(user, None)
        self.tell({"type": "conversation", "channel": channel.id}, None)
        if user == self.app.bot_user:
            kind = "group_left" if channel.private else "channel_left"
            self.announce({"type": kind, "channel": channel.id, "event_ts": self.ts()})
        else:
            self.announce(self._build_membership_event("member_left_channel", channel, user))

    def archive(self, channel: Channel, user: str, *, archived: bool = True) -> None:
        """Archive or unarchive a channel. Archiving silently removes the app, and unarchiving doesn't re-add it."""
        channel.archived = archived
        if archived:
            channel.members.pop(self.app.bot_user, None)
        self.tell({"type": "conversation", "channel": channel.id}, None)
        kind = ("group_" if channel.private else "channel_") + ("archive" if archived else "unarchive")
        self.announce({"type": kind, "channel": channel.id, "user": user, "event_ts": self.ts()})

    def share(self, channel: Channel) -> None:
        """Share a channel with another organisation. A private channel gets a new ID, and the old one stops working."""
        if channel.private:
            before, channel.id = channel.id, f"C0SHARED{self.fresh()}"
            self.channels[channel.id] = self.channels.pop(before)
            for message in channel.messages.values():
                message.channel = channel.id
            self.tell({"type": "conversation"}, None)
            ids = {"old_channel_id": before, "new_channel_id": channel.id}
            self.announce({"type": "channel_id_changed", **ids, "event_ts": self.ts()})
        channel.ext_shared = True
        self.tell({"type": "conversation", "channel": channel.id}, None)
        details = {"connected_team_id": "T0PARTNER", "channel": channel.id}
        self.announce({"type": "channel_shared", **details, "event_ts": self.ts()})

    def message_event(self, channel: Channel, message: Json) -> Json:
        kind = "im" if channel.is_im else ("group" if channel.private else "channel")
        return {"type": "message", "channel": channel.id, "channel_type": kind, "event_ts": self.ts(), **message}

    def _build_membership_event(self, kind: str, channel: Channel, user: str) -> Json:
        letter = "G" if channel.private else "C"
        event = {"type": kind, "user": user, "channel": channel.id, "channel_type": letter, "team": self.team_id}
        return {**event, "event_ts": self.ts()}

    def _notify_pages(self, kind: str, channel: Channel, message: Message) -> None:
        change: Json = {"type": kind, "channel": channel.id, "ts": message.ts, "user": message.user}
        if message.is_reply:
            change["thread_ts"] = message.thread_ts
        if channel.is_im:
            change["text"] = message.text
        self.tell(change, channel.members if channel.private else None)


@dataclass(slots=True)
class SharedFile:
    """A file in the workspace. `length` is its declared size, and `data` is None until it is uploaded."""

    id: str
    name: str
    length: int
    title: str = ""
    data: bytes | None = None
    shared: bool = False
    needs_token: bool = False
    """Whether only the app can fetch it, as with a file that someone put into a form."""

    @property
    def ending(self) -> str:
        return self.name.rpartition(".")[2]

    def as_json(self, url: str = "") -> Json:
        """Return Slack's file object. `url` is the simulator's base URL."""
        address = f"{url}/files/{self.id}/{quote(self.name)}"
        return {
            "id": self.id,
            "name": self.name,
            "title": self.title or self.name,
            "mimetype": mimetypes.guess_type(self.name)[0] or "application/octet-stream",
            "filetype": self.ending,
            "size": self.length,
            "url_private": address,
            "url_private_download": address,
            "permalink": address,
        }


def handed_in(files: dict[str, SharedFile], number: int, name: str, data: bytes) -> SharedFile:
    """Add a file that a user attached to a form to `files`, and return it. Downloading it needs the bot token."""
    file = SharedFile(id=f"F0FILE{number}", name=name, length=len(data), data=data, shared=True, needs_token=True)
    files[file.id] = file
    return file


class WorkspaceError(ValueError):
    """A workspace file is invalid. The message lists every problem."""


def read_workspace(
    source: Path | str | Mapping[str, Any] = SHIPPED, clock: Callable[[], float] = time.time, offset: float = 0.0
) -> World:
    """Build a workspace from a YAML file or an equivalent mapping. Raise WorkspaceError listing any problems."""
    raw: Any = source if isinstance(source, Mapping) else load_yaml(Path(source))
    if not isinstance(raw, Mapping):
        raise WorkspaceError("a workspace file is a mapping with team, app, people and channels")
    problems: list[str] = [
        f"unknown key {key!r}" for key in raw if key not in {"team", "app", "people", "channels", "messages"}
    ]
    team = dict(raw.get("team") or {})
    world = World(
        team_id=str(team.get("id", "T0QUORATE")),
        team_name=str(team.get("name", "Rehearsal")),
        team_domain=str(team.get("domain", "rehearsal")),
        app=_parse_app(raw.get("app") or {}, problems),
        clock=clock,
        offset=offset,
    )
    app = world.app
    bot = Person(id=app.bot_user, name=app.name.lower(), real_name=app.name, kind="bot", group="Apps")
    for person in (*_parse_people(raw.get("people") or (), problems), bot):
        if person.id in world.people:
            problems.append(f"two people have the id {person.id}")
        person.team = person.team or world.team_id
        world.people[person.id] = person
    for entry in raw.get("channels") or ():
        channel = _parse_channel(entry, world, problems)
        world.channels[channel.id] = channel
    for entry in raw.get("messages") or ():
        _post_message(entry, world, problems)
    if problems:
        raise WorkspaceError("; ".join(problems))
    return world


def _parse_app(raw: Mapping[str, Any], problems: list[str]) -> App:
    known = {name: str(value) for name, value in raw.items() if name in App.__slots__}
    problems += [f"app: unknown key {name!r}" for name in raw if name not in App.__slots__]
    return App(**known)


def _parse_people(raw: Any, problems: list[str]) -> list[Person]:
    people = []
    for entry in raw:
        unknown = [name for name in entry if name not in Person.__slots__]
        kind = entry.get("kind", "member")
        if unknown:
            problems.append(f"{entry.get('id')}: unknown key {unknown[0]!r}")
        elif kind not in KINDS:
            problems.append(f"{entry.get('id')}: kind is one of {', '.join(KINDS)}, not {kind!r}")
        elif not {"id", "name", "real_name"} <= set(entry):
            problems.append(f"a person needs id, name and real_name: {dict(entry)!r}")
        else:
            people.append(Person(**entry))
    return people


def _parse_channel(spec: Mapping[str, Any], world: World, problems: list[str]) -> Channel:
    fields = {name: spec[name] for name in ("id", "name", "topic", "private", "archived", "ext_shared") if name in spec}
    problems += [f"{spec.get('id')}: unknown key {name!r}" for name in spec if name not in {*fields, "members"}]
    channel = Channel(**fields)
    wanted = spec.get("members", ())
    for entry in ("everyone",) if wanted == "everyone" else wanted:
        for user in _expand_members(entry, world):
            if user in world.people:
                channel.members[user] = None
            else:
                problems.append(f"{channel.id}: nobody has the id {user!r}")
    if any(world.people[user].kind == "stranger" for user in channel.members):
        channel.ext_shared = True
    return channel


def _expand_members(entry: Any, world: World) -> list[str]:
    """Expand an entry in a channel's member list to user IDs: everyone, the bot, a group, a list or one user."""
    if entry == "everyone":
        return [person.id for person in world.people.values() if person.kind == "member"]
    if entry == "bot":
        return [world.app.bot_user]
    if isinstance(entry, Mapping) and "group" in entry:
        return [person.id for person in world.people.values() if person.group == entry["group"]]
    if isinstance(entry, Mapping) and "people" in entry:
        return [str(user) for user in entry["people"]]
    return [str(entry)]


def _post_message(entry: Mapping[str, Any], world: World, problems: list[str]) -> None:
    channel = world.channels.get(str(entry.get("channel")))
    author = str(entry.get("from"))
    if channel is None or author not in channel.members:
        problems.append(f"message {entry.get('text')!r}: {author} is not in {entry.get('channel')}")
        return
    world.post(channel, author, str(entry["text"]))
