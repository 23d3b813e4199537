"""Whoever is noted as gone before a decision was taken hears of it, and can say that it is not so."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.text import plainly, words
from bot.views.decisions.status import objections
from storage.facts import PresenceState
from tests.services.conflicts.denying import says
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import answers, named
from tests.support.services.deciding import with_casting_vote
from tests.support.services.meeting_world import LEAD, SEVEN, close, gathered, here, list_receipted, put
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, refused


async def test_whoever_was_noted_as_gone_before_all_agreed_hears_of_it_once_and_can_object(either):
    world = either
    meeting = await gathered(world)
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"gp": "left"})
    decision, _ = [(await put(world, meeting, consensus="agreed", if_asked="different")).decision for _ in range(2)]
    assert (await list_receipted(world, decision)).count(PEOPLE["gp"]) == 1
    assert (await says(world, decision, "gp")).disputed
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_whoever_left_by_their_own_word_was_not_there(world):
    meeting = await gathered(world)
    await here(world, meeting, "gp", PresenceState.LEFT)
    decision = (await put(world, meeting, consensus="agreed")).decision
    refused(await says(world, decision, "gp"), "no-recorded-vote")


@pytest.mark.parametrize("replaced", [False, True])
async def test_a_member_who_is_noted_as_gone_is_heard_though_somebody_else_was_noted_for_them(world, replaced):
    """Four are for it and four against, of whom one is said to have left."""
    await with_casting_vote(world)
    meeting = await gathered(world, SEVEN)
    await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={"gp": "left", "medicines": "present"})
    if replaced:
        await acts(world, meeting, "gp")
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", "dental", "optometry", "medicines", *([COLLEAGUE] if replaced else [])))
    await world.votes(decision, ("pharmacy", "nursing", "ahp"), Choice.AGAINST)
    await close(world, decision)
    if replaced:
        await answers(world, "gp", sent=False)
    assert (await world.brief(decision)).outcome.result == "carried"
    assert (await says(world, decision, "gp")).disputed
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_a_deputy_who_is_noted_as_gone_hears_of_it_and_can_object(world):
    await with_casting_vote(world)
    meeting = await gathered(world, SEVEN[1:])
    await named(world, meeting, "gp")
    await acts(world, meeting, "gp")
    await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={"gp": "left"})
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", "dental", "optometry"))
    await world.votes(decision, ("nursing", "ahp"), Choice.AGAINST)
    await close(world, decision)
    assert [p["data"]["how"] for p in await world.parcels("counted") if p["to"] == COLLEAGUE] == ["gone"]
    assert (await says(world, decision, COLLEAGUE)).disputed
    name = await world.look(lambda tx: tx.person(COLLEAGUE).name)
    said = objections(await world.brief(decision), words().naming({"gp": "The member"}))
    assert plainly(said).startswith(f"{name} says")
