"""Set up a sample committee in the Slack simulator, and play its meeting live or two days later."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any, Literal
from unittest.mock import AsyncMock, patch
from zoneinfo import ZoneInfo

from bot.delivery import outbox
from bot.demo.simulator.workspace.world import Channel, Person
from bot.documents.model import Paper
from bot.documents.model.kept import said_in
from bot.handlers.core.meeting_answers import confirm_and_store
from bot.handlers.core.people import read_person
from bot.rules.facts.findings import Refusal
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.order import is_listed
from bot.services.bodies.adoption import AdoptBody, adopt_body
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.casting_vote import ConfirmResult, awaits_chair, confirm_result
from bot.services.decisions.confirming import AnswerEntries
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.agenda_editing import EditItem, edit_item
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.participants.decision_roles import is_agreed
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.participants.presiding import presider
from bot.services.results.signatories import to_be_signed
from bot.services.shared_writes.confirmations import find_shared_motions, list_requests, map_other_entries
from bot.text import words
from bot.views.papers.downloads import drawn
from storage.facts import Act
from tests.support.databases import sqlite_url
from tests.support.form_mode import build_command
from tests.support.stories.workspace import Workspace, open_workspace
from tests.write_ups.meetings.events import Event
from tests.write_ups.meetings.record import Record, read_sections, read_sheets
from tests.write_ups.meetings.secretary import Secretary

ZONE = ZoneInfo("Europe/London")
CHANNEL, SECRETARY, SIGNATORY = "C0SAMPLE", "Clare Clerk", "Sid Signer"
DELAY = timedelta(days=2)
LATER_MEETINGS = (timedelta(weeks=5), timedelta(weeks=11))


def identify(name: str) -> str:
    return f"U0{name.replace(' ', '').upper()}"


@dataclass(frozen=True, kw_only=True)
class Story:
    """A committee, one of its meetings, how the secretary enters it, and what the record must then show."""

    name: str
    terms: Mapping[str, Any]
    fill: Mapping[str, Any]
    seats: Mapping[str, str]
    """Each member's name, by seat."""
    others: tuple[str, ...] = ()
    """Other people who have Slack accounts."""
    has_signatory: bool = False
    caller: str = SECRETARY
    starts: datetime
    agenda: tuple[str, ...]
    """The items in the notice. If there are none, the meeting is only a date in the calendar until it is prepared."""
    part_two: Mapping[str, str] = field(default_factory=dict)
    """The reason for each confidential item."""
    earlier_minutes: Literal["", "drafted", "sent"] = ""
    """How far Quorate's minutes of the meeting before have got, if it has that meeting."""
    prepare: Callable[[Committee], Awaitable[None]] | None = None
    enter: Callable[[Secretary], Awaitable[None]]
    events: tuple[Event, ...]


@dataclass(frozen=True, kw_only=True)
class Played:
    record: Record
    paper: Paper
    taps: int
    confirmations: int
    """How many times anyone else had to confirm something. Signatures are not counted."""


