"""Work out which answers to an earlier release's ten questions produced the terms of a draft or a committee."""

from fractions import Fraction
from typing import TYPE_CHECKING

from bot.rules.facts.conditions import Count
from bot.rules.facts.record import Channel

if TYPE_CHECKING:
    from bot.rules.facts.conditions import Condition
    from bot.rules.terms.parts import Terms

_SHARES = {
    ("more_than", Fraction(1, 2)): "majority",
    ("at_least", Fraction(1, 2)): "half",
    ("at_least", Fraction(1, 3)): "third",
    ("at_least", Fraction(1, 4)): "quarter",
    ("at_least", Fraction(2, 3)): "two-thirds",
    ("at_least", Fraction(3, 4)): "three-quarters",
    ("at_least", Fraction(1)): "all",
}
_BASE_SUFFIXES = {"votes_cast": "", "present": "-present", "votes_present": "-present", "eligible": "-members"}
_PRESETS = {
    "quorum": "majority",
    "vote": "majority",
    "money": "same",
    "tie": "casting",
    "between": "7",
    "notice": "7",
    "conflicts": "away",
}


def is_from_ten_questions(terms: Terms) -> bool:
    """Return whether the terms look generated: each clause had the number of its question."""
    return terms.membership.clause == "2" and "ordinary" in terms.classes


def recover_answers(terms: Terms, no_vote: str = "(no vote)") -> dict[str, str]:
    """Return the answers by question. An answer is empty if the rule is not a simple share or number."""
    roles = [seat.title if seat.votes else f"{seat.title} {no_vote}" for seat in terms.seats]
    roles += [f"{attendee.title} {no_vote}" for attendee in terms.attendees]
    ordinary, money = terms.classes.get("ordinary"), terms.classes.get("spending")
    between, meeting = terms.channels[Channel.REMOTE], terms.meetings.kinds.get("ordinary")
    return {
        "members": "\n".join(roles),
        "chair": ", ".join(terms.seat(seat).title for seat in terms.may_preside),
        "quorum": _find_quorum(terms.quorum_to_meet.condition) if terms.quorum_to_meet else "",
        "vote": _find_majority(ordinary.vote.condition) if ordinary else "",
        "money": _find_majority(money.vote.condition) if money else "same",
        "money_from": money.title if money else "",
        "tie": "casting" if terms.tie.casting_vote else "lost",
        "between": str(between.open_for.at_least_days) if between.allowed else "no",
        "notice": str(meeting.clear_days) if meeting and meeting.clear_days else "no",
        "conflicts": "counted" if terms.conflicts.counts_as_present else "away",
    }


def find_presets(terms: Terms) -> frozenset[str]:
    """Return the questions whose answer is the preset one."""
    answers = recover_answers(terms)
    return frozenset(question for question, preset in _PRESETS.items() if answers[question] == preset)


def _find_quorum(condition: Condition) -> str:
    if not isinstance(condition, Count):
        return ""
    if condition.number is not None:
        return str(condition.number)
    return _name_share(condition) if condition.base == "in_post" else ""


def _find_majority(condition: Condition) -> str:
    if isinstance(condition, Count) and condition.base in _BASE_SUFFIXES and (share := _name_share(condition)):
        return share + _BASE_SUFFIXES[condition.base]
    return ""


def _name_share(count: Count) -> str:
    return next((name for share, name in _SHARES.items() if share == (count.op, count.share)), "")
