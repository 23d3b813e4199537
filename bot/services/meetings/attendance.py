"""Record who is present at a meeting, has sent apologies, has left, is acting as an alternate or is a guest.

Hands that were recorded by mistake are set aside here, and those present are asked to vote in Slack.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from zlib import crc32

from bot.rules.conduct.actors import get_deputy_limit
from bot.rules.decision.franchise import build_roll
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Choice
from bot.rules.terms.offices import map_second_seats
from bot.services.agenda.guests import BELONGING, check_may_invite, name_inviter
from bot.services.alternates.address_checks import request_address_checks
from bot.services.alternates.at_meetings import (
    ask_for_vote,
    follow_rulings,
    gives_way,
    is_replaced,
    map_displaced_members,
    may_act_here,
    named_since,
    put_out,
    return_vacated_seats,
    take_seat,
    vouch,
)
from bot.services.alternates.cover import settle_cover
from bot.services.alternates.mandates import record_choice
from bot.services.alternates.messages import set_apologies_sent
from bot.services.checks.fields import FieldErrors, check_words, clean_text
from bot.services.checks.permissions import Phase, not_met
from bot.services.decisions.casting_vote import review_ties
from bot.services.decisions.objections import dispute_attendance, void_recorded_vote
from bot.services.decisions.recorded_attendance import list_business_ids
from bot.services.meetings.apologies import ask_absent, sent_apologies, welcome_back
from bot.services.participants.attendance import (
    ARRIVED,
    NOT_THERE,
    find_attenders,
    list_doubtful_stays,
    load_attendance_list,
)
from bot.services.participants.contacts import is_crowd, list_outside
from bot.services.participants.cover import list_absences, list_meeting_cover
from bot.services.participants.meeting_facts import MeetingFacts, dispersed
from bot.services.participants.meeting_roles import (
    list_notified_seats,
    load_meeting,
    map_secretary_lines,
    members,
    named_for,
    open_at,
    out_of_phase,
    roles_at,
    unfit_at,
)
from bot.services.participants.presiding import find_absentees
from bot.services.participants.recusals import find_replaced_at
from bot.services.results.facts import would_displace_vote
from bot.services.results.roll import list_mandates
from bot.services.results.rules_input import build_record, load_facts
from bot.services.results.voters import find_seats_over_limit, owing
from bot.services.results.write_ups import find_held_batch, has_card
from bot.services.shared_writes.meeting_messages import limit_to_own_messages, refresh_panel, tell_at
from bot.services.shared_writes.messages import notify, notify_each_time, post_card, refresh_card
from bot.services.shared_writes.proxy_messages import has_apologies_message, update_proxy_notices
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.shared_writes.ruling_requests import forward_meeting_requests
from bot.services.shared_writes.set_aside_votes import (
    NEVER_THERE,
    ask_freed_deputies,
    restore_votes,
    void_displaced_votes,
)
from bot.services.shared_writes.sittings import change, store_presence
from bot.services.votes.show_of_hands import check_recorder, store_count
from storage.facts import (
    Act,
    CastBallotFact,
    Decision,
    DecisionState,
    MandateKind,
    OfferState,
    PersonKind,
    Presence,
    PresenceState,
    ProxyVote,
    RecordedVote,
    SittingState,
)
from storage.facts.absences import CoverAnswer
from storage.queries.inbox import service_result
from storage.transaction import Transaction

MISCOUNTED = "miscounted"
"""The reason that is stored with each hand of a count that is entered again."""

GUEST = "guest."
"""The prefix of a guest's form key. Members and attendees are keyed by their seat or place."""
SILENT = timedelta(minutes=15)
"""How long the chair must be inactive during a vote before others can record that they have left."""

NO_ONE = "none"
"""In place of a seat, the answer that someone is not there as a deputy."""

NAME_LIMIT = 90

