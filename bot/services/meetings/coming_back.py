"""End a member's absence: the cover ends, votes already cast stand, and a named deputy stays named."""

from __future__ import annotations

from dataclasses import dataclass

from bot.rules.facts.findings import Refusal
from bot.services.alternates.mandate_answers import MandateEnded, end, found_mandate
from bot.services.alternates.returns import AskToReturn, ReturnAsked, ask_to_return
from bot.services.common.cover import ENDED_ON_REQUEST, is_current, is_in_force, list_cover_at, list_meeting_cover
from bot.services.common.messages import notify, notify_about_body
from bot.services.common.permissions import check_timing, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.meetings.apologies import sent_apologies
from bot.services.meetings.attendance import NoteSelf, note_self
from bot.services.people.at_meeting import load_meeting
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_hours import TOGETHER
from bot.services.record.owing_votes import owing
from bot.services.record.rules_input import load_facts
from storage.facts import Act, Mandate, Nomination, OfferState, PresenceState, SittingState
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ComeBack:
    """`mandate` is the cover for the absence."""

    act: Act
    mandate: str


@dataclass(frozen=True, slots=True, kw_only=True)
class EndUncoveredAbsence:
    """`report` identifies the message about the absence, and `meetings` are those for which it sent apologies."""

    act: Act
    body: str
    report: str
    meetings: tuple[str, ...]


def end_uncovered_absence(tx: Transaction, command: EndUncoveredAbsence) -> Refusal | None:
    """End an absence that an officer recorded with no deputy, by withdrawing the apologies that it sent.

    Apologies stay for any meeting for which the member has arranged cover.
    """
    body, member = tx.body(command.body), command.act.person
    if body is None:
        return refuse_unknown("no-such-body")
    for meeting in lock_meetings_ahead(tx, body.id):
        if meeting.meeting.id in command.meetings and _is_away_uncovered(tx, meeting):
            note_self(tx, NoteSelf(act=command.act, meeting=meeting.meeting.id, state=PresenceState.EXPECTED))
    if (report := tx.parcel(f"absence-recorded:{command.report}:{member}")) is not None and report.data:
        facts = {**report.data, "has_ended": True}
        notify_about_body(tx, "absence-recorded", body, member, command.report, data=facts, anew=True)
    return None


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
    in_force = [m for m in list_cover_at(tx, body.id, tx.now()) if m.given_by == mandate.given_by and m.is_for_absence]
    ending = in_force if mandate in in_force else [mandate]
    for cover in ending:
        if running is not None and cover in in_force and running.there.get(cover.seat) == cover.person:
            return ask_to_return(tx, AskToReturn(act=command.act, mandate=cover.id))
    for cover in ending:
        end(tx, body, cover, ENDED_ON_REQUEST, keeps_votes=True)
    for meeting in meetings:
        if _were_apologies_for(tx, meeting, ending):
            note_self(tx, NoteSelf(act=command.act, meeting=meeting.meeting.id, state=PresenceState.EXPECTED))
    ask_for_returned_votes(tx, body.id, mandate.given_by, mandate.id)
    return MandateEnded(mandate=mandate.id, body=body.id, kind=mandate.kind, seat=mandate.seat)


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
            if person == member:
                notify(tx, "reminder", vote, member, f"{vote.id}:{seat}:{cover}", data={"seat": seat})


def _has_ended_since(offer: Nomination, mandate: Mandate) -> bool:
    is_since = bool(offer.answered_at and mandate.ended_at and offer.answered_at >= mandate.ended_at)
    return is_since and (offer.seat, offer.state) == (mandate.seat, OfferState.ENDED)


def _were_apologies_for(tx: Transaction, meeting: MeetingFacts, ended: list[Mandate]) -> bool:
    """Return whether the member has sent apologies for a meeting in these periods, and has no other cover for it."""
    is_in_period = any(cover.ends_at and is_in_force(cover, meeting.meeting.held_at) for cover in ended)
    return is_in_period and _is_away_uncovered(tx, meeting)


def _is_away_uncovered(tx: Transaction, meeting: MeetingFacts) -> bool:
    member, others = tx.act.person, list_meeting_cover(tx, meeting.meeting, with_requests=True)
    if any(cover.given_by == member and cover.is_for_absence for cover in others):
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
