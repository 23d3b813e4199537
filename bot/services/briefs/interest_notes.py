"""Find who took part in a decision despite a sign of an interest, for whoever is asked to sign or confirm it."""

import json
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Entry, Ruling
from bot.services.interests.suggestions import (
    find_paid_contractors,
    find_representatives,
    match_decision,
    select_in_roles,
)
from bot.services.matters.headings import find_motion_scope, find_scope, list_parts
from bot.services.matters.interests import (
    MatterInterest,
    is_mistaken_entry,
    list_current_interests,
    list_heading_matters,
    list_interests,
    list_item_interests,
)
from bot.services.matters.resemblance import Wording
from bot.services.participants.presiding import find_recorded_lift
from bot.services.participants.recusals import list_declared_on
from bot.services.results.earlier_matters import Occasion, describe_with_number, find_occasion, get_wording
from bot.services.results.facts import get_entry
from bot.services.results.meeting_records import is_waiting, list_entries
from bot.services.results.outcomes import outcome_now
from bot.services.results.roll import Participant, list_participants, list_ratifiers
from bot.services.results.rules_input import load_facts
from storage.facts import AgendaItem, Decision, DecisionState, InError, ItemState, Meeting, Ratification
from storage.facts.matter_questions import MatterQuestion
from storage.facts.meeting_entries import EntryKind, MeetingEntry
from storage.facts.record_corrections import (
    Change,
    CorrectionState,
    Effect,
    InterestChange,
    RecordCorrection,
    WordingChange,
)
from storage.transaction import Transaction

_TAKEN = frozenset({ItemState.DONE, ItemState.DEFERRED, ItemState.REFERRED})


def is_separate_business(tx: Transaction, decision: Decision, other: AgendaItem, interest: MatterInterest) -> bool:
    """Return whether a motion keeps to its own item, and the meeting dealt with the other item separately."""
    tabled = tx.tabled(decision.id)
    if tabled is None or other.state not in _TAKEN:
        return False
    own = find_motion_scope(tx, tabled).item
    was_already_listed = not own.late and (own.renamed_at or own.proposed_at) <= interest.declared_at
    is_apart = was_already_listed and _are_listed_apart(tx, own, other) and _keeps_to_item(decision, own, other)
    return is_apart and not _was_moved_from(tx, decision, other)


def _was_moved_from(tx: Transaction, decision: Decision, other: AgendaItem) -> bool:
    """Return whether a motion with this wording or cost was entered under the other item, and then taken back."""
    for removed in tx.removed_motions(decision.body):
        has_same_cost = bool(decision.amount_pence) and removed.amount_pence == decision.amount_pence
        tabled = tx.tabled(removed.id) if has_same_cost or removed.text == decision.text else None
        if tabled is not None and tabled.item == other.id:
            return True
    return False


def _are_listed_apart(tx: Transaction, own: AgendaItem, other: AgendaItem) -> bool:
    """On an agenda from 0.5.0 or earlier, an unnumbered line can look like a part without being one."""
    if other.label and not (own.label or own.heading):
        return False
    return own.id not in {heading.id for heading in find_scope(tx, other).headings}


def _keeps_to_item(decision: Decision, own: AgendaItem, other: AgendaItem) -> bool:
    """Return whether the motion shares a distinctive word with its item's title, and neither does with the other."""
    if not get_wording(decision).shares_particulars(Wording(own.title)):
        return False
    texts = (decision.stored_title, decision.text, own.title)
    return not any(Wording("", text).shares_particulars(get_wording(other)) for text in texts)


def list_cleared_by_interested(tx: Transaction, matters: Collection[str]) -> list[str]:
    """The recorder's own interest counts even if it has been removed, because that answer may have removed it."""
    interested = {interest.declared_by for matter in matters for interest in list_interests(tx, matter)}
    if not interested:
        return []
    related = {*matters, *(heading for matter in matters for heading in list_heading_matters(tx, matter))}
    items = (item for matter in related for item in tx.matter_items(matter))
    return sorted({person for item in items for person in _list_cleared(tx, item, interested)})


