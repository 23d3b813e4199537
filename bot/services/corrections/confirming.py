"""Ask a second person to confirm corrections, hold the results meanwhile, and act on the answer.

That person is chosen from the record as it stood before the corrections.
"""

from collections.abc import Hashable, Sequence
from dataclasses import asdict, dataclass, replace
from hashlib import sha256

from bot.rules.facts.findings import Refusal, Result, Waiting
from bot.services.checks.permissions import not_met
from bot.services.corrections.applying import apply_corrections, preview_corrections
from bot.services.corrections.approvals import follow_approval
from bot.services.corrections.interests import map_rulers
from bot.services.corrections.meeting_record import list_history
from bot.services.corrections.motions import leaves_wrong_hold
from bot.services.corrections.options import list_attendance
from bot.services.corrections.slips import follow_entries, follow_slip, is_slip
from bot.services.decisions.interests import apply_interests, discard_warnings, warn_of_later_bars
from bot.services.decisions.ratification import lift_stop_notices
from bot.services.decisions.recorded_attendance import refresh_ratifiers, tell_counted, tell_ratified
from bot.services.decisions.reopening import redraw_earlier
from bot.services.decisions.signature import REQUEST as SIGNATURE_REQUEST
from bot.services.decisions.signature import signatories
from bot.services.decisions.spending_notices import list_spenders
from bot.services.matters.interests import has_interest
from bot.services.minutes.corrections import list_as_accepted
from bot.services.minutes.minutes import update_draft
from bot.services.minutes.stored import StoreCopies
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.attendance import ARRIVED
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.contacts import list_outside
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, unfit_at
from bot.services.results.disputes import is_stopped, waits_for
from bot.services.results.facts import get_body, is_spending
from bot.services.results.outcomes import outcome_now
from bot.services.results.roll import load_as_held
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import choose_meeting_confirmers
from bot.services.shared_writes.confirmations import is_vote_secret
from bot.services.shared_writes.meeting_messages import tell_at
from bot.services.shared_writes.messages import announce, notify, refresh_card, renew_request, send_confidential_copies
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from storage.canonical import canonical
from storage.facts import Act, Appointment, Decision, DecisionState, Meeting, SittingState
from storage.facts.around_meetings import Denies
from storage.facts.bodies import Handover
from storage.facts.record_corrections import (
    AttendanceChange,
    ChairChange,
    Change,
    CorrectionState,
    DepartureChange,
    Effect,
    Hold,
    InterestChange,
    ItemChange,
    OrderChange,
    Preview,
    ProxyChange,
    RecordCorrection,
    ResultChange,
    VotesChange,
)
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

REQUEST, ANSWER, PERSONAL, RESULT = "correction-request", "correction-settled", "record-corrected", "result-corrected"


def list_confirmers(
    tx: Transaction, meeting: Meeting, corrections: Sequence[RecordCorrection], preview: Preview
) -> tuple[str, ...]:
    """Return who is asked. It is never an author, an objector, a candidate or someone with an interest in it."""
    sitting = tx.sitting(meeting.id)
    if not preview.needs_second_person or sitting is None:
        return ()
    authors = {correction.author for correction in corrections}
    decisions = list(filter(None, (tx.decision(effect.decision) for effect in preview.effects)))
    concerned = {row.change.person for row in corrections if isinstance(row.change, InterestChange)}
    concerned |= {vote.person for decision in decisions for vote in tx.recorded_votes(decision.id) if vote.disowned}
    elections = {decision.id for decision in decisions}
    chosen: tuple[Appointment | Handover, ...] = (*tx.appointments(meeting.body), *tx.handovers(meeting.body))
    concerned |= {change.person for change in chosen if change.decision in elections}

    def is_free(person: str) -> bool:
        return person not in concerned and not any(
            has_interest(tx, decision.matter, person) or not can_read_decision(tx, decision, person)
            for decision in decisions
        )

    return choose_meeting_confirmers(tx, meeting, sitting, authors, is_free)


