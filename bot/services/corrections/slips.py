"""Decide whether a change is a slip, which is corrected silently, and tidy up after one.

A slip is the recorder's own entry, which no one else has been sent or has acted on. If a silent correction would differ
from entering it rightly in the first place, the change is an ordinary correction.

`is_slip` locks the held messages, so that no sender can claim them meanwhile. A motion that a slip removes is in no
list, and is found only by its ID or with `tx.removed_motions`. A slip can delete a motion's step to confirm, and no
other. A motion's form logs what joining two matters changed, so that a slip can separate them.
"""

from collections.abc import Sequence

from bot.rules.facts.findings import Outcome
from bot.services.agenda.declarations import answered_seats, declarations_item
from bot.services.agenda.items import pass_on_deferral
from bot.services.alternates.at_meetings import follow_rulings, put_out, take_seat
from bot.services.alternates.vote_cover import nominations_for
from bot.services.conflicts.recording import queue_interest_receipts
from bot.services.conflicts.subjects import load_item
from bot.services.corrections.interests import list_declared
from bot.services.corrections.meeting_record import list_attendance_entries, list_own_votes
from bot.services.corrections.motions import is_own_motion
from bot.services.corrections.ratifications import Question, list_questions
from bot.services.decisions import spending_notices
from bot.services.decisions.closing import find_result_recipients
from bot.services.decisions.interests import apply_interests, discard_warnings, warn_of_later_bars
from bot.services.decisions.ratification import announce_answer, send_stop_notices
from bot.services.decisions.recorded_attendance import tell_counted
from bot.services.decisions.reopening import redraw_earlier
from bot.services.matters.interests import get_interest_id, has_interest, has_stake, list_ruled_matters
from bot.services.matters.interests import list_entries as list_copies
from bot.services.matters.resemblance import Wording
from bot.services.meetings.attendance import has_voted_personally, noted, restore_hands, set_aside_hands
from bot.services.meetings.same_matter import can_separate, list_joins, separate_item
from bot.services.participants.attendance import ARRIVED, NOT_THERE, find_attenders
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, open_at
from bot.services.participants.proxy_instructions import map_instructions
from bot.services.results.earlier_matters import NewBusiness, find_links
from bot.services.results.meeting_records import list_entries
from bot.services.results.outcomes import list_motions, list_versions
from bot.services.results.ratification_votes import judged_there, needs_secret_vote
from bot.services.results.roll import cast_free_proxies
from bot.services.results.rules_input import load_facts
from bot.services.results.voters import find_member_covered
from bot.services.results.write_ups import RECEIPT, SPENDING_NOTICE, SUMMARY, find_held_batch
from bot.services.shared_writes.confirmations import WRITE_UP_REQUEST, request_confirmations
from bot.services.shared_writes.matter_questions import withdraw_questions
from bot.services.shared_writes.meeting_messages import queue_receipts, remove_from_batch
from bot.services.shared_writes.messages import (
    discard_receipts,
    is_unsent,
    notify,
    refresh_card,
    send_confidential_copies,
)
from bot.services.shared_writes.restored_bodies import was_restored_since
from bot.services.shared_writes.set_aside_votes import NEVER_THERE
from storage.facts import (
    AgendaItem,
    Decision,
    DecisionState,
    InError,
    ItemConflict,
    ItemState,
    SittingState,
    StepKind,
    Tabled,
)
from storage.facts.around_meetings import NothingDeclared
from storage.facts.record_corrections import (
    AttendanceChange,
    Change,
    HowDecided,
    InterestChange,
    Preview,
    RecordedChange,
    ResultChange,
    SupportChange,
    VotesChange,
    WordingChange,
)
from storage.message_keys import get_subject
from storage.message_kinds import list_kinds
from storage.message_traits import Sending
from storage.transaction import Transaction

_ABOUT_ONE_DECISION = (ResultChange, WordingChange, SupportChange, RecordedChange)


