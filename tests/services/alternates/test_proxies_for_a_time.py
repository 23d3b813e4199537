"""A proxy for a time goes with each decision of that time: those that are open, and those that are opened."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.votes.proxies import GiveProxy, give_proxy
from bot.text import words
from bot.views.messages import render
from storage import tables as t
from storage.facts import OfferState
from tests.support.faults.slack_requests import rows
from tests.support.services.alternates.naming import answer, end, lodge, meeting, name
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


async def read_messages(world, kind, given, seat):
    messages = await rows(world.store, t.Outbox, "data", key=f"{kind}:{given.mandate}:{PEOPLE[seat]}")
    return " ".join(render(kind, None, message["data"], (words("en"),)).text for message in messages)


@pytest.mark.parametrize("scope", ["meeting", "period"])
async def test_everyone_is_told_when_a_shorter_proxy_ends_a_longer_one(world, scope):
    first = await lodge(world)
    await answer(world, first, "gp")
    second = await lodge(world, to="ahp", scope=scope, meeting=await meeting(world), last="2026-12-20")
    for kind, seat in (("cover-requested", "dental"), ("mandate-offer", "ahp")):
        warning = await read_messages(world, kind, second, seat)
        assert "in full" in warning
        assert "31 Dec" in warning
    await answer(world, second, "ahp")
    for seat in ("dental", "gp"):
        assert "The rest of this period is no longer covered" in await read_messages(
            world, "mandate-ended", first, seat
        )


@pytest.mark.parametrize("earlier", ["same period", "meeting", "apart", "unanswered", "another member"])
async def test_there_is_no_warning_if_no_cover_is_lost(world, earlier):
    changes = {
        "same period": {},
        "meeting": {"scope": "meeting", "meeting": await meeting(world)},
        "apart": {"first": "2027-01-01", "last": "2027-01-31"},
        "unanswered": {"last": "2027-01-31"},
        "another member": {"by": "nursing", "last": "2027-01-31"},
    }[earlier]
    first = await lodge(world, **changes)
    if earlier != "unanswered":
        await answer(world, first, "gp")
    second = await lodge(world, to="ahp")
    offer = await read_messages(world, "mandate-offer", second, "ahp")
    assert "proxy?" in offer
    assert "in full" not in offer
    await answer(world, second, "ahp")
    assert "no longer covered" not in await read_messages(world, "mandate-ended", first, "dental")
