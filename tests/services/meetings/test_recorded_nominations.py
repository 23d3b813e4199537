"""The secretary records that the Lead nominated a member to chair, and the Lead is asked to confirm it.

The cluster's quorum is six of twelve, including the Lead or a nominated deputy (clauses 2.1 and 3.1.1).
"""

from __future__ import annotations

import pytest

from bot.services.meetings.alternate_confirmations import AnswerSending, answer_sending
from bot.services.meetings.beginning import Begin, Preside, begin, preside
from bot.services.meetings.recorded_nominations import RecordNomination, record_nomination
from tests.services.meeting_world import HELD, LEAD, attended, begun, called, close, here, look, put
from tests.services.meetings.test_following import carried, ratifies
from tests.services.world import MEETING, PEOPLE, SECRETARY, refused
from tests.services.write_up_world import audit

SEATS = ("gp", "pharmacy", "dental", "optometry", "nursing", "ahp", "medicines")


async def chaired_by_the_gp(world, meeting, seats=SEATS):
    await world.do(begin, Begin, SECRETARY, meeting=meeting)
    for seat in seats:
        await here(world, meeting, seat)
    await world.do(preside, Preside, SECRETARY, meeting=meeting, seat="gp")
    return meeting


async def without_the_lead(world, seats=SEATS):
    meeting = await called(world)
    world.now = HELD
    return await chaired_by_the_gp(world, meeting, seats)


async def record(world, meeting, by=SECRETARY, seat="gp"):
    return await world.do(record_nomination, RecordNomination, by, meeting=meeting, seat=seat)


async def answer(world, meeting, *, sent, by=LEAD):
    asked = (await world.look(lambda tx: tx.sendings(meeting)))[0]
    return await world.do(answer_sending, AnswerSending, by, sending=asked.id, sent=sent)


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


async def test_nothing_is_ratified_until_the_lead_confirms(world):
    decision = await carried(world, decision_class="ordinary", amount="")
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    world.now = MEETING
    await chaired_by_the_gp(world, meeting)
    await record(world, meeting)
    assert not hasattr(await ratifies(world, decision, "gp"), "ratified")
    await answer(world, meeting, sent=True)
    assert (await ratifies(world, decision, "gp")).ratified is True
