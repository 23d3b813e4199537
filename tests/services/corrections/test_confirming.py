"""Whose word a correction needs, and what the verifiers make of one that did not get it."""

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.corrections.confirming import DropCorrection, drop_correction
from bot.services.corrections.drafts import DraftWording, draft_wording
from bot.services.decisions.signature import Sign, sign
from bot.services.decisions.spending_notices import RecordCommitted, record_committed
from bot.services.ledger.spending import list_commitments
from storage.facts import PresenceState
from storage.facts.record_corrections import ChairChange, HowDecided, InterestChange, ResultChange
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
    voted,
    was_there,
)
from tests.support.services.meeting_world import close, gathered, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, SIGNATORY, refused
from tests.support.services.write_up_world import SPENDING, audit, finish_meeting, get_result

MEDICINES = PEOPLE["medicines"]


async def hold_vote_in_slack(world):
    """Nine of ten vote for £6,000 themselves."""
    await world.adopt(meetings=())
    meeting = await gathered(world, TEN)
    motion = accepted(await put(world, meeting, **SPENDING)).decision
    await world.votes(motion, ("lead", *TEN[1:]))
    await world.vote(motion, "gp", Choice.AGAINST)
    accepted(await close(world, motion))
    await finish_meeting(world, meeting)
    return meeting, motion


async def drop(world, meeting, by, number=0):
    correction = (await read(world, meeting)).waiting.corrections[number].id
    return await world.do(drop_correction, DropCorrection, by, correction=correction)


async def test_only_the_second_person_confirms_and_only_what_they_saw(world):
    meeting, motion = await hold_meeting(world, is_signed=False)
    assert await correct(world, meeting, never_there("medicines"))
    assert await list_told(world, "correction-request") == [LEAD]
    refused(await world.do(sign, Sign, SIGNATORY, decision=motion, signed=True), "no-signature-wanted")
    for person in (SECRETARY, PEOPLE["dental"]):
        refused(await confirm(world, meeting, person), "not-asked-to-confirm")
    shown = (await read(world, meeting)).waiting.fingerprint
    assert await correct(world, meeting, *map(never_there, ("gp", "pharmacy", "dental", "optometry")))
    assert (await read(world, meeting, PEOPLE["nursing"])).waiting.corrections == ()
    refused(await confirm(world, meeting, shown=shown), "corrections-changed")
    accepted(await confirm(world, meeting))
    assert await get_result(world, motion) == ("inquorate",), "Five are left, and the quorum is six."


async def test_the_chairs_own_correction_is_confirmed_by_another_member(world):
    meeting, motion = await hold_meeting(world)
    assert await correct(world, meeting, never_there("medicines"), by=LEAD)
    refused(await confirm(world, meeting, LEAD), "not-asked-to-confirm")
    accepted(await confirm(world, meeting, PEOPLE["dental"]))
    assert await get_count(world, motion) == ("lost", 8, 1)


@pytest.mark.parametrize(("is_signed", "held"), [(True, [6_000_00]), (False, [])])
async def test_spending_that_falls_is_held_only_if_it_could_have_started(either, is_signed, held):
    meeting, motion = await hold_meeting(either, is_signed=is_signed)
    assert await correct(either, meeting, never_there("medicines"))
    accepted(await confirm(either, meeting, LEAD))

    async def list_counted():
        return [row.pence for row in await either.look(lambda tx: list_commitments(tx, [tx.decision(motion)]))]

    assert (await get_count(either, motion), await list_counted()) == (("lost", 8, 1), held)
    assert await list_told(either, "committed-request") == [LEAD] * is_signed
    if is_signed:
        accepted(await either.do(record_committed, RecordCommitted, LEAD, decision=motion, amount="250"))
        assert await list_counted() == [250_00]


