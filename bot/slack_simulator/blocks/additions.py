"""Add to a view's blocks what Slack adds to its own copy, as seen in recordings of real payloads."""

from __future__ import annotations

from typing import Any

from bot.slack_simulator.errors import Json

_DEFAULTS: dict[str, Json] = {
    "input": {"optional": False, "dispatch_action": False},
    "mrkdwn": {"verbatim": False},
    "plain_text": {"emoji": True},
    "plain_text_input": {"dispatch_action_config": {"trigger_actions_on": ["on_enter_pressed"]}},
}
_UNDOCUMENTED: dict[str, Json] = {
    "file_input": {"max_file_size_bytes": 10_000_000},
    "image": {"image_width": 64, "image_height": 64, "image_bytes": 4096, "is_animated": False, "fallback": "image"},
}
"""These are refused if the app sends them back. See slackapi/bolt-js#1841 for images."""
_ADDED = _DEFAULTS | _UNDOCUMENTED


def add_slack_properties(node: Any) -> Any:
    if isinstance(node, list):
        return [add_slack_properties(item) for item in node]
    if not isinstance(node, dict):
        return node
    return _ADDED.get(node.get("type", ""), {}) | {name: add_slack_properties(value) for name, value in node.items()}
