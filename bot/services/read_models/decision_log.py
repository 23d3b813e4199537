"""Search the decision log. The database narrows a search, and each match is then checked as the reader sees it."""

from __future__ import annotations

from dataclasses import dataclass
from itertools import dropwhile, islice
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.common.batch_reads import read_bodies
from bot.services.common.looking import can_see_in_body
from bot.services.common.visibility import Shown
from bot.services.people.confidence import decision_told
from bot.services.people.in_body import bodies_of, body_asked
from bot.services.read_models.register_lines import build_lines
from bot.services.read_models.search_terms import Term, fold, parse_search, read_imported_result
from bot.services.record.decision_status import IN_FORCE, SUPERSEDED, State
from storage.facts import Act
from storage.facts.decision_search import LogOutcome

if TYPE_CHECKING:
    from collections.abc import Collection, Container, Iterable, Iterator, Mapping, Sequence
    from datetime import date

    from bot.services.read_models.decision import RegisterLine
    from storage.facts import Body
    from storage.facts.earlier import EarlierDecision
    from storage.queries.decision_search import Candidate
    from storage.transaction import Transaction

PAGE = 10
MAX_BATCH = 200
_UNSETTLED = (
    State.TIED,
    State.MEMBER,
    State.RULING,
    State.SIGNATURE,
    State.CONFIRMATION,
    State.DECLINED,
    State.DISPUTED,
)
_OUTCOMES: Mapping[State, tuple[LogOutcome, ...]] = {
    State.OPEN: (LogOutcome.OPEN,),
    State.WITHDRAWN: (LogOutcome.WITHDRAWN,),
    State.NOT_RATIFIED: (LogOutcome.NOT_RATIFIED,),
    **dict.fromkeys(IN_FORCE, (LogOutcome.CARRIED,)),
    **dict.fromkeys(_UNSETTLED, (LogOutcome.NOT_FINAL,)),
    **dict.fromkeys(SUPERSEDED, (LogOutcome.REPLACED,)),
}
"""A decision in any other state is found as not carried."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Search:
    """What to look for in `body`, or else in all the reader's bodies. `after` is the ID of the last decision shown."""

    body: str = ""
    words: str = ""
    outcome: LogOutcome | None = None
    year: int | None = None
    after: str = ""

    @property
    def is_filtered(self) -> bool:
        return bool(self.words.strip() or self.outcome or self.year)


@dataclass(frozen=True, slots=True, kw_only=True)
class LogQuery:
    """`channel` is where the request was made. If the search names no body, it is limited to that channel's."""

    act: Act
    search: Search = Search()
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionLog:
    """One page of a search, newest first. Imported decisions come after all others."""

    search: Search
    body: Body | None = None
    """The only body that was searched, if there was just one."""
    lines: tuple[RegisterLine, ...] = ()
    earlier: tuple[EarlierDecision, ...] = ()
    has_more: bool = False
    years: tuple[int, ...] = ()
    """Every year since the bodies' first business, latest first. They do not depend on the search."""


def search_log(tx: Transaction, query: LogQuery) -> DecisionLog:
    """Return a page of the decisions that match, of those that the reader may see."""
    search, bodies = query.search, choose_bodies(tx, query.search.body, query.channel)
    imported = list_imported(tx, bodies)
    is_past_lines = any(row.id == search.after for row in imported)
    lines = () if is_past_lines else find_lines(tx, bodies, search, PAGE + 1)
    earlier = _skip_to(imported, search.after) if is_past_lines else imported
    earlier = list(islice(find_imported(earlier, search), PAGE + 1 - len(lines)))
    first = tx.first_business_at([body.id for body in bodies])
    zone = ZoneInfo(tx.terms(bodies[0].terms).time_zone) if bodies else None
    years = [moment.astimezone(zone).year for moment in (first, tx.now()) if moment]
    years += [row.decided_on.year for row in imported]
    return DecisionLog(
        search=search,
        body=bodies[0] if len(bodies) == 1 else None,
        lines=lines[:PAGE],
        earlier=tuple(earlier[: max(PAGE - len(lines), 0)]),
        has_more=len(lines) + len(earlier) > PAGE,
        years=tuple(range(tx.now().astimezone(zone).year, min(years) - 1, -1)),
    )


