"""Clean up YAML that was pasted from a web page or a chat: code fences, invisible characters, tabs, curly quotes."""

from __future__ import annotations

import re
import unicodedata

_FENCE = re.compile(r"[ \t]*(?:```|~~~)[\w.+-]*[ \t]*")
_UNSEEN = re.compile("[\u200b\u2060\ufeff\u200e\u200f\u202a-\u202e\u2066-\u2069\u00ad]")
_BLANKS = re.compile("[\u00a0\u2007\u202f]")
_TAB = re.compile(r" *\t")
TAB = "starts with a tab: use spaces instead"


def copied(text: str) -> str:
    """YAML without the marks of a code block around it, invisible characters and blanks that do not break.

    An accent is one character with its letter, however a Mac wrote it.

    Each line stays on its own line, so that whatever is wrong is found there.
    """
    text = unicodedata.normalize("NFC", _UNSEEN.sub("", text))
    lines = _BLANKS.sub(" ", text).split("\n")
    said = [at for at, line in enumerate(lines) if line.strip()]
    for at in {*said[:1], *said[-1:]}:
        if _FENCE.fullmatch(lines[at].rstrip("\r")):
            lines[at] = ""
    return "\n".join(lines)


def tabbed(text: str, upto: int) -> int:
    """The last line, up to this one and the next, that begins with a tab, which YAML does not take; 0: none does."""
    lines = text.split("\n")[: upto + 1]
    return next((at for at in range(len(lines), 0, -1) if _TAB.match(lines[at - 1])), 0)


def unquoted(value: str) -> str | None:
    """A value without the curly quotes around it, which mean what straight ones do; None where one lacks the other."""
    for opening, closing in ("“”", "‘’", "„“"):
        if value.startswith(opening):
            inside = value[1:-1]
            if value.endswith(closing) and len(value) > 1:
                return value if opening in inside else inside
            return value if closing in inside else None
    return None if value.endswith("”") and "“" not in value else value
