"""Explanations, minutes and corrections name the person who acted, who is not always the seat's own member."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Choice
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, declare_on_item
from bot.text import words
from bot.views.corrections.forms import ChangeForm
from bot.views.corrections.wording import describe_change
from bot.views.decisions.result import describe_reason, reasons
from bot.views.minutes.minutes import minutes
from bot.views.votes.explanation import render_modal
from storage.facts import PresenceState
from storage.facts.record_corrections import ChairChange
from tests.services.decisions.helpers.casting import gives
from tests.services.decisions.helpers.casting_ends import closes_meeting, declines
from tests.services.decisions.helpers.casting_interests import tie_with_unruled_interest
from tests.services.meetings.helpers.chairing import presides, tied
from tests.support.services import planning
from tests.support.services.alternates.alternate_confirmations import named
from tests.support.services.conflicts.conflicts import declare
from tests.support.services.corrections.correcting import confirm, correct, draft, list_told, never_there, was_there
from tests.support.services.meeting_world import SEVEN, close, here, look, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY
from tests.support.services.write_up_world import finish_meeting, start_write_up
from tests.support.views.reading import read

ENGLISH = words()
WAITS = "has the casting vote, but must wait for the ruling on an interest."


async def explain(world, decision):
    return " ".join(read(render_modal(await world.brief(decision), ENGLISH)["blocks"]))


async def name(world, person):
    return await world.look(lambda tx: tx.person(person).name)


async def seat_deputy(world, seat):
    """Return a meeting at which a deputy has taken a member's place, and how that deputy is named."""
    meeting = await start_write_up(world, timedelta(minutes=1), SEVEN)
    await here(world, meeting, seat, PresenceState.LEFT)
    await named(world, meeting, seat)
    await here(world, meeting, COLLEAGUE)
    world.now += timedelta(minutes=1)
    return meeting, f"{await name(world, COLLEAGUE)} (deputy for {await name(world, PEOPLE[seat])})"


async def tie_under_deputy(world):
    meeting, deputy = await seat_deputy(world, "lead")
    accepted(await presides(world, meeting, "lead", SECRETARY))
    decision = accepted(await put(world, meeting, COLLEAGUE)).decision
    await world.votes(decision, SEVEN[:3])
    await world.votes(decision, SEVEN[3:6], Choice.AGAINST)
    assert (await close(world, decision, COLLEAGUE)).result == "tied"
    return meeting, decision, deputy


async def test_a_deputys_casting_vote_is_not_put_down_to_the_chair(world):
    _, decision, deputy = await tie_under_deputy(world)
    accepted(await gives(world, decision, COLLEAGUE))
    assert f"{deputy}, in the chair, gave the casting vote: For" in await explain(world, decision)

    brief = await world.brief(decision)
    unnamed = replace(brief, names={PEOPLE["lead"]: "Margaret"})
    lines = " ".join(reasons(unnamed, brief.outcome, ENGLISH.naming(unnamed.held)))
    assert "Margaret (through a deputy), in the chair, gave" in lines


async def test_a_deputys_veto_is_not_put_down_to_the_member(world):
    meeting, deputy = await seat_deputy(world, "dental")
    decision = accepted(await put(world, meeting)).decision
    accepted(await world.vote(decision, COLLEAGUE, Choice.AGAINST))
    await close(world, decision)
    brief = await world.brief(decision)
    veto = Finding(code="ceiling", met=False, facts={"of": "against", "count": 1, "most": 0, "blocked_by": ("dental",)})
    assert f"Vetoed by {deputy}." in describe_reason(veto, brief, ENGLISH.naming(brief.held))


async def test_the_person_who_declined_is_named(world):
    meeting, decision, deputy = await tie_under_deputy(world)
    accepted(await declines(world, decision, COLLEAGUE))
    assert f"{deputy} declined to use the casting vote" in await explain(world, decision)
    await closes_meeting(world, meeting)
    text = " ".join(read(minutes(await look(world, meeting), ENGLISH)["blocks"]))
    assert f"@{COLLEAGUE} declined to use the casting vote" in text


async def test_a_deputys_interest_is_not_put_down_to_the_member(world):
    meeting, deputy = await seat_deputy(world, "dental")
    decision = accepted(await put(world, meeting)).decision
    accepted(await declare(world, decision, COLLEAGUE))
    await world.votes(decision, [seat for seat in ("lead", *SEVEN) if seat != "dental"])
    await close(world, decision)
    assert f"{deputy} declared an interest." in await explain(world, decision)


@pytest.mark.parametrize(("seat", "is_held"), [("lead", True), ("senior-manager", False)])
async def test_a_ruling_that_holds_up_the_casting_vote_is_not_said_to_change_nothing(world, seat, is_held):
    decision, _ = await tie_with_unruled_interest(world, seat)
    text = await explain(world, decision)
    assert (WAITS in text, "would not change the result" in text) == (is_held, not is_held)


async def test_a_hold_for_an_interest_declared_after_the_tie_does_not_call_for_a_new_vote(world):
    meeting = await planning.planning_group(world)
    decision, item = await tied(world, meeting), (await matters(world, meeting))[0].id
    await world.do(declare_on_item, DeclareOnItem, planning.CHAIR, item=item, kind="financial", nature="I own it")
    brief = await world.brief(decision)
    text = " ".join(read(render_modal(brief, ENGLISH)["blocks"]))
    assert WAITS in text
    assert "No one can rule" not in text


async def read_brief(world, meeting):
    return await world.ask(read_correcting, CorrectingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)


async def list_chairs(world, meeting):
    brief = await read_brief(world, meeting)
    blocks = ChangeForm(brief, brief.correcting.options, {}, ENGLISH).render("chair")["blocks"]
    options = next(block["element"]["options"] for block in blocks if block["type"] == "input")
    assert len({option["value"] for option in options}) == len(options)
    return {option["value"]: option["text"]["text"] for option in options}


async def test_removing_a_deputy_who_is_also_a_member_names_the_role(world):
    brief = await read_brief(world, await start_write_up(world))
    gp, dentist = await name(world, PEOPLE["gp"]), await name(world, PEOPLE["dental"])
    as_member = never_there("gp", PresenceState.EXPECTED)
    as_deputy = replace(as_member, seat="dental")
    assert describe_change(brief, as_member, ENGLISH) == [f"{gp} was never there."]
    assert describe_change(brief, as_deputy, ENGLISH) == [f"{gp} (deputy for {dentist}) was never there."]


async def test_a_correction_offers_the_people_who_were_there_as_chair(world):
    meeting, deputy = await seat_deputy(world, "dental")
    await finish_meeting(world, meeting)
    offered = await list_chairs(world, meeting)
    assert offered.keys() == {"lead", *SEVEN}
    assert await name(world, COLLEAGUE) in offered["dental"]

    change = ChairChange(seat="dental", items=((await matters(world, meeting))[1].id,))
    (said,) = describe_change(await read_brief(world, meeting), change, ENGLISH)
    assert said.startswith(f"{deputy} was in the chair for item")
    if await correct(world, meeting, change):
        accepted(await confirm(world, meeting))
    assert COLLEAGUE in await list_told(world, "record-corrected")

    for drafted in (was_there("medicines"), never_there("gp")):
        accepted(await draft(world, meeting, drafted))
    assert (await list_chairs(world, meeting)).keys() == {"lead", "medicines", *SEVEN} - {"gp"}
