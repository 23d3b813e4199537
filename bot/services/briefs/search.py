"""Search the decision log by words, amounts, references, dates and outcomes, in English or Welsh.

The database narrows a search, and each match is then checked as the reader sees it.
"""

import re
import unicodedata
from bisect import insort
from collections.abc import Collection, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import cache, partial
from itertools import dropwhile, islice, takewhile
from operator import itemgetter
from zoneinfo import ZoneInfo

from bot.rules.parsing.commands import decision_typed
from bot.rules.parsing.days import WEEKDAY, DateOrder, day_typed, list_readings, month_typed
from bot.rules.parsing.money import PENCE, STERLING, format_sum, get_marks, is_own_mark, sum_typed
from bot.services.briefs.decision import RegisterLine
from bot.services.briefs.register import build_lines
from bot.services.checks.visibility import Shown
from bot.services.participants.batch_reads import read_bodies, read_roles
from bot.services.participants.body_roles import bodies_of, body_asked
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.viewers import can_see_in_body
from bot.services.results.status import IN_FORCE, NO_DECISION, PENDING, REJECTED, SUPERSEDED, State
from bot.terms.countries import find_date_order
from storage.facts import Act, Body
from storage.facts.decision_search import LogOutcome, Meanings
from storage.facts.earlier import EarlierDecision
from storage.queries.decision_search import MAX_TERMS, Candidate, Rank
from storage.transaction import Transaction

_ACCENTS = re.compile("[\u0300-\u036f]")
_PUNCTUATION = ".,;:!?'\"“”‘()[]{}<>#*_~`/-–—…"
_PHRASES = {
    LogOutcome.NOT_RATIFIED: ("not ratified", "heb ei gadarnhau"),
    LogOutcome.NOT_CARRIED: (
        *("not carried", "not agreed", "not approved", "not passed", "lost", "defeated", "rejected"),
        *("ni dderbyniwyd", "gwrthodwyd"),
    ),
    LogOutcome.NOT_FINAL: ("not yet final", "not final", "ddim yn derfynol eto"),
    LogOutcome.CARRIED: (
        *("carried", "agreed", "approved", "passed", "ratified"),
        *("derbyniwyd", "cytunwyd", "cymeradwywyd"),
    ),
    LogOutcome.REPLACED: ("replaced", "rescinded", "disodlwyd", "diddymwyd"),
    LogOutcome.WITHDRAWN: ("withdrawn", "tynnwyd yn ol"),
}
_OUTCOME_BY_PHRASE = {phrase: outcome for outcome, phrases in _PHRASES.items() for phrase in phrases}
_FILLER = """
    a about an and are at be by decide decided decision decisions did do for from in is it motion of on our that the
    this to was we were what when which with
    am ar beth ein gyda i o penderfyniad pryd y yn yr
"""
_FILLER_WORDS = frozenset(_FILLER.split())
_ENDINGS = (
    (re.compile(r"(\w{4,}?)(?:y|ies)"), "y|ies"),
    (re.compile(r"(\w{4,}|\w\wy)(?:ing|ed)"), "|e|e?s|ed|ing"),
    (re.compile(r"(\w{2,}(?:[sxz]|[cs]h))es"), "|e"),
    (re.compile(r"(\w{2,}[^s])s"), ""),
    (re.compile(r"(\w{3,}?)(?:i?au|oedd|ydd)"), ""),
)
"""How to find the stem of an English or Welsh word, with the endings that the same word can have instead."""
_SHORT_WORD = 3
"""A word of this length is matched only at the start of another, so that "van" does not find "relevant"."""
_WORD = re.compile(rf"\b(?:{'|'.join(phrase for phrase in _OUTCOME_BY_PHRASE if ' ' in phrase)})\b|[^\W_]+")
_CLITIC = re.compile(r"(?<=\w)'[srn]\b")
_DAY_AND_MONTH = re.compile(r"\d\d?/\d\d?")
_LONGEST_DATE = 6
"""In words, as in "dydd Iau 17 o Ragfyr 2026"."""
_LEAP_YEAR = 2024
_YEAR = re.compile(r"(?:19|20)\d\d")
_TOO_MUCH = 2**63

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


