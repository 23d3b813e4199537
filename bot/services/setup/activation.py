"""Check, submit, approve and activate a set-up draft.

If the Chair submits a draft a secretary must approve it, and the reverse. Rules from an interview need the approver's
own answers to the worked examples, and keep a running committee's role IDs.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any, cast

from bot.rules.editing.edit import list_unset
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.bodies.adoption import AdoptBody, Adopted, adopt_body, blank_errors, identity_errors
from bot.services.bodies.appointments import welcome_members
from bot.services.bodies.holders import today
from bot.services.bodies.languages import ENGLISH
from bot.services.bodies.parents import keep_parent
from bot.services.bodies.terms import (
    NewVersion,
    add_version,
    check_currency,
    find_interview,
    keep_filled_roles,
    keep_interview,
    list_cases,
    list_lost_appointments,
)
from bot.services.checks.fields import FieldErrors, check_words, clean_text
from bot.services.participants.body_roles import as_written, in_charge, list_needed_offices
from bot.services.participants.contacts import check_invitees, list_invitees
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.parents import find_draft_parent
from bot.services.results.signatories import bar_in_draft
from bot.services.setup.drafts import (
    ASKED,
    COSTS,
    DraftSaved,
    DropDraft,
    digest_of,
    draft_of,
    drop_draft,
    find_later_change,
    find_replaced_terms,
    forget_typed_people,
    has_unfinished_interview,
    terms_finding,
    told_blanks,
)
from bot.services.setup.people import ALL, first_days, invite_signatories, posts, save_counting_roles, told_days
from bot.services.setup.terms_updates import changes_of
from bot.services.shared_writes.messages import describe_body, notify_channel, retire_request
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from bot.terms.interview.example_steps import NO, UNSAID, YES
from bot.terms.interview.roles import make_id, parse_role, read_committee
from bot.terms.interview.state import Interview
from bot.terms.interview.terms import find_broken_cases, list_outcomes, list_unsaid
from storage.facts import Act, Body, Draft, DraftState, PlaceKind
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

ANSWERS = (YES, NO, UNSAID)
MAX_REASON = 1000

AGREED_LIMIT = 300

_NUMBER = re.compile(r" \d+$")
"""The number that an interview adds to each of several roles with one title."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Approval:
    """The second person's answers to the worked examples."""

    stamp: str
    """The `stamp_of` the draft that they were shown."""
    answers: Mapping[str, str] = field(default_factory=dict)
    """One of `ANSWERS`, by the example's key."""
    cases: Sequence[Mapping[str, Any]] = ()
    """The cases to keep with the terms. The caller builds them, because they have names in the author's language."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """An example that the second person answered differently from the draft. The answers are from `ANSWERS`."""

    question: str
    given: str
    expected: str


def stamp_of(draft: Draft) -> str:
    """Identify one submission of a draft, so that a form left open cannot approve a later one."""
    return digest_of({"at": str(draft.submitted_at), "interview": draft.interview_digest})[:16]


def check_approval(draft: Draft, approval: Approval | None) -> Finding | None:
    """Return why these answers do not activate the draft, or None. A draft without an interview needs none."""
    finding = check_current(draft, approval.stamp if approval else None)
    if finding is None and draft.is_interviewed and (approval is None or list_differing(draft, approval.answers)):
        return Finding(code="approval-unchecked", met=False, reading="state")
    return finding


def check_stamp(draft: Draft, approval: Approval | None) -> Finding | None:
    """Return a finding if the draft was submitted again after the approver's form was opened."""
    if approval is not None and approval.stamp != stamp_of(draft):
        return Finding(code="approval-outdated", met=False, reading="state")
    return None


def check_reason(reason: str) -> Finding | None:
    """Return what is wrong with a reason for sending a draft back. It may be empty."""
    return check_words(clean_text(reason, lines=True), name="reason", limit=MAX_REASON, required=False)


def check_current(draft: Draft, stamp: str | None) -> Finding | None:
    """Return a finding if the draft is not the one with this stamp, or its interview has an open step."""
    if stamp is not None and (finding := check_stamp(draft, Approval(stamp=stamp))) is not None:
        return finding
    if has_unfinished_interview(draft):
        return Finding(code="approval-unfinished", met=False, reading="state")
    return None


def list_differing(draft: Draft, answers: Mapping[str, str]) -> tuple[str, ...]:
    """Return the keys of the examples that lack an agreeing answer.

    An answer that the document doesn't say agrees only if the author found the same. Choosing the examples is slow the
    first time, so a handler lists them in a thread before the transaction that approves the draft.
    """
    interview = Interview.model_validate(draft.interview)
    unsaid = list_unsaid(interview)
    return tuple(
        key
        for key, outcome in list_outcomes(interview).items()
        if answers.get(key) != (YES if outcome else NO) and not (answers.get(key) == UNSAID and key in unsaid)
    )


