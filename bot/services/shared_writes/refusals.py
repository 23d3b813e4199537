"""Refuse an act: record only that it was refused, and tell the person which clause prevents it."""

from collections.abc import Mapping
from dataclasses import dataclass

from bot.rules.facts.findings import Fact, Finding, Refusal
from bot.services.checks.permissions import PERMISSIONS, check_role
from bot.services.checks.visibility import WITHHELD
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, roles_at
from bot.services.participants.viewers import find_visible_decision
from storage.facts import Act, Decision
from storage.message_keys import make_key
from storage.transaction import Transaction

CARD_REFUSAL_CODES = frozenset({"not-a-voting-member", "money-by-members"})
"""Refusal codes for non-voters who press a button on a card. Outsiders get these refusals unchanged."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TellUnseen:
    """Command to send a refusal as a message, because the meeting's page could not show it."""

    act: Act
    meeting: str
    finding: Finding


def serialize_finding(finding: Finding) -> dict[str, object]:
    """Convert a finding to JSON data for an outbox message or an audit event."""
    facts = {name: list(fact) if isinstance(fact, tuple) else fact for name, fact in finding.facts.items()}
    return {
        "code": finding.code,
        "clause": finding.clause,
        "met": finding.met,
        "facts": facts,
        "reading": finding.reading,
    }


def refuse_unknown(code: str, **facts: Fact) -> Refusal:
    """Refuse an act on something that does not exist in this workspace. There is no audit log to write to."""
    return Refusal(finding=Finding(code=code, met=False, facts=facts, reading="register"))


def refuse_stale(_tx: Transaction, _command: object) -> Refusal:
    """Refuse an outdated form as a service, so that a submission that Slack delivers twice gets its first result."""
    return refuse_unknown("step-changed")


def refuse(tx: Transaction, act: str, finding: Finding, decision: Decision) -> Refusal:
    """Log that `act` on a decision was refused, queue a private explanation and return the refusal."""
    return refuse_in(tx, act, finding, body=decision.body, decision=decision)


def refuse_in(tx: Transaction, act: str, finding: Finding, *, body: str, decision: Decision | None = None) -> Refusal:
    """Log that `act` in a body was refused, and queue a private explanation unless a form or page will show it.

    There may be no decision yet. The message data holds `finding` (see `serialize_finding`) and `act`. It also holds
    the decision's `ref` and `title`, if there is a decision and the person may know that it exists.
    """
    decision_id = decision.id if decision else None
    tx.log(body, f"slack:{act}:refused", {"code": finding.code, "clause": finding.clause}, decision=decision_id)
    if decision is not None and _is_outsider(tx, decision):
        decision, decision_id, finding = None, None, _redact_for_outsider(act, finding)
    title = WITHHELD if decision and decision.confidential is not None else decision.title if decision else ""
    about = {"ref": decision.ref, "title": title} if decision else {}
    if tx.act.via != "form" and not tx.act.on_page:
        _queue_refusal(tx, finding, body, decision_id, {"act": act, **about})
    return Refusal(finding=finding)


def _is_outsider(tx: Transaction, decision: Decision) -> bool:
    """Return whether the actor cannot see the decision and never could. Anyone once asked to act on it knows of it."""
    person = tx.act.person
    if tx.elector_seats(decision.id, person) or find_visible_decision(tx, decision.id, person) is not None:
        return False
    nominees = {nomination.person for nomination in tx.nominations(decision=decision.id)}
    return person not in nominees | {proxy.holder_person for proxy in tx.proxies(decision.id)}


def _redact_for_outsider(act: str, finding: Finding) -> Finding:
    """Return the finding that a person with no part in the body may be given.

    They may be looking at the card in the channel, so they can be told the clause. A finding that names anyone or
    anything in the body is replaced by the one for something that does not exist.
    """
    permission = PERMISSIONS.get(act)
    if permission is None or not finding.facts or permission.otherwise in CARD_REFUSAL_CODES:
        return finding
    return refuse_unknown(permission.matter).finding


def notify_unseen_refusal(tx: Transaction, command: TellUnseen) -> None:
    """Queue a refusal as a message, because its page has been closed or now shows something else."""
    meeting = tx.meeting(command.meeting)
    if meeting is not None:
        _queue_refusal(tx, command.finding, meeting.body, None, {})


def _queue_refusal(
    tx: Transaction, finding: Finding, body: str, decision: str | None, about: Mapping[str, str]
) -> None:
    tx.post(
        "refusal",
        body=body,
        to=tx.act.person,
        key=make_key("refusal", tx.act.request or tx.new_id()),
        decision=decision,
        data={"finding": serialize_finding(finding), **about},
    )


def refuse_at(tx: Transaction, act: str, finding: Finding, house: MeetingFacts) -> Refusal:
    """Log that an act on a meeting was refused, and tell the person why."""
    return refuse_in(tx, act, finding, body=house.body.id)


@dataclass(frozen=True, slots=True, kw_only=True)
class MayQuery:
    """A permission check at a meeting. `to` is the name of the act in the permissions table."""

    act: Act
    meeting: str
    to: str


def why_not(tx: Transaction, query: MayQuery) -> Finding | None:
    """Return why the user's roles don't permit an act at a meeting, ignoring timing, or None if they do."""
    meeting = load_meeting(tx, query.meeting, lock=False)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here").finding
    return check_role(query.to, roles_at(tx, meeting, query.act.person), meeting.terms, presiding=meeting.chair_seat)
