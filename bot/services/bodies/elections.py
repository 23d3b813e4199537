"""Put elections into effect when they are due, cancel those that have fallen, and end offices that have run out."""

from __future__ import annotations

from dataclasses import replace
from zoneinfo import ZoneInfo

from bot.rules.terms.parts import Terms
from bot.services.bodies.election_results import has_fallen
from bot.services.bodies.handover_requests import describe_request, queue_request, seconders
from bot.services.bodies.holders import (
    Place,
    Term,
    cancel,
    current,
    enrol,
    leave,
    list_due_elections,
    list_expired_offices,
    list_fallen,
    tell_not_appointed,
)
from bot.services.bodies.moving import Reseated, get_membership_end, map_current_posts, reseat
from bot.services.bodies.seating import Election, find_free_seat, find_promised, seat_elected
from bot.services.bodies.secretary_role import map_secretary_seats
from bot.services.people.came import get_first_day
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.places import list_ordinary_seats
from storage.facts import Appointment, AppointmentState, Body, PlaceKind
from storage.facts.bodies import HandoverState
from storage.transaction import Transaction


def cancel_fallen(tx: Transaction, body: Body) -> None:
    """Cancel the elections, agreed or not, whose motions no longer stand. The caller must lock the body.

    Someone who has already taken office may have acted in it, so they stay until a second person agrees a change.
    """
    for post in list_fallen(tx, body):
        if post.state is AppointmentState.COMING:
            cancel(tx, post)
            tell_not_appointed(tx, body, post, "fell")
        else:
            tx.update_appointment(post.id, decision=None)
            tx.log(body.id, "sweep:appointment:questioned", {"appointment": post.id, "motion": post.decision})
            tell_not_appointed(tx, body, post, "in-office")
    for handover in tx.handovers(body.id):
        if has_fallen(tx, handover.decision):
            data, asked = describe_request(tx, body, handover) | {"state": "fell"}, seconders(tx, handover)
            tx.answer_handover(handover.id, HandoverState.DECLINED, "", tx.now())
            tx.log(body.id, "slack:handover:answered", {"handover": handover.id, "agreed": False, "why": "fell"})
            for person in asked:
                queue_request(tx, body, person, data)
            tell_not_appointed(tx, body, handover, "fell")


def apply_elections(tx: Transaction, body: Body) -> Reseated:
    """Apply all that is due together, so that only the final seats are recorded. The caller must lock the body."""
    terms, due, expired = tx.terms(body.terms), list_due_elections(tx, body), list_expired_offices(tx, body)
    if not due and not expired:
        return Reseated()
    holders, promised = tx.holders(body.id), find_promised(terms, tx.appointments(body.id))
    after, failed = seat_elected(terms, holders, [Election.from_appointment(post) for post in due], promised)
    winners = {post.place: post for post in due if after.get(post.place) == post.person}
    for post in expired:
        seat = find_free_seat(terms, after, promised, after=post.place)
        if post.place not in winners and after[post.place] and seat:
            after |= {post.place: None, seat: post.person}
    elected = [post for post in winners.values() if holders.get(post.place) != post.person]
    for post in due:
        if post not in elected:
            cancel(tx, post)
        if Election.from_appointment(post) in failed:
            tell_not_appointed(tx, body, post, "no-place")
    posts = map_current_posts(tx, body.id)
    renewed = [_renew(tx, terms, posts[post.place], post) for post in winners.values() if post not in elected]
    secretaries = map_secretary_seats(tx, body.id, terms)
    changes = reseat(tx, body, after, elected)
    for seat, secretary in secretaries.items():
        if after[seat] not in (None, secretary) and _was_any_agreed(tx, body, elected):
            _pass_secretariat(tx, secretary, map_current_posts(tx, body.id)[seat])
    return replace(changes, elected=(*changes.elected, *renewed))


def _was_any_agreed(tx: Transaction, body: Body, elections: list[Appointment]) -> bool:
    """An election had no second person if the role carried no powers when it was entered."""
    agreed = {(row.place, row.person, row.decision) for row in tx.agreed_handovers(body.id)}
    return any((f"seat:{post.place}", post.person, post.decision) in agreed for post in elections)


def _pass_secretariat(tx: Transaction, outgoing: str, successor: Appointment) -> None:
    """Move the secretary's powers to the member who has just become Secretary. Any other secretary keeps theirs."""
    place = Place(body=successor.body, kind=PlaceKind.OFFICE, name=SECRETARIAT)
    held = current(tx, place)
    if all(post.person != successor.person for post in held):
        made = enrol(tx, place, successor.person, Term(since=successor.since, agreed=successor.agreed))
        data = {"appointment": made.id, "kind": made.kind.value, "place": made.place, "person": made.person}
        tx.log(made.body, "sweep:appointment:begun", data)
    for post in held:
        if post.person == outgoing:
            leave(tx, post, successor.agreed)


def _renew(tx: Transaction, terms: Terms, post: Appointment, election: Appointment) -> Appointment:
    """Give a re-elected officer's appointment its new last day, and return the election as it is announced."""
    member_until = get_membership_end(terms, post) if list_ordinary_seats(terms) or post.ended_why else None
    until = min(filter(None, (election.until, member_until)), default="")
    tx.update_appointment(
        post.id,
        until=until,
        decision=election.decision,
        member_since=get_first_day(post, ZoneInfo(terms.time_zone)).isoformat(),
        member_until=member_until,
        ended_why=post.ended_why if until == member_until else "",
    )
    tx.log(post.body, "slack:appointment:renewed", {"appointment": post.id, "until": until})
    return replace(election, state=post.state, until=until)
