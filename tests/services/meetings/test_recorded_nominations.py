"""The secretary records that the Lead nominated a member to chair, and the Lead is asked to confirm it.

The cluster's quorum is six of twelve, including the Lead or a nominated deputy (clauses 2.1 and 3.1.1).
"""

from datetime import timedelta

import pytest

from bot.evidence.verifier.write_ups import WriteUps
from bot.services.decisions.confirming import AnswerEntries
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from bot.services.minutes.write_ups import answer_write_up
from bot.services.results.ratification_meetings import passed_over
from bot.services.shared_writes.confirmations import map_other_entries
from bot.text import words
from bot.views.decisions.result import result as result_card
from storage.facts.meeting_entries import MeetingEntry
from tests.support.services.meeting_world import LEAD, attended, begun, close, gathered, look, put
from tests.support.services.meetings.following import carried, ratifies
from tests.support.services.meetings.recorded_nominations import (
    SEATS,
    answer,
    chaired_by_the_gp,
    read_minutes,
    record,
    without_the_lead,
)
from tests.support.services.world import MEETING, PEOPLE, SECRETARY, refused
from tests.support.services.write_up_world import audit


@pytest.mark.parametrize(("sent", "result"), [(True, "carried"), (False, "inquorate")])
async def test_a_result_waits_for_the_lead_and_both_verifiers_agree(either, tmp_path, sent, result):
    meeting = await without_the_lead(either)
    await record(either, meeting)
    decision = (await put(either, meeting, by="gp")).decision
    for seat in SEATS:
        await either.vote(decision, PEOPLE[seat])
    await close(either, decision, "gp")
    outcome = (await either.brief(decision)).outcome
    assert (outcome.result, outcome.waiting_for, outcome.votes_for) == ("undetermined", {"member"}, 7)
    refused(await answer(either, meeting, sent=True, by=PEOPLE["gp"]), "not-the-member")
    await answer(either, meeting, sent=sent)
    outcome = (await either.brief(decision)).outcome
    assert (outcome.result, outcome.present) == (result, 7)
    assert await audit(either, tmp_path) == ""


@pytest.mark.parametrize(("present", "is_quorate"), [(5, False), (6, True), (7, True)])
async def test_the_nominee_counts_once(world, present, is_quorate):
    meeting = await without_the_lead(world, SEATS[:present])
    await record(world, meeting)
    quorum = (await look(world, meeting)).quorum
    assert (quorum.met, quorum.present) == (is_quorate, present)


async def test_the_lead_is_asked_once_and_a_denial_stands(world):
    meeting = await without_the_lead(world)
    refused(await record(world, meeting, PEOPLE["dental"]), "not-running-it")
    refused(await record(world, meeting, seat="dental"), "nomination-not-possible")
    await record(world, meeting)
    await record(world, meeting)
    assert [message["to"] for message in await world.parcels("alternate-noted")] == [LEAD]
    await answer(world, meeting, sent=False)
    assert (await look(world, meeting)).quorum.met is False
    refused(await record(world, meeting), "nomination-not-possible")


async def test_the_leads_own_word_needs_no_confirmation(world):
    meeting = await without_the_lead(world)
    await record(world, meeting, LEAD)
    assert (await look(world, meeting)).quorum.met is True
    assert await world.parcels("alternate-noted") == []


async def test_no_one_is_nominated_while_the_lead_is_present(world):
    meeting = await begun(world)
    await attended(world, meeting)
    await world.do(preside, Preside, SECRETARY, meeting=meeting, seat="dental")
    refused(await record(world, meeting, seat="dental"), "nomination-not-possible")


async def ready_to_ratify(world, delay=timedelta(0)):
    decision = await carried(world, decision_class="ordinary", amount="")
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    world.now = MEETING + delay
    await chaired_by_the_gp(world, meeting)
    await record(world, meeting)
    return decision, meeting


