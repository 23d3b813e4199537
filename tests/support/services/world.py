"""The test world: a cluster with 12 members, 5 attendees, a signatory, a secretary and a settable clock."""

import copy
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import cache
from itertools import count
from pathlib import Path
from typing import Any

from sqlalchemy import select

import bot.terms
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel, Choice
from bot.services.bodies.adoption import AdoptBody, Adopted, adopt_body
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.briefs.register import BriefQuery, brief
from bot.services.consequences import open_store
from bot.services.decisions.closing import CloseDecision, close_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import Opened, open_decision
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.terms.strict_yaml import read_yaml
from storage import tables as t
from storage.facts import Act, Meeting, Person, PersonKind
from storage.store import Store
from tests.support.deliveries import AT_DEADLINE, assume_delivered
from tests.support.form_mode import build_command, choose_answers
from tests.support.neighbour import NEIGHBOUR

TEAM = "T1"
CHANNEL = "C0CLUSTER"
START = datetime(2026, 11, 24, 9, 0, tzinfo=UTC)
DEADLINE = datetime(2026, 12, 1, 17, 0, tzinfo=UTC)
MEETING = datetime(2026, 12, 10, 14, 0, tzinfo=UTC)
SEATS = (
    "lead",
    "gp",
    "pharmacy",
    "dental",
    "optometry",
    "nursing",
    "ahp",
    "third-sector",
    "mental-health",
    "medicines",
    "senior-manager",
    "development-manager",
)
PEOPLE = {seat: f"U{n:02}" for n, seat in enumerate(SEATS, start=1)}
ATTENDING = {
    "head-of-primary-care": "U21",
    "finance": "U22",
    "workforce-and-od": "U23",
    "cluster-support-manager": "U24",
    "public-health-wales": "U25",
}
SIGNATORY, SECRETARY, COLLEAGUE, OTHER, GUEST, STRANGER = "U31", "U32", "U41", "U42", "U51", "U99"
FILL = {
    "cluster_name": "Cwm Taf North",
    "members": 12,
    "quorum": 4,
    "majority": 7,
    "three_quarters": 9,
    "agreed_on": "2026-02-10",
    "review_on": "2027-02-10",
}


_OUTBOX = t.table_of(t.Outbox)
_MESSAGE_COLUMNS = ("kind", "to", "key", "decision", "data", "reminder", "version")
_SELECT_MESSAGES = (
    select(*[_OUTBOX.c[n] for n in _MESSAGE_COLUMNS]).where(_OUTBOX.c.team != NEIGHBOUR).order_by(_OUTBOX.c.number)
)
_FACTS = {
    table.name: select(table).where(table.c.team != NEIGHBOUR)
    for table in map(
        t.table_of, (t.Decisions, t.Ballots, t.Conflicts, t.Nominations, t.Proxies, t.Signatures, t.Ratifications)
    )
}


def terms_data(name: str = "cluster") -> Any:
    """Return a copy of the shipped terms' raw data, which the caller may change."""
    return copy.deepcopy(_read_terms(name))


@cache
def _read_terms(name: str) -> Any:
    text = (Path(bot.terms.__file__).parent / f"{name}.yaml").read_text()
    return read_yaml(text, name).data


