"""The entry point of the rules engine: `decide` gives a decision's result, what it waits for, and the reasons."""

from collections import Counter
from collections.abc import Callable, Collection, Hashable, Iterator
from dataclasses import replace
from datetime import datetime
from functools import partial
from itertools import chain
from typing import Literal, NamedTuple

from bot.rules.conduct.actors import asks_for_authority
from bot.rules.decision.money import apply_cost
from bot.rules.decision.outcome import apply_unchecked, decide_certain, find_missing_facts
from bot.rules.decision.participation import set_aside_lost_votes
from bot.rules.engine.scenarios import decide_count, enumerate_distinct_subsets, make_cached_decider, make_seat_key
from bot.rules.facts.findings import OPEN_QUESTIONS, Finding, Outcome, Result, Waiting
from bot.rules.facts.record import (
    FOURTH_EDITION,
    THIRD_EDITION,
    Alternate,
    Ballot,
    CastingEnd,
    Entry,
    Proxy,
    Record,
    UnnamedCount,
    Weighed,
)
from bot.rules.schema.basics import Said
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import in_edition

MAX_MISSING_ANSWERS = 6
"""Every scenario is tried for up to this many missing answers.

With more, the same number of scenarios is allowed, counting only those that differ in more than interchangeable seats.
"""
_Subject = str | Alternate | Proxy | Ballot
"""The subject of a missing answer: a seat's holder (by seat ID), an alternate, a proxy or a ballot."""
_Decider = Callable[[Record], Outcome]
"""A function that decides a record with no missing answers."""
_Strategy = Literal["every", "alike", "none"]
"""How to handle missing answers: try "every" scenario, rely on all being "alike", or claim no result ("none")."""


# The entry point of the rules engine: `decide` gives a decision's result, what it waits for, and the reasons.
# Four questions can be unanswered: whether the chair nominated the member who presided, whether a member was present,
# whether they sent the alternate who acted for them, and whether a declared interest bars someone. Each combination of
# answers is a scenario, which `decide_certain` decides. A result is reported only if every scenario gives the same one.


def decide(terms: Terms, record: Record, at: datetime | None = None) -> Outcome:
    """Return the outcome of a decision under its terms, given the facts in the record.

    `at` is the current time (timezone-aware). Before the record's `closes_at` the result is undetermined, as it is if a
    fact is missing or contradictory. Raise ValueError if the terms have no such decision class.
    """
    terms, record = apply_cost(in_edition(terms, record.edition), record)
    terms.decision_class(record.decision_class)  # An unknown class is an error, whatever else is missing.
    if gaps := find_missing_facts(terms, record):
        return Outcome(result=Result.UNDETERMINED, findings=gaps)
    if record.unnamed is None:
        outcome = _decide_named(terms, record)
    else:
        outcome = decide_count(terms, record, record.unnamed, partial(_decide_named, terms))
    if record.lacks_cost:
        outcome = replace(outcome, findings=(*outcome.findings, Finding(code="cost-not-stated")))
    if record.closes_at is not None and at is not None and at < record.closes_at:
        findings = (Finding(code="still-open", facts={"closes_at": record.closes_at.isoformat()}), *outcome.findings)
        return replace(outcome, result=Result.UNDETERMINED, waiting_for=frozenset(), findings=findings)
    return apply_unchecked(terms, record, outcome) if record.entry is None else _withhold_result(outcome, record.entry)


def judge_votes(terms: Terms, record: Record, at: datetime | None = None) -> Outcome:
    """Return what the votes alone decide, for a forecast, a trial or a ratification. It never carries a decision.

    Any rule that only a person can check is taken to be met.
    """
    if terms.unchecked:
        record = replace(record, rules_met=frozenset(rule.id for rule in terms.unchecked), rules_not_met=frozenset())
    return decide(terms, record, at)


