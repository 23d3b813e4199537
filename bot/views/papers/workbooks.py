"""The titles, sheets and cells that workbooks share, and the template for importing earlier records."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime

from bot.documents.model import Book, Column, Sheet
from bot.documents.model.sheets import Chart, Code, Kind, Note, Value
from bot.exports import for_export
from bot.imports.earlier_layout import DAYS, NEEDED, SUMS, Part
from bot.rules.facts.findings import Outcome, Waiting
from bot.rules.parsing.days import DateOrder
from bot.rules.parsing.money import STERLING, get_sign
from bot.rules.parsing.text import MotionTitle, repeats_title
from bot.services.registers.registers import DecisionLine
from bot.services.registers.scope import Asked
from bot.services.results.status import MayAct, State, has_casting_vote
from bot.terms.countries import find_date_order
from bot.text import Words, body_words, own, own_lines
from bot.views.decisions.status import label_status, name_steps
from bot.views.papers.codes import Method, Status, classify_method, classify_status, has_released_waits, in_few_words
from storage.facts import Decision

NAME, TITLE, REASON = 100, 150, 500
DECIDING = frozenset(
    {
        *("majority", "share", "unanimity", "votes", "consensus", "votes-of-some", "votes-weighed"),
        *("urgent-authority", "planned", "planned-asked", "casting-vote"),
    }
)
"""Codes of the findings that carry a decision. A register cites the clause of such a finding."""
_STATUS_KEYS = {
    Status.OPEN: "status-open",
    Status.WITHDRAWN: "status-withdrawn",
    Status.CORRECTED: "status-corrected",
    Status.RECONSIDERED: "status-again",
    Status.DISPUTED: "status-disputed",
    Status.NO_DECISION: "status-undecided",
    Status.FINAL: "status-final",
}
_WORDING_COLUMNS: tuple[tuple[str, int, Kind], ...] = (
    ("reference", 17, "plain"), ("decision", 40, "text"), ("wording", 90, "text"),
)  # fmt: skip

MAX_COMMITTEE_NAME = 100
COLUMNS: dict[Part, tuple[tuple[str, int], ...]] = {
    Part.DECISIONS: (("title", 50), ("day", 16), ("result", 20), ("ref", 16), ("amount", 16)),
    Part.MINUTES: (("day", 20), ("link", 60)),
    Part.ACTIONS: (("title", 50), ("who", 24), ("due", 16), ("day", 16)),
    Part.INTERESTS: (
        ("who", 24), ("kind", 16), ("title", 44), ("organisation", 28), ("begins", 14), ("ends", 14), ("declared", 16),
    ),
    Part.BUDGETS: (("title", 34), ("source", 24), ("begins", 14), ("ends", 14), ("amount", 16), ("decided", 16)),
}  # fmt: skip
"""The name and width of each column, by sheet."""
_PENCE = {"amount": 5_000_000, "decided": 1_250_000}
_DAY_FIRST_EXAMPLE = "01/04/2026"
"""The released notes give this as 1 April, which it is only where the day comes first."""
_MONTHS = {"begins": 4, "ends": 3, "due": 12}


def book(asked: Asked, title: str, sheets: Iterable[Sheet], words: Words, *, is_confidential: bool = False) -> Book:
    """Collect sheets into a workbook. Its title is printed on every page, so that is where it is marked."""
    body, words = own(asked.body.name, NAME), for_export(words)
    full_title = words.say("book-title", body=body, title=title)
    if is_confidential:
        marking = words.say("stored-minutes-confidential")
        full_title = f"{marking} · {full_title}"
        sheets = [replace(table, title=f"{marking} · {table.title}") for table in sheets]
    return Book(title=full_title, body=body, lang=f"{words.language}-GB", at=asked.now, sheets=tuple(sheets))


def sheet(
    key: str,
    columns: Iterable[tuple[str, int, Kind]],
    rows: Iterable[tuple[Value, ...]],
    asked: Asked,
    words: Words,
    *,
    said: str = "",
    chart: Chart | None = None,
    codes: Mapping[str, Iterable[Code]] | None = None,
    notes: Iterable[Note] = (),
) -> Sheet:
    """Build a sheet named by the message `sheet-<key>`, with `said` as its introduction.

    An empty sheet states that it has no entries, so that an auditor can see the period was checked. `codes` has a
    code for each row, by its key in JSON.
    """
    all_rows, facts, words = tuple(rows), body_words(asked.terms), for_export(words)
    if not all_rows:
        said = f"{words.say(f'sheet-{key}.none')} {days(asked, words)}."
    return Sheet(
        key=key,
        name=words.say(f"sheet-{key}", **facts),
        title=words.say(f"sheet-{key}.title", body=own(asked.body.name, NAME), **facts),
        said=said,
        columns=tuple(
            Column(key=name.replace("-", "_"), heading=words.say(f"column-{name}", **facts), width=width, kind=kind)
            for name, width, kind in columns
        ),
        rows=all_rows,
        chart=chart if all_rows else None,
        codes=tuple((name, tuple(values)) for name, values in (codes or {}).items()),
        notes=tuple(notes),
    )


def days(asked: Asked, words: Words) -> str:
    """Describe the requested period, such as "from 1 April 2026 to 14 January 2027"."""
    is_future = asked.since is not None and asked.since > asked.today
    last = words.plain_day(asked.until if is_future and asked.until else asked.last)
    if asked.since is None:
        return words.say("book-until", last=last)
    return words.say("book-days", first=words.plain_day(asked.since), last=last)


def title_of_line(line: DecisionLine, words: Words) -> str:
    """Return a decision's title, with the reason for confidentiality if it is confidential."""
    return _add_reason(line.decision.title, line, words)


