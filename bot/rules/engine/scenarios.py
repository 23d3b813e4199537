"""Choose the scenarios to try when answers are missing, or when a vote was recorded as three numbers.

Every combination of up to six missing answers is tried. With more, the engine only checks whether all give the same
result, grouping roles that no rule distinguishes. For a count without names, it tries each assignment that a rule can
tell apart, and keeps only what is true of all.
"""

from collections import Counter
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import islice, product

from bot.rules.conduct.actors import get_own_seat
from bot.rules.decision.franchise import build_roll
from bot.rules.decision.naming import hide_blockers
from bot.rules.decision.outcome import decide_certain
from bot.rules.decision.participation import assign_votes, list_entitled
from bot.rules.decision.quorum import list_comparisons
from bot.rules.decision.quorum_questions import bound_votes
from bot.rules.decision.rights import find_proxy_voters
from bot.rules.facts.conditions import SUM, VOTES, VOTING, Count, Measure
from bot.rules.facts.findings import Fact, Finding, Outcome, Result, Waiting
from bot.rules.facts.record import Alternate, Ballot, Channel, Choice, Record, UnnamedCount
from bot.rules.terms.parts import Terms, as_for

MAX_ASSIGNMENTS = 500
"""The most assignments that are tried, counting only those that a rule can tell apart. With more, names are needed."""

_ANSWERS = (Choice.FOR, Choice.AGAINST, Choice.ABSTAIN, None)
_NAMES_VOTERS = frozenset({"not-counted", "proxies-counted", "proxies-replaced"})
"""The findings whose seats depend on who voted."""


# Find seats that no rule distinguishes, so that fewer scenarios need to be tried.
# Among interchangeable seats, it matters how many answers go each way, but not which seats they belong to.


def enumerate_distinct_subsets[T](items: Sequence[T], mark: Callable[[T], Hashable]) -> Iterator[tuple[T, ...]]:
    """Yield the subsets of `items`, treating items with the same `mark` as interchangeable.

    The empty subset comes first and the full one second.
    """
    groups: dict[Hashable, list[T]] = {}
    for item in items:
        groups.setdefault(mark(item), []).append(item)
    yield ()
    if items:
        yield tuple(items)
    for numbers in product(*(range(len(group) + 1) for group in groups.values())):
        if 0 < sum(numbers) < len(items):
            chosen = zip(groups.values(), numbers, strict=True)
            yield tuple(item for group, number in chosen for item in group[:number])


def _list_restricted_groups(terms: Terms, record: Record) -> Iterator[frozenset[str]]:
    """Yield the groups that have an exclusive vote on the decision, and the group in which a casting vote counts."""
    classes = [terms.decision_class(name) for name in (record.decision_class, record.opened_as) if name]
    yield from (decision_class.voters for decision_class in classes if decision_class.voters is not None)
    yield terms.casting_among or frozenset()
    yield from map(frozenset, record.officer_seats)  # Rules about an office count these seats too.


def make_seat_key(terms: Terms, record: Record) -> Callable[[str], Hashable]:
    """Return a function that gives each seat a key. Swapping two seats with the same key never changes a result.

    The key must therefore cover everything that the terms and the record say about the seat.
    """
    comparisons = () if record.channel is Channel.URGENT else tuple(list_comparisons(terms, record))
    seats_per_organisation = Counter(name for seat in terms.seats for name in seat.organisations)
    unique_seats = {record.presiding or terms.chair, record.quorum_stand_in, get_own_seat(record.decided_by)}
    unique_seats |= {seat for proxy in record.proxies for seat in (proxy.grantor, proxy.holder)}
    unique_seats |= {seat for pair in record.unruled_seconds for seat in pair}
    if terms.alternates is not None and terms.alternates.at_most is not None:
        unique_seats |= {alternate.seat for alternate in record.alternates}
    # Every set of seats whose membership can affect the result.
    seat_sets = [
        *_list_restricted_groups(terms, record),
        record.unreasoned,
        record.vacant,
        record.doubled,
        record.seconds,
        record.present,
        record.vouched,
        record.recused,
        record.unsure,
        record.unruled,
        record.lacks_authority,
        record.objections or frozenset(),
    ]

    def is_late(ballot: Ballot) -> bool:
        return record.closes_at is not None and ballot.cast_at is not None and ballot.cast_at >= record.closes_at

    def seat_key(seat: str) -> Hashable:
        if seat in unique_seats or seat not in terms.seat_by_id:
            return seat
        acting = tuple(_alternate_key(alternate) for alternate in record.alternates if alternate.seat == seat)
        voted = tuple(
            (ballot.choice, ballot.capacity, ballot.unruled, is_late(ballot))
            for ballot in record.ballots
            if ballot.seat == seat
        )
        organisation = _organisation_key(terms, record, seat, comparisons, seats_per_organisation)
        votes = (terms.seat_by_id[seat].votes, terms.weights.get(seat), organisation)
        return (
            votes,
            acting,
            voted,
            *(seat in seats for seats in seat_sets),
            *(_comparison_key(comparison, seat) for comparison in comparisons),
        )

    return seat_key