@pytest.mark.parametrize("by", [LEAD, SECRETARY])
async def test_the_earlier_record_stands_if_a_correction_is_refused_or_withdrawn(world, tmp_path, by):
    meeting, motion = await hold_meeting(world)
    assert await correct(world, meeting, never_there("medicines"))
    held = await world.look(lambda tx: list_commitments(tx, [tx.decision(motion)]))
    assert [commitment.pence for commitment in held] == [6_000_00], "It counts as it did before."
    refused(await drop(world, meeting, PEOPLE["dental"]), "not-asked-to-confirm")
    accepted(await drop(world, meeting, by))
    assert (await get_result(world, motion), await get_count(world, motion)) == (("carried",), ("carried", 9, 1))
    assert await list_told(world, "result-corrected", stage="stands") == TOLD
    assert await list_told(world, "correction-settled", answer="refused") == ([SECRETARY] if by == LEAD else [])
    assert await audit(world, tmp_path) == ""


async def test_refusing_the_part_that_matters_lets_the_rest_through(world):
    meeting, motion = await hold_meeting(world)
    assert await correct(world, meeting, never_there("medicines"), never_there("gp"))
    assert not accepted(await drop(world, meeting, LEAD)).is_waiting
    assert await get_count(world, motion) == ("carried", 9, 0)


async def test_a_correction_that_needs_no_one_does_not_wait_behind_one_that_does(world):
    meeting, motion = await hold_meeting(world)
    assert await correct(world, meeting, never_there("medicines"))
    assert not await correct(world, meeting, never_there("senior-manager", PresenceState.APOLOGIES))
    assert await get_result(world, motion) == ("undetermined", "confirmation")
    assert len((await read(world, meeting)).waiting.corrections) == 1


async def test_votes_that_members_cast_themselves_cannot_be_changed(world):
    meeting, motion = await hold_vote_in_slack(world)
    for change in (voted(motion, gp="for"), *(ResultChange(decision=motion, how=how) for how in HowDecided)):
        assert (await draft(world, meeting, change)).errors["how"].code == "correction-not-listed"
    form = {
        "decision": motion,
        "title": "Clinics",
        "text": "That we pay.",
        "decision_class": "financial",
        "amount": "1",
    }
    refused(await world.do(draft_wording, DraftWording, SECRETARY, **form), "correction-own-votes")


async def test_setting_aside_a_members_own_vote_needs_their_agreement(world, tmp_path):
    meeting, motion = await hold_vote_in_slack(world)
    assert await correct(world, meeting, never_there("medicines"))
    assert await list_told(world, "correction-request") == [LEAD, MEDICINES]
    assert accepted(await confirm(world, meeting)).is_waiting
    assert accepted(await confirm(world, meeting, MEDICINES, agrees=False)).is_waiting
    assert await get_result(world, motion) == ("undetermined", "confirmation")
    assert not accepted(await confirm(world, meeting, MEDICINES)).is_waiting
    assert await get_count(world, motion) == ("lost", 8, 1)
    assert await audit(world, tmp_path) == ""

    def forget_agreement(log):
        for entry in log:
            if entry["type"] == "slack:correction:agreed" and entry["actor"]["user"] == MEDICINES:
                entry["type"] = "slack:correction:opposed"

    assert "own vote was set aside without their agreement" in await audit(world, tmp_path, forget_agreement)


async def test_undoing_a_correction_restores_the_vote_that_a_member_cast_personally(either, tmp_path):
    meeting, motion = await hold_vote_in_slack(either)
    cast = await either.look(lambda tx: tx.live_ballot(motion, "medicines"))
    assert await correct(either, meeting, never_there("medicines"))
    accepted(await confirm(either, meeting))
    accepted(await confirm(either, meeting, MEDICINES))
    assert await correct(either, meeting, was_there("medicines"))
    assert await list_told(either, "vote-restored") == [], "It waits for a second person."
    accepted(await confirm(either, meeting))
    assert await get_count(either, motion) == ("carried", 9, 1)
    assert await either.look(lambda tx: tx.live_ballot(motion, "medicines")) == cast
    assert await list_told(either, "vote-restored") == [MEDICINES]
    assert await audit(either, tmp_path) == ""


