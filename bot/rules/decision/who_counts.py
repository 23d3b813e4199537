"""Of whom do the sums count who cannot vote? So that no explanation says "not counted" of whom a sum then counts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import lru_cache

from bot.rules.facts.conditions import counts
from bot.rules.facts.sets import SUM
from bot.rules.terms.parts import Terms
from bot.rules.terms.requirements import Quorums, Rule

DEFAULT_WHO_COUNTS: Mapping[str, str] = {"recused_in": "neither", "vacant_in": "no", "lodged_in": "no", "tie_is": ""}
"""What is said where no terms are at hand."""
_WITH_VACANT = frozenset({"seats", "vacant", "entitled"})
_WITH_RECUSED = frozenset({"seats", "recused", "entitled"})


@lru_cache(maxsize=256)
def describe_who_counts(terms: Terms) -> Mapping[str, str]:
    """Whether people who cannot vote count nevertheless: `recused_in` ("neither", "quorum" ...), `vacant_in`.

    `lodged_in`: whether a proxy counts towards the quorum. One rule of the terms that counts them is enough. And
    `tie_is`: what becomes of a tie that nobody breaks.
    """
    votes, quorums = set(_counted(_votes(terms))), set(_counted(_quorums(terms)))
    with_recused = _WITH_RECUSED | ({"eligible"} if terms.conflicts.stays_in_base else frozenset())
    if not terms.conflicts.quorum_shrinks:
        with_recused |= {"in_post"}
    with_vacant = _WITH_VACANT | ({"eligible"} if terms.vacancies.stay_in_base else frozenset())
    there, in_base = terms.conflicts.counts_as_present, bool(votes & with_recused)
    return {
        "recused_in": "both" if there and in_base else "quorum" if there else "majority" if in_base else "neither",
        "vacant_in": "yes" if (votes | quorums) & with_vacant else "no",
        "lodged_in": "yes" if terms.proxies is not None and terms.proxies.counts_as_present else "no",
        "tie_is": "" if terms.tie.casting_vote else terms.tie.otherwise.replace("above", "referred"),
    }


def _votes(terms: Terms) -> Iterator[Rule]:
    for kind in terms.classes.values():
        yield kind.vote
        yield from kind.vote_by_channel.values()
    yield from (one.fallback.vote for one in _all_quorums(terms) if one.fallback is not None and one.fallback.vote)


def _quorums(terms: Terms) -> Iterator[Rule]:
    for one in _all_quorums(terms):
        yield from one.rules
        yield from () if one.to_go_on is None else (one.to_go_on,)
        if one.fallback is not None:
            yield one.fallback.rule


def _all_quorums(terms: Terms) -> Iterator[Quorums]:
    yield terms.quorums
    yield from terms.quorum_by_channel.values()
    yield from (kind.quorum for kind in terms.classes.values() if kind.quorum is not None)


def _counted(rules: Iterator[Rule]) -> Iterator[str]:
    """The sets that rules count, or of which they take a share."""
    for rule in rules:
        for one in counts(rule.condition):
            yield from one.what.split(SUM)
            yield from (one.base or "").split(SUM)
