"""Work out who may change an appointment and who can approve a handover, and keep the requests up to date.

A handover can be agreed only while the person who asked for it may still make it.
"""

from dataclasses import asdict, replace
from itertools import takewhile
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of
from bot.rules.facts.findings import Finding
from bot.rules.terms.offices import map_offices
from bot.rules.terms.parts import Terms
from bot.rules.terms.titles import label_seats
from bot.services.bodies.seating import (
    LEAVES,
    OFFICE_PLACES,
    Election,
    forecast_holders,
    forecast_move,
    forecast_succession,
    get_title,
    is_awaited,
    list_requests_beside,
    map_secretary_seats,
    seat_elected,
)
from bot.services.checks.permissions import check_role
from bot.services.participants.body_roles import get_officer_roles, in_charge, list_ordinary_seats, may_sit
from bot.services.participants.contacts import are_independent
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.seats import is_signatory, signing_office
from bot.services.results.signatories import bar_to_naming, naming_body
from bot.services.shared_writes.messages import describe_body, notify_about_body, retire_request
from storage.facts import Appointment, AppointmentState, Body, PlaceKind
from storage.facts.bodies import Handover
from storage.transaction import Transaction


def check_may_appoint(tx: Transaction, body: Body, place: str, *, by: str, person: str) -> Finding | None:
    """Return why `by` cannot give a place to `person`, who is "" if an appointment is being ended."""
    terms = tx.terms(body.terms)
    if is_signatory(terms, place):
        return bar_to_naming(tx, body, terms, by=by, person=person)
    return check_role("appointment", get_officer_roles(tx, body.id, terms, by), terms)


def is_still_recorder(tx: Transaction, body: Body, person: str, decision: str | None) -> bool:
    """Return whether a member only recorded a meeting's election. Another election may have ended their own office."""
    return bool(decision) and person in tx.holders(body.id).values()


def has_lapsed(tx: Transaction, body: Body, handover: Handover) -> bool:
    if is_still_recorder(tx, body, handover.asked_by, handover.decision):
        return False
    person = "" if handover.leaves else handover.person
    return check_may_appoint(tx, body, handover.place, by=handover.asked_by, person=person) is not None


def seconders(tx: Transaction, one: Handover) -> tuple[str, ...]:
    """Return the people who can currently approve a handover."""
    body = tx.body(one.body)
    return () if body is None else list_approvers(tx, one.asked_by, *list_uninvolved(tx, body, one))


def list_approvers(tx: Transaction, asker: str, officers: set[str], members: set[str]) -> tuple[str, ...]:
    """Return the officers who can answer and are independent of the requester, or else the members who are."""
    reachable = (person for person in officers | members if may_sit(tx.person(person)))
    independent = {person for person in reachable if are_independent(tx, asker, person)}
    return tuple(sorted(officers & independent or independent))


def list_uninvolved(tx: Transaction, body: Body, handover: Handover) -> tuple[set[str], set[str]]:
    """Return the officers and the members who neither ask for a change, nor gain or lose by it."""
    home = _find_approving_body(tx, body, handover)
    involved = {handover.asked_by, handover.person, *list_leavers(tx, handover)}
    chairs, secretariat = in_charge(tx, home.id, tx.terms(home.terms))
    members = {person for person in tx.holders(home.id).values() if person}
    return {*chairs, *secretariat} - involved, members - involved


def _find_approving_body(tx: Transaction, body: Body, handover: Handover) -> Body:
    """Return the handover's own body or, for a signatory, the body that names the signatories."""
    terms = tx.terms(body.terms)
    return naming_body(tx, body, terms) if handover.place == f"office:{signing_office(terms)}" else body


def list_leavers(tx: Transaction, handover: Handover) -> tuple[str, ...]:
    """Return the people who would lose the place."""
    if handover.place in OFFICE_PLACES and (body := tx.body(handover.body)) is not None:
        seat = map_offices(tx.terms(body.terms)).get(OFFICE_PLACES[handover.place], "")
        return tuple(filter(None, [tx.holders(body.id).get(seat)]))
    held = _list_holders(tx, handover)
    if handover.leaves:
        return tuple(post.person for post in held if handover.person in ("", post.person))
    return tuple(post.person for post in held if post.kind is not PlaceKind.OFFICE or handover.outgoing == LEAVES)


def list_continuing(tx: Transaction, handover: Handover) -> tuple[str, ...]:
    """Return the people who would keep an office, and share it with the person who is appointed."""
    if handover.leaves or handover.outgoing == LEAVES:
        return ()
    officers = (post for post in _list_holders(tx, handover) if post.kind is PlaceKind.OFFICE)
    return tuple(post.person for post in officers if not post.until or post.until >= handover.since)


