"""Record an appointment from its form, with a second person's approval for a powerful role.

The Chair, the Vice-Chair, a signatory and a secretary each need that approval.
"""

from dataclasses import asdict, dataclass, replace
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.offices import find_office_seat
from bot.rules.terms.parts import Terms
from bot.services.bodies.appointments import (
    Appoint,
    Appointed,
    AppointmentEnded,
    EndAppointment,
    appoint,
    choose_election,
    end_appointment,
    forecast_change,
    is_change_of_office,
    is_unchanged_office,
    list_replaced_officers,
    start_appointment,
    wrong_in,
)
from bot.services.bodies.elections import seat_officer
from bot.services.bodies.handover_requests import (
    describe_request,
    list_approvers,
    list_continuing,
    list_leavers,
    list_uninvolved,
    queue_request,
    seconders,
)
from bot.services.bodies.profiles import approve_address
from bot.services.bodies.seating import (
    OFFICE_PLACES,
    UNANSWERED,
    Succession,
    find_free_seat,
    forecast_holders,
    list_requests_beside,
    seat_elected,
)
from bot.services.checks.fields import FieldErrors
from bot.services.checks.permissions import not_met
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, open_at
from bot.services.participants.seats import signing_office
from bot.services.shared_writes.messages import notify_about_body
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, PresenceState, SittingState
from storage.facts.bodies import Handover, HandoverState
from storage.queries.inbox import service_result
from storage.transaction import Transaction

Entry = Appoint | EndAppointment


# Two-person approval for changing a Chair, Vice-Chair, signatory or secretary.
# The approver cannot be the person who is appointed or replaced, and must be independent of the person who asks.


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class HandoverAsked:
    """A pending handover. One of `asked` must approve it, and `leaving` would lose the place."""

    handover: str
    place: str
    person: str
    asked: tuple[str, ...]
    leaving: tuple[str, ...]
    succession: Succession | None = None
    """Given if this is a change of office."""
    continuing: tuple[str, ...] = ()
    """Those who would share the office with `person`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerHandover:
    act: Act
    handover: str
    agree: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class HandoverAnswered:
    handover: str
    agreed: bool


def change_places(
    tx: Transaction, command: Entry
) -> Appointed | AppointmentEnded | HandoverAsked | FieldErrors | Refusal:
    """Make or end an appointment, or request a second person's approval if the place carries power.

    No approval is needed to resign, or if there is no one else to ask. If there are others, but none is independent
    of the requester, the change is refused.
    """
    problem = wrong_in(tx, command)
    body = tx.body(command.body)
    if problem is not None or body is None:
        return refuse_unknown("no-such-body") if problem is None else problem
    if isinstance(command, Appoint):
        command = choose_election(tx, body, command)
    handover, succession = _draft_handover(tx, body, command)
    leaving = list_leavers(tx, handover)
    officers, members = list_uninvolved(tx, body, handover)
    resigns = isinstance(command, EndAppointment) and leaving == (command.act.person,)
    is_unchanged = isinstance(command, Appoint) and is_unchanged_office(tx, command, succession)
    has_power = command.place in OFFICE_PLACES or command.place in with_power(tx.terms(body.terms))
    if succession is not None and (succession.moves_secretariat or succession.gains_office):
        has_power = True
    if not has_power or resigns or is_unchanged or not (officers or members):
        return appoint(tx, command) if isinstance(command, Appoint) else end_appointment(tx, command)
    if not (approvers := list_approvers(tx, command.act.person, officers, members)):
        return FieldErrors(errors={"place": Finding(code="no-one-independent", met=False, reading="entry")})
    handover = replace(handover, id=tx.new_id())
    tx.add(handover)
    on_record = {"handover": handover.id, "place": handover.place, "person": handover.person, "asked": list(approvers)}
    tx.log(body.id, "slack:handover:asked", {**on_record, "agreed": tx.text(handover.agreed)})
    for request in list_requests_beside(tx, body.id, handover.decision) or [handover]:  # It can change what they do.
        for approver in seconders(tx, request):
            queue_request(tx, body, approver, describe_request(tx, body, request))
    return HandoverAsked(
        handover=handover.id,
        place=handover.place,
        person=handover.person,
        asked=approvers,
        leaving=leaving,
        succession=succession,
        continuing=list_continuing(tx, handover),
    )


def _draft_handover(tx: Transaction, body: Body, command: Entry) -> tuple[Handover, Succession | None]:
    """Return the request that a change would need and, for a change of office, what it would do."""
    handover = Handover(
        team=tx.team,
        id="",
        body=body.id,
        leaves=isinstance(command, EndAppointment),
        place=command.place,
        person=command.person,
        since=command.leaves_on if isinstance(command, EndAppointment) else command.since,
        until=command.until,
        agreed=command.agreed,
        asked_by=command.act.person,
        asked_at=tx.now(),
    )
    if not isinstance(command, Appoint):
        return handover, None
    if not is_change_of_office(tx, body, command):
        return replace(handover, outgoing=command.outgoing if list_replaced_officers(tx, command) else None), None
    outgoing = "" if command.outgoing == UNANSWERED else command.outgoing
    return replace(handover, decision=command.decision or None, outgoing=outgoing), forecast_change(tx, body, command)


def with_power(terms: Terms) -> frozenset[str]:
    """Return the places whose holders can take chair's action, chair meetings, sign or keep the record."""
    offices = (SECRETARIAT, signing_office(terms))
    return frozenset({*(f"seat:{seat}" for seat in terms.may_preside), *(f"office:{name}" for name in offices)})


