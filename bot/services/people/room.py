"""Work out who is present for a decision that is put to a meeting."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.common.permissions import not_met
from bot.services.people.came import begun_for
from bot.services.people.meeting_hours import dispersed
from bot.services.people.second_seats import map_carried_seats, map_present_seats
from storage.facts import PresenceState, StepKind, Tabled

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction

THERE = frozenset({PresenceState.PRESENT, PresenceState.ACTING})


@dataclass(frozen=True, slots=True, kw_only=True)
class Room:
    """The attendance for a motion, now or at its close. `there` maps each seat to its member or alternate."""

    meeting: str
    there: Mapping[str, str]
    agreed: bool
    """The motion was agreed by consensus, with no objection and no vote."""
    presiding: str
    """The seat in the chair when the motion was put or, if the chair was then handed over, the one that took it."""

    sent: frozenset[str] = frozenset()
    """The seats in which an alternate is present."""
    vouched: Mapping[str, str] = field(default_factory=dict)
    """For each seat that someone else marked as present, the person who did so."""
    objecting: frozenset[str] = frozenset()
    """For a motion recorded as agreed by all, the seats that deny having agreed."""

    had_quorum: bool = False
    """The meeting has had its quorum, so that a smaller one is enough now."""
    item: str = ""
    """The agenda item under which the motion was put."""
    has_dispersed: bool = False
    """The motion is open but the meeting must have ended, so votes are recorded and no one is asked to vote."""
    lacks_notice: bool = False
    """The meeting was held without due notice."""

    def present(self, holders: Mapping[str, str | None]) -> frozenset[str]:
        """Return the seats whose own member is present: the member when the decision opened, or a successor."""
        return frozenset(seat for seat in self.there if seat not in self.sent and holders.get(seat) is not None)

    @property
    def deputising(self) -> frozenset[str]:
        """The own seats of non-voting members who are present as deputies, and so count only as deputies."""
        deputies = {self.there[seat] for seat in self.sent if seat in self.there}
        return frozenset(seat for seat, person in self.there.items() if person in deputies) - self.sent

    def acting(self, holders: Mapping[str, str | None]) -> frozenset[str]:
        """Return the seats among `holders` in which an alternate is present."""
        return self.sent.intersection(holders)


def is_agreed(tx: Transaction, motion: Decision, tabled: Tabled) -> bool:
    """Return whether a motion was agreed by consensus: when it was put, or in place of its show of hands."""
    if motion.agreed is not None:
        return motion.agreed
    if tabled.agreed or motion.closed_at is None:
        return tabled.agreed
    return any(step.kind is StepKind.AGREED for step in tx.steps(motion.id))


def room_of(tx: Transaction, decision: Decision, *, without: frozenset[str] = frozenset()) -> Room | None:
    """Return the attendance for a motion at a meeting, ignoring the people in `without`. None for other decisions."""
    if decision.channel is not Channel.MEETING:
        return None
    tabled = tx.tabled(decision.id)
    if tabled is None:
        return None
    there = {
        row.seat: row
        for row in tx.presences(tabled.meeting, until=decision.closed_at)
        if row.state in THERE and row.person not in without
    }
    terms, holders = tx.terms_on(decision), {row.seat: row.person for row in tx.electorate(decision.id)}
    people = {seat: row.person for seat, row in there.items()}
    counted = map_present_seats(map_carried_seats(terms, decision, holders), holders, people)
    there = {counted[seat]: row for seat, row in there.items()}
    hand_over = tx.item_chairs(tabled.meeting, decision.closed_at).get(tabled.item)
    corrected_chair = decision.correction and decision.closed_at and tx.presided(tabled.meeting, decision.closed_at)
    meeting = tx.meeting(tabled.meeting) if decision.closed_at is None else None
    sitting = tx.sitting(tabled.meeting)
    presiding = (corrected_chair or tabled.presiding) if hand_over is None else hand_over.seat
    begun = begun_for(tx, terms, tabled.meeting, holders, decision.closed_at, edition=decision.edition)
    return Room(
        lacks_notice=sitting is not None and sitting.lacks_notice,
        has_dispersed=meeting is not None and dispersed(terms, meeting, tx.now()) is not None,
        had_quorum=decision.judged_as in begun,
        meeting=tabled.meeting,
        there={seat: row.person for seat, row in there.items()},
        agreed=is_agreed(tx, decision, tabled),
        presiding=counted.get(presiding, presiding),
        item=tabled.item,
        sent=frozenset(seat for seat, row in there.items() if row.state is PresenceState.ACTING),
        vouched={seat: row.recorded_by for seat, row in there.items() if row.recorded_by != row.person},
    )


def not_in_the_room(
    tx: Transaction, decision: Decision, terms: Terms, seat: str, person: str, *, by_hands: bool = False
) -> Finding | None:
    """Return a finding if a person cannot vote at a meeting: they are not present in that seat, or it has ended.

    A vote `by_hands` was cast in the room, so it can be entered at any time.
    """
    room = room_of(tx, decision)
    if room is None:
        return None
    if room.there.get(seat) != person:
        return not_met(terms, "not-at-the-meeting", "meeting", seat=seat)
    meeting = tx.meeting(room.meeting) if room.has_dispersed and not by_hands else None
    return None if meeting is None else dispersed(terms, meeting, tx.now())


def check_voter_present(
    tx: Transaction, decision: Decision, seat: str, person: str, *, by_hands: bool, proxy_for: str = ""
) -> Finding | None:
    """Check that someone is at the meeting in `seat`, to cast its vote or the proxy of the seat `proxy_for`.

    Someone whose hand was recorded wrongly can correct that vote after the meeting.
    """
    terms = tx.terms_on(decision)
    absent = not_in_the_room(tx, decision, terms, seat, person, by_hands=by_hands)
    if absent is not None and any(
        vote.by_show_of_hands and vote.disowned and (vote.seat, vote.person) == (proxy_for or seat, person)
        for vote in tx.recorded_votes(decision.id)
    ):
        return not_in_the_room(tx, decision, terms, seat, person, by_hands=True)
    return absent
