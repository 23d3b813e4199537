"""What a tie is, and who has the casting vote. As many votes for as against: that is, of those that the rule counts."""

from __future__ import annotations

from dataclasses import dataclass, replace
from fractions import Fraction

from bot.rules.decision.rights import ALTERNATE_OVER_LIMIT, NOT_NOTIFIED, is_recognised, split_alternates
from bot.rules.facts.comparing import Count
from bot.rules.facts.conditions import AllOf, AnyOf, Condition, NotOf, counts, weigh
from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import EDITION, FIRST_EDITION, SECOND_EDITION, Choice, Record
from bot.rules.facts.sets import HEADS, SUM, VOTES, Sets
from bot.rules.terms.parts import Terms
from bot.rules.terms.requirements import Rule

CASTING = "a casting vote"
"""A vote that no seat has: in every set it counts one."""
_ONE_MORE = ("for", "votes_cast", "responded")


@dataclass(frozen=True, slots=True, kw_only=True)
class Tie:
    """A vote with as many for as against. `casting`: the casting vote that breaks it, if one counts."""

    casting: Choice | None
    findings: tuple[Finding, ...]


def evaluate_tie(terms: Terms, record: Record, sets: Sets, rule: Rule) -> Tie | None:
    """The tie, if the vote is one that a casting vote may break: at least one vote each way, and as many.

    A casting vote is one vote more; where the rule asks for more than that, there is nothing to break.
    """
    votes = _level(terms, record, sets, rule)
    if not votes:
        return None
    said = terms.tie
    facts: dict[str, Fact] = {"for": votes, "against": votes}
    facts |= {"then": "above"} if said.otherwise == "above" else {}
    in_all = terms.weight_of(sets["for"]) == terms.weight_of(sets["against"]) == votes
    code = "tie" if in_all else "tie-of-some"
    found = [Finding(code=code, clause=said.clause, facts=facts, reading=said.reading)]
    if not is_tie_broken_by_one_vote(terms, record.edition):
        return None if said.otherwise == "lost" else Tie(casting=None, findings=tuple(found))
    presiding = record.presiding or terms.chair
    if not _breaks(add_casting_vote(terms, rule.condition, presiding, record.edition), sets):
        return None
    if record.casting is None or not said.casting_vote:
        return Tie(casting=None, findings=tuple(found))
    why = _barred(terms, record, presiding)
    named: dict[str, Fact] = {"presiding": presiding or "", "choice": record.casting.value}
    if why:
        found.append(Finding(code="casting-not-counted", clause=said.clause, facts={**named, "why": why}))
        return Tie(casting=None, findings=tuple(found))
    breaks = None if record.casting is Choice.ABSTAIN else record.casting
    met = None if breaks is None else breaks is Choice.FOR
    found.append(Finding(code="casting-vote", clause=said.clause, met=met, facts=named, reading=said.reading))
    return Tie(casting=breaks, findings=tuple(found))


def is_tie_broken_by_one_vote(terms: Terms, edition: int) -> bool:
    """Whether a tie is one only where one vote more would carry it."""
    return terms.tie.casting_vote or (terms.tie.otherwise == "carried" and edition > SECOND_EDITION)


def _level(terms: Terms, record: Record, sets: Sets, rule: Rule) -> int:
    """How many votes there are on either side, if they are as many; 0: it is no tie."""
    judged = () if record.edition == FIRST_EDITION else select_tie_comparisons(rule.condition)
    unmet = [one for one in judged if one.weigh(sets).met is not True]
    sides = [(one.size("for", sets), one.size("against", sets)) for one in unmet or judged]
    sides = sides or [(terms.weight_of(sets["for"]), terms.weight_of(sets["against"]))]
    return max(sides)[0] if all(one == other for one, other in sides) else 0


def select_tie_comparisons(condition: Condition) -> tuple[Count, ...]:
    """The comparisons of a rule by which a tie is judged: those that ask for enough votes for.

    Of several it is those that are not met. Where there are none, a tie is as many votes for as against in the body.
    """
    return tuple(one for one in counts(condition) if one.what == "for" and one.is_floor and one.groups is None)


