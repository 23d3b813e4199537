"""Queries that narrow a search of decisions to candidates, without loading the decisions themselves."""

import json
import re
from datetime import UTC, datetime
from functools import cache, reduce
from operator import add
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import (
    BigInteger,
    FunctionElement,
    Integer,
    Text,
    and_,
    bindparam,
    case,
    exists,
    extract,
    false,
    func,
    literal_column,
    or_,
    select,
    type_coerce,
)
from sqlalchemy.ext.compiler import compiles

from storage import tables as t
from storage.columns import Instant
from storage.database.batch_reads import among, listed
from storage.database.connection import Sql
from storage.facts.decision_search import LogOutcome, Meanings
from storage.queries.decisions import DecisionQueries

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Sequence

    from sqlalchemy import Column, ColumnElement

BATCHES = (100, 1_000, 2**30)
"""How many candidates to read at a time. A batch is read only if the earlier ones did not fill the page."""
MAX_TERMS = 8
"""How many terms the database checks. Each one costs a pass over the text of every decision."""
_ADJACENT_DAYS = (0, 1, 27, 28, 29, 30)
"""How far apart the numbers of two days can be if they are the same or neighbours, even in different months."""
_PLAIN_RUN = re.compile(r"[ -\[\]-~]+")
_decisions, _tabled, _meetings = map(t.table_of, (t.Decisions, t.TabledDecisions, t.Meetings))
_row = _decisions.c
_in_bodies = (_row.team == bindparam("team"), among(_row.body), _row.is_removed.is_(None))
_is_tabled = and_(_tabled.c.team == _row.team, _tabled.c.decision == _row.id)
_titles = func.coalesce(_row.title_history, _row.title)
_meeting_time = (
    select(_meetings.c.held_at)
    .where(_meetings.c.team == _tabled.c.team, _meetings.c.id == _tabled.c.meeting)
    .scalar_subquery()
)
# Without statistics, a join is planned badly.
_held_at = select(_meeting_time).where(_is_tabled).correlate(_decisions).scalar_subquery()
_dated_at = type_coerce(
    func.coalesce(case((_row.channel == "meeting", _held_at)), _row.closed_at, _row.opened_at), Instant()
)


def _find_earliest(moment: Column[datetime]) -> ColumnElement[datetime]:
    """Build the earliest moment in the bodies. Asking body by body reads one index entry each, instead of every row."""
    rows, bodies = moment.table.c, t.table_of(t.Bodies).c
    in_body = select(func.min(moment)).where(rows.team == bodies.team, rows.body == bodies.id).scalar_subquery()
    earliest = select(func.min(in_body)).where(bodies.team == bindparam("team"), among(bodies.id))
    return type_coerce(earliest.scalar_subquery(), Instant())


_SELECT_FIRST = select(_find_earliest(_row.opened_at), _find_earliest(_meetings.c.held_at))


class Candidate(NamedTuple):
    """What a search needs of a decision. It is unredacted, so check who may read it before showing a match."""

    id: str
    body: str
    ref: str
    text: str
    """Every title, the wording and their translations."""
    amount_pence: int | None
    has_stated_cost: bool
    """Whether a member may have named a cost that is not in `amount_pence`."""
    dated_at: datetime | None
    """A moment on the day of the decision, if it was asked for. A motion has its meeting's day."""

    @property
    def is_opaque(self) -> bool:
        """Whether its text may have an accent, in which case the database did not check it against the terms."""
        return not self.text.replace("£", "").replace("’", "").isascii()


class Rank(NamedTuple):
    """How well a decision matches. `score` is a number of terms, and the newer of two equals ranks higher."""

    score: int
    opened_at: datetime
    id: str


class _CountBytes(FunctionElement[int]):
    inherit_cache = True
    type = Integer()


class _IgnoreCase(FunctionElement[str]):
    """A text, ready for LIKE to ignore the case of its ASCII letters. ILIKE takes several times as long."""

    inherit_cache = True
    type = Text()


