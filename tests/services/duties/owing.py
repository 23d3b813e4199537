"""Helpers that look up which duties are open at a given time."""

from datetime import UTC, date, datetime, timedelta

from bot.services.duties.tasks import owed_by
from bot.services.interests.confirmations import AskYearly
from storage.facts import Meeting
from tests.support.services.world import PEOPLE, TEAM

LEAD, CHAIR, FUNDS, CCG, COUNCIL = PEOPLE["lead"], "U01", "U61", "U02", "U03"


async def owed(world, until=None, body=None):
    """Return, by key, the open duties that are due by `until`, which defaults to two weeks from now."""
    until = until or world.now + timedelta(days=14)
    duties = await world.look(lambda tx: owed_by(tx, tx.body(body or world.body), tx.now(), until))
    return {duty.key: duty for duty in duties}


def named(found, name):
    """Return the duties with this name from a result of `owed`."""
    return [duty for key, duty in found.items() if key.split(":", maxsplit=1)[0] == name]


def end(on: str) -> datetime:
    """Return the last moment of a day in UTC, which is local time in winter."""
    return datetime.combine(date.fromisoformat(on), datetime.max.time(), tzinfo=UTC)


async def meet(world, held, kind="ordinary"):
    """Add a meeting directly to the store, as set-up does, and return its ID."""
    ident = f"M{held:%m%d%H}"

    def added(tx, _):
        tx.add(Meeting(team=TEAM, id=ident, body=world.body, kind=kind, held_at=held, zone="Europe/London"))

    await world.do(added, AskYearly, "", body=world.body)
    return ident
