"""Keep confidential rows out of an import, because an imported record cannot be marked as confidential."""

from __future__ import annotations

import re
from collections.abc import Iterator
from enum import Enum, auto
from functools import lru_cache

from bot.imports.cells import Cell
from bot.imports.earlier_layout import CONFIDENTIAL, NEEDED, Part
from bot.imports.earlier_table import Table
from bot.imports.headings import folded
from bot.imports.list_headings import word_set
from bot.imports.review import IMPORT, LEAVE_OUT, Option, Question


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
    are_ordinary = True
    for number, section in list(_list_sections(table)):
        listed = list(_list_signs(table, number, kinds, stored))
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
