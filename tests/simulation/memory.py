"""What the explorer has learnt so far, which it carries from one sequence to the next."""

import json
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple


class Route(NamedTuple):
    """How someone reached a control. A move is a command, Home or a control's key, with the control's value."""

    name: str
    person: str
    channel: str
    moves: list[tuple[str, str]]


@dataclass
class Memory:
    tried: Counter[str] = field(default_factory=Counter)
    """How often each choice has been made."""
    routes: dict[str, Route] = field(default_factory=dict)
    """The latest route to each control that has been seen but not tried."""
    formats: dict[str, str] = field(default_factory=dict)
    """The format of text that each field accepted, after refusing another."""

    def save(self, path: Path) -> None:
        path.write_text(json.dumps([self.tried, self.routes, self.formats]), encoding="utf-8")

    @classmethod
    def load(cls, path: Path) -> Memory:
        tried, routes, formats = json.loads(path.read_text(encoding="utf-8"))
        return cls(Counter(tried), {goal: Route(*route) for goal, route in routes.items()}, formats)
