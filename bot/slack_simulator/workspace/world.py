"""The simulated workspace, with the operations that change it and notify the pages and the app."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any

from bot.slack_simulator.errors import Json
from bot.slack_simulator.workspace.state import Channel, Message, Person

WHISPERS_KEPT = 30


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
