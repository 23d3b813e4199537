import json

from bot.rules.facts.record import Channel, Choice
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.opening import Withdrawn
from bot.services.decisions.opening_options import BodiesQuery, bodies_to_open_in
from bot.services.votes.my_votes import MeantQuery, VotesQuery, meant, my_votes
from bot.services.votes.statements import ShareViews, share_views
from tests.support.services.meetings.following import signs
from tests.support.services.votes.recording import takes_down
from tests.support.services.votes.urgent import URGENT, withdraws
from tests.support.services.world import CHANNEL, DEADLINE, PEOPLE, SEATS, SECRETARY, SIGNATORY, refused


async def test_an_urgent_decision_about_money_is_told_to_all_members_and_put_to_the_signatory_at_once(either):
    world = either
    decision = await world.opened(**URGENT)
    brief = await world.brief(decision)
    assert (brief.outcome.result, brief.outcome.waiting_for) == ("carried", {"signature"})
    told = {p["to"] for p in await world.parcels("urgent-decided")}
    assert told == {PEOPLE[seat] for seat in SEATS} - {PEOPLE["lead"]} | {SECRETARY}
    assert [p["to"] for p in await world.parcels("signature-request")] == [SIGNATORY]
    await signs(world, decision)
    assert (await world.brief(decision)).outcome.waiting_for == frozenset()


async def test_the_channel_has_one_message_of_it_which_is_drawn_anew_when_it_is_signed(either):
    world = either
    decision = await world.opened(**URGENT)
    (told,) = [p for p in await world.parcels() if p["to"] == CHANNEL]
    assert told["kind"] == "card"
    assert await world.parcels("result-notice") == []
    await signs(world, decision)
    (again,) = await world.parcels("card")
    assert again["version"] > told["version"]
    assert await world.parcels("result") == []


async def test_it_needs_the_reason_why_it_cannot_wait_and_the_lead(world):
    wrong = await world.open(**{**URGENT, "reason": " "})
    assert isinstance(wrong, FieldErrors)
    assert wrong.errors["reason"].code == "reason-needed"
    refused(await world.open(by=PEOPLE["gp"], **URGENT), "may-not-open", "3.2.8")
    assert await world.parcels("urgent-decided") == []


async def test_nobody_decides_alone_what_the_plan_has_agreed(either):
    facts = {"decision_class": "planned", "plan_line": "IMTP 4.2"}
    wrong = await either.open(**URGENT, **facts)
    assert (wrong.errors["class"].code, wrong.errors["class"].clause) == ("plan-not-alone", "3.2.3")
    assert await either.parcels("urgent-decided") == []


async def test_the_form_for_it_is_offered_to_the_lead_and_says_to_others_why_not(world):
    async def offered(seat):
        (one,) = await world.ask(bodies_to_open_in, BodiesQuery, PEOPLE[seat], channel=CHANNEL, way=Channel.URGENT)
        return one.may_open.code

    assert await offered("lead") == "in-order"
    assert await offered("gp") == "may-not-open"


async def test_what_is_agreed_in_the_plan_names_its_line_and_waits_for_ratification_and_the_signatory(either):
    world, facts = either, {"decision_class": "planned", "amount": "£500"}
    wrong = await world.open(**facts)
    assert wrong.errors["plan_line"].code == "plan-line-empty"
    decision = await world.opened(**facts, plan_line="IMTP 4.2")
    closed = await world.close(decision)
    assert (closed.result, closed.waiting_for) == ("carried", ("ratification", "signature"))
    assert (await world.brief(decision)).decision.plan_line == "IMTP 4.2"


async def test_a_withdrawal_is_told_to_everybody_who_has_voted_or_said_something(world):
    decision = await world.opened()
    await world.votes(decision, ("gp", "lead"))
    await world.do(share_views, ShareViews, PEOPLE["dental"], decision=decision, words="Think of parking.")
    assert isinstance(await withdraws(world, decision), Withdrawn)
    assert {p["to"] for p in await world.parcels("withdrawn")} == {CHANNEL, PEOPLE["gp"], PEOPLE["dental"]}


async def test_an_ended_matter_is_opened_again_as_a_new_decision_and_the_log_says_after_which(world):
    ordinary = {"decision_class": "ordinary", "amount": ""}  # Spending cannot be put to two votes at once.
    decision = await world.opened(**ordinary)
    running = await world.opened(after=decision, text="That we run the clinic on Fridays.", **ordinary)
    await withdraws(world, running)
    await withdraws(world, decision)
    again = await world.opened(after=decision)
    log = await world.look(lambda tx: tuple(tx.audit(world.body)))
    opened = [json.loads(one.bytes)["data"] for one in log if one.type == "slack:decision:opened"]
    assert [(one["decision"], one.get("after")) for one in opened] == [
        (decision, None),
        (running, None),
        (again, decision),
    ]


async def test_ones_own_votes_are_listed_with_what_became_of_them_and_nobody_elses(world):
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.vote(decision, "gp", Choice.FOR)
    await world.vote(decision, "gp", Choice.AGAINST)
    await takes_down(world, decision)
    mine = await world.ask(my_votes, VotesQuery, PEOPLE["gp"])
    assert [(one.choice, one.ended) for one in mine] == [(Choice.AGAINST, ""), (Choice.FOR, "superseded")]
    (taken,) = await world.ask(my_votes, VotesQuery, PEOPLE["dental"])
    assert (taken.received, taken.ref) == ("phone", "cluster-2026-1")
    await withdraws(world, decision)
    assert (await world.ask(my_votes, VotesQuery, PEOPLE["dental"]))[0].ended == "withdrawn"


async def test_a_decision_is_meant_by_its_reference_or_by_being_the_only_one_open_here(world):
    async def found(typed="", **more):
        return await world.ask(meant, MeantQuery, PEOPLE["gp"], typed=typed, channel=CHANNEL, **more)

    refused(await found(), "no-decision-here")
    refused(await found(ended=True), "none-closed-here")
    first = await world.opened()
    assert [await found(), await found("Cluster-2026-1"), await found("cluster-2026-1 please")] == [first] * 3
    refused(await found("cluster-2026-7"), "no-such-reference")
    second = await world.opened(if_asked="different")
    assert refused(await found(), "which-decision").facts["refs"] == ("cluster-2026-2", "cluster-2026-1")
    await world.close(first, DEADLINE)
    assert await found() == second
    assert await found(ended=True) == first
