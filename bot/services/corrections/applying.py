"""Apply a set of corrections to a meeting, count everything there again, and say what that did."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Choice
from bot.services.agenda.deferred_parts import pass_on_deferral
from bot.services.agenda.items import AFTER_A_VOTE
from bot.services.agenda.order import is_listed
from bot.services.common.currency import get_currency
from bot.services.common.spending import is_spending
from bot.services.corrections.attendance import correct_attendance, store_seat_changes
from bot.services.corrections.business import Edits, Recount, find_standing, list_closed_motions
from bot.services.corrections.departures import correct_members, with_recorded_members
from bot.services.corrections.interests import correct_interest
from bot.services.corrections.lifted_bars import map_lifting
from bot.services.corrections.motions import Poll, is_reworded, recount_motion, strike_out, take_poll
from bot.services.corrections.objections import list_objections, list_overridden
from bot.services.corrections.proxies import add_proxy_edits
from bot.services.corrections.ratifications import Question, list_questions, recount_ratification
from bot.services.corrections.ruled_deputies import follow_corrected_rulings, map_replacements
from bot.services.corrections.timeline import correct_chair, find_chair, load_timeline
from bot.services.decisions.amounts import money_named
from bot.services.matters.interests import has_interest
from bot.services.people.at_meeting import open_at
from bot.services.people.confidence import can_read_decision
from bot.services.record.confirmers import choose_meeting_confirmers
from bot.services.record.disputes import changes_result, matters
from bot.services.record.outcomes import list_motions, outcome_now
from bot.services.record.participants import list_participants, list_ratifiers
from bot.services.record.ratification_roll import load_as_held
from bot.services.record.referrals import find_passing_result, is_taken_over
from bot.services.record.rules_input import load_facts
from bot.services.record.second_person import has_avoided_rule
from bot.services.votes.show_of_hands import mark_recorded_vote
from storage.facts import DecisionState, ItemState, Sitting
from storage.facts.around_meetings import Claim, Denies
from storage.facts.record_corrections import (
    AttendanceChange,
    ChairChange,
    CorrectionState,
    DepartureChange,
    Effect,
    HowDecided,
    InterestChange,
    ItemChange,
    OrderChange,
    Preview,
    ProxyChange,
    RecordCorrection,
    RecordedChange,
    ResultChange,
    VotesChange,
    WordingChange,
)

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from bot.services.corrections.timeline import Timeline
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision, Meeting
    from storage.facts.around_meetings import Denial
    from storage.facts.record_corrections import Change, Standing
    from storage.transaction import Transaction

_ITEM_STATES = {**AFTER_A_VOTE, **dict.fromkeys((Result.INQUORATE, Result.NO_CONSENSUS), ItemState.DEFERRED)}


def preview_corrections(tx: Transaction, meeting: Meeting, corrections: Sequence[RecordCorrection]) -> Preview:
    """Return what these stored corrections would do, by applying them in a transaction that is rolled back."""
    if not corrections:
        return Preview()
    with tx.rehearse() as trial:
        return apply_corrections(trial, meeting, corrections)


def apply_corrections(tx: Transaction, held: Meeting, corrections: Sequence[RecordCorrection]) -> Preview:
    """Change the record, and store each new result. The caller has locked the meeting, and tells people."""
    meeting, last = load_as_held(tx, held), corrections[-1].id
    motions, questions = list_closed_motions(tx, held.id), list_questions(tx, meeting)
    questions = [with_recorded_members(question, corrections) for question in questions]
    decisions = [*motions, *(question.decision for question in questions)]
    for ident in sorted(decision.id for decision in decisions):
        tx.lock_decision(ident, exclusive=True)
    before = {decision.id: find_standing(tx, decision.id) for decision in decisions}
    is_slip = bool(corrections[-1].is_slip)
    polls = {motion.id: take_poll(tx, motion, last, is_slip=is_slip) for motion in motions}
    authors, objections = {correction.author for correction in corrections}, list_objections(tx, meeting, None)
    confirmers = _list_usual_confirmers(tx, held, authors)
    rulers = map_lifting(tx, meeting, corrections)
    tx.update(RecordCorrection, last, state=CorrectionState.APPLYING)
    edits: defaultdict[str, Edits] = defaultdict(lambda: Edits(author=corrections[-1].author, is_slip=is_slip))
    timeline = load_timeline(tx, meeting)
    answering = _map_first_answers(questions, corrections)
    extended = timeline.add_items(
        {row.item.id: row.at for row in questions if row.item and row.decision.id in answering}
    )
    replacements = map_replacements(tx, meeting, timeline, corrections)
    put_back = []
    for correction in corrections:
        if isinstance(correction.change, AttendanceChange):
            put_back += correct_attendance(tx, meeting, timeline, correction.change, correction)
            continue
        agreed = (correction.author, *corrections[-1].agreed_by.split())
        lifted_by = next((person for person in agreed if person in rulers.get(correction.id, ())), "")
        items = extended if isinstance(correction.change, ChairChange) else timeline
        _apply_change(tx, meeting, items, correction, edits, lifted_by=lifted_by)
    put_back += follow_corrected_rulings(tx, meeting, timeline, replacements, corrections)
    put_back += _seat_for_answers(tx, meeting, extended, answering)
    _mark_recorded_votes(tx, held.id, [correction.change for correction in corrections])
    moved = {c.change.person for c in corrections if isinstance(c.change, AttendanceChange | InterestChange)}
    recounts = {motion.id: recount_motion(tx, motion, polls[motion.id], edits[motion.id], moved) for motion in motions}
    for vote in open_at(tx, held.id) if is_slip else ():
        if edits[vote.id].how is HowDecided.NOT_PUT:
            strike_out(tx, vote, last, is_slip=True)
    for old, new in zip(questions, list_questions(tx, load_as_held(tx, held)), strict=True):
        recounts[old.decision.id] = recount_ratification(tx, old, new, edits[old.decision.id], last)
    for correction in corrections:
        tx.update(RecordCorrection, correction.id, state=CorrectionState.APPLIED)
    changed = [decision for decision in decisions if recounts[decision.id].is_changed]
    earlier: dict[str, Poll | Question] = {**{row.decision.id: row for row in questions}, **polls}
    for decision in changed:
        proxies = {mandate.seat for mandate in edits[decision.id].proxies}
        _settle_denials(tx, held.id, decision.id, last, earlier[decision.id], proxies=proxies)
        _update_item(tx, decision)
    for objection in list_overridden(tx, meeting, objections):
        recount = recounts[objection.decision]
        recounts[objection.decision] = replace(recount, set_aside=recount.set_aside | {objection.person})
    effects = tuple(_describe_effect(tx, old, before[old.id], recounts[old.id], corrections) for old in changed)
    effects = tuple(
        replace(row, givers=_list_givers(row, recounts[row.decision], edits[row.decision])) for row in effects
    )
    givers = {person for effect in effects for person in effect.givers}
    has_new_confirmer = not _list_usual_confirmers(tx, held, authors) <= confirmers
    return Preview(
        effects=effects,
        missing=tuple(vote for recount in recounts.values() for vote in recount.missing),
        unchaired=_list_unchaired(tx, held.id, changed),
        set_aside=tuple(sorted(givers.union(*(recount.set_aside for recount in recounts.values())))),
        givers=tuple(sorted(givers)),
        later=_list_later(tx, changed, effects, before.keys()),
        needs_second_person=has_new_confirmer or any(_needs_second_person(tx, effect, authors) for effect in effects),
        lifting=tuple(row.id for row in corrections if row.id in rulers and row.author not in rulers[row.id]),
        put_back=_list_put_back(put_back, corrections),
    )


def _map_first_answers(
    questions: Sequence[Question], corrections: Sequence[RecordCorrection]
) -> dict[str, RecordCorrection]:
    """Return, by decision, each correction that answers a ratification which is on record as not reached."""
    unreached = {question.decision.id for question in questions if question.entered is None}
    return {
        change.decision: correction
        for correction in corrections
        if isinstance(change := correction.change, ResultChange)
        if change.decision in unreached and change.how.is_answer
    }


def _seat_for_answers(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, answering: Mapping[str, RecordCorrection]
) -> list[tuple[str, str]]:
    seated = []
    for ident, correction in answering.items():  # Each is read again, because the last may have moved a seat.
        questions = list_questions(tx, load_as_held(tx, meeting.meeting))
        (question,) = (row for row in questions if row.decision.id == ident)
        seated += store_seat_changes(tx, meeting, timeline, question, correction)
    return seated


def _list_put_back(
    lines: Sequence[tuple[str, str]], corrections: Sequence[RecordCorrection]
) -> tuple[tuple[str, str], ...]:
    """Leave out anyone whose place in that seat has a correction of its own."""
    named = {(row.change.seat, row.change.person) for row in corrections if isinstance(row.change, AttendanceChange)}
    return tuple(line for line in dict.fromkeys(lines) if line not in named)


def _list_givers(effect: Effect, recount: Recount, edits: Edits) -> tuple[str, ...]:
    """Return the absent members whose proxy a changed result rests on, or whose own proxy an officer has changed."""
    givers = {mandate.given_by for mandate in edits.proxies if effect.changes_result or not mandate.recorded_by}
    return tuple(sorted(givers | recount.givers if effect.changes_result else givers))


def _list_usual_confirmers(tx: Transaction, meeting: Meeting, authors: set[str]) -> set[str]:
    """Changing who confirms needs confirming, or an author could choose their own second person."""
    sitting = tx.sitting(meeting.id)
    return set(choose_meeting_confirmers(tx, meeting, sitting, authors, lambda _: True)) if sitting else set()


def _apply_change(
    tx: Transaction,
    meeting: MeetingFacts,
    timeline: Timeline,
    correction: RecordCorrection,
    edits: dict[str, Edits],
    *,
    lifted_by: str,
) -> None:
    """Make a change to the meeting other than to its attendance, or add one about a decision to `edits`."""
    change = correction.change
    match change:
        case ChairChange():
            correct_chair(tx, meeting, timeline, change, correction)
        case DepartureChange():
            correct_members(tx, meeting, timeline, change, correction, edits)
        case InterestChange():
            correct_interest(tx, meeting, timeline, change, correction, lifted_by=lifted_by)
        case ItemChange():
            _correct_outcome(tx, change)
        case OrderChange():
            order = [item for item in list_taken_order(tx, meeting) if item != change.item]
            order.insert(order.index(change.after) + 1 if change.after in order else 0, change.item)
            tx.update(Sitting, meeting.meeting.id, taken_order=" ".join(order))
        case ProxyChange():
            add_proxy_edits(tx, meeting, change, edits)
        case WordingChange():
            edits[change.decision].wording = change
        case ResultChange():
            _add_result(edits[change.decision], change, correction.author)
    for vote in change.votes if isinstance(change, ResultChange | VotesChange) else ():
        edit = edits[vote.decision]
        votes = edit.answer_votes.setdefault(vote.answer, {}) if vote.answer else edit.votes
        votes[vote.seat] = vote.choice
        edit.author = correction.author


def _add_result(edits: Edits, change: ResultChange, author: str) -> None:
    edits.how = change.how
    edits.numbers = change.numbers
    edits.author = author
    if change.casting is not None:
        edits.casting = change.casting
        edits.casting_author = author


def _mark_recorded_votes(tx: Transaction, meeting: str, changes: Sequence[Change]) -> None:
    """A vote that loses its names loses its mark, so that names which are entered later are not published."""
    marks = {change.decision: change.is_recorded for change in changes if isinstance(change, RecordedChange)}
    for change in changes:
        if isinstance(change, ResultChange) and (change.how is not HowDecided.COUNTED or change.numbers is not None):
            marks[change.decision] = False
    for motion, is_recorded in marks.items():
        mark_recorded_vote(tx, meeting, motion, is_recorded=is_recorded)


def list_taken_order(tx: Transaction, meeting: MeetingFacts) -> list[str]:
    """Return the IDs of the items that a meeting took, in the order in which it took them."""
    sitting, taken = tx.sitting(meeting.meeting.id), load_timeline(tx, meeting).items
    listed = {item.id for item in tx.items(meeting.meeting.id) if is_listed(item)}
    corrected = (sitting.taken_order or "").split() if sitting else []
    return [item for item in dict.fromkeys((*corrected, *taken)) if item in listed]


def _settle_denials(
    tx: Transaction, meeting: str, ident: str, correction: str, earlier: Poll | Question, *, proxies: Collection[str]
) -> None:
    """End each objection that the record now agrees with, or that is to the proxy vote of a seat in `proxies`."""
    decision = tx.decision(ident)
    for denial in tx.denials(ident) if decision else ():
        if decision is None or denial.meeting != meeting:
            continue
        is_met = _is_claim_met(tx, decision, denial, earlier) if denial.claim else _is_met(tx, decision, denial)
        if is_met or (denial.of_proxy and denial.seat in proxies and denial.said is not Denies.NOTHING):
            tx.add(replace(denial, id=tx.new_id(), words="", at=tx.now(), settled_by=correction))


def _is_claim_met(tx: Transaction, decision: Decision, denial: Denial, earlier: Poll | Question) -> bool:
    """Return whether the record now says what a member claimed. If they did not say what, it must have changed."""
    facts = load_facts(tx, decision)
    if decision.state is DecisionState.WITHDRAWN:
        return True
    if isinstance(earlier, Poll):
        before, after = (row.unnamed and row.unnamed.figures for row in (earlier.facts, facts))
        if denial.claim == Claim.COUNT:
            return after != before
        if facts.room is None or facts.room.there.get(denial.seat) != denial.person:
            return False
        if denial.claim == Claim.PRESENT:
            return True
        if facts.unnamed is not None:  # Ticking someone does not put their hand in the numbers.
            return after != before or denial.claim == Claim.NONE or not matters(tx, facts, [denial])
        ballot = facts.answered.get(denial.seat)
        return denial.claim in (
            (Claim.FOR, Claim.NONE) if facts.room.agreed else (ballot.choice if ballot else Claim.NONE,)
        )
    vote = facts.ratification.vote if facts.ratification else None
    if vote is None or denial.seat not in vote.present:
        return vote is None
    choice = None if denial.seat in vote.not_voting else vote.get_choice(denial.seat)
    if denial.claim == Claim.OTHER:
        return choice is not None and choice is not earlier.choices.get(denial.seat)
    if not vote.is_counted and not (facts.ratification and facts.ratification.ratified):
        return denial.claim != Claim.FOR  # A refusal without a count records no votes.
    return denial.claim in (Claim.PRESENT, choice or Claim.NONE)


def _is_met(tx: Transaction, decision: Decision, denial: Denial) -> bool:
    facts = load_facts(tx, decision)
    if facts.room is not None and facts.room.meeting == denial.meeting:
        is_present = facts.room.there.get(denial.seat) == denial.person
        ballot = facts.answered.get(denial.seat)
        is_opposed = not facts.room.agreed and (ballot is None or ballot.choice is not Choice.FOR)
    elif facts.ratification is not None and (vote := facts.ratification.vote) is not None:
        is_present, is_opposed = (
            denial.seat in vote.present,
            vote.voted and denial.seat in (*vote.against, *vote.abstained),
        )
    else:
        return True
    if denial.said is Denies.AGREEING:
        return is_present and is_opposed
    return not is_present or decision.state is DecisionState.WITHDRAWN


def _correct_outcome(tx: Transaction, change: ItemChange) -> None:
    if (item := tx.item(change.item)) is not None:
        tx.update_item(
            item.id, state=change.state, authority_seat=None, authority_person=None, authority_recorded_by=None
        )
        pass_on_deferral(tx, item, change.state)


def _update_item(tx: Transaction, earlier: Decision) -> None:
    """Defer or refer an item if one of its motions now calls for that, or finish it if none does any longer."""
    tabled = tx.tabled(earlier.id)
    item = tx.item(tabled.item) if tabled else None
    if item is None or earlier.outcome is None:
        return
    motions = list_motions(tx, item)
    current = [motion for motion in motions if not is_taken_over(tx, motion, motions)]
    states = {
        _ITEM_STATES.get(find_passing_result(tx, motion) or motion.outcome.result)
        for motion in current
        if motion.outcome
    }
    state = next((state for state in (ItemState.REFERRED, ItemState.DEFERRED, ItemState.DONE) if state in states), None)
    was_imposed = item.state is _ITEM_STATES.get(earlier.outcome.result) and not is_taken_over(tx, earlier, motions)
    if state is not None or was_imposed:
        tx.update_item(item.id, state=state or ItemState.DONE)
        pass_on_deferral(tx, item)


def _describe_effect(
    tx: Transaction, earlier: Decision, before: Standing, recount: Recount, corrections: Sequence[RecordCorrection]
) -> Effect:
    decision, after = tx.decision(earlier.id) or earlier, find_standing(tx, earlier.id)
    announced = [version.outcome and version.outcome.result for version in (earlier, decision)]
    is_different = (
        announced[0] != announced[1]
        or _get_result(before) is not _get_result(after)
        or (before.pence, before.is_disputed) != (after.pence, after.is_disputed)
        or (earlier.decision_class, earlier.lacks_cost) != (decision.decision_class, decision.lacks_cost)
        or changes_result(_ignore_signature(before).outcome, _ignore_signature(after).outcome)
    )
    return Effect(
        decision=earlier.id,
        before=before,
        after=after,
        changes_result=is_different,
        earlier_text=str(earlier.text) if is_reworded(earlier, decision) else None,
        is_secret=bool(recount.set_aside) and tx.terms_on(decision).ballots.shown == "never",
        is_in_doubt=bool(recount.set_aside) and len(corrections) > 1,
        revoted=tuple(sorted(recount.revoted)),
        took_part=_list_counted(tx, decision, corrections[-1].meeting),
    )


def _list_counted(tx: Transaction, decision: Decision, meeting_id: str) -> tuple[tuple[str, bool], ...]:
    """Return who took part in a meeting's motion or ratification. Their order doesn't depend on the votes."""
    facts, meeting = load_facts(tx, decision).as_confirmed, tx.meeting(meeting_id)
    answer, participants = facts.ratification, []
    if facts.room is not None and facts.room.meeting == meeting_id:
        if (outcome := outcome_now(tx, facts)) is not None:
            participants = list_participants(tx, tx.terms_on(decision), facts, outcome)
    elif meeting is not None and answer is not None and answer.meeting == meeting_id and answer.vote is not None:
        participants = list_ratifiers(tx, meeting, answer.vote, answer.at)
    return tuple(sorted({(participant.person, participant.through_deputy) for participant in participants}))


def _ignore_signature(standing: Standing) -> Standing:
    """New wording needs a new signature, which is a second person's word already."""
    outcome = standing.outcome
    return replace(
        standing, outcome=outcome and replace(outcome, waiting_for=outcome.waiting_for - {Waiting.SIGNATURE})
    )


