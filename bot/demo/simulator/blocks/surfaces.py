"""Validate messages, modals and the Home tab against Slack's limits, and add what Slack adds to its own copy."""

import json
import re
from collections.abc import Iterator
from typing import Any

from bot.demo.simulator.blocks.elements import (
    ACCESSORY,
    IMAGE,
    IN_ACTIONS,
    IN_INPUT,
    RICH_TEXT,
    TYPE,
    Check,
    by_type,
    elements_of,
    fault,
    fields,
    flag,
    many,
    options_of,
    plain,
    string,
    text,
)
from bot.demo.simulator.errors import Json, SlackError

BLOCKS_IN_MESSAGE = 50
BLOCKS_IN_VIEW = 100
CHARACTERS_IN_BLOCKS, A_BLOCK = 13_200, 125
"""The limit on a message's total text, and the characters that each block after the first counts for."""
VIEW_BYTES = 250_000

BLOCK: dict[str, Check] = {**TYPE, "block_id": string(255)}
CONTEXT_TEXT = text(3000)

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

BROADCAST = re.compile(r"<!(channel|here|everyone|group|subteam\^[A-Z0-9]+)(?:\|[^>]*)?>")


def _check_context_element(value: Any, at: str, errors: list[str]) -> None:
    image = isinstance(value, dict) and value.get("type") == "image"
    (IMAGE if image else CONTEXT_TEXT)(value, at, errors)


EVERYWHERE: dict[str, Check] = {
    "actions": fields({**BLOCK, "elements": many(IN_ACTIONS, 25)}, required=("elements",)),
    "context": fields({**BLOCK, "elements": many(_check_context_element, 10)}, required=("elements",)),
    "divider": fields(BLOCK),
    "header": fields({**BLOCK, "text": plain(150)}, required=("text",)),
    "image": fields(
        {**BLOCK, "image_url": string(3000), "alt_text": string(2000), "title": plain(2000)},
        required=("image_url", "alt_text"),
    ),
    "input": fields(
        {
            **BLOCK,
            "label": plain(2000),
            "element": IN_INPUT,
            "hint": plain(2000),
            "optional": flag,
            "dispatch_action": flag,
        },
        required=("label", "element"),
    ),
    "rich_text": RICH_TEXT,
    "section": fields(
        {**BLOCK, "text": text(3000), "fields": many(text(2000), 10), "accessory": ACCESSORY, "expand": flag},
        either=("text", "fields"),
    ),
}
IN_MESSAGE = many(
    by_type({**EVERYWHERE, "markdown": fields({**BLOCK, "text": string(12_000)}, required=("text",))}),
    BLOCKS_IN_MESSAGE,
    0,
)
IN_VIEW = many(by_type(EVERYWHERE), BLOCKS_IN_VIEW, 0)

VIEW: dict[str, Check] = {
    **TYPE,
    "blocks": IN_VIEW,
    "private_metadata": string(3000, 0),
    "callback_id": string(255, 0),
    "external_id": string(255, 0),
}
MODAL = fields(
    {
        **VIEW,
        "title": plain(24),
        "submit": plain(24),
        "close": plain(24),
        "clear_on_close": flag,
        "notify_on_close": flag,
    },
    required=("title", "blocks"),
)
HOME = fields(VIEW, required=("blocks",))


def check_message(blocks: Any) -> None:
    """Raise SlackError (`invalid_blocks`, `msg_blocks_too_long`) if Slack would reject a message's blocks."""
    errors: list[str] = []
    IN_MESSAGE(blocks, "/blocks", errors)
    if not errors:
        _check_across_blocks(blocks, "/blocks", "message", errors)
    if errors:
        raise SlackError("invalid_blocks", errors=errors, response_metadata={"messages": errors})
    if _count_characters(blocks) + A_BLOCK * (len(blocks) - 1) > CHARACTERS_IN_BLOCKS:
        raise SlackError("msg_blocks_too_long")


def check_view(view: Any, *, kind: str) -> None:
    """Raise SlackError if Slack would reject the view. `kind` is "modal" or "home".

    The error code is `invalid_arguments` or `view_too_large`.
    """
    if not isinstance(view, dict) or view.get("type") != kind:
        raise SlackError(
            "invalid_arguments",
            response_metadata={"messages": [f"[ERROR] must be a view of type {kind} [json-pointer:/view/type]"]},
        )
    errors: list[str] = []
    (MODAL if kind == "modal" else HOME)(view, "/view", errors)
    if not errors:
        _check_across_blocks(view["blocks"], "/view/blocks", kind, errors)
        if kind == "modal" and "submit" not in view and any(block["type"] == "input" for block in view["blocks"]):
            fault(errors, "must define `submit` to use an `input` block in modals", "/view")
    if errors:
        raise SlackError("invalid_arguments", response_metadata={"messages": errors})
    if len(json.dumps(view, ensure_ascii=False).encode()) > VIEW_BYTES:
        raise SlackError("view_too_large")


