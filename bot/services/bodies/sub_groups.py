"""Sub-groups: some people who see to one thing for the body, until a day."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.bodies.holders import today
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.in_body import bodies_for, body_asked
from bot.services.people.places import roles_in
from storage.facts import Act
from storage.facts.matters import SubGroup
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from storage.facts import Body
    from storage.transaction import Transaction

NAME_LIMIT = 100


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepSubGroup:
    """`group`: the one that changes; empty for a new one. `ends_on`: its last day (ISO)."""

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
    """`ends_on`: empty where it has ended."""

    group: str
    name: str
    ends_on: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SubGroupsQuery:
    """`group`: the one that its button is about; `body`: where a new one is to be."""

    act: Act
    channel: str = ""
    body: str = ""
    group: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class SubGroupsBrief:
    """`chosen`: the one that is to be changed; `may_keep`: whether the reader may set one up, change or end one."""

    body: Body
    groups: tuple[SubGroup, ...]
    chosen: SubGroup | None
    may_keep: bool


def sub_groups(tx: Transaction, query: SubGroupsQuery) -> SubGroupsBrief | None:
    """The sub-groups of a body of whoever asks; None for a stranger."""
    chosen = tx.sub_group(query.group) if query.group else None
    named = chosen.body if chosen else query.body
    here = body_asked(tx, named, query.channel)
    found = [one for one in bodies_for(tx, query.act.person) if here is None or one.id == here.id]
    if not found:
        return None
    body = found[0]
    terms = tx.terms(body.terms)
    may = check_role("sub-group", roles_in(tx, body.id, terms, query.act.person), terms) is None
    return SubGroupsBrief(body=body, groups=tx.sub_groups(body.id), chosen=chosen, may_keep=may)


def keep_sub_group(tx: Transaction, command: KeepSubGroup) -> SubGroupKept | Refusal | FieldErrors:
    """Set one up, or change who is in it, what for, or until when."""
    body = tx.lock_body(command.body)
    before = tx.sub_group(command.group) if command.group else None
    if body is None:
        return refuse_unknown("no-such-body")
    if command.group and (before is None or before.body != body.id):
        return refuse_unknown("no-such-sub-group")
    terms = tx.terms(body.terms)
    if (bar := check_role("sub-group", roles_in(tx, body.id, terms, command.act.person), terms)) is not None:
        return refuse_in(tx, "sub-group", bar, body=body.id)
    name, purpose = clean_text(command.name), clean_text(command.purpose, lines=True)
    errors = {
        "name": check_words(name, name="name", limit=NAME_LIMIT),
        "purpose": check_words(purpose, name="note", limit=REASON_LIMIT),
        "ends_on": _wrong_day(command.ends_on, today(tx.now(), terms)),
    }
    if (wrong := wrong_fields(errors)) is not None:
        return wrong

    kept = replace(
        before or SubGroup(team=tx.team, id=tx.new_id(), body=body.id, name="", purpose="", ends_on="",
                           set_up_by=command.act.person, at=tx.now()),
        name=name, purpose=purpose, ends_on=command.ends_on, members={"people": list(command.people)},
    )  # fmt: skip
    if before is None:
        tx.add_sub_group(kept)
    else:
        tx.update_sub_group(kept.id, name=name, purpose=purpose, ends_on=kept.ends_on, members=kept.members)
    said = {"group": kept.id, "name": tx.text(name), "ends_on": command.ends_on, "people": list(command.people)}
    tx.log(body.id, "slack:sub-group:kept", said)
    return SubGroupKept(group=kept.id, name=name, ends_on=command.ends_on)


def end_sub_group(tx: Transaction, command: EndSubGroup) -> SubGroupKept | Refusal:
    """Its work is over."""
    group = tx.sub_group(command.group)
    body = tx.lock_body(group.body) if group is not None else None
    group = tx.sub_group(command.group)
    if group is None or body is None:
        return refuse_unknown("no-such-sub-group")
    terms = tx.terms(body.terms)
    finding = check_role("sub-group", roles_in(tx, body.id, terms, command.act.person), terms)
    if finding is None and group.ended_at is not None:
        finding = not_met(terms, "sub-group-ended", "membership")
    if finding is not None:
        return refuse_in(tx, "sub-group", finding, body=body.id)
    tx.update_sub_group(group.id, ended_by=command.act.person, ended_at=tx.now())
    tx.log(body.id, "slack:sub-group:ended", {"group": group.id})
    return SubGroupKept(group=group.id, name=group.name, ends_on="")


def _wrong_day(day: str, now: str) -> Finding | None:
    try:
        date.fromisoformat(day)
    except ValueError:
        return Finding(code="day-missing", met=False, reading="entry")
    return Finding(code="day-past", met=False, facts={"day": day}, reading="entry") if day < now else None
