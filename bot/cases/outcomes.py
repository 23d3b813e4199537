"""How a decision of a case ends. Whoever tells of a case asks here, so that all of them say the same."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.cases.form import DecisionCase
from bot.rules.conduct.periods import voting_begins
from bot.rules.conduct.votes import check_voting_period
from bot.rules.decision.missed import Missed, exclude_lapsed, find_lapses
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding, Outcome, Result
from bot.rules.facts.record import Alternate, Ballot, Capacity, CastingEnd, Channel, Choice, Proxy, Record
from bot.rules.forecast.early import may_close_early
from bot.rules.terms.parts import Terms
from bot.terms.bank_holidays import bank_holidays


def outcome_of(terms: Terms, record: Record) -> Outcome:
    """What the terms make of a decision that a case tells of.

    The product opens no vote for a shorter or longer time than the terms say, so there is no result of such a one.
    """
    outcome, span = decide(terms, record), _span(terms, record)
    if span is None:
        return outcome
    others = tuple(one for one in outcome.findings if one.code != span.code)
    return replace(outcome, result=Result.UNDETERMINED, waiting_for=frozenset(), findings=(span, *others))


def _span(terms: Terms, record: Record) -> Finding | None:
    """Why a vote was not open for as long as the terms say; None where it was, or nobody says how long it was open."""
    opened, closed, said = record.opened_at, record.closes_at, terms.channels[record.channel]
    if opened is None or closed is None or record.channel is Channel.MEETING or said.alone or not said.allowed:
        return None
    kind = terms.decision_class(record.decision_class)
    found = check_voting_period(
        terms, kind, record.channel, (opened, closed), bank_holidays(terms.holidays, opened.year)
    )
    in_time = (
        found.code in {"open-too-short", "open-few-hours"}
        and may_close_early(terms, record, closed, pending=record.unruled).met
    )
    return None if found.met or in_time else found


def local(terms: Terms, moment: datetime) -> datetime:
    """A moment of a case, which is told by the body's clock."""
    return moment.replace(tzinfo=ZoneInfo(terms.time_zone))


def record_of(case: DecisionCase, terms: Terms | None = None) -> Record:
    """The facts of a case as a record. A ballot for a seat whose alternate acts is the alternate's.

    `terms`: they say by which clock it was opened and closed; without them the record does not have it.
    """
    span = (case.decision.opened, case.decision.closed)
    opened, closed = (None if one is None or terms is None else local(terms, one) for one in span)
    if terms is not None and opened is not None:
        kind, off = terms.decision_class(case.decision.class_), bank_holidays(terms.holidays, opened.year)
        second = case.decision.attempt > 1
        opened = opened if second else voting_begins(terms, kind, case.decision.channel, opened, off)
    told = Record(
        decision_class=case.decision.class_,
        channel=case.decision.channel,
        attempt=case.decision.attempt,
        decided_by=case.decision.by,
        opened_at=opened,
        closes_at=closed,
        vacant=frozenset(case.vacant),
        present=frozenset(case.present),
        alternates=tuple(
            Alternate(seat=seat, notified=facts.notified, unruled=facts.unruled)
            for seat, facts in case.alternates.items()
        ),
        presiding=case.presiding,
        stands_in=case.stands_in,
        recused=frozenset(case.conflicts),
        unruled=frozenset(case.unruled),
        proxies=tuple(Proxy(grantor=g, holder=p.holder, instruction=p.instruct) for g, p in case.proxies.items()),
        positions=case.positions,
        lacks_authority=frozenset(case.lacks_authority),
        unreasoned=frozenset(case.without_reason),
        had_quorum=case.had_quorum,
        objections=None if case.objects is None else frozenset(case.objects),
        ballots=_build_ballots(case),
        casting=case.casting if isinstance(case.casting, Choice) else None,
        casting_ended=None if case.casting is None or isinstance(case.casting, Choice) else CastingEnd(case.casting),
        signed=case.signed,
        unopposed=case.unopposed,
        ratified=case.ratified,
    )
    missed = {seat: Missed(**one.model_dump()) for seat, one in case.missed.items()}
    return told if terms is None else exclude_lapsed(told, find_lapses(terms, missed))


def _build_ballots(case: DecisionCase) -> tuple[Ballot, ...]:
    return tuple(
        Ballot(seat=seat, choice=choice, capacity=Capacity.ALTERNATE if seat in case.alternates else Capacity.SELF)
        for seat, choice in case.ballots.items()
    )