def _list_cleared(tx: Transaction, item: AgendaItem, recorders: set[str]) -> Iterator[str]:
    applied = tx.record_corrections(item.meeting, CorrectionState.APPLIED)
    lifting = {ident for row in applied if row.preview for ident in row.preview.lifting}
    for row in applied:
        if not isinstance(row.change, InterestChange) or row.change.item != item.id:
            continue
        if row.id in lifting and row.settled_by in recorders and _was_settled_by_meeting(tx, row):
            yield row.change.person


def _was_settled_by_meeting(tx: Transaction, correction: RecordCorrection) -> bool:
    events = (json.loads(event.bytes)["data"] for event in tx.entries_of(correction.body, "slack:correction:applied"))
    return any(correction.id in event["corrections"] and event["by_meeting"] for event in events)


# Find who took part in a decision despite a sign of an interest, for the person who is asked to sign or confirm it.
# These notes are kept apart from `HowReached`, because the minutes and logs must not have them.


class Reason(StrEnum):
    BARRED = "barred"
    LIFTED = "lifted"
    """Only a recorder's changed account has lifted their bar."""
    SETTLED = "settled"
    """A meeting cleared them, on the word of someone with an interest."""
    DIFFERENT_MATTER = "different-matter"
    WITHDRAWN = "withdrawn"
    REGISTER = "register"
    ROLE = "role"
    """They represent contractors whom the spending mentions, and have no matching entry in the register."""
    OTHER_ITEM = "other-item"


_UNDECLARED = (Reason.REGISTER, Reason.ROLE)


@dataclass(frozen=True, slots=True, kw_only=True)
class InterestNote:
    """One fact about one person who took part. It has neither their vote nor the words of their interest."""

    reason: Reason
    person: str
    name: str
    through_deputy: bool = False
    business: Mapping[str, str] = field(default_factory=dict)
    """The other business that they are barred from. It has no confidential title, because a request can be emailed."""


@dataclass(frozen=True, slots=True)
class _Sign:
    reason: Reason
    person: str
    business: Occasion | None = None
    allows_deputy: bool = False


def list_interest_notes(tx: Transaction, decision: Decision) -> tuple[InterestNote, ...]:
    """Return the notes on a closed decision, as it will be once any confirmation is given.

    They include an undeclared match for someone who only ratified it, because planned spending has no other vote.
    """
    facts = load_facts(tx, decision).as_confirmed
    outcome = outcome_now(tx, facts)
    if outcome is None:
        return ()
    meeting = tx.meeting(facts.room.meeting) if facts.room else None
    declarers = {conflict.declared_by for conflict in list_declared_on(tx, decision.id)}
    participants = list_participants(tx, tx.terms_on(decision), facts, outcome)
    notes = _build_notes(tx, participants, _list_signs(tx, decision, meeting, declarers))
    everyone = {participant.person for participant in participants}
    later = list_ratification_notes(tx, decision, facts.ratification) if facts.ratification else ()
    return (*notes, *(note for note in later if note.person not in everyone and note.reason in _UNDECLARED))


def list_ratification_notes(
    tx: Transaction, decision: Decision, entry: MeetingEntry | Ratification
) -> tuple[InterestNote, ...]:
    """Return the notes on a meeting's answer on ratification."""
    meeting = tx.meeting(entry.meeting)
    if meeting is None or entry.vote is None:
        return ()
    declarers = {interest.declared_by for interest in list_interests(tx, decision.matter)}
    participants = list_ratifiers(tx, meeting, entry.vote, entry.at)
    return _build_notes(tx, participants, _list_signs(tx, decision, meeting, declarers))


