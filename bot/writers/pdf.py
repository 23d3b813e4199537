"""A paper as a PDF that screen readers can read: typst refuses what would break PDF/UA."""

from __future__ import annotations

import json
import re
from functools import cache
from itertools import zip_longest
from typing import Any

import typst

from bot.papers import Bullets, Heading, Paper, Para, Part, Run, Table
from bot.papers.awkward import legible, mended, spelt
from bot.writers.font import FOLDER, known
from bot.writers.room import TALL, columns, contents_at, in_pieces, leads_to, said, titles

LOOK = FOLDER.with_name("paper.typ")
WIDTH = 481.8
"""Of an A4 page between its margins, in points."""
INSET = 10
MUCH = 50_000
"""Letters of a paper after which typst is made to forget what it worked out for it: up to 15 MB each time."""
ROUNDS = 11
"""It forgets what was not asked for in ten compilations."""


def write(paper: Paper) -> bytes:
    """The same paper gives the same bytes, on each machine: no font of the system is used."""
    tree = json.dumps(_tree(mended(paper, lambda words: spelt(legible(words), known()))), ensure_ascii=False)
    written = typst.compile(
        LOOK.read_bytes(),
        font_paths=_fonts(),
        sys_inputs={"paper": tree},
        pdf_standards=["ua-1"],
        timestamp=int(paper.at.timestamp()),
    )
    if not isinstance(written, bytes):
        raise TypeError("typst gave no file")
    for _ in range(ROUNDS if len(tree) > MUCH else 0):
        typst.compile(b"", font_paths=_fonts())
    return written


@cache
def _fonts() -> typst.Fonts:
    return typst.Fonts(include_system_fonts=False, include_embedded_fonts=False, font_paths=[FOLDER])


def _tree(paper: Paper) -> dict[str, Any]:
    lang, _, region = paper.lang.partition("-")
    parts = [_part(part, after) for part, after in zip_longest(paper.parts, paper.parts[1:])]
    if titles(paper):
        parts.insert(contents_at(paper.parts), {"kind": "contents", "title": paper.contents})
    name = ": ".join(one for one in (paper.title, paper.subtitle) if one)
    return {
        "name": name, "about": paper.status, "lang": lang, "region": region or None, "parts": parts,
        "page_of": [
            {"place": one[1:-1], "words": one} if one in {"{page}", "{pages}"} else {"words": one}
            for one in re.split("({pages?})", paper.page_of)
        ],
        **{one: in_pieces(getattr(paper, one), WIDTH / 2.3) for one in ("title", "subtitle", "body", "status", "foot")},
        "marking": paper.marking,
    }  # fmt: skip


def _part(part: Part, after: Part | None) -> dict[str, Any]:
    match part:
        case Heading():
            runs = _runs(part.runs, WIDTH * 0.7)
            return {"kind": "heading", "level": part.level, "runs": runs, "marking": part.marking}
        case Para():
            return {
                "kind": "para", "look": part.look, "runs": _runs(part.runs, WIDTH - 20),
                "stays": leads_to(part, after),
                "tall": len(said(part.runs)) >= TALL,
            }  # fmt: skip
        case Bullets():
            return {
                "kind": "bullets", "numbered": part.numbered, "items": [_runs(one, WIDTH - 30) for one in part.items]
            }  # fmt: skip
        case Table():
            return _table(part)


def _table(table: Table) -> dict[str, Any]:
    widths = columns(table, WIDTH, INSET)
    inner = [one - INSET for one in widths]
    rows = [
        {
            "cells": [_runs(cell, wide) for cell, wide in zip(row, inner, strict=True)],
            "tall": any(len(said(cell)) > wide * 4 for cell, wide in zip(row, inner, strict=True)),
        }
        for row in table.rows
    ]
    heads = [in_pieces(one, wide, bold=True) for one, wide in zip(table.columns, inner, strict=True)]
    return {"kind": "table", "columns": heads, "widths": widths, "figures": table.figures, "rows": rows}


def _runs(runs: tuple[Run, ...], wide: float) -> list[dict[str, Any]]:
    return [
        {
            "words": in_pieces(one.words, wide, bold=one.bold),
            "bold": one.bold,
            "lang": one.lang.partition("-")[0],
            "link": one.link,
        }
        for one in runs
    ]