def is_own_entry(tx: Transaction, meeting: MeetingFacts, change: AttendanceChange | InterestChange) -> bool:
    """Return whether all that a change replaces was entered by the actor, and has been sent to no one."""
    if isinstance(change, InterestChange):
        return _is_own_interest(tx, change)
    entries = list_attendance_entries(tx, meeting.meeting.id, change.seat or change.person)
    if any(entry.recorded_by != tx.act.person for entry in entries if entry.state not in NOT_THERE):
        return False
    # A member is asked at once about a deputy whom they did not name, so removing that deputy is no slip.
    asked_about = {sending.person for sending in tx.sendings(meeting.meeting.id) if sending.seat == change.seat}
    kept = {change.person} if change.state in ARRIVED else set()
    return asked_about.isdisjoint({entry.person for entry in entries} - kept)


def _is_own_interest(tx: Transaction, change: InterestChange) -> bool:
    item = tx.item(change.item)
    if item is None or change.person == tx.act.person or has_interest(tx, item.matter, tx.act.person):
        return False
    attenders = {person for _, person in find_attenders(tx, item.meeting)}
    if change.ruling is not None and change.person not in attenders:  # It could not have been declared aloud.
        return False
    for entry in list_declared(tx, item, change.person):
        source = tx.get(ItemConflict, get_interest_id(entry))
        if source is None or source.meeting != item.meeting or entry.in_error or not is_unsent(tx, source):
            return False
        if was_restored_since(tx, item.body, source.declared_at):
            return False
    return True


def follow_entries(tx: Transaction, meeting_id: str, changes: Sequence[Change], *, is_slip: bool) -> None:
    """Bring a meeting that is still open up to date with its corrected attendance and interests."""
    entries = [change for change in changes if isinstance(change, AttendanceChange | InterestChange)]
    meeting = load_meeting(tx, meeting_id) if entries else None
    if meeting is None or meeting.sitting.state is not SittingState.SITTING:
        return
    for change in entries:
        if isinstance(change, InterestChange):
            _follow_interest(tx, change, is_slip=is_slip)
            continue
        occupied = (seat for seat, person in meeting.there.items() if person == change.person)
        for seat in sorted({change.seat, *occupied}.intersection(meeting.holders)):
            _update_open_votes(tx, meeting, seat)
        restore_hands(tx, meeting_id, change.person)
    if any(isinstance(change, InterestChange) for change in entries):
        follow_rulings(tx, meeting.body.id)
    on_time = {change.person for change in entries if isinstance(change, InterestChange) or not change.missed}
    _include_in_declarations(tx, meeting, on_time)
    noted(tx, meeting)


def _update_open_votes(tx: Transaction, meeting: MeetingFacts, seat: str) -> None:
    """Someone who was not there for a vote that is still open raised no hand in it. A deputy who is there can vote."""
    ident, holder = meeting.meeting.id, meeting.holders[seat]
    for vote in open_at(tx, ident):
        present = {meeting.there.get(seat), tx.present_seats(ident, until=vote.opened_at).get(seat)}
        deputies = {nomination.person for nomination in nominations_for(tx, vote, seat)}
        for person in sorted(filter(None, {holder, *deputies} - present)):
            set_aside_hands(tx, ident, person)
            if person != holder and not has_voted_personally(tx, vote, person):
                put_out(tx, meeting, seat, person, NEVER_THERE)
    if seat in meeting.there and meeting.there[seat] != holder:
        take_seat(tx, meeting, seat, meeting.there[seat], tx.now())


def _follow_interest(tx: Transaction, change: InterestChange, *, is_slip: bool) -> None:
    """Replace the interest's held receipts. If it was a slip and has been removed, remove every copy of it."""
    subject = load_item(tx, change.item)
    if subject is None:
        raise LookupError(change.item)
    discard_warnings(tx, subject.record, change.person)
    for entry in subject.list_entries():
        if entry.declared_by != change.person:
            continue
        was_unsent = is_unsent(tx, entry)
        discard_receipts(tx, entry)
        if entry.in_error is not InError.AGREED and (is_slip or was_unsent):
            queue_interest_receipts(tx, subject, entry, can_wait=is_slip)
        elif is_slip and was_unsent:
            for matter in list_ruled_matters(tx, subject.record.matter, entry.id):
                for copy in list_copies(tx, matter, entry.id):
                    tx.mark_in_error(copy, InError.SLIP)
    apply_interests(tx, subject.record.matter)


