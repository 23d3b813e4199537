"""Give a newly elected officer the chair from the vote that elected them, even if later business is already entered."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from itertools import dropwhile

from bot.rules.facts.record import Choice
from bot.rules.terms.offices import find_office_seat
from bot.services.corrections.business import Edits, list_closed_motions
from bot.services.corrections.motions import Poll, recount_motion, take_poll
from bot.services.corrections.waiting import log_entered
from bot.services.decisions.casting_vote import follow_step, review_ties
from bot.services.decisions.entry_answers import settle_entry
from bot.services.meetings.attendance import noted
from bot.services.meetings.beginning import notify_chairs
from bot.services.people.at_meeting import JUST_AFTER, after_votes, load_meeting, open_at
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_hours import dispersed, was_observed
from bot.services.people.presiding import presides_there
from bot.services.people.sitting_changes import change
from bot.services.record.facts import DecisionFacts
from bot.services.record.rules_input import load_facts
from storage.facts import Appointment, Decision
from storage.facts.around_meetings import Chairing
from storage.facts.record_corrections import ChairChange, CorrectionState, RecordCorrection
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Seated:
    presides: bool = False
    set_aside: tuple[str, ...] = ()
    """The references of the motions whose casting vote turns out to have been the wrong person's."""


def seat_officer(tx: Transaction, meeting_id: str, election: Decision, office: str, person: str) -> Seated:
    """Apply an election that has just been recorded to the rest of its meeting."""
    meeting = load_meeting(tx, meeting_id)
    seat = meeting.officers.get(office, "") if meeting else ""
    if meeting is None or election.closed_at is None or meeting.holders.get(seat) != person:
        return Seated()
    first = _find_first_officer(meeting)
    chair = seat if first == seat and not open_at(tx, meeting_id) else ""
    later = _list_later_motions(tx, meeting, election, election.closed_at)
    for motion in list_closed_motions(tx, meeting_id) if chair else ():
        if motion not in later and motion.closed_at and motion.closed_at > election.closed_at:
            _keep_chair(tx, meeting, motion)
    return _seat(tx, meeting, office, later, chair=chair, since=election.closed_at + JUST_AFTER)


def follow_appointment(tx: Transaction, post: Appointment) -> tuple[str, ...]:
    """Apply a change of office that no motion made to the open meeting, if it covers that meeting's day.

    In the room, the chair passes from now on. In a write-up, an officer from an earlier day chaired from the start.
    Return the references of the motions whose casting vote no longer counts.
    """
    meeting_id = None if post.decision else tx.sitting_now(post.body)
    meeting = load_meeting(tx, meeting_id) if meeting_id else None
    if meeting is None:
        return ()
    office = find_office_seat(meeting.terms, f"{post.kind.value}:{post.place}")
    key = (office, post.person, post.entered_at)
    elected = next((row for row in meeting.elected if (row.office, row.person, row.at) == key), None)
    seat, presiding = meeting.officers.get(office, ""), meeting.sitting.presiding
    if elected is None or meeting.holders.get(seat) != post.person:
        return ()
    first, ident, began_at = _find_first_officer(meeting), meeting.meeting.id, meeting.sitting.began_at
    chair = first if first == seat or presiding == office else ""
    if elected.is_earlier and began_at and dispersed(meeting.terms, meeting.meeting, tx.now()) is not None:
        since, motions = began_at + JUST_AFTER, list(list_closed_motions(tx, ident))
    else:
        since, motions = after_votes(tx, ident, tx.now()), []
    return _seat(tx, meeting, office, motions, chair=chair, since=since).set_aside


def _find_first_officer(meeting: MeetingFacts) -> str:
    return next((seat for seat in meeting.officers.values() if _is_there(meeting, seat)), "")


