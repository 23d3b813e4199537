"""Try a committee's rules with every role filled, to find those that can't be met and to give worked examples."""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.rules.calendar.notice import check_notice
from bot.rules.decision.franchise import build_roll
from bot.rules.engine.decide import judge_votes
from bot.rules.facts.conditions import HEADS, IN_PERSON, VOTES, VOTING, AllOf, Condition, Sets, counts, weigh
from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.terms.bands import is_below_bands
from bot.rules.terms.parts import DecisionClass, Terms, as_for

MEETING_DAY = date(2027, 3, 15)
"""A Monday, so that even the shortest notice spans a weekend and shows which days count."""
_MAX_MEMBERS, _MAX_NOTICE, _SOME_COST = 60, 60, 100_000


def list_voting_units(terms: Terms) -> tuple[str, ...]:
    """Return the roles or organisations that can vote, which leaves out a Chair who votes only to break a tie."""
    record = Record(channel=Channel.MEETING, decision_class=next(iter(terms.classes)))
    eligible = build_roll(terms, record).eligible
    return tuple(unit for unit in terms.units if unit in eligible)


def count_full_turnout(terms: Terms) -> Sets:
    """Return the sets that the rules count when every role is filled and everyone takes part."""
    sets: dict[str, frozenset[str]] = dict.fromkeys((*HEADS, *VOTES), frozenset())
    sets |= dict.fromkeys(("seats", "in_post", "present", IN_PERSON), terms.seat_ids)
    voters = frozenset(list_voting_units(terms))
    sets |= dict.fromkeys(("eligible", "votes_cast", VOTING, "responded", "votes_present"), voters)
    return sets | {"entitled": terms.unit_ids}


def list_faults(terms: Terms) -> Iterator[tuple[str, dict[str, str | int]]]:
    """Yield the name of each fault, with the facts for its message."""
    members = len(terms.seats)
    if (
        terms.quorums.rules
        and _count_needed(terms, AllOf(tuple(rule.condition for rule in terms.quorums.rules))) is None
    ):
        yield "quorum-never-met", {"members": members}
    elif _is_inquorate_between_meetings(terms):
        yield "quorum-never-met-between", {}
    if terms.quorum_to_meet and terms.quorum_to_decide:
        meet, decide = (_count_needed(terms, rule.condition) for rule in (terms.quorum_to_meet, terms.quorum_to_decide))
        counts_votes = any(count.what == VOTING for count in counts(terms.quorum_to_decide.condition))
        if meet and decide and meet > decide > 1 and not counts_votes:
            yield "meeting-needs-more", {"meet": meet, "decide": decide}
    needed = {
        name: _count_needed(as_for(terms, name), kind.vote.condition, "for") for name, kind in terms.classes.items()
    }
    ordinary = next((needed[name] for name, kind in terms.classes.items() if not kind.financial), None)
    for name, kind in terms.classes.items():
        if (votes := needed[name]) is None:
            yield "vote-never-met", {"line": str(kind.title), "members": len(list_voting_units(terms))}
        elif kind.financial and kind.voters is None and ordinary and 0 < votes < ordinary:
            yield "spending-needs-fewer", {"spending": votes, "ordinary": ordinary}


def _is_inquorate_between_meetings(terms: Terms) -> bool:
    """Only those with a vote take part between meetings, so a quorum that needs other members can't be met then."""
    kind = next((kind for kind in terms.classes.values() if not kind.financial), None)
    if kind is None or not terms.channels[Channel.REMOTE].allowed or terms.voters == terms.seat_ids:
        return False
    ballots = tuple(Ballot(seat=seat, choice=Choice.FOR) for seat in sorted(terms.voters))
    record = Record(channel=Channel.REMOTE, decision_class=kind.id, ballots=ballots)
    return judge_votes(terms, record).result is Result.INQUORATE


def _count_needed(terms: Terms, condition: Condition, counted: str = "present") -> int | None:
    """Return the fewest who meet a condition, taking them in the order of the terms with the chair first.

    It is None if everyone is not enough, and 0 if a blank is still open.
    """
    voters = list_voting_units(terms)
    people = sorted(terms.seat_ids, key=lambda seat: seat not in terms.may_preside) if counted == "present" else voters

    def is_met(count: int) -> bool | None:
        sets: dict[str, frozenset[str]] = dict.fromkeys((*HEADS, *VOTES), frozenset())
        sets |= dict.fromkeys(("seats", "in_post", "present", IN_PERSON), terms.seat_ids)
        sets |= dict.fromkeys(("eligible", "votes_cast", "responded", "votes_present", "for"), frozenset(voters))
        sets["entitled"] = terms.unit_ids
        chosen = frozenset(people[:count])
        sets |= (
            {"present": chosen, IN_PERSON: chosen, VOTING: frozenset(voters[:count])}
            if counted == "present"
            else {"for": chosen, "against": frozenset(voters) - chosen}
        )
        return weigh(condition, sets, counted).met

    if not (is_ever_met := is_met(len(people))):
        return 0 if is_ever_met is None else None
    return bisect_left(range(len(people) + 1), 1, key=lambda count: int(bool(is_met(count))))


