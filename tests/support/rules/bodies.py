"""The three shipped committees' terms, and shorthand for building attendance and votes."""

from functools import cache

from bot.rules.facts.findings import Finding, Outcome
from bot.rules.facts.record import Alternate, Ballot, Capacity, Channel, Choice, Proxy, Record
from bot.rules.terms.parts import Terms
from bot.terms.reading import load_terms

PCPG_FILL = (
    ("quorum", 7),
    ("chair", "director-of-public-health"),
    ("vice_chair", "county-director"),
    ("meeting_day", "Thursday"),
    ("secretariat", "Planning Directorate"),
)
FOR, AGAINST, ABSTAIN = Choice.FOR, Choice.AGAINST, Choice.ABSTAIN


@cache
def cluster() -> Terms:
    return load_terms("cluster")


@cache
def pcpg() -> Terms:
    return load_terms("pcpg", dict(PCPG_FILL))


@cache
def pmg() -> Terms:
    return load_terms("pmg")


def votes(**choices: Choice) -> tuple[Ballot, ...]:
    """Return a ballot for each keyword argument. Write the hyphens in a seat's ID as underscores."""
    return tuple(Ballot(seat=seat.replace("_", "-"), choice=choice) for seat, choice in choices.items())


def first(terms: Terms, count: int, choice: Choice = FOR, skip: tuple[str, ...] = ()) -> tuple[Ballot, ...]:
    """Return the same vote for each of the first `count` seats that are not in `skip`."""
    seats = [seat.id for seat in terms.seats if seat.id not in skip]
    return tuple(Ballot(seat=seat, choice=choice) for seat in seats[:count])


def record(decision_class: str = "ordinary", **facts: object) -> Record:
    return Record(decision_class=decision_class, **facts)  # type: ignore[arg-type]


def through_alternate(seat: str, choice: Choice = FOR) -> Ballot:
    return Ballot(seat=seat, choice=choice, capacity=Capacity.ALTERNATE)


def proxy(grantor: str, holder: str = "lead", instruction: Choice | None = FOR) -> Proxy:
    return Proxy(grantor=grantor, holder=holder, instruction=instruction)


def alternate(seat: str, *, notified: bool = True, cleared: bool = False) -> Alternate:
    return Alternate(seat=seat, notified=notified, cleared=cleared)


def finding(outcome: Outcome, code: str) -> Finding:
    return next(candidate for candidate in outcome.findings if candidate.code == code)


REMOTE, URGENT, MEETING = Channel.REMOTE, Channel.URGENT, Channel.MEETING
