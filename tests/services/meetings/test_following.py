from datetime import timedelta

import pytest

from bot.rules.facts.record import Channel, Choice
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.signature import Signed
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.ratification import Ratified
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, called
from tests.support.services.meetings.following import carried, prompted, ratifies, signs, state
from tests.support.services.world import (
    ATTENDING,
    CHANNEL,
    DEADLINE,
    MEETING,
    PEOPLE,
    SEATS,
    SECRETARY,
    SIGNATORY,
    refused,
)

CARRIED = ("carried", frozenset({"signature", "ratification"}))


async def test_the_signatory_signs_and_then_only_ratification_is_outstanding(world):
    decision = await carried(world)
    assert await state(world, decision) == CARRIED
    announced = (await world.brief(decision)).decision.outcome
    assert isinstance(await signs(world, decision), Signed)
    assert await state(world, decision) == ("carried", {"ratification"})
    assert {p["to"] for p in await world.parcels("signature-given")} == {PEOPLE["lead"]}
    assert (await world.brief(decision)).decision.outcome == announced


async def test_declining_needs_a_reason_and_can_be_followed_by_a_signature(world):
    decision = await carried(world)
    empty = await signs(world, decision, signed=False, reason="  ")
    assert isinstance(empty, FieldErrors)
    assert empty.errors["reason"].code == "reason-empty"
    assert await world.look(lambda tx: tx.signature(decision)) is None
    assert (await signs(world, decision, signed=False, reason="No cost code")).signed is False
    assert await state(world, decision) == CARRIED
    assert isinstance(await signs(world, decision), Signed)
    assert await state(world, decision) == ("carried", {"ratification"})
    assert len(await world.parcels("signature-given")) == 3


async def test_a_signature_stands(world):
    decision = await carried(world)
    await signs(world, decision)
    refused(await signs(world, decision, signed=False, reason="Second thoughts"), "already-signed", "3.2.4")


@pytest.mark.parametrize("who", ["lead", "gp", ATTENDING["finance"], SECRETARY])
async def test_only_a_signatory_signs(world, who):
    decision = await carried(world)
    rows = await world.rows()
    refused(await signs(world, decision, who), "not-the-signatory", "3.2.4")
    assert await world.rows() == rows
    assert (await world.events())[-1] == "slack:signature:refused"


async def test_nothing_is_signed_before_the_close_or_where_nothing_was_carried(world):
    decision = await world.opened()
    await world.votes(decision, SEATS)
    refused(await signs(world, decision), "decision-still-open")
    lost = await world.opened(if_asked="different")
    await world.close(lost)
    refused(await signs(world, lost), "no-signature-wanted", "3.2.4")


async def test_a_recused_signatory_does_not_sign_and_is_not_asked(world):
    await world.store.run(lambda tx, _: tx.name_officer(world.body, "signatory", PEOPLE["pharmacy"]), _Do(world))
    decision = await world.opened()
    await rule(world, await declare(world, decision, "pharmacy"))
    await world.votes(decision, [s for s in SEATS if s != "pharmacy"])
    await world.close(decision)
    assert [p["to"] for p in await world.parcels("signature-request")] == [SIGNATORY]
    refused(await signs(world, decision, "pharmacy"), "signatory-recused", "3.2.7")


async def test_whoever_decided_alone_does_not_sign(world):
    await world.store.run(lambda tx, _: tx.name_officer(world.body, "signatory", PEOPLE["lead"]), _Do(world))
    decision = await world.opened(channel=Channel.URGENT, reason="The fridge has failed", date="", time="")
    assert [p["to"] for p in await world.parcels("signature-request")] == [SIGNATORY]
    refused(await signs(world, decision, "lead"), "signed-by-decider", "3.2.8")


async def test_the_next_meeting_is_asked_once_and_its_answer_recorded(world):
    decision = await carried(world)
    assert await prompted(world, MEETING - timedelta(seconds=1)) == 0
    assert await prompted(world, MEETING) == 1
    assert await prompted(world, MEETING + timedelta(minutes=5)) == 1
    sent = [*await world.parcels("ratification-notice"), *await world.parcels("ratification-prompt")]
    prompts = [(prompt["to"], prompt["decision"]) for prompt in sent]
    assert sorted(prompts) == sorted([(PEOPLE["lead"], decision), (SECRETARY, decision)])
    answer = await ratifies(world, decision, note="Agreed without comment")
    assert isinstance(answer, Ratified)
    assert await state(world, decision) == ("carried", {"signature"})
    assert [p["to"] for p in await world.parcels("result")] == [CHANNEL]
    assert await world.parcels("ratified") == []
    assert await prompted(world, MEETING + timedelta(hours=1)) == 0


