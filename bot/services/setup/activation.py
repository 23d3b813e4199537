"""Submit and activate drafts. If the Chair submits a draft a secretary must approve it, and the reverse."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from typing import TYPE_CHECKING, cast

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.bodies.adoption import AdoptBody, Adopted, adopt_body
from bot.services.bodies.holders import today
from bot.services.bodies.interviews import find_interview, keep_interview, list_cases
from bot.services.bodies.languages import ENGLISH
from bot.services.bodies.newcomers import welcome_members
from bot.services.bodies.parent_naming import keep_parent
from bot.services.bodies.terms_versions import NewVersion, add_version, check_currency
from bot.services.common.fields import FieldErrors, clean_text
from bot.services.common.messages import describe_body, notify_channel, retire_request
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.by_email import check_invitees, list_invitees
from bot.services.people.parents import find_draft_parent
from bot.services.people.places import as_written, list_needed_offices
from bot.services.record.signatories import bar_in_draft
from bot.services.setup.approval import (
    Approval,
    Difference,
    check_approval,
    check_stamp,
    list_broken_cases,
    list_leavers,
)
from bot.services.setup.blanks import told_blanks
from bot.services.setup.checks import others, parties, terms_of, wanting
from bot.services.setup.counting_roles import save_counting_roles
from bot.services.setup.drafts import (
    ASKED,
    DraftSaved,
    DropDraft,
    draft_of,
    drop_draft,
    find_later_change,
    find_replaced_terms,
    forget_typed_people,
    terms_finding,
)
from bot.services.setup.offers import changes_of
from bot.services.setup.people import ALL, first_days, posts, told_days
from bot.services.setup.role_ids import rename_in_cases
from bot.services.setup.signatories import invite_signatories
from bot.services.setup.title_bands import COSTS
from storage.facts import Act, Body, Draft, DraftState
from storage.message_keys import make_key
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.terms.parts import Terms
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class SubmitDraft:
    """Command to submit a draft. `lint_errors` is the number of errors that `bot.rules.lint` found in its terms."""

    act: Act
    draft: str
    lint_errors: int = 0
    counts_first: tuple[str, ...] = ()
    """The seat that counts for each person who would cast two organisations' votes."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class DraftSubmitted:
    """A submitted draft. Any one of the people in `asked` can activate it."""

    draft: str
    asked: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerDraft:
    act: Act
    draft: str
    activate: bool
    approval: Approval | None = None
    """Needed to activate a draft whose terms came from an interview. When sending one back, only its stamp counts."""
    differences: tuple[Difference, ...] = ()
    """The examples to tell the author about when the draft is sent back."""
    reason: str = ""
    """Why the draft is sent back. The caller checks it with `check_reason`."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class DraftAnswered:
    draft: str
    body: str
    activated: bool


def submit_draft(tx: Transaction, command: SubmitDraft) -> DraftSubmitted | FieldErrors | Refusal:
    """Validate a draft, and ask a second person to activate it."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    terms = terms_of(draft)
    errors = wanting(tx, draft, terms)
    if command.lint_errors:
        facts = {"count": command.lint_errors}
        errors["source"] = Finding(code="terms-faults-unreadable", met=False, facts=facts, reading="entry")
    if errors or terms is None:
        return FieldErrors(errors=errors)
    person = command.act.person
    approvers = others(tx, draft, terms, person)
    if not approvers:
        code = "not-chair-or-secretariat"
        finding = Finding(code=code, clause=terms.membership.clause, met=False, reading=terms.membership.reading)
        return refuse_in(tx, "activation", finding, body=draft.body or "")

    draft, terms = save_counting_roles(tx, draft, terms, command.counts_first)
    now = tx.now()
    tx.update(Draft, draft.id, state=DraftState.SUBMITTED, submitted_by=person, submitted_at=now)
    tx.log(draft.body or "", "setup:draft:submitted", {"draft": draft.id, "asked": list(approvers)})
    for approver in approvers:
        retire_request(tx, "activation-request", draft.id, approver)
        _queue_request(
            tx, draft, terms, approver, {"by": person, "round": now.isoformat(), "state": DraftState.SUBMITTED.value}
        )
    return DraftSubmitted(draft=draft.id, asked=approvers)


