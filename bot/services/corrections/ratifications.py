"""Count a meeting's ratifications again, after a correction or a member's answer about their deputy."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from bot.rules.facts.record import CastingVote, Choice, MeetingVote, Proxy
from bot.rules.forecast.ratification import RULING_NEEDED
from bot.services.alternates.at_meetings import map_seat_changes
from bot.services.corrections.meeting_record import Edits, Recount, find_counting_time, list_history, map_reported
from bot.services.decisions.ratification import hold_answer, needs_confirming, record_answer, release_answer
from bot.services.meetings.quorum import inquorate_there
from bot.services.meetings.ratification import is_awaiting_ratification, list_hands
from bot.services.minutes.minutes import list_deputies_for_quorum, update_draft
from bot.services.minutes.stored import StoreCopies
from bot.services.minutes.write_ups import is_from_correction, release_entry, void_entry
from bot.services.participants.attendance import unsent
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import JUST_AFTER, put_there
from bot.services.participants.recusals import find_replaced_members
from bot.services.results.disputes import disputed
from bot.services.results.doubts import (
    apply_member_answer,
    find_counted_seat,
    is_newly_tied,
    list_awaited_deputies,
    list_awaited_on_answer,
)
from bot.services.results.facts import DecisionFacts
from bot.services.results.meeting_records import is_waiting, list_entries, read_held_answer, was_reached
from bot.services.results.ratification_votes import MeetingAsked, drop_void_casting_vote, find_tie_breaker, judged_there
from bot.services.results.roll import asked_at, cast_free_proxies, load_as_held
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import can_take_effect
from bot.services.results.ties import apply_casting_reply, find_casting_vote, get_casting_vote, is_casting_second_hand
from bot.services.shared_writes.confirmations import build_vote_fields, request_confirmations
from bot.services.shared_writes.meeting_messages import remove_from_sent_receipts
from bot.services.votes.show_of_hands import Hand
from storage.facts import AgendaItem, Decision, ItemKind, ItemState, Ratification
from storage.facts.around_meetings import Sending
from storage.facts.meeting_entries import EntryKind, MeetingEntry
from storage.facts.record_corrections import HowDecided, MissingVote
from storage.transaction import Transaction

VOIDED = "slack:ratification:voided"
_ITEM_GAP = 2 * JUST_AFTER


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """A ratification that was on a meeting's agenda. `answer` is None if it was not reached."""

    decision: Decision
    item: AgendaItem | None
    answer: Ratification | None
    at: datetime
    asked: MeetingAsked
    waiting: MeetingEntry | None = None
    """The entry that holds `answer`, if that is still to be confirmed."""
    is_early: bool = False
    """It was answered before the meeting was started in Quorate, so the attendance list may have changed since."""
    undecided: Ratification | None = None
    """An answer that a correction left without a quorum, or tied. Each later correction counts it again."""
    others: tuple[Question, ...] = ()
    """The meeting's other answers, which are set aside. Each has its own time and roll, and is `undecided`."""
    number: int = 0
    """This answer's place among the meeting's answers, counting from 1. It is 0 if there are no others."""
    has_refused_entry: bool = False
    """No answer is on record, but the minutes say that the item was reached, because one was entered and refused."""

    @property
    def how(self) -> HowDecided:
        is_deferred = self.entered is None and self.item is not None and self.item.state is ItemState.DEFERRED
        return HowDecided.DEFERRED if is_deferred else find_how(self.entered)

    @property
    def entered(self) -> Ratification | None:
        """What the meeting is said to have done, whether or not that decided the question."""
        return self.answer or self.undecided

    @property
    def roll(self) -> MeetingVote:
        """The roll on which the answer was counted."""
        vote = self.entered.vote if self.entered is not None else None
        if vote is not None and self.undecided is not None:
            return vote
        if vote is None or not self.is_early:
            return self.asked.vote
        return replace(self.asked.vote, present=vote.present, acting=vote.acting, alternates=vote.alternates)

    @property
    def hands(self) -> tuple[Hand, ...]:
        return list_hands(self.decision.id, self.asked).hands

    @property
    def choices(self) -> dict[str, Choice | None]:
        """How each seat and each free proxy voted, or would be counted as voting."""
        vote = self.entered.vote if self.entered is not None else None
        if vote is None:
            return {}
        own = {seat: None if seat in vote.not_voting else vote.get_choice(seat) for seat in vote.counted}
        return {proxy.grantor: proxy.instruction for proxy in vote.proxies} | own