CAME_LATE = "slack:meeting:came-late"
"""Before the first business, only this event tells a late arrival from a name that was missed off the list."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ClearHands:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class HandsCleared:
    decision: str


def set_aside_hands(tx: Transaction, meeting: str, person: str) -> None:
    """Void the hands that others recorded for a person on open motions, including as a proxy, and tell that person."""
    for motion in open_at(tx, meeting):
        decision = tx.lock_decision(motion.id, exclusive=True)
        if decision is None or decision.state is not DecisionState.OPEN:
            continue
        for vote in _list_hands(tx, decision, person):
            _set_aside(tx, decision, vote, NEVER_THERE, is_told=True)


def restore_hands(tx: Transaction, meeting: str, person: str) -> None:
    """Count again the votes on open motions that were set aside while a person was recorded as never there."""
    for motion in open_at(tx, meeting):
        cast: list[CastBallotFact | ProxyVote] = [
            *tx.ballots(motion.id, live_only=False),
            *tx.proxy_votes_ever(motion.id),
        ]
        seats = {vote.seat for vote in cast if vote.cast_by == person and vote.ended == NEVER_THERE}
        decision = tx.lock_decision(motion.id, exclusive=True) if seats else None
        if decision is not None and decision.state is DecisionState.OPEN:
            restore_votes(tx, decision, seats)


def _set_aside(tx: Transaction, decision: Decision, vote: RecordedVote, why: str, *, is_told: bool) -> None:
    if not void_recorded_vote(tx, decision, vote, why):
        return
    data = {"ballot": vote.ballot, "why": why}
    tx.log(decision.body, "slack:hands:set-aside", {**data, "of_seat": vote.seat}, decision=decision.id)
    if is_told:
        notify_each_time(tx, "ballot-void", decision, vote.person, f"{decision.id}:{vote.ballot}", data=data)


def count_hands(tx: Transaction, meeting: MeetingFacts, decision: Decision) -> Counter[Choice] | None:
    """Return the count of an open vote that the actor can enter again, or None.

    Every vote must be a recorded hand, so that no hidden vote is revealed and no one's own vote is changed. A count
    without names is separate from any such votes, and can always be entered again.
    """
    facts = load_facts(tx, decision)
    hands = {vote.ballot for vote in tx.recorded_votes(decision.id) if vote.by_show_of_hands}
    has_only_hands = bool(facts.live_votes) and facts.live_votes.keys() <= hands
    if decision.state is not DecisionState.OPEN or not (has_only_hands or facts.unnamed):
        return None
    if unfit_at(tx, "show-of-hands", meeting, tx.act.person) or check_recorder(tx, meeting, decision):
        return None
    if facts.unnamed is not None:
        return Counter(dict(zip(Choice, facts.unnamed.figures, strict=True)))
    terms = tx.terms_on(decision)
    seats = {vote.seat for vote in tx.recorded_votes(decision.id) if vote.ballot in facts.live_votes}
    voters = seats | {terms.seat(seat).organisation for seat in seats}  # An instructed proxy stays hidden.
    return Counter(choice for voter, choice in build_roll(terms, build_record(facts)).votes.items() if voter in voters)


def clear_hands(tx: Transaction, command: ClearHands) -> HandsCleared | Refusal:
    """Set aside a show of hands whose vote is still open, so that it can be entered again."""
    tabled = tx.tabled(command.decision)
    meeting = load_meeting(tx, tabled.meeting) if tabled else None
    decision = tx.lock_decision(command.decision, exclusive=True)
    if tabled is None or meeting is None or decision is None:
        return refuse_unknown("no-such-decision")
    if count_hands(tx, meeting, decision) is None:
        return refuse_unknown("step-changed")
    if tx.unnamed_count(decision.id) is not None:
        store_count(tx, decision, None)
    else:
        has_receipts = find_held_batch(tx, decision) is None
        for vote in tx.recorded_votes(decision.id):
            _set_aside(tx, decision, vote, MISCOUNTED, is_told=has_receipts and vote.can_be_disputed_by(vote.person))
    tx.update_item(tabled.item, progress="hands")
    return HandsCleared(decision=decision.id)


def has_voted_personally(tx: Transaction, decision: Decision, person: str) -> bool:
    """Return whether a person has a live ballot that is not a hand recorded by someone else."""
    hands = {vote.ballot for vote in _list_hands(tx, decision, person)}
    return any(ballot.cast_by == person and ballot.id not in hands for ballot in tx.ballots(decision.id))


def _list_hands(tx: Transaction, decision: Decision, person: str) -> list[RecordedVote]:
    return [
        vote for vote in tx.recorded_votes(decision.id) if vote.by_show_of_hands and vote.can_be_disputed_by(person)
    ]


def open_in_slack(tx: Transaction, meeting: MeetingFacts, motion: Decision) -> None:
    """Post a motion's card, and ask each member and deputy who is present to vote."""
    post_card(tx, motion)
    ask_members_present(tx, meeting, motion)
    for nomination in tx.nominations(decision=motion.id):
        if nomination.state is OfferState.ACCEPTED and meeting.there.get(nomination.seat) == nomination.person:
            ask_for_vote(tx, meeting, motion, nomination.seat, nomination.person)


