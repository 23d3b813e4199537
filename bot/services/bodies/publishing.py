"""What leaves Quorate for good: a body's public site, and files in its emails. Each is off until it is turned on."""

from dataclasses import dataclass, replace

from bot.rules.facts.findings import Finding, Refusal
from bot.services.checks.permissions import check_role
from bot.services.interests.publication import announce_publishing
from bot.services.participants.body_roles import bodies_for, body_asked, get_officer_roles
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class SetPublic:
    """Command to allow or stop the publication of a body's decisions and approved minutes."""

    act: Act
    body: str
    public: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class PublicSet:
    body: str
    public: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class PublicQuery:
    """A query for the body in `channel`, or else for all the bodies that the requester runs."""

    act: Act
    channel: str = ""


def set_public(tx: Transaction, command: SetPublic) -> PublicSet | Refusal:
    """Turn publishing on or off. Turning it on tells the members. Repeating a choice does nothing."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    finding = check_may_publish(tx, body, command.act.person)
    if finding is not None:
        return refuse_in(tx, "publishing", finding, body=body.id)
    if body.public != command.public:
        tx.update(Body, body.id, public=command.public)
        tx.log(body.id, "slack:publishing:set", {"public": command.public})
        if command.public:
            announce_publishing(tx, replace(body, public=True))
    return PublicSet(body=body.id, public=command.public)


def change_attaching(tx: Transaction, body: Body, *, attaches_files: bool) -> None:
    """Start or stop attaching open papers and minutes to a body's emails. The caller checks permission."""
    if body.attaches_files != attaches_files:
        tx.update(Body, body.id, attaches_files=attaches_files)
        tx.log(body.id, "slack:attaching:set", {"attaches_files": attaches_files})


def to_publish(tx: Transaction, query: PublicQuery) -> tuple[Body, ...]:
    """Return the bodies for which the requester may turn publishing on or off."""
    channel_body = body_asked(tx, "", query.channel)
    bodies = (channel_body,) if channel_body is not None else bodies_for(tx, query.act.person)
    return tuple(body for body in bodies if check_may_publish(tx, body, query.act.person) is None)


def check_may_publish(tx: Transaction, body: Body, person: str) -> Finding | None:
    terms = tx.terms(body.terms)
    return check_role("publishing", get_officer_roles(tx, body.id, terms, person), terms)