@dataclass(frozen=True, slots=True, kw_only=True)
class _Count:
    """One answer, as the corrected record gives it. It is valid if the meeting could give it."""

    question: Question
    edits: Edits
    answer: Ratification
    is_valid: bool
    is_untouched: bool = False
    missing: tuple[MissingVote, ...] = ()


def list_questions(tx: Transaction, meeting: MeetingFacts) -> list[Question]:
    """Return the ratifications that a meeting answered or left, apart from any that another meeting has answered."""
    ident = meeting.meeting.id
    items = {
        item.decision: item
        for item in tx.items(ident)
        if item.kind is ItemKind.RATIFICATION and item.state is not ItemState.NOT_TAKEN
    }
    names = (*items, *(answer.decision for answer in tx.answered_by(ident)))
    decisions = filter(None, map(tx.decision, dict.fromkeys(names)))
    return list(filter(None, (_find_question(tx, meeting, row, items.get(row.id)) for row in decisions)))


def _find_question(
    tx: Transaction, meeting: MeetingFacts, decision: Decision, item: AgendaItem | None
) -> Question | None:
    ident, closed = meeting.meeting.id, meeting.sitting.closed_at or tx.now()
    answer = next(reversed(tx.meeting_answers(decision.id)), None)
    entries = [entry for entry in list_entries(tx, meeting.meeting) if entry.about == decision.id]
    waiting = entries[-1] if entries and is_waiting(tx, entries[-1]) else None
    if waiting is not None:
        answer = read_held_answer(waiting)
    if answer is not None and (answer.meeting != ident or answer.vote is None or answer.waits):
        return None
    # An answer that was confirmed later is dated when it was entered.
    entered = next((entry.at for entry in reversed(entries) if entry.at <= closed), None)
    if entered and item and item.settled_at:  # An entry that replaces another keeps its place in the meeting.
        entered = item.settled_at
    at = (item and item.settled_at) or closed
    if answer is not None:
        at = entered or tx.answer_given_at(answer)
        if at > closed and item and item.settled_at:  # A correction entered it, and it had to be confirmed.
            at = item.settled_at
    if (undecided := _find_undecided(tx, decision, ident) if answer is None else None) is not None:
        at = undecided.at
    is_unreached = (answer or undecided) is None and meeting.sitting.closed_at is not None
    if item is not None and is_unreached and at >= closed:
        at = _place_before_close(tx, meeting, item, closed)
    question = _ask(tx, meeting, decision, item, at, answer=answer, undecided=undecided)
    has_refused_entry = question.entered is None and was_reached(tx, meeting.meeting, decision.id)
    question = replace(question, waiting=waiting, has_refused_entry=has_refused_entry)
    others = [
        _ask(tx, meeting, decision, item, other.at, answer=None, undecided=other)
        for other in tx.set_aside_answers(decision.id, ident)
        if other != undecided
    ]
    if not others:
        return question
    times = sorted(row.at for row in (question, *others))
    numbered = tuple(replace(other, number=times.index(other.at) + 1) for other in others)
    return replace(question, others=numbered, number=times.index(at) + 1)


