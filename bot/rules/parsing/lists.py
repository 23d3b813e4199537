"""Lines that were copied from a list, without the numbers and bullets that the list gave them."""

from __future__ import annotations

import re

_BULLET = re.compile(r"^(?:[•·◦▪▫‣⁃●○■□➢➤✓✔☐*–—\ue000-\uf8ff-]|\(?(?:\d{1,2}|[a-z]|[ivx]{2,5})[.)]) +(?=\S)")
"""Word's own bullets are letters for private use, and a round one of its second level is an o before a tab."""
_NUMBER = re.compile(r"^(\d{1,2}|[A-Z](?=[.)])|[IVX]+(?=[.)]))[.)]?(?: ?[-–:])? +(?=\S)")
_COUNTS = (
    [str(number) for number in range(1, 100)],
    list("ABCDEFGHIJKLMNOPQRSTUVWXYZ"),
    ["I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X", "XI", "XII", "XIII", "XIV", "XV"],
)


def lines_typed(text: str) -> list[str]:
    """Each line that says something. A bare number, or a capital, is the list's own only where all of them count up."""
    lines = [" ".join(re.sub(r"^\s*o\t", "", line).split()) for line in text.split("\n") if line.strip()]
    counted = [found[1] for line in lines if (found := _NUMBER.match(line))]
    if len(lines) > 1 and any(counted == count[: len(lines)] for count in _COUNTS):
        return [_NUMBER.sub("", line) for line in lines]
    return [_BULLET.sub("", line) for line in lines]
