"""Collect, as comparable text, everything visible to people who may not read confidential business."""

import json
import re
from dataclasses import dataclass, field, is_dataclass
from io import BytesIO
from itertools import product
from unittest.mock import AsyncMock

from pypdf import PdfReader

from bot.delivery.mailing import MemberMail
from bot.delivery.sending import GUEST_KINDS
from bot.demo.mailbox import Mailbox
from bot.handlers import ACTIONS, VERBS
from bot.handlers.core.context import HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.decisions.looking_up import publish_home
from bot.message_loading import load_message_data
from bot.rules.facts.findings import Refusal
from bot.runtime.clock import Clock
from bot.services.briefs.documents import OF_A_MEETING, Document, DocumentQuery, LetterQuery, document, letter_owed
from bot.services.checks.visibility import Readers
from bot.services.documents.downloads import owed_file
from bot.services.minutes.copies import LETTER
from bot.services.registers.public_site import SiteQuery, site
from bot.services.reminders.calendars import FeedQuery, feed_of
from bot.services.shared_writes.files import FILE
from bot.text import words
from bot.views.duties.calendars import render_feed
from bot.views.messages import render
from bot.views.minutes import minutes
from bot.views.papers import public_site as site_lists
from bot.views.papers.downloads import DOCUMENTS, drawn, file_name
from storage.facts.feeds import Feed
from tests.support.handlers.look_ups import find_look_ups
from tests.support.handlers.private_answers import RECORDS
from tests.support.services.world import TEAM, World

ENGLISH = words("en")
ID_PREFIX = "ZZZ"
"""The test gives out IDs in order, so that lists which are sorted by ID come out alike."""
CHANCE = re.compile(
    rf"{ID_PREFIX}[\d-]+"  # IDs and receipts
    r"|\b[0-9a-f]{16,64}\b"  # hashes
    r"|\b[a-z]+(?:-[a-z]+){3}\b|(?<=entry )[\d,]+"  # verification codes, with their place in the log
    r"|(?<=:\d\d)\.\d{6}"  # microseconds: the clock gains one with each act
)


def as_text(value) -> str:
    """Write out every field of a message, screen or document tree, one to a line."""

    def unpack(part):
        return {name: getattr(part, name) for name in part.__dataclass_fields__} if is_dataclass(part) else str(part)

    return CHANCE.sub("…", json.dumps(value, default=unpack, indent=0, ensure_ascii=False))


class RecordingSlack:
    """A fake Slack client that records what a handler shows."""

    def __init__(self):
        self.shown = []

    def __getattr__(self, _method):
        async def call(**arguments):
            self.shown.append(arguments.get("view") or arguments)
            return {}

        return call


