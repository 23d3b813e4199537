"""Read a workbook of earlier records into lines. Whatever is filled in is read, asked about or named as unused.

Confidential rows are kept out, because an imported record cannot be marked as confidential.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from enum import Enum, auto
from functools import lru_cache

from bot.imports.earlier_layout import (
    CLOSED,
    CONFIDENTIAL,
    IMPORT,
    LEAVE_OUT,
    MAX_LINES,
    NEEDED,
    STATUS,
    SUMS,
    UNIT,
    Option,
    Part,
    Question,
    Review,
    Unit,
    denies_current,
    find_unit,
    is_notes,
    is_tagged_done,
    part_of,
    says_current,
    says_nil,
    says_over,
    split_former,
    suggests_unfinished,
)
from bot.imports.earlier_table import Table, choose_columns, find_table, list_totals, settle_cells, settle_days
from bot.imports.tables import Cell, Sheet, folded, word_set
from bot.rules.parsing.days import DateOrder
from bot.rules.parsing.money import STERLING, sum_typed

Workbook = Sequence[Sheet] | Mapping[str, Sequence[Sequence[str]]]
"""Sheets as `read_workbook` returns them, or rows of plain text by the name of their sheet."""
FINISHED = "finished"
_UNSTORED = frozenset({STATUS, CLOSED, UNIT, CONFIDENTIAL})


class _Access(Enum):
    CONFIDENTIAL = auto()
    OPEN = auto()
    UNCLEAR = auto()


class _Heading(Enum):
    """What a column says about its rows."""

    YES_IS_CONFIDENTIAL = auto()
    YES_IS_OPEN = auto()
    CLASSIFIES = auto()
    """Every value is a level of access, as under "Public or private"."""
    MAY_CLASSIFY = auto()
    """Values such as "Closed" are levels of access, but others need not be, as under "Session"."""


_PHRASES = (
    r"confidential|in confidence|in camera|in private|part (?:ii|2|two|b)|pt (?:ii|2)|(?:non|not) public"
    r"|(?:closed|private|exempt|restricted|executive|reserved) (?:session|meeting|item|business|minute|agenda)s?"
    r"|exempt information|not for (?:publication|release)|(?:do not|dont|not to be) publish(?:ed)?"
    r"|(?:commercially|official) sensitive|(?:public|press) (?:were |was )?excluded"
    r"|exclusion of (?:the )?(?:press|public)"
    r"|[cg]yfrinachol|rhan (?:ii|2|dau|b)|(?:sesiwn|eitem|eitemau|cyfarfod) (?:[cg]aeedig|[pb]reifat|eithriedig)"
    r"|yn breifat|(?:nid|ddim) iw [cg]h?yhoeddi"
)
_WORDS = r"private|exempt(?:ion|ed)?|restricted|sensitive|secret|withheld|confidentiality|conf|[pb]reifat|eithriedig"
_WORDS += r"|cyfrinachedd|cyfyngedig|sensitif"
"""These mark a row only when they stand alone. "Private hire licences" is an ordinary subject."""
_PUBLIC = (
    r"(?:not|non) (?:confidential|exempt|private|restricted)|(?:ddim yn|nid yw?n|heb fod yn) gyfrinachol|unrestricted"
    r"|public|publish(?:ed|able)?|publication|part (?:i|1|one|a)|open(?= session| meeting)|rhan (?:i|1|un|a)"
    r"|[cg]yhoeddus|cyhoeddi|sesiwn agored"
)
_FILLERS = word_set(
    "is it this was in the a an and or for to be of y n yes no ie na yn held taken marked strictly highly item items"
    " session meeting business matter matters information info decision decisions action actions minutes interest"
    " interests budget budgets log register agenda only flag status reason paragraph para category level eitem eitemau"
    " sesiwn cyfarfod penderfyniad penderfyniadau materion rheswm"
)
_MENTION = re.compile(rf"(?<!not )(?<!non )(?<!ddim yn )\b(?:{_PHRASES})\b")
_MARKER = re.compile(rf"\b(?:(?P<open>{_PUBLIC})|{_PHRASES}|{_WORDS})\b")
_SUBJECT = re.compile(
    r"\b(?:confidential (?:(?:paper|document) )?(?:waste|shredding|recycling|destruction|storage|bins?)"
    r"|confidential (?:help ?lines?|hotlines?|(?:advice|phone|support) lines?|(?:counselling|listening) services?)"
    r"|confidential (?:reporting|whistle ?blowing|information|data) (?:polic(?:y|ies)|procedures?|code|lines?|training)"
    r"|confidential (?:(?:staff|members?|patients?) )?(?:surveys?|questionnaires?|ballots?|suggestions? box(?:es)?)"
    r"|(?:for|storage of|disposal of|stor(?:e|ing)|shred(?:ding)?|handling) confidential"
    r" (?:papers|paperwork|documents|records|files|information|data|post|mail|calls|conversations)"
    r"|private meeting (?:rooms?|spaces?|pods?)"
    r"|part (?:ii|2|two|b)(?= of (?!.*\b(?:meeting|agenda|minutes|session|business)\b))"
    r"|(?:g?wastraff|llinell gymorth|g?wasanaeth cwnsela) [cg]yfrinachol)\b"
)
"""Everyday subjects whose names contain a marker. A "confidential settlement" is not one: it may be Part II."""
_CLASSIFIES = re.compile(r"(?:agenda |meeting )?(?:part|rhan)|visibility|sensitivity|privacy|(?:protective )?marking")
_MAY_CLASSIFY = re.compile(r"(?:meeting |session )type|session|sesiwn|access|(?:security )?classification|mynediad")
_OPEN_OR_CLOSED = re.compile(r"(?:open (?:or )?)?closed|(?:agored (?:neu )?)?[cg]aeedig")
_SEPARATOR = re.compile(r"[()\[\]:;,/|]|\s[-–—]\s|\.\s")
_YES = frozenset({"yes", "y", "true", "1", "x", "ie", "ydy", "ydi", "oes", "do", "✓", "✔", "☑", "✅"})
_NO = frozenset({"no", "n", "false", "0", "na", "nac ydy", "nac ydi", "nac oes", "naddo", "nage", "☐"})
_BLANK = frozenset({"", "-", "–", "—", "n a", "none", "not applicable", "dim"})
_CLOSED = frozenset({"closed", "caeedig", "ar gau", "ii", "2", "two", "b"})
_OPEN = frozenset({"open", "agored", "i", "1", "one", "a", "official", "normal"})
_MAX_QUOTED = 60


def find_marker_columns(table: Table) -> None:
    """Note the columns that say whether a row is confidential, so that they are not reported as unused."""
    if columns := [column for column, heading in table.headings.items() if _classify(heading, table.part)]:
        table.columns[CONFIDENTIAL] = columns


def leave_out_confidential(table: Table) -> None:
    """Drop the rows that are marked as confidential. Ask about those that may be, and drop them until it is settled."""
    kinds = {
        column: _classify(table.headings[column], table.part)
        for column in table.columns.get(CONFIDENTIAL, ())
        if any(column in cells for cells in table.rows.values())
    }
    stored = {at for name, columns in table.columns.items() if name != CONFIDENTIAL for at in columns}
    marked: list[int] = []
    doubtful: dict[int, str] = {}
    are_ordinary, remarks = True, _map_doubtful_comments(table)
    for number, section in list(_list_sections(table)):
        listed = list(_list_signs(table, number, kinds, stored))
        listed += [(_Access.UNCLEAR, remarks[number])] if number in remarks else []
        signs = dict(listed)
        heading = "" if _Access.OPEN in signs else section
        if _Access.CONFIDENTIAL in signs:
            marked.append(number)
        elif words := signs.get(_Access.UNCLEAR) or heading:
            doubtful[number] = words[:_MAX_QUOTED]
            doubts = {text for access, text in listed if access is _Access.UNCLEAR}
            are_ordinary &= not heading and doubts == {table.text(number, "title")} and _only_names_subject(words)
    if doubtful:
        question = Question(
            kind="confidential",
            sheet=table.sheet.name,
            rows=tuple(doubtful),
            detail="; ".join(dict.fromkeys(doubtful.values())),
            options=(Option(LEAVE_OUT, "confidential"), Option(IMPORT, "open")),
            presumed=IMPORT if are_ordinary else "",
        )
        if (answer := table.review.ask(question)) == LEAVE_OUT:
            marked += doubtful
        elif not answer:
            table.rows = {number: cells for number, cells in table.rows.items() if number not in doubtful}
    if marked:
        table.confidential = {number: table.rows[number] for number in sorted(marked)}
        table.skip("confidential", *sorted(marked))


def _map_doubtful_comments(table: Table) -> dict[int, str]:
    """Return a line of a cell's comment that suggests confidentiality, by row. The first is often only its author."""
    lines = ((number, line) for (number, _), text in table.sheet.comments.items() for line in text.splitlines())
    return {number: line for number, line in lines if _suggests_confidential(line)}


