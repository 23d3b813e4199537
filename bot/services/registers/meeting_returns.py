"""Find the decisions that each meeting dealt with, and the spending in its financial log when that was confirmed."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, NamedTuple

from bot.rules.facts.findings import Result, Waiting
from bot.services.common.batch_reads import read_decisions
from bot.services.people.held_meetings import list_held
from bot.services.record.meeting_entries import list_entries
from bot.services.record.outcomes import get_closing_order
from bot.services.record.past_spending import list_past_commitments, map_earlier_standings, undo_corrections
from bot.services.record.totals import hide_commitments, list_hidden, was_carried
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
    from datetime import datetime

    from bot.services.record.spending import Commitment
    from bot.services.registers.asked import Asked
    from storage.facts import Decision, Meeting, Sitting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingReturn:
    """What one meeting contributes to the financial log. Decisions are given by ID."""

    sitting: Sitting
    held_at: datetime
    reported: frozenset[str]
    """The decisions that it took, was asked to ratify and answered, or noted, as its record now stands."""
    decisions: tuple[str, ...]
    """Those, and any that its record had when its log was confirmed, oldest first."""
    confirmed: Mapping[str, Commitment] | None = None
    """The spending in its log when that was confirmed, as far as the reader may know it. None if it never was."""
    withheld: frozenset[str] = frozenset()
    """The decisions that were carried at that moment, and that the reader may not read."""


class _Business(NamedTuple):
    """The decisions that a meeting dealt with: as its record now stands, and when its log was confirmed."""

    reported: set[str]
    at_close: set[str]


def list_returns(tx: Transaction, asked: Asked) -> list[MeetingReturn]:
    """Return the meetings that were held in the requested period, earliest first."""
    held = [meeting for meeting in list_held(tx, asked.body.id) if asked.holds(meeting.held_at)]
    sittings = {sitting.meeting: sitting for sitting in tx.sittings(asked.body.id)}
    tx.together("meetings", [meeting.id for meeting in held])
    hidden = list_hidden(tx, asked.body.id, asked.reader) if held else ()
    business = [_find_business(tx, meeting, sittings[meeting.id]) for meeting in held]
    ids = sorted({name for reported, at_close in business for name in reported | at_close})
    tx.together("decisions", ids)
    read_decisions(tx, [*filter(None, map(tx.decision, ids)), *hidden], (meeting.id for meeting in held))
    return [
        _build_return(tx, meeting, sittings[meeting.id], dealt_with, hidden)
        for meeting, dealt_with in zip(held, business, strict=True)
    ]


def _find_business(tx: Transaction, meeting: Meeting, sitting: Sitting) -> _Business:
    taken = {tabled.decision for tabled in tx.tabled_at(meeting.id)}
    taken |= {
        item.decision
        for item in tx.items(meeting.id)
        if item.decision and item.kind is ItemKind.NOTING and item.state in (ItemState.DONE, ItemState.ACCEPTED)
    }
    closed_at = _get_confirmation_time(sitting)
    at_close = taken | _find_answered_by(tx, meeting, closed_at) if closed_at else set()
    return _Business(reported=taken | _find_answered(tx, meeting), at_close=at_close)


def _get_confirmation_time(sitting: Sitting) -> datetime | None:
    return None if sitting.financial_log is None else sitting.closed_at


def _build_return(
    tx: Transaction, meeting: Meeting, sitting: Sitting, business: _Business, hidden: Sequence[Decision]
) -> MeetingReturn:
    reported, at_close = business
    decisions = sorted(filter(None, map(tx.decision, reported | at_close)), key=get_closing_order)
    result = MeetingReturn(
        sitting=sitting,
        held_at=meeting.held_at,
        reported=frozenset(reported),
        decisions=tuple(decision.id for decision in decisions),
    )
    if (closed_at := _get_confirmation_time(sitting)) is None:
        return result
    # A vote that closes in the same instant as its meeting is stamped just after it.
    until = max([closed_at, *(row.closed_at for row in decisions if row.closed_at and row.id in at_close)])
    carried = [row for row in hidden if was_carried(tx, row, until) or _was_announced(tx, row, closed_at, until)]
    commitments = list_past_commitments(
        tx, (row for row in decisions if row.id in at_close), meeting.id, closed_at, until
    )
    visible = hide_commitments(tx, commitments, hidden, carried)
    confirmed = {commitment.decision.id: commitment for commitment in visible if commitment.decision.id in at_close}
    return replace(result, confirmed=confirmed, withheld=frozenset(row.id for row in carried if row.id in at_close))


def _was_announced(tx: Transaction, decision: Decision, closed_at: datetime, until: datetime) -> bool:
    """Return whether a decision had been announced as carried, even if a correction or a veto has since undone that."""
    earlier = undo_corrections(tx, decision, closed_at)
    return bool(earlier.outcome and earlier.outcome.result is Result.CARRIED and get_closing_order(earlier)[0] <= until)


def _find_answered(tx: Transaction, meeting: Meeting) -> set[str]:
    """Return the decisions on whose ratification a meeting has answered, even if the answer is still to be settled."""
    entries = (entry for entry in list_entries(tx, meeting) if entry.is_ratification and entry.is_correct is None)
    return {entry.about for entry in entries} | {answer.decision for answer in tx.answered_by(meeting.id)}


def _find_answered_by(tx: Transaction, meeting: Meeting, closed_at: datetime) -> set[str]:
    """Return those that its record had when it closed. A correction's answer is backdated, so its time is no guide."""
    answered = {answer.decision for answer in tx.answered_by(meeting.id) if answer.at <= closed_at}
    for name, before in map_earlier_standings(tx, meeting.id, closed_at).items():
        if before.outcome is not None and Waiting.RATIFICATION not in before.outcome.waiting_for:
            answered.add(name)
        else:
            answered.discard(name)
    for entry in list_entries(tx, meeting):
        was_refused = entry.is_correct is False and entry.answered_at is not None and entry.answered_at < closed_at
        if entry.is_ratification and entry.at <= closed_at and not was_refused:
            answered.add(entry.about)
    return answered
