"""Put elections into effect when they are due, undo those that have fallen, and end offices that have run out.

An election that moves an office to another seat makes a new version of the terms.
"""

import json
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, datetime
from itertools import dropwhile
from typing import Any
from zoneinfo import ZoneInfo

from bot.rules.days.dates import begins
from bot.rules.facts.record import Choice
from bot.rules.terms.offices import find_office_seat, map_offices
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.bodies.handover_requests import describe_request, queue_request, seconders
from bot.services.bodies.holders import (
    Place,
    Reseated,
    Term,
    cancel,
    current,
    enrol,
    get_membership_end,
    leave,
    list_due_elections,
    list_due_moves,
    list_expired_offices,
    list_fallen,
    map_current_posts,
    pass_on_requests,
    reseat,
    tell_not_appointed,
    today,
)
from bot.services.bodies.seating import (
    LEAVES,
    OFFICE_PLACES,
    Election,
    build_terms,
    find_free_seat,
    find_own_seat,
    find_promised,
    has_fallen,
    is_office_move,
    map_secretary_seats,
    move_office,
    seat_elected,
)
from bot.services.corrections.confirming import log_entered
from bot.services.corrections.meeting_record import Edits, list_closed_motions
from bot.services.corrections.motions import Poll, recount_motion, take_poll
from bot.services.decisions.casting_vote import review_ties
from bot.services.decisions.confirming import settle_entry
from bot.services.decisions.reopening import redraw_earlier
from bot.services.meetings.attendance import noted
from bot.services.meetings.chairing import notify_chairs
from bot.services.participants.attendance_history import get_first_day
from bot.services.participants.body_roles import list_ordinary_seats
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts, dispersed, was_observed
from bot.services.participants.meeting_roles import JUST_AFTER, after_votes, load_meeting, open_at
from bot.services.participants.presiding import presides_there
from bot.services.results.facts import DecisionFacts
from bot.services.results.rules_input import load_facts
from bot.services.shared_writes.messages import refresh_result
from bot.services.shared_writes.sittings import change
from storage.facts import Appointment, AppointmentState, Body, Decision, Draft, PlaceKind, Version
from storage.facts.around_meetings import Chairing
from storage.facts.bodies import Handover, HandoverState
from storage.facts.record_corrections import ChairChange, CorrectionState, RecordCorrection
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
            recounted = tx.decision(motion.id) or motion
            refresh_result(tx, recounted)  # Other corrections log the same events, and have a notice of their own.
            redraw_earlier(tx, recounted)