def add_casting_vote(terms: Terms, condition: Condition, presiding: str | None, edition: int = EDITION) -> Condition:
    """The condition as it counts the casting vote: wherever it counts a vote of whoever presides, or every vote.

    Where the terms give it in one group only, wherever it counts votes of that group alone. A tie that is carried
    has it everywhere. It is no member, unless it is their only vote: it makes no larger share of them, and no turnout.
    """
    if edition == FIRST_EDITION:
        return condition
    second_vote, everybody = edition > SECOND_EDITION and not terms.tie.only_vote, terms.unit_ids | terms.seat_ids
    seat = terms.seat_by_id.get(presiding or "")
    own = None if seat is None else seat.organisation if terms.ballots.unit == "organisation" else seat.id
    group = terms.casting_among

    def joined(among: frozenset[str] | None) -> frozenset[str] | None:
        if not terms.tie.casting_vote:
            return among and among | {CASTING}
        if group is not None:
            return terms.unit_ids if among is None else among | {CASTING} if among <= group else among
        return among if among is None or not (own in among or among >= terms.unit_ids) else among | {CASTING}

    def told(part: Condition) -> Condition:
        if isinstance(part, Count) and second_vote and _of_members(part, cast=terms.tie.casting_vote):
            counted, base = (everybody if one is None else one for one in (part.among, part.base_among))
            return replace(part, among=counted, base_among=base)
        if isinstance(part, Count):
            narrow = group is not None or part.among is not None or part.base_among is not None
            return replace(part, among=joined(part.among), base_among=joined(part.base_among)) if narrow else part
        if isinstance(part, NotOf):
            return NotOf(told(part.part))
        parts = tuple(told(one) for one in part.parts)
        return AllOf(parts) if isinstance(part, AllOf) else AnyOf(parts)

    return told(condition)


def _of_members(count: Count, *, cast: bool) -> bool:
    """Whether it asks for a turnout, or for more than a majority: of many for it, or of few against.

    `cast`: it is a vote, and so one of those of which a share of the votes is taken.
    """
    if not {"votes_cast", "responded"}.isdisjoint(count.what.split(SUM)):
        return True
    if cast and count.base in (*_ONE_MORE, "against"):
        return False
    level = 1 if count.base in ("for", "against") else Fraction(1, 2)
    return count.share is not None and (count.share > level if count.is_floor else count.share < level)


def _breaks(condition: Condition, sets: Sets) -> bool:
    """Whether one vote more would carry it."""
    return weigh(condition, with_one_more_vote(sets), "for").met is True


def with_one_more_vote(sets: Sets) -> Sets:
    """Return the sets as they would be after a casting vote in favour."""
    return {name: sets[name] | {CASTING} if name in _ONE_MORE else sets[name] for name in (*HEADS, *VOTES)}


def explain_unused_casting_vote(terms: Terms, record: Record) -> tuple[Finding, ...]:
    """What to say of a casting vote that was given where none is counted."""
    if record.casting is None:
        return ()
    facts: dict[str, Fact] = {
        "presiding": record.presiding or terms.chair or "",
        "choice": record.casting.value,
        "why": "no-tie" if terms.tie.casting_vote else "not-in-terms",
    }
    return (Finding(code="casting-not-counted", clause=terms.tie.clause, facts=facts, reading=terms.tie.reading),)


def _barred(terms: Terms, record: Record, presiding: str | None) -> str:
    """Why the casting vote of whoever presides does not count; "" when it does."""
    if presiding not in terms.seat_by_id:
        return "nobody-presides"
    if presiding in record.vacant:
        return "vacant"
    acting = next((one for one in record.alternates if one.seat == presiding), None)
    if acting is not None and not is_recognised(terms, acting):
        return NOT_NOTIFIED
    if acting is not None and acting in split_alternates(terms, record)[1]:
        return ALTERNATE_OVER_LIMIT
    if presiding in record.recused and not (acting is not None and acting.cleared):
        return "recused"
    return ""
