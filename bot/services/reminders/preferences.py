"""Each person's notification setting: everything, only requests, or requests in one morning digest."""

from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from enum import StrEnum

from bot.rules.days.dates import DAY
from bot.rules.days.reminders import RungKind, morning, next_morning
from bot.rules.facts.record import Channel
from bot.services.checks.permissions import Role
from bot.services.duties.duty import Duty
from bot.services.participants.body_roles import bodies_of
from bot.services.participants.contacts import clocks_of
from bot.services.participants.meeting_roles import days_off
from bot.services.reminders.reminders import Call, into_digest, not_gone, owed_now
from bot.services.results.periods import is_signature_urgent, is_urgent
from storage.facts import Act, Body, DecisionState, Notices, Person, PersonKind
from storage.message_keys import make_key
from storage.message_kinds import get_weight
from storage.message_traits import Weight
from storage.queries.inbox import service_result
from storage.transaction import Transaction

TIME_TO_ACT = timedelta(hours=4)
"""A request does not wait for the morning digest if it is due sooner than this after the digest."""


class Way(StrEnum):
    """How a message is delivered under its recipient's notification setting."""

    SENT = "sent"
    IN_THE_MORNING = "in-the-morning"
    NOT_SENT = "not-sent"
    LEFT_TO_CHANNEL = "left-to-channel"
    """Sent only if its reader is not in the channel."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ChooseNotices:
    act: Act
    notices: Notices


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class NoticesChosen:
    notices: str


@dataclass(frozen=True, slots=True, kw_only=True)
class NoticesQuery:
    """A query for the requester's notification setting."""

    act: Act


@dataclass(frozen=True, slots=True, kw_only=True)
class WayQuery:
    """A message to the acting person, described by its type and its body, decision or meeting."""

    act: Act
    kind: str
    body: str
    decision: str = ""
    meeting: str = ""
    key: str = ""
    """The message's key in the outbox."""


def choose_notices(tx: Transaction, command: ChooseNotices) -> NoticesChosen:
    """Store the acting person's notification setting."""
    person = tx.act.person
    profile = tx.person(person) or Person(team=tx.team, id=person, name=person)
    if _get_choice(profile) is not command.notices:
        tx.put_person(replace(profile, notices=command.notices, has_chosen_notices=True))
        tx.log("", "slack:person:notices", {"person": person, "notices": command.notices.value})
    return NoticesChosen(notices=command.notices.value)


def notices_of(tx: Transaction, query: NoticesQuery) -> Notices:
    """Return the person's choice or, if they have made none, the default for their part in any committee."""
    profile = tx.person(query.act.person)
    if (choice := _get_choice(profile)) is not None:
        return choice
    is_member = any(_is_member_in_slack(tx, body.id, profile) for body in bodies_of(tx, query.act.person))
    return Notices.OWED if is_member else Notices.ALL


def has_chosen_notices(tx: Transaction, query: NoticesQuery) -> bool:
    return _get_choice(tx.person(query.act.person)) is not None


def _get_choice(profile: Person | None) -> Notices | None:
    if profile is None or (profile.notices is Notices.ALL and not profile.has_chosen_notices):
        return None
    return profile.notices


def _is_member_in_slack(tx: Transaction, body: str, profile: Person | None) -> bool:
    """A secretary is left out, because results bring them work."""
    if profile is None or profile.kind is PersonKind.OUTSIDE:
        return False
    return body in dict(tx.seats_of(profile.id)) and profile.id not in tx.officers(body, Role.SECRETARIAT)


def _repeats_channel(tx: Transaction, query: WayQuery) -> bool:
    """Return whether a message gives a member the result of a vote, and has nothing for them that the channel lacks.

    It has more if they started it, or a vote of theirs was not counted. One with a longer key has a reason of its own,
    such as a channel that can't be reached.
    """
    person = query.act.person
    decision = tx.decision(query.decision) if query.key == make_key("result-notice", query.decision, person) else None
    if decision is None or decision.channel is not Channel.REMOTE or decision.outcome is None:
        return False
    if decision.opened_by == person:
        return False
    seats = set(tx.elector_seats(decision.id, person))
    if refused := decision.outcome.refused:
        seats.update(ballot.seat for ballot in tx.ballots(decision.id) if ballot.cast_by == person)
    return seats.isdisjoint(refused) and _is_member_in_slack(tx, decision.body, tx.person(person))


def way_of(tx: Transaction, query: WayQuery) -> Way:
    """Return whether a message is sent now, held for the morning digest, or dropped as unwanted news."""
    wants, weight = _get_choice(tx.person(query.act.person)), get_weight(query.kind)
    if wants is None:
        return Way.LEFT_TO_CHANNEL if _repeats_channel(tx, query) else Way.SENT
    if wants is Notices.ALL or weight is Weight.ALWAYS:
        return Way.SENT
    if weight is Weight.NEWS:
        return Way.NOT_SENT
    body = tx.body(query.body)
    if wants is Notices.OWED or body is None:
        return Way.SENT
    _, at = _find_next_morning(tx, body, query.act.person)
    due = _find_deadline(tx, query)
    return Way.IN_THE_MORNING if due is None or at + TIME_TO_ACT <= due else Way.SENT


def put_off(tx: Transaction, query: WayQuery) -> bool:
    """Add the duties that a message asks for to the next morning's digest.

    Return False if there are none, in which case the message must be sent now.
    """
    body, person, now = tx.body(query.body), query.act.person, tx.now()
    duties = [duty for duty in owed_now(tx, body, now) if _is_asked(duty, query)] if body is not None else []
    if body is None or not duties:
        return False
    terms = tx.terms(body.terms)
    slot, zone = _find_next_morning(tx, body, person), clocks_of(tx.person(person), terms)
    day, at = not_gone(tx, person, slot, zone, days_off(terms, now))
    for duty in duties:
        into_digest(tx, Call(owed=duty, kind=RungKind.OWNER, rung_on=day, person=person, zone=zone, day=day), at)
    return True


def _is_asked(owed: Duty, query: WayQuery) -> bool:
    """Return whether the duty is one that the message asks its recipient to do."""
    if query.act.person not in owed.owners:
        return False
    return owed.decision == query.decision if query.decision else owed.meeting == query.meeting


def _find_next_morning(tx: Transaction, body: Body, person: str) -> tuple[date, datetime]:
    """Return the person's next working day that has not yet begun, and when its messages may be sent."""
    now, terms = tx.now(), tx.terms(body.terms)
    zone = clocks_of(tx.person(person), terms)
    today = now.astimezone(zone).date()
    ahead = morning(today, zone) if now < morning(today, zone) else morning(today + DAY, zone)
    return next_morning(ahead, zone, days_off(terms, now))


def _find_deadline(tx: Transaction, query: WayQuery) -> datetime | None:
    """Return when a message must be read by. Urgent business and motions at a meeting are due at once."""
    decision = tx.decision(query.decision) if query.decision else None
    if decision is not None and decision.channel is not Channel.REMOTE:
        return tx.now()
    if decision is not None and decision.state is DecisionState.OPEN:
        return tx.now() if is_urgent(tx.terms_on(decision), decision) else decision.closes_at
    if decision is not None:
        is_due = query.kind == "signature-request" and is_signature_urgent(tx.terms_on(decision), decision)
        return tx.now() if is_due else None
    meeting = tx.meeting(query.meeting) if query.meeting else None
    return None if meeting is None else meeting.held_at