async def test_a_meeting_ratifies_only_with_a_quorum_and_the_share_of_the_same_class(either):
    """Below, on and above the line, where whoever records it says who was there."""
    decision = await carried(either)
    either.now = MEETING
    for present in ((), ("lead",), SEATS[:5]):
        wrong = await ratifies(either, decision, present=present)
        assert (wrong.errors["present"].code, wrong.errors["present"].clause) == ("quorum-heads", "3.1.1")
        assert isinstance(await ratifies(either, decision, ratified=False, present=present), FieldErrors)
    wrong = await ratifies(either, decision, against=(SEATS[8],))
    assert (wrong.errors["against"].clause, wrong.errors["against"].facts["for"]) == ("3.2.4", 8)
    assert await either.look(lambda tx: tx.ratification(decision)) is None
    assert "slack:ratification:recorded" not in await either.events()
    assert isinstance(await ratifies(either, decision, present=SEATS[:10], abstained=(SEATS[9],)), Ratified)
    vote = (await either.brief(decision)).ratification.vote
    assert (vote.present, vote.against, vote.abstained) == (SEATS[:10], (), (SEATS[9],))


@pytest.mark.parametrize("said", [{"against": SEATS[9:10]}, {"against": SEATS[:1], "abstained": SEATS[:1]}])
async def test_nobody_votes_who_was_not_there_and_nobody_in_two_ways(world, said):
    decision = await carried(world)
    world.now = MEETING
    assert (await ratifies(world, decision, **said)).errors["against"].code == "vote-unclear"


@pytest.mark.parametrize(("there", "enough"), [(SEVEN[:4], False), (SEVEN[:5], True)])
async def test_of_a_meeting_that_was_begun_here_the_record_says_who_was_there(either, there, enough):
    """Whatever whoever records it says."""
    meeting = await called(either)
    decision = await carried(either)
    either.now = HELD
    await either.do(begin, Begin, LEAD, meeting=meeting)
    await either.do(note_others, NoteOthers, LEAD, meeting=meeting, seats=dict.fromkeys(there, "present"))
    answer = await ratifies(either, decision, present=SEATS)
    assert isinstance(answer, Ratified if enough else FieldErrors)
    assert enough is ((await either.brief(decision)).ratification is not None)


async def test_whoever_was_recused_makes_no_quorum_to_ratify(world):
    decision = await world.opened()
    await rule(world, await declare(world, decision, "gp"))
    await world.votes(decision, [seat for seat in SEATS if seat != "gp"])
    await world.close(decision)
    world.now = MEETING
    assert isinstance(await ratifies(world, decision, present=SEATS[:6]), FieldErrors)
    assert isinstance(await ratifies(world, decision, present=SEATS[:7]), Ratified)
    assert (await world.brief(decision)).ratification.vote.recused == ("gp",)


async def test_the_lead_alone_spends_nothing_that_the_plan_has_agreed(either):
    """Nobody votes, the time of the meeting passes, and the Lead says that it was ratified."""
    decision = await either.opened(decision_class="planned", plan_line="IMTP 4.2")
    await either.close(decision)
    either.now = MEETING
    assert isinstance(await ratifies(either, decision, present=("lead",)), FieldErrors)
    assert await state(either, decision) == CARRIED
    await ratifies(either, decision)
    assert await state(either, decision) == ("carried", {"signature"})


async def test_each_meeting_is_asked_until_it_is_settled(world):
    decision = await carried(world)
    assert (await world.brief(decision)).ratifying.asked_meeting is None
    later = MEETING + timedelta(days=60)
    await world.meets(later)
    for at in (MEETING, later):
        await prompted(world, at)
        assert (await world.brief(decision)).ratifying.asked_meeting.held_at == at
    assert len(await world.parcels("ratification-prompt")) == 4


async def test_a_refused_ratification_ends_the_decision(world):
    decision = await carried(world)
    world.now = MEETING
    await ratifies(world, decision, SECRETARY, ratified=False)
    assert await state(world, decision) == ("not-ratified", frozenset())
    refused(await ratifies(world, decision), "no-ratification-wanted", "3.2.6")
    refused(await signs(world, decision), "no-signature-wanted", "3.2.4")
    assert (await world.brief(decision)).decision.outcome.result == "carried"


async def test_a_meeting_before_the_close_ratifies_nothing(world):
    early = DEADLINE - timedelta(days=1)
    await world.meets(early)
    decision = await carried(world)
    finding = refused(await ratifies(world, decision), "no-meeting-yet", "3.2.6")
    assert finding.facts["next_meeting"] == MEETING.isoformat()
    assert await prompted(world, DEADLINE + timedelta(hours=1)) == 0


@pytest.mark.parametrize("who", ["gp", ATTENDING["finance"], SIGNATORY])
async def test_only_chair_and_secretariat_record_a_ratification(world, who):
    decision = await carried(world)
    world.now = MEETING
    rows = await world.rows()
    refused(await ratifies(world, decision, who), "not-the-recorder", "3.2.6")
    assert await world.rows() == rows


async def test_a_lost_decision_is_not_put_to_the_meeting(world):
    decision = await world.opened()
    await world.votes(decision, SEATS[:8])
    await world.votes(decision, SEATS[8:], Choice.AGAINST)
    await world.close(decision)
    assert await prompted(world, MEETING) == 0
    refused(await ratifies(world, decision), "no-ratification-wanted", "3.2.6")


class _Do:
    def __init__(self, world):
        self.act = world.act("U00", "")
