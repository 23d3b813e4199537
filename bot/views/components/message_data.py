"""Register the view of each kind of outbox message, and read the data that was stored with one."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import TYPE_CHECKING, Any, TypeVar

if TYPE_CHECKING:
    from bot.text import Words
    from bot.views.components.blocks import Message

Data = Mapping[str, object]
Render = Callable[[Any, Data, "Words"], "Message | None"]
"""A view takes the recipient's brief (if any), the message's data and `Words`. None means nothing to send."""
_View = TypeVar("_View", bound=Render)

VIEW_BY_KIND: dict[str, Render] = {}
EXPIRED_VIEW_BY_KIND: dict[str, Render] = {}


class SecondViewError(ValueError):
    """Two functions are registered as the view of this kind of message."""


class MissingViewError(LookupError):
    """No function has `@renders` for these kinds of message."""


def text_of(data: Data, name: str) -> str:
    """Return the string stored under `name` in a message's data, or "" if there is none."""
    value = data.get(name)
    return value if isinstance(value, str) else ""


def renders(*kinds: str) -> Callable[[_View], _View]:
    """Register a function as the view of these kinds of message, which `storage/message_kinds.py` declares."""
    return partial(_register, VIEW_BY_KIND, kinds)


def renders_expired(*kinds: str) -> Callable[[_View], _View]:
    """Register what replaces a sent message of these kinds, once its own view has nothing more to say."""
    return partial(_register, EXPIRED_VIEW_BY_KIND, kinds)


def _register(views: dict[str, Render], kinds: tuple[str, ...], view: _View) -> _View:
    for kind in kinds:
        if kind in views:
            raise SecondViewError(kind)
        views[kind] = view
    return view
