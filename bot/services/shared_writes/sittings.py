"""Store what happens at a meeting: its state, its attendance list, its finished items and its times.

The times at which it started and ended are only for the minutes, and nothing is counted by them.
"""

import re
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding
from bot.services.participants.meeting_facts import LONGEST, MeetingFacts, was_observed
from bot.services.participants.meeting_roles import after_votes, load_meeting, unsettled
from storage.facts import ItemKind, ItemState, Meeting, Presence, PresenceState, Sitting
from storage.transaction import Transaction

_TIME = re.compile(r"([01][0-9]|2[0-3]):[0-5][0-9]")


def change(tx: Transaction, house: MeetingFacts, **changes: object) -> MeetingFacts:
    """Store changes to a meeting's `Sitting`, creating the row if necessary, and return the updated facts."""
    sitting = replace(house.sitting, **changes)  # type: ignore[arg-type]  # names and values are those of Sitting
    if house.stored:
        tx.update(Sitting, house.meeting.id, **changes)
    else:
        tx.add(sitting)
    return replace(house, sitting=sitting, stored=True)


def store_presence(
    tx: Transaction, meeting: MeetingFacts, seat: str, person: str, state: PresenceState, *, now: datetime
) -> None:
    """Add one entry to the attendance list, and log it."""
    fact = Presence(
        team=meeting.meeting.team,
        id=tx.new_id(),
        meeting=meeting.meeting.id,
        seat=seat,
        person=person,
        state=state,
        recorded_by=tx.act.person,
        at=after_votes(tx, meeting.meeting.id, now),
    )
    tx.add(fact)
    is_outside_slack = not seat and tx.person(person) is None
    who = {"guest": tx.text(person)} if is_outside_slack else {"person": person}
    data = {"meeting": meeting.meeting.id, "of_seat": seat, "state": state.value, **who}
    tx.log(meeting.body.id, "slack:meeting:presence", data)


def tick(tx: Transaction, sitting: str, kind: ItemKind, about: str, now: datetime) -> None:
    """Mark the meeting's agenda item about this as done. If it is being taken, move on to the next."""
    meeting = load_meeting(tx, sitting)
    if meeting is None:
        return
    for item in (items := tx.items(sitting)):
        if item.kind is kind and item.decision == about and item.state is ItemState.ACCEPTED:
            tx.update_item(item.id, state=ItemState.DONE, settled_at=now)
            if meeting.sitting.item == item.id:
                left = [entry for entry in unsettled(items) if entry.id != item.id]
                following = next((entry for entry in left if entry.place > item.place), left[0] if left else None)
                meeting = change(tx, meeting, item=following.id if following else "")


@dataclass(frozen=True, slots=True, kw_only=True)
class EnteredTimes:
    """Local times from a form, as HH:MM. An empty one says that the time is unknown, and None changes nothing."""

    started: str | None = None
    ended: str | None = None


NO_TIMES = EnteredTimes()


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingTimes:
    """Local times as HH:MM, or empty if unknown. An end that is earlier than the start is on the next day."""

    started: str
    ended: str


def find_times(meeting: Meeting, sitting: Sitting, closed_at: datetime | None) -> MeetingTimes:
    """Return the times that someone entered, or else those that were observed if the meeting was run live."""
    started = ended = ""
    if sitting.began_at is not None and was_observed(meeting, sitting, sitting.began_at):
        # It can be opened early, but no business is taken before its time.
        began_at = max(sitting.began_at, meeting.held_at)
        started = format_local_time(began_at, meeting)
        if closed_at is not None and closed_at > began_at and was_observed(meeting, sitting, closed_at):
            ended = format_local_time(closed_at, meeting)
    started = started if sitting.start_time is None else sitting.start_time
    if sitting.end_time is not None:
        return MeetingTimes(started=started, ended=sitting.end_time)
    return MeetingTimes(started=started, ended=ended if _is_in_order(started, ended) else "")


def was_during(meeting: Meeting, sitting: Sitting, entered_at: datetime) -> bool:
    """Return whether something was entered live, and not after the time that was given as the meeting's end."""
    if not was_observed(meeting, sitting, entered_at):
        return False
    if not sitting.end_time:
        return True
    start = sitting.start_time or format_local_time(meeting.held_at, meeting)
    return _measure(start, format_local_time(entered_at, meeting)) <= _measure(start, sitting.end_time)


def format_local_time(moment: datetime, meeting: Meeting) -> str:
    return f"{moment.astimezone(ZoneInfo(meeting.zone)):%H:%M}"


def check_times(meeting: MeetingFacts, entered: EnteredTimes) -> dict[str, Finding]:
    """Return the errors in the times, by field."""
    fields = {"started": entered.started, "ended": entered.ended}
    if unreadable := [name for name, time in fields.items() if time and not _TIME.fullmatch(time)]:
        return dict.fromkeys(unreadable, Finding(code="time-unreadable", met=False, reading="entry"))
    times = _apply(meeting, entered)
    if _is_in_order(times.started, times.ended):
        return {}
    return {"ended": Finding(code="ends-before-start", met=False, reading="entry")}


def record_times(tx: Transaction, meeting: MeetingFacts, entered: EnteredTimes) -> MeetingFacts:
    """Store and log the times, unless none were entered. Check them first with `check_times`."""
    if entered == NO_TIMES:
        return meeting
    times = _apply(meeting, entered)
    data = {"meeting": meeting.meeting.id, "started": times.started, "ended": times.ended}
    tx.log(meeting.body.id, "slack:meeting:times-recorded", data)
    return change(tx, meeting, start_time=times.started, end_time=times.ended)


def amend_times(tx: Transaction, meeting: MeetingFacts, entered: EnteredTimes) -> bool:
    """Record the times if they differ from those in the minutes, and return whether they did."""
    is_changed = _apply(meeting, entered) != _apply(meeting, NO_TIMES)
    if is_changed:
        record_times(tx, meeting, entered)
    return is_changed


def _apply(meeting: MeetingFacts, entered: EnteredTimes) -> MeetingTimes:
    known = find_times(meeting.meeting, meeting.sitting, meeting.sitting.closed_at)
    return MeetingTimes(
        started=known.started if entered.started is None else entered.started,
        ended=known.ended if entered.ended is None else entered.ended,
    )


def _is_in_order(started: str, ended: str) -> bool:
    """A meeting may pass midnight, but "7pm to 10am" is more likely to be a slip for 10pm."""
    return not (started and ended) or started < ended or timedelta() < _measure(started, ended) <= LONGEST


def _measure(start: str, end: str) -> timedelta:
    """Return how long it is from one local time to the next occurrence of another."""
    first, last = (timedelta(hours=int(time[:2]), minutes=int(time[3:])) for time in (start, end))
    return (last - first) % timedelta(days=1)
