"""Knows a gap that nobody has filled: xx, TBC, "...", "Add Cluster Name"."""

from __future__ import annotations

import re

GAP = re.compile(r"\b[xX]{2,}\b|\bTBC\b|\bTBA\b|_{3,}|\[[^\]]*\]|<[^>]*>|\.{4,}")
"""A gap in a sentence of the terms."""
_WORDS = (
    r"x+|tb[acd]|to be (?:confirmed|agreed|added|decided|determined)|n/?a|unknown|to ?do",
    r"(?:(?:add|insert|enter|your|the|cluster|body|board|group|committee)[ _]+)*name(?: here| of (?:the )?\w+)?",
    r"i[’']w gadarnhau|enw(?:[’']r| y| eich)?(?: clwstwr| corff| grŵp)?",
)
_EMPTY = re.compile(rf"[\W_]*(?:{'|'.join(_WORDS)})?[\W_]*", re.IGNORECASE)


def is_gap(value: str) -> bool:
    """Whether what somebody entered in a blank leaves it as blank as it was."""
    return GAP.search(value) is not None or _EMPTY.fullmatch(value) is not None
