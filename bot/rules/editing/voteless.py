"""Keep members without a vote out of the quorum, unless the committee says that they count."""

from __future__ import annotations

from copy import deepcopy
from typing import TYPE_CHECKING

from bot.rules.editing.questions import put
from bot.rules.facts.conditions import counts
from bot.rules.terms.checking_rules import VOTES_CAST

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.editing.questions import Data, Source
    from bot.rules.terms.parts import Terms

_MEMBERSHIP = ("in_post", "seats")


def _list_counts(node: object) -> Iterator[Data]:
    """Yield each comparison of a quorum that names no role or office. Anyone who is named always counts."""
    if isinstance(node, dict) and node.get("count") in ("present", VOTES_CAST):
        if node.get("who", {}).keys() <= {"votes", "in_person", "organisations"}:
            yield node
    elif isinstance(node, dict | list):
        for child in node.values() if isinstance(node, dict) else node:
            yield from _list_counts(child)


def _is_of_voters(count: Data) -> bool:
    if count["count"] == VOTES_CAST:  # Only the base of its share can include members without a vote.
        return "of" not in count or count.get("of_who") == {"votes": True}
    return count.get("who", {}).get("votes") is True


def read_voteless(quorum: object) -> set[bool]:
    """Return whether members without a vote count in a quorum: both answers if its parts differ, or neither."""
    counts = list(_list_counts(quorum))
    overall = [count for count in counts if "each" not in count and "organisations" not in count.get("who", {})]
    return {not _is_of_voters(count) for count in overall or counts}


def include_voteless(rule: Data) -> Data:
    """Return a rule as it would be if every member counted. A count of organisations is always of those with a vote."""
    rule = deepcopy(rule)
    for count in _list_counts(rule):
        is_whole = "of" not in count or count.get("of_who") == {"votes": True}
        if _is_of_voters(count) and is_whole and "each_organisation_at_most" not in count:
            put(count, "who", {key: value for key, value in count.get("who", {}).items() if key != "votes"})
            count.pop("of_who", None)
    return rule


def exclude_voteless(quorum: object, voting: set[str]) -> None:
    """Make a quorum count only members with a vote, except where it names an organisation that is not `voting`."""
    for count in _list_counts(quorum):
        who = count.get("who", {})
        if "votes" not in who and voting.issuperset(who.get("organisations", ())):
            if count["count"] != VOTES_CAST:
                count["who"] = {**who, "votes": True}
            if count.get("of") in _MEMBERSHIP:
                count["of_who"] = {**count.get("of_who", {}), "votes": True}


def keep_voteless_out(source: Source) -> None:
    """Leave new members without a vote out of every quorum, unless such members already count."""
    data = source.data
    quorums = [part.get("quorum") for part in (data, *data["classes"], *data.get("channels", {}).values())]
    known = {name for seat in source.terms.seats if not seat.votes for name in (seat.id, seat.role)}
    voteless = [seat for seat in data["seats"] if seat.get("votes") is False and "each" not in seat]
    is_added = any(seat["id"] not in known for seat in voteless)
    if is_added and not (known and True in read_voteless(quorums)):
        voters = (seat for seat in data["seats"] if seat not in voteless)
        exclude_voteless(quorums, {name for seat in voters for name in seat.get("organisations", ())})


def is_counting_voteless(terms: Terms) -> bool:
    """Return whether the quorum counts every member without a vote, and not only those whom it names."""
    heads = (count for rule in terms.quorums.rules for count in counts(rule.condition) if count.what == "present")
    return terms.voters != terms.seat_ids and any(count.among in (None, terms.seat_ids) for count in heads)


def has_more_voteless_counted(before: Terms, after: Terms) -> bool:
    """Return whether a change adds members without a vote to a quorum that counts them."""
    return is_counting_voteless(after) and not after.seat_ids - after.voters <= before.seat_ids - before.voters