def find_waiting(tx: Transaction, decision: Decision) -> tuple[RecordCorrection, ...]:
    """Return the waiting corrections that would change a decision, at the meeting that took or was to ratify it."""
    tabled = tx.tabled(decision.id)
    meetings = [item.meeting for item in tx.matter_items(decision.matter) if item.decision == decision.id]
    meetings += [*(answer.meeting for answer in tx.meeting_answers(decision.id)), *([tabled.meeting] if tabled else [])]
    for meeting in dict.fromkeys(meetings):
        waiting = tx.record_corrections(meeting, CorrectionState.WAITING)
        preview = waiting[-1].preview if waiting else None
        if preview is not None and decision.id in list_held(preview):
            return waiting
    return ()


def list_held(preview: Preview) -> list[str]:
    """Return the decisions that wait with a set. A secret vote always does, or the wait would reveal its effect."""
    return [
        effect.decision
        for effect in preview.effects
        if effect.changes_result or effect.is_secret or effect.is_in_doubt or effect.earlier_text is not None
    ]


def list_awaited(tx: Transaction, decision: Decision) -> tuple[str, ...]:
    """Return whose word is still needed, if this is the first decision that a set holds. They then have one task."""
    waiting = find_waiting(tx, decision)
    meeting, preview = (tx.meeting(waiting[-1].meeting), waiting[-1].preview) if waiting else (None, None)
    if meeting is None or preview is None or list_held(preview)[0] != decision.id:
        return ()
    return list_unanswered(tx, meeting, waiting, preview)


def list_unanswered(
    tx: Transaction, meeting: Meeting, waiting: Sequence[RecordCorrection], preview: Preview
) -> tuple[str, ...]:
    """Return whose word a waiting set still needs."""
    agreed = set(waiting[-1].agreed_by.split())
    groups = (list_confirmers(tx, meeting, waiting, preview), *map_rulers(tx, waiting, preview).values())
    needed = [person for group in groups if agreed.isdisjoint(group) for person in group]
    done = agreed | {correction.author for correction in waiting}
    return tuple(dict.fromkeys((*needed, *(person for person in preview.set_aside if person not in done))))


def update_holds(tx: Transaction, before: Preview, after: Preview) -> None:
    """Hold each result that the waiting corrections would change, and release those that they no longer would."""
    was_held, held = set(list_held(before)), set(list_held(after))
    for ident in sorted(was_held ^ held):
        if (decision := set_hold(tx, ident, Hold.CORRECTION if ident in held else None)) is not None:
            tell_result(tx, decision, "held" if ident in held else "stands")


def set_hold(tx: Transaction, ident: str, hold: Hold | None, *, ending: Hold = Hold.CORRECTION) -> Decision | None:
    """Put a hold on a decision or, with None, end the hold `ending`. Return the decision if that changed it."""
    decision = tx.lock_decision(ident, exclusive=True)
    if decision is None or decision.hold is hold or decision.hold not in (None, ending):
        return None
    tx.update_decision(ident, hold=hold)
    tx.log(decision.body, "slack:decision:held" if hold else "slack:decision:released", {"why": hold}, decision=ident)
    return tx.decision(ident)


def tell_result(tx: Transaction, decision: Decision, stage: str, effect: Effect | None = None) -> None:
    """Tell the channel, and anyone who could spend, that a result is held, stands or is corrected."""
    was = effect.before if effect else None
    has_cost = is_spending(tx, decision) or bool(was and was.pence)
    result = was.outcome.result.value if was and was.outcome else ""
    data: dict[str, object] = {"stage": stage, "was": result, "is_spending": has_cost}
    data["is_reworded"] = effect is not None and effect.earlier_text is not None
    if was is not None and was.pence and was.pence != decision.amount_pence:
        data["was_pence"] = was.pence
    about = f"{decision.id}:{tx.new_id()}"
    announce(tx, RESULT, decision, data, about=about)
    people = list_spenders(tx, decision)
    if stage == "corrected" and decision.confidential is None:  # An emailed summary can't be updated.
        people.update(list_outside(tx, decision.body))
    for person in sorted(people - lift_stop_notices(tx, decision, data)):
        notify(tx, RESULT, decision, person, about, data=data)
    _close_earlier_notices(tx, decision)
    refresh(tx, decision)


