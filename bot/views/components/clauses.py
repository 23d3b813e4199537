"""The clauses that were applied, in their own words: each sentence once, its blanks as the body has filled them."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.rules.terms.blanks import Blank
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words

GAP = " … "
BLANK = re.compile(r"\bx{2,}\b", re.IGNORECASE)
_QUOTED = re.compile(rf"“(?P<before>[^”]*?)(?:\s…[^”]*?)?\s*\(?{BLANK.pattern}", re.IGNORECASE)
"""The beginning of the sentence that a blank's question quotes, up to the blank or to what is left out before it."""


def clauses(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[str]:
    """Every clause that the outcome cites and that has words."""
    cited = {clause: clause_text(brief.terms, clause) for clause in outcome.cites}
    return [words.say("clause-words", clause=clause, text=text) for clause, text in cited.items() if text]


def clause_text(terms: Terms, clause: str) -> str:
    """What the terms quote of a clause, without what stands in a longer quotation too."""
    parts = terms.clauses.get(clause, "").split(GAP)
    bare = [part.rstrip(".").casefold() for part in parts]
    once = [part for at, part in enumerate(parts) if not _again(bare, at)]
    text = GAP.join(once)
    for blank in terms.blanks:
        if blank.clause == clause and blank.value is not None:
            text = _filled(text, blank)
    return text


def beside(terms: Terms, clause: str) -> list[Blank]:
    """The blanks of a clause that are filled, and whose values do not stand in its words."""
    text = terms.clauses.get(clause, "")
    filled = (one for one in terms.blanks if one.clause == clause and not one.open)
    return [one for one in filled if _filled(text, one) == text]


def _again(bare: list[str], at: int) -> bool:
    """Whether the same words stand in a longer quotation, or in an earlier one of the same length."""
    return any(
        bare[at] in other and (len(other) > len(bare[at]) or where < at)
        for where, other in enumerate(bare)
        if where != at
    )


def _filled(text: str, blank: Blank) -> str:
    """The text with the blank's value where the sentence that its question quotes has its gap."""
    quoted = _QUOTED.search(blank.question)
    start = -1 if quoted is None else text.casefold().find(quoted["before"].strip().casefold())
    gap = BLANK.search(text, start) if start >= 0 else None
    return text if gap is None else f"{text[: gap.start()]}{blank.value}{text[gap.end() :]}"
