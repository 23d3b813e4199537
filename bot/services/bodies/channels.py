"""Handle a body's channel being lost, shared, restored, replaced or given a new ID by Slack.

While the channel is unavailable, decisions continue, members get direct messages and officers are alerted.
"""

from dataclasses import dataclass, replace

from bot.rules.facts.findings import Finding, Refusal
from bot.services.bodies.holders import today
from bot.services.checks.permissions import check_role
from bot.services.participants.body_roles import bodies_of, get_officer_roles
from bot.services.participants.viewers import get_viewer_roles
from bot.services.results.rules_input import load_facts
from bot.services.results.voters import owing
from bot.services.shared_writes.files import RECALL
from bot.services.shared_writes.messages import (
    describe_body,
    notify,
    notify_channel,
    refresh_card,
    tell_those_in_charge,
)
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, Decision, DecisionState, Person, PersonKind
from storage.message_kinds import has_trait
from storage.message_traits import Sending
from storage.queries.inbox import service_result
from storage.transaction import Transaction

LOST = frozenset({"archived", "removed", "gone", "restored"})
SENT_AWAY = frozenset({"archived", "restored"})
"""Archiving removes Quorate from a channel and unarchiving does not re-add it, so its removal is expected."""
LATE, NOT_DRAWN = "late", "not-drawn"
"""Extra reasons for an alert: Slack has long refused one message but takes others, or rendering it failed."""
_BARRED_ERRORS = (
    *("restricted_action", "restricted_action_read_only_channel", "restricted_action_thread_only_channel"),
    *("not_allowed", "no_permission", "channel_is_limited_access", "access_denied"),
)
_WHY = {
    "is_archived": "archived",
    "is_inactive": "archived",
    "not_in_channel": "removed",
    "channel_not_found": "gone",
    **dict.fromkeys(_BARRED_ERRORS, "barred"),
}
_NOBODY = frozenset(
    {
        *("user_disabled", "user_not_found", "users_not_found", "user_not_visible", "user_deactivated"),
        *("cannot_dm_bot", "is_bot", "user_is_restricted", "messages_tab_disabled", "app_access_restricted"),
    }
) | {*_WHY}
"""The Slack error codes that mean a person cannot be messaged."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelTrouble:
    """A problem with a channel. `why` is archived, restored (without Quorate), removed, gone (deleted) or shared."""

    act: Act
    channel: str
    why: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelBack:
    """A channel is writable again, or one of Quorate's messages was deleted. `quietly` suppresses the notice."""

    act: Act
    channel: str
    quietly: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Undelivered:
    """A message that could not be delivered. `why` is Slack's error code, `LATE` or `NOT_DRAWN`.

    `number` identifies the incident in the application log.
    """

    act: Act
    kind: str
    to: str
    body: str
    decision: str | None
    why: str
    number: str = ""
    is_exposed: bool = False
    """It is in Slack with words that must be hidden, and can be neither edited nor deleted."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveBody:
    """Command to move the body whose key is `key` to `channel`."""

    act: Act
    key: str
    channel: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class BodyMoved:
    body: str
    name: str
    channel: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelHeard:
    """The result of a channel event. `bodies` is the number of bodies that use the channel."""

    bodies: int


def reachable(*, archived: bool, joined: bool) -> Finding | None:
    """Return why a body cannot use a channel (archived, or not joined), or None if it can."""
    if archived:
        return Finding(code="channel-archived", met=False, reading="entry")
    return None if joined else Finding(code="channel-not-joined", met=False, reading="entry")


def channel_trouble(tx: Transaction, command: ChannelTrouble) -> ChannelHeard:
    """Alert officers to a channel problem. If the channel is lost, send open votes directly to members."""
    bodies = _list_bodies_in(tx, command.channel)
    for body in bodies:
        last_reason = tx.channel_news(body.id).why if command.why == "removed" else ""
        _alert_channel(tx, body, last_reason if last_reason in SENT_AWAY else command.why)
        if command.why in LOST:
            for decision in tx.decisions(body=body.id, state=DecisionState.OPEN):
                _send_cards_directly(tx, decision)
    return ChannelHeard(bodies=len(bodies))


def channel_back(tx: Transaction, command: ChannelBack) -> ChannelHeard:
    """Repost missing cards and refresh stale messages in a channel that works again.

    Officers who were alerted to the problem are told once that it is over.
    """
    tx.redraw_stale(command.channel)
    bodies = _list_bodies_in(tx, command.channel)
    for body in bodies:
        for decision in tx.decisions(body=body.id, state=DecisionState.OPEN):
            tx.doubt_card(decision.id)
            refresh_card(tx, decision)
        if not command.quietly and tx.channel_news(body.id).why not in {"", "shared"}:
            terms = tx.terms(body.terms)
            tx.log(body.id, "slack:channel:back", {"channel": body.channel})
            about = tx.act.request or tx.new_id()
            tell_those_in_charge(tx, "channel-back", body, about, describe_body(body, terms))
    return ChannelHeard(bodies=len(bodies))


def undelivered(tx: Transaction, command: Undelivered) -> bool:
    """Alert officers to an undeliverable message, and send a vote's card or result directly instead.

    Return False if there is no one to alert. A message that is not about a single body is reported in each of the
    recipient's bodies.
    """
    if has_trait(command.kind, Sending.ALERT) and not command.is_exposed:
        return False
    body = tx.body(command.body) if command.body else None
    if body is None:
        bodies = bodies_of(tx, command.to)
        for own_body in bodies:
            undelivered(tx, replace(command, body=own_body.id))
        return bool(bodies)
    in_channel = command.to == body.channel
    if not in_channel and command.to == tx.previous_channel_id(body.id):
        return False  # It was in flight when the ID changed, and is already queued again for the new one.
    is_unreachable = command.kind != RECALL and command.why in (_WHY if in_channel else _NOBODY)
    if command.is_exposed or not is_unreachable or (command.to[0] in "CG" and not in_channel):
        _alert_message(tx, body, command)
    elif not in_channel:
        return _alert_unreachable(tx, body, command.to)
    else:
        why, last_reason = _WHY[command.why], tx.channel_news(body.id).why
        _alert_channel(tx, body, last_reason if last_reason in SENT_AWAY and why in {"removed", "gone"} else why)
    decision = tx.decision(command.decision) if command.decision else None
    if decision is not None and in_channel and has_trait(command.kind, Sending.DIRECT_IF_NO_CHANNEL):
        _send_directly(tx, decision)
    return True


def person_left(tx: Transaction, person: Person) -> int:
    """Alert the officers of each of a deactivated person's bodies, and return the number of bodies."""
    bodies = bodies_of(tx, person.id)
    for body in bodies:
        _alert_unreachable(tx, body, person.id)
    return len(bodies)


