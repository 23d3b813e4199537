"""Cover for one vote ends when the member is back or the deputy is removed. What was cast stands."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.meetings.absences import ComeBack, come_back
from bot.views.decisions.own_vote import can_change_vote
from storage.facts import Nomination
from tests.services.participation.helpers.declared_in_error import assert_verifies
from tests.support.services.alternates.naming import answer, appoint, end, name
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.participation.deputies import MEMBER, go_away, register, remove
from tests.support.services.world import COLLEAGUE, OTHER, refused, terms_data


async def cover_a_vote(world):
    decision = await world.opened(if_asked="different")
    return decision, await go_away(world, f"vote:{decision}")


@pytest.mark.parametrize("how", ["back", "removed", "officer"])
async def test_a_deputy_who_is_told_that_cover_has_ended_can_neither_cast_nor_change_a_vote(world, tmp_path, how):
    named = await register(world)
    (voted, _), (waiting, _) = await cover_a_vote(world), await cover_a_vote(world)
    await world.vote(voted, COLLEAGUE)
    if how == "removed":
        await end(world, named)
    else:
        cover = await go_away(world)
        await (remove(world, cover) if how == "officer" else world.do(come_back, ComeBack, MEMBER, mandate=cover))
        assert [m["decision"] for m in await world.parcels("reminder") if cover in m["key"]] == [waiting]
    refused(await world.vote(voted, COLLEAGUE, Choice.AGAINST), "cover-period-over")
    refused(await world.vote(waiting, COLLEAGUE), "no-seat" if how == "removed" else "member-not-away")
    assert (await world.brief(waiting, MEMBER)).reader.owes
    assert (await world.close(voted)).votes_for == 1
    await assert_verifies(world, tmp_path)


async def test_cancelling_later_leave_keeps_cover_for_a_vote(world):
    await register(world)
    decision, _ = await cover_a_vote(world)
    await world.do(come_back, ComeBack, MEMBER, mandate=await go_away(world, first="2026-11-25"))
    assert (await world.vote(decision, COLLEAGUE)).seat == "dental"


async def test_coming_back_leaves_a_vote_with_the_deputy_if_a_ruling_gave_it_to_them(world):
    await register(world)
    decision, nomination = await cover_a_vote(world)
    await rule(world, await declare(world, decision, "dental"), Ruling.SEND_ALTERNATE)
    await world.do(come_back, ComeBack, MEMBER, mandate=await go_away(world))
    assert (await world.look(lambda tx: tx.get(Nomination, nomination))).state == "accepted"
    assert (await world.vote(decision, COLLEAGUE)).seat == "dental"


async def test_after_an_officer_ends_it_the_vote_cannot_be_changed_but_a_ruling_still_sets_it_aside(world):
    await register(world)
    decision, nomination = await cover_a_vote(world)
    await world.vote(decision, COLLEAGUE)
    assert can_change_vote(await world.brief(decision, COLLEAGUE))
    interest = await declare(world, decision, COLLEAGUE)
    await remove(world, nomination)
    assert not can_change_vote(await world.brief(decision, COLLEAGUE))
    await rule(world, interest, Ruling.WITHDRAW)
    assert (await world.close(decision)).votes_for == 0


async def test_a_cast_vote_keeps_its_place_within_a_limit_on_deputies_when_its_cover_is_ended(world, tmp_path):
    terms = terms_data()
    terms["alternates"] = {**terms["alternates"], "at_most": 1}
    world.body = (await world.adopt(key="other", channel="C0OTHER", terms=terms)).body
    await register(world)
    decision, nomination = await cover_a_vote(world)
    await world.vote(decision, COLLEAGUE, Choice.AGAINST)
    world.now += timedelta(hours=1)
    await remove(world, nomination)
    await answer(world, await name(world, OTHER, by="gp", scope="open"), OTHER)
    await world.vote(decision, OTHER)
    closed = await world.close(decision)
    assert (closed.votes_for, closed.votes_against) == (0, 1)
    world.now += timedelta(days=1)
    await appoint(world, "dental", COLLEAGUE)
    await assert_verifies(world, tmp_path)
