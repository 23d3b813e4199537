"""A departure that is entered during a vote gives the result that it would have given on time.

The cluster has 12 members. Spending needs three quarters of those in post: 9 of 12 or 11, and 8 of 10. Other business
needs more than half: 7 of 12, and 6 of 11. The vote opens on 24 November.
"""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.votes.proxies import CastForProxy, cast_for_proxy
from tests.services.votes.helpers.one_vote import acts
from tests.services.votes.helpers.proxy_votes import give
from tests.support.services.bodies.boards import ask, list_told
from tests.support.services.bodies.late_departures import WAITING, appoint_from, enter, resign, settle
from tests.support.services.inbox import Inbox
from tests.support.services.secrecy.months import accepted
from tests.support.services.votes.recording import takes_down
from tests.support.services.world import ATTENDING, CHANNEL, COLLEAGUE, OTHER, PEOPLE, SEATS, SECRETARY, refused
from tests.support.services.write_up_world import answer, audit, get_result

LEAD, GP, DENTIST = (PEOPLE[seat] for seat in ("lead", "gp", "dental"))
OTHERS = [seat for seat in SEATS if seat != "dental"]


async def open_vote(world, votes_for=8, **changes):
    """Open a vote, and move on to the 27th with this many votes for, not counting the dentist's."""
    decision = await world.opened(**changes)
    await world.votes(decision, OTHERS[:votes_for])
    world.now += timedelta(days=3)
    return decision


@pytest.mark.parametrize(("others", "result", "waits"), [(7, "lost", False), (8, "lost", True), (9, "carried", False)])
async def test_a_former_members_vote_does_not_count(world, tmp_path, others, result, waits):
    decision = await open_vote(world, others)
    await world.vote(decision, "dental")
    await resign(world)
    assert await list_told(world, "ballot-void") == [DENTIST]
    assert await settle(world, decision, tmp_path, waits=waits) == (result, others, 9, 11)


@pytest.mark.parametrize(
    ("last_day", "expected"),
    [
        ("2026-11-23", ("lost", 8, 9, 11)),
        ("2026-11-24", ("lost", 8, 9, 12)),
        ("2026-11-26", ("lost", 8, 9, 12)),
        ("2026-11-27", ("carried", 9, 9, 12)),
    ],
)
async def test_the_last_day_decides_both_the_vote_and_the_base(world, tmp_path, last_day, expected):
    decision = await open_vote(world)
    await world.vote(decision, "dental")
    world.now += timedelta(days=1)
    await resign(world, last_day)
    assert await settle(world, decision, tmp_path, waits=expected[0] == "lost") == expected


async def test_yesterday_is_a_late_last_day(world, tmp_path):
    decision = await open_vote(world)
    await world.vote(decision, "dental")
    await resign(world, "2026-11-26")
    assert await settle(world, decision, tmp_path, waits=True) == ("lost", 8, 9, 12)


async def test_a_vote_that_was_changed_after_the_last_day_counts_as_first_cast(world, tmp_path):
    decision = await world.opened()
    await world.votes(decision, ["dental", *OTHERS[:8]])
    world.now += timedelta(days=3)
    await world.vote(decision, "dental", Choice.AGAINST)
    await resign(world, "2026-11-25")
    assert await settle(world, decision, tmp_path, waits=True) == ("carried", 9, 9, 12)


@pytest.mark.parametrize("is_correct", [True, False])
async def test_an_officer_cannot_carry_a_vote_alone_by_lowering_the_number_needed(world, tmp_path, is_correct):
    decision = await open_vote(world, 6, decision_class="ordinary", amount="")
    await resign(world, by=LEAD)
    await world.close(decision)
    assert await get_result(world, decision) == WAITING
    assert LEAD not in (await world.brief(decision)).confirming.confirmers
    (request,) = await Inbox(world, "confirmation-request").texts(GP)
    assert "whose departure was entered late" in request
    accepted(await answer(world, GP, decision, is_correct=is_correct))
    assert ((await get_result(world, decision))[0] == "carried") is is_correct
    assert await audit(world, tmp_path) == ""


