"""Build the public site's index pages: decisions by year, approved minutes and the About page."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING, TypeAlias

from bot.papers import Bullets, Heading, Paper, Para, Run, Table
from bot.rules.parsing.motion_titles import summarise_wording
from bot.text import kind_of_meeting, own
from bot.text.naming import count_titles
from bot.views.papers.books import describe_line, describe_wording, title_of_line
from bot.views.papers.runs import NAME, runs

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence

    from bot.papers import Book, Sheet
    from bot.papers.paper import Part, Runs
    from bot.papers.sheets import Kind, Value
    from bot.services.registers.decisions import DecisionLine
    from bot.services.registers.published import Site
    from bot.text import Words

    List: TypeAlias = tuple[str, int, Sequence[DecisionLine]]

A_PAGE = 200
"""The maximum number of decisions on a page."""
UNSHOWN = frozenset(
    {"total", "left_of_it", "plan_line", "carried_by", "signed_by", "signed_on", "ratified_on", "confirmed_by"}
)
"""Workbook columns that do not fit on a web page. Each decision's notice has the full details."""


def lists(site: Site) -> Iterator[List]:
    """Yield the page name, year and decisions for each page of decisions. The newest page is `index`."""
    name = "index"
    for year, group in groupby(site.decisions, lambda line: site.asked.day(line.at).year):
        lines = tuple(group)
        for at in range(0, len(lines), A_PAGE):
            part = at // A_PAGE + 1
            yield (
                name if name == "index" else f"decisions-{year}{f'-{part}' if part > 1 else ''}",
                year,
                lines[at : at + A_PAGE],
            )
            name = ""
    if name:
        yield name, site.asked.today.year, ()


def decisions(site: Site, page: str, every: Sequence[List], words: Words) -> Paper:
    """Build one page of decisions, newest first. The index page also links to all the other pages."""
    _, year, lines = next(entry for entry in every if entry[0] == page)
    title = words.say("site-decisions", year=str(year))
    parts: list[Part] = [_tabulate_decisions(lines, site, words) if lines else _make_sentence("site-nothing", words)]
    if page == "index":
        others = [
            (words.say("site-decisions", year=str(list_year)), name) for name, list_year, _ in every if name != "index"
        ]
        further = [(words.say(f"site-{name}"), name) for name in ("meetings", "interests", "money", "about")]
        items = tuple((Run(words=label, link=f"{name}.html"),) for label, name in (*further, *others))
        parts += [_make_heading("site-more", words), Bullets(items=items)]
    return _build_page(site, title, parts, words)


def meetings(site: Site, names: Sequence[str], words: Words) -> Paper:
    """Build the page of links to approved minutes, newest first. `names` are the meetings' page names."""
    items: list[Runs] = []
    for meeting, name in zip(site.meetings, names, strict=True):
        kind = kind_of_meeting(site.asked.terms, meeting.kind, words)
        label = words.say("paper-meeting", kind=kind, day=words.date(meeting.held_at, meeting.zone))
        files = [Run(words=ending.upper(), link=f"meetings/{name}.{ending}") for ending in ("docx", "pdf")]
        items.append(
            (
                Run(words=label, link=f"meetings/{name}.html"),
                Run(words=" ("),
                files[0],
                Run(words=", "),
                files[1],
                Run(words=")"),
            )
        )
    parts: list[Part] = [Bullets(items=tuple(items))] if items else [_make_sentence("site-no-minutes", words)]
    return _build_page(site, words.say("site-meetings"), parts, words)


def about(site: Site, words: Words) -> Paper:
    """Build the About page: the members, the hash of the terms of reference and an accessibility note."""
    seats = site.asked.terms.seats
    members = [
        (seat.shown_title, site.names.get(site.holders.get(seat.id) or "", "–"))
        for seat in seats
        if site.holders.get(seat.id) or not seat.kind
    ]
    vacant = (seat.shown_title for seat in seats if seat.kind and not site.holders.get(seat.id))
    members += [(title, "–") for title in count_titles(vacant, words)]
    rows = tuple((runs(words.called(title), words), runs(own(name, NAME), words)) for title, name in members)
    heads = (words.say("column-seat"), words.say("column-member"))
    parts: list[Part] = [
        _make_heading("title-page-members", words),
        Table(about=words.say("site-members-about"), columns=heads, widths=(60, 40), rows=rows),
        _make_heading("title-terms-read", words),
        Para(runs=runs(words.say("site-terms-hash", hash=site.asked.body.terms[:16]), words)),
        _make_heading("site-access", words),
        _make_sentence("site-access-said", words),
    ]
    return _build_page(site, words.say("site-about"), parts, words)


