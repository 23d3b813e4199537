"""Read what "Correct minutes" and its messages show: drafts, waiting corrections, previews and what can be changed."""

from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from functools import partial

from bot.services.briefs.interest_notes import list_correction_notes
from bot.services.briefs.meeting import MeetingBrief, meeting_brief
from bot.services.corrections.applying import list_taken_order
from bot.services.corrections.confirming import find_waiting, fingerprint, get_preview, list_confirmers, list_waiting
from bot.services.corrections.doubts import check_settler, find_settling_meeting, list_doubts
from bot.services.corrections.drafts import check_correctable, join_waiting, list_drafts, list_missing
from bot.services.corrections.interests import map_rulers
from bot.services.corrections.meeting_record import load_timeline
from bot.services.corrections.options import list_attendance, list_business, list_objections, list_open_items
from bot.services.corrections.reopening import check_reopening
from bot.services.corrections.screen import Correcting, CorrectionSet, Options, ShownCorrection
from bot.services.decisions.recorded_attendance import list_business_ids as list_decided
from bot.services.ledger.budgets import list_overspent_by_corrections
from bot.services.ledger.spending import find_motion_preset, list_offered_budgets
from bot.services.participants.confidentiality import can_read_decision, is_item_hidden
from bot.services.participants.meeting_facts import MeetingFacts, MeetingQuery
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.outcomes import is_unconfirmed
from bot.services.results.roll import load_as_held
from storage.facts import Decision
from storage.facts.record_corrections import (
    Change,
    CorrectionState,
    Effect,
    InterestChange,
    ItemChange,
    Preview,
    ProxyChange,
    RecordCorrection,
    RecordedChange,
    ResultChange,
    SupportChange,
    VotesChange,
    WordingChange,
)
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectingQuery(MeetingQuery):
    """A message may be emailed, so it shows nothing confidential. `corrections` are the IDs that it is about."""

    is_message: bool = False
    corrections: tuple[str, ...] = ()


def read_correcting(tx: Transaction, query: CorrectingQuery) -> MeetingBrief | None:
    """Return the meeting as its reader may see it, with its corrections.

    A task gives the ID of a held decision in place of its meeting's.
    """
    if (held := tx.decision(query.meeting)) is not None and (found := find_waiting(tx, held)):
        query = replace(query, meeting=found[-1].meeting)
    tx.together("decisions", [tabled.decision for tabled in tx.tabled_at(query.meeting)])
    brief, reader = meeting_brief(tx, query), query.reader or ""
    current = load_meeting(tx, query.meeting, lock=False)
    if brief is None or current is None:
        return None
    meeting = load_as_held(tx, current.meeting)
    decisions = _list_decisions(tx, query.meeting)
    hidden = _find_hidden(tx, meeting, decisions, "" if query.is_message else reader)
    problem = check_correctable(tx, current, reader)
    may_correct = problem is None and not query.is_message
    waiting = list_waiting(tx, query.meeting)
    drafts = list_drafts(tx, query.meeting, reader) if may_correct else []
    stored = _describe_set(tx, meeting, waiting, waiting, hidden)
    is_asked = reader in (*stored.confirmers, *stored.preview.set_aside) or stored.is_ruler(reader)
    named = filter(None, map(partial(tx.get, RecordCorrection), query.corrections))
    together = join_waiting(tx, query.meeting, drafts)
    drafted = _describe_set(tx, meeting, drafts, together, hidden)
    correcting = Correcting(
        problem=problem,
        hidden=hidden,
        decisions=_name_decisions(decisions, hidden),
        drafts=drafted,
        overspent=list_overspent_by_corrections(tx, (row.change for row in together), drafted.preview.effects, reader),
        waiting=stored if may_correct or is_asked else CorrectionSet(),
        named=tuple(_show(correction, hidden) for correction in named),
        options=_list_options(tx, meeting, reader) if may_correct else None,
        unconfirmed=frozenset(row.id for row in decisions if is_unconfirmed(tx, row)),
    )
    people = {row.person for row in correcting.options.attendance} if correcting.options else set()
    names = {ident: person.name for ident, person in tx.people(people).items()}
    is_confirming = reader in stored.confirmers or stored.is_ruler(reader)
    notes = {
        effect.decision: list_correction_notes(tx, current.meeting, effect, (row.change for row in waiting))
        for effect in get_preview(waiting).effects
        if is_confirming and effect.decision not in hidden
    }
    return replace(brief, correcting=correcting, interest_notes=notes, names={**names, **brief.names})


