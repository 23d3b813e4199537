"""Find which earlier role each line of a new list is, so that it keeps its holder, offices and tasks."""

from __future__ import annotations

import re
from collections import Counter
from difflib import SequenceMatcher
from typing import TYPE_CHECKING

from bot.rules.editing.officers import find_chair_word, name_line
from bot.rules.editing.questions import BECAME, NO, UnfitAnswerError

if TYPE_CHECKING:
    from bot.rules.editing.questions import Answers, Data, Source
    from bot.rules.editing.role_lines import Line

    OldLists = dict[str, list[tuple[Line, Data]]]
    NewLists = dict[str, list[Line]]
    Matches = dict[tuple[str, int], Data]
    """The earlier entries, by the list and position of their new lines."""

_ALIKE = 50
"""A title that is less like the old one is a new role, so that no one is moved into it unnoticed."""
_SECOND = re.compile(r"\b(?:vice|deputy|is-|dirprwy)", re.IGNORECASE)


def match_roles(source: Source, answers: Answers, old: OldLists, new: NewLists) -> Matches:
    """Match the unchanged titles, then follow the answers. A role that no one was asked about goes by its wording."""
    matches = match_unchanged(old, new)
    places = {name_line(str(line)): place for place, line in map_unmatched(new, matches).items()}
    free = {}
    for line, entry in list_missing(old, matches):
        question = BECAME + entry["id"]
        if place := places.get(answers[question]):
            if place in matches:
                raise UnfitAnswerError(question, "role-chosen-twice", line=str(new[place[0]][place[1]]))
            matches[place] = entry
        elif answers[question] != NO:
            free[entry["id"]] = (line, entry)
    _match_similar(old, new, free, matches)
    _keep_officers(source, answers, [row for row in old["voters"] if row[1]["id"] in free], new["voters"], matches)
    return matches


def match_unchanged(old: OldLists, new: NewLists) -> Matches:
    """Match each role by its title and organisations, or else by a title that nothing else has."""
    matches: Matches = {}
    earlier = list_missing(old, matches)
    alike: dict[Line, list[Data]] = {}
    for line, entry in earlier:
        alike.setdefault(line._replace(number=1), []).append(entry)
    for place, line in map_unmatched(new, matches).items():
        if entries := alike.get(line._replace(number=1)):
            matches[place] = entries.pop(0)
    uses = Counter(line.title for line, _ in earlier)
    for line, entry in list_missing(old, matches):
        places = [place for place, other in map_unmatched(new, matches).items() if other.title == line.title]
        if len(places) == uses[line.title] == 1:
            matches[places[0]] = entry
    return matches


def list_missing(old: OldLists, matches: Matches) -> list[tuple[Line, Data]]:
    kept = {entry["id"] for entry in matches.values()}
    return [(line, entry) for rows in old.values() for line, entry in rows if entry["id"] not in kept]


def map_unmatched(new: NewLists, matches: Matches) -> dict[tuple[str, int], Line]:
    return {
        (name, at): line for name, lines in new.items() for at, line in enumerate(lines) if (name, at) not in matches
    }


def _match_similar(old: OldLists, new: NewLists, free: dict[str, tuple[Line, Data]], matches: Matches) -> None:
    """Move each `free` role to a line with its title, or to a similar one in its place."""
    for place, line in map_unmatched(new, matches).items():
        if same := [name for name, (earlier, _) in free.items() if earlier.title == line.title]:
            matches[place] = free.pop(same[0])[1]
    for name, lines in new.items():
        titles = [line.title for line, _ in old[name]], [line.title for line in lines]
        for change, start, end, first, last in SequenceMatcher(None, *titles, autojunk=False).get_opcodes():
            is_renaming = change == "replace" and end - start == last - first
            for (_, entry), at in zip(old[name][start:end], range(first, last), strict=False) if is_renaming else ():
                is_alike = compare_titles(entry["title"], lines[at].title) >= _ALIKE
                if is_alike and entry["id"] in free and (name, at) not in matches:
                    matches[name, at] = free.pop(entry["id"])[1]


def compare_titles(old: str, new: str) -> int:
    """Return the percentage of their letters that two titles share. They are alike if they start in the same way."""
    if bool(_SECOND.search(old)) is not bool(_SECOND.search(new)):
        return 0
    shared = SequenceMatcher(None, old.casefold(), new.casefold()).get_matching_blocks()
    share = 200 * sum(block.size for block in shared) // (len(old) + len(new))
    return max(share, _ALIKE) if old[:4].casefold() == new[:4].casefold() else share


def _keep_officers(
    source: Source,
    answers: Answers,
    old: list[tuple[Line, Data]],
    new: list[Line],
    matches: Matches,
) -> None:
    """Give an officer's role that no line names to a new line, so that its holder stays.

    That is the line that was chosen, or else the one that is most like it, or the only one such as "President". The
    placeholder for the chair in rules that start from nothing otherwise takes the first line, until it is chosen.
    """
    for line, entry in old:
        if entry["id"] in (source.terms.chair, source.terms.vice_chair):
            is_second = entry["id"] == source.terms.vice_chair
            name = "vice-chair" if is_second else "chair"
            picked = (answers.values.get("chair"), answers.values.get("vice-chair"))
            unmatched = [at for at, other in enumerate(new) if other.number == 1 and ("voters", at) not in matches]
            chosen = [at for at in unmatched if name_line(str(new[at])) == answers.values.get(name)]
            single = (at for at in unmatched if name_line(str(new[at])) not in picked)
            free = [at for at in single if bool(_SECOND.search(new[at].title)) is is_second]
            scores = {at: compare_titles(line.title, new[at].title) for at in free}
            alike = [at for at in sorted(free, key=scores.__getitem__, reverse=True) if scores[at] >= _ALIKE]
            titled = [at for at in free if find_chair_word(new[at].title, is_second=is_second)]
            titled = titled if len(titled) == 1 and not answers.has_changed(name) else []
            for at in (chosen or alike or titled or (free if source.is_placeholder else []))[:1]:
                matches["voters", at] = entry
