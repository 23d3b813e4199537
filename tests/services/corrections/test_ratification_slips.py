"""The recorder changes or removes her own answer on a ratification, until someone has been sent it."""

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.results.write_ups import MAX_HOLD
from bot.services.shared_writes.confirmations import WRITE_UP_REQUEST
from storage.facts import ItemState
from storage.facts.record_corrections import HowDecided
from tests.services.corrections.helpers.ratification_slips import enter_answer, is_slip
from tests.services.meetings.helpers.ratification_interests import item_of, records
from tests.services.meetings.helpers.ratification_roll import convene
from tests.support.services import past_meeting_world as past
from tests.support.services.corrections.correcting import LEAD, confirm, draft, list_told, save, voted
from tests.support.services.meetings.following import carried, signs
from tests.support.services.meetings.past_meetings import carry_vote, record_ratification
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, SIGNATORY
from tests.support.services.write_up_world import audit, finish_meeting, get_result

TRACES = ("result-corrected", "correction-request", "record-corrected", "write-up-refused")


async def assert_no_trace(world, tmp_path):
    assert not [row["kind"] for row in await world.parcels() if row["kind"] in TRACES]
    assert await audit(world, tmp_path) == ""


async def test_a_removed_answer_can_be_entered_again(either, tmp_path):
    meeting, decision = await enter_answer(either)
    assert await is_slip(either, meeting, decision)
    assert await get_result(either, decision) == ("carried", "ratification", "signature")
    assert (await item_of(either, meeting)).state is ItemState.ACCEPTED
    assert await list_told(either, "write-up-receipt") == await list_told(either, "write-up-summary") == []
    accepted(await records(either, decision, voted=True, against=("gp",)))
    await finish_meeting(either, meeting)
    assert await get_result(either, decision) == ("carried", "signature")
    await assert_no_trace(either, tmp_path)


@pytest.mark.parametrize(("ruling", "is_ratified"), [(None, True), (Ruling.WITHDRAW, False)])
async def test_a_changed_vote_is_counted_and_announced_as_usual(world, tmp_path, ruling, is_ratified):
    meeting, decision = await enter_answer(world, ruling=ruling, voted=True)
    receipts = sorted(await list_told(world, "write-up-receipt"))
    assert accepted(await draft(world, meeting, voted(decision, gp="against"), LEAD)).is_saved
    assert (await get_result(world, decision))[0] == ("carried" if is_ratified else "not-ratified")
    assert (SIGNATORY in await list_told(world, "not-ratified")) is not is_ratified
    assert sorted(await list_told(world, "write-up-receipt")) == receipts
    await assert_no_trace(world, tmp_path)


async def test_a_count_that_showed_a_proxy_vote_is_changed_by_a_correction_that_still_counts_it(world, tmp_path):
    meeting, decision = await enter_answer(world, ruling=Ruling.WITHDRAW, proxies=(Choice.FOR,), voted=True)
    assert not accepted(await draft(world, meeting, voted(decision, gp="against"), LEAD)).is_saved
    assert not accepted(await save(world, meeting, by=LEAD)).is_waiting
    answer = await world.look(lambda tx: tx.ratification(decision))
    assert (answer.ratified, answer.vote.against) == (True, ("gp",))
    assert await audit(world, tmp_path) == ""


async def test_a_refusal_has_been_sent_so_it_is_corrected_while_the_meeting_is_open(world, tmp_path):
    meeting, decision = await enter_answer(world, ratified=False)
    assert not await is_slip(world, meeting, decision)
    assert not await is_slip(world, meeting, decision, by=SECRETARY)
    assert accepted(await save(world, meeting)).is_waiting
    accepted(await confirm(world, meeting))
    accepted(await records(world, decision, ratified=False))
    assert (await list_told(world, "not-ratified")).count(SIGNATORY) == 2
    assert (await item_of(world, meeting)).state is ItemState.DONE
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("reason", ["announced", "signed", "another's"])
async def test_an_answer_that_is_not_hers_alone_is_no_slip(world, reason):
    meeting, decision = await enter_answer(world)
    if reason == "announced":
        world.now += MAX_HOLD
    if reason == "signed":
        accepted(await signs(world, decision))
    assert not await is_slip(world, meeting, decision, by=SECRETARY if reason == "another's" else LEAD)


async def test_a_count_can_become_an_agreement_that_outvotes_a_proxy(world):
    meeting, decision = await enter_answer(world, proxies=(Choice.AGAINST,), voted=True)
    assert not await is_slip(world, meeting, decision, HowDecided.AGREED)
    accepted(await save(world, meeting, by=LEAD))
    answer = await world.look(lambda tx: tx.ratification(decision))
    assert (answer.ratified, answer.vote.is_counted) == (True, False)
    assert [proxy.instruction for proxy in answer.vote.proxies] == [Choice.AGAINST]


@pytest.mark.parametrize(("how", "requests"), [(HowDecided.REFUSED, 1), (HowDecided.NOT_PUT, 0)])
async def test_the_second_person_is_asked_only_about_the_answer_that_remains(world, tmp_path, how, requests):
    await past.set_up(world)
    decision = await carry_vote(world)
    meeting = await past.write_up(world)
    accepted(await record_ratification(world, decision))
    assert await is_slip(world, meeting, decision, how, SECRETARY)
    assert await world.look(lambda tx: tx.ratification(decision)) is None
    assert len(await list_told(world, WRITE_UP_REQUEST)) == requests
    assert bool(await list_told(world, "not-ratified")) is bool(requests)
    await assert_no_trace(world, tmp_path)


async def test_a_slip_on_a_confidential_decision_sends_nothing(world):
    decision = await carried(world, confidential="Commercially sensitive")
    (meeting,) = await world.look(lambda tx: tx.meetings(world.body))
    await convene(world, meeting.id, 10)
    before = {row["key"] for row in await world.parcels()}
    accepted(await records(world, decision))
    assert await is_slip(world, meeting.id, decision)
    assert {row["key"] for row in await world.parcels()} == before
