"""The lists of a published site: decisions by year, approved minutes, and what the body is."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING, TypeAlias

from bot.papers import Bullets, Heading, Paper, Para, Run, Table
from bot.text import kind_of_meeting, own
from bot.views.papers.books import describe_result, status, title_of_line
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
"""Decisions in one list."""
UNSHOWN = frozenset(
    {"total", "left_of_it", "plan_line", "carried_by", "signed_by", "signed_on", "ratified_on", "confirmed_by"}
)
"""Columns of workbooks for which a page has no room: the notice of each decision has it all."""


def lists(site: Site) -> Iterator[List]:
    """The lists of decisions, each with the name of its page, its year and what is in it; the newest is the front."""
    name = "index"
    for year, found in groupby(site.decisions, lambda one: site.asked.day(one.at).year):
        lines = tuple(found)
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
    """One of the lists, newest first; the front leads to all other pages."""
    _, year, lines = next(one for one in every if one[0] == page)
    title = words.say("site-decisions", year=str(year))
    parts: list[Part] = [_listed(lines, site, words) if lines else _sentence("site-nothing", words)]
    if page == "index":
        others = [(words.say("site-decisions", year=str(one)), name) for name, one, _ in every if name != "index"]
        further = [(words.say(f"site-{name}"), name) for name in ("meetings", "interests", "money", "about")]
        items = tuple((Run(words=said, link=f"{name}.html"),) for said, name in (*further, *others))
        parts += [_heading("site-more", words), Bullets(items=items)]
    return _paper(site, title, parts, words)


def meetings(site: Site, names: Sequence[str], words: Words) -> Paper:
    """Approved minutes, newest first: as a page, and as files. `names`: of their pages."""
    items: list[Runs] = []
    for one, name in zip(site.meetings, names, strict=True):
        kind = kind_of_meeting(site.asked.terms, one.kind, words)
        said = words.say("paper-meeting", kind=kind, day=words.date(one.held_at, one.zone))
        files = [Run(words=ending.upper(), link=f"meetings/{name}.{ending}") for ending in ("docx", "pdf")]
        items.append(
            (
                Run(words=said, link=f"meetings/{name}.html"),
                Run(words=" ("),
                files[0],
                Run(words=", "),
                files[1],
                Run(words=")"),
            )
        )
    parts: list[Part] = [Bullets(items=tuple(items))] if items else [_sentence("site-no-minutes", words)]
    return _paper(site, words.say("site-meetings"), parts, words)


def about(site: Site, words: Words) -> Paper:
    """Who its members are, by which terms it decides, and how these pages can be read."""
    seats = site.asked.terms.seats
    rows = tuple(
        (
            runs(words.called(seat.title), words),
            runs(own(site.names.get(site.holders.get(seat.id) or "", "–"), NAME), words),
        )
        for seat in seats
    )
    heads = (words.say("column-seat"), words.say("column-member"))
    parts: list[Part] = [
        _heading("title-page-members", words),
        Table(about=words.say("site-members-about"), columns=heads, widths=(60, 40), rows=rows),
        _heading("title-terms-read", words),
        Para(runs=runs(words.say("site-terms-hash", hash=site.asked.body.terms[:16]), words)),
        _heading("site-access", words),
        _sentence("site-access-said", words),
    ]
    return _paper(site, words.say("site-about"), parts, words)


def of_book(site: Site, book: Book, name: str, words: Words) -> Paper:
    """Tables that are workbooks elsewhere, as a page."""
    parts: list[Part] = []
    for sheet in book.sheets:
        parts += [Heading(level=1, runs=runs(sheet.name, words)), Para(runs=runs(sheet.said, words))]
        if sheet.rows:
            parts.append(_table(sheet, words))
    return _paper(site, words.say(f"site-{name}"), parts, words)


def _table(sheet: Sheet, words: Words) -> Table:
    """Without the columns in which nothing stands, and those that only an auditor needs."""
    kept = [
        at
        for at, column in enumerate(sheet.columns)
        if column.key not in UNSHOWN and any(row[at] is not None for row in sheet.rows)
    ]
    columns = [sheet.columns[at] for at in kept]
    rows = tuple(tuple(runs(_cell(row[at], sheet.columns[at].kind, words), words) for at in kept) for row in sheet.rows)
    return Table(
        about=sheet.title,
        columns=tuple(one.heading for one in columns),
        widths=tuple(one.width for one in columns),
        rows=rows,
        figures=tuple(at for at, one in enumerate(columns) if one.kind in ("money", "count", "share")),
    )


def _cell(value: Value, kind: Kind, words: Words) -> str:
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


def _listed(lines: Iterable[DecisionLine], site: Site, words: Words) -> Table:
    heads = tuple(words.say(f"column-{name}") for name in ("decided-on", "decision", "amount", "result"))
    rows = tuple(_line(one, site, words) for one in lines)
    return Table(
        about=words.say("site-decisions-about"), columns=heads, widths=(16, 44, 14, 26), rows=rows, figures=(2,)
    )


def _line(one: DecisionLine, site: Site, words: Words) -> tuple[Runs, ...]:
    pence = one.decision.amount_pence
    result, stands = describe_result(one, words), "" if one.is_disputed else status(one, words)
    return (
        runs(words.short_day(site.asked.day(one.at)), words),
        (Run(words=title_of_line(one, words), link=f"decisions/{one.decision.ref}.html"),),
        runs(words.money(pence) if pence else "", words),
        runs(". ".join(filter(None, (result, stands))), words),
    )


def _paper(site: Site, title: str, parts: list[Part], words: Words) -> Paper:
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


def _heading(key: str, words: Words) -> Heading:
    return Heading(level=1, runs=runs(words.say(key), words))


def _sentence(key: str, words: Words) -> Para:
    return Para(runs=runs(words.say(key), words))
