"""Queue the messages about a meeting: its notice, agenda and panel, and the summaries and receipts of its record."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime

from bot.rules.facts.record import Channel
from bot.services.participants.contacts import list_outside, told_alone
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts, list_agenda_posts
from bot.services.participants.meeting_roles import (
    list_agenda_recipients,
    list_direct_attendees,
    list_meeting_deputies,
    load_meeting,
    members,
)
from bot.services.results.meeting_records import FILE_QUESTION, MinutesFile, find_stored_data, parse_file
from bot.services.results.write_ups import (
    MAX_HOLD,
    MAX_IN_BATCH,
    RECEIPT,
    SUMMARY,
    Batch,
    find_held_batch,
    has_card,
    list_held_batches,
)
from bot.services.shared_writes.messages import copy_outside
from bot.services.shared_writes.sittings import change
from storage.facts import Decision, ItemState, SittingState
from storage.message_keys import get_subject, is_key_of, make_key, name_agenda, name_scheduled_meeting
from storage.message_kinds import list_kinds
from storage.message_traits import Sending
from storage.transaction import Transaction


def refresh_panel(tx: Transaction, house: MeetingFacts) -> None:
    """Post the meeting's panel in the channel, or update it without waiting behind redraws."""
    key = make_key("meeting-panel", house.meeting.id)
    _queue_message(tx, "meeting-panel", house, house.body.channel, key, share=True)


def limit_to_own_messages(tx: Transaction, meeting: MeetingFacts, member: str) -> None:
    """Say that a member's reply about a meeting shows only to them, the channel and the secretariat."""
    tx.limit_redraws(member, meeting.body.channel, *tx.officers(meeting.body.id, SECRETARIAT))


def post_agenda(
    tx: Transaction,
    house: MeetingFacts,
    at: datetime,
    *,
    is_update: bool = False,
    with_papers: bool = False,
    agreed_by: tuple[str, ...] = (),
) -> bool:
    """Post the agenda in the channel, and send it to each member, deputy and standing attendee.

    A very large committee's members get a copy only if an item is confidential. Returns whether members got one.
    For those in `agreed_by`, the copy replaces their request to agree it.
    """
    about = name_agenda(house.meeting.id, at)
    posts = " ".join(dict.fromkeys((*list_agenda_posts(house.sitting), at.isoformat())))
    change(tx, house, agenda_posts=posts, agenda_edited_at=None)
    data = {"update": True} if is_update else {"with_papers": True} if with_papers else {}
    announce_at(tx, "agenda", house, about, **data)
    told = list_agenda_recipients(tx, house)
    for person in dict.fromkeys((*told, *list_meeting_deputies(tx, house), *list_direct_attendees(tx, house))):
        own = {"has_agreed": True} if person in agreed_by else {}
        tell_at(tx, "agenda", house, person, about, **data, **own)
    return bool(told)


def announce_at(tx: Transaction, kind: str, house: MeetingFacts, about: str = "", **data: object) -> None:
    """Queue a message about a meeting for the body's channel."""
    _queue_message(tx, kind, house, house.body.channel, make_key(kind, about or house.meeting.id), data=data)
    copy_outside(tx, kind, house.body.id, about or house.meeting.id, {"meeting": house.meeting.id, **data})


def tell_at(tx: Transaction, kind: str, house: MeetingFacts, person: str, about: str = "", **data: object) -> None:
    """Queue a direct message about a meeting for one person."""
    about = about or house.meeting.id
    _queue_message(tx, kind, house, person, make_key(kind, about, person), data=data)


def retell_at(tx: Transaction, kind: str, house: MeetingFacts, person: str, about: str = "", **data: object) -> None:
    """Queue an update of a person's message about a meeting, after its request has been answered."""
    about = about or house.meeting.id
    _queue_message(tx, kind, house, person, make_key(kind, about, person), data=data, share=True)


def _queue_message(
    tx: Transaction,
    kind: str,
    meeting: MeetingFacts,
    to: str,
    key: str,
    *,
    data: Mapping[str, object] | None = None,
    share: bool = False,
) -> None:
    payload = {"meeting": meeting.meeting.id, **(data or {})}
    tx.post(kind, body=meeting.body.id, to=to, key=key, data=payload, share=share)


