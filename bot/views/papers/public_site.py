"""Build the pages of the public site, for `quorate publish` and for the preview in Slack."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from bot.documents.model import Book, Bullets, Heading, Paper, Para, Run, Sheet, Table
from bot.documents.model.paper import Part, Runs
from bot.documents.model.sheets import Kind, Value
from bot.exports import for_export
from bot.rules.parsing.text import summarise_wording
from bot.services.briefs.documents import Document, DocumentBrief, DocumentQuery
from bot.services.checks.visibility import Readers
from bot.services.registers.public_site import Site
from bot.services.registers.registers import DecisionLine
from bot.text import Words, kind_of_meeting, own
from bot.text.naming import count_titles
from bot.views.papers.downloads import drawn
from bot.views.papers.layout import NAME, make_sentence, runs
from bot.views.papers.workbooks import describe_line, describe_wording, title_of_line
from storage.facts import Act

type List = tuple[str, int, Sequence[DecisionLine]]

A_PAGE = 200
"""The maximum number of decisions on a page."""
UNSHOWN = frozenset(
    {"total", "left_of_it", "plan_line", "carried_by", "signed_by", "signed_on", "ratified_on", "confirmed_by"}
)
"""Workbook columns that do not fit on a web page. Each decision's notice has the full details."""

BOOKS = {"interests": Document.INTERESTS, "money": Document.LOG}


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
    parts: list[Part] = [_tabulate_decisions(lines, site, words) if lines else make_sentence("site-nothing", words)]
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
    parts: list[Part] = [Bullets(items=tuple(items))] if items else [make_sentence("site-no-minutes", words)]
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
        make_sentence("site-access-said", words),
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


def render_lists(site: Site, words: Words) -> dict[str, Paper]:
    """Return the pages that need no further query: the lists of decisions and minutes, and the members."""
    words = words.in_currency(site.asked.terms.currency)
    years = list(lists(site))
    papers = {name: decisions(site, name, years, words) for name, *_ in years}
    return papers | {"meetings": meetings(site, _name_meetings(site), words), "about": about(site, words)}


def list_documents(site: Site, act: Act) -> dict[str, DocumentQuery]:
    """Return the document query for each notice, set of minutes and register on the site, by page name."""
    subjects = {f"decisions/{line.decision.ref}": (Document.NOTICE, line.decision.id) for line in site.decisions}
    for meeting, name in zip(site.meetings, _name_meetings(site), strict=True):
        subjects[f"meetings/{name}"] = (Document.MINUTES, meeting.id)
    subjects |= {name: (kind, "") for name, kind in BOOKS.items()}
    anyone, body = replace(act, person=""), site.asked.body.key
    return {
        name: DocumentQuery(act=anyone, document=kind, body=body, about=about, readers=Readers.PUBLIC, owed=True)
        for name, (kind, about) in subjects.items()
    }


def render_document(site: Site, name: str, brief: DocumentBrief, words: Words) -> Paper:
    """Return a document as a page, headed by its subject. It has no small print, so it changes only with its text."""
    words = words.in_currency(site.asked.terms.currency)
    tree = drawn(brief, for_export(words) if name in BOOKS else words)
    if isinstance(tree, Book):
        return of_book(site, tree, name, words)
    parts = tuple(part for part in tree.parts if not (isinstance(part, Para) and part.look == "quiet"))
    if brief.minutes_file is not None:
        link = Run(words=words.say("site-minutes-file"), link=name_public_copy(name).rpartition("/")[2])
        parts = (Para(runs=(link,)), *parts)
    return replace(tree, title=tree.subtitle, subtitle=tree.title, parts=parts)


def name_public_copy(page: str) -> str:
    """Return the path of the secretary's own PDF, beside the page that has Quorate's note of that meeting."""
    return f"{page}-minutes.pdf"


def list_titles(site: Site, words: Words) -> list[tuple[str, str]]:
    """Return each page's name and title: the general pages, then minutes and decisions, newest first."""
    titles = [(name, words.say("site-decisions", year=str(year))) for name, year, _ in lists(site)]
    titles += [(name, words.say(f"site-{name}")) for name in (*BOOKS, "about")]
    for meeting, name in zip(site.meetings, _name_meetings(site), strict=True):
        day = words.date(meeting.held_at, meeting.zone)
        titles.append((f"meetings/{name}", words.say("colon", label=words.say("site-meetings"), said=day)))
    return titles + [(f"decisions/{line.decision.ref}", title_of_line(line, words)) for line in site.decisions]


def _name_meetings(site: Site) -> list[str]:
    """Name each meeting by its day. Further meetings on the same day get a number."""
    seen: Counter[str] = Counter()
    names = []
    for meeting in site.meetings:
        day = site.asked.day(meeting.held_at).isoformat()
        seen[day] += 1
        names.append(day if seen[day] == 1 else f"{day}-{seen[day]}")
    return names
