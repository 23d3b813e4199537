"""Handle a body's channel being lost, shared, restored, replaced or given a new ID by Slack.

While the channel is unavailable, decisions continue, members get direct messages and officers are alerted.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.bodies.holders import today
from bot.services.common.looking import get_viewer_roles
from bot.services.common.messages import describe_body, notify, notify_channel, refresh_card
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.in_body import bodies_of
from bot.services.people.places import roles_in, tell_those_in_charge
from bot.services.record.owing_votes import owing
from bot.services.record.rules_input import load_facts
from storage.facts import Act, DecisionState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from storage.facts import Body, Decision, Person
    from storage.transaction import Transaction

ALERTS = frozenset({"channel-alert", "channel-back", "person-alert", "message-alert"})
"""Messages to officers; one that cannot be delivered is not told to the same people again."""
TOLD_DIRECTLY = frozenset({"card", "result"})
LOST = frozenset({"archived", "removed", "gone", "restored"})
SENT_AWAY = frozenset({"archived", "restored"})
"""Archiving takes Quorate out of a channel, and restoring does not bring it back: that it is out is no news then."""
LATE, NOT_DRAWN = "late", "not-drawn"
"""Why a message is told of: Slack has not taken it for long, while it takes others; or we ourselves stumble over it."""
_BARRED = (
    *("restricted_action", "restricted_action_read_only_channel", "restricted_action_thread_only_channel"),
    *("not_allowed", "no_permission", "channel_is_limited_access", "access_denied"),
)
_WHY = {
    "is_archived": "archived",
    "is_inactive": "archived",
    "not_in_channel": "removed",
    "channel_not_found": "gone",
    **dict.fromkeys(_BARRED, "barred"),
}
_NOBODY = frozenset(
    {
        *("user_disabled", "user_not_found", "users_not_found", "user_not_visible", "user_deactivated"),
        *("cannot_dm_bot", "is_bot", "user_is_restricted", "messages_tab_disabled", "app_access_restricted"),
    }
) | {*_WHY}
"""Slack's words for a person whom no message reaches."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelTrouble:
    """`why`: archived, restored (without Quorate), removed (Quorate was taken out), gone (deleted) or shared."""

    act: Act
    channel: str
    why: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelBack:
    """It can be written to again; or a message of ours was deleted in it (`quietly`: nobody is told)."""

    act: Act
    channel: str
    quietly: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Undelivered:
    """A message that Slack will never take: its kind, for whom, about what, and Slack's word for why, or LATE.

    `number`: of the incident in the program's log.
    """

    act: Act
    kind: str
    to: str
    body: str
    decision: str | None
    why: str
    number: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveBody:
    """`key`: of the body that is to meet in `channel` from now on."""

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
    """`bodies`: how many meet in the channel."""

    bodies: int


def reachable(*, archived: bool, joined: bool) -> Finding | None:
    """Why a channel is no place for a body, from what Slack says of it; None where it is."""
    if archived:
        return Finding(code="channel-archived", met=False, reading="entry")
    return None if joined else Finding(code="channel-not-joined", met=False, reading="entry")


def channel_trouble(tx: Transaction, command: ChannelTrouble) -> ChannelHeard:
    """Tell those in charge of each body that meets there, and members who still owe a vote."""
    bodies = _meeting_in(tx, command.channel)
    for body in bodies:
        known = tx.channel_news(body.id).why if command.why == "removed" else ""
        _alert(tx, body, known if known in SENT_AWAY else command.why)
        if command.why in LOST:
            for decision in tx.decisions(body=body.id, state=DecisionState.OPEN):
                _card_directly(tx, decision)
    return ChannelHeard(bodies=len(bodies))


def channel_back(tx: Transaction, command: ChannelBack) -> ChannelHeard:
    """Post cards again where they are missing, and draw what became stale. Who was told of trouble is told once."""
    tx.redraw_stale(command.channel)
    bodies = _meeting_in(tx, command.channel)
    for body in bodies:
        for decision in tx.decisions(body=body.id, state=DecisionState.OPEN):
            refresh_card(tx, decision)
        if not command.quietly and tx.channel_news(body.id).why not in {"", "shared"}:
            terms = tx.terms(body.terms)
            tx.log(body.id, "slack:channel:back", {"channel": body.channel})
            about = tx.act.request or tx.new_id()
            tell_those_in_charge(tx, "channel-back", body, about, describe_body(body, terms))
    return ChannelHeard(bodies=len(bodies))


def undelivered(tx: Transaction, command: Undelivered) -> bool:
    """What could not be delivered is told in another way; False where there is nobody to tell.

    What was about several bodies is told in each that the person belongs to.
    """
    if command.kind in ALERTS:
        return False
    body = tx.body(command.body) if command.body else None
    if body is None:
        bodies = bodies_of(tx, command.to)
        for one in bodies:
            undelivered(tx, replace(command, body=one.id))
        return bool(bodies)
    in_channel = command.to == body.channel
    if command.why not in (_WHY if in_channel else _NOBODY) or (command.to[0] in "CG" and not in_channel):
        _alert_message(tx, body, command)
    elif not in_channel:
        return _unreachable(tx, body, command.to)
    else:
        why, known = _WHY[command.why], tx.channel_news(body.id).why
        _alert(tx, body, known if known in SENT_AWAY and why in {"removed", "gone"} else why)
    decision = tx.decision(command.decision) if command.decision else None
    if decision is not None and in_channel and command.kind in TOLD_DIRECTLY:
        _directly(tx, decision)
    return True


