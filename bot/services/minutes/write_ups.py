"""Confirm everything in a write-up with one answer, or refuse a part of it."""

from dataclasses import replace
from functools import partial

from bot.rules.facts.findings import Finding, Refusal
from bot.services.checks.permissions import PERMISSIONS, not_met
from bot.services.decisions.confirming import AnswerEntries, EntriesAnswered, answer_entries
from bot.services.decisions.ratification import release_answer
from bot.services.decisions.recorded_attendance import confirm_proxy_vote
from bot.services.minutes.minutes import (
    find_draft_to_approve,
    is_approval_unchecked,
    record_approval,
    tell_if_all_confirmed,
    update_draft,
)
from bot.services.minutes.stored import StoreCopies
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, roles_at
from bot.services.results.meeting_records import find_entry, is_waiting, list_entries, read_held_answer
from bot.services.results.second_person import (
    can_take_effect,
    is_answer_unchecked,
    list_entry_confirmers,
    list_entry_givers,
)
from bot.services.shared_writes.confirmations import (
    WaitingEntry,
    list_requests,
    map_other_entries,
)
from bot.services.shared_writes.meeting_messages import tell_at
from bot.services.shared_writes.messages import refresh_result
from bot.services.shared_writes.refusals import refuse_at
from storage.facts import ItemKind, ItemState, Meeting, SittingState
from storage.facts.meeting_entries import EntryKind, MeetingEntry
from storage.facts.record_corrections import CorrectionState
from storage.transaction import Transaction


def answer_write_up(
    tx: Transaction, command: AnswerEntries, store_copies: StoreCopies | None = None
) -> EntriesAnswered | Refusal:
    """Like `answer_entries`, but the command can also list ratifications, approvals of minutes and appointments.

    Minutes that were amended after their approval was recorded are confirmed only if it lists that amendment too.
    """
    first = next(filter(None, map(partial(tx.get, MeetingEntry), command.decisions)), None)
    meeting = load_meeting(tx, first.meeting) if first else None
    if meeting is None:
        result, tabled = answer_entries(tx, command), tx.tabled(command.decisions[0]) if command.decisions else None
        if tabled is not None and isinstance(result, EntriesAnswered):
            _follow_answers(tx, tabled.meeting, store_copies, is_correct=command.is_correct)
        return result
    listed = [entry for entry in tx.all(MeetingEntry, meeting=meeting.meeting.id) if entry.id in command.decisions]
    entries = [entry for entry in listed if _can_answer(tx, meeting, entry, is_correct=command.is_correct)]
    motions = [motion for motion in _list_own_motions(tx, meeting) if motion.decision.id in command.decisions]
    if not entries and not motions:
        code = "not-asked-to-confirm" if any(is_waiting(tx, entry) for entry in listed) else "nothing-to-confirm"
        return refuse_at(tx, "confirmation", not_met(meeting.terms, code, "meeting"), meeting)
    checks = {entry.id: _check_approval(tx, meeting, entry, command.decisions) for entry in entries}
    if command.is_correct and (finding := next((why for why in checks.values() if why is not None), None)) is not None:
        entries = [entry for entry in entries if checks[entry.id] is None]
        tx.changed(meeting=meeting.meeting.id)
        if not entries and not motions:
            return refuse_at(tx, "confirmation", finding, meeting)
    if refused := {entry.about for entry in entries if entry.kind is EntryKind.APPOINTMENT and not command.is_correct}:
        entries += [entry for entry in _list_relying(tx, meeting, refused) if entry not in entries]
        motions += [motion for motion in _list_own_motions(tx, meeting) if refused.intersection(motion.newcomers)]
    entries = [entry for entry in entries if not (command.is_correct and _confirm_in_part(tx, meeting, entry))]
    for entry in entries:
        _record_answer(tx, meeting, entry, is_correct=command.is_correct)
    shown = tuple(motion.decision.id for motion in motions)
    answered = answer_entries(tx, replace(command, decisions=shown)) if shown else None
    for entry in entries:
        _follow_answer(tx, meeting, entry, store_copies, is_correct=command.is_correct)
    _follow_answers(tx, meeting.meeting.id, store_copies, is_correct=command.is_correct)
    return answered if isinstance(answered, EntriesAnswered) else EntriesAnswered(refs=())