def _list_sections(table: Table) -> Iterator[tuple[int, str]]:
    """Yield each record's row, with the sheet name or heading above it that suggests it is confidential, or ""."""
    whole_sheet = section = table.sheet.name if _suggests_confidential(table.sheet.name) else ""
    for number in sorted({*table.titles, *table.rows}):
        texts = table.titles.get(number) or [cell.text for cell in table.rows[number].values()]
        is_title = number in table.titles
        is_lone = not is_title and len(texts) == 1 and not all(table.text(number, name) for name in NEEDED[table.part])
        may_be_heading = is_title or is_lone or all(map(_read_marker, texts))
        if may_be_heading and any(map(_suggests_confidential, texts)):
            section = " ".join(texts)
        elif may_be_heading and _read_marker(_SEPARATOR.split(texts[0])[0]) is _Access.OPEN:
            section = whole_sheet
        elif not is_title:
            yield number, section
            continue
        if not is_title:
            table.skip("title", number)


def _list_signs(
    table: Table, number: int, kinds: dict[int, _Heading | None], stored: set[int]
) -> Iterator[tuple[_Access, str]]:
    cells = table.rows[number]
    for column, kind in kinds.items():
        cell = cells.get(column, Cell(""))
        if access := _read_answer(cell, kind):
            yield access, f"{table.headings[column]}: {cell.text}".rstrip(": ")
    for column, cell in cells.items():
        if not cell.is_number and _suggests_confidential(cell.text):
            is_plain = column not in stored and _read_marker(cell.text) is _Access.CONFIDENTIAL
            yield _Access.CONFIDENTIAL if is_plain else _Access.UNCLEAR, cell.text


