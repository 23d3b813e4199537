"""Say who has declared an interest in a vote or an agenda item, who is ruled out, and what awaits a ruling."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace

from bot.rules.facts.record import Channel, Ruling
from bot.rules.terms.parts import Terms
from bot.services.matters.headings import list_parts
from bot.services.matters.interests import (
    MatterInterest,
    awaits_answer,
    choose_seat,
    list_interests,
    list_item_interests,
)
from bot.services.participants.meeting_facts import MeetingFacts
from storage.facts import AgendaItem, Conflict, Decision, DecisionState, InError, ItemConflict, ItemKind, Nomination
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Recusals:
    """The seats and people that rulings bar from a decision.

    A member's interest bars both the seat and the person. An alternate's own bars only the alternate (reading 14).
    """

    seats: frozenset[str] = frozenset()
    people: frozenset[str] = frozenset()
    for_alternates: frozenset[str] = frozenset()
    """The barred seats in which an alternate without the conflict may act."""

    def barred(self, votes: Mapping[str, str | None], *, acting: bool = False) -> frozenset[str]:
        """Return the barred seats, including those in which a barred person would vote.

        `votes` maps each seat to its voter, who is its member or, if `acting` is set, its alternate.
        """
        seats = self.seats - self.for_alternates if acting else self.seats
        if not self.people:
            return seats
        return seats | {seat for seat, person in votes.items() if person in self.people}


NOBODY = Recusals()


def recusals(conflicts: Iterable[Conflict]) -> Recusals:
    """Return the seats and people that the rulings on these interests bar."""
    ruled = [entry for entry in conflicts if entry.ruling is not None and entry.ruling.recuses]
    if not ruled:
        return NOBODY
    seats = frozenset(entry.seat for entry in ruled if entry.bars_seat)
    return Recusals(
        seats=seats,
        people=frozenset(entry.declared_by for entry in ruled if entry.bars_person),
        for_alternates=seats
        - {entry.seat for entry in ruled if entry.bars_seat and entry.ruling is not Ruling.SEND_ALTERNATE},
    )


def possible_recusals(conflicts: Iterable[Conflict]) -> Recusals:
    """Return the seats and people that would be barred if every pending ruling were a recusal."""
    return recusals(replace(entry, ruling=Ruling.WITHDRAW) for entry in conflicts if entry.ruling is None)


def recusals_on(tx: Transaction, decision: str) -> Recusals:
    """Return the seats and people that are barred from the decision with this ID."""
    return recusals(tx.conflicts(decision))


def find_recusal_range(tx: Transaction, decision: str) -> tuple[Recusals, Recusals]:
    """Return who is barred from a decision now, and who would be if every pending ruling were a recusal."""
    entries = tx.conflicts(decision)
    return recusals(entries), recusals(
        entry if entry.ruling else replace(entry, ruling=Ruling.WITHDRAW) for entry in entries
    )


def recusals_on_item(tx: Transaction, meeting: MeetingFacts, item: str) -> Recusals:
    """Return the seats and people that are barred from the agenda item with this ID.

    A motion under a heading can cover its parts, so there is also room for a deputy who may vote on one of those.
    """
    entries = tx.item_conflicts(meeting.meeting.id)
    own = recusals(as_conflict(meeting, entry) for entry in entries if entry.item == item)
    replacing = [entry for entry in entries if entry.item != item and entry.ruling is Ruling.SEND_ALTERNATE]
    parts = {part.id for part in list_parts(tx.items(meeting.meeting.id), item)} if item and replacing else set()
    on_parts = recusals(as_conflict(meeting, entry) for entry in replacing if entry.item in parts)
    return replace(own, for_alternates=own.for_alternates | (on_parts.for_alternates - own.seats))


def list_bars_on(tx: Transaction, item: AgendaItem, person: str) -> list[ItemConflict]:
    """Return a person's interests in an agenda item whose rulings bar them from voting."""
    entries = (entry for entry in tx.item_conflicts(item.meeting, item.id) if entry.declared_by == person)
    return [entry for entry in entries if entry.ruling and entry.ruling.recuses]


def list_declared_on(tx: Transaction, decision: str) -> tuple[Conflict, ...]:
    """Return the interests in a vote that have not been withdrawn."""
    return tuple(conflict for conflict in tx.conflicts(decision) if conflict.in_error is not InError.AGREED)


def list_withdrawn_on(tx: Transaction, decision: str) -> tuple[Conflict, ...]:
    """Return the interests in a vote that were withdrawn, or removed by a correction."""
    return tuple(conflict for conflict in tx.conflicts(decision) if conflict.in_error is InError.AGREED)


def list_unanswered(tx: Transaction, decision: str) -> list[Conflict]:
    """Return the interests in a vote that need a ruling, or an answer to the request to withdraw them."""
    return [entry for entry in tx.conflicts(decision) if awaits_answer(entry)]


def list_unanswered_at(tx: Transaction, meeting: str, item: str | None = None) -> list[ItemConflict]:
    """Return the same for a meeting's agenda items, or for one of them."""
    return [entry for entry in tx.item_conflicts(meeting, item) if awaits_answer(entry)]


