"""Find who took part in a decision despite a sign of an interest, for the person who is asked to sign or confirm it.

These notes are kept apart from `HowReached`, because the minutes and logs must not have them.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Entry, Ruling
from bot.services.interests.matches import find_paid_contractors, match_decision
from bot.services.interests.representatives import find_representatives, select_in_roles
from bot.services.matters.headings import find_motion_scope, list_parts
from bot.services.matters.interests import list_interests
from bot.services.matters.ruling_sources import is_mistaken_entry
from bot.services.matters.shared_interests import list_current_interests, list_item_interests
from bot.services.people.bars import find_recorded_lift
from bot.services.people.recusals import list_declared_on
from bot.services.record.facts import get_entry
from bot.services.record.meeting_entries import is_waiting, list_entries
from bot.services.record.outcomes import outcome_now
from bot.services.record.participants import Participant, list_participants, list_ratifiers
from bot.services.record.rules_input import load_facts
from bot.services.record.separate_business import is_separate_business
from bot.services.record.settled_lifts import list_cleared_by_interested
from bot.services.record.similar_matters import describe_with_number, find_occasion
from storage.facts import DecisionState, InError, ItemState
from storage.facts.matter_questions import MatterQuestion
from storage.facts.meeting_entries import EntryKind
from storage.facts.record_corrections import InterestChange, WordingChange

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator, Mapping

    from bot.services.matters.interests import MatterInterest
    from bot.services.record.similar_matters import Occasion
    from storage.facts import AgendaItem, Decision, Meeting, Ratification
    from storage.facts.meeting_entries import MeetingEntry
    from storage.facts.record_corrections import Change, Effect
    from storage.transaction import Transaction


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
    later = _list_ratifiers_notes(tx, decision, facts.ratification) if facts.ratification else ()
    return (*notes, *(note for note in later if note.person not in everyone and note.reason in _UNDECLARED))


def list_ratification_notes(tx: Transaction, decision: Decision, entry: MeetingEntry) -> tuple[InterestNote, ...]:
    """Return the notes on a meeting's answer on ratification that is to be confirmed."""
    return _list_ratifiers_notes(tx, decision, entry)


def _list_ratifiers_notes(
    tx: Transaction, decision: Decision, entry: MeetingEntry | Ratification
) -> tuple[InterestNote, ...]:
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