def _decide_named(terms: Terms, record: Record) -> Outcome:
    """Return the outcome of a record whose votes all have names. A tie that a correction reveals decides nothing."""
    if record.casting is not None and record.edition > FOURTH_EDITION:
        uncast = _decide_despite_doubts(terms, replace(record, casting=None, casting_ended=None))
        if Waiting.MEMBER in uncast.waiting_for:
            return uncast  # A casting vote counts only once the tie is certain.
    outcome = _decide_despite_doubts(terms, record)
    is_revealed = record.casting_ended is CastingEnd.CORRECTED
    if is_revealed and any(finding.code == "casting-not-given" for finding in outcome.findings):
        tie = Finding(code="tie-revealed", clause=terms.tie.clause, met=False)
        return replace(outcome, result=Result.UNDETERMINED, waiting_for=frozenset(), findings=(tie,))
    return outcome


def _decide_despite_doubts(terms: Terms, record: Record) -> Outcome:
    has_unruled_ballot = any(ballot.unruled for ballot in record.ballots)
    is_in_doubt = record.unsure or record.unruled or record.stand_in_unconfirmed
    if not (is_in_doubt or record.alternates or record.proxies or has_unruled_ballot):
        return decide_certain(terms, record)  # No answer can be missing.
    decider = make_cached_decider(terms)
    return _decide_all_scenarios(terms, record, _QUESTIONS, _choose_strategy(terms, record, decider), decider)


def _withhold_result(outcome: Outcome, entry: Entry) -> Outcome:
    """Return the outcome of a record that is not confirmed. Other questions come first, as it is confirmed once."""
    if entry is Entry.REFUSED:
        return Outcome(result=Result.UNDETERMINED, findings=(Finding(code="entry-refused", met=False),))
    if entry is Entry.WITHOUT_NOTICE and not outcome.is_void:
        fault = Finding(code="without-notice", met=False)
        return replace(outcome, result=Result.UNDETERMINED, waiting_for=frozenset(), findings=(fault,))
    if outcome.is_void or not outcome.waiting_for.isdisjoint(OPEN_QUESTIONS):
        return outcome
    findings = (Finding(code="entry-unconfirmed"), *outcome.findings)
    return replace(
        outcome, result=Result.UNDETERMINED, waiting_for=frozenset({Waiting.CONFIRMATION}), findings=findings
    )


def count_missing_answers(record: Record) -> int:
    """Count the missing answers that could affect the outcome: rulings, and members' confirmations of attendance."""
    unconfirmed = () if record.weighed is Weighed.APART else _list_unconfirmed(record)
    return len((*_list_unruled(record), *unconfirmed, *record.unsure, *_list_unconfirmed_stand_in(record)))


def enumerate_rulings(terms: Terms, record: Record) -> Iterator[Record]:
    """Yield the record under each distinct combination of outstanding rulings, starting with no one barred."""
    return _enumerate_scenarios(terms, record, _MAY_VOTE)


def enumerate_answers(terms: Terms, record: Record) -> Iterator[Record]:
    """Yield the record under each distinct combination of all its missing answers."""
    return _enumerate_all_scenarios(terms, record, _QUESTIONS)


def _decide_all_scenarios(
    terms: Terms, record: Record, questions: tuple[_Question, ...], strategy: _Strategy, decider: _Decider
) -> Outcome:
    """Return the outcome if it is the same for every answer to these questions, and otherwise undetermined."""
    if not questions:
        return decider(record)
    question, remaining = questions[0], questions[1:]
    subjects, own_strategy = question.unanswered(record), strategy
    if not subjects:
        return _decide_all_scenarios(terms, record, remaining, strategy, decider)
    if question is _WAS_SENT and record.weighed is Weighed.APART:
        own_strategy = "every" if len(subjects) <= MAX_MISSING_ANSWERS else "none"
    extremes = (question.apply_answers(record, noes) for noes in ((), subjects))
    scenarios = _enumerate_scenarios(terms, record, question) if own_strategy == "every" else extremes
    outcomes = [_decide_all_scenarios(terms, scenario, remaining, strategy, decider) for scenario in scenarios]
    return _merge_outcomes(terms, question, subjects, outcomes, conclusive=own_strategy != "none")


