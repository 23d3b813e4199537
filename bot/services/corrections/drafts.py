"""Draft corrections to a meeting's record, see what they would do, and save them with a reason.

A correction to a motion's wording, type or cost has the same checks as when the motion was put.

The log keeps every version. A decision's row holds its latest result, and the database lets that change only while a
correction is being applied.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import takewhile

from bot.rules.conduct.meetings import check_named_support, seconders
from bot.rules.engine.decide import has_head_count
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel, Ruling
from bot.rules.terms.interests import NOT_DESCRIBED
from bot.services.alternates.at_meetings import follow_rulings
from bot.services.checks.fields import (
    TEXT_LIMIT,
    TITLE_LIMIT,
    FieldErrors,
    check_words,
    clean_text,
    parse_amount,
    with_own_currency,
)
from bot.services.checks.permissions import not_met
from bot.services.corrections.applying import UNCHANGED, check_change, check_one_seat, preview_corrections
from bot.services.corrections.confirming import (
    apply_if_slip,
    enter_corrections,
    fingerprint,
    get_permission,
    get_subject,
    list_waiting,
)
from bot.services.corrections.interests import list_declared
from bot.services.corrections.options import Business, include_parts, list_attendance, list_business, list_objections
from bot.services.decisions.budgets import budget_named
from bot.services.decisions.costs import (
    MONEY,
    NONE,
    SOME,
    Before,
    at_own_cost,
    choose_class,
    class_and_amount,
    find_cost_doubt,
    lacks_cost,
)
from bot.services.decisions.form import check_type, collect_earlier_text
from bot.services.decisions.form_data import OpenDecision
from bot.services.meetings.attendance import Noted, NoteOthers, note_others
from bot.services.meetings.motions import is_fully_named, name_after_item, out_of_order
from bot.services.minutes.corrections import WORDS_LIMIT
from bot.services.minutes.minutes import approved_already
from bot.services.minutes.stored import StoreCopies
from bot.services.participants.attendance import ARRIVED, NOT_THERE
from bot.services.participants.confidentiality import can_read_decision, is_item_hidden
from bot.services.participants.meeting_facts import MeetingFacts, date_decision
from bot.services.participants.meeting_roles import load_meeting, unfit_at
from bot.services.results.how_reached import map_corrected_support
from bot.services.results.roll import load_as_held
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.votes.show_of_hands import BY_ORGANISATION
from storage.facts import Act, Decision, ItemConflict, Meeting, PresenceState, SittingState
from storage.facts.record_corrections import (
    AttendanceChange,
    Change,
    CorrectionState,
    HowDecided,
    InterestChange,
    MissingVote,
    Preview,
    RecordCorrection,
    ResultChange,
    SeatVote,
    VotesChange,
    WordingChange,
)
from storage.queries.inbox import service_result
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
    pending = join_waiting(tx, command.meeting, list_drafts(tx, command.meeting, tx.act.person))
    earlier = [row for row in pending if get_subject(row.change) != get_subject(change)]
    errors = check_change(tx, meeting, change) or check_one_seat(tx, meeting, change, earlier)
    return store_draft(tx, meeting, change, errors)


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


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftWording:
    """The form as it was submitted. `money` is as in `OpenDecision`."""

    act: Act
    decision: str
    title: str
    text: str
    decision_class: str
    amount: str = ""
    budget: str = ""
    money: str = ""


def draft_wording(tx: Transaction, command: DraftWording) -> Drafted | Refusal | FieldErrors:
    tabled = tx.tabled(command.decision)
    meeting = load_for_correction(tx, tabled.meeting if tabled else "")
    if isinstance(meeting, Refusal):
        return meeting
    listed = (row for row in list_business(tx, meeting, tx.act.person) if row.decision.id == command.decision)
    business = next(listed, None)
    if business is None or business.has_own_votes:
        return refuse_unknown("correction-own-votes")
    errors: dict[str, Finding] = {}
    change = _read_form(tx, meeting, business, command, errors)
    motion = business.decision
    names = ("text", "decision_class", "amount_pence", "lacks_cost")
    is_same = change.title == motion.stored_title and all(
        getattr(change, name) == getattr(motion, name) for name in names
    )
    if not errors and is_same:
        errors["text"] = Finding(code=UNCHANGED, met=False, reading="entry")
    return store_draft(tx, meeting, change, errors)


def _read_form(
    tx: Transaction, meeting: MeetingFacts, business: Business, command: DraftWording, errors: dict[str, Finding]
) -> WordingChange:
    motion, text = business.decision, clean_text(command.text, lines=True)
    title = _choose_title(tx, motion, clean_text(command.title))
    for name, words, limit in (("title", title, TITLE_LIMIT), ("text", text, TEXT_LIMIT)):
        if (error := check_words(words, name=name, limit=limit)) is not None:
            errors[name] = error
    if motion.rescinds:  # Its type is that of the decision that it rescinds, and it has no cost.
        kind = motion.decision_class
        return WordingChange(decision=motion.id, title=title, text=text, decision_class=kind, amount_pence=None)
    terms = with_own_currency(tx, motion.body, tx.terms(motion.terms))
    form = OpenDecision(
        act=command.act,
        body=motion.body,
        title=title,
        text=text,
        decision_class=command.decision_class,
        channel=Channel.MEETING,
        can_ask=False,
        amount=command.amount,
        budget=command.budget,
        plan_line=motion.plan_line,
        money=command.money or _recall_answer(motion, text, command.amount, terms.currency),
        agreed=business.how is HowDecided.AGREED,
    )
    before = _read_context(tx, meeting, motion, form)
    pence = class_and_amount(terms, form, before, errors)
    if "plan_line" in errors:  # The form has no field for it, and it is put right by choosing another type.
        errors["class"] = errors.pop("plan_line")
    kind = choose_class(terms, command.decision_class, pence, motion.replaced_pence)
    if MONEY not in errors and "class" not in errors:
        changed = replace(motion, text=text, decision_class=kind, amount_pence=pence, lacks_cost=lacks_cost(form))
        errors |= _check_new_class(tx, meeting, motion, changed)
    budget = "" if motion.amount_pence else budget_named(tx, meeting.body, form, pence, date_decision(tx, motion))
    errors |= {"budget": budget} if isinstance(budget, Finding) else {}
    confirmed_by, named = _find_cost_answer(motion, form, before, pence, terms.currency)
    return WordingChange(
        decision=motion.id,
        title=title,
        text=text,
        decision_class=kind,
        amount_pence=pence if pence or motion.amount_pence or lacks_cost(form) else motion.amount_pence,
        budget=budget if isinstance(budget, str) else "",
        cost_confirmed_by=confirmed_by,
        named_pence=named,
        lacks_cost=lacks_cost(form) or None,
    )


def _read_context(tx: Transaction, meeting: MeetingFacts, motion: Decision, form: OpenDecision) -> Before:
    """No one checks a slip, so it is asked about a sum in the item or the previous motion, as a new motion is."""
    tabled = tx.tabled(motion.id)
    item = tx.item(tabled.item) if tabled else None
    if item is None or meeting.sitting.state is not SittingState.SITTING:
        return Before(words="")
    earlier = takewhile(lambda other: other.id != motion.id, tx.matter_decisions(motion.matter))
    previous = [other.id for other in earlier if other.channel is Channel.MEETING or other.id == item.decision]
    after = motion.again_of or next(reversed(previous), "")
    return collect_earlier_text(tx, meeting.body, replace(form, under=f"{item.title}\n{item.words}", after=after))


def _choose_title(tx: Transaction, motion: Decision, typed: str) -> str:
    """Return the title to store. Without one of its own, a motion is stored under its item's name."""
    if not motion.own_title and typed in ("", motion.title):
        return motion.stored_title
    tabled = tx.tabled(motion.id)
    item = tx.item(tabled.item) if tabled else None
    return typed or (name_after_item(item) if item else "")


