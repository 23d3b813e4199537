"""Links that people enter, one a line; how long they may be, and how much of them there may be."""

from __future__ import annotations

import re

from bot.rules.parsing.letters import seen

LINK = re.compile(r"https?://\w[^\s<>\"|\ue000-\uf8ff]*", re.IGNORECASE)
LINK_LIMIT = 1_000
"""Of one link: Outlook's to a Teams meeting has 550 characters."""
PLACE_LIMIT = 1_000
"""Of a room, or of a link to join with the words around it."""
PAPERS_LIMIT = 2_000
"""Of all papers that belong to one matter, with their links: six or more from SharePoint."""
_FROM_SLACK = re.compile(r"<(https?://[^|<>\s]+)(?:\|([^<>]*))?>", re.IGNORECASE)
_BARE = re.compile(r"(?<![\w/.@-])(?=www\.[\w-]+\.\w)", re.IGNORECASE)
_AROUND = " .,;:!'\"()[]<>“”‘’"
_NEXT = re.compile(r"(?<=\S)[ ,;]+(?=https?://)", re.IGNORECASE)


def links_typed(text: str) -> str:
    """What was typed, with each further link of a line on a line of its own; all other words stay as they are."""
    plain = _BARE.sub("https://", _FROM_SLACK.sub(_written_out, seen(text)))
    return "\n".join(_apart(line) for line in plain.split("\n"))


def link_typed(text: str) -> str:
    """The one link that somebody typed, without what stands around it; "" where it is none, or not the only thing."""
    said = links_typed(_FROM_SLACK.sub(r"\1", text)).strip(_AROUND)
    return said if LINK.fullmatch(said) else ""


def _written_out(found: re.Match[str]) -> str:
    address, label = found[1], (found[2] or "").strip()
    return address if label in ("", address) else f"{label}: {address}"


def _apart(line: str) -> str:
    """A line with two links becomes two; a title before the first stays with it."""
    first = LINK.search(line)
    if first is None:
        return line
    end = first.start() + len(first[0].rstrip(",;"))
    return line[: end - 1] + _NEXT.sub("\n", line[end - 1 :])
