"""An interest that is declared after a decision leaves the count, but a result that rests on it is reported."""

from datetime import timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.rules.facts.record import Choice
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, declare_on_item
from bot.services.interests.register import declared_on
from bot.text import words
from bot.views.papers.minutes import minutes
from bot.views.votes.objections import render_late_interest
from tests.services.conflicts.helpers.recorded_interests import DENTIST, GP, OTHERS, record, start
from tests.services.meetings.helpers.ratification_roll import carry, convene
from tests.support.services.meeting_world import HELD, LEAD, called, close, look, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, SIGNATORY


@pytest.mark.parametrize(
    ("others_for", "own_vote", "told"),
    [
        (8, Choice.FOR, {LEAD: "meeting", SIGNATORY: ""}),  # Without him it is 8 of 11, and 9 are needed.
        (9, Choice.FOR, {}),
        (9, Choice.AGAINST, {}),
        (7, Choice.FOR, {}),
    ],
)
async def test_the_chair_and_signatory_are_told_only_if_the_vote_was_decisive(world, others_for, own_vote, told):
    meeting, item = await start(world)
    decision = (await put(world, meeting, decision_class="financial", amount="2000")).decision
    await world.votes(decision, OTHERS[:others_for])
    await world.vote(decision, "dental", own_vote)
    await close(world, decision)
    before = (await world.brief(decision)).outcome
    accepted(await record(world, item))
    assert (await world.brief(decision)).outcome == before
    assert {sent["to"]: sent["data"]["offer"] for sent in await world.parcels("interest-after-decision")} == told


@pytest.mark.parametrize("is_recorded", [True, False])
async def test_a_recorded_interest_is_dated_at_the_meeting_but_a_members_own_is_not(world, is_recorded):
    _, item = await start(world)
    world.now = HELD + timedelta(days=2)
    own = {"item": item, "kind": "financial", "nature": "Shares"}
    accepted(await (record(world, item) if is_recorded else world.do(declare_on_item, DeclareOnItem, DENTIST, **own)))
    (declared,) = await world.look(lambda tx: declared_on(tx, tx.body(world.body)))
    assert declared.declared_at.date() == (HELD if is_recorded else world.now).date()


@pytest.mark.parametrize(("member", "has_voted"), [(GP, True), (DENTIST, False)])
async def test_the_minutes_of_a_ratification_say_who_had_already_voted(world, member, has_voted):
    _, meeting = await carry(world)
    await convene(world, meeting, 12)
    item = next(entry.item for entry in (await look(world, meeting)).items if entry.item.kind == "ratification")
    accepted(await record(world, item.id, person=member))
    text = said_in(minutes(await look(world, meeting, SECRETARY), words()))
    assert ("had voted between meetings, before declaring an interest" in text) is has_voted


async def test_a_secretary_who_may_not_start_a_vote_is_offered_the_next_agenda(world):
    meeting, decision = await called(world), await world.opened()
    await world.votes(decision, OTHERS[:9])
    await world.close(decision)
    world.now = HELD
    await convene(world, meeting, 12)
    item = next(entry.item for entry in (await look(world, meeting)).items if entry.item.kind == "ratification")
    accepted(await world.do(declare_on_item, DeclareOnItem, LEAD, item=item.id, kind="financial", nature="Shares"))
    (data,) = [sent["data"] for sent in await world.parcels("interest-after-decision") if sent["to"] == SECRETARY]
    shown = str(render_late_interest(await world.brief(decision, SECRETARY), data, words()).blocks)
    assert ("agenda.bring" in shown, "decision.again" in shown) == (True, False)
