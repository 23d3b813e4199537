"""A meeting answers a ratification again, after a correction left its first answer without a quorum.

Each later correction counts both. Any valid refusal decides, or else any valid ratification. The cluster's quorum is
six of its 12 members.
"""

from datetime import timedelta
from random import Random
from types import SimpleNamespace

import pytest

from bot.handlers.meetings.corrections import read_change
from bot.rules.facts.record import Ruling
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.checks.visibility import redact
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.corrections.drafts import DraftVotes, draft_votes
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.running import SettleItem, settle_item
from bot.services.meetings.write_up_attendance import ChooseList, choose_list, offer_lists
from bot.services.participants.meeting_roles import load_meeting
from bot.text import words
from bot.views.corrections.forms import ChangeForm
from storage.facts import ItemState
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.meetings.helpers.everybody_heard import sits
from tests.services.meetings.helpers.one_line_each import read_minutes
from tests.services.meetings.helpers.ratification_interests import item_of, records
from tests.services.meetings.helpers.ratification_roll import carry, convene
from tests.services.meetings.helpers.record_outcome import AFTER
from tests.services.meetings.helpers.unconfirmed_deputies import close
from tests.support.services import past_meeting_world as past
from tests.support.services.alternates.naming import meeting as next_meeting
from tests.support.services.corrections.correcting import (
    LEAD,
    confirm,
    correct,
    draft,
    list_told,
    never_there,
    read,
    save,
    was_there,
)
from tests.support.services.meeting_world import attended, called, look
from tests.support.services.meetings.past_meetings import carry_vote, record_ratification
from tests.support.services.meetings.proxy_world import add_under
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import MEETING, PEOPLE, SEATS, SECRETARY, SIGNATORY
from tests.support.services.write_up_world import audit, finish_meeting, get_result

WAITING, RATIFIED, REFUSED = ("carried", "ratification", "signature"), ("carried", "signature"), ("not-ratified",)
LATE = SEATS[7]
INQUORATE = "The meeting was not quorate then, so that answer did not count."


def wait(world):
    world.now += timedelta(minutes=5)


async def apply(world, meeting, change):
    wait(world)
    if not accepted(await draft(world, meeting, change)).is_saved and await correct(world, meeting):
        accepted(await confirm(world, meeting))
    wait(world)


async def answer_twice(world, *, first=False, second=True, is_closed=True, **count):
    """Six give the first answer, and the GP is then said to have been absent. A latecomer makes six again."""
    decision, meeting = await carry(world)
    await convene(world, meeting, 6)
    wait(world)
    accepted(await records(world, decision, ratified=first, note="Before the break.", **count))
    await apply(world, meeting, never_there("gp"))
    await attended(world, meeting, [LATE])
    wait(world)
    accepted(await records(world, decision, ratified=second, **count))
    wait(world)
    if is_closed:
        await close(world, meeting)
    return meeting, decision


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_refusal_that_was_quorate_after_all_stands_until_that_is_reversed(world, tmp_path, is_closed):
    meeting, decision = await answer_twice(world, is_closed=is_closed)
    assert await get_result(world, decision) == RATIFIED
    before = await world.look(lambda tx: tx.ratification(decision))
    assert await correct(world, meeting, was_there("gp")), "A changed result needs a second person."
    accepted(await confirm(world, meeting))
    assert await get_result(world, decision) == REFUSED
    await apply(world, meeting, never_there("gp"))
    assert await get_result(world, decision) == RATIFIED
    assert (await world.look(lambda tx: tx.ratification(decision))).vote.present == before.vote.present
    await apply(world, meeting, was_there("gp"))
    assert await get_result(world, decision) == REFUSED
    assert await audit(world, tmp_path) == ""


async def test_the_minutes_give_every_answer(world):
    meeting, _ = await answer_twice(world)
    minutes = await read_minutes(world, meeting)
    assert f"Answer 1 was not to ratify it. {INQUORATE}" in minutes
    assert "Before the break." in minutes
    await apply(world, meeting, was_there("gp"))
    minutes = await read_minutes(world, meeting)
    assert "NOT RATIFIED" in minutes
    assert "Answer 2 was to ratify it. That answer had no effect, because the meeting’s refusal stands." in minutes
    assert "Answer 1" not in minutes
    for seat in ("gp", LATE):
        await apply(world, meeting, never_there(seat))
    minutes = await read_minutes(world, meeting)
    assert "NO DECISION" in minutes
    assert f"Answer 1 was not to ratify it. {INQUORATE}" in minutes
    assert f"Answer 2 was to ratify it. {INQUORATE}" in minutes


