"""Ask for a meeting, by a petition, one member's request or a secretary's draft."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import is_one_of
from bot.rules.conduct.meetings import Asked, enough_ask, last_day_to_call, may_call_meeting
from bot.rules.days.dates import day_of
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.schema.basics import Actor
from bot.rules.terms.building import MEETING
from bot.rules.terms.parts import Terms
from bot.services.checks.fields import REASON_LIMIT, TITLE_LIMIT, FieldErrors, check_words, clean_text
from bot.services.checks.permissions import check_role, not_met
from bot.services.decisions.proposals import ProposalDeclined, check_can_withdraw, store_answer
from bot.services.participants.body_roles import bodies_for, body_asked, roles_in, those_presiding
from bot.services.participants.confidentiality import is_barred_from_matter, privy
from bot.services.participants.cover import is_in_force
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_roles import add_deputies, days_off, list_officers_cover
from bot.services.participants.seats import seated_under
from bot.services.shared_writes.messages import notify_about_body, retire_closed_request
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from bot.services.votes.petitions import asking, back, begin_petition, enough, show, told_of, vacant_in
from storage.facts import Act, Body, Meeting
from storage.facts.petitions import Petition, Wanted
from storage.facts.proposals import BY_MEETING, MATCHED, Proposal
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

ORDINARY = "ordinary"
_SCHEDULED_KINDS = frozenset({ORDINARY, "annual"})

_MESSAGE = "petition-due"
_DRAFT_FIELDS = ("starts_at", "zone", "lasts", "place", "matters", "consent")


# Handle members' petitions for a meeting.
# Once enough members ask, those who may call it have a set period to do so. The terms may then let the members call it.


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
    kinds = sorted(terms.meetings.kinds, key=lambda kind: kind != "urgent")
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


# One member's request for a meeting, or a secretary's draft of one.
# Unlike a petition it binds no one: those who may call the meeting can decline. It is stored as a proposal whose route
# is a meeting.


@dataclass(frozen=True, slots=True, kw_only=True)
class RequestQuery:
    act: Act
    proposal: str


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclineRequest:
    act: Act
    proposal: str
    reason: str = ""


def ask_chair_for_meeting(tx: Transaction, command: AskForMeeting) -> MeetingAsked | FieldErrors | Refusal:
    """Store a member's request for a meeting, and send it to those who may call one."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    finding = check_role("petition", roles_in(tx, body, command.act.person), terms)
    if finding is None and not _list_callers(tx, body):
        finding = may_call_meeting(terms, by=None, kind=find_extra_meeting_kind(terms))
    if finding is not None:
        return refuse_in(tx, "petition", finding, body=body.id)
    title = clean_text(command.title)
    if (problem := check_words(title, name="title", limit=TITLE_LIMIT)) is not None:
        return FieldErrors(errors={"title": problem})
    store_request(tx, body, title)
    return MeetingAsked(petition="")


def store_request(tx: Transaction, body: Body, title: str, form: Mapping[str, object] | None = None) -> None:
    """Store a request and send it to those who may call the meeting. The sender of a draft `form` gets a copy."""
    request = Proposal(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        title=title,
        text="",
        amount="",
        proposed_by=tx.act.person,
        proposed_at=tx.now(),
        route=BY_MEETING,
        form=form,
    )
    tx.add(request)
    tx.log(body.id, "slack:meeting:requested", {"proposal": request.id, "title": tx.text(title)})
    _send(tx, body, request, list_answerers(tx, body, request))
    _send_receipt(tx, body, request)


def _send_receipt(tx: Transaction, body: Body, request: Proposal, **called: str) -> None:
    if request.form is not None:
        data = describe_request(tx, body, request) | called | {"asked": " ".join(list_answerers(tx, body, request))}
        notify_about_body(tx, "meeting-draft-sent", body, request.proposed_by, request.id, data=data, anew=True)


def list_open_requests(tx: Transaction, body: str) -> list[Proposal]:
    return [proposal for proposal in tx.proposals_open(body) if proposal.route == BY_MEETING]


def list_answerers(tx: Transaction, body: Body, request: Proposal | None = None) -> tuple[str, ...]:
    """Return those who may call the meeting. While their roles are vacant, the next officer can only decline."""
    return _list_callers(tx, body, request) or those_presiding(tx, body)


def _list_callers(tx: Transaction, body: Body, request: Proposal | None = None) -> tuple[str, ...]:
    """A draft with confidential lines goes to a deputy only if they will cover that meeting, and so may read them."""
    terms = tx.terms(body.terms)
    callers = list_callers(tx, body, terms, _find_kind(tx, body, request))
    if request is None or not request.has_confidential_lines:
        return callers
    starts_at = datetime.fromisoformat(request.get_answer("starts_at"))
    covering = {cover.person for _, cover in list_officers_cover(tx, body.id, terms) if is_in_force(cover, starts_at)}
    return tuple(person for person in callers if person in covering or privy(tx, body.id, person))


def _find_kind(tx: Transaction, body: Body, request: Proposal | None) -> str:
    return (request.get_answer("kind") if request else "") or find_extra_meeting_kind(tx.terms(body.terms))


def find_request(tx: Transaction, query: RequestQuery) -> Proposal | Finding:
    """Return a request that this person can read and grant now, or why they cannot."""
    request = find_request_to_decline(tx, query)
    if isinstance(request, Proposal) and is_draft_hidden(tx, request.get_answer(MATCHED).split(), query.act.person):
        return Finding(code="draft-hidden", met=False, reading="state")
    return request


