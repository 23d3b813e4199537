"""Localisation: the English and Welsh message catalogues, and the formatting of dates, amounts and findings.

User-facing sentences belong in the Fluent files under `en` and `cy`. Views get them through `Words`.
"""

from bot.text.catalogue import CatalogueError
from bot.text.marks import (
    as_markup,
    as_text,
    clean,
    cut,
    elements,
    escape,
    linked,
    live_date,
    one_line,
    own,
    own_lines,
    person,
    pieces,
    plainly,
    stress,
    strong,
    width,
)
from bot.text.naming import HOME_ZONE, body_words, holder_of, kind_of_meeting, title_of, titles_of
from bot.text.words import BOTH, Words, spoken, tongues, words

__all__ = [
    "BOTH",
    "HOME_ZONE",
    "CatalogueError",
    "Words",
    "as_markup",
    "as_text",
    "body_words",
    "clean",
    "cut",
    "elements",
    "escape",
    "holder_of",
    "kind_of_meeting",
    "linked",
    "live_date",
    "one_line",
    "own",
    "own_lines",
    "person",
    "pieces",
    "plainly",
    "spoken",
    "stress",
    "strong",
    "title_of",
    "titles_of",
    "tongues",
    "width",
    "words",
]