def _include_in_declarations(tx: Transaction, meeting: MeetingFacts, people: set[str]) -> None:
    """If everyone else who was there for the declarations was recorded as answering, that covered these people too."""
    ident, item = meeting.meeting.id, declarations_item(tx, meeting)
    if item is None or item.state is not ItemState.DONE:
        return
    there = tx.present_seats(ident, until=item.settled_at)
    seats = (there.keys() & meeting.holders.keys()) - answered_seats(tx, meeting)
    silent = {seat: there[seat] for seat in sorted(seats)}
    if not silent or not people.issuperset(silent.values()):
        return
    for seat, person in silent.items():
        tx.add(NothingDeclared(team=tx.team, id=tx.new_id(), meeting=ident, seat=seat, person=person, at=tx.now()))
    tx.log(meeting.body.id, "slack:meeting:nobody-declares", {"meeting": ident, "of_seats": list(silent)})


def _find_question(tx: Transaction, meeting: MeetingFacts, decision: str) -> Question | None:
    return next((row for row in list_questions(tx, meeting) if row.decision.id == decision), None)


def is_own_answer(tx: Transaction, meeting: MeetingFacts, decision: Decision) -> bool:
    """Return whether the actor entered an answer that no one has acted on. A refusal tells everyone at once."""
    tx.lock_decision(decision.id, exclusive=True)
    question = _find_question(tx, meeting, decision.id)
    answer = question.answer if question else None
    if question is None or answer is None or not answer.ratified or answer.recorded_by != tx.act.person:
        return False
    if question.others:  # Changing it could also remove or revive an answer that people have been told of.
        return False
    if tx.denials(decision.id) or tx.opened_again(decision.id) or was_restored_since(tx, decision.body, question.at):
        return False
    signature = tx.signature(decision.id)
    if signature is not None and signature.at > question.at:
        return False
    entries = (entry for entry in list_entries(tx, meeting.meeting) if entry.about == decision.id)
    if any(entry.answered_by not in (None, tx.act.person) for entry in entries):
        return False
    since = (message for message in tx.lock_messages(decision=decision.id) if message.ready_at >= question.at)
    return not any(message.kind in (spending_notices.REQUEST, "not-ratified", "result-corrected") for message in since)


def list_lodged_on_answer(tx: Transaction, meeting: MeetingFacts, decision: str) -> set[str]:
    """Return the seats of the absent members whose own instructions were counted on a ratification."""
    question = _find_question(tx, meeting, decision)
    vote = question.entered.vote if question and question.entered else None
    if vote is None:
        return set()
    in_person = set(vote.present) - set(vote.acting)
    return {proxy.grantor for proxy in vote.proxies if proxy.binding and proxy.instruction} - in_person


def is_consensus_barred(tx: Transaction, meeting: MeetingFacts, decision: str) -> bool:
    """Return whether this is a ratification that could not have been entered as agreed in the first place."""
    question = _find_question(tx, meeting, decision)
    if question is None:
        return False
    asked = question.asked
    if needs_secret_vote(asked):
        return True
    return not judged_there(tx, question.decision, cast_free_proxies(asked.vote, {}), ratified=True).met


