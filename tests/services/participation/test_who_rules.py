"""Who rules on an interest is the same by every route.

The routes differ only where they must. No one can leave a vote between meetings. Nothing can be declared on a motion
before its meeting starts, so only the other routes have a Chair who is away, or a deputy who is not in the room.
"""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.alternates.applied_mandates import BeginMandates
from bot.services.bodies.holders import leave
from bot.services.conflicts.declaring_and_ruling import RuleOnConflict, rule_on_conflict
from bot.services.deadlines.cover_periods import update_cover
from bot.services.meetings.chairing import Preside, preside
from storage.facts import PresenceState
from tests.services.participation.inbox import Inbox, find_task_owners
from tests.support.services.meeting_world import LEAD, here, put
from tests.support.services.participation.routes import ROUTES, name_deputy, set_up, start
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY, Query

GP, DENTIST = PEOPLE["gp"], PEOPLE["dental"]
BETWEEN_MEETINGS = ("remote", "item", "ratification")
EXPIRED = {"first": "2026-11-24", "last": "2026-11-25"}
CURRENT = {"first": "2026-11-24", "last": "2026-12-31"}
FUTURE = {"first": "2027-01-04", "last": "2027-01-08"}
CASES = {
    # The secretary, when they deputise for the Lead, who is ruled out, who declares, and who rules.
    "member-declares": (SECRETARY, None, None, GP, LEAD),
    "chair-declares": (SECRETARY, None, None, LEAD, SECRETARY),
    "chair-ruled-out": (SECRETARY, None, LEAD, GP, SECRETARY),
    "expired-cover": (SECRETARY, EXPIRED, None, LEAD, SECRETARY),
    "future-cover": (SECRETARY, FUTURE, None, LEAD, SECRETARY),
    "current-cover": (SECRETARY, CURRENT, None, LEAD, None),
    "secretary-is-member": (DENTIST, None, None, LEAD, DENTIST),
    "secretary-ruled-out": (DENTIST, None, DENTIST, LEAD, None),
}


@pytest.mark.parametrize("route", ROUTES)
@pytest.mark.parametrize("case", CASES)
async def test_only_the_person_who_is_asked_can_rule(world, route, case):
    secretary, cover, ruled_out, declarer, ruler = CASES[case]

    def replace_secretary(tx, _):
        tx.release_officer(world.body, "secretariat", SECRETARY)
        tx.name_officer(world.body, "secretariat", secretary)

    if secretary != SECRETARY:
        await world.do(replace_secretary, Query, LEAD)
    if cover:
        await name_deputy(world, secretary, **cover)
    business = await set_up(world, route)
    if ruled_out:
        earlier = await business.declare(ruled_out)
        assert await business.rule(earlier, earlier.asked)
    declared = await business.declare(declarer)
    expected = [ruler] if ruler else []
    assert list(await business.requests(declared)) == expected
    assert [person for person in (LEAD, GP, secretary) if await business.rule(declared, person)] == expected


@pytest.mark.parametrize("route", BETWEEN_MEETINGS)
async def test_ruling_out_the_chairs_deputy_leaves_the_chair_to_rule(world, route):
    await name_deputy(world, COLLEAGUE, scope="standing")
    business = await set_up(world, route, started=False)
    assert await business.rule(await business.declare(COLLEAGUE), SECRETARY)
    assert set(await business.requests(await business.declare(GP))) == {LEAD}


@pytest.mark.parametrize("route", BETWEEN_MEETINGS)
@pytest.mark.parametrize("cover", [CURRENT, FUTURE, {"scope": "standing"}], ids=["current", "future", "standing"])
async def test_the_deputy_is_asked_too_only_while_the_chair_is_away(world, route, cover):
    await name_deputy(world, COLLEAGUE, **cover)
    business = await set_up(world, route, started=False)
    declared = await business.declare(GP)
    assert set(await business.requests(declared)) == ({LEAD, COLLEAGUE} if cover is CURRENT else {LEAD})
    assert await find_task_owners(world) == {COLLEAGUE if cover is CURRENT else LEAD}
    assert await business.rule(declared, COLLEAGUE) is (cover is CURRENT)
    assert await business.rule(declared, LEAD, Ruling.SPEAK)
    assert not await business.rule(declared, COLLEAGUE, Ruling.TAKE_PART)