def _close_earlier_notices(tx: Transaction, decision: Decision) -> None:
    """Keep a reader's earlier notices from giving a later correction's result as their own."""
    told = tx.newly_told(decision.id, RESULT)
    for notice in tx.status_messages(decision.id, RESULT):
        if notice.to in told and not notice.data.get("is_overtaken"):
            tx.replace_message_data(notice.key, {**notice.data, "is_overtaken": True})


def is_held_up(tx: Transaction, decision: Decision) -> bool:
    return is_stopped(tx, load_facts(tx, decision))


def refresh(tx: Transaction, decision: Decision) -> None:
    """Follow a correction to a decision: post what is missing, and lift any notice to stop."""
    tx.changed(decision=decision.id)
    refresh_card(tx, decision)
    send_confidential_copies(tx, decision)
    redraw_earlier(tx, decision)
    lift_stop_notices(tx, decision)


def ask(
    tx: Transaction, meeting: MeetingFacts, waiting: Sequence[RecordCorrection], preview: Preview, shown: str
) -> None:
    """Send the request to each person whose word the waiting corrections need."""
    authors = {correction.author for correction in waiting}
    names = " ".join(correction.id for correction in waiting)
    rulers = [person for group in map_rulers(tx, waiting, preview).values() for person in group]
    for person in dict.fromkeys((*list_confirmers(tx, meeting.meeting, waiting, preview), *preview.set_aside, *rulers)):
        if person not in authors or person in rulers:
            tell_at(tx, REQUEST, meeting, person, f"{meeting.meeting.id}:{shown}", shown=shown, corrections=names)


def tell_authors(tx: Transaction, meeting: MeetingFacts, corrections: Sequence[RecordCorrection], answer: str) -> None:
    for author in sorted({correction.author for correction in corrections} - {tx.act.person}):
        names = " ".join(correction.id for correction in corrections if correction.author == author)
        tell_at(tx, ANSWER, meeting, author, tx.new_id(), answer=answer, by=tx.act.person, corrections=names)


def announce_applied(
    tx: Transaction,
    meeting: MeetingFacts,
    corrections: Sequence[RecordCorrection],
    preview: Preview,
    *,
    before: Preview,
    store_copies: StoreCopies | None,
) -> None:
    """Release what was held, announce each changed result, tell the people named, and send out the new draft."""
    was_held = set(list_held(before))
    for ident in sorted(was_held):
        set_hold(tx, ident, None)
    for effect in preview.effects:
        _follow_effect(tx, effect, was_held=effect.decision in was_held)
        _refresh_ratification(tx, meeting, effect.decision)
    for ident in sorted(was_held - {effect.decision for effect in preview.effects}):
        if (decision := tx.decision(ident)) is not None:
            tell_result(tx, decision, "stands")
    for ident in preview.later:
        _stop_later(tx, ident)
    for approval in preview.approvals:
        follow_approval(tx, meeting, approval, store_copies)
    _send_receipts(tx, meeting.meeting, corrections)
    _tell_named(tx, meeting, corrections, preview)
    tell_authors(tx, meeting, corrections, "confirmed")
    if (current := load_meeting(tx, meeting.meeting.id)) is not None:
        reasons = [(row.author, row.reason) for row in corrections]
        list_as_accepted(tx, current, reasons, store_copies, applied=[row.id for row in corrections])


def _follow_effect(tx: Transaction, effect: Effect, *, was_held: bool) -> None:
    decision = tx.decision(effect.decision)
    if decision is None:
        return
    facts = load_facts(tx, decision)
    if effect.changes_result or effect.earlier_text is not None:
        tell_result(tx, decision, "corrected", effect)
    elif was_held:
        tell_result(tx, decision, "stands")
    else:
        refresh(tx, decision)
    waits = waits_for(tx, facts)
    if Waiting.MEMBER in waits:
        tell_counted(tx, decision.id)
    is_news = effect.changes_result or effect.earlier_text is not None
    for person in signatories(tx, tx.terms_on(decision), facts) if is_news and Waiting.SIGNATURE in waits else ():
        key = make_key(SIGNATURE_REQUEST, decision.id, person)
        if tx.posted_at(key) is not None:  # It is far back in their messages.
            renew_request(tx, SIGNATURE_REQUEST, decision, person)