def follow_answer_slip(tx: Transaction, meeting: MeetingFacts, decision: Decision) -> None:
    """Replace the held messages about the mistaken answer with those that the new one needs."""
    held, question = meeting.meeting, _find_question(tx, meeting, decision.id)
    withdrawn = {row.id for row in list_entries(tx, held) if row.is_correct is False}
    requests = tx.held_messages(held.id, WRITE_UP_REQUEST)
    tx.discard_held_messages([request.key for request in requests if get_subject(request.key) in withdrawn])
    if question is None or question.answer is None:
        remove_from_batch(tx, held.id, decision.id)
        return
    remove_from_batch(tx, held.id, decision.id, kinds=(RECEIPT,))
    if question.waiting is None:
        announce_answer(tx, decision, held, question.answer)
    elif not question.answer.ratified:
        send_stop_notices(tx, decision, held, question.waiting.id, is_unconfirmed=True)


def has_lasting_join(tx: Transaction, item: AgendaItem, motion: Decision) -> bool:
    """Return whether a decided motion's form joined its item to earlier business, and that can't be undone."""
    joins = list_joins(tx, item, motion.id) if motion.state is DecisionState.CLOSED else []
    return bool(joins) and not can_separate(tx, item, joins, motion.id)


def may_change_matter(tx: Transaction, change: WordingChange) -> bool:
    """Return whether new wording could have been linked differently. The correction form doesn't ask about that."""
    motion = tx.decision(change.decision)
    tabled = tx.tabled(change.decision)
    item = tx.item(tabled.item) if tabled else None
    if motion is None or item is None:
        return False
    before = _find_questions(tx, motion, Wording(motion.stored_title, motion.text), motion.amount_pence)
    after = _find_questions(tx, motion, Wording(change.title, change.text), change.amount_pence)
    is_reworded = (change.title, change.text) != (motion.stored_title, motion.text)
    return bool(after - before) or (is_reworded and bool(list_joins(tx, item, motion.id)))


def _find_questions(tx: Transaction, motion: Decision, wording: Wording, pence: int | None) -> set[str]:
    """Return what the motion's form would ask its recorder, or a reviewer, about other business."""
    business = NewBusiness(
        body=motion.body,
        person=tx.act.person,
        wording=wording,
        matter=motion.matter,
        pence=pence or 0,
        can_ask=True,
        can_replace=not motion.again_of,
        may_recur=True,
    )
    links = find_links(tx, business)
    asked = links.questions.errors if links.questions else ()
    return {*asked, *(doubt.earlier.id for doubt in links.doubts)}


# Decide whether a change is a slip: the recorder's own entry, which no one else has been sent or has acted on.
# A slip needs no reason and no second person, and only the audit log shows it.


def is_slip(tx: Transaction, meeting: MeetingFacts, changes: Sequence[Change], preview: Preview) -> bool:
    """Return whether the actor's changes, with these effects, are a slip. The answer holds until the commit."""
    if meeting.sitting.state is not SittingState.SITTING or meeting.sitting.reopened_at is not None:
        return False
    if preview.set_aside or preview.later or preview.unchaired or preview.approvals:
        return False
    if not all(_is_own_change(tx, meeting, change) for change in changes):
        return False
    altered = {change.decision for change in changes if isinstance(change, _ABOUT_ONE_DECISION)}
    altered |= {effect.decision for effect in preview.effects if effect.changes_result or effect.revoted}
    for ident in sorted(altered.union(effect.decision for effect in preview.effects)):
        decision = tx.decision(ident)
        if decision is None or not _is_open_to_slip(tx, meeting, decision, is_altered=ident in altered):
            return False
    return True


def is_batch_unsent(tx: Transaction, meeting: str, entry: str) -> bool:
    """Return whether an entry is in a batch whose summary and receipts are all still held."""
    batched = (message for message in tx.lock_messages(meeting=meeting) if message.kind in (SUMMARY, RECEIPT))
    listing = [message for message in batched if entry in str(message.data.get("entries", "")).split()]
    return bool(listing) and all(message.is_held for message in listing)


