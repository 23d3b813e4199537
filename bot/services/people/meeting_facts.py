"""A meeting as those who act upon it find it: its body and terms on that day, its seats, who is there."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.decision.missed import NO_LAPSES, Lapses
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Body, Mandate, Meeting, Sitting


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingQuery:
    """`reader`: for whom; None: for everybody. `channel`: where it is asked; `owed`: for a message to the reader."""

    act: Act
    meeting: str
    reader: str | None = None
    channel: str = ""
    owed: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemQuery:
    """`about`: an agenda item, or a decision that was put to a meeting."""

    act: Act
    about: str


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingFacts:
    """A meeting as it is now, locked by whoever writes. `there`: seat -> who is there for it."""

    meeting: Meeting
    body: Body
    terms: Terms
    sitting: Sitting
    holders: Mapping[str, str | None]
    in_post: Mapping[str, str | None]
    """Who holds the seats today, and may act: others than `holders` where a meeting is entered days later."""
    there: Mapping[str, str]
    stored: bool
    """Whether its `sitting` is on record already."""
    put_there: frozenset[str] = frozenset()
    """The seats of members whom the chair has named to preside."""
    lapses: Lapses = NO_LAPSES
    """Members who have missed so much that the terms leave them out until they come."""
    named_until: datetime | None = None
    """By when members had to name who acts for them here; None: the terms set no deadline."""

    begun: frozenset[str] = frozenset()
    """Classes of decisions for which a smaller quorum is enough, since it has had the full one."""
    item_chairs: Mapping[str, str] = field(default_factory=dict)
    """The seat to which the chair was handed, by agenda item."""

    def at_item(self, item: str) -> MeetingFacts:
        """Return the meeting as it would be if this agenda item were being taken."""
        return replace(self, sitting=replace(self.sitting, item=item))

    def seats_of(self, person: str) -> tuple[str, ...]:
        """The seats that somebody holds at this meeting, those with a vote first."""
        return self._seats(self.holders, person)

    def rights_of(self, person: str) -> tuple[str, ...]:
        """The seats that somebody holds today."""
        return self._seats(self.in_post, person)

    def _seats(self, holders: Mapping[str, str | None], person: str) -> tuple[str, ...]:
        held = [seat for seat, holder in holders.items() if holder == person]
        return tuple(sorted(held, key=lambda seat: (seat not in self.terms.voters, seat)))

    def in_time(self, named: Mandate) -> bool:
        """Whether somebody was named early enough to act here: by the deadline, or before the meeting began."""
        rule, began = self.terms.alternates, self.sitting.began_at
        if self.named_until is not None:
            return named.given_at <= self.named_until
        return rule is None or rule.confirmed_later or began is None or named.given_at < began

    @property
    def chair_seat(self) -> str:
        """The seat in the chair for the item that is being taken."""
        return self.item_chairs.get(self.sitting.item, self.sitting.presiding)

    @property
    def presider(self) -> str | None:
        """The person in the chair for the item that is being taken, or None if they are not present."""
        return self.there.get(self.chair_seat)

    @property
    def stand_in(self) -> str:
        """The seat of the member who stands in for the chair, or will; "" where none does."""
        named = self.sitting.presiding in self.put_there and self.terms.chair not in self.there
        return self.sitting.presiding if named else ""
