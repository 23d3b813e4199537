"""Tell a member that the holder of their proxy is missing a meeting, and keep that message true."""

from __future__ import annotations

from bot.services.common.cover import list_meeting_cover
from bot.services.people.at_meeting import retell_at
from bot.services.people.attendance import load_attendance_list
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_hours import dispersed
from storage.facts import Mandate, MandateKind, OfferState, SittingState
from storage.transaction import Transaction

KIND = "proxy-holder-away"
APOLOGIES, ABSENT, EXPECTED, PRESENT, COVERED, ENDED = "away", "absent", "back", "present", "covered", "ended"
WARNINGS = frozenset({APOLOGIES, ABSENT})


def update_proxy_notices(
    tx: Transaction, meeting: MeetingFacts, changed: Mandate | None = None, *, is_attendance_taken: bool = False
) -> None:
    """Send or update the message about each proxy for a meeting. `changed` is cover that may just have ended.

    While members are still recording their own arrival, someone who is not listed is not yet absent.
    """
    cover = list_meeting_cover(tx, meeting.meeting, with_requests=True)
    mandates = {mandate.id: mandate for mandate in (*cover, changed) if mandate is not None}
    is_open = meeting.sitting.state in (SittingState.CALLED, SittingState.SITTING)
    is_in_time = is_open and dispersed(meeting.terms, meeting.meeting, tx.now()) is None
    for proxy in (mandate for mandate in mandates.values() if mandate.kind is MandateKind.PROXY):
        sent = _list_sent(tx, meeting, proxy)
        is_warned = bool(sent) and sent[-1] in WARNINGS
        state = _find_state(tx, meeting, proxy, cover, is_missed=is_attendance_taken or is_warned)
        # Slack does not notify anyone of an edit, so each new absence has a message of its own.
        if state in WARNINGS and not is_warned:
            if is_in_time and (state == APOLOGIES or proxy.instruction is None):
                _send(tx, meeting, proxy, state, len(sent))
        elif sent and state != sent[-1]:
            _send(tx, meeting, proxy, state, len(sent) - 1)


def _find_state(
    tx: Transaction, meeting: MeetingFacts, proxy: Mandate, cover: list[Mandate], *, is_missed: bool
) -> str:
    if proxy.ended_at or proxy.state is OfferState.DECLINED:
        return ENDED
    if meeting.there.get(proxy.holder or "") == proxy.person:
        return PRESENT
    has_begun = meeting.sitting.state is not SittingState.CALLED
    deputies = (other for other in cover if (other.kind, other.state) == (MandateKind.ALTERNATE, OfferState.ACCEPTED))
    has_deputy = any(deputy.seat == proxy.seat and deputy.given_at > proxy.given_at for deputy in deputies)
    if proxy.seat in meeting.there or (has_deputy and not has_begun):
        return COVERED
    attendance = load_attendance_list(tx, meeting.meeting.id)
    if proxy.person in attendance.apologies.values():
        return APOLOGIES
    return ABSENT if has_begun and (is_missed or proxy.person in attendance.absent.values()) else EXPECTED


def _list_sent(tx: Transaction, meeting: MeetingFacts, proxy: Mandate) -> list[str]:
    """Return what each message about this proxy says now, oldest first."""
    states: list[str] = []
    while message := tx.parcel(f"{KIND}:{_make_key(meeting, proxy, len(states))}:{proxy.given_by}"):
        states.append(str(message.data.get("state", APOLOGIES)))
    return states


def _make_key(meeting: MeetingFacts, proxy: Mandate, number: int) -> str:
    return f"{meeting.meeting.id}:{proxy.id}:{number}"


def _send(tx: Transaction, meeting: MeetingFacts, proxy: Mandate, state: str, number: int) -> None:
    key, is_instructed = _make_key(meeting, proxy, number), proxy.instruction is not None
    retell_at(tx, KIND, meeting, proxy.given_by, key, seat=proxy.holder, instructed=is_instructed, state=state)
    tx.redraw(key=f"absent-asked:{meeting.meeting.id}:{proxy.given_by}")
