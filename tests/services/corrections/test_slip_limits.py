"""A slip shows no one anything that then vanishes. If it can't equal a right entry, it is an ordinary correction."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.at_meetings import let_act
from bot.services.console.commands import FinishItem, finish_item
from bot.services.corrections.drafts import DraftVotes, draft_votes, list_drafts
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.registers.registers import acting_lines
from bot.services.registers.scope import Asked
from bot.services.results.status import read_status
from bot.services.results.write_ups import MAX_HOLD
from bot.text import words
from bot.views.emails import describe_news
from bot.views.messages import render
from storage.facts import ItemState
from storage.facts.record_corrections import InterestChange, SeatVote
from tests.services.corrections.helpers.own_entries import INTEREST, begin, record, remove
from tests.services.corrections.helpers.ratification_slips import is_slip
from tests.services.corrections.helpers.slip_limits import MINIBUS, reword
from tests.services.meetings.helpers.ratification_interests import records
from tests.services.meetings.helpers.ratification_roll import carry, convene
from tests.support.services.corrections.correcting import LEAD, correct, draft, get_count, list_told, voted, was_there
from tests.support.services.corrections.slips import enter_spending, never_put
from tests.support.services.meeting_world import matters
from tests.support.services.meetings.following import signs
from tests.support.services.meetings.proxy_world import write
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import MEMBERS, SPENDING, enter_motion, finish_meeting, start_write_up
from tests.support.views.reading import read


async def test_new_wording_cannot_silently_avoid_the_question_about_earlier_business(world):
    meeting = await start_write_up(world)
    await enter_motion(world, meeting, **MINIBUS, **SPENDING)
    motion = await enter_motion(world, meeting, 1)
    assert (await reword(world, motion, title="", text="That we wait.")).is_saved
    assert not (await reword(world, motion, **MINIBUS)).is_saved


@pytest.mark.parametrize("ending", ["removed", "closed", "abandoned"])
async def test_a_ratification_is_final_only_once_it_is_announced(world, ending):
    decision, meeting = await carry(world, None)
    accepted(await signs(world, decision))
    await convene(world, meeting, 10)
    news = describe_news("result-notice", await world.brief(decision), {})

    async def check(*, is_final):
        brief = await world.brief(decision)
        assert brief.status == await world.look(lambda tx: read_status(tx, tx.decision(decision)))
        assert (brief.status.is_final, brief.status.allows_action) == (is_final, True)
        assert (describe_news("result-notice", brief, {}) != news) is is_final
        card = " ".join(read(render("card", brief, {}, (words().at(world.now),)).blocks))
        assert ("Ratified" in card or "and final" in card) is is_final

    accepted(await records(world, decision))
    await check(is_final=False)
    if ending == "removed":
        assert await is_slip(world, meeting, decision)
    elif ending == "closed":
        await finish_meeting(world, meeting)
    else:
        world.now += MAX_HOLD
    await check(is_final=ending != "removed")


async def test_an_abandoned_draft_stays_a_draft_and_spoils_no_later_slip(world):
    meeting, motion = await enter_spending(world)
    there = await world.look(lambda tx: tx.present_seats(meeting))
    late, absent = [seat for seat in MEMBERS if seat not in there][:2]
    item = (await matters(world, meeting))[1].id
    abandoned = InterestChange(item=item, person=PEOPLE[absent], ruling=Ruling.WITHDRAW, nature="Kin")
    assert not (await draft(world, meeting, abandoned)).is_saved
    world.now += timedelta(minutes=1)
    assert (await draft(world, meeting, voted(motion, dental="against"))).is_saved
    assert (await draft(world, meeting, was_there(late))).needs_votes
    votes = (SeatVote(decision=motion, seat=late, choice=Choice.FOR),)
    assert (await world.do(draft_votes, DraftVotes, SECRETARY, meeting=meeting, votes=votes)).is_saved
    assert await get_count(world, motion) == ("carried", 9, 2)
    assert [row.change for row in await world.look(lambda tx: list_drafts(tx, meeting, SECRETARY))] == [abandoned]


@pytest.mark.parametrize(("member", "ruler"), [(LEAD, PEOPLE["gp"]), (PEOPLE["gp"], LEAD)])
async def test_after_the_close_a_ruling_is_in_the_name_of_whoever_could_give_it(world, member, ruler):
    meeting = await start_write_up(world)
    item = (await matters(world, meeting))[0].id
    await enter_motion(world, meeting)
    await finish_meeting(world, meeting)
    assert not await correct(
        world, meeting, InterestChange(item=item, person=member, ruling=Ruling.TAKE_PART, nature="Kin")
    )
    assert [entry.ruled_by for entry in await world.look(lambda tx: tx.item_conflicts(meeting))] == [ruler]


@pytest.mark.parametrize("is_undone", [False, True])
async def test_no_one_hears_that_a_ruling_is_carried_over_until_the_close(world, is_undone):
    meeting, item, _ = await begin(world)
    conflict = await record(world, item)
    accepted(await world.do(finish_item, FinishItem, SECRETARY, item=item, outcome=ItemState.DEFERRED))
    assert await list_told(world, "earlier-ruling") == []
    if is_undone:
        assert (await remove(world, item, conflict)).is_saved
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    assert set(await list_told(world, "earlier-ruling")) == (set() if is_undone else {LEAD, INTEREST["person"]})


async def test_the_register_of_deputies_leaves_out_a_removed_motion(world):
    meeting, motion = await enter_spending(world)
    await write(world, lambda tx: let_act(tx, tx.decision(motion), "nursing", SECRETARY, tx.now()))

    def list_lines(tx):
        body = tx.body(world.body)
        return acting_lines(tx, Asked(body=body, terms=tx.terms(body.terms), now=tx.now()))

    assert await world.look(list_lines)
    assert (await draft(world, meeting, never_put(motion))).is_saved
    assert not await world.look(list_lines)
