"""Read the scopes, events, commands and features that the app's manifest enables."""

from collections.abc import Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

import yaml

MESSAGE_EVENTS = {"channel": "message.channels", "group": "message.groups", "im": "message.im"}

NEEDED = {
    "message.channels": {"channels:history"},
    "message.groups": {"groups:history"},
    "message.im": {"im:history"},
    "member_*_channel": {"channels:read", "groups:read"},
    "channel_id_changed": {"groups:read"},
    "channel_shared": {"channels:read", "groups:read"},
    "channel_*": {"channels:read"},
    "group_*": {"groups:read"},
    "team_join": {"users:read"},
    "user_change": {"users:read"},
}
"""Maps event patterns to scopes. Slack sends the event only if the app has one of them. Others need none."""


@dataclass(frozen=True, slots=True)
class Manifest:
    """The scopes, event subscriptions, commands and features in an app's manifest.

    Without a manifest, `scopes`, `events` and `commands` are None. Then all scopes are granted, every event except
    messages is sent, and only the app's own command is recognised.
    """

    scopes: frozenset[str] | None = None
    events: frozenset[str] | None = None
    commands: frozenset[str] | None = None
    home_tab: bool = True
    interactivity: bool = True
    messages_read_only: bool = False
    """Whether the app's Messages tab has no field to type in."""

    def grants(self, scope: str) -> bool:
        return self.scopes is None or scope in self.scopes

    def hears(self, event: Mapping[str, Any]) -> bool:
        """Return whether the app subscribes to this event and has a scope that allows it."""
        kind = str(event["type"])
        if kind == "message":
            kind = MESSAGE_EVENTS.get(str(event.get("channel_type")), kind)
            return self.events is not None and kind in self.events and self._has_scope_for(kind)
        return self.events is None or (kind in self.events and self._has_scope_for(kind))

    def _has_scope_for(self, kind: str) -> bool:
        needed = next((scopes for name, scopes in NEEDED.items() if fnmatchcase(kind, name)), set())
        return not needed or any(self.grants(scope) for scope in needed)

    def knows(self, command: str, own: str) -> bool:
        """Return whether the app handles this slash command. Without a manifest, only `own` is recognised."""
        if self.commands is None:
            return command == own
        return self.grants("commands") and any(fnmatchcase(command, known) for known in self.commands)


def read_manifest(source: Path | str | Mapping[str, Any] | None) -> Manifest:
    """Load a manifest from a YAML file or a mapping. None gives a manifest that grants everything."""
    if source is None:
        return Manifest()
    raw: Any = source if isinstance(source, Mapping) else load_yaml(Path(source))
    features = raw.get("features") or {}
    settings = raw.get("settings") or {}
    scopes = ((raw.get("oauth_config") or {}).get("scopes") or {}).get("bot") or ()
    events = (settings.get("event_subscriptions") or {}).get("bot_events") or ()
    if len(set(events)) != len(events):
        raise ValueError("bot_events must not have duplicate items")
    commands = [entry["command"] for entry in features.get("slash_commands") or ()]
    return Manifest(
        scopes=frozenset(scopes),
        events=frozenset(events),
        commands=frozenset(commands),
        home_tab=bool((features.get("app_home") or {}).get("home_tab_enabled")),
        interactivity=bool((settings.get("interactivity") or {}).get("is_enabled")),
        messages_read_only=bool((features.get("app_home") or {}).get("messages_tab_read_only_enabled")),
    )


def load_yaml(path: Path) -> Any:
    """Load a YAML file with the C parser, which keeps the simulator's start-up fast."""
    return yaml.load(path.read_text(encoding="utf-8"), Loader=yaml.CSafeLoader)