def _recall_answer(motion: Decision, text: str, amount: str, currency: str) -> str:
    """Return the answer that was given about the cost, if the text and the cost are still the same."""
    if text != motion.text or (parse_amount(amount, currency) if amount.strip() else 0) != motion.amount_pence:
        return ""
    return NONE if not motion.amount_pence else SOME if motion.cost_confirmed_by else ""


def _find_cost_answer(
    motion: Decision, form: OpenDecision, before: Before, pence: int | None, currency: str
) -> tuple[str | None, int | None]:
    """Return who confirms the corrected cost and the amount that the text names, or neither if it names no other."""
    if lacks_cost(form):
        return None, None
    doubt = find_cost_doubt(form, before, pence, currency)
    is_same = (pence or 0) == (motion.amount_pence or 0) and (doubt is None or doubt.pence == motion.named_pence)
    if is_same and motion.cost_confirmed_by and (doubt is not None or form.text == motion.text):
        return motion.cost_confirmed_by, motion.named_pence
    return (form.act.person, doubt.pence) if doubt else (None, None)


def _check_new_class(tx: Transaction, meeting: MeetingFacts, motion: Decision, changed: Decision) -> dict[str, Finding]:
    """A motion must have been able to start as its new type. One that a member's report of spending has set is kept."""
    terms, name, tabled = tx.terms(motion.terms), changed.decision_class, tx.tabled(motion.id)
    before, after = (at_own_cost(terms, each).classes[each.decision_class] for each in (motion, changed))
    if (before.id, before.spending_classes) == (after.id, after.spending_classes):
        return {}
    item = tx.item(tabled.item) if tabled else None
    is_kept = name != motion.decision_class and (motion.money_class is not None or after.needs_plan_line)
    if tabled is None or item is None or is_kept:
        return {"class": Finding(code="correction-not-listed", met=False, reading="entry")}
    problems = out_of_order(tx, meeting, item, changed, ("",))
    if problems and "class" in problems.errors:
        return {"class": problems.errors["class"]}
    body, at = replace(meeting.body, terms=motion.terms), date_decision(tx, motion)
    error = next(iter(check_type(tx, body, changed, matter=motion.matter, at=at).values()), None)
    corrected = map_corrected_support(tx.record_corrections(tabled.meeting, CorrectionState.APPLIED))
    people = corrected.get(motion.id, tuple((tabled.supported_by or "").split(",")))
    error = error or _check_minuted_support(tx, meeting, changed, people)
    return {} if error is None else {"class": error}