def _follow_answers(tx: Transaction, meeting: str, store_copies: StoreCopies | None, *, is_correct: bool) -> None:
    update_draft(tx, meeting, store_copies)
    if is_correct:
        tell_if_all_confirmed(tx, meeting)


def settle_nominated(
    tx: Transaction, meeting: MeetingFacts, nominee: str, store_copies: StoreCopies | None, *, is_confirmed: bool
) -> None:
    """Release or void the entries that waited for the Chair's answer on a nomination."""
    waiting = [row for row in list_entries(tx, meeting.meeting) if row.nominee == nominee and is_waiting(tx, row)]
    for entry in waiting:
        if is_confirmed:
            tx.update(MeetingEntry, entry.id, nominee=None)
            release_entry(tx, meeting, replace(entry, nominee=None), store_copies)
        else:
            void_entry(tx, meeting, entry)
    update_draft(tx, meeting.meeting.id, store_copies)


def void_entry(tx: Transaction, meeting: MeetingFacts, entry: MeetingEntry, *, sending: str = "") -> None:
    """End an entry that does not stand without its nominee, or after the member's answer `sending` on a deputy."""
    _record_answer(tx, meeting, entry, is_correct=False)
    _follow_answer(tx, meeting, entry, None, is_correct=False, sending=sending)


def is_from_correction(tx: Transaction, meeting: MeetingFacts, entry: MeetingEntry) -> bool:
    """Return whether an entry may have been changed after the close, so that it needs a second person."""
    closed_at = meeting.sitting.closed_at
    if closed_at is None or entry.at < closed_at:
        return False
    return any(not row.is_slip for row in tx.record_corrections(entry.meeting, CorrectionState.APPLIED))


def release_entry(
    tx: Transaction, meeting: MeetingFacts, entry: MeetingEntry, store_copies: StoreCopies | None
) -> None:
    """Give effect to an entry whose nominee or deputy is confirmed, unless it needs someone else's word as well."""
    decision = tx.decision(entry.about) if entry.is_ratification else None
    if decision is None:
        is_barred = _check_approval(tx, meeting, entry, ()) is not None
        needs_more = is_barred or is_approval_unchecked(tx, meeting, entry.recorded_by)
    else:
        needs_more = is_answer_unchecked(tx, meeting, read_held_answer(entry)) or bool(list_entry_givers(tx, entry))
    if not (needs_more or entry.awaits_member or is_from_correction(tx, meeting, entry)) and can_take_effect(tx, entry):
        tx.answer_meeting_entry(entry.id, tx.act.person, is_correct=True)
        about = decision.id if decision else None
        tx.log(meeting.body.id, "slack:write-up:released", {"entry": entry.id}, decision=about)
        _follow_answer(tx, meeting, entry, store_copies, is_correct=True)
    elif decision is not None:
        refresh_result(tx, decision)


def _check_approval(
    tx: Transaction, meeting: MeetingFacts, entry: MeetingEntry, shown: tuple[str, ...]
) -> Finding | None:
    """Approved minutes never change, so corrections to them are answered, and any amendment is shown, first."""
    if entry.is_approval and tx.record_corrections(entry.about, CorrectionState.WAITING):
        return not_met(meeting.terms, "corrections-waiting", "minutes")
    draft = find_draft_to_approve(tx, entry)
    if draft is not None and draft.amendment and draft.amendment not in shown:
        return Finding(code="minutes-amended", met=False, reading="state")
    return None