def answer_handover(tx: Transaction, command: AnswerHandover) -> HandoverAnswered | Refusal:
    """Approve and apply a pending handover, or decline it. The requester may also withdraw it."""
    handover = tx.get(Handover, command.handover)
    body = tx.lock_body(handover.body) if handover is not None else None
    handover = tx.get(Handover, command.handover)
    if handover is None or body is None:
        return refuse_unknown("no-such-offer")
    terms, person, approvers = tx.terms(body.terms), command.act.person, seconders(tx, handover)
    if handover.state is not HandoverState.ASKED:
        return refuse_in(tx, "handover", Finding(code="already-answered", met=False, reading="state"), body=body.id)
    if person not in (approvers if command.agree else {*approvers, handover.asked_by}):
        finding = not_met(terms, "not-the-seconder", "membership", people=approvers)
        return refuse_in(tx, "handover", finding, body=body.id)

    entry = _build_command(handover, command.act)
    request = describe_request(tx, body, handover)
    problem = wrong_in(tx, entry) if command.agree else None
    if isinstance(problem, FieldErrors):
        return refuse_in(tx, "handover", next(iter(problem.errors.values())), body=body.id)
    if problem is not None:
        return problem
    # This comes first, because a change of roles sends every unanswered request to those who can now agree it.
    state = HandoverState.AGREED if command.agree else HandoverState.DECLINED
    tx.update(Handover, handover.id, state=state, answered_by=person, answered_at=tx.now())
    if command.agree:
        result = _apply_checked(tx, entry)
        if not handover.leaves:
            approve_address(tx, handover.person)
        request |= _describe_set_aside(result)
    tx.log(body.id, "slack:handover:answered", {"handover": handover.id, "agreed": command.agree})
    data = request | {"state": state.value, "answered_by": person}
    for to in {*approvers, person} - {handover.asked_by}:
        queue_request(tx, body, to, data)
    if person != handover.asked_by:
        notify_about_body(tx, "handover-answered", body, handover.asked_by, handover.id, data=data)
    return HandoverAnswered(handover=handover.id, agreed=command.agree)


def _apply_checked(tx: Transaction, entry: Entry) -> Appointed | AppointmentEnded:
    """Make a change that `wrong_in` has passed. A refusal now is a fault, and rolls the transaction back."""
    result = appoint(tx, entry) if isinstance(entry, Appoint) else end_appointment(tx, entry)
    if isinstance(result, Appointed | AppointmentEnded):
        return result
    raise RuntimeError(entry.place)


