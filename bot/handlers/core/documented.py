"""Removes the properties that Slack adds to its copy of a view, because it can refuse them if they are sent back.

The lists are from https://docs.slack.dev/reference/block-kit, for each kind of object that Quorate sends.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

_CHOICE = {"action_id", "confirm", "focus_on_load"}
_MENU = {*_CHOICE, "placeholder"}
_OPTION = {"text", "value", "description", "url"}
_BY_TYPE = {
    # Blocks
    "actions": {"block_id", "elements"},
    "context": {"block_id", "elements"},
    "divider": {"block_id"},
    "header": {"block_id", "text"},
    "input": {"block_id", "label", "element", "hint", "optional", "dispatch_action"},
    "rich_text": {"block_id", "elements"},
    "section": {"block_id", "text", "fields", "accessory", "expand"},
    # Interactive elements
    "button": {"action_id", "text", "url", "value", "style", "confirm", "accessibility_label"},
    "checkboxes": {*_CHOICE, "options", "initial_options"},
    "conversations_select": {
        *_MENU,
        "initial_conversation",
        "default_to_current_conversation",
        "filter",
        "response_url_enabled",
    },
    "datepicker": {*_MENU, "initial_date"},
    "file_input": {"action_id", "filetypes", "max_files"},
    "multi_static_select": {*_MENU, "options", "option_groups", "initial_options", "max_selected_items"},
    "multi_users_select": {*_MENU, "initial_users", "max_selected_items"},
    "overflow": {"action_id", "options", "confirm"},
    "plain_text_input": {
        "action_id",
        "placeholder",
        "focus_on_load",
        "initial_value",
        "multiline",
        "min_length",
        "max_length",
        "dispatch_action_config",
    },
    "radio_buttons": {*_CHOICE, "options", "initial_option"},
    "static_select": {*_MENU, "options", "option_groups", "initial_option"},
    "timepicker": {*_MENU, "initial_time", "timezone"},
    "users_select": {*_MENU, "initial_user"},
    # Text
    "mrkdwn": {"text", "verbatim"},
    "plain_text": {"text", "emoji"},
    # Rich text
    "rich_text_list": {"elements", "style", "indent", "offset", "border"},
    "rich_text_preformatted": {"elements", "border"},
    "rich_text_quote": {"elements", "border"},
    "rich_text_section": {"elements"},
    "channel": {"channel_id", "style"},
    "date": {"timestamp", "format", "url", "fallback", "style"},
    "link": {"url", "text", "unsafe", "style"},
    "text": {"text", "style"},
    "user": {"user_id", "style"},
}
_BY_PLACE = {
    **dict.fromkeys(("options", "initial_option", "initial_options"), _OPTION),
    "confirm": {"title", "text", "confirm", "deny", "style"},
    "dispatch_action_config": {"trigger_actions_on"},
    "filter": {"include", "exclude_external_shared_channels", "exclude_bot_users"},
    "option_groups": {"label", "options"},
    "style": {"bold", "italic", "strike", "code"},
}
"""Objects that have no type, by the property that holds them."""


def drop_undocumented(view: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the view with only documented properties in its blocks. A kind that is not listed keeps them all."""
    return {**view, "blocks": _clean(view["blocks"], "blocks")} if view.get("blocks") else view


def _clean(node: Any, place: str) -> Any:
    if isinstance(node, list):
        return [_clean(item, place) for item in node]
    if not isinstance(node, dict):
        return node
    known = _BY_TYPE.get(node["type"]) if "type" in node else _BY_PLACE.get(place)
    kept = (name for name in node if known is None or name in known or name == "type")
    return {name: _clean(node[name], name) for name in kept}
