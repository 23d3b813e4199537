"""Build a meeting's agenda and its pack, which adds each item in full and the enclosed documents."""

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from bot.documents.model import Heading, Para, Run, Table
from bot.documents.model.paper import Paper, Part, Runs
from bot.rules.parsing.text import get_host
from bot.services.agenda.items import list_links
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.papers import Enclosure, ItemPaper, ReportBrief
from bot.services.matters.headings import Label
from bot.text import Words, own, person
from bot.views.components.documents import drop_signing
from bot.views.meetings.items import (
    add_letter,
    cite_item,
    cite_positions,
    describe_stop,
    is_named_by_heading,
    item_title,
    list_summary,
    numbered_title,
)
from bot.views.meetings.papers import describe_added, describe_withdrawals
from bot.views.papers.layout import (
    also_here,
    build_lead,
    by_name,
    labelled,
    list_opening_words,
    list_time_and_venue,
    make_sentence,
    paper_of,
    runs,
    typed,
)
from bot.views.papers.minute_summaries import build_action_table
from bot.views.papers.minutes import add_part_two
from bot.views.papers.parent_reports import report
from bot.views.papers.stored_minutes import current_minutes
from storage.facts.uploads import Upload

Numbered = Sequence[tuple[int, ItemBrief]]

TITLE, REASON = 150, 500
MAX_NUMBER_WIDTH = 25
_PAPER = re.compile(r"(?:(?P<title>.*?):? +)?(?P<link>https?://\S+)")
_WIDTHS = {"number": 7, "item": 0, "presenter": 20, "time": 14}
"""Column widths as percentages of the page. The item's title takes the rest."""


@dataclass(frozen=True, slots=True)
class Uploaded:
    """A meeting's uploaded papers. Those whose IDs are in `joined` go into the file, and the rest link to `link`."""

    papers: Sequence[ItemPaper] = ()
    joined: Collection[str] = ()
    link: str = ""

    def list_for(self, entry: ItemBrief) -> list[Upload]:
        return [paper.upload for paper in self.papers if paper.item == entry.item.id]


NO_UPLOADS = Uploaded()


def agenda(brief: MeetingBrief, words: Words, uploaded: Uploaded = NO_UPLOADS) -> Paper:
    """Build a meeting's agenda as a document."""
    return _build(brief, "agenda", {}, uploaded, by_name(brief, words))


def pack(
    brief: MeetingBrief, words: Words, enclosures: Sequence[Enclosure] = (), uploaded: Uploaded = NO_UPLOADS
) -> Paper:
    """Build a meeting's pack: the agenda, each item in full, and the enclosed reports and minutes."""
    papers = {enclosure.item: _render(enclosure, words) for enclosure in enclosures}
    return _build(brief, "pack", papers, uploaded, by_name(brief, words))


def papers_of(text: str) -> list[tuple[str, str]]:
    """Return the title and address of the paper on each line. Either may be empty."""
    papers = []
    for line in filter(None, map(str.strip, text.split("\n"))):
        match = _PAPER.fullmatch(line)
        papers.append(((match["title"] or "").strip(), match["link"]) if match else (line, ""))
    return papers


def _build(brief: MeetingBrief, kind: str, enclosures: dict[str, Paper], uploaded: Uploaded, words: Words) -> Paper:
    """Build the agenda or pack, with confidential items on the marked pages of Part II.

    Part I has a confidential item in its place, with only what everyone sees of it.
    """
    parts: list[Part] = [*build_lead(brief.body, words), *list_time_and_venue(brief, words)]
    if chair := brief.holders.get(brief.stand_in or brief.terms.chair or ""):
        parts.append(Para(runs=labelled(words.say("paper-chair"), person(chair), words)))
    parts += [*list_opening_words(brief, words), _make_heading("items", words)]
    named = [(number, entry) for number, entry in brief.agenda if not is_named_by_heading(entry, brief)]
    parts += _tabulate(named, brief, words, is_public=True) or [make_sentence("paper-items-none", words)]
    parts += [make_sentence("paper-declare", words)] if brief.sitting.state == "called" else []
    parts += _list_actions(brief, words, part_two=False)

    readable = [(number, entry) for number, entry in brief.part_two if not entry.is_withheld]
    private = [*_tabulate(readable, brief, words, is_public=False), *_list_actions(brief, words, part_two=True)]
    if kind == "pack":
        parts += _build_pack(brief.part_one, brief, enclosures, uploaded, words)
        private += _build_pack(readable, brief, enclosures, uploaded, words)
    else:
        parts += _list_linked_papers(brief.part_one, brief, uploaded, words)
        private += _list_linked_papers(readable, brief, uploaded, words)
    paper = paper_of(brief, kind, _describe_status(brief, words), parts, words)
    return add_part_two(paper, [_as_subsection(part) for part in private], brief, words)