def title_for_export(line: DecisionLine, words: Words) -> str:
    """Do as `title_of_line` does, but name a motion after its item, because programs read this value."""
    return _add_reason(line.decision.stored_title, line, words)


def describe_wording(decision: Decision, title: str, words: Words) -> str:
    """Return what was put to the committee, unless `title` says it all. One that has no result is only named."""
    if decision.outcome is None or title == decision.text or repeats_title(decision.text, title):
        return ""
    return own_lines(words.called(decision.text))


def note_wordings(decisions: Iterable[Decision], words: Words) -> list[Note]:
    """Return the wording of each row's decision, as a note on its title."""
    wordings = (describe_wording(decision, decision.stored_title, words) for decision in decisions)
    return [Note(row=row, column="decision", text=text) for row, text in enumerate(wordings) if text]


def list_wordings(lines: Iterable[DecisionLine], asked: Asked, words: Words) -> list[Sheet]:
    """Return a sheet of the motions that the other sheets name after their items, if there are any.

    CSV leaves it out, so that a single file does not become a zip.
    """
    rows = [
        (line.decision.ref, title_for_export(line, words), own_lines(words.called(line.decision.text)))
        for line in lines
        if isinstance(line.decision.title, MotionTitle)
    ]
    if not rows:
        return []
    table = sheet("wordings", _WORDING_COLUMNS, rows, asked, words, said=words.say("wordings-said"))
    return [replace(table, is_in_csv=False)]


def _add_reason(name: str, line: DecisionLine, words: Words) -> str:
    title = own(words.called(name), TITLE)
    reason = line.decision.confidential
    return title if reason is None else words.say("item-confidential", title=title, reason=own(reason, REASON))


def how(line: DecisionLine, words: Words) -> str:
    """Describe where and how a decision was taken, such as "At a meeting, by vote"."""
    method, words = classify_method(line), for_export(words)
    if line.reached.is_uncounted:
        return words.say("how-meeting-uncounted")
    if method is not Method.URGENT:
        return words.say(f"how-{method}")
    key = "delegated-how-alone" if line.terms.is_urgent_delegated else "how-alone"
    return words.say(key, **body_words(line.terms))


