"""What the terms make of a decision: carried or not, what it waits for, and every reason why. Start reading here.

Three things may be in doubt: whether a member was there, whether they sent whoever acted for them, and whether an
interest bars them. A result is told only where it is the same whatever the answers are (each: `decide_certain`).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Hashable, Iterator
from dataclasses import replace
from datetime import datetime
from itertools import chain
from typing import Literal, NamedTuple

from bot.rules.conduct.acting import asks_for_authority
from bot.rules.decision.outcome import decide_certain
from bot.rules.decision.sufficiency import find_missing_facts
from bot.rules.engine.alike import enumerate_distinct_subsets, make_seat_key
from bot.rules.engine.ends import make_cached_decider
from bot.rules.facts.findings import Finding, Outcome, Result, Waiting
from bot.rules.facts.record import Alternate, Proxy, Record, Weighed
from bot.rules.schema.basics import Said
from bot.rules.terms.editions import in_edition
from bot.rules.terms.parts import Terms

MAX_MISSING_ANSWERS = 6
"""Missing answers of which every combination is tried; of more, as many ways as these have, of seats that differ."""
_Doubted = str | Alternate | Proxy
"""Of whom an answer is missing: the holder of a seat, an alternate, or whoever chose how a proxy votes."""
_Certain = Callable[[Record], Outcome]
"""Decides a record in which nothing is in doubt."""
_Tries = Literal["every", "alike", "none"]
"""Of missing answers every way they can go is tried; or it is known that all end alike; or nothing is claimed."""


def decide(terms: Terms, record: Record, at: datetime | None = None) -> Outcome:
    """The outcome of a decision by its terms, as the facts of the record stand.

    `at` (aware): the moment of asking; before the record's `closes_at` nothing is decided yet. A missing or
    contradictory fact gives "undetermined". ValueError: the terms have no such decision class.
    """
    terms = in_edition(terms, record.edition)
    terms.decision_class(record.decision_class)  # an unknown class is an error, whatever else is missing
    if gaps := find_missing_facts(terms, record):
        return Outcome(result=Result.UNDETERMINED, findings=gaps)
    if not (record.unsure or record.unruled or record.alternates or record.proxies):
        outcome = decide_certain(terms, record)  # nobody of whom an answer could be missing
    else:
        certain = make_cached_decider(terms)
        outcome = _whatever_is_answered(terms, record, _QUESTIONS, _tries(terms, record, certain), certain)
    if record.closes_at is not None and at is not None and at < record.closes_at:
        found = (Finding(code="still-open", facts={"closes_at": record.closes_at.isoformat()}), *outcome.findings)
        return replace(outcome, result=Result.UNDETERMINED, waiting_for=frozenset(), findings=found)
    return outcome


def count_missing_answers(record: Record) -> int:
    """How many answers are missing on which the outcome may hang: rulings, and members' words on who was there."""
    unconfirmed = () if record.weighed is Weighed.APART else _unconfirmed(record)
    return len((*_unruled(record), *unconfirmed, *record.unsure))


def enumerate_rulings(terms: Terms, record: Record) -> Iterator[Record]:
    """The record as each way of ruling on declared interests would leave it; first as if all took part."""
    return _ways(terms, record, _MAY_VOTE)


def _whatever_is_answered(
    terms: Terms, record: Record, questions: tuple[_Question, ...], tries: _Tries, certain: _Certain
) -> Outcome:
    """The outcome where it is the same whatever is answered to these questions; else undetermined."""
    if not questions:
        return certain(record)
    question, others = questions[0], questions[1:]
    doubted, here = question.unanswered(record), tries
    if not doubted:
        return _whatever_is_answered(terms, record, others, tries, certain)
    if question is _WAS_SENT and record.weighed is Weighed.APART:
        here = "every" if len(doubted) <= MAX_MISSING_ANSWERS else "none"
    ends = (question.answered_no(record, some) for some in ((), doubted))
    ways = _ways(terms, record, question) if here == "every" else ends
    outcomes = [_whatever_is_answered(terms, one, others, tries, certain) for one in ways]
    return _told(terms, question, doubted, outcomes, claimed=here != "none")


def _told(
    terms: Terms, question: _Question, doubted: Collection[_Doubted], outcomes: list[Outcome], *, claimed: bool
) -> Outcome:
    """One outcome for all answers: where they agree, theirs; else undetermined, with what holds either way.

    Votes and heads are told as if each answer were yes. `claimed`: the ways that agree stand for all.
    """
    if_yes, if_no, *_ = outcomes
    said, facts = question.said(terms), {"seats": tuple(sorted({_seat(one) for one in doubted}))}
    agreed = claimed and len({(one.result, one.waiting_for) for one in outcomes}) == 1
    code = question.idle if agreed else question.needed
    doubt = Finding(code=code, clause=said.clause, facts=facts, reading=said.reading)
    if agreed:
        return replace(if_yes, findings=(*if_yes.findings, doubt))
    # A replay must give what was announced, and of rulings only the two ends were ever compared here.
    quorate = {one.quorate for one in (outcomes[:2] if question is _MAY_VOTE else outcomes)}
    return replace(
        if_yes,
        result=Result.UNDETERMINED,
        waiting_for=if_yes.waiting_for & {Waiting.RULING} | {question.waits_for},
        quorate=if_yes.quorate if len(quorate) == 1 else None,
        needed=None,
        base=None,
        findings=(doubt, *(one for one in if_yes.findings if one in if_no.findings)),
    )