def _describe_status(brief: MeetingBrief, words: Words) -> str:
    if brief.sitting.state == "stood-down":
        return words.say("paper-status-stood-down")
    agreed = brief.sitting.agenda_agreed_at
    if agreed is None:
        return words.say("paper-status-agenda-open")
    return words.say("paper-status-agenda", day=words.date(agreed, brief.meeting.zone))


def _name_closed(entry: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    public = own(entry.confidential or "", REASON).removesuffix(".")
    if letter := brief.labels[entry.item.id].letter:
        public = words.say("item-lettered" if public else "item-lettered.alone", letter=letter, text=public)
    return words.say("item-closed", title=public or words.say("minute-confidential-item"))


def _tabulate(items: Numbered, brief: MeetingBrief, words: Words, *, is_public: bool) -> list[Part]:
    """Return a table with a row for each item. A column with nothing in it is left out."""
    starts, rows = _list_start_times(brief, words), []
    for number, entry in items:
        row = dict.fromkeys(_WIDTHS, "") | {"number": _format_number(brief.label(number))}
        if is_public and entry.confidential is not None:
            row["item"] = _name_closed(entry, brief, words)
        else:
            row["item"] = add_letter(_describe(entry, words), entry, brief, words)
            row["presenter"] = person(entry.item.presenter) if entry.item.presenter else ""
            row["time"] = _describe_time(entry, starts.get(entry.item.id, ""), words)
        rows.append(row)
    if not rows:
        return []
    widths = {name: width for name, width in _WIDTHS.items() if any(row[name] for row in rows)}
    if "number" in widths:
        widths["number"] = _measure_numbers(brief, widths["number"])
    widths["item"] = 100 - sum(widths.values())
    table = Table(
        about=words.say("agenda-table-about"),
        columns=tuple(words.say(f"column-{name}") for name in widths),
        widths=tuple(widths.values()),
        rows=tuple(tuple(runs(row[name], words) for name in widths) for row in rows),
    )
    return [table]


def _format_number(label: Label) -> str:
    return label.shown.removesuffix(".") if label.shown[:1].isdigit() else label.shown


def _measure_numbers(brief: MeetingBrief, least: int) -> int:
    """Return a width for the column of numbers in which none, such as 41/2122, has to wrap."""
    widths = (2 * len(label.cited) + 1 for label in brief.labels.values() if label.is_numbered)
    return min(max(least, *widths), MAX_NUMBER_WIDTH)


def _describe(entry: ItemBrief, words: Words) -> str:
    title = item_title(entry, words)
    if entry.asks:
        title = words.say("item-asks", title=title, asks=words.say(f"item-asks-{entry.asks}"))
    if entry.about is not None and entry.about.amount_pence:
        return words.say("item-sum", title=title, amount=words.money(entry.about.amount_pence))
    return title


def _list_start_times(brief: MeetingBrief, words: Words) -> dict[str, str]:
    """Return when each item of Part I starts, if every item before the last has been given a time."""
    items = [entry.item for _, entry in brief.part_one]
    is_in_order = [number for number, _ in brief.part_one] == list(range(1, len(items) + 1))
    if not (is_in_order and items[:-1] and all(item.minutes_allowed for item in items[:-1])):
        return {}
    starts, moment = {}, brief.meeting.held_at
    for item in items:
        starts[item.id] = words.clock(moment, brief.meeting.zone)
        moment += timedelta(minutes=item.minutes_allowed or 0)
    return starts


def _describe_time(entry: ItemBrief, start: str, words: Words) -> str:
    allowed = words.say("agenda-minutes", count=entry.item.minutes_allowed) if entry.item.minutes_allowed else ""
    return words.say("agenda-time", start=start, allowed=allowed) if start and allowed else start or allowed


def _list_actions(brief: MeetingBrief, words: Words, *, part_two: bool) -> list[Part]:
    tables = build_action_table(replace(brief, actions=()), words, part_two=part_two)
    about = words.say("agenda-actions-part-two" if part_two else "agenda-actions-part-one")
    captioned = [replace(table, about=about) for table in tables if isinstance(table, Table)]
    heading = Heading(level=1, runs=runs(words.say("agenda-open-actions"), words))
    return [heading, *captioned] if captioned else []


def _build_pack(
    items: Numbered, brief: MeetingBrief, enclosures: dict[str, Paper], uploaded: Uploaded, words: Words
) -> list[Part]:
    details = [
        part
        for _, entry in items
        for part in _build_item_details(entry, brief, uploaded, words, is_enclosed=entry.item.id in enclosures)
    ]
    parts: list[Part] = [Heading(level=1, runs=runs(words.say("agenda-item-details"), words))] if details else []
    parts += [
        *details,
        _make_heading("papers", words),
        _list_papers(items, brief, enclosures, uploaded, words),
    ]
    for number, entry in items:
        if (paper := enclosures.get(entry.item.id)) is not None:
            parts += _enclose(number, paper, brief, words)
        joined = [upload for upload in uploaded.list_for(entry) if upload.id in uploaded.joined]
        if joined:
            title = numbered_title(entry, brief, words, is_alone=True)
            parts.append(Heading(level=1, runs=runs(title, words), new_page=True))
        for upload in joined:
            anchor = _make_anchor(number, uploaded.list_for(entry).index(upload) + 1)
            title = words.say(
                "agenda-enclosure-title", item=cite_item(entry.item.id, brief, words), title=own(upload.title, TITLE)
            )
            follows = runs(words.say("agenda-upload-follows", count=upload.pages), words)
            parts.append(Heading(level=2, runs=runs(title, words), anchor=anchor))
            parts.append(Para(runs=follows, pages_after=upload.pages))
    return parts


def _make_anchor(number: int, position: int = 0) -> int:
    """Return the anchor of an item's enclosed document or, counting from 1, of one of its uploaded papers."""
    return number * 1000 + position


def _build_item_details(
    entry: ItemBrief, brief: MeetingBrief, uploaded: Uploaded, words: Words, *, is_enclosed: bool
) -> list[Part]:
    """Return an item's details under its title, or nothing if its row on the agenda says everything."""
    about = entry.about
    parts: list[Part] = []
    for label, text in () if is_enclosed else list_summary(entry, words):
        lead = (Run(words=f"{label} ", bold=True),) if label else ()
        parts.append(Para(runs=(*lead, *typed(text, words))))
    if about is not None and about.text.strip():
        parts.append(Para(runs=typed(about.text, words), look="note"))
    if about is not None and about.amount_pence:
        parts.append(Para(runs=runs(words.say("minutes-amount", amount=words.money(about.amount_pence)), words)))
    if stop := describe_stop(entry, words):
        parts.append(Para(runs=runs(words.say("full-stop", sentence=stop), words)))
    if entry.invited:
        names = words.listing([person(guest) for guest in entry.invited])
        parts.append(Para(runs=runs(f"{words.say('item-invited', names=names)}.", words)))
    if is_enclosed:
        files = (paper.upload.id for paper in uploaded.papers if paper.item == entry.item.id and paper.minutes_of)
        is_apart = any(file not in uploaded.joined for file in files)
        parts.append(make_sentence("agenda-minutes-apart" if is_apart else "agenda-enclosed-below", words))
    elif entry.minutes_of is not None and not entry.minutes_sent:
        parts.append(make_sentence("agenda-minutes-unsent", words))
    title = numbered_title(entry, brief, words, is_alone=True)
    return [Heading(level=2, runs=runs(title, words)), *parts] if parts else []


def _list_papers(
    items: Numbered, brief: MeetingBrief, enclosures: dict[str, Paper], uploaded: Uploaded, words: Words
) -> Part:
    """List each item's dated papers and withdrawals. A paper that is kept elsewhere is linked."""

    def add_date(name: Runs, added_at: datetime | None) -> Runs:
        return (*name, *runs(f". {describe_added(added_at, brief, words)}", words)) if added_at else name

    def add_page(name: Runs, anchor: int) -> Runs:
        return (*name[:-1], replace(name[-1], anchor=anchor))

    rows: list[tuple[Runs, ...]] = []
    for number, entry in items:
        papers: list[Runs] = []
        label = brief.label(number)
        cited = label.cited if label.is_numbered else ""
        if (enclosed := enclosures.get(entry.item.id)) is not None:
            papers.append(
                add_page(runs(words.say("agenda-enclosed", title=enclosed.title), words), _make_anchor(number))
            )
        for position, upload in enumerate(uploaded.list_for(entry), 1):
            dated = add_date(_name_upload(upload, uploaded, words), upload.added_at)
            papers.append(add_page(dated, _make_anchor(number, position)) if upload.id in uploaded.joined else dated)
        dates = {index: added_at for index, (_, added_at) in enumerate(list_links(entry.item), 1)}
        linked = papers_of("\n".join((entry.item.papers, (entry.about.papers or "") if entry.about else "")))
        for index, (title, link) in enumerate(linked, 1):
            reference = f"{cited}.{index}" if cited else str(index)
            name = title or words.say("agenda-untitled-paper", number=reference, site=get_host(link))
            papers.append(add_date((Run(words=name, link=link),), dates.get(index)))
        papers += [runs(line, words) for line in describe_withdrawals(entry, brief, words)]
        subject = add_letter(item_title(entry, words), entry, brief, words)
        rows += [(runs(cited, words), runs(subject, words), paper) for paper in papers]
    if not rows:
        return make_sentence("agenda-no-papers-in-part" if brief.part_two else "paper-papers-none", words)
    heads = tuple(words.say(f"column-{name}") for name in ("number", "item", "paper"))
    first = _measure_numbers(brief, 8)
    return Table(about=words.say("paper-papers-about"), columns=heads, widths=(first, 54 - first, 46), rows=tuple(rows))


def _name_upload(upload: Upload, uploaded: Uploaded, words: Words) -> Runs:
    title = own(upload.title, TITLE)
    if upload.id in uploaded.joined:
        return runs(words.say("agenda-enclosed", title=title), words)
    name = words.say("agenda-upload", title=title, type=words.say(f"upload-type-{upload.ending}"))
    return tuple(replace(run, link=uploaded.link) for run in runs(name, words))


def _list_linked_papers(items: Numbered, brief: MeetingBrief, uploaded: Uploaded, words: Words) -> list[Part]:
    """Return the agenda's section on papers, if there are any."""
    papers = _list_papers(items, brief, {}, uploaded, words)
    return [_make_heading("papers", words), papers] if isinstance(papers, Table) else []


def _render(enclosure: Enclosure, words: Words) -> Paper:
    document = enclosure.document
    return report(document, words) if isinstance(document, ReportBrief) else current_minutes(document, words)


def _enclose(number: int, paper: Paper, brief: MeetingBrief, words: Words) -> list[Part]:
    """Return a whole document as a section of the pack, on a new page and with its own status."""
    title = words.say("agenda-enclosure-title", item=cite_positions([number], brief, words), title=paper.title)
    lines = (Para(runs=runs(line, words)) for line in (paper.body, paper.subtitle, paper.status) if line)
    language_note = Para(runs=also_here(words), look="lead")
    # The pack has small print of its own, and its copy of the minutes is not the one that is signed.
    content = (_as_subsection(part) for part in drop_signing(paper.parts) if part != language_note)
    return [Heading(level=1, runs=runs(title, words), new_page=True, anchor=_make_anchor(number)), *lines, *content]


def _as_subsection(part: Part) -> Part:
    return replace(part, level=2, section="") if isinstance(part, Heading) else part


def _make_heading(name: str, words: Words) -> Heading:
    return Heading(level=1, runs=runs(words.say(f"paper-{name}"), words), section=name)
