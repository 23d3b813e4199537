"""Convert sentences with markup for people, links and emphasis into a document's text runs."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from bot.papers import Run
from bot.rules.parsing.links import strip_credentials
from bot.text import clean, linked, own, pieces

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.papers.paper import Runs
    from bot.text import Words

NAME = 100


def runs(sentence: str, words: Words, *, bold: bool = False, lang: str = "") -> Runs:
    """Convert a marked-up sentence to text runs, with mentions as names and URLs as links."""
    return tuple(_parse_runs(sentence, words, bold=bold, lang=lang))


def labelled(label: str, sentence: str, words: Words) -> Runs:
    """Return the text runs for a bold label followed by a sentence."""
    return (*runs(f"{label} ", words, bold=True), *runs(sentence, words))


def typed(text: str, words: Words) -> Runs:
    """Convert text that a user typed to runs, tagged with its language if that differs from the document's."""
    cleaned = clean(words.called(text))
    return runs(linked(cleaned), words, lang=find_other_language(cleaned, words))


def find_other_language(text: str, words: Words) -> str:
    """Return the tag of a text's language if it differs from the document's, and otherwise ""."""
    language = tongue_of(text)
    return "" if language in ("", words.language) else _make_language_tag(language)


def _parse_runs(sentence: str, words: Words, *, bold: bool, lang: str) -> Iterator[Run]:
    for kind, text in pieces(sentence):
        match kind:
            case "person":
                name = words.called(own(words.people.get(text, ""), NAME)) or words.say("somebody")
                yield Run(words=name, bold=bold, person=text)
            case "link":
                yield Run(words=strip_credentials(text), bold=bold, link=text)
            case _:
                yield Run(words=text, bold=bold or bool(kind), lang=lang)


WELSH, ENGLISH = "cy", "en"
_COMMON_WORDS = {
    WELSH: re.compile(
        r"\b(?:yr?|ac|mae|yn|ar|gan|wedi|bydd|nid|eu|ei|ein|eich|hyn|oedd|cyn|ond|ym|yng)\b|’[ri]\b", re.IGNORECASE
    ),
    ENGLISH: re.compile(
        r"\b(?:the|and|of|to|in|is|are|was|were|for|with|that|this|it|be|by|will|has|have|not)\b", re.IGNORECASE
    ),
}
"""Common short words that identify each language."""
ENOUGH = 2


def tongue_of(text: str) -> str:
    """Guess whether a text is English or Welsh. Return "en", "cy", or "" if there is too little evidence."""
    counts = {language: len(known.findall(text.replace("'", "’"))) for language, known in _COMMON_WORDS.items()}
    likely, runner_up = sorted(counts, key=lambda code: counts[code], reverse=True)
    return likely if counts[likely] >= counts[runner_up] + ENOUGH else ""


def _make_language_tag(language: str) -> str:
    return f"{language}-GB"
