"""The simulated workspace's people, channels and messages."""

from __future__ import annotations

from bisect import bisect_left, bisect_right, insort
from dataclasses import dataclass, field
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

from bot.slack_simulator.errors import Json

KINDS = ("member", "guest", "single-channel-guest", "stranger", "deactivated", "bot")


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
