"""Splits a form into pages. A page ends at a choice that decides which questions follow."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.portal.page import ANSWERED, ENTERED, list_controls
from bot.views.components.blocks import get_options

if TYPE_CHECKING:
    from bot.portal.page import Control, View


def is_answered(control: Control, view: View) -> bool:
    """Return whether a field was on an earlier page of its form."""
    return control.key in view.get(ANSWERED, ())


def find_page_end(view: View) -> Control | None:
    """Return the choice that ends the current page, or None on the last page.

    "Run meeting" stays whole, because its notes and buttons must be at hand. So does a form from an earlier version.
    """
    if ANSWERED not in view or "submit" not in view or view.get("notify_on_close"):
        return None
    return next((item for item in list_controls(view) if _is_deciding(item) and not is_answered(item, view)), None)


def _is_deciding(control: Control) -> bool:
    block, element = control.block, control.element
    is_choice = element["type"] in ("radio_buttons", "static_select") and len(get_options(element)) > 1
    return is_choice and bool(block.get("dispatch_action")) and not block.get("optional")


def clear_choices(view: View) -> None:
    """Leave each deciding choice blank, so that a form that starts again can't be sent about another subject."""
    view[ENTERED] = {control.key: [] for control in list_controls(view) if _is_deciding(control)}


def cut_to_page(view: View) -> View:
    """Return the view without the blocks of its later pages."""
    end = find_page_end(view)
    return view if end is None else {**view, "blocks": view["blocks"][: end.position + 1]}


def reopen_from(control: Control, view: View) -> None:
    """Go back to a field's page. The later pages follow again, with their answers filled in."""
    earlier = {other.key for other in list_controls(view) if other.position < control.position}
    view[ANSWERED] = [key for key in view[ANSWERED] if key in earlier]


def reopen_errors(view: View, errors: dict[str, str]) -> None:
    """Put each field that has an error on the current page."""
    wrong = {control.key for control in list_controls(view) if control.block_id in errors}
    if ANSWERED in view:
        view[ANSWERED] = [key for key in view[ANSWERED] if key not in wrong]
