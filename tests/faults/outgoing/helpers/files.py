from contextlib import asynccontextmanager
from datetime import timedelta
from functools import partial

import pytest

from bot.delivery import retries, uploading
from storage.facts import Act, Meeting
from tests.faults.outbox_harness import PEOPLE, post_office
from tests.support.services.world import Query
from tests.support.simulated import list_dms

READER = PEOPLE[0]
ASKED = {"document": "agenda", "about": "", "on": "", "since": "", "until": "", "forms": "word", "tongue": "mine"}


@pytest.fixture
def soon(monkeypatch):
    """Nobody waits long for a second try, or for a look."""
    monkeypatch.setattr(retries, "MAX_PAUSE_SECONDS", 0.3)
    monkeypatch.setattr(retries, "LINGER_SECONDS", 0.3)
    monkeypatch.setattr(uploading, "SEEN_SECONDS", 0.3)


def _query(slack):
    return Query(act=Act(team=slack.world.team_id, person="U0LEAD"))


def _called(tx, _):
    """The body has a meeting, and so an agenda."""
    (body,) = tx.bodies()
    held = tx.now() + timedelta(days=20)
    tx.add(Meeting(team=tx.team, id=tx.new_id(), body=body.id, kind="ordinary", held_at=held, zone="Europe/London"))


def _asked(tx, _, number="1", **changes):
    (body,) = tx.bodies()
    tx.post("file", body=body.id, to=READER, key=f"file:{number}:{READER}", data={**ASKED, **changes})


@asynccontextmanager
async def office_with_a_meeting(database_url, **settings):
    async with post_office(database_url, **settings) as office:
        await office.store.run(_called, _query(office.slack))
        yield office


async def ask(office, **changes):
    await office.store.run(partial(_asked, **changes), _query(office.slack))


def files_of(office, person=READER):
    """The files in each message that has any."""
    return [[one["id"] for one in said["files"]] for said in list_dms(office.slack, person) if said["files"]]


def bytes_of(office, ident):
    return office.slack.stage.files[ident].data
