"""What delivery needs to email someone outside Slack: how to address them, and whom to tell if it can't."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any

from bot.services.bodies.holders import today
from bot.services.bodies.languages import gets_both_languages
from bot.services.bodies.members import REPLIES
from bot.services.participants.body_roles import bodies_of, has_part, in_charge
from bot.services.participants.contacts import list_outside, select_outside
from bot.services.reminders.calendars import Entry, build_invitation
from bot.services.results.outcomes import list_versions
from bot.services.results.status import SUPERSEDED, read_status
from bot.services.results.write_ups import find_held_batch
from bot.services.shared_writes.messages import notify_about_body, tell_those_in_charge
from storage.facts import Act, Body, DecisionState, OutboxMessage
from storage.facts.addresses import Address
from storage.message_keys import get_subject, is_key_of, make_key, remove_recipient
from storage.message_kinds import has_trait
from storage.message_traits import Mail, Sending, Spending
from storage.queries.feeds import MessageSummary
from storage.transaction import Transaction

WELCOME = "welcome"
INTRODUCTION = "body-joined"
TO_OLD_ADDRESS = "address-ended"
"""The one kind that goes to an address that has ended, even if its owner is now in Slack."""


class Trouble(StrEnum):
    """Why the officers are told about email."""

    REFUSED = "refused"
    NO_ADDRESS = "address-missing"
    PAUSED = "paused"
    DOMAIN_PAUSED = "domain-paused"
    HELD = "held"
    LATE = "late"
    GIVEN_UP = "given-up"
    NO_SERVER = "no-server"
    NEVER_SIGNED_IN = "never-signed-in"
    RESUMED = "resumed"
    """What an alert about an outage becomes once it is over."""


OUTAGES = frozenset({Trouble.PAUSED, Trouble.DOMAIN_PAUSED, Trouble.LATE})
"""The troubles that can stop the alert too, if it goes by email."""
ALERT_COVERS = timedelta(days=1)
"""How long an alert about an outage also stands for new emails that fail. After that they raise another."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EmailQuery:
    act: Act
    message: OutboxMessage


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportTrouble:
    act: Act
    message: OutboxMessage
    trouble: Trouble
    said: str = ""
    """The mail server's reply."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Envelope:
    """What surrounds a message in an email. `body` is None for a reader who is no longer on any committee."""

    address: Address
    body: Body | None
    contacts: tuple[str, ...]
    """The names of those to ask for help."""
    has_secretary: bool
    """Whether the contacts are secretaries. Otherwise they are the Chair and vice-chair."""
    can_open: bool
    """Whether the reader could open this message on their page."""
    reply_to: str
    meeting: Entry | None
    needs_welcome: bool
    due_at: datetime
    is_unasked: bool = False
    """Whether this withdraws a vote about which the reader was sent nothing."""
    both_languages: bool = False
    is_in_welcome: bool = False
    """Whether this is an introduction to a committee that the welcome email has given."""
    is_early: bool = False
    """Whether this result waits for the email of a change, or for a replacement that may still be removed as a slip."""
    corrections: tuple[OutboxMessage, ...] = ()
    """For a result, the reader's notices of changes to it."""


def read_envelope(tx: Transaction, query: EmailQuery) -> Envelope | None:
    """Return how to address a message, or None if its recipient has no address."""
    message = query.message
    is_old = message.kind == TO_OLD_ADDRESS
    if (address := tx.get(Address, str(message.data["address"])) if is_old else tx.address_of(message.to)) is None:
        return None
    concerned = _list_bodies(tx, message)
    body = next(iter(concerned), None)
    chairs, secretaries = in_charge(tx, body.id, tx.terms(body.terms)) if body else (frozenset(), frozenset())
    officers = tx.people(sorted(secretaries - {message.to} or chairs - {message.to}))
    replies = tx.contacts(body.id, REPLIES) if body else ()
    bodies = [message.body] if message.body else [other.id for other in tx.bodies()]
    is_result = message.kind == "result-notice"
    others = tx.messages_to(message.to, message.body, message.decision) if is_result else ()
    corrections = tuple(other for other in others if has_trait(other.kind, Spending.CHANGES_RESULT))
    welcome = make_key(WELCOME, address.id, message.to)
    return Envelope(
        address=address,
        body=body,
        contacts=tuple(officer.name for officer in officers.values()),
        has_secretary=bool(secretaries - {message.to}),
        can_open=not address.ended_at and any(has_part(tx, ident, message.to) for ident in bodies),
        reply_to=max(replies, key=lambda contact: contact.entered_at).email if replies else "",
        meeting=build_invitation(tx, body, message) if body else None,
        needs_welcome=not is_old and body is not None and tx.posted_at(welcome) is None,
        due_at=tx.posted_at(message.key) or tx.now(),
        both_languages=gets_both_languages(tx, address, concerned),
        is_unasked=message.kind == "withdrawn" and not _has_heard_of_vote(tx, message),
        is_in_welcome=message.kind == INTRODUCTION and _has_introduced(tx, message.to, message.body),
        is_early=is_result and (_has_held_replacement(tx, message) or any(_is_waiting(tx, row) for row in corrections)),
        corrections=corrections,
    )


