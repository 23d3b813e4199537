"""Let the next meeting settle what is still in doubt about a meeting's record, before it approves those minutes."""

from collections.abc import Collection
from dataclasses import dataclass, replace

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.items import is_withdrawn
from bot.services.checks.fields import FieldErrors, check_words, clean_text
from bot.services.checks.permissions import not_met
from bot.services.corrections import confirming
from bot.services.corrections.confirming import (
    carry_out,
    end_correction,
    get_preview,
    list_waiting,
    log_entered,
    review_waiting,
)
from bot.services.corrections.drafts import load_for_correction
from bot.services.corrections.interests import list_lifted_matters, map_rulers
from bot.services.corrections.meeting_record import list_closed_motions, list_history
from bot.services.corrections.options import Objection, list_objections
from bot.services.decisions.confirming import settle_entry
from bot.services.decisions.recorded_attendance import list_business_ids
from bot.services.matters.interests import has_interest
from bot.services.meetings.quorum import inquorate_there, without_unsent
from bot.services.minutes.corrections import WORDS_LIMIT, amended
from bot.services.minutes.minutes import update_draft
from bot.services.minutes.stored import StoreCopies
from bot.services.participants.attendance import ARRIVED
from bot.services.participants.confidentiality import can_read_decision, decision_told
from bot.services.participants.meeting_facts import MeetingFacts, before_its_time
from bot.services.participants.meeting_roles import load_meeting, unfit_at
from bot.services.results.disputes import is_disputed
from bot.services.results.facts import DecisionFacts
from bot.services.results.meeting_records import CORRECTIONS, SETTLED
from bot.services.results.outcomes import list_stopped_by_corrections
from bot.services.results.roll import load_as_held
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import are_partners_unanimous, is_answerable, list_authors
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from storage.facts import Act, Decision, ItemKind
from storage.facts.record_corrections import CorrectionState, Hold, RecordCorrection, VotesChange
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Doubt:
    """The waiting corrections, an `objection`, an `unconfirmed` motion, or one that `relied` on a changed result."""

    key: str
    voters: int
    """The voters present who have no part in it."""
    needed: int
    objection: Objection | None = None
    relied: Decision | None = None
    unconfirmed: Decision | None = None
    is_partners_own: bool = False
    """The corrections set aside a partner's vote or objection, which the other partners can't do."""

    @property
    def can_accept(self) -> bool:
        """An objection that does not say what was true can only be overruled, or left for a new vote."""
        return not self.is_partners_own and (self.objection is None or self.objection.change is not None)


@dataclass(frozen=True, slots=True, kw_only=True)
class SettleDoubt:
    """`meeting` is the one whose record is in doubt. `votes` is the number who supported this answer."""

    act: Act
    meeting: str
    key: str
    accepts: bool
    votes: int
    note: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class DoubtSettled:
    meeting: str
    by_meeting: str


def find_settling_meeting(tx: Transaction, earlier: MeetingFacts, *, lock: bool) -> MeetingFacts | None:
    """Return the later meeting that is in progress, if there is one."""
    current = load_meeting(tx, tx.sitting_now(earlier.body.id) or "", lock=lock)
    return current if current is not None and current.meeting.held_at > earlier.meeting.held_at else None


