"""Hold a result for a second person. `second_person` says which results need one, and `confirmers` who that is."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Choice
from bot.services.common.write_up_messages import add_to_batch
from bot.services.record.confirmation_requests import request_confirmations
from bot.services.record.proxy_doubts import list_awaited_on_motion
from bot.services.record.ratification_log import build_vote_fields
from bot.services.record.rules_input import load_facts
from bot.services.record.second_person import (
    Doubt,
    find_motion_doubt,
    find_vote_doubt,
    has_avoided_rule,
)
from bot.services.record.who_counts import map_newcomers
from storage.facts import Sitting, Step, StepKind
from storage.facts.meeting_entries import EntryKind, MeetingEntry

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.record import MeetingVote
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision
    from storage.transaction import Transaction

ENTRY_EVENTS = {
    StepKind.TO_CONFIRM: "slack:entry:to-confirm",
    StepKind.CASTING_RECORDED: "slack:casting:recorded",
    StepKind.ENTRY_CONFIRMED: "slack:entry:confirmed",
    StepKind.ENTRY_REFUSED: "slack:entry:refused",
}
"""The audit log entry for each step."""
HOLD_LIFTED = "slack:entry:hold-lifted"
"""The entry that cancels `TO_CONFIRM`, because only a slip called for it."""


def add_entry_step(
    tx: Transaction, decision: Decision, kind: StepKind, *, seat: str = "", choice: Choice | None = None, by: str = ""
) -> None:
    step = Step(team=decision.team, decision=decision.id, kind=kind, seat=seat, person=by or tx.act.person, at=tx.now())
    tx.add(replace(step, choice=choice))


def hold_if_unchecked(tx: Transaction, meeting: MeetingFacts, motion: Decision, closes_at: datetime) -> None:
    """Mark a motion that is being closed as to be confirmed, if one person's word is not enough for its result."""
    if meeting.sitting.lacks_notice:
        return
    facts = load_facts(tx, replace(motion, closed_at=closes_at))
    if (doubt := find_motion_doubt(tx, meeting, facts)) is not None:
        _hold(tx, motion, doubt)
        hold_appointments(tx, meeting)
        return
    awaited = list_awaited_on_motion(tx, facts)
    if seat := next((seat for seat, member in awaited.items() if member != tx.act.person), ""):
        _hold(tx, motion, Doubt(why="proxy", author=tx.act.person), seat=seat)


def hold_vote_if_unchecked(tx: Transaction, vote: Decision, closes_at: datetime) -> None:
    """Mark a vote between meetings that is closing as to be confirmed, if the votes recorded for others need that."""
    if (doubt := find_vote_doubt(tx, load_facts(tx, replace(vote, closed_at=closes_at)))) is not None:
        _hold(tx, vote, doubt)


def hold_action_if_unchecked(tx: Transaction, action: Decision) -> None:
    """Mark a chair's action that is being taken as to be confirmed, if the answer about its cost needs that."""
    if has_avoided_rule(tx, action):
        _hold(tx, action, Doubt(why="cost", author=tx.act.person))


def _hold(tx: Transaction, decision: Decision, doubt: Doubt, *, seat: str = "") -> None:
    add_entry_step(tx, decision, StepKind.TO_CONFIRM, seat=seat, by=doubt.author)
    data = {"seat": seat, "why": doubt.why} | ({} if doubt.author == tx.act.person else {"by": doubt.author})
    tx.log(decision.body, ENTRY_EVENTS[StepKind.TO_CONFIRM], data, decision=decision.id)


def hold_entry(
    tx: Transaction,
    meeting: MeetingFacts,
    kind: EntryKind,
    about: str,
    *,
    note: str = "",
    vote: MeetingVote | None = None,
    by: str = "",
    nominee: str | None = None,
    deputies: tuple[str, ...] = (),
) -> MeetingEntry:
    """Store a ratification or an approval of minutes as to be confirmed, and ask for that."""
    entry = replace(_build_entry(tx, meeting, kind, about, by or tx.act.person), note=note, vote=vote, nominee=nominee)
    entry = replace(entry, deputy_seats=" ".join(deputies) or None)
    hold_appointments(tx, meeting)
    _store_entry(tx, meeting, entry)
    add_to_batch(tx, meeting.body.id, entry.meeting, about)
    request_confirmations(tx, meeting.meeting.id)
    return entry


def hold_appointments(tx: Transaction, meeting: MeetingFacts) -> None:
    """List as to be confirmed each member who is present under a backdated appointment, once something else waits."""
    newcomers = map_newcomers(tx, meeting.meeting, meeting.terms)
    listed = {entry.about for entry in tx.all(MeetingEntry, meeting=meeting.meeting.id)} if newcomers else set()
    for person in sorted(set(newcomers).intersection(meeting.there.values()) - listed):
        _store_entry(tx, meeting, _build_entry(tx, meeting, EntryKind.APPOINTMENT, person, newcomers[person]))


def _build_entry(tx: Transaction, meeting: MeetingFacts, kind: EntryKind, about: str, author: str) -> MeetingEntry:
    held = meeting.meeting
    return MeetingEntry(
        team=held.team, id=tx.new_id(), meeting=held.id, kind=kind, about=about, recorded_by=author, at=tx.now()
    )


def _store_entry(tx: Transaction, meeting: MeetingFacts, entry: MeetingEntry) -> None:
    tx.add(entry)
    tx.update(Sitting, entry.meeting, has_entries=True)
    data = {"entry": entry.id, "meeting": entry.meeting, "kind": entry.kind.value, "about": entry.about}
    decision = entry.about if entry.is_ratification else None
    details = build_vote_fields(tx, tx.decision(decision) if decision else None, entry.vote)
    details["note"] = tx.text(entry.note) if entry.note else None
    details |= {"nominee": entry.nominee} if entry.nominee else {}
    details |= {"deputies": list(entry.awaited_deputies)} if entry.deputy_seats else {}
    tx.log(
        meeting.body.id, "slack:write-up:to-confirm", {**data, **details, "by": entry.recorded_by}, decision=decision
    )
