"""Work out which answers to the ten questions produced a set of terms of reference."""

from __future__ import annotations

from fractions import Fraction
from typing import TYPE_CHECKING

from bot.rules.facts.comparing import Count
from bot.rules.facts.record import Channel
from bot.terms.asked.first_terms import MONEY, ORDINARY, split
from bot.terms.asked.questions import BASES, CARRIES, CHOICES, NO, SAME, SHARES, SUM, USUAL

if TYPE_CHECKING:
    from bot.rules.facts.conditions import Condition
    from bot.rules.terms.parts import Terms


def recover_answers(terms: Terms, no_vote: str = "(no vote)") -> dict[str, str]:
    """Return the answers by question. An answer is empty if the rule is none that the questions offer."""
    roles = [seat.title if seat.votes else f"{seat.title} {no_vote}" for seat in terms.seats]
    roles += [f"{attendee.title} {no_vote}" for attendee in terms.attendees]
    ordinary, money = terms.classes.get(ORDINARY), terms.classes.get(MONEY)
    between, meeting = terms.channels[Channel.REMOTE], terms.meetings.kinds.get("ordinary")
    return {
        "members": "\n".join(roles),
        "chair": ", ".join(terms.seat(seat).title for seat in terms.may_preside),
        "quorum": _find_quorum(terms.quorum_to_meet.condition) if terms.quorum_to_meet else "",
        "vote": _find_majority(ordinary.vote.condition) if ordinary else "",
        "money": _find_majority(money.vote.condition) if money else SAME,
        SUM: money.title if money else "",
        "tie": "casting" if terms.tie.casting_vote else "lost",
        "between": str(between.open_for.at_least_days) if between.allowed else NO,
        "notice": str(meeting.clear_days) if meeting and meeting.clear_days else NO,
        "conflicts": "counted" if terms.conflicts.counts_as_present else "away",
    }


def find_presets(terms: Terms) -> frozenset[str]:
    """Return the questions whose answer is the preset one."""
    answers = recover_answers(terms)
    return frozenset(question for question, preset in USUAL.items() if answers[question] == preset)


def _find_quorum(condition: Condition) -> str:
    if isinstance(condition, Count) and condition.number is not None:
        return str(condition.number)
    return next((answer for answer in CHOICES["quorum"] if _has_share(condition, answer, "in_post")), "")


def _find_majority(condition: Condition) -> str:
    parts = {answer: split(answer) for answer in CARRIES}
    return next((answer for answer, (share, base) in parts.items() if _has_share(condition, share, BASES[base])), "")


def _has_share(condition: Condition, share: str, base: str) -> bool:
    operator, fraction = SHARES[share]
    expected = (operator, Fraction(1 if fraction == "all" else fraction), base)
    return isinstance(condition, Count) and (condition.op, condition.share, condition.base) == expected
