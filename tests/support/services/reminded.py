"""Helpers for reminder tests: create duties with due dates, and advance the clock from sweep to sweep."""

from datetime import UTC, date, datetime, timedelta
from typing import Any

from sqlalchemy import select

from bot.jobs.periodic import sweep
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.reminders.digests import DigestQuery, digest
from storage import tables as t
from storage.facts import ActionPoint, Person
from tests.support.services.world import PEOPLE, TEAM, Query

DUE = date(2026, 12, 16)
"""A Wednesday, so the reminders 7, 3 and 1 days earlier fall on a Wednesday, a Sunday and a Tuesday."""
_heads, _outbox, _reminders = map(t.table_of, (t.Heads, t.Outbox, t.Reminders))


def london(month: int, day: int, hour: int = 8, minute: int = 0, *, year: int = 2026) -> datetime:
    return datetime(year, month, day, hour, minute, tzinfo=UTC)


async def acted(world: Any, what: Any) -> Any:
    """Run `what(tx)` in a transaction that also writes an entry to the body's audit log."""

    def service(tx: Any, _: Any) -> None:
        what(tx)
        tx.log(world.body, "test:something:done", {})

    await world.store.run(service, Query(act=world.act("U00")))


async def give(world: Any, owner: str, *, due: date = DUE, body: str = "", ident: str = "A1") -> str:
    """Assign an action to `owner` and return the key of the resulting duty."""
    body = body or world.body
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    point = ActionPoint(
        team=TEAM, id=ident, body=body, meeting=meeting, item="", words="Write to the hub", owner=owner,
        due=due.isoformat(), entered_by="U32", entered_at=world.now,
    )  # fmt: skip
    await acted(world, lambda tx: tx.add(point))
    if body != world.body:
        await world.store.run(lambda tx, _: tx.log(body, "test:something:done", {}), Query(act=world.act("U00")))
    return f"action:{ident}"


async def cancel_first_meeting(world: Any) -> None:
    """Cancel the meeting that the world starts with. Left without a record, it would cause digests of its own."""
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await world.do(stand_down, StandDown, PEOPLE["lead"], meeting=meeting, reason="Snow")


async def done(world: Any, ident: str = "A1") -> None:
    await acted(world, lambda tx: tx.finish_action(ident, tx.now()))


async def lives_in(world: Any, person: str, zone: str) -> None:
    await acted(world, lambda tx: tx.put_person(Person(team=TEAM, id=person, name=person, zone=zone)))


async def goes_to(world: Any, moment: datetime) -> None:
    """Advance the clock to `moment`, running the sweep at each time that it is scheduled for."""
    await sweep(world.store)
    query = select(_heads.c.look_at).where(_heads.c.look_at.is_not(None)).order_by(_heads.c.look_at)
    while (planned := (await world.store._read(lambda connection: connection.row(query)))[0]) <= moment:
        world.now = max(world.now, planned)
        await sweep(world.store)
    world.now = max(world.now, moment)
    await sweep(world.store)


async def jumps_to(world: Any, moment: datetime) -> None:
    """Move the clock straight to `moment` and sweep once, as after downtime."""
    world.now = moment
    await sweep(world.store)


async def entered(world: Any, key: str) -> list[tuple[str, str, date]]:
    """Return the recipient, kind and digest date of each reminder recorded for a duty."""
    c = _reminders.c
    query = select(c.person, c.kind, c.day).where(c.team == TEAM, c.duty == key).order_by(c.number)
    return [
        (person, kind.value, day)
        for person, kind, day in await world.store._read(lambda connection: connection.rows(query))
    ]


async def list_digests_only_about(world: Any, key: str) -> list[tuple[str, date]]:
    """Return the (person, day) of each digest that was sent for this task and no other."""
    c = _reminders.c
    query = select(c.person, c.day, c.duty).where(c.team == TEAM).order_by(c.number)
    rows = await world.store._read(lambda connection: connection.rows(query))
    shared = {(person, day) for person, day, duty in rows if duty != key}
    return [(person, day) for person, day, duty in rows if duty == key and (person, day) not in shared]


async def digests(world: Any, person: str, team: str = TEAM) -> dict[str, datetime]:
    """Return the time at which each of a person's digests is due to be sent, keyed by date."""
    c = _outbox.c
    query = select(c.data, c.ready_at).where(c.team == team, c.kind == "digest", c.to == person).order_by(c.ready_at)
    rows = await world.store._read(lambda connection: connection.rows(query))
    return {str(data["day"]): at for data, at in rows}


async def told(world: Any, person: str, day: date, key: str = "") -> list[Any]:
    """Return the lines that a person's digest would have now, only for the duty `key` if it is given."""
    brief = await world.ask(digest, DigestQuery, person, day=day, first=day)
    return [line for line in brief.lines if key in ("", line.owed.key)]


def day(number: int, month: int = 12) -> date:
    return date(2026, month, number)


A_SECOND, A_DAY = timedelta(seconds=1), timedelta(days=1)
