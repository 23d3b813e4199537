"""Keep a member's receipt for the proxy votes that are lodged for a meeting."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.people.at_meeting import load_meeting
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_messages import retell_at
from bot.services.people.proxy_instructions import list_live_instructions
from storage.facts import SittingState
from storage.message_keys import is_key_of, make_key, name_repeat

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.people.proxy_instructions import Instructions
    from storage.facts import AgendaItem, OutboxMessage
    from storage.transaction import Transaction

RECEIPT = "proxy-votes"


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
    sent = _list_sent(tx, meeting.meeting.id, mandate.given_by)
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
    if sent := _list_sent(tx, meeting.meeting.id, member):
        _post(tx, meeting, member, len(sent) - 1, {**sent[-1].data, "state": "disowned"})


def has_apologies_message(tx: Transaction, meeting: str, member: str) -> bool:
    """Return whether a member's apologies have a message of their own. Until they do, the receipt shows them."""
    return tx.posted_at(make_key("absent-asked", meeting, member)) is not None


def will_confirm_apologies(tx: Transaction, meeting: str, member: str) -> bool:
    """Return whether this transaction has queued a new receipt that will show the member's apologies."""
    queued = (key for key in tx.posted_to(member) if is_key_of(key, RECEIPT, meeting))
    return any(tx.posted_at(key) is None for key in queued) and not has_apologies_message(tx, meeting, member)


def _list_sent(tx: Transaction, meeting: str, member: str) -> list[OutboxMessage]:
    sent: list[OutboxMessage] = []
    while message := tx.parcel(make_key(RECEIPT, name_repeat(meeting, len(sent)), member)):
        sent.append(message)
    return sent


def _post(tx: Transaction, meeting: MeetingFacts, member: str, number: int, data: dict[str, object]) -> None:
    facts = {name: value for name, value in data.items() if name != "meeting"}
    retell_at(tx, RECEIPT, meeting, member, name_repeat(meeting.meeting.id, number), **facts)
