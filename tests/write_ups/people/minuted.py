"""Read the names and figures out of a story's minutes, as printed."""

import re

from tests.model.counting import ABSTAIN, AGAINST, FOR
from tests.write_ups.people.rooms import PEOPLE

_NAME = rf"\b(?:{'|'.join(PEOPLE)})\b"
_DETAILS = r"(?: \(((?:[^()]|\([^()]*\))*)\))?"
_SIDES = {"For": FOR, "Against": AGAINST, "Abstained": ABSTAIN}


def read_list(lines: list[str], label: str) -> list[tuple[str, str]]:
    """Return each name in an attendance list, with whatever follows it in brackets."""
    line = next((line for line in lines if line.startswith(f"{label}:")), "")
    return re.findall(f"({_NAME}){_DETAILS}", line)


def read_number(pattern: str, text: str) -> int | None:
    match = re.search(pattern, text)
    return int(match[1]) if match else None


def read_figures(text: str) -> tuple[int, ...] | None:
    """Read the meeting's own figures. A ratification's come after those of the vote that it ratifies."""
    match = re.search(r"(?<!between meetings \()\b(\d+) for, (\d+) against(?:, (\d+) abstention)?", text)
    return tuple(map(int, match.groups("0"))) if match else None


def read_voters(text: str) -> dict[str, str]:
    sides = re.findall(rf"({'|'.join(_SIDES)}): ([^.]*)", text)
    return {name: _SIDES[side] for side, names in sides for name in re.findall(_NAME, names)}


def read_uncounted(text: str) -> dict[str, str]:
    """Return the hands that are said to have been raised without giving an organisation its vote."""
    hands = re.findall(rf"({_NAME}) \((for|against|abstained)\)", text)
    return {name: _SIDES[side.capitalize()] for name, side in hands}
