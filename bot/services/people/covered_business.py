"""Work out for which members a deputy covers a vote or a meeting. This decides what confidential business they read."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import datetime

from bot.rules.facts.record import Channel
from bot.services.common.cover import (
    MEETING_LENGTH,
    list_cover_at,
    list_current_cover,
    list_item_cover,
    list_meeting_cover,
)
from bot.services.matters.headings import find_scope
from bot.services.people.at_meeting import has_changed_hands, load_meeting
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.on_decision import check_period, get_seat_holders
from bot.services.people.recusals import find_replaced_members, recusals_on
from bot.services.people.stays import load_attendance
from storage.facts import (
    AgendaItem,
    Decision,
    DecisionState,
    Mandate,
    MandateKind,
    MinutesState,
    Nomination,
    OfferState,
    SittingState,
)
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True)
class _Place:
    """A deputy's place at a meeting. With `needs_ruling` the member is there too, and keeps all other business."""

    deputy: str
    seat: str
    member: str
    needs_ruling: bool
    has_acted: bool = False
    item: str | None = None
    """The only item, with its parts, for which the deputy was called."""


def list_current_deputies(tx: Transaction, body: str) -> set[str]:
    """Return the deputies whose cover is not over, including any that lies ahead."""
    return {mandate.person for mandate in list_current_cover(tx, body, MandateKind.ALTERNATE)}


def get_end_time(decision: Decision) -> datetime | None:
    """Return when a decision closed or was withdrawn, or None if it is open."""
    return decision.processed_at if decision.state is DecisionState.WITHDRAWN else decision.closed_at


def list_covered_on_decision(tx: Transaction, decision: Decision, deputy: str) -> set[str]:
    """Return the members for whom a deputy covers a decision, or a meeting that is to ratify or note it."""
    tabled = tx.tabled(decision.id)
    members = _list_nominators(tx, decision, deputy, at_meeting=tabled is not None)
    items = [item for item in tx.matter_items(decision.matter) if item.decision == decision.id]
    if tabled is not None:
        own = tx.item(tabled.item)
        items += [replace(own, motion_covers=tabled.covers)] if own else []
    elif deputy in list_current_deputies(tx, decision.body):
        ended_at = get_end_time(decision)
        cover = list_cover_at(tx, decision.body, ended_at or tx.now(), MandateKind.ALTERNATE)
        cover = [entry for entry in cover if decision.id not in entry.exception_ids]
        members |= {entry.given_by for entry in cover if entry.person == deputy and _was_accepted_by(entry, ended_at)}
    return members.union(*(list_covered_on_item(tx, item, deputy) for item in items if item.body == decision.body))


def list_covered_on_item(tx: Transaction, item: AgendaItem, deputy: str) -> set[str]:
    """Return the members for whom a deputy covers an item. Beside a member who came, that takes a ruling."""
    facts = load_meeting(tx, item.meeting, lock=False)
    places = [place for place in (_list_places(tx, facts) if facts else ()) if place.deputy == deputy]
    if any(place.item for place in places):
        scope = find_scope(tx, item, (item.motion_covers or "").split())
        related = {None, *(business.id for business in (item, *scope.headings, *scope.parts))}
        places = [place for place in places if place.item in related]
    replaced = find_replaced_members(tx, item) if any(place.needs_ruling for place in places) else set()
    return {place.member for place in places if not place.needs_ruling or place.member in replaced}


def list_covered_at_meeting(tx: Transaction, body: str, meeting: str, deputy: str) -> set[str]:
    """Return the members whose place a deputy took at a meeting, or who named them for it and have not come."""
    facts = load_meeting(tx, meeting, lock=False)
    return map_meeting_deputies(tx, facts).get(deputy, set()) if facts and facts.body.id == body else set()


