"""Validators for JSON values, and for Block Kit's rich text, buttons, menus and inputs."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

Check = Callable[[Any, str, list[str]], None]

MUCH = 1000

DATE = r"\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])"
TIME = r"([01]\d|2[0-3]):[0-5]\d"


# Composable validators for JSON strings, numbers, lists and objects.
# A validator takes a value, its JSON pointer and a list, to which it appends each problem in Slack's wording.


def fault(found: list[str], words: str, at: str) -> None:
    """Append a validation error for the JSON pointer `at` to the list `found`."""
    found.append(f"[ERROR] {words} [json-pointer:{at}]")


def string(most: int, least: int = 1, pattern: str | None = None) -> Check:
    """Return a validator for a string of `least` to `most` characters that matches `pattern`, if given."""
    form = re.compile(pattern) if pattern else None

    def check(value: Any, at: str, found: list[str]) -> None:
        if not isinstance(value, str):
            fault(found, "must provide a string", at)
        elif len(value) > most:
            fault(found, f"must be less than {most + 1} characters", at)
        elif len(value) < least:
            fault(found, f"must be more than {least - 1} characters", at)
        elif form is not None and not form.fullmatch(value):
            fault(found, "failed to match the expected format", at)

    return check


def flag(value: Any, at: str, found: list[str]) -> None:
    """Record an error unless the value is a boolean."""
    if not isinstance(value, bool):
        fault(found, "must provide a boolean", at)


def whole(least: int, most: int) -> Check:
    """Return a validator for an integer from `least` to `most`, inclusive."""

    def check(value: Any, at: str, found: list[str]) -> None:
        if not isinstance(value, int) or isinstance(value, bool):
            fault(found, "must provide an integer", at)
        elif not least <= value <= most:
            fault(found, f"must be between {least} and {most}", at)

    return check


def one_of(*words: str) -> Check:
    """Return a validator that accepts only the given strings."""

    def check(value: Any, at: str, found: list[str]) -> None:
        if value not in words:
            fault(found, f"must be one of: {', '.join(words)}", at)

    return check


def many(item: Check, most: int, least: int = 1) -> Check:
    """Return a validator for a list of `least` to `most` entries, each validated by `item`."""

    def check(value: Any, at: str, found: list[str]) -> None:
        if not isinstance(value, list):
            fault(found, "must provide an array", at)
            return
        if len(value) > most:
            fault(found, f"no more than {most} items allowed", at)
        if len(value) < least:
            fault(found, f"no fewer than {least} items allowed", at)
        for index, entry in enumerate(value):
            item(entry, f"{at}/{index}", found)

    return check


def fields(known: Mapping[str, Check], required: Iterable[str] = (), either: tuple[str, ...] = ()) -> Check:
    """Return a validator for an object that has only `known` fields.

    Every `required` field, and at least one field in `either`, must be present.
    """
    must = tuple(required)

    def check(value: Any, at: str, found: list[str]) -> None:
        if not isinstance(value, dict):
            fault(found, "must provide an object", at)
            return
        for name in must:
            if name not in value:
                fault(found, f"missing required field: {name}", at)
        if either and not any(name in value for name in either):
            fault(found, f"must define either {' or '.join(f'`{name}`' for name in either)}", at)
        for name, entry in value.items():
            field = known.get(name)
            if field is None:
                fault(found, f"invalid additional property: {name}", at)
            else:
                field(entry, f"{at}/{name}", found)

    return check


def by_type(table: Mapping[str, Check]) -> Check:
    """Return a validator that picks a validator from `table` by the object's `type` field."""

    def check(value: Any, at: str, found: list[str]) -> None:
        if not isinstance(value, dict):
            fault(found, "must provide an object", at)
        elif "type" not in value:
            fault(found, "missing required field: type", at)
        elif not isinstance(value["type"], str) or value["type"] not in table:
            fault(found, f"unsupported type: {value['type']}", f"{at}/type")
        else:
            table[value["type"]](value, at, found)

    return check


def anything(_value: Any, _at: str, _found: list[str]) -> None:
    """Accept any value. Use this for a field that is validated elsewhere."""


MARKUP = r"(?s)(?!.*<@[^UWB]).*"
"""Text that mentions only users and bots. Slack would accept any other ID, but show it as a broken mention."""
TYPE: dict[str, Check] = {"type": anything}


def plain(most: int) -> Check:
    """Return a validator for a `plain_text` object of at most `most` characters."""
    return by_type(
        {"plain_text": fields({**TYPE, "text": string(most), "emoji": flag}, required=("text",))},
    )


