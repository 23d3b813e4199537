"""Correct a meeting for what arrives late: an interest, attendance, proxy votes or an answer about a deputy."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.rules.facts.findings import Refusal
from bot.services.checks.fields import FieldErrors
from bot.services.corrections.applying import check_seat_can_pass, preview_corrections
from bot.services.corrections.confirming import (
    ask_again,
    end_correction,
    enter_corrections,
    get_preview,
    list_waiting,
    review_waiting,
)
from bot.services.corrections.drafts import CorrectionsSaved, Drafted, build_draft, list_missing, store_draft
from bot.services.corrections.interests import list_declared
from bot.services.corrections.motions import find_counted_proxy, list_miscounted
from bot.services.corrections.ratifications import list_attended, list_questions, settle_deputy
from bot.services.meetings.alternate_confirmations import AnswerSending, SendingAnswered, answer_sending
from bot.services.meetings.proxy_votes import (
    DisownProxyVotes,
    ProxyVotesLodged,
    RecordProxyVotes,
    disown_proxy_votes,
    record_proxy_votes,
)
from bot.services.minutes.actions import Redrafter
from bot.services.minutes.corrections import list_as_accepted
from bot.services.minutes.minutes import tell_if_all_confirmed
from bot.services.minutes.stored import StoreCopies
from bot.services.minutes.write_ups import settle_nominated
from bot.services.participants.attendance import latest
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, unfit_at
from bot.services.results.roll import load_as_held
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from storage.facts import Act, Meeting, MinutesState
from storage.facts.around_meetings import Sending
from storage.facts.record_corrections import (
    AttendanceChange,
    CorrectionState,
    InterestChange,
    Preview,
    ProxyChange,
    RecordCorrection,
)
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class BackdateInterest:
    """`person` stood back from the whole item, although their interest was entered after its decision."""

    act: Act
    item: str
    person: str
    reason: str = ""


def backdate_interest(
    tx: Transaction, command: BackdateInterest, store_copies: StoreCopies | None = None
) -> CorrectionsSaved | Drafted | Refusal | FieldErrors:
    """Count an item's motions again without a member who is ruled out of it.

    If that needs the vote of a deputy who took their place, it is only drafted until that vote is given.
    """
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    if item is None or meeting is None or is_item_hidden(tx, item.id, tx.act.person):
        return refuse_unknown("no-such-meeting-here")
    if finding := unfit_at(tx, "item", meeting, tx.act.person):
        return refuse_at(tx, "item", finding, meeting)
    ruling = next((entry.ruling for entry in list_declared(tx, item, command.person)), None)
    if ruling is None or not ruling.recuses:
        return refuse_unknown("step-changed")
    change = InterestChange(item=item.id, person=command.person, ruling=ruling)
    if finding := check_seat_can_pass(tx, meeting, change):
        return refuse_at(tx, "item", finding, meeting)
    draft = replace(build_draft(tx, meeting.meeting, change), reason=command.reason)
    if list_missing(tx, _preview(tx, meeting, [draft]), tx.act.person):
        return store_draft(tx, load_as_held(tx, meeting.meeting), change, {})
    return CorrectionsSaved(meeting=item.meeting, is_waiting=enter_corrections(tx, meeting, [draft], store_copies))


def _preview(tx: Transaction, meeting: MeetingFacts, drafts: list[RecordCorrection]) -> Preview:
    for draft in drafts:
        tx.add(draft)
    preview = preview_corrections(tx, meeting.meeting, drafts)
    for draft in drafts:
        tx.delete_draft_correction(draft.id)
    return preview


def lodge_and_recount(
    tx: Transaction, command: RecordProxyVotes, store_copies: StoreCopies | None = None
) -> ProxyVotesLodged | Refusal | FieldErrors:
    """Lodge a member's proxy votes, and count again whatever was decided without them."""
    lodged, held = record_proxy_votes(tx, command), tx.meeting(command.meeting)
    if not isinstance(lodged, ProxyVotesLodged) or held is None:
        return lodged
    meeting = load_as_held(tx, held)
    if (mandate := find_counted_proxy(tx, meeting, command.member, lodged.mandate)) is None:
        return lodged
    items = list_miscounted(tx, meeting, mandate, command.answers) if meeting.sitting.began_at else []
    if not items:
        _end_waiting(tx, meeting, command.member, CorrectionState.WITHDRAWN, store_copies)
        return lodged
    correction = RecordCorrection(
        team=tx.team,
        id=tx.new_id(),
        body=held.body,
        meeting=held.id,
        author=tx.act.person,
        change=ProxyChange(person=command.member, mandate=mandate.id, items=tuple(items)),
        state=CorrectionState.DRAFT,
        at=tx.now(),
        reason=command.reason,
    )
    return replace(lodged, is_recounted=True, is_waiting=enter_corrections(tx, meeting, [correction], store_copies))