def _seat(
    tx: Transaction, meeting: MeetingFacts, office: str, motions: Iterable[Decision], *, chair: str, since: datetime
) -> Seated:
    """Put the seat `chair`, if one is given, in the chair from `since`, and settle who chaired these closed motions."""
    meeting_id, seat = meeting.meeting.id, meeting.officers[office]
    names = [motion.id for motion in motions]
    locked = {name: tx.lock_decision(name, exclusive=True) for name in sorted(names)}
    later = [load_facts(tx, motion) for motion in map(locked.get, names) if motion is not None]
    chairs = {facts.decision.id: _find_chair(tx, meeting, facts, office) for facts in later}
    wrong = [facts for facts in later if _has_wrong_casting_vote(facts, chairs[facts.decision.id])]
    correction = tx.new_id()
    polls = [take_poll(tx, facts.decision, correction) for facts in wrong if _needs_recount(tx, facts)]
    if chair:
        meeting = _take_chair(tx, meeting, chair, since)
    for facts in later:
        _chair_motion(tx, meeting, facts, chairs[facts.decision.id])
    _chair_items_ahead(tx, meeting, office)
    if polls:
        _recount(tx, meeting, polls, correction, seat)
    for facts in wrong:
        if facts.recorded_casting is not None and (motion := tx.decision(facts.decision.id)):
            settle_entry(tx, load_facts(tx, motion), is_correct=False)
    review_ties(tx, meeting_id)
    noted(tx, meeting)
    return Seated(presides=bool(chair), set_aside=tuple(facts.decision.ref for facts in wrong))


def _is_there(meeting: MeetingFacts, seat: str) -> bool:
    return seat in meeting.there and meeting.there[seat] == meeting.holders.get(seat)


def _list_later_motions(tx: Transaction, meeting: MeetingFacts, election: Decision, at: datetime) -> list[Decision]:
    """A meeting that is written up can be entered in any order, so its agenda says which items are later."""
    motions = list_closed_motions(tx, meeting.meeting.id)
    if was_observed(meeting.meeting, meeting.sitting, at):
        return [motion for motion in motions if (motion.closed_at or at) > at]
    order = {item.id: item.place for item in tx.items(meeting.meeting.id)}
    places = {tabled.decision: order[tabled.item] for tabled in tx.tabled_at(meeting.meeting.id)}
    return [motion for motion in motions if (places[motion.id], motion.closed_at or at) > (places[election.id], at)]


def _keep_chair(tx: Transaction, meeting: MeetingFacts, motion: Decision) -> None:
    """Leave a motion with the person who chaired it, although the chair passes from before it was entered."""
    tabled, recorded = tx.tabled(motion.id), presides_there(tx, motion)
    if tabled and recorded and tabled.item not in meeting.item_chairs:
        _chair_item(tx, meeting, tabled.item, recorded[0], min(motion.opened_at, motion.closed_at or motion.opened_at))


def _find_chair(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts, office: str) -> str:
    """Return the seat that chairs a later motion: the first officer who could, or else the one that was recorded."""
    recorded, there = presides_there(tx, facts.decision), facts.room.there if facts.room else {}
    present = (seat for seat in meeting.officers.values() if seat in there and there[seat] == meeting.holders.get(seat))
    first = next((seat for seat in present if seat not in facts.recused), "")
    is_affected = first == meeting.officers[office] or (recorded is not None and recorded[0] == office)
    is_chosen = _was_chosen(tx, meeting, facts, meeting.officers[office])
    return first if first and is_affected and not is_chosen else recorded[0] if recorded else ""


def _was_chosen(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts, seat: str) -> bool:
    """Return whether a motion came after this seat was handed the chair, so that its holder chose who chaired it."""
    ident, closed_at = meeting.meeting.id, facts.decision.closed_at
    is_for_item = facts.room is not None and facts.room.item in tx.item_chairs(ident, closed_at)
    handed = (entry.at for entry in tx.chairings(ident)[1:] if entry.seat == seat)
    return not is_for_item and closed_at is not None and any(at <= closed_at for at in handed)


def _has_wrong_casting_vote(facts: DecisionFacts, chair: str) -> bool:
    casting = facts.casting or facts.recorded_casting
    return casting is not None and casting.seat != chair and chair not in facts.recused


