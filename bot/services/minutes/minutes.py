"""Send a meeting's draft minutes to the members, and record their approval at the next meeting.

Someone can also record that they wrote down the audit log's verification code, which makes tampering detectable.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import timedelta

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.automatic_items import drop_minutes_items, takes_other_business
from bot.services.agenda.items import is_withdrawn
from bot.services.agenda.notes import save_meeting_drafts
from bot.services.checks.permissions import Phase, not_met
from bot.services.decisions.recorded_attendance import list_business_ids
from bot.services.meetings.quorum import inquorate_there, without_unsent, without_unsent_deputies
from bot.services.meetings.write_up_attendance import check_list_is_known
from bot.services.minutes.stored import StoreCopies, find_stored
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.contacts import told_alone
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts, before_its_time
from bot.services.participants.meeting_roles import (
    list_direct_attendees,
    load_meeting,
    map_meeting_deputies,
    members,
    out_of_phase,
    unfit_at,
    without_unconfirmed_nominee,
)
from bot.services.results.disputes import is_disputed
from bot.services.results.doubts import list_unconfirmed_seats
from bot.services.results.meeting_records import find_entry, is_waiting, list_draft_updates, list_entries
from bot.services.results.outcomes import awaits_second_person, ended
from bot.services.results.second_person import find_meeting_doubt, list_newcomer_seats, map_leavers
from bot.services.shared_writes.confirmations import hold_entry
from bot.services.shared_writes.meeting_messages import (
    add_to_batch,
    announce_at,
    list_members_and_deputies,
    queue_receipts,
    retell_at,
    tell_at,
)
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.shared_writes.sittings import change, tick
from storage.facts import Act, Checkpoint, ItemKind, Meeting, MinutesState, Sitting, SittingState
from storage.facts.meeting_entries import EntryKind, MeetingEntry
from storage.facts.record_corrections import CorrectionState
from storage.message_keys import make_key, name_confirmed_minutes, name_draft_minutes
from storage.queries.inbox import service_result
from storage.transaction import Transaction

KIND = "minutes-ready"
WAIT = timedelta(minutes=30)
"""Until this long after the close, the secretary may still be working on the first request, and needs no second."""

APPROVED_ALREADY = Finding(code="minutes-not-due", met=False, reading="state")


def tell_if_all_confirmed(tx: Transaction, ident: str) -> None:
    """Call this after a confirmation. Each secretary is told once for each time that the meeting is closed."""
    meeting = load_meeting(tx, ident, lock=False)
    if meeting is None or meeting.sitting.state is not SittingState.CLOSED:
        return
    if meeting.sitting.minutes is not MinutesState.NONE or meeting.sitting.has_approved_minutes:
        return
    decisions = filter(None, (tx.decision(row.decision) for row in tx.tabled_at(ident)))
    motions = [motion for motion in decisions if awaits_second_person(motion.outcome)]
    entries = list_entries(tx, meeting.meeting)
    if not (motions or entries) or any(is_waiting(tx, entry) for entry in entries):
        return
    if any(awaits_second_person(ended(tx, motion)) for motion in motions):
        return
    due_at, data = (meeting.sitting.closed_at or tx.now()) + WAIT, {"meeting": ident, "is_confirmed": True}
    held_until = due_at if due_at > tx.now() else None
    for person in tx.officers(meeting.body.id, SECRETARIAT):
        if person != tx.act.person:
            key = _make_key(meeting, person)
            tx.post(KIND, body=meeting.body.id, to=person, key=key, data=data, not_before=held_until)


def _make_key(meeting: MeetingFacts, person: str) -> str:
    return make_key(KIND, name_confirmed_minutes(meeting.meeting.id, meeting.sitting.reopened_at), person)


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftToApprove:
    number: int
    amendment: str = ""
    """Names the text, if it has changed since the approval was recorded. A confirmation must then include this name."""


def find_draft_to_approve(tx: Transaction, entry: MeetingEntry) -> DraftToApprove | None:
    """Return None unless the entry approves a draft that was written in Quorate."""
    meeting = tx.meeting(entry.about) if entry.kind is EntryKind.MINUTES else None
    if meeting is None or meeting.earlier or (sitting := tx.sitting(meeting.id)) is None:
        return None
    accepted = [correction.at for correction in tx.corrections(meeting.id) if correction.taken]
    changed_at = max(filter(None, (*accepted, sitting.reopened_at, sitting.minutes_sent_at)), default=entry.at)
    number = len(accepted) + 1
    amendment = f"{entry.id}:{number}:{changed_at.timestamp():.0f}" if changed_at > entry.at else ""
    return DraftToApprove(number=number + len(list_draft_updates(tx, sitting)), amendment=amendment)


def refresh_approval_requests(tx: Transaction, amended: Meeting) -> None:
    """Update any request to confirm the approval of these minutes. It belongs to the meeting that approved them."""
    for later in tx.meetings(amended.body, after=amended.held_at):
        if find_entry(tx, later, amended.id) is not None:
            tx.changed(meeting=later.id)


@dataclass(frozen=True, slots=True, kw_only=True)
class SendMinutes:
    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesSent:
    meeting: str
    people: int


@dataclass(frozen=True, slots=True, kw_only=True)
class ApproveMinutes:
    """`meeting` is the meeting that the minutes record, not the one that approves them."""

    act: Act
    meeting: str
    is_outside: bool = False
    """What was approved is a document kept outside Quorate, and not Quorate's draft."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesApproved:
    meeting: str
    is_unconfirmed: bool = False
    awaits_nomination: bool = False
    awaits_deputy: bool = False


