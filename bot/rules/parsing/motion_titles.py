"""Name a motion by its whole wording, or else by its reference. Leaving words out could change the sense."""

from __future__ import annotations

from typing import Self

MAX_LENGTH = 150
MAX_LISTED = 600
"""The longest wording that a list of decisions gives. Its row leads to a longer one."""


class MotionTitle(str):
    """The title of a motion that has none of its own: its wording on one line, or its reference if that is too long."""

    __slots__ = ("ref", "stored", "wording")
    ref: str
    stored: str
    """The name of its agenda item, which was stored and hashed as its title."""
    wording: str

    def __new__(cls, wording: str, stored: str = "", ref: str = "") -> Self:
        wording = _drop_full_stop(wording)
        line = " ".join(wording.split())
        title = super().__new__(cls, ref if ref and len(line) > MAX_LENGTH else line)
        title.wording = wording
        title.stored = stored
        title.ref = ref
        return title


def get_stored_title(title: str) -> str:
    """Return a decision's title as the record has it, for hashes, exports and comparisons with other business."""
    return title.stored if isinstance(title, MotionTitle) else title


def get_full_title(title: str) -> str:
    """Return a decision's title, or the whole wording of a motion that has none."""
    return title.wording if isinstance(title, MotionTitle) else title


def repeats_title(text: str, title: str) -> bool:
    """Return whether quoting a text below a title would only say the same again."""
    return _drop_full_stop(text) == title


def summarise_wording(text: str, title: str) -> str:
    """Return a decision's wording to go below its title in a list, or "" if it repeats the title or is too long."""
    line = " ".join(text.split())
    return "" if line == title or repeats_title(line, title) or len(line) > MAX_LISTED else line


def _drop_full_stop(text: str) -> str:
    return text if text.endswith("..") else text.removesuffix(".")