def ask_members_present(tx: Transaction, meeting: MeetingFacts, motion: Decision) -> None:
    """Ask each member who owes a vote and has not been asked. A very large committee uses the channel."""
    if motion.confidential is not None:
        return  # Each member's own copy of the motion asks them.
    reached = set(members(meeting))
    if is_crowd(reached):
        reached.intersection_update(list_outside(tx, motion.body))
    if not reached:
        return
    for seat, person in owing(tx.terms_on(motion), load_facts(tx, motion)):
        if person in reached and meeting.holders.get(seat) == person:
            notify(tx, "reminder", motion, person, f"{motion.id}:{seat}", data={"seat": seat})


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteSelf:
    """The acting user's own attendance."""

    act: Act
    meeting: str
    state: PresenceState


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteOthers:
    """Other people's attendance. `seats` maps a seat or place to its new state; an empty state changes nothing.

    For someone who was marked present, `apologies` means that they have left. Only `expected` says that they were
    never there, so it must come from an explicit answer.
    """

    act: Act
    meeting: str
    seats: Mapping[str, str] = field(default_factory=dict)
    departed: tuple[str, ...] = ()
    """The seats or guests, such as those in `Noted.doubts`, who are confirmed to have been there and left."""
    members_left: tuple[str, ...] = ()
    """The seats whose member has left since making room for a deputy. In `seats`, leaving applies to the deputy."""
    is_late: bool = False
    """Anyone who is added is said to have arrived after the start."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteActing:
    """`person` is present as the alternate for `seat`. If the member did not name them, the member must confirm."""

    act: Act
    meeting: str
    seat: str
    person: str
    is_late: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Noted:
    """The meeting's attendance after a change: the number of seats present, and the seat in the chair."""

    meeting: str
    there: int
    presiding: str
    doubts: tuple[str, ...] = ()
    """The seats or guests just removed, who may have left or may have been marked present by mistake."""
    has_left: bool = False
    """The acting user recorded their own departure, perhaps by sending apologies."""


def note_self(tx: Transaction, command: NoteSelf, *, is_for_period: bool = False) -> Noted | Refusal:
    """Record that the acting user is present or has left, or, before the meeting, will attend or sends apologies.

    Apologies from someone who has been there mean that they have left.
    `is_for_period` means that this is part of starting or ending an absence, which has its own confirmation.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    person = command.act.person
    seat, state = own_place(tx, meeting, person, command.state)
    if state is PresenceState.APOLOGIES and has_attended(tx, meeting, person):
        state = PresenceState.LEFT
    displaced = map_displaced_members(tx, meeting) if state is PresenceState.LEFT else {}
    lent = [own for own, member in displaced.items() if member == person]
    finding = _check_own_reply(tx, meeting, command, "" if seat in lent else seat, state)
    if finding is not None:
        return refuse_at(tx, "presence", finding, meeting)

    _note_members_left(tx, meeting, lent)
    if seat not in lent:
        meeting = _store_own_reply(tx, meeting, seat, state, is_for_period=is_for_period)
    return replace(noted(tx, meeting), has_left=state is PresenceState.LEFT)


def _store_own_reply(
    tx: Transaction, meeting: MeetingFacts, seat: str, state: PresenceState, *, is_for_period: bool
) -> MeetingFacts:
    person = tx.act.person
    now = tx.now()
    is_back = state is PresenceState.EXPECTED and sent_apologies(tx, meeting, person)
    is_repeat = state is PresenceState.APOLOGIES and sent_apologies(tx, meeting, person)
    was_away = state is PresenceState.EXPECTED and person in find_absentees(tx, meeting)
    if not meeting.stored:
        meeting = change(tx, meeting, called_at=now)
    if was_away and not is_for_period:
        _record_attending(tx, meeting, person)
    with _offer_freed_places(tx, meeting):
        if is_for_period:
            note(tx, meeting, seat, person, state, now)
        else:
            note_reply(tx, meeting, seat, person, state, now)
    if seat and state is PresenceState.APOLOGIES:
        ask_absent(tx, meeting, seat, person, is_for_period=is_for_period, is_repeat=is_repeat)
    if seat and is_back and not is_for_period:
        welcome_back(tx, meeting, seat, person)
    _start_deputising(tx, meeting, seat, state, now)
    if state is PresenceState.EXPECTED and not was_away:
        limit_to_own_messages(tx, meeting, person)
    return meeting


def has_attended(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Return whether someone has been at a meeting. Their apologies then say nothing about what it has done so far."""
    return any(who == person for _, who in find_attenders(tx, meeting.meeting.id))


def _record_attending(tx: Transaction, meeting: MeetingFacts, member: str) -> None:
    """Store that a member who was to be away will attend, so that their absence no longer lists these apologies."""
    record_choice(tx, meeting.body.id, member, meeting.meeting.id, CoverAnswer.ATTENDING)
    for absence in list_absences(tx, meeting.body.id, member):
        if meeting.meeting.id in absence.meeting_ids:
            set_apologies_sent(tx, absence, meeting.meeting.id, is_sent=False)


