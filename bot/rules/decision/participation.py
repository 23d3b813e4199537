"""Work out and report who took part: who could be in a count, and who was recused, absent or lost their vote."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from fractions import Fraction
from functools import lru_cache

from bot.rules.decision import rights
from bot.rules.decision.franchise import Roll, build_roll
from bot.rules.decision.rights import build_facts, count_ballots, find_proxy_voters
from bot.rules.facts.conditions import SUM, VOTING, counts
from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import Ballot, Capacity, Channel, Choice, Record
from bot.rules.schema.basics import ALL, Said
from bot.rules.schema.calendar import MissedForm
from bot.rules.terms.parts import Quorums, Rule, Terms, as_for

_MANY_RECUSED_DIVISOR = 3
"""Recusals are pointed out when they exceed one in this many of the members in post."""

DEFAULT_WHO_COUNTS: Mapping[str, str] = {"recused_in": "neither", "vacant_in": "no", "lodged_in": "no", "tie_is": ""}
"""The values to use when the terms are not available."""
_WITH_VACANT = frozenset({"seats", "vacant", "entitled"})
_WITH_RECUSED = frozenset({"seats", "recused", "entitled"})


def list_entitled(terms: Terms, record: Record) -> tuple[str, ...]:
    """Return the seats that can vote at the meeting and have no ballot: in person, by an alternate or by free proxy.

    Someone who awaits a ruling can vote so far. Every member of an organisation is listed, as any may raise a hand.
    """
    candidates = _find_candidates(record)
    terms = as_for(terms, record.decision_class, record.opened_as)
    trial = assign_votes(record, dict.fromkeys(candidates, Choice.FOR))
    roll = build_roll(terms, trial)
    by_proxy = find_proxy_voters(record).intersection(roll.proxied)
    counted = by_proxy.union(count_ballots(build_facts(terms, trial, None))) - roll.instructed
    return tuple(seat.id for seat in terms.seats if seat.id in candidates & counted)


def _find_candidates(record: Record) -> frozenset[str]:
    """Return the seats that could raise a hand, as far as the record shows without the terms."""
    if record.channel is not Channel.MEETING or record.objections is not None:
        return frozenset()
    acting = {alternate.seat for alternate in record.alternates}
    able = [alternate for alternate in record.alternates if not (alternate.recused or alternate.attends)]
    barred = record.recused.difference(alternate.seat for alternate in able if alternate.cleared)
    seats = (record.present - acting).union((alternate.seat for alternate in able), find_proxy_voters(record))
    return seats.difference(barred, record.vacant, (ballot.seat for ballot in record.ballots))


def set_aside_lost_votes(counted: Record, now: Record) -> Record:
    """Return `now`, noting who could vote when the count was taken and no longer can. It may include their votes."""
    if now.unnamed is None:
        return now
    instructed = {proxy.grantor for proxy in counted.proxies if proxy.binding and not proxy.recused}
    instructed &= {alternate.seat for alternate in counted.alternates} - counted.recused
    lost = _find_candidates(counted) - instructed - _find_candidates(now)
    return replace(now, unnamed=replace(now.unnamed, set_aside=now.unnamed.set_aside | lost))


def assign_votes(record: Record, votes: Mapping[str, Choice]) -> Record:
    """Return the record with these seats' votes in place of its count. This is a hypothesis: never store or show it."""
    by_proxy, acting = find_proxy_voters(record), {alternate.seat for alternate in record.alternates}
    ballots = (
        Ballot(seat=seat, choice=choice, capacity=Capacity.ALTERNATE if seat in acting else Capacity.SELF)
        for seat, choice in votes.items()
        if seat not in by_proxy
    )
    proxies = (
        replace(proxy, instruction=votes.get(proxy.grantor)) if proxy.grantor in by_proxy else proxy
        for proxy in record.proxies
    )
    return replace(
        record,
        unnamed=None,
        ballots=(*record.ballots, *ballots),
        proxies=tuple(proxies),
        unsure=record.unsure.difference(votes),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Missed:
    """How many meetings or votes in a row a member has missed. The terms define what counts as missed."""

    meetings: int = 0
    without_word: int = 0
    votes: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Lapses:
    """The seats whose members have missed too much, each with the clause that applies.

    `uncounted` seats are excluded until they respond or attend. `voteless` seats are excluded until they attend.
    """

    uncounted: Mapping[str, str] = field(default_factory=dict)
    voteless: Mapping[str, str] = field(default_factory=dict)


NO_LAPSES = Lapses()


def find_triggered_rules(terms: Terms, missed: Missed) -> Iterator[MissedForm]:
    """Yield the absence rules whose threshold a member has reached."""
    for rule in terms.meetings.missed:
        count = missed.votes if rule.votes else missed.without_word if rule.without_word else missed.meetings
        if count >= rule.number:
            yield rule


def find_lapses(terms: Terms, missed: Mapping[str, Missed]) -> Lapses:
    """Return the seats that the terms exclude, given what each has missed."""
    by_consequence: dict[str, dict[str, str]] = {"not-counted": {}, "no-vote": {}, "taken-up": {}}
    for seat, absences in missed.items():
        for rule in find_triggered_rules(terms, absences):
            by_consequence[rule.then].setdefault(seat, rule.clause)
    return Lapses(uncounted=by_consequence["not-counted"], voteless=by_consequence["no-vote"])


def exclude_lapsed(record: Record, lapsed: Lapses) -> Record:
    """Return the record with lapsed seats treated as vacant, except those whose lapse ends by taking part."""
    if lapsed == NO_LAPSES or record.channel is Channel.URGENT:  # No one votes on an urgent decision.
        return record
    took_part = {ballot.seat for ballot in record.ballots} | {alternate.seat for alternate in record.alternates}
    took_part |= record.present | (record.objections or frozenset())
    answered = took_part | {proxy.grantor for proxy in record.proxies if proxy.instruction is not None}
    barred = [seat for seat in lapsed.voteless if record.channel is not Channel.MEETING or seat not in took_part]
    excluded = {seat: clause for seat, clause in lapsed.uncounted.items() if seat not in answered}
    excluded |= {seat: lapsed.voteless[seat] for seat in barred}
    excluded = {seat: clause for seat, clause in excluded.items() if seat not in record.vacant}
    return replace(record, lapsed=excluded, vacant=record.vacant | excluded.keys())


def explain_participation(terms: Terms, record: Record, roll: Roll) -> tuple[Finding, ...]:
    """Return the findings about participation, in the order in which they affect the counts."""
    return tuple(_generate_findings(terms, record, roll))


def _generate_findings(terms: Terms, record: Record, roll: Roll) -> Iterator[Finding]:
    yield from explain_recusals(terms, roll)
    if empty := record.vacant - record.doubled - record.lapsed.keys():
        yield Finding(code="vacancies", facts={"seats": tuple(sorted(empty))}, reading=_get_vacancy_reading(terms))
    if record.doubled:
        yield _cite("doubled", terms.membership, seats=tuple(sorted(record.doubled)))
    for rule in {
        candidate.clause: candidate for candidate in terms.meetings.missed if candidate.then != "taken-up"
    }.values():
        if lapsed := tuple(sorted(seat for seat, clause in record.lapsed.items() if clause == rule.clause)):
            yield _cite("lapsed", rule, seats=lapsed)
    if roll.acting:
        yield _cite("alternates-acting", terms.alternates, seats=tuple(sorted(roll.acting)))
    if roll.proxied:
        yield _cite("proxies-counted", terms.proxies, seats=tuple(sorted(roll.proxied)), count=len(roll.proxied))
    if roll.replaced:
        yield _cite("proxies-replaced", terms.proxies, seats=tuple(sorted(roll.replaced)))
    for refusal in sorted(set(roll.refused.values())):
        if refusal != rights.RECUSED:
            seats = tuple(sorted(seat for seat, reason in roll.refused.items() if reason == refusal))
            yield _cite("not-counted", find_section_for_reason(terms, refusal), why=refusal, seats=seats)
    yield from _explain_absent_organisations(terms, record, roll)


def find_section_for_reason(terms: Terms, why: str) -> Said | None:
    """Return the section of the terms to cite for a ballot that was not counted for this reason."""
    return {
        rights.NOT_ENTITLED: terms.attendance,
        rights.NO_SEAT: terms.membership,
        rights.RECUSED: terms.conflicts,
        rights.NOT_NOTIFIED: terms.alternates,
        rights.ALTERNATE_ACTING: terms.alternates,
        rights.ATTENDING: terms.proxies,
        rights.PROXY_OVER_LIMIT: terms.proxies,
        rights.ORGANISATION_SPLIT: terms.ballots,
        rights.NOT_THE_LEAD: terms.ballots,
        rights.ALTERNATE_OVER_LIMIT: terms.alternates,
        rights.CASTING_ONLY: terms.tie,
        rights.WITHOUT_REASON: terms.ballots,
    }.get(why)


def explain_recusals(terms: Terms, roll: Roll) -> Iterator[Finding]:
    """Yield who was recused, and a further finding if they are more than a third of the members in post."""
    recused = tuple(sorted(roll.recused))
    if not recused:
        return
    yield _cite("recusals", terms.conflicts, seats=recused, count=len(recused))
    if len(recused) * _MANY_RECUSED_DIVISOR > len(roll.in_post):
        yield _cite("many-recused", terms.conflicts, recused=len(recused), in_post=len(roll.in_post))


def check_recusal_limit(terms: Terms, roll: Roll) -> Finding | None:
    """Return a failed finding if more members are recused than the terms allow for any decision, or else None."""
    share = terms.conflicts.at_most
    if share is None:
        return None
    limit = Fraction(1 if share == ALL else share) * len(roll.in_post)
    if len(roll.recused) <= limit:
        return None
    numbers: dict[str, Fact] = {"recused": len(roll.recused), "in_post": len(roll.in_post), "most": limit.__floor__()}
    section = terms.conflicts
    return Finding(code="too-many-recused", clause=section.clause, met=False, facts=numbers, reading=section.reading)


def _explain_absent_organisations(terms: Terms, record: Record, roll: Roll) -> Iterator[Finding]:
    """Yield each organisation's written position, and note those with no voter present, which are not bound."""
    if terms.absence is None:
        return
    represented = {terms.seat_by_id[seat].organisation for seat in roll.present & terms.voters}
    for name in terms.organisations:
        position = record.positions.get(name)
        if position is not None:
            yield _cite("position-noted", terms.absence, organisation=name, position=position.value)
        if name not in represented:
            yield _cite(
                "organisation-absent", terms.absence, organisation=name, position=position.value if position else ""
            )


def _get_vacancy_reading(terms: Terms) -> str:
    rule = terms.quorum_to_meet or terms.quorum_to_decide
    return "" if rule is None else rule.reading


def _cite(code: str, section: Said | None, **facts: Fact) -> Finding:
    clause, reading = ("", "") if section is None else (section.clause, section.reading)
    return Finding(code=code, clause=clause, facts=facts, reading=reading)


@lru_cache(maxsize=256)
def describe_who_counts(terms: Terms) -> Mapping[str, str]:
    """Return the values that select the wording of explanations. One rule that counts a group is enough to include it.

    - `recused_in`: where recused members count ("quorum", "majority", "both" or "neither").
    - `vacant_in`: whether vacant seats count.
    - `lodged_in`: whether a proxy counts towards the quorum.
    - `tie_is`: the result of a tie if the terms have no casting vote.
    """
    votes, quorums = (
        set(_list_counted_sets(_list_vote_rules(terms))),
        set(_list_counted_sets(_list_quorum_rules(terms))),
    )
    with_recused = _WITH_RECUSED | ({"eligible", "votes_present"} if terms.conflicts.stays_in_base else frozenset())
    if not terms.conflicts.quorum_shrinks:
        with_recused |= {"in_post"}
    with_vacant = _WITH_VACANT | ({"eligible"} if terms.vacancies.stay_in_base else frozenset())
    counts_only_votes = VOTING in quorums and "present" not in quorums
    in_quorum, in_base = terms.conflicts.counts_as_present and not counts_only_votes, bool(votes & with_recused)
    return {
        "recused_in": "both"
        if in_quorum and in_base
        else "quorum"
        if in_quorum
        else "majority"
        if in_base
        else "neither",
        "vacant_in": "yes" if (votes | quorums) & with_vacant else "no",
        "lodged_in": "yes" if terms.proxies is not None and terms.proxies.counts_as_present else "no",
        "tie_is": "" if terms.tie.casting_vote else terms.tie.otherwise.replace("above", "referred"),
    }


def _list_vote_rules(terms: Terms) -> Iterator[Rule]:
    for decision_class in terms.classes.values():
        yield decision_class.vote
        yield from decision_class.vote_by_channel.values()
    yield from (
        quorums.fallback.vote
        for quorums in _list_quorums(terms)
        if quorums.fallback is not None and quorums.fallback.vote
    )


def _list_quorum_rules(terms: Terms) -> Iterator[Rule]:
    for quorums in _list_quorums(terms):
        yield from quorums.rules
        yield from () if quorums.to_go_on is None else (quorums.to_go_on,)
        if quorums.fallback is not None:
            yield quorums.fallback.rule


def _list_quorums(terms: Terms) -> Iterator[Quorums]:
    yield terms.quorums
    yield from terms.quorum_by_channel.values()
    yield from (decision_class.quorum for decision_class in terms.classes.values() if decision_class.quorum is not None)


def _list_counted_sets(rules: Iterator[Rule]) -> Iterator[str]:
    """Yield the names of the sets that the rules count, or take a share of."""
    for rule in rules:
        for count in counts(rule.condition):
            yield from count.what.split(SUM)
            yield from (count.base or "").split(SUM)
