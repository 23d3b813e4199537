"""Check a change against a meeting's record before it becomes a draft."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.meetings import may_take_chair
from bot.rules.conduct.support import check_named_support, seconders
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel, Ruling
from bot.rules.terms.interests import KINDS
from bot.services.agenda.order import is_listed
from bot.services.alternates.seat_returns import is_replaced
from bot.services.common.fields import REASON_LIMIT, check_words
from bot.services.common.permissions import not_met
from bot.services.conflicts.recording import check_recorded_ruling
from bot.services.corrections.applying import list_taken_order
from bot.services.corrections.interests import find_seat, list_declared
from bot.services.corrections.options import list_attendance, list_business, list_open_items
from bot.services.corrections.timeline import load_timeline
from bot.services.matters.headings import add_related
from bot.services.meetings.mistaken_hands import has_voted_personally
from bot.services.meetings.tabling import is_fully_named
from bot.services.people.at_meeting import open_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.stays import ARRIVED
from storage.facts import DecisionState, ItemKind, ItemState, PresenceState
from storage.facts.record_corrections import (
    AttendanceChange,
    ChairChange,
    CorrectionState,
    HowDecided,
    InterestChange,
    ItemChange,
    OrderChange,
    RecordedChange,
    ResultChange,
    SupportChange,
)

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision
    from storage.facts.record_corrections import Change
    from storage.transaction import Transaction

UNCHANGED = "correction-unchanged"
"""The code of the finding that the record says this already."""
_Errors = dict[str, Finding]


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
    taken = add_related(tx.items(meeting.meeting.id), load_timeline(tx, meeting).items)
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
    if (rule := seconders(meeting.terms, motion.decision_class, Channel.MEETING)) is None:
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
