"""The facts that services need about a meeting: its body, terms, members and attendance."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.decision.missed import NO_LAPSES, Lapses
from bot.rules.facts.record import EDITION
from bot.rules.terms.counting_seats import list_own_seats
from bot.services.people.officer_seats import Elected, map_officers
from bot.services.people.second_seats import find_unlisted_seats
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Body, Mandate, Meeting, Sitting


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingQuery:
    """A request for a meeting as `reader` may see it. None means everyone.

    `channel` is where the request was made. `owed` skips the visibility check, for a queued message to the reader.
    """

    act: Act
    meeting: str
    reader: str | None = None
    channel: str = ""
    owed: bool = False
    with_hands: bool = True
    """Whether to list how each person voted on each motion. Only the minutes show that, and it is slow."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemQuery:
    """A request about an agenda item, or a decision that was put to a meeting. `about` is its ID."""

    act: Act
    about: str


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingFacts:
    """A meeting's current state, which writers lock first. `there` maps each seat to the person present in it."""

    meeting: Meeting
    body: Body
    terms: Terms
    sitting: Sitting
    holders: Mapping[str, str | None]
    in_post: Mapping[str, str | None]
    """Today's members, who may act. They can differ from `holders` if a meeting is entered days later."""
    there: Mapping[str, str]
    stored: bool
    """Whether its `sitting` has been stored yet."""
    put_there: frozenset[str] = frozenset()
    """The seats of members whom the chair has named to preside."""
    lapses: Lapses = NO_LAPSES
    """The members whom the terms exclude for missing too many meetings or votes, until they attend."""
    named_until: datetime | None = None
    """The deadline for members to name a deputy, or None if the terms set none."""

    begun: frozenset[str] = frozenset()
    """The decision classes for which a smaller quorum is enough, because the meeting has had the full one."""
    item_chairs: Mapping[str, str] = field(default_factory=dict)
    """The seat to which the chair was handed, by agenda item."""
    nominee_answers: tuple[bool | None, ...] = (True, None)
    """The Chair's answers under which a nomination that someone else recorded counts. None is no answer yet."""
    edition: int = EDITION
    """The edition of the counting rules under which its roll is taken."""
    elected: tuple[Elected, ...] = ()
    """The officers whom it has elected so far, and those of earlier meetings who have yet to take office."""

    @property
    def officers(self) -> dict[str, str]:
        """The seat in which each presiding officer sits now, by the office's own seat, starting with the Chair."""
        return map_officers(self.terms, self.holders, self.elected)

    def at_item(self, item: str) -> MeetingFacts:
        """Return the meeting as it would be if this agenda item were being taken."""
        return replace(self, sitting=replace(self.sitting, item=item))

    def seats_of(self, person: str) -> tuple[str, ...]:
        """Return the seats that a person holds at this meeting, starting with the one that counts."""
        return list_own_seats(self.terms, self.holders, person)

    def rights_of(self, person: str) -> tuple[str, ...]:
        """Return the seats that a person holds today, starting with the one that counts."""
        return list_own_seats(self.terms, self.in_post, person)

    @property
    def unlisted_seats(self) -> set[str]:
        """The seats that have no line of attendance, because their member has one under another."""
        return find_unlisted_seats(self.terms, self.holders, self.there)

    def in_time(self, named: Mandate) -> bool:
        """Return whether a deputy was named in time: by the deadline or, if required, before the meeting began."""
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
        """The seat of the member who takes, or will take, the absent Chair's place. Empty if there is none."""
        named = self.sitting.presiding in self.put_there and self.terms.chair not in self.there
        return self.sitting.presiding if named else ""
