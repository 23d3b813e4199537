"""Detect a tie and apply the casting vote. A tie is an equal vote for and against among the votes the rule counts."""

from dataclasses import dataclass, replace
from fractions import Fraction

from bot.rules.decision.rights import ALTERNATE_OVER_LIMIT, NOT_NOTIFIED, is_recognised, split_alternates
from bot.rules.facts.conditions import (
    HEADS,
    IN_PERSON,
    SUM,
    VOTES,
    AllOf,
    AnyOf,
    Condition,
    Count,
    NotOf,
    Sets,
    counts,
    weigh,
)
from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import EDITION, FIRST_EDITION, SECOND_EDITION, THIRD_EDITION, Channel, Choice, Record
from bot.rules.terms.parts import Rule, Terms

CASTING = "a casting vote"
"""A pseudo-seat for the casting vote. It matches no real seat, and counts as one in any set."""
_SETS_WITH_CASTING_VOTE = ("for", "votes_cast", "responded")


@dataclass(frozen=True, slots=True, kw_only=True)
class Tie:
    """A tied vote. `casting` is the casting vote that breaks it, if there is one that counts."""

    casting: Choice | None
    findings: tuple[Finding, ...]


def evaluate_tie(terms: Terms, record: Record, sets: Sets, rule: Rule) -> Tie | None:
    """Return the tie if the vote is equal, with at least one vote each way, and the terms treat it as a tie.

    A casting vote is only one more vote. If the rule would still fail with it, there is no tie to break.
    """
    votes = _count_tied_votes(terms, record, sets, rule)
    if not votes:
        return None
    section = terms.tie
    facts: dict[str, Fact] = {"for": votes, "against": votes}
    facts |= {"then": "above"} if section.otherwise == "above" else {}
    is_overall_tie = terms.weight_of(sets["for"]) == terms.weight_of(sets["against"]) == votes
    code = "tie" if is_overall_tie else "tie-of-some"
    findings = [Finding(code=code, clause=section.clause, facts=facts, reading=section.reading)]
    if not is_tie_broken_by_one_vote(terms, record.edition):
        return None if section.otherwise == "lost" else Tie(casting=None, findings=tuple(findings))
    presiding = record.presiding or terms.chair
    if not _carries_with_one_more(terms, add_casting_vote(terms, rule.condition, presiding, record.edition), sets):
        return None
    if not section.casting_vote:
        return Tie(casting=None, findings=tuple(findings))
    deciding_choice, casting_findings = _apply_casting_vote(terms, record, presiding)
    findings += casting_findings
    if deciding_choice is None and record.casting_ended is not None:
        why: dict[str, Fact] = {"why": record.casting_ended.value}
        findings.append(Finding(code="casting-not-given", clause=section.clause, facts=why, reading=section.reading))
    return Tie(casting=deciding_choice, findings=tuple(findings))


def _apply_casting_vote(terms: Terms, record: Record, presiding: str | None) -> tuple[Choice | None, list[Finding]]:
    """Return the casting vote if it breaks the tie, and a finding on it if one was given."""
    if record.casting is None:
        return None, []
    section = terms.tie
    facts: dict[str, Fact] = {"presiding": presiding or "", "choice": record.casting.value}
    if reason := _find_casting_refusal_reason(terms, record, presiding):
        return None, [Finding(code="casting-not-counted", clause=section.clause, facts={**facts, "why": reason})]
    choice = None if record.casting is Choice.ABSTAIN else record.casting
    met = None if choice is None else choice is Choice.FOR
    return choice, [Finding(code="casting-vote", clause=section.clause, met=met, facts=facts, reading=section.reading)]


def is_tie_broken_by_one_vote(terms: Terms, edition: int) -> bool:
    """Return whether an equal vote is a tie only if one more vote would carry it."""
    return terms.tie.casting_vote or (terms.tie.otherwise == "carried" and edition > SECOND_EDITION)


def _count_tied_votes(terms: Terms, record: Record, sets: Sets, rule: Rule) -> int:
    """Return the number of votes on each side if they are equal, or 0 if there is no tie."""
    comparisons = () if record.edition == FIRST_EDITION else select_tie_comparisons(rule.condition)
    unmet = [count for count in comparisons if count.weigh(sets).met is not True]
    sides = [(count.size("for", sets), count.size("against", sets)) for count in unmet or comparisons]
    sides = sides or [(terms.weight_of(sets["for"]), terms.weight_of(sets["against"]))]
    return max(sides)[0] if all(votes_for == votes_against for votes_for, votes_against in sides) else 0


def select_tie_comparisons(condition: Condition) -> tuple[Count, ...]:
    """Return the comparisons by which a tie is judged: those that set a minimum of votes for.

    If there are several, the caller uses the unmet ones. If there are none, it compares the votes of the whole body.
    """
    return tuple(
        count for count in counts(condition) if count.what == "for" and count.is_floor and count.groups is None
    )


