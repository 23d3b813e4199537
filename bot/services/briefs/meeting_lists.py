"""List meetings, and choose the meeting that a user means when they don't name one."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import chain, islice
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of
from bot.services.alternates.at_meetings import map_displaced_members
from bot.services.briefs.editions import told_outside
from bot.services.briefs.meeting import (
    MeetingBrief,
    brief_of_house,
    meeting_brief,
    meeting_known_to,
    with_stored_minutes,
)
from bot.services.checks.visibility import Readers, Shown
from bot.services.meetings.attendance import Cover, list_covers
from bot.services.minutes.copies import copying_of
from bot.services.participants.attendance import load_attendance
from bot.services.participants.body_roles import bodies_for, body_asked
from bot.services.participants.cover import list_meeting_cover
from bot.services.participants.meeting_facts import EARLY, MeetingFacts, MeetingQuery, is_in_progress, is_past
from bot.services.participants.meeting_roles import (
    list_covered_meetings,
    list_notified_seats,
    load_meeting,
    map_secretary_lines,
    unfit_at,
)
from bot.services.participants.viewers import list_visible_bodies
from bot.services.registers.scope import Asked
from storage.facts import Act, Body, MandateKind, Meeting, SittingState
from storage.transaction import Transaction

MAX_LISTED = 6


@dataclass(frozen=True, slots=True, kw_only=True)
class NamedMeeting:
    """A meeting with the names, by user ID, of its members, its attendees and the people in its minutes.

    `outside` is the version for outsiders who get a copy of the minutes. If it is None, they get `brief`.
    """

    brief: MeetingBrief
    names: Mapping[str, str]
    outside: MeetingBrief | None = None
    deputies_so_far: tuple[tuple[str, str], ...] = ()
    """The seat and person of everyone who has deputised, even if they have since left or given the seat back."""
    awaited_deputies: tuple[tuple[str, str], ...] = ()
    """(seat, deputy) for each deputy who covers a meeting in progress, in a seat that is still empty."""
    spare_deputies: tuple[tuple[str, str], ...] = ()
    """The same for a seat that someone else is in. Such a deputy can be in attendance."""
    ruled_deputies: tuple[tuple[str, str], ...] = ()
    """(seat, deputy) for each deputy whom a ruling lets vote on an item of the meeting."""
    covers: tuple[Cover, ...] = ()
    """The cover that is possible in those empty seats, including that of deputies who are only named."""
    secretaries: tuple[str, ...] = ()
    """The secretaries of a meeting in progress who have no other role."""
    displaced: tuple[str, ...] = ()
    """The seats whose member is still there, but has made room for a deputy under a ruling."""


LISTED = 6
"""The maximum number of upcoming meetings that are listed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingsQuery:
    """A request for the meetings of the body in `channel`, or else of all the user's bodies."""

    act: Act
    channel: str = ""
    ahead: bool = False
    """Whether upcoming meetings are as relevant as one that is in progress."""
    body: str = ""
    """Limits `meetings_listed` to the body with this ID."""


def meetings_listed(tx: Transaction, query: MeetingsQuery) -> tuple[MeetingBrief, ...]:
    """Return the recent, current and upcoming meetings of the channel's body, or of all the user's bodies."""
    return _describe(tx, query, chain.from_iterable(_list_known(tx, query)))


def _list_known(tx: Transaction, query: MeetingsQuery) -> Iterator[list[MeetingFacts]]:
    """Yield a list for each body, of those of its meetings that the user may know about."""
    channel_body = body_asked(tx, query.body, query.channel)
    for body in (channel_body,) if channel_body else bodies_for(tx, query.act.person):
        known = (meeting_known_to(tx, row.id, query.act.person, query.channel) for row in _list_meetings(tx, body))
        yield [meeting for meeting in known if meeting is not None]


