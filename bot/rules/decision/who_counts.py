"""Work out whether totals include people who cannot vote, so that explanations never wrongly say "not counted"."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import lru_cache

from bot.rules.facts.conditions import counts
from bot.rules.facts.sets import SUM, VOTING
from bot.rules.terms.parts import Terms
from bot.rules.terms.requirements import Quorums, Rule

DEFAULT_WHO_COUNTS: Mapping[str, str] = {"recused_in": "neither", "vacant_in": "no", "lodged_in": "no", "tie_is": ""}
"""The values to use when the terms are not available."""
_WITH_VACANT = frozenset({"seats", "vacant", "entitled"})
_WITH_RECUSED = frozenset({"seats", "recused", "entitled"})


@lru_cache(maxsize=256)
def describe_who_counts(terms: Terms) -> Mapping[str, str]:
    """Return the values that select the wording of explanations. One rule that counts a group is enough to include it.

    - `recused_in`: where recused members count ("quorum", "majority", "both" or "neither").
    - `vacant_in`: whether vacant seats count.
    - `lodged_in`: whether a proxy counts towards the quorum.
    - `tie_is`: the result of a tie if the terms have no casting vote.
    """
    votes, quorums = (
        set(_list_counted_sets(_list_vote_rules(terms))),
        set(_list_counted_sets(_list_quorum_rules(terms))),
    )
    with_recused = _WITH_RECUSED | ({"eligible", "votes_present"} if terms.conflicts.stays_in_base else frozenset())
    if not terms.conflicts.quorum_shrinks:
        with_recused |= {"in_post"}
    with_vacant = _WITH_VACANT | ({"eligible"} if terms.vacancies.stay_in_base else frozenset())
    counts_only_votes = VOTING in quorums and "present" not in quorums
    in_quorum, in_base = terms.conflicts.counts_as_present and not counts_only_votes, bool(votes & with_recused)
    return {
        "recused_in": "both"
        if in_quorum and in_base
        else "quorum"
        if in_quorum
        else "majority"
        if in_base
        else "neither",
        "vacant_in": "yes" if (votes | quorums) & with_vacant else "no",
        "lodged_in": "yes" if terms.proxies is not None and terms.proxies.counts_as_present else "no",
        "tie_is": "" if terms.tie.casting_vote else terms.tie.otherwise.replace("above", "referred"),
    }


def _list_vote_rules(terms: Terms) -> Iterator[Rule]:
    for decision_class in terms.classes.values():
        yield decision_class.vote
        yield from decision_class.vote_by_channel.values()
    yield from (
        quorums.fallback.vote
        for quorums in _list_quorums(terms)
        if quorums.fallback is not None and quorums.fallback.vote
    )


def _list_quorum_rules(terms: Terms) -> Iterator[Rule]:
    for quorums in _list_quorums(terms):
        yield from quorums.rules
        yield from () if quorums.to_go_on is None else (quorums.to_go_on,)
        if quorums.fallback is not None:
            yield quorums.fallback.rule


def _list_quorums(terms: Terms) -> Iterator[Quorums]:
    yield terms.quorums
    yield from terms.quorum_by_channel.values()
    yield from (decision_class.quorum for decision_class in terms.classes.values() if decision_class.quorum is not None)


def _list_counted_sets(rules: Iterator[Rule]) -> Iterator[str]:
    """Yield the names of the sets that the rules count, or take a share of."""
    for rule in rules:
        for count in counts(rule.condition):
            yield from count.what.split(SUM)
            yield from (count.base or "").split(SUM)
