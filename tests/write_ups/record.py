"""Read what the documents say about an entered meeting, without references or times of entry."""

import re
from collections import Counter
from datetime import date
from typing import Any

from bot.exports import for_export
from bot.rules.parsing.text import get_stored_title
from bot.services.briefs.meeting import meeting_brief
from bot.services.briefs.messages import ReceiptQuery, read_receipt
from bot.services.briefs.register import BriefQuery, brief, register_lines
from bot.services.ledger.budgets import budgets_of
from bot.services.participants.attendance_history import came
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.registers.financial_log import financial_log
from bot.services.registers.registers import Register, registers
from bot.services.registers.scope import Asked
from bot.text import words
from bot.views.decisions.card import card
from bot.views.decisions.log import state
from bot.views.decisions.status import list_events
from bot.views.papers import financial_log as log_paper
from bot.views.papers import registers as register_paper
from bot.views.papers.minute_attendance import list_attendance
from storage.facts import DecisionState
from tests.model.reference import SECRETARY
from tests.write_ups.description import Gap, Meeting
from tests.write_ups.entering import Entry, enter_meeting

YEARS = (date(2026, 4, 1), date(2027, 4, 1))
READ_ON = date(2027, 5, 20)
"""Both records are read on the same day, which is after the latest write-up."""
_CLOCK = r"(?:\d+(?:[:.]\d\d)?[ap]m|midday|midnight)"
_CONFIRMED = re.compile("Record confirmed|Confirmed by")
"""A confirmation is dated when it is given."""
_DAY = re.compile(r"\d+ (?:Feb|Mar|Apr|May)")


def read_record(entry: Entry) -> dict[str, Any]:
    database, english = entry.database, words("en")
    database.now = database.now.replace(month=READ_ON.month, day=READ_ON.day)
    tx, exported = database.read(SECRETARY), for_export(english)
    body = tx.body(entry.body)
    about = {"body": body, "terms": tx.terms(body.terms), "now": database.now}
    register = registers(tx, Asked(**about), [Register.DECISIONS])
    briefs = [brief(tx, BriefQuery(act=tx.act, decision=line.decision.id)) for line in register.decisions]
    logs = {year.year: financial_log(tx, Asked(**about, since=year)) for year in YEARS}
    return {
        "refusals": entry.refusals,
        "results": {line.decision.stored_title: line.outcome for line in register.decisions},
        "register": [register_paper._make_decision_row(line, register, exported)[1:] for line in register.decisions],
        "decision log": {
            get_stored_title(line.decision.title): _DAY.findall(state(line, english))
            for line in register_lines(tx, [body], DecisionState.CLOSED, 10)
        },
        "cards": {
            get_stored_title(shown.decision.title): _DAY.findall(str(card(shown, english).blocks)) for shown in briefs
        },
        "timelines": {
            get_stored_title(shown.decision.title): [
                event for event in list_events(shown, english) if not _CONFIRMED.match(event)
            ]
            for shown in briefs
        },
        "attendance": came(tx, entry.meeting),
        "minutes": [_drop_observed_times(line) for line in read_attendance_lines(entry)],
        "budgets": {budget.budget.name: budget.left for budget in budgets_of(tx, body)},
        "financial logs": {
            year: [row[1:] for row in log_paper.financial_log(log, english).sheets[0].rows]
            for year, log in logs.items()
        },
        "returns": {year: list(map(_add_up_today, log.meetings)) for year, log in logs.items()},
        "confirmed returns": {
            year: [(row.day, row.decisions, row.pence) for row in log.meetings] for year, log in logs.items()
        },
    }


def _add_up_today(meeting):
    counted = [entry.now.pence for entry in meeting.lines if entry.now and not entry.is_removed]
    return meeting.day, len(counted), sum(counted)


def read_attendance_lines(entry: Entry) -> list[str]:
    """Return the paragraphs on attendance in the meeting's minutes."""
    tx = entry.database.read(SECRETARY)
    shown = meeting_brief(tx, MeetingQuery(act=tx.act, meeting=entry.meeting, reader=SECRETARY))
    return ["".join(run.words for run in part.runs) for part in list_attendance(shown, words("en").for_minutes())]


def _drop_observed_times(line: str) -> str:
    """Only a live meeting knows the times at which people came and went."""
    line = re.sub(rf"left at {_CLOCK}, after", "left after", line)
    line = re.sub(rf"left at {_CLOCK}", "left early", line)
    return re.sub(rf"from {_CLOCK}", "arrived late", line)


def read_messages(entry: Entry, gap: Gap) -> dict[str, Any]:
    """Return who was asked to confirm, and what each receipt lists.

    A member who has since left can't confirm, and nor can their deputy.
    """
    receipts, others = {}, Counter()
    for kind, to, data in entry.database.list_messages():
        if kind == "write-up-receipt":
            receipts.setdefault(to, []).append(_read_receipt(entry, to, data))
        elif kind in ("card", "counted", "recorded-receipt", "deputy-voted", "signature-request"):
            others[kind, to] += 1
    gone = {gap.replaced, f"deputy-{gap.replaced}"}
    asked = {title: sorted(set(people) - gone) for title, people in entry.confirmers.items()}
    return {"confirmations": asked, "receipts": receipts, "other messages": others}


def _read_receipt(entry: Entry, person: str, data: dict[str, str]) -> list[tuple[str, ...]]:
    tx, entries = entry.database.read(person), tuple(data["entries"].split())
    about = {"meeting": entry.meeting, "batch": data["batch"], "entries": entries}
    rows = read_receipt(tx, ReceiptQuery(act=tx.act, reader=person, owed=True, **about)).own_entries
    return [
        (tx.decision(row.decision).stored_title, row.by, row.how, row.choice, row.answer, row.for_seat) for row in rows
    ]


def compare_late_with_live(meeting: Meeting, gap: Gap) -> dict[str, tuple[Any, Any]]:
    """Return the live and late versions of each part of the record in which they differ."""
    entry = enter_meeting(meeting)
    live = read_messages(entry, gap) | read_record(entry)
    left_to_others = [title for title, people in entry.confirmers.items() if people == (gap.replaced,)]
    entry = enter_meeting(meeting, gap)
    late = read_messages(entry, gap) | read_record(entry) | {"minutes": read_attendance_lines(entry)}
    for title in left_to_others:  # The officer who would have confirmed it has left, so the next in line are asked.
        assert late["confirmations"].pop(title), f"no one can confirm {title}"
        del live["confirmations"][title]
    return {part: (live[part], late[part]) for part in live if live[part] != late[part]}