@pytest.mark.parametrize(
    ("ratified", "sent", "before", "after"),
    [
        (True, True, "provisionally", "yes"),
        (True, False, "provisionally", "provisionally"),
        (False, True, "stop", "stop"),
        (False, False, "stop", "provisionally"),
    ],
)
async def test_a_ratification_waits_for_the_leads_one_tap(world, tmp_path, *, ratified, sent, before, after):
    decision, meeting = await ready_to_ratify(world)
    assert (await ratifies(world, decision, "gp", ratified=ratified)).awaits_nomination
    assert (await world.brief(decision)).status.may_act == before
    (entry,) = await world.look(lambda tx: tx.all(MeetingEntry, meeting=meeting))
    confirm = {"decisions": (entry.id,), "is_correct": True}
    refused(await world.do(answer_write_up, AnswerEntries, PEOPLE["dental"], **confirm), "not-asked-to-confirm")
    await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True)
    assert await world.parcels("write-up-request") == []
    text = await read_minutes(world, meeting)
    assert all(part in text for part in ("awaits confirmation by", "has not yet confirmed nominating"))
    await answer(world, meeting, sent=sent)
    brief = await world.brief(decision)
    assert (brief.status.may_act, brief.confirming.waiting_answer) == (after, None)
    assert ("ratification" in brief.outcome.waiting_for) is not sent
    held = await world.look(lambda tx: passed_over(tx, tx.decision(decision), tx.meeting(meeting)))
    assert held is not sent
    assert ("The Lead nominated" in await read_minutes(world, meeting)) is sent
    assert await audit(world, tmp_path) == ""


async def test_the_auditor_rejects_a_ratification_whose_nomination_was_not_confirmed():
    held = {"entry": "e", "meeting": "m", "about": "d", "by": "U1", "nominee": "gp"}
    for kind, data in (("write-up:released", held), ("ratification:recorded", {"meeting": "m", "decision": "d"})):
        checker = WriteUps()
        checker.add("slack:alternate:vouched-for", {"data": {"meeting": "m", "person": "U2", "stand_in": "gp"}})
        checker.add("slack:write-up:to-confirm", {"data": held})
        checker.add("slack:alternate:confirmation", {"data": {"meeting": "m", "person": "U2", "sent": False}})
        assert checker.add(f"slack:{kind}", {"data": data})


@pytest.mark.parametrize(
    ("days_late", "by", "sent", "state"),
    [
        (0, "gp", True, "approved"),
        (2, "gp", True, "approved"),
        (0, "gp", False, "draft"),
        (0, SECRETARY, True, "draft"),
    ],
)
async def test_an_approval_of_minutes_waits_for_the_lead_and_for_anyone_else_it_needs(
    world, tmp_path, *, days_late, by, sent, state
):
    earlier = await gathered(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=earlier, confirmed=True)
    await world.do(send_minutes, SendMinutes, LEAD, meeting=earlier)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    world.now = MEETING + timedelta(days=days_late)
    await chaired_by_the_gp(world, meeting)
    await record(world, meeting)
    assert (await world.do(approve_minutes, ApproveMinutes, PEOPLE.get(by, by), meeting=earlier)).awaits_nomination
    assert (await look(world, earlier)).sitting.minutes == "draft"
    await answer(world, meeting, sent=sent)
    assert (await look(world, earlier)).sitting.minutes == state
    assert list(await world.look(lambda tx: map_other_entries(tx, meeting))) == [PEOPLE["gp"]] * (by == SECRETARY)
    assert await audit(world, tmp_path) == ""


async def nominate_instead(world, meeting, seat):
    await world.do(preside, Preside, SECRETARY, meeting=meeting, seat=seat)
    await record(world, meeting, seat=seat)
    return [sending.stand_in for sending in (await look(world, meeting)).around.unconfirmed]


async def test_a_later_nomination_withdraws_one_that_was_never_used(world):
    meeting = await without_the_lead(world)
    await record(world, meeting)
    assert await nominate_instead(world, meeting, "dental") == ["dental"]
    assert (await look(world, meeting)).around.disavowed == ()
    assert await nominate_instead(world, meeting, "gp") == ["gp"]
    refused(await answer(world, meeting, sent=False), "offer-ended")


async def test_a_nomination_stays_once_a_motion_was_decided_under_it(world):
    meeting = await without_the_lead(world)
    await record(world, meeting)
    decision = (await put(world, meeting, by="gp")).decision
    for seat in SEATS:
        await world.vote(decision, PEOPLE[seat])
    await close(world, decision, "gp")
    card = str(result_card(await world.brief(decision), words()).blocks)
    assert all(part in card for part in ("7 for", "The Lead to confirm nominating"))
    assert await nominate_instead(world, meeting, "dental") == ["gp", "dental"]
    await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True)
    text = await read_minutes(world, meeting)
    assert all(part in text for part in ("RESOLVED", "awaits confirmation", "not yet confirmed nominating")), text


async def test_a_nomination_stays_once_a_ratification_waits_for_it(world):
    decision, meeting = await ready_to_ratify(world)
    await ratifies(world, decision, "gp")
    assert await nominate_instead(world, meeting, "dental") == ["gp", "dental"]


async def test_the_minutes_give_a_nomination_that_the_lead_made(world):
    meeting = await without_the_lead(world)
    await record(world, meeting, LEAD)
    await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True)
    assert "The Lead nominated" in await read_minutes(world, meeting)