def _merge_outcomes(
    terms: Terms, question: _Question, subjects: Collection[_Subject], outcomes: list[Outcome], *, conclusive: bool
) -> Outcome:
    """Merge the outcomes of one question's scenarios. The first must be all-yes, and the second all-no.

    If they agree, return their result. Otherwise return undetermined, with the findings common to those two. Vote and
    head counts are those of all-yes. `conclusive` says whether agreement among these scenarios holds for all.
    """
    if_yes, if_no, *_ = outcomes
    section, facts = question.section(terms), {"seats": tuple(sorted({_get_seat(subject) for subject in subjects}))}
    agreed = conclusive and len({(outcome.result, outcome.waiting_for) for outcome in outcomes}) == 1
    code = question.irrelevant_code if agreed else question.decisive_code
    doubt = Finding(code=code, clause=section.clause, facts=facts, reading=section.reading)
    if agreed:
        return replace(if_yes, findings=(*if_yes.findings, doubt))
    # For rulings, compare only all-yes and all-no, as earlier releases did: a replay must match what was announced.
    quorate = {outcome.quorate for outcome in (outcomes[:2] if question is _MAY_VOTE else outcomes)}
    return replace(
        if_yes,
        result=Result.UNDETERMINED,
        waiting_for=if_yes.waiting_for & {Waiting.RULING} | {question.waits_for},
        quorate=if_yes.quorate if len(quorate) == 1 else None,
        needed=None,
        base=None,
        findings=(doubt, *(finding for finding in if_yes.findings if finding in if_no.findings)),
    )


def _choose_strategy(terms: Terms, record: Record, decider: _Decider) -> _Strategy:
    """Choose how to handle the missing answers. With many, give up when two scenarios differ or there are too many."""
    if count_missing_answers(record) <= MAX_MISSING_ANSWERS:
        return "every"
    if record.weighed is not Weighed.ALL:
        return "none"
    all_no = record
    for question in _QUESTIONS:
        all_no = question.apply_answers(all_no, question.unanswered(all_no))
    results = set()
    for tried, scenario in enumerate(chain([all_no], _enumerate_all_scenarios(terms, record, _QUESTIONS)), start=1):
        outcome = decider(scenario)
        results.add((outcome.result, outcome.waiting_for))
        if len(results) > 1 or tried > 1 << MAX_MISSING_ANSWERS:
            return "none"
    return "alike"


def _enumerate_all_scenarios(terms: Terms, record: Record, questions: tuple[_Question, ...]) -> Iterator[Record]:
    """Yield the record under every distinct combination of answers to these questions."""
    if not questions:
        yield record
        return
    for scenario in _enumerate_scenarios(terms, record, questions[0]):
        yield from _enumerate_all_scenarios(terms, scenario, questions[1:])


def _enumerate_scenarios(terms: Terms, record: Record, question: _Question) -> Iterator[Record]:
    """Yield the record under each set of answers to one question, skipping those that only swap equivalent seats.

    All-yes comes first. If an alternate needs authority to vote, also try the scenarios in which alternates who voted
    were sent only to attend.
    """
    subjects = question.unanswered(record)
    if not subjects:
        yield question.apply_answers(record, ())
        return
    seat_key, subjects_per_seat = make_seat_key(terms, record), Counter(_get_seat(subject) for subject in subjects)

    def subject_key(subject: _Subject) -> Hashable:
        seat = _get_seat(subject)
        return type(subject).__name__, seat if subjects_per_seat[seat] > 1 else seat_key(seat)

    for noes in enumerate_distinct_subsets(subjects, subject_key):
        answered = question.apply_answers(record, noes)
        yield answered
        if question is _WAS_SENT and asks_for_authority(terms):
            yield from _enumerate_attend_only(
                terms, answered, subjects_per_seat.keys() - {_get_seat(subject) for subject in noes}
            )


