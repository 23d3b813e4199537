"""The order of the chair, and the ratification prompts that follow it."""

from datetime import timedelta

import pytest

from bot.services.meetings.ratification import PromptRatification, Ratified, Ratify, prompt_ratification, ratify
from bot.services.meetings.ratification_outcomes import RatifiableQuery, list_decisions_to_ratify
from bot.services.participants.presiding import in_the_chair
from storage.facts import PresenceState
from tests.support.services.meeting_world import LEAD, here
from tests.support.services.participation.routes import carry, name_deputy, start
from tests.support.services.planning import CHAIR, VICE, call_planning_meeting
from tests.support.services.world import COLLEAGUE, MEETING, OTHER, SEATS, SECRETARY

TICKS = {
    CHAIR: "director-of-public-health",
    VICE: "county-director",
    COLLEAGUE: f"director-of-public-health:{COLLEAGUE}",
    OTHER: f"county-director:{OTHER}",
}


@pytest.mark.parametrize(
    ("starter", "present", "chair"),
    [
        (SECRETARY, (COLLEAGUE, VICE), VICE),
        (COLLEAGUE, (COLLEAGUE, VICE), VICE),
        (VICE, (COLLEAGUE, VICE), VICE),
        (VICE, (CHAIR, VICE), CHAIR),
        (OTHER, (COLLEAGUE, OTHER), COLLEAGUE),
        (SECRETARY, (OTHER,), None),
    ],
)
async def test_the_vice_chair_comes_before_the_chairs_deputy(world, starter, present, chair):
    meeting = await call_planning_meeting(world)
    for deputy, member in ((COLLEAGUE, CHAIR), (OTHER, VICE)):
        if deputy in present:
            await name_deputy(world, deputy, member, scope="meeting", meeting=meeting)
    await start(world, meeting, ("senior-nurse", *map(TICKS.get, present)), by=starter)
    seated = await world.look(lambda tx: in_the_chair(tx, meeting))
    assert (seated and seated[1]) == chair


async def prompt(world, days):
    """Return who is newly prompted this many days after the meeting's start."""
    before = {sent["key"] for sent in await world.parcels()}
    world.now = MEETING + timedelta(days=days)
    await world.do(prompt_ratification, PromptRatification, "", body=world.body)
    return {sent["to"] for sent in await world.parcels() if sent["key"] not in before}


@pytest.mark.parametrize(
    ("cover", "chairs", "prompted"),
    [
        ({"first": "2026-12-07", "last": "2026-12-31"}, True, [{COLLEAGUE}, {SECRETARY}, {COLLEAGUE}]),
        ({"first": "2026-12-10", "last": "2026-12-11"}, True, [{LEAD, COLLEAGUE}, {SECRETARY}, {COLLEAGUE}]),
        ({"first": "2026-12-07", "last": "2026-12-09"}, False, [{SECRETARY}, {LEAD}, {LEAD}]),
        ({"first": "2026-12-11", "last": "2026-12-31"}, False, [{LEAD}, {SECRETARY}, {SECRETARY}]),
        ({"scope": "standing"}, False, [{LEAD}, {SECRETARY}, {LEAD}]),
    ],
)
async def test_the_deputy_who_will_chair_is_prompted_and_can_record_the_outcome(world, cover, chairs, prompted):
    item = await carry(world)
    await name_deputy(world, COLLEAGUE, **cover)
    assert [await prompt(world, days) for days in (-3, 0, 1)] == prompted
    if chairs:
        assert await world.ask(list_decisions_to_ratify, RatifiableQuery, COLLEAGUE)
    facts = {"present": SEATS, "deputies": (("lead", COLLEAGUE),), "declared": "Asked at the start"}
    answer = await world.do(ratify, Ratify, COLLEAGUE, decision=item.decision, ratified=True, **facts)
    assert isinstance(answer, Ratified) if chairs else answer.finding.code == "not-the-recorder"


async def test_the_secretary_is_prompted_if_the_chair_sends_apologies_and_no_deputy(world):
    await here(world, (await carry(world)).meeting, LEAD, PresenceState.APOLOGIES)
    assert await prompt(world, -3) == {LEAD, SECRETARY}


async def test_the_secretary_is_asked_for_the_outcome_once_the_deputys_cover_has_ended(world):
    item = await carry(world)
    await name_deputy(world, COLLEAGUE, first="2026-12-10", last="2026-12-10")
    assert [await prompt(world, days) for days in (-3, 1)] == [{LEAD, COLLEAGUE}, {LEAD, SECRETARY}]
    answer = await world.do(ratify, Ratify, COLLEAGUE, decision=item.decision, ratified=True, present=SEATS)
    assert answer.finding.code == "not-the-recorder"
