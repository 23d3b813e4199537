"""Declare, change or end a standing interest, or record that there is nothing to declare."""

from dataclasses import asdict, dataclass, replace
from datetime import date, datetime

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.rules.terms.interests import NOTHING
from bot.rules.terms.parts import Terms
from bot.services.checks.fields import FieldErrors, read_day
from bot.services.checks.permissions import Role, check_role, check_timing, not_met
from bot.services.interests.form import day_in, late, misplaced, read_interest, stands
from bot.services.interests.publication import keep_withheld
from bot.services.interests.suggestions import suggest_interest
from bot.services.participants.body_roles import bodies_for, roles_in
from bot.services.participants.confidentiality import decision_told
from bot.services.participants.decision_roles import right_to_vote
from bot.services.participants.recusals import has_declared
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, Decision, Interest, InterestEnd
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclareInterest:
    """The interest form, as submitted. `kind` is one of the four types or `nothing`. Dates are ISO dates or empty."""

    act: Act
    body: str
    kind: str
    nature: str = ""
    organisation: str = ""
    starts_on: str = ""
    ends_on: str = ""
    changed_on: str = ""
    """The date of the change, if this replaces an earlier declaration."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeInterest:
    """Command to replace a declaration. `changed_on` is the date on which the interest changed, or empty."""

    act: Act
    interest: str
    kind: str
    nature: str = ""
    organisation: str = ""
    starts_on: str = ""
    ends_on: str = ""
    changed_on: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class InterestDeclared:
    """`suggested` is the number of open decisions on which the member was prompted to declare the interest.

    `late` is the number of days since it began or changed, if that is more than the clause allows, and otherwise None.
    """

    interest: str
    body: str
    kind: str
    suggested: int
    late: int | None = None
    clause: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class EndInterest:
    """`ends_on` is the interest's last day as an ISO date, or empty for today."""

    act: Act
    interest: str
    ends_on: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class InterestEnded:
    interest: str
    body: str
    ends_on: date
    is_ahead: bool = False
    """Whether the last day is still to come."""


def declare_interest(tx: Transaction, command: DeclareInterest) -> InterestDeclared | Refusal | FieldErrors:
    """Record a standing interest, or that there is nothing to declare. Either replaces an earlier "nothing"."""
    body = tx.body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    now = tx.now()
    terms = tx.terms(body.terms)
    entry = read_interest(command)
    finding = check_role("interest", roles_in(tx, body, command.act.person), terms)
    if finding is None and command.kind == NOTHING:
        finding = _check_no_interests(tx, body, terms, command.act.person, now)
    if finding is not None:
        return refuse_in(tx, "interest", finding, body=body.id)
    if isinstance(entry, FieldErrors):
        return entry
    answers = asdict(replace(entry, changed_on=None))
    interest = Interest(team=tx.team, id=tx.new_id(), body=body.id, person=tx.act.person, declared_at=now, **answers)
    return _store_interest(tx, body, interest)


def change_interest(tx: Transaction, command: ChangeInterest) -> InterestDeclared | Refusal | FieldErrors:
    """Replace a declaration with a new version. The earlier one ends, but stays on record."""
    loaded = _lock_own_interest(tx, "interest-change", command.interest)
    if isinstance(loaded, Refusal):
        return loaded
    interest, body = loaded
    entry = read_interest(command, nothing=False)
    if isinstance(entry, FieldErrors):
        return entry
    return _store_version(tx, body, interest, replace(interest, **asdict(entry)))


def end_interest(tx: Transaction, command: EndInterest) -> InterestEnded | Refusal | FieldErrors:
    """Record that an interest is over, or when it will be. It stays on record with its last day."""
    loaded = _lock_own_interest(tx, "interest-change", command.interest)
    if isinstance(loaded, Refusal):
        return loaded
    interest, body = loaded
    now = tx.now()
    today = day_in(tx.terms(body.terms), now)
    last = read_day(command.ends_on) if command.ends_on else today
    error = last if isinstance(last, Finding) else misplaced(interest.starts_on, last)
    if error is not None or isinstance(last, Finding):
        return FieldErrors(errors={"ends_on": error} if error else {})
    if last > today:
        # A new version keeps the interest in the register until its last day.
        changed = _store_version(tx, body, interest, replace(interest, ends_on=last, changed_on=None))
        return InterestEnded(interest=changed.interest, body=body.id, ends_on=last, is_ahead=True)

    tx.end_interest(interest.id, InterestEnd.ENDED, now, last)
    tx.log(body.id, "slack:interest:ended", {"interest": interest.id, "ends_on": last.isoformat()})
    return InterestEnded(interest=interest.id, body=body.id, ends_on=last)


