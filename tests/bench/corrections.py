"""Measure how long it takes to preview a correction that changes the count of every motion at a large meeting."""

import statistics
import time
from datetime import UTC, datetime, timedelta

from bot.app import tune_python
from bot.rules.facts.findings import Refusal
from bot.services.agenda.adding_items import AddItem, add_item
from bot.services.bodies.adoption import AdoptBody, adopt_body
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.checks.fields import FieldErrors
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.corrections.drafts import DraftChange, draft_change
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.motions import PutDecision, put_decision, record_show_of_hands
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.votes.show_of_hands import RecordHands
from storage.facts import AgendaItem, PresenceState
from storage.facts.record_corrections import AttendanceChange
from tests.model.database import Database
from tests.model.product import FILLS, SIGNATORY, START, add_person, enter_hands
from tests.model.reference import SECRETARY
from tests.support.form_mode import choose_answers
from tests.support.services.world import terms_data

MEMBERS, SIZES, REPEATS = 30, (10, 20, 40), 5
IN_NOTICE = 20
HELD = datetime(2027, 3, 11, 14, 0, tzinfo=UTC)


def _run(database, service, command, by, /, **fields):
    response = database.run(service, command, by, **fields)
    while answers := choose_answers(response, "different"):
        fields["same_matter"] = fields.get("same_matter", {}) | answers
        response = database.run(service, command, by, **fields)
    assert not isinstance(response, Refusal | FieldErrors), response
    return response


def start_large_meeting(items: int) -> tuple[Database, str, list[AgendaItem]]:
    """Start a meeting of an enlarged cluster at which everyone is present, and return it with its items."""
    database, terms = Database(START), terms_data("cluster")
    terms["seats"] += [{"id": f"extra-{n}", "title": f"Member {n}"} for n in range(len(terms["seats"]), MEMBERS)]
    seats = {seat["id"]: seat["id"] for seat in terms["seats"]}
    for person in (*seats, SECRETARY, SIGNATORY):
        add_person(database, person)
    people = {"seats": seats, "attendees": {}, "officers": {"secretariat": (SECRETARY,), "signatory": (SIGNATORY,)}}
    fill = FILLS["cluster"] | {"members": MEMBERS, "quorum": MEMBERS // 3}
    names = {"key": "large", "name": "Large", "channel": "C1", "fill": fill, "meetings": ()}
    body = _run(database, adopt_body, AdoptBody, SECRETARY, terms=terms, **names, **people).body
    notice = {"kind": "ordinary", "date": "2027-03-11", "time": "14:00", "place": "Town hall"}
    titles = [f"Matter {number}" for number in range(items)]
    matters = "\n".join(titles[:IN_NOTICE])
    meeting = _run(database, call_meeting, CallMeeting, "lead", body=body, matters=matters, **notice).meeting
    for title in titles[IN_NOTICE:]:
        _run(database, add_item, AddItem, "lead", meeting=meeting, title=title)
    database.now = HELD
    _run(database, start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=tuple(seats))
    agenda = database.read().items(meeting)
    return database, meeting, [item for item in agenda if item.title in titles]


def hold_meeting(motions: int) -> tuple[Database, str]:
    """Return a closed meeting, with two motions to an item and a show of hands on each."""
    database, meeting, items = start_large_meeting(motions // 2)
    for item in items:
        for most in ("against", "for"):
            database.now += timedelta(minutes=2)
            motion = {"title": item.title, "text": "That we agree.", "decision_class": "ordinary", "consensus": "vote"}
            put = _run(database, put_decision, PutDecision, SECRETARY, item=item.id, declared="Asked.", **motion)
            hands = enter_hands(database, put.decision, most, {})
            _run(database, record_show_of_hands, RecordHands, "lead", decision=put.decision, entered=hands)
    _run(database, close_meeting, CloseMeeting, "lead", meeting=meeting, confirmed=True)
    return database, meeting


def time_preview(database: Database, meeting: str, motions: int) -> float:
    """Time what the Preview button does: draft the change, which counts everything again, and read the screen."""
    change = AttendanceChange(seat="gp", person="gp", state=PresenceState.APOLOGIES)
    began = time.perf_counter()
    _run(database, draft_change, DraftChange, SECRETARY, meeting=meeting, change=change)
    tx = database.read(SECRETARY)
    brief = read_correcting(tx, CorrectingQuery(act=tx.act, meeting=meeting, reader=SECRETARY))
    seconds = time.perf_counter() - began
    assert len(brief.correcting.drafts.preview.effects) == motions
    return seconds


def show() -> None:
    for motions in SIZES:
        database, meeting = hold_meeting(motions)
        tune_python()
        seconds = statistics.median(time_preview(database, meeting, motions) for _ in range(REPEATS))
        print(f"  {f'preview, {MEMBERS} members and {motions} motions':<60}{seconds * 1000:>10.0f} ms")


if __name__ == "__main__":
    show()
