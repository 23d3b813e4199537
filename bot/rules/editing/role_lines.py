"""Read the lines of the form for roles, and the organisations that they name."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, NamedTuple

from bot.rules.editing.officers import name_line
from bot.rules.editing.questions import NEW, ORGANISATION, UnfitAnswerError, make_id
from bot.rules.parsing.lists import lines_typed

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from bot.rules.editing.questions import Answers, Data

MAX_TITLE = 150
_NUMBERED = re.compile(r"([0-9]{1,6}) ?(?:[x*] |× ?)(.+)", re.IGNORECASE)
_COUNTS = r"[0-9]+|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|fifteen|twenty|dau|dwy|tri|tair|pedwar"
_MAYBE_NUMBERED = re.compile(
    rf"^(?:(?:up to|at least|hyd at|o leiaf) )?(?:{_COUNTS})(?:x?\b|x(?=(?-i:[A-Z])))"
    rf"|(?: [x×*] ?|×|[:–-] )[0-9]+$|\([x×]? ?(?:{_COUNTS})\)$|s [0-9]+$",
    re.IGNORECASE,
)
"""A count in any other form, as in "6 Trustees" or "Trustees (6)". It could also be part of one role's title."""


class Line(NamedTuple):
    """One line of a list: `3 x Trustee`, or `Director / Health Board`."""

    title: str
    number: int
    organisations: tuple[str, ...]

    def __str__(self) -> str:
        text = f"{self.number} x {self.title}" if self.number > 1 else self.title
        return f"{text} / {' + '.join(self.organisations)}" if self.organisations else text


def read_lines(answers: Answers, name: str, old: list[Line]) -> list[Line]:
    """A line that is unchanged is not parsed again, because its title may look like a number or an organisation."""
    if not answers.has_changed(name):
        return old
    known, lines = {str(line): line for line in old}, []
    typed = [" ".join(row.split()) for row in answers[name].splitlines() if row.strip()]
    for row, unmarked in zip(typed, lines_typed("\n".join(typed)), strict=True):
        text = row if row in known or _NUMBERED.fullmatch(row) else unmarked
        title, homes = _split_line(text, {line.title for line in old}) if name != "attendees" else (text, "")
        numbered = _NUMBERED.fullmatch(title) if name != "attendees" else None
        number, title = (int(numbered[1]), numbered[2]) if numbered else (1, title)
        if text not in known and not (number >= 1 and len(text) <= MAX_TITLE):
            raise UnfitAnswerError(name, "role-unreadable", line=text[:60], most=MAX_TITLE)
        if text not in known and name != "attendees" and not numbered and _MAYBE_NUMBERED.search(title):
            raise UnfitAnswerError(name, "role-count", line=text[:60])
        lines.append(known.get(text) or Line(title, number, tuple(filter(None, homes.split(" + ")))))
    return lines


def _split_line(text: str, titles: Collection[str]) -> tuple[str, str]:
    """Split off the organisations at the last slash, because a title can have one too."""
    numbered = _NUMBERED.fullmatch(text)
    title, slash, homes = text.rpartition(" / ")
    return (title, homes) if slash and (numbered[2] if numbered else text) not in titles else (text, "")


def name_organisation_question(title: str) -> str:
    return ORGANISATION + name_line(title).removeprefix(NEW)


def rename_organisations(
    data: Data, answers: Answers, kept: Sequence[tuple[Data, Line]], lists: Mapping[str, Sequence[Line]]
) -> dict[str, str]:
    """Give organisations their new names, so that they keep their leads and their rules.

    A name that no one was asked about goes to the organisation whose voting roles all have it. `kept` pairs each
    remaining role with its new line. Return the name to use for each one that it replaces, which is in lower case.
    """
    organisations = data.get("organisations", ())
    voters = lists["voters"]
    voting = {name.casefold() for line in voters for name in line.organisations}
    taken = {entry["title"].casefold() for entry in organisations}
    typed = (name for lines in lists.values() for line in lines for name in line.organisations)
    chosen = {name: answers[name_organisation_question(name)] for name in typed if name.casefold() not in taken}
    taken |= {name.casefold() for name, answer in chosen.items() if answer}
    renamed: dict[str, str] = {}
    for organisation in organisations:
        old = organisation["title"].casefold()
        names = [name for name, answer in chosen.items() if answer == organisation["id"]]
        if old not in voting:
            lines = [line for role, line in kept if organisation["id"] in role.get("organisations", ())]
            shared = _map_shared_names([line for line in lines if line in voters] or lines)
            new = [name for key, name in shared.items() if key not in taken]
            if not names and len(new) == 1 and old not in shared:
                names = new
            if names:
                organisation["title"] = renamed[old] = names[0]
        renamed |= {name.casefold(): organisation["title"] for name in names}
        taken.update(renamed)
    return renamed


def _map_shared_names(lines: Sequence[Line]) -> dict[str, str]:
    """Return the organisations that every line names, by their names in lower case."""
    names = [{name.casefold(): name for name in line.organisations} for line in lines]
    return {key: name for first in names[:1] for key, name in first.items() if all(key in other for other in names)}


def find_organisation(data: Data, title: str) -> str:
    known = data.setdefault("organisations", [])
    for entry in known:
        if entry["title"].casefold() == title.casefold():
            return str(entry["id"])
    known.append({"id": make_id(title, (entry["id"] for entry in known), "organisation"), "title": title})
    return str(known[-1]["id"])
