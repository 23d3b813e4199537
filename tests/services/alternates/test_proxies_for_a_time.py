"""A proxy for a time goes with each decision of that time: those that are open, and those that are opened."""

from datetime import UTC, datetime

import pytest

from bot.rules.facts.record import Choice
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.roll import take_roll
from bot.services.votes.proxies import (
    AnswerProxy,
    CastForProxy,
    GiveProxy,
    RevokeProxy,
    answer_proxy,
    cast_for_proxy,
    give_proxy,
    revoke_proxy,
)
from bot.text import words
from bot.views.messages import render
from storage import tables as t
from storage.facts import OfferState
from tests.support.faults.slack_requests import rows
from tests.support.services.alternates.naming import answer, end, lodge, meeting, name
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import called, put
from tests.support.services.meetings.proxy_world import OTHERS, start
from tests.support.services.reminded import jumps_to
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import (
    PEOPLE,
    refused,
)


async def test_a_proxy_is_never_without_an_end(world):
    answered = await lodge(world, scope="standing")
    assert {n: f.code for n, f in answered.errors.items()} == {"scope": "scope-unknown"}


async def test_a_lodged_proxy_is_counted_although_a_standing_alternate_might_have_acted(world):
    await answer(world, await name(world))
    await answer(world, await lodge(world, instruction=Choice.FOR), "gp")
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.votes(decision, ("lead", "gp", "pharmacy", "optometry", "nursing", "ahp"))
    assert (await world.close(decision)).votes_for == 7


async def test_a_proxy_for_a_period_goes_with_each_decision_of_it(either):
    given = await lodge(either, instruction=Choice.AGAINST)
    before, voted = await either.opened(), await either.opened(if_asked="different")
    await either.vote(voted, "dental")
    await answer(either, given, "gp")
    after = await either.opened(if_asked="different")
    assert await either.look(lambda tx: tx.proxies(voted)) == ()
    for decision in (before, after):
        (proxy,) = await either.look(lambda tx, decision=decision: tx.proxies(decision))
        assert (proxy.grantor, proxy.holder, proxy.state) == ("dental", "gp", OfferState.ACCEPTED)
        assert (await either.brief(decision, PEOPLE["dental"])).reader.owes is False
    await end(either, given)
    assert (await either.look(lambda tx: tx.proxies(after)))[0].state is OfferState.ENDED
    assert [p["to"] for p in await either.parcels("proxy-void")] == [PEOPLE["gp"]] * 2


async def test_an_accepted_proxy_joins_an_open_vote_on_which_its_holder_has_given_their_own(world):
    decision = await world.opened()
    given = {"decision": decision, "holder_person": PEOPLE["ahp"], "instruction": Choice.FOR}
    await world.do(give_proxy, GiveProxy, PEOPLE["gp"], **given)
    await answer(world, await lodge(world, instruction=Choice.AGAINST), "gp")
    assert [one.grantor for one in await world.look(lambda tx: tx.proxies(decision))] == ["gp", "dental"]


async def test_the_cap_of_the_terms_holds_for_a_time_too(world):
    first, second = await lodge(world), await lodge(world, by="ahp")
    await answer(world, first, "gp")
    finding = refused(await answer(world, second, "gp"), "proxy-over-limit", "3.2.2")
    assert (finding.facts["held"], finding.facts["most"]) == (1, 1)
    refused(await lodge(world, by="nursing"), "proxy-over-limit", "3.2.2")
    refused(await lodge(world, by="nursing", to="dental"), "proxy-chain", "3.2.2")
    assert (await lodge(world, by="gp", to="lead")).seat == "gp"


async def test_a_new_proxy_for_the_same_time_ends_the_one_before_once_it_is_accepted(world):
    first = await lodge(world)
    await answer(world, first, "gp")
    second = await lodge(world, to="ahp")
    assert (await world.look(lambda tx: tx.mandate(first.mandate))).state is OfferState.ACCEPTED
    await answer(world, second, "ahp")
    assert (await world.look(lambda tx: tx.mandate(first.mandate))).state is OfferState.ENDED
    assert PEOPLE["gp"] in [p["to"] for p in await world.parcels("mandate-ended")]


async def test_the_request_for_a_meeting_never_has_the_instruction(world):
    await lodge(world, scope="meeting", meeting=await meeting(world), instruction=Choice.AGAINST)
    (request,) = await rows(world.store, t.Outbox, "data", kind="mandate-offer")
    assert "against" not in str(request["data"])


async def give_both(world, order, narrower):
    """Give the GP a proxy until 31 December, and the AHP a narrower one. Return the narrower."""
    given = {}
    for holder in order:
        given[holder] = await lodge(world, to=holder, **(narrower if holder == "ahp" else {}))
        accepted(await answer(world, given[holder], holder))
    return given["ahp"]


async def list_holders(world, decision):
    proxies = await world.look(lambda tx: tx.proxies(decision))
    return [proxy.holder for proxy in proxies if proxy.state is OfferState.ACCEPTED]