def _check_own_reply(
    tx: Transaction, meeting: MeetingFacts, command: NoteSelf, seat: str, state: PresenceState
) -> Finding | None:
    person = command.act.person
    finding = unfit_at(tx, "presence", meeting, person)
    if finding is None and command.state is PresenceState.EXPECTED:
        finding = out_of_phase(meeting, Phase.AHEAD)
    elif finding is None and command.state is not PresenceState.APOLOGIES:
        finding = _check_timing(meeting, tx.now())
    elif finding is None and state is PresenceState.LEFT:
        finding = dispersed(meeting.terms, meeting.meeting, tx.now())
    finding = finding or _check_seat_free(meeting, seat, person)
    if finding is None and command.state is PresenceState.PRESENT:
        covered = _find_seat_to_cover(tx, meeting, person) if state is PresenceState.PRESENT else ""
        finding = _check_other_role(tx, meeting, covered or seat, person)
    return finding


def _start_deputising(tx: Transaction, meeting: MeetingFacts, seat: str, state: PresenceState, now: datetime) -> None:
    """Give the person who has just arrived in `seat` the vote of the member for whom they deputise, if any."""
    person = tx.act.person
    if state is PresenceState.PRESENT and (covered := _find_seat_to_cover(tx, meeting, person)):
        seat, state = covered, PresenceState.ACTING
        note(tx, meeting, seat, person, state, now)
    if state is PresenceState.ACTING:
        named_since(tx, meeting, seat, person, now)
        _seat_deputy(tx, meeting, seat, person, now)
    elif state in (PresenceState.PRESENT, PresenceState.ATTENDING):
        follow_rulings(tx, meeting.body.id)


def _seat_deputy(tx: Transaction, meeting: MeetingFacts, seat: str, person: str, now: datetime) -> None:
    take_seat(tx, meeting, seat, person, now)
    for decision in open_at(tx, meeting.meeting.id):
        void_displaced_votes(tx, decision)


@contextmanager
def _offer_freed_places(tx: Transaction, meeting: MeetingFacts) -> Iterator[None]:
    """Ask for the vote of any deputy over the limit to whom a change of attendance gives a place on an open motion."""
    motions = () if get_deputy_limit(meeting.terms) is None else open_at(tx, meeting.meeting.id)
    before = [(motion, find_seats_over_limit(tx.terms_on(motion), load_facts(tx, motion))) for motion in motions]
    yield
    for motion, was_over in before:
        ask_freed_deputies(tx, motion, was_over=was_over)


def _find_seat_to_cover(tx: Transaction, meeting: MeetingFacts, person: str) -> str:
    """Return the seat in which a non-voting member who arrives also deputises, or "".

    They would attend anyway, so a standing nomination applies only if the voting member has sent apologies.
    """
    free = [seat for seat in named_for(tx, meeting, person) if seat not in meeting.there]
    away = {
        mandate.seat
        for mandate in (list_meeting_cover(tx, meeting.meeting, MandateKind.ALTERNATE) if free else ())
        if mandate.person == person and (mandate.is_for_absence or sent_apologies(tx, meeting, mandate.given_by))
    }
    return next((seat for seat in free if seat in away), "")


def _check_timing(meeting: MeetingFacts, now: datetime) -> Finding | None:
    """Return why people cannot mark themselves as present or as having left at this time, or None."""
    if meeting.sitting.state is SittingState.SITTING:
        return dispersed(meeting.terms, meeting.meeting, now)
    return not_met(meeting.terms, "meeting-not-begun", "meeting", held_at=meeting.meeting.held_at.isoformat())


def own_place(tx: Transaction, house: MeetingFacts, person: str, state: PresenceState) -> tuple[str, PresenceState]:
    """Return the seat or place under which to record a person's attendance, and the state to record.

    Someone with two roles is recorded in the one that counts.
    """
    acted = [seat for seat, who in house.there.items() if who == person]
    seat = next(iter((*acted, *house.seats_of(person))), "")
    if seat:
        acts = state is PresenceState.PRESENT and house.holders.get(seat) != person
        return seat, PresenceState.ACTING if acts else state
    if state is PresenceState.PRESENT:
        notified = list_notified_seats(tx, house, person)  # A deputy who is only named waits to be ticked.
        vacated = (seat for seat in notified if sent_apologies(tx, house, house.holders.get(seat) or ""))
        named = (*named_for(tx, house, person), *vacated)
        free = [seat for seat in named if seat not in house.there or gives_way(tx, house, seat, person)]
        if free:
            return free[0], PresenceState.ACTING
    place = next((name for name, who in tx.attendees(house.body.id).items() if who == person), "")
    return place, PresenceState.ATTENDING if state is PresenceState.PRESENT else state


