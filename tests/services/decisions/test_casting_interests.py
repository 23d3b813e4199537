"""The person who has the casting vote waits for the ruling on their own interest, which is requested at once."""

from __future__ import annotations

from datetime import timedelta

from bot.rules.facts.record import Choice, Ruling
from bot.services.console.reading import read_console
from bot.services.duties.home import HomeQuery, home_of
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.read_models.explanation import VerifyQuery, verify
from bot.text import words
from bot.views.decisions.result import result
from bot.views.votes.ruling_request import conflict_ruling
from bot.views.votes.steps import casting_request
from tests.services import planning
from tests.services.conflicts.test_conflicts import declare, rule
from tests.services.deciding import adopt, casting_terms
from tests.services.decisions.test_casting import gives, tied
from tests.services.meeting_world import close, put
from tests.services.world import PEOPLE, refused

CHAIR, VICE = PEOPLE["lead"], PEOPLE["gp"]


async def tie_with_unruled_interest(world, seat):
    """Return a tie under a Chair who votes only on a tie, and the interest of a member who did not vote."""
    terms, fill = casting_terms()
    terms["tie"]["only_vote"] = True
    await adopt(world, terms, seats=PEOPLE, fill=fill)
    decision = await world.opened(decision_class="ordinary", amount="")
    conflict = await declare(world, decision, seat)
    await world.votes(decision, ("gp", "pharmacy", "dental", "optometry"))
    await world.votes(decision, ("nursing", "ahp", "medicines", "third-sector"), Choice.AGAINST)
    assert (await world.close(decision)).result == "tied"
    return decision, conflict


async def list_tasks(world, person):
    return {task.act for task in (await world.ask(home_of, HomeQuery, person)).waits}


async def test_the_ruling_is_requested_when_the_vote_ties_and_the_casting_vote_waits_for_it(world):
    decision, conflict = await tie_with_unruled_interest(world, "lead")
    requests = await world.parcels("conflict-ruling")
    assert [request["to"] for request in requests] == [VICE, VICE], "once when declared, and again at the close"
    assert "conflict.rule.take-part" in str(
        conflict_ruling(await world.brief(decision, VICE), requests[-1]["data"], words())
    )
    assert "rule-after-close" in await list_tasks(world, VICE)
    assert "casting" not in await list_tasks(world, CHAIR)
    waiting = str(casting_request(await world.brief(decision, CHAIR), {}, words()))
    assert "casting.for" not in waiting
    assert "waits for the ruling" in waiting
    assert "to rule on" in str(result(await world.brief(decision), words()))
    refused(await gives(world, decision), "casting-awaits-ruling")

    await rule(world, conflict, Ruling.TAKE_PART, who="gp")
    assert "casting" in await list_tasks(world, CHAIR)
    assert [request["to"] for request in await world.parcels("ruled-after-close")] == [CHAIR]
    assert "casting.for" in str(casting_request(await world.brief(decision, CHAIR), {}, words()))
    assert (await gives(world, decision)).result == "carried"
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_a_ruling_against_the_only_person_who_could_break_the_tie_ends_it(world):
    decision, conflict = await tie_with_unruled_interest(world, "lead")
    await rule(world, conflict, Ruling.WITHDRAW, who="gp")
    assert (await world.brief(decision)).outcome.result == "lost"
    refused(await gives(world, decision), "casting-ended")
    assert await world.parcels("signature-request") == []
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_the_interest_of_another_member_who_did_not_vote_holds_nothing_up(world):
    decision, _ = await tie_with_unruled_interest(world, "public-health")
    assert "rule-after-close" not in await list_tasks(world, CHAIR)
    assert (await gives(world, decision)).result == "carried"


async def test_a_chair_who_finds_an_interest_after_the_tie_declares_it_in_a_new_vote(world):
    decision = await tied(world)
    world.now += timedelta(minutes=1)
    again = await world.opened(decision_class="ordinary", amount="", after=decision, date="2026-12-10")
    await declare(world, again, "lead")
    assert [request["to"] for request in await world.parcels("conflict-ruling")] == [VICE]
    assert not hasattr(await gives(world, decision), "result")


async def test_at_a_meeting_the_ruling_is_the_next_step_and_can_pass_the_casting_vote_on(world):
    meeting = await planning.planning_group(world)
    decision = (await put(world, meeting, by=planning.CHAIR)).decision
    conflict = await declare(world, decision, planning.CHAIR)
    for seat, choice in (("director-of-social-services", Choice.FOR), ("cluster-lead", Choice.AGAINST)):
        await world.vote(decision, planning.PCPG[seat], choice)
    assert (await close(world, decision, planning.CHAIR)).result == "tied"
    step = (await world.ask(read_console, MeetingQuery, planning.VICE, meeting=meeting, reader=planning.VICE)).step
    assert (step.stage, step.actor) == ("ruling", planning.VICE)
    refused(await gives(world, decision, planning.CHAIR), "casting-awaits-ruling")
    await rule(world, conflict, Ruling.WITHDRAW, who=planning.VICE)
    assert (await gives(world, decision, planning.VICE)).result == "carried"