def _is_waiting(tx: Transaction, message: OutboxMessage) -> bool:
    queued = tx.summarise_messages(message.body, [message.to], [message.kind])
    return any(other.key == message.key and other.is_waiting for other in queued)


def _has_held_replacement(tx: Transaction, message: OutboxMessage) -> bool:
    decision = tx.decision(message.decision) if message.decision else None
    if decision is None:
        return False
    others = (version for version in list_versions(tx, decision) if version.id != decision.id)
    return any(find_held_batch(tx, other) for other in others) and read_status(tx, decision).state in SUPERSEDED


def _has_introduced(tx: Transaction, person: str, body: str) -> bool:
    return any(other.kind == WELCOME and "introduces" in other.data for other in tx.messages_to(person, body, None))


def _has_heard_of_vote(tx: Transaction, message: OutboxMessage) -> bool:
    """Return whether the reader was sent anything about a vote, or has voted on it from their page."""
    others = tx.messages_to(message.to, message.body or "", message.decision)
    return any(other.sent_ts or other.kind.endswith("receipt") for other in others)


def queue_welcome(tx: Transaction, query: EmailQuery) -> None:
    """Queue the welcome ahead of the first message to an address, however its owner came to have it."""
    envelope, person = read_envelope(tx, query), query.message.to
    if envelope is None or envelope.body is None:
        return
    address, body = envelope.address, envelope.body
    by = address.entered_by if address.entered_by != person and tx.person(address.entered_by) else ""
    data: dict[str, object] = {"body_name": body.name, "entered_by": by}
    introduction = tx.message(make_key(INTRODUCTION, body.id, person))
    if introduction is not None and not introduction.sent_ts and not _has_introduced(tx, person, body.id):
        data = {**introduction.data, **data, "introduces": True}
    key = make_key(WELCOME, address.id, person)
    tx.post(WELCOME, body=body.id, to=person, key=key, data=data, not_before=envelope.due_at - timedelta(seconds=1))


def is_stale_welcome(message: OutboxMessage, address: Address) -> bool:
    """Return whether this welcome was for an earlier address. The present one gets its own."""
    return message.kind == WELCOME and not is_key_of(message.key, WELCOME, address.id)


def note_accepted(tx: Transaction, query: EmailQuery) -> None:
    """Record that the mail server accepts an address again."""
    _set_failing(tx, query.message.to, failing=False)


def report_trouble(tx: Transaction, command: ReportTrouble) -> None:
    """Tell the officers about a problem with email. An alert that fails raises no further alert."""
    message = command.message
    if message.kind == TO_OLD_ADDRESS:
        return  # An old address often no longer exists, which says nothing about the new one.
    if message.kind == WELCOME and command.trouble in OUTAGES:
        return  # The message that it comes before is reported.
    if command.trouble is Trouble.REFUSED:
        _set_failing(tx, message.to, failing=True)
    for body in () if has_trait(message.kind, Sending.ALERT) else _list_bodies(tx, message):
        about, people = _find_concerned(tx, body, command)
        if not about or not people:
            continue
        decision = tx.decision(message.decision) if message.decision else None
        meeting = tx.meeting(str(message.data["meeting"])) if message.data.get("meeting") else None
        data: dict[str, object] = {"body_name": body.name, "trouble": command.trouble.value, "people": people}
        data |= {"ref": decision.ref if decision else "", "zone": tx.terms(body.terms).time_zone}
        data |= {"held_at": meeting.held_at.isoformat() if meeting else ""}
        data |= {"person": message.to} if len(people) == 1 else {}  # so that someone else is told
        data |= {"body": body.id} if command.trouble in {Trouble.REFUSED, Trouble.NO_ADDRESS} else {}
        data |= {"said": command.said} if command.said else {}
        about = f"{body.id}:{command.trouble}:{about}"
        if command.trouble in OUTAGES:
            data |= {"waiting": message.to, "at": tx.now().isoformat()}
            if _join_outage(tx, body, data, message.tried_at or tx.now()):
                continue
            about = _name_outage(tx, body, about)
        tell_those_in_charge(tx, "person-alert", body, about, data)
        chairs, secretaries = in_charge(tx, body.id, tx.terms(body.terms))
        if command.trouble in OUTAGES and secretaries <= set(select_outside(tx, secretaries)):
            for chair in sorted(chairs - set(select_outside(tx, chairs))):
                notify_about_body(tx, "person-alert", body, chair, about, data=data)


def _list_alerts(tx: Transaction, body: Body) -> list[MessageSummary]:
    chairs, secretaries = in_charge(tx, body.id, tx.terms(body.terms))
    return tx.summarise_messages(body.id, sorted(chairs | secretaries), ("person-alert",))


