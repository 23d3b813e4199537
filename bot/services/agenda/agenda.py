"""Add items to an agenda, leave them off, and record the agreement of those who set it."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.meetings import may_set_agenda, sets_agenda
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.agendas import AgendaLine, read_agenda
from bot.rules.parsing.links import PAPERS_LIMIT, links_typed
from bot.services.agenda.agreement import (
    anything_on,
    ask_setters,
    find_last_change,
    has_unagreed_changes,
    has_unanswered_request,
    list_up_to_date,
    note_edit,
    proposed,
    setters,
)
from bot.services.agenda.coming import prepared, update_agendas
from bot.services.agenda.items import is_late_from, is_other_business, set_title
from bot.services.agenda.later_business import KEPT_OPEN, choose_confidentiality
from bot.services.agenda.numbering import keep_sent_numbers
from bot.services.agenda.order import gather_parts, place_item
from bot.services.agenda.other_business import can_raise, find_waiting_item, take_raised_item
from bot.services.agenda.removing import check_remover
from bot.services.agenda.sub_items import store_added_heading, store_headings
from bot.services.agenda.typed_items import add_linked_item, find_item_links, find_numbered_heading
from bot.services.common.fields import (
    ITEM_TITLE_LIMIT,
    REASON_LIMIT,
    FieldErrors,
    check_words,
    clean_text,
    wrong_fields,
)
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Phase
from bot.services.matters.headings import list_parts
from bot.services.matters.resemblance import Wording
from bot.services.people.at_meeting import actors_at, first_met, load_meeting, out_of_phase, unfit_at
from bot.services.people.chairs_deputy import find_excused_setters, list_agreeing_seats, list_covered_offices
from bot.services.people.confidence import item_told
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_messages import post_agenda, tell_at
from bot.services.people.meeting_refusals import refuse_at
from bot.services.people.proxy_vote_receipts import tell_proxy_voters
from bot.services.people.sitting_changes import change
from bot.services.record.matter_links import Links, NewBusiness
from storage.facts import Act, Agreement, Consent, ItemKind, ItemState
from storage.message_keys import name_agenda
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from storage.facts import AgendaItem
    from storage.transaction import Transaction

WORDS_LIMIT = 1500


@dataclass(frozen=True, slots=True, kw_only=True)
class AddItem:
    """`papers` has one link per line. `confidential` is the reason to limit the item to members, or empty."""

    act: Act
    meeting: str
    title: str
    words: str = ""
    papers: str = ""
    confidential: str = ""
    same_matter: Mapping[str, str] = field(default_factory=dict)
    is_reason_preset: bool = False
    """This and `same_matter` are as in `OpenDecision`."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ItemAdded:
    """`late` means that the item awaits the agreement of those who set the agenda."""

    item: str
    meeting: str
    title: str
    late: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class AgreeAgenda:
    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaAgreed:
    """`missing` lists the seats that still have to agree. If it is empty, the agenda is agreed."""

    meeting: str
    missing: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class LeaveOut:
    act: Act
    item: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class LeftOut:
    item: str
    meeting: str
    title: str


