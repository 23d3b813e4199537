"""Cover that is over gives no right, and is no longer listed."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.alternates.cover_list import ActingQuery, acting_in
from bot.services.bodies import appointments
from bot.services.bodies.members import MembersQuery, members
from bot.services.participants.meeting_roles import list_meeting_deputies, load_meeting, roles_at
from bot.services.participants.viewers import get_viewer_roles
from bot.services.shared_writes.messages import list_deputies
from bot.text import words
from bot.views.votes.receipts import render_own_vote
from tests.support.services.alternates.naming import answer, appoint, end, meeting, name
from tests.support.services.world import COLLEAGUE, MEETING, OTHER, SECRETARY, refused


async def find_in_lists(world):
    """Return whether the deputy is on the members' list, and in the list of cover."""
    (listed,) = await world.ask(members, MembersQuery, SECRETARY, body=world.body)
    cover = await world.ask(acting_in, ActingQuery, SECRETARY, body=world.body)
    return any(COLLEAGUE in place.alternates for place in listed.places), bool(cover.named)


@pytest.mark.parametrize("ended_by", ["dental", COLLEAGUE])
@pytest.mark.parametrize("span", [{}, {"scope": "period", "last": "2026-12-10"}], ids=["standing", "period"])
async def test_a_deputys_vote_stands_and_cannot_be_changed_once_cover_is_ended(world, span, ended_by):
    await answer(world, cover := await name(world, **span))
    decision = await world.opened()
    await world.vote(decision, COLLEAGUE)
    assert "vote.change" in str(render_own_vote(await world.brief(decision, COLLEAGUE), words()))
    await end(world, cover, ended_by)
    finding = refused(await world.vote(decision, COLLEAGUE, Choice.AGAINST), "cover-period-over")
    assert finding.facts["day"] == "2026-11-24"
    assert "vote.change" not in str(render_own_vote(await world.brief(decision, COLLEAGUE), words()))
    closed = await world.close(decision)
    assert (closed.votes_for, closed.votes_against) == (1, 0)


async def test_a_deputy_who_is_named_again_can_change_their_vote(world):
    await answer(world, cover := await name(world))
    decision = await world.opened()
    await world.vote(decision, COLLEAGUE)
    await end(world, cover)
    await answer(world, await name(world))
    assert (await world.vote(decision, COLLEAGUE, Choice.AGAINST)).replaced is Choice.FOR


async def test_a_deputy_is_listed_until_their_last_day_ends(world):
    await answer(world, await name(world, scope="period", last="2026-11-26"))
    for seconds, is_listed in ((-1, True), (0, False), (1, False)):
        world.now = datetime(2026, 11, 27, tzinfo=UTC) + timedelta(seconds=seconds)
        assert await find_in_lists(world) == (is_listed, is_listed)


async def test_a_deputy_for_a_past_meeting_is_not_listed(world):
    await answer(world, await name(world, scope="meeting", meeting=await meeting(world)))
    assert await find_in_lists(world) == (True, True)
    world.now = MEETING + timedelta(days=40)
    assert await find_in_lists(world) == (False, False)


@pytest.mark.parametrize("successor", [None, OTHER])
async def test_a_deputy_has_no_part_once_their_member_has_left(world, successor):
    await answer(world, await name(world))
    meeting_id = await meeting(world)

    async def list_parts(title):
        decision = await world.opened(title=title, text=title)

        def read(tx):
            facts = load_meeting(tx, meeting_id, lock=False)
            roles = get_viewer_roles(tx, world.body, COLLEAGUE), roles_at(tx, facts, COLLEAGUE)
            return *roles, list_deputies(tx, tx.decision(decision)), list_meeting_deputies(tx, facts)

        return *await world.look(read), *await find_in_lists(world)

    assert all(await list_parts("Buy a van"))
    await appoint(world, "dental", successor)
    assert not any(await list_parts("Replace the fridge"))


async def test_a_deputy_has_no_part_in_a_past_meeting_once_their_member_has_left(world):
    meeting_id = await meeting(world)
    await answer(world, await name(world, scope="meeting", meeting=meeting_id))
    world.now = MEETING + timedelta(days=12)  # It was never written up.

    def read_roles(tx):
        return roles_at(tx, load_meeting(tx, meeting_id, lock=False), COLLEAGUE)

    assert await world.look(read_roles)
    seat = {"place": "seat:dental", "person": OTHER, "agreed": "Minute 3"}
    await world.do(appointments.appoint, appointments.Appoint, SECRETARY, body=world.body, **seat)
    assert not await world.look(read_roles)