def has_declared(tx: Transaction, decision: str, person: str) -> bool:
    """Return whether a person has an interest in a vote that has not been withdrawn."""
    return any(entry.declared_by == person and entry.in_error is not InError.AGREED for entry in tx.conflicts(decision))


def list_declared_at(tx: Transaction, meeting: str) -> list[ItemConflict]:
    """Return the interests that people have declared for a meeting themselves, and have not withdrawn."""
    return [
        entry for entry in tx.item_conflicts(meeting) if not entry.raised_by and entry.in_error is not InError.AGREED
    ]


def list_asked_about(tx: Transaction, decision: str, seat: str) -> set[str]:
    """Return the people who were asked to rule on a seat's interests, or did so. They can't deputise in it."""
    entries = (entry for entry in tx.conflicts(decision) if entry.seat == seat)
    return {person for entry in entries for person in (entry.asked, entry.ruled_by) if person}


def find_interested(tx: Transaction, subject: Decision | AgendaItem) -> dict[str, bool]:
    """Return the people with an interest in the matter, and whether a ruling has let each of them vote.

    An open vote and an ordinary item have an entry for every interest, which saves reading the whole matter.
    """
    interests: Iterable[Conflict | ItemConflict | MatterInterest]
    if isinstance(subject, Decision):
        is_complete, interests = subject.state is DecisionState.OPEN, tx.conflicts(subject.id)
    else:
        is_complete, interests = subject.kind is ItemKind.MATTER, tx.item_conflicts(subject.meeting, subject.id)
    if not is_complete:
        interests = list_interests(tx, subject.matter)
    standing = [interest for interest in interests if interest.in_error is not InError.AGREED]
    uncleared = {interest.declared_by for interest in standing if interest.ruling is not Ruling.TAKE_PART}
    return {interest.declared_by: interest.declared_by not in uncleared for interest in standing}


def is_barred_from_speaking(tx: Transaction, decision: str, seat: str, person: str, *, acting: bool) -> bool:
    """Return whether a ruling keeps a person out of a vote's discussion, as a seat's member or, if `acting`, deputy."""
    for conflict in tx.conflicts(decision):
        is_own = conflict.declared_by == person and conflict.bars_person
        if conflict.ruling is Ruling.SEND_ALTERNATE and is_own and not acting:
            return True
        if conflict.ruling is Ruling.WITHDRAW and (is_own or (conflict.seat == seat and conflict.bars_seat)):
            return True
    return False


def as_conflict(meeting: MeetingFacts, interest: MatterInterest | ItemConflict) -> Conflict:
    """Convert an interest to a `Conflict`. It belongs to a person, so bars a seat only while they hold it."""
    held = meeting.seats_of(interest.declared_by)
    return Conflict(
        team=meeting.meeting.team,
        id=interest.id,
        decision="",
        seat=choose_seat(interest.seat, held),
        declared_by=interest.declared_by,
        kind=interest.kind,
        nature=interest.nature,
        declared_at=interest.declared_at,
        ruling=interest.ruling,
        bars_seat=bool(held),
    )


def find_stopped_deputies(
    conflicts: Iterable[Conflict], nominations: Iterable[Nomination], *, assumed: Ruling | None = None
) -> frozenset[tuple[str, str]]:
    """Return (seat, person) for each deputy who is stopped by the ruling on a member who has since left that seat.

    The seat itself is clear for the successor. `assumed` is the ruling to assume where there is none yet.
    """
    stopping = [
        conflict
        for conflict in conflicts
        if (ruling := conflict.ruling or assumed) and ruling.recuses and ruling is not Ruling.SEND_ALTERNATE
    ]
    in_order = sorted(nominations, key=lambda nomination: nomination.nominated_at) if stopping else ()
    senders = {(nomination.seat, nomination.person): nomination.nominated_by for nomination in in_order}
    return frozenset(
        (seat, deputy)
        for (seat, deputy), member in senders.items()
        for conflict in stopping
        if conflict.declared_by == member and not (conflict.bars_seat and conflict.seat == seat)
    )


def find_replaced_members(tx: Transaction, item: AgendaItem) -> set[str]:
    """Return the members instead of whom a ruling lets a deputy vote on an item, or on the parts that it covers."""
    interests = list_item_interests(tx, item, (item.motion_covers or "").split())
    return {interest.declared_by for interest in interests if interest.ruling is Ruling.SEND_ALTERNATE}


def find_replaced_at(tx: Transaction, meeting: str) -> set[str]:
    """Return the members instead of whom a ruling lets a deputy vote on any item of a meeting."""
    return {entry.declared_by for entry in list_deputy_rulings(tx, meeting)}


def list_deputy_rulings(tx: Transaction, meeting: str) -> list[ItemConflict]:
    """Return the interests in a meeting's items on which the ruling lets a deputy vote."""
    return [entry for entry in tx.item_conflicts(meeting) if entry.ruling is Ruling.SEND_ALTERNATE]


@dataclass(frozen=True, slots=True, kw_only=True)
class ToRule:
    """A declared conflict to be ruled on. `final` means that voting has closed, so the ruling cannot be changed."""

    conflict: Conflict
    name: str
    """The declarer's name, for places that cannot show a mention."""
    seat: str
    channel: Channel
    terms: Terms
    final: bool
