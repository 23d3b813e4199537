"""Recognise a motion that looks like an election or a co-option. This only ever leads to an offer."""

from __future__ import annotations

import re

from bot.imports.headings import folded
from bot.rules.schema.basics import Office
from bot.rules.terms.offices import is_named_after_office
from bot.rules.terms.parts import Terms

_CHAIR = r"chair(?: ?(?:man|woman|person))?|mayor|[cg]h?adeirydd|[mf]aer"
_OF_ANOTHER_BODY = r" of (?!(?:\w+ ){0,4}(?:council|board|govern\w+|trustees|directors)\b|the committee\b)"
_OFFICE = re.compile(rf"\b(?P<vice>(?:vice|deputy|is|d?dirprwy) ?)?(?:{_CHAIR})\b(?! s\b|{_OF_ANOTHER_BODY})")
_ELECTS = re.compile(r"\b(?:(?:re)?(?:elect|appoint)(?:s|ed|ing|ions?|ment)?|(?:ail)?h?ethol\w*|[pb]h?enod\w*)\b")
_CO_OPTS = re.compile(r"\b(?:co ?opt\w*|[cg]h?yfethol\w*)\b")


def find_elected_office(terms: Terms, motion: str, title: str) -> str:
    """Return the seat of the office that a motion, or else its item's title, seems to fill, or ""."""
    office = find_office_named(_use_plain_title(terms, motion)) or find_office_named(_use_plain_title(terms, title))
    return next(iter(terms.offices.get(office, ())), "") if office else ""


def _use_plain_title(terms: Terms, text: str) -> str:
    """Replace the committee's own title for its Chair, such as "Cluster Lead", with "chair"."""
    if terms.chair is None or not is_named_after_office(terms, terms.seat(terms.chair)):
        return text
    title = terms.seat(terms.chair).shown_title
    titles = (title, *(translations.get(title, title) for translations in terms.titles.values()))
    pattern = "|".join(re.escape(folded(name)) for name in titles)
    return re.sub(rf"\b(?:{pattern})\b", "chair", folded(text))


def find_office_named(text: str) -> Office | None:
    """Return the office to which these words elect someone. "That the Chair be appointed to…" fills none."""
    words = folded(text)
    verb = _ELECTS.search(words)
    match = _OFFICE.search(words, verb.end()) if verb else None
    return None if match is None else Office.VICE_CHAIR if match["vice"] else Office.CHAIR


def looks_like_appointment(terms: Terms, motion: str, title: str) -> bool:
    return bool(find_elected_office(terms, motion, title) or _CO_OPTS.search(folded(f"{motion} {title}")))