def _describe(tx: Transaction, query: MeetingsQuery, meetings: Iterable[MeetingFacts]) -> tuple[MeetingBrief, ...]:
    return tuple(brief_of_house(tx, meeting, query.act.person, query.channel) for meeting in meetings)


def _list_meetings(tx: Transaction, body: Body) -> tuple[Meeting, ...]:
    """Return a body's last two meetings and its upcoming ones, which include today's."""
    zone = ZoneInfo(tx.terms(body.terms).time_zone)
    today = tx.now().astimezone(zone).date()
    ahead = [row for row in tx.meetings(body.id) if row.held_at.astimezone(zone).date() >= today]
    past = [row for row in tx.meetings(body.id) if row not in ahead]
    return (*past[-2:], *ahead[:LISTED])


def meetings_meant(tx: Transaction, query: MeetingsQuery) -> tuple[MeetingBrief, ...]:
    """Return the meetings that a user who names none could mean: the likeliest for each of their bodies.

    If exactly one is in progress, only that is returned, unless `query.ahead` is set. Past meetings are returned only
    if none is in progress or upcoming.
    """
    likeliest = [_pick_likeliest(tx, known) for known in _list_known(tx, query) if known]
    likeliest.sort(key=lambda facts: facts.meeting.held_at)
    held, ahead = _list_held(tx, likeliest), _list_ahead(tx, likeliest)
    if len(held) == 1 and not query.ahead:
        return _describe(tx, query, held)
    return _describe(tx, query, [*held, *ahead] or likeliest)


def _pick_likeliest(tx: Transaction, meetings: Sequence[MeetingFacts]) -> MeetingFacts:
    """Return the meeting in progress, or else the next upcoming meeting, or else the last in the list."""
    return (_list_held(tx, meetings) or _list_ahead(tx, meetings) or meetings[-1:])[0]


def _list_held(tx: Transaction, meetings: Iterable[MeetingFacts]) -> list[MeetingFacts]:
    return [facts for facts in meetings if is_in_progress(facts.meeting, facts.sitting, tx.now())]


def _list_ahead(tx: Transaction, meetings: Iterable[MeetingFacts]) -> list[MeetingFacts]:
    """Return those that are called for today or later, earliest first."""
    ahead = []
    for facts in meetings:
        zone = ZoneInfo(facts.terms.time_zone)
        if facts.sitting.state is SittingState.CALLED and day_of(facts.meeting.held_at, zone) >= day_of(tx.now(), zone):
            ahead.append(facts)
    return sorted(ahead, key=lambda facts: facts.meeting.held_at)


def minutes_meant(tx: Transaction, query: MeetingsQuery) -> tuple[MeetingBrief, ...]:
    """Return the last closed meeting of the channel's body, or of each body whose minutes the user may read."""
    channel_body = tx.body_in_channel(query.channel) if query.channel else None
    bodies = (channel_body,) if channel_body else list_visible_bodies(tx, Shown.MINUTES, query.act.person)
    closed = [row for body in bodies if (row := _find_last_closed(tx, body)) is not None]
    if not bodies:
        covered = (ident for body in tx.bodies() for ident in list_covered_meetings(tx, body.id, query.act.person))
        closed = [row for row in map(tx.meeting, covered) if row and row.id != tx.sitting_now(row.body)]
    meetings = (
        load_meeting(tx, row.id, lock=False) for row in sorted(closed, key=lambda row: row.held_at, reverse=True)
    )
    return tuple(brief_of_house(tx, facts, query.act.person, query.channel) for facts in meetings if facts is not None)


def list_minutes_to_copy(tx: Transaction, query: MeetingsQuery) -> tuple[MeetingBrief, ...]:
    """Like `minutes_meant`, but where copies await approval, prefer the last approved minutes if theirs are due."""
    return tuple(_find_due_copies(tx, query, last) or last for last in minutes_meant(tx, query))