_SQL = {
    (_CountBytes, "sqlite"): "length(CAST({} AS BLOB))",
    (_CountBytes, "postgresql"): "octet_length({})",
    (_IgnoreCase, "sqlite"): "{}",
    (_IgnoreCase, "postgresql"): 'lower({} COLLATE "C")',
}


@compiles(_CountBytes)
@compiles(_IgnoreCase)
def _compile(element: Any, compiler: Any, **kwargs: Any) -> str:
    return _SQL[type(element), compiler.dialect.name].format(compiler.process(element.clauses, **kwargs))


def _may_have_accent(text: ColumnElement[str]) -> ColumnElement[bool]:
    """The first test is quick, and the second discounts the two commonest characters beyond ASCII."""
    rest = func.replace(func.replace(text, "£", ""), "’", "")
    return and_(_CountBytes(text) > func.length(text), _CountBytes(rest) > func.length(rest))


_IS_OPAQUE = or_(_row.translated.is_not(None), _may_have_accent(_titles), _may_have_accent(_row.text))
"""SQL cannot ignore accents, so any text that may have one could match anything, as could any with a translation."""


class _Shape(NamedTuple):
    """The parts of some `Meanings` that affect the SQL."""

    spellings: int
    has_amount: bool
    has_day: bool
    has_month: bool
    has_year: bool
    outcome: LogOutcome | None


def _count_possible(shapes: Sequence[_Shape]) -> ColumnElement[int]:
    """Build the number of terms that a decision may match.

    Its words are joined and lowered once. Without the OFFSET, the planner would do that again for each term.
    """
    words = select(_IgnoreCase(_titles + " " + _row.text + " " + _row.ref).label("words")).correlate(_decisions)
    searched = words.offset(literal_column("0")).subquery("searched")
    matches = (_may_mean(number, shape, [searched.c.words]) for number, shape in enumerate(shapes))
    count = reduce(add, (case((match, 1), else_=0) for match in matches))
    return select(count).select_from(searched).correlate(_decisions).scalar_subquery()


def _may_mean(number: int, shape: _Shape, texts: Sequence[ColumnElement[str]]) -> ColumnElement[bool]:
    """Build a condition that holds for every decision that matches a term, unless its text is opaque."""
    conditions: list[ColumnElement[bool]] = []
    if shape.has_amount:
        amount = bindparam(f"amount_{number}", type_=BigInteger)
        conditions += [_row.amount_pence == amount, _row.money_class.is_not(None)]
    patterns = [bindparam(f"spelling{index}_{number}", type_=Text) for index in range(shape.spellings)]
    conditions += [text.like(pattern) for text in texts for pattern in patterns]
    dates = _may_be_dated(number, shape)
    conditions += [and_(*dates)] if shape.has_day else dates
    return or_(*conditions, *([_may_have(shape.outcome)] if shape.outcome else []))


def _may_be_dated(number: int, shape: _Shape) -> list[ColumnElement[bool]]:
    """The time zone can move a decision into the day, month or year before or after.

    Each mention of the date looks up a motion's meeting, so a condition mentions it once, which BETWEEN would not.
    """
    conditions: list[ColumnElement[bool]] = []
    if shape.has_day:
        apart = func.abs(extract("day", _dated_at) - bindparam(f"day_{number}", type_=Integer))
        conditions.append(apart.in_([literal_column(str(days)) for days in _ADJACENT_DAYS]))
    if shape.has_month:
        months = (bindparam(f"month{index}_{number}", type_=Integer) for index in range(3))
        conditions.append(extract("month", _dated_at).in_(list(months)))
    if shape.has_year:
        conditions.append(func.abs(extract("year", _dated_at) - bindparam(f"year_{number}", type_=Integer)) <= 1)
    return conditions