def add_item(tx: Transaction, command: AddItem) -> ItemAdded | Refusal | FieldErrors:
    """Add an agenda item. If it is late, or the agenda is already agreed, it needs the agenda setters' agreement.

    Under "Any other business", someone who runs the meeting records that agreement, and the item is taken at once.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "agenda-item", meeting, command.act.person)
    if finding is not None:
        return refuse_at(tx, "agenda-item", finding, meeting)
    line = next(iter(read_agenda(clean_text(command.title))), AgendaLine("", ""))
    command = replace(
        command,
        title=line.title,
        words=clean_text(command.words, lines=True),
        papers=clean_text(links_typed(command.papers), lines=True),
        confidential=clean_text(command.confidential, lines=True),
    )
    errors = {
        "title": check_words(command.title, name="title", limit=ITEM_TITLE_LIMIT),
        "words": check_words(command.words, name="text", limit=WORDS_LIMIT, required=False),
        "papers": check_words(command.papers, name="note", limit=PAPERS_LIMIT, required=False),
        "confidential": check_words(command.confidential, name="reason", limit=REASON_LIMIT, required=False),
    }
    if (error := wrong_fields(errors)) is not None:
        return error
    is_raised = can_raise(tx, meeting, command.act.person)
    # With anything more than a title, taking the waiting item would lose what was typed.
    is_title_only = not (command.words or command.papers or command.confidential)
    item = find_waiting_item(tx, meeting, command.title) if is_raised and is_title_only else None
    if item is None:
        links = _find_links(tx, meeting, command, line.label)
        if links.questions is not None:
            return links.questions
        meeting = prepared(tx, meeting, tx.now())
        item = _enter_item(
            tx, meeting, command, links, line.label, late=is_raised or is_late_from(tx, meeting, tx.act.person)
        )
    if is_raised:
        meeting = take_raised_item(tx, meeting, item)
        store_headings(tx, item.meeting)
    if needs_agreement := item.late and not is_raised:
        ask_setters(tx, meeting, item.id)
    return ItemAdded(item=item.id, meeting=meeting.meeting.id, title=command.title, late=needs_agreement)


def _find_links(tx: Transaction, meeting: MeetingFacts, command: AddItem, label: str) -> Links:
    new = NewBusiness(
        body=meeting.body.id,
        person=command.act.person,
        wording=Wording(command.title, command.words),
        answers=command.same_matter,
        can_ask=True,
        heading=find_numbered_heading(tx.items(meeting.meeting.id), label),
    )
    return find_item_links(tx, new)


def _enter_item(
    tx: Transaction, meeting: MeetingFacts, command: AddItem, links: Links, label: str, *, late: bool
) -> AgendaItem:
    typed = {"title": command.title, "words": command.words, "papers": command.papers, "label": label or None}
    if label:
        keep_sent_numbers(tx, meeting.meeting.id, tx.items(meeting.meeting.id))
    reason = choose_confidentiality(tx, command, links) or None
    item = add_linked_item(tx, meeting, tx.now(), links, late=late, confidential=reason, **typed)
    tx.log(meeting.body.id, "slack:agenda:item-added", {"item": item.id, "late": late, "title": tx.text(item.title)})
    if command.is_reason_preset and item.confidential is None:
        tx.log(meeting.body.id, KEPT_OPEN, {"item": item.id})
    store_added_heading(tx, item)
    return item


def agreed_seats(tx: Transaction, house: MeetingFacts) -> frozenset[str]:
    """Return the seats that have agreed to the current agenda, plus those whose agreement is not needed.

    Once it has gone out, someone who returns or is appointed is not awaited until it changes.
    """
    changed_at, sent_at = find_last_change(tx, house), house.sitting.agenda_agreed_at
    if sent_at is not None and (changed_at is None or changed_at <= sent_at):
        return frozenset(sets_agenda(house.terms))
    agreed = {
        seat
        for agreement in tx.all(Agreement, meeting=house.meeting.id)
        if agreement.about is Consent.AGENDA and (changed_at is None or agreement.at >= changed_at)
        for seat in (agreement.seat, *house.seats_of(agreement.person))
    }
    vacant = {seat for seat in sets_agenda(house.terms) if house.in_post.get(seat) is None}
    return frozenset(agreed | vacant | find_excused_setters(tx, house))


def agenda_waits_for(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Return the seats that still have to agree to the agenda."""
    agreed = agreed_seats(tx, house)
    return tuple(seat for seat in sets_agenda(house.terms) if seat not in agreed)


