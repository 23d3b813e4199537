"""An interest in a heading applies to its parts (cluster 3.2.7). Spending needs 9 of 12 members, or 9 of 11 (3.2.4)."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.checks.visibility import WITHHELD
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    DeclareConflict,
    RuleOnConflict,
    WithdrawInterest,
    answer_withdrawal,
    declare_conflict,
    rule_on_conflict,
    withdraw_interest,
)
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.console.commands import FinishItem, finish_item
from bot.services.corrections.late_entries import BackdateInterest, backdate_interest
from bot.services.matters.interests import has_interest, list_ruled_out
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.running import TakeItem, take_item
from bot.services.participants.confidentiality import decision_told, is_item_hidden
from storage.facts import ItemState
from storage.facts.record_corrections import InterestChange
from tests.services.bodies.helpers.elections import read_minutes
from tests.services.conflicts.helpers.heading_interests import (
    INTEREST,
    PHARMACIST,
    declare,
    find_entry,
    plan,
    rule,
    rule_out,
)
from tests.support.services.bodies.boards import sweep
from tests.support.services.corrections.correcting import correct, get_count, was_there
from tests.support.services.meeting_world import LEAD, put
from tests.support.services.meetings.proxy_world import SPENDING, agree, count_hands, instruct, list_errors, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, refused
from tests.support.services.write_up_world import LATER, audit, finish_meeting, get_result, record_hands

WITH_HER, WITHOUT_HER = ("carried", 9, 0), ("lost", 8, 0)


async def record(world, item, ruling, by=SECRETARY):
    return await world.do(record_interest, RecordInterest, by, item=item, person=PHARMACIST, ruling=ruling, **INTEREST)


async def count(world, meeting, item, **motion):
    return await get_count(world, await count_hands(world, meeting, item, **motion, if_asked="different"))


async def test_a_ruling_on_a_heading_bars_her_at_every_depth(either, tmp_path):
    meeting, heading, *others = await plan(either, "3. Bids\n3.1 Ailments\n3.1.1 Year two\n4. Estates")
    await rule_out(either, heading)
    await start(either, meeting, 9)
    assert [await count(either, meeting, item) for item in others] == [WITHOUT_HER, WITHOUT_HER, WITH_HER]
    await finish_meeting(either, meeting)
    assert (await read_minutes(either, meeting)).count("declared a financial interest") == 1
    assert [len(await either.parcels(kind)) for kind in ("item-ruling", "item-ruled", "earlier-ruling")] == [1, 1, 0]
    assert not await audit(either, tmp_path)


@pytest.mark.parametrize(("is_ruled_again", "expected"), [(False, WITH_HER), (True, WITHOUT_HER)])
async def test_the_later_of_the_rulings_on_a_heading_and_a_part_wins(world, is_ruled_again, expected):
    meeting, heading, first, second = await plan(world)
    await rule_out(world, heading)
    accepted(await rule(world, first, Ruling.TAKE_PART))
    if is_ruled_again:
        accepted(await rule(world, heading, Ruling.SPEAK))
    await start(world, meeting, 9)
    assert [await count(world, meeting, item) for item in (first, second)] == [expected, WITHOUT_HER]


async def test_a_ruling_on_a_finished_heading_voids_a_vote_under_its_part(world):
    meeting, heading, first, _ = await plan(world)
    await start(world, meeting, 9)
    accepted(await world.do(finish_item, FinishItem, SECRETARY, item=heading))
    motion = accepted(await put(world, meeting, item=first)).decision
    accepted(await world.vote(motion, "pharmacy"))
    await rule_out(world, heading)
    assert not await world.look(lambda tx: tx.ballots(motion))
    refused(await world.vote(motion, "pharmacy"), "recused")


async def test_changing_a_ruling_that_has_applied_to_a_part_needs_a_reason(world):
    meeting, heading, first, _ = await plan(world)
    await rule_out(world, heading)
    await start(world, meeting, 9)
    await count(world, meeting, first)
    refused(await rule(world, heading, Ruling.TAKE_PART), "ruling-needs-reason")


async def test_a_part_that_was_already_deferred_takes_the_ruling_with_it(world):
    meeting, heading, first, _ = await plan(world)
    await start(world, meeting, 9)
    accepted(await world.do(finish_item, FinishItem, SECRETARY, item=first, outcome=ItemState.DEFERRED))
    await rule_out(world, heading)
    assert await world.look(lambda tx: list_ruled_out(tx, tx.item(first).matter)) == {PHARMACIST}


async def test_an_interest_that_was_declared_in_error_leaves_every_part(world):
    meeting, heading, first, second = await plan(world)
    await rule_out(world, heading)
    accepted(
        await world.do(withdraw_interest, WithdrawInterest, PHARMACIST, conflict=(await find_entry(world, first)).id)
    )
    request = (await find_entry(world, heading)).id
    accepted(await world.do(answer_withdrawal, AnswerWithdrawal, LEAD, conflict=request, agree=True))
    assert not await world.look(lambda tx: has_interest(tx, tx.item(second).matter, PHARMACIST))
    await start(world, meeting, 9)
    assert await count(world, meeting, second) == WITH_HER


async def test_only_the_chair_lifts_her_own_ruling_for_a_part(world):
    meeting, heading, first, second = await plan(world)
    await rule_out(world, heading)
    await start(world, meeting, 9)
    assert list_errors(await record(world, first, Ruling.TAKE_PART)) == {"member": "interest-recorded-already"}
    accepted(await record(world, first, Ruling.TAKE_PART, LEAD))
    assert [await count(world, meeting, item) for item in (first, second)] == [WITH_HER, WITHOUT_HER]


async def test_a_write_up_can_say_that_she_came_back_for_one_part(world):
    meeting, heading, first, second = await plan(world)
    await start(world, meeting, 9, late=LATER)
    accepted(await record(world, heading, Ruling.WITHDRAW))
    accepted(await record(world, second, Ruling.TAKE_PART))
    assert [await count(world, meeting, item) for item in (first, second)] == [WITHOUT_HER, WITH_HER]


async def test_a_motion_under_the_heading_takes_only_the_interests_that_it_covers(world, tmp_path):
    meeting, heading, first, second = await plan(world)
    await rule_out(world, first)
    await start(world, meeting, 9)
    assert await count(world, meeting, heading, text="Approve both bids", covers=(first, second)) == WITHOUT_HER
    assert await count(world, meeting, heading, text="Approve the second", covers=(second,)) == WITH_HER
    assert await count(world, meeting, second) == WITH_HER
    await finish_meeting(world, meeting)
    minutes = await read_minutes(world, meeting)
    assert minutes.count("The motion did not cover item 3.1.") == minutes.count("declared a financial interest") == 1
    assert not await audit(world, tmp_path)


async def test_a_covering_motion_takes_the_strictest_ruling(world):
    meeting, heading, first, second = await plan(world)
    await declare(world, heading)
    accepted(await rule(world, heading, Ruling.TAKE_PART))
    accepted(await rule(world, first))
    await start(world, meeting, 9)
    assert [await count(world, meeting, item, covers=(first, second)) for item in (heading, second)] == [
        WITHOUT_HER,
        WITH_HER,
    ]


async def test_a_ruling_on_a_part_reaches_an_open_vote_that_covers_it(world):
    meeting, heading, first, _ = await plan(world)
    await start(world, meeting, 9)
    motion = accepted(await put(world, meeting, item=heading)).decision
    await rule_out(world, first)
    refused(await world.vote(motion, "pharmacy"), "recused")
    accepted(await rule(world, first, Ruling.TAKE_PART))
    accepted(await world.vote(motion, "pharmacy"))


@pytest.mark.parametrize("safeguard", ["interest", "proxy", "confidentiality"])
@pytest.mark.parametrize("is_on_part", [False, True])
async def test_the_form_asks_what_is_covered_only_if_a_part_has_its_own_safeguard(world, safeguard, is_on_part):
    meeting, heading, first, _ = await plan(world)
    item = first if is_on_part else heading
    if safeguard == "interest":
        await rule_out(world, item)
    elif safeguard == "proxy":
        accepted(await instruct(world, meeting, {item: "against"}))
    else:
        accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=item, reason="Staff"))
    await start(world, meeting, 9)
    response = await put(world, meeting, item=heading, can_ask=True)
    if is_on_part:
        assert list_errors(response) == {"covers": "covers-unanswered"}
    else:
        accepted(response)


async def test_a_covering_motion_takes_a_parts_proxy_vote_and_confidentiality(world):
    meeting, heading, first, second = await plan(world)
    accepted(await instruct(world, meeting, {first: "against"}))
    accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=second, reason="Staff"))
    await start(world, meeting, 9)
    assert list(list_errors(await agree(world, meeting, heading, covers=(first, second)))) == ["consensus"]
    motion = accepted(await agree(world, meeting, heading, covers=(second,))).decision
    assert "flu" not in await world.look(lambda tx: decision_told(tx, tx.decision(motion), "").text)
    assert await world.look(lambda tx: [is_item_hidden(tx, heading, reader) for reader in ("", LEAD)]) == [True, False]


@pytest.mark.parametrize(("is_on_heading", "chair"), [(True, "gp"), (False, "lead")])
async def test_a_hand_over_reaches_the_parts_only_if_it_is_for_the_heading(world, is_on_heading, chair):
    meeting, heading, first, second = await plan(world)
    await rule_out(world, heading if is_on_heading else first, LEAD)
    await start(world, meeting, 10)
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=heading))
    refused(await put(world, meeting, SECRETARY, heading, covers=(first, second)), "chair-ruled-out")
    accepted(await world.do(preside, Preside, SECRETARY, meeting=meeting, seat="gp"))
    assert await count(world, meeting, heading, covers=(first, second)) == ("carried", 9, 0)
    motion = await count_hands(world, meeting, second)
    assert await world.look(lambda tx: tx.tabled(motion).presiding) == chair


async def test_a_recorder_who_leaves_out_her_own_part_needs_a_second_person(world):
    meeting, heading, first, second = await plan(world)
    await rule_out(world, first, LEAD)
    await start(world, meeting, 9)
    motion = accepted(await put(world, meeting, LEAD, heading, covers=(second,), **SPENDING)).decision
    await record_hands(world, motion, by=LEAD)
    assert await get_result(world, motion) == ("undetermined", "confirmation")


@pytest.mark.parametrize(("on", "expected"), [(0, [9, 9, 9]), (1, [9, 9, 10])])
@pytest.mark.parametrize("is_closed", [False, True])
async def test_an_interest_that_is_entered_late_recounts_what_it_governs(world, tmp_path, on, expected, is_closed):
    meeting, *items = await plan(world)
    await start(world, meeting, 10, late=LATER)
    motions = [await count_hands(world, meeting, item, if_asked="different") for item in items]
    await sweep(world)
    change = {"item": items[on], "person": PHARMACIST}
    if is_closed:
        await finish_meeting(world, meeting)
        await correct(
            world, meeting, InterestChange(**change, ruling=Ruling.SPEAK, interest_kind="financial", nature="Paid")
        )
    else:
        assert accepted(await record(world, items[on], Ruling.SPEAK)).is_after_decision
        accepted(await world.do(backdate_interest, BackdateInterest, SECRETARY, **change))
    assert [(await get_count(world, motion))[1] for motion in motions] == expected
    assert not await audit(world, tmp_path)


async def test_a_correction_keeps_words_declared_on_a_confidential_motion_off_an_open_one(world):
    meeting, heading, first, second = await plan(world)
    accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=second, reason="Staff"))
    await start(world, meeting, 10)
    public = await count_hands(world, meeting, first)
    private = accepted(await put(world, meeting, item=heading, covers=(second,))).decision
    declared = accepted(await world.do(declare_conflict, DeclareConflict, PHARMACIST, decision=private, **INTEREST))
    accepted(
        await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=Ruling.TAKE_PART)
    )
    await record_hands(world, private)
    await finish_meeting(world, meeting)
    await correct(world, meeting, InterestChange(item=heading, person=PHARMACIST, ruling=Ruling.SPEAK))
    (entry,) = await world.look(lambda tx: tx.conflicts(public))
    assert (entry.ruling, entry.nature) == (Ruling.SPEAK, WITHHELD)


async def test_someone_who_missed_a_heading_missed_its_parts(world):
    meeting, *items = await plan(world, "3. Bids\n3.1 Ailments\n4. Estates")
    await start(world, meeting, 10, late=LATER)
    motions = []
    for item in items:
        await sweep(world)
        motions.append(await count_hands(world, meeting, item, if_asked="different"))
    await finish_meeting(world, meeting)
    await correct(world, meeting, was_there("pharmacy", items[0]))
    assert [(await get_count(world, motion))[1] for motion in motions] == [9, 9, 10]


@pytest.mark.parametrize(("on", "number"), [(0, "3"), (1, "3.1")])
async def test_part_two_minutes_one_declaration_once(world, on, number):
    meeting, *items = await plan(world)
    accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=items[0], reason="Tenders"))
    await rule_out(world, items[on])
    await start(world, meeting, 9)
    for item in items:
        await count(world, meeting, item, covers=tuple(items[1:]))
    await finish_meeting(world, meeting)
    minutes = await read_minutes(world, meeting)
    assert minutes.count("declared a financial interest") == 1
    assert f"could take no part (see item {number})" in minutes
