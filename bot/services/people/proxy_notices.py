"""Tell a member that their deputy, or the holder of their proxy, is missing a meeting, and keep that message true."""

from __future__ import annotations

from bot.services.common.cover import list_meeting_cover
from bot.services.people.attendance import load_attendance_list
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_hours import dispersed
from bot.services.people.meeting_messages import retell_at
from storage.facts import Mandate, MandateKind, OfferState, SittingState
from storage.message_keys import make_key
from storage.transaction import Transaction

KINDS = {MandateKind.PROXY: "proxy-holder-away", MandateKind.ALTERNATE: "deputy-away"}
APOLOGIES, ABSENT, EXPECTED, PRESENT, COVERED, ENDED = "away", "absent", "back", "present", "covered", "ended"
WARNINGS = frozenset({APOLOGIES, ABSENT})


def update_proxy_notices(
    tx: Transaction, meeting: MeetingFacts, changed: Mandate | None = None, *, is_attendance_taken: bool = False
) -> None:
    """Send or update the message about all cover for a meeting. `changed` is cover that may just have ended.

    While members are still recording their own arrival, someone who is not listed is not yet absent.
    """
    cover = list_meeting_cover(tx, meeting.meeting, with_requests=True)
    mandates = {mandate.id: mandate for mandate in (*cover, changed) if mandate is not None}
    is_open = meeting.sitting.state in (SittingState.CALLED, SittingState.SITTING)
    is_in_time = is_open and dispersed(meeting.terms, meeting.meeting, tx.now()) is None
    for mandate in (entry for entry in mandates.values() if entry.is_for_absence):
        sent = _list_sent(tx, meeting, mandate)
        is_warned = bool(sent) and sent[-1] in WARNINGS
        state = _find_state(tx, meeting, mandate, cover, is_missed=is_attendance_taken or is_warned)
        # Slack does not notify anyone of an edit, so each new absence has a message of its own.
        if state in WARNINGS and not is_warned:
            is_free_proxy = mandate.kind is MandateKind.PROXY and mandate.instruction is None
            if is_in_time and (state == APOLOGIES or is_free_proxy):
                _send(tx, meeting, mandate, state, len(sent))
        elif sent and state != sent[-1]:
            _send(tx, meeting, mandate, state, len(sent) - 1)


def _find_state(
    tx: Transaction, meeting: MeetingFacts, mandate: Mandate, cover: list[Mandate], *, is_missed: bool
) -> str:
    if mandate.ended_at or mandate.state is OfferState.DECLINED:
        return ENDED
    if meeting.there.get(mandate.holder or mandate.seat) == mandate.person:
        return PRESENT
    has_begun = meeting.sitting.state is not SittingState.CALLED
    attendance = load_attendance_list(tx, meeting.meeting.id)
    usable = (other for other in cover if other.instruction or other.person not in attendance.apologies.values())
    if mandate.seat in meeting.there or (not has_begun and any(_is_replaced_by(mandate, other) for other in usable)):
        return COVERED
    if mandate.person in attendance.apologies.values():
        return APOLOGIES
    return ABSENT if has_begun and (is_missed or mandate.person in attendance.absent.values()) else EXPECTED


def _is_replaced_by(mandate: Mandate, other: Mandate) -> bool:
    """Return whether other cover takes over: any for a deputy, or a deputy who was asked later for a proxy."""
    if other.person == mandate.person or (other.seat, other.state) != (mandate.seat, OfferState.ACCEPTED):
        return False
    if mandate.kind is MandateKind.ALTERNATE:
        return other.is_for_absence
    return other.kind is MandateKind.ALTERNATE and other.given_at > mandate.given_at


def _list_sent(tx: Transaction, meeting: MeetingFacts, mandate: Mandate) -> list[str]:
    """Return what each message about this cover says now, oldest first."""
    states: list[str] = []
    kind = KINDS[mandate.kind]
    while message := tx.parcel(make_key(kind, _name_notice(meeting, mandate, len(states)), mandate.given_by)):
        states.append(str(message.data.get("state", APOLOGIES)))
    return states


def _name_notice(meeting: MeetingFacts, mandate: Mandate, number: int) -> str:
    return f"{meeting.meeting.id}:{mandate.id}:{number}"


def _send(tx: Transaction, meeting: MeetingFacts, mandate: Mandate, state: str, number: int) -> None:
    key, is_instructed = _name_notice(meeting, mandate, number), mandate.instruction is not None
    name = user.name if (user := tx.person(mandate.person)) else ""
    facts = (
        {"seat": mandate.holder, "instructed": is_instructed}
        if mandate.holder
        else {"who": mandate.person, "name": name}
    )
    retell_at(tx, KINDS[mandate.kind], meeting, mandate.given_by, key, state=state, **facts)
