"""A ratification that was recorded before the write-up is judged on the meeting's one attendance list.

The cluster's quorum is six of its twelve members (clause 5.2).
"""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.agenda.adding_items import AddItem, add_item
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.ratification_outcomes import Answer, ItemOutcome
from storage.facts import ItemKind
from tests.services.meetings.helpers.ratification_interests import item_of
from tests.services.meetings.helpers.ratification_roll import carry, give_proxies
from tests.services.meetings.helpers.record_outcome import AFTER, record
from tests.support.services.corrections.correcting import confirm, correct, draft, never_there, was_there
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SEATS, SECRETARY
from tests.support.services.write_up_world import audit, finish_meeting, get_result

RATIFIED, UNRATIFIED = ("carried", "signature"), ("carried", "ratification", "signature")


async def answer_then_start(world, reported, listed, *, answer=Answer.CONSENSUS, ruling=None, proxies=()):
    decision, meeting = await carry(world, ruling)
    await give_proxies(world, meeting, *proxies)
    world.now = AFTER
    accepted(await record(world, ItemOutcome(decision=decision, answer=answer), present=reported))
    assert await get_result(world, decision) == RATIFIED
    world.now += timedelta(days=1)
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=tuple(listed)))
    world.now += timedelta(minutes=5)
    return meeting, decision


async def close_and_correct(world, meeting, *changes):
    await finish_meeting(world, meeting)
    if await correct(world, meeting, *changes):
        accepted(await confirm(world, meeting))


async def list_present(world, decision):
    return set((await world.look(lambda tx: tx.ratification(decision))).vote.present)


@pytest.mark.parametrize(("reported", "listed", "result"), [(6, 6, UNRATIFIED), (7, 7, RATIFIED), (6, 7, RATIFIED)])
async def test_it_is_counted_again_without_someone_who_was_never_there(world, tmp_path, reported, listed, result):
    meeting, decision = await answer_then_start(world, SEATS[:reported], SEATS[:listed])
    await close_and_correct(world, meeting, never_there("gp"))
    assert await get_result(world, decision) == result
    if result == RATIFIED:
        assert await list_present(world, decision) == set(SEATS[:listed]) - {"gp"}
    assert await audit(world, tmp_path) == ""


async def test_it_stands_if_the_wrong_member_was_ticked(world):
    meeting, decision = await answer_then_start(world, SEATS[:6], SEATS[:6])
    await close_and_correct(world, meeting, never_there("gp"), was_there(SEATS[6]))
    assert await list_present(world, decision) == set(SEATS[:7]) - {"gp"}


@pytest.mark.parametrize(("has_missed_it", "result"), [(True, UNRATIFIED), (False, RATIFIED)])
async def test_only_missing_that_item_takes_someone_off_it(world, has_missed_it, result):
    meeting, decision = await answer_then_start(world, SEATS[:6], SEATS[:6])
    accepted(await world.do(add_item, AddItem, SECRETARY, meeting=meeting, title="Winter plan"))
    missed = await item_of(world, meeting, ItemKind.RATIFICATION if has_missed_it else ItemKind.MATTER)
    await close_and_correct(world, meeting, was_there("gp", missed.id))
    assert await get_result(world, decision) == result


async def test_someone_who_left_afterwards_still_counts(world):
    meeting, decision = await answer_then_start(world, SEATS[:7], SEATS[:7])
    accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"dental": "left"}))
    world.now += timedelta(minutes=5)
    await close_and_correct(world, meeting, never_there("gp"))
    assert await get_result(world, decision) == RATIFIED


async def test_neither_a_member_with_an_interest_nor_a_proxy_makes_up_the_quorum(world):
    meeting, decision = await answer_then_start(
        world, SEATS[:7], SEATS[:7], ruling=Ruling.WITHDRAW, proxies=[Choice.FOR]
    )
    await close_and_correct(world, meeting, never_there("pharmacy"))
    assert await get_result(world, decision) == UNRATIFIED


async def test_the_vote_of_someone_who_was_added_to_the_list_is_asked_for(world):
    meeting, _ = await answer_then_start(world, SEATS[:9], SEATS[:10], answer=Answer.VOTES)
    await finish_meeting(world, meeting)
    assert accepted(await draft(world, meeting, never_there("gp"))).needs_votes


async def test_it_is_not_final_once_the_write_up_starts_with_too_few(world):
    _, decision = await answer_then_start(world, SEATS[:6], SEATS[:5])
    assert await get_result(world, decision) != RATIFIED


@pytest.mark.parametrize(
    ("reported", "listed"), [(SEATS[:6], SEATS[:9]), (SEATS[:7], SEATS[:6]), (SEATS[:6], (*SEATS[:5], SEATS[6]))]
)
async def test_it_follows_the_list_with_which_the_write_up_starts(world, tmp_path, reported, listed):
    meeting, decision = await answer_then_start(world, reported, listed)
    assert await list_present(world, decision) == set(listed)
    assert set(await world.look(lambda tx: tx.present_seats(meeting))) == set(listed)
    assert await get_result(world, decision) == RATIFIED
    assert await audit(world, tmp_path) == ""