def text(most: int) -> Check:
    """Return a validator for a `plain_text` or `mrkdwn` object of at most `most` characters."""
    return by_type(
        {
            "plain_text": fields({**TYPE, "text": string(most), "emoji": flag}, required=("text",)),
            "mrkdwn": fields({**TYPE, "text": string(most, pattern=MARKUP), "verbatim": flag}, required=("text",)),
        }
    )


STYLE = fields(dict.fromkeys(("bold", "italic", "strike", "code", "underline", "highlight"), flag))
STYLED: dict[str, Check] = {**TYPE, "style": STYLE}
NAME = string(255)

INLINE = by_type(
    {
        "text": fields({**STYLED, "text": string(40_000)}, required=("text",)),
        "link": fields({**STYLED, "url": string(3000), "text": string(3000), "unsafe": flag}, required=("url",)),
        "user": fields({**STYLED, "user_id": string(255, pattern=r"[UWB].*")}, required=("user_id",)),
        "channel": fields({**STYLED, "channel_id": NAME}, required=("channel_id",)),
        "usergroup": fields({**STYLED, "usergroup_id": NAME}, required=("usergroup_id",)),
        "emoji": fields({**STYLED, "name": NAME, "unicode": NAME, "skin_tone": whole(1, 6)}, required=("name",)),
        "broadcast": fields({**STYLED, "range": one_of("here", "channel", "everyone")}, required=("range",)),
        "color": fields({**STYLED, "value": NAME}, required=("value",)),
        "date": fields(
            {
                **STYLED,
                "timestamp": whole(0, 9_999_999_999),
                "format": NAME,
                "url": string(3000),
                "fallback": string(3000),
            },
            required=("timestamp", "format"),
        ),
    }
)
SECTION = fields({**TYPE, "elements": many(INLINE, MUCH, 0)}, required=("elements",))
BORDERED = fields({**TYPE, "elements": many(INLINE, MUCH, 0), "border": whole(0, 1)}, required=("elements",))

RICH_TEXT = fields(
    {
        **TYPE,
        "block_id": string(255),
        "elements": many(
            by_type(
                {
                    "rich_text_section": SECTION,
                    "rich_text_preformatted": BORDERED,
                    "rich_text_quote": BORDERED,
                    "rich_text_list": fields(
                        {
                            **TYPE,
                            "elements": many(by_type({"rich_text_section": SECTION}), MUCH, 0),
                            "style": one_of("bullet", "ordered"),
                            "indent": whole(0, 8),
                            "offset": whole(0, 1_000_000),
                            "border": whole(0, 1),
                        },
                        required=("elements", "style"),
                    ),
                }
            ),
            MUCH,
            0,
        ),
    },
    required=("elements",),
)


PERSON = string(255, pattern=r"[UW][A-Z0-9]{2,}")
CONVERSATION = string(255, pattern=r"[CDGUW][A-Z0-9]{2,}")

ACTION: dict[str, Check] = {**TYPE, "action_id": string(255)}
CONFIRM = fields(
    {
        "title": plain(100),
        "text": text(300),
        "confirm": plain(30),
        "deny": plain(30),
        "style": one_of("primary", "danger"),
    },
    required=("title", "text", "confirm", "deny"),
)
ASKING: dict[str, Check] = {**ACTION, "confirm": CONFIRM, "focus_on_load": flag}
HINTED: dict[str, Check] = {**ASKING, "placeholder": plain(150)}
TYPED: dict[str, Check] = {
    **ACTION,
    "placeholder": plain(150),
    "focus_on_load": flag,
    "dispatch_action_config": fields(
        {"trigger_actions_on": many(one_of("on_enter_pressed", "on_character_entered"), 2)},
    ),
}


def option(label: Callable[[int], Check], *, url: bool = False) -> Check:
    """Return a validator for an option object, whose text is limited to 75 characters and its value to 150."""
    known: dict[str, Check] = {"text": label(75), "value": string(150), "description": label(75)}
    if url:
        known["url"] = string(3000)
    return fields(known, required=("text", "value"))


def choices(most: int, label: Callable[[int], Check] = plain) -> Check:
    return many(option(label), most)


GROUPS = many(
    fields({"label": plain(75), "options": choices(100)}, required=("label", "options")),
    100,
)
LISTED: dict[str, Check] = {"options": choices(100), "option_groups": GROUPS}
FILTER = fields(
    {
        "include": many(one_of("im", "mpim", "private", "public"), 4),
        "exclude_external_shared_channels": flag,
        "exclude_bot_users": flag,
    },
    either=("include", "exclude_external_shared_channels", "exclude_bot_users"),
)
SEVERAL: dict[str, Check] = {**HINTED, "max_selected_items": whole(1, 100)}
OPTION = option(plain)
CONVERSING: dict[str, Check] = {"default_to_current_conversation": flag, "filter": FILTER}

