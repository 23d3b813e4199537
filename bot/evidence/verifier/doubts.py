"""Recounts a decision that has unanswered questions, by trying every combination of answers."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations
from typing import Any

from bot.evidence.verifier.costs import list_bands, under_cost
from bot.evidence.verifier.counting import Ended, certain
from bot.evidence.verifier.terms import Terms
from bot.evidence.verifier.unnamed import hands_recorded, named_records

QUESTIONS = ("nominated", "there", "sent", "ruled")
REVEALED = "revealed"
"""The result of a tie that a correction revealed. `decided` reports it as undetermined."""
MAX_DOUBTS = 6
MAX_WAYS = 500
"""The most ways of casting a count without names that are tried."""


class TooManyDoubtsError(Exception):
    """A record has too many unanswered questions to try every combination of answers."""


def decided(terms: Terms, record: Any) -> Ended:
    """Return the outcome if it is the same however the open questions are answered, or else "undetermined"."""
    terms, record = under_cost(terms, record)
    if incomplete(terms, record):
        return Ended("undetermined")
    doubts = sum(len(unanswered(record, name)) for name in QUESTIONS)
    if doubts > MAX_DOUBTS:
        raise TooManyDoubtsError
    ended = whoever_voted(terms, record) if record.get("unnamed") else with_names(terms, record)
    if ended is None or record.get("entry") == "refused":
        return Ended("undetermined")
    if ended.result == REVEALED:
        return ended._replace(result="undetermined")  # There is no result to confirm.
    if record.get("entry") == "without-notice":
        return ended._replace(result="undetermined", waiting=frozenset())
    if record.get("entry") and not ended.waiting & {"ruling", "member", "casting-vote"}:
        return ended._replace(result="undetermined", waiting=frozenset({"confirmation"}))
    return ended if record.get("entry") else once_checked(terms, record, ended)


def once_checked(terms: Terms, record: Any, ended: Ended) -> Ended:
    """Hold or stop a decision that has passed, if a rule applies that only a person can check."""
    names = {record["decision_class"], record["opened_as"]}
    spends = not record.get("rescinds") and any(terms.classes[name]["financial"] for name in names if name)
    names |= {other for name in names if name for other in terms.classes[name].get("joined", ())}
    scopes = ("every", record["channel"], *(("spending",) if spends else ()))
    bands = {name: least for least, name in list_bands(terms)}
    cost = max(record.get("cost_pence") or 0, *(bands.get(name, 0) for name in names))
    is_unknown = record["opened_as"] and not record.get("cost_pence")
    names = (names - bands.keys()) | {name for name, least in bands.items() if spends and (is_unknown or least <= cost)}
    rules = terms.form.get("unchecked", ())
    due = {rule["id"] for rule in rules if rule.get("applies", "every") in scopes or rule.get("of_class") in names}
    if ended.result != "carried" and (
        "signature" not in ended.waiting or ended.waiting - {"signature", "ratification"}
    ):
        return ended
    if due & {*record.get("rules_not_met", ())}:
        return ended._replace(result="lost", waiting=frozenset())
    if due - {*record.get("rules_met", ())}:
        return ended._replace(result="undetermined", waiting=frozenset({"confirmation"}))
    return ended


def with_names(terms: Terms, record: Any) -> Ended:
    """Return the outcome of a record whose votes all have names. A tie that a correction revealed decides nothing."""
    if record["casting"] and record.get("edition", 1) not in (1, 2, 3, 4):
        uncast = whatever(terms, {**record, "casting": None, "casting_ended": None}, QUESTIONS)
        if "member" in uncast.waiting:
            return uncast  # A casting vote counts only once the tie is certain.
    ended = whatever(terms, record, QUESTIONS)
    is_suspect = record.get("casting_ended") == "corrected" and _is_tied(terms, as_it_stands(terms, record))
    if is_suspect and _stays_tied(terms, record, QUESTIONS):
        return ended._replace(result=REVEALED, waiting=frozenset())
    return ended


def _is_tied(terms: Terms, record: Any) -> bool:
    """Return whether a record with no open questions is lost only because no casting vote can be given."""
    uncast = {**record, "casting_ended": None}
    return certain(terms, record).result == "lost" and certain(terms, uncast).result != "lost"


def _stays_tied(terms: Terms, record: Any, questions: tuple[str, ...]) -> bool:
    """Return whether a vote is tied if every answer is yes and, for a question that matters, if every answer is no."""
    if not questions:
        return _is_tied(terms, record)
    question, rest = questions[0], questions[1:]
    ways = list(answered(terms, record, question, unanswered(record, question)))
    outcomes = [whatever(terms, way, rest) for way in ways]
    if len({(outcome.result, outcome.waiting) for outcome in outcomes}) == 1:
        return _stays_tied(terms, ways[0], rest)
    # Where alternates need authority to vote, "no" means that they were all sent, but only to attend.
    with_everyone = [way for way in ways[1:] if len(way["alternates"]) == len(record["alternates"])]
    all_no = (with_everyone or ways)[-1]
    return _stays_tied(terms, ways[0], rest) and _stays_tied(terms, all_no, rest)


def as_it_stands(terms: Terms, record: Any) -> Any:
    """Return the record with every open question answered yes, so that no one is absent, unsent or barred."""
    for question in QUESTIONS:
        record = next(answered(terms, record, question, unanswered(record, question)))
    return record


def whoever_voted(terms: Terms, record: Any) -> Ended | None:
    """Return the outcome of a count without names, or None if it is too large or depends on who voted."""
    ways: list[Ended] = []
    for named in named_records(terms, record):
        ways.append(with_names(terms, named))
        if (ways[-1].result, ways[-1].waiting) != (ways[0].result, ways[0].waiting):
            return None
        if len(ways) > MAX_WAYS:
            raise TooManyDoubtsError
    if len({way.votes for way in ways}) > 1:
        return ways[0]._replace(votes=hands_recorded(terms, record))
    return ways[0] if ways else None


def incomplete(terms: Terms, record: Any) -> bool:
    """Return whether the record names seats that the terms lack, or omits who took a chair's action."""
    places = {*terms.seats, *terms.attendees}
    named = {*record["present"], *record["recused"], *record["unruled"], *(record["objections"] or ())}
    seats = {*record["vacant"], *record["lacks_authority"], *(entry["seat"] for entry in record["alternates"])}
    channel = terms.form["channels"].get(record["channel"], {})
    alone = channel.get("allowed") and channel.get("alone") and not record["decided_by"]
    return bool(named - places or seats - terms.seats.keys() or alone)