def _ask(
    tx: Transaction,
    meeting: MeetingFacts,
    decision: Decision,
    item: AgendaItem | None,
    at: datetime,
    *,
    answer: Ratification | None,
    undecided: Ratification | None,
) -> Question:
    """Return the question as it was put at one moment, with the roll at that moment."""
    ident, closed = meeting.meeting.id, meeting.sitting.closed_at or tx.now()
    is_unreached = (answer or undecided) is None and meeting.sitting.closed_at is not None
    is_early = at < (meeting.sitting.began_at or at)
    until = find_counting_time(tx, meeting, decision.id) if is_early else min(at, closed)
    reported = map_reported(list_history(tx, ident), answer or undecided) if is_early else {}
    changes = map_seat_changes(tx, meeting, item, until) if item is not None and (is_unreached or is_early) else {}
    if not is_unreached:  # An early answer keeps a deputy whom it counted beside their member, and gains none.
        acting = given.vote.acting if (given := answer or undecided) and given.vote else ()
        changes = {seat: person for seat, person in changes.items() if seat in acting}
    facts = load_facts(tx, decision)
    return Question(
        decision=decision,
        item=item,
        answer=answer,
        at=at,
        asked=asked_at(tx, facts, meeting.meeting, until=until, also_present=reported, seat_changes=changes),
        is_early=is_early,
        undecided=undecided,
    )


def _place_before_close(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, closed: datetime) -> datetime:
    """Return the time of a ratification that was not reached. If seats change hands by item, each needs its own."""
    items = tx.items(item.meeting)
    if not any(find_replaced_members(tx, other) for other in items):
        return closed
    at = closed - _ITEM_GAP * (len(items) - [other.id for other in items].index(item.id))
    return at if at > (meeting.sitting.began_at or closed) else closed


def _find_undecided(tx: Transaction, decision: Decision, meeting: str) -> Ratification | None:
    answer = tx.undecided_answer(decision.id, meeting)
    return answer if answer and can_be_answered(tx, load_facts(tx, decision).without_hold) else None


def can_be_answered(tx: Transaction, facts: DecisionFacts) -> bool:
    return is_awaiting_ratification(tx, facts) and disputed(tx, facts, "ratification") is None


def recount_ratification(tx: Transaction, before: Question, after: Question, edits: Edits, correction: str) -> Recount:
    """Count each of the meeting's answers again. Any valid refusal decides, or else any valid ratification.

    The rest are set aside. `edits` say how the answer in force was given, and may have votes for any of them.
    """
    if edits.how is not None and not edits.how.is_answer:
        return _remove_answers(tx, before, edits.how, correction)
    if edits.how is None and before.entered is None:
        return Recount()
    edits = replace(edits, votes=edits.votes | edits.answer_votes.get(before.number, {}))
    counts = [_count_again(tx, before, after, edits)]
    corrected = {row.at: row for row in (after, *after.others)}
    for other in before.others:
        own = replace(edits, how=None, casting=None, votes=edits.answer_votes.get(other.number, {}))
        counts.append(_count_again(tx, other, corrected[other.at], own))
    decider = _choose_decider(tx, counts)
    recount = Recount()
    if decider is not counts[0]:
        recount = _store_answer(tx, before, None, correction)
    if decider is not None and not decider.is_untouched:
        recount = _store_decider(tx, before, decider, correction)
    in_order = sorted(counts, key=lambda count: count.question.number)
    missing = tuple(vote for count in in_order for vote in count.missing)
    is_changed = _store_set_aside(tx, counts, decider, correction) or recount.is_changed
    return replace(recount, is_changed=is_changed, missing=missing)


def _choose_decider(tx: Transaction, counts: Sequence[_Count]) -> _Count | None:
    """Of two answers that agree, the later decides. A ratification is not revived while its decision is disputed."""
    valid = [count for count in counts if count.is_valid]
    revived = [count for count in valid if count.answer.ratified and count is not counts[0]]
    if revived and disputed(tx, load_facts(tx, counts[0].question.decision).without_hold, "ratification"):
        valid = [count for count in valid if count not in revived]
    return max(valid, key=lambda count: (not count.answer.ratified, count.question.at), default=None)


