"""Find out who may do a task, by trying it as each person in a transaction that is rolled back."""

from datetime import timedelta

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel, Choice
from bot.services.agenda.adding_items import BringToMeeting, bring_to_meeting
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.corrections.confirming import AnswerCorrections, answer_corrections
from bot.services.corrections.drafts import DraftChange, draft_change
from bot.services.decisions.confirming import AnswerEntries, answer_entries
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.decisions.signature import Sign, sign
from bot.services.decisions.spending_notices import RecordCommitted, record_committed
from bot.services.duties.marking_done import SayDutyDone, say_duty_done
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import SendMinutes, send_minutes
from bot.services.participants.confidentiality import can_read_decision
from bot.services.votes.ballots import CastBallot, cast_ballot
from tests.support.form_mode import build_command
from tests.support.services.corrections.correcting import was_there
from tests.support.services.world import SEATS, Query


def _start_vote(tx, task):
    form = {"title": "Again", "text": "That we try again.", "decision_class": "financial", "amount": "1"}
    form |= {"channel": Channel.REMOTE, "date": _in_days(tx, 6), "time": "17:00", "zone": "Europe/London"}
    return open_decision(tx, build_command(OpenDecision, act=tx.act, body=task.body, can_ask=False, **form))


def _call_meeting(tx, task):
    form = {"kind": "additional", "date": _in_days(tx, 20), "time": "14:00", "place": "Hall", "matters": "Ratifying"}
    return call_meeting(tx, build_command(CallMeeting, act=tx.act, body=task.body, can_ask=False, **form))


def _in_days(tx, days):
    return (tx.now() + timedelta(days=days)).date().isoformat()


def _confirm_correction(tx, task):
    meeting = task.meeting or tx.tabled(task.decision).meeting
    brief = read_correcting(tx, CorrectingQuery(act=tx.act, meeting=meeting, reader=tx.act.person))
    shown = brief.correcting.waiting.fingerprint if brief and brief.correcting else ""
    answer = answer_corrections(tx, AnswerCorrections(act=tx.act, meeting=meeting, shown=shown))
    is_shown_again = isinstance(answer, Refusal) and answer.finding.code == "corrections-changed"
    return is_shown_again or answer


def _vote(tx, task):
    seat = task.key.rpartition(":")[2]
    answer = cast_ballot(tx, CastBallot(act=tx.act, decision=task.decision, choice=Choice.FOR))
    return answer if any(ballot.seat == seat for ballot in tx.ballots(task.decision)) else None


def _refuse_to_ratify(tx, task):
    answer = {"ratified": False, "present": SEATS[:10], "against": SEATS[:10], "declared": "Asked at the start."}
    return ratify(tx, build_command(Ratify, act=tx.act, decision=task.decision, can_ask=False, **answer))


def _bring(tx, task):
    return bring_to_meeting(tx, BringToMeeting(act=tx.act, decision=task.decision))


WAYS = {
    "vote": (_vote,),
    "sign": (lambda tx, task: sign(tx, Sign(act=tx.act, decision=task.decision, signed=True)),),
    "settle-signature": (_start_vote, _bring),
    "vote-again": (_start_vote, _bring),
    "call-meeting": (_call_meeting,),
    "confirm-correction": (_confirm_correction,),
    "confirm-entry": (
        lambda tx, task: answer_entries(tx, AnswerEntries(act=tx.act, decisions=(task.decision,), is_correct=True)),
    ),
    "correct-minutes": (
        lambda tx, task: draft_change(
            tx, DraftChange(act=tx.act, meeting=task.subject, change=was_there("senior-manager"))
        ),
    ),
    "record-committed": (
        lambda tx, task: record_committed(tx, RecordCommitted(act=tx.act, decision=task.decision, amount="0")),
    ),
    "meeting-run": (
        lambda tx, task: close_meeting(tx, CloseMeeting(act=tx.act, meeting=task.meeting, confirmed=True)),
    ),
    "meeting-minutes": (lambda tx, task: send_minutes(tx, SendMinutes(act=tx.act, meeting=task.meeting)),),
    "ratify": (_refuse_to_ratify,),
    "duty-done": (
        lambda tx, task: say_duty_done(tx, SayDutyDone(act=tx.act, body=task.body, duty=task.key, note="Done.")),
    ),
}
"""The acts behind each kind of task's buttons. Any one of them does it."""
PERSONAL = {"declare-first", "meeting-declare"}
"""No one can do these for someone else."""


async def may_do(world, task, person: str) -> bool:
    def attempt(tx, _):
        if task.decision and not can_read_decision(tx, tx.decision(task.decision), person):
            return False
        for way in WAYS[task.act]:
            with tx.rehearse() as trial:
                if not isinstance(way(trial, task), Refusal | None):
                    return True
        return False

    return await world.store.run(attempt, Query(act=world.act(person, "")))