def _refresh_ratification(tx: Transaction, meeting: MeetingFacts, ident: str) -> None:
    """Refresh the messages that gave this meeting's answer, if it was asked to ratify the decision."""
    decision, tabled = tx.decision(ident), tx.tabled(ident)
    if decision is not None and (tabled is None or tabled.meeting != meeting.meeting.id):
        attenders = (entry.person for entry in list_history(tx, meeting.meeting.id))
        refresh_ratifiers(tx, decision, meeting.meeting.id, attenders)


def _send_receipts(tx: Transaction, meeting: Meeting, corrections: Sequence[RecordCorrection]) -> None:
    """Tell those who are counted on a ratification that a correction has entered, so that they can object."""
    entered = (row.change.decision for row in corrections if isinstance(row.change, ResultChange))
    for decision in filter(None, map(tx.decision, entered)):
        answer = tx.ratification(decision.id)
        if answer is not None and answer.meeting == meeting.id and answer.vote is not None:
            tell_ratified(tx, decision, meeting, answer)


def _stop_later(tx: Transaction, ident: str) -> None:
    """Tell the Chair of a decision that followed from a changed result, and stop its spending."""
    decision = tx.decision(ident)
    if decision is None:
        return
    outcome = outcome_now(tx, load_facts(tx, decision).as_confirmed)
    is_spent = decision.state is DecisionState.CLOSED and outcome is not None and outcome.result is Result.CARRIED
    if is_spent and is_spending(tx, decision) and (held := set_hold(tx, ident, Hold.RELIED)) is not None:
        tell_result(tx, held, "relied")
    for person in list_acting_chairs(tx, get_body(tx, decision), decision):
        if person not in tx.newly_told(ident, RESULT):
            notify(tx, RESULT, decision, person, f"{ident}:{tx.new_id()}", data={"stage": "relied"})


def _tell_named(
    tx: Transaction, meeting: MeetingFacts, corrections: Sequence[RecordCorrection], preview: Preview
) -> None:
    """Tell each person whose attendance, interest, vote or chairing was corrected, or whose objection was met."""
    named: dict[str, list[str]] = {}
    ended = [row for row in tx.settled_denials(meeting.meeting.id) if row.settled_by == corrections[-1].id]
    voters_of = {row.id: _list_voters(tx, meeting, row.change) for row in corrections}
    all_voters = {person for voters in voters_of.values() for person in voters}
    attenders = {row.change.person for row in corrections if isinstance(row.change, AttendanceChange)}
    for correction in corrections:
        change = correction.change
        if isinstance(change, InterestChange) and (item := tx.item(change.item)) is not None:
            apply_interests(tx, item.matter)
        about = change.decision if isinstance(change, ResultChange) else ""
        objectors = {row.person for row in ended if row.decision == about and row.said is not Denies.NOTHING}
        people, voters = _list_named(tx, meeting, change, preview), voters_of[correction.id]
        if voters:  # Several changes can be about one result, and each goes only to its own voters.
            people = (people - (all_voters - voters)) | (voters & attenders)
        for person in (people | objectors) - {correction.author, tx.act.person}:
            if tx.person(person) is not None:
                named.setdefault(person, []).append(correction.id)
    for person, names in sorted(named.items()):
        tell_at(tx, PERSONAL, meeting, person, names[-1], corrections=" ".join(names))


def _list_voters(tx: Transaction, meeting: MeetingFacts, change: Change) -> set[str]:
    """Return the people in the seats whose votes a change lists."""
    if not isinstance(change, ResultChange | VotesChange):
        return set()
    seats = {vote.seat for vote in change.votes}
    return {row.person for row in list_attendance(tx, meeting) if row.seat in seats and row.state in ARRIVED}


