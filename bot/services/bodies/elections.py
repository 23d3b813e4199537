"""Put elections into effect when they are due, undo those that have fallen, and end offices that have run out."""

from __future__ import annotations

import json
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
from bot.services.bodies.office_moves import is_office_move
from bot.services.bodies.office_versions import undo_office_move
from bot.services.bodies.seating import Election, find_free_seat, find_promised, seat_elected
from bot.services.bodies.secretary_role import map_secretary_seats
from bot.services.people.came import get_first_day
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.places import list_ordinary_seats
from storage.facts import Appointment, AppointmentState, Body, PlaceKind
from storage.facts.bodies import Handover, HandoverState
from storage.transaction import Transaction


def cancel_fallen(tx: Transaction, body: Body) -> Reseated:
    """Cancel or undo the elections whose motions no longer stand. The caller must lock the body."""
    ended, restored = list[Appointment](), list[Appointment]()
    while post := next(iter(list_fallen(tx, body)), None):
        if post.state is AppointmentState.COMING:
            cancel(tx, post)
            tell_not_appointed(tx, body, post, "fell")
        else:
            changes = _undo_election(tx, tx.body(body.id) or body, post)
            ended += (other for other in changes.ended if other.moved_to is None)
            restored += changes.elected
    for handover in tx.handovers(body.id):
        if has_fallen(tx, handover.decision):
            data, asked = describe_request(tx, body, handover) | {"state": "fell"}, seconders(tx, handover)
            tx.update(Handover, handover.id, state=HandoverState.DECLINED, answered_by="", answered_at=tx.now())
            tx.log(body.id, "slack:handover:answered", {"handover": handover.id, "agreed": False, "why": "fell"})
            for person in asked:
                queue_request(tx, body, person, data)
            tell_not_appointed(tx, body, handover, "fell")
    return Reseated(ended=tuple(ended), elected=tuple(restored))


def _undo_election(tx: Transaction, body: Body, post: Appointment) -> Reseated:
    """Take back an office from now on. What was done in it meanwhile stands."""
    motion, changes, is_undone = tx.decision(post.decision or ""), Reseated(), True
    tx.update(Appointment, post.id, decision=None)
    tx.log(body.id, "sweep:appointment:questioned", {"appointment": post.id, "motion": post.decision})
    if motion is not None and is_office_move(post):
        is_undone = undo_office_move(tx, body, post, tx.terms(motion.terms))
    elif motion is not None and post.entered_at < motion.opened_at:
        _renew(tx, tx.terms(body.terms), post, replace(post, until=_find_earlier_end(tx, post), decision=None))
    else:
        changes = _unseat(tx, body, post)
    tell_not_appointed(tx, body, post, "undone" if is_undone else "in-office")
    return changes


def _find_earlier_end(tx: Transaction, post: Appointment) -> str:
    """Return the last day that an officer had before their re-election, which only the audit log keeps."""
    events = (event for kind in ("made", "renewed") for event in tx.entries_of(post.body, f"slack:appointment:{kind}"))
    entries = (json.loads(event.bytes)["data"] for event in events)
    days = [data.get("until", "") for data in entries if data["appointment"] == post.id]
    return next((day for day in reversed(days) if day != post.until), "")


def _unseat(tx: Transaction, body: Body, post: Appointment) -> Reseated:
    """Put an officer back in their earlier place, and their predecessor back in office if they are still a member."""
    terms, posts, seats = tx.terms(body.terms), tx.appointments(body.id), map_current_posts(tx, body.id)
    moves = [move for move in reversed(posts) if move.moved_to and move.ended_at == post.began_at]
    stayed = (move for move in moves if move.moved_to in seats and seats[move.moved_to].person == move.person)
    former = next((move for move in stayed if move.place == post.place), None)
    taken = seats[str(former.moved_to)] if former else None
    if taken is not None and taken.began_at != post.began_at:
        taken = None  # They had that role already, and keep it.
    own = next((move.place for move in moves if move.person == post.person), None)
    after = {**tx.holders(body.id), post.place: None}

    def find_place() -> str | None:
        free = find_free_seat(terms, after, find_promised(terms, posts), after=post.place)
        return own if own in after and not after[own] else free

    # Someone who won another office keeps it, unless the officer would otherwise have no place.
    has_won_other = taken is not None and bool(taken.decision) and not has_fallen(tx, taken.decision)
    restored = []
    if former is not None and not (has_won_other and (own is None or find_place())):
        after |= {post.place: former.person} | ({taken.place: None} if taken else {})
        place = Place(body=body.id, kind=post.kind, name=post.place)
        term = Term(since=former.since, until=former.until, agreed=former.agreed)
        restored.append(enrol(tx, place, former.person, term, coming=True))
    if own is not None and (seat := find_place() or (taken.place if taken and restored else None)):
        after[seat] = post.person
    secretaries = map_secretary_seats(tx, body.id, terms)
    left = () if post.person in after.values() else (post,)
    if left:
        leave(tx, post, "term-over")
    changes = reseat(tx, body, after, restored)
    if restored and post.place in secretaries:
        _pass_secretariat(tx, post.person, changes.elected[0])
    return replace(changes, ended=(*left, *changes.ended))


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
    tx.update(
        Appointment,
        post.id,
        until=until,
        decision=election.decision,
        member_since=get_first_day(post, ZoneInfo(terms.time_zone)).isoformat(),
        member_until=member_until,
        ended_why=post.ended_why if until == member_until else "",
    )
    tx.log(post.body, "slack:appointment:renewed", {"appointment": post.id, "until": until})
    return replace(election, state=post.state, until=until)