def _bind_meanings(terms: Sequence[Meanings]) -> tuple[tuple[_Shape, ...], dict[str, object]]:
    """A spelling is reduced to its longest plain run. Its wildcards, if any, only let more decisions through."""
    shapes = []
    values: dict[str, object] = {}
    for number, term in enumerate(terms[:MAX_TERMS]):
        runs = (_PLAIN_RUN.findall(spelling.replace("'", "%")) for spelling in term.spellings)
        longest = {max(run, key=len, default="") for run in runs}
        patterns = sorted(f"%{run}%" for run in longest if not any(other in run for other in longest - {run}))
        own: dict[str, object] = {f"spelling{index}": pattern for index, pattern in enumerate(patterns)}
        own |= {f"month{index}": ((term.month or 0) + index - 2) % 12 + 1 for index in range(3)}
        own |= {"amount": term.amount_pence, "day": term.day, "year": term.year}
        values |= {f"{name}_{number}": value for name, value in own.items()}
        parts = (term.amount_pence, term.day, term.month, term.year)
        has_amount, has_day, has_month, has_year = map(bool, parts)
        shapes.append(_Shape(len(patterns), has_amount, has_day, has_month, has_year, term.outcome))
    return tuple(shapes), values


def _may_be_in_period() -> ColumnElement[bool]:
    """Build a condition on the dates. It lists the period's motions once, instead of finding each one's meeting."""
    period = (bindparam("since", type_=Instant()), bindparam("until", type_=Instant()))
    motions = select(_tabled.c.decision).where(
        _meetings.c.team == bindparam("team"),
        _meetings.c.held_at.between(*period),
        _tabled.c.team == _meetings.c.team,
        _tabled.c.meeting == _meetings.c.id,
    )
    return or_(func.coalesce(_row.closed_at, _row.opened_at).between(*period), _row.id.in_(motions))


def _has(table: Any, *conditions: ColumnElement[bool]) -> ColumnElement[bool]:
    return exists().where(table.c.team == _row.team, table.c.decision == _row.id, *conditions).correlate(_decisions)


def _may_have(outcome: LogOutcome) -> ColumnElement[bool]:
    """Build a condition that holds for every decision with this outcome, and for few others.

    A row stores the result as it was announced, so the condition allows for each later fact that can change one.
    """
    tables = (t.Ratifications, t.Signatures, t.Denials, t.RuleAnswers, t.Conflicts, t.Sendings)
    ratifications, signatures, denials, answers, conflicts, sendings = map(t.table_of, tables)
    later, announced = _decisions.alias().c, type_coerce(_row.outcome, Text)
    was_carried, was_final = announced.like('{"result":"carried"%'), announced.like('%"waiting_for":[]%')
    unsent = select(sendings.c.meeting).where(sendings.c.team == bindparam("team"), sendings.c.sent == false())
    may_differ = or_(
        _row.unsettled,
        _row.hold.is_not(None),
        _row.later_departures.is_not(None),
        _has(signatures, signatures.c.signed == false()),
        *map(_has, (denials, answers)),
        _has(conflicts, conflicts.c.ruled_at > _row.closed_at),
        _has(_tabled, _tabled.c.meeting.in_(unsent)),
    )
    was_put_again = exists().where(later.team == _row.team, later.again_of == _row.id).correlate(_decisions)
    return {
        LogOutcome.OPEN: _row.state == "open",
        LogOutcome.CARRIED: or_(was_carried, ~was_final, _row.hold.is_not(None)),
        LogOutcome.NOT_FINAL: and_(_row.state == "closed", _row.unsettled),
        LogOutcome.NOT_CARRIED: and_(_row.state == "closed", or_(~was_carried, may_differ)),
        LogOutcome.NOT_RATIFIED: _has(ratifications, ratifications.c.ratified == false()),
        LogOutcome.REPLACED: or_(_row.again_of.is_not(None), _row.corrected_as.is_not(None), was_put_again),
        LogOutcome.WITHDRAWN: or_(_row.state == "withdrawn", _row.withdrawn_at.is_not(None)),
    }[outcome]


