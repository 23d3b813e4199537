"""Set up each health committee once, in a database that can be rolled back and that runs the periodic jobs."""

import asyncio
import json
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import cache

from bot.jobs.periodic import sweep
from bot.rules.facts.findings import Refusal
from bot.services.agenda.adding_items import AgreeAgenda, agree_agenda
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.adoption import AdoptBody, adopt_body
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.checks.fields import FieldErrors
from bot.services.meetings.agenda_editing import AddItems, SendAgenda, add_items, send_agenda
from bot.services.meetings.calling import CallMeeting, call_meeting
from storage.database.group_commit import QueryCache
from storage.facts import Person, PersonKind
from tests.cover_routes.stories import FIRST_DEPUTY, OTHER_DEPUTY, SECOND_DEPUTY, SECRETARY
from tests.model.counting import COMMITTEES
from tests.model.database import TEAM, Database
from tests.model.product import FILLS, START
from tests.support.services.world import terms_data, without_yearly_items

MEETING_AT = datetime(2027, 3, 11, 14, 0, tzinfo=UTC)
NEXT_MEETING_AT = datetime(2027, 4, 15, 13, 0, tzinfo=UTC)
ITEM, PART, OTHER_ITEM = "Premises", "Lease of the annexe", "Staffing"
AGENDA = f"1. {ITEM}\n1.1 {PART}\n2. {OTHER_ITEM}"
AGENDA_AGREED_WITH = {"cluster": "development-manager", "pcpg": "county-director"}


class RefusedError(Exception):
    """A form was refused, or the button that a step needs was not offered."""


class Workspace(Database):
    """One committee, which has called the later of its two meetings. Members have the names of their seats."""

    def __init__(self, model: str, *, is_preloaded: bool) -> None:
        super().__init__(START)
        self.committee = COMMITTEES[model]
        for name in (*self.committee.seats, SECRETARY, FIRST_DEPUTY, SECOND_DEPUTY, OTHER_DEPUTY):
            self.store_person(name, PersonKind.MEMBER)
        self.body = self.submit(
            adopt_body,
            AdoptBody,
            SECRETARY,
            key=model,
            name=model,
            channel="C1",
            terms=without_yearly_items(terms_data(model)),
            fill=FILLS[model],
            seats={seat: seat for seat in self.committee.seats},
            attendees={},
            officers={"secretariat": (SECRETARY,)},
            meetings=(("ordinary", MEETING_AT.isoformat()),) if is_preloaded else (),
        ).body
        self.next_meeting = self.call_meeting(NEXT_MEETING_AT, confidential=(OTHER_ITEM,))
        self.run_jobs()

    def submit(self, service, command_class, by: str, /, **fields):
        response = self.run(service, command_class, by, **fields)
        if isinstance(response, Refusal):
            raise RefusedError(f"{service.__name__}: {response.finding.code}")
        if isinstance(response, FieldErrors):
            raise RefusedError(f"{service.__name__}: {', '.join(error.code for error in response.errors.values())}")
        return response

    def store_person(self, name: str, kind: PersonKind) -> None:
        self.submit(remember_person, RememberPerson, name, person=Person(team=TEAM, id=name, name=name, kind=kind))

    def call_meeting(self, held_at: datetime, confidential: tuple[str, ...]) -> str:
        """Call a meeting unless it was preloaded, send its agenda, and return its ID."""
        chair = self.committee.chair
        meeting = next((row.id for row in self.read().meetings(self.body) if row.held_at == held_at), None)
        if meeting is None:
            notice = {"kind": "ordinary", "date": str(held_at.date()), "time": "14:00", "place": "Town hall"}
            meeting = self.submit(call_meeting, CallMeeting, chair, body=self.body, matters=AGENDA, **notice).meeting
        else:
            self.submit(add_items, AddItems, SECRETARY, meeting=meeting, titles=AGENDA)
        for title in confidential:
            item = self.find_item(meeting, title)
            self.submit(keep_confidential, KeepConfidential, SECRETARY, item=item, reason="Commercial")
        self.submit(send_agenda, SendAgenda, chair, meeting=meeting)
        colleague = AGENDA_AGREED_WITH.get(self.committee.name)
        if colleague and not self.read().sitting(meeting).agenda_agreed_at:  # One who is away is not waited for.
            self.submit(agree_agenda, AgreeAgenda, colleague, meeting=meeting)
        assert self.read().sitting(meeting).agenda_agreed_at, "the agenda was not sent"
        return meeting

    def find_item(self, meeting: str, title: str) -> str:
        return next(item.id for item in self.read().items(meeting) if item.title == title)

    def list_outbox(self) -> list[tuple[str, str, str | None, dict]]:
        """Return the kind, recipient, decision and data of each message, oldest first."""
        rows = self._connection.execute('SELECT kind, "to", decision, data FROM outbox ORDER BY number')
        return [(kind, to, decision, json.loads(data)) for kind, to, decision, data in rows]

    def count_messages(self) -> int:
        return self._connection.execute("SELECT count(*) FROM outbox").fetchone()[0]

    @contextmanager
    def rolled_back(self) -> Iterator[None]:
        """Undo whatever is done in the block. Blocks can be nested."""
        now = self.now
        self._connection.execute("SAVEPOINT trial")
        try:
            yield
        finally:
            self._connection.execute("ROLLBACK TO trial")
            self._connection.execute("RELEASE trial")
            self.now, self._cache = now, QueryCache()

    @contextmanager
    def atomic(self) -> Iterator[None]:
        """Undo whatever is done in the block if it raises an exception."""
        self._connection.execute("SAVEPOINT attempt")
        try:
            yield
        except Exception:
            self._connection.execute("ROLLBACK TO attempt")
            self._cache = QueryCache()
            raise
        finally:
            self._connection.execute("RELEASE attempt")

    def run_jobs(self) -> None:
        store = _JobStore(self)
        asyncio.run(sweep(store))
        if store.error:
            raise store.error


class _JobStore:
    """The part of a `Store` that the sweep uses. Its committee is due one check, and no vote is due to close."""

    def __init__(self, workspace: Workspace) -> None:
        self.workspace = workspace
        self.unchecked = [(TEAM, workspace.body)]
        self.error: Exception | None = None
        """A step's fault, which the sweep would only log."""

    async def now(self) -> datetime:
        return self.workspace.now

    async def due(self, _now: datetime) -> list:
        return []

    practices_over = due

    async def bodies_to_check(self, _now: datetime, **_limits) -> list[tuple[str, str]]:
        bodies, self.unchecked = self.unchecked, []
        return bodies

    async def read(self, query, command):
        with self._keeping_error():
            return query(self.workspace.read(), command)

    async def run(self, service, command):
        with self._keeping_error():
            return self.workspace.run_job(service, lambda **_: command)

    @contextmanager
    def _keeping_error(self) -> Iterator[None]:
        try:
            yield
        except Exception as error:
            self.error = error
            raise


@cache
def get_workspace(model: str, *, is_preloaded: bool) -> Workspace:
    return Workspace(model, is_preloaded=is_preloaded)
