"""Join wrapped lines into paragraphs, remove running heads and page numbers, and read tables."""

import re
from collections import Counter
from dataclasses import replace
from itertools import pairwise

from bot.terms.interview.documents.paragraphs import (
    BULLET,
    Paragraph,
    ends_sentence,
    ends_with_colon,
    has_verb,
    has_words,
    is_title,
    split_marker,
    squeeze,
    starts_with_bare_number,
)
from bot.terms.interview.documents.structure import NUMBERED_LEVEL
from bot.terms.interview.state import Caveat

_MAX_WRAPPED_WIDTH, _MIN_WRAPPED_WIDTH, _FULL = 160, 45, 0.85
_MIN_SPACED_WIDTH, _MIN_SPACED_LINES = 30, 4
_UNFINISHED = re.compile(
    r"(?:\b(?:the|a|an|of|to|by|in|at|for|with|from|than|least(?: \w+)?|within|its|their|any|each|not|no|be|is|are"
    r"|shall|will|must|may|THE|OF|AND)|(?<![;,]) (?:and|or)|[a-z]-)$"
)
_REFERENCE = re.compile(
    r"\b(?:clauses?|paragraphs?|para|sections?|rules?|orders?|articles?|appendix|see)$", re.IGNORECASE
)
_NUMBER_WORD = re.compile(r"one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\w+teen|twenty|thirty|sixty")
_KEEPS_HYPHEN = re.compile(rf"{_NUMBER_WORD.pattern}|non|co|vice|sub|ex|bi|e|self|semi|half|well|by|tie|cross|multi")
_SUFFIX = re.compile(r"(?:ings?|ed|ers?|ly|ships?|ments?|ances?|ences?|able|al|ity|ions?|ness|ees?)")
_OPENS_SENTENCE = re.compile(
    r"(?:The|This|These|There|They|It|An?|In|If|At|Any|All|Each|Every|No|Where|When|Unless|Should|Such) "
)
_MAX_ITEM_LINES = 8
_WORD = re.compile(r"[^\W\d_]+(?:-[^\W\d_]+)*")

_EDGE_LINES, _MAX_LINE_LENGTH, _MAX_QUOTE_LENGTH = 4, 200, 80
_PAGE_LABEL = r"(?:page|tudalen) \d{1,3}(?: (?:of|o) \d{1,3})?|\d{1,3} \| p ?a ?g ?e"
_LABELLED_NUMBER = re.compile(_PAGE_LABEL, re.IGNORECASE)
_PAGE_NUMBER = re.compile(rf"{_PAGE_LABEL}|[-–\[(]? ?\d{{1,3}} ?[-–\])]?|\d{{1,3}} ?(?:/|of) ?\d{{1,3}}", re.IGNORECASE)

Cell = list[Paragraph]
Row = list[Cell]
_MIN_PROSE_WORDS, _MAX_LABEL_WORDS = 6, 8
_PEOPLE_COLUMN = re.compile(r"(?:name|role|member|post|position|job title|organisation)s?", re.IGNORECASE)


def join_lines(lines: list[Paragraph], *, width: int = 0) -> list[Paragraph]:
    """Each line has its typed marker still in its text. `width` is where lines wrap, if they don't show it."""
    lines = _keep_articles(lines)
    width = _find_width(lines) or width
    words = {word for line in lines for word in _WORD.findall(line.text.lower().rpartition(" ")[0].partition(" ")[2])}
    if _is_double_spaced(lines, width):
        lines = [
            replace(line, follows_gap=ends_sentence(above.text)) for above, line in pairwise([Paragraph("."), *lines])
        ]
    groups: list[list[Paragraph]] = []
    for index, (previous, line) in enumerate(pairwise([Paragraph(""), *lines])):
        is_joined = previous.text and line.text and _continues(previous, line, width)
        if is_joined and not _ends_list(groups[-1], lines[index : index + _MAX_ITEM_LINES]):
            groups[-1].append(line)
        else:
            groups.append([line])
    return [_join(group, words) if len(group) > 1 else group[0] for group in groups]


def is_unfinished(text: str) -> bool:
    """Tell whether the text ends in a word or hyphen that can't end a sentence or an item."""
    return _UNFINISHED.search(text[-40:]) is not None


