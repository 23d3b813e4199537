"""A ruling that nobody gave weighs as the ruling would, also where the person votes through another's seat."""

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, declare_on_item
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.votes.proxies import AnswerProxy, GiveProxy, answer_proxy, give_proxy
from tests.services.votes.helpers.one_vote import acts, moves, seated
from tests.services.votes.helpers.proxy_votes import choose
from tests.support.services import meeting_world as meetings
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SEATS


async def carries(world, decision, grantor, holder, instruction):
    facts = {"decision": decision, "holder_person": PEOPLE[holder], "instruction": instruction}
    given = await world.do(give_proxy, GiveProxy, PEOPLE[grantor], **facts)
    await world.do(answer_proxy, AnswerProxy, PEOPLE[holder], proxy=given.proxy, accept=True)
    return given


async def by_a_free_proxy(world, decision):
    """GP chooses how Dental's proxy votes, and has an interest."""
    given = await carries(world, decision, "dental", "gp", None)
    await choose(world, given.proxy, by="gp")
    await world.vote(decision, "gp")
    return await declare(world, decision, "gp"), ("gp", "dental")


async def in_another_seat(world, decision):
    """An alternate declares in one seat, is replaced there, and votes in another."""
    await acts(world, decision, "dental", COLLEAGUE)
    conflict = await declare(world, decision, COLLEAGUE)
    await acts(world, decision, "dental", OTHER)
    await acts(world, decision, "optometry", COLLEAGUE)
    await world.vote(decision, COLLEAGUE)
    return conflict, ("dental", "optometry")


async def before_taking_a_seat(world, decision):
    """An alternate votes, takes a seat of their own, and declares there."""
    await acts(world, decision, "dental", COLLEAGUE)
    await world.vote(decision, COLLEAGUE)
    await seated(world, "gp", COLLEAGUE)
    return await declare(world, decision, COLLEAGUE), ("dental", "gp")


async def by_a_proxy_from_an_earlier_seat(world, decision):
    """A member gives a proxy, moves, and declares in the new seat."""
    await carries(world, decision, "gp", "ahp", Choice.FOR)
    await moves(world, "gp", "pharmacy")
    return await declare(world, decision, "gp"), ("gp", "pharmacy")


@pytest.mark.parametrize(
    "scene", [by_a_free_proxy, in_another_seat, before_taking_a_seat, by_a_proxy_from_an_earlier_seat]
)
@pytest.mark.parametrize("late", [False, True])
async def test_nine_votes_are_not_enough_where_one_comes_from_somebody_who_is_ruled_out(world, scene, late):
    decision = await world.opened()
    conflict, without = await scene(world, decision)
    await world.votes(decision, [seat for seat in SEATS if seat not in without][:8])
    if not late:
        await rule(world, conflict)
    closed = await world.close(decision)
    if late:
        assert (closed.result, closed.waiting_for) == ("undetermined", ("ruling",))
        await rule(world, conflict)
    outcome = (await world.brief(decision)).outcome
    assert (outcome.result, outcome.votes_for) == ("lost", 8)
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_an_alternate_with_an_unruled_interest_makes_no_quorum_at_a_meeting(world):
    meeting = await meetings.gathered(world, meetings.SEVEN[:4])
    await world.do(note_acting, NoteActing, PEOPLE["lead"], meeting=meeting, seat="nursing", person=COLLEAGUE)
    item, *_ = await meetings.matters(world, meeting)
    facts = {"item": item.id, "kind": "financial", "nature": "My firm is paid"}
    await world.do(declare_on_item, DeclareOnItem, COLLEAGUE, **facts)
    decided = await meetings.put(world, meeting, decision_class="financial", amount="50,000", consensus="agreed")
    assert (await world.brief(decided.decision)).outcome.result == "undetermined"


@pytest.mark.parametrize(("ruled", "counted"), [(True, (6, 11)), (False, (7, 12))])
async def test_a_missing_ruling_on_an_alternate_who_was_let_in_supposes_what_a_ruling_in_time_does(
    world, ruled, counted
):
    """Without the alternate the barred member's seat leaves the base: six of eleven carry it, and nobody need rule."""
    decision = await world.opened(decision_class="ordinary", amount="")
    await rule(world, await declare(world, decision, "gp"), Ruling.SEND_ALTERNATE)
    await acts(world, decision, "gp", COLLEAGUE)
    await world.vote(decision, COLLEAGUE)
    conflict = await declare(world, decision, COLLEAGUE)
    await world.votes(decision, [seat for seat in SEATS if seat != "gp"][:6])
    if ruled:
        await rule(world, conflict)
    closed = await world.close(decision)
    outcome = (await world.brief(decision)).outcome
    assert (closed.result, outcome.votes_for, outcome.base) == ("carried", *counted)