def _list_named(tx: Transaction, meeting: MeetingFacts, change: Change, preview: Preview) -> set[str]:
    match change:
        case AttendanceChange() | InterestChange():
            return {change.person}
        case ChairChange():
            there = (row for row in list_attendance(tx, meeting) if row.state in ARRIVED)
            return {row.person for row in there if row.seat == change.seat}
        case ResultChange() | VotesChange():
            about = {change.decision} if isinstance(change, ResultChange) else {vote.decision for vote in change.votes}
            return {person for effect in preview.effects if effect.decision in about for person in effect.revoted}
    return set()


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerCorrections:
    """Confirm the waiting corrections, or agree that they set aside your own vote. `shown` is their fingerprint."""

    act: Act
    meeting: str
    shown: str
    agrees: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class DropCorrection:
    """Refuse one waiting correction or, for its author, withdraw it."""

    act: Act
    correction: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectionsAnswered:
    meeting: str
    is_waiting: bool


def list_waiting(tx: Transaction, meeting: str) -> list[RecordCorrection]:
    return list(tx.record_corrections(meeting, CorrectionState.WAITING))


def get_preview(corrections: Sequence[RecordCorrection]) -> Preview:
    """Return the stored preview of a set, which its last correction has."""
    return (corrections[-1].preview if corrections else None) or Preview()


def get_subject(change: Change) -> Hashable:
    """Return what a change is about. A later change about the same thing replaces it."""
    match change:
        case AttendanceChange():
            return change.kind, change.seat, change.person
        case ChairChange():
            return change.kind, frozenset(change.items)
        case InterestChange():
            return change.kind, change.item, change.person
        case ItemChange() | OrderChange():
            return change.kind, change.item
        case ProxyChange():
            return change.kind, change.person
        case DepartureChange():
            return change.kind
        case VotesChange():
            return change.kind, frozenset((vote.decision, vote.seat, vote.answer) for vote in change.votes)
    return change.kind, change.decision


def fingerprint(corrections: Sequence[RecordCorrection], preview: Preview) -> str:
    """Identify what someone was shown. It is sent to Slack, so it leaves out anything that they may not see."""
    results = [
        (effect.decision, effect.after.outcome and effect.after.outcome.result, effect.after.is_disputed)
        for effect in preview.effects
        if effect.changes_result and not effect.is_secret
    ]
    secret = [correction.at.isoformat() for correction in corrections]  # A salt that no reader has.
    shown = [correction.id for correction in corrections], secret, results, preview.set_aside, preview.later
    return sha256(repr((*shown, *preview.lifting, *preview.approvals)).encode()).hexdigest()[:16]


def enter_corrections(
    tx: Transaction,
    meeting: MeetingFacts,
    drafts: Sequence[RecordCorrection],
    store_copies: StoreCopies | None,
    preview: Preview | None = None,
) -> bool:
    """Put drafts on record, and apply those that need no one's word. Return whether they are waiting.

    `preview` is that of the drafts with whatever is waiting, if this transaction has already worked it out.
    """
    if put_slip_right(tx, meeting, drafts):
        return False
    held, subjects = meeting.meeting, {get_subject(draft.change) for draft in drafts}
    earlier = list_waiting(tx, held.id)
    for correction in earlier:
        if get_subject(correction.change) in subjects:
            _store_end(tx, correction, CorrectionState.WITHDRAWN)
    for draft in drafts:
        tx.delete_draft_correction(draft.id)  # It is stored again, so that the table has the order of saving.
        tx.add(replace(draft, state=CorrectionState.WAITING, preview=None, at=tx.now()))
        log_entered(tx, draft)
        if isinstance(draft.change, InterestChange) and (item := tx.item(draft.change.item)):
            discard_warnings(tx, item, draft.change.person)
    waiting = list_waiting(tx, held.id)
    own = waiting[-len(drafts) :]
    if len(own) < len(waiting) and _stands_alone(tx, meeting, own, waiting):
        carry_out(tx, meeting, own, store_copies)
        preview = None
    elif preview is not None and preview.lifting and (bars := _list_new_bars(tx, meeting, own)):
        carry_out(tx, meeting, bars, store_copies)
        preview = None
    review_waiting(tx, meeting, store_copies, before=get_preview(earlier), preview=preview)
    return not {row.id for row in own}.isdisjoint(row.id for row in list_waiting(tx, held.id))