def _needs_recount(tx: Transaction, facts: DecisionFacts) -> bool:
    """If a Chair has no ordinary vote, a recount drops one. That must not carry a motion that had been lost."""
    is_only_vote = tx.terms_on(facts.decision).tie.only_vote
    casting = facts.casting or facts.recorded_casting
    return casting is not None and (casting.choice is Choice.FOR or not is_only_vote)


def _take_chair(tx: Transaction, meeting: MeetingFacts, seat: str, since: datetime) -> MeetingFacts:
    """Put a seat in the chair from `since`. If it was handed the chair already, what followed that stands."""
    ident, before = meeting.meeting.id, meeting.there.get(meeting.sitting.presiding)
    if seat not in tx.present_seats(ident, until=since):
        since = after_votes(tx, ident, tx.now())
    if tx.presided(ident, since) == seat:
        return meeting
    kept = list(dropwhile(lambda entry: entry.seat != seat, (row for row in tx.chairings(ident) if row.at > since)))
    _add_chairing(tx, meeting, seat, since)
    for entry in kept:
        _add_chairing(tx, meeting, entry.seat, entry.at, by=entry.said_by)
    if not kept:
        meeting = change(tx, meeting, presiding=seat)
        notify_chairs(tx, meeting.at_item(""), before, for_item=False)
    tx.log(meeting.body.id, "slack:meeting:presiding", {"meeting": ident, "presiding": meeting.sitting.presiding})
    return meeting


def _chair_motion(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts, seat: str) -> None:
    motion, recorded = facts.decision, presides_there(tx, facts.decision)
    if seat and facts.room is not None and (recorded is None or recorded[0] != seat):
        _chair_item(tx, meeting, facts.room.item, seat, min(motion.opened_at, motion.closed_at or motion.opened_at))


def _chair_items_ahead(tx: Transaction, meeting: MeetingFacts, office: str) -> None:
    """Pass on a hand-over to the outgoing officer for an item that has had no vote yet."""
    seat, put = meeting.officers[office], {tabled.item for tabled in tx.tabled_at(meeting.meeting.id)}
    for item, hand_over in tx.item_chairs(meeting.meeting.id).items():
        is_outgoing = hand_over.seat in meeting.terms.may_preside and hand_over.seat != seat
        is_outranked = office in (hand_over.seat, meeting.terms.chair)
        if item not in put and is_outgoing and is_outranked and _is_there(meeting, seat):
            _chair_item(tx, meeting, item, seat, hand_over.at)


def _chair_item(tx: Transaction, meeting: MeetingFacts, item: str, seat: str, at: datetime) -> None:
    _add_chairing(tx, meeting, seat, at, item=item)
    tx.log(meeting.body.id, "slack:meeting:presiding", {"meeting": meeting.meeting.id, "presiding": seat, "item": item})


def _add_chairing(
    tx: Transaction, meeting: MeetingFacts, seat: str, at: datetime, *, item: str | None = None, by: str = ""
) -> None:
    ident, by = meeting.meeting.id, by or tx.act.person
    tx.add(Chairing(team=tx.team, id=tx.new_id(), meeting=ident, seat=seat, said_by=by, at=at, item=item))


def _recount(tx: Transaction, meeting: MeetingFacts, polls: list[Poll], ident: str, seat: str) -> None:
    """Record the change of chair as a correction, and count these motions again without their casting votes."""
    held, author = meeting.meeting, tx.act.person
    correction = RecordCorrection(
        team=tx.team,
        id=ident,
        body=held.body,
        meeting=held.id,
        author=author,
        change=ChairChange(seat=seat, items=tuple(poll.facts.room.item for poll in polls if poll.facts.room)),
        state=CorrectionState.APPLIED,
        at=tx.now(),
        settled_by=author,
        settled_at=tx.now(),
    )
    tx.add(correction)
    log_entered(tx, correction)
    tx.log(held.body, "slack:correction:applied", {"meeting": held.id, "corrections": [ident], "by_meeting": None})
    for poll in polls:
        if (motion := tx.decision(poll.facts.decision.id)) is not None:
            recount_motion(tx, motion, poll, Edits(author=author), ())
            follow_step(tx, tx.decision(motion.id) or motion, "")
