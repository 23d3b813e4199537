from datetime import timedelta

import pytest

from bot.services.duties.parent_reports import SendUp, send_up
from tests.support.services.duties.confirming import FILL as GROUP_FILL
from tests.support.services.meeting_world import called
from tests.support.services.planning import CHAIR, PCPG
from tests.support.services.world import COLLEAGUE, PEOPLE, START, terms_data

LEAD = PEOPLE["lead"]
UPDATE = "programme-update:2027-02-10"


@pytest.fixture
async def two(either):
    """A cluster, and the planning group above it with a secretary of its own; its meeting is called."""
    either.group = await above(either)
    either.now = START + timedelta(days=60)
    cluster, either.body = either.body, either.group
    either.meeting = await called(either, by=CHAIR, kind="ordinary", date="2027-02-25", matters="Flu clinics")
    either.body = cluster
    return either


async def above(world):
    facts = {"terms": terms_data("pcpg"), "fill": GROUP_FILL, "seats": PCPG, "attendees": {}, "meetings": ()}
    officers = {"secretariat": (COLLEAGUE,)}
    return (await world.adopt(key="pcpg", name="Planning Group", channel="C0PCPG", officers=officers, **facts)).body


async def send(world, by=LEAD, **changes):
    facts = {"body": world.body, "duty": UPDATE, "title": "Update", "words": "No fault.", "asks": "note"}
    return await world.do(send_up, SendUp, by, **{**facts, **changes})
