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

from storage.facts import ItemState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Sequence

    from storage.facts import AgendaItem

_WHOLE = re.compile(r"(\d{1,4})(?![\d/])")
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
    labels = label_in_order(tuple(item.label or "" for item in listed))
    return {item.id: label for item, label in zip(listed, labels, strict=True)}


@lru_cache(maxsize=256)
def label_in_order(typed: tuple[str, ...]) -> tuple[Label, ...]:
    """Return a label for each of an agenda's typed numbers. One that is empty was not typed."""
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


def _cite_all(typed: Sequence[str]) -> list[str]:
    bare = [_strip(number) for number in typed]
    is_lettered = next(filter(None, bare), "").islower()
    taken = {*bare, *(str(whole) for number in bare if (whole := _get_whole(number)) is not None)}
    cited: list[str] = []
    heading, letter = "", ""
    for index, number in enumerate(bare):
        if not number:
            heading, letter = _make_up(cited, bare[index + 1 :], taken), ""
            taken.add(heading)
            cited.append(heading)
        elif is_lettered or not (number.isalpha() and number.islower()):
            heading, letter = number, ""
            cited.append(number)
        elif letter and _ROMAN.fullmatch(number) and number != chr(ord(letter) + 1):
            cited.append(f"{heading}({letter})({number})")
        else:
            letter = number if len(number) == 1 and (letter or number != "i") else ""
            cited.append(f"{heading}({number})")
    return cited


def _strip(number: str) -> str:
    number = number.rstrip(".:")
    return number.strip("()") if number.startswith("(") or "(" not in number else number


def _get_whole(number: str) -> int | None:
    match = _WHOLE.match(number)
    return int(match[1]) if match else None


def _make_up(before: Sequence[str], after: Sequence[str], taken: Collection[str]) -> str:
    """Return the next whole number if there is room for it, or else the last one with a letter: 4, or 3A."""
    last = next((number for number in reversed(before) if not (number.isalpha() and number.isupper())), "")
    whole = _get_whole(last) if before else 0
    limit = next((later for number in after if (later := _get_whole(number)) is not None), None)
    is_free = whole is not None and str(whole + 1) not in taken
    has_room = not any(after) if limit is None else whole is not None and whole + 1 < limit
    if whole is not None and is_free and has_room:
        return str(whole + 1)
    stem = str(whole) if whole else last.partition("(")[0].rstrip(ascii_uppercase)
    suffixes = ("".join(letters) for size in count(1) for letters in product(ascii_uppercase, repeat=size))
    return next(stem + suffix for suffix in suffixes if stem + suffix not in taken)
