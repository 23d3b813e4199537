"""Work out the outcome of a decision case. Everything that reports on a case uses this, so the reports agree."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.cases.form import CountFacts, DecisionCase
from bot.rules.conduct.actors import SECRETARIAT
from bot.rules.conduct.periods import voting_begins
from bot.rules.conduct.votes import check_voting_period
from bot.rules.decision.missed import Lapses, Missed, exclude_lapsed, find_lapses
from bot.rules.decision.money import apply_cost
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding, Outcome, Result
from bot.rules.facts.record import Alternate, Ballot, Capacity, CastingEnd, Channel, Choice, Proxy, Record, UnnamedCount
from bot.rules.forecast.early import may_close_early
from bot.rules.terms.bands import find_class_for_cost
from bot.rules.terms.parts import Terms
from bot.terms.bank_holidays import bank_holidays


def outcome_of(terms: Terms, record: Record) -> Outcome:
    """Return the outcome of the decision in a case.

    It is undetermined if the vote was open for a shorter or longer time than the terms allow, because Quorate would
    never open such a vote.
    """
    outcome, span = decide(terms, record), _check_period(terms, record)
    if span is None:
        return outcome
    others = tuple(finding for finding in outcome.findings if finding.code != span.code)
    return replace(outcome, result=Result.UNDETERMINED, waiting_for=frozenset(), findings=(span, *others))


def _check_period(terms: Terms, record: Record) -> Finding | None:
    """Return why the voting period breaks the terms, or None if it does not or the case gives no times."""
    opened, closed, rules = record.opened_at, record.closes_at, terms.channels[record.channel]
    if opened is None or closed is None or record.channel is Channel.MEETING or rules.alone or not rules.allowed:
        return None
    kind = terms.decision_class(record.decision_class)
    finding = check_voting_period(
        terms, kind, record.channel, (opened, closed), bank_holidays(terms.holidays, opened.year)
    )
    in_time = (
        finding.code in {"open-too-short", "open-few-hours"}
        and may_close_early(terms, record, closed, pending=record.unruled).met
    )
    return None if finding.met or in_time else finding


def local(terms: Terms, moment: datetime) -> datetime:
    """Attach the body's time zone to a naive time from a case."""
    return moment.replace(tzinfo=ZoneInfo(terms.time_zone))


def _name_decider(by: str | None, terms: Terms | None) -> str | None:
    """Read `secretariat` as the secretary's role, unless a seat has that ID."""
    return SECRETARIAT if by == "secretariat" and (terms is None or by not in terms.seat_ids) else by


def record_of(case: DecisionCase, terms: Terms | None = None) -> Record:
    """Build a record from a case's facts. A ballot for a seat with an acting alternate is the alternate's.

    `terms` supplies the time zone and the rules on absence. Without it, the record has no opening and closing times and
    no lapsed seats.
    """
    cost = None if case.decision.cost is None else round(case.decision.cost * 100)
    opened, closed = (None, None) if terms is None else _find_voting_period(terms, case, cost)
    record = Record(
        decision_class=case.decision.class_,
        channel=case.decision.channel,
        attempt=case.decision.attempt,
        rescinds=case.decision.rescinds,
        decided_by=_name_decider(case.decision.by, terms),
        chair_away=case.decision.chair_away,
        opened_at=opened,
        closes_at=closed,
        vacant=frozenset(case.vacant),
        present=frozenset(case.present),
        alternates=_build_alternates(case),
        presiding=case.presiding,
        stands_in=case.stands_in,
        recused=frozenset(case.conflicts),
        unruled=frozenset(case.unruled),
        proxies=_build_proxies(case, terms),
        positions=case.positions,
        lacks_authority=frozenset(case.lacks_authority),
        unreasoned=frozenset(case.without_reason),
        had_quorum=case.had_quorum,
        objections=None if case.objects is None else frozenset(case.objects),
        ballots=_build_ballots(case),
        unnamed=_build_count(case.count),
        casting=case.casting if isinstance(case.casting, Choice) else None,
        casting_ended=None if case.casting is None or isinstance(case.casting, Choice) else CastingEnd(case.casting),
        entry=case.entry,
        rules_met=frozenset(name for name, is_met in case.rules.items() if is_met),
        rules_not_met=frozenset(name for name, is_met in case.rules.items() if not is_met),
        signed=case.signed,
        unopposed=case.unopposed,
        ratified=case.ratified,
        cost_pence=cost,
    )
    return record if terms is None else exclude_lapsed(apply_cost(terms, record)[1], _find_lapses(terms, case))


def _build_proxies(case: DecisionCase, terms: Terms | None) -> tuple[Proxy, ...]:
    """An instruction binds only if it could be lodged, which takes another voting member as its holder."""
    voters = terms.voters if terms else {proxy.holder for proxy in case.proxies.values()}
    return tuple(
        Proxy(
            grantor=seat,
            holder=proxy.holder,
            instruction=proxy.instruct,
            binding=proxy.instruct is not None and proxy.holder != seat and proxy.holder in voters,
        )
        for seat, proxy in case.proxies.items()
    )


def _build_alternates(case: DecisionCase) -> tuple[Alternate, ...]:
    acting = case.alternates.items()
    return tuple(Alternate(seat=seat, notified=facts.notified, unruled=facts.unruled) for seat, facts in acting)


def _find_voting_period(terms: Terms, case: DecisionCase, cost: int | None) -> tuple[datetime | None, datetime | None]:
    """Return when voting began and closed. A first attempt may start with a discussion period."""
    opened, closed = (moment and local(terms, moment) for moment in (case.decision.opened, case.decision.closed))
    if opened is not None and case.decision.attempt == 1:
        kind, off = find_class_for_cost(terms, case.decision.class_, cost), bank_holidays(terms.holidays, opened.year)
        opened = voting_begins(terms, kind, case.decision.channel, opened, off)
    return opened, closed


def _find_lapses(terms: Terms, case: DecisionCase) -> Lapses:
    return find_lapses(terms, {seat: Missed(**counts.model_dump()) for seat, counts in case.missed.items()})


def _build_count(count: CountFacts | None) -> UnnamedCount | None:
    if count is None:
        return None
    return UnnamedCount(votes_for=count.for_, votes_against=count.against, abstentions=count.abstain)


def _build_ballots(case: DecisionCase) -> tuple[Ballot, ...]:
    return tuple(
        Ballot(seat=seat, choice=choice, capacity=Capacity.ALTERNATE if seat in case.alternates else Capacity.SELF)
        for seat, choice in case.ballots.items()
    )
