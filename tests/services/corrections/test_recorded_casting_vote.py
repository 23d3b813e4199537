"""A meeting is corrected while a casting vote that the secretary recorded is still to be confirmed."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.rules.ledger import build_ledger
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.decisions.casting_vote import ConfirmResult, confirm_result
from bot.services.ledger.spending import read_versions
from bot.services.meetings.closing_votes import RecordCastingVote, record_casting_vote
from bot.text import words
from bot.views.minutes.minutes import minutes
from storage.facts.record_corrections import ChairChange, HowDecided, InterestChange, ResultChange
from tests.services.minutes.helpers.each_decision import shown
from tests.support.services.corrections.correcting import (
    LEAD,
    TEN,
    confirm,
    correct,
    list_told,
    never_there,
    read,
    voted,
)
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import close, look, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, refused
from tests.support.services.write_up_world import (
    answer,
    audit,
    enter_motion,
    finish_meeting,
    get_result,
    start_write_up,
)

WAITING, NO_DECISION = ("undetermined", "confirmation"), ("undetermined",)
OTHER_CHAIR = ChairChange(seat="gp")


async def write_up_tie(world, *, chair_confirms=False, is_confidential=False):
    meeting = await start_write_up(world, seats=TEN, chair_confirms=chair_confirms)
    if is_confidential:
        item = (await matters(world, meeting))[0].id
        accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="It names staff"))
    motion = await enter_motion(world, meeting, against=TEN[:5])
    accepted(await world.do(record_casting_vote, RecordCastingVote, SECRETARY, decision=motion, choice=Choice.FOR))
    await finish_meeting(world, meeting)
    return meeting, motion


async def apply(world, meeting, *changes):
    assert await correct(world, meeting, *changes)
    accepted(await confirm(world, meeting, by=(await read(world, meeting)).waiting.confirmers[0]))


@pytest.mark.parametrize(
    ("case", "expected"),
    [
        ("other chair", NO_DECISION),
        ("chair absent", NO_DECISION),
        ("chair ruled out", NO_DECISION),
        ("more for", ("carried",)),
        ("more against", ("lost",)),
        ("agreed", ("carried",)),
    ],
)
async def test_a_casting_vote_that_can_no_longer_count_is_not_awaited(world, tmp_path, case, expected):
    meeting, motion = await write_up_tie(world)
    item, still_tied = (await matters(world, meeting))[0].id, voted(motion, gp="abstain")
    changes = {
        "other chair": [OTHER_CHAIR],
        "chair absent": [OTHER_CHAIR, never_there("lead"), still_tied],
        "chair ruled out": [
            InterestChange(
                item=item, person=LEAD, interest_kind="financial", nature="A partner.", ruling=Ruling.WITHDRAW
            ),
            still_tied,
        ],
        "more for": [voted(motion, gp="for")],
        "more against": [voted(motion, medicines="against")],
        "agreed": [ResultChange(decision=motion, how=HowDecided.AGREED)],
    }
    await apply(world, meeting, *changes[case])
    assert await get_result(world, motion) == expected
    refused(await answer(world, "lead", motion), "nothing-to-confirm")
    text = shown(minutes(await look(world, meeting), words()))
    assert "decided by casting vote" not in text
    assert "awaits confirmation" not in text
    assert await audit(world, tmp_path) == ""


async def test_a_count_that_needed_a_second_person_still_does_once_the_tie_is_gone(world, tmp_path):
    meeting, motion = await write_up_tie(world, chair_confirms=True)
    await apply(world, meeting, voted(motion, gp="for"))
    assert await get_result(world, motion) == WAITING
    accepted(await answer(world, "lead", motion))
    assert await get_result(world, motion) == ("carried",)
    assert all(step.kind != "casting" for step in (await world.brief(motion)).steps)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("chair_confirms", [False, True])
async def test_the_casting_vote_is_to_be_confirmed_again_if_the_chair_is_changed_back(world, tmp_path, chair_confirms):
    meeting, motion = await write_up_tie(world, chair_confirms=chair_confirms)
    await apply(world, meeting, OTHER_CHAIR)
    assert await get_result(world, motion) == NO_DECISION
    await apply(world, meeting, ChairChange(seat="lead"))
    assert await get_result(world, motion) == WAITING
    accepted(await answer(world, "lead", motion))
    assert await get_result(world, motion) == ("carried",)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_confidential", [False, True])
async def test_a_correction_to_an_unconfirmed_result_is_not_called_settled_while_it_waits(world, is_confidential):
    meeting, motion = await write_up_tie(world, is_confidential=is_confidential)
    assert await correct(world, meeting, OTHER_CHAIR)
    told = await list_told(world, "result-corrected")
    (notice,) = await Inbox(world, "result-corrected").texts(told[0])
    assert "A correction to the minutes is waiting" in notice
    accepted(await confirm(world, meeting))
    assert await get_result(world, motion) == NO_DECISION


async def remove_tie_in_slack(world, *, chair_confirms=False, **details):
    """Members tie with their own votes, so only the casting vote is to be confirmed. A missed vote then carries it."""
    meeting = await start_write_up(world, timedelta(), (*TEN, "senior-manager"), chair_confirms=chair_confirms)
    item = (await matters(world, meeting))[0].id
    motion = accepted(await put(world, meeting, SECRETARY, item, **details)).decision
    await world.votes(motion, ("lead", *TEN[5:]))
    await world.votes(motion, TEN[:5], Choice.AGAINST)
    accepted(await close(world, motion))
    accepted(await world.do(record_casting_vote, RecordCastingVote, SECRETARY, decision=motion, choice=Choice.FOR))
    await finish_meeting(world, meeting)
    world.now += timedelta(hours=1)
    await apply(world, meeting, voted(motion, **{"senior-manager": "for"}))
    return meeting, motion


async def test_the_chair_still_confirms_the_vote_if_the_terms_say_so(world):
    _, motion = await remove_tie_in_slack(world, chair_confirms=True)
    assert (await world.brief(motion)).conditions.awaits_chair
    accepted(await world.do(confirm_result, ConfirmResult, LEAD, decision=motion))
    assert not (await world.brief(motion)).conditions.awaits_chair


async def test_money_that_could_be_spent_once_the_tie_was_gone_is_held_if_the_motion_then_fails(world):
    meeting, motion = await remove_tie_in_slack(world, decision_class="planned", amount="£600", plan_line="Priority 2")
    assert await get_result(world, motion) == ("carried",)
    world.now += timedelta(days=1)
    await apply(world, meeting, voted(motion, **{"senior-manager": "against"}))
    accounts = await world.look(lambda tx: build_ledger(read_versions(tx, [tx.decision(motion)], None)))
    assert [account.question.held for account in accounts] == [60_000]


async def test_an_unchecked_rule_does_not_revive_the_request_to_confirm_a_casting_vote(world):
    rule = {"id": "landlord", "words": "Decisions need the landlord’s consent.", "clause": "9"}
    meeting = await start_write_up(world, seats=TEN, unchecked=[rule])
    motion = await enter_motion(world, meeting, against=TEN[:5])
    accepted(await world.do(record_casting_vote, RecordCastingVote, SECRETARY, decision=motion, choice=Choice.FOR))
    await finish_meeting(world, meeting)
    await apply(world, meeting, voted(motion, gp="for"))
    refused(await answer(world, "lead", motion), "nothing-to-confirm")
    assert await get_result(world, motion) == WAITING