def add_set_aside(description: str, lines: Iterable[DecisionLine], words: Words) -> str:
    """Add to a table's description the decisions in which votes were set aside. Its cells' words are frozen."""
    words = for_export(words)
    counts = {line.decision.ref: len(line.reached.set_aside) for line in lines if line.reached.set_aside}
    entries = [words.say("log-set-aside.entry", ref=ref, count=count) for ref, count in counts.items()]
    if not entries:
        return description
    return f"{description} {words.say('log-set-aside', decisions=words.listing(entries))}"


def add_casting_vote(text: str, line: DecisionLine, words: Words) -> str:
    """Append a mention of the casting vote to `text`, if one was used.

    Without it, the voting figures would contradict the result.
    """
    is_used = line.outcome is not None and has_casting_vote(line.outcome)
    return words.say("register-casting-vote", text=text) if is_used else text


def describe_result(line: DecisionLine, words: Words) -> str:
    """Return how a decision ended, or that this is disputed. It is empty if the decision has no result."""
    if line.outcome is None:
        return ""
    words = for_export(words)
    if line.is_disputed or line.is_rescinded or line.outcome.is_void:
        return in_few_words(line.outcome, line.dispute, words)
    return words.say(f"ended-{line.outcome.result}")


def describe_line(line: DecisionLine, words: Words) -> str:
    """Give a decision's status in a paper for people, with any later decision on the same proposal."""
    text, later = label_status(line.status, words), line.decision.corrected_as or line.again
    is_named = line.status.successor or line.conditions.compromise
    return text if is_named or not later else words.say("standing-put-again", status=text, ref=later)


def status(line: DecisionLine, words: Words) -> str:
    """Give a decision's status in an export: for example final, disputed, corrected or awaiting ratification."""
    code, words = classify_status(line), for_export(words)
    if line.is_rescinded:
        return words.say("result-rescinded-by", ref=line.again)
    if code is Status.SIGNATURE_DECLINED:
        is_unratified = Waiting.RATIFICATION in line.waits
        return words.say("status-declined-ratification" if is_unratified else "outcome-is-declined")
    if code is Status.AWAITING:
        return _describe_waits(line, words)
    if code is Status.FINAL and line.status.state is State.UNAUTHORISED:
        return words.say("status-unauthorised")
    return words.say(_STATUS_KEYS[code], ref=line.decision.corrected_as or line.again)


def _describe_waits(line: DecisionLine, words: Words) -> str:
    standing, waits = line.status, line.waits
    if has_released_waits(line):
        key, steps = f"status-{'-'.join(sorted(waits))}", words.listing(words.waits(waits))
        return words.say(key) if words.has(key) else words.say("status-waits", waits=steps)
    text = words.say("status-waits", waits=words.listing(name_steps(standing, words)))
    return words.say("status-stopped", status=text) if standing.may_act is MayAct.STOP else text


def clause(outcome: Outcome | None) -> str:
    """Return the clause that decided an outcome: the first unmet one, or else the one that carried it."""
    findings = [finding for finding in outcome.findings if finding.clause] if outcome is not None else []
    unmet = (
        [finding.clause for finding in findings if finding.met is False]
        if outcome and outcome.result != "carried"
        else []
    )
    carried = [finding.clause for finding in findings if finding.code in DECIDING]
    return next(iter((*unmet, *reversed(carried))), "")


def name_currency(book: Book, currency: str) -> Book:
    """Put the currency's code in the heading of each column of amounts, unless they are pounds. CSV has no signs."""
    if currency == STERLING:
        return book

    def name(column: Column) -> Column:
        return replace(column, heading=f"{column.heading} ({currency})") if column.kind == "money" else column

    sheets = tuple(replace(sheet, columns=tuple(map(name, sheet.columns))) for sheet in book.sheets)
    return replace(book, sheets=sheets, currency=currency, sign=get_sign(currency))


