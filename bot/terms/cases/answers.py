"""Run a case's facts through the rules, and return the results under the keys that a case can expect."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from bot.rules.calendar import duties
from bot.rules.calendar.consent import apply_consent
from bot.rules.calendar.notice import check_notice, earliest, short_notice
from bot.rules.conduct import meetings, votes
from bot.rules.conduct.actors import SECRETARIAT, Lost, may_send, named_until, out_of_turn, unconsulted, wrong_meeting
from bot.rules.conduct.meetings import Asked, may_stop
from bot.rules.conduct.votes import check_voting_period, voting_begins
from bot.rules.decision.money import apply_cost
from bot.rules.decision.participation import Lapses, Missed, exclude_lapsed, find_lapses
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding, Outcome, Result
from bot.rules.facts.record import Alternate, Ballot, Capacity, CastingEnd, Channel, Choice, Proxy, Record, UnnamedCount
from bot.rules.forecast.certainty import may_close_early
from bot.rules.schema.calendar import CALENDAR_DUTIES, MEETING_DUTIES, NAMED_DUTIES, DutyForm
from bot.rules.terms.bands import find_class_for_cost
from bot.rules.terms.parts import Terms
from bot.terms.cases.form import (
    ActCase,
    CallWith,
    Case,
    CastingWith,
    CastWith,
    CloseWith,
    CountFacts,
    DecisionCase,
    MeetingCase,
    MeetingFacts,
    NominateWith,
    NoticeCase,
    OpenWith,
    ProxyWith,
    RuleWith,
    SignWith,
    StandDownWith,
    StopWith,
    YearCase,
)
from bot.terms.countries import bank_holidays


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


def act(terms: Terms, case: ActCase[Any]) -> Finding:
    """Check whether a case's act is in order. If it is not, the finding gives the reason and the clause."""
    return _ASKED[type(case.with_)](terms, case.by, case.with_)


def _check_open(terms: Terms, by: str, facts: OpenWith) -> Finding:
    finding = votes.may_open(
        terms,
        by=by,
        decision_class=facts.class_,
        channel=facts.channel,
        reason=facts.reason,
        consensus_tried=facts.consensus_tried,
        chair_away=facts.chair_away,
        seconded_by=None if facts.seconded_by is None else (by, *facts.seconded_by),
    )
    if not finding.met:
        return finding
    return unconsulted(terms, facts.class_, facts.channel, facts.consulted) or _check_timing(terms, facts) or finding


def _check_timing(terms: Terms, facts: OpenWith) -> Finding | None:
    """Return why the matter may not be put at that meeting or on that day, or None if it may."""
    kind = terms.decision_class(facts.class_)
    lost = [Lost(day, name) for name, day in facts.lost.items()]
    refusal = out_of_turn(kind, lost, facts.held.date() if facts.held else date.max)
    refusal = refusal or (wrong_meeting(kind, facts.kind) if facts.kind else None)
    if refusal or kind.notice is None or facts.held is None or facts.channel is not Channel.MEETING:
        return refusal
    given, off = facts.given and local(terms, facts.given), bank_holidays(terms.holidays, facts.held.year)
    return short_notice(terms, kind.notice, given, local(terms, facts.held), off)


def _check_cast(terms: Terms, by: str, facts: CastWith) -> Finding:
    """Check a ballot cast by the holder of the seat `by`, who may not vote while an alternate acts in it.

    If the seat's alternate was not notified, the ballot is checked as that alternate's.
    """
    alternates = {
        seat: Alternate(seat=seat, notified=alternate.notified) for seat, alternate in facts.alternates.items()
    }
    return votes.may_cast(
        terms,
        by=by,
        for_seat=facts.for_seat,
        channel=facts.channel,
        recused=frozenset(facts.conflicts),
        closed=facts.closed,
        alternates=alternates,
        vacant=frozenset(facts.vacant),
        acting=_is_unnotified(alternates.get(facts.for_seat or by)),
    )


def _is_unnotified(alternate: Alternate | None) -> bool:
    return alternate is not None and not alternate.notified


def _check_call(terms: Terms, by: str, facts: CallWith) -> Finding:
    request = None
    if facts.asked is not None and facts.called is not None:
        off = bank_holidays(terms.holidays, facts.asked.year)
        request = Asked(by=facts.asked_by, on=facts.asked, today=facts.called, holidays=off)
    return meetings.may_call_meeting(terms, by=by, kind=facts.kind, matters=facts.matters, asked=request)


def _check_stop(terms: Terms, by: str, facts: StopWith) -> Finding:
    return may_stop(terms, (by, *facts.asked_by))


def _check_stand_down(terms: Terms, by: str, facts: StandDownWith) -> Finding:
    return meetings.may_stand_down(terms, by=by, agreed_by=facts.agreed_by)


def _check_nominate(terms: Terms, by: str, facts: NominateWith) -> Finding:
    finding = votes.may_nominate_alternate(
        terms, by=by, person=facts.person, holds_seat=facts.holds_seat, acts_for=facts.acts_for
    )
    if not finding.met:
        return finding
    held, given = (None if moment is None else local(terms, moment) for moment in (facts.held, facts.given))
    until = (
        None if held is None else named_until(terms, held, terms.meetings.off(bank_holidays(terms.holidays, held.year)))
    )
    return may_send(terms, named=given, until=until, sent=facts.sent)


