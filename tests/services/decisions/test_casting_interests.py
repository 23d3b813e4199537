"""The person who has the casting vote waits for the ruling on their own interest, which is requested at once."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.console.commands import SetProgress, change_progress
from bot.services.console.screen import read_console
from bot.services.console.steps import Stage
from bot.services.decisions.casting_vote import EndTie, end_due_tie
from bot.services.duties.home import HomeQuery, home_of
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.console.screen import render_console
from bot.views.decisions.result import result
from bot.views.votes.explanation import explanation
from bot.views.votes.rulings import conflict_ruling
from bot.views.votes.stage_messages import casting_request
from storage.facts import PresenceState
from tests.services.decisions.helpers.casting import gives, tied
from tests.services.decisions.helpers.casting_interests import tie_with_unruled_interest
from tests.services.meetings.helpers.chairing import tied as tied_at_meeting
from tests.support.services import planning
from tests.support.services.alternates.alternate_confirmations import named
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.deciding import adopt, casting_terms
from tests.support.services.meeting_world import close, gathered, here, matters, put
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, refused

CHAIR, VICE = PEOPLE["lead"], PEOPLE["gp"]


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
    decision, _ = await tie_with_unruled_interest(world, "mental-health")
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


async def read_screen(world, meeting, person):
    console = await world.ask(read_console, MeetingQuery, person, meeting=meeting, reader=person)
    return console.step, str(render_console(console, words()))


@pytest.mark.parametrize("is_before_close", [True, False])
@pytest.mark.parametrize(("ruling", "outcome"), [(Ruling.TAKE_PART, "carried"), (Ruling.WITHDRAW, "lost")])
async def test_a_deputys_casting_vote_waits_for_the_ruling_on_their_members_interest(
    world, is_before_close, ruling, outcome
):
    terms, fill = casting_terms()
    await adopt(world, terms, seats=PEOPLE, fill=fill)
    ayes, noes = ("pharmacy", "dental", "optometry", "nursing"), ("ahp", "medicines", "third-sector", "mental-health")
    meeting = await gathered(world, (*ayes, *noes))
    await here(world, meeting, "lead", PresenceState.LEFT)
    await named(world, meeting, "lead")
    await here(world, meeting, COLLEAGUE)
    decision, item = (await put(world, meeting, by=COLLEAGUE)).decision, (await matters(world, meeting))[0].id
    await world.votes(decision, ayes)
    await world.votes(decision, noes, Choice.AGAINST)
    if is_before_close:
        conflict = await declare(world, decision, "lead")
    assert (await close(world, decision, COLLEAGUE)).result == "tied"
    world.now += timedelta(minutes=1)
    if not is_before_close:
        conflict = await world.do(declare_on_item, DeclareOnItem, CHAIR, item=item, kind="financial", nature="Mine")

    refused(await gives(world, decision, COLLEAGUE), "casting-awaits-ruling")
    step, _ = await read_screen(world, meeting, SECRETARY)
    assert step.stage == "ruling"
    assert "No one can rule" not in str(result(await world.brief(decision), words()))
    if is_before_close:
        await rule(world, conflict, ruling, who=step.actor)
    else:
        await world.do(rule_on_item, RuleOnItem, step.actor, conflict=conflict.conflict, ruling=ruling)
    await gives(world, decision, COLLEAGUE)
    assert (await world.brief(decision)).outcome.result == outcome


async def test_a_tie_that_includes_a_barred_vote_offers_a_new_vote_instead_of_carrying_it(world, held_to_the_log):
    meeting = await planning.planning_group(world)
    await tied_at_meeting(world, meeting)
    _, screen = await read_screen(world, meeting, planning.CHAIR)
    assert ("'value': 'for'" in screen, "Put motion again" in screen) == (True, False)
    world.now += timedelta(minutes=1)
    item, member = (await matters(world, meeting))[0].id, planning.PCPG["director-of-social-services"]
    declared = await world.do(declare_on_item, DeclareOnItem, member, item=item, kind="financial", nature="Mine")
    assert (await read_screen(world, meeting, planning.CHAIR))[0].stage == "ruling"
    await world.do(rule_on_item, RuleOnItem, planning.CHAIR, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    _, screen = await read_screen(world, meeting, planning.CHAIR)
    assert ("'value': 'for'" in screen, "Put motion again" in screen) == (False, True)

    tie = (await read_screen(world, meeting, planning.CHAIR))[0].decision

    await world.do(change_progress, SetProgress, planning.CHAIR, item=item, stage=Stage.DISCUSSION)
    step, screen = await read_screen(world, meeting, planning.CHAIR)
    assert step.stage == "motion"
    assert (await world.brief(tie)).decision.text in screen
    assert "Back to the tie" in screen
    await world.do(change_progress, SetProgress, planning.CHAIR, item=item, stage=Stage.VOTE)
    assert (await read_screen(world, meeting, planning.CHAIR))[0].stage == "tie"
    # Moving between an item's steps decides nothing, so it is not logged.
    assert [problem.split()[0] for problem in held_to_the_log] == ["ProgressSet"] * 2
    held_to_the_log.clear()


@pytest.mark.parametrize(("delay", "outcome"), [(-timedelta(seconds=1), "carried"), (timedelta(), "lost")])
async def test_between_meetings_the_time_for_a_casting_vote_runs_from_the_ruling_that_it_waited_for(
    world, delay, outcome
):
    decision, conflict = await tie_with_unruled_interest(world, "lead")
    world.now = datetime(2026, 12, 14, 10, tzinfo=UTC)  # It was requested on 1 December.
    assert not await world.store.run(end_due_tie, EndTie(act=world.act("", ""), decision=decision))
    refused(await gives(world, decision), "casting-awaits-ruling")
    assert "8 Dec" not in result(await world.brief(decision), words()).text
    await rule(world, conflict, Ruling.TAKE_PART, who="gp")
    assert "Mon 21 Dec" in str(casting_request(await world.brief(decision, CHAIR), {}, words()))
    assert "casting" in await list_tasks(world, CHAIR)
    world.now = datetime(2026, 12, 22, tzinfo=UTC) + delay
    await gives(world, decision)
    assert (await world.brief(decision)).outcome.result == outcome
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_a_meetings_casting_vote_that_lapses_for_want_of_a_ruling_is_not_put_down_to_the_chair(world):
    meeting = await planning.planning_group(world)
    decision = (await put(world, meeting, by=planning.CHAIR)).decision
    await declare(world, decision, planning.CHAIR)
    for seat, choice in (("director-of-social-services", Choice.FOR), ("cluster-lead", Choice.AGAINST)):
        await world.vote(decision, planning.PCPG[seat], choice)
    await close(world, decision, planning.CHAIR)
    world.now += timedelta(days=14)
    refused(await gives(world, decision, planning.CHAIR), "casting-ended")
    brief = await world.brief(decision, planning.VICE)
    assert "lapsed while it waited for a ruling" in result(brief, words()).text
    assert "would not change the result" not in str(explanation(brief, words()))
    request = (await world.parcels("conflict-ruling"))[-1]
    assert "conflict.rule.take-part" not in str(conflict_ruling(brief, request["data"], words()))