async def test_a_correction_does_not_revive_spending_that_the_meeting_went_on_to_refuse(world):
    meeting, decision = await answer_twice(world, first=True, second=False)
    assert not await correct(world, meeting, was_there("gp"))
    assert await get_result(world, decision) == REFUSED
    assert "Answer 1 was to ratify it. That answer had no effect" in await read_minutes(world, meeting)


@pytest.mark.parametrize("seed", range(8))
async def test_after_any_corrections_the_valid_answers_give_the_result(world, tmp_path, seed):
    random, answers = Random(seed), (bool(seed & 1), bool(seed & 2))
    meeting, decision = await answer_twice(world, first=answers[0], second=answers[1], is_closed=seed < 4)
    throughout, has_latecomer = {*SEATS[:6]} - {"gp"}, True
    for _ in range(6):
        seat = random.choice(["gp", "gp", SEATS[2], SEATS[9], *([LATE] if has_latecomer else [])])
        await apply(world, meeting, never_there(seat) if seat in (*throughout, LATE) else was_there(seat))
        has_latecomer = has_latecomer and seat != LATE
        throughout ^= {seat} - {LATE}
        present = len(throughout), len(throughout) + has_latecomer
        valid = {answer for answer, count in zip(answers, present, strict=True) if count >= 6}
        assert await get_result(world, decision) == (REFUSED if False in valid else RATIFIED if valid else WAITING)
        if seed < 4:
            assert (await read_minutes(world, meeting)).count("Answer ") == (1 if valid else 2)
    assert await audit(world, tmp_path) == ""


async def test_correcting_the_latecomer_on_another_item_does_not_put_them_at_the_first_answer(world):
    meeting, decision = await answer_twice(world, is_closed=False)
    other = await add_under(world, meeting, None, "Rota")
    accepted(await world.do(settle_item, SettleItem, LEAD, item=other, outcome=ItemState.DONE, note="Noted."))
    wait(world)
    await close(world, meeting)
    await apply(world, meeting, was_there(LATE, other))
    assert await get_result(world, decision) == RATIFIED


