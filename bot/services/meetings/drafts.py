"""Let a secretary draft a meeting, which someone who may call it then calls as it is."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.letters import beginning
from bot.rules.parsing.links import links_typed
from bot.services.agenda.items import matters_of
from bot.services.agenda.pasted import clean_agenda
from bot.services.common.fields import TITLE_LIMIT, FieldErrors, clean_text
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.meetings.agenda_check import PART_TWO_REASON, LineAnswers
from bot.services.meetings.calling import (
    CallMeeting,
    MeetingCalled,
    call_meeting,
    check_calling_form,
    chosen_moment,
    list_draft_recipients,
    may_call,
)
from bot.services.petitions.meeting_requests import MeetingAsked
from bot.services.petitions.single_requests import RequestQuery, find_request, store_request
from storage.facts.proposals import PART_TWO, PUBLIC

if TYPE_CHECKING:
    from storage.facts.proposals import Proposal
    from storage.transaction import Transaction

_FIELDS = ("kind", "date", "time", "which", "place", "matters", "lasts")


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftMeeting(CallMeeting):
    """The form for calling a meeting, submitted by a secretary who may not call it."""


def draft_meeting(tx: Transaction, command: DraftMeeting) -> MeetingAsked | FieldErrors | Refusal:
    """Check the form as if the meeting were called now, and send it to those who may call it. No notice is given."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if not list_draft_recipients(tx, body, command.kind):
        finding = may_call(tx, body, terms, command.kind, "?")
        finding = not_met(terms, "not-asked-for-meeting", "meeting") if finding.met else finding
        return refuse_in(tx, "meeting", finding, body=body.id)
    errors, consent = check_calling_form(tx, body, command)
    matters, rule = clean_agenda(command.matters), terms.meetings.kinds[command.kind]
    if rule.names_matters and not matters_of(matters):
        errors["matters"] = Finding(code="matters-needed", clause=rule.clause, met=False, facts={"kind": command.kind})
    start = chosen_moment(terms, command.date, command.time, command.which)
    if errors or isinstance(start, Finding):
        return FieldErrors(errors=errors)
    form = {name: getattr(command, name) for name in _FIELDS} | {
        "matters": matters,
        "place": clean_text(links_typed(command.place)),
        "consent": ",".join(command.consent) if consent else "",
        "starts_at": start.instant.isoformat(),
        "zone": terms.time_zone,
    }
    title = next(iter(matters_of(matters)), body.name)
    if (answers := command.line_answers) is not None:
        form["line_answers"] = answers.encode()
        form |= {PART_TWO: " ".join(answers.part_two), PART_TWO_REASON: clean_text(answers.part_two_reason)}
        if answers.part_two != (PUBLIC,):
            title = body.name  # The first line may be confidential.
    store_request(tx, body, beginning(title, TITLE_LIMIT), form)
    return MeetingAsked(petition="")


def get_drafted_values(request: Proposal) -> dict[str, str]:
    """Return the values of the form that calls the drafted meeting."""
    return {name: request.get_answer(name) for name in _FIELDS}


def get_drafted_answers(request: Proposal) -> LineAnswers:
    """Return the secretary's answers to the check of the agenda. A draft from an earlier release may lack some."""
    return replace(
        LineAnswers.decode(request.get_answer("line_answers")),
        is_from_draft=True,
        part_two=tuple(request.get_answer(PART_TWO).split()),
        part_two_reason=request.get_answer(PART_TWO_REASON),
    )


def call_drafted_meeting(tx: Transaction, command: RequestQuery) -> MeetingCalled | FieldErrors | Refusal:
    """Call a meeting exactly as it was drafted. Field errors say why that is no longer possible."""
    request = find_request(tx, command)
    if isinstance(request, Finding):
        return Refusal(finding=request)
    consent = tuple(filter(None, request.get_answer("consent").split(",")))
    values = get_drafted_values(request)
    answers = get_drafted_answers(request)
    return call_meeting(
        tx,
        CallMeeting(
            act=command.act, body=request.body, proposal=request.id, consent=consent, line_answers=answers, **values
        ),
    )
