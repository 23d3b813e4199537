from datetime import timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Capacity, Choice
from bot.services.alternates.nominations import (
    AlternateNominated,
    NominationAnswered,
)
from bot.services.results.rules_input import build_record, load_facts
from bot.services.votes.proxies import AnswerProxy, GiveProxy, answer_proxy, give_proxy
from storage.facts import LodgedProxy, OfferState
from tests.support.services.alternates.alternates import answer, nominate
from tests.support.services.alternates.naming import name
from tests.support.services.world import ATTENDING, COLLEAGUE, DEADLINE, OTHER, PEOPLE, STRANGER, refused


async def test_a_nominated_alternate_who_accepts_votes_in_the_seat(world):
    decision = await world.opened()
    nominated = await nominate(world, decision)
    assert isinstance(nominated, AlternateNominated)
    assert [p["to"] for p in await world.parcels("alternate-offer")] == [COLLEAGUE]
    refused(await world.vote(decision, COLLEAGUE), "no-seat", "2.2")
    assert isinstance(await answer(world, nominated), NominationAnswered)
    assert {p["to"] for p in await world.parcels("alternate-answered")} == {PEOPLE["dental"], COLLEAGUE}
    vote = await world.vote(decision, COLLEAGUE)
    assert (vote.seat, vote.capacity) == ("dental", Capacity.ALTERNATE)


async def test_the_alternate_can_change_their_vote_until_the_member_replaces_it(world):
    decision = await world.opened()
    await answer(world, await nominate(world, decision))
    await world.vote(decision, COLLEAGUE, Choice.AGAINST)
    assert (await world.vote(decision, COLLEAGUE, Choice.FOR)).replaced is Choice.AGAINST
    assert (await world.vote(decision, "dental")).capacity is Capacity.SELF
    assert [ballot.cast_by for ballot in await world.look(lambda tx: tx.ballots(decision))] == [PEOPLE["dental"]]
    refused(await world.vote(decision, COLLEAGUE), "principal-has-voted", "3.2.2")


async def test_the_members_own_vote_stands_against_the_alternate(world):
    decision = await world.opened()
    await answer(world, await nominate(world, decision))
    await world.vote(decision, "dental")
    refused(await world.vote(decision, COLLEAGUE), "principal-has-voted", "3.2.2")


async def test_who_has_voted_needs_no_alternate(world):
    decision = await world.opened()
    await world.vote(decision, "dental")
    refused(await nominate(world, decision), "already-voted", "3.2.2")


async def test_an_offer_accepted_after_the_member_has_voted_gives_no_right(world):
    decision = await world.opened()
    nominated = await nominate(world, decision)
    await world.vote(decision, "dental")
    refused(await answer(world, nominated), "already-voted", "3.2.2")
    assert (await answer(world, nominated, accept=False)).accepted is False


async def test_declining_tells_the_nominator_and_gives_no_right(world):
    decision = await world.opened()
    await answer(world, await nominate(world, decision), accept=False)
    (told,) = await world.parcels("alternate-answered")
    assert (told["to"], told["data"]["accepted"]) == (PEOPLE["dental"], False)
    refused(await world.vote(decision, COLLEAGUE), "no-seat", "2.2")


@pytest.mark.parametrize(
    ("person", "code"),
    [
        (PEOPLE["optometry"], "already-a-member"),
        (PEOPLE["dental"], "already-a-member"),
        (STRANGER, "not-in-workspace"),
        ("U77", "not-in-workspace"),
    ],
)
async def test_who_cannot_be_an_alternate(world, person, code):
    decision = await world.opened()
    rows = await world.rows()
    refused(await nominate(world, decision, person), code, "3.2.2")
    assert await world.rows() == rows
    assert (await world.events())[-1] == "slack:nomination:refused"


async def test_an_alternate_acts_for_one_seat_only(world):
    decision = await world.opened()
    nominated = await nominate(world, decision)
    refused(await nominate(world, decision, by="gp"), "acts-for-another", "3.2.2")
    await answer(world, nominated, accept=False)
    assert isinstance(await nominate(world, decision, by="gp"), AlternateNominated)


