"""A tie that depends on an unconfirmed deputy gets its casting vote at the meeting. The result waits for the member."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import FOURTH_EDITION, Choice
from bot.services.console.screen import read_console
from bot.services.decisions.casting_vote import DeclineCastingVote, decline_casting_vote
from bot.services.duties.tasks import owed_by
from bot.services.meetings.closing_votes import RecordCastingVote, record_casting_vote
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.console.screen import render_console
from bot.views.meetings.closing import closing
from bot.views.votes.stage_messages import casting_request
from tests.services.corrections.helpers.waiting_ties import cast
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import answers, sound
from tests.support.services.corrections.correcting import correct, never_there
from tests.support.services.meeting_world import LEAD, SEVEN, look
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, Query, refused
from tests.support.services.write_up_world import (
    LATER,
    answer,
    audit,
    enter_motion,
    finish_meeting,
    get_result,
    start_write_up,
)

SEAT = "medicines"
DEPUTY_FOR, DEPUTY_AGAINST = SEVEN[:4], (*SEVEN[:3], SEAT)
WAITING = ("undetermined", "member")


async def enter_tie(world, against=DEPUTY_FOR, by=LEAD, delay=timedelta(minutes=5)):
    """Seven members and a deputy who was entered at the door vote four each way."""
    meeting = await start_write_up(world, delay, seats=SEVEN)
    accepted(await acts(world, meeting, SEAT, by=SECRETARY))
    motion = await enter_motion(world, meeting, against=against, by=by)
    assert await get_result(world, motion) == WAITING
    return meeting, motion


@pytest.mark.parametrize(
    ("against", "sent", "result"),
    [
        (DEPUTY_FOR, True, "carried"),
        (DEPUTY_FOR, False, "lost"),
        (DEPUTY_AGAINST, True, "carried"),
        (DEPUTY_AGAINST, False, "carried"),
    ],
)
async def test_the_casting_vote_counts_only_once_the_tie_is_confirmed(world, tmp_path, against, sent, result):
    meeting, motion = await enter_tie(world, against)
    accepted(await cast(world, motion))
    refused(await cast(world, motion), "casting-given")
    await finish_meeting(world, meeting)
    assert await get_result(world, motion) == WAITING
    world.now += timedelta(days=2)
    accepted(await answers(world, SEAT, sent=sent))
    assert await get_result(world, motion) == (result,)
    assert any(finding.code == "casting-vote" for finding in (await world.brief(motion)).outcome.findings) is sent
    assert await sound(world)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("sent", "result"), [(True, "carried"), (False, "lost")])
async def test_a_secretary_records_it_in_a_write_up(world, tmp_path, sent, result):
    meeting, motion = await enter_tie(world, by=SECRETARY, delay=LATER)
    accepted(await world.do(record_casting_vote, RecordCastingVote, SECRETARY, decision=motion, choice=Choice.FOR))
    await finish_meeting(world, meeting)
    accepted(await answers(world, SEAT, sent=sent))
    assert await get_result(world, motion) == ("undetermined", "confirmation")
    accepted(await answer(world, LEAD, motion))
    assert await get_result(world, motion) == (result,)
    assert await sound(world)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_declined", [True, False])
@pytest.mark.parametrize(("sent", "result"), [(True, "lost"), (False, "carried")])
async def test_an_unused_casting_vote_ends_with_the_meeting(world, tmp_path, is_declined, sent, result):
    meeting, motion = await enter_tie(world, DEPUTY_AGAINST)
    if is_declined:
        accepted(await world.do(decline_casting_vote, DeclineCastingVote, LEAD, decision=motion))
    await finish_meeting(world, meeting)
    refused(await cast(world, motion), "casting-ended")
    accepted(await answers(world, SEAT, sent=sent))
    assert await get_result(world, motion) == (result,)
    assert await audit(world, tmp_path) == ""


async def test_the_chair_is_asked_until_it_is_given(world):
    meeting, motion = await enter_tie(world)
    assert [message["to"] for message in await world.parcels("casting-request")] == [LEAD]
    for is_asked in (True, False):
        console = await world.ask(read_console, MeetingQuery, LEAD, meeting=meeting, reader=LEAD)
        owed = await world.look(lambda tx: owed_by(tx, tx.body(world.body), tx.now(), tx.now() + timedelta(days=14)))
        assert ("still tied" in str(render_console(console, words()))) is is_asked
        assert ("still tied" in str(casting_request(await world.brief(motion, LEAD), {}, words()))) is is_asked
        assert ("casting vote" in str(closing(await look(world, meeting), words()))) is is_asked
        assert any(duty.name == "casting-vote" for duty in owed) is is_asked
        await cast(world, motion)


@pytest.mark.parametrize("order", ["correct cast confirm", "cast correct confirm", "confirm correct cast"])
async def test_it_outlasts_a_correction_that_leaves_the_tie(world, tmp_path, order):
    meeting, motion = await enter_tie(world)
    steps = {
        "correct": lambda: correct(world, meeting, never_there(SEVEN[3]), never_there(SEVEN[4])),
        "cast": lambda: cast(world, motion),
        "confirm": lambda: answers(world, SEAT),
    }
    for step in order.split():
        accepted(await steps[step]())
    assert await get_result(world, motion) == ("carried",)
    assert await audit(world, tmp_path) == ""


async def test_an_earlier_edition_keeps_its_rule(world):
    _, motion = await enter_tie(world)
    await world.do(lambda tx, _: tx.update_decision(motion, edition=FOURTH_EDITION), Query, "U00")
    refused(await cast(world, motion), "no-tie-to-break")


async def test_a_tie_that_was_put_again_has_no_casting_vote_while_the_new_result_is_unconfirmed(world, tmp_path):
    meeting = await start_write_up(world, seats=SEVEN, chair_confirms=True)
    accepted(await acts(world, meeting, SEAT, by=SECRETARY))
    tie = await enter_motion(world, meeting, against=DEPUTY_FOR)
    again = await enter_motion(world, meeting, replaces=tie)
    assert await get_result(world, again) == ("undetermined", "confirmation")
    await enter_motion(world, meeting, text="That we write to the practices.", if_asked="different")
    refused(await cast(world, tie), "no-tie-to-break")
    assert await audit(world, tmp_path) == ""
