"""Lists the ways in which a vote that was recorded as three numbers could have been cast."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from itertools import combinations_with_replacement
from typing import Any

from bot.evidence.verifier.conditions import HEADS, fitting, names_in
from bot.evidence.verifier.people import Count, free_proxies
from bot.evidence.verifier.terms import Terms

FIGURES = {"for": "votes_for", "against": "votes_against", "abstain": "abstentions"}
"""The field of a record's `unnamed` for each choice."""


def named_records(terms: Terms, record: Any) -> Iterator[Any]:
    """Yield the record for each different way of giving its count to the voters. There is none if it is too large."""
    voters, count = able_to_vote(terms, record), record["unnamed"]
    void = sorted(terms.voters.intersection(count["set_aside"]).difference(voters))
    hands = Counter({choice: count[field] for choice, field in FIGURES.items()})
    hands["none"] = len(voters) + len(void) - sum(hands.values())
    alike: dict[str, list[str]] = {}
    for seat in voters:
        alike.setdefault(repr(standing_of(terms, record, seat)), []).append(seat)
    for votes in shared_out([void, *alike.values()], hands) if hands["none"] >= 0 else ():
        yield with_votes(record, {seat: votes[seat] for seat in voters if votes[seat] != "none"})


def shared_out(groups: list[list[str]], hands: Counter[str]) -> Iterator[dict[str, str]]:
    """Yield each way of sharing out the hands. Within a group, it does not matter who has which."""
    seats, *others = groups
    if not others:
        yield dict(zip(seats, hands.elements()))
        return
    for share in combinations_with_replacement(+hands, len(seats)):
        if not Counter(share) - hands:
            for rest in shared_out(others, hands - Counter(share)):
                yield {**dict(zip(seats, share)), **rest}


def able_to_vote(terms: Terms, record: Any) -> list[str]:
    """Return the seats with no ballot whose vote would count: those at the meeting, and free proxies held there."""
    if record["channel"] != "meeting" or record["objections"] is not None:
        return []
    seats = {*record["present"], *(entry["seat"] for entry in record["alternates"]), *free_proxies(record)}
    seats -= {ballot["seat"] for ballot in record["ballots"]}
    trial, able = with_votes(record, dict.fromkeys(seats, "for")), set[str]()
    for name in {record["decision_class"], record["opened_as"]} - {""}:
        count = Count(terms.on(terms.classes[name]), trial)
        able |= count.lodged & free_proxies(record)
        able |= {ballot["seat"] for ballot in trial["ballots"] if count.counts(ballot)} - count.instructed
    return sorted(able & seats)


def with_votes(record: Any, votes: dict[str, str]) -> Any:
    free, sent = free_proxies(record), {entry["seat"] for entry in record["alternates"]}
    ballots = [
        {"seat": seat, "choice": choice, "capacity": "alternate" if seat in sent else "self", "cast_at": None}
        for seat, choice in votes.items()
        if seat not in free
    ]
    proxies = [
        {**proxy, "instruction": votes.get(proxy["grantor"])} if proxy["grantor"] in free else proxy
        for proxy in record["proxies"]
    ]
    return {**record, "ballots": [*record["ballots"], *ballots], "proxies": proxies}


def standing_of(terms: Terms, record: Any, seat: str) -> Any:
    """Return everything that could make one seat's vote count differently from another's."""
    doubted = [entry["seat"] for entry in record["alternates"] if entry["unruled"] or entry["unconfirmed"]]
    if seat in (*record["unruled"], *record["unsure"], *doubted, *(proxy["grantor"] for proxy in record["proxies"])):
        return seat
    own, rules = terms.seats[seat], list(rules_on_votes([terms.form, terms.classes]))
    filters = [rule.get(name) for rule in rules for name in ("who", "of_who")]
    filters += [terms.form["tie"].get("who"), *(kind.get("voters") for kind in terms.classes.values())]
    standing = [own["weights"], *(seat in fitting(who, terms) for who in filters if who)]
    if any(rule["count"] == "votes_cast" for rule in rules):  # A deputy's vote may not count towards the quorum.
        standing.append(any(entry["seat"] == seat for entry in record["alternates"]))
    if terms.by_organisation or any(rule.get("each") or rule.get("each_organisation_at_most") for rule in rules):
        home = terms.home(seat)
        is_alone = sum(home in other["organisations"] for other in terms.seats.values()) == 1
        weights = terms.organisations.get(home, {}).get("weights")
        standing += [seat in terms.leads.values(), weights, is_alone or own["organisations"]]
    return standing


def rules_on_votes(part: Any) -> Iterator[Any]:
    """Yield every comparison in part of the terms that counts votes, or takes a share of them."""
    if isinstance(part, dict) and isinstance(part.get("count"), (str, list, tuple)):
        if {*names_in(part["count"]), *names_in(part.get("of") or ())}.difference(HEADS):
            yield part
    elif isinstance(part, (dict, list, tuple)):
        for child in part.values() if isinstance(part, dict) else part:
            yield from rules_on_votes(child)


def hands_recorded(terms: Terms, record: Any) -> tuple[int, int, int]:
    """Return the count as it was recorded, with one more for each named vote."""
    named = Counter(Count(terms.on(terms.classes[record["decision_class"]]), record).votes.values())
    ayes, noes, abstained = (record["unnamed"][field] + named[choice] for choice, field in FIGURES.items())
    return ayes, noes, abstained