def _check_seat_free(meeting: MeetingFacts, seat: str, person: str) -> Finding | None:
    """Return a finding if an alternate occupies the member's seat.

    The person running the meeting hands the seat back between items.
    """
    acting = meeting.there.get(seat)
    if acting is None or acting == person or meeting.holders.get(seat) != person:
        return None
    return not_met(meeting.terms, "alternate-at-the-meeting", "alternates", seat=seat, alternate=acting)


def _check_other_role(tx: Transaction, meeting: MeetingFacts, seat: str, person: str) -> Finding | None:
    """Return a finding if a deputy has cast the member's vote on an open motion in their other role. It stands."""
    has_other_role = len(meeting.seats_of(meeting.holders.get(seat) or "")) > 1
    for vote in open_at(tx, meeting.meeting.id) if has_other_role else ():
        if would_displace_vote(load_facts(tx, vote), seat, person):
            return not_met(meeting.terms, "vote-still-open", "alternates", ref=vote.ref)
    return None


def guest_key(who: str) -> str:
    """Return the key that identifies a guest in a form. The guest may be only a name, with no Slack account."""
    return f"{GUEST}{crc32(who.encode()):08x}"


def note_others(tx: Transaction, command: NoteOthers) -> Noted | Refusal:
    """Record attendance for several seats at once. An alternate's seat is handed back only while no vote is open."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "attendance", meeting, command.act.person)
    changes = _merge_second_seats(meeting, {seat: state for seat, state in command.seats.items() if state})
    changes, excused = _read_apologies(tx, meeting, changes)
    if finding is None:
        finding = next(
            (
                f
                for seat, state_name in changes.items()
                if (f := _check_attendance_change(tx, meeting, seat, state_name)) is not None
            ),
            None,
        )
    if finding is not None:
        return refuse_at(tx, "attendance", finding, meeting)

    now = tx.now()
    places, earlier = _find_places(tx, meeting), load_attendance_list(tx, meeting.meeting.id).entries
    attenders = find_attenders(tx, meeting.meeting.id) if list_business_ids(tx, meeting.meeting.id) else set()
    for seat, state_name in changes.items():
        state = PresenceState(state_name)
        if seat in places:
            is_present = state is PresenceState.PRESENT
            place = "" if seat.startswith(GUEST) else seat
            note(tx, meeting, place, places[seat], PresenceState.ATTENDING if is_present else state, now)
        elif (holder := meeting.holders.get(seat)) is not None:
            occupant = meeting.there.get(seat, holder)
            if state is PresenceState.EXPECTED and (seat, occupant) in attenders:
                dispute_attendance(tx, meeting.meeting.id, seat, occupant)
            with _offer_freed_places(tx, meeting):
                _note_seat(tx, meeting, seat, state, now, has_occupant_left=seat in command.departed)
    removed = [seat for seat, state_name in changes.items() if state_name == PresenceState.LEFT]
    doubtful = list_doubtful_stays(tx, meeting.meeting.id) if removed or command.departed else ()
    stays = {stay.seat or guest_key(stay.person): stay for stay in doubtful}
    for stay in (stays[seat] for seat in command.departed if seat in stays):
        note(tx, meeting, stay.seat, stay.person, PresenceState.LEFT, now)
    _note_members_left(tx, meeting, sorted({*command.members_left, *excused}))
    if command.is_late:
        _log_late_arrivals(tx, meeting, earlier)
    doubts = tuple(seat for seat in removed if seat in stays)
    return replace(noted(tx, meeting, is_attendance_taken=True), doubts=doubts)


def _log_late_arrivals(tx: Transaction, meeting: MeetingFacts, earlier: Sequence[Presence]) -> None:
    """Log the arrivals that have been added to the `earlier` entries, with the item that is open."""
    ident, known = meeting.meeting.id, {entry.id for entry in earlier}
    added = (entry for entry in load_attendance_list(tx, ident).entries if entry.id not in known)
    if entries := [entry.id for entry in added if entry.state in ARRIVED]:
        tx.log(meeting.body.id, CAME_LATE, {"meeting": ident, "item": meeting.sitting.item, "entries": entries})


def _read_apologies(
    tx: Transaction, meeting: MeetingFacts, changes: Mapping[str, str]
) -> tuple[dict[str, str], set[str]]:
    """Turn the apologies of anyone who is there into a departure, and drop those of anyone who has already left.

    A member's apologies say nothing about a deputy in their seat. Any such member who is there is returned separately.
    """
    excused = {key for key, state in changes.items() if state == PresenceState.APOLOGIES}
    if not excused:
        return dict(changes), set()
    people = {**_find_places(tx, meeting), **meeting.holders}
    present = load_attendance_list(tx, meeting.meeting.id).present
    result = dict(changes)
    for key in excused:
        if (person := people.get(key)) is None:
            continue
        occupant = present.get(person if key.startswith(GUEST) else key)
        if occupant == person:
            result[key] = PresenceState.LEFT
        elif occupant is not None or has_attended(tx, meeting, person):
            del result[key]
    return result, excused.intersection(map_displaced_members(tx, meeting))


def _note_members_left(tx: Transaction, meeting: MeetingFacts, seats: Collection[str]) -> None:
    """Record that members who made room for a deputy have left. A deputy who is still there keeps the seat.

    If the member says so themselves, `return_seats` empties the seat when the deputy's item ends.
    """
    for seat in seats:
        if (member := meeting.holders.get(seat)) is not None:
            occupant = tx.present_seats(meeting.meeting.id).get(seat, member)
            note(tx, meeting, seat, member, PresenceState.LEFT, tx.now())
            if occupant != member:
                note(tx, meeting, seat, occupant, PresenceState.ACTING, tx.now())


def _note_seat(
    tx: Transaction, meeting: MeetingFacts, seat: str, state: PresenceState, now: datetime, *, has_occupant_left: bool
) -> None:
    """Record a state for a seat's member. If a deputy has the seat, leaving or never being there applies to them."""
    holder = meeting.holders[seat] or ""
    occupant = meeting.there.get(seat, holder)
    if occupant != holder and state is PresenceState.EXPECTED:
        set_aside_hands(tx, meeting.meeting.id, occupant)
        put_out(tx, meeting, seat, occupant, NEVER_THERE)
        was = tx.presence_of(meeting.meeting.id, seat, holder)
        state = was.state if was is not None and was.state is PresenceState.APOLOGIES else state
    note_reply(tx, meeting, seat, occupant if state is PresenceState.LEFT else holder, state, now)
    displaces_deputy = state is PresenceState.PRESENT and occupant != holder and not has_occupant_left
    if displaces_deputy and is_replaced(tx, meeting.sitting.item, holder):
        # The member makes room at once, and so gets the seat back when the item ends.
        note(tx, meeting, seat, occupant, PresenceState.ACTING, now)