def list_doubts(tx: Transaction, earlier: MeetingFacts, current: MeetingFacts, reader: str) -> list[Doubt]:
    """List what `current` can settle. Partners who must be unanimous do not settle each other's objections."""
    ident, is_unanimous = earlier.meeting.id, are_partners_unanimous(current.terms)
    present = {who for seat, who in without_unsent(tx, current).there.items() if seat in current.terms.voters}

    def ask(key: str, parties: set[str], decisions: list[str], lifted: Collection[str] = ()) -> Doubt:
        matters = {decision.matter for decision in map(tx.decision, decisions) if decision}.union(lifted)
        voters = sum(not any(has_interest(tx, matter, who) for matter in matters) for who in present - parties)
        return Doubt(key=key, voters=voters, needed=max(voters, 1) if is_unanimous else voters // 2 + 1)

    doubts = []
    if waiting := list_waiting(tx, ident):
        preview = get_preview(waiting)
        parties = {*(correction.author for correction in waiting), *preview.set_aside}
        changed = [effect.decision for effect in preview.effects if effect.changes_result]
        doubt = ask(CORRECTIONS, parties, changed, list_lifted_matters(tx, waiting, preview))
        doubts.append(replace(doubt, is_partners_own=is_unanimous and bool(preview.set_aside)))
    disputed = [row.id for row in filter(None, map(tx.decision, list_business_ids(tx, ident))) if is_disputed(tx, row)]
    for objection in () if is_unanimous or waiting else list_objections(tx, earlier, reader):
        if objection.is_decisive:
            doubt = ask(objection.key, {objection.person}, [objection.decision] if objection.decision else disputed)
            doubts.append(replace(doubt, objection=objection))
    for facts in () if waiting else _list_unconfirmed(tx, ident, reader):
        motion = facts.decision
        doubts.append(replace(ask(motion.id, set(list_authors(facts)), [motion.id]), unconfirmed=motion))
    return doubts + [
        replace(ask(decision.id, set(), [decision.id]), relied=decision_told(tx, decision, reader))
        for decision in list_stopped_by_corrections(tx, ident)
    ]


def _list_unconfirmed(tx: Transaction, meeting: str, reader: str) -> list[DecisionFacts]:
    """Return the motions that await a second person. Only its holder confirms a casting vote, so that is put again."""
    motions = (row for row in list_closed_motions(tx, meeting) if is_answerable(tx, row) and not is_disputed(tx, row))
    readable = (load_facts(tx, row) for row in motions if can_read_decision(tx, row, reader))
    return [facts for facts in readable if facts.recorded_casting is None]


def count_doubts(tx: Transaction, ident: str, reader: str) -> int:
    """Count the questions about a closed meeting that the one in progress can settle."""
    meeting, sitting = tx.meeting(ident), tx.sitting(ident)
    if meeting is None or sitting is None or sitting.closed_at is None or sitting.has_approved_minutes:
        return 0
    earlier = load_as_held(tx, meeting)
    current = find_settling_meeting(tx, earlier, lock=False)
    return len(list_doubts(tx, earlier, current, reader)) if current else 0


def check_settler(tx: Transaction, current: MeetingFacts, person: str) -> Finding | None:
    """Whoever recorded the attendance can't also record these answers, which can release money."""
    history = list_history(tx, current.meeting.id)
    recorders = {row.recorded_by for row in history if row.state in ARRIVED and row.recorded_by != row.person}
    return not_met(current.terms, "settling-second-person", "meeting") if person in recorders else None


def settle_doubt(
    tx: Transaction, command: SettleDoubt, store_copies: StoreCopies | None = None
) -> DoubtSettled | Refusal | FieldErrors:
    """Record how the quorate meeting in progress answered one question, and add the note to its minutes."""
    earlier = load_for_correction(tx, command.meeting)
    if isinstance(earlier, Refusal):
        return earlier
    current = find_settling_meeting(tx, earlier, lock=True)
    if current is None:
        return refuse_at(tx, "item", not_met(earlier.terms, "minutes-next-meeting", "meeting"), earlier)
    finding = unfit_at(tx, "item", current, tx.act.person) or before_its_time(current, tx.now())
    if finding := finding or inquorate_there(without_unsent(tx, current)) or check_settler(tx, current, tx.act.person):
        return refuse_at(tx, "item", finding, current)
    doubt = next((row for row in list_doubts(tx, earlier, current, tx.act.person) if row.key == command.key), None)
    if doubt is None or (command.accepts and not doubt.can_accept):
        return refuse_unknown("step-changed")
    if command.accepts and doubt.key == CORRECTIONS and _would_bypass_ruler(tx, command.meeting):
        return refuse_at(tx, "item", not_met(current.terms, "settling-own-interest", "meeting"), current)
    note = clean_text(command.note, lines=True)
    if errors := _check_answer(doubt, command.votes, note):
        return FieldErrors(errors=errors)
    by_meeting = current.meeting.id
    data = {"meeting": command.meeting, "by_meeting": by_meeting, "question": doubt.key, "accepted": command.accepts}
    counts = {"votes": command.votes, "voters": doubt.voters, "note": tx.text(note)}
    tx.log(earlier.body.id, SETTLED, data | counts)
    _carry_out_answer(tx, earlier, doubt, replace(command, note=note), by_meeting, store_copies)
    update_draft(tx, command.meeting, store_copies)
    for item in tx.items(by_meeting):
        if (item.kind, item.decision) == (ItemKind.MINUTES, command.meeting) and not is_withdrawn(item):
            amended(tx, current, {item.id: f"{item.note}\n{note}"}, {})
    return DoubtSettled(meeting=command.meeting, by_meeting=by_meeting)


def _check_answer(doubt: Doubt, votes: int, note: str) -> dict[str, Finding]:
    errors = {}
    if not doubt.needed <= votes <= doubt.voters:
        facts = {"needed": doubt.needed, "voters": doubt.voters}
        errors["votes"] = Finding(code="settling-votes", met=False, facts=facts, reading="entry")
    if (error := check_words(note, name="note", limit=WORDS_LIMIT)) is not None:
        errors["note"] = error
    return errors


def _would_bypass_ruler(tx: Transaction, meeting: str) -> bool:
    """Someone with an interest can record that a meeting lifted a bar in that matter only if no one can rule."""
    waiting = list_waiting(tx, meeting)
    preview, agreed = get_preview(waiting), set(waiting[-1].agreed_by.split())
    rulers = map_rulers(tx, waiting, preview)
    unanswered = [row for row in waiting if rulers.get(row.id) and agreed.isdisjoint(rulers[row.id])]
    return any(has_interest(tx, matter, tx.act.person) for matter in list_lifted_matters(tx, unanswered, preview))


def _carry_out_answer(  # noqa: PLR0917 - the parts of one command
    tx: Transaction,
    earlier: MeetingFacts,
    doubt: Doubt,
    command: SettleDoubt,
    by_meeting: str,
    store_copies: StoreCopies | None,
) -> None:
    waiting, objection = list_waiting(tx, command.meeting), doubt.objection
    if doubt.unconfirmed is not None and (motion := tx.lock_decision(doubt.key, exclusive=True)) is not None:
        settle_entry(tx, load_facts(tx, motion), is_correct=command.accepts)
    elif doubt.relied is not None:
        hold = None if command.accepts else Hold.REFUSED
        if (answered := confirming.set_hold(tx, doubt.relied.id, hold, ending=Hold.RELIED)) is not None:
            confirming.tell_result(tx, answered, "stands" if command.accepts else "refused")
            if not command.accepts and (revived := tx.decision(answered.again_of or "")) is not None:
                confirming.tell_result(tx, revived, "stands")
    elif objection is None and command.accepts:
        carry_out(tx, earlier, waiting, store_copies, before=get_preview(waiting), by_meeting=by_meeting)
    elif objection is None:
        for correction in waiting:
            end_correction(tx, correction, CorrectionState.REFUSED)
        review_waiting(tx, earlier, store_copies, before=get_preview(waiting))
    elif command.accepts and objection.change is not None:
        correction = RecordCorrection(
            team=tx.team,
            id=tx.new_id(),
            body=earlier.body.id,
            meeting=command.meeting,
            author=tx.act.person,
            change=objection.change,
            state=CorrectionState.WAITING,
            at=tx.now(),
            reason=command.note,
        )
        carry_out(tx, earlier, _enter_upheld(tx, correction, objection), store_copies, by_meeting=by_meeting)
    else:
        _overrule(tx, earlier, objection, by_meeting)


def _enter_upheld(tx: Transaction, correction: RecordCorrection, objection: Objection) -> list[RecordCorrection]:
    """Store the correction that an objection asks for, and then the votes of a member whom it makes present."""
    corrections = [correction]
    if objection.votes:
        corrections.append(replace(correction, id=tx.new_id(), change=VotesChange(votes=objection.votes)))
    for row in corrections:
        tx.add(row)
        log_entered(tx, row)
    return corrections


def _overrule(tx: Transaction, earlier: MeetingFacts, objection: Objection, by_meeting: str) -> None:
    """End an objection, so that the record stands. One about attendance covers all of the meeting's business."""
    ident = earlier.meeting.id
    for name in [objection.decision] if objection.decision else list_business_ids(tx, ident):
        decision = tx.lock_decision(name, exclusive=True)
        denials = [row for row in tx.denials(name) if (row.meeting, row.person) == (ident, objection.person)]
        votes = [vote for vote in tx.recorded_votes(name) if vote.disowned and vote.person == objection.person]
        hands = [vote for vote in votes if vote.by_show_of_hands]
        if decision is None or not (denials or hands):
            continue
        was_stopped = confirming.is_held_up(tx, decision)
        for denial in denials:
            tx.add(replace(denial, id=tx.new_id(), words="", at=tx.now(), settled_by=by_meeting))
        for vote in hands:
            tx.withdraw_objection(name, vote.ballot, tx.now(), by_meeting)
        data = {"of": objection.person, "by_meeting": by_meeting}
        tx.log(decision.body, "slack:objection:overruled", data, decision=name)
        if was_stopped and not confirming.is_held_up(tx, decision):
            confirming.tell_result(tx, decision, "stands")
        else:
            confirming.refresh(tx, decision)