def send_minutes(
    tx: Transaction, command: SendMinutes, store_copies: StoreCopies | None = None
) -> MinutesSent | Refusal:
    """Send the draft minutes to every member to check. For a very large committee, post them in the channel."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "minutes-sending", meeting, command.act.person) or approved_already(meeting)
    if finding is None and meeting.sitting.minutes is MinutesState.DRAFT:
        finding = not_met(meeting.terms, "minutes-sent-already", "meeting")
    if finding is not None:
        return refuse_at(tx, "minutes-sending", finding, meeting)

    save_meeting_drafts(tx, meeting)
    meeting = change(tx, meeting, minutes=MinutesState.DRAFT, minutes_sent_at=tx.now())
    # The draft has been sent, so no one needs to be prompted.
    tx.discard_held_messages([_make_key(meeting, person) for person in tx.officers(meeting.body.id, SECRETARIAT)])
    tx.log(meeting.body.id, "slack:minutes:sent", {"meeting": meeting.meeting.id})
    if store_copies is not None:
        store_copies(tx, meeting.meeting.id)
    if meeting.sitting.reopened_at is not None:
        refresh_approval_requests(tx, meeting.meeting)
    people = members(meeting)

    for person in list_recipients(tx, meeting):
        tell_at(tx, "minutes-draft", meeting, person, name_draft(meeting))
    if not told_alone(people):
        announce_at(tx, "minutes-draft", meeting, name_draft(meeting))
    return MinutesSent(meeting=meeting.meeting.id, people=len(people))


def update_draft(tx: Transaction, meeting: str, store_copies: StoreCopies | None) -> None:
    """Store a sent draft again, after something that it gave as in doubt has been settled."""
    sitting = tx.sitting(meeting)
    stored = find_stored(tx, sitting.body, meeting) if sitting and sitting.minutes is MinutesState.DRAFT else None
    if store_copies is not None and stored is not None and stored.in_doubt:
        store_copies(tx, meeting)


def name_draft(meeting: MeetingFacts) -> str:
    """Return what the messages that send the draft are about. A reopened meeting's draft is sent afresh."""
    return name_draft_minutes(meeting.meeting.id, meeting.sitting.reopened_at)


def approved_already(house: MeetingFacts) -> Finding | None:
    """Return a finding if the minutes are approved and so can no longer change, or None."""
    return APPROVED_ALREADY if house.sitting.has_approved_minutes else None