def map_meeting_deputies(tx: Transaction, facts: MeetingFacts) -> dict[str, set[str]]:
    """Map each deputy who covers or covered a meeting to their members. This lasts until the member leaves."""
    deputies: dict[str, set[str]] = {}
    for place in _list_places(tx, facts):
        if place.has_acted or not place.needs_ruling:
            deputies.setdefault(place.deputy, set()).add(place.member)
    return deputies


def _list_places(tx: Transaction, facts: MeetingFacts) -> list[_Place]:
    state, attendance = facts.sitting.state, load_attendance(tx, facts.meeting.id)
    if state is SittingState.STOOD_DOWN:
        return []
    over_at = (
        None if state is SittingState.SITTING else facts.sitting.closed_at or facts.meeting.held_at + MEETING_LENGTH
    )
    came, was_run = {stay.person for stay in attendance.stays}, facts.sitting.began_at is not None
    places = [
        _Place(stay.person, stay.seat, member, was_run and attendance.is_beside_member(stay), has_acted=True)
        for stay in attendance.stays
        if stay.is_deputy and (member := facts.holders.get(stay.seat))
    ]
    places += [
        _Place(mandate.person, mandate.seat, mandate.given_by, needs_ruling=mandate.given_by in came)
        for mandate in list_meeting_cover(tx, facts.meeting, MandateKind.ALTERNATE)
        if _was_accepted_by(mandate, over_at)
    ]
    places += [
        _Place(mandate.person, mandate.seat, mandate.given_by, needs_ruling=True, item=mandate.item)
        for mandate in list_item_cover(tx, facts.body.id, facts.meeting.id)
    ]
    return [
        place
        for place in places
        if facts.in_post.get(place.seat) == place.member and not has_changed_hands(tx, facts, place.seat)
    ]


def list_covered_meetings(tx: Transaction, body: str, deputy: str) -> list[str]:
    """Return the meetings that a deputy covered, from their start until their minutes are approved."""
    return [
        sitting.meeting
        for sitting in tx.sittings_at_hand(body)
        if sitting.began_at is not None and sitting.minutes is not MinutesState.APPROVED
        if list_covered_at_meeting(tx, body, sitting.meeting, deputy)
    ]


def _was_accepted_by(mandate: Mandate, over_at: datetime | None) -> bool:
    """Return whether cover was accepted before the business was over. Standing cover has no first day."""
    return over_at is None or (mandate.answered_at or mandate.given_at) < over_at


def _list_nominators(tx: Transaction, decision: Decision, deputy: str, *, at_meeting: bool) -> set[str]:
    """Return the members for whom a deputy was asked to vote on this decision, unless the period ran out first."""
    nominations = [
        nomination
        for nomination in tx.nominations(decision=decision.id)
        if (nomination.person, nomination.state) == (deputy, OfferState.ACCEPTED)
        # A standing deputy is entered on every motion, even if the member is there.
        and not (at_meeting and nomination.standing)
        and check_period(tx, decision, tx.terms_on(decision), nomination) is None
        and not _ran_out(tx, decision, nomination)
    ]
    holders = get_seat_holders(tx, decision, tx.electorate(decision.id)) if nominations else {}
    return {holders.get(nomination.seat) or nomination.nominated_by for nomination in nominations}


def _ran_out(tx: Transaction, decision: Decision, nomination: Nomination) -> bool:
    """Return whether a vote between meetings outlasted a deputy's period, and no later cover or ruling kept them on."""
    over_at = get_end_time(decision) if decision.channel is Channel.REMOTE else None
    mandate = tx.mandate(nomination.mandate) if over_at and nomination.mandate else None
    if over_at is None or mandate is None or mandate.ends_at is None or over_at <= mandate.ends_at:
        return False
    later = list_cover_at(tx, decision.body, over_at, MandateKind.ALTERNATE)
    is_renewed = any((cover.seat, cover.person) == (mandate.seat, mandate.person) for cover in later)
    return not is_renewed and mandate.seat not in recusals_on(tx, decision.id).for_alternates