def list_broken_cases(tx: Transaction, draft: Draft, terms: Terms | None) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Name the committee's cases that the draft's terms answer differently, and those that no longer apply."""
    cases = list_cases(tx, draft.body) if draft.body is not None else []
    return find_broken_cases(terms, cases) if cases and terms is not None and not terms.open_blanks else ((), ())


def list_leavers(tx: Transaction, draft: Draft, terms: Terms | None) -> list[tuple[str, str, str]]:
    """Return the ID and title of each filled role that the draft removes, and its person. An office has no title."""
    body = tx.body(draft.body) if draft.body is not None else None
    if body is None or terms is None:
        return []
    before = tx.terms(body.terms)
    titles = {(PlaceKind.SEAT, seat.id): str(seat.shown_title) for seat in before.seats}
    titles |= {(PlaceKind.ATTENDEE, place.id): str(place.title) for place in before.attendees}
    day = draft.holds_from or today(tx.now(), terms)
    kept = keep_filled_roles(tx, body, draft.terms, draft.fill, day)
    lost = list_lost_appointments(tx, body, terms if kept is draft.terms else read_terms(kept, draft.fill))
    serving = (entry for entry in lost if not entry.until or entry.until >= day)
    return [(entry.place, titles.get((entry.kind, entry.place), ""), entry.person) for entry in serving]


def wanting(tx: Transaction, draft: Draft, terms: Terms | None) -> dict[str, Finding]:
    """Return the errors that stop a draft from being activated, by field."""
    if has_unfinished_interview(draft):
        return {"source": Finding(code="interview-unfinished", met=False, reading="entry")}
    if terms is None:
        return {"source": Finding(code="terms-missing", met=False, reading="entry")}
    errors = blank_errors(terms, is_new=draft.body is None)
    if list_unset(draft.terms):
        errors["source"] = Finding(code="rules-unset", met=False, reading="entry")
    if draft.body is not None:
        return errors | _check_change(tx, draft, terms)
    draft = invite_signatories(draft, terms)
    errors |= _check_pending(tx, draft)
    errors |= identity_errors(tx, key=draft.key, name=draft.name, channel=draft.channel)
    errors |= check_invitees(tx, ((post.name, post.person) for post in posts(draft, terms)))
    chairs, secretariat = parties(tx, draft, terms)
    if not chairs:
        errors["seats"] = Finding(code="chair-missing", met=False, facts={"seats": terms.may_preside}, reading="entry")
    if not secretariat:
        errors["officers"] = Finding(code="secretariat-missing", met=False, reading="entry")
    elif chairs and len(chairs | secretariat) == 1:
        errors["officers"] = Finding(code="second-person-missing", met=False, reading="entry")
    elif chairs and any(len(list_invitees(party)) == len(party) for party in (chairs, secretariat)):
        errors["officers"] = Finding(code="approver-not-in-slack", met=False, reading="entry")
    elif (bar := bar_in_draft(tx, draft, terms)) is not None:
        errors["officers"] = bar
    return errors


def _check_pending(tx: Transaction, draft: Draft) -> dict[str, Finding]:
    """Refuse a channel or key that another new committee will take once it is approved."""
    errors: dict[str, Finding] = {}
    for other in tx.drafts():
        if other.id == draft.id or other.body is not None or other.state is not DraftState.SUBMITTED:
            continue
        facts = {"person": other.submitted_by or other.started_by}
        if other.channel == draft.channel:
            errors["channel"] = Finding(code="channel-pending", met=False, facts=facts, reading="state")
        if other.key == draft.key:
            errors["key"] = Finding(code="key-pending", met=False, facts=facts, reading="state")
    return errors


def _check_change(tx: Transaction, draft: Draft, terms: Terms) -> dict[str, Finding]:
    errors: dict[str, Finding] = {}
    if not draft.holds_from:
        errors["holds_from"] = Finding(code="day-missing", met=False, reading="entry")
    elif draft.holds_from < today(tx.now(), terms):
        errors["holds_from"] = Finding(code="day-past", met=False, facts={"day": draft.holds_from}, reading="entry")
    if (error := check_words(draft.agreed, name="agreed", limit=AGREED_LIMIT)) is not None:
        errors["agreed"] = error
    if (body := tx.body(draft.body or "")) is not None and (error := check_currency(tx, body, terms, draft.holds_from)):
        errors["source"] = error
    return errors


def parties(tx: Transaction, draft: Draft, terms: Terms) -> tuple[frozenset[str], frozenset[str]]:
    """Return the people who may chair and the secretaries: the existing body's, or those named in the draft."""
    if draft.body is not None and (body := tx.body(draft.body)) is not None:
        return in_charge(tx, body.id, tx.terms(body.terms))
    held = (draft.seats.get(seat) for seat in terms.may_preside)
    secretariat: Any = draft.officers.get(SECRETARIAT) or ()
    return frozenset(str(holder) for holder in held if holder), frozenset(map(str, secretariat))