def _is_own_change(tx: Transaction, meeting: MeetingFacts, change: Change) -> bool:
    """Return whether a change can be a slip in itself. The decisions that it touches are judged separately."""
    if isinstance(change, AttendanceChange | InterestChange):
        return is_own_entry(tx, meeting, change)
    if isinstance(change, ResultChange) and _has_shown_lodged_vote(tx, meeting, change.decision):
        return False
    if isinstance(change, ResultChange) and change.how is HowDecided.NOT_PUT:
        return not _is_needed_on_record(tx, meeting, change.decision)
    if isinstance(change, ResultChange) and change.how is HowDecided.AGREED:
        return not is_consensus_barred(tx, meeting, change.decision)
    if isinstance(change, WordingChange):
        return not may_change_matter(tx, change)
    return isinstance(change, (*_ABOUT_ONE_DECISION, VotesChange))


def _has_shown_lodged_vote(tx: Transaction, meeting: MeetingFacts, ident: str) -> bool:
    """Return whether a result's figures told the actor how an absent member voted. It can't then change unseen."""
    decision = tx.decision(ident)
    if decision is None or decision.state is not DecisionState.CLOSED:
        return False
    tabled = tx.tabled(ident)
    if tabled is not None and tabled.meeting == meeting.meeting.id:
        facts = load_facts(tx, decision)
        seats = {proxy.grantor for proxy in facts.proxies_in_force if proxy.is_binding and proxy.instruction}
        seats -= facts.room.there.keys() - facts.room.sent if facts.room else set()
    else:
        seats = list_lodged_on_answer(tx, meeting, ident)
    return bool(seats - _list_lodged_by_actor(tx, meeting))