def _list_new_bars(tx: Transaction, meeting: MeetingFacts, own: Sequence[RecordCorrection]) -> list[RecordCorrection]:
    """Return the corrections that only bar someone from undecided business.

    If an interest is moved to the right member, they must not vote while the wrong member's bar waits to be lifted.
    """
    bars = (
        row for row in own if isinstance(row.change, InterestChange) and row.change.ruling and row.change.ruling.recuses
    )
    return [row for row in bars if preview_corrections(tx, meeting.meeting, [row]) == Preview()]


def put_slip_right(tx: Transaction, meeting: MeetingFacts, drafts: Sequence[RecordCorrection]) -> bool:
    """Apply drafts silently if they are a complete slip. Otherwise change nothing, and return False."""
    return apply_if_slip(tx, meeting, drafts) is not None


def apply_if_slip(tx: Transaction, meeting: MeetingFacts, drafts: Sequence[RecordCorrection]) -> Preview | None:
    """Apply drafts that are a complete slip, and return their effects. Return None for any others."""
    if meeting.sitting.state is not SittingState.SITTING:
        return None
    held = meeting.meeting
    changes = [draft.change for draft in drafts]
    if {get_subject(row.change) for row in list_waiting(tx, held.id)} & set(map(get_subject, changes)):
        return None
    for tabled in tx.tabled_at(held.id):  # A rehearsal's locks end with it.
        tx.lock_decision(tabled.decision, exclusive=True)
    settled = (replace(draft, settled_by=tx.act.person, settled_at=tx.now()) for draft in drafts)
    slips = [replace(draft, is_slip=True, reason="", preview=None) for draft in settled]
    with tx.rehearse() as trial:
        preview = _apply_slips(trial, meeting, slips)
        has_wrong_hold = leaves_wrong_hold(trial, meeting, preview)
    if has_wrong_hold or preview.missing or not is_slip(tx, meeting, changes, preview):
        return None
    with tx.without_messages():
        preview = _apply_slips(tx, meeting, slips)
    follow_entries(tx, held.id, changes, is_slip=True)
    tx.checkpoint(held.body)
    follow_slip(tx, meeting, changes, preview)
    return preview


def _apply_slips(tx: Transaction, meeting: MeetingFacts, slips: Sequence[RecordCorrection]) -> Preview:
    for slip in slips:
        tx.delete_draft_correction(slip.id)
        tx.add(slip)
        log_entered(tx, slip)
    data = {"meeting": meeting.meeting.id, "corrections": [slip.id for slip in slips], "by_meeting": None, "slip": True}
    tx.log(meeting.body.id, "slack:correction:applied", data)
    return apply_corrections(tx, meeting.meeting, slips)


def get_permission(meeting: MeetingFacts) -> str:
    """Return the permission that correcting a meeting needs, which depends on whether it is still open."""
    return "item" if meeting.sitting.state is SittingState.SITTING else "minutes-noting"


def log_entered(tx: Transaction, correction: RecordCorrection) -> None:
    field = "secret_vote" if _has_secret_votes(tx, correction) else "change"
    change = {"kind": correction.change.kind, field: tx.text(canonical(asdict(correction.change)).decode())}
    data = {"correction": correction.id, "meeting": correction.meeting, **change, "reason": tx.text(correction.reason)}
    tx.log(correction.body, "slack:correction:entered", data)


def _has_secret_votes(tx: Transaction, correction: RecordCorrection) -> bool:
    votes = correction.change.votes if isinstance(correction.change, ResultChange | VotesChange) else ()
    for decision in filter(None, map(tx.decision, {vote.decision for vote in votes})):
        ratifying = tx.meeting(correction.meeting) if tx.tabled(decision.id) is None else None
        if is_vote_secret(tx, decision, load_as_held(tx, ratifying).body.terms if ratifying else ""):
            return True
    return False


def _stands_alone(
    tx: Transaction, meeting: MeetingFacts, own: list[RecordCorrection], waiting: list[RecordCorrection]
) -> bool:
    """Return whether new corrections need no one's word, and make no difference to those that do."""
    if any(isinstance(correction.change, VotesChange | ChairChange) for correction in own):
        return False  # These may complete a change that is waiting.
    alone = preview_corrections(tx, meeting.meeting, own)
    if alone.needs_second_person or alone.lifting or alone.set_aside or alone.missing or alone.unchaired:
        return False
    with_own, without = (preview_corrections(tx, meeting.meeting, rows) for rows in (waiting, waiting[: -len(own)]))
    return fingerprint((), with_own) == fingerprint((), without)


