"""The decision that somebody names after a sub-verb: its reference however it is typed, or the address of its card."""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.rules.parsing.letters import plainly

_REFERENCE = re.compile(r"(?<![a-z0-9/-])([a-z][a-z0-9-]*?)[-/ ]+(\d{4})[-/ ]+0*(\d+)(?![a-z0-9])")
_JOINED = re.compile(r"(?<=[a-z0-9])_(?=[a-z0-9])")
_CARD = re.compile(r"https?://[\w.-]+/archives/(\w+)/p(\d+)(\d{6})(?:\?[^\s|>]*?thread_ts=(\d+\.\d+))?", re.ASCII)
_AROUND = " .,;:!?#'\"()[]<>"
_FILLING = frozenset(
    {
        *(
            "a",
            "an",
            "about",
            "against",
            "decision",
            "for",
            "here",
            "in",
            "it",
            "my",
            "now",
            "of",
            "on",
            "one",
            "please",
        ),
        *("that", "the", "this", "to", "vote", "with"),
        *("ar", "am", "hon", "hwn", "hyn", "i", "o", "penderfyniad", "plîs", "y", "yma", "yn", "yr"),
    }
)
"""What people say around the word that counts, in English and Welsh."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Named:
    """`refs`: each reference once; `card`: channel and time stamp of a message; `other`: a word that is neither."""

    refs: tuple[str, ...] = ()
    card: tuple[str, str] | None = None
    other: str = ""


def decision_typed(text: str) -> Named:
    """Which decision somebody means; an empty `Named` where they name none ("object to this")."""
    if (card := _CARD.search(text)) is not None:
        return Named(card=(card[1], card[4] or f"{card[2]}.{card[3]}"))
    said = _JOINED.sub("-", plainly(text).casefold())
    refs = tuple(dict.fromkeys("-".join(one) for one in _REFERENCE.findall(said)))
    return Named(refs=refs) if refs else Named(other=next(iter(telling(said)), ""))


def telling(text: str) -> tuple[str, ...]:
    """The words that say something, in small letters, without the marks around them and those that only fill."""
    words = (word.strip(_AROUND) for word in plainly(text).casefold().split())
    return tuple(word for word in words if word and word not in _FILLING)


def body_typed(text: str) -> str:
    """The short name of a body, as it is kept."""
    return "-".join(telling(text))