def _store_decider(tx: Transaction, before: Question, decider: _Count, correction: str) -> Recount:
    question, edits = decider.question, decider.edits
    givers = list_awaited_on_answer(tx, question.decision, decider.answer) if question.waiting is None else {}
    as_if_new = edits.is_slip or (edits.how is None and _was_never_confirmed(tx, before, question))
    recount = _store_answer(tx, question, decider.answer, correction, as_if_new=as_if_new)
    return replace(recount, givers=frozenset(givers.values()))


def _store_set_aside(tx: Transaction, counts: Sequence[_Count], decider: _Count | None, correction: str) -> bool:
    """Store every answer but the decider as set aside, and return whether any of them has changed."""
    decision, meeting = counts[0].question.decision.id, counts[0].question.asked.meeting.id
    standing = [row for row in tx.meeting_answers(decision) if row.meeting == meeting]
    if decider is not None and decider.question.undecided is not None and not standing:
        _forget(tx, decider.question.undecided, correction)  # An entry holds it, until it is confirmed.
    wanted = {count.question.at: count for count in counts if count is not decider}
    answers = tuple(replace(wanted[at].answer, at=at) for at in sorted(wanted))
    if answers != tx.set_aside_answers(decision, meeting):
        # Each of these rows voids those before it, so the answer in force is stored again after them.
        for answer in (*(replace(answer, voided_by=correction) for answer in answers), *standing):
            tx.add(answer)
    return any(count.answer != count.question.undecided for count in wanted.values())


def _forget(tx: Transaction, answer: Ratification, correction: str) -> None:
    """Remove an answer from those that are set aside."""
    tx.add(replace(answer, voided_by=correction))
    tx.add(replace(answer, note="", vote=None, at=tx.now(), voided_by=correction))


def _count_again(tx: Transaction, before: Question, after: Question, edits: Edits) -> _Count:
    """Count one answer on the corrected record. Nothing is stored."""
    earlier = before.entered
    how = edits.how or find_how(earlier)
    start = earlier.vote if earlier is not None and earlier.vote is not None else before.asked.vote
    known = before.choices if how is HowDecided.COUNTED and find_how(earlier) is how else {}
    choices = known | edits.votes if how is HowDecided.COUNTED else {}
    proxies = tuple(_follow_proxies(start, before.asked.vote, after.asked.vote, edits))
    vote = replace(_follow_roll(start, before.roll, after.asked.vote), proxies=proxies)
    vote = _add_voters(vote, after.asked.vote, edits.votes if how is HowDecided.COUNTED else ())
    vote = _enter_votes(vote, after, how, choices)
    listed = {(voter.seat, voter.person) for hand in before.hands for voter in hand.voters}
    uncounted = set(before.asked.vote.present) - set(before.roll.present)
    missing = tuple(
        MissingVote(
            decision=after.decision.id,
            seat=voter.seat,
            person=voter.person,
            is_proxy=bool(voter.proxy),
            answer=before.number,
        )
        for hand in (after.hands if how is HowDecided.COUNTED else ())
        for voter in hand.voters
        if (voter.seat, voter.person) not in listed or voter.seat in uncounted
        if voter.seat not in edits.votes
    )
    if (
        before.answer is not None
        and not (edits.how or edits.votes or edits.proxies)
        and before.asked.vote == after.asked.vote
        and set(before.roll.counted) <= set(after.asked.vote.present)
    ):
        return _Count(question=before, edits=edits, answer=before.answer, is_valid=True, is_untouched=True)
    vote = replace(vote, casting=_follow_casting_vote(tx, before, after, vote, edits))
    answers = (True, False) if how is HowDecided.COUNTED else (how is HowDecided.AGREED,)
    ratified = next((given for given in answers if judged_there(tx, after.decision, vote, ratified=given).met), None)
    if _is_open_tie(tx, after.decision, vote) and not (before.answer and _is_open_tie(tx, after.decision, start)):
        ratified = None  # As with a motion, a tie that a correction reveals decides nothing.
    blank = Ratification(
        team=tx.team,
        decision=after.decision.id,
        meeting=after.asked.meeting.id,
        ratified=False,
        recorded_by=edits.author,
        note="",
        at=after.at,
    )
    answer = replace(earlier or blank, ratified=answers[0] if ratified is None else ratified, vote=vote)
    answer = replace(answer, recorded_by=_find_recorder(before, answer, edits))
    return _Count(question=before, edits=edits, answer=answer, is_valid=ratified is not None, missing=missing)


