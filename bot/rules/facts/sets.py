"""The named sets that a rule can count, and unions of them."""

from __future__ import annotations

from collections.abc import Mapping

Sets = Mapping[str, frozenset[str]]
"""Countable sets by name. Head sets such as `present` hold seats, and vote sets such as `for` hold voting units."""

HEADS = ("seats", "in_post", "present", "absent", "recused", "vacant")
VOTES = ("for", "against", "abstain", "votes_cast", "responded", "votes_present", "silent", "eligible", "entitled")

SUM = "+"
"""The separator between the names of sets that are counted together, as in `for+abstain`."""


def set_of(sets: Sets, name: str) -> frozenset[str]:
    """Return the named set, or the union of several if the name joins them with `+`."""
    return sets[name] if SUM not in name else frozenset().union(*(sets[part] for part in name.split(SUM)))


def is_of_heads(name: str) -> bool:
    """Return whether the named set counts heads, as opposed to votes."""
    return name.partition(SUM)[0] in HEADS


STANDING_IN = "standing_in"
"""The name of the set that holds the chair's stand-in. Rules cannot count it by this name."""

QUORUM_STAND_IN = "quorum_stand_in"
"""The same between meetings, where a stand-in counts as the chair only among those present."""

COUNTS_IN = "counts_in:"
"""Followed by an officer's seat, it names the set with the other seat in which they count, if they have two."""

IN_PERSON = "in_person"
"""The name of the set of seats whose own holder is present. Rules count it with the filter `in_person`."""

VOTING = "voting"
"""The name of the set that a quorum's `votes_cast` counts. It leaves out the vote of anyone who is not `present`."""

MAY_VOTE = "may_vote"
"""The name of the set that `VOTING` would be if everyone taking part voted for or against."""
