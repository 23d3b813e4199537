"""Work out for which members a deputy covers a vote or a meeting. This decides what confidential business they read."""

from __future__ import annotations

from datetime import datetime

from bot.services.common.cover import MEETING_LENGTH, list_cover_at, list_current_cover, list_meeting_cover
from bot.services.people.at_meeting import load_meeting
from bot.services.people.on_decision import check_period, get_seat_holders
from bot.services.people.stays import load_attendance
from storage.facts import Decision, Mandate, MandateKind, OfferState, SittingState
from storage.transaction import Transaction


def list_current_deputies(tx: Transaction, body: str) -> set[str]:
    """Return the deputies whose cover is not over, including any that lies ahead."""
    return {mandate.person for mandate in list_current_cover(tx, body, MandateKind.ALTERNATE)}


def list_covered_on_decision(tx: Transaction, decision: Decision, deputy: str) -> set[str]:
    """Return the members for whom a deputy covers a decision, or a meeting that is to ratify or note it."""
    tabled = tx.tabled(decision.id)
    members = _list_nominators(tx, decision, deputy, at_meeting=tabled is not None)
    if deputy not in list_current_deputies(tx, decision.body):
        return members
    meetings = {item.meeting for item in tx.matter_items(decision.matter) if item.decision == decision.id}
    if tabled is not None:
        meetings.add(tabled.meeting)
    else:
        cover = list_cover_at(tx, decision.body, decision.closed_at or tx.now(), MandateKind.ALTERNATE)
        members |= _list_givers(cover, deputy, accepted_before=decision.closed_at)
    return members.union(*(list_covered_at_meeting(tx, decision.body, meeting, deputy) for meeting in meetings))


def list_covered_at_meeting(tx: Transaction, body: str, meeting: str, deputy: str) -> set[str]:
    """Return the members whose place a current deputy took at a meeting, or who named them for it and have not come."""
    facts = load_meeting(tx, meeting, lock=False) if deputy in list_current_deputies(tx, body) else None
    if facts is None:
        return set()
    state, stays = facts.sitting.state, load_attendance(tx, meeting).stays
    over_at = (
        None if state is SittingState.SITTING else facts.sitting.closed_at or facts.meeting.held_at + MEETING_LENGTH
    )
    cover = list_meeting_cover(tx, facts.meeting, MandateKind.ALTERNATE)
    absent = _list_givers(cover, deputy, accepted_before=over_at) - {stay.person for stay in stays}
    replaced = (facts.holders.get(stay.seat) for stay in stays if stay.is_deputy and stay.person == deputy)
    return absent.union(filter(None, replaced))


def _list_givers(cover: list[Mandate], deputy: str, *, accepted_before: datetime | None) -> set[str]:
    """Return who gave a deputy this cover. Standing cover has no first day, so its acceptance limits it."""
    return {
        mandate.given_by
        for mandate in cover
        if mandate.person == deputy
        and (accepted_before is None or (mandate.answered_at or mandate.given_at) < accepted_before)
    }


def _list_nominators(tx: Transaction, decision: Decision, deputy: str, *, at_meeting: bool) -> set[str]:
    """Return the members for whom a deputy was asked to vote on this decision, unless the period ran out first."""
    nominations = [
        nomination
        for nomination in tx.nominations(decision=decision.id)
        if (nomination.person, nomination.state) == (deputy, OfferState.ACCEPTED)
        # A standing deputy is entered on every motion, even if the member is there.
        and not (at_meeting and nomination.standing)
        and check_period(tx, decision, tx.terms_on(decision), nomination) is None
    ]
    holders = get_seat_holders(tx, decision, tx.electorate(decision.id)) if nominations else {}
    return {holders.get(nomination.seat) or nomination.nominated_by for nomination in nominations}
