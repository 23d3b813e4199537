"""Search the decision log. The database narrows a search, and each match is then checked as the reader sees it."""

from __future__ import annotations

from bisect import insort
from dataclasses import dataclass, field
from functools import cache, partial
from itertools import dropwhile, islice, takewhile
from operator import itemgetter
from typing import TYPE_CHECKING, TypeVar
from zoneinfo import ZoneInfo

from bot.rules.parsing.currencies import STERLING
from bot.rules.parsing.days import DateOrder
from bot.services.common.batch_reads import read_bodies
from bot.services.common.looking import can_see_in_body
from bot.services.common.visibility import Shown
from bot.services.people.confidence import can_read_decision
from bot.services.people.in_body import bodies_of, body_asked
from bot.services.read_models.register_lines import build_lines
from bot.services.read_models.search_terms import Term, find_unread_date, fold, parse_search, read_imported_result
from bot.services.record.decision_status import IN_FORCE, NO_DECISION, PENDING, REJECTED, SUPERSEDED, State
from bot.terms.date_order import find_date_order
from storage.facts import Act
from storage.facts.decision_search import LogOutcome
from storage.queries.decision_search import MAX_TERMS

if TYPE_CHECKING:
    from collections.abc import Collection, Container, Iterable, Iterator, Mapping, Sequence
    from datetime import date

    from bot.services.read_models.decision import RegisterLine
    from storage.facts import Body
    from storage.facts.earlier import EarlierDecision
    from storage.queries.decision_search import Candidate, Rank
    from storage.transaction import Transaction

T = TypeVar("T")
PAGE = 10
MAX_BATCH = 200
_OUTCOMES: Mapping[State, tuple[LogOutcome, ...]] = {
    State.OPEN: (LogOutcome.OPEN,),
    State.WITHDRAWN: (LogOutcome.WITHDRAWN,),
    State.NOT_RATIFIED: (LogOutcome.NOT_RATIFIED,),
    **dict.fromkeys(IN_FORCE, (LogOutcome.CARRIED,)),
    **dict.fromkeys(PENDING, (LogOutcome.NOT_FINAL,)),
    **dict.fromkeys(SUPERSEDED, (LogOutcome.REPLACED,)),
    **dict.fromkeys((REJECTED | NO_DECISION) - {State.NOT_RATIFIED}, (LogOutcome.NOT_CARRIED,)),
}
"""A decision is found only if `_may_have`, in `storage.queries.decision_search`, also lets it through."""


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
    is_partial: bool = False
    """Nothing matches every word, so this is one page of what matches most."""
    unread_date: str = ""
    """Figures that were sought only as text, because their order of day and month is not certain."""
    currencies: Mapping[str, str] = field(default_factory=dict)
    """The currency of each body that was searched."""


def search_log(tx: Transaction, query: LogQuery) -> DecisionLog:
    """Return a page of the decisions that match, of those that the reader may see."""
    search, bodies = query.search, choose_bodies(tx, query.search.body, query.channel)
    imported, order = list_imported(tx, bodies), _find_order(tx, bodies)
    is_past_lines = any(row.id == search.after for row in imported)
    lines = () if is_past_lines else find_lines(tx, bodies, search, PAGE + 1)
    earlier = _skip_to(imported, search.after) if is_past_lines else imported
    earlier = list(islice(find_imported(earlier, search, order, _list_currencies(tx, bodies)), PAGE + 1 - len(lines)))
    is_partial = not (lines or earlier or search.after)
    if is_partial:
        lines, earlier = _find_closest(tx, bodies, imported, search)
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
        currencies=_list_currencies(tx, bodies),
        is_partial=is_partial and bool(lines or earlier),
        unread_date=find_unread_date(search.words, order) if bodies else "",
    )


def _find_order(tx: Transaction, bodies: Iterable[Body]) -> DateOrder:
    return find_date_order(*(tx.terms(body.terms) for body in bodies))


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