@dataclass(frozen=True, slots=True)
class Attendance:
    present: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Tally:
    """The `rest` abstain at a meeting, and don't reply between meetings."""

    in_favour: int
    against: int
    rest: int
    channel: Channel = Channel.MEETING
    pence: int = 0


@dataclass(frozen=True, slots=True)
class Notice:
    kind: str
    given: date
    held: date


@dataclass(frozen=True, slots=True)
class Example:
    """A situation, and whether the rules allow it."""

    situation: Attendance | Tally | Notice
    outcome: bool


def list_examples(terms: Terms, replaced: Terms | None = None) -> tuple[Example, ...]:
    """Return at most six: the quorum, the majority, a tie, spending, a vote between meetings and notice.

    The quorum and the notice are the least that these rules accept, since a rule that is too lax does most harm. A
    change has only the examples that are new since the `replaced` terms.
    """
    known = () if replaced is None else (*_list_decisions(replaced), *_list_notices(replaced))
    notices = [example for example in _list_notices(terms) if example not in known]
    return (*(example for example in _list_decisions(terms) if example not in known), *notices[:1])


def _list_decisions(terms: Terms) -> Iterator[Example]:
    voters = len(list_voting_units(terms))
    if not 1 < voters <= len(terms.seats) <= _MAX_MEMBERS:
        return
    kinds = list(terms.classes.values())
    ordinary, (half, odd) = next((kind for kind in kinds if not kind.financial), kinds[0]), divmod(voters, 2)
    if terms.channels[Channel.MEETING].allowed:
        yield from _list_quorum(terms, ordinary)
        yield _count(terms, ordinary, Tally(half, half - 1, odd + 1))
        yield _count(terms, ordinary, Tally(half, half, odd))
        if spending := next(filter(is_below_bands, kinds), None):
            # A cost on the threshold tells "over" from "at least".
            larger = (band for band in terms.bands if band.vote.condition != spending.vote.condition)
            cost = next((band.least_pence // 100 * 100 for band in larger), _SOME_COST)
            yield _count(terms, spending, Tally(half + 1, half + odd - 1, 0, pence=cost))
    if terms.channels[Channel.REMOTE].allowed:
        yield _count(terms, ordinary, Tally(half, half - 1, odd + 1, Channel.REMOTE))


def _list_quorum(terms: Terms, kind: DecisionClass) -> Iterator[Example]:
    def can_decide(seats: Sequence[str]) -> bool:
        ballots = tuple(Ballot(seat=seat, choice=Choice.FOR) for seat in seats)
        record = Record(channel=Channel.MEETING, decision_class=kind.id, present=frozenset(seats), ballots=ballots)
        return bool(seats and judge_votes(terms, record).quorate)

    present = [seat.id for seat in terms.seats]
    if can_decide(present):
        for seat in (*(seat for seat in reversed(present) if seat != terms.chair), terms.chair):
            present = fewer if can_decide(fewer := [other for other in present if other != seat]) else present
        yield Example(Attendance(tuple(present)), outcome=True)


def _count(terms: Terms, kind: DecisionClass, tally: Tally) -> Example:
    """Count a tally in which the Chair is in favour if they have an ordinary vote, and uses any casting vote."""
    by_organisation, is_meeting = terms.ballots.unit == "organisation", tally.channel is Channel.MEETING
    voters = (seat for seat in terms.seats if seat.votes)
    unit_of = {seat.id: seat.organisations[0] if by_organisation and seat.organisations else seat.id for seat in voters}
    units = sorted(list_voting_units(terms), key=lambda unit: unit != unit_of.get(terms.chair or ""))
    choices = [Choice.FOR] * tally.in_favour + [Choice.AGAINST] * tally.against
    chosen = dict(zip(units, choices + [Choice.ABSTAIN] * (tally.rest if is_meeting else 0), strict=False))
    record = Record(
        channel=tally.channel,
        decision_class=kind.id,
        present=terms.seat_ids if is_meeting else frozenset(),
        presiding=terms.chair if is_meeting else None,
        ballots=tuple(Ballot(seat=seat, choice=chosen[unit]) for seat, unit in unit_of.items() if unit in chosen),
        cost_pence=tally.pence or None,
        casting=Choice.FOR if tally.in_favour == tally.against else None,
    )
    outcome = judge_votes(terms, record)
    return Example(tally, outcome.result is Result.CARRIED or Waiting.SIGNATURE in outcome.waiting_for)


def _list_notices(terms: Terms) -> list[Example]:
    """Return the last day for each type of meeting that needs notice, with the shortest notice first."""
    zone, notices = ZoneInfo(terms.time_zone), []
    held = datetime.combine(MEETING_DAY, time(14), zone)
    for kind in terms.meetings.kinds:
        days = (datetime.combine(MEETING_DAY - timedelta(days=count), time(10), zone) for count in range(_MAX_NOTICE))
        last = next((given for given in days if check_notice(terms, kind=kind, given=given, held=held).met), held)
        notices += [Notice(kind, last.date(), MEETING_DAY)] if last.date() < MEETING_DAY else []
    return [Example(notice, outcome=True) for notice in sorted(notices, key=lambda row: row.held - row.given)]
