"""Put into effect the elections that move an office, as a new version of the terms."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from datetime import date
from typing import Any
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import begins
from bot.rules.terms.offices import map_offices
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.bodies.holders import (
    Place,
    Term,
    cancel,
    enrol,
    leave,
    list_due_moves,
    pass_on_requests,
    tell_not_appointed,
    today,
)
from bot.services.bodies.moving import map_current_posts
from bot.services.bodies.office_moves import OFFICE_PLACES, build_terms, find_own_seat, move_office
from bot.services.bodies.seating import LEAVES
from storage.facts import Appointment, AppointmentState, Body, Draft, Version
from storage.transaction import Transaction


def apply_office_moves(tx: Transaction, body: Body) -> tuple[list[Appointment], list[Appointment]]:
    """Return the elections that took effect, and the seats that outgoing officers left. The caller locks the body."""
    due = list_due_moves(tx, body)
    if not due:
        return [], []
    first, elected, left = map_offices(tx.terms(body.terms)), [], []
    for post in due:
        terms, seats = tx.terms(body.terms), map_current_posts(tx, body.id)
        before, own = map_offices(terms), find_own_seat(terms, tx.holders(body.id), post.person)
        after = move_office(before, post.place, own) if own and post.place in before else None
        if own is None or after is None or (written := build_terms(tx, body, terms, after)) is None:
            cancel(tx, post)
            tell_not_appointed(tx, body, post, "cannot-hold")
            continue
        if after != before:
            body = _add_versions(tx, body, post, tx.put_terms(*written))
        tx.end_appointment(post.id, by=tx.act.person, at=tx.now(), why="moved")
        data = {"appointment": post.id, "kind": post.kind.value, "place": post.place, "person": post.person}
        tx.log(body.id, "sweep:appointment:begun", data)
        old = before[post.place]
        if post.outgoing == LEAVES and old != own and old == first[post.place] and old in seats:
            leave(tx, seats[old], post.agreed)
            left.append(seats[old])
        pass_on_requests(tx, seats[own])
        elected.append(replace(post, state=AppointmentState.CURRENT, since=today(tx.now(), terms)))
    return elected, left


def undo_office_move(tx: Transaction, body: Body, post: Appointment, before: Terms) -> bool:
    """Return an office to the seat that had it `before` an election. Return False if today's terms rule that out."""
    terms, holders = tx.terms(body.terms), tx.holders(body.id)
    offices, seat = map_offices(terms), map_offices(before).get(post.place, "")
    if offices.get(post.place, seat) == seat:
        return True
    if (written := build_terms(tx, body, terms, move_office(offices, post.place, seat))) is None:
        return False
    if person := holders.get(seat):
        term = Term(since=today(tx.now(), terms), agreed=post.agreed, outgoing="")
        move = enrol(tx, Place(body=body.id, kind=post.kind, name=post.place), person, term, coming=True)
        tx.update(Appointment, move.id, entered_by=post.entered_by)
    else:
        _add_versions(tx, body, post, tx.put_terms(*written))
    return True


def _add_versions(tx: Transaction, body: Body, post: Appointment, sha: str) -> Body:
    """Put the new terms in force. Drafts, and approved changes that have yet to start, get the new officers too."""
    terms, versions = tx.terms(body.terms), sorted(tx.versions(body.id), key=lambda row: (row.holds_from, row.version))
    at = max(at for at, row in enumerate(versions) if row.terms == body.terms and row.holds_from <= tx.now())
    start = max(begins(date.fromisoformat(today(tx.now(), terms)), ZoneInfo(terms.time_zone)), versions[at].holds_from)
    author, confirmer = _find_author_and_confirmer(tx, post)
    agreed = replace(versions[at], agreed=post.agreed, entered_by=author, confirmed_by=confirmer)
    version = _store(tx, replace(agreed, terms=sha, holds_from=start))
    tx.update(Body, body.id, terms=sha)
    tx.log(body.id, "setup:terms:in-force", {"version": version.version, "terms": sha})
    for waiting in versions[at + 1 :]:
        written = _carry_over(tx, body, tx.terms(waiting.terms), sha)
        copy = tx.put_terms(*written) if written else waiting.terms
        _store(tx, replace(waiting, terms=copy, holds_from=max(start, waiting.holds_from)))
    for draft in (draft for draft in tx.drafts() if draft.body == body.id):
        with suppress(TermsError):
            if written := _carry_over(tx, body, read_terms(draft.terms, draft.fill), sha):
                tx.update(Draft, draft.id, terms=written[0], fill=written[1])
    tx.checkpoint(body.id)
    return replace(body, terms=sha)


def _find_author_and_confirmer(tx: Transaction, post: Appointment) -> tuple[str, str]:
    """Return who entered an election and who agreed it. The appointment itself names only the last of them."""
    requests = [
        request
        for request in tx.agreed_handovers(post.body)
        if OFFICE_PLACES.get(request.place) == post.place
        and (request.person, request.answered_by) == (post.person, post.entered_by)
    ]
    latest = max(requests, key=lambda request: request.asked_at, default=None)
    author = latest.asked_by if latest else post.entered_by
    return author, post.entered_by


def _carry_over(tx: Transaction, body: Body, later: Terms, sha: str) -> tuple[Any, Any] | None:
    """Return later terms with the officers of the terms `sha`, or None if they choose their own or can't have them."""
    is_same = map_offices(later) == map_offices(tx.terms(body.terms))
    return build_terms(tx, body, later, map_offices(tx.terms(sha))) if is_same else None


def _store(tx: Transaction, version: Version) -> Version:
    version = replace(version, version=len(tx.versions(version.body)) + 1, entered_at=tx.now())
    tx.add(version)
    data = {"version": version.version, "terms": version.terms, "holds_from": version.holds_from}
    tx.log(version.body, "setup:terms:agreed", data | {"agreed": tx.text(version.agreed)})
    return version