async def test_departures_that_decide_only_together_wait_and_neither_author_confirms(world, tmp_path):
    decision = await open_vote(world)
    await resign(world)
    await resign(world, place=f"seat:{SEATS[-1]}", by=LEAD)
    assert await settle(world, decision, tmp_path, waits=True) == ("carried", 8, 8, 10)
    (confirmed,) = [step.person for step in (await world.brief(decision)).steps if step.kind == "entry-confirmed"]
    assert confirmed not in (LEAD, SECRETARY)


async def cast_for_dentist(world, decision, how):
    if how == "deputy":
        await acts(world, decision, "dental")
    if how in ("self", "deputy"):
        accepted(await world.vote(decision, DENTIST if how == "self" else COLLEAGUE))
    else:
        await give(world, decision, "dental", "gp", Choice.FOR)


@pytest.mark.parametrize("is_undone", [False, True])
@pytest.mark.parametrize("how", ["self", "deputy", "proxy"])
async def test_cover_goes_with_the_member_and_undoing_the_departure_restores_the_vote(world, tmp_path, how, is_undone):
    decision = await open_vote(world)
    await cast_for_dentist(world, decision, how)
    await resign(world)
    if is_undone:
        await appoint_from(world, DENTIST)
        assert DENTIST in await list_told(world, "vote-restored")
    expected = ("carried", 9, 9, 12) if is_undone else ("lost", 8, 9, 11)
    assert await settle(world, decision, tmp_path, waits=not is_undone) == expected


@pytest.mark.parametrize(
    ("how", "kind", "expected"),
    [
        ("self", "receipt", "You voted For"),
        ("deputy", "deputy-voted", "voted For"),
        ("recorded", "recorded-receipt", "For"),
    ],
)
async def test_a_vote_that_counts_again_has_its_receipt_back_until_it_is_changed(either, how, kind, expected):
    decision, inbox = await open_vote(either), Inbox(either, kind)
    await (takes_down(either, decision) if how == "recorded" else cast_for_dentist(either, decision, how))
    await inbox.deliver()
    for _ in range(2):
        await resign(either)
        await inbox.deliver()
        await appoint_from(either, DENTIST)
        (receipt,) = await inbox.texts(DENTIST)
        assert expected in receipt
        assert not [untrue for untrue in ("since changed", "no longer counts") if untrue in receipt]

    accepted(await either.vote(decision, DENTIST, Choice.AGAINST))
    ending = "This vote no longer counts." if how == "deputy" else "You have since changed this vote."
    assert ending in (await inbox.texts(DENTIST))[0]


async def test_coming_back_later_does_not_undo_the_departure(world, tmp_path):
    decision = await open_vote(world)
    await world.vote(decision, "dental")
    await resign(world)
    await appoint_from(world, DENTIST, since="2026-11-25")
    assert await settle(world, decision, tmp_path, waits=True) == ("lost", 8, 9, 11)


@pytest.mark.parametrize(("instruction", "votes_for"), [(Choice.FOR, 9), (None, 8)])
async def test_a_proxy_that_the_leaver_held_counts_only_if_its_member_instructed_it(
    world, tmp_path, instruction, votes_for
):
    decision, giver = await open_vote(world), SEATS[-1]
    await give(world, decision, giver, "dental", instruction)
    if instruction is None:
        (proxy,) = await world.look(lambda tx: tx.proxies(decision))
        accepted(await world.do(cast_for_proxy, CastForProxy, DENTIST, proxy=proxy.id, choice=Choice.FOR))
    await resign(world)
    assert await list_told(world, "proxy-void") == ([] if instruction else [PEOPLE[giver]])
    assert (await settle(world, decision, tmp_path, waits=instruction is None))[1:] == (votes_for, 9, 11)