def _find_due_copies(tx: Transaction, query: MeetingsQuery, last: MeetingBrief) -> MeetingBrief | None:
    if last.around.copying is None or last.around.copying.due is not None:
        return None
    for meeting in reversed(tx.meetings(last.meeting.body)):
        facts = load_meeting(tx, meeting.id, lock=False)
        if facts is None or facts.sitting.minutes_approved_at is None:
            continue
        copies = copying_of(tx, facts)
        is_due = copies is not None and bool(copies.missing)
        return brief_of_house(tx, facts, query.act.person, query.channel) if is_due else None
    return None


def _find_last_closed(tx: Transaction, body: Body) -> Meeting | None:
    for meeting in reversed(tx.meetings(body.id)):
        sitting = tx.sitting(meeting.id)
        if sitting is not None and sitting.state is SittingState.CLOSED:
            return meeting
    return None


def named_meeting(tx: Transaction, query: MeetingQuery) -> NamedMeeting | None:
    """Return a meeting with the names of its people and its version for outsiders, or None if not found."""
    brief = meeting_brief(tx, query)
    if brief is None:
        return None
    meeting = load_meeting(tx, brief.meeting.id, lock=False) if brief.sitting.state is SittingState.SITTING else None
    there, possible = (meeting.there, list_covers(tx, meeting)) if meeting else ({}, [])
    expected = _list_expected_deputies(tx, meeting, possible) if meeting else ()
    awaited = tuple((seat, person) for seat, person in expected if seat not in there)
    covers = tuple(cover for cover in possible if cover.seat not in there)
    secretaries = tuple(map_secretary_lines(tx, meeting)) if meeting else ()
    stays = load_attendance(tx, brief.meeting.id).stays if meeting else ()
    acted = tuple((stay.seat, stay.person) for stay in stays if stay.is_deputy)
    known = tx.people([*_list_people(brief), *secretaries, *(person for _, person in (*expected, *acted))])
    names = {person: profile.name for person, profile in known.items()}
    asked = Asked(body=brief.body, terms=brief.terms, now=brief.now, readers=Readers.OUTSIDE)
    outside = with_stored_minutes(tx, told_outside(tx, asked, brief), "", Readers.OUTSIDE)
    return NamedMeeting(
        brief=brief,
        names=names,
        outside=outside,
        awaited_deputies=awaited,
        spare_deputies=tuple((seat, person) for seat, person in expected if there.get(seat, person) != person),
        ruled_deputies=tuple((cover.seat, cover.person) for cover in possible if cover.has_ruling),
        deputies_so_far=acted,
        covers=covers,
        secretaries=secretaries,
        displaced=tuple(map_displaced_members(tx, meeting)) if meeting else (),
    )


def _list_expected_deputies(tx: Transaction, meeting: MeetingFacts, covers: Sequence[Cover]) -> list[tuple[str, str]]:
    """Return (seat, deputy) for those who cover the meeting, and for those whom a ruling lets vote on an item."""
    deputies = [(m.seat, m.person) for m in list_meeting_cover(tx, meeting.meeting, MandateKind.ALTERNATE)]
    deputies += [(cover.seat, cover.person) for cover in covers if cover.has_ruling]
    return [(seat, who) for seat, who in dict.fromkeys(deputies) if seat in list_notified_seats(tx, meeting, who)]


def _list_people(brief: MeetingBrief) -> Iterator[str]:
    yield from (person for person in brief.holders.values() if person)
    yield from brief.attendees.values()
    yield from (presence.person for presence in brief.presences)
    yield from (action.owner for action in brief.actions if action.owner)
    yield from (correction.person for correction in brief.corrections)
    yield from (person for entry in brief.items for person in entry.invited)
    yield from (entry.item.proposed_by for entry in brief.items)
    for entry in brief.items:
        yield from filter(None, (entry.item.authority_person, entry.item.authority_recorded_by))
    yield from (row.person for row in (brief.around.copying.recipients if brief.around.copying else ()) if row.person)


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