def _read_marker(text: str) -> _Access | None:
    """Read text that says nothing but "Part II" or "Public". It is unclear if it says both."""
    words = folded(text)
    if not _FILLERS.issuperset(word for word in _MARKER.sub(" ", words).split() if not word.isdecimal()):
        return None
    levels = {_Access.OPEN if match["open"] else _Access.CONFIDENTIAL for match in _MARKER.finditer(words)}
    return _Access.UNCLEAR if len(levels) > 1 else next(iter(levels), None)


def _suggests_confidential(text: str) -> bool:
    words = folded(text)
    if not _MARKER.search(words):
        return False
    tags = map(_read_marker, _SEPARATOR.split(text))
    return _MENTION.search(words) is not None or any(tag in {_Access.CONFIDENTIAL, _Access.UNCLEAR} for tag in tags)


def _only_names_subject(title: str) -> bool:
    """Return whether every marker in a title is part of an everyday subject, as in "confidential waste contract"."""
    rest = "; ".join(_SUBJECT.sub("subject", folded(piece)) for piece in _SEPARATOR.split(title))
    return not _suggests_confidential(rest)


@lru_cache(maxsize=256)
def _classify(heading: str, part: Part) -> _Heading | None:
    words, access = folded(heading), _read_marker(heading)
    if access is _Access.OPEN:
        return _Heading.YES_IS_OPEN
    # On other sheets, "Closed" means finished.
    is_open_or_closed = part is Part.DECISIONS and _OPEN_OR_CLOSED.fullmatch(words)
    names_both = _suggests_confidential(heading) and {"open", "agored", "public"} & set(words.split()) and not access
    if access is _Access.UNCLEAR or is_open_or_closed or names_both or _CLASSIFIES.fullmatch(words):
        return _Heading.CLASSIFIES
    if _suggests_confidential(heading):
        return _Heading.YES_IS_CONFIDENTIAL
    return _Heading.MAY_CLASSIFY if _MAY_CLASSIFY.fullmatch(words) else None