def _tries(terms: Terms, record: Record, certain: _Certain) -> _Tries:
    """How the missing answers are weighed. Of many, all ways end alike or nothing is claimed: as soon as two differ."""
    if count_missing_answers(record) <= MAX_MISSING_ANSWERS:
        return "every"
    if record.weighed is not Weighed.ALL:
        return "none"
    all_no = record
    for question in _QUESTIONS:
        all_no = question.answered_no(all_no, question.unanswered(all_no))
    ends = set()
    for tried, one in enumerate(chain([all_no], _every_way(terms, record, _QUESTIONS)), start=1):
        outcome = certain(one)
        ends.add((outcome.result, outcome.waiting_for))
        if len(ends) > 1 or tried > 1 << MAX_MISSING_ANSWERS:
            return "none"
    return "alike"


def _every_way(terms: Terms, record: Record, questions: tuple[_Question, ...]) -> Iterator[Record]:
    """The record as every combination of answers to these questions would leave it."""
    if not questions:
        yield record
        return
    for one in _ways(terms, record, questions[0]):
        yield from _every_way(terms, one, questions[1:])


def _ways(terms: Terms, record: Record, question: _Question) -> Iterator[Record]:
    """The record as each answer would leave it, but for the exchange of seats that no rule tells apart.

    First as if all were yes. Where a vote needs authority, those who voted may have been sent to attend only.
    """
    doubted = question.unanswered(record)
    if not doubted:
        yield question.answered_no(record, ())
        return
    mark, of_seats = make_seat_key(terms, record), Counter(_seat(one) for one in doubted)

    def alike(one: _Doubted) -> Hashable:
        seat = _seat(one)
        return type(one), seat if of_seats[seat] > 1 else mark(seat)

    for noes in enumerate_distinct_subsets(doubted, alike):
        answered = question.answered_no(record, noes)
        yield answered
        if question is _WAS_SENT and asks_for_authority(terms):
            yield from _attending(terms, answered, of_seats.keys() - {_seat(one) for one in noes})


def _attending(terms: Terms, record: Record, sent: Collection[str]) -> Iterator[Record]:
    """The record as it is if some of those who were sent, and voted, were only to attend."""
    voted = tuple(one.seat for one in record.ballots if one.seat in sent)
    for seats in enumerate_distinct_subsets(voted, make_seat_key(terms, record)):
        if seats:
            told = (replace(one, attends=one.attends or one.seat in seats) for one in record.alternates)
            yield replace(record, alternates=tuple(told), casting=None if record.presiding in seats else record.casting)


def _seat(one: _Doubted) -> str:
    return one if isinstance(one, str) else one.seat if isinstance(one, Alternate) else one.grantor


def _unconfirmed(record: Record) -> tuple[_Doubted, ...]:
    """Alternates whose member has not said that they sent them."""
    return tuple(one for one in record.alternates if one.unconfirmed)


def _unsent(record: Record, some: Collection[_Doubted]) -> Record:
    """The record as it is if nobody sent these: nobody is there for their seats, and their votes are nobody's."""
    left = {_seat(one) for one in some}
    empty = record.seconds & left
    return replace(
        record,
        casting=None if record.presiding in left else record.casting,
        alternates=tuple(replace(one, unconfirmed=False) for one in record.alternates if one not in some),
        vacant=record.vacant | empty,
        doubled=record.doubled | empty,
    )


def _unruled(record: Record) -> tuple[_Doubted, ...]:
    """Seats whose holder declared an interest, and alternates and proxies of people who did: nobody ruled on it."""
    alternates = (one for one in record.alternates if one.unruled)
    return (*sorted(record.unruled - record.recused), *alternates, *(one for one in record.proxies if one.unruled))


def _barred(record: Record, some: Collection[_Doubted]) -> Record:
    """The record as it is if these are barred. An alternate's own interest bars the alternate alone."""
    return replace(
        record,
        unruled=frozenset(),
        recused=record.recused.union(one for one in some if isinstance(one, str)),
        alternates=tuple(replace(one, unruled=False, recused=one.recused or one in some) for one in record.alternates),
        proxies=tuple(replace(one, unruled=False, recused=one.recused or one in some) for one in record.proxies),
    )


class _Question(NamedTuple):
    """Something that is in doubt of several people, and to which each answer is yes or no.

    `idle` is found where the answers change nothing, `needed` where the result depends on them.
    """

    unanswered: Callable[[Record], tuple[_Doubted, ...]]
    answered_no: Callable[[Record, Collection[_Doubted]], Record]
    """The record as it is if the answer is no of some, and yes of all others."""
    said: Callable[[Terms], Said]
    idle: str
    needed: str
    waits_for: Waiting


_WAS_THERE = _Question(
    lambda record: tuple(sorted(record.unsure)),
    lambda record, some: replace(record, present=record.present.difference(some), unsure=frozenset()),
    lambda terms: terms.proxies or terms.membership,
    "presence-unconfirmed", "presence-needed", Waiting.MEMBER,
)  # fmt: skip
_WAS_SENT = _Question(
    _unconfirmed, _unsent, lambda terms: terms.alternates or terms.membership,
    "alternates-unconfirmed", "confirmation-needed", Waiting.MEMBER,
)  # fmt: skip
_MAY_VOTE = _Question(
    _unruled, _barred, lambda terms: terms.conflicts,
    "ruling-missing", "ruling-needed", Waiting.RULING,
)  # fmt: skip
_QUESTIONS = (_WAS_THERE, _WAS_SENT, _MAY_VOTE)
