"""Writes a paper as a PDF that screen readers can read. Typst rejects anything that would break PDF/UA."""

import json
import re
import unicodedata
from contextlib import suppress
from functools import cache, lru_cache
from itertools import zip_longest
from typing import Any

import typst

from bot.documents.model import Bullets, Heading, Paper, Para, Part, Run, Table
from bot.documents.model.kept import said_in
from bot.documents.model.paper import MISSING, legible, mended, spelt
from bot.documents.writers.layout import (
    FOLDER,
    TALL,
    columns,
    contents_at,
    fit_to_page,
    in_pieces,
    known,
    leads_to,
    said,
    titles,
)
from bot.documents.writers.letterhead_content import find_logo

LOOK = FOLDER.with_name("paper.typ")
WIDTH = 481.8
"""The width of an A4 page between its margins, in points."""
INSET = 10
MUCH = 50_000
"""The source length above which typst's cache is flushed after compiling. It can hold 15 MB per paper."""
ROUNDS = 11
"""The number of empty compilations that flush the cache. Typst evicts entries unused for ten."""


def write(paper: Paper, letterhead: bytes | None = None) -> bytes:
    """Write a PDF, with the letterhead's logo if it has one.

    The same paper gives the same bytes on every machine, unless it has letters that only a system font can show.
    """
    borrowed = frozenset(code for code in _list_other_letters(paper) if _has_system_font(code))
    available = known() | borrowed
    tree = _convert_paper(mended(paper, lambda words: spelt(legible(words), available))) | {"fallback": bool(borrowed)}
    logo = find_logo(letterhead)
    if logo is not None:
        with suppress(typst.TypstError):  # A damaged picture must not stop the minutes.
            return _compile(tree | {"logo": list(logo.blob)})
    return _compile(tree)


def has_missing_letters(paper: Paper) -> bool:
    """Return whether the PDF shows a mark in place of letters that no installed font has."""
    return not all(map(_has_system_font, _list_other_letters(paper)))


def _compile(tree: dict[str, Any]) -> bytes:
    source = json.dumps(tree, ensure_ascii=False)
    written = typst.compile(
        LOOK.read_bytes(),
        font_paths=_load_fonts(with_system=tree["fallback"]),
        sys_inputs={"paper": source},
        pdf_standards=["ua-1"],
        timestamp=tree["timestamp"],
    )
    if not isinstance(written, bytes):
        raise TypeError("typst gave no file")
    for _ in range(ROUNDS if len(source) > MUCH else 0):
        typst.compile(b"", font_paths=_load_fonts())
    return written


def _list_other_letters(paper: Paper) -> set[int]:
    """Return the letters that the bundled font can show neither as they are nor in a plainer form."""
    characters = set(unicodedata.normalize("NFC", said_in(paper)))
    return {ord(character) for character in characters if spelt(character, known()) == MISSING}


@lru_cache(maxsize=4096)
def _has_system_font(code: int) -> bool:
    """Try the letter in regular and bold type. For PDF/UA, typst refuses a letter that no font has."""
    source = f'#set document(title: "-")\n#set text(font: "Liberation Sans")\n\\u{{{code:x}}} #strong[\\u{{{code:x}}}]'
    try:
        typst.compile(source.encode(), font_paths=_load_fonts(with_system=True), pdf_standards=["ua-1"])
    except typst.TypstError:
        return False
    return True


@cache
def _load_fonts(*, with_system: bool = False) -> typst.Fonts:
    return typst.Fonts(include_system_fonts=with_system, include_embedded_fonts=False, font_paths=[FOLDER])


def _convert_paper(paper: Paper) -> dict[str, Any]:
    lang, _, region = paper.lang.partition("-")
    fitted = [fit_to_page(part, WIDTH, INSET) for part in paper.parts]
    parts = [_convert_part(part, after) for part, after in zip_longest(fitted, fitted[1:])]
    if titles(paper):
        parts.insert(contents_at(paper.parts), {"kind": "contents", "title": paper.contents})
    name = ": ".join(text for text in (paper.title, paper.subtitle) if text)
    return {
        "name": name, "about": paper.status, "lang": lang, "region": region or None, "parts": parts,
        "page_of": [
            {"place": bit[1:-1], "words": bit} if bit in {"{page}", "{pages}"} else {"words": bit}
            for bit in re.split("({pages?})", paper.page_of)
        ],
        **{key: in_pieces(getattr(paper, key), WIDTH / 2.3) for key in ("title", "subtitle", "body", "status", "foot")},
        "marking": paper.marking, "timestamp": int(paper.at.timestamp()),
    }  # fmt: skip


def _convert_part(part: Part, after: Part | None) -> dict[str, Any]:
    match part:
        case Heading():
            runs = _convert_runs(part.runs, WIDTH * 0.7)
            return {
                "kind": "heading",
                "level": part.level,
                "runs": runs,
                "marking": part.marking,
                "new_page": part.new_page,
                "anchor": part.anchor,
            }
        case Para():
            return {
                "kind": "para", "look": part.look, "runs": _convert_runs(part.runs, WIDTH - 20),
                "stays": leads_to(part, after), "keep_with_next": part.keep_with_next and leads_to(part, after),
                "tall": len(said(part.runs)) >= TALL, "pages_after": part.pages_after,
            }  # fmt: skip
        case Bullets():
            return {
                "kind": "bullets", "numbered": part.numbered, "stays": leads_to(part, after),
                "items": [_convert_runs(item, WIDTH - 30) for item in part.items],
            }  # fmt: skip
        case Table():
            return {**_convert_table(part), "stays": leads_to(part, after)}


def _convert_table(table: Table) -> dict[str, Any]:
    widths = columns(table, WIDTH, INSET)
    inner = [width - INSET for width in widths]
    rows = [
        {
            "cells": [_convert_runs(cell, wide) for cell, wide in zip(row, inner, strict=True)],
            "tall": any(len(said(cell)) > wide * 4 for cell, wide in zip(row, inner, strict=True)),
        }
        for row in table.rows
    ]
    heads = [in_pieces(name, wide, bold=True) for name, wide in zip(table.columns, inner, strict=True)]
    heads = heads if table.has_headings else []
    return {"kind": "table", "columns": heads, "widths": widths, "figures": table.figures, "rows": rows}


def _convert_runs(runs: tuple[Run, ...], width: float) -> list[dict[str, Any]]:
    return [
        {
            "words": in_pieces(run.words, width, bold=run.bold),
            "bold": run.bold,
            "lang": run.lang.partition("-")[0],
            "link": run.link,
            "anchor": run.anchor,
        }
        for run in runs
    ]
