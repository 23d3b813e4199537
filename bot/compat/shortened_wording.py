"""The shortening that earlier releases applied to a motion's wording. It can change the sense, so nothing uses it."""

from __future__ import annotations

import re

from bot.rules.parsing.letters import beginning

GAP = "…"
_TURNING = re.compile(
    r"""\b(?:
        not|no|nor|neither|never|none|nothing|cannot|\w+n['’]t|against|without|unless|except|only|but|instead|rather
        |(?:refus|reject|object|oppos|declin|den[iy]|defer|postpon|withdr|withh|cancel|rescind|revok|ceas|stop|abandon)\w*
        |subject|provided|if|until
        |ddim|dim|nid|nad|ni|na|heb|erbyn|oni|ond|amodol|os|nes|(?:g?wrthod|g?wrthwyneb|g?ohiri|[pb]eidi|d?diddym|[cg]ansl)\w*
    )\b""",
    re.IGNORECASE | re.VERBOSE,
)
"""Words, in English and Welsh, that reverse or limit what is said around them."""
_BEFORE, _AFTER, _OPENING, _ENDING = 2, 3, 3, 3
"""How many words to keep before and after a turning word, and at each end of the wording."""


def shorten(wording: str, most: int) -> str:
    """Fit a wording into `most` characters, on one line, with an ellipsis wherever words are left out.

    A motion often ends with its verb ("… be refused"), so the cut is never simply at the end. Words are kept in this
    order while there is room: the opening, each turning word with its neighbours, the ending, and more of the opening.
    """
    words = wording.split()
    if len(whole := " ".join(words)) <= most:
        return whole
    count = len(words)
    turns = [place for place, word in enumerate(words) if _TURNING.search(word)]
    kept: set[int] = set()

    def keep(start: int, stop: int) -> bool:
        places = range(max(start, 0), min(stop, count))
        if fits := len(_join(words, kept.union(places))) <= most:
            kept.update(places)
        return fits

    keep(0, 1)
    keep(0, _OPENING)
    # A later turning word, or the ending, could mislead without an earlier one: "not … be refused".
    if all(keep(place, place + 2) for place in turns):
        keep(count - _ENDING + 1, count)
        for place in turns:
            keep(place - _BEFORE, place + _AFTER + 1)
        keep(count - _ENDING, count)
    place = 0
    while place < count and keep(place, place + 1):
        place += 1
    return _join(words, kept) if kept else beginning(whole, max(most - 1, 0)) + GAP


def _join(words: list[str], kept: set[int]) -> str:
    parts, following = [], 0
    for place in sorted(kept):
        parts += [words[place]] if place == following else [GAP, words[place]]
        following = place + 1
    return " ".join([*parts, GAP] if following < len(words) else parts)