def _remove_answers(tx: Transaction, question: Question, how: HowDecided, correction: str) -> Recount:
    """Record that the meeting gave no answer. Its item keeps its time, in case an answer is entered again."""
    set_aside = tx.set_aside_answers(question.decision.id, question.asked.meeting.id)
    _store_answer(tx, question, None, correction)
    for answer in set_aside:
        _forget(tx, answer, correction)
    if (item := question.item) is not None and how is HowDecided.DEFERRED:
        tx.update_item(
            item.id, state=ItemState.DEFERRED, settled_at=question.at if question.entered else item.settled_at
        )
    elif item is not None:
        tx.update_item(item.id, state=ItemState.ACCEPTED)
    return Recount(is_changed=question.how is not how or question.has_refused_entry)


def _was_never_confirmed(tx: Transaction, before: Question, revived: Question) -> bool:
    """Return whether an answer that is set aside may still have needed confirming when a correction did that."""
    if revived.undecided is None:
        return False
    entries = [entry for entry in list_entries(tx, revived.asked.meeting) if entry.about == revived.decision.id]
    if not before.others:
        return bool(entries) and not entries[-1].is_correct
    # Confirming one answer does not confirm another. An entry does not name its answer, so this errs towards asking.
    later = [row.at for row in (before, *before.others) if row.at > revived.at]
    own = (entry for entry in entries if entry.at >= revived.at and all(entry.at < at for at in later))
    return not all(entry.is_correct for entry in own)


def _follow_casting_vote(
    tx: Transaction, before: Question, after: Question, vote: MeetingVote, edits: Edits
) -> CastingVote | None:
    """Return the casting vote on a corrected count. One that is on record never passes to another person."""
    casting = find_casting_vote(tx, after.decision, after.asked, vote)
    if casting is None:
        return None
    if edits.casting is not None:
        return apply_casting_reply(casting, edits.casting)
    recorded = get_casting_vote(before.entered)
    return replace(casting, choice=recorded.choice) if recorded and recorded.person == casting.person else None


def _is_open_tie(tx: Transaction, decision: Decision, vote: MeetingVote) -> bool:
    return vote.casting is None and find_tie_breaker(tx, decision, vote) is not None


def _find_recorder(before: Question, answer: Ratification, edits: Edits) -> str:
    """Return whose entry a corrected answer is. Correcting something else does not confirm one's own casting vote."""
    casting = get_casting_vote(answer)
    if casting is not None and edits.casting is not None and casting != get_casting_vote(before.entered):
        return edits.casting_author
    is_by_holder = casting is not None and is_casting_second_hand(answer) and casting.person == edits.author
    if before.waiting is None or answer == before.answer or is_by_holder:
        return answer.recorded_by
    return edits.author


def find_how(answer: Ratification | None) -> HowDecided:
    if answer is None or answer.vote is None:
        return HowDecided.NOT_PUT
    if answer.vote.is_counted:
        return HowDecided.COUNTED
    return HowDecided.AGREED if answer.ratified else HowDecided.REFUSED


