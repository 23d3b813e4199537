"""Keep a model's choices open in a draft, after a form has written their answers into the terms.

New rules can be built from those answers. So another answer goes to the first terms, and the forms are applied afresh.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.editing.history import replay
from bot.rules.editing.questions import UnfitAnswerError
from bot.rules.terms.choosing import place_in
from bot.rules.terms.reading import TermsError

if TYPE_CHECKING:
    from bot.rules.editing.edit import Written
    from bot.rules.editing.history import History
    from bot.rules.terms.blanks import Blank


def list_settled(history: History) -> list[Blank]:
    """Return the choices that the current terms no longer ask, unless a form has replaced what they chose."""
    if not history.steps:
        return []
    asked = {blank["name"] for blank in history.current.data.get("blanks", ())}
    choices = (blank for blank in history.start.terms.blanks if blank.answers and blank.name not in asked)
    return [blank for blank in choices if _is_in_force(blank.name, history.start, history.current)]


def choose_again(history: History, name: str, answer: str) -> History | None:
    """Return the history as if this answer had come first, or None if a form conflicts. "" is the default answer."""
    fill = {blank: value for blank, value in history.start.fill.items() if blank != name}
    start = replace(history.start, fill=fill | {name: answer} if answer else fill)
    try:
        current = replay(start, history.steps)
    except (UnfitAnswerError, TermsError):
        return None
    return replace(history, start=start, current=current) if _is_in_force(name, start, current) else None


def _is_in_force(name: str, start: Written, current: Written) -> bool:
    """The form for members lists every role, so it replaces any choice about one."""
    answers = place_in(start.data, ["blanks", name, "answers"])
    paths = [path.split(".") for answer in answers for path in answer.get("instead", {})]
    rules = [
        path[:1] if path[0] == "seats" else path for path in paths if path[-1] not in ("clause", "words", "reading")
    ]
    before, after = (written.open("details").data for written in (start, current))
    return all(place_in(before, path) == place_in(after, path) for path in rules)
