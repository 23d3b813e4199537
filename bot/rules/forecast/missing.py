"""Work out what a quorum lacks (heads, votes, an office, a class or an organisation), and who could supply it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from typing import Literal

from bot.rules.facts.comparing import Count, Weighed
from bot.rules.facts.conditions import AllOf, Condition, NotOf, weigh
from bot.rules.facts.sets import VOTING, Sets, set_of
from bot.rules.terms.requirements import Quorums

Kind = Literal["heads", "office", "class", "organisation", "seats", "votes"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Missing:
    """A shortfall in the quorum: `lacking` more members of the office, class or organisation in `names`, or of any.

    `whose` lists the seats that do not count yet, but could. `instead` means that the rule has an alternative which
    would also do, and `in_person` that an alternate or a proxy would not.
    """

    what: Kind
    names: tuple[str, ...]
    lacking: int
    whose: tuple[str, ...]
    clause: str
    instead: bool = False
    in_person: bool = False


def missing(needs: Quorums, sets: Sets, able: frozenset[str]) -> tuple[Missing, ...]:
    """Return the shortfalls in a quorum. `able` holds the seats that could still respond or attend."""
    return tuple(
        replace(shortfall, clause=shortfall.clause or rule.clause)
        for rule in needs.rules
        for shortfall in _list_shortfalls(rule.condition, sets, able)
    )


def out_of_reach(lacks: Iterable[Missing]) -> bool:
    """Return whether any shortfall with no alternative is larger than the number of seats that could fill it."""
    return any(shortfall.lacking > len(shortfall.whose) and not shortfall.instead for shortfall in lacks)


def _list_shortfalls(condition: Condition, sets: Sets, able: frozenset[str]) -> Iterator[Missing]:
    if weigh(condition, sets, "present").met is not False:
        return
    if isinstance(condition, Count):
        away = able - set_of(sets, condition.counted_set)
        yield from (
            replace(shortfall, in_person=condition.in_person)
            for shortfall in _describe_shortfalls(condition.weigh(sets), away, sets)
        )
    elif not isinstance(condition, NotOf):
        for part in condition.parts:
            shortfalls = _list_shortfalls(part, sets, able)
            yield from (
                shortfalls
                if isinstance(condition, AllOf)
                else (replace(shortfall, instead=True) for shortfall in shortfalls)
            )


def _describe_shortfalls(comparison: Weighed, away: frozenset[str], sets: Sets) -> Iterator[Missing]:
    count = comparison.of
    if not count.is_floor or count.what not in ("present", VOTING):
        return
    if count.groups is not None:
        for name in comparison.lacking:
            whose = count.groups[name] & away if count.among is None else count.groups[name] & away & count.among
            yield Missing(
                what="organisation",
                names=(name,),
                lacking=comparison.limit or 0,
                whose=_sort_seats(whose),
                clause=count.clause,
            )
        return
    what, names = _named(count)
    whose = away if count.among is None else away & (count.add_officers(count.among, sets) | count.standing_in(sets))
    lacking = (comparison.limit or 0) - comparison.counted
    yield Missing(what=what, names=names, lacking=lacking, whose=_sort_seats(whose), clause=count.clause)


def _named(count: Count) -> tuple[Kind, tuple[str, ...]]:
    if count.what == VOTING:
        return "votes", ()
    if count.offices:
        return "office", count.offices
    if count.classes:
        return "class", count.classes
    if count.organisations or count.measure is not None:
        return "organisation", count.organisations
    return ("seats", _sort_seats(count.among)) if count.among is not None else ("heads", ())


def _sort_seats(seats: frozenset[str]) -> tuple[str, ...]:
    return tuple(sorted(seats))
