"""Evaluates a condition in the terms by counting members or votes and comparing them with a threshold."""

from __future__ import annotations

from collections import Counter
from fractions import Fraction
from math import ceil, floor, isqrt
from typing import Any

HEADS = ("seats", "in_post", "present", "absent", "recused", "vacant")
COMPARISONS = ("at_least", "more_than", "at_most", "fewer_than")
Sets = dict[str, frozenset[str]]
ONE_MORE = "one vote more"
"""A pseudo-voter for the casting vote.

It counts wherever the chair's own vote would, according to `cast_by`, which only newer records have.
"""


def holds(condition: Any, sets: Sets, terms: Any) -> bool | None:
    """Return whether a condition holds, or None if that depends on a blank in the terms that was never filled."""
    for name, decisive in (("all", False), ("any", True)):
        if condition.get(name):
            answers = [holds(part, sets, terms) for part in condition[name]]
            return decisive if decisive in answers else None if None in answers else not decisive
    if condition.get("not"):
        answer = holds(condition["not"], sets, terms)
        return None if answer is None else not answer
    return compared(condition, sets, terms)


def compared(one: Any, sets: Sets, terms: Any) -> bool | None:
    """Evaluate one comparison. With `each: organisation`, it must hold in every voting organisation."""
    how = next(name for name in COMPARISONS if one.get(name) is not None)
    if "second_vote" in sets and beyond_a_majority(one, how, sets["second_vote"]):
        sets = {name: some - {ONE_MORE} for name, some in sets.items()}
    counted = narrowed(one["count"], one.get("who"), sets, terms, stand_in=True)
    whole = narrowed(one["of"], one.get("of_who"), sets, terms) if one.get("of") else frozenset()
    office = (one.get("who") or {}).get("office")
    if (office and not terms.offices.get(office)) or line(one, one[how], 0, terms) is None:
        return None
    if one.get("each"):
        groups = [{name for name, seat in terms.seats.items() if org in seat["organisations"]} for org in terms.voting]
        return all(
            passes(one, how, len(counted & own), measured(one, "of", whole & own, terms), terms) for own in groups
        )
    return passes(one, how, measured(one, "count", counted, terms), measured(one, "of", whole, terms), terms)


def beyond_a_majority(one: Any, how: str, votes: frozenset[str]) -> bool:
    """Return whether a comparison asks for more than a majority, so that a casting vote cannot help to meet it.

    That is a turnout, or a share above half of any set other than those named in `votes`.
    """
    if {"votes_cast", "responded"} & set(names_in(one["count"])):
        return True
    if not isinstance(one[how], str) or one[how] == "table" or str(one["of"]) in votes:
        return False
    share = Fraction(1 if one[how] == "all" else one[how]) * (1 if one["of"] in ("for", "against") else 2)
    return share > 1 if how in ("at_least", "more_than") else share < 1


def narrowed(name: str, who: Any, sets: Sets, terms: Any, *, stand_in: bool = False) -> frozenset[str]:
    """Return the members of the named sets who match the filter `who`."""
    members = frozenset().union(*(sets[part] for part in names_in(name)))
    if not who:
        return members - {ONE_MORE} if "cast_among" in sets else members
    if terms.by_organisation and names_in(name)[0] not in HEADS:
        return members & with_casting(frozenset(who.get("organisations", ())), sets, terms)
    fits = fitting(who, terms)
    if stand_in and who.get("office"):  # An officer with two roles may count in the other.
        fits = fits.union(*(sets.get(f"counts_in:{seat}", ()) for seat in fits))
    if who.get("in_person"):
        fits &= sets["in_person"]
    elif stand_in and who.get("office") == "chair":
        fits |= sets.get("standing_in", frozenset())
        if name == "present":
            fits |= sets.get("quorum_stand_in", frozenset())
    return members & with_casting(frozenset(fits), sets, terms)


def fitting(who: Any, terms: Any) -> set[str]:
    """Return the seats that match the filter `who`."""
    fits = set(terms.seats)
    if who.get("votes") is not None:
        fits = {seat for seat in fits if terms.seats[seat]["votes"] is who["votes"]}
    if who.get("office"):
        fits &= set(terms.offices.get(who["office"], ()))
    for key in ("classes", "organisations"):
        if who.get(key):
            fits = {seat for seat in fits if set(terms.seats[seat][key]) & set(who[key])}
    if who.get("seats"):
        fits = {seat for seat in fits if (terms.seats[seat].get("copy_of") or seat) in who["seats"]}
    return fits


def names_in(sets: Any) -> list[str]:
    """Return one set name, or several that are counted together, as a list."""
    return [sets] if isinstance(sets, str) else list(sets)


def with_casting(fits: frozenset[str], sets: Sets, terms: Any) -> frozenset[str]:
    """Add the casting vote to a filtered group if it counts in that group."""
    if "cast_among" in sets:
        return fits | {ONE_MORE} if fits <= sets["cast_among"] else fits - {ONE_MORE}
    counts = "cast_by" in sets and (sets["cast_by"] & fits or terms.units <= fits)
    return fits | {ONE_MORE} if counts else fits


def measured(one: Any, part: str, names: frozenset[str], terms: Any) -> int:
    """Return the size of a set: by head count, by weight, or with a cap on each organisation."""
    if one.get("by"):
        heads = one.get(part) is not None and names_in(one[part])[0] in HEADS
        return sum(terms.weight(name, one["by"], heads=heads) for name in names)
    most = one.get("each_organisation_at_most")
    if most is None:
        return len(names)
    homes = Counter(terms.home(name) or name for name in names)
    return sum(min(most, number) for number in homes.values())


def line(one: Any, threshold: Any, base: int, terms: Any) -> Any:
    """Return a comparison's threshold before rounding, or None if it is a blank that has not been filled."""
    offset = one.get("plus", 0) - one.get("minus", 0)
    if threshold == "table":
        fitting = (row["number"] for row in one["table"] if row.get("up_to") is None or base <= row["up_to"])
        return int(next(fitting)) + offset
    if isinstance(threshold, dict):
        return terms.number(threshold["blank"])
    if isinstance(threshold, int):
        return threshold
    share = (Fraction(1) if threshold == "all" else Fraction(threshold)) * base
    return (floor(share) if one.get("rounded") == "down" else share) + offset


def passes(one: Any, how: str, count: int, base: int, terms: Any) -> bool:
    """Return whether `count` meets a comparison's minimum or maximum."""
    limit = bound(one, how, base, terms)
    return count >= limit if how in ("at_least", "more_than") else count <= limit


def bound(one: Any, how: str, base: int, terms: Any) -> int:
    """Return a comparison's threshold as a whole number: the lowest count that passes, or the highest."""
    if one.get("root"):
        share = Fraction(1) if one[how] == "all" else Fraction(one[how])
        square = share * share * base
        below = isqrt(floor(square))
        exact = below * below == square
        offset = one.get("plus", 0) - one.get("minus", 0)
        step = {"at_least": 0 if exact else 1, "more_than": 1, "at_most": 0, "fewer_than": -1 if exact else 0}[how]
        return int(below + step + offset)
    exactly = Fraction(line(one, one[how], base, terms) or 0)
    if how == "at_least":
        return ceil(exactly)
    if how == "more_than":
        return floor(exactly) + 1
    return floor(exactly) if how == "at_most" else ceil(exactly) - 1