def _queue_request(tx: Transaction, draft: Draft, terms: Terms, person: str, extra: dict[str, object]) -> None:
    """Queue the message that asks `person` to approve a new committee or new terms, or update it once answered.

    `extra` is added to the message's data, and must include the draft's `state`.
    """
    draft = invite_signatories(draft, terms)
    body = _as_body(draft)
    data = {
        **describe_body(body, terms),
        "draft": draft.id,
        "change": draft.body is not None,
        "key": draft.key,
        "terms": terms.title,
        "channel_name": draft.channel_name,
        "shared": draft.shared,
        "blanks": told_blanks(terms),
        "changes": changes_of(tx, draft, terms),
        "seats": [[seat.shown_title, draft.seats.get(seat.id)] for seat in terms.seats] if draft.body is None else [],
        "language": draft.language,
        "since": told_days(draft, terms) if draft.body is None else [],
        "since_all": draft.since.get(ALL),
        "officers": [[office, draft.officers.get(office) or []] for office in list_needed_offices(terms)],
        "holds_from": draft.holds_from,
        "agreed": draft.agreed,
        **extra,
    }
    if extra["state"] == DraftState.SUBMITTED.value:
        parent, running = find_draft_parent(tx, draft, terms), tx.body(draft.body or "")
        data |= {
            "replaced": list(as_written(find_replaced_terms(tx, running, draft.holds_from))) if running else [],
            "superseded_on": find_later_change(tx, draft),
            "written": draft.terms,
            "fill": draft.fill,
            "from_questions": draft.source == ASKED,
            "interviewed": draft.is_interviewed,
            "broken_cases": [list(names) for names in list_broken_cases(tx, draft, terms)],
            "leavers": [list(row) for row in list_leavers(tx, draft, terms)],
            "attendees": [
                [post.place, post.person] for post in posts(draft, terms) if post.name.startswith("attendees.")
            ],
            "outside": [list(officers) for officers in draft.outside.items()],
            "by_email": list(list_invitees(post.person for post in posts(draft, terms))),
            "parent": parent.name if parent else draft.above.get("name"),
        }
    key = make_key("activation-request", draft.id, person)
    tx.post("activation-request", body=draft.body or "", to=person, key=key, data=data, share=True)


def _as_body(draft: Draft) -> Body:
    """Return an unsaved body that represents a draft."""
    return Body(team=draft.team, id=draft.id, key=draft.key, name=draft.name, channel=draft.channel, terms="")


def answer_draft(tx: Transaction, command: AnswerDraft) -> DraftAnswered | Refusal:
    """Activate a submitted draft, or send it back for changes. Its submitter may also withdraw it."""
    draft = tx.lock_draft(command.draft)
    if draft is None:
        return refuse_unknown("no-such-draft")
    person, by = command.act.person, draft.submitted_by or draft.started_by
    terms = check_answerer(tx, draft, person, activates=command.activate)
    if isinstance(terms, Finding):
        return refuse_in(tx, "activation", terms, body=draft.body or "")
    check = check_approval if command.activate else check_stamp
    if (finding := check(draft, command.approval)) is not None:
        return refuse_in(tx, "activation", finding, body=draft.body or "")
    approvers = others(tx, draft, terms, by)
    body = _activate(tx, draft, terms) if command.activate else draft.body or ""
    if isinstance(body, Finding):
        return refuse_in(tx, "activation", body, body=draft.body or "")

    state = DraftState.ACTIVATED if command.activate else DraftState.OPEN
    tx.update(Draft, draft.id, state=state, answered_by=person, answered_at=tx.now(), first_attempts={})
    if command.activate:
        forget_typed_people(tx, draft)
    if command.activate and draft.is_interviewed and command.approval is not None:
        keep_interview(tx, body, draft.interview, rename_in_cases(command.approval.cases, draft))
    if command.activate and draft.interview:
        tx.update(Draft, draft.id, interview={})
    for approver in approvers:
        _queue_request(tx, draft, terms, approver, {"by": by, "answered_by": person, "state": state.value})
    _report_answer(tx, draft, terms, body, command)
    return DraftAnswered(draft=draft.id, body=body, activated=command.activate)


def discard_draft(tx: Transaction, command: DropDraft) -> DraftSaved | Refusal:
    """Discard a draft, first withdrawing it if this person has submitted it."""
    draft = tx.lock_draft(command.draft)
    if draft is not None and draft.state is DraftState.SUBMITTED and draft.submitted_by == command.act.person:
        withdrawn = answer_draft(tx, AnswerDraft(act=command.act, draft=draft.id, activate=False))
        if isinstance(withdrawn, Refusal):
            return withdrawn
    return drop_draft(tx, command)


def _report_answer(tx: Transaction, draft: Draft, terms: Terms, body: str, command: AnswerDraft) -> None:
    """Log the answer to a draft, and tell its author unless they withdrew it themselves."""
    person, author = command.act.person, draft.submitted_by or draft.started_by
    reason = clean_text(command.reason, lines=True)
    logged: dict[str, object] = {"draft": draft.id, "activated": command.activate}
    logged |= {"reason": tx.text(reason)} if reason else {}
    attempts = cast("Mapping[str, list[dict[str, str]]]", draft.first_attempts)
    first = [{"person": approver, **example} for approver, examples in attempts.items() for example in examples]
    tx.log(body, "setup:draft:answered", logged | ({"first_differences": first} if first else {}))
    if person == author:
        return
    data = {**describe_body(_as_body(draft), terms), "by": person, "activated": command.activate, "reason": reason}
    data["change"] = draft.body is not None
    data["differences"] = [[example.question, example.given, example.expected] for example in command.differences]
    data["first_differences"] = [
        [example["person"], tx.text_of(example["question"]) or "", example["given"], example["expected"]]
        for example in first
    ]
    key = make_key("activation-answered", f"{draft.id}:{draft.submitted_at}")
    tx.post("activation-answered", body=body, to=author, key=key, data=data)


