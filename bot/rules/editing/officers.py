"""Keep the Chair and Vice-Chair when the form for roles gives their roles new titles."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING
from zlib import crc32

from bot.rules.editing.questions import NEW, NO, Question, put
from bot.rules.terms.offices import match_office_title

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping

    from bot.rules.editing.questions import Data

REMOVED = "officer-removed"
"""Why a list was not saved, if the form can't tell which of its roles has an office."""
ALTERNATES = ("first-alternate", "second-alternate")
"""The questions for the roles that take turns to chair, as in a partnership."""
ASKED_AGAIN = {
    "new-chair": "chair",
    "new-vice-chair": "vice-chair",
    "new-first-alternate": "first-alternate",
    "new-second-alternate": "second-alternate",
}
"""The questions that then offer the list's own roles, and the ones that they replace."""
MAX_CHOICES = 98
_WELSH = {
    "Chair": "Cadeirydd",
    "Chairman": "Cadeirydd",
    "Chairwoman": "Cadeirydd",
    "Chairperson": "Cadeirydd",
    "President": "Llywydd",
    "Convener": "Cynullydd",
    "Convenor": "Cynullydd",
    "Mayor": "Maer",
    "Moderator": "Cymedrolwr",
}


def find_chair_word(title: str, *, is_second: bool = False) -> str:
    """Return the word for whoever chairs in a title such as "Town Mayor", or with `is_second` "Deputy Mayor"."""
    match = match_office_title(title, {})
    return match["word"].capitalize() if match and bool(match["second"]) is is_second else ""


def follow_chair_title(data: Data, before: str, after: str) -> None:
    """Make the committee's word for its Chair follow the title of the role that chairs."""
    words, word = dict(data.get("words", {})), find_chair_word(after)
    if word == find_chair_word(before) or not (word or words.get("chair") == find_chair_word(before)):
        return
    words = {name: text for name, text in words.items() if name.partition("-")[0] != "chair"}
    if word in _WELSH and word != "Chair":
        words |= {"chair": word, "chair-cy": _WELSH[word]}
    put(data, "words", words)


def name_line(line: str) -> str:
    """Return the answer that stands for a line of the list, whose role may have no ID yet."""
    return f"{NEW}{crc32(line.casefold().encode()):x}"


def ask_again(questions: Iterable[Question], facts: Mapping[str, str | int]) -> Iterator[Question]:
    """Offer the roles of a list that was not saved. `facts` has its lines, and each answer that is known."""
    titles = {name_line(line): line for line in str(facts["roles"]).splitlines()[:MAX_CHOICES]}
    names = {old: new for new, old in ASKED_AGAIN.items()}
    for question in questions:
        if question.name not in names:
            yield question
            continue
        options = (*titles, *([NO] if NO in question.options else []))
        value = str(facts.get(question.name, ""))
        yield replace(question, name=names[question.name], value=value, options=options, titles=titles, takes_new=False)
