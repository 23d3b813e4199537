"""Closing a write-up with "Dealt with" leaves a ratification and a referred matter for the next meeting."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

from bot.rules.facts.record import Channel
from bot.services.agenda.adding_items import BringToMeeting, bring_to_meeting
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.decisions.closing import CloseDecision, close_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.meetings.running import CloseMeeting, WriteUpAnswers, close_meeting, fingerprint, sort_unfinished
from bot.services.participants.meeting_roles import load_meeting
from tests.model.reference import SECRETARY
from tests.write_ups.description import ZONE
from tests.write_ups.entering import prepare_meeting
from tests.write_ups.helpers.late_equals_live import YEAR_END


def test_a_ratification_and_a_referred_matter_stay_open():
    entry = prepare_meeting(replace(YEAR_END, deputised=(), proxies=()))
    database, meeting = entry.database, entry.meeting
    proposal = {"title": "Website", "text": "That we move the website.", "decision_class": "ordinary"}
    deadline = {"channel": Channel.REMOTE, "date": "2027-02-25", "time": "17:00", "zone": ZONE.key}
    vote = entry.require(open_decision, OpenDecision, entry.chair, body=entry.body, **proposal, **deadline).decision
    database.now = datetime(2027, 2, 25, 17, 0, tzinfo=UTC)
    database.run_job(close_decision, CloseDecision, decision=vote)  # No one voted.
    entry.require(bring_to_meeting, BringToMeeting, entry.chair, decision=vote)
    database.now = YEAR_END.starts.astimezone(UTC) + timedelta(days=2)
    entry.require(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=YEAR_END.present)

    tx = database.read(SECRETARY)
    answers = WriteUpAnswers(
        dealt_with=fingerprint(sort_unfinished(tx, load_meeting(tx, meeting, lock=False), SECRETARY).untouched)
    )
    entry.require(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True, write_up=answers)
    items = database.read().items(meeting)
    assert {(item.kind, item.title) for item in items if item.state == "accepted" and item.title} == {
        ("ratification", "Locum"),
        ("matter", "Website"),
    }
    assert [item.state for item in items if item.title in ("Flu clinics", "Car parking")] == ["done", "done"]
    assert database.read().ratification(entry.to_ratify) is None
