"""End a leaver's deputies and proxies, and review votes and meetings if the departure was entered late.

A vote's electorate is frozen, so a late departure is stored beside it, and `tx.electorate` allows for that.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.rules.facts.record import Channel
from bot.services.alternates.applied_mandates import LIMIT, call_named_deputies
from bot.services.alternates.cover import record_ending
from bot.services.alternates.mandates import record_choice
from bot.services.alternates.messages import refresh_mandate_messages, tell_mandate
from bot.services.alternates.stand_ins import end_leavers_stand_in
from bot.services.alternates.vote_cover import end_choices_of, end_nomination, end_proxy
from bot.services.bodies.departures_after_close import review_closed_results
from bot.services.corrections.confirming import (
    end_correction,
    enter_corrections,
    get_preview,
    list_waiting,
    review_waiting,
)
from bot.services.corrections.meeting_record import list_history
from bot.services.corrections.options import list_attendance
from bot.services.corrections.ratifications import list_questions
from bot.services.decisions.late_departures import apply_to_open_vote
from bot.services.meetings.attendance import note, noted
from bot.services.participants.attendance import ARRIVED
from bot.services.participants.cover import HOLDER_LEFT, MEMBER_LEFT, is_current, list_meeting_cover
from bot.services.participants.meeting_facts import MeetingFacts, list_held
from bot.services.participants.meeting_roles import JUST_AFTER, load_meeting, open_at
from bot.services.participants.seats import find_seat, held_at_meeting, list_departures
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.results.roll import load_as_held
from bot.services.shared_writes.messages import notify
from storage.facts import (
    Appointment,
    AppointmentState,
    Body,
    Decision,
    DecisionState,
    Mandate,
    MandateKind,
    OfferState,
    PlaceKind,
    PresenceState,
    SittingState,
)
from storage.facts.absences import CoverAnswer
from storage.facts.departures import Departure
from storage.facts.record_corrections import (
    AttendanceChange,
    CorrectionState,
    DepartureChange,
    RecordCorrection,
    SeatVote,
)
from storage.message_keys import make_key
from storage.transaction import Transaction


def end_leavers_cover(tx: Transaction, post: Appointment, left_at: datetime | None = None) -> None:
    """End the cover that goes with a role. Call this while the person still has its seat.

    Someone who keeps another role in the body goes on deputising. `left_at` is given if the role ended before now.
    """
    others = (other for other in tx.appointments(post.body) if other.person == post.person and other.id != post.id)
    is_staying = any(other.state is AppointmentState.CURRENT for other in others)
    seats = {post.place} if post.kind is PlaceKind.SEAT else set()
    if left_at is not None:
        _end_missed_cover(tx, post, seats, left_at, as_deputy=not is_staying)
    _end_cover(tx, post.body, post.person, seats, as_deputy=not is_staying)


def end_closed_accounts_cover(tx: Transaction, person: str) -> None:
    """End all the cover that someone gave or held, in every body."""
    own = tx.seats_of(person)
    bodies = {body for body, _ in own} | {mandate.body for mandate in tx.mandates_of(person)}
    for body in sorted(bodies | {nomination.body for nomination in tx.open_nominations_of(person)}):
        _end_cover(tx, body, person, {seat for held_in, seat in own if held_in == body}, as_deputy=True)


def end_earlier_cover(tx: Transaction, post: Appointment) -> None:
    """Stop a reappointment from reviving cover that a release before 0.3.0 left in place."""
    _end_mandates(tx, post.body, post.person, {post.place}, as_deputy=False)


def _end_cover(tx: Transaction, body: str, person: str, seats: set[str], *, as_deputy: bool) -> None:
    tx.lock_mandates(body)
    _end_mandates(tx, body, person, seats, as_deputy=as_deputy)
    for decision in lock_open_votes(tx, body):
        voters = {elector.seat: elector.person for elector in tx.electorate(decision.id)}
        own = {find_seat(tx, body, voters, seat, person) for seat in seats}
        _end_proxies(tx, decision, person, own)
        _end_nominations(tx, decision, person, own, as_deputy=as_deputy)
        end_leavers_stand_in(tx, decision, own)
        call_named_deputies(tx, decision)


def _end_mandates(tx: Transaction, body_id: str, person: str, seats: set[str], *, as_deputy: bool) -> None:
    for mandate in tx.mandates_of(person):
        body = tx.body(body_id) if mandate.body == body_id else None
        if body is None or not is_current(tx, replace(mandate, state=OfferState.ACCEPTED)):
            continue
        if why := _find_reason(mandate, person, seats, as_deputy=as_deputy):
            _end_mandate(tx, body, mandate, why, tx.now())


def _end_missed_cover(
    tx: Transaction, post: Appointment, seats: set[str], left_at: datetime, *, as_deputy: bool
) -> None:
    """End the cover for meetings that were held after someone left, and have yet to be written up."""
    recorded = {meeting.id for meeting in list_held(tx, post.body)}
    missed = [
        meeting
        for meeting, state in tx.unfinished_meetings(post.body)
        if state is SittingState.CALLED and meeting.id not in recorded and left_at <= meeting.held_at < tx.now()
    ]
    if not missed or (body := tx.body(post.body)) is None:
        return
    tx.lock_mandates(body.id)
    for meeting in missed:
        for mandate in list_meeting_cover(tx, meeting):
            if why := _find_reason(mandate, post.person, seats, as_deputy=as_deputy):
                # Cover for a period may have been used on a vote since, and that vote stands.
                at = max(left_at, mandate.answered_at or left_at) if mandate.meeting else tx.now()
                _end_mandate(tx, body, mandate, why, at)


def _find_reason(mandate: Mandate, person: str, seats: set[str], *, as_deputy: bool) -> str:
    """Return why cover ends when a person leaves these seats, or "" if it continues."""
    if mandate.given_by == person and mandate.seat in seats:
        return MEMBER_LEFT
    goes_with_role = mandate.holder in seats if mandate.kind is MandateKind.PROXY else as_deputy
    return HOLDER_LEFT if mandate.person == person and goes_with_role else ""


def _end_mandate(tx: Transaction, body: Body, mandate: Mandate, why: str, at: datetime) -> None:
    """End cover and tell the other person."""
    is_accepted = mandate.state is OfferState.ACCEPTED
    tx.update_mandate(mandate.id, state=OfferState.ENDED, ended_at=at, why=why)
    tx.log(body.id, f"slack:{mandate.kind.value}:ended", {"mandate": mandate.id, "of_seat": mandate.seat, "why": why})
    ended = replace(mandate, state=OfferState.ENDED, ended_at=at, why=why)
    if is_accepted or why == HOLDER_LEFT:  # Otherwise the request itself says that it has ended.
        other = mandate.person if why == MEMBER_LEFT else mandate.given_by
        tell_mandate(tx, "mandate-ended", body, ended, other, why=why, was=mandate.state.value)
    if why == HOLDER_LEFT:
        record_ending(tx, mandate, is_refusal=False)
    refresh_mandate_messages(tx, body, ended)
    for kind, person in (("mandate-offer", mandate.person), ("mandate-answered", mandate.given_by)):
        if tx.message(make_key(kind, mandate.id, person)) is not None:
            tell_mandate(tx, kind, body, ended, person, anew=True)


def lock_open_votes(tx: Transaction, body: str) -> Iterator[Decision]:
    """Yield the open votes between meetings. At a meeting, attendance decides who votes."""
    listed = tx.decisions(body, DecisionState.OPEN, limit=LIMIT)
    for ident in sorted(vote.id for vote in listed if vote.channel is not Channel.MEETING):
        decision = tx.lock_decision(ident, exclusive=True)
        if decision is not None and decision.state is DecisionState.OPEN:
            yield decision


def _end_proxies(tx: Transaction, decision: Decision, person: str, seats: set[str]) -> None:
    """End the proxies that still need something from their holder. An instruction or a cast vote stands."""
    if seats:
        end_choices_of(tx, decision, person, HOLDER_LEFT)
    cast = {vote.proxy for vote in tx.proxy_votes(decision.id)}
    for proxy in tx.proxies(decision.id):
        is_uncast = proxy.state in LIVE_OFFER_STATES and proxy.instruction is None and proxy.id not in cast
        if is_uncast and proxy.lodged_by == person and proxy.grantor in seats:
            end_proxy(tx, decision, proxy, MEMBER_LEFT)


def _end_nominations(tx: Transaction, decision: Decision, person: str, seats: set[str], *, as_deputy: bool) -> None:
    """End the deputies on one vote. A vote that is cast stands, and a member who loses their deputy is asked again."""
    for nomination in tx.nominations(decision=decision.id):
        is_given = nomination.nominated_by == person and nomination.seat in seats
        if nomination.state not in LIVE_OFFER_STATES or not (is_given or (as_deputy and nomination.person == person)):
            continue
        end_nomination(tx, decision, nomination, MEMBER_LEFT if is_given else HOLDER_LEFT)
        if not is_given and tx.live_ballot(decision.id, nomination.seat) is None:
            data = {"nomination": nomination.id, "why": HOLDER_LEFT, "seat": nomination.seat}
            notify(tx, "alternate-ended", decision, nomination.nominated_by, nomination.id, data=data)
            record_choice(tx, decision.body, nomination.nominated_by, decision.id, CoverAnswer.DECLINED, deputy=person)


# Give open votes and an open meeting the members that they would have had if departures had been entered on time.
# What that meeting has already decided is counted again as a correction, so a changed result waits for a second person.


def apply_departures(tx: Transaction, body: Body, changed_at: datetime) -> None:
    """Call this after a change of members that began at `changed_at`. The caller must lock the body."""
    if not any(post.member_until and post.ended_by for post in tx.appointments(body.id)):
        return
    zone, sitting = ZoneInfo(tx.terms(body.terms).time_zone), tx.sitting_now(body.id)
    meeting = load_meeting(tx, sitting) if sitting else None
    for vote in lock_open_votes(tx, body.id):
        holders = {elector.seat: elector.person for elector in tx.frozen_electorate(vote.id)}
        departures = list_departures(tx, body.id, zone, holders, start=vote.opened_at, entered_from=vote.opened_at)
        apply_to_open_vote(tx, vote, departures)
    if meeting is not None and (began_at := meeting.sitting.began_at) is not None:
        held_at = meeting.meeting.held_at
        holders = held_at_meeting(tx, meeting.meeting, meeting.terms, min(held_at, began_at) - JUST_AFTER)
        departures = list_departures(tx, body.id, zone, holders, start=held_at, entered_from=began_at)
        _apply_to_meeting(tx, meeting, tuple(row for row in departures if row.is_before))
    review_closed_results(tx, body, changed_at)


def _apply_to_meeting(tx: Transaction, meeting: MeetingFacts, departures: tuple[Departure, ...]) -> None:
    held = meeting.meeting
    attended = {entry.person for entry in list_history(tx, held.id) if entry.state is PresenceState.ACTING}
    rows = [(row, row.change) for row in tx.record_corrections(held.id) if isinstance(row.change, DepartureChange)]
    applied = next(
        (change for row, change in reversed(rows) if row.state is CorrectionState.APPLIED), DepartureChange()
    )
    attended |= {line.person for line in applied.removed}
    departures = tuple(row for row in departures if row.seat or row.person in attended)
    for motion in open_at(tx, held.id):
        apply_to_open_vote(tx, tx.lock_decision(motion.id, exclusive=True) or motion, departures)
    waiting = [(row, change) for row, change in rows if row.state is CorrectionState.WAITING]
    left_out = [line for _, change in waiting for line in change.removed if line not in applied.removed]
    if departures == applied.departures:
        for row, _ in waiting:
            _withdraw(tx, meeting, row, left_out)
    elif not rows or departures != rows[-1][1].departures:
        change = _describe_change(tx, meeting, departures, applied, left_out)
        draft = RecordCorrection(
            team=tx.team,
            id=tx.new_id(),
            body=held.body,
            meeting=held.id,
            author=tx.act.person or (departures or applied.departures)[-1].entered_by[0],
            change=change,
            state=CorrectionState.DRAFT,
            at=tx.now(),
        )
        if enter_corrections(tx, meeting, [draft], None):
            _leave_out_meanwhile(tx, load_meeting(tx, held.id) or meeting, change)
        _bring_back(tx, meeting, [line for line in left_out if line not in change.removed])


def _withdraw(
    tx: Transaction, meeting: MeetingFacts, correction: RecordCorrection, lines: list[AttendanceChange]
) -> None:
    """Withdraw the correction for a departure that was undone while it waited, and bring back those left out."""
    before = get_preview(list_waiting(tx, correction.meeting))
    end_correction(tx, correction, CorrectionState.WITHDRAWN)
    _bring_back(tx, meeting, lines)
    review_waiting(tx, load_meeting(tx, correction.meeting) or meeting, None, before=before)


def _bring_back(tx: Transaction, meeting: MeetingFacts, lines: list[AttendanceChange]) -> None:
    meeting = load_meeting(tx, meeting.meeting.id) or meeting
    for line in lines:
        if line.has_left is False and line.seat not in meeting.there:
            note(tx, meeting, line.seat, line.person, line.state, tx.now())
    noted(tx, meeting)


def _describe_change(
    tx: Transaction,
    meeting: MeetingFacts,
    departures: tuple[Departure, ...],
    applied: DepartureChange,
    left_out: list[AttendanceChange],
) -> DepartureChange:
    """Work out who comes off the attendance list, and who goes back on it, since the change that was last applied.

    `left_out` has the lines, as they were entered, of those whom a waiting change already keeps out.
    """
    as_entered = replace(
        meeting, holders={**meeting.holders, **{row.seat: row.person for row in departures if row.seat}}
    )
    lines = [
        AttendanceChange(seat=row.seat, person=row.person, state=row.state, missed=row.missed, has_left=row.has_left)
        for row in list_attendance(tx, as_entered)
        if row.state in ARRIVED
    ]
    earlier = {(line.seat, line.person): line for line in left_out}
    lines = [earlier.get((line.seat, line.person), line) for line in lines]
    removed = [line for line in (*applied.removed, *lines) if any(_removes(row, line) for row in departures)]
    added = [line for line in applied.removed if line not in removed]
    other_seats = {
        line.seat: seat
        for line in lines
        if line in removed and line.state is PresenceState.PRESENT
        for seat in [seat for seat in meeting.seats_of(line.person) if meeting.in_post.get(seat) == line.person][:1]
        if seat != line.seat
    }
    added += [replace(line, seat=other_seats[line.seat]) for line in lines if line.seat in other_seats]
    returned = {row.person for row in applied.departures} - {row.person for row in departures}
    seats = {line.seat for line in removed}
    votes = [
        SeatVote(decision=question.decision.id, seat=seat, choice=choice)
        for question in list_questions(tx, load_as_held(tx, meeting.meeting))
        for seat, choice in question.choices.items()
    ]
    moved = (replace(vote, seat=other) for vote in votes if (other := other_seats.get(vote.seat)))
    return DepartureChange(
        departures=departures,
        removed=tuple(removed),
        removed_votes=tuple(vote for vote in (*applied.removed_votes, *votes) if vote.seat in seats),
        added=tuple(added),
        added_votes=(*(vote for vote in applied.removed_votes if vote.seat not in seats), *moved),
        returned=tuple(sorted(returned)),
    )


def _removes(departure: Departure, line: AttendanceChange) -> bool:
    if departure.seat and line.seat == departure.seat:
        return line.person != departure.successor
    return line.person == departure.person and line.state is PresenceState.ACTING and not departure.has_other_role


def _leave_out_meanwhile(tx: Transaction, meeting: MeetingFacts, change: DepartureChange) -> None:
    """Keep the leavers and their deputies out of the meeting's later business while the correction waits."""
    for line in change.removed:
        if meeting.there.get(line.seat) == line.person:
            note(tx, meeting, line.seat, line.person, PresenceState.LEFT, tx.now())
    noted(tx, meeting)