def approve_minutes(
    tx: Transaction,
    command: ApproveMinutes,
    store_copies: StoreCopies | None = None,
    count_doubts: Callable[[Transaction, str, str], int] | None = None,
) -> MinutesApproved | Refusal:
    """Record that the quorate meeting in progress approved the minutes, and complete its agenda item for them.

    They stay a draft until the person in the chair confirms it, if someone else records it, and until any nominee or
    deputy whom the quorum needs is confirmed. Without `store_copies`, the approved text is stored when Quorate
    next starts. With `count_doubts`, whatever the meeting can settle about them comes first.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    is_fixed = command.is_outside and meeting.sitting.minutes is MinutesState.APPROVED
    finding = _check_approver(tx, meeting)
    if finding is None and (is_fixed or not meeting.sitting.awaits_approval):
        finding = APPROVED_ALREADY
    if finding is None and meeting.sitting.minutes is MinutesState.NONE and not command.is_outside:
        finding = not_met(meeting.terms, "minutes-not-sent", "meeting")
    approving_id = tx.sitting_now(meeting.body.id)
    approving = load_meeting(tx, approving_id) if approving_id is not None and finding is None else None
    if approving is None or (finding := _check_can_approve(tx, approving, meeting)) is not None:
        finding = finding or not_met(meeting.terms, "minutes-next-meeting", "meeting")
        return refuse_at(tx, "minutes-approval", finding, meeting)
    if count_doubts is not None and count_doubts(tx, command.meeting, tx.act.person):
        return refuse_at(tx, "minutes-approval", not_met(meeting.terms, "record-unsettled", "minutes"), meeting)
    nominee = _find_awaited_nominee(tx, approving)
    deputies = list_deputies_for_quorum(tx, approving if nominee else without_unconfirmed_nominee(tx, approving))
    is_unconfirmed = will_approval_wait(tx, approving, tx.act.person)
    if not meeting.sitting.has_approved_minutes:
        save_meeting_drafts(tx, meeting)  # Minutes that were read outside Quorate have never been sent.
    tick(tx, approving.meeting.id, ItemKind.MINUTES, meeting.meeting.id, tx.now())
    _tell_approvers(tx, approving, meeting)
    if is_unconfirmed:
        kind = EntryKind.OUTSIDE_MINUTES if command.is_outside else EntryKind.MINUTES
        hold_entry(tx, approving, kind, meeting.meeting.id, nominee=nominee, deputies=deputies)
    else:
        record_approval(tx, meeting, approving, store_copies, is_outside=command.is_outside)
    return MinutesApproved(
        meeting=meeting.meeting.id,
        is_unconfirmed=is_unconfirmed,
        awaits_nomination=bool(nominee),
        awaits_deputy=bool(deputies),
    )


def _check_approver(tx: Transaction, meeting: MeetingFacts) -> Finding | None:
    """The person in the chair now can sign the last minutes, even if they did not run that meeting."""
    current = tx.sitting_now(meeting.body.id)
    approving = load_meeting(tx, current, lock=False) if current else None
    if approving is not None and approving.presider == tx.act.person:
        return out_of_phase(meeting, Phase.AFTER)
    return unfit_at(tx, "minutes-approval", meeting, tx.act.person)


def will_approval_wait(tx: Transaction, meeting: MeetingFacts, author: str) -> bool:
    """Return whether minutes would stay a draft for now, if this person recorded that the meeting approved them."""
    return is_approval_unchecked(tx, meeting, author) or inquorate_there(without_unsent(tx, meeting)) is not None


def list_deputies_for_quorum(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the seats of the unconfirmed deputies, unless the meeting is quorate without them."""
    is_quorate = inquorate_there(without_unsent_deputies(tx, meeting)) is None
    return () if is_quorate else list_unconfirmed_seats(tx, meeting)


def _find_awaited_nominee(tx: Transaction, meeting: MeetingFacts) -> str | None:
    """Return the seat of the member whose unconfirmed nomination a quorate meeting depends on, if there is one."""
    if inquorate_there(without_unconfirmed_nominee(tx, meeting)) is None:
        return None
    return meeting.chair_seat if meeting.chair_seat in meeting.put_there else meeting.sitting.presiding


