"""An email about a confidential decision says how soon it needs attention, but not why."""

from dataclasses import replace

import pytest

from bot.text import BOTH, tongues, words
from bot.views.email_subjects import shorten
from bot.views.email_urgency import describe_urgency
from bot.views.emails import write_text
from tests.support.outside.post_room import open_post_room
from tests.support.services.meetings.following import ratifies
from tests.support.services.reminded import london
from tests.support.services.world import MEETING, SEATS, SIGNATORY

URGENT = "Needs your urgent attention: cluster-2026-1"


@pytest.fixture
async def world(tmp_path):
    async with open_post_room(tmp_path) as room:
        yield room.world


async def carry(world, **changes):
    world.now = london(11, 24, 12, 58)
    decision = await world.opened(confidential="Staffing", **changes)
    await world.votes(decision, SEATS[:10])
    await world.close(decision)
    return await world.brief(decision, SIGNATORY)


def write(kind, brief, world):
    return write_text(kind, brief, {}, words().at(world.now).away())


async def test_an_urgent_signature_is_urgent(world):
    brief = await carry(world, date="2026-11-25", time="14:00")
    assert write("signature-request", brief, world) == URGENT


async def test_a_signature_or_veto_gives_its_deadline(world):
    brief = await carry(world)
    assert write("signature-request", brief, world) == "Needs your attention by Tue 8 Dec: cluster-2026-1"
    veto = replace(brief, periods=replace(brief.periods, veto_until=london(12, 3, 17)))
    assert write("signature-request", veto, world) == "Needs your attention by Thu 3 Dec, 5pm GMT: cluster-2026-1"


async def test_two_languages_do_not_replace_the_deadline_with_the_topic(world):
    brief = await carry(world)
    lines = [(language, write_text("signature-request", brief, {}, language)) for language in tongues(BOTH)]
    assert shorten("signature-request", lines, brief, [brief.decision.ref] * 2) == [line for _, line in lines]


async def test_a_warning_to_stop_is_urgent(world):
    brief = await carry(world)
    world.now = MEETING
    await ratifies(world, brief.decision.id, ratified=False)
    brief = await world.brief(brief.decision.id, SIGNATORY)
    assert write("not-ratified", brief, world) == URGENT
    assert describe_urgency("signature-request", brief, {}, words()) == ""