def fold(text: str) -> str:
    """Remove case, accents and curly apostrophes from text."""
    if text.isascii():
        return text.lower()
    text = text.replace("’", "'")
    return (
        text if text.replace("£", "").isascii() else _ACCENTS.sub("", unicodedata.normalize("NFKD", text))
    ).casefold()


@dataclass(frozen=True, slots=True, kw_only=True)
class Term(Meanings):
    """One part of a search. A decision matches it if it matches any of its meanings."""

    pattern: re.Pattern[str] | None = None
    """What the text must match, if having one of the spellings is not enough."""
    currencies: frozenset[str] = frozenset()
    """The currencies in which it can mean `amount_pence`. A figure without a sign can be in any."""

    def matches(self, text: str, amount_pence: int | None, day: date | None, outcomes: Container[LogOutcome]) -> bool:
        """Return whether a decision matches. `text` must be folded."""
        for spelling in self.spellings:
            if spelling in text and (self.pattern is None or self.pattern.search(text)):
                return True
        return (
            (amount_pence is not None and amount_pence == self.amount_pence)
            or (day is not None and self._is_dated(day))
            or (self.outcome is not None and self.outcome in outcomes)
        )

    def _is_dated(self, day: date) -> bool:
        if self.day is None:
            return day.month == self.month or day.year == self.year
        return (day.day, day.month) == (self.day, self.month) and self.year in (None, day.year)


def parse_search(
    typed: str, order: DateOrder = DateOrder.DAY_FIRST, currencies: Collection[str] = (STERLING,)
) -> tuple[Term, ...]:
    """Return the terms of a search. Punctuation and filler words are left out, unless there is nothing else."""
    text = " ".join(fold(typed).split())
    if _has_digit(text) and _parse_date(text.split(), order) is None and _read_amounts(text, currencies):
        return (_parse_number(text, currencies),)
    terms = tuple(dict.fromkeys(_parse_tokens(_split(text, currencies), order, currencies)))
    telling = tuple(term for term in terms if term.spellings[0] not in _FILLER_WORDS or term.spellings[1:])
    return telling or terms or ((Term(spellings=(text,)),) if text else ())


def find_unread_date(typed: str, order: DateOrder) -> str:
    """Return the first word that is a date in some order of day and month, but can't be read in this one, or ""."""
    tokens = (token.strip(_PUNCTUATION) for token in typed.split())
    dates = (token for token in tokens if list_readings(token) or list_readings(f"{token}/{_LEAP_YEAR}"))
    return next((token for token in dates if _parse_date([token], order) is None), "")


def _split(text: str, currencies: Collection[str]) -> list[str]:
    """Split a search into words, keeping a figure with its currency's sign, code or word."""
    tokens: list[str] = []
    for token in text.split():
        pair = (*tokens[-1:], token.rstrip(_PUNCTUATION))
        has_mark = any(is_own_mark(part, currency) for part in pair for currency in currencies)
        if tokens and has_mark and any(map(_has_digit, pair)) and _read_amounts(" ".join(pair), currencies):
            tokens[-1] += f" {token}"
        else:
            tokens.append(token)
    return tokens


def _read_amounts(text: str, currencies: Collection[str]) -> dict[str, int]:
    return {currency: pence for currency in currencies if isinstance(pence := sum_typed(text, currency), int)}


def _parse_tokens(tokens: Sequence[str], order: DateOrder, currencies: Collection[str]) -> Iterator[Term]:
    bare, words, place = [token.strip(_PUNCTUATION) for token in tokens], [], 0
    while place < len(bare):
        lengths = range(min(_LONGEST_DATE, len(bare) - place), 0, -1)
        dates = ((length, term) for length in lengths if (term := _parse_date(bare[place : place + length], order)))
        length, term = next(dates, (1, None))
        if term is not None or _has_digit(bare[place]):
            yield term or _parse_number(bare[place], currencies)
        else:
            words.append(bare[place])
        place += length
    yield from map(_parse_word, _WORD.findall(_CLITIC.sub("", " ".join(words)).replace("-", " ")))