@pytest.mark.parametrize("route", ["item", "ratification"])
async def test_the_deputy_in_the_chair_gets_the_request_that_the_chair_left_unanswered(world, route):
    business = await set_up(world, route, started=False)
    await name_deputy(world, COLLEAGUE, scope="meeting", meeting=business.meeting)
    declared = await business.declare(GP)
    assert set(await business.requests(declared)) == {LEAD}
    await start(world, business.meeting, (f"lead:{COLLEAGUE}", *(set(SEATS) - {"lead"})), by=COLLEAGUE)
    assert set(await business.requests(declared)) == {LEAD, COLLEAGUE}
    assert not await business.rule(declared, LEAD)
    inbox = Inbox(world, LEAD)
    assert await inbox.read() == [(f"@{COLLEAGUE} now rules on this.", [])]
    assert await business.rule(declared, COLLEAGUE)
    assert await inbox.read() == [(f"@{COLLEAGUE} ruled that @{GP} must withdraw.", [])]


@pytest.mark.parametrize("route", ["motion", "item", "ratification"])
async def test_the_request_follows_the_chair_when_the_chair_hands_over_and_leaves(world, route):
    business = await set_up(world, route)
    declared = await business.declare(GP)
    await world.do(preside, Preside, LEAD, meeting=business.meeting, seat="dental")
    await here(world, business.meeting, LEAD, PresenceState.LEFT)
    assert set(await business.requests(declared)) == {LEAD, DENTIST}
    assert await business.rule(declared, DENTIST)


@pytest.mark.parametrize("route", ROUTES)
async def test_the_request_is_forwarded_when_the_chair_is_ruled_out(world, route):
    business = await set_up(world, route)
    declared = await business.declare(GP)
    assert await business.rule(await business.declare(LEAD), SECRETARY)
    assert set(await business.requests(declared)) == {LEAD, SECRETARY}
    assert await business.rule(declared, SECRETARY)


@pytest.mark.parametrize("route", ROUTES)
async def test_the_request_is_forwarded_when_the_chair_leaves_the_committee(world, route):
    business = await set_up(world, route)
    declared = await business.declare(GP)
    (role,) = await world.look(lambda tx: [row for row in tx.appointments(world.body) if row.person == LEAD])
    await world.do(lambda tx, _: leave(tx, role, "term-over"), Query, SECRETARY)
    assert set(await business.requests(declared)) == {LEAD, SECRETARY}
    assert not await business.rule(declared, LEAD)
    assert await business.rule(declared, SECRETARY)


async def test_the_request_on_an_item_shows_a_ruling_that_was_changed_on_its_motion(world):
    business = await set_up(world, "item")
    declared = await business.declare(GP)
    assert await business.rule(declared, LEAD, Ruling.TAKE_PART)
    motion = (await put(world, business.meeting)).decision
    (entry,) = await world.look(lambda tx: tx.conflicts(motion))
    inbox = Inbox(world, LEAD)
    assert (await inbox.read())[0][0] == f"You ruled that @{GP} can vote."
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=entry.id, ruling=Ruling.WITHDRAW)
    assert (await inbox.read())[0][0] == f"You ruled that @{GP} must withdraw."


@pytest.mark.parametrize("route", ["remote", "ratification"])
async def test_the_request_is_forwarded_when_the_chairs_leave_begins(world, route):
    await name_deputy(world, COLLEAGUE, first="2026-12-04", last="2026-12-31")
    business = await set_up(world, route, started=False)
    declared = await business.declare(GP)
    assert set(await business.requests(declared)) == {LEAD}
    world.now = world.now.replace(day=4)
    await world.do(update_cover, BeginMandates, "", request="", body=world.body)
    assert set(await business.requests(declared)) == {LEAD, COLLEAGUE}


async def test_the_request_is_forwarded_when_the_chair_goes_away_at_once(world):
    business = await set_up(world, "remote", started=False)
    declared = await business.declare(GP)
    await name_deputy(world, COLLEAGUE, **CURRENT)
    assert set(await business.requests(declared)) == {LEAD, COLLEAGUE}