def _tell_approvers(tx: Transaction, approving: MeetingFacts, meeting: MeetingFacts) -> None:
    """Put the approval on the receipt of each member whom someone else marked as present."""
    batch = add_to_batch(tx, approving.body.id, approving.meeting.id, meeting.meeting.id)
    members = {person for seat, person in approving.there.items() if seat in approving.terms.seat_ids}
    checked_in = load_attendance_list(tx, approving.meeting.id).self_recorded
    queue_receipts(tx, batch, members.difference(checked_in, {tx.act.person}))


def is_approval_unchecked(tx: Transaction, meeting: MeetingFacts, author: str) -> bool:
    """Return whether a meeting's approval of minutes needs a second person. Signing them is its Chair's own act."""
    if author != meeting.presider or find_meeting_doubt(meeting):
        return True
    seats = list_newcomer_seats(tx, meeting)
    leavers = map_leavers(tx, meeting)
    there = {seat: person for seat, person in meeting.there.items() if seat not in seats}
    without = replace(meeting, there=there, holders={**meeting.holders, **dict.fromkeys(seats), **leavers})
    return bool(seats or leavers) and inquorate_there(without) is not None


def _check_can_approve(tx: Transaction, approving: MeetingFacts, meeting: MeetingFacts) -> Finding | None:
    is_later = approving.meeting.held_at > meeting.meeting.held_at
    if not (takes_other_business(approving) and is_later) or meeting.sitting.is_approval_void(approving.meeting.id):
        return not_met(meeting.terms, "minutes-next-meeting", "meeting")
    entry = find_entry(tx, approving.meeting, meeting.meeting.id)
    if entry is not None and entry.is_correct is None:
        return Finding(code="approval-unconfirmed", met=False, reading="state")
    if tx.record_corrections(meeting.meeting.id, CorrectionState.WAITING):
        return not_met(meeting.terms, "corrections-waiting", "minutes")
    for motion in filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting.meeting.id))):
        if motion.later_departures and is_disputed(tx, motion):
            return not_met(meeting.terms, "minutes-departure", "minutes", ref=motion.ref)
    items = (item for item in tx.items(approving.meeting.id) if item.kind is ItemKind.MINUTES)
    item = next((item for item in items if item.decision == meeting.meeting.id and not is_withdrawn(item)), None)
    return (
        before_its_time(approving, tx.now()) or check_list_is_known(tx, approving, item) or inquorate_there(approving)
    )


def record_approval(
    tx: Transaction,
    meeting: MeetingFacts,
    approving: MeetingFacts,
    store_copies: StoreCopies | None,
    *,
    is_outside: bool,
) -> None:
    """Fix a meeting's minutes as approved or, if those that were approved are outside Quorate, only note that."""
    now, data = tx.now(), {"meeting": meeting.meeting.id, "by_meeting": approving.meeting.id}
    if meeting.sitting.void_approvals or meeting.sitting.valid_approvals:
        meeting = mark_approval(tx, meeting, approving.meeting.id, is_valid=True, is_outside=is_outside)
    if meeting.sitting.minutes is MinutesState.APPROVED:  # An approval without a quorum has already fixed the text.
        tx.log(meeting.body.id, "slack:minutes:approved-outside" if is_outside else "slack:minutes:approved", data)
        date_by_valid_approval(tx, meeting, store_copies)
    elif is_outside:
        meeting = change(tx, meeting, approved_outside_at=approving.meeting.held_at)
        tx.log(meeting.body.id, "slack:minutes:approved-outside", data)
    else:
        dates = {"minutes_approved_at": now, "approving_meeting_at": approving.meeting.held_at}
        meeting = change(tx, meeting, minutes=MinutesState.APPROVED, approved_outside_at=None, **dates)
        tx.log(meeting.body.id, "slack:minutes:approved", data)
        if store_copies is not None:
            store_copies(tx, meeting.meeting.id)
        for person in list_recipients(tx, meeting):
            retell_at(tx, "minutes-draft", meeting, person, name_draft(meeting))
    for decision in list_business_ids(tx, meeting.meeting.id):  # Their messages can no longer offer to object.
        tx.changed(decision=decision)
    drop_minutes_items(tx, meeting.body, meeting.meeting.id)


