"""In what right is a ballot handed in? Recusal, vacant seats, alternates, lateness: each may keep it from counting."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from bot.rules.facts.record import Alternate, Ballot, Capacity, Choice, Record
from bot.rules.terms.parts import Terms

NOT_ENTITLED = "not-entitled"
NO_SEAT = "no-seat"
LAPSED = "lapsed"
RECUSED = "recused"
NOT_NOTIFIED = "not-notified"
TOO_LATE = "too-late"
ALTERNATE_ACTING = "alternate-acting"
ATTENDING = "attending"
PROXY_OVER_LIMIT = "proxy-over-limit"
ORGANISATION_SPLIT = "organisation-split"
NOT_THE_LEAD = "not-the-lead"
CASTING_ONLY = "casting-only"
ALTERNATE_OVER_LIMIT = "alternate-over-limit"
WITHOUT_REASON = "without-reason"
NO_RIGHT = frozenset(
    {NOT_ENTITLED, NO_SEAT, LAPSED, RECUSED, NOT_NOTIFIED, TOO_LATE, CASTING_ONLY, ALTERNATE_OVER_LIMIT}
)
"""Reasons for which a ballot is as good as never handed in."""


@dataclass(slots=True)
class Facts:
    """The record as the terms see it: seats whose alternate acts, and seats that are barred whoever acts there."""

    terms: Terms
    record: Record
    closes_at: datetime | None
    sent: frozenset[str]
    notified: frozenset[str]
    cleared: frozenset[str]
    conflicted: frozenset[str]
    """Seats whose alternate is recused for an interest of their own."""
    surplus: frozenset[str]
    presiding: str | None
    """Whoever votes on a tie only; None where whoever presides votes as all do."""
    plain: frozenset[str]
    """Seats whose holder's own ballot meets with no objection, unless it comes too late."""
    refused: dict[str, str]

    def barred(self, ballot: Ballot) -> bool:
        """Whether a conflict bars this ballot: the holder's always, an alternate's unless the chair cleared it.

        An alternate's own conflict bars what the alternate hands in.
        """
        own = ballot.capacity is Capacity.SELF
        if not own and ballot.seat in self.conflicted:
            return True
        return ballot.seat in self.record.recused and (own or ballot.seat not in self.cleared)

    def in_right(self, ballot: Ballot) -> bool:
        """Whether a ballot is the holder's, or a notified alternate's."""
        return ballot.capacity is Capacity.SELF or ballot.seat in self.notified

    def only_attends(self, seat: str) -> bool:
        """Whether the holder of a seat sent the alternate to attend, and not to vote."""
        return any(one.attends for one in self.record.alternates if one.seat == seat)

    def late(self, ballot: Ballot) -> bool:
        """Whether a ballot came at the close or after it."""
        return self.closes_at is not None and ballot.cast_at is not None and ballot.cast_at >= self.closes_at


def is_recognised(terms: Terms, alternate: Alternate) -> bool:
    """Whether somebody may act in a seat instead of its holder: the terms provide for it, and notice was given."""
    rule = terms.alternates
    return rule is not None and (alternate.notified or not rule.must_be_notified)


def needs_reason(terms: Terms, what: Literal["against", "block"]) -> bool:
    """Whether a vote against, or a block, counts only with its reason."""
    return what in (terms.ballots.reasons or ())


def split_alternates(terms: Terms, record: Record) -> tuple[list[Alternate], list[Alternate]]:
    """The alternates who act at once, the first notified first, and those who are more than the terms allow."""
    known = [one for one in record.alternates if is_recognised(terms, one)]
    most = None if terms.alternates is None else terms.alternates.at_most
    return known[:most], [] if most is None else known[most:]


def build_facts(terms: Terms, record: Record, closes_at: datetime | None) -> Facts:
    known, surplus = split_alternates(terms, record)
    presiding = (record.presiding or terms.chair) if terms.tie.only_vote else None
    without = record.vacant | record.recused | (frozenset() if presiding is None else {presiding})
    if record.unreasoned:
        without |= record.unreasoned
    return Facts(
        terms=terms,
        record=record,
        closes_at=closes_at,
        sent=frozenset(one.seat for one in record.alternates),
        notified=frozenset(one.seat for one in known),
        cleared=frozenset(one.seat for one in known if one.cleared and not one.recused),
        conflicted=frozenset(one.seat for one in record.alternates if one.recused),
        surplus=frozenset(one.seat for one in surplus),
        presiding=presiding,
        plain=terms.voters - without if without else terms.voters,
        refused={},
    )


def count_ballots(facts: Facts) -> dict[str, Choice]:
    """The choice of every seat whose ballot counts; of the others the reason is noted."""
    own, plain, untimed = Capacity.SELF, facts.plain, facts.closes_at is None
    return {
        one.seat: one.choice
        for one in facts.record.ballots
        if (one.capacity is own and one.seat in plain and (untimed or not facts.late(one))) or _counts(facts, one)
    }


def _counts(facts: Facts, ballot: Ballot) -> bool:
    why = _objection(facts, ballot)
    if why is not None:
        facts.refused[ballot.seat] = why
    return why is None


def _objection(facts: Facts, ballot: Ballot) -> str | None:
    rule = facts.terms.alternates
    seat = facts.terms.seat_by_id.get(ballot.seat)
    if seat is None:
        return NOT_ENTITLED if ballot.seat in facts.terms.attendee_ids else NO_SEAT
    if seat.id in facts.record.vacant:
        return LAPSED if seat.id in facts.record.lapsed else NO_SEAT
    if not seat.votes:
        return NOT_ENTITLED
    if facts.barred(ballot):
        return RECUSED
    if not facts.in_right(ballot):
        return ALTERNATE_OVER_LIMIT if ballot.seat in facts.surplus else NOT_NOTIFIED
    if ballot.capacity is Capacity.ALTERNATE and rule is not None and (not rule.votes or facts.only_attends(seat.id)):
        return NOT_ENTITLED
    if seat.id == facts.presiding:
        return CASTING_ONLY
    if ballot.choice is Choice.AGAINST and seat.id in facts.record.unreasoned and needs_reason(facts.terms, "against"):
        return WITHOUT_REASON
    return TOO_LATE if facts.late(ballot) else None