def _store_version(tx: Transaction, body: Body, current: Interest, changed: Interest) -> InterestDeclared:
    """End a declaration, and store a changed copy of it as one that its member makes now."""
    now = tx.now()
    tx.end_interest(current.id, InterestEnd.CHANGED, now, current.ends_on)
    version = replace(changed, id=tx.new_id(), replaces=current.id, declared_at=now, earlier=None)
    declared = _store_interest(tx, body, version)
    keep_withheld(tx, version)
    return declared


def _lock_own_interest(tx: Transaction, act: str, interest_id: str) -> tuple[Interest, Body] | Refusal:
    """Lock and return the acting user's current declaration and its body, or a refusal if they cannot change it."""
    interest = tx.lock_interest(interest_id)
    body = tx.body(interest.body) if interest else None
    if interest is None or body is None:
        return refuse_unknown("no-such-interest")
    terms = tx.terms(body.terms)
    roles = frozenset({Role.DECLARANT} if interest.person == tx.act.person else ())
    finding = check_role(act, roles, terms)
    if finding is None and interest.ended is not InterestEnd.STANDS:
        finding = not_met(terms, "interest-ended", "conflicts")
    return (interest, body) if finding is None else refuse_in(tx, act, finding, body=body.id)


def _check_no_interests(tx: Transaction, body: Body, terms: Terms, person: str, now: datetime) -> Finding | None:
    today = day_in(terms, now)
    count = sum(interest.kind != NOTHING and stands(interest, today) for interest in tx.interests(body.id, person))
    return not_met(terms, "interests-stand", "conflicts", count=count) if count else None


def _store_interest(tx: Transaction, body: Body, interest: Interest) -> InterestDeclared:
    now = interest.declared_at
    for earlier in tx.interests(body.id, interest.person):
        if earlier.kind == NOTHING:
            tx.end_interest(earlier.id, InterestEnd.OVERTAKEN, now, earlier.ends_on)
    tx.add(interest)
    data = _build_log_data(tx, interest)
    tx.log(body.id, "slack:interest:changed" if interest.replaces else "slack:interest:declared", data)
    suggested = suggest_interest(tx, interest, now)
    terms = tx.terms(body.terms)
    return InterestDeclared(
        interest=interest.id,
        body=body.id,
        kind=interest.kind,
        suggested=suggested,
        late=late(interest, terms),
        clause=terms.conflicts.clause,
    )


def _build_log_data(tx: Transaction, interest: Interest) -> dict[str, object]:
    """Return an interest's data for the audit log. Free text is logged only as a commitment."""
    return {
        "interest": interest.id,
        "kind": interest.kind,
        "nature": tx.text(interest.nature) if interest.nature else None,
        "organisation": tx.text(interest.organisation) if interest.organisation else None,
        "starts_on": interest.starts_on.isoformat() if interest.starts_on else None,
        "ends_on": interest.ends_on.isoformat() if interest.ends_on else None,
        "replaces": interest.replaces,
        "changed_on": interest.changed_on.isoformat() if interest.changed_on else None,
    }


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenVotesQuery:
    """`vote` is included even if the person has since left its committee."""

    act: Act
    vote: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenVote:
    """An open vote as the person may see it."""

    decision: Decision
    committee: str
    own_ruling: bool
    """Members decide for themselves whether they vote."""
    declared: bool
    """The person has already declared an interest in it."""


def list_open_votes(tx: Transaction, query: OpenVotesQuery) -> tuple[OpenVote, ...]:
    """List the open votes in which the person has a part as a member or deputy, the next to close first."""
    person, now = query.act.person, tx.now()
    decisions = {decision.id: decision for body in bodies_for(tx, person) for decision in tx.unsettled(body.id)}
    if query.vote and (named := tx.decision(query.vote)) is not None:
        decisions[named.id] = named
    open_votes = [decision for decision in decisions.values() if check_can_declare(tx, decision, person) is None]
    open_votes.sort(key=lambda vote: (vote.channel is not Channel.MEETING, vote.closes_at or now, vote.opened_at))
    return tuple(
        OpenVote(
            decision=decision_told(tx, decision, person),
            committee=body.name,
            own_ruling=tx.terms_on(decision).conflicts.members_decide,
            declared=has_declared(tx, decision.id, person),
        )
        for decision in open_votes
        if (body := tx.body(decision.body)) is not None
    )


def check_can_declare(tx: Transaction, decision: Decision, person: str) -> Finding | None:
    """Return why the person cannot declare an interest in this vote, if there is a reason."""
    if (too_late := check_timing("conflict", decision, tx.now())) is not None:
        return too_late
    right = right_to_vote(tx, decision, tx.terms_on(decision), person, None)
    return right if isinstance(right, Finding) else None
