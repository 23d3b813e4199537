"""`quorate publish`: write a committee's public pages as a static site, which is swapped in only when whole."""

import asyncio
import hashlib
import os
import shutil
from collections.abc import AsyncIterator
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Self, TextIO

from bot.cli.database import find_body, run_with_store
from bot.delivery.files import AlteredFileError, read_minutes_file
from bot.documents.model.kept import packed
from bot.documents.writers import page, plot, written
from bot.documents.writers.letterhead_content import find_logo
from bot.rules.facts.findings import Refusal
from bot.services.briefs.documents import document
from bot.services.documents.downloads import HoldQuery, IssueFile, IssueFiles, issue_files, require_no_hold, was_issued
from bot.services.documents.letterheads import LetterheadQuery, letterhead_file
from bot.services.registers.public_site import Site, SiteQuery, site
from bot.services.shared_writes.files import ORIGINAL
from bot.text import own, words
from bot.upgrades.runner import upgrade_data
from bot.views.papers.public_site import list_documents, name_public_copy, render_document, render_lists
from storage.database.failures import FrozenError
from storage.facts import Act
from storage.store import Store

if TYPE_CHECKING:
    from bot.documents.model import Paper
    from bot.services.briefs.stored_minutes import FileBrief
    from bot.services.registers.registers import DecisionLine
    from bot.text import Words

LIST = "files.txt"
"""Lists each file with its SHA-256, in the format of `sha256sum -c`. It also marks the folder as Quorate's."""

DONE, NOT_ALLOWED, COULD_NOT = 0, 1, 2
LANGUAGES = {"en": "", "cy": "cy/"}
"""The subfolder for each language."""
SITE = "site"
"""The document type under which the audit log records a published file."""


class SiteFolder:
    """A context manager that replaces a site's folder with the files given to `put`.

    An unchanged file keeps its modification time. A listed file that is not put again is removed, and any
    file that someone else added is kept.
    """

    def __init__(self, folder: Path) -> None:
        self.folder = folder = folder.resolve()
        self._fresh = folder.parent / f".{folder.name}.new"
        self._hashes: dict[str, str] = {}
        self.renamed: dict[Path, Path] = {}

    @property
    def strange(self) -> bool:
        """Whether the path holds something other than a published site, and so must not be replaced."""
        known = self.folder.is_dir() and ((self.folder / LIST).exists() or not any(self.folder.iterdir()))
        return self.folder.exists() and not known

    def __enter__(self) -> Self:
        shutil.rmtree(self._fresh, ignore_errors=True)
        self._fresh.mkdir(parents=True)
        return self

    def put(self, name: str, data: bytes) -> None:
        """Add a file to the new site, keeping the old file's timestamps if its contents are unchanged."""
        place, before = self._fresh / name, self.folder / name
        place.parent.mkdir(parents=True, exist_ok=True)
        place.write_bytes(data)
        self._hashes[name] = hashlib.sha256(data).hexdigest()
        if before.is_file() and before.read_bytes() == data:
            shutil.copystat(before, place)

    def write_list(self) -> None:
        """Bring in the added files, and write the list. Nothing after this needs more disk space."""
        if self.folder.exists():
            self._keep_added(self.folder, self._read_list())
        listed = "".join(f"{sha}  {name}\n" for name, sha in sorted(self._hashes.items()))
        (self._fresh / LIST).write_text(listed, encoding="utf-8")

    def _read_list(self) -> set[Path]:
        """Return the paths of the old site's own files and folders."""
        listing = self.folder / LIST
        lines = listing.read_text(encoding="utf-8", errors="replace").splitlines() if listing.exists() else []
        names = [Path(LIST), *(Path(line.partition("  ")[2]) for line in lines)]
        return {self.folder / path for name in names for path in (name, *name.parents)}

    def _keep_added(self, folder: Path, listed: set[Path]) -> None:
        """Give the new site everything in one of the old site's folders that is not in its list."""
        for path in sorted(folder.iterdir()):
            place = self._fresh / path.relative_to(self.folder)
            if path.is_dir() and not path.is_symlink():
                self._keep_added(path, listed)
                if path not in listed:
                    place.mkdir(parents=True, exist_ok=True)
                    shutil.copystat(path, place)
            elif path not in listed:
                self._keep_file(path, place)

    def _keep_file(self, path: Path, place: Path) -> None:
        """Rename a file whose name the site now needs. Refusing would leave newly confidential pages online."""
        while place.exists() or (place.name != path.name and os.path.lexists(path.with_name(place.name))):
            place = place.with_name(f"{place.name}.kept")
            self.renamed[path] = path.with_name(place.name)
        place.parent.mkdir(parents=True, exist_ok=True)
        _link_or_copy(path, place)

    def __exit__(self, kind: object, *_: object) -> None:
        """Swap the new site in. After an exception, keep the old one."""
        try:
            if kind is None:
                self._replace_site()
        finally:
            shutil.rmtree(self._fresh, ignore_errors=True)

    def _replace_site(self) -> None:
        if not (self._fresh / LIST).exists():
            self.write_list()
        old = self.folder.with_name(f".{self.folder.name}.old")
        shutil.rmtree(old, ignore_errors=True)
        if self.folder.exists():
            self.folder.rename(old)
        self._fresh.rename(self.folder)
        shutil.rmtree(old, ignore_errors=True)

    def __len__(self) -> int:
        return len(self._hashes)


def _link_or_copy(source: Path, target: Path) -> None:
    """A hard link keeps the file's owner and takes no space, but is not allowed everywhere."""
    try:
        os.link(source, target, follow_symlinks=False)
    except OSError, NotImplementedError:
        shutil.copy2(source, target, follow_symlinks=False)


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
