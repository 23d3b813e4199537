"""Somebody presides for a member who has not said that they sent them: they rule on nobody's interest."""

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    DeclareOnItem,
    RuleOnConflict,
    RuleOnItem,
    declare_conflict,
    declare_on_item,
    rule_on_conflict,
    rule_on_item,
)
from bot.services.meetings.alternate_confirmations import AnswerSending, answer_sending
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Preside, preside
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import CHAIRS_SEAT
from tests.support.services.meeting_world import close, matters, put
from tests.support.services.planning import CHAIR, PCPG, VICE, planning_group
from tests.support.services.world import COLLEAGUE, SECRETARY, refused

INTEREST = {"kind": "personal", "nature": "I know them"}
AGAINST = PCPG["cluster-lead"], PCPG["cvc-chief-officer"]


async def chaired_by_a_colleague(world):
    """On the secretary's word alone somebody is there for the absent chair, and presides."""
    meeting = await planning_group(world)
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={CHAIRS_SEAT: "left"})
    await acts(world, meeting, CHAIRS_SEAT, by=SECRETARY)
    await world.do(preside, Preside, SECRETARY, meeting=meeting, seat=CHAIRS_SEAT)
    return meeting


async def chair_says(world, *, sent):
    question = (await world.parcels("alternate-noted"))[0]["data"]["sending"]
    await world.do(answer_sending, AnswerSending, CHAIR, sending=question, sent=sent)


async def test_whoever_presides_unconfirmed_rules_no_opponent_out_of_a_vote(either):
    meeting = await chaired_by_a_colleague(either)
    decision = (await put(either, meeting, by=COLLEAGUE)).decision
    await either.vote(decision, VICE)
    for person in AGAINST:
        await either.vote(decision, person, Choice.AGAINST)
        made = await either.do(declare_conflict, DeclareConflict, person, decision=decision, **INTEREST)
        assert made.asked == VICE
        facts = {"conflict": made.conflict, "ruling": Ruling.WITHDRAW}
        refused(await either.do(rule_on_conflict, RuleOnConflict, COLLEAGUE, **facts), "not-presiding")
    await close(either, decision, COLLEAGUE)
    await chair_says(either, sent=False)
    assert (await either.brief(decision)).outcome.result != "carried"


async def test_whoever_presides_unconfirmed_rules_on_no_interest_in_an_item(either):
    meeting = await chaired_by_a_colleague(either)
    item = (await matters(either, meeting))[0].id
    made = await either.do(declare_on_item, DeclareOnItem, AGAINST[0], item=item, **INTEREST)
    assert made.asked == VICE
    facts = {"conflict": made.conflict, "ruling": Ruling.WITHDRAW}
    refused(await either.do(rule_on_item, RuleOnItem, COLLEAGUE, **facts), "not-presiding")
    assert (await either.do(rule_on_item, RuleOnItem, VICE, **facts)).ruling is Ruling.WITHDRAW


async def test_they_are_asked_to_rule_on_what_waits_once_the_chair_has_confirmed_them(world):
    meeting = await chaired_by_a_colleague(world)
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"county-director": "left"})
    decision = (await put(world, meeting, by=COLLEAGUE)).decision
    made = await world.do(declare_conflict, DeclareConflict, AGAINST[0], decision=decision, **INTEREST)
    assert made.asked == SECRETARY
    await chair_says(world, sent=True)
    assert [p["to"] for p in await world.parcels("conflict-ruling")] == [SECRETARY, COLLEAGUE]
    facts = {"conflict": made.conflict, "ruling": Ruling.TAKE_PART}
    assert (await world.do(rule_on_conflict, RuleOnConflict, COLLEAGUE, **facts)).voided == 0


@pytest.mark.parametrize("of_item", [True, False])
async def test_whoever_presides_rules_once_the_chair_has_confirmed_them(world, of_item):
    meeting = await chaired_by_a_colleague(world)
    await chair_says(world, sent=True)
    item = (await matters(world, meeting))[0].id
    if of_item:
        made = await world.do(declare_on_item, DeclareOnItem, AGAINST[0], item=item, **INTEREST)
    else:
        decision = (await put(world, meeting, by=COLLEAGUE)).decision
        made = await world.do(declare_conflict, DeclareConflict, AGAINST[0], decision=decision, **INTEREST)
    assert made.asked == COLLEAGUE