async def test_an_alternate_sends_nobody_in_turn(world):
    decision = await world.opened()
    await answer(world, await nominate(world, decision))
    refused(await nominate(world, decision, OTHER, by=COLLEAGUE), "no-seat", "2.2")


async def test_a_new_nomination_ends_the_one_before(world):
    decision = await world.opened()
    first = await nominate(world, decision)
    await answer(world, first)
    second = await nominate(world, decision, OTHER)
    assert [p["to"] for p in await world.parcels("alternate-ended")] == [COLLEAGUE]
    refused(await world.vote(decision, COLLEAGUE), "no-seat")
    await answer(world, second, OTHER)
    assert (await world.vote(decision, OTHER)).seat == "dental"


async def test_an_alternate_who_has_voted_is_not_replaced(world):
    decision = await world.opened()
    await answer(world, await nominate(world, decision))
    await world.vote(decision, COLLEAGUE)
    refused(await nominate(world, decision, OTHER), "alternate-has-voted", "3.2.2")


async def test_an_offer_is_answered_once_and_by_the_nominee_alone(world):
    decision = await world.opened()
    nominated = await nominate(world, decision)
    refused(await answer(world, nominated, OTHER), "not-the-nominee", "3.2.2")
    await answer(world, nominated)
    refused(await answer(world, nominated, accept=False), "already-answered", "3.2.2")
    await nominate(world, decision, OTHER)
    refused(await answer(world, nominated), "offer-ended", "3.2.2")


async def test_offers_end_with_the_deadline(world):
    decision = await world.opened()
    nominated = await nominate(world, decision)
    world.now = DEADLINE
    refused(await answer(world, nominated), "decision-closed")
    refused(await nominate(world, decision, OTHER, by="gp"), "decision-closed")


async def test_those_in_attendance_send_nobody(world):
    decision = await world.opened()
    refused(await nominate(world, decision, by=ATTENDING["finance"]), "not-entitled", "2.2")


async def test_an_alternate_who_accepts_ends_the_seats_free_proxy(world):
    decision = await world.opened()
    facts = {"decision": decision, "holder_person": PEOPLE["gp"], "instruction": None}
    given = await world.do(give_proxy, GiveProxy, PEOPLE["dental"], **facts)
    await world.do(answer_proxy, AnswerProxy, PEOPLE["gp"], proxy=given.proxy, accept=True)
    nominated = await nominate(world, decision)
    assert (await world.look(lambda tx: tx.get(LodgedProxy, given.proxy))).state is OfferState.ACCEPTED
    await answer(world, nominated)
    assert (await world.look(lambda tx: tx.get(LodgedProxy, given.proxy))).state is OfferState.ENDED
    assert {p["to"] for p in await world.parcels("proxy-void")} == {PEOPLE["dental"], PEOPLE["gp"]}
    refused(await world.do(give_proxy, GiveProxy, PEOPLE["dental"], **facts), "alternate-acts", "3.2.2")


async def test_where_only_one_may_act_at_a_time_it_is_the_first_who_was_notified(world):
    """Not the first by the seat's name."""
    decision = await world.opened()
    await answer(world, await nominate(world, decision, OTHER, by="nursing"), OTHER)
    await answer(world, await nominate(world, decision, by="dental"))
    facts = await world.look(lambda tx: load_facts(tx, tx.decision(decision)))
    assert [one.seat for one in build_record(facts).alternates] == ["nursing", "dental"]


@pytest.mark.parametrize(
    ("has_voted", "first_day", "is_refused"), [(False, 0, True), (True, 0, False), (False, 1, False)]
)
async def test_a_deputy_on_an_open_vote_cannot_also_cover_a_member_who_needs_them_in_it(
    world, has_voted, first_day, is_refused
):
    decision = await world.opened()
    await answer(world, await nominate(world, decision))
    if has_voted:
        await world.vote(decision, "gp")
    first = (DEADLINE + timedelta(days=first_day)).date().isoformat()
    result = await name(world, by="gp", scope="period", first=first, last="2026-12-31")
    assert isinstance(result, Refusal) is is_refused
