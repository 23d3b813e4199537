"""Handle members' petitions for a meeting.

Once enough members ask, those who may call it have a set period to do so. The terms may then let the members call it.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import is_one_of
from bot.rules.conduct.support import Asked, enough_ask, last_day_to_call
from bot.rules.days.local_times import day_of
from bot.rules.facts.findings import Refusal
from bot.rules.schema.basics import Actor
from bot.rules.terms.supporting import MEETING
from bot.services.common.fields import TITLE_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.messages import notify_about_body
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.at_meeting import days_off
from bot.services.people.chairs_deputy import add_deputies
from bot.services.people.in_body import bodies_for, body_asked, roles_in, those_presiding
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.seats import seated_under
from bot.services.votes.petitions import asking, back, begin_petition, enough, show, told_of, vacant_in
from storage.facts import Act
from storage.facts.petitions import Petition, Wanted
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import date

    from bot.rules.terms.parts import Terms
    from storage.facts import Body, Meeting
    from storage.transaction import Transaction

ORDINARY = "ordinary"
_SCHEDULED_KINDS = frozenset({ORDINARY, "annual"})


@dataclass(frozen=True, slots=True, kw_only=True)
class AskForMeeting:
    """A request for a meeting. `title` is its subject."""

    act: Act
    body: str
    title: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AskingQuery:
    """Selects `body`, the body that meets in `channel`, or else the first in which the requester may petition."""

    act: Act
    body: str = ""
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class AskingBrief:
    """The rules for requesting a meeting. `needed` is the number of members who must ask.

    `days` is the period after which they may call it themselves, or None if they never may.
    """

    body: Body
    terms: Terms
    needed: int
    days: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class WantedQuery:
    act: Act
    petition: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingAsked:
    petition: str


def where_to_ask(tx: Transaction, query: AskingQuery) -> AskingBrief | None:
    """Return the body in which the requester may petition for a meeting, with its rules, or None."""
    named = body_asked(tx, query.body, query.channel)
    for body in (named,) if named is not None else bodies_for(tx, query.act.person):
        terms = tx.terms(body.terms)
        on_request, rule = terms.meetings.on_request, terms.supports.get(MEETING)
        if on_request is None or rule is None or check_role("petition", roles_in(tx, body, query.act.person), terms):
            continue
        needed = enough_ask(terms, rule, (), vacant_in(tx, terms, body.id)).facts.get("needed")
        days = on_request.within_days if on_request.themselves else None
        return AskingBrief(body=body, terms=terms, needed=int(str(needed or 0)), days=days)
    return None


def ask_for_meeting(tx: Transaction, command: AskForMeeting) -> MeetingAsked | FieldErrors | Refusal:
    """Start a petition for a meeting, with the actor as its first supporter, and show it for others to join."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    finding = check_role("petition", roles_in(tx, body, command.act.person), terms)
    if finding is None and terms.meetings.on_request is None:
        finding = not_met(terms, "no-meeting-on-request", "meeting")
    if finding is not None:
        return refuse_in(tx, "petition", finding, body=body.id)
    title = clean_text(command.title)
    if (problem := check_words(title, name="title", limit=TITLE_LIMIT)) is not None:
        return FieldErrors(errors={"title": problem})
    petition = begin_petition(tx, body, Wanted.MEETING, title)
    back(tx, body, petition)
    weigh_meeting(tx, body, petition)
    return MeetingAsked(petition=petition.id)


def weigh_meeting(tx: Transaction, body: Body, petition: Petition) -> None:
    """Show a meeting petition's supporters and, once there are enough, notify the people who may call it."""
    terms = tx.terms(body.terms)
    support = enough(tx, terms, petition)
    if petition.enough_at is not None or support is None or not support.met:
        show(tx, body, petition, **_describe_deadline(terms, petition))
        return
    petition = replace(petition, enough_at=tx.now())
    tx.update(Petition, petition.id, enough_at=petition.enough_at)
    tx.log(body.id, "slack:petition:enough", {"petition": petition.id, "count": len(asking(tx, petition))})
    _notify_callers(tx, body, terms, petition, **_describe_deadline(terms, petition))


def callers(tx: Transaction, body: Body, terms: Terms) -> tuple[str, ...]:
    """Return the people who may call a meeting that members request or, if there are none, those who preside."""
    on_request = terms.meetings.on_request
    return list_callers(tx, body, terms, on_request.kind if on_request else "") or those_presiding(tx, body)


