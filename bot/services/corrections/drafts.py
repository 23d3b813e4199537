"""Draft corrections to a meeting's record, see what they would do, and save them with a reason."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.engine.count_check import has_head_count
from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import FieldErrors, check_words, clean_text
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.corrections.applying import preview_corrections
from bot.services.corrections.checks import UNCHANGED, check_change
from bot.services.corrections.objections import list_objections
from bot.services.corrections.sub_items import include_parts
from bot.services.corrections.waiting import (
    apply_if_slip,
    enter_corrections,
    fingerprint,
    get_permission,
    get_subject,
    list_waiting,
)
from bot.services.minutes.corrections import WORDS_LIMIT
from bot.services.minutes.minutes import approved_already
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.confidence import can_read_decision
from bot.services.people.meeting_refusals import refuse_at
from bot.services.record.ratification_roll import load_as_held
from bot.services.votes.counts import BY_ORGANISATION
from storage.facts.record_corrections import (
    AttendanceChange,
    CorrectionState,
    InterestChange,
    RecordCorrection,
    ResultChange,
    VotesChange,
)
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.minutes.stored import StoreCopies
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Act, Meeting
    from storage.facts.record_corrections import Change, MissingVote, Preview, SeatVote
    from storage.transaction import Transaction

MAX_CHANGES = 20
"""The most changes that can be drafted and waiting together, so that one message can list them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftChange:
    act: Act
    meeting: str
    change: Change


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftVotes:
    """Answers to the preview's missing votes."""

    act: Act
    meeting: str
    votes: tuple[SeatVote, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class AcceptObjection:
    act: Act
    meeting: str
    key: str


@dataclass(frozen=True, slots=True, kw_only=True)
class DiscardChange:
    act: Act
    correction: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveCorrections:
    """`shown` is the fingerprint of the preview that the author saw."""

    act: Act
    meeting: str
    reason: str
    shown: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Drafted:
    """`is_stale` means that nothing was saved, because the preview has changed since it was shown."""

    meeting: str
    is_stale: bool = False
    needs_votes: bool = False
    is_saved: bool = False
    """It was a slip, and has been put right."""
    changed_results: tuple[str, ...] = ()
    """The IDs of the decisions whose results that changed. A slip has no preview to show them."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectionsSaved:
    meeting: str
    is_waiting: bool


def check_correctable(tx: Transaction, meeting: MeetingFacts, person: str) -> Finding | None:
    """Return why a person can't correct these minutes. They can until their approval is confirmed."""
    return unfit_at(tx, get_permission(meeting), meeting, person) or approved_already(meeting)


def load_for_correction(tx: Transaction, ident: str) -> MeetingFacts | Refusal:
    """Lock a meeting that the actor may correct, and return it with the terms and members of its day."""
    meeting = load_meeting(tx, ident)
    if meeting is None or meeting.meeting.earlier:
        return refuse_unknown("no-such-meeting-here")
    if finding := check_correctable(tx, meeting, tx.act.person):
        return refuse_at(tx, "minutes-noting", finding, meeting)
    return load_as_held(tx, meeting.meeting)


def list_drafts(tx: Transaction, meeting: str, author: str) -> list[RecordCorrection]:
    return [draft for draft in tx.record_corrections(meeting, CorrectionState.DRAFT) if draft.author == author]


def draft_change(tx: Transaction, command: DraftChange) -> Drafted | Refusal | FieldErrors:
    """Add a change to the actor's drafts, in place of any about the same thing."""
    meeting = load_for_correction(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    change = include_parts(tx, meeting, _clean(command.change))
    return store_draft(tx, meeting, change, check_change(tx, meeting, change))


def _clean(change: Change) -> Change:
    if isinstance(change, InterestChange):
        return replace(change, nature=clean_text(change.nature, lines=True))
    return replace(change, person=clean_text(change.person)) if isinstance(change, AttendanceChange) else change


def store_draft(
    tx: Transaction, meeting: MeetingFacts, change: Change, errors: dict[str, Finding], together: Sequence[Change] = ()
) -> Drafted | Refusal | FieldErrors:
    """Store a checked change. One that only restores what the record says takes back the draft that it undoes.

    `together` has the other changes from the same form, which are already stored.
    """
    held, drafts = meeting.meeting, list_drafts(tx, meeting.meeting.id, tx.act.person)
    replaced = [draft for draft in drafts if get_subject(draft.change) == get_subject(change)]
    if errors and not (replaced and {error.code for error in errors.values()} == {UNCHANGED}):
        return FieldErrors(errors=errors)
    if not replaced and len(drafts) + len(list_waiting(tx, held.id)) >= MAX_CHANGES + isinstance(change, VotesChange):
        return refuse_at(tx, "minutes-noting", not_met(meeting.terms, "corrections-too-many", "minutes"), meeting)
    draft = build_draft(tx, held, change)
    if together:  # One form's drafts are recognised by having the same time.
        draft = replace(draft, at=drafts[-1].at)
    if not errors:
        tx.add(draft)
    if not errors and (problem := _check_numbers(tx, held, [*drafts, draft])) is not None:
        tx.delete_draft_correction(draft.id)
        return FieldErrors(errors={"for": problem})
    for earlier in replaced:
        tx.delete_draft_correction(earlier.id)
    if not errors and (applied := _save_as_slip(tx, meeting, (*together, change))) is not None:
        refresh_drafts(tx, held)
        changed = tuple(effect.decision for effect in applied.effects if effect.changes_result)
        return Drafted(meeting=held.id, is_saved=True, changed_results=changed)
    return _report(tx, held.id, refresh_drafts(tx, held))


def _save_as_slip(tx: Transaction, meeting: MeetingFacts, changes: Sequence[Change]) -> Preview | None:
    """Try the new changes by themselves first, because the actor may have abandoned their earlier drafts."""
    drafts = list_drafts(tx, meeting.meeting.id, tx.act.person)
    latest = [draft for draft in drafts if get_subject(draft.change) in map(get_subject, changes)]
    if isinstance(changes[-1], VotesChange):  # They complete the form that was submitted before them.
        times = (draft.at for draft in drafts if not isinstance(draft.change, VotesChange))
        since = max(times, default=drafts[0].at)
        latest = [draft for draft in drafts if draft.at >= since]
    can_stand_alone = latest != drafts and _check_numbers(tx, meeting.meeting, latest) is None
    alone = apply_if_slip(tx, meeting, latest) if can_stand_alone else None
    return alone or apply_if_slip(tx, meeting, drafts)


def store_drafts(tx: Transaction, meeting: MeetingFacts, changes: Sequence[Change]) -> Drafted | Refusal | FieldErrors:
    """Store several checked changes, which are a slip together or not at all."""
    held = meeting.meeting
    earlier = {get_subject(draft.change): draft for draft in list_drafts(tx, held.id, tx.act.person)}
    if len({*earlier, *map(get_subject, changes)}) + len(list_waiting(tx, held.id)) > MAX_CHANGES:
        return refuse_at(tx, "minutes-noting", not_met(meeting.terms, "corrections-too-many", "minutes"), meeting)
    now = tx.now()
    for change in changes[:-1]:
        if replaced := earlier.get(get_subject(change)):
            tx.delete_draft_correction(replaced.id)
        tx.add(replace(build_draft(tx, held, change), at=now))
    return store_draft(tx, meeting, changes[-1], {}, changes[:-1])


def build_draft(tx: Transaction, meeting: Meeting, change: Change) -> RecordCorrection:
    return RecordCorrection(
        team=tx.team,
        id=tx.new_id(),
        body=meeting.body,
        meeting=meeting.id,
        author=tx.act.person,
        change=change,
        state=CorrectionState.DRAFT,
        at=tx.now(),
    )


def _report(tx: Transaction, meeting: str, preview: Preview) -> Drafted:
    return Drafted(meeting=meeting, needs_votes=bool(list_missing(tx, preview, tx.act.person)))


def _check_numbers(tx: Transaction, meeting: Meeting, drafts: list[RecordCorrection]) -> Finding | None:
    """Return why the last draft's count without names can't be accepted, given the drafts before it."""
    change = drafts[-1].change
    if not isinstance(change, ResultChange) or change.numbers is None:
        return None
    effects = preview_corrections(tx, meeting, join_waiting(tx, meeting.id, drafts)).effects
    outcomes = filter(None, (effect.after.outcome for effect in effects if effect.decision == change.decision))
    terms = tx.terms_on(motion) if (motion := tx.decision(change.decision)) else None
    problems = (
        outcome.count_problem or (BY_ORGANISATION if terms and has_head_count(terms, outcome) else None)
        for outcome in outcomes
    )
    return next((problem for problem in problems if problem and problem.code != "tie-revealed"), None)


def draft_votes(tx: Transaction, command: DraftVotes) -> Drafted | Refusal | FieldErrors:
    meeting = load_for_correction(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    missing = list_missing(tx, refresh_drafts(tx, meeting.meeting), tx.act.person)
    asked = {(vote.decision, vote.seat, vote.answer) for vote in missing}
    votes = tuple(vote for vote in command.votes if (vote.decision, vote.seat, vote.answer) in asked)
    return store_draft(tx, meeting, VotesChange(votes=votes), {}) if votes else Drafted(meeting=command.meeting)


def accept_objection(tx: Transaction, command: AcceptObjection) -> Drafted | Refusal | FieldErrors:
    """Draft the correction that an objection asks for."""
    meeting = load_for_correction(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    objection = next((row for row in list_objections(tx, meeting, tx.act.person) if row.key == command.key), None)
    if objection is None or objection.change is None:
        return refuse_unknown("no-such-offer")
    result = store_draft(tx, meeting, objection.change, {})
    if not (objection.votes and isinstance(result, Drafted) and result.needs_votes):
        return result
    drafted = draft_votes(tx, DraftVotes(act=command.act, meeting=command.meeting, votes=objection.votes))
    return (
        _report(tx, command.meeting, refresh_drafts(tx, meeting.meeting)) if isinstance(drafted, Drafted) else drafted
    )


def list_missing(tx: Transaction, preview: Preview, reader: str) -> list[MissingVote]:
    """Return the missing votes that a person can be asked for. On a motion that they may not read, there is none."""
    decisions = ((vote, tx.decision(vote.decision)) for vote in preview.missing)
    return [vote for vote, decision in decisions if decision and can_read_decision(tx, decision, reader)]


def discard_change(tx: Transaction, command: DiscardChange) -> Drafted | Refusal:
    """Discard one of the actor's drafts. Any votes that were given for it are asked for again if still needed."""
    draft = tx.get(RecordCorrection, command.correction)
    if draft is None or (draft.author, draft.state) != (tx.act.person, CorrectionState.DRAFT):
        return refuse_unknown("no-such-offer")
    meeting = load_for_correction(tx, draft.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    for other in list_drafts(tx, draft.meeting, draft.author):
        is_dependent = isinstance(other.change, VotesChange) and other.at >= draft.at
        if other.id == draft.id or (is_dependent and isinstance(draft.change, AttendanceChange | InterestChange)):
            tx.delete_draft_correction(other.id)
    refresh_drafts(tx, meeting.meeting)
    return Drafted(meeting=draft.meeting)


def join_waiting(tx: Transaction, meeting: str, drafts: list[RecordCorrection]) -> list[RecordCorrection]:
    """Return the waiting corrections that these drafts do not replace, and then the drafts."""
    subjects = {get_subject(draft.change) for draft in drafts}
    return [*(other for other in list_waiting(tx, meeting) if get_subject(other.change) not in subjects), *drafts]


def refresh_drafts(tx: Transaction, meeting: Meeting) -> Preview:
    """Work out and store what the actor's drafts would do, together with whatever is waiting."""
    drafts = list_drafts(tx, meeting.id, tx.act.person)
    preview = preview_corrections(tx, meeting, join_waiting(tx, meeting.id, drafts) if drafts else ())
    for draft in drafts:
        tx.update(RecordCorrection, draft.id, preview=preview if draft is drafts[-1] else None)
    return preview


def save_corrections(
    tx: Transaction, command: SaveCorrections, store_copies: StoreCopies | None = None
) -> CorrectionsSaved | Drafted | Refusal | FieldErrors:
    """Apply the actor's drafts or, if they need someone else's word, ask for it."""
    meeting = load_for_correction(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    reason, drafts = clean_text(command.reason, lines=True), list_drafts(tx, command.meeting, tx.act.person)
    if (error := check_words(reason, name="reason", limit=WORDS_LIMIT)) is not None:
        return FieldErrors(errors={"reason": error})
    preview = refresh_drafts(tx, meeting.meeting)
    is_incomplete = preview.unchaired or list_missing(tx, preview, tx.act.person)
    if not drafts or is_incomplete or fingerprint(drafts, preview) != command.shown:
        return replace(_report(tx, command.meeting, preview), is_stale=True)
    with_reason = [replace(draft, reason=reason) for draft in drafts]
    is_waiting = enter_corrections(tx, meeting, with_reason, store_copies, preview)
    return CorrectionsSaved(meeting=command.meeting, is_waiting=is_waiting)
