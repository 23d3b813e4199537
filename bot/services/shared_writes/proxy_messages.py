"""Keep a member's receipt for their proxy votes, and tell them if their deputy or holder is missing a meeting."""

from dataclasses import replace

from bot.rules.decision.quorum_questions import find_named_in_quorum
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.cover import drop_wider_proxies, list_accepted_cover, list_meeting_cover
from bot.services.participants.meeting_facts import MeetingFacts, dispersed
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.proxy_instructions import Instructions, list_live_instructions
from bot.services.shared_writes.meeting_messages import retell_at
from storage.facts import AgendaItem, Mandate, MandateKind, OfferState, OutboxMessage, SittingState
from storage.message_keys import is_key_of, make_key, name_repeat
from storage.transaction import Transaction

KINDS = {MandateKind.PROXY: "proxy-holder-away", MandateKind.ALTERNATE: "deputy-away"}
APOLOGIES, ABSENT, EXPECTED, PRESENT, COVERED, ENDED = "away", "absent", "back", "present", "covered", "ended"
WARNINGS = frozenset({APOLOGIES, ABSENT})

RECEIPT = "proxy-votes"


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
        sent = _list_notice_states(tx, meeting, mandate)
        is_warned = bool(sent) and sent[-1] in WARNINGS
        state = _find_state(tx, meeting, mandate, cover, is_missed=is_attendance_taken or is_warned)
        # Slack does not notify anyone of an edit, so each new absence has a message of its own.
        if state in WARNINGS and not is_warned:
            is_free_proxy = mandate.kind is MandateKind.PROXY and mandate.instruction is None
            if is_in_time and (state == APOLOGIES or is_free_proxy):
                _send(tx, meeting, mandate, state, len(sent))
        elif sent and state != sent[-1]:
            _send(tx, meeting, mandate, state, len(sent) - 1)
    _end_replaced_warnings(tx, meeting, cover)


def _end_replaced_warnings(tx: Transaction, meeting: MeetingFacts, cover: list[Mandate]) -> None:
    """A deputy's period gives way as soon as other cover is requested, but a warning lasts until that is accepted."""
    periods = list_accepted_cover(tx, meeting.body.id)
    for mandate in (period for period in periods if meeting.meeting.id in period.exception_ids):
        sent = _list_notice_states(tx, meeting, mandate)
        if sent and sent[-1] in WARNINGS and _find_state(tx, meeting, mandate, cover, is_missed=True) == COVERED:
            _send(tx, meeting, mandate, COVERED, len(sent) - 1)


def _find_state(
    tx: Transaction, meeting: MeetingFacts, mandate: Mandate, cover: list[Mandate], *, is_missed: bool
) -> str:
    if mandate.ended_at or mandate.state is OfferState.DECLINED:
        return ENDED
    applying = drop_wider_proxies(cover)
    if mandate in cover and mandate not in applying:
        return COVERED
    if meeting.there.get(mandate.holder or mandate.seat) == mandate.person:
        return PRESENT
    has_begun = meeting.sitting.state is not SittingState.CALLED
    attendance = load_attendance_list(tx, meeting.meeting.id)
    usable = (other for other in applying if other.instruction or other.person not in attendance.apologies.values())
    if mandate.seat in meeting.there or (
        not has_begun and any(_is_replaced_by(meeting, mandate, other) for other in usable)
    ):
        return COVERED
    if mandate.person in attendance.apologies.values():
        return APOLOGIES
    return ABSENT if has_begun and (is_missed or mandate.person in attendance.absent.values()) else EXPECTED


def _is_replaced_by(meeting: MeetingFacts, mandate: Mandate, other: Mandate) -> bool:
    """Return whether other cover takes over. A proxy is not enough for a member whom the quorum names."""
    if other.person == mandate.person or (other.seat, other.state) != (mandate.seat, OfferState.ACCEPTED):
        return False
    if other.kind is MandateKind.PROXY:
        return mandate.kind is MandateKind.ALTERNATE and mandate.seat not in find_named_in_quorum(meeting.terms)
    return other.is_for_absence or (mandate.kind is MandateKind.PROXY and other.given_at > mandate.given_at)