def add_casting_vote(terms: Terms, condition: Condition, presiding: str | None, edition: int = EDITION) -> Condition:
    """Rewrite a condition so that it counts the casting vote in the right comparisons.

    The casting vote counts wherever the presiding member's vote, or every vote, is counted. If the terms give it within
    one group, it counts only in comparisons limited to that group. If the terms carry a tie outright, it counts
    everywhere.

    It does not stand for an extra member, so it cannot complete a supermajority of the members or a turnout. The
    exception is when it is the presiding member's only vote.
    """
    if edition == FIRST_EDITION:
        return condition
    second_vote, everybody = edition > SECOND_EDITION and not terms.tie.only_vote, terms.unit_ids | terms.seat_ids
    seat = terms.seat_by_id.get(presiding or "")
    presiding_unit = None if seat is None else seat.organisation if terms.ballots.unit == "organisation" else seat.id
    group = terms.casting_among

    def extend(among: frozenset[str] | None) -> frozenset[str] | None:
        if not terms.tie.casting_vote:
            return among and among | {CASTING}
        if group is not None:
            return terms.unit_ids if among is None else among | {CASTING} if among <= group else among
        return among if among is None or not (presiding_unit in among or among >= terms.unit_ids) else among | {CASTING}

    def rewrite(part: Condition) -> Condition:
        if (
            isinstance(part, Count)
            and second_vote
            and _is_turnout_or_supermajority(part, is_vote=terms.tie.casting_vote)
        ):
            counted, base = (everybody if seats is None else seats for seats in (part.among, part.base_among))
            return replace(part, among=counted, base_among=base)
        if isinstance(part, Count):
            narrow = group is not None or part.among is not None or part.base_among is not None
            return replace(part, among=extend(part.among), base_among=extend(part.base_among)) if narrow else part
        if isinstance(part, NotOf):
            return NotOf(rewrite(part.part))
        parts = tuple(rewrite(child) for child in part.parts)
        return AllOf(parts) if isinstance(part, AllOf) else AnyOf(parts)

    return rewrite(condition)


def _is_turnout_or_supermajority(count: Count, *, is_vote: bool) -> bool:
    """Return whether a comparison requires a turnout or more than a majority, as many votes for or as few against.

    `is_vote` means that the tie is broken by a real casting vote, which does count towards a share of the votes.
    """
    if not {"votes_cast", "responded"}.isdisjoint(count.what.split(SUM)):
        return True
    if is_vote and count.base in (*_SETS_WITH_CASTING_VOTE, "against"):
        return False
    even_share = 1 if count.base in ("for", "against") else Fraction(1, 2)
    return count.share is not None and (count.share > even_share if count.is_floor else count.share < even_share)


def _carries_with_one_more(terms: Terms, condition: Condition, sets: Sets) -> bool:
    """Return whether one more vote for would meet the condition."""
    return weigh(condition, with_one_more_vote(sets, list_sets_with_casting_vote(terms)), "for").met is True


def list_sets_with_casting_vote(terms: Terms) -> tuple[str, ...]:
    """Name the sets that a casting vote in favour joins. A chair with no other vote becomes one more who can vote."""
    if not terms.tie.only_vote:
        return _SETS_WITH_CASTING_VOTE
    return (*_SETS_WITH_CASTING_VOTE, "votes_present", *(("eligible",) if terms.tie.joins_total else ()))


def with_one_more_vote(sets: Sets, joined: tuple[str, ...] = _SETS_WITH_CASTING_VOTE) -> Sets:
    """Return the sets as they would be after a casting vote in favour has joined those named in `joined`."""
    return {name: sets[name] | {CASTING} if name in joined else sets[name] for name in (*HEADS, *VOTES, IN_PERSON)}


def explain_unused_casting_vote(terms: Terms, record: Record) -> tuple[Finding, ...]:
    """Return a finding for a casting vote that was given although there is no tie, or the terms allow none."""
    if record.casting is None:
        return ()
    facts: dict[str, Fact] = {
        "presiding": record.presiding or terms.chair or "",
        "choice": record.casting.value,
        "why": "no-tie" if terms.tie.casting_vote else "not-in-terms",
    }
    return (Finding(code="casting-not-counted", clause=terms.tie.clause, facts=facts, reading=terms.tie.reading),)


def _find_casting_refusal_reason(terms: Terms, record: Record, presiding: str | None) -> str:
    """Return the reason why the presiding member's casting vote does not count, or an empty string if it does."""
    if presiding not in terms.seat_by_id:
        return "nobody-presides"
    if presiding in record.vacant:
        return "vacant"
    acting = next((alternate for alternate in record.alternates if alternate.seat == presiding), None)
    if acting is not None and not is_recognised(terms, acting):
        return NOT_NOTIFIED
    if acting is not None and acting in split_alternates(terms, record)[1]:
        return ALTERNATE_OVER_LIMIT
    if presiding in record.recused and not (acting is not None and acting.cleared):
        return "recused"
    # Between meetings the member gives the casting vote in person, so their deputy's interest is irrelevant.
    if acting is not None and acting.recused and record.channel is Channel.MEETING and record.edition > THIRD_EDITION:
        return "recused"
    return ""
