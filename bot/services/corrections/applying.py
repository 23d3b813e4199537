"""Check corrections against a meeting's record, apply them, count everything again and say what changed."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from bot.rules.conduct.meetings import check_named_support, may_take_chair, seconders
from bot.rules.facts.findings import Finding, Result, Waiting
from bot.rules.facts.record import Channel, Choice, Ruling
from bot.rules.terms.interests import KINDS
from bot.services.agenda.items import AFTER_A_VOTE, pass_on_deferral
from bot.services.agenda.order import is_listed
from bot.services.alternates.at_meetings import is_replaced
from bot.services.checks.fields import REASON_LIMIT, check_words, get_currency
from bot.services.checks.permissions import not_met
from bot.services.conflicts.recording import check_recorded_ruling
from bot.services.corrections.approvals import list_changed_approvals
from bot.services.corrections.attendance import (
    correct_attendance,
    correct_members,
    follow_corrected_rulings,
    list_other_cover,
    map_replacements,
    store_seat_changes,
    with_recorded_members,
)
from bot.services.corrections.interests import correct_interest, find_seat, list_declared, map_lifting
from bot.services.corrections.meeting_record import (
    Edits,
    Recount,
    Timeline,
    correct_chair,
    find_chair,
    find_standing,
    list_closed_motions,
    list_history,
    load_timeline,
)
from bot.services.corrections.motions import Poll, add_proxy_edits, is_reworded, recount_motion, strike_out, take_poll
from bot.services.corrections.options import (
    list_attendance,
    list_business,
    list_objections,
    list_open_items,
    list_overridden,
)
from bot.services.corrections.ratifications import Question, list_questions, recount_ratification
from bot.services.decisions.costs import money_named
from bot.services.matters.headings import add_related, find_taken
from bot.services.matters.interests import has_interest
from bot.services.meetings.attendance import has_voted_personally
from bot.services.meetings.motions import is_fully_named
from bot.services.participants.attendance import ARRIVED
from bot.services.participants.confidentiality import can_read_decision, is_item_hidden
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import open_at
from bot.services.results.disputes import changes_result, matters
from bot.services.results.facts import is_spending
from bot.services.results.outcomes import list_motions, outcome_now
from bot.services.results.referrals import find_passing_result, is_taken_over
from bot.services.results.roll import list_participants, list_ratifiers, load_as_held
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import choose_meeting_confirmers, has_avoided_rule
from bot.services.votes.show_of_hands import mark_recorded_vote
from storage.facts import Decision, DecisionState, ItemKind, ItemState, Meeting, PresenceState, Sitting
from storage.facts.around_meetings import Claim, Denial, Denies
from storage.facts.record_corrections import (
    AttendanceChange,
    ChairChange,
    Change,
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
    Standing,
    SupportChange,
    VotesChange,
    WordingChange,
)
from storage.transaction import Transaction

_ITEM_STATES = {**AFTER_A_VOTE, **dict.fromkeys((Result.INQUORATE, Result.NO_CONSENSUS), ItemState.DEFERRED)}

UNCHANGED = "correction-unchanged"
"""The code of the finding that the record says this already."""
_Errors = dict[str, Finding]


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
    approvals = list_changed_approvals(tx, held)
    is_checked = has_new_confirmer or bool(approvals)
    return Preview(
        effects=effects,
        missing=tuple(vote for recount in recounts.values() for vote in recount.missing),
        unchaired=_list_unchaired(tx, held.id, changed),
        set_aside=tuple(sorted(givers.union(*(recount.set_aside for recount in recounts.values())))),
        givers=tuple(sorted(givers)),
        later=_list_later(tx, changed, effects, before.keys()),
        needs_second_person=is_checked or any(_needs_second_person(tx, effect, authors) for effect in effects),
        lifting=tuple(row.id for row in corrections if row.id in rulers and row.author not in rulers[row.id]),
        put_back=_list_put_back(put_back, corrections),
        approvals=approvals,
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


def check_change(tx: Transaction, meeting: MeetingFacts, change: Change) -> _Errors:
    """Return the errors by form field. Wording and missing votes have commands of their own, and are refused here."""
    match change:
        case AttendanceChange():
            return _check_attendance(tx, meeting, change)
        case ChairChange():
            return _check_chair(tx, meeting, change)
        case InterestChange():
            seat = find_seat(tx, meeting, change.person)
            errors = _check_interest(tx, meeting, change) or _check_open_votes(tx, meeting, "member", seat)
            if not errors and (finding := check_seat_can_pass(tx, meeting, change)):
                return {"ruling": finding}
            return errors or _check_linked_votes(tx, meeting, change, seat)
        case ResultChange():
            return _check_result(tx, meeting, change)
        case SupportChange():
            return _check_support(tx, meeting, change)
        case RecordedChange():
            return _check_recorded(tx, meeting, change)
        case ItemChange():
            return _check_item(tx, meeting, change)
        case OrderChange():
            return _check_order(tx, meeting, change)
    return _error("what", "correction-not-listed")


def _error(field: str, code: str) -> _Errors:
    return {field: Finding(code=code, met=False, reading="entry")}


def _check_attendance(tx: Transaction, meeting: MeetingFacts, change: AttendanceChange) -> _Errors:
    items = load_timeline(tx, meeting).items
    listed = {(row.seat, row.person): row for row in list_attendance(tx, meeting, with_every_deputy=True)}
    current = listed.get((change.seat, change.person))
    is_new_guest = not change.seat and change.state is change.state.ATTENDING and tx.person(change.person) is None
    if current is None and is_new_guest:
        error = check_words(change.person, name="name", limit=100)
        return {"guest": error} if error else {}
    if current is None or (change.state in ARRIVED and change.state is not current.arrives_as):
        return _error("person", "correction-not-listed")
    has_item = set(change.missed) != set(items) or (change.has_left is False and meeting.sitting.closed_at is None)
    is_possible = set(change.missed) <= set(items) and (has_item or change.state is not PresenceState.ACTING)
    if not is_possible or (change.missed and change.state not in ARRIVED):
        return _error("missed", "correction-missed")
    is_same = (change.state, set(change.missed)) == (current.state, set(current.missed))
    if is_same and change.has_left in (None, current.has_left):
        return _error("state", UNCHANGED)
    seats = dict.fromkeys((change.seat, *(seat for seat, who in meeting.there.items() if who == change.person)))
    return next(filter(None, (_check_open_votes(tx, meeting, "state", seat) for seat in seats)), {})


def check_one_seat(
    tx: Transaction, meeting: MeetingFacts, change: Change, earlier: Sequence[RecordCorrection]
) -> _Errors:
    """Refuse a deputy who would act for two members on one item, once the `earlier` corrections are applied."""
    if not isinstance(change, AttendanceChange) or change.state is not PresenceState.ACTING:
        return {}
    with tx.rehearse() as trial:
        if earlier:
            apply_corrections(trial, meeting.meeting, earlier)
        timeline = load_timeline(trial, meeting)
        places = timeline.map_attended(list_history(trial, meeting.meeting.id), change.person)
    seats = tuple(list_other_cover(meeting, change, places, set(timeline.items).difference(change.missed)))
    if not seats:
        return {}
    return {"state": not_met(meeting.terms, "acts-for-another", "alternates", person=change.person, seats=seats)}


def _check_open_votes(tx: Transaction, meeting: MeetingFacts, field: str, seat: str) -> _Errors:
    """A recount protects members' own votes only once they have closed. The chair can't be emptied during one."""
    for vote in open_at(tx, meeting.meeting.id):
        if seat == meeting.chair_seat or _has_own_vote(tx, vote, seat, meeting.there.get(seat)):
            return {field: not_met(meeting.terms, "vote-still-open", "meeting", ref=vote.ref)}
    return {}


def check_seat_can_pass(tx: Transaction, meeting: MeetingFacts, change: InterestChange) -> Finding | None:
    """No seat passes to or from a deputy during a vote, so a change that would do that must wait until it closes."""
    related = add_related(tx.items(meeting.meeting.id), [change.item])
    for vote in open_at(tx, meeting.meeting.id):
        tabled = tx.tabled(vote.id)
        is_passing = change.ruling is Ruling.SEND_ALTERNATE or is_replaced(tx, change.item, change.person)
        if is_passing and tabled is not None and tabled.item in related:
            return not_met(meeting.terms, "vote-still-open", "meeting", ref=vote.ref)
    return None


def _check_linked_votes(tx: Transaction, meeting: MeetingFacts, change: InterestChange, seat: str) -> _Errors:
    """While a meeting is open, a ruling also reaches any vote on the same matter that is being taken outside it."""
    item = tx.item(change.item)
    if item is None or meeting.sitting.closed_at is not None or change.ruling is None or not change.ruling.recuses:
        return {}
    for vote in tx.matter_decisions(item.matter):
        if vote.state is DecisionState.OPEN and _has_own_vote(tx, vote, seat, change.person):
            return {"member": not_met(meeting.terms, "vote-still-open", "meeting", ref=vote.ref)}
    return {}


def _has_own_vote(tx: Transaction, vote: Decision, seat: str, person: str | None) -> bool:
    """Return whether a vote was cast personally in a seat, or by this person as someone's proxy."""
    voters = (ballot.cast_by for ballot in tx.ballots(vote.id) if ballot.seat == seat)
    if any(has_voted_personally(tx, vote, voter) for voter in voters):
        return True
    hands = {hand.ballot for hand in tx.recorded_votes(vote.id) if hand.by_show_of_hands}
    return any(cast.seat == seat or cast.cast_by == person for cast in tx.proxy_votes(vote.id) if cast.id not in hands)