def _list_currencies(tx: Transaction, bodies: Iterable[Body]) -> dict[str, str]:
    return {body.id: tx.terms(body.terms).currency for body in bodies}


def find_imported(
    rows: Iterable[EarlierDecision],
    search: Search,
    order: DateOrder = DateOrder.DAY_FIRST,
    currencies: Mapping[str, str] | None = None,
) -> Iterator[EarlierDecision]:
    currencies = currencies or {}
    scorer = _Scorer(search, _list_terms(search, order, currencies), currencies)
    return (row for row in rows if scorer.score_imported(row) == len(scorer.terms))


def find_lines(tx: Transaction, bodies: Collection[Body], search: Search, limit: int) -> tuple[RegisterLine, ...]:
    """Return the newest matches. Someone who may not read a decision finds it only by reference, date or outcome."""
    scorer = _DecisionScorer(
        search, _list_terms(search, _find_order(tx, bodies), _list_currencies(tx, bodies)), tx, bodies
    )
    term, *others = scorer.terms or (None,)
    rows = tx.scan_decisions(
        scorer.zones, search.outcome, search.year, term, is_dated=scorer.is_dated, others=[*filter(None, others)]
    )
    if search.after:
        rows = islice(dropwhile(lambda row: row.id != search.after, rows), 1, None)
    scored = scorer.score_as_shown(((None, row) for row in rows if scorer.may_match_all(row)), limit)
    return tuple(islice((line for _, score, line in scored if score == len(scorer.terms)), limit))


def _find_closest(
    tx: Transaction, bodies: Collection[Body], imported: Iterable[EarlierDecision], search: Search
) -> tuple[tuple[RegisterLine, ...], list[EarlierDecision]]:
    """Return a page of the decisions that match the most terms. Outcomes, months and years are not counted."""
    terms = _list_terms(search, _find_order(tx, bodies), _list_currencies(tx, bodies))
    subjects = [term for term in terms if term.is_subject][:MAX_TERMS]
    if len(terms) == 1 or not subjects:
        return (), []
    scorer = _DecisionScorer(search, subjects, tx, bodies)
    rows = tx.rank_decisions(scorer.zones, search.outcome, search.year, scorer.terms, is_dated=scorer.is_dated)
    candidates = _sort_again((rank, scorer.score_at_most(row), row) for rank, row in rows)
    ranked = list(islice(_sort_again(scorer.score_as_shown(candidates, PAGE + 1)), PAGE))
    scores = [(scorer.score_imported(row), row) for row in imported]
    top = max([1, *(rank.score for rank, _ in ranked), *(score for score, _ in scores)])
    lines = tuple(line for rank, line in ranked if rank.score == top)
    return lines, [row for score, row in scores if score == top][: PAGE - len(lines)]


def _sort_again(rows: Iterable[tuple[Rank, int, T]]) -> Iterator[tuple[Rank, T]]:
    """Put rows in the order of their new scores, reading only as far as is needed, and drop those that don't match.

    They arrive in descending order of an earlier rank, whose score is never lower than the new one.
    """
    waiting: list[tuple[Rank, T]] = []
    for rank, score, row in takewhile(lambda entry: entry[0].score > 0, rows):
        if score > 0:
            insort(waiting, (rank._replace(score=score), row), key=itemgetter(0))
        while waiting and waiting[-1][0] >= rank:
            yield waiting.pop()
    yield from reversed(waiting)


def _list_terms(search: Search, order: DateOrder, currencies: Mapping[str, str]) -> list[Term]:
    """The database checks the terms in this order, so long words come first: they are quick, and rule out most."""
    terms = parse_search(search.words, order, sorted(set(currencies.values())) or (STERLING,))
    return sorted(terms, key=lambda term: (not term.is_subject, term.day is not None, -len(term.spellings[0])))