def _merge_second_seats(meeting: MeetingFacts, changes: Mapping[str, str]) -> dict[str, str]:
    """Apply a change under either of a member's roles to their one line. If the two differ, they are present."""
    seconds = map_second_seats(meeting.terms, meeting.holders)
    merged: dict[str, str] = {}
    for seat, state in changes.items():
        person, first = meeting.holders.get(seat), seconds.get(seat, seat)
        lines = [seat]
        if person and first in seconds.values() and meeting.there.get(seat, person) == person:
            lines = [own for own in meeting.seats_of(person) if meeting.there.get(own) == person] or [first]
        merged |= {line: state for line in lines if merged.get(line) != PresenceState.PRESENT}
    return merged


def _find_places(tx: Transaction, meeting: MeetingFacts) -> dict[str, str]:
    """Map the form key of each attendee, and of each listed person with no place, such as the secretary, to them."""
    entries = load_attendance_list(tx, meeting.meeting.id).entries
    others = {guest_key(entry.person): entry.person for entry in entries if not entry.seat}
    deputies = [mandate.person for mandate in list_meeting_cover(tx, meeting.meeting, MandateKind.ALTERNATE)]
    deputies += [mandate.person for mandate in list_mandates(tx, meeting) if mandate.kind is MandateKind.ALTERNATE]
    others |= {guest_key(person): person for person in (*map_secretary_lines(tx, meeting), *deputies)}
    return tx.attendees(meeting.body.id) | others


def _check_attendance_change(tx: Transaction, meeting: MeetingFacts, seat: str, state: str) -> Finding | None:
    """Return why this attendance state cannot be recorded for the seat, or None."""
    if seat not in meeting.holders and seat in _find_places(tx, meeting):
        return None
    holder = meeting.holders.get(seat)
    if holder is None:
        return not_met(meeting.terms, "seat-vacant", "membership", seat=seat)
    gone = state != PresenceState.PRESENT and seat == meeting.chair_seat
    if gone and (finding := _check_chair_idle(tx, meeting)) is not None:
        return finding
    if state == PresenceState.PRESENT and (finding := _check_other_role(tx, meeting, seat, holder)) is not None:
        return finding
    acting = meeting.there.get(seat, holder)
    open_votes = open_at(tx, meeting.meeting.id) if acting != holder else ()
    if state == PresenceState.EXPECTED:  # The deputy was never there, so only a vote of their own is in the way.
        open_votes = tuple(vote for vote in open_votes if has_voted_personally(tx, vote, acting))
    return not_met(meeting.terms, "vote-still-open", "alternates", ref=open_votes[0].ref) if open_votes else None