def list_vote_comparisons(terms: Terms, record: Record) -> tuple[Count, ...]:
    """Return the comparisons that can depend on how anyone voted, as opposed to who was present."""
    return tuple(
        count
        for count in list_comparisons(terms, record)
        if not {*count.what.split(SUM), *(count.base or "").split(SUM)}.isdisjoint((*VOTES, VOTING))
    )


def make_rule_key(terms: Terms, record: Record) -> Callable[[str], Hashable]:
    """Return a function that gives the same key to seats whose votes the terms count in the same way."""
    comparisons, groups = list_vote_comparisons(terms, record), tuple(_list_restricted_groups(terms, record))
    seat_counts = Counter(name for seat in terms.seats for name in seat.organisations)
    by_organisation = terms.ballots.unit == "organisation"

    def rule_key(seat: str) -> Hashable:
        return (
            by_organisation and _organisation_key(terms, record, seat, comparisons, seat_counts),
            seat in terms.leads.values() and by_organisation,
            terms.weights.get(seat),
            *(seat in seats for seats in groups),
            *(_comparison_key(comparison, seat) for comparison in comparisons),
        )

    return rule_key


def make_voter_key(terms: Terms, record: Record, entitled: Collection[str]) -> Callable[[str], Hashable]:
    """Return a key for each seat in a count without names. Swapping the votes of two with one key changes no result.

    This is coarser than `make_seat_key`, because someone who is certainly present is so however they vote.
    """
    rule_key, seat_key = make_rule_key(terms, record), make_seat_key(terms, record)
    in_doubt = record.unruled.union(
        record.unsure, (alternate.seat for alternate in record.alternates if alternate.unruled or alternate.unconfirmed)
    )
    free = find_proxy_voters(record).intersection(entitled) if _are_proxies_only_votes(terms, record) else frozenset()
    special = in_doubt.union(proxy.grantor for proxy in record.proxies if proxy.unruled or proxy.grantor not in free)
    outside = _find_outside_quorum(terms, record)
    return lambda seat: (
        ("special", seat_key(seat)) if seat in special else (seat in free, seat in outside, rule_key(seat))
    )


def _find_outside_quorum(terms: Terms, record: Record) -> frozenset[str]:
    """Return the seats whose deputy has a vote that a quorum of votes leaves out."""
    counts_votes = any(count.what == VOTING for count in list_comparisons(terms, record))
    if not counts_votes or terms.alternates is None or terms.alternates.counts_as_present:
        return frozenset()
    return frozenset(alternate.seat for alternate in record.alternates)


def _are_proxies_only_votes(terms: Terms, record: Record) -> bool:
    """Return whether casting a free proxy can neither add to the attendance nor take another proxy over a limit."""
    rule, held = terms.proxies, Counter(proxy.holder for proxy in record.proxies)
    if rule is None or rule.counts_as_present:
        return False
    return max(held.values(), default=0) <= rule.per_holder and (rule.at_most is None or held.total() <= rule.at_most)


def _alternate_key(alternate: Alternate) -> Hashable:
    return (
        alternate.notified,
        alternate.cleared,
        alternate.unruled,
        alternate.recused,
        alternate.unconfirmed,
        alternate.attends,
    )


