"""Declare an interest in an agenda item, and rule on it. The ruling applies to the whole matter."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import KINDS
from bot.services.agenda.declarations import seat_at
from bot.services.agenda.items import too_late
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.messages import notify_about_body
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Role
from bot.services.common.visibility import WITHHELD
from bot.services.conflicts.abstention_told import called_item, tell_abstention
from bot.services.conflicts.own_rulings import rule_for_oneself
from bot.services.conflicts.standing_rulings import check_reason
from bot.services.decisions.matter_interests import apply_interests, record_ruling
from bot.services.matters.interests import get_interest_id
from bot.services.people.at_meeting import load_meeting, open_at, refuse_at
from bot.services.people.item_rulings import asked_to_rule
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_notices import redraw_invited
from bot.services.people.on_decision import seats_of
from bot.services.people.presiding import list_item_rulers
from bot.services.people.ruling_requests import describe_interest, refresh_item_requests, send_item_request
from storage.facts import Act, Conflict, ItemConflict, ItemKind
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclareOnItem:
    """A declaration of interest in an agenda item. The other fields are as in `DeclareConflict`."""

    act: Act
    item: str
    kind: str
    nature: str
    votes: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ItemConflictDeclared:
    """`asked` is the person asked to rule, or None if no one can. `ruling` is set if the member decided."""

    conflict: str
    item: str
    seat: str
    asked: str | None
    ruling: Ruling | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RuleOnItem:
    """`reason` is needed to change a ruling that has applied on an earlier occasion."""

    act: Act
    conflict: str
    ruling: Ruling
    reason: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ItemConflictRuled:
    conflict: str
    item: str
    seat: str
    ruling: Ruling


def declare_on_item(tx: Transaction, command: DeclareOnItem) -> ItemConflictDeclared | Refusal | FieldErrors:
    """Record an interest in an agenda item and ask the chair to rule on it. It bars nothing until the ruling."""
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    item = tx.item(command.item)
    if item is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    now = tx.now()
    seat = seat_at(tx, meeting, command.act.person)
    if seat is None:
        return refuse_at(tx, "conflict", not_met(meeting.terms, "no-seat-to-declare-for", "conflicts"), meeting)
    if (late := too_late(meeting, item)) is not None:
        return refuse_at(tx, "conflict", late, meeting)
    nature = clean_text(command.nature, lines=True)
    errors = {}
    if command.kind not in KINDS:
        errors["kind"] = Finding(code="kind-unknown", met=False, facts={"kinds": KINDS}, reading="entry")
    if (problem := check_words(nature, name="nature", limit=REASON_LIMIT)) is not None:
        errors["nature"] = problem
    if errors:
        return FieldErrors(errors=errors)
    conflict = ItemConflict(
        team=tx.team,
        id=tx.new_id(),
        body=meeting.body.id,
        meeting=meeting.meeting.id,
        item=item.id,
        seat=seat,
        declared_by=command.act.person,
        kind=command.kind,
        nature=nature,
        declared_at=now,
    )
    if meeting.terms.conflicts.members_decide:
        return _store_own_ruling(tx, meeting, item, conflict, Ruling.TAKE_PART if command.votes else Ruling.WITHDRAW)
    return _store_and_ask_ruling(tx, meeting, item, conflict)


def _store_own_ruling(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, conflict: ItemConflict, ruling: Ruling
) -> ItemConflictDeclared:
    """Store an interest with the member's own choice on voting, which also replaces their earlier choices."""
    member, at = conflict.declared_by, conflict.declared_at
    earlier = [entry for entry in tx.item_conflicts(meeting.meeting.id, item.id) if entry.declared_by == member]
    tx.add_item_conflict(replace(conflict, asked=member, ruling=ruling, ruled_by=member, ruled_at=at))
    data = {"conflict": conflict.id, "item": item.id, "of_seat": conflict.seat, "ruling": ruling.value}
    tx.log(meeting.body.id, "slack:item-conflict:declared", {**data, "nature": tx.text(conflict.nature)})
    for decision in open_under(tx, meeting, item):
        rule_for_oneself(tx, decision, copied(tx, decision, conflict), ruling)
    for entry in (*earlier, conflict):
        record_ruling(tx, item, entry, ruling)
    redraw_invited(tx, meeting, member)
    return ItemConflictDeclared(conflict=conflict.id, item=item.id, seat=conflict.seat, asked=member, ruling=ruling)