def _needs_second_person(tx: Transaction, effect: Effect, authors: set[str]) -> bool:
    """A result that its author may not see always needs one, because otherwise the wait would reveal it."""
    decision, outcome = tx.decision(effect.decision), effect.after.outcome
    if decision is None or effect.changes_result or effect.is_secret:
        return True
    if (effect.earlier_text is not None or decision.agreed) and has_avoided_rule(tx, decision):
        return True
    if any(has_interest(tx, decision.matter, who) or not can_read_decision(tx, decision, who) for who in authors):
        return True
    is_unsigned = (
        outcome is not None and outcome.result is Result.CARRIED and Waiting.SIGNATURE not in outcome.waiting_for
    )
    is_about_money = is_spending(tx, decision) or bool(
        money_named(f"{decision.stored_title}\n{decision.text}", get_currency(tx, decision.body))
    )
    return effect.earlier_text is not None and is_unsigned and is_about_money


def _list_unchaired(tx: Transaction, meeting: str, changed: Sequence[Decision]) -> tuple[str, ...]:
    motions = ((tx.tabled(earlier.id), tx.decision(earlier.id)) for earlier in changed)
    items = (
        tabled.item
        for tabled, motion in motions
        if tabled and motion and motion.closed_at and find_chair(tx, meeting, tabled.item, motion.closed_at) is None
    )
    return tuple(dict.fromkeys(items))


def _list_later(
    tx: Transaction, changed: Sequence[Decision], effects: Sequence[Effect], recounted: Collection[str]
) -> tuple[str, ...]:
    """Return the decisions that were taken, or are being taken, on the matter of a result that has been reversed."""
    later = (
        other.id
        for earlier, effect in zip(changed, effects, strict=True)
        if _get_result(effect.before) is not _get_result(effect.after)
        for other in tx.matter_decisions(earlier.matter)
        if other.opened_at > earlier.opened_at and other.id not in recounted
        if other.current_state is not DecisionState.WITHDRAWN
    )
    return tuple(dict.fromkeys(later))


def _get_result(standing: Standing) -> Result | None:
    return standing.outcome.result if standing.outcome else None
