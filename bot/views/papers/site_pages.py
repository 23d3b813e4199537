"""The pages of the public site by name, for `quorate publish` and for the preview in Slack."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from typing import TYPE_CHECKING

from bot.exports import for_export
from bot.papers import Book, Para, Run
from bot.services.common.visibility import Readers
from bot.services.read_models.documents import Document, DocumentQuery
from bot.views.papers import site as lists
from bot.views.papers.books import title_of_line
from bot.views.papers.documents import drawn

if TYPE_CHECKING:
    from bot.papers import Paper
    from bot.services.read_models.documents import DocumentBrief
    from bot.services.registers.published import Site
    from bot.text import Words
    from storage.facts import Act

BOOKS = {"interests": Document.INTERESTS, "money": Document.LOG}


def render_lists(site: Site, words: Words) -> dict[str, Paper]:
    """Return the pages that need no further query: the lists of decisions and minutes, and the members."""
    words = words.in_currency(site.asked.terms.currency)
    years = list(lists.lists(site))
    papers = {name: lists.decisions(site, name, years, words) for name, *_ in years}
    return papers | {"meetings": lists.meetings(site, _name_meetings(site), words), "about": lists.about(site, words)}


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
        return lists.of_book(site, tree, name, words)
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
    titles = [(name, words.say("site-decisions", year=str(year))) for name, year, _ in lists.lists(site)]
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
