"""What an open decision still lacks, what a ruling would change, and whether the result can still change."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.forecast.missing import out_of_reach
from bot.text import body_words, holder_of

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words

PLAIN = frozenset({"heads", "office"})
"""What the line about the quorum names already."""


def lacking(brief: DecisionBrief, words: Words) -> list[str]:
    """Whose answers would supply what the quorum lacks of a class, of an organisation, or of certain seats."""
    missing = () if brief.outlook is None else brief.outlook.missing
    return [
        words.say(
            "needed-lacking-instead" if one.instead else "needed-lacking",
            count=min(one.lacking, len(one.whose)),
            seats=words.listing(holder_of(brief.terms, seat, words) for seat in one.whose),
            cited=words.cited(one.clause),
        )
        for one in missing
        if one.what not in PLAIN and one.whose
    ]


def rulings(brief: DecisionBrief, words: Words) -> list[str]:
    """Whose conflict waits for a ruling, and what it changes if they may not vote."""
    found = () if brief.outlook is None else brief.outlook.rulings
    return [
        " ".join(
            [
                words.say("needed-ruling", who=holder_of(brief.terms, one.seat, words)),
                *if_barred(brief, one.seat, words),
            ]
        )
        for one in found
    ]


def if_barred(brief: DecisionBrief, seat: str, words: Words) -> list[str]:
    """For whoever rules: what it does to the sum, and whether anything can be decided, if this seat may not vote."""
    found = next((one for one in (brief.outlook.rulings if brief.outlook else ()) if one.seat == seat), None)
    if found is None:
        return []
    out, part = found.if_recused, found.if_taking_part
    sums = {"needed": out.needed, "base": out.base, "needed_now": part.needed, "base_now": part.base}
    same = (out.needed, out.base) == (part.needed, part.base)
    said = [] if same or None in sums.values() else [words.say("ruling-sum", **sums)]
    if part.reachable and not out.reachable:
        said.append(words.say(f"ruling-ends-it{_unless(brief)}", **body_words(brief.terms)))
    return said


def no_way(brief: DecisionBrief, words: Words) -> str:
    """That no answer which can still come makes a quorum; else nothing."""
    if brief.outlook is None or not out_of_reach(brief.outlook.missing):
        return ""
    return words.say(f"ruling-ended-it{_unless(brief)}", **body_words(brief.terms))


def _unless(brief: DecisionBrief) -> str:
    return "-unless" if brief.terms.alternates is not None and brief.terms.alternates.votes else ""


def prospects(brief: DecisionBrief, words: Words) -> list[str]:
    """That nothing more is needed, or that no vote can change the result; nothing where neither is certain."""
    outlook = brief.outlook
    if outlook is None:
        return []
    if outlook.nothing_more_needed:
        return [words.say("needed-nothing-more")]
    return [words.say("needed-settled")] if outlook.can_change is False else []