def _confirm_in_part(tx: Transaction, meeting: MeetingFacts, entry: MeetingEntry) -> bool:
    """Store an absent member's word on their proxy vote. Return whether the answer then still waits for someone."""
    decision = tx.decision(entry.about) if entry.is_ratification else None
    if decision is None or not confirm_proxy_vote(tx, decision, entry.meeting, list_entry_givers(tx, entry)):
        return False
    return is_answer_unchecked(tx, meeting, read_held_answer(entry)) or bool(list_entry_givers(tx, entry))


def _list_own_motions(tx: Transaction, meeting: MeetingFacts) -> list[WaitingEntry]:
    return [motion for message in list_requests(tx, meeting.meeting.id).get(tx.act.person, ()) for motion in message]


def _can_answer(tx: Transaction, meeting: MeetingFacts, entry: MeetingEntry, *, is_correct: bool) -> bool:
    person = tx.act.person
    can_record = not roles_at(tx, meeting, person).isdisjoint(PERMISSIONS["item"].roles)
    is_withdrawal = not is_correct and can_record and person == entry.recorded_by and is_waiting(tx, entry)
    return is_withdrawal or person in list_entry_confirmers(tx, entry)


def _list_relying(tx: Transaction, meeting: MeetingFacts, people: set[str]) -> list[MeetingEntry]:
    """Return the actor's waiting entries that counted any of these people. A refusal to ratify keeps its effect."""
    return [
        entry
        for entry in map_other_entries(tx, meeting.meeting.id).get(tx.act.person, ())
        if entry.is_approval or entry.kind is EntryKind.RATIFIED
        if people.intersection(tx.present_seats(entry.meeting, until=entry.at).values())
    ]


def _record_answer(tx: Transaction, meeting: MeetingFacts, entry: MeetingEntry, *, is_correct: bool) -> None:
    tx.answer_meeting_entry(entry.id, tx.act.person, is_correct=is_correct)
    event, decision = "confirmed" if is_correct else "refused", entry.about if entry.is_ratification else None
    tx.log(meeting.body.id, f"slack:write-up:{event}", {"entry": entry.id}, decision=decision)


def _follow_answer(
    tx: Transaction,
    meeting: MeetingFacts,
    entry: MeetingEntry,
    store_copies: StoreCopies | None,
    *,
    is_correct: bool,
    sending: str = "",
) -> None:
    if not is_correct and meeting.sitting.state is SittingState.SITTING:
        reopen_refused_items(tx, meeting.meeting)
    if entry.is_ratification:
        release_answer(tx, meeting.meeting, entry, is_correct=is_correct)
    elif entry.is_approval and is_correct and (earlier := load_meeting(tx, entry.about)) is not None:
        record_approval(tx, earlier, meeting, store_copies, is_outside=entry.kind is EntryKind.OUTSIDE_MINUTES)
    if not is_correct and entry.recorded_by != tx.act.person:
        data = {"by": tx.act.person, "what": entry.kind.value, "member": entry.about}
        data |= {"nominee": entry.nominee} if entry.nominee else {}
        data |= {"sending": sending} if sending else {}
        tell_at(tx, "write-up-refused", meeting, entry.recorded_by, entry.id, **data)


def reopen_refused_items(tx: Transaction, meeting: Meeting) -> None:
    """Let a meeting in progress take again each approval of minutes or ratification whose record was refused."""
    for item in tx.items(meeting.id):
        is_done = item.kind in (ItemKind.MINUTES, ItemKind.RATIFICATION) and item.state is ItemState.DONE
        entry = find_entry(tx, meeting, item.decision) if is_done else None
        if entry is not None and entry.is_correct is False and not _is_answered(tx, entry):
            tx.update_item(item.id, state=ItemState.ACCEPTED, settled_at=None)


def _is_answered(tx: Transaction, entry: MeetingEntry) -> bool:
    """Return whether a refused entry's business has since been recorded in a way that needed no confirmation."""
    return not is_waiting(tx, replace(entry, is_correct=None))
