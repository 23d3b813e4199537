"""Under a quorum of four who vote for or against, every screen and document gives the same answer."""

from copy import deepcopy
from datetime import timedelta

import pytest

from bot.rules.editing.edit import Written
from bot.rules.facts.record import Choice
from bot.services.console.commands import put_with_all_in_favour
from bot.services.meetings.motions import PutDecision
from bot.services.meetings.ratification import Ratified
from bot.text import words
from bot.views.messages import RENDER
from bot.views.votes.details import render_details
from bot.views.votes.explanation import render_modal
from tests.services.meetings.helpers.agreed import remove_consensus
from tests.services.meetings.helpers.ratification_interests import records
from tests.services.meetings.helpers.ratification_roll import convene
from tests.support.rules.editing.editing import change
from tests.support.services.meeting_world import gathered, matters, put
from tests.support.services.meetings.roll import assert_verifies, seat_deputy
from tests.support.services.meetings.unnamed_counts import count, put_motion
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.running.own_terms import at
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import DEADLINE, FILL, SEATS, SECRETARY, refused, terms_data
from tests.support.services.write_up_world import finish_meeting

ORDINARY = {"decision_class": "ordinary", "amount": "", "title": "Newsletter", "text": "That we send a newsletter."}
THREE_OF_FOUR = "3 voted for or against and counted towards the quorum, which needs 4"


async def adopt(world, *, shown="after-the-close", has_consensus=True, do_deputies_count=True):
    """Adopt a cluster whose quorum and majority were changed on their forms."""
    written = Written(data=terms_data(), fill=FILL)
    written = change(
        written, "quorum", share="no", least="4", abstainers="no", needs="", meet_share="no", meet_least=""
    )
    written = change(written, "majority", share="majority", base="voting")
    terms = deepcopy(written.data)
    terms["ballots"]["shown"] = shown
    terms["alternates"]["counts_as_present"] = do_deputies_count
    if not has_consensus:
        remove_consensus(terms)
    world.body = accepted(await world.adopt(key="other", channel="C0OTHER", terms=terms, fill=written.fill)).body


async def read_screens(world, decision):
    """Return the card and its details, having checked that both can be shown in Welsh."""
    brief = await world.brief(decision)
    show = render_details if brief.outcome is None else render_modal
    english, _welsh = (
        (str(RENDER["card"](brief, {}, words(language)).blocks), str(show(brief, words(language))))
        for language in ("en", "cy")
    )
    return english


@pytest.mark.parametrize(("fourth", "result"), [(Choice.ABSTAIN, "inquorate"), (Choice.AGAINST, "carried")])
async def test_secret_abstentions_are_left_out_only_at_the_close(world, fourth, result):
    await adopt(world)
    decision = await world.opened(**ORDINARY)
    await world.votes(decision, SEATS[:3])
    await world.votes(decision, SEATS[3:4], fourth)
    await world.votes(decision, SEATS[4:5], Choice.ABSTAIN)
    card, details = await read_screens(world, decision)
    assert "A quorum needs 4 to vote for or against" in card
    assert "5 responded so far. A quorum needs 4 to vote for or against" in details
    assert "Not quorate" not in card + details
    assert (await world.close(decision)).result == result
    _, explanation = await read_screens(world, decision)
    announced = str(RENDER["result"](await world.brief(decision), {}, words()).blocks)
    shown = ("3 members voted for or against (4 needed)" in announced, THREE_OF_FOUR in explanation)
    assert shown == (result == "inquorate",) * 2
    await assert_verifies(world)


async def test_open_abstentions_bring_a_warning_of_what_is_still_needed(world):
    await adopt(world, shown="as-cast")
    decision = await world.opened(**ORDINARY)
    await world.votes(decision, SEATS[:3])
    await world.votes(decision, SEATS[3:5], Choice.ABSTAIN)
    card, details = await read_screens(world, decision)
    assert "Not quorate until 1 more votes for or against" in card
    assert THREE_OF_FOUR in details
    await at(world, DEADLINE - timedelta(hours=1))
    assert await world.parcels("quorum-warning")
    assert "1 more votes for or against" in str(RENDER["quorum-warning"](await world.brief(decision), {}, words()))
    await world.vote(decision, SEATS[3], Choice.AGAINST)
    assert "uorate" not in (await read_screens(world, decision))[0]


@pytest.mark.parametrize(("figures", "result"), [((3, 0, 2), "inquorate"), ((3, 1, 1), "carried")])
async def test_the_minutes_give_a_quorate_meeting_and_say_why_a_count_was_not(world, figures, result):
    await adopt(world)
    meeting = await gathered(world, SEATS[1:5])
    motion = await put_motion(world, meeting)
    assert "A quorum needs 4 to vote for or against" in (await read_screens(world, motion))[0]
    assert accepted(await count(world, motion, *figures)).result == result
    assert ("voted for or against (4 needed)" in (await read_screens(world, motion))[1]) is (result == "inquorate")
    await finish_meeting(world, meeting)
    minutes = await read_minutes(world, meeting)
    assert "The meeting was quorate (5 present, 4 required)" in minutes
    assert (THREE_OF_FOUR in minutes) is (result == "inquorate")
    await assert_verifies(world)


async def test_a_count_gives_its_reason_although_it_does_not_show_whose_votes_make_the_quorum(world):
    await adopt(world, do_deputies_count=False)
    meeting = await gathered(world, SEATS[1:5])
    await seat_deputy(world, meeting, SEATS[5])
    motion = await put_motion(world, meeting)
    assert accepted(await count(world, motion, 3, 0, 3)).result == "inquorate"
    _, explanation = await read_screens(world, motion)
    assert "At most 3 voted for or against (4 needed)" in explanation
    assert "Quorum: not met" in explanation
    await finish_meeting(world, meeting)
    assert f"At most {THREE_OF_FOUR}" in await read_minutes(world, meeting)
    await assert_verifies(world)


async def test_no_motion_is_put_to_fewer_than_could_make_the_quorum(world):
    await adopt(world)
    refused(await put(world, await gathered(world, SEATS[1:3])), "inquorate")


@pytest.mark.parametrize("has_consensus", [True, False])
async def test_four_who_agree_without_a_count_are_a_quorum(world, has_consensus):
    await adopt(world, has_consensus=has_consensus)
    meeting = await gathered(world, SEATS[1:4])
    if has_consensus:
        decision = accepted(await put(world, meeting, consensus="agreed")).decision
    else:
        motion = {"item": (await matters(world, meeting))[0].id, "declared": "Asked.", "consensus": "vote"}
        decision = accepted(
            await world.do(put_with_all_in_favour, PutDecision, SECRETARY, **ORDINARY, **motion)
        ).decision
    assert (await world.brief(decision)).outcome.quorate
    counted = "4 took part without abstaining" if has_consensus else "4 voted for or against"
    assert counted in (await read_screens(world, decision))[1]


async def test_a_ratification_with_two_abstentions_among_five_is_not_recorded(world):
    await adopt(world)
    decision = await world.opened(**ORDINARY)
    await world.votes(decision, SEATS)
    await world.close(decision)
    await convene(world, (await world.look(lambda tx: tx.meetings(world.body)))[0].id, 5)
    (error,) = (await records(world, decision, voted=True, abstained=SEATS[3:5])).errors.values()
    assert words().finding(error, None).startswith(THREE_OF_FOUR)
    assert isinstance(await records(world, decision, voted=True, abstained=SEATS[4:5]), Ratified)
    await assert_verifies(world)