def _check_across_blocks(blocks: list[Json], at: str, surface: str, errors: list[str]) -> None:
    """Check the rules that involve several fields or blocks, such as unique IDs and a single focused element."""
    seen: set[str] = set()
    focused = 0
    for index, block in enumerate(blocks):
        path = f"{at}/{index}"
        name = block.get("block_id")
        if name in seen:
            fault(errors, f"`block_id` already exists: {name}", f"{path}/block_id")
        if name is not None:
            seen.add(name)
        actions: set[str] = set()
        for place, element in elements_of(block):
            action = element.get("action_id")
            if action in actions:
                fault(errors, f"`action_id` already exists in this block: {action}", f"{path}/{place}/action_id")
            if action is not None:
                actions.add(action)
            focused += bool(element.get("focus_on_load"))
            _check_element(element, f"{path}/{place}", errors)
            if element.get("response_url_enabled") and (surface != "modal" or block["type"] != "input"):
                fault(errors, "`response_url_enabled` only works in input blocks in modals", f"{path}/{place}")
    if focused > 1:
        fault(errors, "only one element may be focused on load", at)


def _check_element(element: Json, at: str, errors: list[str]) -> None:
    """Check that an element's settings are consistent.

    Initial options must be among its options, `options` excludes `option_groups`, and `min_length` must not exceed
    `max_length`.
    """
    if "options" in element and "option_groups" in element:
        fault(errors, "must define either `options` or `option_groups`, not both", at)
    if element["type"] == "external_select":
        return
    offered = options_of(element)
    initial = [element["initial_option"]] if "initial_option" in element else element.get("initial_options", [])
    for choice in initial:
        if choice not in offered:
            fault(errors, "initial option must match an option exactly", at)
    least, most = element.get("min_length"), element.get("max_length")
    if least is not None and most is not None and least > most:
        fault(errors, "min_length must not be greater than max_length", at)


def _count_characters(node: Any) -> int:
    """Count the characters of text in the blocks. Slack rejects more than about 13,200 in one message."""
    if isinstance(node, list):
        return sum(_count_characters(item) for item in node)
    if isinstance(node, dict):
        return sum(
            len(value) if key == "text" and isinstance(value, str) else _count_characters(value)
            for key, value in node.items()
        )
    return 0


def name_blocks(blocks: list[Json], fresh: int) -> list[Json]:
    """Return copies of the blocks with IDs generated for blocks and actions that have none, as Slack does."""
    named = []
    for index, block in enumerate(blocks):
        copy = {"block_id": f"b{fresh}{index}", **block}
        for key in ("element", "accessory"):
            if key in copy:
                copy[key] = _add_action_id(copy[key], f"a{fresh}{index}{key[0]}")
        if copy["type"] == "actions":
            copy["elements"] = [
                _add_action_id(element, f"a{fresh}{index}{place}") for place, element in enumerate(copy["elements"])
            ]
        named.append(copy)
    return named


def _add_action_id(element: Json, name: str) -> Json:
    return element if element["type"] == "image" else {"action_id": name, **element}


def add_slack_properties(node: Any) -> Any:
    if isinstance(node, list):
        return [add_slack_properties(item) for item in node]
    if not isinstance(node, dict):
        return node
    return _ADDED.get(node.get("type", ""), {}) | {name: add_slack_properties(value) for name, value in node.items()}


def broadcasts(text: str | None, blocks: Any = ()) -> tuple[str, ...]:
    """Return the channel-wide and user-group mentions in a message's text, mrkdwn and rich text elements."""
    mentions = [match.group(1) for match in BROADCAST.finditer(text or "")]
    mentions += _find_mentions(blocks)
    return tuple(mentions)


def _find_mentions(node: Any) -> Iterator[str]:
    if isinstance(node, list):
        for item in node:
            yield from _find_mentions(item)
    elif isinstance(node, dict):
        match node.get("type"):
            case "mrkdwn" | "markdown":
                yield from (match.group(1) for match in BROADCAST.finditer(str(node.get("text", ""))))
            case "broadcast":
                yield str(node.get("range"))
            case "usergroup":
                yield f"subteam^{node.get('usergroup_id')}"
            case _:
                for value in node.values():
                    yield from _find_mentions(value)
