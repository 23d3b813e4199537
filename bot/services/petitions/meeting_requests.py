"""Members have a meeting called: enough of them ask, whoever may call it has so many days, and then they may."""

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
from bot.services.people.in_body import bodies_for, body_asked, roles_in, those_presiding
from bot.services.people.on_decision import SECRETARIAT
from bot.services.votes.petitions import asking, back, begin_petition, enough, show, told_of, vacant_in
from storage.facts import Act
from storage.facts.petitions import Wanted
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import date

    from bot.rules.terms.parts import Terms
    from storage.facts import Body, Meeting
    from storage.facts.petitions import Petition
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AskForMeeting:
    """`title`: what it is to be about."""

    act: Act
    body: str
    title: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AskingQuery:
    """Of `body`, of the one that meets in `channel`, or of the first in which whoever asks may."""

    act: Act
    body: str = ""
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class AskingBrief:
    """`needed`: how many members it takes; `days`: how long whoever may call it has; None: as long as they like."""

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
    """The body in which whoever asks may have a meeting called; None where there is none."""
    named = body_asked(tx, query.body, query.channel)
    for body in (named,) if named is not None else bodies_for(tx, query.act.person):
        terms = tx.terms(body.terms)
        said, rule = terms.meetings.on_request, terms.supports.get(MEETING)
        if said is None or rule is None or check_role("petition", roles_in(tx, body, query.act.person), terms):
            continue
        needed = enough_ask(terms, rule, (), vacant_in(tx, terms, body.id)).facts.get("needed")
        days = said.within_days if said.themselves else None
        return AskingBrief(body=body, terms=terms, needed=int(str(needed or 0)), days=days)
    return None


def ask_for_meeting(tx: Transaction, command: AskForMeeting) -> MeetingAsked | FieldErrors | Refusal:
    """Put it before the members that one of them wants a meeting; each can join by one tap."""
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
    if (wrong := check_words(title, name="title", limit=TITLE_LIMIT)) is not None:
        return FieldErrors(errors={"title": wrong})
    petition = begin_petition(tx, body, Wanted.MEETING, title)
    back(tx, body, petition)
    weigh_meeting(tx, body, petition)
    return MeetingAsked(petition=petition.id)


def ask_chair_for_meeting(tx: Transaction, command: AskForMeeting) -> MeetingAsked | FieldErrors | Refusal:
    """Pass a member's request for a meeting to the Chair. It binds no one, so no petition is stored."""
    body = tx.body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    finding = check_role("petition", roles_in(tx, body, command.act.person), tx.terms(body.terms))
    if finding is not None:
        return refuse_in(tx, "petition", finding, body=body.id)
    title = clean_text(command.title)
    if (problem := check_words(title, name="title", limit=TITLE_LIMIT)) is not None:
        return FieldErrors(errors={"title": problem})
    data = {"wants": Wanted.MEETING.value, "by": command.act.person, "title": title, "body": body.name, "call": body.id}
    for person in those_presiding(tx, body):
        notify_about_body(tx, "petition-due", body, person, tx.new_id(), data=data)
    return MeetingAsked(petition="")


def weigh_meeting(tx: Transaction, body: Body, petition: Petition) -> None:
    """Show who asks for it; once they are enough, tell those who may call it."""
    terms = tx.terms(body.terms)
    found = enough(tx, terms, petition)
    if petition.enough_at is not None or found is None or not found.met:
        show(tx, body, petition, **_until(terms, petition))
        return
    petition = replace(petition, enough_at=tx.now())
    tx.update_petition(petition.id, enough_at=petition.enough_at)
    tx.log(body.id, "slack:petition:enough", {"petition": petition.id, "count": len(asking(tx, petition))})
    _tell(tx, body, terms, petition, **_until(terms, petition))


def callers(tx: Transaction, body: Body, terms: Terms) -> tuple[str, ...]:
    """Who may call the meeting that members can ask for; where nobody is there who could, whoever presides."""
    said = terms.meetings.on_request
    kind = terms.meetings.kinds.get(said.kind) if said else None
    by = () if kind is None else kind.called_by
    found = [who for seat, who in tx.holders(body.id).items() if who and is_one_of(terms, seat, by)]
    found += tx.officers(body.id, SECRETARIAT) if Actor.SECRETARIAT in by else ()
    return tuple(dict.fromkeys(found)) or those_presiding(tx, body)


def last_day(terms: Terms, petition: Petition) -> date | None:
    """Until when it is with them; None where too few ask yet, or it stays with them for good."""
    if petition.enough_at is None:
        return None
    on = day_of(petition.enough_at, ZoneInfo(terms.time_zone))
    return last_day_to_call(terms, on, days_off(terms, petition.enough_at))


def meetings_wanted(tx: Transaction, body: str) -> tuple[Petition, ...]:
    """Meetings for which enough members have asked, and that nobody has called."""
    found = tx.petitions_open(body)
    return tuple(one for one in found if one.wants is Wanted.MEETING and one.enough_at is not None)


def asked_for(tx: Transaction, body: Body, terms: Terms) -> Asked | None:
    """The first of them, as the rules weigh who may call it."""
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
    """A meeting that members want, and of which kind; None where it was called, or there is nothing of the sort."""
    found = tx.petition(query.petition)
    body = tx.body(found.body) if found else None
    said = tx.terms(body.terms).meetings.on_request if body else None
    if found is None or said is None or found.answered_at is not None or found.enough_at is None:
        return None
    return found, said.kind


def answer_with(tx: Transaction, body: Body, terms: Terms, meeting: Meeting) -> None:
    """The meeting that was called is the one that members asked for."""
    said = terms.meetings.on_request
    if said is None or said.kind != meeting.kind:
        return
    for one in meetings_wanted(tx, body.id):
        done = replace(one, answered_at=tx.now(), became=meeting.id)
        tx.update_petition(one.id, answered_at=done.answered_at, became=done.became)
        tx.log(body.id, "slack:petition:answered", {"petition": one.id, "meeting": meeting.id})
        _tell(tx, body, terms, done, held_at=meeting.held_at.isoformat())


def _until(terms: Terms, petition: Petition) -> dict[str, object]:
    day = last_day(terms, petition)
    said = terms.meetings.on_request
    return {} if day is None else {"until" if said and said.themselves else "due": day.isoformat()}


def _tell(tx: Transaction, body: Body, terms: Terms, petition: Petition, **more: object) -> None:
    """The channel, and those who may call it: with a button until it is called."""
    show(tx, body, petition, **more)
    told = told_of(tx, body, petition, **more)
    for person in callers(tx, body, terms):
        notify_about_body(tx, "petition-due", body, person, petition.id, data=told, anew=True)
