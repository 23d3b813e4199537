"""Writes a paper as one accessible web page, with no scripts or external resources."""

import re
from dataclasses import dataclass
from functools import cache
from html import escape
from pathlib import Path

from bot.documents.model import Bullets, Heading, Paper, Para, Part, Run, Table
from bot.documents.model.paper import mended
from bot.documents.writers.layout import contents_at, said, titles

STYLE = Path(__file__).with_name("page.css")
NOTHING_ELSE = "default-src 'none'; style-src 'unsafe-inline'; img-src data:"
"""The page's Content Security Policy."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Way:
    """A link to another page. `lang` is the target's language (such as cy), if it differs."""

    words: str
    address: str
    lang: str = ""


def write(
    paper: Paper, *, home: Way | None = None, other: Way | None = None, skip: str = "", figure: str = "", logo: str = ""
) -> str:
    """Render a paper as a complete HTML page.

    `home` links to the index, and `other` to the same page in the other language. `skip` is the text of the skip link
    for keyboard users. `figure` is HTML to put below the status, which the caller must have escaped. `logo` is the
    address of a picture on the same site.
    """
    paper = mended(paper)
    page_title = " – ".join(text for text in (paper.subtitle, paper.title, paper.body) if text)
    skip_link = f'<a class="skip" href="#main">{escape(skip)}</a>' if skip else ""
    lines = (("lead", paper.subtitle), ("status", paper.status))
    picture = f'<img src="{escape(logo)}" alt="">' if logo else ""
    policy = f"{NOTHING_ELSE} 'self'" if logo else NOTHING_ELSE
    head = "".join(f'<p class="{look}">{escape(words)}</p>' for look, words in lines if words)
    return (
        f'<!doctype html>\n<html lang="{escape(paper.lang)}"><head><meta charset="utf-8">'
        f'<meta http-equiv="Content-Security-Policy" content="{policy}">'
        '<meta name="viewport" content="width=device-width, initial-scale=1">'
        f"<title>{escape(page_title)}</title><style>{_load_style()}</style></head>\n<body>{skip_link}"
        f"<header>{picture}<strong>{escape(paper.body)}</strong>{_render_link(home)}{_render_link(other)}</header>\n"
        f'<main id="main"><h1>{escape(paper.title)}</h1>{head}{figure}\n{inner(paper)}</main>\n'
        f"<footer>{escape(paper.foot)}</footer></body></html>\n"
    )


def inner(paper: Paper) -> str:
    """Render everything below a paper's title as HTML. The paper must already have been through `mended`."""
    marked = titles(paper)
    parts = [_render_part(part, _render_anchor(part, marked)) for part in paper.parts]
    if marked:
        parts.insert(contents_at(paper.parts), _render_contents(paper.contents, marked))
    if paper.marking:
        parts.insert(0, f'<p class="marking"><strong>{escape(paper.marking)}</strong></p>')
    return "\n".join(parts)


@cache
def _load_style() -> str:
    return re.sub(r"\s*([{};,])\s*|\n", r"\1", STYLE.read_text(encoding="utf-8"))


def _render_link(way: Way | None) -> str:
    if not way:
        return ""
    lang = f' lang="{escape(way.lang)}" hreflang="{escape(way.lang)}"' if way.lang else ""
    return f'<a href="{escape(way.address)}"{lang}>{escape(way.words)}</a>'


def _render_anchor(part: Part, marked: tuple[Heading, ...]) -> str:
    return next((f' id="part-{at}"' for at, entry in enumerate(marked) if entry is part), "")


def _render_contents(name: str, marked: tuple[Heading, ...]) -> str:
    lines = (
        f'<li{" class=under" if entry.level > 1 else ""}><a href="#part-{at}">{escape(said(entry.runs))}</a></li>'
        for at, entry in enumerate(marked)
    )
    return f'<nav aria-labelledby="contents"><h2 id="contents">{escape(name)}</h2><ol>{"".join(lines)}</ol></nav>'


def _render_part(part: Part, place: str) -> str:
    match part:
        case Heading():
            marking = f'<p class="new-page"><strong>{escape(part.marking)}</strong></p>' if part.marking else ""
            return f"{marking}<h{part.level + 1}{place}>{_render_runs(part.runs)}</h{part.level + 1}>"
        case Para():
            look = f' class="{part.look}"' if part.look else ""
            return f"<p{look}>{_render_runs(part.runs)}</p>"
        case Bullets():
            tag = "ol" if part.numbered else "ul"
            return f"<{tag}>{''.join(f'<li>{_render_runs(item)}</li>' for item in part.items)}</{tag}>"
        case Table():
            return _render_pasted_table(part) if part.is_pasted else _render_table(part)


def _render_table(table: Table) -> str:
    """Write a table in a frame that scrolls. On a phone, the style sheet stacks a wide table's cells under labels."""
    right = [' class="figure"' if place in table.figures else "" for place in range(len(table.columns))]
    head = (f'<th scope="col"{look}>{escape(name)}</th>' for name, look in zip(table.columns, right, strict=True))
    labels = [f' data-label="{escape(heading)}"{look}' for heading, look in zip(table.columns, right, strict=True)]
    rows = (
        f"<tr>{''.join(f'<td{label}>{_render_runs(cell)}</td>' for cell, label in zip(row, labels, strict=True))}</tr>"
        for row in table.rows
    )
    about = escape(table.about)
    cols = (f'<col style="width:{100 * width // sum(table.widths)}%">' for width in table.widths)
    return (
        f'<div class="wide" role="region" aria-label="{about}" tabindex="0"><table><caption>{about}</caption>'
        f"<colgroup>{''.join(cols)}</colgroup><thead><tr>{''.join(head)}</tr></thead><tbody>{''.join(rows)}</tbody></table></div>"
    )


def _render_pasted_table(table: Table) -> str:
    """Write a table that scrolls on a phone too. The style sheet stacks cells only if there is a colgroup."""
    right = [' class="figure"' if place in table.figures else "" for place in range(len(table.columns))]
    names = (f'<th scope="col"{look}>{escape(name)}</th>' for name, look in zip(table.columns, right, strict=True))
    head = f"<thead><tr>{''.join(names)}</tr></thead>" if table.has_headings else ""
    rows = (
        f"<tr>{''.join(f'<td{look}>{_render_runs(cell)}</td>' for cell, look in zip(row, right, strict=True))}</tr>"
        for row in table.rows
    )
    return f'<div class="wide" tabindex="0"><table>{head}<tbody>{"".join(rows)}</tbody></table></div>'


def _render_runs(runs: tuple[Run, ...]) -> str:
    return "".join(map(_render_run, runs))


def _render_run(run: Run) -> str:
    words = escape(run.words)
    words = f"<strong>{words}</strong>" if run.bold else words
    words = f'<a href="{escape(run.link)}">{words}</a>' if run.link else words
    return f'<span lang="{escape(run.lang)}">{words}</span>' if run.lang else words