def _follow_proxies(vote: MeetingVote, before: MeetingVote, after: MeetingVote, edits: Edits) -> Iterator[Proxy]:
    """Keep each instruction as it was counted, unless the correction changes its proxy.

    Its member may have withdrawn it since, and headings can change.
    """
    stored = {proxy.grantor: proxy for proxy in vote.proxies}
    lodged = {mandate.seat for mandate in edits.proxies}
    for proxy in after.proxies:
        counted = stored.pop(proxy.grantor, None)
        if proxy.grantor in lodged or (proxy not in before.proxies and counted is None):
            yield proxy
        elif counted is not None and (counted.binding or proxy.instruction is not None):
            yield replace(counted, unruled=proxy.unruled, recused=proxy.recused)
        elif proxy.instruction is None:
            yield proxy
    yield from (proxy for seat, proxy in stored.items() if proxy.binding and seat not in lodged)


def _follow_roll(vote: MeetingVote, before: MeetingVote, after: MeetingVote) -> MeetingVote:
    """Change a stored vote only as the correction changed the roll, so that nothing else since then gets in."""
    order = list(dict.fromkeys((*after.present, *vote.present, *vote.recused, *after.recused)))
    changes: dict[str, Any] = {"had_quorum": after.had_quorum}
    for name in ("present", "acting", "doubled", "vacant", "recused", "unruled"):
        stored, old, new = (set(getattr(source, name)) for source in (vote, before, after))
        if old != new:
            seats = (stored - (old - new)) | (new - old)
            ranked = sorted(seats, key=lambda seat: (order.index(seat) if seat in order else len(order), seat))
            changes[name] = tuple(ranked)
    for name in ("presiding", "stands_in", "alternates", "lapsed"):
        if getattr(before, name) != getattr(after, name):
            changes[name] = getattr(after, name)
    return replace(vote, **changes)


def _add_voters(vote: MeetingVote, roll: MeetingVote, entered: Collection[str]) -> MeetingVote:
    """Count everyone on the roll whose vote the correction enters, even if the stored answer left them out."""
    added = [seat for seat in roll.counted if seat in entered and seat not in vote.present]
    details = {alternate.seat: alternate for alternate in vote.alternates}
    details |= {alternate.seat: alternate for alternate in roll.alternates if alternate.seat in added}
    return replace(
        vote,
        present=(*vote.present, *added),
        acting=(*vote.acting, *(seat for seat in roll.acting if seat in added)),
        alternates=tuple(details.values()),
        vacant=tuple(seat for seat in vote.vacant if seat not in added),
        doubled=tuple(seat for seat in vote.doubled if seat not in added),
        recused=tuple(
            seat for seat in vote.recused if not (seat in added and seat in details and details[seat].cleared)
        ),
    )


def _enter_votes(
    vote: MeetingVote, question: Question, how: HowDecided, choices: dict[str, Choice | None]
) -> MeetingVote:
    is_counted = how is HowDecided.COUNTED
    listed = {voter.seat for hand in question.hands for voter in hand.voters}

    def list_seats(choice: Choice | None) -> tuple[str, ...]:
        given = {seat: choices.get(seat) if seat in listed else None for seat in vote.counted}
        return tuple(seat for seat in given if is_counted and given[seat] is choice)

    vote = replace(
        vote,
        against=list_seats(Choice.AGAINST),
        abstained=list_seats(Choice.ABSTAIN),
        not_voting=list_seats(None),
        voted=is_counted,
        needs_majority=is_counted,
    )
    cast = {seat: choice for seat, choice in choices.items() if choice is not None}
    unused = [proxy.grantor for proxy in vote.proxies if is_counted and proxy.grantor not in cast]
    return vote if how is HowDecided.REFUSED else cast_free_proxies(vote, cast, unused)


