"""Find rules that can never be met, or that contradict each other, when every role is filled."""

from __future__ import annotations

from bisect import bisect_left
from typing import TYPE_CHECKING

from bot.rules.editing.voters import list_voting_units
from bot.rules.engine.decide import judge_votes
from bot.rules.facts.conditions import AllOf, counts, weigh
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.facts.sets import HEADS, IN_PERSON, VOTES, VOTING
from bot.rules.terms.by_class import as_for

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.facts.conditions import Condition
    from bot.rules.terms.parts import Terms


def list_faults(terms: Terms) -> Iterator[tuple[str, dict[str, str | int]]]:
    """Yield the name of each fault, with the facts for its message."""
    members = len(terms.seats)
    if (
        terms.quorums.rules
        and _count_needed(terms, AllOf(tuple(rule.condition for rule in terms.quorums.rules))) is None
    ):
        yield "quorum-never-met", {"members": members}
    elif _is_inquorate_between_meetings(terms):
        yield "quorum-never-met-between", {}
    if terms.quorum_to_meet and terms.quorum_to_decide:
        meet, decide = (_count_needed(terms, rule.condition) for rule in (terms.quorum_to_meet, terms.quorum_to_decide))
        counts_votes = any(count.what == VOTING for count in counts(terms.quorum_to_decide.condition))
        if meet and decide and meet > decide > 1 and not counts_votes:
            yield "meeting-needs-more", {"meet": meet, "decide": decide}
    needed = {
        name: _count_needed(as_for(terms, name), kind.vote.condition, "for") for name, kind in terms.classes.items()
    }
    ordinary = next((needed[name] for name, kind in terms.classes.items() if not kind.financial), None)
    for name, kind in terms.classes.items():
        if (votes := needed[name]) is None:
            yield "vote-never-met", {"line": str(kind.title), "members": len(list_voting_units(terms))}
        elif kind.financial and kind.voters is None and ordinary and 0 < votes < ordinary:
            yield "spending-needs-fewer", {"spending": votes, "ordinary": ordinary}


def _is_inquorate_between_meetings(terms: Terms) -> bool:
    """Only those with a vote take part between meetings, so a quorum that needs other members can't be met then."""
    kind = next((kind for kind in terms.classes.values() if not kind.financial), None)
    if kind is None or not terms.channels[Channel.REMOTE].allowed or terms.voters == terms.seat_ids:
        return False
    ballots = tuple(Ballot(seat=seat, choice=Choice.FOR) for seat in sorted(terms.voters))
    record = Record(channel=Channel.REMOTE, decision_class=kind.id, ballots=ballots)
    return judge_votes(terms, record).result is Result.INQUORATE


def _count_needed(terms: Terms, condition: Condition, counted: str = "present") -> int | None:
    """Return the fewest who meet a condition, taking them in the order of the terms with the chair first.

    It is None if everyone is not enough, and 0 if a blank is still open.
    """
    voters = list_voting_units(terms)
    people = sorted(terms.seat_ids, key=lambda seat: seat not in terms.may_preside) if counted == "present" else voters

    def is_met(count: int) -> bool | None:
        sets: dict[str, frozenset[str]] = dict.fromkeys((*HEADS, *VOTES), frozenset())
        sets |= dict.fromkeys(("seats", "in_post", "present", IN_PERSON), terms.seat_ids)
        sets |= dict.fromkeys(("eligible", "votes_cast", "responded", "votes_present", "for"), frozenset(voters))
        sets["entitled"] = terms.unit_ids
        chosen = frozenset(people[:count])
        sets |= (
            {"present": chosen, IN_PERSON: chosen, VOTING: frozenset(voters[:count])}
            if counted == "present"
            else {"for": chosen, "against": frozenset(voters) - chosen}
        )
        return weigh(condition, sets, counted).met

    if not (is_ever_met := is_met(len(people))):
        return 0 if is_ever_met is None else None
    return bisect_left(range(len(people) + 1), 1, key=lambda count: int(bool(is_met(count))))