def unanswered(record: Any, question: str) -> list[tuple[str, int]]:
    """List the missing answers to a question: who was nominated, was present, sent an alternate, or is barred.

    Each is `(seat, -1)`, or the name of a list in the record and an index into it.
    """
    if question == "nominated":
        return [(record["presiding"], -1)] if record.get("stand_in_unconfirmed") else []
    if question == "there":
        return [(seat, -1) for seat in sorted(record["unsure"])]
    if question == "sent":
        return [("alternates", at) for at, entry in enumerate(record["alternates"]) if entry["unconfirmed"]]
    seats = [(seat, -1) for seat in sorted({*record["unruled"]} - {*record["recused"]})]
    lists = ("alternates", "proxies", "ballots")
    return seats + [(name, at) for name in lists for at, entry in enumerate(record[name]) if entry.get("unruled")]


def whatever(terms: Terms, record: Any, questions: tuple[str, ...]) -> Ended:
    """Return the outcome that all answers to `questions` share, or "undetermined" if they differ."""
    if not questions:
        return certain(terms, record)
    question, rest = questions[0], questions[1:]
    doubts = unanswered(record, question)
    ways = [whatever(terms, way, rest) for way in answered(terms, record, question, doubts)]
    if len({(way.result, way.waiting) for way in ways}) == 1:
        return ways[0]
    asks = "ruling" if question == "ruled" else "member"
    return ways[0]._replace(result="undetermined", waiting=(ways[0].waiting & {"ruling"}) | {asks})


def answered(terms: Terms, record: Any, question: str, doubts: list[tuple[str, int]]) -> Iterator[Any]:
    """Yield the record under each combination of answers to a question, starting with all yes."""
    for count in range(len(doubts) + 1):
        for noes in combinations(doubts, count):
            if question == "nominated":
                yield {**record, "stands_in": record["stands_in"] and not noes, "stand_in_unconfirmed": False}
            elif question == "there":
                yield {**record, "present": [s for s in record["present"] if (s, -1) not in noes], "unsure": []}
            elif question == "ruled":
                yield barred(record, noes)
            else:
                variant = unsent(record, {at for _, at in noes})
                yield variant
                sent = {record["alternates"][at]["seat"] for _, at in doubts if ("alternates", at) not in noes}
                if (terms.form.get("alternates") or {}).get("authority"):
                    yield from attending(variant, sent, defers=bool(terms.form.get("deferral")))


def barred(record: Any, noes: tuple[tuple[str, int], ...]) -> Any:
    """Return the record with the people in `noes` barred by an interest, and all other rulings in favour."""
    ruled = {**record, "unruled": [], "recused": [*record["recused"], *(seat for seat, at in noes if at < 0)]}
    deputies = {entry["seat"] for at, entry in enumerate(record["alternates"]) if ("alternates", at) in noes}
    seconds = {second for second, first in record.get("unruled_seconds", ()) if (first, -1) in noes}
    ruled["vacant"] = [*record["vacant"], *(seconds & deputies)]
    for name in ("alternates", "proxies"):
        ruled[name] = [
            {**entry, "unruled": False, "recused": entry["recused"] or (name, at) in noes}
            for at, entry in enumerate(record[name])
        ]
    return {**ruled, "ballots": [ballot for at, ballot in enumerate(record["ballots"]) if ("ballots", at) not in noes]}


def unsent(record: Any, noes: set[int]) -> Any:
    """Return the record without the alternates at the indexes `noes`, and with the others confirmed."""
    left = {record["alternates"][at]["seat"] for at in noes}
    rest = [{**entry, "unconfirmed": False} for at, entry in enumerate(record["alternates"]) if at not in noes]
    casting = None if record["presiding"] in left else record["casting"]
    return {
        **record,
        "alternates": rest,
        "casting": casting,
        "vacant": [*record["vacant"], *(left & {*record["seconds"]})],
    }


def attending(record: Any, sent: set[str], *, defers: bool = False) -> Iterator[Any]:
    """Yield the record for each subset of the `sent` alternates having had authority only to attend."""
    voted = sorted(ballot["seat"] for ballot in record["ballots"] if ballot["seat"] in sent)
    if defers and record.get("edition", 1) not in (1, 2, 3):
        voted = sorted(sent)  # Attending without authority defers the item, with or without a vote.
    for count in range(1, len(voted) + 1):
        for seats in combinations(voted, count):
            marked = [
                {**entry, "attends": entry["attends"] or entry["seat"] in seats} for entry in record["alternates"]
            ]
            casting = None if record["presiding"] in seats else record["casting"]
            yield {**record, "alternates": marked, "casting": casting}