def check_answerer(tx: Transaction, draft: Draft, person: str, *, activates: bool) -> Terms | Finding:
    """Return a submitted draft's terms if this person may activate it or send it back, or else why they may not."""
    terms, by = terms_of(draft), draft.submitted_by or draft.started_by
    if draft.state is not DraftState.SUBMITTED or terms is None:
        return Finding(code="draft-ended", met=False, reading="state")
    approvers = others(tx, draft, terms, by)
    if person not in (approvers if activates else {by, *approvers, *frozenset().union(*parties(tx, draft, terms))}):
        section = terms.membership
        return Finding(code="not-the-second-person", clause=section.clause, met=False, reading=section.reading)
    return terms


def _activate(tx: Transaction, draft: Draft, terms: Terms) -> str | Finding:
    """Create the body or add its new terms. Return the body's ID, or a problem that arose since submission."""
    if draft.body is not None:
        return _add_terms_version(tx, draft)
    draft = _invite_if_allowed(tx, _drop_removed_roles(draft, terms), terms)
    command = AdoptBody(
        act=tx.act,
        key=draft.key,
        name=draft.name,
        channel=draft.channel,
        terms=draft.terms,
        fill=draft.fill,
        seats={seat: str(person) for seat, person in draft.seats.items()},
        attendees={place: str(person) for place, person in draft.attendees.items()},
        officers={office: tuple(people) for office, people in draft.officers.items()},  # type: ignore[arg-type]  # lists
        outside={o: tuple((n, e) for n, e in them) for o, them in draft.outside.items()},  # type: ignore[attr-defined]
        language=draft.language or ENGLISH,
        since=first_days(draft, terms, today(tx.now(), terms)),
        entered_by=draft.submitted_by or draft.started_by,
    )
    adopted = adopt_body(tx, command)
    if not isinstance(adopted, Adopted):
        return next(iter(adopted.errors.values()))
    body = tx.body(adopted.body)
    if body is not None:
        if draft.above:
            keep_parent(tx, body, {name: str(value) for name, value in draft.above.items()})
        notify_channel(tx, "body-live", body, body.id, describe_body(body, terms))
        welcome_members(tx, body, terms)
    return adopted.body


def _invite_if_allowed(tx: Transaction, draft: Draft, terms: Terms) -> Draft:
    """Earlier releases sent typed signatories for approval unchecked. If they fail the checks, they stay contacts."""
    invited = invite_signatories(draft, terms)
    errors = check_invitees(tx, ((post.name, post.person) for post in posts(invited, terms)))
    return draft if errors or bar_in_draft(tx, invited, terms) is not None else invited


def _drop_removed_roles(draft: Draft, terms: Terms) -> Draft:
    """Leave out people chosen for roles that were later removed from the draft. The approver was not shown them."""
    attendees, offices = {attendee.id for attendee in terms.attendees}, list_needed_offices(terms)
    return replace(
        draft,
        seats={seat: person for seat, person in draft.seats.items() if seat in terms.seat_ids},
        attendees={place: person for place, person in draft.attendees.items() if place in attendees},
        officers={office: people for office, people in draft.officers.items() if office in offices},
        outside={office: people for office, people in draft.outside.items() if office in offices},
    )


def _add_terms_version(tx: Transaction, draft: Draft) -> str | Finding:
    body = tx.lock_body(draft.body or "")
    if body is None:
        return Finding(code="no-such-body", met=False, reading="register")
    try:
        terms = read_terms(draft.terms, draft.fill)
    except TermsError as error:
        return terms_finding(error)
    begins = max(draft.holds_from, today(tx.now(), terms))
    if (finding := check_currency(tx, body, terms, begins)) is not None:
        return finding
    new = NewVersion(
        terms=draft.terms,
        fill=draft.fill,
        holds_from=date.fromisoformat(begins).isoformat(),
        agreed=draft.agreed,
        entered_by=draft.submitted_by or draft.started_by,
    )
    interview, cases = find_interview(tx, body) if draft.source == COSTS else None, list_cases(tx, body.id)
    add_version(tx, body, new)
    if interview:  # Its answers now give the same bands, so they can still be edited.
        keep_interview(tx, body.id, interview, cases)
    return body.id
