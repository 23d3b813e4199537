"""`quorate publish`: write a committee's public pages to a folder as a static site."""

from __future__ import annotations

import asyncio
import hashlib
from dataclasses import replace
from typing import TYPE_CHECKING, TextIO

from bot.cli.database import find_body, run_with_store
from bot.cli.site_folder import SiteFolder
from bot.delivery.files import AlteredFileError, read_minutes_file
from bot.papers.kept import packed
from bot.rules.facts.findings import Refusal
from bot.services.common.files import ORIGINAL
from bot.services.read_models.documents import document
from bot.services.read_models.issuing import HoldQuery, IssueFile, IssueFiles, issue_files, require_no_hold, was_issued
from bot.services.read_models.letterheads import LetterheadQuery, letterhead_file
from bot.services.registers.published import Site, SiteQuery, site
from bot.text import own, words
from bot.upgrades.runner import upgrade_data
from bot.views.papers.site_pages import list_documents, name_public_copy, render_document, render_lists
from bot.writers import page, plot, written
from bot.writers.letterhead_content import find_logo
from storage.database.failures import FrozenError
from storage.facts import Act
from storage.store import Store

if TYPE_CHECKING:
    from collections.abc import AsyncIterator
    from pathlib import Path

    from bot.papers import Paper
    from bot.services.read_models.minutes_file import FileBrief
    from bot.services.registers.decisions import DecisionLine
    from bot.text import Words

DONE, NOT_ALLOWED, COULD_NOT = 0, 1, 2
LANGUAGES = {"en": "", "cy": "cy/"}
"""The subfolder for each language."""
SITE = "site"
"""The document type under which the audit log records a published file."""


def publish(body: str, folder: Path, *, database: str, out: TextIO, err: TextIO, team: str = "") -> int:
    """Run `quorate publish`. Return 0 if written, 1 if the body may not publish, or 2 for a wrong body or folder."""
    site_folder = SiteFolder(folder)
    if site_folder.strange:
        print(f"{folder} contains other files: choose an empty folder, or one that already has this site", file=err)
        return COULD_NOT

    async def run(store: Store) -> int:
        committee = await find_body(store, body, team)
        await store.refuse_unfinished_restore()
        await upgrade_data(store)
        act = Act(team=committee.team, person="", request="", via="terminal")
        about = await store.read(site, SiteQuery(act=act, body=committee.key))
        if about is None or not about.asked.body.public:
            print(words().say("publish-not-yet", body=body), file=err)
            return NOT_ALLOWED
        try:
            await store.read(require_no_hold, HoldQuery(act=act, body=committee.id))
            with site_folder:
                await _write_site(store, act, about, site_folder)
        except FrozenError:
            print(words().say("publish-frozen", body=body), file=err)
            return NOT_ALLOWED
        except AlteredFileError as error:
            print(error, file=err)
            return COULD_NOT
        for before, after in site_folder.renamed.items():
            print(f"{before} was renamed to {after.name}, because the site now has a file of that name", file=err)
        print(f"{folder}: {len(site_folder)} files", file=out)
        return DONE

    return run_with_store(database, run, err)


async def _write_site(store: Store, act: Act, about: Site, folder: SiteFolder) -> None:
    """Write each page in both languages. Once all are on disk, log the new ones in one transaction."""
    unlogged = []
    lines = {f"decisions/{line.decision.ref}": line for line in about.decisions}
    letterhead = await store.read(letterhead_file, LetterheadQuery(act=act, body=about.asked.body.id))
    logo = find_logo(letterhead)
    logo_name = f"logo.{logo.ext}" if logo else ""
    async for name, paper, wording, public_copy in _render_pages(store, act, about):
        path = f"{LANGUAGES[wording.language]}{name}"
        figure = _render_vote_chart(lines[name], wording) if name in lines else ""
        files = {"page": (f"{path}.html", _render_page(paper, f"{path}.html", wording, figure, logo_name).encode())}
        if name.startswith("meetings/"):
            files["word"] = (f"{path}.docx", await asyncio.to_thread(written, paper, "word"))
            files["pdf"] = (f"{path}.pdf", await asyncio.to_thread(written, paper, "pdf", letterhead))
        if public_copy is not None:
            files[ORIGINAL] = (name_public_copy(path), await read_minutes_file(store, act, public_copy))
        if logo and path == "index":
            files["logo"] = (logo_name, logo.blob)
        for form, (file_name, data) in files.items():
            folder.put(file_name, data)
            command = IssueFile(
                act=replace(act, via="site"), body=about.asked.body.id, document=SITE, about=name,
                language=wording.language, form=form, tree=packed(paper), sha256=hashlib.sha256(data).hexdigest(),
            )  # fmt: skip
            if not await store.read(was_issued, command):
                unlogged.append(command)
    folder.write_list()
    if unlogged:
        await store.run(issue_files, IssueFiles(act=replace(act, via="site"), files=tuple(unlogged)))


async def _render_pages(
    store: Store, act: Act, about: Site
) -> AsyncIterator[tuple[str, Paper, Words, FileBrief | None]]:
    wordings = [words(language) for language in LANGUAGES]
    for wording in wordings:
        for name, paper in render_lists(about, wording).items():
            yield name, paper, wording, None
    for name, query in list_documents(about, act).items():
        brief = await store.read(document, query)
        if not isinstance(brief, Refusal):
            for wording in wordings:
                yield name, render_document(about, name, brief, wording), wording, brief.minutes_file


def _render_page(paper: Paper, name: str, wording: Words, figure: str, logo: str) -> str:
    """Render an HTML page, with links to the index and to the same page in the other language."""
    other_wording = next(words(language) for language in LANGUAGES if language != wording.language)
    up = "../" * name.count("/")
    bare = name.removeprefix("cy/")
    other_link = page.Way(
        words=other_wording.say("site-other"),
        address=f"{up}{LANGUAGES[other_wording.language]}{bare}",
        lang=other_wording.language,
    )
    home = page.Way(words=wording.say("site-home"), address=f"{up}{LANGUAGES[wording.language]}index.html")
    return page.write(
        paper, home=home, other=other_link, skip=wording.say("site-skip"), figure=figure, logo=logo and f"{up}{logo}"
    )


def _render_vote_chart(line: DecisionLine, wording: Words) -> str:
    """Render a decision's vote as a bar chart. Return "" if the vote is withheld or none was counted."""
    outcome = line.outcome
    is_agreed = line.agreed or line.reached.was_agreed
    if outcome is None or line.withheld or is_agreed or not outcome.needed or not outcome.base:
        return ""
    counts = (outcome.votes_for, outcome.votes_against, outcome.abstentions)
    silent = max(outcome.base - sum(counts), 0)
    totals = dict(zip(("for", "against", "abstained"), counts, strict=True))
    caption = wording.say("site-votes", silent=silent, needed=outcome.needed, base=outcome.base, **totals)
    return plot.votes((*counts, silent), outcome.needed, own(caption))