def person_left(tx: Transaction, person: Person) -> int:
    """Somebody's account was closed: those in charge of their bodies learn of it; returns of how many."""
    bodies = bodies_of(tx, person.id)
    for body in bodies:
        _unreachable(tx, body, person.id)
    return len(bodies)


def move_body(tx: Transaction, command: MoveBody) -> BodyMoved | Refusal:
    """The body meets in another channel from now on; the cards of its open decisions are posted there."""
    known = tx.body_by_key(command.key)
    exists = known is not None and bool(get_viewer_roles(tx, known.id, command.act.person, command.channel))
    body = tx.lock_body(known.id) if known and exists else None
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    finding = check_role("channel-move", roles_in(tx, body.id, terms, command.act.person), terms)
    other = tx.body_in_channel(command.channel)
    if finding is None and other is not None:
        code = "channel-same" if other.id == body.id else "channel-taken"
        finding = Finding(code=code, met=False, reading="register")
    if finding is not None:
        return refuse_in(tx, "channel-move", finding, body=body.id)
    tx.update_body(body.id, channel=command.channel)
    tx.log(body.id, "slack:channel:moved", {"before": body.channel, "channel": command.channel})
    for decision in tx.decisions(body=body.id, state=DecisionState.OPEN):
        refresh_card(tx, decision)
    moved = tx.body(body.id) or body
    notify_channel(
        tx, "body-moved", moved, f"{body.id}:{tx.new_id()}", {**describe_body(moved, terms), "by": tx.act.person}
    )
    return BodyMoved(body=body.id, name=body.name, channel=command.channel)


def _meeting_in(tx: Transaction, channel: str) -> list[Body]:
    return [body for body in tx.bodies() if body.channel == channel]


def _alert(tx: Transaction, body: Body, why: str) -> None:
    """Tell those in charge that the channel is out of reach: once a day for the same trouble, until it is back."""
    terms = tx.terms(body.terms)
    data = {**describe_body(body, terms), "key": body.key, "why": why}
    tx.log(body.id, "slack:channel:trouble", {"channel": body.channel, "why": why})
    about = f"{body.id}:{why}:{today(tx.now(), terms)}:{tx.channel_news(body.id).back}"
    tell_those_in_charge(tx, "channel-alert", body, about, data)


def _alert_message(tx: Transaction, body: Body, command: Undelivered) -> None:
    """Tell those in charge of one message that does not go through, once a day for its kind and the same reason."""
    terms = tx.terms(body.terms)
    data = {**describe_body(body, terms), "to": command.to, "code": command.why, "number": command.number}
    tx.log(body.id, "slack:message:undelivered", {"kind": command.kind, "why": command.why, "number": command.number})
    about = f"{body.id}:{command.kind}:{command.why}:{today(tx.now(), terms)}"
    tell_those_in_charge(tx, "message-alert", body, about, data)


def _unreachable(tx: Transaction, body: Body, person: str) -> bool:
    terms = tx.terms(body.terms)
    titles = {seat.id: seat.title for seat in terms.seats}
    seats = [titles.get(seat, seat) for of, seat in tx.seats_of(person) if of == body.id]
    data = {**describe_body(body, terms), "person": person, "seats": seats, "key": body.key}
    tx.log(body.id, "slack:person:unreachable", {"person": person})
    about = f"{body.id}:{person}:{today(tx.now(), terms)}"
    return tell_those_in_charge(tx, "person-alert", body, about, data) > 0


def _directly(tx: Transaction, decision: Decision) -> None:
    if decision.state is DecisionState.OPEN:
        _card_directly(tx, decision)
        return
    for elector in tx.electorate(decision.id):
        if elector.person is not None:
            notify(tx, "result-notice", decision, elector.person, f"{decision.id}:direct")


def _card_directly(tx: Transaction, decision: Decision) -> None:
    """Whoever still owes a vote gets its buttons in a direct message, once a decision."""
    for _, person in owing(tx.terms_on(decision), load_facts(tx, decision)):
        if person is not None:
            notify(tx, "card-direct", decision, person, decision.id)


@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelRenamed:
    """`before`: the id that leads nowhere any more; `channel`: the one that it has from now on."""

    act: Act
    before: str
    channel: str


def channel_renamed(tx: Transaction, command: ChannelRenamed) -> ChannelHeard:
    """Cards there go on being drawn. What could not be posted meanwhile is, and officers hear that it can be again."""
    bodies = [body for body in tx.bodies() if body.channel == command.before]
    missed = tx.rename_channel(command.before, command.channel)
    for body in bodies:
        tx.log(body.id, "slack:channel:renamed", {"before": command.before, "channel": command.channel})
    if missed:
        channel_back(tx, ChannelBack(act=command.act, channel=command.channel))
    return ChannelHeard(bodies=len(bodies))