def _enumerate_attend_only(terms: Terms, record: Record, sent: Collection[str]) -> Iterator[Record]:
    """Yield the record for each subset of the voting alternates in `sent` having been sent only to attend."""
    affected = tuple(ballot.seat for ballot in record.ballots if ballot.seat in sent)
    if terms.deferral is not None and record.edition > THIRD_EDITION:
        affected = tuple(sorted(sent))  # An alternate without authority defers the item even if they did not vote.
    for seats in enumerate_distinct_subsets(affected, make_seat_key(terms, record)):
        if seats:
            alternates = (
                replace(alternate, attends=alternate.attends or alternate.seat in seats)
                for alternate in record.alternates
            )
            yield replace(
                record, alternates=tuple(alternates), casting=None if record.presiding in seats else record.casting
            )


def _get_seat(subject: _Subject) -> str:
    return subject if isinstance(subject, str) else subject.grantor if isinstance(subject, Proxy) else subject.seat


def _list_unconfirmed(record: Record) -> tuple[_Subject, ...]:
    """Return the alternates whose member has not confirmed sending them."""
    return tuple(alternate for alternate in record.alternates if alternate.unconfirmed)


def _list_unconfirmed_stand_in(record: Record) -> tuple[_Subject, ...]:
    return (record.presiding,) if record.stand_in_unconfirmed and record.presiding else ()


def _apply_not_nominated(record: Record, not_nominated: Collection[_Subject]) -> Record:
    """Return the record with the chair's answer. The member who presided keeps their own seat and vote either way."""
    if not record.stand_in_unconfirmed:
        return record
    return replace(record, stands_in=record.stands_in and not not_nominated, stand_in_unconfirmed=False)


def _apply_not_sent(record: Record, not_sent: Collection[_Subject]) -> Record:
    """Return the record as if these alternates were not sent, so that neither their presence nor their votes count."""
    seats = {_get_seat(subject) for subject in not_sent}
    empty = record.seconds & seats
    return replace(
        record,
        casting=None if record.presiding in seats else record.casting,
        alternates=tuple(
            replace(alternate, unconfirmed=False) for alternate in record.alternates if alternate not in not_sent
        ),
        vacant=record.vacant | empty,
        doubled=record.doubled | empty,
    )


def _list_unruled(record: Record) -> tuple[_Subject, ...]:
    """Return the seats, alternates, proxies and ballots affected by a declared interest that has no ruling yet."""
    alternates = (alternate for alternate in record.alternates if alternate.unruled)
    return (
        *sorted(record.unruled - record.recused),
        *alternates,
        *(proxy for proxy in record.proxies if proxy.unruled),
        *(ballot for ballot in record.ballots if ballot.unruled),
    )


def _apply_recusals(record: Record, barred: Collection[_Subject]) -> Record:
    """Return the record as if these were barred. An alternate's own interest bars only the alternate, not the seat."""
    deputies = {subject.seat for subject in barred if isinstance(subject, Alternate)}
    empty = {second for second, first in record.unruled_seconds if first in barred and second in deputies}
    return replace(
        record,
        vacant=record.vacant | empty,
        doubled=record.doubled | empty,
        unruled=frozenset(),
        recused=record.recused.union(subject for subject in barred if isinstance(subject, str)),
        alternates=tuple(
            replace(alternate, unruled=False, recused=alternate.recused or alternate in barred)
            for alternate in record.alternates
        ),
        proxies=tuple(
            replace(proxy, unruled=False, recused=proxy.recused or proxy in barred) for proxy in record.proxies
        ),
        ballots=tuple(ballot for ballot in record.ballots if not (ballot.unruled and ballot in barred)),
    )


class _Question(NamedTuple):
    """A yes-or-no question that can be unanswered for several people.

    The finding has `irrelevant_code` if the answers change nothing, and `decisive_code` if the result depends on them.
    """

    unanswered: Callable[[Record], tuple[_Subject, ...]]
    apply_answers: Callable[[Record, Collection[_Subject]], Record]
    """Return the record as if the answer were no for the given subjects and yes for all the others."""
    section: Callable[[Terms], Said]
    irrelevant_code: str
    decisive_code: str
    waits_for: Waiting