class _Multilingual:
    """A translator that joins a message's text in each of the body's languages with slashes."""

    def __init__(self, languages: Sequence[Words]) -> None:
        self.languages = [for_export(words) for words in languages]
        self._screens = languages

    def say(self, key: str, **facts: str) -> str:
        return " / ".join(dict.fromkeys(words.say(key, **facts) for words in self.languages))

    def describe_column(self, part: Part, name: str) -> str:
        """The frozen wording says that amounts are in pounds."""
        if name in SUMS and self._screens[0].currency != STERLING:
            return " / ".join(words.say("earlier-note-amount", name=name) for words in self._screens)
        return self.say(f"earlier-note-{part}-{name}")

    def has(self, key: str) -> bool:
        return self.languages[0].has(key)


def empty_workbook(body: str, languages: Sequence[Words], at: datetime, order: DateOrder = DateOrder.DAY_FIRST) -> Book:
    """Build the import template: a sheet of notes, then a sheet with an example for each type of record.

    `body` is the committee's name, and `languages` are the languages that it writes in.
    """
    translator = _Multilingual(languages)
    sheets = (_build_notes(translator, order), *(_build_sheet(part, translator, at.year) for part in COLUMNS))
    title = translator.say("earlier-book", body=body)
    return Book(title=title, body=body, lang=f"{languages[0].language}-GB", at=at, sheets=sheets)


def earlier_workbook(asked: Asked, words: Words) -> Book:
    """Build the import template in one language, for a download request."""
    return empty_workbook(own(asked.body.name, MAX_COMMITTEE_NAME), (words,), asked.now, find_date_order(asked.terms))


def _build_sheet(part: Part, translator: _Multilingual, year: int) -> Sheet:
    columns = tuple(
        Column(
            key=name, heading=translator.say(f"earlier-column-{part}-{name}"), width=width, kind=_get_column_kind(name)
        )
        for name, width in COLUMNS[part]
    )
    name = translator.say(f"earlier-sheet-{part}")
    about = f"{translator.say(f'earlier-said-{part}')} {translator.say('earlier-example')}"
    example = tuple(_get_example(part, name, translator, year) for name, _ in COLUMNS[part])
    return Sheet(key=part.value, name=name, title=name, said=about, columns=columns, rows=(example,))


def _get_column_kind(name: str) -> Kind:
    if name in SUMS:
        return "money"
    return "date" if name in DAYS else "text"


def _get_example(part: Part, name: str, translator: _Multilingual, year: int) -> Value:
    if name in SUMS:
        return _PENCE[name]
    if name in DAYS:
        return date(year + (name == "ends"), _MONTHS.get(name, 1), 31 if name == "ends" else 1)
    key = f"earlier-example-{part}-{name}"
    return translator.say(key) if translator.has(key) else None


def _build_notes(translator: _Multilingual, order: DateOrder) -> Sheet:
    """Build the sheet that explains what each column accepts and whether it is required."""
    example = _DAY_FIRST_EXAMPLE if order is DateOrder.DAY_FIRST else "2026-04-01"
    heads = (("sheet", 22), ("column", 28), ("needed", 16), ("takes", 70))
    rows = tuple(
        (
            translator.say(f"earlier-sheet-{part}"),
            translator.say(f"earlier-column-{part}-{name}"),
            translator.say("earlier-needed" if name in NEEDED[part] else "earlier-not-needed"),
            translator.describe_column(part, name).replace(_DAY_FIRST_EXAMPLE, example),
        )
        for part, columns in COLUMNS.items()
        for name, _ in columns
    )
    name = translator.say("earlier-sheet-notes")
    columns = tuple(
        Column(key=key, heading=translator.say(f"earlier-column-{key}"), width=width) for key, width in heads
    )
    return Sheet(
        key="notes", name=name, title=name, said=translator.say("earlier-said-notes"), columns=columns, rows=rows
    )