def is_draft_hidden(tx: Transaction, matched: Iterable[str], person: str) -> bool:
    """Return whether a person must not read a drafted agenda that has lines for these matters."""
    return any(is_barred_from_matter(tx, matter, person) for matter in matched)


def find_request_to_decline(tx: Transaction, query: RequestQuery) -> Proposal | Finding:
    """Return a request that this person can answer now, or why they cannot. They may be unable to read its agenda."""
    request = tx.get(Proposal, query.proposal)
    body = tx.body(request.body) if request else None
    if request is None or body is None or request.route != BY_MEETING:
        return refuse_unknown("no-such-offer").finding
    if request.answered_at is not None:
        return Finding(code="already-answered", met=False, reading="state")
    if query.act.person not in list_answerers(tx, body, request):
        return not_met(tx.terms(body.terms), "not-asked-for-meeting", "meeting")
    return request


def decline_request(tx: Transaction, command: DeclineRequest) -> ProposalDeclined | FieldErrors | Refusal:
    stored = tx.get(Proposal, command.proposal)
    if stored is None or (body := tx.lock_body(stored.body)) is None:
        return refuse_unknown("no-such-offer")
    request = find_request_to_decline(tx, RequestQuery(act=command.act, proposal=command.proposal))
    if isinstance(request, Finding):
        return refuse_in(tx, "meeting", request, body=body.id)
    reason = clean_text(command.reason, lines=True)
    if (problem := check_words(reason, name="reason", limit=REASON_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"reason": problem})
    _answer(tx, body, replace(request, reason=reason))
    return ProposalDeclined(proposal=request.id)


def withdraw_request(tx: Transaction, command: RequestQuery) -> ProposalDeclined | Refusal:
    """Let the sender take back a request that has not been answered."""
    stored = tx.get(Proposal, command.proposal)
    if stored is None or stored.route != BY_MEETING or (body := tx.lock_body(stored.body)) is None:
        return refuse_unknown("no-such-offer")
    request = tx.get(Proposal, command.proposal) or stored
    if (finding := check_can_withdraw(tx, body, request)) is not None:
        return refuse_in(tx, "meeting", finding, body=body.id)
    _answer(tx, body, request)
    return ProposalDeclined(proposal=request.id)


def lock_requests(tx: Transaction, body: Body, named: str, matters: Iterable[str]) -> list[Proposal] | Finding:
    """Return the requests that a new meeting answers: the one it was called from, and any whose subject it lists.

    Return a finding if the named one was answered meanwhile, so that two people do not each call a meeting for it.
    """
    if not named and not list_open_requests(tx, body.id):
        return []
    tx.lock_body(body.id)
    if named and isinstance(finding := find_request(tx, RequestQuery(act=tx.act, proposal=named)), Finding):
        return finding
    subjects = {matter.casefold() for matter in matters}
    requests = list_open_requests(tx, body.id)
    return [
        request
        for request in requests
        if request.id == named or (request.form is None and request.title.casefold() in subjects)
    ]


def grant_requests(tx: Transaction, body: Body, requests: Iterable[Proposal], meeting: Meeting) -> None:
    for request in requests:
        _answer(tx, body, request, meeting=meeting.id, held_at=meeting.held_at.isoformat(), zone=meeting.zone)


def _answer(tx: Transaction, body: Body, request: Proposal, **called: str) -> None:
    request = store_answer(tx, request, by=tx.act.person, **called)
    _send(tx, body, request, {*list_answerers(tx, body, request), *_list_told(tx, body, request)}, **called)
    _send_receipt(tx, body, request, **called)
    if request.proposed_by != tx.act.person:
        data = describe_request(tx, body, request) | called
        notify_about_body(tx, "meeting-request-answered", body, request.proposed_by, request.id, data=data)


def reassign_requests(tx: Transaction, body_id: str, *, leaver: str = "", has_successor: bool = False) -> None:
    """Send open requests to those who can now answer them, and take the buttons from anyone who no longer can."""
    requests = list_open_requests(tx, body_id)
    if not requests or (body := tx.body(body_id)) is None:
        return
    for request in requests:
        answerers = list_answerers(tx, body, request)
        _send(tx, body, request, _list_told(tx, body, request, leaver) - set(answerers), moved=True)
        if not has_successor:
            for person in answerers:
                retire_closed_request(tx, _MESSAGE, request.id, person, flag="moved")
            _send(tx, body, request, answerers)


def _list_told(tx: Transaction, body: Body, request: Proposal, *others: str) -> set[str]:
    people = {*tx.holders(body.id).values(), *tx.officers(body.id, SECRETARIAT), *others}
    return {person for person in people if person and tx.posted_at(make_key(_MESSAGE, request.id, person))}


def _send(tx: Transaction, body: Body, request: Proposal, people: Iterable[str], **more: object) -> None:
    data = describe_request(tx, body, request) | more
    for person in sorted(people):
        notify_about_body(tx, _MESSAGE, body, person, request.id, data=data, anew=True)


def describe_request(tx: Transaction, body: Body, request: Proposal) -> dict[str, object]:
    """Return the data of a message about a request."""
    return {
        "request": request.id,
        "call": body.id,
        "body": body.name,
        "kind": _find_kind(tx, body, request),
        "title": request.title,
        "by": request.proposed_by,
        "answered_by": request.answered_by or "",
        "reason": request.reason,
        "vacant": not _list_callers(tx, body, request),
        **({"withdrawn": True} if request.is_withdrawn else {}),
        **{name: request.get_answer(name) for name in _DRAFT_FIELDS if request.form},
    }
