"""What one page shows and offers. It travels encrypted in a hidden field, so any process can answer a press."""

from __future__ import annotations

import json
import zlib
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from cryptography.fernet import Fernet, InvalidToken

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from bot.views.components.blocks import Block

View = dict[str, Any]
ENTERED = "entered"
"""The key in a view that holds what its fields contain, as lists of values."""
ANSWERED = "answered"
"""The key in a view that lists the fields on its earlier pages. See `questions`."""
UNSENT = "unsent"
"""The key in a view that lists the changed fields that its handlers have not yet heard of."""
OFFERED = "offered"
"""The key in a field for people that lists the ID and name of those who can be chosen, if its view has said."""
ORIGIN = "origin"
"""The key in a view that says how to reach it again. See `addresses`."""


class NotOfferedError(Exception):
    """A request names a page, button or option that was not sent to this browser."""


@dataclass(kw_only=True)
class Page:
    """`views` holds Home or a message first, then any forms that are open on top of it. Only the last is shown."""

    path: str
    """Where to go when the last form closes, relative to Home."""
    title: str = ""
    body_name: str = ""
    views: list[View] = field(default_factory=lambda: [{"type": "message", "blocks": []}])
    people: list[tuple[str, str]] = field(default_factory=list)
    """The ID and name of everyone whom a field for people offers."""
    roles: dict[str, str] = field(default_factory=dict)
    """What tells each person from a namesake, by ID."""
    confirming: str = ""
    """The control that is waiting for "Are you sure?" to be answered."""

    @property
    def view(self) -> View:
        return self.views[-1]

    @property
    def has_form(self) -> bool:
        return len(self.views) > 1

    def seal(self, key: str) -> str:
        return Fernet(key).encrypt(zlib.compress(json.dumps(vars(self)).encode(), 1)).decode()

    @classmethod
    def unseal(cls, sealed: str, key: str) -> Page:
        try:
            return cls(**json.loads(zlib.decompress(Fernet(key).decrypt(sealed.encode()))))
        except InvalidToken:
            raise NotOfferedError from None


@dataclass(frozen=True, slots=True)
class Control:
    """A button, menu or field. The browser knows it only by `name`, which is its position in the view."""

    name: str
    block: Block
    element: Block

    @property
    def position(self) -> int:
        return int(self.name.partition(".")[0])

    @property
    def block_id(self) -> str:
        return str(self.block.get("block_id") or self.position)

    @property
    def key(self) -> str:
        """What identifies a field from one version of a form to the next, as in Slack."""
        return f"{self.block_id}/{self.element['action_id']}"


def list_block_controls(position: int, block: Block) -> list[Control]:
    elements = block["elements"] if block["type"] == "actions" else [block.get("element") or block.get("accessory")]
    return [Control(f"{position}.{index}", block, element) for index, element in enumerate(elements) if element]


def list_controls(view: Mapping[str, Any]) -> Iterator[Control]:
    for position, block in enumerate(view["blocks"]):
        yield from list_block_controls(position, block)