def _join_outage(tx: Transaction, body: Body, new: Mapping[str, Any], first_tried_at: datetime) -> bool:
    """Bring the alerts about this outage up to date. Return whether one of them stands for this email too."""
    is_covered = False
    for alert in _list_alerts(tx, body):
        old: Mapping[str, Any] = alert.data
        if old.get("trouble") != new["trouble"]:
            continue
        if new["trouble"] == Trouble.DOMAIN_PAUSED and new["waiting"] not in old["people"]:
            continue
        data = {**old, "said": new.get("said", "")}
        if "at" in old and first_tried_at < datetime.fromisoformat(old["at"]) + ALERT_COVERS:
            is_covered, data["people"] = True, sorted({*old["people"], *new["people"]})
            data |= {name: "" for name in ("ref", "held_at") if old[name] != new[name]}
        if data != {"said": "", **old}:
            tx.post(alert.kind, body=body.id, to=alert.to, key=alert.key, data=data, share=True)
    return is_covered


def _name_outage(tx: Transaction, body: Body, about: str) -> str:
    """Return what an alert is sent once for. An outage that comes back after it was over gets a new alert."""
    over = {get_subject(alert.key) for alert in _list_alerts(tx, body) if alert.data.get("trouble") == Trouble.RESUMED}
    while about in over:
        about += "+"
    return about


def list_ended_outages(tx: Transaction, query: EmailQuery) -> list[tuple[str, MessageSummary]]:
    """Return the alerts, each with its body's ID, that are out of date now that this message has been emailed."""
    alerts = ((body.id, alert) for body in _list_bodies(tx, query.message) for alert in _list_alerts(tx, body))
    return [(body, alert) for body, alert in alerts if _is_ended_by(tx, alert.data, query.message.to)]


def _is_ended_by(tx: Transaction, alert: Mapping[str, Any], recipient: str) -> bool:
    match alert.get("trouble"):
        case Trouble.PAUSED:
            return True
        case Trouble.LATE:  # A server can be busy for one mailbox alone.
            return bool(alert.get("waiting", recipient) == recipient)
        case Trouble.DOMAIN_PAUSED if recipient in alert["people"]:  # A corrected address does nothing for the others.
            addresses = filter(None, map(tx.address_of, alert["people"]))
            return len({address.email.rpartition("@")[2] for address in addresses}) == 1
        case _:
            return False


def report_resumed(tx: Transaction, query: EmailQuery) -> None:
    """Update the alerts about an outage that this email shows to be over."""
    for body, alert in list_ended_outages(tx, query):
        data = {**alert.data, "trouble": Trouble.RESUMED.value, "said": ""}
        tx.post(alert.kind, body=body, to=alert.to, key=alert.key, data=data, share=True)


def _find_concerned(tx: Transaction, body: Body, command: ReportTrouble) -> tuple[str, list[str]]:
    """Return what an alert is sent once for, or "" if none is due, and the people whom it names."""
    message, day = command.message, today(tx.now(), tx.terms(body.terms))
    decision = tx.decision(message.decision) if message.decision else None
    vote = decision.id if decision is not None and decision.state is DecisionState.OPEN else ""
    everyone = list_outside(tx, body.id)
    if decision is not None:
        everyone = select_outside(tx, filter(None, (elector.person for elector in tx.electorate(decision.id))))
    everyone = sorted({*everyone, message.to})
    # An email that goes on failing is reported once, so it is dated by its first attempt.
    occasion = vote or str(today(message.tried_at or tx.now(), tx.terms(body.terms)))
    match command.trouble:
        case Trouble.REFUSED:
            return f"{message.to}:{day}", [message.to]
        case Trouble.NO_ADDRESS:
            return f"{message.to}:{day}", [message.to] if has_part(tx, body.id, message.to) else []
        case Trouble.HELD | Trouble.GIVEN_UP:
            return f"{message.to}:{occasion}", [message.to]
        case Trouble.PAUSED | Trouble.LATE:
            return occasion, everyone
        case Trouble.DOMAIN_PAUSED:
            domains = {p: address.email.rpartition("@")[2] for p in everyone if (address := tx.address_of(p))}
            people = [person for person, domain in domains.items() if domain == domains.get(message.to)]
            return f"{min(people, default='')}:{occasion}", people
        case Trouble.NEVER_SIGNED_IN:
            return vote, [p for p in everyone if (address := tx.address_of(p)) and address.proven_at is None]
        case Trouble.NO_SERVER:
            is_change = has_trait(message.kind, Mail.REPORTED_IF_UNSENT)
            matter = message.decision or str(message.data.get("meeting", ""))
            return remove_recipient(message.key, message.to) if is_change else matter, everyone
        case Trouble.RESUMED:  # `report_resumed` updates the alerts that there are.
            return "", []


def _list_bodies(tx: Transaction, message: OutboxMessage) -> tuple[Body, ...]:
    body = tx.body(message.body) if message.body else None
    return (body,) if body is not None else tuple(bodies_of(tx, message.to))


def _set_failing(tx: Transaction, person: str, *, failing: bool) -> None:
    address = tx.address_of(person, lock=True)
    if address is not None and address.failing is not failing:
        tx.update(Address, address.id, failing=failing)
        tx.log("", "slack:address:tried", {"address": address.id, "person": person, "failing": failing})