@cache
def _select_candidates(
    outcome: LogOutcome | None, shapes: tuple[_Shape, ...], *, is_dated: bool, has_period: bool, is_ranked: bool
) -> Sql:
    columns = (_row.id, _row.body, _row.ref, _titles, _row.text, type_coerce(_row.translated, Text))
    query = select(*columns, _row.amount_pence, _row.money_class, *([_dated_at] if is_dated else []))
    query = query.where(*_in_bodies, *([_may_have(outcome)] if outcome else []))
    if has_period:
        query = query.where(_may_be_in_period())
    if is_ranked:
        score = case((_IS_OPAQUE, len(shapes)), else_=_count_possible(shapes)).label("score")
        query = query.add_columns(score, _row.opened_at).order_by(score.desc())
    elif shapes:
        texts = [_IgnoreCase(text) for text in (_titles, _row.text, _row.ref)]
        matches = [_may_mean(number, shape, texts) for number, shape in enumerate(shapes)]
        query = query.where(or_(and_(*matches), _IS_OPAQUE))
    query = query.order_by(_row.opened_at.desc(), _row.id.desc())
    return query.limit(bindparam("most", type_=Integer)).offset(bindparam("skip", type_=Integer))


@cache
def _select_ids(outcome: LogOutcome) -> Sql:
    return select(_row.id).where(*_in_bodies, _may_have(outcome))


def _list_translation_ids(translated: str) -> list[str]:
    return [ident for by_language in json.loads(translated).values() for ident in by_language.values()]


class DecisionSearchQueries(DecisionQueries):
    def scan_decisions(
        self,
        bodies: Collection[str],
        outcome: LogOutcome | None,
        year: int | None,
        term: Meanings | None,
        *,
        is_dated: bool,
        others: Sequence[Meanings] = (),
    ) -> Iterator[Candidate]:
        """Yield the decisions that may have this outcome, be of this year and match every term, newest first."""
        terms = (term, *others) if term else others
        return (
            found
            for found, _ in self._read_candidates(bodies, outcome, year, terms, is_dated=is_dated, is_ranked=False)
        )

    def rank_decisions(
        self,
        bodies: Collection[str],
        outcome: LogOutcome | None,
        year: int | None,
        terms: Sequence[Meanings],
        *,
        is_dated: bool,
    ) -> Iterator[tuple[Rank, Candidate]]:
        """Yield the decisions that may have this outcome and be of this year, by the highest rank they could have.

        There must be between one and `MAX_TERMS` terms.
        """
        for found, row in self._read_candidates(bodies, outcome, year, terms, is_dated=is_dated, is_ranked=True):
            yield Rank(row[-2], row[-1], found.id), found

    def _read_candidates(
        self,
        bodies: Collection[str],
        outcome: LogOutcome | None,
        year: int | None,
        terms: Sequence[Meanings],
        *,
        is_dated: bool,
        is_ranked: bool,
    ) -> Iterator[tuple[Candidate, Sequence[Any]]]:
        shapes, values = _bind_meanings(terms)
        query = _select_candidates(outcome, shapes, is_dated=is_dated, has_period=year is not None, is_ranked=is_ranked)
        values |= {"team": self.team, "alike": listed(bodies)}
        if year is not None:
            values |= {"since": datetime(year - 1, 12, 31, tzinfo=UTC), "until": datetime(year + 1, 1, 2, tzinfo=UTC)}
        for index, most in enumerate(BATCHES):
            rows = self._link.rows(query, **values, skip=sum(BATCHES[:index]), most=most)
            translated = {row[0]: _list_translation_ids(row[5]) for row in rows if row[5]}
            texts = self._translations(ident for ids in translated.values() for ident in ids)
            for row in rows:
                ident, body, ref, titles, text, _, amount, money_class = row[:8]
                if ident in translated:
                    text = " ".join((text, *(texts[name] for name in translated[ident])))
                dated_at = row[8] if is_dated else None
                yield Candidate(ident, body, ref, f"{titles} {text}", amount, money_class is not None, dated_at), row
            if len(rows) < most:
                return

    def decisions_that_may_be(self, bodies: Collection[str], outcome: LogOutcome) -> frozenset[str]:
        """Return the IDs of every decision with this outcome, and perhaps of some others."""
        return frozenset(row[0] for row in self._link.rows(_select_ids(outcome), team=self.team, alike=listed(bodies)))

    def first_business_at(self, bodies: Collection[str]) -> datetime | None:
        """Return the time of the earliest decision or meeting of these bodies."""
        row = self._link.row(_SELECT_FIRST, team=self.team, alike=listed(bodies))
        return min(filter(None, row or ()), default=None)