@dataclass
class Committee:
    """Everything that is done outside the meeting, and so is not counted in the secretary's taps."""

    workspace: Workspace
    story: Story
    body: str = ""
    meeting: str = ""

    def make_act(self, name: str) -> Act:
        return Act(team=self.workspace.slack.world.team_id, person=identify(name))

    async def run(self, service, command, by: str, /, **facts):
        result = await self.workspace.demo.bot.store.run(
            service, build_command(command, act=self.make_act(by), **facts)
        )
        assert not isinstance(result, Refusal | FieldErrors), (service.__name__, result)
        return result

    async def read(self, look):
        query = MeetingQuery(act=self.make_act(SECRETARY), meeting=self.meeting)
        return await self.workspace.demo.bot.store.read(lambda tx, _: look(tx), query)

    async def find_item(self, title: str) -> str:
        return await self.read(lambda tx: next(item.id for item in tx.items(self.meeting) if item.title == title))

    async def place(self, title: str, number: int) -> None:
        await self.run(edit_item, EditItem, SECRETARY, item=await self.find_item(title), position=str(number))

    async def move_to(self, moment: datetime) -> None:
        await self.workspace.move(to=moment.isoformat())

    def open_screen(self) -> Secretary:
        return Secretary(self.workspace.slack, identify(SECRETARY), CHANNEL)

    async def adopt(self) -> None:
        story, world = self.story, self.workspace.slack.world
        names = (SECRETARY, SIGNATORY, *story.seats.values(), *story.others)
        members = dict.fromkeys((world.app.bot_user, *map(identify, names)))
        world.channels[CHANNEL] = Channel(id=CHANNEL, name="sample", members=members)
        for name in names:
            account = world.people[identify(name)] = Person(identify(name), name, name, team=world.team_id)
            await self.run(remember_person, RememberPerson, name, person=read_person(world.team_id, account.as_user()))
        officers = {"secretariat": (identify(SECRETARY),)}
        officers |= {"signatory": (identify(SIGNATORY),)} if story.has_signatory else {}
        dates = [story.starts + delay for delay in (*([] if story.agenda else [timedelta()]), *LATER_MEETINGS)]
        people = {"seats": {seat: identify(name) for seat, name in story.seats.items()}, "officers": officers}
        terms = {"terms": story.terms, "fill": story.fill}
        meetings = tuple(("ordinary", f"{moment:%Y-%m-%dT%H:%M}") for moment in dates)
        about = {"key": "sample", "name": story.name, "channel": CHANNEL, "meetings": meetings}
        self.body = (await self.run(adopt_body, AdoptBody, SECRETARY, **about, **people, **terms)).body

    async def call(self, starts: datetime, agenda: tuple[str, ...] = ()) -> str:
        notice = {"date": f"{starts:%Y-%m-%d}", "time": f"{starts:%H:%M}", "place": "Sample Hall"}
        called = await self.run(
            call_meeting,
            CallMeeting,
            self.story.caller,
            body=self.body,
            kind="ordinary",
            matters="\n".join(agenda),
            **notice,
        )
        return called.meeting

    async def hold_earlier_meeting(self, starts: datetime) -> None:
        """Leave draft minutes for the story's meeting to approve."""
        await self.call(starts)
        await self.move_to(starts)
        screen = self.open_screen()
        await screen.start()
        await screen.press("meeting.close")
        await screen.submit(**({"confirmed": "yes"} if screen.field("confirmed") else {}))
        if self.story.earlier_minutes == "sent":
            await screen.press("minutes.send")

    async def prepare(self, *, is_late: bool) -> None:
        story = self.story
        await self.adopt()
        if story.earlier_minutes:
            await self.hold_earlier_meeting(story.starts - timedelta(weeks=2))
        if story.agenda:
            self.meeting = await self.call(story.starts, story.agenda)
        else:
            self.meeting = await self.read(lambda tx: tx.meetings(self.body)[0].id)
        for title, reason in story.part_two.items():
            await self.run(
                keep_confidential, KeepConfidential, SECRETARY, item=await self.find_item(title), reason=reason
            )
        if is_late and not story.agenda:  # The agenda is typed in with the rest of the write-up.
            await self.move_to(story.starts + DELAY - timedelta(minutes=5))
        if story.prepare is not None:
            await story.prepare(self)

    async def give_confirmations(self) -> int:
        """Answer every request to confirm the write-up, and return how many taps that took."""
        taps = 0
        for person, entries in await self.read(self.list_requests):
            await self.run(confirm_and_store, AnswerEntries, self.find_name(person), decisions=entries, is_correct=True)
            taps += 1
        for decision, chair in await self.read(self._list_results_for_chair):
            await self.run(confirm_result, ConfirmResult, self.find_name(chair), decision=decision)
            taps += 1
        return taps

    def list_requests(self, tx) -> list[tuple[str, tuple[str, ...]]]:
        """Return the recipient of each message that asks for confirmation, and the IDs that its button carries."""
        motions, others, requests = list_requests(tx, self.meeting), map_other_entries(tx, self.meeting), []
        for person in motions | others:
            messages = motions.get(person, [])
            shared = find_shared_motions(messages) if person in others else []
            if person in others:
                ids = (*(entry.id for entry in others[person]), *(entry.decision.id for entry in shared))
                requests.append((person, ids))
            requests += [
                (person, tuple(entry.decision.id for entry in listed)) for listed in messages if listed is not shared
            ]
        return requests

    def _list_results_for_chair(self, tx) -> list[tuple[str, str]]:
        motions = (tx.decision(tabled.decision) for tabled in tx.tabled_at(self.meeting))
        waiting = (motion for motion in motions if awaits_chair(tx, motion, tx.terms_on(motion), motion.outcome))
        return [(motion.id, presider(tx, motion, tx.terms_on(motion)).person) for motion in waiting]

    def find_name(self, person: str) -> str:
        return next(name for name in self.story.seats.values() if identify(name) == person)

    async def give_signatures(self) -> None:
        for decision in await self.read(lambda tx: list(to_be_signed(tx, tx.body(self.body)))):
            await self.run(sign, Sign, SIGNATORY, decision=decision.id, signed=True)

    async def download(self, kind: Document, **query):
        asked = DocumentQuery(act=self.make_act(SECRETARY), document=kind, body=self.body, **query)
        brief = await self.workspace.demo.bot.store.read(document, asked)
        assert not isinstance(brief, Refusal), brief
        return drawn(brief, words("en"))

    async def read_record(self, minutes: Paper) -> Record:
        def list_agendas(tx) -> list[str]:
            later = (
                tx.items(meeting.id) for meeting in tx.meetings(self.body, after=self.story.starts.astimezone(UTC))
            )
            business = ([item for item in items if is_listed(item) and not item.standing] for items in later)
            return ["\n".join(item.title or item.kind for item in items) for items in business]

        def list_agreed(tx) -> set[str]:
            agreed = {row.item for row in tx.tabled_at(self.meeting) if is_agreed(tx, tx.decision(row.decision), row)}
            return {item.title for item in tx.items(self.meeting) if item.id in agreed}

        books = [await self.download(kind) for kind in (Document.REGISTERS, Document.LOG)]
        return Record(
            minutes=read_sections(minutes),
            part_one=said_in(await self.download(Document.MINUTES, about=self.meeting)),
            sheets={name: rows for book in books for name, rows in read_sheets(book).items()},
            agendas=await self.read(list_agendas),
            by_consensus=await self.read(list_agreed),
        )


async def play(story: Story, folder: Path, *, is_late: bool) -> Played:
    """Enter a meeting with only the secretary acting. Others then confirm and sign, at the same time in both runs."""
    begins = (story.starts - timedelta(weeks=4 if story.earlier_minutes else 2)).astimezone(UTC)
    # No message is read, and sending them takes the most time. The periodic jobs run whenever the clock is moved.
    with patch.object(outbox.Delivery, "run", AsyncMock()), patch("bot.app.list_jobs", return_value=[]):
        async with open_workspace(sqlite_url(folder), story=False, begins=begins) as workspace:
            committee = Committee(workspace, story)
            await committee.prepare(is_late=is_late)
            await committee.move_to(story.starts + (DELAY if is_late else timedelta()))
            screen = committee.open_screen()
            await screen.open()
            await story.enter(screen)
            await committee.move_to(story.starts + DELAY + timedelta(minutes=30))
            confirmations = await committee.give_confirmations()
            await committee.give_signatures()
            paper = await committee.download(Document.MINUTES, about=committee.meeting, part_two=True)
            record = await committee.read_record(paper)
    return Played(record=record, paper=paper, taps=screen.taps, confirmations=confirmations)
