"""A correction changes the record, and everything at the meeting is counted again."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.corrections.drafts import (
    DiscardChange,
    DraftVotes,
    DraftWording,
    SaveCorrections,
    discard_change,
    draft_votes,
    draft_wording,
    save_corrections,
)
from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.services.decisions.casting_vote import GiveCastingVote, give_casting_vote
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.closing_votes import RecordCastingVote, record_casting_vote
from bot.services.participants.attendance_history import came
from bot.text import words
from bot.views.bodies.budgets import budgets
from bot.views.decisions.next_steps import compute_signature_due
from bot.views.votes.objections import counted
from storage.facts import DecisionState, ItemState, PresenceState
from storage.facts.record_corrections import (
    ChairChange,
    HowDecided,
    InterestChange,
    ItemChange,
    OrderChange,
    ResultChange,
    SeatVote,
)
from tests.support.services.bodies.budgets import enters
from tests.support.services.corrections.correcting import (
    LEAD,
    TEN,
    TOLD,
    confirm,
    correct,
    draft,
    get_count,
    hold_meeting,
    list_told,
    never_there,
    read,
    save,
    voted,
    was_there,
)
from tests.support.services.decisions.spending import answer as record_spent
from tests.support.services.meeting_world import called, gathered, matters
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, SIGNATORY, refused
from tests.support.services.write_up_world import (
    answer,
    audit,
    enter_motion,
    finish_meeting,
    get_result,
    start_write_up,
)


def get_errors(response):
    return {field: finding.code for field, finding in response.errors.items()}


async def test_someone_ticked_by_mistake_no_longer_carries_spending(world, tmp_path):
    meeting, motion = await hold_meeting(world)
    accepted(await draft(world, meeting, never_there("medicines")))
    (effect,) = (await read(world, meeting)).drafts.preview.effects
    assert (effect.before.outcome.result, effect.after.outcome.result) == ("carried", "lost")
    assert await get_count(world, motion) == ("carried", 9, 1), "A preview changes nothing."
    assert (await save(world, meeting)).is_waiting
    assert await get_result(world, motion) == ("undetermined", "confirmation")
    assert await list_told(world, "result-corrected", stage="held") == TOLD
    accepted(await confirm(world, meeting))
    assert await get_count(world, motion) == ("lost", 8, 1)
    assert (await world.look(lambda tx: came(tx, meeting)))["medicines"] == "apologies"
    assert await list_told(world, "result-corrected", stage="corrected") == TOLD
    assert await list_told(world, "record-corrected") == [PEOPLE["medicines"]]
    assert await audit(world, tmp_path) == ""


async def test_a_correction_that_changes_no_result_takes_effect_at_once(world, tmp_path):
    meeting, motion = await hold_meeting(world, against=())
    assert not await correct(world, meeting, never_there("medicines"))
    assert await get_count(world, motion) == ("carried", 9, 0)
    assert await get_result(world, motion) == ("carried",), "The signature is kept."
    assert await world.parcels("result-corrected") == []
    assert await correct(world, meeting, voted(motion, gp="abstain")), "The next slip is the one that matters."
    assert await audit(world, tmp_path) == ""


async def test_a_member_who_was_left_off_is_asked_about_before_anything_is_saved(world):
    meeting, motion = await hold_meeting(world, TEN[:-1], is_signed=False)
    assert (await draft(world, meeting, was_there("medicines"))).needs_votes
    assert (await save(world, meeting)).needs_votes
    votes = (SeatVote(decision=motion, seat=seat, choice=Choice.FOR) for seat in ("medicines", "gp"))
    assert not (await world.do(draft_votes, DraftVotes, SECRETARY, meeting=meeting, votes=tuple(votes))).needs_votes
    accepted(await save(world, meeting))
    accepted(await confirm(world, meeting))
    assert await get_count(world, motion) == ("carried", 9, 1), "Only the vote that was asked for is taken."
    assert await list_told(world, "signature-request") == [SIGNATORY]
    assert PEOPLE["medicines"] in await list_told(world, "recorded-receipt")


async def test_two_slips_that_cancel_out_need_no_confirmation(world):
    meeting, motion = await hold_meeting(world)
    for change in (never_there("medicines"), was_there("senior-manager")):
        accepted(await draft(world, meeting, change))
    vote = SeatVote(decision=motion, seat="senior-manager", choice=Choice.FOR)
    accepted(await world.do(draft_votes, DraftVotes, SECRETARY, meeting=meeting, votes=(vote,)))
    assert not (await save(world, meeting)).is_waiting
    assert await get_count(world, motion) == ("carried", 9, 1)


async def test_a_changed_cost_needs_confirming_and_a_new_signature(world, tmp_path):
    meeting, motion = await hold_meeting(world)
    form = {"decision": motion, "title": "Clinics", "text": "That we spend £600.", "decision_class": "financial"}
    response = await world.do(draft_wording, DraftWording, SECRETARY, **form, amount="£6,000")
    assert get_errors(response) == {"money": "cost-unconfirmed"}
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, **form, amount="600"))
    assert (await save(world, meeting)).is_waiting
    assert (await world.brief(motion)).amount_pence == 6_000_00
    accepted(await confirm(world, meeting))
    assert ((await world.brief(motion)).amount_pence, await get_result(world, motion)) == (
        600_00,
        ("carried", "signature"),
    )
    assert await list_told(world, "signature-request") == [SIGNATORY, SIGNATORY]
    assert await audit(world, tmp_path) == ""
    accepted(await world.do(sign, Sign, SIGNATORY, decision=motion, signed=True))
    assert await get_result(world, motion) == ("carried",)
    assert await audit(world, tmp_path) == ""


async def test_the_signatory_has_a_full_week_after_each_corrected_cost(world):
    meeting, motion = await hold_meeting(world)
    form = {"decision": motion, "title": "Clinics", "text": "That we run clinics.", "decision_class": "financial"}
    for amount in ("600", "700"):
        world.now += timedelta(days=12)
        accepted(await world.do(draft_wording, DraftWording, SECRETARY, **form, amount=amount))
        await save(world, meeting)
        accepted(await confirm(world, meeting))
        assert compute_signature_due(await world.brief(motion)).date() == (world.now + timedelta(days=7)).date()


async def test_the_budget_says_why_a_signed_cost_still_counts_after_it_is_corrected_to_less(world):
    await enters(world)
    meeting, motion = await hold_meeting(world)
    form = {"decision": motion, "title": "Clinics", "text": "That we spend £600.", "decision_class": "financial"}
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, **form, amount="600"))
    await save(world, meeting)
    accepted(await confirm(world, meeting))

    async def read_page():
        return budgets(await world.ask(budgets_shown, BudgetsQuery, SECRETARY, body=world.body), words()).text

    assert "Clinics: £6,000 counted as committed, although its cost is now £600" in await read_page()
    await record_spent(world, motion, "600")
    assert "Clinics: £600 (cluster-2026-1). Carried, not yet final. It awaits a signature." in await read_page()
    await record_spent(world, motion, "700")
    assert await correct(world, meeting, voted(motion, dental="against"))
    page = await read_page()
    assert "£700 counted as committed, although its cost is now £600" in page
    assert "To be confirmed. Do not spend yet." in page


async def test_new_wording_alone_needs_only_a_new_signature(world):
    meeting, motion = await hold_meeting(world)
    form = {"decision": motion, "title": "Clinics", "text": "That we pay Acme.", "decision_class": "financial"}
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, **form, amount="6000"))
    assert not (await save(world, meeting)).is_waiting
    assert await get_result(world, motion) == ("carried", "signature")


async def test_an_interest_that_was_not_recorded_takes_the_member_out_of_the_count(world, tmp_path):
    meeting, motion = await hold_meeting(world)
    item = (await matters(world, meeting))[0].id
    interest = InterestChange(item=item, person=PEOPLE["dental"], ruling=Ruling.WITHDRAW)
    assert get_errors(await draft(world, meeting, interest)) == {"nature": "correction-nature"}
    assert await correct(world, meeting, replace(interest, interest_kind="financial", nature="Owns the clinic"))
    accepted(await confirm(world, meeting))
    assert await get_count(world, motion) == ("lost", 8, 1), "8 of 11 is less than 75%."
    assert (await draft(world, meeting, replace(interest, ruling=Ruling.TAKE_PART))).needs_votes
    assert await audit(world, tmp_path) == ""


async def test_a_motion_that_was_never_put_is_struck_out(world, tmp_path):
    meeting, motion = await hold_meeting(world)
    assert await correct(world, meeting, ResultChange(decision=motion, how=HowDecided.NOT_PUT))
    accepted(await confirm(world, meeting))
    assert (await world.brief(motion)).decision.current_state is DecisionState.WITHDRAWN
    notice = counted(await world.brief(motion), {"meeting": meeting}, words())
    assert ("removed this motion" in notice.text, "vote.object" in str(notice.blocks)) == (True, False)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("numbers", "expected"), [((9, 1, 0), "carried"), ((8, 1, 1), "lost"), ((10, 1, 0), None)])
async def test_names_can_be_replaced_by_numbers_that_fit(world, tmp_path, numbers, expected):
    meeting, motion = await hold_meeting(world)
    response = await draft(world, meeting, ResultChange(decision=motion, how=HowDecided.COUNTED, numbers=numbers))
    if expected is None:
        assert get_errors(response) == {"for": "count-too-large"}
        return
    if (await save(world, meeting)).is_waiting:
        accepted(await confirm(world, meeting))
    assert await get_count(world, motion) == (expected, *numbers[:2])
    assert await world.look(lambda tx: tx.ballots(motion)) == ()
    assert await audit(world, tmp_path) == ""


async def test_a_revealed_tie_decides_nothing_and_goes_on_the_next_agenda(world, tmp_path):
    meeting = await start_write_up(world, seats=TEN)
    motion = await enter_motion(world, meeting, against=TEN[:4])
    await finish_meeting(world, meeting)
    following = await called(world, date="2027-01-14", matters="", kind="ordinary")
    assert await correct(world, meeting, voted(motion, nursing="against"))
    accepted(await confirm(world, meeting))
    outcome = (await world.brief(motion)).outcome
    assert (outcome.result, outcome.waiting_for, outcome.votes_for, outcome.votes_against) == (
        "undetermined",
        set(),
        5,
        5,
    )
    refused(
        await world.do(give_casting_vote, GiveCastingVote, LEAD, decision=motion, choice=Choice.FOR), "casting-ended"
    )
    assert [item.title for item in await matters(world, following)] == [(await matters(world, meeting))[0].title]
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("is_given", "result"), [(True, "carried"), (False, "lost")])
async def test_a_waiting_tie_keeps_its_casting_vote_until_the_meeting_closes(world, tmp_path, is_given, result):
    meeting = await start_write_up(world, seats=TEN)
    motion = await enter_motion(world, meeting, against=TEN[:5])
    assert not await correct(world, meeting, never_there(TEN[4]), never_there(TEN[5]))
    if is_given:
        accepted(await world.do(give_casting_vote, GiveCastingVote, LEAD, decision=motion, choice=Choice.FOR))
    await finish_meeting(world, meeting)
    assert await get_result(world, motion) == (result,)
    assert await audit(world, tmp_path) == ""


async def test_a_second_correction_does_not_revive_a_casting_vote(world):
    meeting = await start_write_up(world, seats=TEN)
    motion = await enter_motion(world, meeting, against=TEN[:5])
    for choice in ("for", "against"):
        assert await correct(world, meeting, voted(motion, **{TEN[4]: choice}))
        accepted(await confirm(world, meeting))
    assert await get_result(world, motion) == ("undetermined",)


async def test_a_casting_vote_falls_with_a_wrong_chair_only_if_its_giver_agrees(world, tmp_path):
    meeting = await start_write_up(world, seats=TEN)
    motion = await enter_motion(world, meeting, against=TEN[:5])
    accepted(await world.do(give_casting_vote, GiveCastingVote, LEAD, decision=motion, choice=Choice.FOR))
    await finish_meeting(world, meeting)
    assert await correct(world, meeting, ChairChange(seat="gp"))
    assert (await read(world, meeting)).waiting.preview.set_aside == (LEAD,)
    accepted(await confirm(world, meeting))
    assert await get_result(world, motion) == ("undetermined",)
    assert await audit(world, tmp_path) == ""


async def test_removing_the_chair_needs_another(world):
    meeting = await start_write_up(world, seats=TEN)
    await enter_motion(world, meeting)
    await finish_meeting(world, meeting)
    accepted(await draft(world, meeting, never_there("lead")))
    assert (await save(world, meeting)).is_stale
    assert await correct(world, meeting, ChairChange(seat="gp")), "The secretary can't choose her own confirmer."
    refused(await confirm(world, meeting, PEOPLE["gp"]), "not-asked-to-confirm")
    assert not accepted(await confirm(world, meeting, LEAD)).is_waiting


async def test_an_item_can_be_deferred_and_moved_afterwards(world):
    meeting, _ = await hold_meeting(world)
    first, second = (item.id for item in await matters(world, meeting))
    changes = ItemChange(item=second, state=ItemState.DEFERRED), OrderChange(item=first, after=second)
    assert get_errors(await draft(world, meeting, replace(changes[0], item=first))) == {"item": "correction-not-listed"}
    assert not await correct(world, meeting, *changes)
    assert (await matters(world, meeting))[1].state is ItemState.DEFERRED
    assert [item for item in (await read(world, meeting)).options.order if item in (first, second)] == [second, first]


async def test_a_draft_is_checked_replaced_and_discarded(world):
    meeting, motion = await hold_meeting(world)
    assert get_errors(await draft(world, meeting, was_there("gp"))) == {"state": "correction-unchanged"}
    assert get_errors(await draft(world, meeting, was_there("gp", "no-such-item"))) == {"missed": "correction-missed"}
    stranger = replace(was_there("senior-manager"), person="U99", state=PresenceState.ACTING)
    assert get_errors(await draft(world, meeting, stranger)) == {"person": "correction-not-listed"}
    assert get_errors(await draft(world, meeting, voted(motion, **{"senior-manager": "for"}))) == {
        "how": "hands-changed"
    }
    refused(await draft(world, meeting, never_there("gp"), PEOPLE["dental"]), "not-running-it")
    for change in (never_there("gp"), never_there("dental"), was_there("gp")):
        accepted(await draft(world, meeting, change))
    (left,) = (await read(world, meeting)).drafts.corrections
    assert left.change == never_there("dental")
    refused(await world.do(discard_change, DiscardChange, LEAD, correction=left.id), "no-such-offer")
    accepted(await world.do(discard_change, DiscardChange, SECRETARY, correction=left.id))
    assert (await read(world, meeting)).drafts.corrections == ()


async def test_nothing_is_saved_if_the_preview_has_changed_since_it_was_shown(world):
    meeting, motion = await hold_meeting(world, against=())
    accepted(await draft(world, meeting, never_there("medicines")))
    shown = (await read(world, meeting)).drafts.fingerprint
    assert not await correct(world, meeting, voted(motion, gp="against"), by=LEAD)
    assert (
        await world.do(save_corrections, SaveCorrections, SECRETARY, meeting=meeting, reason="x", shown=shown)
    ).is_stale
    assert await get_count(world, motion) == ("carried", 9, 1)
    assert (await read(world, meeting)).drafts.preview.needs_second_person


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        (None, ("undetermined",)),
        ({"how": HowDecided.COUNTED, "numbers": (9, 0, 0)}, ("carried",)),
        ({"how": HowDecided.AGREED}, ("carried",)),
    ],
)
async def test_a_count_that_no_longer_fits_decides_nothing_unless_it_is_corrected_too(
    world, tmp_path, change, expected
):
    meeting, motion = await hold_meeting(world)
    await correct(world, meeting, ResultChange(decision=motion, how=HowDecided.COUNTED, numbers=(9, 1, 0)))
    more = [ResultChange(decision=motion, **change)] if change else []
    if await correct(world, meeting, never_there("gp"), *more):
        accepted(await confirm(world, meeting))
    assert await get_result(world, motion) == expected
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("text", "waits"), [("That we keep the old rota.", False), ("That we pay £8,000.", True)])
async def test_new_wording_that_names_an_amount_needs_a_second_person(world, text, waits):
    await world.adopt(meetings=())
    meeting = await gathered(world, TEN)
    motion = await enter_motion(world, meeting)
    await finish_meeting(world, meeting)
    form = {"decision": motion, "title": "Rota", "text": text, "decision_class": "ordinary", "money": "none"}
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, **form))
    assert (await save(world, meeting)).is_waiting is waits


async def test_a_member_whose_vote_against_becomes_a_consensus_is_told(world):
    meeting, motion = await hold_meeting(world)
    await correct(world, meeting, ResultChange(decision=motion, how=HowDecided.AGREED))
    assert await list_told(world, "record-corrected") == [PEOPLE["gp"]]


async def test_rewording_keeps_a_casting_vote_that_is_still_to_be_confirmed(world, tmp_path):
    meeting = await start_write_up(world, seats=TEN)
    motion = await enter_motion(world, meeting, against=TEN[:5])
    accepted(await world.do(record_casting_vote, RecordCastingVote, SECRETARY, decision=motion, choice=Choice.FOR))
    await finish_meeting(world, meeting)
    form = {"decision": motion, "title": "Rota", "text": "That we keep the rota.", "decision_class": "ordinary"}
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, **form))
    assert not (await save(world, meeting)).is_waiting
    accepted(await answer(world, "lead", motion))
    assert await get_result(world, motion) == ("carried",)
    assert await audit(world, tmp_path) == ""
