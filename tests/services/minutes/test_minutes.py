"""What a meeting leaves: its minutes, approved at the next one, and who is to do what."""

from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.action_log import ActionsQuery
from bot.services.minutes.actions import AddAction, FinishAction, add_action, finish_action
from bot.services.minutes.corrections import Correct, correct
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from storage.facts import ItemKind, ItemState, MinutesState
from tests.support.services.meeting_world import LEAD, attended, begun, gathered, look
from tests.support.services.meetings.meeting_run import begun_again
from tests.support.services.shown import list_open_actions
from tests.support.services.world import ATTENDING, MEETING, PEOPLE, SECRETARY, refused


async def test_minutes_are_sent_corrected_and_approved_at_the_next_meeting(either):
    meeting = await gathered(either)
    refused(await either.do(send_minutes, SendMinutes, LEAD, meeting=meeting), "minutes-not-due")
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert (await either.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)).people == 12
    assert len(await either.parcels("minutes-draft")) == len(PEOPLE) + len(ATTENDING)
    await either.do(correct, Correct, PEOPLE["gp"], meeting=meeting, words="I was there from the start.")
    assert [p["to"] for p in await either.parcels("minutes-correction")] == [SECRETARY]
    refused(await either.do(approve_minutes, ApproveMinutes, LEAD, meeting=meeting), "minutes-next-meeting")
    refused(await either.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting), "minutes-sent-already")
    either.now = MEETING
    following = (await either.look(lambda tx: tx.meetings(either.body)))[-1].id
    await begun_again(either, following)
    await attended(either, following)
    await either.do(approve_minutes, ApproveMinutes, LEAD, meeting=meeting)
    assert (await look(either, meeting)).sitting.minutes is MinutesState.APPROVED
    states = {one.item.kind: one.item.state for one in (await look(either, following)).items}
    assert states[ItemKind.MINUTES] is ItemState.DONE
    refused(await either.do(correct, Correct, LEAD, meeting=meeting, words="Too late"), "minutes-not-due")


async def test_an_action_has_an_owner_and_a_day_and_is_late_after_it(world):
    meeting = await gathered(world)
    answer = await world.do(
        add_action, AddAction, LEAD, meeting=meeting, words="Book the hall", owner=PEOPLE["gp"], due="2026-12-05"
    )
    assert [p["to"] for p in await world.parcels("action-given")] == [PEOPLE["gp"]]
    (line,) = await world.ask(list_open_actions, ActionsQuery, PEOPLE["gp"])
    assert (line.late, line.mine) == (False, True)
    world.now = MEETING
    (line,) = await world.ask(list_open_actions, ActionsQuery, PEOPLE["dental"])
    assert (line.late, line.mine) == (True, False)
    refused(await world.do(finish_action, FinishAction, PEOPLE["dental"], action=answer.action), "not-your-action")
    await world.do(finish_action, FinishAction, PEOPLE["gp"], action=answer.action)
    refused(await world.do(finish_action, FinishAction, PEOPLE["gp"], action=answer.action), "action-done")
    assert await world.ask(list_open_actions, ActionsQuery, PEOPLE["gp"]) == ()


async def test_an_action_without_words_or_a_real_day_is_answered_at_the_field(world):
    meeting = await begun(world)
    answer = await world.do(add_action, AddAction, LEAD, meeting=meeting, words=" ", owner="", due="2026-02-30")
    assert {name: f.code for name, f in answer.errors.items()} == {
        "words": "text-empty",
        "due": "due-unreadable",
    }