def _keep_articles(lines: list[Paragraph]) -> list[Paragraph]:
    """An "a" before a wide space is a word, and not the letter of an item, unless item "b" comes next."""
    result, next_letter = list(lines), ""
    for index in reversed(range(len(lines))):
        marker, text = split_marker(lines[index].text)
        if marker == "a" and next_letter != "b" and text[:1].islower():
            result[index] = replace(lines[index], text=squeeze(lines[index].text))
        elif marker in {"a", "b"}:
            next_letter = marker
    return result


def _join(lines: list[Paragraph], words: set[str]) -> Paragraph:
    text = "".join(_end_line(line.text, following.text, words) for line, following in pairwise(lines)) + lines[-1].text
    notes = tuple(note for line in lines for note in line.notes)
    return replace(lines[0], text=text, notes=notes, is_bold=all(line.is_bold for line in lines))


def _find_width(lines: list[Paragraph]) -> int:
    """Return the length at which lines wrap, or 0 if they don't."""
    lengths = sorted(
        len(squeeze(line.text))
        for line, following in pairwise(lines)
        if line.text[-1:].isalpha() and following.text[:1].islower() and not split_marker(following.text)[0]
        if not (line.is_row or following.marker) and not is_title(line.text, 4) and line.text.count(" ") > 2  # noqa: PLR2004
    )
    width = lengths[len(lengths) * 2 // 3] if lengths else 0
    longer = sum(len(squeeze(line.text)) > width * 1.5 for line in lines)
    return width if width <= _MAX_WRAPPED_WIDTH and longer <= len(lengths) else 0


def _is_double_spaced(lines: list[Paragraph], width: int) -> bool:
    """Tell whether wrapped lines usually have a blank line between them, which then says nothing about paragraphs."""
    gaps = [
        line.follows_gap
        for above, line in pairwise(lines)
        if len(above.text) > width * _FULL
        and line.text[:1].islower()
        and not (line.marker or split_marker(line.text)[0])
    ]
    return width >= _MIN_SPACED_WIDTH and sum(gaps) >= _MIN_SPACED_LINES and sum(gaps) * 4 > len(gaps) * 3


def _continues(previous: Paragraph, line: Paragraph, width: int) -> bool:
    if previous.is_row or line.is_row or previous.heading_level or line.heading_level or line.marker:
        return False
    before, (marker, text) = squeeze(previous.text), split_marker(line.text)
    ending, length = before[-40:], len(before) + max(0, previous.indent - 8)
    is_full = 0 < width * _FULL < length + len(line.text.split(maxsplit=1)[0])
    is_cut = is_unfinished(before)
    if marker:
        return not line.follows_gap and _is_wrapped_number(ending, marker, text, is_full=is_full)
    if re.search(r"[.…_\t]{3} ?\d+$", ending) or (previous.is_bold != line.is_bold and not text[0].islower()):
        return False
    if ends_sentence(before):
        is_new = line.follows_gap or starts_with_bare_number(text) or (is_title(text, 8) and not ends_sentence(text))
        return not is_new and (is_full or text[0].islower()) and line.indent >= previous.indent
    if ends_with_colon(before) or ending.endswith((";", "; and", "; or")):
        return is_full and not line.follows_gap and text[0].islower() and not text.endswith((";", "; and", "; or"))
    if text[0].islower():
        is_mid_sentence = line.indent > previous.indent or has_verb(f"{before} {text[:6]}")
        return is_full or is_cut or (is_mid_sentence and not line.follows_gap) or length >= _MIN_WRAPPED_WIDTH
    if line.follows_gap:
        return is_cut and is_full
    is_outdented = line.indent < previous.indent and is_title(text, 8) and not ends_sentence(text)
    is_heading = starts_with_bare_number(text) and is_title(text.partition(" ")[2].strip()) and not ends_sentence(text)
    return is_cut or (is_full and not is_outdented and not is_heading and not (before.isupper() and not text.isupper()))


def _ends_list(item: list[Paragraph], following: list[Paragraph]) -> bool:
    """Tell whether a new paragraph follows a list's last item, although the item fills its line."""
    first, last, line = item[0], squeeze(item[-1].text), following[0]
    text = line.text.lstrip()
    if not _is_item(first) or line.indent > first.indent or not text[:1].isupper() or is_unfinished(last):
        return False
    is_outdented = line.indent < item[-1].indent
    if not (_OPENS_SENTENCE.match(text) or ends_sentence(last) or (is_outdented and has_verb(text))):
        return False
    for above, below in pairwise(following):
        if below.follows_gap or ends_with_colon(above.text):
            break
        if below.marker or split_marker(below.text)[0]:
            return not _is_item(below)
    return True


def _is_item(line: Paragraph) -> bool:
    marker = line.marker or split_marker(line.text)[0]
    return marker == BULLET or marker.endswith(")")


def _is_wrapped_number(ending: str, marker: str, text: str, *, is_full: bool) -> bool:
    """Recognise a number that only happens to start a line, as in "under clause / 3.2" or "three / (3) members"."""
    if marker == BULLET or ends_sentence(ending):
        return False
    if marker[0] == "(":
        return marker[1].isdigit() and _NUMBER_WORD.fullmatch(ending.rpartition(" ")[2].lower()) is not None
    if not any(map(str.isdigit, marker)):
        return False
    if _REFERENCE.search(ending) and (text[:1].islower() or not text):
        return True
    starts_list = re.search(r"\b1[.)]?$", marker) is not None
    is_singular_reference = _REFERENCE.search(ending) is not None and not ending.endswith("s")
    return is_full and not starts_list and (is_singular_reference or is_unfinished(ending))


def _end_line(line: str, following: str, words: set[str]) -> str:
    """Return the line with the space or hyphen that joins it to the next. `words` are those seen inside lines."""
    head = re.search(r"(\w+)-$", line[-40:])
    tail = re.match(r"\w+", following)
    if not head or not tail or tail[0] in {"and", "or"}:
        return f"{line} "
    first, second = head[1].lower(), tail[0].lower()
    if (
        f"{first}-{second}" in words
        or not (first + second).isalpha()
        or (tail[0][0].isupper() and not head[1].isupper())
    ):
        return line
    if first + second in words or _SUFFIX.fullmatch(second):
        return line[:-1]
    is_compound = (
        _KEEPS_HYPHEN.fullmatch(first) or second in {"making", "time", "term", "up"} or {first, second} <= words
    )
    return line if is_compound else line[:-1]


def remove_margins(pages: list[list[str]], *, is_paged: bool = True) -> tuple[list[list[str]], list[Caveat]]:
    """Return the pages without the lines that recur at their tops or bottoms, and without blank lines there."""
    pages = [[line for line in page if not _LABELLED_NUMBER.fullmatch(squeeze(line))] for page in pages]
    removed: list[str] = []
    for _ in ("top", "bottom"):
        counts = Counter(key for at, page in enumerate(pages) for key in _list_edge_keys(page, at))
        needed = max(2, sum(1 for page in pages if page) // 3)
        running = {key for key, count in counts.items() if count >= needed} if len(pages) > 1 else set()
        pages = [_trim(page, at, running, removed, is_paged=is_paged)[::-1] for at, page in enumerate(pages)]
    return pages, make_margins_caveat(removed)


def make_margins_caveat(lines: list[str]) -> list[Caveat]:
    """Quote the longest of the lines that were left out, unless they were only page numbers."""
    longest = max((line for line in lines if has_words(line) and not _PAGE_NUMBER.fullmatch(line)), key=len, default="")
    quote = longest if len(longest) <= _MAX_QUOTE_LENGTH else f"{longest[:_MAX_QUOTE_LENGTH]}…"
    return [Caveat(code="margins", facts={"text": quote})] if quote else []


def _list_edge_keys(page: list[str], index: int) -> set[str]:
    lines = [line for line in map(squeeze, page) if line]
    return {key for line in lines[:_EDGE_LINES] for key in _make_keys(line, index)}


def _make_keys(line: str, index: int) -> set[str]:
    """A running line is the same on each page, except for one number that rises with the page."""
    is_body = split_marker(line)[0] or (line[:1].islower() and ends_sentence(line))
    if len(line) > _MAX_LINE_LENGTH or (is_body and not _PAGE_NUMBER.fullmatch(line)):
        return set()
    numbers = re.finditer(r"(?<![\d.])\d{1,3}(?!\d)", line)
    return {line, *(f"{line[: each.start()]}\0{int(each[0]) - index}\0{line[each.end() :]}" for each in numbers)}


def _names_its_page(line: str, index: int) -> bool:
    """Such a line needn't recur: the document may have one page, or a first page that differs."""
    if number := _PAGE_NUMBER.fullmatch(line):
        return int(re.findall(r"\d+", number[0])[0]) == index + 1
    label = re.search(
        rf"(?:^|(?<![a-z] ))\bPage {index + 1}(?: of \d+)?$|\bPage {index + 1} of \d+", line[-_MAX_LINE_LENGTH:]
    )
    return label is not None and not has_verb(line)


def _trim(page: list[str], index: int, running: set[str], removed: list[str], *, is_paged: bool) -> list[str]:
    for at, line in enumerate(map(squeeze, page)):
        if line and ((is_paged and _names_its_page(line, index)) or _make_keys(line, index) & running):
            removed.append(line)
        elif line:
            return page[at:]
    return []


def read_table(table: list[Row]) -> list[Paragraph]:
    rows = [cells for row in table if (cells := [cell for cell in row if cell])]
    parts = [_split_number(row) for row in rows]
    has_prose = any(_is_prose(cells[-1]) for _, cells in parts if len(cells) == 1 or _is_labelled(cells))
    labelled = [_is_prose(cells[1]) for _, cells in parts if _is_labelled(cells)]
    lists_people = bool(rows) and len(rows[0]) > 1 and _PEOPLE_COLUMN.fullmatch(_join_cell(rows[0][0])) is not None
    is_form = any(labelled) and sum(labelled) * 3 >= len(labelled) and not lists_people
    is_data = not is_form and any(len(cells) > 1 for _, cells in parts)
    paragraphs: list[Paragraph] = []
    for row, (number, cells) in zip(rows, parts, strict=True):
        if len(cells) == 1 and (has_prose or not (number or is_data)):
            paragraphs += _number_first(number, cells[0])
        elif is_form and _is_labelled(cells):
            title, notes = _join_cell(cells[0], with_markers=False), _list_notes(cells[:1])
            label = Paragraph(title, cells[0][0].marker, heading_level=NUMBERED_LEVEL, notes=notes)
            paragraphs += _number_first(number, [label, *cells[1]])
        elif any(len(cell) > 1 and _is_prose(cell) for cell in cells) or all(map(_is_prose, cells)):
            paragraphs += _number_first(number, [paragraph for cell in cells for paragraph in cell])
        else:
            paragraphs.append(Paragraph(" | ".join(map(_join_cell, row)), is_row=True, notes=_list_notes(row)))
    return paragraphs


def _split_number(row: Row) -> tuple[str, Row]:
    if len(row) > 1 and len(row[0]) == 1:
        text = _join_cell(row[0]) or row[0][0].marker
        marker, rest = split_marker(text)
        if (marker and not rest) or re.fullmatch(r"\d{1,3}", text):
            return text, row[1:]
    return "", row


def _number_first(number: str, paragraphs: list[Paragraph]) -> list[Paragraph]:
    if not number:
        return paragraphs
    if paragraphs[0].marker:
        return [Paragraph("", number), *paragraphs]
    return [replace(paragraphs[0], marker=number), *paragraphs[1:]]


def _is_labelled(cells: Row) -> bool:
    label = split_marker(_join_cell(cells[0], with_markers=False))[1].lstrip("0123456789 ")
    return len(cells) == 2 and is_title(label, _MAX_LABEL_WORDS)  # noqa: PLR2004 - a label and its text


def _is_prose(cell: Cell) -> bool:
    return (
        any(
            len(paragraph.text.split()) >= _MIN_PROSE_WORDS
            and (ends_sentence(paragraph.text) or has_verb(paragraph.text))
            for paragraph in cell
        )
        or sum(paragraph.marker != "" for paragraph in cell) > 1
    )


def _list_notes(row: Row) -> tuple[str, ...]:
    return tuple(note for cell in row for paragraph in cell for note in paragraph.notes)


def _join_cell(cell: Cell, *, with_markers: bool = True) -> str:
    texts = (f"{each.marker} {each.text}" if with_markers and each.marker != BULLET else each.text for each in cell)
    lines = [squeeze(text) for text in texts]
    return " ".join(
        [*(f"{line};" if line[-1:].isalnum() and with_markers else line for line in lines[:-1]), *lines[-1:]]
    )
