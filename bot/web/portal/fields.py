"""Reads a posted form into the values that Slack would send, and makes the checks that Slack would have made."""

import re
from collections import Counter
from datetime import date
from typing import TYPE_CHECKING, Any

from bot.views.components.blocks import MENU, get_options
from bot.views.components.form import MAX_TYPED, is_box
from bot.web.portal.page import ENTERED, OFFERED, UNSENT, NotOfferedError, cut_to_page, is_answered, list_controls

if TYPE_CHECKING:
    from multidict import MultiDict

    from bot.text import Words
    from bot.web.portal.page import Control, Page, View

STATE_KEYS = {
    "plain_text_input": "value",
    "datepicker": "selected_date",
    "timepicker": "selected_time",
    **dict.fromkeys(("static_select", "radio_buttons"), "selected_option"),
    **dict.fromkeys(("multi_static_select", "checkboxes"), "selected_options"),
    "users_select": "selected_user",
    "multi_users_select": "selected_users",
}
"""Each type of field that the page has, with the key under which Slack reports its value."""
SLACK_ONLY = frozenset({"conversations_select", "file_input"})
TYPED = {"plain_text_input": "text", "datepicker": "date", "timepicker": "time"}
_PERIODS = (("first", "last"), ("starts_on", "ends_on"), ("since", "until"), ("begins", "ends"))
"""The block IDs of the pairs of dates that start and end a period."""
_TIME = re.compile(r"([01][0-9]|2[0-3]):[0-5][0-9]")


def is_field(control: Control) -> bool:
    return control.element["type"] in STATE_KEYS and control.element["action_id"] != MENU


def is_for_people(control: Control) -> bool:
    return str(control.element["type"]).endswith("users_select")


def takes_several(control: Control) -> bool:
    return STATE_KEYS[control.element["type"]].endswith("s")


def sends_changes(control: Control) -> bool:
    """Return whether Slack would report each change of this field at once."""
    is_typing = "dispatch_action_config" in control.element  # Every press sends the text, so drafts are no use.
    return control.block["type"] != "input" or (bool(control.block.get("dispatch_action")) and not is_typing)


def list_options(control: Control, page: Page) -> list[dict[str, Any]]:
    """Return a field's options. A field for people gets the page's list unless it has its own."""
    if not is_for_people(control):
        return get_options(control.element)
    people = control.element.get(OFFERED, page.people)
    counts = Counter(name for _, name in people)
    labels = (
        (ident, f"{name} ({page.roles[ident]})" if counts[name] > 1 and ident in page.roles else name)
        for ident, name in people
    )
    return [{"value": ident, "text": {"type": "plain_text", "text": label}} for ident, label in labels]


def get_values(control: Control, view: View) -> list[str]:
    """Return what a field holds: what was entered, or else its initial value."""
    if (entered := view.get(ENTERED, {}).get(control.key)) is not None:
        return list(entered)
    initial: Any = next((value for key, value in control.element.items() if key.startswith("initial_")), [])
    items = initial if isinstance(initial, list) else [initial]
    return [item["value"] if isinstance(item, dict) else item for item in items]


def needs_own_button(control: Control, view: View) -> bool:
    """Return whether a field's changes must be sent, and there is no submit button to do that."""
    return sends_changes(control) and "submit" not in view


def read_fields(page: Page, posted: MultiDict[str]) -> list[Control]:
    """Store what was entered in the page's view. Return the changed fields that Slack would have reported."""
    fields = [
        item for item in list_controls(cut_to_page(page.view)) if is_field(item) and not is_answered(item, page.view)
    ]
    entered = {control.key: _read_field(control, page, posted.getall(control.name, [])) for control in fields}
    changed = {control.key for control in fields if set(entered[control.key]) != set(get_values(control, page.view))}
    changed.update(page.view.get(UNSENT, ()))
    unsent = [control for control in fields if control.key in changed and sends_changes(control)]
    page.view[UNSENT] = [control.key for control in unsent]
    page.view[ENTERED] = page.view.get(ENTERED, {}) | entered
    return unsent


def _read_field(control: Control, page: Page, posted: list[str]) -> list[str]:
    values = [value for value in posted if value]
    if len(values) > 1 and not takes_several(control):
        raise NotOfferedError
    if control.element["type"] in TYPED:
        return [value.replace("\r\n", "\n") for value in values]
    offered = {str(index): option["value"] for index, option in enumerate(list_options(control, page))}
    if not offered.keys() >= set(values):
        raise NotOfferedError
    return [offered[value] for value in dict.fromkeys(values)]


def check_fields(view: View, words: Words, *, is_submitted: bool) -> dict[str, str]:
    """Return an error for each field that Slack would not let through, by block ID."""
    errors = {}
    for control in list_controls(view):
        values = get_values(control, view) if is_field(control) else []
        if (
            is_submitted
            and control.block["type"] == "input"
            and not control.block.get("optional")
            and not any(value.strip() for value in values)
        ):
            errors[control.block_id] = words.say(_name_missing(control))
        elif values and (error := _check_typed(control.element, values[0], words, is_submitted=is_submitted)):
            errors[control.block_id] = error
    return errors


def _name_missing(control: Control) -> str:
    if control.element["type"] in TYPED:
        return "web-field-missing"
    return "web-field-missing.several" if takes_several(control) else "web-field-missing.choice"


def check_period(view: View, words: Words) -> dict[str, str]:
    """Return an error if a period ends before it starts. Its service would say so, but only after the last page."""
    days = {
        control.block_id: value
        for control in list_controls(view)
        if control.element["type"] == "datepicker"
        for value in get_values(control, view)
    }
    for start, end in _PERIODS:
        if start in days and end in days and days[end] < days[start]:
            first = words.day(date.fromisoformat(days[start]))
            return {end: words.say("finding-last-day-before-first", first=first)}
    return {}


def _check_typed(element: dict[str, Any], value: str, words: Words, *, is_submitted: bool) -> str:
    most, least = element.get("max_length", MAX_TYPED), element.get("min_length", 0)
    match element["type"]:
        case "plain_text_input" if is_box(element):
            return ""  # The page can't add a box during typing, so one takes any length. The service checks the total.
        case "plain_text_input" if len(value) > most:
            return words.say("web-field-long", most=most, length=len(value))
        case "plain_text_input" if is_submitted and len(value) < least:
            return words.say("web-field-short", least=least)
        case "datepicker" if not _is_date(value):
            return words.say("web-field-date")
        case "timepicker" if not _TIME.fullmatch(value):
            return words.say("web-field-time")
        case _:
            return ""


def _is_date(text: str) -> bool:
    try:
        return date.fromisoformat(text).isoformat() == text
    except ValueError:
        return False


def build_state(view: View) -> dict[str, dict[str, Any]]:
    """Return the view's `state.values`, as Slack would send them."""
    state: dict[str, dict[str, Any]] = {}
    for control in filter(is_field, list_controls(view)):
        state.setdefault(control.block_id, {})[control.element["action_id"]] = describe_value(control, view)
    return state


def describe_value(control: Control, view: View) -> dict[str, Any]:
    kind = control.element["type"]
    values: list[Any] = get_values(control, view)
    if options := get_options(control.element):
        values = [option for option in options if option["value"] in values]
    return {"type": kind, STATE_KEYS[kind]: values if takes_several(control) else next(iter(values), None)}