def _parse_date(tokens: Sequence[str], order: DateOrder) -> Term | None:
    """Read a date, with or without its year. The day of the week is ignored, because people misremember it."""
    start = next((place + 1 for place, token in enumerate(tokens[:2]) if token in WEEKDAY), 0)
    if start and (tokens[0] in WEEKDAY or tokens[0] == "dydd") and not month_typed(tokens[0]):
        tokens = tokens[start:]
    text = " ".join(tokens)
    if not _has_digit(text) or (len(tokens) > 1 and not any(map(month_typed, tokens))):
        return None
    in_full = day_typed(text, order)
    day = in_full or day_typed(f"{text}{'/' if _DAY_AND_MONTH.fullmatch(text) else ' '}{_LEAP_YEAR}", order)
    if day is None:
        return None
    year = in_full.year if in_full else None
    return Term(spellings=(text,), pattern=_match_whole_numbers((text,)), day=day.day, month=day.month, year=year)


def _parse_word(word: str) -> Term:
    month, outcome = month_typed(word), _OUTCOME_BY_PHRASE.get(word)
    as_typed = rf"\b{word}" if len(word) <= _SHORT_WORD or outcome else word
    if not (month or outcome or word in _FILLER_WORDS):
        for stemming, endings in _ENDINGS:
            if stem := stemming.fullmatch(word):
                return Term(spellings=(stem[1], word), pattern=re.compile(rf"{as_typed}|\b{stem[1]}(?:{endings})\b"))
    return Term(spellings=(word,), pattern=re.compile(as_typed), month=month, outcome=outcome)


def _parse_number(token: str, currencies: Collection[str]) -> Term:
    amounts = {code: pence for code, pence in _read_amounts(token, currencies).items() if 0 < pence < _TOO_MUCH}
    written = (spelling for code, pence in amounts.items() for spelling in _spell_amount(pence, code))
    spellings = tuple(dict.fromkeys((token, *decision_typed(token).refs, *written)))
    year = int(token) if _YEAR.fullmatch(token) else None
    return Term(
        spellings=spellings,
        pattern=_match_whole_numbers(spellings),
        amount_pence=next(iter(amounts.values()), None),
        currencies=frozenset(amounts),
        year=year,
    )


def _match_whole_numbers(spellings: Sequence[str]) -> re.Pattern[str]:
    return re.compile(rf"(?<!\d)(?<!\d[,.])(?:{'|'.join(map(re.escape, spellings))})(?!\d|,\d\d\d|\.(?!00)\d)")


def _has_digit(text: str) -> bool:
    return any(map(str.isdigit, text))


def _spell_amount(pence: int, currency: str) -> tuple[str, ...]:
    """Return the usual ways of writing an amount in a proposal."""
    whole, rest = divmod(pence, PENCE)
    ending, sign = f".{rest:02}" if rest else "", get_marks(currency).local_sign
    return fold(format_sum(pence, currency)), fold(f"{sign}{whole:,}{ending}"), fold(f"{sign}{whole}{ending}")


def read_imported_result(result: str) -> set[LogOutcome]:
    """Return the outcome that an imported decision's own wording starts with, if it is one of the usual ones."""
    text = fold(result).strip()
    return {outcome for phrase, outcome in _OUTCOME_BY_PHRASE.items() if text.startswith(phrase)}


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
    read_roles(tx, tx.act.person)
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


def _sort_again[T](rows: Iterable[tuple[Rank, int, T]]) -> Iterator[tuple[Rank, T]]:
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

    def score_as_shown[T](
        self, rows: Iterable[tuple[T, Candidate]], size: int
    ) -> Iterator[tuple[T, int, RegisterLine]]:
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