def noticed(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Return who gets the notice of a meeting: members, their deputies and the secretariat."""
    return tuple(dict.fromkeys((*list_members_and_deputies(tx, house), *tx.officers(house.body.id, SECRETARIAT))))


def list_guests(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the guests who can be messaged: those for the whole meeting, and those for an item still on its agenda."""
    invited = [
        invitation.person
        for invitation in tx.invitations(meeting.meeting.id)
        if (item := tx.item(invitation.item)) is not None and item.state is not ItemState.NOT_TAKEN
    ]
    guests = dict.fromkeys((*invited, *tx.guests(meeting.meeting.id)))
    known = tx.people(guests) if guests else {}
    return tuple(guest for guest in guests if guest in known)


def list_told_of_changes(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return who gets a direct message if a meeting's date or venue changes, or it is cancelled."""
    return tuple(dict.fromkeys((*noticed(tx, meeting), *list_guests(tx, meeting))))


def list_members_and_deputies(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the members and deputies who get direct messages. A very large committee's members use the channel."""
    return tuple(dict.fromkeys((*told_alone(members(meeting)), *list_meeting_deputies(tx, meeting))))


def list_invited(tx: Transaction, meeting: MeetingFacts) -> frozenset[str]:
    """Return everyone who is invited to a meeting, whether they hear of it directly or in the channel."""
    attendees = tx.attendees(meeting.body.id).values()
    return frozenset({*members(meeting), *attendees, *list_told_of_changes(tx, meeting)})


def send_missed_notices(tx: Transaction, body: str, deputy: str) -> None:
    """Send a new deputy the notice and agenda of each meeting that has been called and that they hear about."""
    for meeting in _list_called(tx, body):
        if deputy in list_meeting_deputies(tx, meeting):
            tell_at(tx, "meeting-notice", meeting, deputy)
            send_missed_agenda(tx, meeting, deputy)


def send_notices_to_appointee(tx: Transaction, body: str, person: str) -> None:
    """Send someone who has just been appointed what others in their role were sent about each called meeting."""
    for meeting in _list_called(tx, body):
        is_member, is_emailed = person in members(meeting), person in list_outside(tx, body)
        if is_member or is_emailed or person in tx.officers(body, SECRETARIAT):
            _send_notice(tx, meeting, person)
        if is_emailed or person in (*list_agenda_recipients(tx, meeting), *list_direct_attendees(tx, meeting)):
            send_missed_agenda(tx, meeting, person)


def _send_notice(tx: Transaction, meeting: MeetingFacts, person: str) -> None:
    if moved := tx.movings(meeting.meeting.id):
        tell_at(tx, "meeting-moved", meeting, person, moved[-1].id, moving=moved[-1].id)
    else:
        tell_at(tx, "meeting-notice", meeting, person)


def _list_called(tx: Transaction, body: str) -> Iterator[MeetingFacts]:
    for upcoming in tx.meetings(body, after=tx.now()):
        sitting = tx.sitting(upcoming.id)
        if sitting is None or sitting.state is not SittingState.CALLED:
            continue
        # A meeting from the committee's calendar has no notice, so members first hear of it with its agenda.
        is_announced = sitting.called_by or sitting.papers_sent_at or sitting.agenda_agreed_at
        if is_announced and (meeting := load_meeting(tx, upcoming.id, lock=False)) is not None:
            yield meeting


def send_missed_agenda(tx: Transaction, meeting: MeetingFacts, person: str) -> None:
    if (posted_at := meeting.sitting.papers_sent_at or meeting.sitting.agenda_agreed_at) is not None:
        tell_at(tx, "agenda", meeting, person, name_agenda(meeting.meeting.id, posted_at))


def name_day_before(tx: Transaction, house: MeetingFacts) -> str:
    """Return the subject of the reminder on the day before a meeting. It changes each time the meeting moves."""
    moved = tx.movings(house.meeting.id)
    return name_scheduled_meeting(house.meeting.id, moved[-1].id if moved else None)


def hold_motion(tx: Transaction, motion: Decision, *, is_agreed: bool = False) -> Batch | None:
    """Put a motion whose votes or result are being recorded in a batch. Return None for a vote taken in Slack."""
    tabled = tx.tabled(motion.id) if motion.channel is Channel.MEETING else None
    if tabled is None or tx.sitting_now(motion.body) != tabled.meeting:
        return None
    if has_card(tx, motion) and not is_agreed:
        return find_held_batch(tx, motion)
    return add_to_batch(tx, motion.body, tabled.meeting, motion.id)


def add_to_batch(tx: Transaction, body: str, meeting: str, entry: str) -> Batch:
    """Add an entry to a meeting's batch. One that is made once the batch is due, or full, starts another.

    If the meeting is not in progress, nothing is held, and what one transaction enters shares a receipt.
    """
    is_sitting = tx.sitting_now(body) == meeting
    held = list_held_batches(tx, body, meeting, SUMMARY if is_sitting else RECEIPT)
    if (batch := next((batch for batch in held if entry in batch.entries), None)) is not None:
        return batch
    if held and len(held[-1].entries) < MAX_IN_BATCH:
        batch = replace(held[-1], entries=(*held[-1].entries, entry))
    else:
        due_at = tx.now() + MAX_HOLD if is_sitting else tx.now()
        batch = Batch(meeting=meeting, body=body, due_at=due_at, name=tx.new_id(), entries=(entry,))
    if is_sitting and (committee := tx.body(body)) is not None:
        queue_summary(tx, batch, committee.channel)
    return batch


def remove_from_batch(tx: Transaction, meeting: str, entry: str, kinds: Iterable[str] = (SUMMARY, RECEIPT)) -> None:
    """Take an entry off the held summary and receipts, and drop any that has nothing else to say."""
    for key, data, _ in [message for kind in kinds for message in tx.held_messages(meeting, kind)]:
        entries = str(data.get("entries", "")).split()
        if entries == [entry]:
            tx.discard_held_messages([key])
        elif entry in entries:
            tx.replace_message_data(key, {**data, "entries": " ".join(other for other in entries if other != entry)})


def remove_from_sent_receipts(tx: Transaction, meeting: str, entry: str) -> None:
    """Keep a ratification off the receipts that went out while it was unconfirmed, because it now gets a new one."""
    held = {message.key for message in tx.held_messages(meeting, RECEIPT)}
    for message in tx.meeting_messages(meeting):
        if is_key_of(message.key, RECEIPT) and message.key not in held:
            entries = str(message.data.get("entries", "")).split()
            if entry in entries and (others := [other for other in entries if other != entry]):
                tx.replace_message_data(message.key, {**message.data, "entries": " ".join(others)})


def queue_summary(tx: Transaction, batch: Batch, channel: str) -> None:
    """Queue a batch's summary, with a copy for each person who takes part by email."""
    for person in ("", *list_outside(tx, batch.body)):
        _queue(tx, SUMMARY, batch, person or channel, batch.get_key(SUMMARY, person))


def queue_receipts(tx: Transaction, batch: Batch, people: Iterable[str]) -> None:
    """Queue a batch's receipt for each of these people, or bring the one that is waiting up to date."""
    for person in sorted(set(people)):
        _queue(tx, RECEIPT, batch, person, batch.get_key(RECEIPT, person))


def _queue(tx: Transaction, kind: str, batch: Batch, to: str, key: str) -> None:
    data = {"meeting": batch.meeting, "batch": batch.id, "entries": " ".join(batch.entries)}
    tx.post(kind, body=batch.body, to=to, key=key, data=data, not_before=batch.due_at, share=True)


def reuse_summary(tx: Transaction, meeting: str, channel: str, key: str) -> None:
    """Let the closing summary, under `key`, take the place of the last one if nothing has been entered since.

    Call this before `release_batches`.
    """
    if tx.held_messages(meeting, SUMMARY) or tx.has_message(key):
        return
    sent = (row.key for row in tx.meeting_messages(meeting) if row.to == channel and is_key_of(row.key, SUMMARY))
    if last := max(sent, key=lambda name: tx.posted_at(name) or tx.now(), default=""):
        tx.put_in_place(key, last)


def release_batches(tx: Transaction, meeting: str) -> None:
    """Send what a closed meeting has held. A summary that is still held is dropped, as the closing one replaces it."""
    keys = [message.key for kind in (SUMMARY, RECEIPT) for message in tx.held_messages(meeting, kind)]
    for tabled in tx.tabled_at(meeting):
        keys += [
            message.key
            for kind in (*list_kinds(Sending.HELD_WITH_MOTION), *list_kinds(Sending.HELD_WITHOUT_CARD))
            for message in tx.status_messages(tabled.decision, kind)
        ]
        tx.changed(decision=tabled.decision)
    for answer in tx.answered_by(meeting):
        tx.changed(decision=answer.decision)
    tx.release_messages(keys)


def ask_about_file(tx: Transaction, meeting: MeetingFacts, file: MinutesFile) -> None:
    """Ask the secretariat, or else the person who uploaded the file, to replace it or keep it.

    Earlier questions are marked as replaced, or else each of them would ask again.
    """
    question, people = tx.new_id(), tx.officers(meeting.body.id, SECRETARIAT) or (file.by,)
    for earlier in tx.summarise_messages(meeting.body.id, people, (FILE_QUESTION,)):
        if earlier.data.get("meeting") == meeting.meeting.id and not earlier.data.get("is_replaced"):
            retell_at(tx, FILE_QUESTION, meeting, earlier.to, get_subject(earlier.key), is_replaced=True)
    for person in people:
        tell_at(tx, FILE_QUESTION, meeting, person, question)


def report_confidential_item(tx: Transaction, meeting: MeetingFacts, item: str) -> None:
    """Ask about the meeting's file if it may describe an item that has just been made confidential."""
    data = find_stored_data(tx, meeting.body.id, meeting.meeting.id) or {}
    file = parse_file(data.get("file"))
    if file is not None and item in file.items and tx.upload(file.upload) is not None:
        ask_about_file(tx, meeting, file)