def _organisation_key(
    terms: Terms, record: Record, seat: str, comparisons: Iterable[Count], seat_counts: Counter[str]
) -> Hashable:
    """Return the seat's organisations or, if it is an organisation's only seat, just how the rules treat it."""
    organisations = terms.seat_by_id[seat].organisations
    if len(organisations) != 1 or seat_counts[organisations[0]] > 1 or organisations[0] in record.positions:
        return tuple(organisations)
    return (
        terms.leads.get(organisations[0]) == seat,
        terms.weights.get(organisations[0]),
        *(_comparison_key(comparison, organisations[0]) for comparison in comparisons),
    )


def _comparison_key(comparison: Count, name: str) -> Hashable:
    """Return how a comparison treats a seat or organisation: whether it is counted, its weight and its groups."""
    measured = tuple(
        _measure_key(measure, name) for measure in (comparison.measure, comparison.base_measure) if measure is not None
    )
    groups = tuple(key if len(seats) > 1 else "" for key, seats in (comparison.groups or {}).items() if name in seats)
    return (
        comparison.among is None or name in comparison.among,
        comparison.base_among is None or name in comparison.base_among,
        measured,
        groups,
    )


def _measure_key(measure: Measure, name: str) -> Hashable:
    """Return a seat's weight, or its organisation if other seats are counted there too."""
    if measure.weights is not None:
        return measure.weights.get(name)
    organisation = measure.organisations.get(name)
    return organisation if sum(other == organisation for other in measure.organisations.values()) > 1 else None


def make_cached_decider(terms: Terms) -> Callable[[Record], Outcome]:
    """Return a version of `decide_certain` that caches its first two records, which are normally the two extremes."""
    cache: list[tuple[Record, Outcome]] = []

    def decide_cached(record: Record) -> Outcome:
        cached = next((outcome for cached_record, outcome in cache if cached_record == record), None)
        outcome = cached or decide_certain(terms, record)
        if cached is None and not cache[1:]:
            cache.append((record, outcome))
        return outcome

    return decide_cached


def decide_count(terms: Terms, record: Record, count: UnnamedCount, decider: Callable[[Record], Outcome]) -> Outcome:
    """Return the outcome that every assignment of the count shares. If there is none, nothing is decided.

    `decider` decides a record in which every vote has a name. The outcome never says how a seat in the count voted.
    """
    entitled = list_entitled(terms, record)
    set_aside = sorted(count.set_aside.intersection(terms.voters).difference(entitled))
    silent = len(entitled) + len(set_aside) - count.total
    if silent < 0:
        return _leave_undecided("count-too-large", votes=count.total, entitled=len(entitled))
    groups: dict[Hashable, list[str]] = {}
    voter_key = make_voter_key(terms, record, entitled)
    for seat in entitled:
        groups.setdefault(voter_key(seat), []).append(seat)
    ways = _enumerate_assignments([*groups.values(), set_aside], (*count.figures, silent))
    assignments = list(islice(ways, MAX_ASSIGNMENTS + 1))
    if len(assignments) > MAX_ASSIGNMENTS:
        return _leave_undecided("names-needed", why=_explain_difference(terms, record, entitled, (), set_aside))
    outcomes: list[Outcome] = []
    for votes in assignments:
        outcome = decider(assign_votes(record, {seat: votes[seat] for seat in entitled if seat in votes}))
        if outcomes and (outcome.result, outcome.waiting_for) != (outcomes[0].result, outcomes[0].waiting_for):
            waits = outcome.waiting_for | outcomes[0].waiting_for
            return _leave_undecided("names-needed", why=_explain_difference(terms, record, entitled, waits, set_aside))
        outcomes.append(outcome)
    merged = _merge_outcomes(outcomes, entitled, has_everyone_voted=not silent)
    if len({(outcome.votes_for, outcome.votes_against, outcome.abstentions) for outcome in outcomes}) > 1:
        merged = _count_heads(terms, record, count, merged)
    facts: dict[str, Fact] = dict(zip(("for", "against", "abstain"), count.figures, strict=True))
    return replace(merged, findings=(Finding(code="unnamed-count", facts=facts), *merged.findings))


def _leave_undecided(code: str, **facts: Fact) -> Outcome:
    return Outcome(result=Result.UNDETERMINED, findings=(Finding(code=code, met=False, facts=facts),))