def _check_chair(tx: Transaction, meeting: MeetingFacts, change: ChairChange) -> _Errors:
    drafts = tx.record_corrections(meeting.meeting.id, CorrectionState.DRAFT)
    changes = (row.change for row in drafts if row.author == tx.act.person)
    answered = {row.decision for row in changes if isinstance(row, ResultChange) and row.how.is_answer}
    reached = (item.id for item in tx.items(meeting.meeting.id) if item.decision in answered and is_listed(item))
    was_taken = set(change.items) <= {*load_timeline(tx, meeting).items, *reached}
    if not was_taken or meeting.holders.get(change.seat) is None or not may_take_chair(meeting.terms, change.seat):
        return _error("seat", "correction-not-listed")
    chairs = {entry.seat for entry in tx.chairings(meeting.meeting.id)} | {meeting.sitting.presiding}
    return _error("seat", UNCHANGED) if not change.items and chairs == {change.seat} else {}


def _check_interest(tx: Transaction, meeting: MeetingFacts, change: InterestChange) -> _Errors:
    taken = find_taken(tx.items(meeting.meeting.id), load_timeline(tx, meeting).items)
    if meeting.sitting.closed_at is None:
        taken |= {item.id for item in tx.items(meeting.meeting.id) if is_listed(item)}
    item = tx.item(change.item) if change.item in taken else None
    if (
        item is None
        or item.kind not in (ItemKind.MATTER, ItemKind.RATIFICATION)
        or is_item_hidden(tx, item.id, tx.act.person)
    ):
        return _error("item", "correction-not-listed")
    if not find_seat(tx, meeting, change.person):
        return _error("member", "correction-not-listed")
    if errors := check_recorded_ruling(meeting, change.person, change.ruling):
        return errors
    entries = list_declared(tx, item, change.person)
    own = {entry.id for entry in entries}
    if (change.ruling is None or change.nature) and any(entry.interest not in {None, *own} for entry in entries):
        return _error("ruling" if change.ruling is None else "nature", "correction-earlier-interest")
    if change.ruling is None:
        return {} if entries else _error("ruling", UNCHANGED)
    if entries and not change.nature:
        return {}
    if not change.nature:
        return _error("nature", "correction-nature")
    error = check_words(change.nature, name="nature", limit=REASON_LIMIT)
    if error:
        return {"nature": error}
    return {} if change.interest_kind in (*KINDS, "") else _error("kind", "correction-kind")