def move_body(tx: Transaction, command: MoveBody) -> BodyMoved | Refusal:
    """Move a body to another channel, and post the cards of its open decisions there."""
    match = tx.body_by_key(command.key)
    exists = match is not None and bool(get_viewer_roles(tx, match.id, command.act.person, command.channel))
    body = tx.lock_body(match.id) if match and exists else None
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    finding = check_role("channel-move", get_officer_roles(tx, body.id, terms, command.act.person), terms)
    occupant = tx.body_in_channel(command.channel)
    if finding is None and occupant is not None:
        code = "channel-same" if occupant.id == body.id else "channel-taken"
        finding = Finding(code=code, met=False, reading="register")
    if finding is not None:
        return refuse_in(tx, "channel-move", finding, body=body.id)
    tx.update(Body, body.id, channel=command.channel)
    tx.log(body.id, "slack:channel:moved", {"before": body.channel, "channel": command.channel})
    for decision in tx.decisions(body=body.id, state=DecisionState.OPEN):
        refresh_card(tx, decision)
    moved = tx.body(body.id) or body
    notify_channel(
        tx, "body-moved", moved, f"{body.id}:{tx.new_id()}", {**describe_body(moved, terms), "by": tx.act.person}
    )
    return BodyMoved(body=body.id, name=body.name, channel=command.channel)


