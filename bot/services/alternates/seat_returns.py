"""Seat a deputy for the item on which a ruling lets them vote instead, and then give the seat back to its member."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Ruling
from bot.services.alternates.at_meetings import check_deputy, may_act_here, named_since, put_out, take_seat
from bot.services.common.cover import list_item_cover
from bot.services.common.messages import refresh_card
from bot.services.matters.headings import find_scope
from bot.services.matters.shared_interests import (
    list_item_interests,
)
from bot.services.people.at_meeting import list_notified_seats, load_meeting, open_at
from bot.services.people.attendance import AttendanceList, load_attendance_list
from bot.services.people.meeting_messages import refresh_panel
from bot.services.people.recusals import as_conflict, find_replaced_members, list_declared_at, recusals, recusals_on
from bot.services.people.sitting_changes import store_presence
from bot.services.record.displaced_votes import void_displaced_votes
from bot.services.record.outcomes import ended
from bot.services.record.roll import list_mandates
from bot.services.record.rules_input import load_facts
from bot.services.record.second_votes import would_displace_vote
from bot.services.record.set_aside_votes import RECUSED, restore_members_vote
from bot.services.record.ties import find_casting_voter, needs_casting_vote
from storage.facts import Mandate, MandateKind, PresenceState, SittingState

if TYPE_CHECKING:
    from collections.abc import Collection
    from datetime import datetime

    from bot.services.matters.interests import MatterInterest
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


def follow_rulings(tx: Transaction, body: str) -> None:
    """Seat whoever the rulings now allow on the item that a meeting in progress is taking."""
    current = tx.sitting_now(body)
    if current and (meeting := load_meeting(tx, current, lock=False)) is not None:
        item = tx.item(meeting.sitting.item)
        covers = (item.motion_covers or "").split() if item else ()
        if not (votes := open_at(tx, current)):
            return_seats(tx, meeting, meeting.sitting.item, covers)
        elif item is not None and meeting.terms.alternates is not None:
            _follow_during_votes(tx, meeting, votes, list_item_interests(tx, item, covers))


def _follow_during_votes(
    tx: Transaction, meeting: MeetingFacts, votes: Collection[Decision], interests: Collection[MatterInterest]
) -> None:
    """Pass a seat as a ruling on the open motions requires. A deputy who has used it keeps it until they close."""
    before, ruled = meeting.there, [recusals_on(tx, vote.id) for vote in votes]
    for seat, member in map_displaced_members(tx, meeting).items():
        is_kept = seat not in before or any(seat in row.seats for row in ruled) or _has_casting_vote(tx, meeting, seat)
        if not is_kept and not any(_has_used_seat(tx, vote, seat, member, before[seat]) for vote in votes):
            put_out(tx, meeting, seat, before[seat], RECUSED)
            unseat_deputy(tx, meeting, seat, tx.now())
            store_presence(tx, meeting, seat, member, PresenceState.PRESENT, now=tx.now())
            for vote in votes:
                restore_members_vote(tx, vote, seat)
    meeting = replace(meeting, there=tx.present_seats(meeting.meeting.id))
    if all(row.for_alternates for row in ruled):
        meeting = _seat_deputies(tx, meeting, meeting.sitting.item, interests)
    if meeting.there != before:
        refresh_panel(tx, meeting)
        for vote in votes:
            void_displaced_votes(tx, vote)
            refresh_card(tx, vote)


def _has_used_seat(tx: Transaction, vote: Decision, seat: str, member: str, deputy: str) -> bool:
    """Return whether a deputy has voted in a seat, even if that is set aside, or a vote depends on their having it."""
    facts = load_facts(tx, vote)
    has_voted = any((row.seat, row.cast_by) == (seat, deputy) for row in tx.ballots(vote.id, live_only=False))
    has_voted |= any((row.seat, row.person) == (seat, deputy) for row in tx.statements(vote.id, standing_only=False))
    return has_voted or facts.count_voters.get(seat) == deputy or would_displace_vote(facts, seat, member)


def return_vacated_seats(tx: Transaction, meeting: MeetingFacts) -> MeetingFacts:
    """Seat again each member who made room for a deputy who has since left, unless a vote is open."""
    if meeting.sitting.state is not SittingState.SITTING or meeting.terms.alternates is None:
        return meeting
    vacated = {seat: member for seat, member in map_displaced_members(tx, meeting).items() if seat not in meeting.there}
    if not vacated or open_at(tx, meeting.meeting.id):
        return meeting
    for seat, member in vacated.items():
        store_presence(tx, meeting, seat, member, PresenceState.PRESENT, now=tx.now())
    return replace(meeting, there=tx.present_seats(meeting.meeting.id))


def return_seats(tx: Transaction, meeting: MeetingFacts, item: str, covers: Collection[str] = ()) -> MeetingFacts:
    """Seat again each member who made room for a deputy, as the meeting moves to `item` (an ID, or "" for none).

    A deputy stays if they may vote instead on that item too, or still have a casting vote to give. One who is already
    in the room takes the seat of a member whom a ruling on that item replaces. No seat changes hands during a vote.
    If the member has said meanwhile that they are leaving, the seat is left empty.
    """
    if meeting.sitting.state is not SittingState.SITTING or meeting.terms.alternates is None:
        return meeting
    displaced, departed = map_displaced_members(tx, meeting), map_departed_members(tx, meeting)
    if not (displaced or departed or list_declared_at(tx, meeting.meeting.id)) or open_at(tx, meeting.meeting.id):
        return meeting
    following = tx.item(item) if item else None
    interests = list_item_interests(tx, following, covers) if following else ()
    replaced = {interest.declared_by for interest in interests if interest.ruling is Ruling.SEND_ALTERNATE}
    for seat, member in displaced.items():
        if seat not in meeting.there or not (member in replaced or _has_casting_vote(tx, meeting, seat)):
            store_presence(tx, meeting, seat, member, PresenceState.PRESENT, now=tx.now())
    for seat, member in departed.items():
        if not (member in replaced or _has_casting_vote(tx, meeting, seat)):
            unseat_deputy(tx, meeting, seat, tx.now())
    meeting = replace(meeting, there=tx.present_seats(meeting.meeting.id))
    return _seat_deputies(tx, meeting, item, interests) if replaced else meeting


def unseat_deputy(tx: Transaction, meeting: MeetingFacts, seat: str, now: datetime) -> None:
    """Empty a seat. Its deputy has not left, and so stays in attendance."""
    deputy = meeting.there[seat]
    store_presence(tx, meeting, seat, deputy, PresenceState.LEFT, now=now)
    if deputy not in load_attendance_list(tx, meeting.meeting.id).present.values():
        place = next((place for place, person in tx.attendees(meeting.body.id).items() if person == deputy), "")
        store_presence(tx, meeting, place, deputy, PresenceState.ATTENDING, now=now)


def is_replaced(tx: Transaction, item_id: str, member: str) -> bool:
    """Return whether a ruling lets a deputy vote instead of a member on an item."""
    item = tx.item(item_id) if item_id else None
    return item is not None and member in find_replaced_members(tx, item)


def may_vote_instead(
    interests: Collection[MatterInterest], member: str, deputy: str, chair: str | None, *, is_called: bool = False
) -> bool:
    """Return whether a deputy has no interest and did not give the ruling, and neither person is in the chair.

    If one who `is_called` for the item gave the ruling, it was the member who called them.
    A member who is in the chair hands it over first, because it would otherwise pass to the deputy with the seat.
    """
    rulers = {row.ruled_by for row in interests if (row.declared_by, row.ruling) == (member, Ruling.SEND_ALTERNATE)}
    has_interest = any(row.declared_by == deputy and row.ruling is not Ruling.TAKE_PART for row in interests)
    return bool(rulers) and not has_interest and (is_called or deputy not in rulers) and chair not in (member, deputy)


def choose_deputies(
    tx: Transaction, meeting: MeetingFacts, interests: Collection[MatterInterest], present: Collection[str]
) -> dict[str, str]:
    """Return, by seat, who votes instead of a member who is there, on the item that `meeting` is taking.

    It is the member's first deputy who is among the people `present` and may do so. One called for the item is first.
    """
    seats = recusals(as_conflict(meeting, interest) for interest in interests).for_alternates
    if not seats or meeting.terms.alternates is None:
        return {}
    cover = list_item_cover(tx, meeting.body.id, meeting.meeting.id)
    called = [mandate for mandate in cover if _is_for(tx, mandate, meeting.sitting.item)]
    others = sorted(list_mandates(tx, meeting), key=lambda mandate: (mandate.only_when_away, mandate.rank))
    chosen = {}
    for mandate in (*called, *others):
        seat, member, deputy = mandate.seat, mandate.given_by, mandate.person
        if mandate.kind is not MandateKind.ALTERNATE or seat not in seats or meeting.there.get(seat) != member:
            continue
        if (
            deputy in present
            and may_vote_instead(interests, member, deputy, meeting.presider, is_called=bool(mandate.item))
            and seat in list_notified_seats(tx, meeting, deputy)
            and check_deputy(tx, meeting, seat, deputy) is None
        ):
            chosen[seat] = deputy
            meeting = replace(meeting, there={**meeting.there, seat: deputy})
    return chosen


def map_seat_changes(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, at: datetime | None) -> dict[str, str]:
    """Return who would have taken each seat, had the meeting moved to an item at a moment. Nothing is stored."""
    meeting = replace(meeting.at_item(item.id), there=tx.present_seats(meeting.meeting.id, until=at))
    replaced, displaced = find_replaced_members(tx, item), map_displaced_members(tx, meeting, at)
    returned = {seat: member for seat, member in displaced.items() if member not in replaced}
    if not replaced:
        return returned
    present = AttendanceList(tx.presences(meeting.meeting.id, at)).present.values()
    meeting = replace(meeting, there={**meeting.there, **returned})
    return returned | choose_deputies(tx, meeting, list_item_interests(tx, item), set(present))


def _seat_deputies(
    tx: Transaction, meeting: MeetingFacts, item: str, interests: Collection[MatterInterest]
) -> MeetingFacts:
    present, at_item = set(load_attendance_list(tx, meeting.meeting.id).present.values()), meeting.at_item(item)
    for seat, deputy in choose_deputies(tx, at_item, interests, present).items():
        votes = open_at(tx, meeting.meeting.id)
        would_displace = any(would_displace_vote(load_facts(tx, vote), seat, deputy) for vote in votes)
        if not would_displace and may_act_here(tx, at_item, seat, deputy) is None:
            named_since(tx, at_item, seat, deputy, tx.now())
            store_presence(tx, at_item, seat, deputy, PresenceState.ACTING, now=tx.now())
            take_seat(tx, at_item, seat, deputy, tx.now())
            at_item = replace(at_item, there={**at_item.there, seat: deputy})
    return replace(meeting, there=at_item.there)


def _is_for(tx: Transaction, cover: Mandate, item_id: str) -> bool:
    item = tx.item(item_id)
    return item is not None and cover.item in (item.id, *(heading.id for heading in find_scope(tx, item).headings))


def map_displaced_members(tx: Transaction, meeting: MeetingFacts, until: datetime | None = None) -> dict[str, str]:
    """Return the members, by seat, who were last recorded as present but whose seat a deputy has taken since."""
    entries = (entry for entry in tx.comings(meeting.meeting.id) if until is None or entry.at <= until)
    last = {entry.seat: entry for entry in entries if entry.person == meeting.holders.get(entry.seat)}
    present = {seat: entry.person for seat, entry in last.items() if entry.state is PresenceState.PRESENT}
    return {seat: member for seat, member in present.items() if meeting.there.get(seat) != member}


def map_departed_members(tx: Transaction, meeting: MeetingFacts, until: datetime | None = None) -> dict[str, str]:
    """Return the members, by seat, who said that they were leaving while the deputy who has their seat had it.

    They may have meant only the room, so that gives the deputy no other item. Nor does the deputy's own "here".
    """
    covered = {seat: who for seat, who in meeting.there.items() if meeting.holders.get(seat) not in (None, who)}
    entries = [row for row in tx.comings(meeting.meeting.id) if until is None or row.at <= until] if covered else []
    departed = {}
    for seat, deputy in covered.items():
        member = meeting.holders[seat] or ""
        rows = [(row.person, row.state, row.recorded_by) for row in entries if row.seat == seat]
        rows = [row for row in rows if row != (deputy, PresenceState.ACTING, deputy)]
        if rows[-2:] == [(member, PresenceState.LEFT, member), (deputy, PresenceState.ACTING, member)]:
            departed[seat] = member
    return departed


def list_emptied_seats(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> list[str]:
    """List the seats that would be left empty if the meeting moved to an item. Nothing is stored."""
    departed = map_departed_members(tx, meeting)
    return [seat for seat, member in departed.items() if member not in find_replaced_members(tx, item)]


def _has_casting_vote(tx: Transaction, meeting: MeetingFacts, seat: str) -> bool:
    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting.meeting.id)))
    ties = (motion for motion in motions if needs_casting_vote(tx, motion, ended(tx, motion)))
    voters = (find_casting_voter(tx, load_facts(tx, tie)) for tie in ties)
    return any(voter is not None and voter.seat == seat for voter in voters)
