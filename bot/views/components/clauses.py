"""Quote clauses of the terms of reference, without repeats and with the committee's blanks filled in."""

import re

from bot.rules.facts.findings import Outcome
from bot.rules.terms.parts import Blank, Terms
from bot.services.briefs.decision import DecisionBrief
from bot.text import Words

GAP = " … "
BLANK = re.compile(r"\bx{2,}\b", re.IGNORECASE)
_QUOTED = re.compile(rf"“(?P<before>[^”]*?)(?:\s…[^”]*?)?\s*\(?{BLANK.pattern}", re.IGNORECASE)
"""Matches the start of the sentence quoted in a blank's question, up to the blank or an earlier ellipsis."""


def clauses(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[str]:
    """Return a line quoting each clause that the outcome cites. Skip clauses with no stored text."""
    cited = {clause: clause_text(brief.terms, clause) for clause in outcome.cites}
    return [words.say("clause-words", clause=clause, text=text) for clause, text in cited.items() if text]


def clause_text(terms: Terms, clause: str) -> str:
    """Return a clause's text with its blanks filled in, omitting excerpts that another excerpt contains."""
    parts = terms.clauses.get(clause, "").split(GAP)
    bare = [part.rstrip(".").casefold() for part in parts]
    unique = [part for index, part in enumerate(parts) if not _is_repeated(bare, index)]
    text = GAP.join(unique)
    for blank in terms.blanks:
        if blank.clause == clause and blank.value is not None:
            text = _fill_blank(text, blank)
    return text


def beside(terms: Terms, clause: str) -> list[Blank]:
    """Return a clause's filled-in blanks whose values cannot be inserted into its text."""
    text = terms.clauses.get(clause, "")
    filled = (blank for blank in terms.blanks if blank.clause == clause and blank.is_answered)
    return [blank for blank in filled if _fill_blank(text, blank) == text]


def _is_repeated(bare: list[str], at: int) -> bool:
    """Return whether the excerpt at index `at` is part of a longer excerpt or repeats an earlier one."""
    return any(
        bare[at] in excerpt and (len(excerpt) > len(bare[at]) or index < at)
        for index, excerpt in enumerate(bare)
        if index != at
    )


def _fill_blank(text: str, blank: Blank) -> str:
    """Insert a blank's value into the text, at the placeholder in the sentence that its question quotes."""
    quoted = _QUOTED.search(blank.question)
    start = -1 if quoted is None else text.casefold().find(quoted["before"].strip().casefold())
    gap = BLANK.search(text, start) if start >= 0 else None
    return text if gap is None else f"{text[: gap.start()]}{blank.value}{text[gap.end() :]}"
