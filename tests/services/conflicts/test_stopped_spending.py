"""An objection stops spending, never restarts it, and reaches the signatory. Spending needs 9 of a cluster's 12."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.objections import WithdrawObjection, withdraw_objection
from bot.text import words
from bot.views.decisions.result import result
from bot.views.messages import RENDER
from bot.views.votes.objections import render_objection
from storage.facts.around_meetings import Denies
from tests.services.conflicts.denying import hands, is_stopped, says
from tests.services.conflicts.helpers.disputes import closed
from tests.services.duties.owing import owed
from tests.services.meetings.helpers.everybody_heard import gives_proxy, sits
from tests.services.meetings.helpers.show_of_hands import OTHER_LEADS, Motion
from tests.support.services.deciding import with_casting_vote
from tests.support.services.meeting_world import LEAD, SEVEN, gathered, put
from tests.support.services.meetings.following import carried, prompted, ratifies, signs
from tests.support.services.votes.recording import objects
from tests.support.services.world import CHANNEL, MEETING, PEOPLE, SEATS, SECRETARY, SIGNATORY, refused

EN = words("en")
TOLD = sorted([CHANNEL, *PEOPLE.values(), SECRETARY, SIGNATORY])
"""Everyone who is sent the result of a vote between meetings."""


async def read_card(world, decision):
    return str(result(await world.brief(decision), EN).blocks)


async def read_as_signatory(world, kind, decision):
    return RENDER[kind](await world.brief(decision, reader=SIGNATORY), {}, EN).text


async def refuse_signed(world, in_favour):
    decision = await carried(world)
    await signs(world, decision)
    world.now = MEETING
    assert not (await ratifies(world, decision, present=SEATS, ratified=False, voted=True, against=SEATS[in_favour:])).ratified  # fmt: skip
    return decision


@pytest.mark.parametrize(("in_favour", "is_disputed"), [(8, True), (7, False)])
async def test_an_objection_to_a_refused_ratification_does_not_restart_spending(world, in_favour, is_disputed):
    decision = await refuse_signed(world, in_favour)
    assert (await says(world, decision, SEATS[-1])).disputed is is_disputed
    assert (await world.brief(decision)).outcome.result == "not-ratified"
    card = await read_card(world, decision)
    assert "can start" not in card
    assert ("Do not spend." in card and "a new vote is held" in card) is is_disputed
    assert any(key.startswith("disputed-result") for key in await owed(world)) is is_disputed
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_a_disputed_refusal_stands_again_if_the_objection_is_withdrawn(world):
    decision = await refuse_signed(world, 8)
    await says(world, decision, SEATS[-1])
    refused(await ratifies(world, decision, present=SEATS), "no-ratification-wanted")
    await says(world, decision, SEATS[-1], Denies.NOTHING)
    assert "No further action or spending is authorised." in await read_card(world, decision)
    assert "No further action or spending" in await read_as_signatory(world, "signed-disputed", decision)


async def test_having_opposed_an_earlier_ratification_is_no_objection_to_the_refusal(world):
    decision = await carried(world)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await sits(world, meeting, LEAD, SEATS[1:9], MEETING)
    await ratifies(world, decision)
    await says(world, decision, "gp")
    assert not (await ratifies(world, decision, ratified=False, voted=True, against=("gp",))).ratified
    assert (await world.brief(decision)).dispute.stands


async def test_spending_waits_for_the_next_meeting_if_an_objection_overturns_a_ratification(world):
    decision = await carried(world)
    await signs(world, decision)
    world.now = MEETING
    await ratifies(world, decision)
    await says(world, decision, SEATS[2])
    card = await read_card(world, decision)
    assert "Do not spend." in card
    assert "can start" not in card
    assert (await read_as_signatory(world, "signed-disputed", decision)).startswith("Stop")
    later = MEETING + timedelta(days=60)
    await world.meets(later)
    await prompted(world, later)
    await ratifies(world, decision)
    assert not await is_stopped(world, decision)
    assert sorted(notice["to"] for notice in await world.parcels("signed-disputed")) == sorted(TOLD * 2)


async def test_everyone_is_told_when_signed_spending_is_disputed_and_when_that_ends(world):
    decision = await closed(world, SEATS[:9])
    await signs(world, decision)
    key = f"signature-request:{decision}:{SIGNATORY}"
    version = await world.look(lambda tx: tx.message(key).version)
    await objects(world, decision, SEATS[1])
    await objects(world, decision, SEATS[2])
    assert sorted(notice["to"] for notice in await world.parcels("signed-disputed")) == TOLD
    assert await world.look(lambda tx: tx.message(key).version) > version
    for kind in ("signed-disputed", "signature-request"):
        text = await read_as_signatory(world, kind, decision)
        assert text.startswith("Stop")
        assert "Do not spend." in text
    warning = RENDER["signed-disputed"](await world.brief(decision, reader=LEAD), {}, EN).text
    assert (warning.startswith("Stop"), "Do not spend." in warning) == (True, True)
    for seat in SEATS[1:3]:
        await world.do(withdraw_objection, WithdrawObjection, PEOPLE[seat], decision=decision)
    assert len(await world.parcels("signed-disputed")) == 2 * len(TOLD)
    assert (await read_as_signatory(world, "signed-disputed", decision)).startswith("Spending can resume")
    assert (await read_as_signatory(world, "signature-request", decision)).startswith("You signed")


@pytest.mark.parametrize(("in_favour", "is_signed"), [(10, True), (9, False)])
async def test_the_signatory_gets_no_notice_if_the_result_stands_or_is_unsigned(world, in_favour, is_signed):
    decision = await closed(world, SEATS[:in_favour])
    if is_signed:
        await signs(world, decision)
    await objects(world, decision, SEATS[1])
    assert await world.parcels("signed-disputed") == []


@pytest.mark.parametrize(("in_favour", "is_disputed"), [(8, True), (7, False)])
async def test_a_vote_by_phone_may_really_have_been_for_the_other_side(world, in_favour, is_disputed):
    decision = await closed(world, SEATS[-1:], SEATS[:in_favour], choice=Choice.AGAINST)
    await objects(world, decision, SEATS[-1])
    assert await is_stopped(world, decision) is is_disputed


@pytest.mark.parametrize(
    ("abstaining", "tally", "is_disputed"),
    [((), ("lost", 2, 4, 1), True), (("director-of-public-health",), ("lost", 1, 4, 2), False)],
)
def test_a_miscounted_hand_may_hide_a_tie(abstaining, tally, is_disputed):
    """Three each way would give the Chair a casting vote (clause 6)."""
    motion = Motion("pcpg")
    motion.record(motion.enter(against=OTHER_LEADS, abstain=["head-of-partnerships", *abstaining]))
    assert motion.tally == tally
    motion.dispute(OTHER_LEADS[0])
    assert motion.is_disputed is is_disputed


def test_a_miscounted_hand_may_have_made_a_tie():
    motion = Motion("pcpg")
    motion.record(motion.enter(against=OTHER_LEADS[:3], abstain=["head-of-partnerships"]))
    motion.dispute(OTHER_LEADS[0])
    assert (motion.tally[0], motion.is_disputed) == ("tied", True)


def test_a_miscounted_hand_may_mean_that_no_casting_vote_was_needed():
    motion = Motion("pcpg")
    life = motion.life
    assert life.show_hands(life.chair, "for", dict.fromkeys(OTHER_LEADS[:3], "against") | {OTHER_LEADS[3]: "none"})
    assert life.give_casting_vote("motion", life.chair, "for")
    motion.dispute(OTHER_LEADS[0])
    assert motion.is_disputed


async def test_a_member_whose_hand_made_up_the_quorum_may_have_been_absent(world):
    await with_casting_vote(world)  # A majority of the votes cast is then enough.
    decision = (await put(world, await gathered(world, SEVEN[:5]))).decision
    assert (await hands(world, decision, LEAD)).result == "carried"
    await objects(world, decision, "gp")
    assert await is_stopped(world, decision)


async def test_a_member_can_object_to_either_their_recorded_vote_or_their_part_in_its_ratification(world):
    decision = await closed(world, SEATS[:9])
    world.now = MEETING
    await ratifies(world, decision)
    brief = await world.brief(decision, reader=PEOPLE["gp"])
    field = next(block for block in render_objection(brief, EN)["blocks"] if block.get("block_id") == "said")
    ballot = next(vote.ballot for vote in brief.recording.votes if vote.seat == "gp")
    answers = [option["value"] for option in field["element"]["options"]]
    assert answers == ["agreeing", "abstain", "absent", f"vote:{ballot}:other", f"vote:{ballot}:none"]


@pytest.mark.parametrize("instruction", [None, Choice.FOR])
async def test_a_ratification_rests_on_the_proxy_of_an_absent_holder_only_if_it_was_instructed(world, instruction):
    decision = await carried(world)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await gives_proxy(world, meeting, instruction, seat=SEATS[11])
    await sits(world, meeting, LEAD, SEATS[1:10], MEETING)
    assert (await ratifies(world, decision, voted=True, against=SEATS[9:10])).ratified
    await says(world, decision, "gp", Denies.ABSENT)
    assert await is_stopped(world, decision) is (instruction is None)
