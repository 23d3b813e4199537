"""Report what a decision still needs and who could supply it, without revealing how anyone voted."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Literal

from bot.rules.conduct.votes import assent
from bot.rules.decision.franchise import Roll, build_roll, build_sets
from bot.rules.decision.majority import evaluate_majority
from bot.rules.decision.money import apply_cost
from bot.rules.decision.participation import explain_recusals
from bot.rules.decision.quorum import InForce, get_quorum_rules, resolve_rules
from bot.rules.decision.quorum_questions import resolve_rules_so_far
from bot.rules.engine.decide import MAX_MISSING_ANSWERS, count_missing_answers, decide, enumerate_rulings, judge_votes
from bot.rules.facts.conditions import SUM, VOTING, AllOf, Condition, Count, NotOf, Sets, Weighed, counts, set_of, weigh
from bot.rules.facts.findings import Finding, Result, Waiting
from bot.rules.facts.record import Channel, Record
from bot.rules.forecast.certainty import Ways, list_awaited, open_choices, same_result, still_to_come
from bot.rules.terms.parts import Quorums, Terms, as_for
from bot.rules.terms.reading import in_edition

Kind = Literal["heads", "office", "class", "organisation", "seats", "votes"]

FIXED = frozenset(
    {"entitled", "eligible", "seats", "in_post", "present", "votes_present", "absent", "recused", "vacant"}
)
"""The bases whose size does not depend on anyone's choice, so that showing them reveals no vote."""