def _describe_set_aside(result: Appointed | AppointmentEnded) -> dict[str, object]:
    """Return the message data that names the casting votes which an agreed change has undone, if there are any."""
    succession = result.succession if isinstance(result, Appointed) else None
    return {"succession": asdict(succession)} if succession and succession.set_aside else {}


def _build_command(handover: Handover, act: Act) -> Entry:
    """Build the command that an approved handover runs on behalf of its requester."""
    fields = {
        "body": handover.body,
        "place": handover.place,
        "person": handover.person,
        "agreed": handover.agreed,
        "since": handover.since,
    }
    if handover.leaves:
        return EndAppointment(act=act, asked_by=handover.asked_by, until=handover.until, takes_part=False, **fields)
    fields |= {"decision": handover.decision or "", "outgoing": handover.outgoing or ""}
    return Appoint(act=act, asked_by=handover.asked_by, until=handover.until, takes_part=False, **fields)


def record_change(
    tx: Transaction, command: Appoint | EndAppointment
) -> Appointed | AppointmentEnded | HandoverAsked | FieldErrors | Refusal:
    """Make the change or ask for its approval. The chair passes at once, because the meeting has chosen."""
    meeting = _load_electing_meeting(tx, command) if isinstance(command, Appoint) else None
    if meeting is None or not isinstance(command, Appoint):
        return change_places(tx, command)
    seat = _find_seat_to_join(tx, meeting, command) if command.takes_part else None
    result = change_places(tx, command)
    if not isinstance(result, Appointed | HandoverAsked) or result.succession is None:
        return result
    if seat is not None:
        joining = replace(command, place=f"seat:{seat}", since=_get_day(meeting), until="", decision="")
        start_appointment(tx, meeting.body, joining)
        present = {seat: PresenceState.PRESENT.value}
        note_others(tx, NoteOthers(act=command.act, meeting=meeting.meeting.id, seats=present))
    office, election = find_office_seat(meeting.terms, command.place), tx.decision(command.decision)
    if election is None or office not in meeting.terms.may_preside:
        return result
    seated = seat_officer(tx, meeting.meeting.id, election, office, command.person)
    presides = seated.presides if seated.presides or office == meeting.terms.chair else None
    return replace(result, succession=replace(result.succession, presides=presides, set_aside=seated.set_aside))


def _load_electing_meeting(tx: Transaction, command: Appoint) -> MeetingFacts | None:
    """Return the meeting that made an appointment, if it is still going on and the appointment applies to it."""
    tabled = tx.tabled(command.decision) if command.decision else None
    meeting = load_meeting(tx, tabled.meeting) if tabled else None
    if meeting is None or meeting.body.id != command.body or meeting.sitting.state is not SittingState.SITTING:
        return None
    return meeting if command.since <= _get_day(meeting) else None


def _get_day(meeting: MeetingFacts) -> str:
    return day_of(meeting.meeting.held_at, ZoneInfo(meeting.terms.time_zone)).isoformat()


def _find_seat_to_join(tx: Transaction, meeting: MeetingFacts, command: Appoint) -> str | None:
    """Return the ordinary seat in which someone from outside can take part until their office begins."""
    body = tx.body(command.body) or meeting.body
    terms = tx.terms(body.terms)
    holders, elections = forecast_holders(tx, body.id, terms, _get_day(meeting), tx.handovers(body.id))
    if command.person in holders.values() or open_at(tx, meeting.meeting.id):
        return None
    taken = {seat for seat, person in (*holders.items(), *meeting.holders.items(), *meeting.in_post.items()) if person}
    office = command.place.removeprefix("seat:")
    seats = seat_elected(terms, holders, elections)[0]
    return find_free_seat(terms, seats, taken, after=office) if office in terms.seat_ids else None
