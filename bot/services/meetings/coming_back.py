"""End a member's absence: the cover ends, votes already cast stand, and a named deputy stays named."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel
from bot.services.alternates.ending_absences import end_absences, mark_report_ended
from bot.services.alternates.ending_mandates import end
from bot.services.alternates.mandate_answers import MandateEnded, found_mandate
from bot.services.alternates.members_choice import close_needless_request
from bot.services.alternates.returns import AskToReturn, ReturnAsked, ask_to_return
from bot.services.alternates.settling_cover import settle_cover
from bot.services.common.cover import ENDED_ON_REQUEST, is_current, is_in_force, list_cover_at, list_meeting_cover
from bot.services.common.messages import notify
from bot.services.common.permissions import check_timing, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.common.write_ups import has_card
from bot.services.meetings.apologies import sent_apologies
from bot.services.meetings.attendance import NoteSelf, note_self
from bot.services.people.at_meeting import load_meeting
from bot.services.people.away import list_absences
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_hours import TOGETHER
from bot.services.record.owing_votes import owing
from bot.services.record.rules_input import load_facts
from storage.facts import Act, Mandate, Nomination, OfferState, PresenceState, SittingState
from storage.facts.absences import Absence
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ComeBack:
    """`mandate` is the cover for the absence."""

    act: Act
    mandate: str


@dataclass(frozen=True, slots=True, kw_only=True)
class EndUncoveredAbsence:
    """`report` is the ID of the absence. A button from before absences were stored has only its `meetings` to go by."""

    act: Act
    body: str
    report: str
    meetings: tuple[str, ...]


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AbsenceCancelled:
    """The absence had not begun."""

    absence: str


def end_uncovered_absence(
    tx: Transaction, command: EndUncoveredAbsence
) -> MandateEnded | AbsenceCancelled | ReturnAsked | Refusal | None:
    """End an absence that has no cover of its own, and withdraw the apologies that it sent.

    Apologies stay for any meeting for which the member has arranged other cover.
    """
    body, member = tx.body(command.body), command.act.person
    if body is None:
        return refuse_unknown("no-such-body")
    lock_running_meeting(tx, body.id)
    meetings = lock_meetings_ahead(tx, body.id)
    tx.lock_mandates(body.id)
    if (absence := tx.get(Absence, command.report)) is None:
        _withdraw_apologies(tx, meetings, command.meetings, ())
        mark_report_ended(tx, body, member, command.report)
        return None
    if (absence.body, absence.person) != (body.id, member):
        return refuse_unknown("no-such-offer")
    if absence.is_over(tx.now()):
        return refuse_in(tx, "mandate-end", not_met(tx.terms(body.terms), "absence-over", "alternates"), body=body.id)
    is_present = absence.includes(tx.now())
    if is_present and (in_force := _list_cover_now(tx, body.id, member)):
        return come_back(tx, ComeBack(act=command.act, mandate=in_force[0].id))
    absences = _list_present_absences(tx, body.id, member) if is_present else _list_same_absences(tx, absence)
    end_absences(tx, body, absences)
    close_needless_request(tx, body)
    _withdraw_apologies(tx, meetings, [ident for away in absences for ident in away.meeting_ids], absences)
    return None if is_present else AbsenceCancelled(absence=absence.id)


def _list_cover_now(tx: Transaction, body: str, member: str) -> list[Mandate]:
    return [cover for cover in list_cover_at(tx, body, tx.now()) if cover.given_by == member and cover.is_for_absence]


def _list_present_absences(tx: Transaction, body: str, member: str) -> list[Absence]:
    """The member and an officer may each have recorded the same absence."""
    return [absence for absence in list_absences(tx, body, member) if absence.includes(tx.now())]


def _list_same_absences(tx: Transaction, absence: Absence) -> list[Absence]:
    dates = (absence.begins_at, absence.ends_at)
    return [
        other for other in list_absences(tx, absence.body, absence.person) if (other.begins_at, other.ends_at) == dates
    ]


def _withdraw_apologies(
    tx: Transaction, meetings: list[MeetingFacts], sent_for: Collection[str], ended: Collection[Absence]
) -> None:
    for meeting in meetings:
        if meeting.meeting.id in sent_for and _is_away_uncovered(tx, meeting, ended):
            coming = NoteSelf(act=tx.act, meeting=meeting.meeting.id, state=PresenceState.EXPECTED)
            note_self(tx, coming, is_for_period=True)


def come_back(tx: Transaction, command: ComeBack) -> MandateEnded | ReturnAsked | Refusal:
    """End all the member's cover for this absence, and withdraw the apologies that it sent.

    If the deputy is in the member's place at a meeting, ask the chair instead, because a seat passes back only
    between items.
    """
    mandate = tx.mandate(command.mandate)
    if mandate is None or mandate.given_by != command.act.person or mandate.begins_at is None:
        return refuse_unknown("no-such-offer")
    running, meetings = lock_running_meeting(tx, mandate.body), lock_meetings_ahead(tx, mandate.body)
    if (locked := found_mandate(tx, mandate.id)) is None:
        return refuse_unknown("no-such-offer")
    mandate, body = locked
    if not is_current(tx, mandate):
        return refuse_in(tx, "mandate-end", not_met(tx.terms(body.terms), "cover-over", "alternates"), body=body.id)
    begins_at = max(mandate.begins_at or tx.now(), tx.now())
    in_force = _list_cover_now(tx, body.id, mandate.given_by)
    ending = in_force if mandate in in_force else [mandate]
    for cover in ending:
        if running is not None and cover in in_force and running.there.get(cover.seat) == cover.person:
            return ask_to_return(tx, AskToReturn(act=command.act, mandate=cover.id))
    for cover in ending:
        end(tx, body, cover, ENDED_ON_REQUEST, keeps_votes=True)
    absences = [
        absence
        for absence in list_absences(tx, body.id, mandate.given_by)
        if absence.cover == mandate.id or ((mandate in in_force or mandate.called_for) and absence.includes(begins_at))
    ]
    end_absences(tx, body, absences)
    sent_for = [meeting.meeting.id for meeting in meetings if _is_in_periods(meeting, ending)]
    _withdraw_apologies(
        tx, meetings, [*sent_for, *(ident for away in absences for ident in away.meeting_ids)], absences
    )
    settle_cover(tx, body.id)  # It can return votes to the member.
    ask_for_returned_votes(tx, body.id, mandate.given_by, mandate.id)
    is_ahead = mandate not in in_force
    return MandateEnded(mandate=mandate.id, body=body.id, kind=mandate.kind, seat=mandate.seat, was_ahead=is_ahead)


def ask_for_returned_votes(tx: Transaction, body: str, member: str, cover: str) -> None:
    """Ask a member for each open vote that was with the deputy whose mandate or nomination, `cover`, has ended."""
    ended = tx.mandate(cover)
    for vote in tx.unsettled(body):
        if check_timing("ballot", vote, tx.now()) is not None:
            continue
        was_covered = any(
            cover in (offer.id, offer.mandate) or (ended is not None and _has_ended_since(offer, ended))
            for offer in tx.nominations(decision=vote.id)
        )
        for seat, person in owing(tx.terms_on(vote), load_facts(tx, vote)) if was_covered else ():
            if person != member:
                continue
            if vote.channel is not Channel.MEETING:
                notify(tx, "reminder", vote, member, f"{vote.id}:{seat}:{cover}", data={"seat": seat})
            elif has_card(tx, vote):  # This is the request that arriving sends, so they don't get two.
                notify(tx, "reminder", vote, member, f"{vote.id}:{seat}", data={"seat": seat})


def _has_ended_since(offer: Nomination, mandate: Mandate) -> bool:
    is_since = bool(offer.answered_at and mandate.ended_at and offer.answered_at >= mandate.ended_at)
    return is_since and (offer.seat, offer.state) == (mandate.seat, OfferState.ENDED)


def _is_in_periods(meeting: MeetingFacts, ended: list[Mandate]) -> bool:
    """Only a period with a last day sends apologies."""
    return any(cover.ends_at and is_in_force(cover, meeting.meeting.held_at) for cover in ended)


def _is_away_uncovered(tx: Transaction, meeting: MeetingFacts, ended: Collection[Absence]) -> bool:
    """Cover for which a deputy was called goes with the `ended` absences, so it is no reason to keep apologies."""
    member, gone = tx.act.person, {meeting.meeting.id, *(absence.id for absence in ended)}
    others = (cover for cover in list_meeting_cover(tx, meeting.meeting, with_requests=True) if cover.is_for_absence)
    has_own_apologies = any(choice.member == member for choice in tx.cover_choices([meeting.meeting.id]))
    for cover in others:
        if cover.given_by == member and (cover.called_for not in gone or (cover.meeting and has_own_apologies)):
            return False
    return sent_apologies(tx, meeting, member)


def lock_running_meeting(tx: Transaction, body: str) -> MeetingFacts | None:
    """Return the meeting that is under way, unless it is only being written up afterwards."""
    meeting = load_meeting(tx, meeting_id) if (meeting_id := tx.sitting_now(body)) else None
    now = tx.now()
    return meeting if meeting is not None and now <= meeting.meeting.held_at + TOGETHER else None


def lock_meetings_ahead(tx: Transaction, body: str) -> list[MeetingFacts]:
    """Return the meetings that have not started. Lock them before the mandates, as when a motion is put."""
    meetings = (load_meeting(tx, meeting.id) for meeting in tx.meetings(body, after=tx.now()))
    return [meeting for meeting in meetings if meeting is not None and meeting.sitting.state is SittingState.CALLED]