def review_waiting(
    tx: Transaction,
    meeting: MeetingFacts,
    store_copies: StoreCopies | None,
    *,
    before: Preview,
    preview: Preview | None = None,
) -> None:
    """After the waiting set has changed, apply it if it needs no one's word, and otherwise ask for that afresh."""
    waiting = list_waiting(tx, meeting.meeting.id)
    preview = preview or preview_corrections(tx, meeting.meeting, waiting)
    authors = {correction.author for correction in waiting}
    needs_others = preview.needs_second_person or preview.lifting or set(preview.set_aside) - authors
    if waiting and not (needs_others or preview.unchaired):
        carry_out(tx, meeting, waiting, store_copies, before=before)
        return
    for correction in waiting:
        tx.update(RecordCorrection, correction.id, agreed_by="", preview=preview if correction is waiting[-1] else None)
    update_holds(tx, before, preview)
    update_draft(tx, meeting.meeting.id, store_copies)
    ask(tx, meeting, waiting, preview, fingerprint(waiting, preview))


def ask_again(tx: Transaction, meeting: MeetingFacts, store_copies: StoreCopies | None) -> None:
    """Ask those who can now confirm the waiting set. The others are asked again only if its effect has changed."""
    waiting = list_waiting(tx, meeting.meeting.id)
    stored, current = get_preview(waiting), preview_corrections(tx, meeting.meeting, waiting)
    if fingerprint(waiting, current) != fingerprint(waiting, stored):
        review_waiting(tx, meeting, store_copies, before=stored, preview=current)
    elif waiting:
        ask(tx, meeting, waiting, stored, fingerprint(waiting, stored))


def forward_correction_requests(tx: Transaction, body: str) -> None:
    """After a role has changed hands, ask anyone who can now answer a waiting correction and has had no request."""
    for ident in tx.meetings_with_waiting_corrections(body):
        if (meeting := load_meeting(tx, ident, lock=False)) is not None:
            waiting = list_waiting(tx, ident)
            preview = get_preview(waiting)
            ask(tx, meeting, waiting, preview, fingerprint(waiting, preview))
            tx.changed(meeting=ident)


def carry_out(
    tx: Transaction,
    meeting: MeetingFacts,
    corrections: Sequence[RecordCorrection],
    store_copies: StoreCopies | None,
    *,
    before: Preview | None = None,
    by_meeting: str | None = None,
) -> None:
    """Apply corrections that have everything they need, and tell people. `before` has the results that were held."""
    held, names = meeting.meeting, [correction.id for correction in corrections]
    tx.log(held.body, "slack:correction:applied", {"meeting": held.id, "corrections": names, "by_meeting": by_meeting})
    preview = apply_corrections(tx, held, corrections)
    follow_entries(tx, held.id, [correction.change for correction in corrections], is_slip=False)
    for name in names:
        done = {"settled_by": tx.act.person, "settled_at": tx.now(), "preview": preview if name == names[-1] else None}
        tx.update(RecordCorrection, name, **done)
    tx.checkpoint(held.body)
    announce_applied(tx, meeting, corrections, preview, before=before or Preview(), store_copies=store_copies)