class _Scorer:
    """Counts the terms that a decision matches."""

    def __init__(self, search: Search, terms: Sequence[Term], currencies: Mapping[str, str]) -> None:
        self.search, self.terms, self.currencies = search, terms, currencies

    def score(
        self, body: str, text: str, amount_pence: int | None, day: date | None, outcomes: Container[LogOutcome]
    ) -> int:
        """Return -1 for a decision that is not of the chosen outcome or year."""
        outcome, year = self.search.outcome, self.search.year
        if (outcome and outcome not in outcomes) or (year and (not day or day.year != year)):
            return -1
        folded = fold(text)
        amounts = (
            amount_pence if self.currencies.get(body, STERLING) in term.currencies else None for term in self.terms
        )
        return sum(term.matches(folded, pence, day, outcomes) for term, pence in zip(self.terms, amounts, strict=True))

    def score_imported(self, row: EarlierDecision) -> int:
        text = f"{row.ref} {row.title} {row.result}"
        return self.score(row.body, text, row.amount_pence, row.decided_on, read_imported_result(row.result))


class _DecisionScorer(_Scorer):
    """Scores a decision first from its unredacted row, which is quick, and then as the reader sees it."""

    def __init__(self, search: Search, terms: Sequence[Term], tx: Transaction, bodies: Collection[Body]) -> None:
        super().__init__(search, terms, _list_currencies(tx, bodies))
        self.tx, self.bodies = tx, bodies
        self.zones = {body.id: ZoneInfo(tx.terms(body.terms).time_zone) for body in bodies}
        self.is_dated = bool(search.year) or any(term.month or term.year for term in self.terms)
        self._list_possible = cache(partial(tx.decisions_that_may_be, self.zones))

    def may_match_all(self, row: Candidate) -> bool:
        return all(self._check_terms(row))

    def score_at_most(self, row: Candidate) -> int:
        return sum(self._check_terms(row))

    def score_as_shown(self, rows: Iterable[tuple[T, Candidate]], size: int) -> Iterator[tuple[T, int, RegisterLine]]:
        """Yield each row's key, with its score and line. Rows are read in batches that grow from `size`."""
        tx, unread = self.tx, iter(rows)
        while batch := list(islice(unread, size)):
            tx.together("decisions", [row.id for _, row in batch])
            decisions = [decision for _, row in batch if (decision := tx.decision(row.id))]
            lines = build_lines(tx, self.bodies, decisions)
            for (key, row), decision, line in zip(batch, decisions, lines, strict=True):
                text = f"{line.decision.ref} {row.text}" if can_read_decision(tx, decision) else line.decision.ref
                yield key, self.score(row.body, text, line.amount_pence, self._get_day(row), list_outcomes(line)), line
            size = max(min(size * 2, MAX_BATCH), size)

    def _check_terms(self, row: Candidate) -> Iterator[bool]:
        """Yield whether each term could match, even if the decision is confidential."""
        text, day = fold(f"{row.ref} {row.text}"), self._get_day(row)
        for term in self.terms:
            amount = term.amount_pence if row.has_stated_cost else row.amount_pence
            if term.matches(text, amount, day, ()):
                yield True
            else:
                yield term.outcome is not None and (not row.is_opaque or row.id in self._list_possible(term.outcome))

    def _get_day(self, row: Candidate) -> date | None:
        return row.dated_at.astimezone(self.zones[row.body]).date() if row.dated_at else None


def _skip_to(rows: Iterable[EarlierDecision], after: str) -> list[EarlierDecision]:
    return list(dropwhile(lambda row: row.id != after, rows))[1:]


def list_outcomes(line: RegisterLine) -> set[LogOutcome]:
    """Return the outcomes under which a line is found."""
    status = line.status
    outcomes = {LogOutcome.REPLACED} if status.successor else set(_OUTCOMES[status.state])
    if status.steps:
        outcomes.add(LogOutcome.NOT_FINAL)
    if line.decision.corrected_as:
        outcomes.add(LogOutcome.REPLACED)
    return outcomes