def list_correction_notes(
    tx: Transaction, meeting: Meeting, effect: Effect, changes: Iterable[Change]
) -> tuple[InterestNote, ...]:
    """Return the notes on a motion or ratification, as it will be once these waiting changes are confirmed."""
    decision = tx.decision(effect.decision)
    if decision is None:
        return ()
    matters, corrected = _list_matters(tx, decision), set()
    for change in changes:
        if isinstance(change, WordingChange) and change.decision == decision.id:
            decision = replace(decision, title=change.title, text=change.text)
        elif isinstance(change, InterestChange) and (item := tx.item(change.item)) and item.matter in matters:
            corrected.add(change.person)
    declarers = corrected | {interest.declared_by for interest in list_current_interests(tx, decision)}
    signs = (
        replace(sign, reason=Reason.LIFTED) if sign.reason is Reason.BARRED and sign.person in corrected else sign
        for sign in _list_signs(tx, decision, meeting, declarers)
    )
    return _build_notes(tx, [Participant("", person, by_deputy) for person, by_deputy in effect.took_part], signs)


def _build_notes(tx: Transaction, participants: list[Participant], signs: Iterable[_Sign]) -> tuple[InterestNote, ...]:
    """Keep the signs that concern someone who took part. Their order doesn't depend on the votes."""
    everyone = {participant.person for participant in participants}
    in_person = {participant.person for participant in participants if not participant.through_deputy}
    relevant = [sign for sign in signs if sign.person in (in_person if sign.allows_deputy else everyone)]
    people = tx.people(sign.person for sign in relevant)
    return tuple(
        InterestNote(
            reason=sign.reason,
            person=sign.person,
            name=people[sign.person].name if sign.person in people else "",
            through_deputy=sign.person not in in_person,
            business=describe_with_number(tx, sign.business, "") if sign.business else {},
        )
        for sign in relevant
    )


def _list_signs(tx: Transaction, decision: Decision, meeting: Meeting | None, declarers: set[str]) -> Iterator[_Sign]:
    """Yield each interest once, under the first reason that applies to it."""
    interests = list_current_interests(tx, decision)
    matters = _list_matters(tx, decision)
    seen: set[str] = set()

    def list_bars(reason: Reason, held: Iterable[MatterInterest], business: Occasion | None = None) -> Iterator[_Sign]:
        for interest in held:
            if interest.recuses and interest.id not in seen:
                seen.add(interest.id)
                yield _Sign(reason, interest.declared_by, business, interest.ruling is Ruling.SEND_ALTERNATE)

    yield from list_bars(Reason.BARRED, interests)
    lifted = (interest for interest in interests if find_recorded_lift(tx, interest, decision.matter))
    yield from (_Sign(Reason.LIFTED, interest.declared_by) for interest in lifted)
    yield from (_Sign(Reason.SETTLED, person) for person in list_cleared_by_interested(tx, matters))
    seen.update(interest.id for interest in interests)  # A heading's bar may have been lifted for this part.
    for other in _list_called_different(tx, decision, matters):
        yield from list_bars(Reason.DIFFERENT_MATTER, list_interests(tx, other.matter), other)

    barred = {interest.declared_by for interest in interests if interest.recuses}
    withdrawers = _find_withdrawers(tx, matters)
    for person in sorted(withdrawers):
        yield _Sign(Reason.WITHDRAWN, person)
    registered = {entry.person for entry in match_decision(tx, decision)}
    for person in sorted(registered - declarers - withdrawers - barred):
        yield _Sign(Reason.REGISTER, person)
    for person in sorted(_find_representatives(tx, decision, meeting) - registered - declarers - withdrawers - barred):
        yield _Sign(Reason.ROLE, person, allows_deputy=True)
    for item in _list_undecided_items(tx, meeting) if meeting else ():
        held = list_item_interests(tx, item, ())
        relevant = (interest for interest in held if not is_separate_business(tx, decision, item, interest))
        yield from list_bars(Reason.OTHER_ITEM, relevant, item)


