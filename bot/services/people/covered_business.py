"""Work out for which members a deputy covers a vote or a meeting. This decides what confidential business they read."""

from __future__ import annotations

from datetime import datetime

from bot.rules.facts.record import Channel
from bot.services.common.cover import MEETING_LENGTH, list_cover_at, list_current_cover, list_meeting_cover
from bot.services.people.at_meeting import has_changed_hands, load_meeting
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.on_decision import check_period, get_seat_holders
from bot.services.people.recusals import recusals_on
from bot.services.people.stays import load_attendance
from storage.facts import (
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
    meetings = {item.meeting for item in tx.matter_items(decision.matter) if item.decision == decision.id}
    if tabled is not None:
        meetings.add(tabled.meeting)
    elif deputy in list_current_deputies(tx, decision.body):
        ended_at = get_end_time(decision)
        cover = list_cover_at(tx, decision.body, ended_at or tx.now(), MandateKind.ALTERNATE)
        members |= {entry.given_by for entry in cover if entry.person == deputy and _was_accepted_by(entry, ended_at)}
    return members.union(*(list_covered_at_meeting(tx, decision.body, meeting, deputy) for meeting in meetings))


def list_covered_at_meeting(tx: Transaction, body: str, meeting: str, deputy: str) -> set[str]:
    """Return the members whose place a deputy took at a meeting, or who named them for it and have not come."""
    facts = load_meeting(tx, meeting, lock=False)
    return map_meeting_deputies(tx, facts).get(deputy, set()) if facts and facts.body.id == body else set()


def map_meeting_deputies(tx: Transaction, facts: MeetingFacts) -> dict[str, set[str]]:
    """Map each deputy who covers or covered a meeting to their members. This lasts until the member leaves."""
    state, stays = facts.sitting.state, load_attendance(tx, facts.meeting.id).stays
    if state is SittingState.STOOD_DOWN:
        return {}
    over_at = (
        None if state is SittingState.SITTING else facts.sitting.closed_at or facts.meeting.held_at + MEETING_LENGTH
    )
    came = {stay.person for stay in stays}
    places = [(stay.person, stay.seat, facts.holders.get(stay.seat)) for stay in stays if stay.is_deputy]
    places += [
        (mandate.person, mandate.seat, mandate.given_by)
        for mandate in list_meeting_cover(tx, facts.meeting, MandateKind.ALTERNATE)
        if mandate.given_by not in came and _was_accepted_by(mandate, over_at)
    ]
    deputies: dict[str, set[str]] = {}
    for deputy, seat, member in places:
        if member and facts.in_post.get(seat) == member and not has_changed_hands(tx, facts, seat):
            deputies.setdefault(deputy, set()).add(member)
    return deputies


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