@dataclass
class Outsiders:
    """Reads one committee as outsiders do. `seen` holds each result, keyed by stage, person and request."""

    world: World
    channel: str
    people: tuple[str, ...]
    """People who can reach the committee in Slack, but may read none of its confidential business."""
    parent: str = ""
    """The ID of the parent committee."""
    parent_people: tuple[str, ...] = ()
    by_email: tuple[str, ...] = ()
    """People without Slack. Even if they may read confidential business, others can read their email."""
    seen: dict[str, str] = field(default_factory=dict)
    part_one: dict[str, dict[str, str]] = field(default_factory=dict)
    """Each copy of a meeting's Part I, by its reader."""
    _stage: str = ""

    async def look_in_slack(self, stage: str) -> None:
        await self.read_messages(stage)
        for person in self.people:
            await self._browse(person)
            await self._subscribe(person)

    async def look_everywhere(self, stage: str) -> None:
        world = self.world
        await self.look_in_slack(stage)
        for person in self.people:
            await self._download(person, world.body)
        for person in self.parent_people:
            await self._download(person, self.parent)
        for readers in Readers:
            await self._download("", world.body, readers)
        await self._read_site()

    async def download_part_one(self, meeting: str, people) -> None:
        """Keep the default minutes, as each of these people gets them. Some may be able to read Part II."""
        for person in people:
            brief = await self.world.ask(document, DocumentQuery, person, document=Document.MINUTES, about=meeting)
            self.part_one.setdefault(f"{self._stage}: {meeting}", {})[person] = as_text(_render_document(brief))
            self._keep(f"{person} downloads Part I", _render_document(brief))

    def _keep(self, name: str, value) -> None:
        name = f"{self._stage}: {CHANCE.sub('…', name)}"
        self.seen[name] = self.seen.get(name, "") + as_text(value)

    async def read_messages(self, stage: str) -> None:
        """Render what the outbox holds for a channel, an outsider or an email address."""
        self._stage, store = stage, self.world.store
        while messages := await store.claim(100, self.world.now, 60):
            for message in messages:
                if message.to in self.by_email:
                    await self._read_email(message)
                    continue
                is_outside = message.to[0] == "C" or message.to in (*self.people, *self.parent_people)
                if (is_outside or message.kind == LETTER) and message.kind not in GUEST_KINDS:
                    self._keep(f"{message.kind} to {message.to}", await self._render(message))
                await store.mark_sent(message, message.to, "1.0")

    async def _read_email(self, message) -> None:
        """Deliver a message as the outbox does, and keep every part of any email that results."""
        mailbox, mail = Mailbox(), MemberMail(self.world.store, Clock(by=lambda: self.world.now))
        await mail.deliver(message, "en", AsyncMock(), mailbox, "https://quorate.example")
        for letter in mailbox.letters:
            parts = [(part.get_filename(), _read_part(part)) for part in letter.walk() if not part.is_multipart()]
            self._keep(f"{message.kind} emailed to {message.to}", [str(letter["Subject"]), parts])

    async def _render(self, message):
        store, data = self.world.store, message.data
        if message.kind == LETTER:
            brief = await self.world.ask(letter_owed, LetterQuery, meeting=data["meeting"], contact=data["contact"])
            return minutes.subject(brief), minutes.letter(brief), _render_document(brief.enclosed)
        if message.kind == FILE:
            return _render_document(
                await store.read(document, owed_file(message.body, data, self.world.act(message.to, "")))
            )
        about, _ = await load_message_data(store, message)
        return render(message.kind, about, data, (ENGLISH.at(self.world.now),), again=bool(message.sent_ts))

    async def _browse(self, person: str) -> None:
        """Open Home, type every command, and press each button in the answers that only shows something."""
        refs = [
            decision.ref for decision in await self.world.look(lambda tx: tx.decisions(body=self.world.body, limit=99))
        ]
        waiting = [(publish_home, {"name": "home"})]
        waiting += [(handler, {"name": verb}) for verb, handler in VERBS.items() if verb not in (*RECORDS, "practice")]
        waiting += [(VERBS["status"], {"name": "status", "text": ref}) for ref in sorted(refs)]
        pressed = set()
        for handler, facts in waiting:
            slack = RecordingSlack()
            context = HandlerContext(self.world.store, slack)
            tap = Interaction(act=self.world.act(person), trigger="t", channel=self.channel, **facts)
            answer = await handler(context, tap)
            await context.wait_for_background_tasks()
            screens = [answer, *slack.shown]
            self._keep(f"{person} opens {facts['name']} {facts.get('text', '')}", screens)
            for screen in (screen for screen in screens if isinstance(screen, dict) and screen.get("blocks")):
                blocks = [{"block_id": "", **block} for block in screen["blocks"]]
                new = [look_up for look_up in find_look_ups({"blocks": blocks}) if look_up not in pressed]
                pressed.update(new)
                waiting += [(ACTIONS[action], {"name": action, "value": value or ""}) for action, value in new]

    async def _download(self, person: str, body: str, readers: Readers = Readers.MEMBERS) -> None:
        """Ask for every kind of document about every meeting and decision, with and without Part II."""
        meetings = await self.world.look(lambda tx: tx.meetings(body))
        decisions = await self.world.look(
            lambda tx: sorted(tx.decisions(body=body, limit=99), key=lambda decision: decision.ref)
        )
        for kind in DOCUMENTS:
            if kind is Document.EVIDENCE and not person:
                continue  # The operator exports the whole record for an auditor.
            subjects = meetings if kind in OF_A_MEETING else decisions if kind is Document.NOTICE else ()
            parts = (False, True) if kind in OF_A_MEETING and person else (False,)
            for about, part_two in product([subject.id for subject in subjects] or [""], parts):
                query = {"document": kind, "body": body, "about": about, "readers": readers, "part_two": part_two}
                brief = await self.world.ask(document, DocumentQuery, person, owed=not person, **query)
                self._keep(f"{person or readers} downloads {kind}", _render_document(brief))

    async def _subscribe(self, person: str) -> None:
        for body in (None, self.world.body):
            feed = Feed(team=TEAM, id="", person=person, body=body, digest="", made_at=self.world.now)
            brief = await self.world.ask(feed_of, FeedQuery, person, feed=feed)
            self._keep(
                f"{person} subscribes",
                brief and render_feed(brief, ENGLISH).decode().replace("\r\n ", "").split("\r\n"),
            )

    async def _read_site(self) -> None:
        """Read the site's lists. Its other pages are the documents for the public."""
        key = (await self.world.look(lambda tx: tx.body(self.world.body))).key
        published = await self.world.ask(site, SiteQuery, body=key)
        lists = list(site_lists.lists(published))
        pages = [site_lists.decisions(published, name, lists, ENGLISH) for name, *_ in lists]
        pages += [site_lists.meetings(published, [meeting.id for meeting in published.meetings], ENGLISH)]
        self._keep("site", [*pages, site_lists.about(published, ENGLISH)])


def _render_document(brief):
    return brief if isinstance(brief, Refusal) else (file_name(brief, ENGLISH, ""), drawn(brief, ENGLISH))


def _read_part(part) -> list[str]:
    content = part.get_content()
    if part.get_content_type() == "application/pdf":
        pages = (page.extract_text() for page in PdfReader(BytesIO(content)).pages)
        return [" ".join(page.replace("-\n", "-").split()) for page in pages]  # A verification code can wrap.
    return content.replace("\r\n ", "").replace("\n ", "").splitlines()