def _list_bodies_in(tx: Transaction, channel: str) -> list[Body]:
    return [body for body in tx.bodies() if body.channel == channel]


def _alert_channel(tx: Transaction, body: Body, why: str) -> None:
    """Alert officers to a channel problem, at most once a day for the same problem until it is fixed."""
    terms = tx.terms(body.terms)
    data = {**describe_body(body, terms), "key": body.key, "why": why}
    tx.log(body.id, "slack:channel:trouble", {"channel": body.channel, "why": why})
    about = f"{body.id}:{why}:{today(tx.now(), terms)}:{tx.channel_news(body.id).back}"
    tell_those_in_charge(tx, "channel-alert", body, about, data)


def _alert_message(tx: Transaction, body: Body, command: Undelivered) -> None:
    """Alert officers to an undeliverable message, at most once a day for each type and reason.

    Someone has to remove exposed words by hand, so there is an alert for each conversation that has them.
    """
    terms = tx.terms(body.terms)
    data = {**describe_body(body, terms), "to": command.to, "code": command.why, "number": command.number}
    data |= {"is_recall": True} if command.kind == RECALL else {}
    data |= {"is_exposed": True} if command.is_exposed else {}
    tx.log(body.id, "slack:message:undelivered", {"kind": command.kind, "why": command.why, "number": command.number})
    about = f"{body.id}:{command.to if command.is_exposed else command.kind}:{command.why}:{today(tx.now(), terms)}"
    tell_those_in_charge(tx, "message-alert", body, about, data)


def _alert_unreachable(tx: Transaction, body: Body, person: str) -> bool:
    terms = tx.terms(body.terms)
    titles = {seat.id: seat.shown_title for seat in terms.seats}
    seats = [titles.get(seat, seat) for body_id, seat in tx.seats_of(person) if body_id == body.id]
    data = {**describe_body(body, terms), "person": person, "seats": seats, "key": body.key}
    if (profile := tx.person(person)) is not None and profile.kind is PersonKind.DEACTIVATED:
        data["body"] = body.id  # They can be given an email address.
    tx.log(body.id, "slack:person:unreachable", {"person": person})
    about = f"{body.id}:{person}:{today(tx.now(), terms)}"
    return tell_those_in_charge(tx, "person-alert", body, about, data) > 0


def _send_directly(tx: Transaction, decision: Decision) -> None:
    if decision.state is DecisionState.OPEN:
        _send_cards_directly(tx, decision)
        return
    for elector in tx.electorate(decision.id):
        if elector.person is not None:
            notify(tx, "result-notice", decision, elector.person, f"{decision.id}:direct")


def _send_cards_directly(tx: Transaction, decision: Decision) -> None:
    """Send the voting buttons by direct message to everyone who has yet to vote, once for each decision."""
    for seat, person in owing(tx.terms_on(decision), load_facts(tx, decision)):
        if person is not None:
            notify(tx, "card-direct", decision, person, decision.id, data={"seat": seat})


@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelRenamed:
    """Slack has changed a channel's ID from `before` to `channel`."""

    act: Act
    before: str
    channel: str


def channel_renamed(tx: Transaction, command: ChannelRenamed) -> ChannelHeard:
    """Switch stored references to a channel's new ID, so that its cards are still updated.

    Messages that failed in the meantime are posted, and officers are told that the channel works again.
    """
    bodies = [body for body in tx.bodies() if body.channel == command.before]
    missed = tx.rename_channel(command.before, command.channel)
    for body in bodies:
        tx.log(body.id, "slack:channel:renamed", {"before": command.before, "channel": command.channel})
    if missed or any(tx.channel_news(body.id).why == "gone" for body in bodies):
        channel_back(tx, ChannelBack(act=command.act, channel=command.channel))
    return ChannelHeard(bodies=len(bodies))
