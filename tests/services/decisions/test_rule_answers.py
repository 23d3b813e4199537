"""Nothing is carried, and no money is released, until a person confirms a rule that Quorate can't check."""

from datetime import timedelta

import pytest

from bot.rules.editing.edit import Written
from bot.rules.facts.record import Channel
from bot.services.agenda.automatic_items import CheckAgendas, check_agendas
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.decisions.confirming import AnswerEntries, AnswerRules, answer_rules
from bot.services.duties.tasks import to_do
from bot.services.meetings.ratification import find_pending_ratifications
from bot.services.meetings.ratification_outcomes import Answer, ItemOutcome
from bot.services.minutes.write_ups import answer_write_up
from bot.services.results.second_person import list_entry_confirmers
from bot.services.shared_writes.confirmations import list_held_results, map_rule_confirmers
from storage.facts import ItemState
from storage.facts.meeting_entries import MeetingEntry
from storage.facts.stating import Verdict
from tests.model.comparing import allows_spending
from tests.services.meetings.helpers.record_outcome import AFTER, record
from tests.support.rules.editing.editing import change
from tests.support.services.cost_world import banded_terms, with_bands
from tests.support.services.meeting_world import called, gathered, put
from tests.support.services.world import FILL, PEOPLE, SEATS, SECRETARY, refused
from tests.support.services.write_up_world import answer as confirm_record
from tests.support.services.write_up_world import audit, enter_motion, get_result

HELD = ("undetermined", "confirmation")
LEAD = PEOPLE["lead"]
SMALL = {"decision_class": "small", "amount": "700"}
URGENT = {**SMALL, "channel": Channel.URGENT, "reason": "The roof leaks."}


async def adopt_rule(world, **rule):
    terms = banded_terms()
    landlord = {"id": "landlord", "words": "Building work needs the landlord’s consent.", "clause": "9"}
    await with_bands(world, terms | {"unchecked": [landlord | {"applies": "spending"} | rule]})


async def carry(world, in_favour=7, **changes):
    decision = await world.opened(**SMALL | changes)
    await world.votes(decision, SEATS[:in_favour])
    await world.close(decision)
    return decision


def answer(world, by, *decisions, verdict=Verdict.MET, **more):
    return world.do(answer_rules, AnswerRules, by, decisions=decisions, verdict=verdict, **more)


def can_spend(world, decision):
    return world.look(lambda tx: allows_spending(tx, tx.decision(decision)))


def list_confirmers(world, decision):
    return world.look(lambda tx: list(map_rule_confirmers(tx, tx.decision(decision))))


@pytest.mark.parametrize("verdict", [Verdict.MET, Verdict.NOT_APPLICABLE])
async def test_a_vote_is_carried_only_once_the_chair_confirms(world, tmp_path, verdict):
    await adopt_rule(world)
    decision = await carry(world)
    assert (await get_result(world, decision), await can_spend(world, decision)) == (HELD, False)
    assert [message["to"] for message in await world.parcels("confirmation-request")] == [LEAD]
    duties = await world.look(lambda tx: to_do(tx, tx.body(world.body), tx.now(), tx.now()))
    assert [(duty.name, duty.owners) for duty in duties if duty.decision == decision] == [
        ("result-confirmation", (LEAD,))
    ]
    assert await audit(world, tmp_path) == ""
    refused(await answer(world, PEOPLE["gp"], decision), "not-asked-to-confirm")
    await answer(world, LEAD, decision, verdict=verdict)
    assert (await get_result(world, decision), await can_spend(world, decision)) == (("carried", "ratification"), True)
    refused(await answer(world, LEAD, decision, verdict=Verdict.NOT_MET, reason="No"), "nothing-to-confirm")
    assert await audit(world, tmp_path) == ""


async def test_a_rule_that_is_not_met_needs_a_reason_and_stops_the_decision(world, tmp_path):
    await adopt_rule(world)
    decision = await carry(world)
    assert list((await answer(world, LEAD, decision, verdict=Verdict.NOT_MET)).errors) == ["reason"]
    await answer(world, LEAD, decision, verdict=Verdict.NOT_MET, reason="The landlord refused.")
    assert (await get_result(world, decision), await can_spend(world, decision)) == (("lost",), False)
    assert await audit(world, tmp_path) == ""


async def test_a_failed_count_cannot_be_confirmed(world):
    await adopt_rule(world)
    decision = await carry(world, 6)
    refused(await answer(world, LEAD, decision), "nothing-to-confirm")
    assert await get_result(world, decision) == ("lost",)


async def test_the_signatory_is_asked_after_the_confirmation(world):
    await adopt_rule(world)
    decision = await carry(world, 9, amount="6,000")
    assert not await world.parcels("signature-request")
    await answer(world, LEAD, decision)
    assert len(await world.parcels("signature-request")) == 1
    assert not await can_spend(world, decision)


@pytest.mark.parametrize(("rule", "confirmer"), [({}, SECRETARY), ({"confirmed_by": "gp"}, PEOPLE["gp"])])
async def test_the_chair_does_not_confirm_their_own_action(world, tmp_path, rule, confirmer):
    await adopt_rule(world, **rule)
    action = await world.opened(**URGENT)
    assert (await get_result(world, action), await can_spend(world, action)) == (HELD, False)
    assert await list_confirmers(world, action) == [confirmer]
    refused(await answer(world, LEAD, action), "not-asked-to-confirm")
    await answer(world, confirmer, action)
    assert await can_spend(world, action)
    assert await audit(world, tmp_path) == ""


