"""The address of each page below Home.

A page that a button opens is addressed by the buttons that lead to it: `decision/ID/view/STEP-STEP`. Each visit presses
them again with nothing allowed to change, so the page is current and its reader is checked again. The step for a
vote's details or a meeting's papers also names that vote or meeting, so a bookmark outlasts the button.
"""

import hashlib
import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bot.rules.facts.record import Choice
from bot.views.components.blocks import get_options
from bot.web.portal import fields
from bot.web.portal.page import ORIGIN, list_controls

if TYPE_CHECKING:
    from bot.web.portal.page import Control, Page, View

MAX_STEPS = 12
_SUBJECT_BY_ACTION = {
    **dict.fromkeys(("decision.needed", "decision.explain", "decision.papers", "vote.change"), "decision"),
    **dict.fromkeys(("agenda.show", "agenda.edit", "papers.show"), "meeting"),
}
_STEP = r"[0-9a-f]{8}(?:_(?:decision|meeting)_[0-9A-Z]{1,40})?"
_ADDRESS = re.compile(
    r"(?P<path>/(?!view/|form/)[a-z]+(?:/(?!view/|form/)[\w-]{1,80})?)??"
    rf"(?:/view/(?P<steps>{_STEP}(?:-{_STEP}){{0,{MAX_STEPS - 1}}}))?"
    r"(?:/form/(?P<kept>[0-9a-f]{20}))?",
    re.ASCII,
)
_CHOICES = frozenset(choice.value for choice in Choice)


@dataclass(frozen=True, slots=True)
class Address:
    """`path` is Home, a decision, a meeting or a message. `kept` is the ID of a page in `KeptPages`."""

    path: str
    steps: tuple[str, ...] = ()
    kept: str = ""

    @classmethod
    def parse(cls, text: str) -> Address | None:
        if (match := _ADDRESS.fullmatch(text and f"/{text}")) is None:
            return None
        steps = tuple(match["steps"].split("-")) if match["steps"] else ()
        return cls((match["path"] or "").removeprefix("/"), steps, match["kept"] or "")

    @property
    def subject(self) -> str:
        """The path of the last decision or meeting that the steps name, or "" if they name none."""
        return next(("/".join(step.split("_")[1:]) for step in reversed(self.steps) if "_" in step), "")

    def __str__(self) -> str:
        steps = "-".join(self.steps)
        return "/".join(filter(None, (self.path, steps and f"view/{steps}", self.kept and f"form/{self.kept}")))


def get_address(page: Page) -> Address:
    """Return a page's own address or, for a form or an outcome, that of the page beneath it."""
    return Address(page.path, tuple(page.view.get(ORIGIN, {}).get("address", ())))


def get_steps(view: View) -> tuple[str, ...]:
    """Return the presses that opened a view or, if they can't be repeated, the nearest view before it."""
    return tuple(view.get(ORIGIN, {}).get("steps", ()))


def set_origin(view: View, steps: Sequence[str]) -> None:
    """Note that these presses lead to the view as it is now."""
    address = view.get(ORIGIN, {}).get("address", []) if "submit" in view else list(steps)
    view[ORIGIN] = {"address": address, "steps": list(steps), "digest": hash_content(view)}


def hash_content(view: View) -> str:
    content = [view.get(name) for name in ("title", "submit", "private_metadata", "blocks")]
    return hashlib.sha256(json.dumps(content).encode()).hexdigest()


def name_step(control: Control, option: Mapping[str, Any] | None) -> str:
    """Return the name of a button or menu item in an address, or "" if it can't be in one.

    A button for a vote never is, because a proxy server logs addresses.
    """
    element = control.element
    name = option["value"] if option else f"{element['action_id']}|{element.get('value', '')}"
    if fields.is_field(control) or "confirm" in element or _CHOICES.intersection(re.split(r"\W", name)):
        return ""
    digest, (action, _, ident) = hashlib.sha256(name.encode()).hexdigest()[:8], name.partition("|")
    step = f"{digest}_{_SUBJECT_BY_ACTION.get(action)}_{ident}"
    return step if re.fullmatch(_STEP, step) else digest


def list_steps(view: View) -> Iterator[tuple[str, Control, Any]]:
    """Yield each button and menu item of a view, with its name in an address."""
    for control in list_controls(view):
        for option in get_options(control.element) or (None,):
            yield name_step(control, option), control, option