_WAS_NOMINATED = _Question(
    _list_unconfirmed_stand_in, _apply_not_nominated, lambda terms: terms.stand_in or terms.membership,
    "stand-in-unconfirmed", "stand-in-needed", Waiting.MEMBER,
)  # fmt: skip
_WAS_PRESENT = _Question(
    lambda record: tuple(sorted(record.unsure)),
    lambda record, absent: replace(record, present=record.present.difference(absent), unsure=frozenset()),
    lambda terms: terms.proxies or terms.membership,
    "presence-unconfirmed", "presence-needed", Waiting.MEMBER,
)  # fmt: skip
_WAS_SENT = _Question(
    _list_unconfirmed, _apply_not_sent, lambda terms: terms.alternates or terms.membership,
    "alternates-unconfirmed", "confirmation-needed", Waiting.MEMBER,
)  # fmt: skip
_MAY_VOTE = _Question(
    _list_unruled, _apply_recusals, lambda terms: terms.conflicts,
    "ruling-missing", "ruling-needed", Waiting.RULING,
)  # fmt: skip
_QUESTIONS = (_WAS_NOMINATED, _WAS_PRESENT, _WAS_SENT, _MAY_VOTE)


def check_count(terms: Terms, record: Record, count: UnnamedCount) -> Finding | None:
    """Return why this count cannot decide the record, or None if it can. It replaces any count that the record has.

    A result may wait for a ruling or a member's answer only if no answer would then make it depend on names. It may
    not wait for someone who gave a proxy to say whether they came, because a vote in their name would settle that.
    """
    record = replace(record, unnamed=count, entry=None)
    outcome = judge_votes(terms, record)
    awaited = next((wait for wait in (Waiting.RULING, Waiting.MEMBER) if wait in outcome.waiting_for), None)
    if awaited is None:
        return outcome.count_problem
    scenarios = (set_aside_lost_votes(record, scenario) for scenario in enumerate_answers(terms, record))
    needs_names = (awaited is Waiting.MEMBER and bool(record.unsure)) or any(
        tried >= 1 << MAX_MISSING_ANSWERS or judge_votes(terms, scenario).is_void
        for tried, scenario in enumerate(scenarios)
    )
    return Finding(code="names-needed", met=False, facts={"why": awaited.value}) if needs_names else None


def has_head_count(terms: Terms, outcome: Outcome) -> bool:
    """Return whether a count without names gave figures for people, although it is organisations that vote.

    It does when the organisations' figures depend on who voted. The outcome then has no base.
    """
    has_figures = outcome.present is not None and outcome.result is not Result.INQUORATE
    return terms.ballots.unit == "organisation" and has_figures and outcome.base is None


def judge_count(terms: Terms, record: Record, count: UnnamedCount) -> Outcome:
    """Return what a count would decide. Anyone who awaits a ruling may vote so far."""
    return judge_votes(terms, next(enumerate_rulings(terms, replace(record, unnamed=count, entry=None))))


def could_missing_hands_matter(terms: Terms, record: Record, count: UnnamedCount, missing: int) -> bool:
    """Return whether the result would differ if `missing` more hands were all for, all against or all abstaining.

    Anyone who awaits a ruling may vote so far.
    """
    record = next(enumerate_rulings(terms, replace(record, entry=None)))
    counts = (
        count,
        replace(count, votes_for=count.votes_for + missing),
        replace(count, votes_against=count.votes_against + missing),
        replace(count, abstentions=count.abstentions + missing),
    )
    outcomes = (judge_votes(terms, replace(record, unnamed=tried)) for tried in counts)
    return len({(outcome.result, Waiting.CASTING_VOTE in outcome.waiting_for) for outcome in outcomes}) > 1