def _find_representatives(tx: Transaction, decision: Decision, meeting: Meeting | None) -> set[str]:
    """Include those in the role at the meeting, who may be different people by the time of a ratification."""
    roles = find_paid_contractors(tx, decision)
    seated = tx.present_seats(meeting.id).items() if roles and meeting else ()
    return find_representatives(tx, decision, roles) | select_in_roles(tx.terms_on(decision), roles, seated)


def _list_matters(tx: Transaction, decision: Decision) -> list[str]:
    """Return a decision's matter, with those of its headings and of the parts that it covers."""
    tabled = tx.tabled(decision.id)
    if tabled is None:
        return [decision.matter]
    scope = find_motion_scope(tx, tabled)
    return [decision.matter, *(item.matter for item in (*scope.headings, *scope.parts))]


def _list_called_different(tx: Transaction, decision: Decision, matters: Collection[str]) -> Iterator[Occasion]:
    """Yield the business that someone said was not one of these matters, on any of their occasions."""
    for matter in matters:
        occasions: list[Occasion] = [*tx.matter_items(matter), *tx.matter_decisions(matter)]
        for occasion in occasions:
            for question in tx.all(MatterQuestion, body=decision.body, later=occasion.id):
                if question.conflicted and question.later == decision.id:
                    continue  # A chair's action says this itself, through `list_denied_links`.
                earlier = find_occasion(tx, question.earlier) if question.denied or question.same is False else None
                if earlier is not None and earlier.matter not in matters:
                    yield earlier


def _find_withdrawers(tx: Transaction, matters: Iterable[str]) -> set[str]:
    """Return those who have withdrawn a declaration and have no other. Rewording one withdraws it and adds another."""
    interests = (interest for matter in matters for interest in list_interests(tx, matter))
    declared = [interest for interest in interests if not (interest.raised_by or is_mistaken_entry(tx, interest))]
    withdrawn = {interest.id: interest.declared_by for interest in declared if interest.in_error is InError.AGREED}
    return set(withdrawn.values()) - {interest.declared_by for interest in declared if interest.id not in withdrawn}


def _list_undecided_items(tx: Transaction, meeting: Meeting) -> Iterator[AgendaItem]:
    """Yield a meeting's items with nothing carried or ratified under them or their parts.

    That includes an item that someone removed, but not one that Quorate both added and took off again.
    """
    items, decided = tx.items(meeting.id), _find_decided_matters(tx, meeting)
    for item in items:
        has_moved = item.state is ItemState.NOT_TAKEN and not (item.left_off_by or item.proposed_by)
        if not has_moved and decided.isdisjoint(part.matter for part in (item, *list_parts(items, item.id))):
            yield item


def _find_decided_matters(tx: Transaction, meeting: Meeting) -> set[str]:
    """Return the matters that a meeting carried or ratified, or will have once its entries are confirmed."""
    answers = {answer.decision: answer.ratified for answer in tx.answered_by(meeting.id)}
    for entry in list_entries(tx, meeting):
        if entry.is_ratification and is_waiting(tx, entry):
            answers[entry.about] = entry.kind is EntryKind.RATIFIED
    ratified = (tx.decision(decision) for decision, is_ratified in answers.items() if is_ratified)
    matters = {decision.matter for decision in ratified if decision is not None}
    for tabled in tx.tabled_at(meeting.id):
        motion = tx.decision(tabled.decision)
        if motion is not None and _is_carried(tx, motion):
            scope = find_motion_scope(tx, tabled)
            matters.update(item.matter for item in (scope.item, *scope.parts))
    return matters


def _is_carried(tx: Transaction, motion: Decision) -> bool:
    if motion.current_state is DecisionState.WITHDRAWN or get_entry(tx.steps(motion.id)) is Entry.REFUSED:
        return False
    outcome = outcome_now(tx, load_facts(tx, motion).as_confirmed)
    return outcome is not None and outcome.result is Result.CARRIED
