"""Ask whether a new list renames roles and organisations or replaces them. Their wording only presets the answers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.editing.leads import ask_leads
from bot.rules.editing.members import LISTS, read_lists
from bot.rules.editing.officers import MAX_CHOICES, name_line
from bot.rules.editing.questions import BECAME, NO, Answers, Question, UnfitAnswerError
from bot.rules.editing.role_lines import name_organisation_question
from bot.rules.editing.role_matching import compare_titles, list_missing, map_unmatched, match_roles, match_unchanged
from bot.rules.editing.role_uses import TASK_KEYS, find_named

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from bot.rules.editing.edit import Written
    from bot.rules.editing.questions import Source
    from bot.rules.editing.role_matching import Matches, NewLists, OldLists

_MAX_ASKED = 55
"""As many as fit on the form beside its other questions."""
_CLOSE = 65
"""The percentage of their letters that two titles must share to preset an answer, wherever they are in the list."""


def ask_about_names(written: Written, values: Mapping[str, str], *, has_people: bool) -> list[Question]:
    """Return the questions that the lists in `values` raise. Nothing is asked unless something depends on it."""
    source = written.open("members")
    answers = Answers({name: values[name] for name in LISTS if name in values}, frozenset(values))
    if source.is_placeholder:
        return []
    try:
        old, new = read_lists(source, answers)
    except UnfitAnswerError:
        return []  # Saving the form reports it.
    presets = _preset_roles(source, answers, old, new)
    roles = _ask_roles(source, old, new, presets, has_people=has_people)
    return [*_ask_organisations(source, new, presets, has_people=has_people), *roles][:_MAX_ASKED]


def _preset_roles(source: Source, answers: Answers, old: OldLists, new: NewLists) -> Matches:
    """Pair the closest lines first, and only then go by their positions."""
    matches = match_unchanged(old, new)
    lines = list(map_unmatched(new, matches).items())[:MAX_CHOICES]
    scores = [
        (compare_titles(earlier.title, line.title), compare_titles(str(earlier), str(line)), entry["id"], str(line))
        for earlier, entry in list_missing(old, matches)[:_MAX_ASKED]
        for _, line in lines
    ]
    closest: dict[str, str] = {}
    for score, _, role, text in sorted(scores, reverse=True):
        if score >= _CLOSE and name_line(text) not in closest.values():
            closest.setdefault(BECAME + role, name_line(text))
    return match_roles(source, Answers({**answers.values, **closest}, frozenset(LISTS)), old, new)


def _ask_roles(
    source: Source, old: OldLists, new: NewLists, presets: Matches, *, has_people: bool
) -> Iterator[Question]:
    unchanged = match_unchanged(old, new)
    missing = list_missing(old, unchanged)
    needed = find_named(source.data, "seats", *TASK_KEYS) | {question.value for question in ask_leads(source.terms)}
    needed |= {entry["id"] for _, entry in missing if has_people or entry.keys() & {"classes", "weights", "chair_of"}}
    lines = list(map_unmatched(new, unchanged).values())[:MAX_CHOICES]
    if not lines or needed.isdisjoint(entry["id"] for _, entry in missing):
        return
    # An office alone is asked about after saving. Asking here too saves that step.
    needed.update(*source.terms.offices.values())
    titles = {name_line(str(line)): str(line) for line in lines}
    values = {entry["id"]: name_line(str(new[name][at])) for (name, at), entry in presets.items()}
    for line, entry in missing:
        if entry["id"] in needed:
            yield _ask(BECAME + entry["id"], str(line), values.get(entry["id"], ""), titles)


def _ask_organisations(source: Source, new: NewLists, presets: Matches, *, has_people: bool) -> Iterator[Question]:
    """Ask about each new name if it could give an organisation a second vote, or take it out of a rule."""
    terms = source.terms
    known = {title.casefold(): name for name, title in terms.organisations.items()}
    typed = {title.casefold(): title for lines in new.values() for line in lines for title in line.organisations}
    voting = {title.casefold() for line in new["voters"] for title in line.organisations}
    needed = find_named(source.data, "organisations")
    needed |= {entry["id"] for entry in source.data.get("organisations", ()) if "weights" in entry}
    asked: set[str] = set()
    if any(name in needed and title not in typed for title, name in known.items()):
        asked = set(typed)
    elif terms.ballots.unit == "organisation" and (has_people or known.keys() & typed.keys()):
        asked = voting
    titles = dict(list(terms.organisations.items())[:MAX_CHOICES])
    for key, title in typed.items():
        if key in asked and key not in known:
            yield _ask(
                name_organisation_question(title), title, _preset_organisation(source, title, new, presets), titles
            )


def _preset_organisation(source: Source, title: str, new: NewLists, presets: Matches) -> str:
    """Return the organisation that has this name in the committee's details, or the one that its roles were in."""
    for blank in source.terms.blanks:
        name = blank.name.replace("_", "-")
        if name in source.terms.organisations and str(blank.value).casefold() == title.casefold():
            return name
    entries = (entry for (name, at), entry in presets.items() if new[name][at].organisations == (title,))
    earlier = {name for entry in entries for name in entry.get("organisations", ())}
    return str(earlier.pop()) if len(earlier) == 1 else ""


def _ask(name: str, about: str, value: str, titles: Mapping[str, str]) -> Question:
    return Question(name=name, kind="choice", about=about, value=value, options=(*titles, NO), titles=titles)
