"""The manifest from which an administrator creates the Slack app, for Socket Mode or HTTP."""

from pathlib import Path
from typing import Any

import yaml

SOURCE = Path(__file__).with_name("manifest.yml")
EVERY_MESSAGE = ("message.channels", "message.groups")
"""The events that deliver every message posted in the bot's channels."""


def scopes() -> frozenset[str]:
    """Return every bot scope that the app can use."""
    return frozenset(_read_manifest()["oauth_config"]["scopes"]["bot"])


def optional_scopes() -> frozenset[str]:
    """Return the scopes that the installer may decline."""
    return frozenset(_read_manifest()["oauth_config"]["scopes"]["bot_optional"])


def _read_manifest() -> dict[str, Any]:
    manifest: dict[str, Any] = yaml.safe_load(SOURCE.read_text(encoding="utf-8"))
    return manifest


def manifest_text(url: str = "", *, quiet: bool = False) -> str:
    """Return the manifest as YAML.

    With `url`, the site's public address, Slack uses HTTP instead of Socket Mode. With `quiet`, the app does not
    subscribe to channel messages.
    """
    manifest = _read_manifest()
    settings = manifest["settings"]
    if quiet:
        events = settings["event_subscriptions"]["bot_events"]
        settings["event_subscriptions"]["bot_events"] = [event for event in events if event not in EVERY_MESSAGE]
    if url:
        address = f"{url.rstrip('/')}/slack/events"
        manifest["oauth_config"]["redirect_urls"] = [f"{url.rstrip('/')}/slack/oauth_redirect"]
        settings["socket_mode_enabled"] = False
        settings["event_subscriptions"]["request_url"] = address
        settings["interactivity"]["request_url"] = address
        for command in manifest["features"]["slash_commands"]:
            command["url"] = address
    return yaml.safe_dump(manifest, sort_keys=False, allow_unicode=True, width=120)