IMAGE = fields({**TYPE, "image_url": string(3000), "alt_text": string(2000)}, required=("alt_text", "image_url"))

ELEMENTS: dict[str, Check] = {
    "button": fields(
        {
            **ACTION,
            "text": plain(75),
            "url": string(3000),
            "value": string(2000),
            "style": one_of("primary", "danger"),
            "confirm": CONFIRM,
            "accessibility_label": string(75),
        },
        required=("text",),
    ),
    "overflow": fields(
        {**ACTION, "options": many(option(plain, url=True), 5), "confirm": CONFIRM}, required=("options",)
    ),
    "image": IMAGE,
    "static_select": fields(
        {**HINTED, **LISTED, "initial_option": OPTION, "show_search_input": flag}, either=("options", "option_groups")
    ),
    "multi_static_select": fields(
        {**SEVERAL, **LISTED, "initial_options": choices(100)}, either=("options", "option_groups")
    ),
    "external_select": fields({**HINTED, "initial_option": OPTION, "min_query_length": whole(0, 100)}),
    "users_select": fields({**HINTED, "initial_user": PERSON}),
    "multi_users_select": fields({**SEVERAL, "initial_users": many(PERSON, 100)}),
    "conversations_select": fields(
        {**HINTED, **CONVERSING, "initial_conversation": CONVERSATION, "response_url_enabled": flag}
    ),
    "multi_conversations_select": fields({**SEVERAL, **CONVERSING, "initial_conversations": many(CONVERSATION, 100)}),
    "channels_select": fields({**HINTED, "initial_channel": CONVERSATION, "response_url_enabled": flag}),
    "multi_channels_select": fields({**SEVERAL, "initial_channels": many(CONVERSATION, 100)}),
    "datepicker": fields({**HINTED, "initial_date": string(10, pattern=DATE)}),
    "timepicker": fields({**HINTED, "initial_time": string(5, pattern=TIME), "timezone": string(255)}),
    "datetimepicker": fields({**ASKING, "initial_date_time": whole(1_000_000_000, 9_999_999_999)}),
    "radio_buttons": fields(
        {**ASKING, "options": choices(10, text), "initial_option": option(text)}, required=("options",)
    ),
    "checkboxes": fields(
        {**ASKING, "options": choices(10, text), "initial_options": choices(10, text)}, required=("options",)
    ),
    "plain_text_input": fields(
        {
            **TYPED,
            "initial_value": string(3000, 0),
            "multiline": flag,
            "min_length": whole(0, 3000),
            "max_length": whole(1, 3000),
        }
    ),
    "number_input": fields(
        {
            **TYPED,
            "is_decimal_allowed": flag,
            "initial_value": string(3000),
            "min_value": string(3000),
            "max_value": string(3000),
        },
        required=("is_decimal_allowed",),
    ),
    "email_text_input": fields({**TYPED, "initial_value": string(3000)}),
    "url_text_input": fields({**TYPED, "initial_value": string(3000)}),
    "file_input": fields({**ACTION, "filetypes": many(string(20), 100), "max_files": whole(1, 10)}),
    "rich_text_input": fields({**TYPED, "initial_value": by_type({"rich_text": RICH_TEXT})}),
}

SINGLE = (
    "static_select",
    "external_select",
    "users_select",
    "conversations_select",
    "channels_select",
    "datepicker",
    "timepicker",
    "radio_buttons",
    "checkboxes",
)
MULTI = ("multi_static_select", "multi_users_select", "multi_conversations_select", "multi_channels_select")
WRITTEN = ("plain_text_input", "number_input", "email_text_input", "url_text_input", "rich_text_input")


def chosen(*names: str) -> Check:
    """Return a validator that accepts only the named element types."""
    return by_type({name: ELEMENTS[name] for name in names})


ACCESSORY = chosen("button", "overflow", "image", *SINGLE, *MULTI)
IN_ACTIONS = chosen("button", "overflow", "datetimepicker", *SINGLE)
IN_INPUT = chosen("datetimepicker", "file_input", *SINGLE, *MULTI, *WRITTEN)


def elements_of(block: dict[str, Any]) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield each interactive element of a block, with its JSON path within the block."""
    for key in ("element", "accessory"):
        element = block.get(key)
        if isinstance(element, dict) and element.get("type") != "image":
            yield key, element
    if block.get("type") == "actions" and isinstance(block.get("elements"), list):
        for index, element in enumerate(block["elements"]):
            if isinstance(element, dict):
                yield f"elements/{index}", element


def options_of(element: dict[str, Any]) -> list[dict[str, Any]]:
    """Return all the options of an element, including those in option groups."""
    grouped = [entry for group in element.get("option_groups") or () for entry in group.get("options") or ()]
    return [*(element.get("options") or ()), *grouped]