def _store_answer(
    tx: Transaction, question: Question, answer: Ratification | None, correction: str, *, as_if_new: bool = False
) -> Recount:
    """Replace an answer. It waits if the last one did, or if it depends on an unconfirmed deputy or casting vote.

    With `as_if_new`, it waits only if it would have when first entered.
    """
    decision, earlier, entry = question.decision, question.answer, question.waiting
    if answer == earlier:
        return Recount()
    meeting = load_as_held(tx, question.asked.meeting, question.at)
    if entry is not None:
        tx.answer_meeting_entry(entry.id, tx.act.person, is_correct=False)
        tx.log(decision.body, "slack:write-up:refused", {"entry": entry.id}, decision=decision.id)
    elif earlier is not None:
        void_answer(tx, decision, earlier, "correction", correction)
    if answer is not None:
        if as_if_new:
            must_wait = needs_confirming(tx, decision, meeting, answer)
        else:
            must_wait = entry is not None or bool(list_awaited_deputies(tx, decision, meeting, answer))
        has_new_casting_vote = get_casting_vote(answer) != get_casting_vote(earlier)
        if must_wait or (has_new_casting_vote and is_casting_second_hand(answer)):
            hold_answer(tx, decision, meeting, answer)
        else:
            log_answer(tx, decision, answer, "correction", correction)
    if entry is not None:
        release_answer(tx, meeting.meeting, entry, is_correct=False)
    _update_item(tx, meeting, question, is_answered=answer is not None)
    return Recount(is_changed=True)


def void_answer(tx: Transaction, decision: Decision, answer: Ratification, cause: str, cause_id: str) -> None:
    """Take an answer off the record. `cause` is "correction", or "sending" for a member's word on their deputy."""
    tx.add(replace(answer, note="", vote=None, at=tx.now(), voided_by=cause_id))
    tx.log(decision.body, VOIDED, {"meeting": answer.meeting, cause: cause_id}, decision=decision.id)


def log_answer(tx: Transaction, decision: Decision, answer: Ratification, cause: str, cause_id: str) -> None:
    """Store an answer that has been counted again, without announcing it. `cause` is as for `void_answer`."""
    tx.add(answer)
    data: dict[str, object] = {"meeting": answer.meeting, cause: cause_id, "ratified": answer.ratified, "note": None}
    data |= build_vote_fields(tx, decision, answer.vote)
    tx.log(decision.body, "slack:ratification:recorded", data, decision=decision.id)


def _update_item(tx: Transaction, meeting: MeetingFacts, question: Question, *, is_answered: bool) -> None:
    """A meeting that is still open can take an unanswered ratification again."""
    if (item := question.item) is None:
        return
    if is_answered or meeting.sitting.closed_at is not None:
        state = ItemState.DONE if is_answered else ItemState.DEFERRED
        settled_at = item.settled_at if question.answer else None
        tx.update_item(item.id, state=state, settled_at=settled_at or question.at)
    else:
        tx.update_item(item.id, state=ItemState.ACCEPTED, settled_at=None, first_settled_at=None)


def list_attended(tx: Transaction, meeting: MeetingFacts, request: Sending) -> list[tuple[Question, MeetingFacts]]:
    """Return the ratifications that an unconfirmed deputy was there for, each with the attendance at the time."""
    attended = []
    for question in list_questions(tx, meeting):
        held = load_as_held(tx, meeting.meeting, question.at)
        awaited = question.waiting.awaited_deputies if question.waiting else ()
        # An entry that a correction made is dated after the close, when its deputies may have left.
        left = {seat: person for seat, person in sorted(unsent(tx, request.meeting)) if seat in awaited}
        deputies = {seat: person for seat, person in held.there.items() if person != held.holders.get(seat)}
        held = replace(held, there={**held.there, **left, **deputies})
        if held.there.get(request.seat) == request.person:
            attended.append((question, held))
    return attended


def settle_deputy(
    tx: Transaction,
    meeting: MeetingFacts,
    reply: Sending,
    attended: Iterable[tuple[Question, MeetingFacts]],
    store_copies: StoreCopies | None,
) -> None:
    """Apply a member's answer. `attended` is what `list_attended` gave before that answer was stored."""
    for question, held in attended:
        _settle_ratification(tx, held, question, reply, store_copies)
    for entry in list_entries(tx, meeting.meeting):
        if entry.is_approval and reply.seat in entry.awaited_deputies and is_waiting(tx, entry):
            _settle_approval(tx, meeting, entry, reply, store_copies)
    if not reply.sent:  # Someone else may have to confirm in the deputy's place.
        request_confirmations(tx, meeting.meeting.id)
    update_draft(tx, meeting.meeting.id, store_copies)


