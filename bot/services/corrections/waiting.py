"""Corrections that wait for someone's word: who is asked, their answers, and holding the results meanwhile."""

from __future__ import annotations

from dataclasses import asdict, dataclass, replace
from hashlib import sha256
from typing import TYPE_CHECKING

from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.corrections import notices
from bot.services.corrections.applying import apply_corrections, preview_corrections
from bot.services.corrections.confirmers import list_confirmers
from bot.services.corrections.lifted_bars import map_rulers
from bot.services.corrections.own_entries import follow_entries
from bot.services.corrections.slip_effects import follow_slip
from bot.services.corrections.slip_holds import leaves_wrong_hold
from bot.services.corrections.slips import is_slip
from bot.services.decisions.late_interests import discard_warnings, warn_of_later_bars
from bot.services.minutes.minutes import update_draft
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.meeting_refusals import refuse_at
from bot.services.record.ratification_log import is_vote_secret
from bot.services.record.ratification_roll import load_as_held
from storage.canonical import canonical
from storage.facts import SittingState
from storage.facts.record_corrections import (
    AttendanceChange,
    ChairChange,
    CorrectionState,
    DepartureChange,
    InterestChange,
    ItemChange,
    OrderChange,
    Preview,
    ProxyChange,
    RecordCorrection,
    ResultChange,
    VotesChange,
)
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Hashable, Sequence

    from bot.rules.facts.findings import Refusal
    from bot.services.minutes.stored import StoreCopies
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Act
    from storage.facts.record_corrections import Change
    from storage.transaction import Transaction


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
    return sha256(repr((*shown, *preview.lifting)).encode()).hexdigest()[:16]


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
    notices.update_holds(tx, before, preview)
    update_draft(tx, meeting.meeting.id, store_copies)
    notices.ask(tx, meeting, waiting, preview, fingerprint(waiting, preview))


def ask_again(tx: Transaction, meeting: MeetingFacts, store_copies: StoreCopies | None) -> None:
    """Ask those who can now confirm the waiting set. The others are asked again only if its effect has changed."""
    waiting = list_waiting(tx, meeting.meeting.id)
    stored, current = get_preview(waiting), preview_corrections(tx, meeting.meeting, waiting)
    if fingerprint(waiting, current) != fingerprint(waiting, stored):
        review_waiting(tx, meeting, store_copies, before=stored, preview=current)
    elif waiting:
        notices.ask(tx, meeting, waiting, stored, fingerprint(waiting, stored))


def forward_correction_requests(tx: Transaction, body: str) -> None:
    """After a role has changed hands, ask anyone who can now answer a waiting correction and has had no request."""
    for ident in tx.meetings_with_waiting_corrections(body):
        if (meeting := load_meeting(tx, ident, lock=False)) is not None:
            waiting = list_waiting(tx, ident)
            preview = get_preview(waiting)
            notices.ask(tx, meeting, waiting, preview, fingerprint(waiting, preview))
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
    notices.announce_applied(tx, meeting, corrections, preview, before=before or Preview(), store_copies=store_copies)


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
        notices.tell_authors(tx, meeting, waiting, "opposed")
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
    notices.tell_authors(tx, meeting, [correction], "refused")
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
