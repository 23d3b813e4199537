"""Carries an open form over into another language.

Only its handlers can word a form. So it is opened again, and its answers are given again with nothing allowed to
change. The result is used only if it asks exactly the same questions about the same subject.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.portal import fields
from bot.portal.addresses import MAX_STEPS
from bot.portal.page import ANSWERED, ENTERED, OFFERED, ORIGIN, UNSENT, list_controls
from bot.portal.presses import find_control
from bot.portal.questions import cut_to_page
from bot.views.components.blocks import get_options

if TYPE_CHECKING:
    from bot.portal.page import Control, Page, View
    from bot.portal.presses import Press

_IDENTITY = ("id", "previous_view_id", "hash")
"""The keys that make a form's idempotency key, so that it is one request in either language."""


async def rebuild_form(press: Press, old: Page) -> bool:
    """Bring a newly opened form to where `old` had got to, and return whether that worked. `press` only reads."""
    page, tried = press.page, set[tuple[str, str]]()
    for _ in range(MAX_STEPS):
        if len(page.views) != len(old.views) or page.view.get("callback_id") != old.view.get("callback_id"):
            return False
        if _describe_form(page.view) == _describe_form(old.view):
            return _can_confirm(page, old)
        if (control := _find_next_press(page.view, old.view, tried)) is None:
            return False
        tried.add(_name_control(control))
        await press.press_control(control, None)
        if press.screen.guard.has_tried_writing:
            return False
    return False


def copy_answers(old: Page, new: Page) -> None:
    """Give a rebuilt form what was entered in the old one, and its place among its pages."""
    for before, view in zip(old.views, new.views, strict=True):
        view.update({name: before[name] for name in _IDENTITY if name in before})
        if view is new.view or _describe_form(view) == _describe_form(before):
            shown = filter(fields.is_field, list_controls(cut_to_page(before)))
            view[ENTERED] = before.get(ENTERED, {}) | {item.key: fields.get_values(item, before) for item in shown}
            view.update({name: before[name] for name in (ANSWERED, UNSENT) if name in before})
        else:  # A form beneath keeps its language rather than lose its answers.
            view.update({**before, ORIGIN: view.get(ORIGIN, {})})
    new.confirming = old.confirming


def _find_next_press(view: View, old: View, tried: set[tuple[str, str]]) -> Control | None:
    """Enter a field's earlier answer and return the field. Failing that, return a used button, such as More options."""
    before = {control.key: control for control in list_controls(old)}
    controls = [control for control in list_controls(view) if _name_control(control) not in tried]
    for control in controls:
        if fields.is_field(control) and fields.sends_changes(control) and control.key in before:
            answer = fields.get_values(before[control.key], old)
            if answer != fields.get_values(control, view):
                view[ENTERED] = view.get(ENTERED, {}) | {control.key: answer}
                return control
    kept = set(map(_name_control, list_controls(old)))
    buttons = (item for item in controls if item.element["type"] == "button" and "confirm" not in item.element)
    return next((button for button in buttons if _name_control(button) not in kept), None)


def _name_control(control: Control) -> tuple[str, str]:
    return control.key, str(control.element.get("value", ""))


def _describe_form(view: View) -> object:
    """Return what a form is about and what it asks, without its wording."""
    questions = [
        (
            control.key,
            control.element["type"],
            {option["value"] for option in get_options(control.element)},
            {ident for ident, _ in control.element.get(OFFERED, ())},
        )
        for control in filter(fields.is_field, list_controls(view))
    ]
    return view.get("callback_id"), view.get("private_metadata"), "submit" in view, questions


def _can_confirm(page: Page, old: Page) -> bool:
    """Return whether "Are you sure?", if it is being asked, would still be about the same button."""
    if not old.confirming:
        return True
    asked = find_control(old.view, old.confirming)[0]
    same = (control for control in list_controls(page.view) if control.name == asked.name)
    return any(_name_control(control) == _name_control(asked) and "confirm" in control.element for control in same)