def _list_lodged_by_actor(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Return the seats whose proxy votes the actor already knows, having entered them all."""
    seats = set()
    for instructions in map_instructions(tx, meeting.meeting.id).values():
        authors = {row.recorded_by for row in instructions.current.values()}
        if authors == {tx.act.person} and not instructions.mandate.instruction:
            seats.add(instructions.mandate.seat)
    return seats


def _is_needed_on_record(tx: Transaction, meeting: MeetingFacts, ident: str) -> bool:
    """A motion stays if it has its own interest or a lasting link, or alone keeps its item's notes confidential."""
    motion = tx.decision(ident)
    tabled = tx.tabled(ident)
    item = tx.item(tabled.item) if tabled else None
    if motion is None or item is None or item.meeting != meeting.meeting.id:
        return False
    if item.note and item.confidential is None and motion.confidential is not None:
        return True
    return has_lasting_join(tx, item, motion) or any(conflict.interest is None for conflict in tx.conflicts(ident))


def _is_open_to_slip(tx: Transaction, meeting: MeetingFacts, decision: Decision, *, is_altered: bool) -> bool:
    """`is_altered` is False if only the figures change, as a consequence of another entry."""
    if decision.hold is not None or has_stake(tx, decision, tx.act.person):
        return False
    if not can_read_decision(tx, decision, tx.act.person):
        return False
    tabled = tx.tabled(decision.id)
    if tabled is None or tabled.meeting != meeting.meeting.id:
        return is_own_answer(tx, meeting, decision) and is_batch_unsent(tx, meeting.meeting.id, decision.id)
    if is_altered and (not is_own_motion(tx, load_facts(tx, decision)) or _is_relied_on(tx, decision)):
        return False
    return not _has_response(tx, decision) and _is_motion_unsent(tx, tabled.meeting, decision)


def _is_relied_on(tx: Transaction, motion: Decision) -> bool:
    """Return whether another decision or an appointment follows from a motion."""
    sources = {post.decision for post in tx.appointments(motion.body)}
    sources |= {request.decision for request in tx.handovers(motion.body)}
    return motion.id in sources or bool(tx.opened_again(motion.id))


def _has_response(tx: Transaction, motion: Decision) -> bool:
    """Return whether a motion was voted on personally, signed or corrected, or anyone else confirmed or disputed it."""
    facts = load_facts(tx, motion)
    if motion.is_corrected or facts.signature or list_own_votes(tx, facts) or tx.denials(motion.id):
        return True
    people = {step.person for step in facts.steps if step.kind is not StepKind.TO_CONFIRM}
    people |= {vote.person for vote in tx.recorded_votes(motion.id) if vote.objected_at}
    people |= {row.person for read in (tx.statements, tx.money_words, tx.rule_answers) for row in read(motion.id)}
    return bool(people - {tx.act.person, ""})


def _is_motion_unsent(tx: Transaction, meeting: str, motion: Decision) -> bool:
    """Replacing or rescinding a decision can tell people at once, in a message about that earlier decision."""
    if was_restored_since(tx, motion.body, motion.opened_at):  # What the backup has as held may have been sent since.
        return False
    has_entry = motion.state is DecisionState.CLOSED or bool(tx.recorded_votes(motion.id))
    if has_entry and not is_batch_unsent(tx, meeting, motion.id):
        return False
    messages = tx.lock_messages(decision=motion.id)
    for version in list_versions(tx, motion) if motion.again_of else ():
        since = (message for message in tx.lock_messages(decision=version.id) if message.ready_at >= motion.opened_at)
        messages += [message for message in since if message.kind in (spending_notices.REQUEST, SPENDING_NOTICE)]
    return all(message.is_held or message.to == tx.act.person for message in messages)


def follow_slip(tx: Transaction, meeting: MeetingFacts, changes: Sequence[Change], preview: Preview) -> None:
    touched = {effect.decision for effect in preview.effects}
    for change in changes:
        if isinstance(change, ResultChange) and (motion := tx.decision(change.decision)) and motion.is_removed:
            touched.add(motion.id)  # One that was still open had no result to change.
        if isinstance(change, InterestChange) and (item := tx.item(change.item)) is not None:
            apply_interests(tx, item.matter)
    for decision in filter(None, map(tx.decision, sorted(touched))):
        tabled = tx.tabled(decision.id)
        if tabled is None or tabled.meeting != meeting.meeting.id:
            follow_answer_slip(tx, meeting, decision)
            continue
        tx.discard_unclaimed_messages(
            decision.id, kept_kinds=() if decision.is_removed else list_kinds(Sending.HELD_WITHOUT_CARD)
        )
        refresh_card(tx, decision)
        if decision.outcome is None:
            _forget_motion(tx, meeting, decision, tabled)
        else:
            _queue_again(tx, decision, decision.outcome)
    request_confirmations(tx, meeting.meeting.id)


def _forget_motion(tx: Transaction, meeting: MeetingFacts, motion: Decision, tabled: Tabled) -> None:
    """An item with nothing left under it is still to be taken."""
    remove_from_batch(tx, tabled.meeting, motion.id)
    withdraw_questions(tx, meeting.body, motion)
    tx.changed(decision=motion.again_of or "")
    if (item := tx.item(tabled.item)) is None:
        return
    if not any(other.closed_at is None for other in list_motions(tx, item)):
        tx.update_item(item.id, progress="", motion_covers="")
    if not list_motions(tx, item) and not (item.note and item.state is ItemState.DONE):
        tx.update_item(item.id, state=ItemState.ACCEPTED, settled_at=None, first_settled_at=None)
        pass_on_deferral(tx, item)
    separate_item(tx, meeting, item, motion.id)


def _queue_again(tx: Transaction, motion: Decision, outcome: Outcome) -> None:
    facts = load_facts(tx, motion)
    if (batch := find_held_batch(tx, motion)) is not None:
        hands = (vote for vote in tx.recorded_votes(motion.id) if vote.ballot in facts.live_votes)
        queue_receipts(tx, batch, (vote.person for vote in hands if vote.can_be_disputed_by(vote.person)))
        queue_receipts(tx, batch, filter(None, (find_member_covered(tx, motion, vote) for vote in facts.ballots)))
    tell_counted(tx, motion.id)
    send_confidential_copies(tx, motion)
    redraw_earlier(tx, motion)
    for person in sorted(find_result_recipients(tx, facts, outcome)):
        notify(tx, "result-notice", motion, person, motion.id)
    warn_of_later_bars(tx, motion.matter)