def _list_decisions(tx: Transaction, meeting: str) -> list[Decision]:
    names = {*list_decided(tx, meeting), *(item.decision for item in tx.items(meeting) if item.decision)}
    names |= {tabled.decision for tabled in tx.tabled_at(meeting)}
    return list(filter(None, map(tx.decision, sorted(names))))


def _name_decisions(decisions: Sequence[Decision], hidden: frozenset[str]) -> dict[str, tuple[str, str]]:
    """Decisions that were given the same title are known by their wording."""
    shown = [row for row in decisions if row.id not in hidden]
    titles = Counter(row.title for row in shown)
    names = {row.id: row.title if titles[row.title] == 1 else row.text or row.title for row in shown}
    return {row.id: (row.ref, names.get(row.id, "")) for row in decisions}


def _find_hidden(tx: Transaction, meeting: MeetingFacts, decisions: Sequence[Decision], reader: str) -> frozenset[str]:
    """Return the IDs of the meeting's items and decisions that a person may not read."""
    items = (item.id for item in tx.items(meeting.meeting.id) if is_item_hidden(tx, item.id, reader))
    return frozenset((*items, *(row.id for row in decisions if not can_read_decision(tx, row, reader))))


def _describe_set(
    tx: Transaction,
    meeting: MeetingFacts,
    own: Sequence[RecordCorrection],
    whole: Sequence[RecordCorrection],
    hidden: frozenset[str],
) -> CorrectionSet:
    """`whole` is what the preview of `own` covers."""
    if not own:
        return CorrectionSet()
    preview = get_preview(own)
    return CorrectionSet(
        corrections=tuple(_show(correction, hidden) for correction in own),
        preview=_redact_preview(tx, preview, hidden),
        fingerprint=fingerprint(own, preview),
        confirmers=list_confirmers(tx, meeting.meeting, whole, preview),
        rulers=map_rulers(tx, whole, preview),
        agreed_by=tuple(own[-1].agreed_by.split()),
    )


def _show(correction: RecordCorrection, hidden: frozenset[str]) -> ShownCorrection:
    """A reason can be about any item, so it is shown only to someone who may read them all."""
    return ShownCorrection(
        id=correction.id,
        author=correction.author,
        change=correction.change if hidden.isdisjoint(_list_subjects(correction.change)) else None,
        reason="" if hidden else correction.reason,
        is_applied=correction.state is CorrectionState.APPLIED,
    )


def _list_subjects(change: Change) -> Collection[str]:
    if isinstance(change, InterestChange | ItemChange):
        return (change.item,)
    if isinstance(change, ProxyChange):
        return change.items
    if isinstance(change, VotesChange):
        return {vote.decision for vote in change.votes}
    return (
        (change.decision,) if isinstance(change, ResultChange | WordingChange | SupportChange | RecordedChange) else ()
    )


def _redact_preview(tx: Transaction, preview: Preview, hidden: frozenset[str]) -> Preview:
    return replace(
        preview,
        effects=tuple(_redact_effect(replace(effect, took_part=()), hidden) for effect in preview.effects),
        missing=tuple(list_missing(tx, preview, tx.act.person)),
        later=tuple(decision.ref for decision in map(tx.decision, preview.later) if decision),
    )


def _redact_effect(effect: Effect, hidden: frozenset[str]) -> Effect:
    """A confidential decision's result is public, and its words and cost are not."""
    if effect.is_secret:
        return replace(effect, after=effect.before, changes_result=True, revoted=(), givers=())
    if effect.decision not in hidden:
        return effect
    before, after = (replace(standing, pence=None) for standing in (effect.before, effect.after))
    return replace(effect, before=before, after=after, earlier_text=None, revoted=(), givers=())


def _list_options(tx: Transaction, meeting: MeetingFacts, reader: str) -> Options:
    current = find_settling_meeting(tx, meeting, lock=False)
    budgets = list_offered_budgets(tx, meeting.body, meeting.meeting.held_at)
    return Options(
        attendance=tuple(list_attendance(tx, meeting)),
        items=tuple(filter(None, load_timeline(tx, meeting).items)),
        order=tuple(list_taken_order(tx, meeting)),
        open_items=tuple(item.id for item in list_open_items(tx, meeting, reader)),
        business=tuple(list_business(tx, meeting, reader)),
        budgets=tuple((budget.id, budget.name) for budget in budgets),
        preset_budget=find_motion_preset(tx, meeting.body, meeting.meeting),
        objections=tuple(list_objections(tx, meeting, reader)),
        doubts=tuple(list_doubts(tx, meeting, current, reader)) if current else (),
        settling_problem=check_settler(tx, current, reader) if current else None,
        can_reopen=check_reopening(tx, meeting) is None,
    )