async def test_one_answer_covers_a_show_of_hands_and_a_consensus(world, tmp_path):
    await adopt_rule(world)
    meeting = await gathered(world, SEATS[1:])
    counted = await enter_motion(world, meeting, against=SEATS[8:], by=LEAD, **SMALL)
    agreed = (
        await put(
            world, meeting, consensus="agreed", title="Paint", text="Paint the hall.", **SMALL, if_asked="different"
        )
    ).decision
    await confirm_record(world, "gp", counted, agreed)  # No signatory sees small spending.
    assert [await get_result(world, motion) for motion in (counted, agreed)] == [HELD, HELD]
    assert [row["to"] for row in await world.parcels("confirmation-request")].count(LEAD) == 1
    held = await world.look(lambda tx: list_held_results(tx, tx.decision(counted), LEAD))
    await answer(world, LEAD, *(row.decision.id for row in held))
    assert [await get_result(world, motion) for motion in (counted, agreed)] == [("carried",), ("carried",)]
    assert await audit(world, tmp_path) == ""


async def test_the_auditor_finds_a_result_that_was_carried_without_its_confirmation(world, tmp_path):
    await adopt_rule(world)
    await carry(world)

    def claim_carried(log):
        next(entry for entry in log if entry["type"].endswith("decision:closed"))["data"]["result"] = "carried"

    assert await audit(world, tmp_path, claim_carried) != ""


async def test_a_confirmed_decision_can_be_ratified(world, tmp_path):
    await adopt_rule(world, applies="every")
    decision = await carry(world)
    await answer(world, LEAD, decision)
    world.now = AFTER
    await record(world, ItemOutcome(decision=decision, answer=Answer.CONSENSUS))
    (entry,) = await world.look(
        lambda tx: [row for held in tx.meetings_ever(world.body) for row in tx.all(MeetingEntry, meeting=held.id)]
    )
    confirmers = await world.look(lambda tx: list_entry_confirmers(tx, entry))
    await world.do(answer_write_up, AnswerEntries, confirmers[0], decisions=(entry.id,), is_correct=True)
    assert await get_result(world, decision) == ("carried",)
    assert await audit(world, tmp_path) == ""


async def test_an_open_vote_shows_what_it_needs_as_if_the_rule_were_met(world):
    await adopt_rule(world)
    decision = await world.opened(**SMALL)
    await world.votes(decision, SEATS[:3])
    assert (await world.brief(decision)).outlook.needed == 7


@pytest.mark.parametrize(("verdict", "is_reported"), [(Verdict.MET, True), (Verdict.NOT_MET, False)])
async def test_a_meeting_notes_a_chairs_action_only_once_it_is_confirmed(world, verdict, is_reported):
    def is_on_agenda(tx):
        items = (item for meeting in tx.meetings(world.body) for item in tx.items(meeting.id))
        return any(item.decision == action and item.state is ItemState.ACCEPTED for item in items)

    await adopt_rule(world)
    await called(world)
    action = await world.opened(**URGENT)
    assert not await world.look(is_on_agenda)
    await answer(world, SECRETARY, action, verdict=verdict, reason="I asked the landlord.")
    assert await world.look(is_on_agenda) is is_reported


async def test_the_request_passes_on_when_the_chair_leaves(world):
    await adopt_rule(world)
    await carry(world)
    await world.do(end_appointment, EndAppointment, LEAD, body=world.body, place="seat:lead", agreed="Minute 4")
    former, secretary = await world.parcels("confirmation-request")
    assert (former["to"], secretary["to"]) == (LEAD, SECRETARY)
    assert not (await world.brief(former["decision"], LEAD)).unchecked.to_confirm


@pytest.mark.parametrize(("amount", "is_held"), [("1000", False), ("1000.01", True), ("9000", True)])
async def test_the_verifier_agrees_about_spending_above_the_committees_own_limit(world, tmp_path, amount, is_held):
    await with_bands(world, change(Written(data=banded_terms(), fill=FILL), "spending", limit="1000").data)
    decision = await carry(world, 12, amount=amount)
    assert (await get_result(world, decision) == HELD) is is_held
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("changes", [{}, URGENT])
async def test_a_result_that_no_one_confirms_joins_the_next_agenda_until_someone_does(world, changes):
    async def is_on_agenda():
        await world.store.run(check_agendas, CheckAgendas(act=world.act("", ""), body=world.body))
        items = await world.look(lambda tx: [item for row in tx.meetings(world.body) for item in tx.items(row.id)])
        return any((item.standing, item.state) == ("confirmation", ItemState.ACCEPTED) for item in items)

    await adopt_rule(world)
    decision = await (world.opened(**changes) if changes else carry(world))
    await called(world, date="2026-12-16")
    assert not await is_on_agenda()
    world.now += timedelta(days=8)
    assert await is_on_agenda()
    await answer(world, *await list_confirmers(world, decision), decision)
    assert not await is_on_agenda()


async def test_a_confirmed_decision_is_among_those_that_the_next_meeting_must_ratify(world):
    await adopt_rule(world)
    decision = await carry(world)
    await answer(world, LEAD, decision)
    world.now = AFTER
    pending = await world.look(lambda tx: [row.id for row, _ in find_pending_ratifications(tx, world.body, tx.now())])
    assert pending == [decision]
