"""Choose the meeting that `/quorate run` opens: today's, or else the most recent that is not written up."""

from __future__ import annotations

from dataclasses import dataclass
from itertools import islice
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.current_meeting import is_past
from bot.services.people.in_body import bodies_for
from bot.services.people.meeting_hours import EARLY
from bot.services.read_models.meeting import brief_of_house, meeting_known_to
from bot.services.read_models.meetings import MeetingsQuery, meetings_meant
from storage.facts import SittingState

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts import Body, Meeting
    from storage.transaction import Transaction

MAX_LISTED = 6


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingsToRun:
    meant: tuple[MeetingBrief, ...]
    """The meeting to open or, if there are several, those to choose from."""
    others: tuple[MeetingBrief, ...] = ()
    """The other past meetings that the user could write up: those in progress, and then the latest first."""


def find_meetings_to_run(tx: Transaction, query: MeetingsQuery) -> MeetingsToRun:
    channel_body = tx.body_in_channel(query.channel) if query.channel else None
    bodies = (channel_body,) if channel_body else bodies_for(tx, query.act.person)
    unfinished = sorted((row for body in bodies for row in _list_unfinished(tx, body)), key=lambda row: row.held_at)
    today = [meeting for meeting in unfinished if _is_current(tx, meeting)]
    running = [meeting for meeting in today if meeting.id == tx.sitting_now(meeting.body)]
    past = [meeting for meeting in reversed(unfinished) if meeting not in today]
    # A meeting in progress comes first, because no other can start until it is closed.
    past.sort(key=lambda meeting: meeting.id != tx.sitting_now(meeting.body))
    to_write_up = _load_briefs(tx, query, (meeting for meeting in past if _can_run(tx, meeting, query.act.person)))
    if current := _load_briefs(tx, query, running or today):
        return MeetingsToRun(meant=current, others=to_write_up)
    return MeetingsToRun(meant=to_write_up[:1] or meetings_meant(tx, query), others=to_write_up[1:])


def _list_unfinished(tx: Transaction, body: Body) -> Iterator[Meeting]:
    """Yield the meetings up to today's that are not closed, except any that an earlier release marked as done."""
    states, done = {sitting.meeting: sitting.state for sitting in tx.sittings(body.id)}, tx.duties_said(body.id)
    for meeting in tx.meetings(body.id):
        state = states.get(meeting.id, SittingState.CALLED)
        is_open = state is SittingState.SITTING or (state is SittingState.CALLED and f"begin:{meeting.id}" not in done)
        if is_open and (meeting.held_at - EARLY <= tx.now() or _is_current(tx, meeting)):
            yield meeting


def _is_current(tx: Transaction, meeting: Meeting) -> bool:
    """Return whether a meeting is today's, is about to start, or has run past midnight."""
    now, zone = tx.now(), ZoneInfo(meeting.zone)
    if meeting.id == tx.sitting_now(meeting.body):
        return not is_past(meeting, now)
    return day_of(meeting.held_at, zone) == day_of(now, zone) or meeting.held_at - EARLY <= now <= meeting.held_at


def _can_run(tx: Transaction, meeting: Meeting, person: str) -> bool:
    facts = load_meeting(tx, meeting.id, lock=False)
    if facts is None:
        return False
    act = "item" if facts.sitting.state is SittingState.SITTING else "beginning"
    return unfit_at(tx, act, facts, person) is None


def _load_briefs(tx: Transaction, query: MeetingsQuery, meetings: Iterable[Meeting]) -> tuple[MeetingBrief, ...]:
    person, channel = query.act.person, query.channel
    known = filter(None, (meeting_known_to(tx, meeting.id, person, channel) for meeting in meetings))
    return tuple(brief_of_house(tx, facts, person, channel) for facts in islice(known, MAX_LISTED))