def choose_bodies(tx: Transaction, body: str, channel: str) -> tuple[Body, ...]:
    """Return the body that was named or that uses the channel, if the reader may see it, or else all the reader's."""
    tx.together("bodies", [known.id for known in tx.bodies()])
    named, person = body_asked(tx, body, channel), tx.act.person
    if named is None:
        bodies = () if body else bodies_of(tx, person)
    else:
        bodies = (named,) if can_see_in_body(tx, Shown.DECISION, named.id, person, channel) else ()
    read_bodies(tx, bodies)
    return bodies


def list_imported(tx: Transaction, bodies: Iterable[Body]) -> list[EarlierDecision]:
    """List imported decisions, newest first. They are not marked confidential or public, so outsiders get none."""
    own = (body for body in bodies if can_see_in_body(tx, Shown.DECISION, body.id, tx.act.person))
    rows = (row for body in own for row in tx.earlier_decisions(body.id))
    return sorted(rows, key=lambda row: row.decided_on, reverse=True)


def find_imported(rows: Iterable[EarlierDecision], search: Search) -> Iterator[EarlierDecision]:
    terms = parse_search(search.words)
    for row in rows:
        text, outcomes = f"{row.ref} {row.title} {row.result}", read_imported_result(row.result)
        if _matches(search, terms, text, row.amount_pence, day=row.decided_on, outcomes=outcomes):
            yield row


def find_lines(tx: Transaction, bodies: Collection[Body], search: Search, limit: int) -> tuple[RegisterLine, ...]:
    """Return the newest matches. Someone who may not read a decision finds it only by reference, date or outcome."""
    terms, size = parse_search(search.words), limit
    lines: list[RegisterLine] = []
    candidates = _list_candidates(tx, bodies, search, terms)
    while len(lines) < limit and (batch := list(islice(candidates, size))):
        tx.together("decisions", [candidate.id for candidate, _ in batch])
        decisions = [decision for candidate, _ in batch if (decision := tx.decision(candidate.id))]
        for (candidate, day), decision, line in zip(batch, decisions, build_lines(tx, bodies, decisions), strict=True):
            text = f"{line.ref} {candidate.text}" if decision_told(tx, decision) is decision else line.ref
            if _matches(search, terms, text, line.amount_pence, day=day, outcomes=list_outcomes(line)):
                lines.append(line)
        size = max(min(size * 2, MAX_BATCH), limit)
    return tuple(lines[:limit])


def _list_candidates(
    tx: Transaction, bodies: Collection[Body], search: Search, terms: Sequence[Term]
) -> Iterator[tuple[Candidate, date | None]]:
    """Yield each decision that could match, with its local date if that matters, even if it is confidential."""
    zones = {body.id: ZoneInfo(tx.terms(body.terms).time_zone) for body in bodies}
    is_dated = bool(search.year) or any(term.month or term.year for term in terms)
    checks = [(term, tx.decisions_that_may_be(zones, term.outcome) if term.outcome else frozenset()) for term in terms]
    longest = max(terms, key=lambda term: len(term.spellings[0]), default=None)
    rows = tx.scan_decisions(zones, search.outcome, search.year, longest, is_dated=is_dated)
    if search.after:
        rows = islice(dropwhile(lambda row: row.id != search.after, rows), 1, None)
    for row in rows:
        text = fold(f"{row.ref} {row.text}")
        day = row.dated_at.astimezone(zones[row.body]).date() if row.dated_at else None
        for term, possible in checks:
            amount = term.amount_pence if row.has_stated_cost else row.amount_pence
            if row.id not in possible and not term.matches(text, amount, day, ()):
                break
        else:
            yield row, day


def _skip_to(rows: Iterable[EarlierDecision], after: str) -> list[EarlierDecision]:
    return list(dropwhile(lambda row: row.id != after, rows))[1:]


def _matches(
    search: Search,
    terms: Iterable[Term],
    text: str,
    amount_pence: int | None,
    *,
    day: date | None,
    outcomes: Container[LogOutcome],
) -> bool:
    if (search.outcome and search.outcome not in outcomes) or (search.year and (not day or day.year != search.year)):
        return False
    folded = fold(text)
    return all(term.matches(folded, amount_pence, day, outcomes) for term in terms)


def list_outcomes(line: RegisterLine) -> set[LogOutcome]:
    """Return the outcomes under which a line is found."""
    status = line.status
    outcomes = set(_OUTCOMES.get(status.state, (LogOutcome.NOT_CARRIED,)))
    if status.steps:
        outcomes.add(LogOutcome.NOT_FINAL)
    if line.corrected_as:
        outcomes.add(LogOutcome.REPLACED)
    return outcomes