def agree_agenda(tx: Transaction, command: AgreeAgenda) -> AgendaAgreed | Refusal:
    """Record agreement to the current agenda. The last agreement accepts any late items and sends it to everyone."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    person = command.act.person
    finding = check_may_agree(tx, meeting, person) or out_of_phase(meeting, Phase.OPEN)
    if finding is not None:
        return refuse_at(tx, "agenda-agreement", finding, meeting)
    now = tx.now()
    meeting = prepared(tx, meeting, now)
    missing_before = agenda_waits_for(tx, meeting)
    if not anything_on(tx, meeting):
        return refuse_at(tx, "agenda-agreement", not_met(meeting.terms, "agenda-still-empty", "meeting"), meeting)
    if meeting.sitting.agenda_agreed_at is not None and not missing_before and not has_unagreed_changes(tx, meeting):
        return refuse_at(tx, "agenda-agreement", not_met(meeting.terms, "agenda-already-set", "meeting"), meeting)

    seat = next(iter(list_agreeing_seats(tx, meeting, person)), "")
    fact = Agreement(
        team=meeting.meeting.team,
        id=tx.new_id(),
        meeting=meeting.meeting.id,
        about=Consent.AGENDA,
        seat=seat,
        person=person,
        at=now,
    )
    tx.add(fact)
    tx.log(meeting.body.id, "slack:agenda:agreed", {"meeting": meeting.meeting.id, "seat": seat})
    missing = agenda_waits_for(tx, meeting)

    if missing:
        for setter in setters(tx, meeting):
            is_awaited = setter != person and not set(list_agreeing_seats(tx, meeting, setter)).isdisjoint(missing)
            if is_awaited and not has_unanswered_request(tx, meeting, setter):
                tell_at(tx, "agenda-asked", meeting, setter, name_agenda(meeting.meeting.id, now))
    else:
        _finalise_agenda(tx, meeting, now)
    return AgendaAgreed(meeting=meeting.meeting.id, missing=missing)


def _finalise_agenda(tx: Transaction, meeting: MeetingFacts, now: datetime) -> None:
    agreed_by = list_up_to_date(tx, meeting)
    raised = {item.id for item in tx.items(meeting.meeting.id) if is_other_business(item)}
    for item in proposed(tx, meeting):
        tx.update_item(item.id, state=ItemState.ACCEPTED)
        place_item(tx, item)
        gather_parts(tx, item.meeting, {part.id for part in list_parts(tx.items(item.meeting), item.id)})
    store_headings(tx, meeting.meeting.id)
    for item in tx.items(meeting.meeting.id):
        if item.proposed_title and item.state is ItemState.ACCEPTED:
            set_title(tx, item, item.proposed_title)
    change(tx, meeting, agenda_agreed_at=now)  # Results that are still to be confirmed now join the agenda.
    update_agendas(tx, meeting.body.id, revived=meeting.meeting.id)  # They are notified below.
    for item in tx.items(meeting.meeting.id):
        if item.notified_at is None and item.state is ItemState.ACCEPTED and item.id not in raised:
            tx.update_item(item.id, notified_at=now)
    meeting = change(tx, meeting, agenda_agreed_at=now)
    post_agenda(tx, meeting, now, agreed_by=agreed_by)


def check_may_agree(tx: Transaction, house: MeetingFacts, person: str) -> Finding | None:
    """Return why the person has no part in setting the agenda, or None. Everyone named in the terms has a part."""
    if not set(sets_agenda(house.terms)).isdisjoint(list_agreeing_seats(tx, house, person)):
        return None
    kind = house.meeting.kind
    capacities = (*list_covered_offices(tx, house.body.id, house.terms, person), *actors_at(tx, house, person))
    findings = [may_set_agenda(house.terms, by=actor, kind=kind) for actor in capacities]
    finding = first_met(findings)
    return None if finding.met else finding


def leave_out(tx: Transaction, command: LeaveOut) -> LeftOut | Refusal:
    """Leave an item off the agenda, and notify the person who proposed it."""
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    item = tx.item(command.item)
    if item is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = check_may_agree(tx, meeting, command.act.person) or out_of_phase(meeting, Phase.OPEN)
    if finding is None and item.state not in (ItemState.PROPOSED, ItemState.ACCEPTED):
        finding = not_met(meeting.terms, "item-settled", "meeting", title=item_told(tx, item, tx.act.person).title)
    finding = finding or check_remover(tx, meeting.terms, item)
    if finding is not None:
        return refuse_at(tx, "agenda-agreement", finding, meeting)
    return leave_off(tx, meeting, item)


def leave_off(tx: Transaction, house: MeetingFacts, item: AgendaItem) -> LeftOut:
    """Record that the acting user left an item off, and tell the people concerned."""
    tx.update_item(item.id, state=ItemState.NOT_TAKEN, settled_at=tx.now(), left_off_by=tx.act.person)
    place_item(tx, item)
    tx.log(house.body.id, "slack:agenda:item-left-out", {"item": item.id})
    tell_proxy_voters(tx, item)

    if item.state is ItemState.ACCEPTED:
        note_edit(tx, house)
    if item.proposed_by not in ("", tx.act.person) and item.kind is ItemKind.MATTER:
        tell_at(tx, "item-left-out", house, item.proposed_by, item.id, item=item.id)
    return LeftOut(item=item.id, meeting=house.meeting.id, title=item.title)
