"""Read plain text and Markdown into paragraphs.

No Markdown parser is used, because pasted text is seldom valid Markdown.
"""

import html
import re
from dataclasses import replace
from itertools import groupby

from bot.terms.interview.documents.lines import Row, join_lines, make_margins_caveat, read_table, remove_margins
from bot.terms.interview.documents.paragraphs import (
    MAX_CHARACTERS,
    MAX_PAGES,
    MAX_SENTENCES,
    Paragraph,
    UnreadableDocumentError,
    clean_characters,
    has_words,
    is_title,
    raise_digits,
    split_marker,
)
from bot.terms.interview.state import Caveat

_MAX_LINES = MAX_SENTENCES * 6
_COMMENT = re.compile(r"<!--(?:(?!<!--).)*?-->", re.DOTALL)
_FRONT_MATTER = re.compile(r"\A--- *\n((?:(?:[a-z_-]+:|  )[^\n]*\n){1,40})--- *\n")
_STRUCK = re.compile(
    r"~~(?:[^~\n]|\n(?!\s*\n))+~~|<(s|del|strike)>(?:(?!<\1>).)*?</\1>|(?:.[\u0335\u0336])+", re.DOTALL
)
_RAISED = re.compile(r"<sup>(\d+)</sup>")
_HEADING = re.compile(r"(#{1,6})(?:\s+|(?=[A-Z]))")
_UNDERLINE = re.compile(r"={3,}|-{3,}")
_LINK = re.compile(r"!?\[([^\[\]]*)\]\([^()\s]*(?: \"[^\"]*\")?\)")
_TAG = re.compile(r"</?(?:a|b|i|u|p|em|strong|span|div|sup|sub|br|ul|ol|li|center|font|img)(?: [^<>]*)?/?>")
_EMPHASIS = re.compile(r"(?<![\w*\\])([*_`])(?=[^\s*_])([^*_`]+)(?<=\S)\1(?![\w*])")
_STRONG = re.compile(r"\*{2,3}|(?<![\w_])__(?=[^\W_])|(?<=[^\s_])__(?![\w_])")
_BOLD_LINE = re.compile(r"(?:[\w.()]{1,8}\s+)?(?:\*\*[^*]+\*\*|__[^_]+__|\*[^*\s][^*]*\*)[:.]?")
_ESCAPE = re.compile(r"\\([^\w\s]|_|$)")
_ENTITY = re.compile(r"&#?\w{1,8};")


def read_paragraphs(text: str) -> tuple[list[Paragraph], list[Caveat]]:
    if len(text) > MAX_CHARACTERS * 2:  # Layout and markup may double the length.
        raise UnreadableDocumentError("characters")
    text, comments = _COMMENT.subn("", re.sub(r"\r\n?", "\n", clean_characters(text)))
    text, struck = _STRUCK.subn("", text)
    caveats = [Caveat(code=code) for code, count in (("comments", comments), ("struck", struck)) if count]
    if front := _FRONT_MATTER.match(text):
        text, caveats = (
            text[front.end() :],
            caveats + make_margins_caveat([line.strip() for line in front[1].splitlines()]),
        )
    if text.rstrip("\f\n").count("\f") >= MAX_PAGES:
        raise UnreadableDocumentError("pages")
    pages = [page.splitlines() for page in text.rstrip("\f\n").split("\f")]
    if sum(1 for page in pages for line in page if line.strip()) > _MAX_LINES:
        raise UnreadableDocumentError("sentences")
    pages, margins = remove_margins(pages, is_paged=len(pages) > 1)
    lines = _read_lines([line for page in pages for line in page])
    return _count_lazy_numbers(_read_tables(join_lines(lines))), caveats + margins


def _read_lines(raw_lines: list[str]) -> list[Paragraph]:
    lines: list[Paragraph] = []
    follows_gap = True
    for raw in raw_lines:
        text = raw.strip().lstrip("> ")
        if _UNDERLINE.fullmatch(text) and not follows_gap and is_title(lines[-1].text.lstrip("0123456789. ")):
            lines[-1] = replace(lines[-1], heading_level=1 if text[0] == "=" else 2)
        if "|" in text and "-" in text and not has_words(text):  # the line under the head of a table
            if not follows_gap:
                lines[-1] = replace(lines[-1], is_row=True)
            continue
        indent = len(raw[: len(raw) - len(raw.lstrip())].expandtabs(4))
        line = _read_line(text, indent, follows_row=not follows_gap and lines[-1].is_row)
        if "\t" in raw and not follows_gap and lines[-1].is_row and not split_marker(text)[0]:  # a row with empty cells
            line = replace(line, is_row=True)
        is_blank = text.startswith("```") or not has_words(line.text)
        if not is_blank:
            lines.append(replace(line, follows_gap=follows_gap))
        follows_gap = is_blank
    return lines


def _read_line(text: str, indent: int, *, follows_row: bool) -> Paragraph:
    if heading := _HEADING.match(text):
        return Paragraph(_remove_markup(text[heading.end() :].rstrip("# ")), heading_level=len(heading[1]))
    plain = _remove_markup(text)
    is_row = text.startswith("|") or (follows_row and "|" in text) or _has_tabbed_cells(plain)
    return Paragraph(plain, indent=indent, is_bold=_BOLD_LINE.fullmatch(text) is not None, is_row=is_row)


def _has_tabbed_cells(text: str) -> bool:
    """A table pasted from Word has a tab between its cells. A tab after a number, or within a sentence, is a space."""
    first, _, rest = split_marker(text)[1].lstrip("0123456789").strip().partition("\t")
    return bool(rest) and is_title(first) and not rest.strip()[:1].islower()


def _remove_markup(text: str) -> str:
    text = _RAISED.sub(lambda raised: raise_digits(raised[1]), text)
    text = _TAG.sub(lambda tag: " " if tag[0].startswith(("<br", "<li", "<p")) else "", _LINK.sub(r"\1", text))
    text = _ESCAPE.sub(r"\1", _EMPHASIS.sub(r"\2", _STRONG.sub("", text)))
    return clean_characters(_ENTITY.sub(lambda entity: html.unescape(entity[0]), text)).strip()


def _read_tables(paragraphs: list[Paragraph]) -> list[Paragraph]:
    result: list[Paragraph] = []
    for is_row, group in groupby(paragraphs, lambda paragraph: paragraph.is_row):
        run = list(group)
        result += read_table([_split_cells(row.text) for row in run]) if is_row else run
    return result


def _split_cells(text: str) -> Row:
    return [[Paragraph(cell.strip())] for cell in re.split(r"[|\t]", text) if cell.strip()]


def _count_lazy_numbers(paragraphs: list[Paragraph]) -> list[Paragraph]:
    """Markdown shows a list whose items are all typed "1." as 1, 2, 3."""
    counts: dict[int, int] = {}
    result = []
    for paragraph in paragraphs:
        is_one = paragraph.text.startswith("1. ") and not paragraph.heading_level and not paragraph.is_bold
        counts = {indent: count for indent, count in counts.items() if indent < paragraph.indent + is_one}
        if is_one:
            counts[paragraph.indent] = counts.get(paragraph.indent, 0) + 1
        result.append(
            replace(paragraph, text=f"{counts[paragraph.indent]}{paragraph.text[1:]}") if is_one else paragraph
        )
    return result