def _read_answer(cell: Cell, kind: _Heading | None) -> _Access | None:
    """Read a cell in a column about confidentiality. Return None if it says nothing."""
    text = folded(cell.text) or cell.text.rstrip("\ufe0f")
    if cell.uncalculated or cell.error or cell.struck or cell.partly_struck or "?" in cell.text:
        return _Access.UNCLEAR
    if text in _BLANK:
        return _Access.UNCLEAR if kind is _Heading.YES_IS_OPEN else None
    if kind in {_Heading.YES_IS_CONFIDENTIAL, _Heading.YES_IS_OPEN} and text in _YES | _NO:
        return _Access.OPEN if (text in _YES) == (kind is _Heading.YES_IS_OPEN) else _Access.CONFIDENTIAL
    # A number or a letter is a part of the agenda only under a heading such as "Part".
    if kind is _Heading.CLASSIFIES or len(text) > len("two"):
        if text in _CLOSED:
            return _Access.CONFIDENTIAL
        if text in _OPEN:
            return _Access.OPEN
    return _read_marker(cell.text) or (None if kind is _Heading.MAY_CLASSIFY else _Access.UNCLEAR)


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """A row of a sheet, with its text by the names in `COLUMNS`. Amounts are in whole units."""

    part: Part
    sheet: str
    row: int
    cells: Mapping[str, str]
    is_finished: bool = False
    """The row is an action that is done. It is not imported, but closes the same action from an earlier import."""
    is_confirmed: bool = False
    """Someone chose to import the row, although the sheet marks it as no longer current."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Lines:
    """The result of reading a workbook of earlier records.

    `lacking` has the required columns that each sheet lacks, and `long` the sheets with too many rows. `known` is true
    if any sheet was recognised, and `unknown` names the others. A sheet has no lines while a question about its columns
    or cells is unanswered.
    """

    lines: tuple[Line, ...]
    lacking: Mapping[str, tuple[str, ...]]
    unknown: tuple[str, ...]
    known: bool
    long: tuple[str, ...] = ()
    faults: tuple[tuple[str, int, str, str], ...] = ()
    """The sheet, row, field and finding code of each cell that cannot be used as it is."""
    review: Review = field(default_factory=Review)
    date_order: DateOrder = DateOrder.DAY_FIRST
    """The order of every date in the lines."""
    confidential: tuple[Line, ...] = ()
    """The confidential rows, without their amounts. They are read only to find any record that they have already."""


def lines_in(
    sheets: Workbook,
    answers: Mapping[str, str] | None = None,
    usual_order: DateOrder = DateOrder.DAY_FIRST,
    currency: str = STERLING,
) -> Lines:
    """Read every sheet, with the answers to the questions of an earlier reading and the committee's order of dates."""
    book = [_from_text(*item) for item in sheets.items()] if isinstance(sheets, Mapping) else sheets
    reader = _Reader(Review(answers or {}), currency)
    notes = (cell for sheet in book if is_notes(sheet.name) for row in sheet.rows.values() for cell in row.values())
    units = [unit for cell in notes if (unit := find_unit(cell.text, currency))]
    unknown, known = [], False
    for sheet in book:
        if (part := part_of(sheet.name)) is not None and not sheet.hidden:
            known = True
            reader.read(sheet, part, units)
        elif sheet.rows or sheet.skipped:
            reader.review.skip(sheet.name, "hidden-sheet" if sheet.hidden else "sheet")
            unknown += [] if is_notes(sheet.name) else [sheet.name]
    date_order, order = reader.finish(usual_order), list(Part)
    return Lines(
        lines=tuple(sorted(reader.lines, key=lambda line: order.index(line.part))),
        lacking=reader.lacking,
        unknown=tuple(unknown),
        known=known,
        long=tuple(reader.long),
        faults=tuple(reader.faults),
        review=reader.review,
        date_order=date_order,
        confidential=tuple(line for table, _ in reader.tables for line in _read_confidential(table, date_order)),
    )


def _read_confidential(table: Table, order: DateOrder) -> Iterator[Line]:
    """Read what identifies each confidential row. No question or note is about them, as they are not imported."""
    table = replace(table, rows=dict(table.confidential), review=Review())
    settle_days([table], order)
    names = [name for name in table.columns if name not in _UNSTORED | SUMS]
    for number, cells in table.rows.items():
        filled = {name: [cells[at] for at in table.columns[name] if at in cells] for name in names}
        texts = {name: _join(name, filled[name], table.currency) for name in names}
        yield Line(part=table.part, sheet=table.sheet.name, row=number, cells=texts)