def _settle_approval(
    tx: Transaction, meeting: MeetingFacts, entry: MeetingEntry, reply: Sending, store_copies: StoreCopies | None
) -> None:
    held = load_as_held(tx, meeting.meeting, entry.at)
    answers = (True, None) if entry.nominee else (True,)
    held = replace(
        held,
        sitting=replace(held.sitting, item="", presiding=tx.presided(entry.meeting, entry.at)),
        put_there=put_there(tx, held.terms, entry.meeting, held.holders, entry.at, item="", answers=answers),
    )
    if inquorate_there(held) is None:
        release_entry(tx, meeting, tx.set_awaited_deputies(entry, list_deputies_for_quorum(tx, held)), store_copies)
    else:
        void_entry(tx, meeting, entry, sending=reply.id)


def _settle_ratification(
    tx: Transaction, held: MeetingFacts, question: Question, reply: Sending, store_copies: StoreCopies | None
) -> None:
    decision, earlier, entry = question.decision, question.answer, question.waiting
    if earlier is None or earlier.vote is None:
        return
    tx.lock_decision(decision.id, exclusive=True)
    seat = find_counted_seat(held, reply.seat)
    vote = apply_member_answer(held, earlier.vote, seat, sent=bool(reply.sent), attends=reply.attends)
    if vote == earlier.vote:
        if entry is not None and entry.awaited_deputies:
            entry = tx.set_awaited_deputies(entry, list_awaited_deputies(tx, decision, held, earlier))
            release_entry(tx, held, entry, store_copies)
        return
    vote = drop_void_casting_vote(tx, decision, vote)
    answer = None if is_newly_tied(tx, decision, earlier.vote, vote) else _recount(tx, decision, earlier, vote)
    if entry is not None and answer is not None:
        _replace_entry(tx, decision, held, entry, answer)
    elif entry is not None:
        void_entry(tx, held, entry, sending=reply.id)
    elif answer is not None and answer.ratified == earlier.ratified:  # It did not wait, so only its figures change.
        void_answer(tx, decision, earlier, "sending", reply.id)
        log_answer(tx, decision, answer, "sending", reply.id)


def _recount(tx: Transaction, decision: Decision, earlier: Ratification, vote: MeetingVote) -> Ratification | None:
    """Return the answer that a vote now gives, or None if it gives none. Only counted hands can give the opposite."""
    for ratified in (earlier.ratified, not earlier.ratified) if vote.voted else (earlier.ratified,):
        finding = judged_there(tx, decision, vote, ratified=ratified)
        if finding.met or finding.code == RULING_NEEDED:
            return replace(earlier, ratified=ratified, vote=vote, waits=not finding.met)
    return None


def _replace_entry(
    tx: Transaction, decision: Decision, held: MeetingFacts, entry: MeetingEntry, answer: Ratification
) -> None:
    kind = EntryKind.RATIFIED if answer.ratified else EntryKind.NOT_RATIFIED
    is_blocked = is_from_correction(tx, held, entry) or not can_take_effect(tx, replace(entry, kind=kind))
    tx.answer_meeting_entry(entry.id, tx.act.person, is_correct=False)
    tx.log(decision.body, "slack:write-up:refused", {"entry": entry.id}, decision=decision.id)
    if is_blocked or needs_confirming(tx, decision, held, answer):
        hold_answer(tx, decision, held, answer)
    else:
        remove_from_sent_receipts(tx, entry.meeting, decision.id)
        record_answer(tx, decision, held.meeting, replace(answer, at=tx.now()))
    release_answer(tx, held.meeting, entry, is_correct=False)
