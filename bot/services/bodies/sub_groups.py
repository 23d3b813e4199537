"""Sub-groups: small groups that do one job for a body until an end date."""

from dataclasses import dataclass, replace
from datetime import date

from bot.rules.facts.findings import Finding, Refusal
from bot.services.bodies.holders import today
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.checks.permissions import check_role, not_met
from bot.services.participants.body_roles import bodies_for, body_asked, get_officer_roles
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body
from storage.facts.matters import SubGroup
from storage.queries.inbox import service_result
from storage.transaction import Transaction

NAME_LIMIT = 100


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepSubGroup:
    """Command to create a sub-group, or to change the one whose ID is `group`. `ends_on` is its last day (ISO)."""

    act: Act
    body: str
    group: str = ""
    name: str = ""
    purpose: str = ""
    people: tuple[str, ...] = ()
    ends_on: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class EndSubGroup:
    act: Act
    group: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class SubGroupKept:
    """A saved sub-group. `ends_on` is empty if it has been ended."""

    group: str
    name: str
    ends_on: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SubGroupsQuery:
    """A query for a body's sub-groups. `group` selects one to edit, and `body` is where a new one would go."""

    act: Act
    channel: str = ""
    body: str = ""
    group: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class SubGroupsBrief:
    """A body's sub-groups. `chosen` is being edited, and `may_keep` is whether the reader may manage them."""

    body: Body
    groups: tuple[SubGroup, ...]
    chosen: SubGroup | None
    may_keep: bool


def sub_groups(tx: Transaction, query: SubGroupsQuery) -> SubGroupsBrief | None:
    """Return the sub-groups of the requester's body, or None if they are not in it."""
    chosen = tx.get(SubGroup, query.group) if query.group else None
    named = chosen.body if chosen else query.body
    requested = body_asked(tx, named, query.channel)
    bodies = [own for own in bodies_for(tx, query.act.person) if requested is None or own.id == requested.id]
    if not bodies:
        return None
    body = bodies[0]
    terms = tx.terms(body.terms)
    can_manage = check_role("sub-group", get_officer_roles(tx, body.id, terms, query.act.person), terms) is None
    return SubGroupsBrief(body=body, groups=tx.sub_groups(body.id), chosen=chosen, may_keep=can_manage)


def keep_sub_group(tx: Transaction, command: KeepSubGroup) -> SubGroupKept | Refusal | FieldErrors:
    """Create a sub-group, or change its name, members, purpose or end date."""
    body = tx.lock_body(command.body)
    before = tx.get(SubGroup, command.group) if command.group else None
    if body is None:
        return refuse_unknown("no-such-body")
    if command.group and (before is None or before.body != body.id):
        return refuse_unknown("no-such-sub-group")
    terms = tx.terms(body.terms)
    if (bar := check_role("sub-group", get_officer_roles(tx, body.id, terms, command.act.person), terms)) is not None:
        return refuse_in(tx, "sub-group", bar, body=body.id)
    name, purpose = clean_text(command.name), clean_text(command.purpose, lines=True)
    errors = {
        "name": check_words(name, name="name", limit=NAME_LIMIT),
        "purpose": check_words(purpose, name="note", limit=REASON_LIMIT),
        "ends_on": _check_end_date(command.ends_on, today(tx.now(), terms)),
    }
    if (invalid := wrong_fields(errors)) is not None:
        return invalid

    group = replace(
        before or SubGroup(team=tx.team, id=tx.new_id(), body=body.id, name="", purpose="", ends_on="",
                           set_up_by=command.act.person, at=tx.now()),
        name=name, purpose=purpose, ends_on=command.ends_on, members={"people": list(command.people)},
    )  # fmt: skip
    if before is None:
        tx.add(group)
    else:
        tx.update(SubGroup, group.id, name=name, purpose=purpose, ends_on=group.ends_on, members=group.members)
    data = {"group": group.id, "name": tx.text(name), "ends_on": command.ends_on, "people": list(command.people)}
    tx.log(body.id, "slack:sub-group:kept", data)
    return SubGroupKept(group=group.id, name=name, ends_on=command.ends_on)


def end_sub_group(tx: Transaction, command: EndSubGroup) -> SubGroupKept | Refusal:
    """End a sub-group now, if the acting person may and it has not already ended."""
    group = tx.get(SubGroup, command.group)
    body = tx.lock_body(group.body) if group is not None else None
    group = tx.get(SubGroup, command.group)
    if group is None or body is None:
        return refuse_unknown("no-such-sub-group")
    terms = tx.terms(body.terms)
    finding = check_role("sub-group", get_officer_roles(tx, body.id, terms, command.act.person), terms)
    if finding is None and group.ended_at is not None:
        finding = not_met(terms, "sub-group-ended", "membership")
    if finding is not None:
        return refuse_in(tx, "sub-group", finding, body=body.id)
    tx.update(SubGroup, group.id, ended_by=command.act.person, ended_at=tx.now())
    tx.log(body.id, "slack:sub-group:ended", {"group": group.id})
    return SubGroupKept(group=group.id, name=group.name, ends_on="")


def _check_end_date(day: str, now: str) -> Finding | None:
    try:
        date.fromisoformat(day)
    except ValueError:
        return Finding(code="day-missing", met=False, reading="entry")
    return Finding(code="day-past", met=False, facts={"day": day}, reading="entry") if day < now else None