def _from_text(name: str, rows: Sequence[Sequence[str]]) -> Sheet:
    cells = ({column: Cell(text) for column, text in enumerate(row) if text} for row in rows)
    return Sheet(name=name, rows={number: row for number, row in enumerate(cells, 1) if row})


@dataclass(slots=True)
class _Reader:
    review: Review
    currency: str
    lines: list[Line] = field(default_factory=list)
    lacking: dict[str, tuple[str, ...]] = field(default_factory=dict)
    long: list[str] = field(default_factory=list)
    faults: list[tuple[str, int, str, str]] = field(default_factory=list)
    tables: list[tuple[Table, dict[int, str]]] = field(default_factory=list)
    """Each table with the answers about its rows. Its dates can be read only once every table is known."""

    def read(self, sheet: Sheet, part: Part, units: list[Unit]) -> None:
        if len(sheet.rows) - len(sheet.hidden_rows) > 2 * MAX_LINES:
            self.long.append(sheet.name)
            return
        table = find_table(sheet, part, self.review, self.currency)
        table.units += units
        find_marker_columns(table)
        self.faults += [(sheet.name, number, "", "earlier-second-table") for number in table.other_headings]
        if table.other_headings or not (table.rows or table.headings) or not choose_columns(table):
            return
        if missing := tuple(name for name in NEEDED[part] if name not in table.columns):
            self.lacking[sheet.name] = missing
            return
        sums, called_total = list_totals(table)
        if sums:
            table.skip("total", *sums)
        if len(table.rows) > MAX_LINES:
            self.long.append(sheet.name)
            return
        leave_out_confidential(table)
        self.tables.append((table, _ask_about_rows(table, called_total)))

    def finish(self, usual_order: DateOrder) -> DateOrder:
        """Read the rows of the tables that wait for no answer, and return the order of their dates."""
        order, waiting = settle_days([table for table, _ in self.tables], usual_order)
        for table, answers in self.tables:
            if settle_cells(table) and table.sheet.name not in waiting:
                self._read_rows(table, answers)
        return order

    def _read_rows(self, table: Table, answers: Mapping[int, str]) -> None:
        sheet = table.sheet.name
        columns = {name: columns for name, columns in table.columns.items() if name not in _UNSTORED}
        for name, positions in columns.items():
            for column in positions if table.rows else ():
                reason = "remaining" if name == "decided" and table.states_remaining else f"as-{name}"
                self.review.explain(sheet, reason, column=table.name(column))
                if column in table.sheet.hidden_columns:
                    self.review.explain(sheet, "hidden", column=table.name(column))
                if rows := [
                    number for number, cells in table.rows.items() if column in cells and cells[column].formula
                ]:
                    self.review.explain(sheet, "formula", rows, table.name(column))
        for number, cells in table.rows.items():
            by_field = {name: [cells[at] for at in positions if at in cells] for name, positions in columns.items()}
            if not any(by_field.values()):
                self.review.skip(sheet, "empty", [number])
                continue
            texts = {name: _join(name, filled, self.currency) for name, filled in by_field.items()}
            if "who" in texts:
                texts["who"] = split_former(texts["who"])[0]
            if table.states_remaining:
                texts["decided"] = _subtract(texts["amount"], texts["decided"], self.currency)
            answer = answers.get(number)
            if answer != FINISHED and self._has_fault(table, number, by_field):
                continue
            self._read_links(table, number, texts)
            flags = {"is_finished": answer == FINISHED, "is_confirmed": answer == IMPORT}
            self.lines.append(Line(part=table.part, sheet=sheet, row=number, cells=texts, **flags))

    def _has_fault(self, table: Table, number: int, by_field: Mapping[str, list[Cell]]) -> bool:
        before = len(self.faults)
        for name, cells in by_field.items():
            for cell in cells:
                if cell.uncalculated or cell.error or cell.partly_struck:
                    code = "earlier-partly-struck" if cell.partly_struck else "earlier-formula"
                    self.faults.append((table.sheet.name, number, name, code))
        return len(self.faults) > before

    def _read_links(self, table: Table, number: int, texts: dict[str, str]) -> None:
        """Keep the link behind a cell of minutes. No other record has a place for one."""
        cells = table.rows[number]
        linked = [column for column, cell in cells.items() if cell.link and cell.link.rstrip("/") not in cell.text]
        if table.part is Part.MINUTES:
            own = [column for column in linked if column in table.columns.get("link", ())]
            for column in (own or ([] if texts.get("link") else linked))[:1]:
                texts["link"] = cells[column].link
                linked.remove(column)
        for column in linked:
            self.review.skip(table.sheet.name, "link", [number], table.name(column))