async def test_the_auditor_finds_a_changed_vote_that_was_passed_off_as_restored(world, tmp_path):
    await world.adopt(meetings=())
    decision = await world.opened()
    first = await world.vote(decision, "gp", Choice.AGAINST)
    await world.vote(decision, "gp")
    await world.vote(decision, "dental")
    await world.close(decision)

    def forge(log):
        last = [entry for entry in log if entry["type"] == "slack:ballot:cast"][-1]
        last |= {"type": "slack:vote:restored", "data": {"decision": decision, "vote": first.ballot}}
        next(entry for entry in log if entry["type"] == "clock:decision:closed")["data"]["ballots"] = [first.ballot]

    assert "a vote was counted that its member had changed" in await audit(world, tmp_path, forge)


@pytest.mark.parametrize(
    ("kind", "forgery", "problem"),
    [
        ("slack:correction:agreed", {"actor": {"user": SECRETARY}}, "without a second person's word"),
        ("slack:correction:applied", {"type": "slack:other"}, "entered after it had closed"),
        ("slack:decision:recounted", {"data": {"result": "carried"}}, "counted again it is lost"),
    ],
)
async def test_the_auditor_finds_a_forged_correction(world, tmp_path, kind, forgery, problem):
    meeting, _ = await hold_meeting(world)
    assert await correct(world, meeting, never_there("medicines"))
    accepted(await confirm(world, meeting))

    def forge(log):
        entry = next(entry for entry in log if entry["type"] == kind)
        entry |= {name: entry[name] | value if isinstance(value, dict) else value for name, value in forgery.items()}

    assert problem in await audit(world, tmp_path, forge)


async def test_the_database_still_refuses_to_change_a_result_outside_a_correction(world):
    meeting, motion = await hold_meeting(world, against=())
    assert not await correct(world, meeting, never_there("medicines"))

    def rewrite(tx, _command):
        tx.update_decision(motion, amount_pence=1, correction="X")

    with pytest.raises(Exception, match="that is frozen"):
        await world.do(rewrite, DropCorrection, SECRETARY, correction="")


async def test_the_chair_does_not_confirm_a_correction_of_her_own_interest(world):
    meeting, motion = await hold_meeting(world)
    item = (await matters(world, meeting))[0].id
    declared = {"ruling": Ruling.SPEAK, "interest_kind": "financial", "nature": "Owns the clinic"}
    assert await correct(world, meeting, InterestChange(item=item, person=LEAD, **declared), ChairChange(seat="gp"))
    refused(await confirm(world, meeting, LEAD), "not-asked-to-confirm")
    accepted(await confirm(world, meeting, PEOPLE["dental"]))
    assert await get_result(world, motion) == ("inquorate",), "The quorum needs the Lead or her deputy."


async def test_an_author_with_an_interest_needs_a_second_person_even_if_no_result_changes(world):
    meeting, motion = await hold_meeting(world, against=())
    item = (await matters(world, meeting))[0].id
    declared = {"ruling": Ruling.TAKE_PART, "interest_kind": "personal", "nature": "Knows the owner"}
    assert not await correct(world, meeting, InterestChange(item=item, person=LEAD, **declared))
    assert await correct(world, meeting, voted(motion, gp="against"), by=LEAD)


async def test_spending_stops_while_one_of_two_members_could_still_change_the_result(world):
    meeting, motion = await hold_vote_in_slack(world)
    item = (await matters(world, meeting))[0].id
    interest = {"item": item, "ruling": Ruling.WITHDRAW, "interest_kind": "financial", "nature": "Owns the clinic"}
    assert await correct(world, meeting, never_there("gp"))
    assert (await get_result(world, motion))[0] == "carried", "One vote against can't matter."
    assert await correct(world, meeting, InterestChange(person=PEOPLE["senior-manager"], **interest), never_there("gp"))
    assert await get_result(world, motion) == ("undetermined", "confirmation")