def _store_and_ask_ruling(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, conflict: ItemConflict
) -> ItemConflictDeclared:
    asked = asked_to_rule(tx, meeting, conflict)
    tx.add_item_conflict(replace(conflict, asked=asked))
    data = {"conflict": conflict.id, "item": item.id, "of_seat": conflict.seat, "kind": conflict.kind, "asked": asked}
    tx.log(meeting.body.id, "slack:item-conflict:declared", {**data, "nature": tx.text(conflict.nature)})
    if asked is not None:
        send_item_request(tx, meeting, item, conflict, asked)
    apply_interests(tx, item.matter)
    redraw_invited(tx, meeting, conflict.declared_by)
    return ItemConflictDeclared(conflict=conflict.id, item=item.id, seat=conflict.seat, asked=asked)


def rule_on_item(tx: Transaction, command: RuleOnItem) -> ItemConflictRuled | Refusal:
    """Rule on an interest in an agenda item. This applies to its open motions now, and to later ones when put."""
    conflict = tx.item_conflict(command.conflict)
    meeting = load_meeting(tx, conflict.meeting) if conflict else None
    item = tx.item(conflict.item) if conflict else None
    if conflict is None or meeting is None or item is None:
        return refuse_unknown("no-such-offer")
    now = tx.now()
    finding = not_to_rule(tx, meeting, item, conflict)
    finding = finding or check_reason(
        tx, meeting.terms, item.matter, conflict, ruling=command.ruling, reason=command.reason
    )
    if finding is not None:
        return refuse_at(tx, "ruling", finding, meeting)

    tx.rule_item_conflict(conflict.id, command.ruling, command.act.person, now)
    data = {"conflict": conflict.id, "item": item.id, "of_seat": conflict.seat, "ruling": command.ruling.value}
    tx.log(meeting.body.id, "slack:item-conflict:ruled", data)

    ruled = replace(conflict, ruling=command.ruling, ruled_by=command.act.person)
    notice = describe_interest(meeting, item, ruled)
    if conflict.raised_by is None:
        refresh_item_requests(tx, meeting, item, ruled)
        send_item_request(tx, meeting, item, ruled, command.act.person)
    elif not command.ruling.recuses:
        tell_abstention(tx, meeting.body, meeting.terms, conflict, called_item(item), over=True)
    withheld = {} if item.confidential is None else {"title": WITHHELD}
    notify_about_body(
        tx, "item-ruled", meeting.body, conflict.declared_by, f"{conflict.id}:{now.isoformat()}", data=notice | withheld
    )
    record_ruling(tx, item, conflict, command.ruling, command.reason)
    return ItemConflictRuled(conflict=conflict.id, item=item.id, seat=conflict.seat, ruling=command.ruling)


def not_to_rule(tx: Transaction, house: MeetingFacts, item: AgendaItem, conflict: ItemConflict) -> Finding | None:
    """Return why the actor may not rule on an item's conflict (their own, not presiding, or item over), or None."""
    person = tx.act.person
    if person == conflict.declared_by or house.holders.get(conflict.seat) == person:
        return not_met(house.terms, "ruling-own-conflict", "conflicts", seat=conflict.seat)
    rulers = list_item_rulers(tx, house, conflict)
    roles = frozenset({Role.PRESIDING} if person in rulers else ())
    facts = {"presiding": next(iter(rulers), ""), "as_what": "presiding"}
    if item.kind is ItemKind.RATIFICATION and tx.ratification(item.decision) is None:
        return check_role("item-ruling", roles, house.terms, **facts)  # the answer may be recorded after the meeting
    return check_role("item-ruling", roles, house.terms, **facts) or too_late(house, item)


def open_under(tx: Transaction, house: MeetingFacts, item: AgendaItem) -> tuple[Decision, ...]:
    """Return the open decisions that were put under an agenda item."""
    motions = {motion.decision for motion in tx.tabled_at(house.meeting.id) if motion.item == item.id}
    return tuple(decision for decision in open_at(tx, house.meeting.id) if decision.id in motions)


def copied(tx: Transaction, decision: Decision, conflict: ItemConflict) -> Conflict:
    """Copy an agenda item's conflict into a new entry for a decision that was put under the item."""
    return Conflict(
        team=tx.team,
        id=tx.new_id(),
        decision=decision.id,
        seat=conflict.seat,
        declared_by=conflict.declared_by,
        kind=conflict.kind,
        nature=conflict.nature,
        declared_at=conflict.declared_at,
        bars_seat=conflict.seat in seats_of(tx, decision, conflict.declared_by),
        raised_by=conflict.raised_by,
        interest=get_interest_id(conflict),
    )