def _check_chair_idle(tx: Transaction, meeting: MeetingFacts) -> Finding | None:
    """Return a finding if a vote is open and the chair was recently active, so others cannot mark them absent."""
    open_votes, person = open_at(tx, meeting.meeting.id), meeting.presider
    if not open_votes or person is None or person == tx.act.person:
        return None
    voted = [ballot.cast_at for vote in open_votes for ballot in tx.ballots(vote.id) if ballot.cast_by == person]
    noted = load_attendance_list(tx, meeting.meeting.id).list_times_recorded_by(person)
    idle_at = max([*(vote.opened_at for vote in open_votes), *voted, *noted]) + SILENT
    if tx.now() >= idle_at:
        return None
    seat = meeting.chair_seat
    return not_met(meeting.terms, "presides-over-a-vote", "membership", seat=seat, begins_at=idle_at.isoformat())


def note_acting(tx: Transaction, command: NoteActing) -> Noted | Refusal:
    """Record an alternate as present for a member. They count and vote in that seat until the member returns."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "attendance", meeting, command.act.person)
    finding = finding or may_act_here(tx, meeting, command.seat, command.person)
    finding = finding or _check_other_role(tx, meeting, command.seat, command.person)
    if finding is not None:
        return refuse_at(tx, "attendance", finding, meeting)

    now, earlier = tx.now(), load_attendance_list(tx, meeting.meeting.id).entries
    vouch(tx, meeting, command.seat, command.person, now)
    note(tx, meeting, command.seat, command.person, PresenceState.ACTING, now)
    if command.is_late:
        _log_late_arrivals(tx, meeting, earlier)
    _seat_deputy(tx, meeting, command.seat, command.person, now)
    request_address_checks(tx, meeting.body.id)
    return noted(tx, meeting)


def note(tx: Transaction, house: MeetingFacts, seat: str, person: str, state: PresenceState, now: datetime) -> None:  # noqa: PLR0917 - one row of one table
    """Store and log a change in one person's attendance. Someone who was never there raised no hand."""
    store_presence(tx, house, seat, person, state, now=now)
    if state in NOT_THERE and seat and house.sitting.state is SittingState.SITTING:
        set_aside_hands(tx, house.meeting.id, person)
    other_seats = [other for other, who in house.there.items() if who == person and other != seat]
    if state is PresenceState.LEFT and len(other_seats) == 1 and _is_member_and_deputy(house, person):
        note(tx, replace(house, there={}), other_seats[0], person, state, now)
    elif state is PresenceState.LEFT and person == tx.act.person and house.holders.get(seat) not in (None, person):
        # A deputy who votes under a ruling is also in attendance.
        for entry in load_attendance_list(tx, house.meeting.id).entries:
            if (entry.person, entry.state) == (person, PresenceState.ATTENDING):
                store_presence(tx, house, entry.seat, person, state, now=now)


def note_reply(  # noqa: PLR0917 - as for `note`
    tx: Transaction, meeting: MeetingFacts, seat: str, person: str, state: PresenceState, now: datetime
) -> None:
    """Store a change in attendance. Until the meeting is due to start, a member's apologies call their deputy."""
    is_started = meeting.sitting.state is not SittingState.CALLED
    is_ahead = tx.now() < meeting.meeting.held_at and (not is_started or state is PresenceState.APOLOGIES)
    is_member_ahead = is_ahead and meeting.holders.get(seat) == person
    if is_member_ahead and state is PresenceState.APOLOGIES and not sent_apologies(tx, meeting, person):
        record_choice(tx, meeting.body.id, person, meeting.meeting.id, CoverAnswer.AWAY)
    note(tx, meeting, seat, person, state, now)
    if is_member_ahead:
        is_confirmed = person != tx.act.person or not has_apologies_message(tx, meeting.meeting.id, person)
        # The reply's receipt names the deputy.
        settle_cover(tx, meeting.body.id, confirmed=person if is_confirmed and not is_started else "")


def _is_member_and_deputy(meeting: MeetingFacts, person: str) -> bool:
    holders = [meeting.holders.get(seat) for seat, who in meeting.there.items() if who == person]
    return person in holders and any(holder not in {person, None} for holder in holders)


