"""The number that each agenda item has on every screen, message and paper.

An item keeps the number that was typed for it. The others are numbered around those, or from 1 if none was typed.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from functools import lru_cache
from itertools import count, product
from string import ascii_uppercase
from typing import TYPE_CHECKING

from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Sequence

    from storage.facts import AgendaItem

_WHOLE = re.compile(r"(\d{1,4})(?!\d|.*/)")
_ROMAN = re.compile(r"[ivx]+")


@dataclass(frozen=True, slots=True)
class Label:
    shown: str
    """What goes before the title, with its punctuation: "3.", "3.1" or "a)"."""
    cited: str
    """What follows the word "item". A letter is given with the number above it: "3", "3.1" or "3(a)"."""
    is_heading: bool = False
    """The next item is one of its sub-items."""

    @property
    def alone(self) -> str:
        """What goes before the title where the item above is not shown: "3.", "3.1" or "3(a)"."""
        return self.shown if self.cited in self.shown else self.cited


def label_items(items: Iterable[AgendaItem]) -> dict[str, Label]:
    """Return the label of each item that is on the agenda, by ID. `items` are all of one meeting's, in order."""
    listed = [item for item in items if item.state not in (ItemState.PROPOSED, ItemState.NOT_TAKEN)]
    labels = label_in_order(tuple(item.label or ("" if item.kind is ItemKind.MATTER else None) for item in listed))
    return {item.id: label for item, label in zip(listed, labels, strict=True)}


@lru_cache(maxsize=256)
def label_in_order(typed: tuple[str | None, ...]) -> tuple[Label, ...]:
    """Label an agenda from its typed numbers. An item without one has "", or None if it can have no sub-items."""
    cited = _cite_all(typed)
    following = (*cited[1:], "")
    return tuple(
        Label(number or f"{own}.", own, is_heading=is_part_of(after, own))
        for number, own, after in zip(typed, cited, following, strict=False)
    )


def is_part_of(cited: str, heading: str) -> bool:
    """Return whether a number belongs under another, as 3.1, 3a and 3(a) do under 3."""
    rest = cited.removeprefix(heading)
    return rest != cited and re.match(r"[.(]|[a-z]$" if heading[-1:].isdigit() else r"[.(]|\d", rest) is not None


def get_sort_key(cited: str) -> tuple[int, ...]:
    """Return what puts numbers in order, with 3(b) as 3.2. It is empty for one that does not start with a digit."""
    parts = re.findall(r"\d+|[a-z]+", cited) if cited[:1].isdigit() else []
    return tuple(int(part) if part.isdigit() else ord(part[0]) - ord("a") + 1 for part in parts)


def _cite_all(typed: Sequence[str | None]) -> list[str]:
    if not any(typed):
        return [str(position) for position in range(1, len(typed) + 1)]
    bare = [strip_marks(number or "") for number in typed]
    taken = {*bare, *(str(whole) for number in bare if (whole := _get_whole(number)) is not None)}
    cited: list[str] = []
    heading, letter = "", ""
    for index, number in enumerate(bare):
        if not number:
            cited.append(_make_up(cited, bare[index + 1 :], taken))
            taken.add(cited[-1])
            heading, letter = "" if typed[index] is None else cited[-1], ""
        elif not (number.isalpha() and number.islower()):
            heading, letter = number, ""
            cited.append(number)
        elif not heading:
            cited.append(number)
        elif letter and _ROMAN.fullmatch(number) and number != chr(ord(letter) + 1):
            cited.append(f"{heading}({letter})({number})")
        else:
            letter = number if len(number) == 1 and (letter or number != "i") else ""
            cited.append(f"{heading}({number})")
    return cited


def strip_marks(number: str) -> str:
    """Return a typed number without the full stop or brackets around it."""
    number = number.rstrip(".:")
    return number.strip("()") if number.startswith("(") or "(" not in number else number


def _get_whole(number: str) -> int | None:
    match = _WHOLE.match(number)
    return int(match[1]) if match else None


def _make_up(before: Sequence[str], after: Sequence[str], taken: Collection[str]) -> str:
    """Return the next whole number if there is room for it, or else the last one with a letter: 4, or 3A."""
    whole = next((whole for number in reversed(before) if (whole := _get_whole(number)) is not None), 0)
    limit = next((later for number in after if (later := _get_whole(number)) is not None), None)
    stem = str(whole or "")
    if before and "/" in before[-1]:  # The next number of such a series may belong to another meeting.
        stem = before[-1].partition("(")[0].rstrip(ascii_uppercase)
    elif str(whole + 1) not in taken and (limit is None or whole + 1 < limit):
        return str(whole + 1)
    suffixes = ("".join(letters) for size in count(1) for letters in product(ascii_uppercase, repeat=size))
    return next(stem + suffix for suffix in suffixes if stem + suffix not in taken)
