"""One member's request for a meeting, or a secretary's draft of one.

Unlike a petition it binds no one: those who may call the meeting can decline.
It is stored as a proposal whose route is a meeting.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import datetime
from typing import TYPE_CHECKING

from bot.rules.conduct.meetings import may_call_meeting
from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.cover import is_in_force
from bot.services.common.fields import REASON_LIMIT, TITLE_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.messages import notify_about_body, retire_closed_request
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.decisions.proposals import ProposalDeclined, check_can_withdraw, store_answer
from bot.services.people.chairs_deputy import list_officers_cover
from bot.services.people.confidence import privy
from bot.services.people.in_body import roles_in, those_presiding
from bot.services.people.on_decision import SECRETARIAT
from bot.services.petitions.meeting_requests import AskForMeeting, MeetingAsked, find_extra_meeting_kind, list_callers
from storage.facts.proposals import BY_MEETING, Proposal
from storage.message_keys import make_key

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from storage.facts import Act, Body, Meeting
    from storage.transaction import Transaction

_MESSAGE = "petition-due"
_DRAFT_FIELDS = ("starts_at", "zone", "lasts", "place", "matters", "consent")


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
    """Return a request that this person can answer now, or why they cannot."""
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
    request = find_request(tx, RequestQuery(act=command.act, proposal=command.proposal))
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
