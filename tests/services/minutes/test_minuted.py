"""What only minutes tell: who came late or left early, and what is still to do."""

from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.minutes.actions import AddAction, FinishAction, add_action, finish_action
from storage.facts import ItemState, PresenceState
from tests.support.services.meeting_world import LEAD, gathered, here, look, matters
from tests.support.services.meetings.meeting_run import begun_again
from tests.support.services.world import MEETING, PEOPLE


async def settle(world, meeting):
    item = next(one.item for one in (await look(world, meeting, LEAD)).items if one.item.state is ItemState.ACCEPTED)
    return await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DONE, note="")


async def test_who_came_after_an_item_or_left_before_the_last_is_told_by_its_number(either):
    meeting = await gathered(either)
    await settle(either, meeting)
    await here(either, meeting, "medicines")
    await settle(either, meeting)
    await here(either, meeting, "gp", PresenceState.LEFT)
    await here(either, meeting, "dental", PresenceState.LEFT)
    await here(either, meeting, "dental")
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, taken=True)
    told = (await look(either, meeting, LEAD)).minuted
    assert (told.came, told.left) == ({"medicines": 3}, {"gp": 3})


async def test_actions_have_numbers_of_their_year_and_those_still_open_stand_in_the_next_minutes(world):
    meeting = await gathered(world)
    wanted = {"owner": PEOPLE["gp"], "due": "2026-12-05", "meeting": meeting}
    first, second = [
        (await world.do(add_action, AddAction, LEAD, words=f"Do {one}", **wanted)).action for one in (1, 2)
    ]
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert (await look(world, meeting, LEAD)).minuted.numbers == {first: "26/1", second: "26/2"}
    await world.do(finish_action, FinishAction, PEOPLE["gp"], action=first)
    world.now = MEETING
    following = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    await begun_again(world, following)
    assert (await look(world, following, LEAD)).minuted.earlier == ()
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=following, confirmed=True)
    assert [one.id for one in (await look(world, following, LEAD)).minuted.earlier] == [second]
    assert len(await matters(world, meeting)) == 2