def _enumerate_assignments(groups: Sequence[Sequence[str]], left: tuple[int, ...]) -> Iterator[dict[str, Choice]]:
    """Yield one assignment for each way of sharing the answers among the groups. `left` has one for every seat."""
    if not groups:
        yield {}
        return
    seats, *others = groups
    shares = product(*(range(min(number, len(seats)) + 1) for number in left[:-1])) if others else [left[:-1]]
    for voting in shares:
        share = (*voting, len(seats) - sum(voting))
        if 0 <= share[-1] <= left[-1]:
            answers = (answer for answer, number in zip(_ANSWERS, share, strict=True) for _ in range(number))
            votes = {seat: answer for seat, answer in zip(seats, answers, strict=True) if answer is not None}
            rest = tuple(number - used for number, used in zip(left, share, strict=True))
            yield from (votes | more for more in _enumerate_assignments(others, rest))


def _merge_outcomes(outcomes: Sequence[Outcome], entitled: Collection[str], *, has_everyone_voted: bool) -> Outcome:
    """Keep what is true of every assignment. Attendance can depend on a free proxy, so the lowest is given."""
    lowest = min(outcomes, key=lambda outcome: outcome.present or 0)
    shown = [_hide_voters(outcome, entitled, has_everyone_voted=has_everyone_voted) for outcome in outcomes]
    shown = bound_votes(shown)
    has_one_threshold = len({(outcome.needed, outcome.base) for outcome in outcomes}) == 1
    return replace(
        lowest,
        needed=lowest.needed if has_one_threshold else None,
        base=lowest.base if has_one_threshold else None,
        refused={
            seat: why
            for seat, why in lowest.refused.items()
            if seat not in entitled and all(outcome.refused.get(seat) == why for outcome in outcomes)
        },
        findings=tuple(finding for finding in shown[0] if all(finding in findings for findings in shown)),
    )


def _hide_voters(outcome: Outcome, entitled: Collection[str], *, has_everyone_voted: bool) -> list[Finding]:
    """Return the findings without the names that come from one assignment, which stands for many."""
    findings = []
    for finding in outcome.findings:
        seats = finding.facts.get("seats")
        is_certain = has_everyone_voted and finding.code != "not-counted"
        if finding.code in _NAMES_VOTERS and isinstance(seats, tuple) and not is_certain:
            others = tuple(seat for seat in seats if seat not in entitled)
            facts = {**finding.facts, "seats": others} | ({"count": len(others)} if "count" in finding.facts else {})
            findings += [replace(finding, facts=facts)] if others else []
        elif not finding.facts.get("lacking"):
            findings.append(hide_blockers(finding))
    return findings


def _count_heads(terms: Terms, record: Record, count: UnnamedCount, outcome: Outcome) -> Outcome:
    """Give the figures as they were recorded, with any named votes, because the rules' own depend on who voted."""
    roll = build_roll(as_for(terms, record.decision_class, record.opened_as), record, record.closes_at)
    named = Counter(roll.votes.values())
    return replace(
        outcome,
        votes_for=count.votes_for + named[Choice.FOR],
        votes_against=count.votes_against + named[Choice.AGAINST],
        abstentions=count.abstentions + named[Choice.ABSTAIN],
        needed=None,
        base=None,
    )


def _explain_difference(
    terms: Terms, record: Record, entitled: Collection[str], waits: Collection[Waiting], set_aside: Collection[str]
) -> str:
    """Return what makes one person's vote differ from another's."""
    comparisons, rule_key = list_vote_comparisons(terms, record), make_rule_key(terms, record)
    are_alike = len({rule_key(seat) for seat in entitled}) <= 1
    by_organisation = any(count.groups or (count.measure and not count.weighs) for count in comparisons)
    reasons = {
        "ruling": Waiting.RULING in waits,
        "member": Waiting.MEMBER in waits,
        "set-aside": are_alike and bool(set_aside),
        "proxies": are_alike and bool(record.proxies),
        "weights": bool(terms.weights) or any(count.weighs for count in comparisons),
        "organisations": terms.ballots.unit == "organisation" or by_organisation,
    }
    return next((why for why, applies in reasons.items() if applies), "groups")