def noted(tx: Transaction, house: MeetingFacts, *, is_attendance_taken: bool = False) -> Noted:
    """Post the panel, review open votes and ties after attendance changes, and return the new attendance summary."""
    house = return_vacated_seats(tx, replace(house, there=tx.present_seats(house.meeting.id)))
    if house.sitting.state is SittingState.SITTING:
        refresh_panel(tx, house)
    for decision in open_at(tx, house.meeting.id):
        refresh_card(tx, decision)
        if has_card(tx, decision):
            ask_members_present(tx, house, decision)
    update_proxy_notices(tx, house, is_attendance_taken=is_attendance_taken)
    review_ties(tx, house.meeting.id)
    seats = [seat for seat in house.there if seat in house.holders]
    if len(seats) > 1:  # Until attendance is taken, the Chair is not known to be absent.
        forward_meeting_requests(tx, house.meeting.id)
    return Noted(meeting=house.meeting.id, there=len(seats), presiding=house.sitting.presiding)


@dataclass(frozen=True, slots=True, kw_only=True)
class Cover:
    """A seat in which a person can deputise at a meeting without the member's confirmation."""

    seat: str
    person: str
    is_arranged: bool = False
    """The member is known to be away, and this deputy covers that absence."""
    has_ruling: bool = False
    """A ruling lets a deputy vote instead of the member on an item of this meeting."""

    @property
    def key(self) -> str:
        return f"{self.seat}:{self.person}"


def list_covers(tx: Transaction, meeting: MeetingFacts) -> list[Cover]:
    mandates = list_mandates(tx, meeting)
    deputies = [mandate for mandate in mandates if mandate.kind is MandateKind.ALTERNATE]
    if not deputies:
        return []
    away = load_attendance_list(tx, meeting.meeting.id, meeting.holders).apologies
    arranged = {
        (row.seat, row.person) for row in deputies if row.is_for_absence or (row.is_standing and row.seat in away)
    }
    replaced = find_replaced_at(tx, meeting.meeting.id)
    return [
        Cover(
            seat=seat,
            person=person,
            is_arranged=(seat, person) in arranged,
            has_ruling=meeting.holders.get(seat) in replaced,
        )
        for seat, person in dict.fromkeys((row.seat, row.person) for row in deputies)
        if seat in list_notified_seats(tx, meeting, person)
    ]


def find_plain_cover(covers: Sequence[Cover], *, has_own_role: bool) -> Cover | None:
    """Return the one of a person's `covers` that a tick means, or None if the form must ask.

    Someone with a role of their own would attend anyway, so their tick implies only cover that was arranged.
    """
    likely = [cover for cover in covers if cover.is_arranged] or ([] if has_own_role else covers)
    return likely[0] if len(likely) == 1 else None


@dataclass(frozen=True, slots=True, kw_only=True)
class InviteGuest:
    """`person` is a Slack user. For an outside guest, `name` gives their name and organisation instead."""

    act: Act
    meeting: str
    person: str = ""
    name: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class GuestInvited:
    meeting: str
    person: str


def invite_guest(tx: Transaction, command: InviteGuest) -> GuestInvited | Refusal | FieldErrors:
    """Invite a guest to the whole meeting. An outside guest who is added during it is recorded as attending.

    That gives them no access to anything, so anyone who records attendance can do it.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    is_attendance = not command.person and unfit_at(tx, "attendance", meeting, command.act.person) is None
    finding = None if is_attendance else check_may_invite(tx, meeting, command.act.person)
    if finding is None and command.person:
        finding = _check_invitee(tx, meeting, command.person)
    if finding is not None:
        return refuse_at(tx, "invitation", finding, meeting)
    name = clean_text(command.name)
    if not command.person and (error := check_words(name, name="name", limit=NAME_LIMIT)) is not None:
        return FieldErrors(errors={"name": error})

    now, who = tx.now(), command.person or name
    if not meeting.stored:
        meeting = change(tx, meeting, called_at=now)
    note(tx, meeting, "", who, PresenceState.EXPECTED, now)
    if command.person:
        tell_at(tx, "invited-to-all", meeting, command.person, by=name_inviter(tx, meeting, command.person))
    elif meeting.sitting.state is SittingState.SITTING:
        note(tx, meeting, "", who, PresenceState.ATTENDING, now)
    noted(tx, meeting)
    return GuestInvited(meeting=meeting.meeting.id, person=who)


def _check_invitee(tx: Transaction, meeting: MeetingFacts, person: str) -> Finding | None:
    """Return why this person cannot be invited to the whole meeting, or None."""
    user = tx.person(person)
    if user is None or user.kind in (PersonKind.BOT, PersonKind.DEACTIVATED):
        return not_met(meeting.terms, "invitee-unknown", "invitation", person=person)
    if not BELONGING.isdisjoint(roles_at(tx, meeting, person)):
        return not_met(meeting.terms, "needs-no-invitation", "invitation", person=person)
    return None
