"""Measure the slowest step of a large meeting with a show of hands on every item, and saving a correction to it.

A step is its service, then reading and rendering the next screen. Each should take under a second, and grow linearly.
"""

import time
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any

from bot.app import tune_python
from bot.rules.facts.findings import Refusal
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.checks.fields import FieldErrors
from bot.services.console.commands import FinishItem, finish_item, put_for_show_of_hands, record_hands
from bot.services.console.notes import SaveNotes, save_notes
from bot.services.console.screen import read_console
from bot.services.corrections.drafts import (
    CorrectionsSaved,
    DraftChange,
    SaveCorrections,
    draft_change,
    save_corrections,
)
from bot.services.meetings.motions import PutDecision
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.votes.show_of_hands import RecordHands
from bot.text import words
from bot.views.console.screen import render_console
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange
from tests.bench.corrections import MEMBERS, start_large_meeting
from tests.model.database import Database
from tests.model.product import enter_hands
from tests.model.reference import SECRETARY

SIZES = (6, 12, 25)
NOTES = "Members discussed the paper. " * 41
CORRECTION = "saving a correction"


@dataclass
class Costs:
    """The most seconds and SQL statements that each kind of step has taken."""

    database: Database
    meeting: str
    seconds: dict[str, float] = field(default_factory=dict)
    statements: dict[str, int] = field(default_factory=dict)

    def take(self, name: str, service: Callable[..., Any], command: type, /, **fields: Any) -> Any:
        with self.database.count_statements() as statements:
            began = time.perf_counter()
            response = self.database.run(service, command, SECRETARY, **fields)
            assert not isinstance(response, Refusal | FieldErrors), response
            self.read_corrections() if name == CORRECTION else self._render_console()
            seconds = time.perf_counter() - began
        self.seconds[name] = max(seconds, self.seconds.get(name, 0))
        self.statements[name] = max(len(statements), self.statements.get(name, 0))
        return response

    def _render_console(self) -> None:
        tx = self.database.read(SECRETARY)
        render_console(read_console(tx, MeetingQuery(act=tx.act, meeting=self.meeting, reader=SECRETARY)), words())

    def read_corrections(self) -> Any:
        tx = self.database.read(SECRETARY)
        return read_correcting(tx, CorrectingQuery(act=tx.act, meeting=self.meeting, reader=SECRETARY)).correcting


def measure(size: int) -> Costs:
    database, meeting, items = start_large_meeting(size)
    costs = Costs(database, meeting)
    tune_python()
    for item in items:
        database.now += timedelta(minutes=4)
        costs.take("saving notes", save_notes, SaveNotes, item=item.id, shown="", typed=NOTES)
        motion = {"title": item.title, "text": f"That we adopt {item.title}.", "decision_class": "ordinary"}
        motion |= {"item": item.id, "consensus": "vote", "declared": "Asked."}
        put = costs.take("putting a motion", put_for_show_of_hands, PutDecision, is_counted=True, **motion)
        hands = {"entered": enter_hands(database, put.decision, "for", {"dental": "against"}), "closes_for_chair": True}
        costs.take("recording hands", record_hands, RecordHands, decision=put.decision, **hands)
        costs.take("finishing an item", finish_item, FinishItem, item=item.id)
    costs.take("closing the meeting", close_meeting, CloseMeeting, meeting=meeting, confirmed=True)
    change = AttendanceChange(seat="gp", person="gp", state=PresenceState.APOLOGIES)
    database.run(draft_change, DraftChange, SECRETARY, meeting=meeting, change=change)
    shown = costs.read_corrections().drafts.fingerprint
    saved = costs.take(CORRECTION, save_corrections, SaveCorrections, meeting=meeting, reason="A slip.", shown=shown)
    assert isinstance(saved, CorrectionsSaved), saved
    return costs


def show() -> None:
    for size in SIZES:
        costs = measure(size)
        print(f"  {MEMBERS} members and {size} shows of hands, at the slowest")
        for name, seconds in costs.seconds.items():
            print(f"    {name:<58}{seconds * 1000:>10.0f} ms{costs.statements[name]:>8} statements")


if __name__ == "__main__":
    show()
