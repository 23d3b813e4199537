"""Let the chair ask a member who declared no interest to abstain. This counts as a ruling, and can be reversed."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Ruling
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.messages import get_body
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.conflicts.abstention_told import called, called_item, tell_abstention
from bot.services.conflicts.on_decisions import not_his_to_rule
from bot.services.conflicts.on_items import copied, not_to_rule, open_under
from bot.services.conflicts.own_rulings import members_decide
from bot.services.decisions.matter_interests import record_ruling
from bot.services.decisions.ruling_effects import carry_out_ruling
from bot.services.people.at_meeting import load_meeting, refresh_panel, refuse_at
from bot.services.people.on_decision import get_seat_holders
from bot.services.people.recusals import recusals_on, recusals_on_item
from bot.services.people.room import room_of
from storage.facts import Act, Conflict, ItemConflict, SittingState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

KIND = "indirect"
"""The kind of interest that is stored, because no one has specified one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AskToAbstain:
    """The chair's request for a seat to abstain, with a reason.

    `about` is the ID of a decision, or of an agenda item, which covers every motion under it.
    """

    act: Act
    about: str
    seat: str
    reason: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AskedToAbstain:
    about: str
    seat: str
    person: str


def ask_to_abstain(tx: Transaction, command: AskToAbstain) -> AskedToAbstain | Refusal | FieldErrors:
    """Rule that a member may speak but not vote on a decision or agenda item, as if they had declared a conflict."""
    item = tx.item(command.about)
    if item is None:
        return _ask_on_decision(tx, command)
    meeting = load_meeting(tx, item.meeting)
    item = tx.item(command.about)
    return (
        refuse_unknown("no-such-meeting-here")
        if meeting is None or item is None
        else _ask_on_item(tx, command, meeting, item)
    )


def _validate_request(
    terms: Terms, command: AskToAbstain, person: str | None, barred: frozenset[str]
) -> FieldErrors | None:
    errors = {"reason": check_words(clean_text(command.reason, lines=True), name="reason", limit=REASON_LIMIT)}
    if person is None or command.seat not in terms.voters:
        errors["seat"] = Finding(code="nobody-to-abstain", met=False, reading="entry")
    elif command.seat in barred:
        errors["seat"] = not_met(terms, "abstains-already", "conflicts", seat=command.seat)
    return wrong_fields(errors)


def _ask_on_decision(tx: Transaction, command: AskToAbstain) -> AskedToAbstain | Refusal | FieldErrors:
    decision = tx.lock_decision(command.about, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now, terms, room = tx.now(), tx.terms_on(decision), room_of(tx, decision)
    member = get_seat_holders(tx, decision, tx.electorate(decision.id)).get(command.seat)
    person = member if room is None else room.there.get(command.seat, member)
    conflict = Conflict(
        team=tx.team,
        id=tx.new_id(),
        decision=decision.id,
        seat=command.seat,
        declared_by=person or "",
        kind=KIND,
        nature=clean_text(command.reason, lines=True),
        declared_at=now,
        bars_seat=person == member,
        raised_by=tx.act.person,
    )
    finding = members_decide(terms, command.seat) or not_his_to_rule(tx, decision, conflict, now)
    if finding is not None:
        return refuse(tx, "ruling", finding, decision)
    if (errors := _validate_request(terms, command, person, recusals_on(tx, decision.id).seats)) is not None:
        return errors
    tx.add_conflict(replace(conflict, asked=tx.act.person))
    data = {"conflict": conflict.id, "of_seat": conflict.seat, "reason": tx.text(conflict.nature)}
    tx.log(decision.body, "slack:conflict:abstention-asked", data, decision=decision.id)
    carry_out_ruling(tx, decision, conflict, Ruling.SPEAK, by=tx.act.person, at=now, told=conflict.declared_by)
    record_ruling(tx, decision, conflict, Ruling.SPEAK)
    tell_abstention(tx, get_body(tx, decision), terms, conflict, called(decision))
    return AskedToAbstain(about=decision.id, seat=conflict.seat, person=conflict.declared_by)


def _ask_on_item(
    tx: Transaction, command: AskToAbstain, meeting: MeetingFacts, item: AgendaItem
) -> AskedToAbstain | Refusal | FieldErrors:
    now, member = tx.now(), meeting.holders.get(command.seat)
    conflict = ItemConflict(
        team=tx.team,
        id=tx.new_id(),
        body=meeting.body.id,
        meeting=meeting.meeting.id,
        item=item.id,
        seat=command.seat,
        declared_by=meeting.there.get(command.seat) or member or "",
        kind=KIND,
        nature=clean_text(command.reason, lines=True),
        declared_at=now,
        raised_by=tx.act.person,
    )
    if (finding := members_decide(meeting.terms, command.seat) or not_to_rule(tx, meeting, item, conflict)) is not None:
        return refuse_at(tx, "ruling", finding, meeting)
    barred = recusals_on_item(tx, meeting, item.id).barred({command.seat: conflict.declared_by})
    if (errors := _validate_request(meeting.terms, command, conflict.declared_by or None, barred)) is not None:
        return errors
    by = tx.act.person
    tx.add_item_conflict(replace(conflict, asked=by, ruling=Ruling.SPEAK, ruled_by=by, ruled_at=now))
    data = {"conflict": conflict.id, "item": item.id, "of_seat": conflict.seat, "reason": tx.text(conflict.nature)}
    tx.log(meeting.body.id, "slack:item-conflict:abstention-asked", data)
    for decision in open_under(tx, meeting, item):
        copy = copied(tx, decision, conflict)
        tx.add_conflict(copy)
        carry_out_ruling(tx, decision, copy, Ruling.SPEAK, by=by, at=now, told=conflict.declared_by)
    record_ruling(tx, item, conflict, Ruling.SPEAK)
    if meeting.sitting.state is SittingState.SITTING:
        refresh_panel(tx, meeting)
    tell_abstention(tx, meeting.body, meeting.terms, conflict, called_item(item))
    return AskedToAbstain(about=item.id, seat=conflict.seat, person=conflict.declared_by)
