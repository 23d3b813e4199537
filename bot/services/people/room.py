"""Who is in the room when a decision is put to a meeting; outside meetings nobody needs to be anywhere."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.common.permissions import not_met
from bot.services.people.came import begun_for
from bot.services.people.meeting_hours import dispersed
from storage.facts import PresenceState

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction

THERE = frozenset({PresenceState.PRESENT, PresenceState.ACTING})


@dataclass(frozen=True, slots=True, kw_only=True)
class Room:
    """As it was when the decision closed, or is now. `there`: seat -> who is there, its holder or an alternate."""

    meeting: str
    there: Mapping[str, str]
    agreed: bool
    """It was agreed by consensus: nobody objected, and nobody votes."""
    presiding: str
    """The seat in the chair when the motion was put or, if the chair was then handed over, the one that took it."""

    sent: frozenset[str] = frozenset()
    """Seats in which an alternate is there."""
    vouched: Mapping[str, str] = field(default_factory=dict)
    """Seats of which somebody else noted that they were there, and who did."""
    objecting: frozenset[str] = frozenset()
    """Where all were said to agree: those who say that they did not."""

    had_quorum: bool = False
    """The meeting has had its quorum, so that a smaller one is enough now."""
    item: str = ""
    """The agenda item under which the motion was put."""

    def present(self, holders: Mapping[str, str | None]) -> frozenset[str]:
        """Seats whose own holder is there: whoever held it when the decision was opened, or a successor."""
        return frozenset(seat for seat in self.there if seat not in self.sent and holders.get(seat) is not None)

    @property
    def deputising(self) -> frozenset[str]:
        """The own seats of non-voting members who are present as deputies, and so count only as deputies."""
        deputies = {self.there[seat] for seat in self.sent if seat in self.there}
        return frozenset(seat for seat, person in self.there.items() if person in deputies) - self.sent

    def acting(self, holders: Mapping[str, str | None]) -> frozenset[str]:
        """Seats in which an alternate is there."""
        return self.sent.intersection(holders)


def room_of(tx: Transaction, decision: Decision, *, without: frozenset[str] = frozenset()) -> Room | None:
    """The room of a decision that was put to a meeting; None for every other. `without`: people who do not count."""
    if decision.channel is not Channel.MEETING:
        return None
    tabled = tx.tabled(decision.id)
    if tabled is None:
        return None
    there = {
        one.seat: one
        for one in tx.presences(tabled.meeting, until=decision.closed_at)
        if one.state in THERE and one.person not in without
    }
    terms, holders = tx.terms_on(decision), {one.seat: one.person for one in tx.electorate(decision.id)}
    hand_over = tx.item_chairs(tabled.meeting, decision.closed_at).get(tabled.item)
    return Room(
        had_quorum=decision.judged_as in begun_for(tx, terms, tabled.meeting, holders, decision.closed_at),
        meeting=tabled.meeting,
        there={seat: one.person for seat, one in there.items()},
        agreed=tabled.agreed,
        presiding=tabled.presiding if hand_over is None else hand_over.seat,
        item=tabled.item,
        sent=frozenset(seat for seat, one in there.items() if one.state is PresenceState.ACTING),
        vouched={seat: one.recorded_by for seat, one in there.items() if one.recorded_by != one.person},
    )


def not_in_the_room(tx: Transaction, decision: Decision, terms: Terms, seat: str, person: str) -> Finding | None:
    """Why somebody does not vote at a meeting: they are not noted as being there in that seat, or all have gone."""
    room = room_of(tx, decision)
    if room is None:
        return None
    if room.there.get(seat) != person:
        return not_met(terms, "not-at-the-meeting", "meeting", seat=seat)
    meeting = tx.meeting(room.meeting)
    return None if meeting is None else dispersed(terms, meeting, tx.now())