async def test_each_counted_answer_asks_for_its_own_hand(world, tmp_path):
    """Spending needs nine votes, so six or seven can only refuse it."""
    meeting, _ = await answer_twice(world, second=False, voted=True, against=(SEATS[2], SEATS[3]))
    accepted(await draft(world, meeting, was_there("gp")))
    brief = await world.ask(read_correcting, CorrectingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
    blocks = ChangeForm(brief, brief.correcting.options, {}, words()).render("votes")["blocks"]
    fields = {block["label"]["text"][-10:]: block["block_id"] for block in blocks if block["type"] == "input"}
    assert list(fields) == ["(answer 1)", "(answer 2)"]
    tap = SimpleNamespace(act=None, all_entered={fields["(answer 1)"]: "against", fields["(answer 2)"]: "for"})
    votes = read_change(tap, meeting, "votes", brief.correcting.options)[1].votes
    assert not accepted(await world.do(draft_votes, DraftVotes, SECRETARY, meeting=meeting, votes=votes)).needs_votes
    accepted(await save(world, meeting))
    minutes = await read_minutes(world, meeting)
    assert "Answer 1 was not to ratify it (3 for, 3 against" in minutes
    assert "5 for, 2 against" in minutes
    assert await audit(world, tmp_path) == ""


async def test_a_later_meetings_answer_stands(world):
    meeting, decision = await answer_twice(world)
    await apply(world, meeting, never_there(LATE))
    later = await sits(world, await called(world, date="2027-01-14"), at=MEETING + timedelta(days=35))
    accepted(await records(world, decision))
    await close(world, later)
    await apply(world, meeting, was_there("gp"))
    assert await get_result(world, decision) == RATIFIED
    assert "Answer 1 was not to ratify it. That answer did not settle it." in await read_minutes(world, meeting)


@pytest.mark.parametrize("how", [HowDecided.NOT_PUT, HowDecided.DEFERRED])
async def test_saying_that_there_was_no_answer_removes_both_and_is_never_a_slip(world, tmp_path, how):
    meeting, decision = await answer_twice(world, is_closed=False)
    assert not accepted(await draft(world, meeting, ResultChange(decision=decision, how=how), LEAD)).is_saved
    assert await correct(world, meeting, by=LEAD)
    accepted(await confirm(world, meeting, (await read(world, meeting)).waiting.confirmers[0]))
    await close(world, meeting)
    await apply(world, meeting, was_there("gp"))
    assert await get_result(world, decision) == WAITING
    await apply(world, meeting, ResultChange(decision=decision, how=HowDecided.AGREED))
    assert await get_result(world, decision) == RATIFIED
    assert "Answer " not in await read_minutes(world, meeting)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("was_confirmed", [False, True])
async def test_answers_that_needed_confirming_are_each_counted_once(world, tmp_path, was_confirmed):
    async def confirm_entry():
        wait(world)
        accepted(await past.answer(world, "lead", (await past.list_entry_ids(world, meeting))[-1]))

    await past.set_up(world)
    decision = await carry_vote(world)
    meeting = await past.write_up(world, SEATS[:6])
    wait(world)
    accepted(await record_ratification(world, decision, ratified=False))
    if was_confirmed:
        await confirm_entry()
    await apply(world, meeting, never_there("gp"))
    await attended(world, meeting, [LATE])
    wait(world)
    accepted(await record_ratification(world, decision))
    await finish_meeting(world, meeting)
    await confirm_entry()
    assert await get_result(world, decision) == ("carried",)
    await apply(world, meeting, was_there("gp"))
    if not was_confirmed:
        assert await get_result(world, decision) == ("carried", "ratification")
        await confirm_entry()
    assert await get_result(world, decision) == REFUSED
    minutes = await read_minutes(world, meeting)
    assert (minutes.count("Answer "), minutes.count("Answer 2 was to ratify it")) == (1, 1)
    await apply(world, meeting, never_there("gp"))
    assert await get_result(world, decision) == ("carried",)
    assert (await read_minutes(world, meeting)).count("Answer 1 was not to ratify it") == 1
    assert await audit(world, tmp_path) == ""


async def test_a_first_answer_from_before_the_meeting_was_started_is_counted_again(world, tmp_path):
    decision, meeting = await carry(world)
    world.now = AFTER
    accepted(await records(world, decision, ratified=False, present=tuple(SEATS[:6])))
    wait(world)
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=tuple(SEATS[:6])))
    other = await add_under(world, meeting, None, "Rota")
    wait(world)
    accepted(await world.do(settle_item, SettleItem, LEAD, item=other, outcome=ItemState.DONE, note="Noted."))
    await apply(world, meeting, never_there("gp"))
    await attended(world, meeting, [LATE])
    wait(world)
    item = (await item_of(world, meeting)).id
    lists = await world.look(lambda tx: offer_lists(tx, load_meeting(tx, meeting, lock=False), tx.item(item)))
    (with_latecomer,) = (offered for offered in lists if LATE in {row.seat for row in offered.people})
    accepted(await world.do(choose_list, ChooseList, SECRETARY, item=item, key=with_latecomer.key))
    accepted(await records(world, decision))
    await close(world, meeting)
    for change, result in ((was_there(SEATS[9], other), RATIFIED), (was_there("gp"), REFUSED)):
        await apply(world, meeting, change)
        assert await get_result(world, decision) == result
    await apply(world, meeting, never_there("gp"))
    assert await get_result(world, decision) == RATIFIED
    assert (await read_minutes(world, meeting)).count("Answer ") == 1
    assert await audit(world, tmp_path) == ""


async def test_an_answer_that_waited_for_a_ruling_is_one_answer(world, tmp_path):
    decision = await world.opened()
    interest = {"decision": decision, "kind": "financial", "nature": "I own the van"}
    declared = await world.do(declare_conflict, DeclareConflict, PEOPLE[LATE], **interest)
    await world.votes(decision, [seat for seat in SEATS if seat != LATE])
    await world.close(decision)
    meeting = await next_meeting(world)
    await convene(world, meeting, 6)
    wait(world)
    accepted(await records(world, decision, ratified=False))
    await apply(world, meeting, never_there("gp"))
    await attended(world, meeting, [LATE])
    wait(world)
    assert accepted(await records(world, decision)).waits
    wait(world)
    accepted(
        await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=Ruling.TAKE_PART)
    )
    await close(world, meeting)
    for change, result in ((was_there("gp"), REFUSED), (never_there("gp"), RATIFIED), (was_there("gp"), REFUSED)):
        await apply(world, meeting, change)
        assert await get_result(world, decision) == result
        assert (await read_minutes(world, meeting)).count("Answer ") == 1
    assert await audit(world, tmp_path) == ""


async def test_a_reader_who_may_not_see_the_item_is_given_none_of_its_answers(world):
    meeting, decision = await answer_twice(world)
    (item,) = (item for item in (await look(world, meeting)).items if item.item.decision == decision)
    assert (len(item.set_aside), redact(item).set_aside) == (1, ())


async def test_the_signatory_who_released_the_spending_is_told_when_the_refusal_stands(world):
    meeting, decision = await answer_twice(world)
    accepted(await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True))
    assert await correct(world, meeting, was_there("gp"))
    before = (await list_told(world, "result-corrected")).count(SIGNATORY)
    accepted(await confirm(world, meeting))
    assert (await list_told(world, "result-corrected")).count(SIGNATORY) > before