@pytest.mark.parametrize("is_leaver_entered_first", [True, False])
async def test_a_backdated_successor_votes_instead_but_not_on_one_persons_word(
    world, tmp_path, is_leaver_entered_first
):
    decision = await open_vote(world)
    await world.vote(decision, "dental", Choice.AGAINST)
    if is_leaver_entered_first:
        await resign(world)
        refused(await world.vote(decision, DENTIST), "no-seat")
    await appoint_from(world, OTHER)
    accepted(await world.vote(decision, OTHER))
    assert await settle(world, decision, tmp_path, waits=True) == ("carried", 9, 9, 12)


async def test_putting_the_member_back_sets_aside_the_successors_vote(world, tmp_path):
    decision = await open_vote(world)
    await world.vote(decision, "dental")
    await appoint_from(world, OTHER)
    accepted(await world.vote(decision, OTHER, Choice.AGAINST))
    await appoint_from(world, DENTIST)
    assert await settle(world, decision, tmp_path, waits=True) == ("carried", 9, 9, 12)


async def test_a_backdated_new_lead_keeps_one_vote_and_the_old_lead_has_none(world, tmp_path):
    decision = await open_vote(world, 10)
    await enter(world, ask(world, GP, "seat:lead", since="2026-11-21", outgoing="leaves"))
    assert await settle(world, decision, tmp_path, waits=False) == ("carried", 9, 9, 11)


async def test_a_deputy_who_had_left_their_own_role_cast_no_vote(world, tmp_path):
    decision, deputy = await open_vote(world), ATTENDING["finance"]
    await acts(world, decision, "dental", deputy)
    accepted(await world.vote(decision, deputy))
    await resign(world, place="attendee:finance")
    assert sorted(await list_told(world, "ballot-void")) == [DENTIST, deputy]
    assert await settle(world, decision, tmp_path, waits=True) == ("lost", 8, 9, 12)


async def test_reversing_a_ruling_does_not_give_a_former_members_vote_to_the_successor(world, tmp_path):
    decision = await open_vote(world)
    await world.vote(decision, "dental")
    declared = await world.do(
        declare_conflict, DeclareConflict, DENTIST, decision=decision, kind="financial", nature="Bid"
    )
    accepted(await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=Ruling.WITHDRAW))
    await appoint_from(world, OTHER)
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=Ruling.TAKE_PART)
    assert (await world.close(decision)).votes_for == 8


async def test_a_closed_vote_keeps_its_result(world, tmp_path):
    decision = await open_vote(world)
    await world.vote(decision, "dental")
    await world.close(decision)
    await resign(world)
    assert (await world.brief(decision)).outcome.votes_for == 9
    assert await audit(world, tmp_path) == ""


async def test_the_verifier_notices_a_departure_that_the_log_lacks(world, tmp_path):
    decision = await open_vote(world, 9)
    await resign(world)
    await world.close(decision)

    def forget(log):
        next(entry for entry in log if entry["type"] == "slack:decision:departures")["data"]["seats"] = {}

    assert "other seats were left out as vacant" in await audit(world, tmp_path, forget)


@pytest.mark.parametrize(
    ("last_day", "own", "public"),
    [
        ("2026-11-20", "ended on 20 Nov", "left on 20 Nov"),
        ("2026-11-23", "ended on 23 Nov", "left on 23 Nov"),
        ("", "ended on 24 Nov", "left on 24 Nov"),
        ("2026-11-24", "ends on 24 Nov", "leaves on 24 Nov"),
        ("2026-12-31", "ends on 31 Dec", "leaves on 31 Dec"),
    ],
)
async def test_a_departure_is_announced_with_the_last_day(world, last_day, own, public):
    inbox = Inbox(world, "appointment-over", "members-changed")
    await resign(world, last_day)
    assert f"Your appointment {own}" in (await inbox.texts(DENTIST))[0]
    assert public in (await inbox.texts(CHANNEL))[-1]


async def test_a_backdated_successor_gives_the_day_before_as_the_last_day(world):
    inbox = Inbox(world, "appointment-over")
    await appoint_from(world, OTHER, "2026-11-21")
    assert "Your appointment ended on 20 Nov" in (await inbox.texts(DENTIST))[0]
