"""Start a meeting, record who is in the chair, and hand the chair over for one item."""

from dataclasses import dataclass, replace

from bot.rules.conduct.meetings import may_take_chair
from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.automatic_items import prepared
from bot.services.agenda.items import apply_to_item, complete_welcome
from bot.services.agenda.sub_items import store_headings
from bot.services.alternates.at_meetings import follow_rulings
from bot.services.alternates.stand_ins import NameStandIn, name_stand_in
from bot.services.checks.permissions import not_met
from bot.services.decisions.ratification import settle_answered_items
from bot.services.matters.headings import list_parts
from bot.services.meetings.apologies import sent_apologies
from bot.services.meetings.attendance import Noted, note, noted, own_place
from bot.services.participants.attendance import latest, map_nominees
from bot.services.participants.cover import find_away
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import (
    MeetingFacts,
    dispersed,
    list_item_times,
    map_opening_officers,
    not_its_time,
    was_observed,
)
from bot.services.participants.meeting_roles import (
    JUST_AFTER,
    after_votes,
    load_meeting,
    named_for,
    open_at,
    unfit_at,
    unsettled,
)
from bot.services.participants.seats import list_elected
from bot.services.participants.short_notice import find_lack_of_consent
from bot.services.results.meeting_records import list_entries
from bot.services.results.outcomes import list_motions
from bot.services.results.roll import MeetingRoll, take_roll
from bot.services.shared_writes.meeting_messages import retell_at, tell_at
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.shared_writes.sittings import change
from storage.facts import Act, AgendaItem, DecisionState, PresenceState, SittingState
from storage.facts.around_meetings import Chairing, Sending
from storage.transaction import Transaction


def check_chair_is_free(roll: MeetingRoll) -> Finding | None:
    """Return a finding if the chair must be handed over before a motion is put or its vote is closed."""
    if not roll.needs_hand_over:
        return None
    return not_met(roll.meeting.terms, "chair-ruled-out", "conflicts", seat=roll.meeting.chair_seat)


def check_hand_over(tx: Transaction, roll: MeetingRoll, seat: str) -> Finding | None:
    """Return the reason why this seat cannot take the chair for the roll's item, or None if it can."""
    meeting = roll.meeting
    if seat not in roll.possible_chairs:
        code = "new-chair-ruled-out" if seat in roll.ruled_out else "others-chair-first"
        return not_met(meeting.terms, code, "conflicts", seat=seat, seats=roll.possible_chairs)
    # Otherwise the person who is ruled out could choose who has the casting vote while a vote is open.
    is_taken = meeting.presider not in (None, tx.act.person) and meeting.chair_seat not in roll.ruled_out
    if is_taken and (open_votes := open_at(tx, meeting.meeting.id)):
        return not_met(meeting.terms, "vote-still-open", "meeting", ref=open_votes[0].ref)
    return None


def check_chair_is_known(tx: Transaction, roll: MeetingRoll, item: AgendaItem) -> Finding | None:
    """Return a finding if a write-up must say who chaired an item before a motion is entered under it."""
    if not list_earlier_item_chairs(tx, roll, item):
        return None
    return not_met(roll.meeting.terms, "item-chair-unknown", "meeting")


def list_earlier_item_chairs(tx: Transaction, roll: MeetingRoll, item: AgendaItem) -> tuple[str, ...]:
    """Return the seats that may have chaired an item to which a write-up has gone back, or none if that is known."""
    meeting = roll.meeting
    if was_observed(meeting.meeting, meeting.sitting, tx.now()):
        return ()
    seats = _list_chairs_around(tx, meeting, item)
    if len(seats) <= 1 or open_at(tx, meeting.meeting.id):
        return ()
    taking_part = meeting.there.keys() - roll.ruled_out - roll.unconfirmed_seats
    if meeting.item_chairs.get(item.id) in taking_part:
        return ()
    able = tuple(seat for seat in seats if seat in taking_part)
    return able if able == seats else tuple(dict.fromkeys((*able, *roll.possible_chairs)))


