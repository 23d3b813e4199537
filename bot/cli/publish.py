"""Writes what a body publishes into a folder, as plain pages for any web server."""

from __future__ import annotations

import asyncio
from collections import Counter
from dataclasses import replace
from typing import TYPE_CHECKING, TextIO

from bot.cli.site_folder import SiteFolder
from bot.handlers.core.stored_minutes import store_outstanding_minutes
from bot.papers import Book, Para
from bot.rules.facts.findings import Refusal
from bot.services.common.visibility import Readers
from bot.services.read_models.documents import Document, DocumentQuery, document
from bot.services.registers.published import Site, SiteQuery, site
from bot.text import own, words
from bot.views.papers import site as lists
from bot.views.papers.documents import drawn
from bot.writers import page, pdf, plot, word
from storage.facts import Act
from storage.store import Store, open_store

if TYPE_CHECKING:
    from collections.abc import AsyncIterator, Iterator
    from pathlib import Path

    from bot.papers import Paper
    from bot.services.registers.decisions import DecisionLine
    from bot.text import Words

DONE, NOT_ALLOWED, COULD_NOT = 0, 1, 2
LANGUAGES = {"en": "", "cy": "cy/"}
"""Each with its folder."""
BOOKS = {"interests": Document.INTERESTS, "money": Document.LOG}


def publish(body: str, folder: Path, *, database: str, out: TextIO, err: TextIO) -> int:
    """`quorate publish`: 0 written; 1 the body publishes nothing; 2 no such body, or the folder is not one of ours."""
    return asyncio.run(_publish(body, folder, database, (out, err)))


async def _publish(body: str, folder: Path, database: str, to: tuple[TextIO, TextIO]) -> int:
    site_folder = SiteFolder(folder)
    if site_folder.strange:
        print(f"{folder} contains other files: choose a separate folder, because it is replaced each time", file=to[1])
        return COULD_NOT
    store = open_store(database)
    await store.start()
    try:
        await store_outstanding_minutes(store)
        teams = [one.team for one in await store.bodies() if one.key == body]
        acts = [Act(team=team, person="", request="", via="terminal") for team in teams]
        found = [(act, await store.read(site, SiteQuery(act=act, body=body))) for act in acts]
        published = next(((act, one) for act, one in found if one is not None and one.asked.body.public), None)
        if published is None:
            key = "publish-not-yet" if found else "replay-no-body"
            print(words().say(key, body=body), file=to[1])
            return NOT_ALLOWED if found else COULD_NOT
        with site_folder:
            async for name, data in _pages(store, *published):
                site_folder.put(name, data)
    finally:
        await store.stop()
    print(f"{folder}: {len(site_folder)} files", file=to[0])
    return DONE


async def _pages(store: Store, act: Act, about: Site) -> AsyncIterator[tuple[str, bytes]]:
    """Every file with its name, each page in both languages."""
    for name, paper in _lists(about):
        yield name, paper
    for line in about.decisions:
        asked = _asked(act, about, Document.NOTICE, line.decision.id)
        for name, made in await _drawn(store, about, asked, f"decisions/{line.decision.ref}"):
            yield name, _page(made[0], name, made[1], _votes(line, made[1])).encode()
    for meeting, called in zip(about.meetings, _names(about), strict=True):
        for name, made in await _drawn(
            store, about, _asked(act, about, Document.MINUTES, meeting.id), f"meetings/{called}"
        ):
            yield name, _page(made[0], name, made[1]).encode()
            yield name.replace(".html", ".docx"), await asyncio.to_thread(word.write, made[0])
            yield name.replace(".html", ".pdf"), await asyncio.to_thread(pdf.write, made[0])
    for called, kind in BOOKS.items():
        for name, made in await _drawn(store, about, _asked(act, about, kind, ""), called):
            yield name, _page(made[0], name, made[1]).encode()


def _lists(about: Site) -> Iterator[tuple[str, bytes]]:
    every = list(lists.lists(about))
    for language, folder in LANGUAGES.items():
        said = words(language)
        papers = {name: lists.decisions(about, name, every, said) for name, *_ in every}
        papers |= {"meetings": lists.meetings(about, _names(about), said), "about": lists.about(about, said)}
        for name, paper in papers.items():
            yield f"{folder}{name}.html", _page(paper, f"{folder}{name}.html", said).encode()


def _names(about: Site) -> list[str]:
    """What the pages of the minutes are called: by the day, and of a second meeting of the day with a number."""
    seen: Counter[str] = Counter()
    said = []
    for one in about.meetings:
        day = about.asked.day(one.held_at).isoformat()
        seen[day] += 1
        said.append(day if seen[day] == 1 else f"{day}-{seen[day]}")
    return said


def _asked(act: Act, about: Site, kind: Document, ident: str) -> DocumentQuery:
    return DocumentQuery(
        act=act, document=kind, body=about.asked.body.key, about=ident, readers=Readers.PUBLIC, owed=True
    )


async def _drawn(store: Store, about: Site, asked: DocumentQuery, name: str) -> list[tuple[str, tuple[Paper, Words]]]:
    """A document in each language with the name of its page; none where the public may not have it."""
    found = await store.read(document, asked)
    if isinstance(found, Refusal):
        return []
    made = []
    for language, folder in LANGUAGES.items():
        said = words(language)
        tree = drawn(found, said)
        paper = lists.of_book(about, tree, name, said) if isinstance(tree, Book) else _still(tree)
        made.append((f"{folder}{name}.html", (paper, said)))
    return made


def _still(paper: Paper) -> Paper:
    """What it is about stands first. When it was drawn up is left out: a page changes only with what it says."""
    parts = tuple(one for one in paper.parts if not (isinstance(one, Para) and one.look == "quiet"))
    return replace(paper, title=paper.subtitle, subtitle=paper.title, parts=parts)


def _page(paper: Paper, name: str, said: Words, figure: str = "") -> str:
    """With the way to the list, and to the same page in the other language."""
    there = next(words(one) for one in LANGUAGES if one != said.language)
    up = "../" * name.count("/")
    bare = name.removeprefix("cy/")
    other = page.Way(
        words=there.say("site-other"), address=f"{up}{LANGUAGES[there.language]}{bare}", lang=there.language
    )
    home = page.Way(words=said.say("site-home"), address=f"{up}{LANGUAGES[said.language]}index.html")
    return page.write(paper, home=home, other=other, skip=said.say("site-skip"), figure=figure)


def _votes(line: DecisionLine, said: Words) -> str:
    """How it was voted on, as a bar; nothing where no vote was counted."""
    outcome = line.outcome
    if outcome is None or line.withheld or line.agreed or not outcome.needed or not outcome.base:
        return ""
    counts = (outcome.votes_for, outcome.votes_against, outcome.abstentions)
    silent = max(outcome.base - sum(counts), 0)
    told = dict(zip(("for", "against", "abstained"), counts, strict=True))
    caption = said.say("site-votes", silent=silent, needed=outcome.needed, base=outcome.base, **told)
    return plot.votes((*counts, silent), outcome.needed, own(caption))