Phase = Literal["before", "open", "closed"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Missing:
    """A shortfall in the quorum: `lacking` more members of the office, class or organisation in `names`, or of any.

    `whose` lists the seats that do not count yet, but could. `instead` means that the rule has an alternative which
    would also do, and `in_person` that an alternate or a proxy would not.
    """

    what: Kind
    names: tuple[str, ...]
    lacking: int
    whose: tuple[str, ...]
    clause: str
    instead: bool = False
    in_person: bool = False


def missing(needs: Quorums, sets: Sets, able: frozenset[str]) -> tuple[Missing, ...]:
    """Return the shortfalls in a quorum. `able` holds the seats that could still respond or attend."""
    return tuple(
        replace(shortfall, clause=shortfall.clause or rule.clause)
        for rule in needs.rules
        for shortfall in _list_shortfalls(rule.condition, sets, able)
    )


def out_of_reach(lacks: Iterable[Missing]) -> bool:
    """Return whether any shortfall with no alternative is larger than the number of seats that could fill it."""
    return any(shortfall.lacking > len(shortfall.whose) and not shortfall.instead for shortfall in lacks)


def _list_shortfalls(condition: Condition, sets: Sets, able: frozenset[str]) -> Iterator[Missing]:
    if weigh(condition, sets, "present").met is not False:
        return
    if isinstance(condition, Count):
        away = able - set_of(sets, condition.counted_set)
        yield from (
            replace(shortfall, in_person=condition.in_person)
            for shortfall in _describe_shortfalls(condition.weigh(sets), away, sets)
        )
    elif not isinstance(condition, NotOf):
        for part in condition.parts:
            shortfalls = _list_shortfalls(part, sets, able)
            yield from (
                shortfalls
                if isinstance(condition, AllOf)
                else (replace(shortfall, instead=True) for shortfall in shortfalls)
            )


def _describe_shortfalls(comparison: Weighed, away: frozenset[str], sets: Sets) -> Iterator[Missing]:
    count = comparison.of
    if not count.is_floor or count.what not in ("present", VOTING):
        return
    if count.groups is not None:
        for name in comparison.lacking:
            whose = count.groups[name] & away if count.among is None else count.groups[name] & away & count.among
            yield Missing(
                what="organisation",
                names=(name,),
                lacking=comparison.limit or 0,
                whose=tuple(sorted(whose)),
                clause=count.clause,
            )
        return
    what, names = _named(count)
    whose = away if count.among is None else away & (count.add_officers(count.among, sets) | count.standing_in(sets))
    lacking = (comparison.limit or 0) - comparison.counted
    yield Missing(what=what, names=names, lacking=lacking, whose=tuple(sorted(whose)), clause=count.clause)


def _named(count: Count) -> tuple[Kind, tuple[str, ...]]:
    if count.what == VOTING:
        return "votes", ()
    if count.offices:
        return "office", count.offices
    if count.classes:
        return "class", count.classes
    if count.organisations or count.measure is not None:
        return "organisation", count.organisations
    return ("seats", tuple(sorted(count.among))) if count.among is not None else ("heads", ())


@dataclass(frozen=True, slots=True, kw_only=True)
class Numbers:
    """The head counts (`present`, `quorum`, `quorate`) and vote counts (`needed`, `base`) after a possible ruling."""

    present: int
    quorum: int | None
    quorate: bool | None
    needed: int | None
    base: int | None
    reachable: bool = True
    """Whether the quorum can be reached if everyone who may still respond does so."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Ruling:
    """The numbers for each way in which a pending ruling on a seat can go."""

    seat: str
    if_recused: Numbers
    if_taking_part: Numbers


@dataclass(frozen=True, slots=True, kw_only=True)
class Outlook:
    """The progress of a decision, in a form that reveals no one's vote.

    `present`, `quorum` and `missing_heads` are head counts, and `answered` and `owed` list seats. `missing` details
    what the quorum lacks. `quorate` is None if it depends on whether a secret vote is an abstention.
    `needed` and `base` are set only if they do not depend on how anyone voted. `can_come` is the number of votes still
    to be cast.

    `can_change` says whether the result can still change, as far as can be told without revealing a vote, and is None
    if that is unknown. `nothing_more_needed` means that it would carry if closed now, however the hidden votes were
    cast. `result` and `waiting_for` are set only after the close.
    """

    present: int
    quorum: int | None
    quorate: bool | None
    missing_heads: int
    missing_offices: tuple[str, ...]
    answered: tuple[str, ...]
    owed: tuple[str, ...]
    needed: int | None
    base: int | None
    findings: tuple[Finding, ...]
    phase: Phase = "open"
    missing: tuple[Missing, ...] = ()
    can_come: int = 0
    can_change: bool | None = None
    nothing_more_needed: bool = False
    rulings: tuple[Ruling, ...] = ()
    result: Result | None = None
    waiting_for: frozenset[Waiting] = frozenset()
    has_too_few_votes: bool = False
    """Votes are still to come, and it could not carry even if all those cast so far were in favour."""


def outlook(
    terms: Terms, record: Record, at: datetime | None = None, *, pending: Collection[str] = (), certainty: bool = True
) -> Outlook:
    """Return a decision's progress at the aware time `at`, ignoring ballots cast later.

    `pending` lists the seats with a declared interest that has no ruling yet. Without `certainty`, an open vote's
    `can_change` and `nothing_more_needed` are not worked out, which saves most of the time.
    """
    terms, record = apply_cost(in_edition(terms, record.edition), record)
    terms = as_for(terms, record.decision_class, record.opened_as)
    until = at if record.closes_at is None or (at is not None and at < record.closes_at) else record.closes_at
    phase, roll = _get_phase(record, at), build_roll(terms, record, until)
    rules, sets = _resolve_rules(terms, record, roll, phase)
    needs, quorum = get_quorum_rules(terms, terms.decision_class(record.decision_class), record), rules.quorum
    numbers = _compute_numbers(terms, record, until, phase)
    answered = tuple(sorted(ballot.seat for ballot in record.ballots if ballot.seat in roll.present))
    unmet_offices = [finding for finding in quorum.findings if finding.code == "quorum-office" and finding.met is False]
    outcome = decide(terms, record, at) if phase == "closed" else None
    taking_part = next(enumerate_rulings(terms, open_now := _cut_off_at(record, until)))
    can_change = _can_change(terms, taking_part, sets) if certainty and outcome is None else None
    return Outlook(
        present=quorum.present,
        quorum=quorum.needed,
        quorate=quorum.met,
        missing_heads=max(0, (quorum.needed or 0) - quorum.present),
        missing_offices=tuple(str(finding.facts["office"]) for finding in unmet_offices),
        answered=answered,
        owed=tuple(
            member.id for member in terms.seats if _owes_vote(terms, member.id, roll, {*answered, *roll.proxied})
        ),
        needed=numbers.needed,
        base=numbers.base,
        findings=(*explain_recusals(terms, roll), *quorum.findings),
        phase=phase,
        missing=() if quorum.met else missing(needs, sets, _find_able_seats(terms, record, roll)),
        can_come=0 if outcome is not None else _weigh_outstanding(terms, taking_part),
        has_too_few_votes=phase == "open" and _lacks_votes(terms, taking_part, {*answered, *roll.proxied}, numbers),
        can_change=False if outcome is not None else can_change,
        nothing_more_needed=certainty and phase == "open" and _is_sure_to_carry(terms, open_now, until),
        rulings=tuple(
            _forecast_ruling(terms, record, seat_id, until, phase) for seat_id in pending if seat_id in roll.in_post
        ),
        result=None if outcome is None else outcome.result,
        waiting_for=frozenset() if outcome is None else outcome.waiting_for,
    )


def _get_phase(record: Record, at: datetime | None) -> Phase:
    if at is not None and record.opened_at is not None and at < record.opened_at:
        return "before"
    closed = at is not None and record.closes_at is not None and at >= record.closes_at
    return "closed" if closed else "open"


def _cut_off_at(record: Record, until: datetime | None) -> Record:
    """Return the record without its deadline, and without ballots cast at or after `until`."""
    ballots = tuple(
        ballot for ballot in record.ballots if until is None or ballot.cast_at is None or ballot.cast_at < until
    )
    return replace(record, ballots=ballots, closes_at=None)


def _find_able_seats(terms: Terms, record: Record, roll: Roll) -> frozenset[str]:
    able = roll.in_post if terms.conflicts.counts_as_present else roll.in_post - roll.recused
    return able if record.channel is Channel.MEETING else able & terms.voters


def _owes_vote(terms: Terms, seat: str, roll: Roll, voted: set[str]) -> bool:
    return seat in roll.in_post and seat not in roll.recused and seat in terms.voters and seat not in voted


def _resolve_rules(terms: Terms, record: Record, roll: Roll, phase: Phase) -> tuple[InForce, Sets]:
    kind, sets = terms.decision_class(record.decision_class), build_sets(terms, roll)
    if phase == "closed":
        return resolve_rules(terms, kind, record, sets), sets
    return resolve_rules_so_far(terms, kind, record, sets)


def _compute_numbers(terms: Terms, record: Record, until: datetime | None, phase: Phase) -> Numbers:
    kind = terms.decision_class(record.decision_class)
    roll = build_roll(terms, record, until)
    rules, sets = _resolve_rules(terms, record, roll, phase)
    quorum, rule = rules.quorum, rules.vote
    fixed = all(count.base is None or FIXED.issuperset(count.base.split(SUM)) for count in counts(rule.condition))
    silence = assent(kind, record.channel, record.edition) is not None
    majority = evaluate_majority(terms, rule, sets, silence=silence, edition=record.edition)
    return Numbers(
        present=quorum.present,
        quorum=quorum.needed,
        quorate=quorum.met,
        needed=majority.needed if fixed else None,
        base=majority.base if fixed else None,
        reachable=quorum.met is not False
        or not out_of_reach(
            missing(get_quorum_rules(terms, kind, record), sets, _find_able_seats(terms, record, roll))
        ),
    )


def _forecast_ruling(terms: Terms, record: Record, seat: str, until: datetime | None, phase: Phase) -> Ruling:
    out, in_ = record.recused | {seat}, record.recused - {seat}
    return Ruling(
        seat=seat,
        if_recused=_compute_numbers(terms, replace(record, recused=out), until, phase),
        if_taking_part=_compute_numbers(terms, replace(record, recused=in_), until, phase),
    )


def _weigh_outstanding(terms: Terms, record: Record) -> int:
    """Return the total weight of the votes still to be cast."""
    owing = still_to_come(terms, record)
    if terms.ballots.unit == "seat":
        return terms.weight_of(frozenset(owing))
    answered = {ballot.seat for ballot in record.ballots}
    led = {name for name, lead in terms.leads.items() if lead in answered}
    names = {terms.seat_by_id[seat].organisation for seat in owing} - led
    return terms.weight_of(frozenset(name for name in names if name is not None))


def _lacks_votes(terms: Terms, record: Record, answered: Collection[str], numbers: Numbers) -> bool:
    """Return whether fewer have voted than must be in favour, while others still can. Silence may count instead."""
    is_silence_assent = assent(terms.decision_class(record.decision_class), record.channel, record.edition) is not None
    is_short = _weigh_cast(terms, answered) < (numbers.needed or 0)
    return is_short and not is_silence_assent and _weigh_outstanding(terms, record) > 0


def _weigh_cast(terms: Terms, answered: Collection[str]) -> int:
    """Return the total weight of the votes that these seats have cast."""
    seats = terms.voters.intersection(answered)
    if terms.ballots.unit == "seat":
        return terms.weight_of(seats)
    names = {terms.seat_by_id[seat].organisation for seat in seats}
    return terms.weight_of(frozenset(name for name in names if name is not None))


def _list_hidden_choices(terms: Terms, record: Record) -> Ways:
    """Return the choices that each seat with a ballot may have made, for a reader who cannot see votes."""
    answered = {ballot.seat for ballot in record.ballots} & terms.voters
    return dict.fromkeys(sorted(answered), open_choices(answered=True))


def _can_change(terms: Terms, record: Record, sets: Sets) -> bool | None:
    """Return whether votes still to be cast or changed can alter the result. Pending rulings are ignored."""
    owing = list_awaited(terms, record)
    settled = not terms.ballots.may_change
    firm = not record.proxies and (record.channel is not Channel.MEETING or not sets["absent"])
    if settled and firm and not owing:
        return False
    seen = settled and terms.ballots.shown == "as-cast"
    ways = {} if seen else dict(_list_hidden_choices(terms, record))
    ways |= dict.fromkeys(owing, open_choices(answered=False))
    tried = same_result(terms, record, ways, lodged=True)
    return tried.differs if tried.differs or firm else None


def _is_sure_to_carry(terms: Terms, record: Record, until: datetime | None) -> bool:
    """Return whether a decision would carry if closed now, whatever the hidden votes and missing rulings are."""
    return count_missing_answers(record) <= MAX_MISSING_ANSWERS and all(
        _is_carried_now(terms, replace(scenario, closes_at=until)) for scenario in enumerate_rulings(terms, record)
    )


def _is_carried_now(terms: Terms, now: Record) -> bool:
    if terms.ballots.shown == "as-cast":
        return judge_votes(terms, now).result is Result.CARRIED
    return same_result(terms, now, _list_hidden_choices(terms, now), lodged=True).result is Result.CARRIED