def _list_chairs_around(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> tuple[str, ...]:
    """List who has had the chair since the write-up skipped this item.

    The list is empty if the chair has never changed hands, or nothing below the item has been entered.
    """
    ident, began = meeting.meeting.id, meeting.sitting.began_at or meeting.meeting.held_at
    chairings = tx.chairings(ident)
    if len({entry.seat for entry in chairings}) <= 1:
        return ()
    moments = [
        (at, other.place)
        for other in tx.items(ident)
        for at, _ in list_item_times(other, list_motions(tx, other), began)
    ]
    below = [at for at, place in moments if place > item.place]
    if not below:
        return ()
    since = max((at for at, place in moments if place < item.place and at < min(below)), default=None)
    if since is None:
        return tuple(dict.fromkeys(entry.seat for entry in chairings))
    since += JUST_AFTER  # An election takes effect just after its vote.
    seats = (tx.presided(ident, since), *(entry.seat for entry in chairings if entry.at > since))
    return tuple(dict.fromkeys(filter(None, seats)))


@dataclass(frozen=True, slots=True, kw_only=True)
class Begin:
    """If `attends` is False, the person who starts the meeting is neither recorded as present nor put in the chair."""

    act: Act
    meeting: str
    attends: bool = True
    lists_secretaries: bool = False
    """The form asked whether the secretaries were there, so the minutes must not infer it."""
    takes_chair: bool = True
    """False if they have said that someone else is in the chair."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Preside:
    """`seat` takes the chair from now on. Someone must be recorded as present in that seat."""

    act: Act
    meeting: str
    seat: str
    is_for_earlier_item: bool = False
    """The seat chaired only the current item, to which a write-up has gone back."""


def begin(tx: Transaction, command: Begin) -> Noted | Refusal:
    """Start a meeting at about its scheduled time. The person who starts it takes the chair if they are eligible."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    now = tx.now()
    finding = unfit_at(tx, "beginning", meeting, command.act.person)
    finding = finding or not_its_time(meeting.terms, meeting.meeting, now) or _check_no_other_meeting(tx, meeting)
    finding = finding or find_lack_of_consent(tx, meeting)
    if finding is not None:
        return refuse_at(tx, "beginning", finding, meeting)

    _send_apologies_for_absences(tx, meeting)
    meeting = prepared(tx, meeting, now)
    store_headings(tx, meeting.meeting.id)
    settle_answered_items(tx, meeting.meeting.id)
    complete_welcome(tx, meeting.meeting.id)
    own_seats = {*meeting.seats_of(command.act.person), *named_for(tx, meeting, command.act.person)}
    meeting = replace(meeting, elected=list_elected(tx, meeting.terms, meeting.meeting))
    eligible = (*meeting.officers.values(), meeting.stand_in) if command.attends and command.takes_chair else ()
    chair = next((seat for seat in eligible if seat in own_seats), "")
    items = unsettled(tx.items(meeting.meeting.id))
    for pending in items:  # an item from before revision 0063 lacks its matter's earlier rulings
        apply_to_item(tx, pending, announce=False)
    meeting = change(
        tx,
        meeting,
        state=SittingState.SITTING,
        began_at=now,
        presiding=chair or meeting.stand_in,
        item=items[0].id if items else "",
    )
    asked = {"lists_secretaries": True} if command.lists_secretaries else {}
    tx.log(meeting.body.id, "slack:meeting:begun", {"meeting": meeting.meeting.id, "presiding": chair, **asked})
    if chair:
        state = PresenceState.PRESENT if chair in meeting.seats_of(command.act.person) else PresenceState.ACTING
        note(tx, meeting, chair, command.act.person, state, now)
        meeting = _record_meeting_chair(tx, meeting)
    elif command.attends and dispersed(meeting.terms, meeting.meeting, now) is None:
        note(tx, meeting, *_get_starter_presence(tx, meeting), now)
    return noted(tx, meeting)


def _send_apologies_for_absences(tx: Transaction, meeting: MeetingFacts) -> None:
    """Record apologies from each member whose absence includes the meeting, if it has not sent them already."""
    absent = {row.person for row in tx.absences(meeting.body.id) if row.keeps_from(meeting.meeting)} - {tx.act.person}
    for member in sorted(absent and absent & find_away(tx, meeting.body.id, meeting.meeting)):
        seats = meeting.seats_of(member)
        if seats and meeting.there.keys().isdisjoint(seats) and not sent_apologies(tx, meeting, member):
            note(tx, meeting, seats[0], member, PresenceState.APOLOGIES, tx.now())


def _get_starter_presence(tx: Transaction, meeting: MeetingFacts) -> tuple[str, str, PresenceState]:
    """Return the seat, person and state that record as present someone who starts a meeting without chairing it."""
    seat, state = own_place(tx, meeting, tx.act.person, PresenceState.PRESENT)
    return seat, tx.act.person, state


def _record_meeting_chair(tx: Transaction, meeting: MeetingFacts) -> MeetingFacts:
    """Record who chairs the meeting from now on. A casting vote belongs to the person in the chair at the close."""
    _record_chair(tx, meeting, meeting.sitting.presiding, None)
    return meeting


def _chair_current_item(tx: Transaction, meeting: MeetingFacts, seat: str) -> MeetingFacts:
    """Record who chairs the item and its remaining parts, or only the item if a part's interest is the reason."""
    item = tx.item(meeting.sitting.item)
    parts = unsettled(tuple(list_parts(tx.items(meeting.meeting.id), meeting.sitting.item)))
    if item is not None and item.motion_covers:
        if meeting.sitting.presiding not in take_roll(tx, meeting, replace(item, motion_covers=None)).ruled_out:
            parts = ()
        if not open_at(tx, item.meeting):  # The new chair is asked what the motion covers.
            tx.update_item(item.id, motion_covers="")
    chaired = [meeting.sitting.item, *(part.id for part in parts if not list_motions(tx, part))]
    for item_id in chaired:
        _record_chair(tx, meeting, seat, item_id)
    return replace(meeting, item_chairs={**meeting.item_chairs, **dict.fromkeys(chaired, seat)})


def _record_chair(tx: Transaction, meeting: MeetingFacts, seat: str, item: str | None) -> None:
    chairing = Chairing(
        team=meeting.meeting.team,
        id=tx.new_id(),
        meeting=meeting.meeting.id,
        seat=seat,
        said_by=tx.act.person,
        at=after_votes(tx, meeting.meeting.id, tx.now()),
        item=item,
    )
    tx.add(chairing)


def _check_can_hand_over(tx: Transaction, meeting: MeetingFacts, command: Preside) -> Finding | None:
    """Return a finding if the Chair is presiding and the acting user cannot hand the chair to someone else.

    Only the Chair can hand over. The secretariat can record that they did, but not during a vote.
    """
    chair, person = meeting.officers.get(meeting.terms.chair or ""), command.act.person
    presides = meeting.sitting.presiding == chair and meeting.there.get(chair or "") == meeting.holders.get(chair or "")
    if command.seat == chair or not presides or meeting.there.get(chair or "") == person:
        return None
    if person not in tx.officers(meeting.body.id, SECRETARIAT) or open_at(tx, meeting.meeting.id):
        return not_met(meeting.terms, "chair-presides", "membership", seat=chair or "")
    return None


def can_hand_over(tx: Transaction, meeting: MeetingFacts, act: Act) -> bool:
    """Return whether `preside` would let someone who runs the meeting choose another chair."""
    if _check_can_hand_over(tx, meeting, Preside(act=act, meeting=meeting.meeting.id, seat="")) is None:
        return True
    roll = take_roll(tx, meeting, tx.item(meeting.sitting.item))
    is_for_item = meeting.sitting.presiding in roll.ruled_out
    return is_for_item and any(check_hand_over(tx, roll, seat) is None for seat in roll.possible_chairs)


def _check_no_other_meeting(tx: Transaction, facts: MeetingFacts) -> Finding | None:
    """Return a finding if another meeting of the body is in progress."""
    current_id = tx.sitting_now(facts.body.id)
    meeting = tx.meeting(current_id) if current_id is not None and current_id != facts.meeting.id else None
    if meeting is None:
        return None
    return not_met(facts.terms, "another-meeting", "meeting", held_at=meeting.held_at.isoformat())


def notify_chairs(tx: Transaction, meeting: MeetingFacts, before: str | None, *, for_item: bool) -> None:
    """Notify the new and the previous chair of a handover, except the person who recorded it.

    The committee's own Chair is not told that they are in the chair, and no one is once the meeting must have ended.
    """
    if dispersed(meeting.terms, meeting.meeting, tx.now()) is not None:
        return
    presider, message_id = meeting.presider, tx.new_id()
    is_usual = presider == map_opening_officers(meeting.terms, meeting.holders, meeting.elected).get(
        meeting.terms.chair or ""
    )
    for person in dict.fromkeys((presider, before)) if presider != before else ():
        if person is not None and person != tx.act.person and not (is_usual and person == presider):
            tell_at(
                tx, "chair-handed", meeting, person, message_id, by=tx.act.person, presides=presider, for_item=for_item
            )


def preside(tx: Transaction, command: Preside) -> Noted | Refusal:
    """Put someone in the chair, with all its powers.

    If the meeting's chair is ruled out of the item that is being taken, this is for that item only.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "presiding", meeting, command.act.person)
    if finding is None and command.is_for_earlier_item:
        return _chair_earlier_item(tx, meeting, command.seat)
    if finding is None and (command.seat not in meeting.terms.seat_by_id or command.seat not in meeting.there):
        finding = not_met(meeting.terms, "presider-not-there", "meeting", seat=command.seat)
    if (
        finding is None
        and command.seat not in meeting.officers.values()
        and not may_take_chair(meeting.terms, command.seat)
    ):
        finding = not_met(meeting.terms, "not-to-preside", "chair-absent", seat=command.seat)
    roll = take_roll(tx, meeting, tx.item(meeting.sitting.item))
    for_item = meeting.sitting.presiding in roll.ruled_out
    if finding is None:
        finding = check_hand_over(tx, roll, command.seat) if for_item else _check_can_hand_over(tx, meeting, command)
    if finding is not None:
        return refuse_at(tx, "presiding", finding, meeting)

    before, data = meeting.presider, {"meeting": meeting.meeting.id, "presiding": command.seat}
    if not for_item:
        meeting = _record_meeting_chair(tx, change(tx, meeting, presiding=command.seat))
    if for_item or meeting.sitting.item in meeting.item_chairs:
        meeting = _chair_current_item(tx, meeting, command.seat)
    notify_chairs(tx, meeting, before, for_item=for_item)
    tx.log(meeting.body.id, "slack:meeting:presiding", data | ({"item": meeting.sitting.item} if for_item else {}))
    if for_item:
        follow_rulings(tx, meeting.body.id)
    return noted(tx, meeting)


def _chair_earlier_item(tx: Transaction, meeting: MeetingFacts, seat: str) -> Noted | Refusal:
    item = tx.item(meeting.sitting.item)
    if item is None or seat not in list_earlier_item_chairs(tx, take_roll(tx, meeting, item), item):
        return refuse_unknown("step-changed")
    data = {"meeting": meeting.meeting.id, "presiding": seat, "item": item.id}
    tx.log(meeting.body.id, "slack:meeting:presiding", data)
    return noted(tx, _chair_current_item(tx, meeting, seat))


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordNomination:
    """`seat` is that of the member who is in the chair."""

    act: Act
    meeting: str
    seat: str


def find_possible_nominee(tx: Transaction, meeting: MeetingFacts) -> str:
    """Return the seat of the member in the chair, if their nomination can be recorded, and otherwise ""."""
    chair, seat = meeting.terms.chair or "", meeting.sitting.presiding
    if meeting.terms.stand_in is None or meeting.holders.get(chair) is None or chair in meeting.there:
        return ""
    person = meeting.holders.get(seat)
    if person in (None, meeting.holders[chair]) or meeting.there.get(seat) != person or seat in meeting.put_there:
        return ""
    return "" if seat in map_nominees(tx.sendings(meeting.meeting.id)) else seat


def record_nomination(tx: Transaction, command: RecordNomination) -> Noted | Refusal:
    """Let the meeting go on. Until the Chair confirms, any result that depends on the nomination waits."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "presiding", meeting, command.act.person)
    if finding is None and meeting.terms.stand_in is None:
        finding = not_met(meeting.terms, "no-stand-in", "membership")
    if finding is None and command.seat and command.seat == meeting.stand_in:
        return noted(tx, meeting)
    if finding is None and (not command.seat or command.seat != find_possible_nominee(tx, meeting)):
        finding = not_met(meeting.terms, "nomination-not-possible", "stand-in")
    if finding is not None:
        return refuse_at(tx, "presiding", finding, meeting)

    chair_seat, nominee = meeting.terms.chair or "", meeting.there[command.seat]
    chair = meeting.holders[chair_seat] or ""
    if chair == command.act.person:
        named = name_stand_in(tx, NameStandIn(act=command.act, meeting=command.meeting, person=nominee))
        if isinstance(named, Refusal):
            return named
        _withdraw_unused(tx, meeting)
        return noted(tx, meeting)
    _withdraw_unused(tx, meeting)
    sending = Sending(
        team=tx.team,
        id=tx.new_id(),
        meeting=command.meeting,
        seat=chair_seat,
        member=chair,
        person=nominee,
        said_by=command.act.person,
        sent=None,
        at=after_votes(tx, command.meeting, tx.now()),
        stand_in=command.seat,
    )
    tx.add_sending(sending)
    data = {"meeting": command.meeting, "of_seat": chair_seat, "person": nominee, "named": False}
    tx.log(meeting.body.id, "slack:alternate:vouched-for", {**data, "stand_in": command.seat})
    tell_at(tx, "alternate-noted", meeting, chair, sending.id, sending=sending.id)
    return noted(tx, meeting)


def _withdraw_unused(tx: Transaction, meeting: MeetingFacts) -> None:
    """Withdraw each earlier nomination that the Chair has not answered, unless business was taken under it."""
    for earlier in latest(tx.sendings(meeting.meeting.id)).values():
        if earlier.stand_in and earlier.sent is None and not _has_business(tx, meeting, earlier):
            at = after_votes(tx, earlier.meeting, tx.now())
            tx.add_sending(replace(earlier, id=tx.new_id(), said_by=tx.act.person, at=at, is_withdrawn=True))
            data = {"meeting": earlier.meeting, "person": earlier.person, "stand_in": earlier.stand_in}
            tx.log(meeting.body.id, "slack:meeting:nomination-withdrawn", data)
            retell_at(tx, "alternate-noted", meeting, earlier.member, earlier.id, sending=earlier.id)


def _has_business(tx: Transaction, meeting: MeetingFacts, nomination: Sending) -> bool:
    """Return whether a motion closed with the nominee in the chair, or another outcome waits for the nomination."""
    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(nomination.meeting)))
    closes = (motion.closed_at for motion in motions if motion.state is DecisionState.CLOSED)
    if any(at and at >= nomination.at and tx.presided(nomination.meeting, at) == nomination.stand_in for at in closes):
        return True
    entries = list_entries(tx, meeting.meeting)
    return any(entry.nominee == nomination.stand_in and entry.is_correct is None for entry in entries)
