"""Describe what an open vote still needs, what a ruling would change and whether the result can change."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.acting import can_deputies_vote
from bot.rules.facts.conditions import counts
from bot.rules.forecast.missing import out_of_reach
from bot.text import body_words, holder_of

if TYPE_CHECKING:
    from collections.abc import Collection

    from bot.rules.forecast.missing import Missing
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words

PLAIN = frozenset({"heads", "office", "votes"})
"""The quorum requirements that the main quorum line already covers."""


def lacking(brief: DecisionBrief, words: Words) -> list[str]:
    """List whose votes would meet the quorum's requirements for a class, an organisation or specific seats."""
    missing = () if brief.outlook is None else brief.outlook.missing
    return [
        words.say(
            "needed-lacking-instead" if gap.instead else "needed-lacking",
            count=min(gap.lacking, len(gap.whose)),
            seats=_name_members(gap, brief, words),
            cited=words.cited(gap.clause),
        )
        for gap in missing
        if gap.what not in PLAIN and gap.whose
    ]


def _name_members(gap: Missing, brief: DecisionBrief, words: Words) -> str:
    names = words.listing(holder_of(brief.terms, seat, words) for seat in gap.whose)
    return words.say("in-person", who=names) if gap.in_person else names


def rulings(brief: DecisionBrief, words: Words) -> list[str]:
    """List the conflicts that await a ruling, each with the effect of recusing that member."""
    pending = () if brief.outlook is None else brief.outlook.rulings
    return [
        " ".join(
            [
                words.say("needed-ruling", who=holder_of(brief.terms, ruling.seat, words)),
                *if_barred(brief, ruling.seat, words),
            ]
        )
        for ruling in pending
    ]


def if_barred(brief: DecisionBrief, seat: str, words: Words, *, name: str = "") -> list[str]:
    """Explain how recusing a seat would change the votes needed, and whether it would prevent a decision.

    With the member's `name`, this is one sentence that can stand alone, and the quorum comes before the majority.
    """
    effect = next((ruling for ruling in (brief.outlook.rulings if brief.outlook else ()) if ruling.seat == seat), None)
    if effect is None:
        return []
    out, part = effect.if_recused, effect.if_taking_part
    sums = {"needed": out.needed, "base": out.base, "needed_now": part.needed, "base_now": part.base}
    same = (out.needed, out.base) == (part.needed, part.base)
    lines = (
        []
        if same or None in sums.values()
        else [words.say("ruling-effect" if name else "ruling-sum", name=name, **sums)]
    )
    if part.reachable and not out.reachable:
        can_name = _can_be_stood_in_for(brief, seat) and (out.base is None or out.base >= (out.quorum or 0))
        suffix = "-stand-in" if can_name else _get_alternate_suffix(brief)
        if name:
            return [words.say(f"ruling-effect-quorum{suffix}", name=name, **body_words(brief.terms))]
        lines.append(words.say(f"ruling-ends-it{suffix}", **body_words(brief.terms)))
    return lines


def _can_be_stood_in_for(brief: DecisionBrief, seat: str) -> bool:
    """Return whether this is the seat of the Chair or the Chair's stand-in, and another member could be named."""
    if brief.stand_in is None:
        return False
    return seat == brief.terms.chair or any((s.seat, s.person) == (seat, brief.stand_in.person) for s in brief.seats)


def no_way(brief: DecisionBrief, words: Words) -> str:
    """Say that the quorum can no longer be reached, or return "" if it still can."""
    if brief.outlook is None or not out_of_reach(brief.outlook.missing):
        return ""
    others = (gap for gap in brief.outlook.missing if (gap.what, gap.names) != ("office", ("chair",)))
    if brief.stand_in is not None and not out_of_reach(others):
        return ""  # The Chair can still name a member.
    return words.say(f"ruling-ended-it{_get_alternate_suffix(brief)}", **body_words(brief.terms))


def needs_in_person(brief: DecisionBrief, seats: Collection[str] | None = None) -> bool:
    """Return whether the quorum counts any of these seats (by default, any at all) only if they act in person."""
    quorums = brief.terms.quorum_of(brief.terms.classes[brief.decision.judged_as], brief.decision.channel)
    groups = [
        count.among or frozenset() for rule in quorums.rules for count in counts(rule.condition) if count.in_person
    ]
    return any(seats is None or not group.isdisjoint(seats) for group in groups)


def _get_alternate_suffix(brief: DecisionBrief) -> str:
    if needs_in_person(brief):
        return ""
    return "-unless" if can_deputies_vote(brief.terms) else ""


def prospects(brief: DecisionBrief, words: Words) -> list[str]:
    """Say that nothing more is needed or that no vote can change the result, if either is certain."""
    outlook = brief.outlook
    if outlook is None:
        return []
    if outlook.nothing_more_needed:
        return [words.say("needed-nothing-more")]
    # The forecast tries only the votes that can be cast now, and a stand-in or a deputy may still join.
    may_be_joined = out_of_reach(outlook.missing) or any(seat.awaits_alternate for seat in brief.seats)
    return [words.say("needed-settled")] if outlook.can_change is False and not may_be_joined else []