def list_callers(tx: Transaction, body: Body, terms: Terms, kind: str) -> tuple[str, ...]:
    """Return the people whose role lets them call this kind of meeting, in the order of the terms."""
    by = terms.meetings.kinds[kind].called_by if kind in terms.meetings.kinds else ()
    holders = seated_under(tx, body.id, terms)
    members = filter(None, (holders.get(seat.id) for seat in terms.seats if is_one_of(terms, seat.id, by)))
    secretaries = tx.officers(body.id, SECRETARIAT) if Actor.SECRETARIAT in by else ()
    return tuple(dict.fromkeys((*add_deputies(tx, body.id, terms, members), *secretaries)))


def find_extra_meeting_kind(terms: Terms) -> str:
    """Return the kind of meeting for business that cannot wait. Without such a kind, it is another ordinary one."""
    kinds = terms.meetings.kinds
    return next((kind for kind in kinds if kind not in _SCHEDULED_KINDS), ORDINARY if ORDINARY in kinds else "")


def last_day(terms: Terms, petition: Petition) -> date | None:
    """Return the last day for calling a requested meeting, or None if it lacks support or there is no time limit."""
    if petition.enough_at is None:
        return None
    on = day_of(petition.enough_at, ZoneInfo(terms.time_zone))
    return last_day_to_call(terms, on, days_off(terms, petition.enough_at))


def meetings_wanted(tx: Transaction, body: str) -> tuple[Petition, ...]:
    """Return a body's meeting petitions that have enough support but for which no meeting has been called."""
    petitions = tx.petitions_open(body)
    return tuple(entry for entry in petitions if entry.wants is Wanted.MEETING and entry.enough_at is not None)


def asked_for(tx: Transaction, body: Body, terms: Terms) -> Asked | None:
    """Return the first outstanding meeting petition as input for the rule on who may call a meeting, or None."""
    wanted = next(iter(meetings_wanted(tx, body.id)), None)
    if wanted is None or wanted.enough_at is None:
        return None
    zone = ZoneInfo(terms.time_zone)
    return Asked(
        by=tuple(asking(tx, wanted)),
        on=day_of(wanted.enough_at, zone),
        today=day_of(tx.now(), zone),
        vacant=vacant_in(tx, terms, body.id),
        holidays=days_off(terms, wanted.enough_at),
    )


def wanted(tx: Transaction, query: WantedQuery) -> tuple[Petition, str] | None:
    """Return a meeting petition that has enough support and is unanswered, with the kind of meeting, or None."""
    petition = tx.get(Petition, query.petition)
    body = tx.body(petition.body) if petition else None
    on_request = tx.terms(body.terms).meetings.on_request if body else None
    if petition is None or on_request is None or petition.answered_at is not None or petition.enough_at is None:
        return None
    return petition, on_request.kind


def answer_with(tx: Transaction, body: Body, terms: Terms, meeting: Meeting) -> None:
    """Mark the outstanding meeting petitions as answered by a newly called meeting, if it is of the right kind."""
    on_request = terms.meetings.on_request
    if on_request is None or on_request.kind != meeting.kind:
        return
    for petition in meetings_wanted(tx, body.id):
        done = replace(petition, answered_at=tx.now(), became=meeting.id)
        tx.update(Petition, petition.id, answered_at=done.answered_at, became=done.became)
        tx.log(body.id, "slack:petition:answered", {"petition": petition.id, "meeting": meeting.id})
        _notify_callers(tx, body, terms, done, held_at=meeting.held_at.isoformat())


def _describe_deadline(terms: Terms, petition: Petition) -> dict[str, object]:
    day = last_day(terms, petition)
    on_request = terms.meetings.on_request
    return {} if day is None else {"until" if on_request and on_request.themselves else "due": day.isoformat()}


def _notify_callers(tx: Transaction, body: Body, terms: Terms, petition: Petition, **extra: object) -> None:
    """Update a petition in the channel, and send it to those who may call the meeting, with a button until then."""
    show(tx, body, petition, **extra)
    data = told_of(tx, body, petition, **extra)
    for person in callers(tx, body, terms):
        notify_about_body(tx, "petition-due", body, person, petition.id, data=data, anew=True)