def disown_and_withdraw(
    tx: Transaction, command: DisownProxyVotes, store_copies: StoreCopies | None = None
) -> ProxyVotesLodged | Refusal:
    """Take back what an officer lodged for the actor, and refuse any correction that would count it."""
    disowned, held = disown_proxy_votes(tx, command), tx.meeting(command.meeting)
    if isinstance(disowned, ProxyVotesLodged) and held is not None:
        _end_waiting(tx, load_as_held(tx, held), tx.act.person, CorrectionState.REFUSED, store_copies)
    return disowned


def _end_waiting(
    tx: Transaction, meeting: MeetingFacts, member: str, state: CorrectionState, store_copies: StoreCopies | None
) -> None:
    waiting = list_waiting(tx, meeting.meeting.id)
    ended = [row for row in waiting if isinstance(row.change, ProxyChange) and row.change.person == member]
    for correction in ended:
        end_correction(tx, correction, state)
    if ended:
        review_waiting(tx, meeting, store_copies, before=get_preview(waiting))


def correct_opening_list(tx: Transaction, held: Meeting, changes: Sequence[AttendanceChange]) -> None:
    """Apply the changes as a correction, unless that would need a missing vote or anyone else's word."""
    meeting = load_as_held(tx, held)
    if not changes or not any(question.answer for question in list_questions(tx, meeting)):
        return
    drafts = [build_draft(tx, held, change) for change in changes]
    for draft in drafts:
        tx.add(draft)
    preview = preview_corrections(tx, held, drafts)
    if preview.missing or preview.set_aside or preview.needs_second_person:
        for draft in drafts:
            tx.delete_draft_correction(draft.id)
    else:
        enter_corrections(tx, meeting, drafts, None, preview)


def answer_sending_and_release(
    tx: Transaction, command: AnswerSending, redrafter: Redrafter | None = None
) -> SendingAnswered | Refusal:
    """Like `answer_sending`, but the answer also settles the meeting's ratifications and approvals of minutes.

    A deputy who is confirmed is asked about any corrections that wait for a second person.
    """
    sending = tx.sending(command.sending)
    before = load_meeting(tx, sending.meeting) if sending and not sending.stand_in else None
    attended = list_attended(tx, before, sending) if before and sending else []
    result = answer_sending(tx, command)
    if isinstance(result, Refusal) or sending is None or (meeting := load_meeting(tx, sending.meeting)) is None:
        return result
    reply = latest(tx.sendings(sending.meeting))[sending.seat, sending.person]
    contradicts_record = reply.attends or not reply.sent

    def store_copies(tx: Transaction, ident: str) -> None:
        if redrafter is not None and not (contradicts_record and ident == reply.meeting):
            redrafter.store_copies(tx, ident)  # A corrected draft is stored once, with its correction.

    if sending.stand_in:
        settle_nominated(tx, meeting, sending.stand_in, store_copies, is_confirmed=command.sent)
    else:
        settle_deputy(tx, meeting, reply, attended, store_copies)
        if command.sent:
            ask_again(tx, meeting, store_copies)
    if not contradicts_record:
        tell_if_all_confirmed(tx, sending.meeting)
    elif redrafter is not None:
        _correct_draft(tx, reply, redrafter)
    return result


def _correct_draft(tx: Transaction, reply: Sending, redrafter: Redrafter) -> None:
    """List an answer that contradicts a sent draft as a correction, so that members get the draft they will approve."""
    meeting, author = load_meeting(tx, reply.meeting), tx.person(tx.act.person)
    if meeting is None or meeting.sitting.minutes is not MinutesState.DRAFT:
        return
    kind = "attends" if reply.attends else "not-sent"
    reason = redrafter.describe_answer("not-nominated" if reply.stand_in else kind, author.language if author else "en")
    list_as_accepted(tx, meeting, [(tx.act.person, reason)], redrafter.store_copies)