def _check_minuted_support(
    tx: Transaction, meeting: MeetingFacts, motion: Decision, people: tuple[str, ...]
) -> Finding | None:
    terms = at_own_cost(tx.terms(motion.terms), motion)
    if (rule := seconders(terms, motion.decision_class, Channel.MEETING)) is None:
        return None
    there = {row.seat: row.person for row in list_attendance(tx, meeting) if row.state in ARRIVED}
    named = [seat for seat, person in there.items() if person in people]
    return check_named_support(terms, rule, named, () if is_fully_named(people) else list(there))


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeRecordedInterest:
    """The interest whose ID is `conflict` should have been this one. With no `ruling`, none was declared."""

    act: Act
    conflict: str
    item: str
    person: str
    kind: str
    nature: str
    ruling: Ruling | None


def change_recorded_interest(tx: Transaction, command: ChangeRecordedInterest) -> Drafted | Refusal | FieldErrors:
    """Draft the correction. For another member or item that is two changes, which are counted together."""
    entry, item = tx.get(ItemConflict, command.conflict), tx.item(command.item)
    if entry is None or item is None or is_item_hidden(tx, entry.item, tx.act.person):
        return refuse_unknown("step-changed")
    meeting = load_for_correction(tx, entry.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    nature = clean_text(command.nature, lines=True) or NOT_DESCRIBED
    old = InterestChange(item=entry.item, person=entry.declared_by, ruling=None)
    new = InterestChange(
        item=item.id, person=command.person, ruling=command.ruling, interest_kind=command.kind, nature=nature
    )
    is_moved = (new.item, new.person) != (old.item, old.person)
    if new.ruling is None or (not is_moved and (command.kind, nature) == (entry.kind, entry.nature)):
        new = replace(old, ruling=new.ruling)
    elif is_moved:
        if errors := check_change(tx, meeting, old) or check_change(tx, meeting, new):
            return FieldErrors(errors=errors)
        if any(other.interest != entry.id for other in list_declared(tx, item, new.person)):
            return FieldErrors(errors={"member": Finding(code="interest-recorded-already", met=False, reading="entry")})
        return store_drafts(tx, meeting, (old, new))
    return store_draft(tx, meeting, new, check_change(tx, meeting, new))


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectTicks:
    """`ticks` has a seat, a person and what has been true of them since the start of the meeting."""

    act: Act
    meeting: str
    ticks: tuple[tuple[str, str, PresenceState], ...]


def correct_ticks(tx: Transaction, command: CorrectTicks) -> Drafted | Refusal | FieldErrors:
    """Count the changes together, so that swapping two names never leaves a decision short of its quorum."""
    meeting = load_for_correction(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    arrivals = {(row.seat, row.person): row.arrives_as for row in list_attendance(tx, meeting, with_every_deputy=True)}
    changes = []
    for seat, person, ticked in command.ticks:
        state = ticked if ticked in NOT_THERE else arrivals.get((seat, person), ticked)
        change = AttendanceChange(seat=seat, person=person, state=state)
        if state not in NOT_THERE and meeting.sitting.closed_at is None:
            change = replace(change, has_left=False)
        error = next(iter(check_change(tx, meeting, change).values()), None)
        if error is None:
            changes.append(change)
        elif error.code != UNCHANGED:
            return FieldErrors(errors={"present": error})
    if not changes:
        return FieldErrors(errors={"present": Finding(code=UNCHANGED, met=False, reading="entry")})
    return store_drafts(tx, meeting, changes)


def save_attendance(tx: Transaction, command: NoteOthers) -> Noted | Refusal:
    """Record arrivals and departures as `note_others` does, and then seat anyone whom a ruling now lets vote."""
    result = note_others(tx, command)
    arrivals = {seat for seat, state in command.seats.items() if state == PresenceState.PRESENT} - set(command.departed)
    if isinstance(result, Noted) and arrivals and (meeting := tx.meeting(command.meeting)) is not None:
        follow_rulings(tx, meeting.body)
    return result
