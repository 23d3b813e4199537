"""A request that is sent afresh, under a longer key, also keeps its task out of the next digest."""

from datetime import timedelta

from bot.rules.facts.record import Choice
from bot.services.conflicts.declaring_and_ruling import DeclareConflict, declare_conflict
from bot.services.corrections.drafts import DraftWording, draft_wording
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import SendMinutes, send_minutes
from bot.services.reminders.repeated_requests import just_asked
from tests.services.duties.owing import meet, named, owed
from tests.support.services.corrections.correcting import LEAD, confirm, hold_meeting, save
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, SIGNATORY


async def assert_asked_now(world, task, person):
    (duty,) = named(await owed(world), task)
    moments = [world.now + timedelta(hours=12, seconds=seconds) for seconds in (-1, 1)]
    assert await world.look(lambda tx: [just_asked(tx, duty, person, at) for at in moments]) == [True, False]


async def test_the_draft_minutes_of_a_reopened_meeting_count_as_a_request(world):
    meeting, _ = await hold_meeting(world)
    await meet(world, world.now + timedelta(days=7))
    accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="Too early."))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    accepted(await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting))
    await assert_asked_now(world, "accuracy", LEAD)


async def test_the_request_to_sign_a_corrected_decision_counts(world):
    meeting, motion = await hold_meeting(world)
    world.now += timedelta(days=1)
    form = {"decision": motion, "title": "Clinics", "text": "That we spend £600.", "decision_class": "financial"}
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, **form, amount="600"))
    await save(world, meeting)
    accepted(await confirm(world, meeting))
    await assert_asked_now(world, "signature", SIGNATORY)


async def test_the_request_for_a_ruling_after_the_close_counts(world):
    decision = await world.opened()
    await world.votes(decision, [seat for seat in SEATS if seat != "dental"][:8])
    interest = {"decision": decision, "kind": "financial", "nature": "My practice would be paid."}
    accepted(await world.do(declare_conflict, DeclareConflict, PEOPLE["dental"], **interest))
    await world.vote(decision, "dental", Choice.FOR)
    await world.close(decision)
    await assert_asked_now(world, "rule-on-conflict", LEAD)