def mark_approval(
    tx: Transaction, meeting: MeetingFacts, approving: str, *, is_valid: bool | None, is_outside: bool
) -> MeetingFacts:
    """List a meeting's approval of these minutes as valid or void, or with None as neither."""

    def update(listed: str | None, *, is_listed: bool) -> str | None:
        others = [ident for ident in (listed or "").split() if ident != approving]
        return " ".join([*others, approving] if is_listed else others) or None

    void = update(meeting.sitting.void_approvals, is_listed=is_valid is False)
    valid = update(meeting.sitting.valid_approvals, is_listed=is_valid is True)
    outside = update(meeting.sitting.outside_approvals, is_listed=is_outside and is_valid is not None)
    return change(tx, meeting, void_approvals=void, valid_approvals=valid, outside_approvals=outside)


def date_by_valid_approval(tx: Transaction, meeting: MeetingFacts, store_copies: StoreCopies | None) -> None:
    """Give approved minutes the date of the meeting whose approval stands, if they have that of a void one."""
    sitting = meeting.sitting
    valid = tx.meeting(sitting.valid_approver) if sitting.valid_approver else None
    if valid is None:
        return
    outside_at = valid.held_at if sitting.is_approval_outside(valid.id) else None
    if outside_at != sitting.approved_outside_at:
        meeting = change(tx, meeting, approved_outside_at=outside_at)
    if outside_at is None and sitting.minutes is MinutesState.APPROVED and not _is_dated_by(tx, sitting, valid):
        change(tx, meeting, approving_meeting_at=valid.held_at)
        if store_copies is not None:
            store_copies(tx, meeting.meeting.id)


def _is_dated_by(tx: Transaction, sitting: Sitting, approving: Meeting) -> bool:
    if sitting.approving_meeting_at is not None:
        return sitting.approving_meeting_at == approving.held_at
    # Earlier releases stored only when the text was fixed, which was before any second approving meeting began.
    later, fixed_at = tx.sitting(approving.id), sitting.minutes_approved_at
    return later is not None and later.began_at is not None and fixed_at is not None and later.began_at <= fixed_at


def list_recipients(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return who is sent the draft: members, standing attendees, and any deputy who was at the meeting."""
    deputies, attendees = map_meeting_deputies(tx, meeting), list_direct_attendees(tx, meeting)
    return tuple(dict.fromkeys((*list_members_and_deputies(tx, meeting), *deputies, *attendees)))


@dataclass(frozen=True, slots=True, kw_only=True)
class WitnessRecord:
    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class RecordWitnessed:
    meeting: str
    words: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckWords:
    """The audit log's verification code when a meeting closed. `noted` means that the reader has written it down."""

    words: str
    noted: bool


def witness_record(tx: Transaction, command: WitnessRecord) -> RecordWitnessed | Refusal:
    """Record that the acting user has kept a meeting's verification code where no one else can change it."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "witnessing", meeting, command.act.person)
    if finding is not None:
        return refuse_at(tx, "witnessing", finding, meeting)
    checkpoint = _find_checkpoint(tx, meeting)
    if checkpoint is None:
        return refuse_unknown("no-such-meeting-here")

    if not tx.witnessed(checkpoint, command.act.person):
        tx.add_witness(checkpoint, command.act.person, tx.now())
        tx.log(
            meeting.body.id,
            "slack:checkpoint:witnessed",
            {"size": checkpoint.size, "root": checkpoint.root, "words": checkpoint.words},
        )
    retell_at(tx, "minutes-ready", meeting, command.act.person)
    return RecordWitnessed(meeting=meeting.meeting.id, words=checkpoint.words)


def check_words(tx: Transaction, house: MeetingFacts, reader: str | None) -> CheckWords | None:
    """Return the verification code for a closed meeting, or None if it is not closed or has no checkpoint."""
    checkpoint = _find_checkpoint(tx, house)
    return (
        None if checkpoint is None else CheckWords(words=checkpoint.words, noted=tx.witnessed(checkpoint, reader or ""))
    )


def _find_checkpoint(tx: Transaction, meeting: MeetingFacts) -> Checkpoint | None:
    closed = meeting.sitting.closed_at
    return None if closed is None else tx.checkpoint_after(meeting.body.id, closed)