def answer_corrections(
    tx: Transaction, command: AnswerCorrections, store_copies: StoreCopies | None = None
) -> CorrectionsAnswered | Refusal:
    """Record one person's word, and apply the set once it has everyone's.

    A member who does not agree to lose their own vote leaves the set waiting for the next meeting.
    """
    meeting, person = load_meeting(tx, command.meeting), tx.act.person
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    waiting = list_waiting(tx, command.meeting)
    stored = get_preview(waiting)
    confirmers = list_confirmers(tx, meeting.meeting, waiting, stored)
    rulers = map_rulers(tx, waiting, stored).values()
    if not waiting or not any(person in group for group in (confirmers, stored.set_aside, *rulers)):
        code = "not-asked-to-confirm" if waiting else "nothing-to-confirm"
        return refuse_at(tx, "confirmation", not_met(meeting.terms, code, "meeting"), meeting)
    latest = preview_corrections(tx, meeting.meeting, waiting)
    if not latest.lifting and all(person in group for group in rulers):
        latest = replace(latest, lifting=stored.lifting)  # An author who has become the ruler confirms as one.
    current = fingerprint(waiting, latest)
    if current != fingerprint(waiting, stored):
        review_waiting(tx, meeting, store_copies, before=stored)
    if current != command.shown:
        return refuse_at(tx, "confirmation", not_met(meeting.terms, "corrections-changed", "meeting"), meeting)
    earlier = set(waiting[-1].agreed_by.split())
    agreed = earlier | {person} if command.agrees else earlier - {person}
    data = {"meeting": command.meeting, "corrections": [correction.id for correction in waiting]}
    tx.log(meeting.body.id, f"slack:correction:{'agreed' if command.agrees else 'opposed'}", data)
    tx.update(RecordCorrection, waiting[-1].id, agreed_by=" ".join(sorted(agreed)))
    is_confirmed = not stored.needs_second_person or not agreed.isdisjoint(confirmers)
    is_complete = is_confirmed and agreed | {correction.author for correction in waiting} >= set(stored.set_aside)
    if is_complete and not stored.unchaired and not any(map(agreed.isdisjoint, rulers)):
        carry_out(tx, meeting, list_waiting(tx, command.meeting), store_copies, before=stored)
    elif not command.agrees:
        tell_authors(tx, meeting, waiting, "opposed")
    return CorrectionsAnswered(meeting=command.meeting, is_waiting=bool(list_waiting(tx, command.meeting)))


def drop_correction(
    tx: Transaction, command: DropCorrection, store_copies: StoreCopies | None = None
) -> CorrectionsAnswered | Refusal:
    """End one waiting correction. The earlier record stands, and the rest of the set is worked out again."""
    known, person = tx.get(RecordCorrection, command.correction), tx.act.person
    meeting = load_meeting(tx, known.meeting) if known else None
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    waiting = list_waiting(tx, meeting.meeting.id)
    correction, before = next((row for row in waiting if row.id == command.correction), None), get_preview(waiting)
    is_author = correction is not None and correction.author == person
    can_withdraw = is_author and unfit_at(tx, get_permission(meeting), meeting, person) is None
    rulers = map_rulers(tx, waiting, before).get(command.correction, ())
    can_refuse = person in (*rulers, *list_confirmers(tx, meeting.meeting, waiting, before))
    if correction is None or not (can_withdraw or can_refuse):
        code = "not-asked-to-confirm" if correction else "nothing-to-confirm"
        return refuse_at(tx, "confirmation", not_met(meeting.terms, code, "meeting"), meeting)
    end_correction(tx, correction, CorrectionState.WITHDRAWN if is_author else CorrectionState.REFUSED)
    tell_authors(tx, meeting, [correction], "refused")
    rest = [row for row in waiting if row is not correction]
    if all(isinstance(row.change, VotesChange) for row in rest):  # They were given for a change that has gone.
        for row in rest:
            end_correction(tx, row, CorrectionState.WITHDRAWN)
    review_waiting(tx, meeting, store_copies, before=before)
    return CorrectionsAnswered(meeting=meeting.meeting.id, is_waiting=bool(list_waiting(tx, meeting.meeting.id)))


def end_correction(tx: Transaction, correction: RecordCorrection, state: CorrectionState) -> None:
    """End a correction that nothing replaces. A result may then still rest on a member who is ruled out."""
    _store_end(tx, correction, state)
    if isinstance(correction.change, InterestChange) and (item := tx.item(correction.change.item)):
        warn_of_later_bars(tx, item.matter)


def _store_end(tx: Transaction, correction: RecordCorrection, state: CorrectionState) -> None:
    settled = {"settled_by": tx.act.person, "settled_at": tx.now()}
    tx.update(RecordCorrection, correction.id, state=state, preview=None, **settled)
    action = "declined" if state is CorrectionState.REFUSED else "withdrawn"
    tx.log(correction.body, f"slack:correction:{action}", {"correction": correction.id, "meeting": correction.meeting})