@dataclass
class World:
    store: Store
    now: datetime = START
    body: str = ""
    requests: Any = field(default_factory=lambda: count(1))
    can_ask: bool = True
    """Commands are sent as the forms send them. Turn this off only to test old programs or old records."""
    is_delivered_at_once: bool = True
    """No sender runs here, so at a deadline each request counts as delivered when its decision opened."""

    @classmethod
    async def start(cls, url: str) -> World:
        store = open_store(url)
        world = cls(store)
        store._clock = lambda _link: world.now  # tests control the clock
        await store.start()

        async def run_after_delivery(service: Any, command: Any, *more: Any, **options: Any) -> Any:
            if world.is_delivered_at_once and service in AT_DEADLINE:
                await store._write(assume_delivered, repeatable=True)
            return await Store.run(store, service, command, *more, **options)

        store.run = run_after_delivery
        return world

    def act(self, person: str, request: str | None = None, action_ts: str = "", team: str = TEAM) -> Act:
        request = f"r{next(self.requests)}" if request is None else request
        return Act(team=team, person=person, request=request, via="test", action_ts=action_ts)

    def _build(self, kind: Any, act: Act, facts: dict[str, Any]) -> Any:
        return build_command(kind, act=act, **{"can_ask": self.can_ask, **facts})

    async def do(
        self, service: Any, kind: Any, by: str, /, request: str | None = None, if_asked: str = "", **facts: Any
    ) -> Any:
        """Advance the clock by a microsecond and run a service as the person `by`.

        If the form asks about earlier business, `if_asked` is their answer: "different", "same" or "replaces".
        """
        while True:
            self.now += timedelta(microseconds=1)
            response = await self.store.run(service, self._build(kind, self.act(by, request), facts))
            answers, given = choose_answers(response, if_asked) if if_asked else {}, facts.get("same_matter", {})
            if answers.keys() <= given.keys():
                return response
            facts["same_matter"] = answers | given

    async def ask(self, query: Any, kind: Any, by: str = "", /, **facts: Any) -> Any:
        """Run a read-only query as the person `by`."""
        return await self.store.read(query, self._build(kind, self.act(by, ""), facts))

    async def look(self, asked: Any) -> Any:
        """Call a function with a read-only transaction, as in `look(lambda tx: tx.ballots(...))`."""
        return await self.store.read(lambda tx, _: asked(tx), Query(act=self.act("", "")))

    async def adopt(self, *, plans_year: bool = False, **changes: Any) -> Any:
        """Set up a committee. Unless `plans_year`, its agendas have only the business that a test puts there."""
        facts: dict[str, Any] = {
            "key": "cluster",
            "name": "Cwm Taf North Cluster",
            "channel": CHANNEL,
            "terms": terms_data(),
            "fill": FILL,
            "seats": PEOPLE,
            "attendees": ATTENDING,
            "officers": {"signatory": (SIGNATORY,), "secretariat": (SECRETARY,)},
            "meetings": (("ordinary", MEETING.isoformat()),),
        }
        facts |= changes
        if not plans_year:
            facts["terms"] = without_yearly_items(facts["terms"])
        adopted = await self.do(adopt_body, AdoptBody, "U00", **facts)
        if isinstance(adopted, Adopted) and not self.body:
            self.body = adopted.body
        return adopted

    async def meets(self, held: datetime) -> None:
        """Add an ordinary meeting to the body's calendar."""
        facts = {"team": TEAM, "body": self.body, "kind": "ordinary", "held_at": held, "zone": "Europe/London"}
        await self.do(lambda tx, _: tx.add(Meeting(id=tx.new_id(), **facts)), Query, "U00")

    async def people(self) -> None:
        """Add all the test people to the workspace."""
        kinds = {GUEST: PersonKind.GUEST, STRANGER: PersonKind.STRANGER}
        named = [*PEOPLE.values(), *ATTENDING.values(), SIGNATORY, SECRETARY, COLLEAGUE, OTHER, GUEST, STRANGER]
        for person in named:
            known = Person(team=TEAM, id=person, name=f"Person {person}", kind=kinds.get(person, PersonKind.MEMBER))
            await self.do(remember_person, RememberPerson, person, person=known)

    async def open(self, by: str = PEOPLE["lead"], **changes: Any) -> Any:
        facts: dict[str, Any] = {
            "body": self.body,
            "title": "Wound clinic at the hub",
            "text": "That we fund a wound clinic at the hub for a year.",
            "decision_class": "financial",
            "channel": Channel.REMOTE,
            "amount": "£12,500.00",
            "date": "2026-12-01",
            "time": "17:00",
            "zone": "Europe/London",
        }
        return await self.do(open_decision, OpenDecision, by, **{**facts, **changes})

    async def opened(self, **changes: Any) -> str:
        response = await self.open(**changes)
        assert isinstance(response, Opened), response
        return response.decision

    async def vote(self, decision: str, seat_or_person: str, choice: Choice = Choice.FOR, **more: Any) -> Any:
        person = PEOPLE.get(seat_or_person, seat_or_person)
        return await self.do(cast_ballot, CastBallot, person, decision=decision, choice=choice, **more)

    async def votes(self, decision: str, seats: Any, choice: Choice = Choice.FOR) -> None:
        for seat in seats:
            response = await self.vote(decision, seat, choice)
            assert not isinstance(response, Refusal), response

    async def close(self, decision: str, at: datetime = DEADLINE) -> Any:
        self.now = at
        return await self.store.run(close_decision, CloseDecision(act=self.act("", ""), decision=decision))

    async def brief(self, decision: str, reader: str | None = None) -> Any:
        """Return a decision's brief, as it can be looked up in the body's own channel."""
        return await self.ask(brief, BriefQuery, reader or "", decision=decision, reader=reader, channel=CHANNEL)

    async def parcels(self, kind: str | None = None) -> list[dict[str, Any]]:
        """Return the outbox messages, or those of one kind, in the order in which they were queued."""
        rows = await self.store._read(lambda connection: connection.rows(_SELECT_MESSAGES))
        messages = [dict(zip(_MESSAGE_COLUMNS, row, strict=True)) for row in rows]
        return [message for message in messages if kind in (None, message["kind"])]

    async def reminders(self) -> list[dict[str, Any]]:
        """Return the vote reminders in the outbox, leaving out the request sent when a vote starts."""
        return [message for message in await self.parcels("reminder") if message["data"].get("slot") != "opened"]

    async def events(self) -> list[str]:
        return [event.type for event in await self.look(lambda tx: tuple(tx.audit(self.body)))]

    async def rows(self) -> dict[str, int]:
        """Return the rows of each table of decision data, to check that a refusal changed nothing."""
        tables = {}
        for name, query in _FACTS.items():
            rows = await self.store._read(lambda link, query=query: link.rows(query))
            tables[name] = sorted(map(repr, rows))
        return tables


@dataclass(frozen=True, slots=True, kw_only=True)
class Query:
    act: Act


def without_yearly_items(terms: Any) -> Any:
    """Return terms whose tasks go on no agenda by themselves."""
    duties = terms.get("duties", ())
    if not any("agenda" in duty for duty in duties):
        return terms
    unused = {duty.get("agenda") for duty in duties} - {duty.get("title") for duty in duties}
    titles = {
        language: {title: text for title, text in pairs.items() if title not in unused}
        for language, pairs in terms.get("titles", {}).items()
    }
    plain = [{key: value for key, value in duty.items() if key != "agenda"} for duty in duties]
    return {**terms, "duties": plain, "titles": titles}


def refused(answer: Any, code: str, clause: str | None = None) -> Finding:
    """Assert that a response is a refusal with this code and, if given, this clause. Return its finding."""
    assert isinstance(answer, Refusal), answer
    assert answer.finding.code == code, answer
    assert answer.finding.clause or answer.finding.reading, "every refusal stands on a clause or a named reading"
    if clause is not None:
        assert answer.finding.clause == clause
    return answer.finding