def _check_result(tx: Transaction, meeting: MeetingFacts, change: ResultChange) -> _Errors:
    business = next(
        (row for row in list_business(tx, meeting, tx.act.person) if row.decision.id == change.decision), None
    )
    if business is None or change.how not in business.ways:
        return _error("how", "correction-not-listed")
    seats = {voter.seat for hand in business.hands for voter in hand.voters}
    if any(vote.decision != change.decision or vote.seat not in seats for vote in change.votes):
        return _error("how", "hands-changed")
    numbers = change.numbers if change.how is HowDecided.COUNTED else None
    if numbers is not None and (not business.takes_numbers or min(numbers) < 0 or not any(numbers)):
        return _error("for", "correction-numbers")
    is_same = (change.how, numbers) == (business.how, business.numbers) and not business.is_refused
    is_same = is_same and change.casting in (None, business.casting)
    if is_same and all(business.choices.get(vote.seat) is vote.choice for vote in change.votes):
        return _error("how" if numbers is None else "for", UNCHANGED)
    return {}


def _check_support(tx: Transaction, meeting: MeetingFacts, change: SupportChange) -> _Errors:
    listed = (row.decision for row in list_business(tx, meeting, tx.act.person) if row.is_motion)
    motion = next((motion for motion in listed if motion.id == change.decision), None)
    if motion is None:
        return _error("subject", "correction-not-listed")
    there = (row for row in list_attendance(tx, meeting) if row.state in ARRIVED)
    seats = {row.person: row.seat for row in there if row.seat in meeting.terms.seat_ids}
    named = [person for person in change.people if person]
    if not seats.keys() >= set(named):
        return _error("proposer", "supporter-not-there")
    if len(set(named)) < len(named):
        return _error("seconders", "supporter-twice")
    if (rule := seconders(tx.terms_on(motion), motion.decision_class, Channel.MEETING)) is None:
        return {}
    others = () if is_fully_named(change.people) else seats.values()
    finding = check_named_support(meeting.terms, rule, [seats[person] for person in named], others)
    return {} if finding is None else {"seconders": finding}


def _check_recorded(tx: Transaction, meeting: MeetingFacts, change: RecordedChange) -> _Errors:
    listed = (row for row in list_business(tx, meeting, tx.act.person) if row.has_names)
    business = next((row for row in listed if row.decision.id == change.decision), None)
    if business is None:
        return _error("subject", "correction-not-listed")
    return _error("recorded", UNCHANGED) if business.is_recorded == change.is_recorded else {}


def _check_item(tx: Transaction, meeting: MeetingFacts, change: ItemChange) -> _Errors:
    item = next((item for item in list_open_items(tx, meeting, tx.act.person) if item.id == change.item), None)
    if item is None or change.state not in (ItemState.DONE, ItemState.DEFERRED):
        return _error("item", "correction-not-listed")
    return _error("state", UNCHANGED) if item.state is change.state and item.authority_seat is None else {}


def _check_order(tx: Transaction, meeting: MeetingFacts, change: OrderChange) -> _Errors:
    order = ["", *list_taken_order(tx, meeting)]
    if change.item not in order[1:] or change.after not in order or change.after == change.item:
        return _error("after", "correction-not-listed")
    return _error("after", UNCHANGED) if order[order.index(change.item) - 1] == change.after else {}
