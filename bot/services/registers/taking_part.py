"""Build the attendance register: each member's attendance at meetings and votes between them."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.common.visibility import Shown
from bot.services.people.came import (
    Came,
    mark_members,
)
from bot.services.people.held_meetings import list_held
from bot.services.people.moves import find_movers
from storage.facts import AppointmentState, DecisionState, OfferState, PlaceKind

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.registers.asked import Asked
    from bot.services.registers.decisions import DecisionLine
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class PartLine:
    """The attendance of one member in one seat.

    `came` counts the meetings by type of attendance. `asked` is the number of votes between meetings in which they
    could vote, and `voted` the number in which they did.
    """

    seat: str
    person: str
    came: Mapping[Came, int]
    asked: int
    voted: int
    by_meeting: tuple[tuple[date, Came | None], ...] = ()
    """Each meeting's day and how the seat was filled. None for a meeting at which they did not hold it."""
    has_left: bool = False
    """They held the seat at one of these meetings, but no longer do."""

    @property
    def meetings(self) -> int:
        return sum(self.came.values())


def part_lines(tx: Transaction, asked: Asked, decided: tuple[DecisionLine, ...]) -> tuple[PartLine, ...] | None:
    """Return the attendance register: all current and past members for officers, or a member's own line.

    Return None if the reader has no line to see.
    """
    everybody = asked.within and (not asked.reader or asked.sees(Shown.ATTENDANCE))
    holders = tx.holders(asked.body.id)
    shown = {
        seat.id: who
        for seat in asked.terms.seats
        if (who := holders.get(seat.id)) and (everybody or (asked.within and who == asked.reader))
    }
    if not shown:
        return None
    meetings = [meeting for meeting in list_held(tx, asked.body.id) if asked.holds(meeting.held_at)]
    tx.together("meetings", [meeting.id for meeting in meetings])
    last_seats = _find_last_seats(tx, asked.body.id)
    noted = [
        (
            asked.day(meeting.held_at),
            {(last_seats.get(who, seat), who): mark for (seat, who), mark in mark_members(tx, meeting).items()},
        )
        for meeting in meetings
    ]
    votes, voted = _count_votes(tx, asked, decided, last_seats)

    def build_line(seat: str, person: str) -> PartLine:
        marks = [(day, members.get((seat, person))) for day, members in noted]
        return PartLine(
            seat=seat,
            person=person,
            came=Counter(mark for _, mark in marks if mark),
            asked=votes[seat, person],
            voted=voted[seat, person],
            by_meeting=tuple(marks),
            has_left=holders.get(seat) != person,
        )

    former = [place for _, members in noted for place in members] if everybody else []
    places = ((last_seats.get(person, seat), person) for seat, person in (*shown.items(), *former))
    return tuple(build_line(seat, person) for seat, person in dict.fromkeys(places))


def _find_last_seats(tx: Transaction, body: str) -> dict[str, str]:
    """Return the latest seat of each person who has taken or given up an office. They get one line, under that seat."""
    movers = find_movers(tx, body)
    posts = (post for post in tx.appointments(body) if post.kind is PlaceKind.SEAT and post.person in movers)
    begun = [post for post in posts if post.state is not AppointmentState.COMING and not post.moved_to]
    return {post.person: post.place for post in sorted(begun, key=lambda post: post.ended_at is None)}


def _count_votes(
    tx: Transaction, asked: Asked, decided: tuple[DecisionLine, ...], last_seats: Mapping[str, str]
) -> tuple[Counter[tuple[str, str]], Counter[tuple[str, str]]]:
    """Count, by (seat, member), the votes between meetings that each could vote in, and those they voted in."""
    terms = {
        line.decision.id: line.terms
        for line in decided
        if line.decision.channel is Channel.REMOTE and line.decision.state is DecisionState.CLOSED
    }
    if not terms:
        return Counter(), Counter()
    barred = {(row.decision, row.seat) for row in tx.conflicts_of(asked.body.id) if row.ruling and row.ruling.recuses}
    proxied = {(row.decision, row.grantor) for row in tx.proxies_of(asked.body.id) if row.state is OfferState.ACCEPTED}
    answered = tx.answered_in(asked.body.id) | proxied
    electors = [
        (decision, seat, who)
        for decision, seat, who in tx.electors_in(asked.body.id)
        if who and decision in terms and seat in terms[decision].voters
    ]
    # Someone with two roles is one voter, whichever role holds their vote or their interest.
    ruled_out = {(decision, who) for decision, seat, who in electors if (decision, seat) in barred}
    voters = {(decision, who) for decision, seat, who in electors if (decision, seat) in answered}
    eligible = {
        (decision, last_seats.get(who, seat), who)
        for decision, seat, who in electors
        if (decision, who) not in ruled_out
    }
    return (
        Counter((seat, who) for _, seat, who in eligible),
        Counter((seat, who) for decision, seat, who in eligible if (decision, who) in voters),
    )