def _list_notice_states(tx: Transaction, meeting: MeetingFacts, mandate: Mandate) -> list[str]:
    """Return what each message about this cover says now, oldest first."""
    states: list[str] = []
    kind = KINDS[mandate.kind]
    while message := tx.message(make_key(kind, _name_notice(meeting, mandate, len(states)), mandate.given_by)):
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


def send_receipt(
    tx: Transaction,
    meeting: MeetingFacts,
    instructions: Instructions,
    *,
    is_agenda_changed: bool = False,
    separated: str = "",
) -> None:
    """Show the member their proxy votes. Slack notifies no one of an edit, so only their own change is one."""
    mandate, recorded = instructions.mandate, instructions.recorded.values()
    sent = _list_receipts(tx, meeting.meeting.id, mandate.given_by)
    is_new = not sent or is_agenda_changed or tx.act.person != mandate.given_by
    if is_new and sent:
        _post(tx, meeting, mandate.given_by, len(sent) - 1, {**sent[-1].data, "state": "replaced"})
    data: dict[str, object] = {"mandate": mandate.id, "is_agenda_changed": is_agenda_changed}
    data["revision"] = len(instructions.rows)
    if separated:
        data["separated"] = separated
    if (last := max(recorded, key=lambda row: row.at, default=None)) is not None:
        data |= {"by": last.recorded_by, "received": last.received, "received_on": str(last.received_on)}
    _post(tx, meeting, mandate.given_by, len(sent) - (not is_new), data)


def tell_proxy_voters(tx: Transaction, item: AgendaItem) -> None:
    """Tell the members who have a vote on an item that it was renamed or removed, once for each transaction."""
    held = tx.meeting(item.meeting)
    for instructions in reversed(list_live_instructions(tx, held)) if held else ():
        member = instructions.mandate.given_by
        is_told = any(is_key_of(key, RECEIPT, item.meeting) for key in tx.posted_to(member))
        if is_told or not instructions.has_vote_on(item.id) or is_item_hidden(tx, item.id, member):
            continue
        meeting = load_meeting(tx, item.meeting, lock=False)
        if meeting is not None and meeting.sitting.state in (SittingState.CALLED, SittingState.SITTING):
            send_receipt(tx, meeting, instructions, is_agenda_changed=True)


def tell_heading_voters(tx: Transaction, item: AgendaItem) -> None:
    """Tell the members whose vote stopped applying when an item left its heading. `item` still has that heading."""
    meeting = load_meeting(tx, item.meeting, lock=False)
    if meeting is None:
        return
    for instructions in list_live_instructions(tx, meeting.meeting):
        earlier = replace(instructions, agenda={**instructions.agenda, item.id: item}).find_row(item.id)
        is_lost = earlier is not None and earlier != instructions.find_row(item.id)
        if is_lost and not is_item_hidden(tx, item.id, instructions.mandate.given_by):
            send_receipt(tx, meeting, instructions, is_agenda_changed=True, separated=item.id)


def mark_disowned(tx: Transaction, meeting: MeetingFacts, member: str) -> None:
    """Update the member's receipt to say that they disputed what an officer lodged."""
    if sent := _list_receipts(tx, meeting.meeting.id, member):
        _post(tx, meeting, member, len(sent) - 1, {**sent[-1].data, "state": "disowned"})


def has_apologies_message(tx: Transaction, meeting: str, member: str) -> bool:
    """Return whether a member's apologies have a message of their own. Until they do, the receipt shows them."""
    return tx.posted_at(make_key("absent-asked", meeting, member)) is not None


def will_confirm_apologies(tx: Transaction, meeting: str, member: str) -> bool:
    """Return whether this transaction has queued a new receipt that will show the member's apologies."""
    queued = (key for key in tx.posted_to(member) if is_key_of(key, RECEIPT, meeting))
    return any(tx.posted_at(key) is None for key in queued) and not has_apologies_message(tx, meeting, member)


def _list_receipts(tx: Transaction, meeting: str, member: str) -> list[OutboxMessage]:
    sent: list[OutboxMessage] = []
    while message := tx.message(make_key(RECEIPT, name_repeat(meeting, len(sent)), member)):
        sent.append(message)
    return sent


def _post(tx: Transaction, meeting: MeetingFacts, member: str, number: int, data: dict[str, object]) -> None:
    facts = {name: value for name, value in data.items() if name != "meeting"}
    retell_at(tx, RECEIPT, meeting, member, name_repeat(meeting.meeting.id, number), **facts)
