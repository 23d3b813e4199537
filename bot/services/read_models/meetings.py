"""Which meeting somebody means, all of them in a list, and the names that go with them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.common.looking import list_visible_bodies
from bot.services.common.visibility import Readers, Shown
from bot.services.people.at_meeting import load_meeting
from bot.services.people.in_body import bodies_for
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.read_models.meeting import (
    brief_of_house,
    meeting_brief,
    meeting_known_to,
    with_stored_minutes,
)
from bot.services.read_models.outside import told_outside
from bot.services.registers.asked import Asked
from storage.facts import Act, SittingState

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts import Body, Meeting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class NamedMeeting:
    """`names`: person -> name, of all who belong to the body, were at the meeting or stand in its minutes.

    `outside`: the meeting as those read it to whom its minutes are copied; None: as it is.
    """

    brief: MeetingBrief
    names: Mapping[str, str]
    outside: MeetingBrief | None = None


LISTED = 6
"""The meetings ahead that are listed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingsQuery:
    """The meetings of the body that meets in `channel`, or else of all the bodies of whoever asks."""

    act: Act
    channel: str = ""
    ahead: bool = False
    """It is about a meeting to come as much as about the one that is being held."""


def meetings_listed(tx: Transaction, query: MeetingsQuery) -> tuple[MeetingBrief, ...]:
    """The meetings of a body, or of all one's bodies: what is being held, what comes next, and the last ones."""
    here = tx.body_in_channel(query.channel) if query.channel else None
    bodies = (here,) if here else bodies_for(tx, query.act.person)
    return tuple(
        brief_of_house(tx, house, query.act.person, query.channel)
        for body in bodies
        for meeting in _listed(tx, body)
        if (house := meeting_known_to(tx, meeting.id, query.act.person, query.channel)) is not None
    )


def _listed(tx: Transaction, body: Body) -> tuple[Meeting, ...]:
    """The last meeting, the one being held, and those ahead; on their own day they count as ahead."""
    zone = ZoneInfo(tx.terms(body.terms).time_zone)
    today = tx.now().astimezone(zone).date()
    ahead = [one for one in tx.meetings(body.id) if one.held_at.astimezone(zone).date() >= today]
    past = [one for one in tx.meetings(body.id) if one not in ahead]
    return (*past[-2:], *ahead[:LISTED])


def meetings_meant(tx: Transaction, query: MeetingsQuery) -> tuple[MeetingBrief, ...]:
    """The meetings that somebody may mean who names none: of each of their bodies the likeliest.

    Where one of them alone is being held, that is meant; one that is over, only where none is ahead.
    """
    listed = meetings_listed(tx, query)
    each = [
        pick_likeliest([one for one in listed if one.body.id == body]) for body in {one.body.id: 0 for one in listed}
    ]
    found = sorted((one for one in each if one is not None), key=lambda one: one.meeting.held_at)
    held = [one for one in found if one.sitting.state is SittingState.SITTING]
    ahead = [one for one in found if one.sitting.state is SittingState.CALLED and _is_ahead(one)]
    if len(held) == 1 and not query.ahead:
        return tuple(held)
    return tuple([*held, *ahead] or found)


def pick_likeliest(found: Sequence[MeetingBrief]) -> MeetingBrief | None:
    held = [one for one in found if one.sitting.state is SittingState.SITTING]
    ahead = [one for one in found if one.sitting.state is SittingState.CALLED and _is_ahead(one)]
    ahead.sort(key=lambda one: one.meeting.held_at)
    return next(iter((*held, *ahead, *reversed(found))), None)


def minutes_meant(tx: Transaction, query: MeetingsQuery) -> tuple[MeetingBrief, ...]:
    """The last meeting that was closed, of each body that is meant; one that is being held has no minutes yet."""
    here = tx.body_in_channel(query.channel) if query.channel else None
    bodies = (here,) if here else list_visible_bodies(tx, Shown.MINUTES, query.act.person)
    closed = (one for body in bodies if (one := _last_closed(tx, body)) is not None)
    houses = (load_meeting(tx, one.id, lock=False) for one in sorted(closed, key=lambda one: one.held_at, reverse=True))
    return tuple(brief_of_house(tx, house, query.act.person, query.channel) for house in houses if house is not None)


def last_minutes(tx: Transaction, query: MeetingsQuery) -> MeetingBrief | None:
    """The last meeting that was closed, whichever body's it was."""
    return next(iter(minutes_meant(tx, query)), None)


def _last_closed(tx: Transaction, body: Body) -> Meeting | None:
    for meeting in reversed(tx.meetings(body.id)):
        sitting = tx.sitting(meeting.id)
        if sitting is not None and sitting.state is SittingState.CLOSED:
            return meeting
    return None


def _is_ahead(brief: MeetingBrief) -> bool:
    zone = ZoneInfo(brief.terms.time_zone)
    return brief.meeting.held_at.astimezone(zone).date() >= brief.now.astimezone(zone).date()


def named_meeting(tx: Transaction, query: MeetingQuery) -> NamedMeeting | None:
    """A meeting, and what people are called there; None where there is no such meeting."""
    brief = meeting_brief(tx, query)
    if brief is None:
        return None
    known = tx.people(_people(brief))
    names = {person: one.name for person, one in known.items()}
    asked = Asked(body=brief.body, terms=brief.terms, now=brief.now, readers=Readers.OUTSIDE)
    outside = with_stored_minutes(tx, told_outside(tx, asked, brief), "", Readers.OUTSIDE)
    return NamedMeeting(brief=brief, names=names, outside=outside)


def _people(brief: MeetingBrief) -> Iterator[str]:
    yield from (person for person in brief.holders.values() if person)
    yield from brief.attendees.values()
    yield from (one.person for one in brief.presences)
    yield from (one.owner for one in brief.actions)
    yield from (one.person for one in brief.corrections)
    yield from (person for one in brief.items for person in one.invited)
    yield from (one.item.proposed_by for one in brief.items)
    yield from (one.person for one in (brief.around.copying.recipients if brief.around.copying else ()) if one.person)