@pytest.mark.parametrize("order", [("gp", "ahp"), ("ahp", "gp")])
async def test_a_meetings_proxy_applies_there_and_a_periods_carries_on(world, order):
    inbox = Inbox(world, "mandate-answered", "mandate-ended")
    held = await called(world)
    await give_both(world, order, {"scope": "meeting", "meeting": held})
    assert not await inbox.texts(PEOPLE["gp"])
    assert "the one for the shorter time applies" in (await inbox.texts(PEOPLE["dental"]))[-1]
    await start(world, held, 8)
    roll = await world.look(lambda tx: take_roll(tx, load_meeting(tx, held, lock=False)))
    assert [proxy.holder for proxy in roll.facts.proxies] == ["ahp"]
    assert await list_holders(world, accepted(await put(world, held)).decision) == ["ahp"]

    world.now = datetime(2026, 12, 14, 9, 0, tzinfo=UTC)
    decision = await world.opened(amount="£6,000", date="2026-12-21", if_asked="different")
    (proxy,) = await world.look(lambda tx: tx.proxies(decision))
    accepted(await world.do(cast_for_proxy, CastForProxy, PEOPLE["gp"], proxy=proxy.id, choice=Choice.FOR))
    await world.votes(decision, ("lead", *OTHERS[:7]))
    closed = await world.close(decision, datetime(2026, 12, 21, 17, 0, tzinfo=UTC))
    assert (closed.result, closed.votes_for) == ("carried", 9)


async def test_a_periods_proxy_applies_at_a_meeting_again_once_the_meetings_has_ended(world):
    held = await called(world)
    await end(world, await give_both(world, ("gp", "ahp"), {"scope": "meeting", "meeting": held}))
    await start(world, held, 8)
    assert await list_holders(world, accepted(await put(world, held)).decision) == ["gp"]


@pytest.mark.parametrize("order", [("gp", "ahp"), ("ahp", "gp")])
async def test_an_open_vote_passes_to_a_shorter_period_and_back(world, order):
    inbox = Inbox(world, "proxy-ballot")
    await give_both(world, order, {"first": "2026-11-26", "last": "2026-11-27"})
    decision = await world.opened()
    for day, holder in ((25, "gp"), (26, "ahp"), (28, "gp")):
        await jumps_to(world, datetime(2026, 11, day, 9, 0, tzinfo=UTC))
        assert await list_holders(world, decision) == [holder]
        assert [person for person, _ in await inbox.read_new()] == [PEOPLE[holder]]


async def test_a_shorter_period_leaves_a_vote_that_was_already_cast(world):
    await give_both(world, ("gp", "ahp"), {"first": "2026-11-26", "last": "2026-11-27"})
    decision = await world.opened()
    (proxy,) = await world.look(lambda tx: tx.proxies(decision))
    accepted(await world.do(cast_for_proxy, CastForProxy, PEOPLE["gp"], proxy=proxy.id, choice=Choice.FOR))
    await jumps_to(world, datetime(2026, 11, 26, 9, 0, tzinfo=UTC))
    assert (await world.close(decision)).votes_for == 1


async def test_a_periods_proxy_comes_back_if_one_for_a_vote_is_declined_but_not_if_it_is_cancelled_itself(world):
    await answer(world, await lodge(world), "gp")
    decision, member = await world.opened(), PEOPLE["dental"]
    facts = {"decision": decision, "holder_person": PEOPLE["ahp"], "instruction": None}
    given = await world.do(give_proxy, GiveProxy, member, **facts)
    await world.do(answer_proxy, AnswerProxy, PEOPLE["ahp"], proxy=given.proxy, accept=False)
    assert await list_holders(world, decision) == ["gp"]
    proxy = (await world.look(lambda tx: tx.proxies(decision)))[-1]
    accepted(await world.do(revoke_proxy, RevokeProxy, member, proxy=proxy.id))
    assert await list_holders(world, decision) == []


@pytest.mark.parametrize(
    ("kind", "stored", "expected"),
    [
        ("mandate-ended", {"why": "replaced", "leaves_gap": True}, "The rest of this period is no longer covered"),
        ("mandate-ended", {"why": "renewed", "leaves_gap": True}, "The rest of this period is no longer covered"),
        ("mandate-offer", {"cuts_short_until": "2027-01-01T00:00:00+00:00"}, "proxy?"),
        ("cover-requested", {"cuts_short_until": "2027-01-01T00:00:00+00:00"}, "You’re not covered until"),
    ],
)
async def test_the_unsent_messages_of_0_8_0_about_a_proxy_that_was_cut_short_still_render(
    world, kind, stored, expected
):
    await lodge(world)
    (request,) = await rows(world.store, t.Outbox, "data", kind="mandate-offer")
    text = render(kind, None, {**request["data"], **stored}, (words("en"),)).text
    assert expected in text
    assert "in full" not in text