def others(tx: Transaction, draft: Draft, terms: Terms, person: str) -> tuple[str, ...]:
    """Return who may activate a draft that this person submits.

    They are the secretaries if the person may chair, the chairs if the person is a secretary, and otherwise no one.
    """
    chairs, secretariat = parties(tx, draft, terms)
    approvers: frozenset[str] = frozenset()
    if person in secretariat:
        approvers |= chairs
    if person in chairs:
        approvers |= secretariat
    return tuple(sorted(approvers - {person, *list_invitees(approvers)}))


def terms_of(draft: Draft) -> Terms | None:
    """Return the draft's parsed terms with their filled blanks, or None if they are missing or invalid."""
    try:
        return read_terms(draft.terms, draft.fill) if draft.terms else None
    except TermsError:
        return None


def keep_role_ids(data: Mapping[str, Any], current: Terms) -> dict[str, Any]:
    """Return terms data in which each role has the ID of the current role with the same title."""
    ids = _match_roles(_list_roles(data), current)
    renamed: dict[str, Any] = {
        key: [{**entry, field: ids[entry[field]]} for entry in data[key]]
        for key, field in (("seats", "id"), ("attendees", "id"), ("offices", "seat"))
        if key in data
    }
    return {key: renamed.get(key) or _rename_in_rules(value, ids) for key, value in data.items()}


def rename_in_cases(cases: Sequence[Mapping[str, Any]], draft: Draft) -> list[dict[str, Any]]:
    """Return the interview's cases with the role IDs of the draft's terms."""
    roles = read_committee(Interview.model_validate(draft.interview).answers).roles
    members_first = sorted(roles, key=lambda role: not role.is_member)
    ids = {role.id: entry["id"] for role, entry in zip(members_first, _list_roles(draft.terms), strict=True)}
    return [
        {
            **case,
            **{key: [ids[role] for role in case[key]] for key in ("present", "vacant") if key in case},
            **{
                key: {ids[role]: case[key][role] for role in case[key]}
                for key in ("ballots", "alternates")
                if key in case
            },
        }
        for case in cases
    ]


def _list_roles(data: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    return [*data["seats"], *data.get("attendees", ())]


def _match_roles(roles: Sequence[Mapping[str, Any]], current: Terms) -> dict[str, str]:
    """Map each role's ID to the one that it should have. Exact titles are matched first."""
    titles = {seat.id: seat.title for seat in current.seats} | {place.id: place.title for place in current.attendees}
    unmatched = {old: parse_role(title).title.casefold() for old, title in titles.items()}
    ids: dict[str, str] = {}
    for ignores_number in (False, True):
        for role in roles:
            title = (_NUMBER.sub("", role["title"]) if ignores_number else role["title"]).casefold()
            old = next((old for old, known in unmatched.items() if known == title), None)
            if old is not None and role["id"] not in ids:
                ids[role["id"]] = old
                del unmatched[old]
    for role in roles:
        if role["id"] not in ids:
            taken = {*ids.values(), *titles, *(other["id"] for other in roles)}
            ids[role["id"]] = make_id(role["title"], taken) if role["id"] in ids.values() else role["id"]
    return ids


def _rename_in_rules(value: object, ids: Mapping[str, str]) -> object:
    if isinstance(value, list):
        return [_rename_in_rules(entry, ids) for entry in value]
    if not isinstance(value, dict):
        return value
    return {
        key: [ids[seat] for seat in entry] if key == "seats" else _rename_in_rules(entry, ids)
        for key, entry in value.items()
    }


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


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordAttempt:
    """Command to record that the approver has answered every example of the submission with this `stamp`."""

    act: Act
    draft: str
    stamp: str
    differences: tuple[Difference, ...]


def record_attempt(tx: Transaction, command: RecordAttempt) -> DraftSaved | Refusal:
    """Keep this person's first attempt with the draft, and log any answers that differed. Later ones are ignored."""
    draft, person = tx.lock_draft(command.draft), command.act.person
    if draft is None:
        return refuse_unknown("no-such-draft")
    terms = check_answerer(tx, draft, person, activates=True)
    if (finding := terms if isinstance(terms, Finding) else check_current(draft, command.stamp)) is not None:
        return refuse_in(tx, "activation", finding, body=draft.body or "")
    if person not in draft.first_attempts:
        examples = [
            {"question": tx.text(example.question), "given": example.given, "expected": example.expected}
            for example in command.differences
        ]
        tx.update(Draft, draft.id, first_attempts={**draft.first_attempts, person: examples})
        if examples:
            tx.log(draft.body or "", "setup:draft:examples-differed", {"draft": draft.id, "examples": examples})
    return DraftSaved(draft=draft.id)