def _check_proxy(terms: Terms, by: str, facts: ProxyWith) -> Finding:
    return votes.may_give_proxy(terms, by=by, holder=facts.holder, holder_has=facts.holder_has)


def _check_casting(terms: Terms, by: str, facts: CastingWith) -> Finding:
    return meetings.may_give_casting_vote(
        terms, by=by, tied=facts.tied, presiding=facts.presiding, recused=frozenset(facts.conflicts)
    )


def _check_sign(terms: Terms, by: str, facts: SignWith) -> Finding:
    """Check a signature, assuming that the signer is on the register of signatories."""
    return meetings.may_sign(terms, by=by, decided_by=facts.decided_by, recused=frozenset(facts.conflicts))


def _check_rule(terms: Terms, by: str, facts: RuleWith) -> Finding:
    return meetings.may_rule(terms, by=by, of=facts.of)


def _check_close(terms: Terms, by: str, facts: CloseWith) -> Finding:
    return meetings.may_close_meeting(terms, by=by, financial_log=facts.financial_log)


_ASKED: Mapping[type, Callable[[Terms, str, Any], Finding]] = {
    OpenWith: _check_open,
    CastWith: _check_cast,
    CallWith: _check_call,
    StopWith: _check_stop,
    StandDownWith: _check_stand_down,
    NominateWith: _check_nominate,
    ProxyWith: _check_proxy,
    CastingWith: _check_casting,
    SignWith: _check_sign,
    RuleWith: _check_rule,
    CloseWith: _check_close,
}


def answer(terms: Terms, case: Case) -> Mapping[str, Any]:
    """Return the actual result for every key that this kind of case can expect."""
    if isinstance(case, DecisionCase):
        return _summarise_outcome(outcome_of(terms, record_of(case, terms)))
    if isinstance(case, ActCase):
        finding = act(terms, case)
        return {"allowed": finding.met, "clause": finding.clause or None}
    if isinstance(case, NoticeCase):
        return _answer_notice(terms, case)
    if isinstance(case, MeetingCase):
        return {"due": _list_meeting_dates(terms, case.meeting)}
    if isinstance(case, YearCase):
        return {"due": _list_year_dates(terms, case)}
    raise TypeError(type(case).__name__)


def _summarise_outcome(outcome: Outcome) -> dict[str, Any]:
    return {
        "result": outcome.result.value,
        "waiting_for": sorted(waiting.value for waiting in outcome.waiting_for),
        "quorate": outcome.quorate,
        "present": outcome.present,
        "quorum": outcome.quorum,
        "for": outcome.votes_for,
        "against": outcome.votes_against,
        "abstain": outcome.abstentions,
        "needed": outcome.needed,
        "base": outcome.base,
        "refused": dict(outcome.refused),
        "cites": list(outcome.cites),
    }


def _answer_notice(terms: Terms, case: NoticeCase) -> dict[str, Any]:
    given, held = local(terms, case.notice.given), local(terms, case.notice.held)
    off = bank_holidays(terms.holidays, case.notice.given.year)
    finding = check_notice(terms, kind=case.notice.kind, given=given, held=held, holidays=off)
    finding = apply_consent(terms, case.notice.kind, finding, case.notice.consent, case.notice.vacant)
    first = earliest(terms, kind=case.notice.kind, given=given, holidays=off)
    return {
        "allowed": finding.met,
        "earliest": None if first is None else first.isoformat(),
        "clause": finding.clause or None,
    }


def own_duties(terms: Terms) -> tuple[DutyForm, ...]:
    """Return the duties that are specific to these terms, as opposed to built in."""
    return tuple(duty for duty in terms.duties if duty.name not in NAMED_DUTIES)


def _list_meeting_dates(terms: Terms, meeting: MeetingFacts) -> dict[str, str | None]:
    held = meeting.held.date()
    due = duties.from_meeting(terms, held, bank_holidays(terms.holidays, held.year), kind=meeting.asked_kind)
    dated = {entry.name: entry.on.isoformat() for entry in due}
    own = [duty.name for duty in own_duties(terms) if duty.due.follows_a_meeting]
    return {name: dated.get(name) for name in (*MEETING_DUTIES, *own)}


def _list_year_dates(terms: Terms, case: YearCase) -> dict[str, list[str] | None]:
    facts = case.year
    known = {
        duty.name
        for duty in terms.duties
        if duty.due.by_the_calendar and duties.can_be_dated(duty, adopted=facts.adopted, chair_since=facts.chair_since)
    }
    due = duties.from_calendar(terms, facts.from_, facts.to, adopted=facts.adopted, chair_since=facts.chair_since)
    return {
        name: [entry.on.isoformat() for entry in due if entry.name == name] if name in known else None
        for name in (*CALENDAR_DUTIES, *(duty.name for duty in own_duties(terms) if duty.due.by_the_calendar))
    }
