"""Counts a decision again: where something was never said or ruled on, in every way in which it could have gone."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations
from typing import Any

from bot.evidence.verifier.counting import Ended, certain
from bot.evidence.verifier.terms import Terms

MAX_DOUBTS = 6


class TooManyDoubtsError(Exception):
    """So much was never said or ruled on that this program does not try every way in which it could go."""


def decided(terms: Terms, record: Any) -> Ended:
    """The outcome, where it is the same whatever is answered to what is still in doubt; else undetermined."""
    if incomplete(terms, record):
        return Ended("undetermined")
    doubts = sum(len(unanswered(record, name)) for name in ("there", "sent", "ruled"))
    if doubts > MAX_DOUBTS:
        raise TooManyDoubtsError
    return whatever(terms, record, ("there", "sent", "ruled"))


def incomplete(terms: Terms, record: Any) -> bool:
    """Whether the record names seats that the terms do not have, or not who decided alone."""
    places = {*terms.seats, *terms.attendees}
    named = {*record["present"], *record["recused"], *record["unruled"], *(record["objections"] or ())}
    seats = {*record["vacant"], *record["lacks_authority"], *(one["seat"] for one in record["alternates"])}
    channel = terms.form["channels"].get(record["channel"], {})
    alone = channel.get("allowed") and channel.get("alone") and not record["decided_by"]
    return bool(named - places or seats - terms.seats.keys() or alone)


def unanswered(record: Any, question: str) -> list[tuple[str, int]]:
    """Of whom an answer is missing: whether they were there, sent somebody, or are barred by an interest."""
    if question == "there":
        return [(seat, -1) for seat in sorted(record["unsure"])]
    if question == "sent":
        return [("alternates", at) for at, one in enumerate(record["alternates"]) if one["unconfirmed"]]
    seats = [(seat, -1) for seat in sorted({*record["unruled"]} - {*record["recused"]})]
    lists = ("alternates", "proxies", "ballots")
    return seats + [(name, at) for name in lists for at, one in enumerate(record[name]) if one.get("unruled")]


def whatever(terms: Terms, record: Any, questions: tuple[str, ...]) -> Ended:
    if not questions:
        return certain(terms, record)
    question, rest = questions[0], questions[1:]
    doubts = unanswered(record, question)
    ways = [whatever(terms, one, rest) for one in answered(terms, record, question, doubts)]
    if len({(one.result, one.waiting) for one in ways}) == 1:
        return ways[0]
    asks = "ruling" if question == "ruled" else "member"
    return ways[0]._replace(result="undetermined", waiting=(ways[0].waiting & {"ruling"}) | {asks})


def answered(terms: Terms, record: Any, question: str, doubts: list[tuple[str, int]]) -> Iterator[Any]:
    """The record as each way of answering would leave it; first as if every answer were yes."""
    for count in range(len(doubts) + 1):
        for noes in combinations(doubts, count):
            if question == "there":
                yield {**record, "present": [s for s in record["present"] if (s, -1) not in noes], "unsure": []}
            elif question == "ruled":
                yield barred(record, noes)
            else:
                one = unsent(record, {at for _, at in noes})
                yield one
                sent = {record["alternates"][at]["seat"] for _, at in doubts if ("alternates", at) not in noes}
                if (terms.form.get("alternates") or {}).get("authority"):
                    yield from attending(one, sent, defers=bool(terms.form.get("deferral")))


def barred(record: Any, noes: tuple[tuple[str, int], ...]) -> Any:
    ruled = {**record, "unruled": [], "recused": [*record["recused"], *(seat for seat, at in noes if at < 0)]}
    for name in ("alternates", "proxies"):
        ruled[name] = [
            {**one, "unruled": False, "recused": one["recused"] or (name, at) in noes}
            for at, one in enumerate(record[name])
        ]
    return {**ruled, "ballots": [ballot for at, ballot in enumerate(record["ballots"]) if ("ballots", at) not in noes]}


def unsent(record: Any, noes: set[int]) -> Any:
    """The record as it is if nobody sent these: nobody acts for their members."""
    left = {record["alternates"][at]["seat"] for at in noes}
    kept = [{**one, "unconfirmed": False} for at, one in enumerate(record["alternates"]) if at not in noes]
    casting = None if record["presiding"] in left else record["casting"]
    return {
        **record,
        "alternates": kept,
        "casting": casting,
        "vacant": [*record["vacant"], *(left & {*record["seconds"]})],
    }


def attending(record: Any, sent: set[str], *, defers: bool = False) -> Iterator[Any]:
    """The record as it is if some who were sent, and voted, were only to attend."""
    voted = sorted(one["seat"] for one in record["ballots"] if one["seat"] in sent)
    if defers and record.get("edition", 1) not in (1, 2, 3):
        voted = sorted(sent)  # Attending without authority defers the item, with or without a vote.
    for count in range(1, len(voted) + 1):
        for seats in combinations(voted, count):
            told = [{**one, "attends": one["attends"] or one["seat"] in seats} for one in record["alternates"]]
            casting = None if record["presiding"] in seats else record["casting"]
            yield {**record, "alternates": told, "casting": casting}
