"""A proposal in two languages: what is voted on says the same in both, as far as a program can tell."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.rules.terms.titles import Title
from bot.services.common.fields import TEXT_LIMIT, TITLE_LIMIT, check_words, clean_text
from bot.services.decisions.amounts import garbled, pounds_named

if TYPE_CHECKING:
    from bot.services.decisions.proposal import OpenDecision


def in_both(form: OpenDecision, title: str, text: str, errors: dict[str, Finding]) -> tuple[str, str]:
    """Title and text, which know what they are in the other language; each may be left out.

    A sum that only the translation names would have some vote on other money than the rest.
    """
    if not form.elsewhere:
        return title, text
    there = {"title": clean_text(form.title_there), "text": clean_text(form.text_there, lines=True)}
    sums = set(pounds_named(f"{title}\n{text}").values())
    for name, limit in (("title", TITLE_LIMIT), ("text", TEXT_LIMIT)):
        said = there[name]
        others = [written for written, pence in pounds_named(said).items() if pence not in sums]
        wrong = check_words(said, name=name, limit=limit, required=False)
        if wrong is None and (other := next(iter(others), "") or garbled(said)):
            wrong = Finding(code="sum-not-in-both", met=False, facts={"named": other}, reading="entry")
        if wrong is not None:
            errors[f"{name}_{form.elsewhere}"] = wrong
    return _with(title, form.elsewhere, there["title"]), _with(text, form.elsewhere, there["text"])


def _with(words: str, language: str, said: str) -> str:
    return Title(words, {language: said}) if said else words