def of_book(site: Site, book: Book, name: str, words: Words) -> Paper:
    """Convert a workbook to a web page with a table for each sheet."""
    parts: list[Part] = []
    for sheet in book.sheets:
        if sheet.key == "wordings":  # Each is beside its own row instead.
            continue
        parts += [Heading(level=1, runs=runs(sheet.name, words)), Para(runs=runs(sheet.said, words))]
        if sheet.rows:
            parts.append(_build_table(sheet, words))
    return _build_page(site, words.say(f"site-{name}"), parts, words)


def _build_table(sheet: Sheet, words: Words) -> Table:
    """Convert a sheet to a table, without the empty columns and those that only an auditor needs."""
    shown = [
        at
        for at, column in enumerate(sheet.columns)
        if column.key not in UNSHOWN and any(row[at] is not None for row in sheet.rows)
    ]
    columns = [sheet.columns[at] for at in shown]
    notes = {(note.row, note.column): note.text for note in sheet.notes}

    def render_cell(row: int, place: int) -> Runs:
        column = sheet.columns[place]
        text = _format_cell(sheet.rows[row][place], column.kind, words)
        note = notes.get((row, column.key))
        return runs(f"{text}\n{note}" if note else text, words)

    rows = tuple(tuple(render_cell(row, place) for place in shown) for row in range(len(sheet.rows)))
    return Table(
        about=sheet.title,
        columns=tuple(column.heading for column in columns),
        widths=tuple(column.width for column in columns),
        rows=rows,
        figures=tuple(at for at, column in enumerate(columns) if column.kind in ("money", "count", "share")),
    )


def _format_cell(value: Value, kind: Kind, words: Words) -> str:
    if value is None:
        return ""
    if isinstance(value, str):
        return value
    if isinstance(value, int):
        return (
            words.money(value).replace("-", "\N{MINUS SIGN}")
            if kind == "money"
            else f"{value}%"
            if kind == "share"
            else words.number(value)
        )
    return words.short_day(value)


def _tabulate_decisions(lines: Iterable[DecisionLine], site: Site, words: Words) -> Table:
    heads = tuple(words.say(f"column-{name}") for name in ("decided-on", "decision", "amount", "result"))
    rows = tuple(_make_row(line, site, words) for line in lines)
    return Table(
        about=words.say("site-decisions-about"), columns=heads, widths=(16, 44, 14, 26), rows=rows, figures=(2,)
    )


def _make_row(line: DecisionLine, site: Site, words: Words) -> tuple[Runs, ...]:
    pence = line.decision.amount_pence
    name: Runs = (Run(words=title_of_line(line, words), link=f"decisions/{line.decision.ref}.html"),)
    if wording := summarise_wording(describe_wording(line.decision, line.decision.title, words), line.decision.title):
        name += runs(f"\n{wording}", words)
    return (
        runs(words.short_day(site.asked.day(line.at)), words),
        name,
        runs(words.money(pence) if pence else "", words),
        runs(describe_line(line, words), words),
    )


def _build_page(site: Site, title: str, parts: list[Part], words: Words) -> Paper:
    body = own(site.asked.body.name, NAME)
    return Paper(
        title=title,
        subtitle="",
        body=body,
        status="",
        lang=f"{words.language}-GB",
        foot=words.say("site-foot", body=body),
        page_of=words.say("paper-page", page="{page}", pages="{pages}"),
        at=site.asked.now,
        parts=tuple(parts),
    )


def _make_heading(key: str, words: Words) -> Heading:
    return Heading(level=1, runs=runs(words.say(key), words))


def _make_sentence(key: str, words: Words) -> Para:
    return Para(runs=runs(words.say(key), words))