def _join(name: str, cells: list[Cell], currency: str) -> str:
    texts = [cell.text for cell in cells if cell.text]
    if name not in SUMS or len(texts) <= 1:
        return ": ".join(dict.fromkeys(texts))
    amounts = [sum_typed(text, currency) for text in texts if text.strip("-–—")]
    pence = [amount for amount in amounts if isinstance(amount, int)]
    return f"{Decimal(sum(pence)) / 100:f}" if len(pence) == len(amounts) else " + ".join(texts)


def _subtract(amount: str, remaining: str, currency: str) -> str:
    """Return a budget's spending. If that can't be worked out, return text that is then refused as an amount."""
    if not remaining:
        return ""
    total, left = sum_typed(amount, currency), sum_typed(remaining, currency)
    if isinstance(total, int) and isinstance(left, int) and 0 <= left <= total:
        return f"{Decimal(total - left) / 100:f}"
    return f"{amount} − {remaining}"


def _ask_about_rows(table: Table, called_total: list[int]) -> dict[int, str]:
    """Ask about rows that may not be current records. Drop those that are left out, or are waiting for an answer."""
    groups: defaultdict[str, list[int]] = defaultdict(list)
    totals = set(called_total)
    for number in table.rows:
        if reason := "total" if number in totals else _find_doubt(table, number):
            groups[reason].append(number)
    answers: dict[int, str] = {}
    for reason, rows in groups.items():
        is_about_actions = table.part is Part.ACTIONS and reason not in {"total", "former"}
        options = (Option(FINISHED if is_about_actions else LEAVE_OUT), Option(IMPORT))
        statuses = dict.fromkeys(table.text(number, STATUS) for number in rows) if reason == "status" else ()
        is_ordinary = is_about_actions and reason == "status" and all(map(suggests_unfinished, statuses))
        question = Question(
            kind=reason,
            sheet=table.sheet.name,
            rows=tuple(rows),
            detail=", ".join(statuses),
            options=options,
            presumed=IMPORT if is_ordinary else "",
        )
        answer = table.review.ask(question)
        answers |= dict.fromkeys(rows, answer)
        if answer == LEAVE_OUT:
            table.skip("chosen", *rows)
        elif not answer:
            for number in rows:
                del table.rows[number]
    return answers


def _find_doubt(table: Table, number: int) -> str:
    """Return the kind of question that a row raises, or ""."""
    cells, part = table.rows[number], table.part
    stored = {column for name, columns in table.columns.items() if name not in _UNSTORED for column in columns}
    remarks = [cell.text for column, cell in cells.items() if column not in stored] + [table.text(number, "due")]
    closed = [cells[column] for column in table.columns.get(CLOSED, ()) if column in cells]
    title = table.text(number, "title")
    if number in table.over or any(says_over(text, part) for text in remarks) or any(map(_says_yes, closed)):
        return f"over-{part}"
    is_denied = any(denies_current(table.headings.get(at, ""), cells[at].text) for at in cells)
    if (part is not Part.DECISIONS and is_denied) or (part is Part.ACTIONS and is_tagged_done(title)):
        return f"over-{part}"
    if part is Part.INTERESTS and says_nil(title) and not says_nil(table.text(number, "kind")):
        return "nil"
    if split_former(table.text(number, "who"))[1]:
        return "former"
    if any(cell.struck for column, cell in cells.items() if column in stored):
        return "struck"
    return "" if says_current(table.text(number, STATUS)) else "status"


def _says_yes(cell: Cell) -> bool:
    """Read a column such as "Completed", which can hold a tick, a date, a word or a percentage."""
    if cell.is_number or cell.text.endswith("%"):
        return cell.text.rstrip(" %") in {"1", "100"}
    return not says_current(cell.text)
