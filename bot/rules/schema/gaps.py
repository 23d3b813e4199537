"""Recognise placeholders that no one has filled in, such as xx, TBC, "..." or "Add Cluster Name"."""

from __future__ import annotations

import re

GAP = re.compile(r"\b[xX]{2,}\b|\bTBC\b|\bTBA\b|_{3,}|\[[^\]]*\]|<[^>]*>|\.{4,}")
"""Matches a placeholder within a sentence of the terms."""
_PLACEHOLDERS = (
    r"x+|tb[acd]|to be (?:confirmed|agreed|added|decided|determined)|n/?a|unknown|to ?do",
    r"(?:(?:add|insert|enter|your|the|cluster|body|board|group|committee)[ _]+)*name(?: here| of (?:the )?\w+)?",
    r"i[’']w gadarnhau|enw(?:[’']r| y| eich)?(?: clwstwr| corff| grŵp)?",
)
_EMPTY = re.compile(rf"[\W_]*(?:{'|'.join(_PLACEHOLDERS)})?[\W_]*", re.IGNORECASE)


def is_gap(value: str) -> bool:
    """Return whether a value entered for a blank is empty or is still a placeholder."""
    return GAP.search(value) is not None or is_no_answer(value)


def is_no_answer(value: str) -> bool:
    """Return whether a value is nothing but a placeholder, such as "n/a"."""
    return _EMPTY.fullmatch(value) is not None