def _list_holders(tx: Transaction, handover: Handover) -> list[Appointment]:
    current = (post for post in tx.appointments(handover.body) if post.state is AppointmentState.CURRENT)
    return [post for post in current if _is_same_place(handover, post)]


def _is_same_place(handover: Handover, appointment: Appointment) -> bool:
    return handover.place == f"{appointment.kind.value}:{appointment.place}"


def refresh_handover_requests(tx: Transaction, changed: Appointment, *, has_successor: bool = False) -> None:
    """After an appointment starts or ends, ask those who can now approve, and remove everyone else's buttons."""
    for body in tx.bodies():
        for handover in tx.handovers(body.id):
            if changed.body in (body.id, _find_approving_body(tx, body, handover).id):
                # Ask no one new halfway through a succession, or about a handover that is being carried out.
                is_applying = _is_same_place(handover, changed) and (
                    changed.kind is PlaceKind.SEAT or handover.person in ("", changed.person)
                )
                _refresh(tx, body, handover, changed.person, asks_more=not (has_successor or is_applying))


def _refresh(tx: Transaction, body: Body, handover: Handover, changed_person: str, *, asks_more: bool) -> None:
    home, is_lapsed = _find_approving_body(tx, body, handover), has_lapsed(tx, body, handover)
    approvers = () if is_lapsed else seconders(tx, handover)
    current = describe_request(tx, body, handover)
    for person in filter(None, {*tx.holders(home.id).values(), *tx.officers(home.id, SECRETARIAT), changed_person}):
        sent = (message.data for message in tx.messages_to(person, body.id, None) if message.kind == "handover-asked")
        earlier = next((dict(data) for data in sent if data["handover"] == handover.id), None)
        if person in approvers and asks_more:
            if earlier is not None and earlier["state"] != current["state"]:
                retire_request(tx, "handover-asked", handover.id, person)
            queue_request(tx, body, person, current)
        elif earlier is not None:
            state = earlier["state"] if person in approvers else "lapsed" if is_lapsed else "moved"
            queue_request(tx, body, person, earlier | {"state": state})


def queue_request(tx: Transaction, body: Body, person: str, data: dict[str, object]) -> None:
    """Queue the approval request for a person, or update it once it has been answered."""
    notify_about_body(tx, "handover-asked", body, person, str(data["handover"]), data=data, anew=True)


def describe_request(tx: Transaction, body: Body, handover: Handover) -> dict[str, object]:
    """Return the data for the messages about a handover. For a change of office, it says what becomes of the holder."""
    terms = tx.terms(body.terms)
    data = describe_handover(body, terms, handover, list_leavers(tx, handover))
    data["continuing"] = list(list_continuing(tx, handover))
    seat = handover.place.removeprefix("seat:")
    if handover.outgoing is None or (seat not in terms.seat_by_id and handover.place not in OFFICE_PLACES):
        return data
    earlier = takewhile(lambda other: other.id != handover.id, tx.handovers(body.id))
    today = day_of(tx.now(), ZoneInfo(terms.time_zone)).isoformat()
    day = handover.since or today
    if office := OFFICE_PLACES.get(handover.place):
        succession = forecast_move(tx, body, office, handover.person, outgoing=handover.outgoing, requests=earlier)
    else:
        holders, elections = forecast_holders(tx, body.id, terms, day, earlier)
        election = Election(seat, handover.person, handover.outgoing)
        succession = forecast_succession(terms, holders, elections, election, map_secretary_seats(tx, body.id, terms))
    if succession is None:
        return data
    if succession.is_stopgap and not office and list_requests_beside(tx, body.id, handover.decision):
        after, _ = seat_elected(terms, *forecast_holders(tx, body.id, terms, day, tx.handovers(body.id)))
        final = next((seat for seat, person in after.items() if person == succession.outgoing), "")
        if final in list_ordinary_seats(terms):  # Another election fills the office that they would have taken.
            succession = replace(succession, stays_as=get_title(terms, final), is_stopgap=False)
    succession = replace(succession, waits=is_awaited(tx, handover.decision))
    return data | {"succession": asdict(succession), "is_later": day > today, "moves_office": bool(office)}


def describe_handover(body: Body, terms: Terms, handover: Handover, leaving: tuple[str, ...]) -> dict[str, object]:
    kind, _, place = handover.place.partition(":")
    return {
        **describe_body(body, terms),
        "handover": handover.id,
        "by": handover.asked_by,
        "leaves": handover.leaves,
        "person": handover.person,
        "leaving": list(leaving),
        "place": place,
        "title": label_seats(terms).get(place, "") if kind == PlaceKind.SEAT else "",
        "since": handover.since,
        "agreed": handover.agreed,
        "state": handover.state.value,
        "answered_by": handover.answered_by or "",
    }
